- name: read-before-its-sync
  mistake: A synced read is sent before its sync.
  file: protocol/client/request-queues.ts
  from: |-
    push(sync, new QueuedRequest(op, body, sync))
  to: |-
    push(new QueuedRequest(op, body, sync), sync)

- name: granted-timeout-ignored
  mistake: A client pings and waits by the timeout that it asked for, not by the one that it was granted.
  file: protocol/client/send-thread.ts
  from: |-
    this.#timing.negotiated(negotiatedTimeoutMs);
  to: ''

- name: exist-watch-kept-as-data-watch
  mistake: A client remembers the watch on a missing znode as a data watch.
  file: protocol/client/watch-registrations.ts
  from: |-
    this.#add('existWatches', path);
  to: |-
    this.#add('dataWatches', path);
