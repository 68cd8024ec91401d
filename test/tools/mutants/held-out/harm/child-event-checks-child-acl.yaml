name: child-event-checks-child-acl
description: A client watches a public group, from which a member with a private ACL is deleted.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  member:
    does:
      - { auth: member:secret, everySession: true }
      - { at: 3s, create: /group }
      - { at: 3100ms, create: /group/member, acl: ['auth::cdrwa'] }
      - { at: 4s, delete: /group/member }
  watcher:
    does:
      - { at: 3500ms, children: /group, watch: true }
duration: 5s
expect:
  - { watch: NodeChildrenChanged, client: watcher, text: the watcher hears that the member has left }
