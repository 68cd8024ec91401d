- name: open-proposals-dropped-at-uptodate
  mistake: At UPTODATE a follower keeps only the proposals that are committed already, as an observer does.
  file: protocol/learner/follower-zookeeper-server.ts
  from: |-
    for (const txn of notLogged) this.logRequest(txn);
  to: |-
    for (const txn of notLogged) if (committed.includes(txn.zxid)) this.logRequest(txn);

- name: slow-snapshot-counts-as-silence
  mistake: The parts of a long packet do not restart the read timeout of a learner, so it gives up a slow SNAP.
  file: protocol/learner/learner.ts
  from: |-
    this.readTimeout.heard();
    this.#sync?.onPartOfPacket();
  to: |-
    this.#sync?.onPartOfPacket();

- name: observer-skips-reconfig-txn
  mistake: An observer takes the new members from INFORMANDACTIVATE, but neither logs nor applies the txn.
  file: protocol/learner/observer-zookeeper-server.ts
  from: |-
    this.#commitRequest(txn);
    return;
  to: |-
    return;
