/**
 * Finds why an outage began, and why it lasted. Each function looks for one kind of reason, and `explain` joins them.
 */
import type { Sid } from '../../../protocol/ids.ts';
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import { countOf, type Span } from '../facts.ts';
import type { Cause, LoggedFault, LoggedOutage } from '../incident.ts';
import { distinct, type FactOf, groupBy, named } from './fact-index.ts';
import { type Diagnosis, followersThatLeft } from './faults.ts';
import { obstaclesIn } from './leaderless.ts';
import type { Term } from './term-index.ts';
import { ELECTION_MS, LACKS_VOTES_TIMEOUT_MS, REJOIN_MS, SAME_EVENT_MS } from './thresholds.ts';
import { faultPhrase, server, servers, theLeader, withError } from './words.ts';

/** Faults are looked for during at least this time, because the logs may end right after an outage begins. */
const SHORTEST_SEARCH_MS = 100;
/**
 * A server follows a leader that does not lead if it finds the leader's port closed so often within this time. One or
 * two failures are normal, because the leader may open its port late. Learner.connectToLeader tries five times, and
 * sleeps at most 1 s between attempts by default.
 */
const CLOSED_LEADER_PORT = { attempts: 3, withinMs: 5000 };

/** Code uses only `causes` and `sids`. The text is a clause that follows "because". */
interface Reason {
  readonly text: string;
  readonly causes: readonly Cause[];
  readonly sids: readonly (Sid | undefined)[];
}

const reason = (cause: Cause, sids: Reason['sids'], text: string): Reason => ({
  text,
  causes: [cause],
  sids,
});
const sidsOf = (items: readonly { readonly sid: Sid }[]): Sid[] => distinct(items.map(({ sid }) => sid));
const causeOf = ({ kind, isGuess }: LoggedFault): Cause => (isGuess === true ? 'silence' : kind);
const firstOfEachKindAndServer = (faults: readonly LoggedFault[]): LoggedFault[] =>
  [...groupBy(faults, ({ kind, sid }) => `${kind} ${sid}`).values()].map(([first]) => first);

// ---------------------------------------------------------------------------------------------- why an outage began

/** A crash is named last, because the leader's other faults led up to it. */
function faultsOfLeader({ facts, ensemble }: Diagnosis, leader: Sid, faults: readonly LoggedFault[]): Reason {
  const subject = ensemble.isStandalone ? 'the only server' : theLeader(leader);
  const ordered = firstOfEachKindAndServer(faults).sort(
    (a, b) => Number(a.kind === 'crash') - Number(b.kind === 'crash'),
  );
  return {
    text: `${subject} ${listed(ordered.map((fault) => faultPhrase(facts, fault)))}`,
    causes: ordered.map(causeOf),
    sids: [leader, ...ordered.flatMap(({ peers = [] }) => peers)],
  };
}

/** Servers whose faults read the same share a clause: `servers 1 and 2 were down`. */
function faultsOfFollowers(
  { facts }: Diagnosis,
  faults: readonly LoggedFault[],
  lacksQuorum: boolean,
): Reason {
  const phraseOf = (fault: LoggedFault, isPlural = false): string =>
    fault.kind === 'crash' ? `${isPlural ? 'were' : 'was'} down` : faultPhrase(facts, fault, isPlural);
  const groups = groupBy(firstOfEachKindAndServer(faults), phraseOf);
  const clauses = [...groups.values()].map(
    (group) => `${servers(sidsOf(group))} ${phraseOf(group[0], group.length > 1)}`,
  );
  return {
    text: `${listed(clauses)}${lacksQuorum ? ', which left no quorum' : ''}`,
    causes: [...faults.map(causeOf), 'noQuorum'],
    sids: sidsOf(faults),
  };
}

/** An error that the leader logged in the last tick of its term. A full disk is left out, because it is a fault. */
function errorOfLeader({ facts, ensemble }: Diagnosis, { leader, to }: Term): Reason | undefined {
  if (leader === undefined) return undefined;
  const errors = facts
    .of(['threadDied', 'exception', 'gaveUp'], leader)
    .between(to - ensemble.tickMs, to + SAME_EVENT_MS);
  const logged = (words: string): boolean =>
    errors.some((fact) => (fact.type === 'gaveUp' ? fact.reason : fact.error).includes(words));
  if (logged('rolled over'))
    return reason('zxidRollover', [leader], `${theLeader(leader)} had used up the zxids of its epoch`);
  if (logged('OutOfMemory')) return reason('outOfMemory', [leader], `${theLeader(leader)} ran out of memory`);
  const [first] = errors;
  if (first?.type !== 'threadDied' || first.how === 'diskFull') return undefined;
  return reason('threadDied', [leader], withError(`the ${first.name} of ${server(leader)} died`, first));
}

/** Describes the end of a term that no fault explains. The signs that say most about the cause are tried first. */
function symptomOfEnd(diagnosis: Diagnosis, term: Term): Reason | undefined {
  const { facts, ensemble } = diagnosis;
  const { leader, to } = term;
  if (facts.of('reconfig').around(to, ensemble.tickMs).length > 0)
    return reason('reconfig', [leader], `${theLeader(leader)} gave up its role in a reconfiguration`);
  if (followersThatLeft(diagnosis, term).length > 0)
    return reason('silence', [leader], `${theLeader(leader)} was silent for syncLimit ticks`);
  return (
    timeoutsOfLeader(diagnosis, term) ??
    errorOfFollowers(facts.of('leaderLost').around(to)) ??
    resignation(diagnosis, term)
  );
}

/** Followers that send nothing are silent. Followers that answer pings but acknowledge nothing are overloaded. */
function timeoutsOfLeader({ ensemble, drops }: Diagnosis, { leader, to }: Term): Reason | undefined {
  const dropped = drops
    .between(to, to + ensemble.detectionMs)
    .filter((drop) => drop.leader === leader && drop.how !== 'closed');
  if (dropped.length === 0) return undefined;
  const learners = dropped.map(({ learner }) => learner);
  return dropped.some(({ how }) => how === 'silent')
    ? reason('silence', learners, `${theLeader(leader)} heard nothing from its followers for syncLimit ticks`)
    : reason(
        'overload',
        learners,
        `${theLeader(leader)} got no acknowledgements for syncLimit ticks: its followers were overloaded or cut off`,
      );
}

/** The leader says that it gave up. Without its log, the followers only see their connections close. */
function resignation({ facts, ensemble }: Diagnosis, { leader, to }: Term): Reason | undefined {
  const resigned = facts.of('gaveUp', leader).first(to - SAME_EVENT_MS, to + ensemble.detectionMs);
  if (resigned?.why === 'noQuorum')
    return reason('noQuorum', [], `${theLeader(leader)} had too few followers, and gave up`);
  if (resigned !== undefined)
    return reason(
      'leaderLeft',
      [leader],
      `${theLeader(leader)} gave up${resigned.reason === '' ? '' : ` (${resigned.reason})`}`,
    );
  const losses = facts.of('leaderLost').around(to);
  return losses.some(({ how }) => how === 'closed')
    ? reason(
        'leaderLeft',
        [leader],
        `${theLeader(leader)} closed its connections: it was stopped, or gave up`,
      )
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
  const [first] = failed;
  return (
    first &&
    reason('cannotFollow', sidsOf(failed), withError(`${servers(sidsOf(failed))} could not follow`, first))
  );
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
  // An early acknowledgement (ZOOKEEPER-4685) is a cause only if an attempt failed.
  const early = facts
    .of('earlyAck')
    .between(from, to)
    .map(({ peer }) => peer);
  if (early.length > 0 && resigned.length + losses.length > 0)
    return reason(
      'defect',
      early,
      `${servers(early)} acknowledged a txn before NEWLEADER, so that the new leader waited in vain for initLimit ticks`,
    );
  // Synchronization was too slow if a leader gave up on it, or if a learner timed out or was in it for initLimit ticks.
  const slow = resigned.filter(failedToSynchronize);
  const syncing = losses.filter(({ stage }) => stage === 'sync');
  const isLate = ({ sid, at, how }: FactOf<'leaderLost'>): boolean =>
    how === 'silent' || at - (facts.of('role', sid).last(from, at - 1)?.at ?? at) >= ensemble.initMs;
  if (slow.length > 0 || syncing.some(isLate)) {
    const times = slow.length > 1 ? ` (${counted(countOf(slow), 'attempt')})` : '';
    return reason(
      'initLimit',
      sidsOf([...slow, ...syncing]),
      `synchronization with the new leader took longer than initLimit${times}`,
    );
  }
  const alone = sidsOf(resigned.filter(({ why }) => why === 'epoch'));
  if (alone.length === 0 || isExplained) return undefined;
  return reason(
    'noConnection',
    alone,
    `no quorum connected to the elected ${servers(alone)} within initLimit`,
  );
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
  return (
    vote && reason('partition', [], `its votes still reached ${server(vote.sid)}, which delayed the election`)
  );
}

/** A server seems to have another list of members if it counts a quorum where there is none. */
function differentMembers(diagnosis: Diagnosis, { from, to }: Span): Reason | undefined {
  const { facts, ensemble } = diagnosis;
  const early = facts
    .of('role')
    .between(from, to)
    .find((role) => followsWithoutQuorum(diagnosis, role));
  return (
    early &&
    reason(
      'membersDiffer',
      [early.sid],
      `${server(early.sid)} ended an election with too few votes for ${ensemble.voters.length} servers, so it seems to have another list of members`,
    )
  );
}

/** Whether a server ended an election with the votes of less than a quorum, and then found that nobody led. */
function followsWithoutQuorum({ facts, ensemble }: Diagnosis, { role, sid, at }: FactOf<'role'>): boolean {
  const election = facts.of('election', sid).last(at - ELECTION_MS, at);
  if (role !== 'FOLLOWING' || election === undefined) return false;
  const attempts = facts.of('noLeaderPort', sid).between(at, at + CLOSED_LEADER_PORT.withinMs);
  if (attempts.length < CLOSED_LEADER_PORT.attempts) return false;
  const voters = new Set(
    facts
      .of('vote', sid)
      .between(election.at - SAME_EVENT_MS, at)
      .map((vote) => vote.from),
  );
  return voters.size > 1 && !ensemble.hasQuorumWithout({ has: (id) => id !== sid && !voters.has(id) });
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
  const peers = distinct(failures.map(({ peer }) => peer));
  const [first] = failures;
  const [obstacle] = obstaclesIn(facts.logs, { from, to });
  if (obstacle !== undefined)
    return reason(
      obstacle.cause === 'membersDiffer'
        ? obstacle.cause
        : obstacle.severity === 'fatal'
          ? 'cannotFollow'
          : 'noConnection',
      [obstacle.sid],
      `${server(obstacle.sid)} ${obstacle.predicate}`,
    );
  if (first !== undefined)
    return reason('noConnection', peers, withError(`there was no connection to ${servers(peers)}`, first));
  const waiting = sidsOf(
    facts
      .of('noVotes')
      .between(from, to)
      .filter(({ ms }) => ms >= LACKS_VOTES_TIMEOUT_MS),
  );
  if (waiting.length === 0) return undefined;
  const unheard = ensemble.voters.filter((id) => id >= 0 && !waiting.includes(id) && !heardAt.has(id));
  const whose = unheard.length > 0 ? `no votes from ${servers(unheard)}` : 'too few votes';
  return reason(
    'noConnection',
    unheard.length > 0 ? unheard : waiting,
    `${servers(waiting)} got ${whose} (servers were down or silent, or the election connections did not work)`,
  );
}

function failedStarts({ facts }: Diagnosis, { from, to }: Span): Reason | undefined {
  const sids = sidsOf(facts.of('noData').between(from, to));
  return sids.length === 0
    ? undefined
    : reason('cannotStart', sids, `${servers(sids)} could not load the database`);
}

/** Whether servers complained about votes or connections for longer than an election takes. */
function electionDragged({ facts }: Diagnosis, { from, to }: Span): boolean {
  const complaints = facts.of(['noVotes', 'noChannel']).between(from, to);
  return (complaints.at(-1)?.at ?? 0) - (complaints[0]?.at ?? 0) > ELECTION_MS;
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
  const present = faults
    .during(span.from - 1, Math.max(span.to - 1, span.from + SHORTEST_SEARCH_MS))
    .filter(({ sid }) => !ensemble.observers.has(sid));
  // A slow disk of the leader is harmless unless its followers left, because they commit without the leader's disk.
  const followersLeft =
    term !== undefined && term.to <= span.to && followersThatLeft(diagnosis, term).length > 0;
  const isHarmless = ({ kind }: LoggedFault): boolean =>
    kind === 'stallDisk' && !ensemble.isStandalone && !followersLeft;
  const ofLeader = present.filter(
    (fault) => fault.sid === term?.leader && fault.from <= span.from + ensemble.tickMs && !isHarmless(fault),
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
): Pick<LoggedOutage, 'because' | 'causes' | 'servers' | 'faults'> {
  const leader = term?.leader;
  const hasEnded = term !== undefined && term.to <= span.to;
  const error = hasEnded ? errorOfLeader(diagnosis, term) : undefined;
  const { ofLeader, ofOthers, lacksQuorum, explainsBeginning } = blameOf(
    diagnosis,
    span,
    term,
    error !== undefined,
  );
  const faults = [...ofLeader, ...ofOthers];
  const strayVotes = votesOfIsolatedLeader(diagnosis, span, ofLeader);
  const attempts = failedAttempts(diagnosis, span, lacksQuorum || strayVotes !== undefined);
  const explainsLength = lacksQuorum || strayVotes !== undefined || attempts !== undefined;
  const isElectionStuck = !explainsLength && (term === undefined || electionDragged(diagnosis, span));
  const reasons = [
    leader !== undefined && ofLeader.length > 0 ? faultsOfLeader(diagnosis, leader, ofLeader) : undefined,
    error,
    hasEnded && !explainsBeginning ? symptomOfEnd(diagnosis, term) : undefined,
    ofOthers.length > 0 ? faultsOfFollowers(diagnosis, ofOthers, lacksQuorum) : undefined,
    lacksQuorum ? failedStarts(diagnosis, span) : undefined,
    strayVotes,
    attempts,
    ...(isElectionStuck
      ? [failedElection(diagnosis, span, sidsOf(faults)), differentMembers(diagnosis, span)]
      : []),
  ]
    .filter((one) => one !== undefined)
    // Followers that left with an error mostly fail with it again.
    .filter(
      (one, index, all) =>
        one.causes[0] !== 'cannotFollow' ||
        all.findIndex(({ causes }) => causes[0] === 'cannotFollow') === index,
    );
  const blamed = reasons.flatMap(({ sids }) => sids.flatMap((sid) => named(sid) ?? []));
  return {
    because: reasons.length === 0 ? undefined : distinct(reasons.map(({ text }) => text)).join(', and '),
    causes: reasons.length === 0 ? ['unknown'] : distinct(reasons.flatMap(({ causes }) => causes)),
    servers: distinct(blamed).sort((a, b) => a - b),
    faults: faults.filter(({ sid }) => sid >= 0),
  };
}
