- name: failed-leader-avoided-for-ever
  mistake: The guard looks redundant, but slice(-0) keeps the whole list, so the last avoided candidate never
    comes back.
  file: protocol/election/failed-leaders.ts
  from: 'left > 0 ? this.#avoided.slice(-left) : []'
  to: this.#avoided.slice(-left)
- name: stale-election-connection-kept
  mistake: A server that is dialled by a lower sid keeps its present election connection, to save a reconnect.
  file: protocol/election/quorum-cnx-manager.ts
  from: |-
    this.#finishWorkers(peer);
          connections.close(connection);
  to: connections.close(connection);
- name: log-sync-sends-uncommitted
  mistake: A DIFF from the log on disk no longer stops where the committed log begins ("duplicates are skipped
    anyway").
  file: protocol/leader/sync-follower.ts
  from: queue.add(logged, min)
  to: queue.add(logged)
- name: hole-only-at-newest-snapshot
  mistake: Only the newest snapshot is searched for in the log ("a SNAP deletes all older files").
  file: protocol/storage/storage.ts
  from: snapshots.findLast(({ zxid }) => !this.log.has(zxid))
  to: snapshots.slice(-1).find(({ zxid }) => !this.log.has(zxid))
- name: pending-acked-at-uptodate
  mistake: At UPTODATE a learner acknowledges all pending proposals, also those that are only in memory.
  file: protocol/learner/learner-sync.ts
  from: this.#ackLogged(this.#loggedUncommitted, 'UPTODATE')
  to: this.#ackLogged([...this.#loggedUncommitted, ...this.#packetsNotLogged], 'UPTODATE')
- name: purge-cuts-log-of-safe-snapshot
  mistake: Autopurge keeps the snapshot that is certainly on disk, but deletes logs up to the oldest retained one.
  file: protocol/storage/storage.ts
  from: this.log.deleteUpTo(oldest)
  to: this.log.deleteUpTo(kept.zxid)
- name: committed-log-survives-trunc
  mistake: Loading an older snapshot keeps the committed log, so that the server can still send DIFFs.
  file: protocol/database/zk-database.ts
  from: |-
    this.clear();
        this.#tree = DataTree.load(snapshot, this.#watches, this.#release);
  to: |-
    if (snapshot.zxid >= this.committedLog.maxCommittedLog) this.committedLog.clear();
        this.#tree = DataTree.load(snapshot, this.#watches, this.#release);
- name: no-flush-at-end-of-role
  mistake: At the end of a role the queued txns are written but not fsynced ("nobody waits for these ACKs").
  file: protocol/processors/sync-request-processor.ts
  from: |-
    this.#take(item);
        }
        if (this.#toFlush.length > 0) this.#flush();
  to: |-
    this.#take(item);
        }
- name: container-deleted-with-child
  mistake: deleteContainer no longer checks for children ("ContainerManager only picks empty ones").
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    if (node.childCount > 0) return errorTxn(ErrorCode.NOTEMPTY);
      if (hasSession(node.ephemeralOwner)) return errorTxn(ErrorCode.BADVERSION);
  to: if (hasSession(node.ephemeralOwner)) return errorTxn(ErrorCode.BADVERSION);
- name: expiry-skips-missed-buckets
  mistake: The next expiry is computed from the clock, so that the timer does not fire many times after a pause.
  file: protocol/server/session-tracker.ts
  from: this.#nextExpiryMs += this.#context.config.tickTime
  to: this.#nextExpiryMs = this.#roundUp(this.#nowMs)
- name: event-advances-last-zxid
  mistake: A watch event advances the last zxid of the client, so that it never reads older data than an event
    has shown.
  file: protocol/client/zookeeper-client.ts
  from: const watches = this.#watches.materialize(eventType, path);
  to: |-
    if (zxid > this.#lastZxid) this.#lastZxid = zxid;
        const watches = this.#watches.materialize(eventType, path);
- name: logged-reconfig-dropped
  mistake: 'Off by one: proposed members are dropped before an election although their txn is the last one in
    the log.'
  file: protocol/membership.ts
  from: lastZxid < version
  to: lastZxid <= version
- name: txns-behind-reconfig-not-retried
  mistake: After a reconfiguration only the next txn is tried, in the belief that tryToCommit goes on by itself.
  file: protocol/leader/proposals.ts
  from: |-
    while (this.#allowedToCommit && next !== undefined && this.#tryToCommit(next))
          next = this.#outstandingProposals.get(nextZxid(next.txn.zxid));
  to: if (this.#allowedToCommit && next !== undefined) this.#tryToCommit(next);
- name: set-watches-behind-requests
  mistake: setWatches is queued like any other request, behind those that waited for the connection.
  file: protocol/client/zookeeper-client.ts
  from: this.#queues.addFirst(new QueuedRequest(NO_OPERATION, body))
  to: this.#queues.add(NO_OPERATION, body)
