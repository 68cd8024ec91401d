# A failed run. The same run: npx zabsim run failure.yaml --seed 1
name: unnamed
release: 3.9.7
recorded: { seed: '1', promise: expectation, rule: eb5a, struck: [], version: 0.8.0, build: 4f65a1d0, fingerprint: b6670c904c1b3d63 }
generated: true
idleFaults: reported
ensemble:
  servers: [zk1]
network:
  bandwidth: 1MiB/s
cpu: { cores: 4, speed: 1 }
clients:
  app:
    does:
      - { at: 1s, auth: app:pwOfAnOldFile }
      - { at: 2s, create: /vault, acl: ['auth::w'] }
      - { at: 3s, get: /vault }
duration: 4s
settling: 210600ms
expect:
  - { answers: ok, to: get }
