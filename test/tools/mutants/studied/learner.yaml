- name: diff-over-empty-epoch-refused
  mistake: >-
    A learner takes it for a gap if the proposals of a DIFF skip an epoch, although an epoch may have no
    txns.
  file: protocol/learner/learner-sync.ts
  from: |-
    epochOf(zxid) > epochOf(last)
  to: |-
    epochOf(zxid) === epochOf(last) + 1

- name: discovery-waits-sync-limit
  mistake: A learner that has just connected waits only syncLimit for its leader, and not initLimit.
  file: protocol/learner/learner.ts
  from: |-
    this.readTimeout.start(initLimitMs);
  to: |-
    this.readTimeout.start(this.#context.syncLimitMs);

- name: close-during-disk-write-missed
  mistake: >-
    A learner forgets that its leader closed the connection while it waited for the disk, and waits for a
    timeout.
  file: protocol/learner/learner.ts
  from: |-
    if (!this.#isBlocked && this.#hasLostConnection) this.shutdown(CLOSED);
  to: ''
