/** The steps of a story about one server: its epoch, role, last packets and files, and why it did not serve. */
import type { Packet } from '../../../protocol/packets.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import { groupBy } from '../../kernel/groups.ts';
import { fromMs } from '../../kernel/time.ts';
import { kindOfPacket } from '../../model/trace/packet-kinds.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { TraceEventType } from '../../model/trace/trace-events.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { keyStep, offered, type Step, Weight } from './steps.ts';

const isRoleEnd = (moment: Moment): boolean =>
  is(moment, 'crashed', 'exited') ||
  (is(moment, 'state') && moment.event.to === 'LOOKING' && moment.event.from !== 'LOOKING');

/** Whether the event belongs to the first start of a server with an empty disk, which no story shows. */
const isFirstBoot = ({ event }: Moment): boolean =>
  (event.type === 'recovered' && event.lastZxid === 0 && event.acceptedEpoch === 0) ||
  (event.type === 'epochWritten' && event.epoch === 0);

const ofTypes = (moments: readonly Moment[], ...types: readonly TraceEventType[]): readonly Moment[] =>
  moments.filter((one) => is(one, ...types) && !isFirstBoot(one));

const packetsIn = (moments: readonly Moment[], ...types: readonly Packet['type'][]): readonly Moment[] =>
  moments.filter((one) => is(one, 'delivered') && types.includes(one.event.packet.type));

/** A key that is equal for events which differ only in numbers, such as zxids or epochs. */
function kindOf({ event }: Moment): string {
  const reason = 'reason' in event ? event.reason.replace(/\d+/g, '') : '';
  if (event.type === 'delivered') return `${event.packet.type} ${event.from}`;
  if (event.type === 'state') return `${event.from} ${reason}`;
  return 'file' in event ? event.file : `${event.type} ${'leader' in event ? event.leader : reason}`;
}

const firstOfEachKind = (moments: readonly Moment[]): readonly Moment[] =>
  [...groupBy(moments, kindOf).values()].map(([first]) => first);

const lastOfEachKind = (moments: readonly Moment[]): readonly Moment[] =>
  firstOfEachKind(moments.toReversed());

/** The events of a server: those before its last role ended, that end itself, and those of its present role. */
interface Lives {
  readonly earlier: readonly Moment[];
  readonly end: Moment | undefined;
  readonly present: readonly Moment[];
}

/**
 * A server often ends its role in the very step that violates a rule. That role then still counts as the present one,
 * unless the server has gone on to vote.
 */
function livesOf(run: Recording, server: Party, until: Moment, hasVoted = false): Lives {
  const isOver = (one: Moment): boolean => isRoleEnd(one) && (hasVoted || one.at < until.at);
  const end = run.last(server, until, ['state', 'crashed', 'exited'], isOver);
  const earlier = end === undefined ? [] : run.between(server, undefined, end);
  return { earlier, end, present: run.between(server, end, until) };
}

/** The events in which leaders have synchronized this server or have dropped it, between `from` and `until`. */
const byLeaders = (
  run: Recording,
  server: Party,
  from: Moment | undefined,
  until: Moment,
): readonly Moment[] =>
  run.servers
    .flatMap((leader) => run.between(leader, from, until))
    .filter((one) => is(one, 'syncDecision', 'learnerDropped') && one.event.learner === server)
    .toSorted((a, b) => a.index - b.index);

/** The story's steps about the server's epoch: which epochs it had accepted from whom, and what the votes compared. */
export function epochSteps(
  run: Recording,
  server: Party,
  until: Moment,
  epochs: readonly number[],
): readonly Step[] {
  const hasVoted = run.last(server, until, ['voteChanged'])?.at === until.at;
  const { earlier, end, present } = livesOf(run, server, until, hasVoted);
  const elected = present.findLast((one) => is(one, 'elected'));
  const isElecting = elected === undefined || elected.at === until.at;
  const votes = ofTypes(present, 'voteChanged');
  const notifications = packetsIn(present, 'notification');
  const heard = isElecting
    ? notifications
    : [
        ...packetsIn(present, 'FOLLOWERINFO', 'LEADERINFO', 'ACKEPOCH'),
        ...notifications.filter(({ at }) => at === until.at),
      ];
  const isNamed = ({ event }: Moment): boolean => 'epoch' in event && epochs.includes(event.epoch);
  // A vote names the server's last zxid, so the story shows the events that have last changed that zxid.
  const ofHistory = [
    ...ofTypes(earlier, 'logTruncated', 'snapshotInstalled').slice(-1),
    ...lastReading(run, server, until),
  ];
  return offered({
    key: [
      ...ofTypes(earlier, 'established', 'epochAcked').filter(isNamed),
      ...ofTypes(present, 'elected', 'epochFixed', 'epochAcked', 'established'),
      votes[0],
      ...(isElecting ? votes.slice(-2) : []),
    ],
    change: [
      end,
      ...ofTypes(present, 'recovered', 'epochWritten', 'reconfigured'),
      ...lastOfEachKind([...ofTypes(earlier, 'epochWritten'), ...heard]),
      ...ofHistory,
    ],
    context: lastOfEachKind(ofTypes(earlier, 'elected', 'logFlushed')).slice(0, 2),
  });
}

/** If the server has last replayed txns from its log: the last of these, and its last flush and snapshot. */
function lastReading(run: Recording, server: Party, until: Moment): readonly (Moment | undefined)[] {
  const applied = run.last(server, until, ['applied']);
  if (applied?.event.cause !== 'fastForward') return [];
  return [applied, run.last(server, until, ['logFlushed']), run.last(server, until, ['snapshotStarted'])];
}

/** How the server came to its present role, and what went wrong in it. */
export function roleSteps(run: Recording, server: Party, until: Moment): readonly Step[] {
  const { end, present } = livesOf(run, server, until);
  const role = ofTypes(present, 'established').at(-1) ?? ofTypes(present, 'elected', 'serving').at(-1);
  const troubles = ofTypes(
    present,
    'protocolError',
    'learnerDropped',
    'writeFailed',
    'deadlock',
    'callStruck',
    'servingReadOnly',
  );
  const isJoining = ofTypes(present, 'serving').every(({ at }) => at === until.at);
  return offered({
    key: [
      ...troubles.slice(-2),
      present.find(isRoleEnd) ?? ofTypes(present, 'stoppedServing')[0],
      ...(isJoining ? byLeaders(run, server, end, until).slice(-1) : []),
    ],
    change: [
      role,
      ...(isJoining ? ofTypes(present, 'logTruncated', 'snapshotInstalled', 'newLeaderAcked') : []),
    ],
    context: [end, ...ofTypes(present, 'recovered', 'reconfigured').slice(-2)],
  });
}

/** A story shows so many of the packets before a contradiction. */
const LAST_PACKETS = 6;

/** The last packets that the server has received in its present role, from `peers` or else from any server. */
export function packetSteps(
  run: Recording,
  server: Party,
  until: Moment,
  peers: readonly Party[],
): readonly Step[] {
  const { present } = livesOf(run, server, until);
  const hasRole = present.some((one) => is(one, 'elected'));
  const packets = present
    .filter((one) => is(one, 'delivered'))
    .filter(({ event: { from, packet } }) => {
      const isBeside = packet.type === 'PING' || (hasRole && kindOfPacket(packet) === 'election');
      return !isBeside && (peers.length > 0 ? peers.includes(from) : isServer(from));
    });
  // Many packets of one type must not crowd out the DIFF or the NEWLEADER before them.
  const isLastOfRow = ({ event }: Moment<'delivered'>, position: number): boolean =>
    event.packet.type !== packets[position + 1]?.event.packet.type || position === packets.length - 2;
  return offered({ change: packets.filter(isLastOfRow).slice(-LAST_PACKETS) });
}

/** For an error that names a zxid: the PROPOSAL of that zxid, if the server has received it in its present role. */
export function namedProposalSteps(run: Recording, error: Moment<'protocolError'>): readonly Step[] {
  const words = error.event.what.split(/\W+/);
  const isNamed = ({ event }: Moment): boolean =>
    event.type === 'delivered' &&
    event.packet.type === 'PROPOSAL' &&
    words.includes(formatZxid(event.packet.txn.zxid));
  return offered({ key: [livesOf(run, error.party, error).present.findLast(isNamed)] });
}

/** The last ping reply that a leader has got from each observer. Such replies must not count towards its quorum. */
export function observerSteps(run: Recording, leader: Party, until: Moment): readonly Step[] {
  return lastOfEachKind(packetsIn(livesOf(run, leader, until).present, 'PING'))
    .filter((ping) => is(ping, 'delivered'))
    .filter((ping) => run.observes(ping.event.from, ping))
    .map((ping) => keyStep(ping, [{ of: 'observer', server: ping.event.from }]));
}

/** The first time since they last served that one of these servers found no address for a peer, or an old one. */
export function failedLookupSteps(run: Recording, servers: readonly Party[], until: Moment): readonly Step[] {
  const failures = servers
    .flatMap((server) => run.between(server, run.last(server, until, ['serving']), until))
    .filter((one) => is(one, 'connectFailed') && ['unresolved', 'oldAddress'].includes(one.event.reason));
  return offered({ subject: failures.toSorted((a, b) => a.index - b.index).slice(0, 1) });
}

/** What the server had last written to its disk, how its process ended, and what it found when it started. */
export function fileSteps(run: Recording, server: Party, until: Moment): readonly Step[] {
  const own = run.between(server, undefined, until);
  const writes = ofTypes(
    own,
    'logFlushed',
    'epochWritten',
    'logTruncated',
    'logsDeleted',
    'snapshotInstalled',
    'configurationWritten',
  );
  return offered({
    key: ofTypes(own, 'crashed', 'exited', 'writeFailed', 'dataDamaged').slice(-3),
    change: [...ofTypes(own, 'snapshotWritten').slice(-2), ...lastOfEachKind(writes)],
    context: ofTypes(own, 'recovered', 'snapshotStarted', 'newLeaderAcked').slice(-2),
  });
}

/** What a server has tried since it last served. It may fail again and again, so each kind of event is shown once. */
export function absenceSteps(run: Recording, server: Party, until: Moment): readonly Step[] {
  const served = run.last(server, until, ['serving']);
  const ofLeaders = byLeaders(run, server, served, until);
  const since = [...run.between(server, served, until), ...ofLeaders];
  const failures = [
    ...since.filter(isRoleEnd),
    ...ofTypes(since, 'protocolError', 'learnerDropped', 'writeFailed', 'deadlock'),
  ];
  const epochs = ofTypes(since, 'epochWritten');
  return [
    ...answersToVote(run, server, until),
    ...offered({
      key: firstOfEachKind(failures),
      change: [
        ...firstOfEachKind([
          ...epochs,
          ...ofTypes(since, 'elected', 'recovered', 'ignored'),
          ...ofTypes(ofLeaders, 'syncDecision'),
        ]),
        ...lastOfEachKind(epochs),
        ofTypes(since, 'voteChanged').at(-1),
      ],
      context: firstOfEachKind(ofTypes(since, 'connectFailed')),
    }),
  ];
}

/** For a server that has chosen the same other server as its leader again and again: the first of these elections. */
export function repeatedChoiceSteps(run: Recording, server: Party, until: Moment): readonly Step[] {
  const choices = run
    .between(server, run.last(server, until, ['serving']), until)
    .filter((one) => is(one, 'elected'))
    .filter(({ event }) => event.leader !== server);
  const [most] = [...groupBy(choices, ({ event }) => event.leader).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  const last = most?.at(-1);
  if (most === undefined || last === undefined || most.length === 1) return [];
  const repeats = {
    of: 'choices',
    leader: last.event.leader,
    times: most.length - 1,
    until: last.at,
  } as const;
  return [{ moment: most[0], readings: [repeats], weight: Weight.subject }];
}

/** For a server that still looks for a leader: what the others have heard of it, and why no answer has come. */
function answersToVote(run: Recording, server: Party, until: Moment): readonly Step[] {
  const round = run.last(server, until, ['roundStarted', 'elected']);
  if (round === undefined || is(round, 'elected')) return [];
  const isFrom = (sender: Party) => (one: Moment) => is(one, 'delivered') && one.event.from === sender;
  return run.servers.flatMap((peer) => {
    const serving = run.last(peer, until, ['serving']);
    if (peer === server || serving === undefined || !run.isServing(peer, until)) return [];
    // A packet of the last tick may still get its answer.
    const since = run
      .between(peer, serving.index > round.index ? serving : round, until)
      .filter(({ at }) => until.at - at >= fromMs(run.znodes.plan.ensemble.tickTime));
    const [vote] = packetsIn(since, 'notification').filter(isFrom(server));
    const answer = packetsIn(run.between(server, vote ?? round, until), 'notification').find(isFrom(peer));
    if (answer !== undefined) return [];
    if (vote !== undefined) return keyStep(vote, [{ of: 'noVote', server, until: until.at }]);
    const [call] = packetsIn(since, 'initialMessage').filter(isFrom(server));
    return offered({ change: [call, call && run.next(peer, call, ['connectFailed'])] });
  });
}
