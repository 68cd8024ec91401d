- name: 1909-missing-watch-is-removed
  mistake: removeWatches succeeds although the connection has no such watch.
  issue: ZOOKEEPER-1909
  fix: '5a882c303'
  file: protocol/processors/final-request-processor.ts
  from: |-
    return isFound ? ONLY_HEADER : { err: ErrorCode.NOWATCHER };
  to: |-
    return isFound || op === 'removeWatches' ? ONLY_HEADER : { err: ErrorCode.NOWATCHER };

- name: 4475-recursive-watch-gets-child-events
  mistake: The client passes NodeChildrenChanged on to recursive watches too.
  issue: ZOOKEEPER-4475
  fix: '255b0c913'
  file: protocol/client/watch-registrations.ts
  from: |-
    recursive.size === 0 || eventType === 'NodeChildrenChanged'
  to: |-
    recursive.size === 0
