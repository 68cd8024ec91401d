- name: upgrade-logs-minimum-timeout
  mistake: A local session that becomes global is logged with the minimum timeout instead of its own.
  file: protocol/server/zookeeper-server.ts
  from: |-
    const body = { op: 'createSession', timeOut } as const;
  to: |-
    const body = { op: 'createSession', timeOut: this.context.config.minSessionTimeout } as const;

- name: unthrottled-connection-not-drained
  mistake: When the throttling of a connection ends, the requests that have arrived meanwhile are not read.
  file: protocol/server/server-cnxn-factory.ts
  from: |-
    this.#context.host.emit({ type: 'throttled', sessionId: cnxn.sessionId, isThrottled: false });
    this.#enableRecv(cnxn);
  to: |-
    this.#context.host.emit({ type: 'throttled', sessionId: cnxn.sessionId, isThrottled: false });
    cnxn.isReading = true;

- name: read-only-server-answers-rw
  mistake: A read-only server answers isro with rw, so its clients leave it again and again.
  file: protocol/server/server-cnxn-factory.ts
  from: |-
    const mode = this.#zks?.isReadOnly === true ? 'ro' : 'rw';
  to: |-
    const mode = 'rw';

- name: late-expiry-skips-buckets
  mistake: A session tracker that wakes late goes on from the present, so the sessions of the ticks between never expire.
  file: protocol/server/session-tracker.ts
  from: |-
    this.#nextExpiryMs += this.#context.config.tickTime;
  to: |-
    this.#nextExpiryMs = this.#roundUp(this.#nowMs);
