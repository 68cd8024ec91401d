# A failure of the test "grown.mjs", which replays it first.
format: 1
calmFromMs: 34667
added:
  - "{ when: { event: entered, with: { section: work }, before: 2514ms }, isolate: that process, for: 3215ms }"
ownRelease: 3.9.7
others: {}
recorded:
  seed: "1"
  promise: code-survives
  rule: code-failed
  struck:
    - b73a
  version: 0.8.0
  build: 4f65a1d0
  fingerprint: ca5a513185889b6f
