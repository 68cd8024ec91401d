/** A reading is state that a story has read from the trace or the disks. A step prints its readings after its event. */
import type { Txn } from '../../../protocol/database/txn.ts';
import { formatZxid, type Zxid } from '../../../protocol/zxid.ts';
import { counted, listed } from '../../kernel/numbers.ts';
import { clockTime, type Micros } from '../../kernel/time.ts';
import { eventText } from '../../model/trace/event-kinds.ts';
import { txnName } from '../../model/trace/event-words.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Moment, Recording } from '../recording.ts';
import type { Presence } from '../trees-of-servers.ts';

/** Where a server has a txn. `gone`: it was on the disk earlier. `nowhere`: it's neither on the disk nor waiting. */
export type Place = 'log' | 'snapshot' | 'memory' | 'gone' | 'nowhere';

/** What a learner received of a txn in one synchronization. `unfinished`: the sync ended too early to tell. */
export type Sent = 'with commit' | 'without commit' | 'nothing' | 'unfinished';

/** The flushed files on a server's disk. */
export interface Files {
  readonly snapshots: readonly Zxid[];
  /** The first and the last txn in the log. */
  readonly log: readonly [Zxid, Zxid] | undefined;
  readonly hasTornLog: boolean;
  readonly hasHalfSnapshot: boolean;
}

export type Reading =
  | { readonly of: 'copy'; readonly zxid: Zxid; readonly server: Party; readonly place: Place }
  | {
      readonly of: 'tree' | 'earlierTree';
      readonly zxid: Zxid;
      readonly server: Party;
      readonly has: Presence;
    }
  /** The snapshot that the server wrote in this step. */
  | { readonly of: 'snapshot'; readonly zxid: Zxid; readonly has: Presence }
  /** The tree that the server has just loaded from its disk. */
  | { readonly of: 'loaded'; readonly zxid: Zxid; readonly snapshot: Zxid; readonly has: Presence }
  | { readonly of: 'commit'; readonly zxid: Zxid; readonly isCommitted: boolean }
  | { readonly of: 'sync'; readonly zxid: Zxid; readonly server: Party; readonly sent: Sent }
  /** The packets about the txn that the server has received in its present role. */
  | { readonly of: 'packets'; readonly zxid: Zxid; readonly proposal: boolean; readonly commit: boolean }
  /** The end of the server's history in its last vote or ACKEPOCH. */
  | { readonly of: 'report'; readonly zxid: Zxid }
  | { readonly of: 'missingAck' | 'neverApplied'; readonly zxid: Zxid; readonly server: Party }
  | { readonly of: 'unapplied'; readonly server: Party; readonly txn: Txn }
  /** An earlier vote, for comparison with the one in this step. */
  | { readonly of: 'vote'; readonly vote: Moment<'voteChanged'> }
  | { readonly of: 'noCut' }
  /** The sender of this step's packet was an observer. */
  | { readonly of: 'observer'; readonly server: Party }
  /** How often the server chose the same leader again, and when it last did. */
  | { readonly of: 'choices'; readonly leader: Party; readonly times: number; readonly until: Micros }
  | { readonly of: 'files'; readonly files: Files }
  | { readonly of: 'oldMembers'; readonly servers: readonly Party[]; readonly until: Micros }
  /** `server` received no vote from this step's server, or no ping reply that named the session, up to `until`. */
  | { readonly of: 'noVote' | 'noTouch'; readonly server: Party; readonly until: Micros };

/** An event with what was read at it. */
export interface Observed {
  readonly moment: Moment;
  readonly readings?: readonly Reading[];
  /** The txn that the story follows. Only its proposal names its request, and later steps only its zxid. */
  readonly followed?: Zxid;
  /** The moments at which other parties did the same, just before, with the same readings. */
  readonly also?: readonly Moment[];
}

/** The one printer of steps: the event in the catalogue's words, without its subject, and then each reading. */
export function sentencesOf(run: Recording, step: Observed): readonly string[] {
  const { moment, readings = [], followed } = step;
  const lookups = run.lookupsAt(moment);
  const txn = (zxid: Zxid): Txn | undefined => (zxid === followed ? undefined : lookups.txn?.(zxid));
  const nameOfTxn = (reading: Reading, place: number): string => {
    if (!('zxid' in reading)) return '';
    const isNamed = readings.slice(0, place).some((one) => 'zxid' in one && one.zxid === reading.zxid);
    return isNamed ? 'the txn' : formatZxid(reading.zxid);
  };
  return [
    eventText(moment.event, moment.party, run.nameOf, { ...lookups, txn }),
    ...readings.map((one, place) => readingText(run, one, step, nameOfTxn(one, place))),
  ];
}

const PLACES: Readonly<Record<Place, (txn: string) => string>> = {
  log: (txn) => `had ${txn} in its log`,
  snapshot: (txn) => `had ${txn} in a snapshot`,
  memory: (txn) => `had ${txn} only in memory`,
  gone: (txn) => `no longer had ${txn} on disk`,
  nowhere: (txn) => `didn't have ${txn} on disk`,
};

const HAS: Readonly<Record<Presence, string>> = {
  yes: 'had',
  perhaps: 'may have had',
  no: 'lacked',
  unknown: 'may have had',
};

const SENT: Readonly<Record<Sent, (txn: string) => string>> = {
  'with commit': (txn) => `received ${txn} and its commit`,
  'without commit': (txn) => `received ${txn} without its COMMIT`,
  nothing: (txn) => `didn't receive ${txn}`,
  unfinished: () => "didn't finish this sync",
};

/** A reading of the step's own server calls it "it", so that several servers can share the step. */
function readingText(run: Recording, reading: Reading, { moment, also = [] }: Observed, txn: string): string {
  const it = also.length > 0 ? 'Each' : 'It';
  const self = moment.party;
  const server = 'server' in reading ? reading.server : self;
  const name = run.nameOf(server);
  const tree = server === self ? 'Its tree' : `${name}'s tree`;
  switch (reading.of) {
    case 'copy':
      return `${server === self ? it : name} ${PLACES[reading.place](txn)}`;
    case 'tree':
      return `${tree} ${HAS[reading.has]} ${txn}`;
    case 'earlierTree':
      return `${tree} ${HAS[reading.has]} ${txn} before this step`;
    case 'snapshot':
      return `The snapshot ${HAS[reading.has]} ${txn}`;
    case 'loaded':
      return `It had loaded snapshot ${formatZxid(reading.snapshot)}, and its tree ${HAS[reading.has]} ${txn}`;
    case 'commit':
      return `${reading.isCommitted ? 'A' : 'No'} leader had committed ${txn}`;
    case 'sync':
      return `${name} ${SENT[reading.sent](txn)}`;
    case 'packets':
      return `It had received ${packetsText(reading)} for ${txn} in this role`;
    case 'report':
      return `${it} had reported a history up to ${txn}`;
    case 'missingAck':
      return `No ACK for ${txn} had come from ${name}`;
    case 'neverApplied':
      return `It didn't apply ${txn} in this role`;
    case 'unapplied':
      return `${name} hadn't applied ${txnName({ ...run.lookupsAt(moment), nameOf: run.nameOf }, reading.txn)}`;
    case 'vote':
      return `${run.nameOf(reading.vote.party)} had ${sentencesOf(run, { moment: reading.vote }).join()}`;
    case 'choices':
      return `It chose ${run.nameOf(reading.leader)} ${counted(reading.times, 'more time')} by ${clockTime(reading.until)}`;
    case 'observer':
      return `${name} was an observer, not a voter`;
    case 'noCut':
      return "It didn't cut its log before it acknowledged NEWLEADER";
    case 'files':
      return `${also.length > 0 ? 'Each' : 'Its'} disk then had ${filesText(reading.files)}`;
    case 'oldMembers':
      return `${listed(reading.servers.map(run.nameOf))} hadn't switched to the new members by ${clockTime(reading.until)}`;
    case 'noVote':
      return `From then until ${clockTime(reading.until)}, no vote from ${run.nameOf(self)} reached ${name}`;
    case 'noTouch':
      return `From then until ${clockTime(reading.until)}, no ping reply with this session reached ${name}`;
  }
}

function packetsText({ proposal, commit }: Reading & { of: 'packets' }): string {
  if (proposal) return commit ? 'the proposal and the commit' : 'the proposal and no commit';
  return commit ? 'the commit and no proposal' : 'no proposal and no commit';
}

function filesText({ snapshots, log, hasTornLog, hasHalfSnapshot }: Files): string {
  const newest = snapshots.at(-1);
  return listed([
    newest === undefined ? 'no flushed snapshot' : `snapshot ${formatZxid(newest)}`,
    ...(snapshots.length > 1 ? [counted(snapshots.length - 1, 'older one')] : []),
    log === undefined ? 'no flushed txn' : `a log with ${[...new Set(log)].map(formatZxid).join(' to ')}`,
    ...(hasTornLog ? ['a log file with an incomplete end'] : []),
    ...(hasHalfSnapshot ? ['a half-written snapshot'] : []),
  ]);
}
