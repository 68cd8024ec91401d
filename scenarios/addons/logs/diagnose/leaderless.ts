/** Finds when each server had no leader, from its own lines alone. That is all that most excerpts can tell. */
import type { Sid } from '../../../../protocol/ids.ts';
import { NO_TXNS } from '../../../../protocol/zxid.ts';
import { causeClause, type Occurrence } from '../../../../sim/model/catalogues/cause-clause.ts';
import type { CauseId } from '../../../../sim/model/catalogues/causes.ts';
import { lastTimeOf, type Logs, type Span } from '../facts.ts';
import type { Leaderless } from '../incident.ts';
import { EXITING } from '../messages/exceptions.ts';
import type { Symptom } from '../symptoms/symptom.ts';
import { type FactOf, named, TimeSeries } from './fact-index.ts';
import type { Diagnosis } from './faults.ts';
import { handshakesOfServer } from './handshakes.ts';
import { isLeaderless, type Join, type ServiceChange } from './service.ts';
import {
  LACKS_VOTES_TIMEOUT_MS,
  LONGEST_LOOKING_SILENCE_MS,
  LONGEST_SILENCE_MS,
  SAME_EVENT_MS,
} from './thresholds.ts';
import { idsOf, INSTANT_MS, type Reason, servers, withError } from './words.ts';

/** FastLeaderElection.maxNotificationInterval. */
const LONGEST_WAIT_MS = 60_000;

/** A server that serves also connects to a peer that looks for a leader, but never in the thread of its QuorumPeer. */
function showsNoLeader(fact: FactOf): boolean {
  if (fact.type === 'noChannel') return fact.thread?.startsWith('QuorumPeer') === true;
  if (fact.type === 'vote') return fact.from === fact.sid && fact.state === 'LOOKING';
  return isLeaderless(fact) && !['started', 'exited', 'noData', 'sync'].includes(fact.type);
}

/** An election that waits as long as it can goes on until a line shows another, so lines between were only left out. */
const isSameElection = (signs: readonly FactOf[], { type }: FactOf): boolean => {
  const wait = signs.findLast(
    (sign) => sign.type !== 'noChannel' && sign.type !== 'vote' && sign.type !== 'refused',
  );
  return (
    wait?.type === 'noVotes' && wait.ms >= LONGEST_WAIT_MS && (type === 'noVotes' || type === 'noChannel')
  );
};

/** Symptoms with these causes keep a server from its leader, although they do not end its process. */
const OBSTACLES = new Set<CauseId>([
  'unresolved',
  'membersDiffer',
  'wrongId',
  'releasesDiffer',
  'initLimit',
  'openFiles',
]);

/** The symptoms that can explain a time without a leader, the worst first. `handshakes.ts` judges TLS and SASL. */
export const obstaclesIn = ({ symptoms }: Logs, { from, to }: Span): Symptom[] =>
  symptoms.filter(
    ({ severity, cause, quote, firstAt = from, lastAt = to }) =>
      (cause !== 'tlsFailed' || EXITING.test(quote)) &&
      (severity === 'fatal' || (severity === 'trouble' && OBSTACLES.has(cause))) &&
      firstAt <= to + SAME_EVENT_MS &&
      lastAt >= from - SAME_EVENT_MS,
  );

function signOf(failed: FactOf<'leaderLost' | 'noLeaderPort'>): Occurrence['sign'] {
  if (failed.type === 'noLeaderPort' || failed.stage === 'connect') return 'noLeaderPort';
  return (failed.stage ?? 'broadcast') === 'broadcast' ? 'leaderLost' : 'notFollowed';
}

const failedFollowing = (signs: readonly FactOf[]): FactOf<'leaderLost' | 'noLeaderPort'> | undefined =>
  signs.find((fact) => fact.type === 'leaderLost' || fact.type === 'noLeaderPort');

/** The id of the symptom that `reasonOf` describes. Only a lost connection to the leader has one. */
function symptomOf(signs: readonly FactOf[]): string | undefined {
  const failed = failedFollowing(signs);
  return failed && signOf(failed) === 'leaderLost' ? 'leaderLost' : undefined;
}

/** Why a server had no leader, if no symptom tells. */
function reasonOf(signs: readonly FactOf[]): string | undefined {
  const failed = failedFollowing(signs);
  const unreached = signs.filter((fact): fact is FactOf<'noChannel'> => fact.type === 'noChannel');
  const clause = (id: CauseId, sign: Occurrence['sign'], others?: string): string =>
    causeClause({ id, sign, who: ['it'], others: others === undefined ? undefined : [others] });
  const peers = servers(unreached.map(({ peer }) => peer));
  const lacksVotes = signs.some((fact) => fact.type === 'noVotes' && fact.ms >= LACKS_VOTES_TIMEOUT_MS);
  const reasons = [
    failed && withError(clause('cannotFollow', signOf(failed)), failed),
    signs.find((fact) => fact.type === 'gaveUp')?.why === 'noQuorum' && clause('noQuorum', 'fewFollowers'),
    unreached[0] && withError(clause('noConnection', 'unreached', peers), unreached[0]),
    unreached.length === 0 && lacksVotes && clause('noConnection', 'fewVotes'),
  ].filter((text) => typeof text === 'string');
  return reasons.length > 0 ? reasons.join(', and ') : undefined;
}

const handshakeClause = ({ id, detail, others = [] }: Reason): string =>
  causeClause({
    id,
    detail,
    who: ['it'],
    others: idsOf(others).length === 0 ? undefined : [servers(others)],
  });

/** Since when a line shows that its server had no leader. The length of an election counts unless a join refutes it. */
function sinceOf(fact: FactOf, joins: TimeSeries<Join>): number {
  if (fact.type !== 'role' || fact.electionMs === undefined) return fact.at;
  const began = fact.at - fact.electionMs;
  return joins.first(began, fact.at - 1) === undefined ? began : fact.at;
}

interface Stretch {
  from: number;
  to: number;
  signs: FactOf[];
}

/** Lets the last stretch begin at that time. It takes in the earlier ones that were parts of the same election. */
function extendBack(stretches: Stretch[], since: number): void {
  const last = stretches.at(-1);
  if (last === undefined || since > last.from - INSTANT_MS) return;
  const parts = stretches.splice(stretches.findLastIndex(({ to }) => to < since - INSTANT_MS) + 1);
  const from = Math.min(since, parts[0]?.from ?? since);
  stretches.push({ from, to: last.to, signs: parts.flatMap(({ signs }) => signs) });
}

/**
 * A stretch ends when the server serves or starts anew, or when it is silent for longer than one without a leader is.
 */
function stretchesOf(diagnosis: Diagnosis, sid: Sid, joins: TimeSeries<Join>): Leaderless[] {
  const { facts } = diagnosis;
  const stretches: Stretch[] = [];
  for (const fact of facts.own(sid)) {
    const last = stretches.at(-1);
    const goesOn =
      last !== undefined &&
      (fact.at - last.to < LONGEST_LOOKING_SILENCE_MS ||
        (fact.at - last.to < LONGEST_SILENCE_MS &&
          showsNoLeader(fact) &&
          isSameElection(last.signs, fact))) &&
      joins.first(last.from + 1, fact.at) === undefined;
    // A server refuses clients for a moment after it has joined, until its processors run.
    const hasJustJoined =
      fact.type === 'refused' && joins.last(fact.at - SAME_EVENT_MS, fact.at) !== undefined;
    if (goesOn && (showsNoLeader(fact) || fact.type === 'noChannel')) {
      last.to = Math.max(last.to, lastTimeOf(fact));
      last.signs.push(fact);
    } else if (showsNoLeader(fact) && !hasJustJoined)
      stretches.push({ from: fact.at, to: lastTimeOf(fact), signs: [fact] });
    extendBack(stretches, sinceOf(fact, joins));
  }
  return stretches.map(({ from, to, signs }) => {
    const join = joins.first(from + 1, to + LONGEST_LOOKING_SILENCE_MS);
    const isEnded = join !== undefined && facts.hasFullLog(sid);
    const shown = facts.logs.guessed.has(sid) ? undefined : named(sid);
    const obstacle = obstaclesIn(facts.logs, { from, to }).find(
      (symptom) => (symptom.sid ?? shown) === shown,
    );
    // A new leader may open its port late, which is no reason if the server has joined it after all.
    const failures = signs.filter(({ type }) => type !== 'noLeaderPort' || join === undefined);
    // Another thread connects, so its failure may follow the last line of the election.
    const handshakes = handshakesOfServer(diagnosis, sid, {
      from,
      to: Math.min(to + SAME_EVENT_MS, join?.at ?? Infinity),
    });
    const explanation =
      handshakes === undefined ? obstacle && `it ${obstacle.predicate}` : handshakeClause(handshakes);
    return {
      sid: shown,
      from,
      to: isEnded ? join.at : Math.min(to, join?.at ?? to),
      isOpen: join === undefined,
      isCutOff: !isEnded || joins.last(-Infinity, from) === undefined,
      refusedClients: signs.some(({ type }) => type === 'refused'),
      hasOnlyRefused: signs.every(({ type }) => type === 'refused'),
      isFirstStart: signs.some(
        (fact) => (fact.type === 'election' || fact.type === 'vote') && fact.zxid === NO_TXNS,
      ),
      because: explanation ?? reasonOf(failures),
      symptom: handshakes === undefined ? (obstacle?.id ?? symptomOf(failures)) : undefined,
      advice: handshakes?.advice,
      isExplained: explanation !== undefined,
    };
  });
}

export function leaderlessOf(diagnosis: Diagnosis, service: readonly ServiceChange[]): Leaderless[] {
  if (diagnosis.ensemble.isStandalone) return [];
  const joins = service.filter((change) => change.type === 'join');
  return diagnosis.facts.sids
    .flatMap((sid) => stretchesOf(diagnosis, sid, new TimeSeries(joins.filter((join) => join.sid === sid))))
    .sort((a, b) => a.from - b.from);
}
