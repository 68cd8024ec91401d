/** The steps of a story about the last reconfiguration: who proposed it, and which servers switched to its members. */
import { configurationIn } from '../../../protocol/membership.ts';
import { groupBy } from '../../kernel/groups.ts';
import { clockTime } from '../../kernel/time.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { offered, type Step, withMore } from './steps.ts';
import { keyOf } from '../trees-of-servers.ts';
import { names, packetName } from './words.ts';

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
    ...early.flatMap((moment) => earlySwitch(run, moment)),
    ...withMore(
      offered(run, { key: [commit] }),
      behind.length === 0
        ? ''
        : `. ${names(run, behind)} had not switched to these members by ${clockTime(until.at)}`,
    ),
    ...withMore(offered(run, { key: firstOfEachServer(ignored) }), ', but did not switch'),
    ...offered(run, { key: [proposal], change: switches, context: firstOfEachServer(saves) }),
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
function earlySwitch(run: Recording, moment: Moment): readonly Step[] {
  const brought = run.last(
    moment.party,
    moment,
    ['delivered'],
    ({ event }) => 'config' in event.packet && event.packet.config !== undefined,
  );
  const source =
    brought && `. They had come with ${packetName(run, brought)} from ${run.nameOf(brought.event.from)}`;
  return withMore(
    offered(run, { key: [moment] }),
    `, although no leader had committed them${source ?? ''}`,
    'membersNeedCommit',
  );
}
