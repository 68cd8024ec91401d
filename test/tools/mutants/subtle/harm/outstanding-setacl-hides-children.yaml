name: outstanding-setacl-hides-children
description: A delete of a znode with a child comes right behind a change of its ACL.
ensemble: { servers: 3, tickTime: 500ms }
disks: { fsync: 20ms }
clients:
  alice:
    servers: [zk3]
    start: 2s
    does:
      - { at: 3s, create: /app }
      - { at: 3100ms, create: /app/child }
      - { at: 3500ms, setAcl: /app, acl: ['world:anyone:cdrw'] }
      - { at: 3501ms, delete: /app }
duration: 4s
expect:
  - { answers: NOTEMPTY, text: the delete is refused }
