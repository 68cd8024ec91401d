- name: read-overtakes-write
  mistake: A read does not wait for earlier writes of its session.
  file: protocol/processors/commit-processor.ts
  from: |-
    if (waiting !== undefined) waiting.push(request);
  to: |-
    if (waiting !== undefined && this.#needsCommit(request)) waiting.push(request);

- name: close-misses-new-ephemerals
  mistake: A closeSession is prepared without the ephemeral nodes whose create is still outstanding.
  file: protocol/processors/prep/outstanding-changes.ts
  from: |-
    else paths.add(record.path);
  to: ''

- name: delete-checks-parent-version
  mistake: A delete compares the version of the parent instead of that of the znode.
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    if (!matches(op.version, node.version)) return errorTxn(ErrorCode.BADVERSION);
    if (node.childCount > 0) return errorTxn(ErrorCode.NOTEMPTY);
  to: |-
    if (!matches(op.version, parent.version)) return errorTxn(ErrorCode.BADVERSION);
    if (node.childCount > 0) return errorTxn(ErrorCode.NOTEMPTY);

- name: no-watch-on-missing-znode
  mistake: An exists sets no watch if the znode does not exist.
  file: protocol/processors/final/read-processor.ts
  from: |-
    if (watch) database.tree
  to: |-
    if (watch && node !== undefined) database.tree

- name: get-acl-shows-hashes
  mistake: A client that may only read a znode sees the hashes of passwords in its ACL.
  file: protocol/processors/final/read-processor.ts
  from: |-
    this.#permits(request, node, Perms.ADMIN) ? node.acl
  to: |-
    this.#permits(request, node, Perms.READ) ? node.acl
