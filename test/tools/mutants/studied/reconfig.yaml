- name: election-port-not-reopened
  mistake: A server opens its new election port only if its quorum port has changed too.
  file: protocol/quorum-peer.ts
  from: |-
    if (self.electionPort !== before.electionPort) {
  to: |-
    if (self.quorumPort !== before.quorumPort) {

- name: reconfig-checks-old-quorum
  mistake: >-
    Before a reconfiguration, the leader checks that a quorum of the old members is connected, not of the
    new ones.
  file: protocol/processors/prep/prepare-reconfig.ts
  from: |-
    context.isQuorumSynced(verifier)
  to: |-
    context.isQuorumSynced(membership.verifier)

- name: leader-stays-on-old-port
  mistake: >-
    A leader stays in office after a change of its quorum port, so learners dial a port on which nobody
    listens.
  file: protocol/leader/proposals.ts
  from: |-
    if (address !== undefined && address === before) return this.#self;
  to: |-
    if (address !== undefined) return this.#self;
