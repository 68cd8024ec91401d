/** The steps of a story about the last reconfiguration: who proposed it, and which servers switched to its members. */
import { configurationIn } from '../../../protocol/membership.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { groupBy } from '../../kernel/groups.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { keyStep, offered, type Step } from './steps.ts';
import { keyOf } from '../trees-of-servers.ts';

export const isReconfig = (moment: Moment): boolean =>
  is(moment, 'proposed') && moment.event.txn.body.type === 'reconfig';

const firstOfEachServer = <One extends Moment>(moments: readonly One[]): readonly One[] =>
  [...groupBy(moments, ({ party }) => party).values()].map(([first]) => first);

export function memberSteps(run: Recording, until: Moment): readonly Step[] {
  const proposal = run.proposalsUpTo(until).findLast(isReconfig);
  const txn = proposal?.event.txn;
  if (proposal === undefined || txn?.body.type !== 'reconfig') return [];
  const later = run.moments.filter(({ index }) => index > proposal.index && index <= until.index);
  const commit = later.find((one) => one === run.commits.get(keyOf(txn))?.moment);
  const switches = firstOfEachServer(
    later.filter((one) => is(one, 'reconfigured')).filter(({ event }) => event.version === txn.zxid),
  );
  // Times are compared, and not positions in the trace, because a leader rightly switches while it commits.
  const committedAt = Math.min(
    commit?.at ?? Infinity,
    switches.find((one) => isTakeover(run, one, proposal))?.at ?? Infinity,
  );
  const early = switches.filter(({ at }) => at < committedAt);
  const behind = configurationIn(txn.body)
    .servers.map(({ sid }) => sid)
    .filter((sid) => !switches.some(({ party }) => party === sid));
  const ignored = later.filter(
    ({ party, event, at }) =>
      behind.some((sid) => sid === party) &&
      at < until.at &&
      event.type === 'delivered' &&
      event.packet.type === 'COMMITANDACTIVATE' &&
      event.packet.zxid === txn.zxid,
  );
  const saves = later.filter((one) => is(one, 'configurationWritten') && one.event.next !== undefined);
  return [
    ...early.flatMap((moment) => earlySwitch(run, moment, txn.zxid)),
    ...(commit && behind.length > 0
      ? [keyStep(commit, [{ of: 'oldMembers', servers: behind, until: until.at }])]
      : []),
    ...offered({
      key: [proposal, commit, ...firstOfEachServer(ignored)],
      change: switches,
      context: firstOfEachServer(saves),
    }),
  ];
}

/**
 * Whether a new leader switches because a quorum has acknowledged its history. That commits the reconfig, even if the
 * leader is no member any more, and so never becomes established.
 */
function isTakeover(run: Recording, moment: Moment, proposal: Moment): boolean {
  const elected = run.last(moment.party, moment, ['elected']);
  const isAcked = run.last(moment.party, moment, ['delivered'])?.event.packet.type === 'ACK';
  return elected?.event.leader === moment.party && elected.index > proposal.index && isAcked;
}

/** The step of a server that switched to uncommitted members. The packet that brought them shows who is to blame. */
function earlySwitch(run: Recording, moment: Moment, zxid: Zxid): readonly Step[] {
  const brought = run.last(
    moment.party,
    moment,
    ['delivered'],
    ({ event }) => 'config' in event.packet && event.packet.config !== undefined,
  );
  return [
    keyStep(moment, [{ of: 'commit', zxid, isCommitted: false }], 'membersNeedCommit'),
    ...offered({ key: [brought] }),
  ];
}
