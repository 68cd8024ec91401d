# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-25
history:
  issue: ZABSIM-25
  title: A persistent znode is deleted in place of a container
  breaks: atomicity
  harm: dataLost
  reproduced: { releases: [3.8.0] }
description: >
  The leader deletes an empty container, and meanwhile another znode has taken its path. (1) /jobs is a container
  whose last child is gone. (2) Alice deletes it and creates a persistent /jobs. Both txns wait for slow disks.
  (3) The leader looks for unused containers in its tree, which still has the old /jobs, and proposes to delete
  it. (4) Alice is told that her znode exists, and it is deleted at once. The same happens to a znode that replaces
  one whose TTL has passed. Releases 3.5.3 and newer have this defect.
ensemble:
  servers: [zk1, zk2, zk3]
  containerCheckInterval: 5s
clients:
  alice:
    does:
      - { at: 3s, create: /jobs, container: true }
      - { at: 3s, create: /jobs/job }
      - { at: 3s, delete: /jobs/job }
      - { at: 4s, delete: /jobs }
      - { at: 4s, create: /jobs, data: important }
timeline:
  - { at: 3500ms, stallDisk: followers, for: 4s }
duration: 9s
expect:
  - { answers: ok, to: create, times: 3 }
