# A failure of the test "writer > writes first", which replays it first.
format: 1
calmFromMs: 20000
added:
  - "{ when: { event: invoked, with: { operation: set, path: / }, count: 22, before: 13149ms }, after: 63ms, isolate: that process, for: 3394ms }"
ownRelease: 3.9.7
others: {}
recorded:
  seed: "1"
  promise: code-survives
  rule: code-failed
  struck:
    - "9777"
  version: 0.8.0
  build: 4f65a1d0
  fingerprint: ec7df4b22983d263
