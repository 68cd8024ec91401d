/**
 * Finds what was wrong with each server, and for how long. There are three passes, from the surest faults to the least
 * sure ones, and a later pass explains only what the earlier ones leave open:
 * 1. crashes, and the faults that a server reports itself,
 * 2. leaders that their followers found silent,
 * 3. learners that lost a working leader.
 */
import type { Sid } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { joinNeighbours } from '../../../../sim/kernel/join-neighbours.ts';
import type { LoggedFault } from '../incident.ts';
import type { Crash, Drop } from './crashes.ts';
import type { Observed } from './ensemble.ts';
import { type FactOf, sidsOf, TimeSeries } from './fact-index.ts';
import type { LoggedStandstill } from './standstills.ts';
import type { Term, Terms } from './term-index.ts';
import {
  ELECTION_MS,
  IMMEDIATE_MS,
  LONGEST_SILENCE_MS,
  MISSING_LINES_MS,
  SAME_EVENT_MS,
} from './thresholds.ts';

/**
 * A shorter fsync or pause is no fault. ZooKeeper logs both only from this length on by default
 * (fsync.warningthresholdms, JvmPauseMonitor.INFO_THRESHOLD_DEFAULT).
 */
const SHORTEST_DELAY_MS = 1000;
/** A follower that learns of a lost connection this much later than its leader was not running in between. */
const NOTICED_LATE_MS = 2000;

/** What is known before the faults are: who led when, and which processes and connections ended. */
interface TermHistory extends Observed {
  readonly terms: Terms;
  readonly crashes: readonly Crash[];
  readonly drops: TimeSeries<Drop>;
}

/** Everything from which outages, causes and findings are concluded. */
export interface Diagnosis extends TermHistory {
  readonly faults: FaultIndex;
  readonly standstills: readonly LoggedStandstill[];
}

/** Faults, indexed by time. Faults of one kind and server that overlap become one. */
class FaultIndex {
  readonly all: readonly LoggedFault[];
  /** Each track has the faults of one kind and server, which do not overlap. */
  readonly #tracks: readonly TimeSeries<{ at: number; fault: LoggedFault }>[];

  constructor(faults: readonly LoggedFault[]) {
    const byTime = (a: LoggedFault, b: LoggedFault): number => a.from - b.from;
    const tracks = [...groupBy(faults.toSorted(byTime), ({ kind, sid }) => `${kind} ${sid}`).values()].map(
      merged,
    );
    this.#tracks = tracks.map((track) => new TimeSeries(track.map((fault) => ({ at: fault.from, fault }))));
    this.all = tracks.flat().sort(byTime);
  }

  /** The faults that are present at some time from `from` to `to`. */
  during(from: number, to = from): LoggedFault[] {
    return this.#tracks
      .flatMap((track) => track.between(track.last(-Infinity, from)?.at ?? from, to))
      .map(({ fault }) => fault)
      .filter((fault) => (fault.to ?? Infinity) > from)
      .sort((a, b) => a.from - b.from);
  }

  /** The servers that have a fault at some time from `from` to `to`. */
  struck(from: number, to = from): Sid[] {
    return this.during(from, to).map(({ sid }) => sid);
  }
}

const merged = (track: readonly LoggedFault[]): LoggedFault[] =>
  joinNeighbours(track, (last, next) => {
    if (next.from > (last.to ?? Infinity)) return undefined;
    return (next.to ?? Infinity) > (last.to ?? Infinity) ? { ...last, to: next.to } : last;
  });

/** When a server was in touch with a leader again. */
function rejoinedAt({ facts }: Observed, sid: Sid, after: number): number | undefined {
  return facts.of(['sync', 'serving', 'established', 'broadcasts', 'txn', 'firstTxn'], sid).first(after)?.at;
}

// ------------------------------------------------------------------------------------- crashes and reported faults

/**
 * When a process ended, or undefined if nothing tells. A machine that loses power closes no connection, so the end of
 * the term gives a better time than the witnesses, if the crash can have caused that end.
 */
function timeOfCrash(
  { ensemble, terms }: TermHistory,
  { sid, at, isSeen, aliveAt }: Crash,
): number | undefined {
  const seenAt = isSeen ? at : undefined;
  const term = terms.of(sid, aliveAt === -Infinity ? at : aliveAt);
  if (term?.endedBy === undefined) return seenAt;
  const endsAfterLastLine = term.to >= aliveAt - ensemble.tickMs && term.to <= at;
  const isKnownOnlyByRestart = term.endedBy.fact?.type === 'started' && term.endedBy.at === term.to;
  const endedTerm = endsAfterLastLine && !isKnownOnlyByRestart && (!isSeen || term.leader === sid);
  return endedTerm ? Math.min(at, Math.max(aliveAt, term.to)) : seenAt;
}

/** When a crashed server was back. A start that fails to load the database is no return, and prolongs the crash. */
function endOfCrash({ facts }: Observed, { sid, backAt }: Crash): number | undefined {
  if (backAt === undefined) return undefined;
  const next = facts.of(['exited', 'role', 'txn', 'firstTxn'], sid).first(backAt, backAt + MISSING_LINES_MS);
  const hasFailed = next?.type === 'exited' && facts.of('noData', sid).first(backAt, next.at) !== undefined;
  // The fault reaches beyond the exit, so that it merges with the crash that begins there.
  return hasFailed ? next.at + SAME_EVENT_MS : backAt;
}

function crashFault(history: TermHistory, crash: Crash): LoggedFault {
  const knownAt = timeOfCrash(history, crash);
  return {
    kind: 'crash',
    sid: crash.sid,
    from: knownAt ?? Math.max(crash.aliveAt, crash.at - MISSING_LINES_MS),
    to: endOfCrash(history, crash),
    ...(knownAt === undefined && { isUnseen: true }),
  };
}

/**
 * Whether a slow fsync was really a pause of the whole process. A server that only waits for its disk keeps up its
 * pings. So it was a pause if the pause monitor says so, or if the server logged nothing and its peers timed out.
 */
export function wasPaused(history: TermHistory, { sid, at, ms }: FactOf<'slowFsync'>): boolean {
  const { facts, ensemble, drops, terms } = history;
  const pauses = facts.of('jvmPause', sid).around(at);
  if (pauses.some((pause) => pause.ms > ms - SAME_EVENT_MS)) return true;
  const from = at - ms;
  if (ms < ensemble.syncMs || !facts.isQuiet(sid, from + SAME_EVENT_MS, at - SAME_EVENT_MS)) return false;
  const term = terms.of(sid, from);
  if (term?.leader === sid) return term.to < at && followersThatLeft(history, term).length > 0;
  return drops
    .around(from + ensemble.syncMs, ensemble.tickMs)
    .some(({ how, learner = sid }) => how === 'silent' && learner === sid);
}

/** The faults that a server reports itself: pauses, and disks that are slow, full or failing. */
function reportedFaults(history: TermHistory): LoggedFault[] {
  const { facts } = history;
  const delays = facts.of(['slowFsync', 'jvmPause']).all.filter(({ ms }) => ms >= SHORTEST_DELAY_MS);
  const errors = facts.of(['threadDied', 'exited', 'exception', 'leaderLost', 'noData']).all;
  // The pattern covers IOException, FileNotFoundException and SyncFailedException.
  const failsToWrite = (fact: FactOf): boolean =>
    fact.type === 'threadDied' && fact.name === 'SyncThread' && /^(?:IO|File|Sync)/.test(fact.error);
  return [
    ...delays.map((fact): LoggedFault => ({
      kind: fact.type === 'jvmPause' || wasPaused(history, fact) ? 'pause' : 'stallDisk',
      sid: fact.sid,
      from: fact.at - fact.ms,
      to: fact.at,
    })),
    ...errors
      .filter((fact) => fact.how === 'diskFull' || failsToWrite(fact))
      .map(({ how, sid, at }): LoggedFault => ({
        kind: how === 'diskFull' ? 'fullDisk' : 'failWrites',
        sid,
        from: at,
        to: rejoinedAt(history, sid, at + 1),
      })),
  ];
}

// -------------------------------------------------------------------------------------------------- silent leaders

/**
 * The learners that left the leader syncLimit ticks after the end of its term, because they had heard nothing since.
 */
export function followersThatLeft({ facts, ensemble }: Observed, { to }: Term): Sid[] {
  const losses = facts.of('leaderLost').around(to + ensemble.syncMs, ensemble.tickMs);
  const timeouts = losses.filter(({ how, stage = 'broadcast' }) => how === 'silent' && stage === 'broadcast');
  return sidsOf(timeouts);
}

/** The faults that can explain a silence of syncLimit ticks are those that are present in the middle of it. */
const faultsInSilence = ({ ensemble }: Observed, known: FaultIndex, from: number): LoggedFault[] =>
  known.during(from + ensemble.syncMs / 2);

/**
 * Finds why a leader was silent. A leader that is cut off misses its followers at the time when they miss it. A paused
 * leader logs nothing at that time, and finds its connections closed later. Without either sign, the fault is a guess.
 */
function silentLeader(history: TermHistory, term: Term, known: FaultIndex): LoggedFault[] {
  const { leader: sid, to: from } = term;
  const left = followersThatLeft(history, term);
  if (sid === undefined || left.length === 0) return [];
  const present = faultsInSilence(history, known, from);
  if (present.some((fault) => fault.sid === sid)) return [];
  const silence = { sid, from, noticedAt: from + history.ensemble.syncMs };
  if (missedItsFollowers(history, silence)) return [cutLeader(history, silence, left, present)];
  return [pausedLeader(history, silence) ?? guessedPause(history, silence)];
}

interface LeaderSilence {
  readonly sid: Sid;
  readonly from: number;
  /** When the followers timed out. */
  readonly noticedAt: number;
}

/** Whether the leader timed out too, which shows that it was running. Connections that it only found closed do not. */
function missedItsFollowers(
  { facts, ensemble, drops }: TermHistory,
  { sid, noticedAt }: LeaderSilence,
): boolean {
  const own = drops.around(noticedAt, ensemble.tickMs).filter(({ leader }) => leader === sid);
  if (own.length === 0)
    return facts.of(['gaveUp', 'role'], sid).around(noticedAt, ensemble.tickMs).length > 0;
  return own.some(({ how }) => how === 'silent') || own.every(({ how }) => how === 'noAck');
}

/** A leader was cut off from all servers, unless a follower stayed until the leader itself closed the connection. */
function cutLeader(
  observed: Observed,
  { sid, from, noticedAt }: LeaderSilence,
  left: readonly Sid[],
  present: readonly LoggedFault[],
): LoggedFault {
  const { facts, ensemble } = observed;
  const oneStayed = facts
    .of('leaderLost')
    .between(noticedAt - SAME_EVENT_MS, from + ensemble.detectionMs)
    .some((loss) => loss.how === 'closed' && !left.includes(loss.sid));
  // If only two servers run, their link is blamed, because nothing tells on which side it is cut.
  const areOnlyTwo = ensemble.voters.filter((id) => present.every((fault) => fault.sid !== id)).length === 2;
  const to = rejoinedAt(observed, sid, noticedAt);
  return oneStayed || areOnlyTwo
    ? { kind: 'partition', sid, peers: left, from, to }
    : { kind: 'isolate', sid, from, to };
}

/** A leader was paused if it logged nothing until its followers left, and then went on as a leader without a start. */
function pausedLeader(
  { facts, ensemble }: Observed,
  { sid, from, noticedAt }: LeaderSilence,
): LoggedFault | undefined {
  const quietUntil = noticedAt - IMMEDIATE_MS;
  const wokeAt = facts.lineAfter(sid, quietUntil);
  const wasQuiet = facts.isQuiet(sid, from + ensemble.tickMs, quietUntil);
  const wokeAsLeader =
    facts.of(['learnerLost', 'gaveUp', 'ackTimeout', 'role'], sid).first(wokeAt, wokeAt + ensemble.syncMs) !==
    undefined;
  return wasQuiet && wokeAsLeader && wokeAt - from < LONGEST_SILENCE_MS
    ? { kind: 'pause', sid, from, to: wokeAt }
    : undefined;
}

/** A guessed pause lasts until the server votes again. Without a vote, it lasts at least until the next term begins. */
function guessedPause({ facts, terms }: TermHistory, { sid, from, noticedAt }: LeaderSilence): LoggedFault {
  const next = terms.first(from + 1);
  const heard = facts
    .of('vote')
    .between(noticedAt, next?.to ?? Infinity)
    .find((vote) => vote.from === sid);
  const to = heard?.at ?? (next?.to === Infinity ? undefined : next?.at);
  return { kind: 'pause', sid, from, to, isGuess: true };
}

// ------------------------------------------------------------------------------------------------- silent learners

/** Finds the fault of a learner that lost its leader in the broadcast phase, if no known fault explains the loss. */
function silentLearner(history: TermHistory, loss: FactOf<'leaderLost'>, known: FaultIndex): LoggedFault[] {
  if ((loss.stage ?? 'broadcast') !== 'broadcast') return [];
  const fault = loss.how === 'silent' ? cutLearner(history, loss) : droppedLearner(history, loss);
  if (fault === undefined) return [];
  const leader = history.terms.of(loss.sid, fault.from)?.leader;
  const isExplained = faultsInSilence(history, known, fault.from).some(
    ({ sid }) => sid === loss.sid || sid === leader,
  );
  return isExplained ? [] : [fault];
}

/**
 * A learner was cut off if it timed out while the term went on. If it still gets votes from other servers, only its
 * link to the leader was cut.
 */
function cutLearner(history: TermHistory, { sid, at }: FactOf): LoggedFault | undefined {
  const { facts, ensemble, terms } = history;
  const from = at - ensemble.syncMs;
  const to = rejoinedAt(history, sid, at);
  const term = terms.of(sid, from);
  if (term === undefined || term.to <= from + ensemble.tickMs) return undefined;
  // A single log that ends with the timeout does not show that the leader went on.
  if (facts.sids.length <= 1 && to === undefined) return undefined;
  const { leader } = term;
  // The votes of the election that ends the fault do not count.
  const votes = facts
    .of('vote', sid)
    .between(at, Math.min(at + ensemble.syncMs, (to ?? Infinity) - ELECTION_MS));
  const hearsOthers = votes.some((vote) => vote.from !== sid && vote.from !== leader);
  return hearsOthers && leader !== undefined
    ? { kind: 'partition', sid, peers: [leader], from, to }
    : { kind: 'isolate', sid, from, to };
}

/**
 * The leader has timed out on a learner, and the learner finds its connection closed. If the learner notices at once,
 * it was running, and its packets did not reach the leader. If it notices later and logged nothing before, it was
 * paused.
 */
function droppedLearner(history: TermHistory, loss: FactOf): LoggedFault | undefined {
  const { facts, ensemble, drops } = history;
  const { sid, at } = loss;
  const quietFrom = Math.max(facts.lineBefore(sid, at - SAME_EVENT_MS), at - LONGEST_SILENCE_MS);
  const drop = drops
    .between(quietFrom, at + SAME_EVENT_MS)
    .findLast(({ how, learner = sid }) => how !== 'closed' && learner === sid);
  const resigned = facts.of('gaveUp').first(quietFrom, at - NOTICED_LATE_MS);
  const from = drop?.since ?? (resigned?.why === 'noQuorum' ? resigned.at - ensemble.syncMs : undefined);
  if (from === undefined) return undefined;
  if (drop?.learner === undefined && !isOnlyCandidate(history, loss, from)) return undefined;
  if (drop !== undefined && at - drop.at < IMMEDIATE_MS)
    return drop.how === 'silent'
      ? { kind: 'partition', sid, peers: [drop.leader], from, to: rejoinedAt(history, sid, at) }
      : undefined;
  return facts.isQuiet(sid, from + ensemble.tickMs, at - SAME_EVENT_MS)
    ? { kind: 'pause', sid, from, to: at }
    : undefined;
}

/**
 * If the leader does not name the learner that it dropped, this learner is taken for it on two conditions: no other
 * learner accounts for the drop, and the end of the term does not account for this learner's loss.
 */
function isOnlyCandidate({ facts, terms }: TermHistory, { at }: FactOf, from: number): boolean {
  const leaderLeft = Math.abs((terms.last(-Infinity, at)?.to ?? Infinity) - at) < SAME_EVENT_MS;
  return !leaderLeft && facts.of(['leaderLost', 'started']).first(from, at - NOTICED_LATE_MS) === undefined;
}

// ------------------------------------------------------------------------------------------------------ all faults

/** A fault without an end is held against all later facts: it is over when the server leads, or a leader accepts it. */
function untilReturn({ facts, ensemble }: Observed, fault: LoggedFault): LoggedFault {
  if (fault.to !== undefined) return fault;
  const isBack = (fact: FactOf): boolean => (fact.type === 'learner' ? fact.peer : fact.sid) === fault.sid;
  const later = facts
    .of(['learner', 'serving', 'established', 'broadcasts'])
    .between(fault.from + ensemble.syncMs, Infinity);
  return { ...fault, to: later.find(isBack)?.at };
}

/**
 * A fault ends where an excerpt ends, because nothing is known of the time until the next one. Only a crashed server
 * whose log never goes on is taken to stay down.
 */
function untilGap({ facts }: Observed, fault: LoggedFault): LoggedFault {
  const gap = facts.gaps.first(fault.from, (fault.to ?? Infinity) - 1);
  const staysDown = fault.to === undefined && fault.kind === 'crash' && facts.hasLog(fault.sid);
  return gap === undefined || staysDown ? fault : { ...fault, to: gap.at + 1, isUnseen: true };
}

export function faultsOf(history: TermHistory): FaultIndex {
  const indexed = (...parts: (readonly LoggedFault[])[]): FaultIndex =>
    new FaultIndex(parts.flat().map((fault) => untilGap(history, untilReturn(history, fault))));
  const certain = indexed(
    history.crashes.map((crash) => crashFault(history, crash)),
    reportedFaults(history),
  );
  const withLeaders = indexed(
    certain.all,
    history.terms.all.flatMap((term) => silentLeader(history, term, certain)),
  );
  return indexed(
    withLeaders.all,
    history.facts.of('leaderLost').all.flatMap((loss) => silentLearner(history, loss, withLeaders)),
  );
}
