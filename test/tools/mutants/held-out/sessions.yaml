- name: sync-overtakes-write-from-old-server
  mistake: Any commit of a session waits behind its sync, so after a move the sync and the reads behind it overtake a write that came through the old server.
  file: protocol/processors/commit-processor.ts
  from: |-
    if (waiting !== undefined && isSync(first) && waiting.some((request) => request.cxid === committed.cxid))
  to: |-
    if (waiting !== undefined && isSync(first))
- name: close-deletes-replaced-ephemeral
  mistake: A closeSession checks only that each of its ephemerals will still exist, not that it is still the session's own.
  file: protocol/processors/prep/outstanding-changes.ts
  from: |-
    if (record.isDeleted) paths.delete(record.path);
  to: |-
    if (this.recordFor(record.path) === undefined) paths.delete(record.path);
- name: container-check-deletes-ephemeral
  mistake: The delete of a container spares a persistent znode that has taken its path, but not an ephemeral one.
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    if (hasSession(node.ephemeralOwner)) return errorTxn(ErrorCode.BADVERSION);
  to: ''
- name: error-reply-keeps-last-zxid
  mistake: The client takes the zxid only from replies without an error, so it accepts a server that is behind what an error has shown it.
  file: protocol/client/zookeeper-client.ts
  from: |-
    if (reply.zxid > 0) this.#lastZxid = reply.zxid;
  to: |-
    if (reply.zxid > 0 && reply.err === ErrorCode.OK) this.#lastZxid = reply.zxid;
- name: move-does-not-touch-session
  mistake: The leader checks that a reconnecting session exists, but does not count the reconnection as a sign of life.
  file: protocol/server/primary-zookeeper-server.ts
  from: |-
    const isValid = this.sessionTracker.touchSession(id, timeOut);
  to: |-
    const isValid = this.sessionTracker.isGlobalSession(id) || this.sessionTracker.touchSession(id, timeOut);
- name: upgrading-session-stays-local
  mistake: An upgraded session stays among the local ones until its createSession is applied, so a close in that time never reaches the leader.
  file: protocol/server/local-session-tracker.ts
  from: |-
    this.removeSession(id);
        this.#upgrading.add(id);
  to: |-
    this.#upgrading.add(id);
- name: chosen-server-never-forgotten
  mistake: The client does not forget the read-write server that it found in read-only mode, and never tries another one.
  file: protocol/client/send-thread.ts
  from: |-
    this.#chosen = undefined;
  to: ''
- name: throttled-connection-survives-reconnect
  mistake: The server closes only those connections of a session from which it reads, so a throttled old connection later delivers its requests behind newer ones.
  file: protocol/server/server-cnxn-factory.ts
  from: |-
    this.#bySession.get(sessionId) ?? []) this.#close(cnxn);
  to: |-
    this.#bySession.get(sessionId) ?? []) if (cnxn.isReading) this.#close(cnxn);
- name: watches-restored-before-identities
  mistake: On a new connection the client sends its watches before its identities, so the server drops the event of a protected znode that has changed meanwhile.
  file: protocol/client/zookeeper-client.ts
  from: |-
    if (this.#watchBatches !== undefined)
          for (const body of this.#watches.setWatchesRequests(this.#lastZxid, this.#watchBatches))
            this.#queues.addFirst(new QueuedRequest(NO_OPERATION, body));
        for (const request of this.#authInfo) this.#queues.addFirst(request);
  to: |-
    for (const request of this.#authInfo) this.#queues.addFirst(request);
        if (this.#watchBatches !== undefined)
          for (const body of this.#watches.setWatchesRequests(this.#lastZxid, this.#watchBatches))
            this.#queues.addFirst(new QueuedRequest(NO_OPERATION, body));
- name: shutdown-relies-on-running-flush
  mistake: At the end of a role the queued txns are appended, but not flushed if an earlier flush is still running.
  file: protocol/processors/sync-request-processor.ts
  from: |-
    this.#take(item);
        }
        if (this.#toFlush.length > 0) this.#flush();
  to: |-
    this.#take(item);
        }
        if (this.#toFlush.length > 0 && !this.#isFlushing) this.#flush();
