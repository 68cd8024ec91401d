# yaml-language-server: $schema=./scenario.schema.json
name: replaced-pod
description: >
  Kubernetes replaces the pod of a follower, and the new pod has another IP address. It runs after two seconds, but the
  other servers answer its votes at the address that their JVMs remember, so it joins much later. At the first start,
  too, the servers wait: each JVM remembers for ten seconds that the names of the others did not resolve.
ensemble:
  servers: [zk-0, zk-1, zk-2]
dns: { publishAfter: 2s }
clients:
  alice:
    servers: [zk-1, zk-2]
    start: 15s
    does:
      - { every: 1s, from: 17s, create: /job-, sequential: true }
timeline:
  - { at: 20s, deletePod: zk-0, restartAfter: 2s }
duration: 90s
expect:
  - { event: serving, until: 10s, times: 0, text: no server serves in the first ten seconds }
  - { event: connectFailed, with: { reason: oldAddress }, from: 22s, atLeast: 1 }
  - { event: serving, on: zk-0, from: 20s, until: 40s, times: 0, text: the new pod waits }
  - { event: serving, on: zk-0, from: 40s, times: 1, text: it joins when the caches have expired }
  - { answers: ok, to: create, client: alice, atLeast: 70, text: the other servers continue }
