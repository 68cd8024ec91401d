import type { LibraryDefect } from '../../trace/java-evidence.ts';

/** The defects that Zabsim names. test/real/clients/recipes/README.md shows and confirms those of Curator 5.9.0. */
export const DEFECTS = {
  'curator/null-path': {
    title:
      'A protected create returns null if its connection is lost twice. A lock then throws an unchecked exception, and may leave a znode that blocks everybody.',
    workaround: 'If acquire throws, close the CuratorFramework, and go on with a new one.',
  },
  'curator/missed-create': {
    title:
      'After a lost connection, Curator looks for its protected znode without a sync, and misses it. The forgotten znode blocks everybody.',
    workaround:
      'Wait with a timeout. When it has passed, close the CuratorFramework, and go on with a new one.',
  },
  'curator/lease-deadlock': {
    title:
      'A semaphore creates a lease after its inner lock has ended with the session. Two waiters then wait for each other.',
    workaround: 'Acquire with a timeout, and try again.',
  },
  'curator/leaked-lease': {
    title:
      'If a semaphore fails to release its inner lock, acquire throws and keeps the lease, which nobody can return.',
    workaround: 'If acquire throws, close the CuratorFramework, and go on with a new one.',
  },
  'curator/expired-lease': {
    title:
      'If its session ends while a semaphore releases its inner lock, acquire returns a lease that no longer exists.',
    workaround: 'Compare the session id before and after acquire. If it has changed, release and try again.',
  },
  'curator/lock-of-old-session': {
    title:
      'A lock is granted for the znode of a session that the client has given up. When that session expires, a second client gets the lock.',
    workaround: 'Compare the session id before and after acquire. If it has changed, release and try again.',
  },
  'curator/latch-of-old-session': {
    title:
      'A waiting LeaderLatch keeps the znode of a session that the client has given up. It is no participant once that session expires.',
    workaround: 'After the state LOST, close the latch, and start a new one.',
  },
  'curator/duplicate-node': {
    title:
      'A protected PersistentNode creates again while an earlier create waits for its retry. It then has several znodes, and tracks one.',
    workaround: 'Give the znode a unique name of your own, without protection and sequence number.',
  },
  'curator/counted-twice': {
    title:
      'An atomic counter takes its own write for that of another client if the answer is lost, and applies the change again.',
    workaround:
      'Give the counter a CuratorFramework that never retries, and treat a lost connection as an unknown outcome.',
  },
  'curator/early-leave': {
    title:
      'DistributedDoubleBarrier.leave reports success while one other member is still inside, for example when its timeout has passed.',
    workaround: 'After leave, check that the path of the barrier has no members left.',
  },
  'curator/endless-enter': {
    title:
      'DistributedDoubleBarrier.enter ignores its timeout if the connection has changed before it begins to wait.',
    workaround: 'Call enter in a task of an executor, and cancel that task after the timeout.',
  },
  'CURATOR-696': {
    title:
      'In Curator 5.4.0 to 5.6.0, a LeaderLatch leads with the znode of a session that the client has given up. When that session expires, a second latch leads too.',
    workaround:
      'Curator 5.7.0 has the repair. If a library brings its own copy of Curator, upgrade that library.',
  },
} as const satisfies Readonly<Record<string, Omit<LibraryDefect, 'id'>>>;

export type DefectId = keyof typeof DEFECTS;
