# A failure of the test "b4f10ef3", which replays it first.
format: 1
calmFromMs: 20000
added:
  - "{ when: { event: invoked, with: { operation: exists, path: / }, count: 12, before: 19500ms }, isolate: that process, for: 1500ms }"
ownRelease: 3.9.7
recorded:
  seed: 1/0
  promise: code-survives
  rule: code-failed
  struck:
    - "8752"
  version: 0.8.0
  build: 4f65a1d0
  fingerprint: ad156b7f18172999
  java:
    classes: 5e5e15b07f8a136a
    jdk: 25.0.3
