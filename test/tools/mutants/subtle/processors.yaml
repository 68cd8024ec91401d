- name: outstanding-setacl-hides-children
  mistake: The record of an outstanding setACL has no children, so a znode with children can be deleted.
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    const changed = node.duplicate(context.zxid);
  to: |-
    const changed = new ChangeRecord(context.zxid, node.path, node, node);

- name: sync-behind-write-passes-as-read
  mistake: A sync that waits behind a write of its session is released with that write, like a read.
  file: protocol/processors/commit-processor.ts
  from: |-
    for (let next = waiting.first; next !== undefined && !this.#needsCommit(next); next = waiting.first) {
  to: |-
    for (let next = waiting.first; next !== undefined && (next.body.op === 'sync' || !this.#needsCommit(next)); next = waiting.first) {

- name: counting-children-needs-no-permission
  mistake: getAllChildrenNumber is answered without a look at the ACL.
  file: protocol/processors/final/read-processor.ts
  from: |-
    if (!this.#permits(request, node, Perms.READ)) return { err: ErrorCode.NOAUTH };
  to: |-
    if (body.op !== 'getAllChildrenNumber' && !this.#permits(request, node, Perms.READ))
      return { err: ErrorCode.NOAUTH };

- name: empty-poll-does-not-flush
  mistake: With flushDelay, a batch is not flushed when the wait for more txns ends without one.
  file: protocol/processors/sync-request-processor.ts
  from: |-
    else timers.set(POLL_TIMER, pollMs, () => this.#flush());
  to: |-
    else timers.set(POLL_TIMER, pollMs, () => this.#step());
