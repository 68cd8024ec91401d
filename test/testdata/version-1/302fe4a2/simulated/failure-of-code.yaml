# From the test: small
# The same run: npx zabsim run .zabsim/failures/c57568f4-mutual-exclusion.yaml --seed 7
name: unnamed
recorded: { seed: '7', promise: mutual-exclusion, version: 0.4.0, build: 1d882d86, fingerprint: 8131daf2b93e9ec6, test: "npx vitest run lock.test.mjs -t '^small$'" }
generated: true
idleFaults: reported
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  alice:
    library: npm
  bob:
    library: npm
duration: 3s
settling: 210600ms
code:
  alice:
    - '2 [{"do":"submit","body":{"op":"exists","path":"/","watch":false}}]'
    - '3 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":1500}]'
    - '4 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}},{"do":"emit","event":{"type":"rested","rest":"listens"}}]'
  bob:
    - '2 [{"do":"submit","body":{"op":"exists","path":"/","watch":false}}]'
    - '3 [{"do":"emit","event":{"type":"entered","section":"lock","overlapMs":0}},{"do":"setTimer","timer":1,"ms":1500}]'
    - '4 [{"do":"emit","event":{"type":"left","section":"lock"}},{"do":"emit","event":{"type":"codeEnded"}},{"do":"emit","event":{"type":"rested","rest":"listens"}}]'
places: {"bob":{"/tmp/r92/rec/lock.test.mjs:4:42":[1]},"alice":{"/tmp/r92/rec/lock.test.mjs:4:42":[1]}}
