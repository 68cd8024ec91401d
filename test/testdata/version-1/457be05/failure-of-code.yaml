# From the test: small
# The same run: npx zabsim run .zabsim/failures/90428703-mutual-exclusion.yaml --seed 7
name: small
description: Two clients enter one section without a lock.
recorded: { seed: '7', promise: mutual-exclusion, version: 0.1.0, fingerprint: 7f16120ff1e074e9 }
generated: true
ensemble:
  servers: [zk1]
clients:
  alice: {}
  bob: {}
duration: 2s
settling: 2m
code:
  alice:
    - '3 [{"do":"submit","body":{"op":"exists","path":"/","watch":false}}]'
    - '4 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":500}]'
    - '5 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}}]'
  bob:
    - '3 [{"do":"submit","body":{"op":"exists","path":"/","watch":false}}]'
    - '4 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":500}]'
    - '5 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}}]'
