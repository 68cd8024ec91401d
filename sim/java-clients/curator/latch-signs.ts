/** The sign of CURATOR-696. It reads no names of packages, because a program may have shaded its Curator. */
import { parentPath, sequenceOf } from '../../../protocol/database/path.ts';
import type { Micros } from '../../kernel/time.ts';
import type { DefectId } from './defects.ts';
import { around, inOneSession, isBy, isListing, isProtectedCreate, listed } from './history.ts';
import { type Request, requestsOf, type Scene } from './history.ts';
import type { Grant, Visit } from './lock-signs.ts';

/** LeaderLatch works in the background. Its getLeader and getParticipants do not, and they decide nothing. */
const isInBackground = (request: Request): boolean => !isBy(request, 'pathInForeground');

/** One latch has made both the leader, and the second only because the first one's znode had ended with its session. */
export function whyTwoLeaders(first: Visit, second: Visit, scene: Scene): DefectId | undefined {
  const [old, next] = [first, second].map((visit) => grantOf(visit, scene));
  if (old === undefined || old.listing.path !== next?.listing.path) return undefined;
  if (listed(next.listing).includes(old.znode)) return undefined;
  if (inOneSession(old.create, old.listing)) return undefined;
  if (hasCheckedOwner(old)) return undefined;
  return wasRevoked(old, second.since) ? undefined : 'CURATOR-696';
}

/** The last listing before the visit, if it has shown the latch that its znode is the first. */
function grantOf({ party, since }: Visit, { history }: Scene): Grant | undefined {
  const requests = requestsOf(history.of(party)).filter((one) => one.at <= since && isInBackground(one));
  const create = requests.filter(isProtectedCreate).findLast(({ path }) => path.endsWith('-latch-'));
  if (create === undefined) return undefined;
  const listing = requests.filter(isListing).findLast(({ path }) => path === parentPath(create.path));
  if (listing === undefined) return undefined;
  const [znode] = listed(listing).toSorted((a, b) => Number(sequenceOf(a)) - Number(sequenceOf(b)));
  return znode?.startsWith(create.path) === true ? { listing, create, znode } : undefined;
}

/** Since the repair, LeaderLatch.checkLeadership reads the znode to compare its owner. */
const hasCheckedOwner = ({ listing, znode }: Grant): boolean =>
  around(listing)
    .after.filter(isInBackground)
    .some(({ op, path }) => op === 'getData' && path === znode);

/** A latch gives up when it loses its connection, or deletes its znode. A program that then goes on is wrong itself. */
function wasRevoked({ listing, znode }: Grant, until: Micros): boolean {
  if (listing.process.disconnectedAt.some((at) => listing.at <= at && at <= until)) return true;
  return around(listing)
    .after.filter(({ at }) => at <= until)
    .some(({ op, path }) => op === 'delete' && path === znode);
}
