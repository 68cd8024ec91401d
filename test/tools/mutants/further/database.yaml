- name: closed-session-kept
  mistake: The database keeps a session after its closeSession, so the next leader revives it.
  file: protocol/database/zk-database.ts
  from: |-
    else if (body.type === 'closeSession') this.#sessionsWithTimeouts.delete(txn.sessionId);
  to: ''

- name: deleted-ephemeral-still-owned
  mistake: A session still owns the path of an ephemeral node that was deleted.
  file: protocol/database/data-tree.ts
  from: |-
    removeFrom(this.#ephemerals, node.ephemeralOwner, path);
  to: ''

- name: child-watch-compares-mzxid
  mistake: After a reconnect, a child watch looks at the last change of the data instead of the children.
  file: protocol/database/set-watches.ts
  from: |-
    node.pzxid <= relativeZxid
  to: |-
    node.mzxid <= relativeZxid

- name: recursive-watch-restored-flat
  mistake: After a reconnect, a recursive watch is only a persistent one.
  file: protocol/database/set-watches.ts
  from: |-
    watches.addRecursiveWatch(path, connection);
  to: |-
    watches.addPersistentWatch(path, connection);

- name: node-deleted-twice
  mistake: A connection with a data watch and a child watch gets two NodeDeleted events.
  file: protocol/database/watch-manager.ts
  from: |-
    if (notified?.has(connection) !== true) this.notify(
  to: |-
    this.notify(
