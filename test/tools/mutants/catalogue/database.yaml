- name: snapshot-skips-64th-znode
  mistake: The last znode of each full step of a snapshot is taken from the stack but not read.
  file: protocol/database/fuzzy-snapshot.ts
  from: |-
    if (path === undefined) break;
  to: |-
    if (path === undefined || left === 1) break;

- name: snapshot-shares-sessions
  mistake: A snapshot refers to the live table of sessions instead of copying it.
  file: protocol/database/fuzzy-snapshot.ts
  from: |-
    new Map(sessions)
  to: |-
    sessions

- name: committed-log-out-of-order
  mistake: Once it is full with 500 txns, the committed log is read from the wrong position.
  file: protocol/database/committed-log.ts
  from: |-
    [...this.#ring.slice(this.#oldest), ...this.#ring.slice(0, this.#oldest)]
  to: |-
    [...this.#ring]

- name: committed-log-not-cleared
  mistake: The committed log keeps its txns when the tree is loaded again.
  file: protocol/database/zk-database.ts
  from: |-
    this.committedLog.clear();
  to: ''

- name: replayed-create-loses-child
  mistake: A create that is replayed over a fuzzy snapshot does not add the znode to its parent.
  file: protocol/database/data-tree.ts
  from: |-
    if (!isLost) parent.addChild(childName(body.path));
  to: ''

- name: quotas-lost-with-snapshot
  mistake: A tree that is loaded from a snapshot has no quotas.
  file: protocol/database/data-tree.ts
  from: |-
    tree.quotas.setUp();
  to: ''

- name: snapshot-has-wrong-aversion
  mistake: A snapshot stores the version of the data as that of the ACL.
  file: protocol/database/data-node.ts
  from: |-
    aversion: this.aversion,
    ephemeralOwner: this.ephemeralOwner,
  to: |-
    aversion: this.version,
    ephemeralOwner: this.ephemeralOwner,

- name: seen-change-fires-again
  mistake: After a reconnect, a data watch fires for the last change that the client has already seen.
  file: protocol/database/set-watches.ts
  from: |-
    node.mzxid <= relativeZxid
  to: |-
    node.mzxid < relativeZxid

- name: watch-fires-again
  mistake: A standard watch stays after it has fired.
  file: protocol/database/watch-table.ts
  from: |-
    this.#set(path, connection, modes & ~STANDARD);
  to: ''

- name: recursive-watch-one-level
  mistake: A recursive watch sees the children of its znode, but nothing below them.
  file: protocol/database/watch-table.ts
  from: |-
    of ancestorsOf(path)
  to: |-
    of ancestorsOf(path).slice(0, 1)

- name: new-container-deleted
  mistake: A container is deleted before it has had a child.
  file: protocol/database/ephemeral-type.ts
  from: |-
    return cversion > 0 ||
  to: |-
    return cversion >= 0 ||

- name: quota-one-too-small
  mistake: A change that reaches a hard limit exactly is refused.
  file: protocol/database/quotas.ts
  from: |-
    change[key] > valueOf(limit, hardLimit)
  to: |-
    change[key] >= valueOf(limit, hardLimit)
