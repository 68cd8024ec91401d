- name: 204-watches-are-set-after-waiting-requests
  mistake: On a new connection, a client sends setWatches after the requests that are waiting.
  issue: ZOOKEEPER-204
  fix: '3fcc62dae'
  file: protocol/client/zookeeper-client.ts
  from: |-
    this.#queues.addFirst(new QueuedRequest(NO_OPERATION, body));
  to: |-
    this.#queues.add(NO_OPERATION, body);

- name: 706-all-watches-in-one-request
  mistake: A client registers all its watches again in one request, even if that is too long for the server.
  issue: ZOOKEEPER-706
  fix: '2d94a794d'
  file: protocol/client/watch-registrations.ts
  from: |-
    if (batches.length === 0 || rule.isFull(size, next)) {
  to: |-
    if (batches.length === 0) {

- name: 1910-removing-one-watch-removes-all
  mistake: If a client removes one of its watches on a znode, the server forgets the others too.
  issue: ZOOKEEPER-1910
  fix: 'a1cd9204d'
  file: protocol/processors/final-request-processor.ts
  from: |-
    ? watches.containsWatcher(path, type, connection)
  to: |-
    ? watches.removeWatch(path, type, connection)

- name: 2978-delete-drops-watches-of-exists
  mistake: NodeDeleted removes the watches that wait for the znode to exist, and does not tell them.
  issue: ZOOKEEPER-2978
  fix: 'f0b67b6e4'
  file: protocol/client/watch-registrations.ts
  from: |-
    fired += this.#tables[kind].get(path) ?? 0;
  to: |-
    if (eventType !== 'NodeDeleted' || kind !== 'existWatches') fired += this.#tables[kind].get(path) ?? 0;
