name: code-survives
description: 'Breaks code-survives: the code of client wrong came to an end at 8.774 s.'
release: 3.9.7
generated: true
recorded: { seed: 1/0, promise: code-survives, rule: code-failed, struck: ['6492'], version: 0.8.0, build: 4f65a1d0, fingerprint: bda88d7734401ee9, around: { scenario: s.yaml, ownFaults: 0 }, java: { classes: 60631afc2f226770, jdk: 25.0.3 } }
ensemble:
  servers: [zk1]
cpu: { cores: 4, speed: 1 }
clients:
  owner:
    does:
      - { at: 500ms, auth: app:pwOfTheApp1 }
      - { at: 1s, create: /vault, acl: ['auth::r'] }
  wrong:
    start: 2s
    java: Login
    args: ['{connectString}', app:pwOfAGuess1, OK]
    env:
      "DB_PASSWORD": "pwOfTheDb"
timeline:
  - { when: { event: invoked, with: { operation: get, path: /vault }, before: 20s }, isolate: that process, for: 13494ms }
duration: 20s
