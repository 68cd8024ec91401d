/**
 * Finds why an outage began, and why it lasted. Each function looks for one kind of reason, and `explain` joins them.
 * Reasons are facts, which the catalogue of causes puts into words.
 */
import { uniqBy } from 'es-toolkit/array';
import type { Sid } from '../../../../protocol/ids.ts';
import { countOf, type Span } from '../facts.ts';
import type { LoggedFault, LoggedOutage } from '../incident.ts';
import { isQuorum } from './ensemble.ts';
import { distinct, type FactIndex, type FactOf, peersIn, sidsOf } from './fact-index.ts';
import { type Diagnosis, followersThatLeft } from './faults.ts';
import { handshakesOfOutage } from './handshakes.ts';
import { lateRestartsOf } from './late-restarts.ts';
import { obstaclesIn } from './leaderless.ts';
import type { Term } from './term-index.ts';
import { ELECTION_MS, LACKS_VOTES_TIMEOUT_MS, REJOIN_MS, SAME_EVENT_MS } from './thresholds.ts';
import { becauseText, idsOf, type Reason, reasonClause } from './words.ts';

/** Faults are looked for during at least this time, because the logs may end right after an outage begins. */
const SHORTEST_SEARCH_MS = 100;
/**
 * A server follows a leader that does not lead if it finds the leader's port closed so often within this time. One or
 * two failures are normal, because the leader may open its port late. Learner.connectToLeader tries five times, and
 * sleeps at most 1 s between attempts by default.
 */
const CLOSED_LEADER_PORT = { attempts: 3, withinMs: 5000 };

/** A server's line about its exit and the closing of its connections may be this far apart, while the JVM ends. */
const EXIT_MS = 2000;

const aboutLeader = ({ leader }: Term): Pick<Reason, 'who' | 'isLeader'> => ({
  who: [leader],
  isLeader: true,
});

// ---------------------------------------------------------------------------------------------- why an outage began

export function faultReason(facts: FactIndex, fault: LoggedFault): Reason {
  const { kind, sid, from, to, peers, isGuess, isUnseen } = fault;
  const brief: Reason = { id: kind, who: [sid], others: peers };
  const lasting = { ...brief, forMs: to === undefined || isUnseen === true ? undefined : to - from };
  if (isGuess === true) return { ...brief, id: 'silence' };
  switch (kind) {
    case 'crash':
      if (facts.of('exited', sid).around(from, EXIT_MS).length > 0) return { ...lasting, sign: 'exit' };
      // The others only see its connections close, which a proxy or a firewall can cause too.
      return { ...lasting, sign: facts.hasLog(sid) ? 'end' : 'probableEnd' };
    case 'pause': {
      const isCollection = facts.of('jvmPause', sid).last(from, to)?.isCollection === true;
      const fsync = facts.of('slowFsync', sid).last(from + SAME_EVENT_MS, to);
      return { ...lasting, during: isCollection ? 'a garbage collection' : fsync && 'an fsync' };
    }
    case 'fullDisk':
      return brief;
    case 'failWrites':
      return { ...brief, sign: 'logError' };
    default:
      return lasting;
  }
}

/** The first fault of each cause and server. */
function faultReasons({ facts }: Diagnosis, faults: readonly LoggedFault[]): Reason[] {
  const reasons = faults.map((fault) => faultReason(facts, fault));
  return uniqBy(reasons, ({ id, who }) => [id, who].join());
}

/** A crash is named last, because the leader's other faults led up to it. */
const faultsOfLeader = (diagnosis: Diagnosis, faults: readonly LoggedFault[]): Reason[] =>
  faultReasons(diagnosis, faults)
    .sort((a, b) => Number(a.id === 'crash') - Number(b.id === 'crash'))
    .map((one, index) => ({ ...one, isLeader: index === 0, blamed: [...one.who, ...(one.others ?? [])] }));

/** A follower may have been down for long, so its end is not described. */
const faultsOfFollowers = (diagnosis: Diagnosis, { ofOthers, lacksQuorum }: Blame): Reason[] => [
  ...faultReasons(diagnosis, ofOthers).map((one): Reason =>
    one.id === 'crash' ? { id: 'crash', sign: 'absence', who: one.who } : one,
  ),
  { id: 'noQuorum', who: [], isImplied: !lacksQuorum || diagnosis.ensemble.isStandalone },
];

/** An error that the leader logged in the last tick of its term. A full disk is left out, because it is a fault. */
function errorOfLeader({ facts, ensemble }: Diagnosis, term: Term): Reason | undefined {
  const { leader, to } = term;
  if (leader === undefined) return undefined;
  const errors = facts
    .of(['threadDied', 'exception', 'gaveUp'], leader)
    .between(to - ensemble.tickMs, to + SAME_EVENT_MS);
  const logged = (words: string): boolean =>
    errors.some((fact) => (fact.type === 'gaveUp' ? fact.reason : fact.error).includes(words));
  if (logged('rolled over')) return { id: 'zxidRollover', ...aboutLeader(term) };
  if (logged('OutOfMemory')) return { id: 'outOfMemory', ...aboutLeader(term) };
  const [first] = errors;
  if (first?.type !== 'threadDied' || first.how === 'diskFull') return undefined;
  return { id: 'threadDied', who: [leader], detail: first.name, error: first.error };
}

/** Describes the end of a term that no fault explains. The signs that say most about the cause are tried first. */
function symptomOfEnd(diagnosis: Diagnosis, term: Term): Reason | undefined {
  const { facts, ensemble } = diagnosis;
  if (facts.of('reconfig').around(term.to, ensemble.tickMs).length > 0)
    return { id: 'reconfig', ...aboutLeader(term) };
  if (followersThatLeft(diagnosis, term).length > 0) return { id: 'silence', ...aboutLeader(term) };
  return (
    timeoutsOfLeader(diagnosis, term) ??
    errorOfFollowers(facts.of('leaderLost').around(term.to)) ??
    resignation(diagnosis, term)
  );
}

/** Followers that send nothing are silent. Followers that answer pings but acknowledge nothing are overloaded. */
function timeoutsOfLeader({ ensemble, drops }: Diagnosis, term: Term): Reason | undefined {
  const dropped = drops
    .between(term.to, term.to + ensemble.detectionMs)
    .filter(({ leader, how }) => leader === term.leader && how !== 'closed');
  if (dropped.length === 0) return undefined;
  const parties = { ...aboutLeader(term), blamed: dropped.map(({ learner }) => learner) };
  return dropped.some(({ how }) => how === 'silent')
    ? { id: 'silence', sign: 'noPings', ...parties }
    : { id: 'overload', sign: 'noAcks', ...parties };
}

/** The leader says that it gave up. Without its log, the followers only see their connections close. */
function resignation({ facts, ensemble }: Diagnosis, term: Term): Reason | undefined {
  const resigned = facts
    .of('gaveUp', term.leader)
    .first(term.to - SAME_EVENT_MS, term.to + ensemble.detectionMs);
  if (resigned?.why === 'noQuorum')
    return { id: 'noQuorum', sign: 'fewFollowers', ...aboutLeader(term), blamed: [] };
  if (resigned !== undefined) return { id: 'leaderLeft', ...aboutLeader(term), detail: resigned.reason };
  const losses = facts.of('leaderLost').around(term.to);
  return losses.some(({ how }) => how === 'closed')
    ? { id: 'leaderLeft', sign: 'closedConnections', ...aboutLeader(term) }
    : undefined;
}

/**
 * Whether a follower left because of an error of its own, and not because of its connection. A reconfiguration is no
 * error, although Follower.processPacket throws an exception when one changes the follower's role.
 */
const isOwnError = ({ how, error, stage }: FactOf<'leaderLost'>): boolean =>
  how === 'other' && error !== '' && stage !== 'connect' && !error.includes('changes proposed in reconfig');

function errorOfFollowers(losses: readonly FactOf<'leaderLost'>[]): Reason | undefined {
  const failed = losses.filter(isOwnError);
  return failed[0] && { id: 'cannotFollow', who: sidsOf(failed), detail: failed[0].error };
}

// --------------------------------------------------------------------------------------------- why an outage lasted

/** Whether a quorum had connected to a new leader, and then did not finish within initLimit ticks. */
export const failedToSynchronize = (fact: FactOf<'gaveUp'>): boolean =>
  fact.why === 'sync' || fact.reason.includes('to be acked');

/** Finds why elected leaders got no quorum. With `isExplained`, other reasons account for followers that never came. */
function failedAttempts(
  { facts, ensemble }: Diagnosis,
  { from, to }: Span,
  isExplained: boolean,
): Reason | undefined {
  const resigned = facts.of('gaveUp').between(from, to);
  const losses = facts.of('leaderLost').between(from, to);
  const failed = errorOfFollowers(losses);
  if (failed !== undefined) return failed;
  // An early acknowledgement is a cause only if an attempt failed.
  const early = facts.of('earlyAck').between(from, to);
  if (early.length > 0 && resigned.length + losses.length > 0)
    return { id: 'defect', who: early.map(({ peer }) => peer), detail: 'ZOOKEEPER-4685' };
  // Synchronization was too slow if a leader gave up on it, or if a learner timed out or was in it for initLimit ticks.
  const slow = resigned.filter(failedToSynchronize);
  const syncing = losses.filter(({ stage }) => stage === 'sync');
  const isLate = ({ sid, at, how }: FactOf<'leaderLost'>): boolean =>
    how === 'silent' || at - (facts.of('role', sid).last(from, at - 1)?.at ?? at) >= ensemble.initMs;
  if (slow.length > 0 || syncing.some(isLate))
    return { id: 'initLimit', who: sidsOf([...slow, ...syncing]), attempts: countOf(slow) };
  const alone = sidsOf(resigned.filter(({ why }) => why === 'epoch'));
  if (alone.length === 0 || isExplained) return undefined;
  return { id: 'noConnection', sign: 'noFollowers', who: alone };
}

/** A leader that hangs, or that fails and wins again, accounts for all attempts that failed meanwhile. */
function standstill({ standstills }: Diagnosis, span: Span): Reason | undefined {
  const found = standstills.find(({ stopsAll, from, to }) => stopsAll && from < span.to && span.from < to);
  if (found === undefined) return undefined;
  const did = found.issue === 'ZABSIM-49' ? 'hung as the new leader' : 'was elected again and again';
  return { id: 'defect', sign: 'symptom', who: [found.sid], detail: `${did} (${found.issue})` };
}

/**
 * Votes of an isolated leader delay the election, because a server that gets them tries to follow that leader again.
 * Votes near the end of the outage or of the fault do not count: they belong to the leader's return.
 */
function votesOfIsolatedLeader(
  { facts }: Diagnosis,
  { from, to }: Span,
  faults: readonly LoggedFault[],
): Reason | undefined {
  const cut = faults.find(({ kind }) => kind === 'isolate');
  if (cut === undefined) return undefined;
  const vote = facts
    .of('vote')
    .between(from, Math.min(to, cut.to ?? Infinity) - REJOIN_MS)
    .find((one) => one.from === cut.sid && one.sid !== one.from);
  return vote && { id: 'partition', sign: 'strayVotes', who: [], others: [vote.sid] };
}

/** A server seems to have another list of members if it counts a quorum where there is none. */
function differentMembers(diagnosis: Diagnosis, { from, to }: Span): Reason | undefined {
  const { facts, ensemble } = diagnosis;
  const early = facts
    .of('role')
    .between(from, to)
    .find((role) => followsWithoutQuorum(diagnosis, role));
  return (
    early && { id: 'membersDiffer', sign: 'smallQuorum', who: [early.sid], limit: ensemble.voters.length }
  );
}

/** Whether a server ended an election with the votes of less than a quorum, and then found that nobody led. */
function followsWithoutQuorum({ facts, ensemble }: Diagnosis, { role, sid, at }: FactOf<'role'>): boolean {
  const election = facts.of('election', sid).last(at - ELECTION_MS, at);
  if (role !== 'FOLLOWING' || election === undefined) return false;
  const attempts = facts.of('noLeaderPort', sid).between(at, at + CLOSED_LEADER_PORT.withinMs);
  if (attempts.length < CLOSED_LEADER_PORT.attempts) return false;
  const votes = facts.of('vote', sid).between(election.at - SAME_EVENT_MS, at);
  const voters = distinct(votes.map((vote) => vote.from));
  return voters.length > 1 && !isQuorum(ensemble, [sid, ...voters]);
}

/** Finds why an election found no leader. Connections to the `blamed` servers are expected to fail. */
function failedElection(
  { facts, ensemble }: Diagnosis,
  { from, to }: Span,
  blamed: readonly Sid[],
): Reason | undefined {
  // The votes of the last election do not count, because that election succeeded.
  const votes = facts
    .of('vote')
    .between(from, to)
    .filter((vote) => vote.from !== vote.sid && vote.at < to - ELECTION_MS);
  const heardAt = new Map(votes.map((vote) => [vote.from, vote.at]));
  const failures = facts
    .of('noChannel')
    .between(from, to)
    .filter(({ peer, at }) => !blamed.includes(peer) && at > (heardAt.get(peer) ?? -Infinity));
  const [first] = failures;
  const [obstacle] = obstaclesIn(facts.logs, { from, to });
  if (obstacle !== undefined) {
    const { cause, severity, sid, predicate } = obstacle;
    const id = cause === 'membersDiffer' ? cause : severity === 'fatal' ? 'cannotFollow' : 'noConnection';
    return { id, sign: 'symptom', who: [sid], detail: predicate };
  }
  if (first !== undefined)
    return { id: 'noConnection', sign: 'noChannel', who: peersIn(failures), error: first.error };
  const waiting = sidsOf(
    facts
      .of('noVotes')
      .between(from, to)
      .filter(({ ms }) => ms >= LACKS_VOTES_TIMEOUT_MS),
  );
  if (waiting.length === 0) return undefined;
  const unheard = ensemble.voters.filter((id) => id >= 0 && !waiting.includes(id) && !heardAt.has(id));
  if (unheard.length === 0) return { id: 'noConnection', sign: 'fewVotes', who: waiting };
  return { id: 'noConnection', sign: 'noVotes', who: waiting, others: unheard, blamed: unheard };
}

function failedStarts({ facts }: Diagnosis, { from, to }: Span): Reason | undefined {
  const who = sidsOf(facts.of('noData').between(from, to));
  return who.length === 0 ? undefined : { id: 'cannotStart', sign: 'loadError', who };
}

/** Whether servers complained about votes or connections for longer than an election takes. */
function electionDragged({ facts }: Diagnosis, { from, to }: Span): boolean {
  const warnings = facts.of(['noVotes', 'noChannel']).between(from, to);
  return (warnings.at(-1)?.at ?? 0) - (warnings[0]?.at ?? 0) > ELECTION_MS;
}

// ------------------------------------------------------------------------------------------------------ all reasons

interface Blame {
  /** The faults of the leader that were present when the outage began. */
  readonly ofLeader: readonly LoggedFault[];
  /** The other faults of voters. They count only if they began the outage, or left no quorum. */
  readonly ofOthers: readonly LoggedFault[];
  readonly lacksQuorum: boolean;
  /** Whether a fault, or the leader's error, accounts for the beginning of the outage. */
  readonly explainsBeginning: boolean;
}

/**
 * Decides which faults an outage is blamed on. `leaderHadError`: the leader has logged an error that ended its term.
 */
function blameOf(diagnosis: Diagnosis, span: Span, term: Term | undefined, leaderHadError: boolean): Blame {
  const { ensemble, faults } = diagnosis;
  const restarts = new Set(lateRestartsOf(diagnosis, span));
  const present = faults
    .during(span.from - 1, Math.max(span.to - 1, span.from + SHORTEST_SEARCH_MS))
    .filter((fault) => !ensemble.observers.has(fault.sid) && !restarts.has(fault));
  // A slow disk of the leader is harmless unless its followers left, because they commit without the leader's disk.
  const followersLeft =
    term !== undefined && term.to <= span.to && followersThatLeft(diagnosis, term).length > 0;
  const isHarmless = ({ kind }: LoggedFault): boolean =>
    kind === 'stallDisk' && !ensemble.isStandalone && !followersLeft;
  const until = ensemble.isStandalone ? Infinity : span.from + ensemble.tickMs;
  const ofLeader = present.filter(
    (fault) => fault.sid === term?.leader && fault.from <= until && !isHarmless(fault),
  );
  const rest = present.filter((fault) => !ofLeader.includes(fault));
  const leaderFailed = ofLeader.length > 0 || leaderHadError;
  // If the outage began with the fault of a follower, the quorum depended on that follower, whatever the members seem.
  const beganWithFollower =
    !leaderFailed &&
    rest.some(({ from, isUnseen }) => isUnseen !== true && Math.abs(from - span.from) < SAME_EVENT_MS);
  const lacksQuorum = !(term?.members ?? ensemble).hasQuorumWithout(new Set(sidsOf(present)));
  return {
    ofLeader,
    ofOthers: lacksQuorum || beganWithFollower ? rest : [],
    lacksQuorum,
    explainsBeginning: leaderFailed || beganWithFollower,
  };
}

/** Lists what began an outage, and then what prolonged it. `term` is the term in which the outage began. */
export function explain(
  diagnosis: Diagnosis,
  span: Span,
  term: Term | undefined,
): Pick<LoggedOutage, 'because' | 'handshakes' | 'advice' | 'causes' | 'servers' | 'faults'> {
  const hasEnded = term !== undefined && term.to <= span.to;
  const error = hasEnded ? errorOfLeader(diagnosis, term) : undefined;
  const blame = blameOf(diagnosis, span, term, error !== undefined);
  const { ofLeader, ofOthers, lacksQuorum, explainsBeginning } = blame;
  const faults = [...ofLeader, ...ofOthers];
  const strayVotes = votesOfIsolatedLeader(diagnosis, span, ofLeader);
  const handshakes = term === undefined || hasEnded ? handshakesOfOutage(diagnosis, span) : undefined;
  const attempts =
    handshakes ??
    standstill(diagnosis, span) ??
    failedAttempts(diagnosis, span, lacksQuorum || strayVotes !== undefined);
  const explainsLength = lacksQuorum || strayVotes !== undefined || attempts !== undefined;
  const isElectionStuck = !explainsLength && (term === undefined || electionDragged(diagnosis, span));
  const reasons = [
    ...faultsOfLeader(diagnosis, ofLeader),
    error,
    hasEnded && !explainsBeginning ? symptomOfEnd(diagnosis, term) : undefined,
    ...(ofOthers.length > 0 ? faultsOfFollowers(diagnosis, blame) : []),
    lacksQuorum ? failedStarts(diagnosis, span) : undefined,
    strayVotes,
    attempts,
    ...(isElectionStuck
      ? [failedElection(diagnosis, span, sidsOf(faults)), differentMembers(diagnosis, span)]
      : []),
  ]
    .filter((one) => one !== undefined)
    // Followers that left with an error mostly fail with it again.
    .filter((one, _, all) => one.id !== 'cannotFollow' || one === all.find(({ id }) => id === one.id));
  return {
    because: reasons.length === 0 ? undefined : becauseText(reasons, diagnosis.ensemble.isStandalone),
    handshakes: handshakes && reasonClause(handshakes),
    advice: handshakes?.advice,
    causes: reasons.length === 0 ? ['unknown'] : distinct(reasons.map(({ id }) => id)),
    servers: idsOf(reasons.flatMap(({ who, blamed = who }) => blamed)),
    faults: faults.filter(({ sid }) => sid >= 0),
  };
}
