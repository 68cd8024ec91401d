- name: failed-dial-stays-in-progress
  mistake: A failed attempt to open an election connection still counts as running, so that peer is never dialled again.
  file: protocol/election/quorum-cnx-manager.ts
  from: |-
    peer.connecting = undefined;
    this.#onConnectEnded();
  to: |-
    this.#onConnectEnded();

- name: vote-carries-accepted-epoch
  mistake: A server stands for election with its acceptedEpoch instead of its currentEpoch.
  file: protocol/election/fast-leader-election.ts
  from: |-
    const peerEpoch = defined(storage.currentEpoch, 'currentEpoch');
  to: |-
    const peerEpoch = defined(storage.acceptedEpoch, 'acceptedEpoch');
