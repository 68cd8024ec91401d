- name: close-deletes-successor-znode
  mistake: >-
    A closeSession also lists ephemeral znodes whose delete is outstanding, and so deletes a new znode with
    that path.
  file: protocol/processors/prep/outstanding-changes.ts
  from: |-
    if (record.isDeleted) paths.delete(record.path);
    else paths.add(record.path);
  to: |-
    if (!record.isDeleted) paths.add(record.path);

- name: refilled-container-deleted
  mistake: The leader does not check again that a container is empty when it prepares its deletion.
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    if (node.childCount > 0) return errorTxn(ErrorCode.NOTEMPTY);
    if (hasSession(node.ephemeralOwner)) return errorTxn(ErrorCode.BADVERSION);
  to: |-
    if (hasSession(node.ephemeralOwner)) return errorTxn(ErrorCode.BADVERSION);

- name: closed-connection-leaks-requests
  mistake: >-
    A request whose connection has closed stays counted as in process, so the server ends up throttling for
    good.
  file: protocol/server/zookeeper-server.ts
  from: |-
    this.#requestsInProcess--;
  to: |-
    if (this.context.cnxns.get(item.connection) !== undefined) this.#requestsInProcess--;

- name: rollback-keeps-first-change
  mistake: If a failed multi has changed a znode twice, the rollback undoes only the second change.
  file: protocol/processors/prep/outstanding-changes.ts
  from: |-
    if (!this.#multi.before.has(path)) this.#multi.before.set(path, before);
  to: |-
    this.#multi.before.set(path, before);
