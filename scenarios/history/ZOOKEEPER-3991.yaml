# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-3991
description: >
  Three pods start before their names resolve. (1) No server can open its election port under its own name. (2) It
  tries again without a new lookup, so no leader is elected. Releases up to 3.5.0, and 3.6.0 to 3.6.2, have this
  defect.
history:
  issue: ZOOKEEPER-3991
  title: A server tries for ever to listen on an unresolved address
  breaks: liveness
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  electionPortBindRetry: 0
dns: { publishAfter: 1s, negativeCache: 0s, ownNameInHostsFile: false }
timeline:
  - { at: 2s, restart: zk3 } # it can then lead despite ZOOKEEPER-4728, if the others have their ports
duration: 20s
settling: 10s
