/** The signs that a CuratorCache, or its listener, has not caught up after a lost connection. */
import { parentPath } from '../../../protocol/database/path.ts';
import type { DefectId } from './defects.ts';
import { isBy, isInBackground, isLost, isOk } from './history.ts';
import { type Process, type Request, requestsOf, type Scene } from './history.ts';

/** The defect for which the open cache of this process is still wrong about a znode that matters. */
export function whyStale(
  process: Process,
  matters: (znode: string) => boolean,
  scene: Scene,
): DefectId | undefined {
  const requests = sinceLastClose(process).filter(isInBackground);
  if (unreadZnodes(requests, scene).some(matters)) return 'curator/unread-children';
  const cached = requests.filter((one) => isBy(one, 'CuratorCacheImpl.rebuild') && matters(one.path));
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

const readsOf = (znode: string, requests: readonly Request[]): readonly Request[] =>
  requests.filter((one) => one.op === 'getData' && one.path === znode && !isLost(one));

/** The znodes that a lost request would have loaded, and that a later CuratorCacheImpl.rebuild has left out. */
function unreadZnodes(requests: readonly Request[], { childrenOf }: Scene): readonly string[] {
  return requests
    .filter((one) => isBy(one, 'CuratorCacheImpl') && isLost(one))
    .flatMap((lost) => {
      const later = requests.slice(requests.indexOf(lost));
      if (!later.some((one) => isBy(one, 'CuratorCacheImpl.rebuild') && isOk(one))) return [];
      const parent = lost.op === 'getData' ? parentPath(lost.path) : lost.path;
      const wanted = childrenOf(parent).filter((znode) => lost.op !== 'getData' || znode === lost.path);
      return wanted.filter((znode) => readsOf(znode, later).length === 0);
    });
}

/** CuratorCacheImpl.putStorage compares only versions, and the last change that it has read kept the version. */
function isUnreported(reads: readonly Request[]): boolean {
  const newest = reads.at(-1)?.answer?.body?.stat;
  const before = reads.findLast(({ answer }) => answer?.body?.stat?.mzxid !== newest?.mzxid);
  if (newest === undefined || before?.answer?.body?.stat?.version !== newest.version) return false;
  return (before.process.toldOfDeletionAt.get(before.path) ?? -1) < before.at;
}
