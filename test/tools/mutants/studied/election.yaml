- name: later-round-vote-adopted
  mistake: >-
    A server that joins a later round adopts the vote that it got, even if its own history is newer.
  file: protocol/election/fast-leader-election.ts
  from: |-
    vote !== undefined && this.#beats(vote, own) ? vote : own
  to: |-
    vote ?? own

- name: lost-data-votes-as-empty
  mistake: >-
    A vote never has a negative zxid, so a server that has lost its data votes despite db.autocreate=false.
  file: protocol/election/fast-leader-election.ts
  from: |-
    return { leader, zxid: database.lastProcessedZxid, peerEpoch };
  to: |-
    return { leader, zxid: Math.max(0, database.lastProcessedZxid) as Candidate['zxid'], peerEpoch };

- name: observer-told-last-proposal
  mistake: >-
    A server with a leader tells an observer its last proposal, which is itself if it has joined a running
    ensemble.
  file: protocol/election/fast-leader-election.ts
  from: |-
    if (!isNew) this.#answerNonVoter(received, currentVote);
  to: |-
    const answer = serverState === 'LOOKING' ? currentVote : { ...currentVote, leader: this.#proposal.leader };
    if (!isNew) this.#answerNonVoter(received, answer);
