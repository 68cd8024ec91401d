/** The signs that a CuratorCache, or its listener, has not caught up after a lost connection. */
import type { Micros } from '../../kernel/time.ts';
import type { DefectId } from './defects.ts';
import { isBy, isInBackground, isLost } from './history.ts';
import { type Process, type Request, requestsOf, type Scene } from './history.ts';

const REBUILD = 'CuratorCacheImpl.rebuild';

/** The defect for which the open cache of this process is still wrong about a znode that matters. */
export function whyStale(
  process: Process,
  matters: (znode: string) => boolean,
  scene: Scene,
): DefectId | undefined {
  const requests = sinceLastClose(process).filter(isInBackground);
  const lostAt = process.disconnectedAt.at(-1) ?? 0;
  if (unreadZnodes(requests, lostAt, scene).some(matters)) return 'curator/unread-children';
  const cached = requests.filter((one) => isBy(one, REBUILD) && matters(one.path));
  return cached.some(({ path }) => isUnreported(readsOf(path, requests)))
    ? 'curator/unreported-change'
    : undefined;
}

/** PersistentWatcher.close removes the watch of the cache. A program that uses a closed cache is wrong itself. */
function sinceLastClose(process: Process): readonly Request[] {
  const requests = requestsOf(process);
  const roots = new Set(requests.filter(({ op }) => op === 'addWatch').map(({ path }) => path));
  const close = requests.findLastIndex(({ op, path }) => op === 'checkWatches' && roots.has(path));
  return requests.slice(close + 1);
}

const statOf = (read: Request | undefined) => read?.answer?.body?.stat;

const readsOf = (znode: string, requests: readonly Request[]): readonly Request[] =>
  requests.filter((one) => one.op === 'getData' && one.path === znode && !isLost(one));

/**
 * The children that the cache has not read since its last connection was lost. CuratorCacheImpl.checkChildrenChanged
 * has skipped them, because it knew the cversion of their parent. The request that failed may never have been sent.
 */
function unreadZnodes(requests: readonly Request[], lostAt: Micros, scene: Scene): readonly string[] {
  const before = requests.filter(({ at }) => at < lostAt);
  const after = requests.slice(before.length);
  const roots = after.filter(({ isRecursive }) => isRecursive).map(({ path }) => path);
  const rebuilt = after.filter(
    (one) => isBy(one, REBUILD) && roots.some((root) => one.path.startsWith(root)),
  );
  return rebuilt.flatMap((parent) => {
    const [known, now] = [readsOf(parent.path, before).at(-1), parent].map(statOf);
    if (now === undefined || now.cversion !== known?.cversion) return [];
    const skipped = scene.childrenOf(parent.path).slice(0, now.numChildren);
    return skipped.filter((znode) => readsOf(znode, after).length === 0);
  });
}

/** CuratorCacheImpl.putStorage compares only versions, and the last change that it has read kept the version. */
function isUnreported(reads: readonly Request[]): boolean {
  const newest = statOf(reads.at(-1));
  const before = reads.findLast((read) => statOf(read)?.mzxid !== newest?.mzxid);
  if (before === undefined || statOf(before)?.version !== newest?.version) return false;
  return !hasSeenDeletionSince(before, reads[reads.indexOf(before) + 1]);
}

/**
 * A client that gives its connection up at the end of a pause does not read the events that have arrived meanwhile. Its
 * thread may get to that a little later. The next read then tells, because a rebuild reads only what the cache has.
 */
function hasSeenDeletionSince({ process, path, at }: Request, next: Request | undefined): boolean {
  const toldAt = process.toldOfDeletionAt.get(path) ?? -1;
  const lostAt = process.disconnectedAt.find((time) => time >= toldAt) ?? Infinity;
  const wasKept = next !== undefined && next.at >= lostAt && isBy(next, REBUILD);
  const isUnread = process.resumedAt.includes(toldAt) && (lostAt === toldAt || wasKept);
  return toldAt >= at && !isUnread;
}
