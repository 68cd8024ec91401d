- name: read-only-session-is-presented
  mistake: A client presents the session of a read-only server to a read-write one, which says that it has expired.
  file: protocol/client/zookeeper-client.ts
  from: |-
    this.#seenRwServerBefore ||= !readOnly;
  to: |-
    this.#seenRwServerBefore = true;

- name: watch-lost-between-batches
  mistake: When a client splits its watches over several setWatches, the one that did not fit is left out.
  file: protocol/client/watch-registrations.ts
  from: |-
    batches.push(lists);
  to: |-
    if (batches.push(lists) > 1) continue;

- name: new-server-list-ignored
  mistake: A client ignores a new list of servers if its present server is in it.
  file: protocol/client/send-thread.ts
  from: |-
    this.#servers.replace(servers);
    if (servers.includes(this.#server)) return;
  to: |-
    if (servers.includes(this.#server)) return;
    this.#servers.replace(servers);
