# From the test: small
# The same run: npx zabsim run .zabsim/failures/825ff94f-mutual-exclusion.yaml --seed 7
name: small
description: Two clients enter one section without a lock.
recorded: { seed: '7', promise: mutual-exclusion, version: 0.1.0, build: 8cc9a567, fingerprint: ff1a0e78f6487a41, test: node lock.mjs }
generated: true
ensemble:
  servers: [zk1]
clients:
  alice:
    library: npm
  bob:
    library: npm
duration: 2s
settling: 2m
code:
  alice:
    - '2 [{"do":"emit","event":{"type":"rested","rest":"listens"}},{"do":"submit","body":{"op":"exists","path":"/","watch":false}},{"do":"emit","event":{"type":"rested","rest":"works"}}]'
    - '3 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":500}]'
    - '4 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}},{"do":"emit","event":{"type":"rested","rest":"listens"}}]'
  bob:
    - '2 [{"do":"emit","event":{"type":"rested","rest":"listens"}},{"do":"submit","body":{"op":"exists","path":"/","watch":false}},{"do":"emit","event":{"type":"rested","rest":"works"}}]'
    - '3 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":500}]'
    - '4 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}},{"do":"emit","event":{"type":"rested","rest":"listens"}}]'
places: {"alice":{"/tmp/out-st/base/lock.mjs:2:64":[1]},"bob":{"/tmp/out-st/base/lock.mjs:2:64":[1]}}
