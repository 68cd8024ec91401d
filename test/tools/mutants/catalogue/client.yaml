- name: unsent-requests-fail-first
  mistake: When a connection is lost, requests that were never sent fail before those that were.
  file: protocol/client/request-queues.ts
  from: |-
    [...this.#pending, ...this.#outgoing]
  to: |-
    [...this.#outgoing, ...this.#pending]

- name: failed-requests-sent-later
  mistake: Requests that failed before they were sent are sent on the next connection.
  file: protocol/client/request-queues.ts
  from: |-
    this.#outgoing = [];
    return lost;
  to: |-
    return lost;

- name: reads-do-not-raise-last-zxid
  mistake: A client remembers the zxids of its writes only, so it may move to a server that is behind its reads.
  file: protocol/client/zookeeper-client.ts
  from: |-
    if (reply.zxid > 0) this.#lastZxid
  to: |-
    if (reply.zxid > 0 && !isRead(request.body)) this.#lastZxid

- name: watches-restored-last
  mistake: After a reconnect, setWatches is sent after the requests that have waited.
  file: protocol/client/zookeeper-client.ts
  from: |-
    this.#queues.addFirst(new QueuedRequest(NO_OPERATION, body));
  to: |-
    this.#queues.add(NO_OPERATION, body);

- name: auth-not-sent-again
  mistake: A client does not send its identities on a new connection.
  file: protocol/client/zookeeper-client.ts
  from: |-
    for (const request of this.#authInfo) this.#queues.addFirst(request);
  to: ''

- name: ping-too-late
  mistake: An idle client pings after its whole read timeout instead of half of it.
  file: protocol/client/connection-timing.ts
  from: |-
    Math.floor(this.readTimeoutMs / 2) - idleMs
  to: |-
    this.readTimeoutMs - idleMs

- name: client-gives-up-early
  mistake: A client gives up its session after 3/4 of its timeout instead of 4/3.
  file: protocol/client/connection-timing.ts
  from: |-
    (this.#sessionTimeoutMs * 4) / 3
  to: |-
    (this.#sessionTimeoutMs * 3) / 4

- name: last-server-never-tried
  mistake: A client never tries the last server of its list.
  file: protocol/client/host-provider.ts
  from: |-
    % this.#servers.length;
  to: |-
    % Math.max(1, this.#servers.length - 1);
