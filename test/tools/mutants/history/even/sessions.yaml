- name: 438-auth-while-connecting-is-not-sent
  mistake: An identity that is added between the connect request and its answer is not sent on that connection.
  issue: ZOOKEEPER-438
  fix: '32b76dabd'
  file: protocol/client/zookeeper-client.ts
  from: |-
    else if (body.op === 'auth') this.#authInfo.push(this.#queues.add(op, body));
  to: |-
    else if (body.op === 'auth' && this.#sendThread.phase === 'priming') {
      const request = new QueuedRequest(op, body);
      mutation.marks.add(request);
      this.#authInfo.push(request);
      this.#answer(request, NO_TXNS, undefined);
    } else if (body.op === 'auth') this.#authInfo.push(this.#queues.add(op, body));
  also:
    - file: protocol/client/zookeeper-client.ts
      from: |-
        for (const request of this.#authInfo) this.#queues.addFirst(request);
      to: |-
        for (const request of this.#authInfo) if (!mutation.marks.has(request)) this.#queues.addFirst(request);
    - file: protocol/client/zookeeper-client.ts
      from: |-
        this.#host.send(connection, {
      to: |-
        for (const request of this.#authInfo) mutation.marks.delete(request);
        this.#host.send(connection, {

- name: 450-expired-session-cannot-be-closed
  mistake: >-
    The leader checks the session of a closeSession, so that of an expired session fails, and its ephemerals stay.
  issue: ZOOKEEPER-450
  fix: 'b37b8d671'
  file: protocol/processors/prep-request-processor.ts
  from: |-
    return this.#prepareCloseSession(request.sessionId, zxid);
  to: |-
    if (this.#checkSession(request) !== ErrorCode.OK) return errorTxn(this.#checkSession(request));
    return this.#prepareCloseSession(request.sessionId, zxid);

- name: 484-leader-does-not-own-a-moved-session
  mistake: A session that moves to the leader gets an owner that is not the one of its requests.
  issue: ZOOKEEPER-484
  fix: '9107bbaf5'
  file: protocol/server/primary-zookeeper-server.ts
  from: |-
    if (isValid) this.sessionTracker.setOwner(id, to);
  to: |-
    const isAtLeader = to === OWNER_LEADER && !this.context.isStandalone;
    if (isValid) this.sessionTracker.setOwner(id, isAtLeader ? connectionId(2 ** 30) : to);

- name: 794-closed-client-answers-nothing
  mistake: An operation that is submitted after the client has ended gets no answer.
  issue: ZOOKEEPER-794
  fix: 'd43038a0c'
  file: protocol/client/zookeeper-client.ts
  from: |-
    else this.#emitAnswer(op, 0, this.#lossError(), NO_TXNS, undefined);
  to: |-
    else if (this.state !== 'CLOSED') this.#emitAnswer(op, 0, this.#lossError(), NO_TXNS, undefined);
  note: In ZooKeeper only asynchronous calls were hit. All operations of a simulated client are asynchronous.

- name: 844-client-ignores-auth-failure
  mistake: A client does not notice that a server has refused an identity, and connects again and again.
  issue: ZOOKEEPER-844
  fix: 'b6c3c7a94'
  file: protocol/client/zookeeper-client.ts
  from: |-
    if (err === ErrorCode.AUTHFAILED) {
    this.#isRefused = true;
    return this.#end('AuthFailed', 'the server has refused an identity');
    }
  to: ''

- name: 1622-time-overwrites-the-sid-in-session-ids
  mistake: >-
    From April 2022 on, the sign of the time overwrites the sid in session ids, so two servers can give out the same id.
  issue: ZOOKEEPER-1622
  fix: 'f271dac9f'
  file: protocol/server/session-id.ts
  from: |-
    BigInt.asUintN(LONG, BigInt(elapsedMs) << 24n) >> 8n
  to: |-
    BigInt.asIntN(LONG, BigInt(elapsedMs) << 24n) >> 8n
  also:
    - file: protocol/server/zookeeper-server.ts
      from: |-
        serveAgain(context.host.elapsedMs,
      to: |-
        serveAgain(context.host.wallMs,
  note: Session ids came from the wall clock then.

- name: 2926-session-is-stored-before-its-commit
  mistake: >-
    The leader adds a session to its database when it prepares the createSession, so snapshots have uncommitted
    sessions.
  issue: ZOOKEEPER-2926
  fix: 'cd209456b'
  file: protocol/processors/prep-request-processor.ts
  from: |-
    return { type: 'createSession', timeOut };
  to: |-
    (this.#context.database.sessionsWithTimeouts as Map<SessionId, number>).set(sessionId, timeOut);
    return { type: 'createSession', timeOut };
