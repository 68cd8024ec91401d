# yaml-language-server: $schema=../scenario.schema.json
name: child-data
description: >
  Bob watches the data and the children of a znode. Alice changes the data of a child, and later deletes it.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    does:
      - { at: 5s, multi: [{ create: /a }, { create: /a/child }] }
      - { at: 7s, set: /a/child, data: new }
      - { at: 9s, delete: /a/child }
  bob:
    does:
      - { at: 6s, get: /a, watch: true }
      - { at: 6s, children: /a, watch: true }
duration: 10s
expect:
  - { answers: ok, to: set, until: 8s, text: alice changes the child }
  - { watch: any, client: bob, until: 9s, times: 0, text: bob hears nothing of it }
  - { watch: NodeChildrenChanged, client: bob, from: 9s, text: he hears that it is deleted }
