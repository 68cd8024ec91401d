- name: acks-withdrawn-only-with-old-handler
  mistake: The leader withdraws the ACKs of a returning learner only if it still has the handler of the earlier connection.
  file: protocol/leader/leader.ts
  from: |-
    if (other !== handler && other.sid === handler.sid) other.end('it came back on a new connection');
        }
        if (handler.sid !== undefined) this.proposals.withdrawAcks(handler.sid);
  to: |-
    if (other === handler || other.sid !== handler.sid) continue;
          other.end('it came back on a new connection');
          if (handler.sid !== undefined) this.proposals.withdrawAcks(handler.sid);
        }
- name: sync-joins-running-round
  mistake: A sync that arrives during a round of PINGs joins that round, so answers that are older than the sync prove the leadership.
  file: protocol/leader/leadership-proof.ts
  from: |-
    if (this.#round === undefined) this.#beginRound();
  to: |-
    if (this.#round === undefined) this.#beginRound();
        else this.#round = { ...this.#round, syncs: [...this.#round.syncs, ...this.#unproven.splice(0)] };
- name: next-role-flag-stays-set
  mistake: A server that takes its next role after a reconfiguration does not clear the flag, so it skips all later elections.
  file: protocol/quorum-peer.ts
  from: |-
    this.#knowsNextRole = false;
        const { sid, learnerType } = this.context.self;
  to: |-
    const { sid, learnerType } = this.context.self;
- name: reconfig-needs-only-old-quorum
  mistake: The leader makes the ACK tracker of a reconfiguration before it records the new members, so the old members commit it alone.
  file: protocol/leader/proposals.ts
  from: |-
    if (txn.body.type === 'reconfig') this.#membership.setLastSeen(configurationIn(txn.body));
        const acks = new AckTracker(...this.#membership.verifiers);
  to: |-
    const acks = new AckTracker(...this.#membership.verifiers);
        if (txn.body.type === 'reconfig') this.#membership.setLastSeen(configurationIn(txn.body));
- name: forwarding-starts-behind-truncated-txns
  mistake: After a TRUNC the leader forwards from the learner's old last zxid, so outstanding proposals that were cut off are not sent again.
  file: protocol/leader/sync-follower.ts
  from: |-
    packets: [{ type: 'TRUNC', zxid: max }], currentZxid: max, ...window };
  to: |-
    packets: [{ type: 'TRUNC', zxid: max }], currentZxid: peerLastZxid, ...window };
- name: read-timeout-lost-while-blocked
  mistake: A learner whose read timeout expires while it waits for the disk does not start the timeout again.
  file: protocol/learner/learner.ts
  from: |-
    if (this.#isBlocked) this.readTimeout.start();
        else this.shutdown(this.#isInPing ? Reason.PING_STUCK : Reason.LEADER_SILENT);
  to: |-
    if (!this.#isBlocked) this.shutdown(this.#isInPing ? Reason.PING_STUCK : Reason.LEADER_SILENT);
- name: listener-stops-after-silent-connection
  mistake: After it has closed a silent connection, the election listener does not go on with the connections that wait behind it.
  file: protocol/election/listener.ts
  from: |-
    this.#arrivals.shift();
              this.#acceptConnections();
  to: |-
    this.#arrivals.shift();
- name: last-failed-leader-avoided-for-ever
  mistake: The list of avoided candidates is shortened with slice(-left) even if left is 0, so the last candidate never comes back.
  file: protocol/election/failed-leaders.ts
  from: |-
    this.#avoided = left > 0 ? this.#avoided.slice(-left) : [];
  to: |-
    this.#avoided = this.#avoided.slice(-left);
- name: commits-after-saved-snap-not-logged
  mistake: After a SNAP or TRUNC, a follower applies commits without logging them even when it has saved its tree at NEWLEADER already.
  file: protocol/learner/learner-sync.ts
  from: |-
    else if (!this.isTreeUnsaved) this.#packetsCommitted.push(zxid);
  to: |-
    else if (this.#mode === 'DIFF') this.#packetsCommitted.push(zxid);
- name: proposed-address-is-dialled
  mistake: A server looks for the address of a peer in the proposed configuration first, although the peer listens there only after the commit.
  file: protocol/membership.ts
  from: |-
    return this.#current.servers.find(isWanted) ?? this.#lastSeen.servers.find(isWanted);
  to: |-
    return this.#lastSeen.servers.find(isWanted) ?? this.#current.servers.find(isWanted);
