name: unreadable-during-a-multi
description: >
  A multi creates a znode that nobody may read and deletes it again. The server sends no event to the recursive watch
  (NIOServerCnxn.process), although no tree has ever had that ACL.
healthy: { answersWithin: 63ms }
generated: true
ensemble:
  servers: [zk1]
clients:
  xavier:
    session: 4s
    does:
      - { every: 1500ms, from: 1ms, until: 2502ms, times: 2, multi: [{ create: /e/a/x, data: '{client}-{n}', acl: [world:anyone:d] }, { delete: /e/a/x, version: 0 }] }
  yvonne:
    session: 4s
    does:
      - { every: 1500ms, until: 2502ms, times: 2, create: /e, data: '{client}-{n}' }
      - { every: 1500ms, until: 2502ms, times: 2, create: /e/a, data: '{client}-{n}' }
      - { every: 750ms, until: 2502ms, times: 2, addWatch: /, recursive: true }
duration: 2600ms
settling: 6m
