- name: half-of-groups-is-quorum
  mistake: Half of an even number of groups is a hierarchical quorum.
  file: protocol/quorum.ts
  from: |-
    return count > Math.floor(this.#groups.length / 2);
  to: |-
    return count >= Math.ceil(this.#groups.length / 2);

- name: reconfig-drops-weights
  mistake: The weights in a new configuration are checked but not kept, so every server gets the weight 1.
  file: protocol/dynamic-configuration.ts
  from: |-
    return { groups, weights };
  to: |-
    return { groups, weights: new Map() };

- name: designated-leader-for-ever
  mistake: After a reconfiguration has named the next leader, a server skips all later elections too.
  file: protocol/quorum-peer.ts
  from: |-
    this.#knowsNextRole = false;
    const { sid, learnerType } = this.context.self;
  to: |-
    const { sid, learnerType } = this.context.self;
