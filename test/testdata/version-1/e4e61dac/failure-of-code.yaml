# From the test: small
# The same run: npx zabsim run .zabsim/failures/9ee9ab53-mutual-exclusion.yaml --seed 7
name: small
description: Two clients enter one section without a lock.
recorded: { seed: '7', promise: mutual-exclusion, version: 0.2.0, build: 8d3049df, fingerprint: 8131daf2b93e9ec6, test: npx vitest run lock.test.mjs -t small }
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  alice:
    library: npm
  bob:
    library: npm
duration: 3s
settling: 2m
code:
  alice:
    - '2 [{"do":"submit","body":{"op":"exists","path":"/","watch":false}}]'
    - '3 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":1500}]'
    - '4 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}},{"do":"emit","event":{"type":"rested","rest":"listens"}}]'
  bob:
    - '2 [{"do":"submit","body":{"op":"exists","path":"/","watch":false}}]'
    - '3 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":1500}]'
    - '4 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}},{"do":"emit","event":{"type":"rested","rest":"listens"}}]'
places: {"bob":{"/tmp/pack-st/e4e61dac/lock.test.mjs:2:56":[1]},"alice":{"/tmp/pack-st/e4e61dac/lock.test.mjs:2:56":[1]}}
