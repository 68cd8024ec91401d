- name: 433-root-has-no-acl
  mistake: getACL of the root, and of other znodes that no client has created, returns no list.
  issue: ZOOKEEPER-433
  fix: '360fc2457'
  file: protocol/processors/final/read-processor.ts
  from: |-
    if (body.op === 'getACL') return this.#getAcl(request, node);
  to: |-
    if (body.op === 'getACL' && node.czxid === 0 && node.aversion === 0) return ok({ acl: [], stat: node.stat() });
    if (body.op === 'getACL') return this.#getAcl(request, node);

- name: 1055-duplicates-stay-in-an-acl
  mistake: An ACL keeps duplicate entries, and a connection keeps duplicate identities.
  issue: ZOOKEEPER-1055
  fix: '1d1bac2a7'
  file: protocol/auth/acl.ts
  from: |-
    const unique = acl.filter((entry, at) => acl.findIndex((other) => isSame(entry, other)) === at);
  to: |-
    const unique = acl;
  also:
    - file: protocol/server/server-cnxn-factory.ts
      from: |-
        cnxn.authInfo = union(authInfo, ids);
      to: |-
        cnxn.authInfo = [...authInfo, ...ids];

- name: 1877-skip-acl-accepts-any-acl
  mistake: With skipACL, the leader stores an ACL without checking its form.
  issue: ZOOKEEPER-1877
  fix: '693f81bd1'
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    const acl = storedAcl(op.acl, context);
    if (acl === undefined) return errorTxn(ErrorCode.INVALIDACL);
    const parent
  to: |-
    const acl = mutation.marks.has(context.changes) ? op.acl : storedAcl(op.acl, context);
    if (acl === undefined) return errorTxn(ErrorCode.INVALIDACL);
    const parent
  also:
    - file: protocol/processors/prep/prepare-op.ts
      from: |-
        const acl = storedAcl(op.acl, context);
        if (acl === undefined) return errorTxn(ErrorCode.INVALIDACL);
        const node
      to: |-
        const acl = mutation.marks.has(context.changes) ? op.acl : storedAcl(op.acl, context);
        if (acl === undefined) return errorTxn(ErrorCode.INVALIDACL);
        const node
    - file: protocol/processors/prep-request-processor.ts
      from: |-
        const { sessionId, authInfo } = request;
      to: |-
        const { sessionId, authInfo } = request;
        if (config.skipACL) mutation.marks.add(this.#changes);

- name: 2193-joiner-takes-a-used-address
  mistake: A reconfiguration may give a server an address that another member has.
  issue: ZOOKEEPER-2193
  fix: 'c520e1e82'
  file: protocol/processors/prep/prepare-reconfig.ts
  from: |-
    if (!hasClientPort || [...next.values()].some((other) => isInConflict(joiner, other)))
  to: |-
    if (!hasClientPort)

- name: 2213-invalid-path-is-not-refused
  mistake: setData, setACL and check do not validate their path, so the empty path stands for the root.
  issue: ZOOKEEPER-2213
  fix: '9bee4674c'
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    if (!isValidPath(path)) return errorTxn(ErrorCode.BADARGUMENTS);
    const node
  to: |-
    const node
  also:
    - file: protocol/processors/prep/prepare-op.ts
      from: |-
        if (!isValidPath(op.path)) return errorTxn(ErrorCode.BADARGUMENTS);
      to: ''

- name: 2797-bad-ttl-is-accepted
  mistake: The leader does not check that a TTL is in range and fits the mode of the create.
  issue: ZOOKEEPER-2797
  fix: '3824da0b6'
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    return hasValidMode(op) ? ErrorCode.OK : ErrorCode.BADARGUMENTS;
  to: |-
    return ErrorCode.OK;

- name: 3793-nothing-is-throttled
  mistake: A server goes on reading requests above globalOutstandingLimit.
  issue: ZOOKEEPER-3793
  fix: '4d32f6cf3'
  file: protocol/server/zookeeper-server.ts
  from: |-
    return this.#requestsInProcess > this.#outstandingLimit;
  to: |-
    return false;

- name: 4219-quota-needs-the-applied-znode
  mistake: Under a quota, a setData fails if the create of its znode is not applied yet.
  issue: ZOOKEEPER-4219
  fix: 'eb1569e4f'
  file: protocol/processors/prep-request-processor.ts
  from: |-
    config.enforceQuota && database.tree.quotas.isExceededBy(path, change)
  to: |-
    config.enforceQuota &&
      (change.count === 0 &&
      database.tree.getNode(path) === undefined &&
      path
        .split('/')
        .map((_, at, names) => `/zookeeper/quota${names.slice(0, at + 1).join('/')}/zookeeper_limits`)
        .some((limits) => database.tree.getNode(limits) !== undefined)
        ? mutation.marks.add(this.#changes).has(this.#changes)
        : database.tree.quotas.isExceededBy(path, change))
  also:
    - file: protocol/processors/prep/prepare-op.ts
      from: |-
        return errorTxn(ErrorCode.QUOTAEXCEEDED);
        if (!matches
      to: |-
        return errorTxn(mutation.marks.delete(changes) ? ErrorCode.MARSHALLINGERROR : ErrorCode.QUOTAEXCEEDED);
        if (!matches

- name: 4743-version-wraps-to-minus-one
  mistake: After 2³² − 1 changes a znode has the version −1, which in a request stands for any version.
  issue: ZOOKEEPER-4743
  fix: '5823a3f78'
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    version === -2 ? 0 : (version + 1) | 0
  to: |-
    (version + 1) | 0
  note: >-
    No plan can start a znode near that version, so no run gets there.
