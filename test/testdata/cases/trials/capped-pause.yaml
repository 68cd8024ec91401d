# broker asks for a session of 60 s and gets 4 s, which its pause outlasts. The crash doesn't matter.
ensemble: { servers: 3, tickTime: 200ms, initLimit: 50, syncLimit: 25 }
clients:
  broker: { session: 60s, does: [{ at: 2s, create: /broker-1, ephemeral: true }] }
timeline:
  - { at: 4s, crash: any follower, restartAfter: 1s }
  - { at: 8s, pause: broker, for: 7s }
duration: 25s
expect: [{ znode: /broker-1, owner: broker, at: 24s }]
