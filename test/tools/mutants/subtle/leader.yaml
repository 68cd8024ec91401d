- name: observer-gets-open-proposals
  mistake: An observer that joins gets the outstanding proposals, and then the same txns again as INFORM.
  file: protocol/leader/proposals.ts
  from: |-
    if (isParticipant) {
  to: |-
    if (this.#outstandingProposals.size > 0) {

- name: forwarded-request-keeps-one-identity
  mistake: The leader takes only the last identity of a request that a learner has forwarded.
  file: protocol/leader/learner-handler.ts
  from: |-
    const owner = this.connection;
  to: |-
    const owner = this.connection;
    authInfo = authInfo.slice(-1);

- name: acked-proposal-stays-timed
  mistake: The last of overlapping proposals is still timed after its ACK, so an idle follower is dropped.
  file: protocol/leader/sync-limit-check.ts
  from: |-
    this.#oldestSentMs = this.#newestSentMs;
    this.#newest = NO_TXNS;
  to: |-
    this.#oldestSentMs = this.#newestSentMs;

- name: former-leader-keeps-learners
  mistake: A leader that steps down does not close the connections of its learners, which wait for a timeout.
  file: protocol/leader/leader.ts
  from: |-
    for (const learner of this.#learners) learner.shutdown();
  to: |-
    this.#learners.clear();
