/**
 * Finds whether failures of TLS or SASL kept running servers apart. Only failures between members count. What a server
 * logs about a connection that it has accepted may be a scanner's work, so it needs a member that connected just then.
 */
import { defined } from '../../../../protocol/assert.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { countOf, lastTimeOf, type Span } from '../facts.ts';
import { fitted } from '../symptoms/advice.ts';
import { type NamedRow, ROWS } from '../symptoms/table.ts';
import { distinct, type FactOf, peersIn, sidsOf } from './fact-index.ts';
import type { Diagnosis } from './faults.ts';
import { IMMEDIATE_MS } from './thresholds.ts';
import type { Reason } from './words.ts';

type Failure = FactOf<'handshakeFailed'>;

/** The waits of an election double, so a periodic check does not meet so many of them in a row this closely. */
const IN_STEP = { waits: 5, withinMs: 100 };

/** The waits for votes in a span. If they are too few, the later ones of the same election count too. */
function waitsOf({ facts }: Diagnosis, sid: Sid, { from, to }: Span): FactOf<'noVotes'>[] {
  const logged = facts.of('noVotes', sid);
  const waits = [...logged.between(from, to)];
  for (let last = waits.at(-1); last !== undefined && waits.length < IN_STEP.waits; last = waits.at(-1)) {
    // The line of a wait has the length of the next one.
    const next = logged.first(last.at + 1, last.at + last.ms + IMMEDIATE_MS);
    if (next?.ms !== 2 * last.ms) break;
    waits.push(next);
  }
  return waits;
}

/**
 * A server may log no failure when the others refuse it: without TLS it expects no answer, and with TLS 1.3 its part
 * of the handshake is over before they check its certificate. But it connects after each wait for votes
 * (FastLeaderElection.lookForLeader), so their refusals are in step with its waits.
 */
function refusalsOf(diagnosis: Diagnosis, sid: Sid, { from, to }: Span): Failure[] {
  const { facts } = diagnosis;
  // A new JVM is slow in its first handshakes, and the refusals after many waits are only counted.
  const waits = waitsOf(diagnosis, sid, { from, to })
    .slice(0, 2 * IN_STEP.waits)
    .slice(-IN_STEP.waits);
  if (waits.length < IN_STEP.waits) return [];
  const unreached = peersIn(facts.of('noChannel', sid).between(from, to));
  return facts.sids
    .filter((other) => other !== sid && !unreached.includes(other))
    .flatMap((other) => {
      const logged = facts.of('handshakeFailed', other);
      const refusals = waits.flatMap(
        ({ at }) => logged.around(at, IN_STEP.withinMs).find(({ isWithMember }) => !isWithMember) ?? [],
      );
      if (refusals.length < waits.length) return [];
      // A flood of connections meets every wait.
      const all = logged.between(refusals[0]?.at ?? from, refusals.at(-1)?.at ?? to);
      const isFlood = countOf(all) > facts.sids.length * waits.length;
      const during = refusals.filter((_, index) => (waits[index]?.at ?? to) <= to);
      return isFlood ? [] : during.map((refusal) => ({ ...refusal, sid, other }));
    });
}

/** The failures between members while enough servers ran for a quorum. */
function failuresIn(diagnosis: Diagnosis, span: Span): Failure[] {
  const { facts, ensemble } = diagnosis;
  const logged = facts.of('handshakeFailed');
  if (logged.all.length === 0) return [];
  const failures = [
    ...logged.between(span.from, span.to).filter(({ isWithMember }) => isWithMember),
    ...facts.sids.flatMap((sid) => refusalsOf(diagnosis, sid, span)),
  ].filter(({ at, other }) => {
    const down = new Set(diagnosis.faults.struck(at));
    return ensemble.hasQuorumWithout(down) && (other === undefined || !down.has(other));
  });
  // A process that ends abandons its handshakes too, but only at one moment.
  const firstAt = failures[0]?.at ?? span.from;
  const isLasting = failures.some((failure) => lastTimeOf(failure) - firstAt > IMMEDIATE_MS);
  return failures.filter(({ symptom }) => isLasting || symptom !== 'tlsAbandoned');
}

/** The servers with which one has failed. A failure without another side is one with the leader, or with all. */
const apartFrom = ({ ensemble }: Diagnosis, id: Sid, failures: readonly Failure[]): Sid[] =>
  distinct(
    failures.flatMap(({ sid, other }) => {
      if (sid === id) return other ?? ensemble.voters.filter((voter) => voter !== id);
      return (other ?? id) === id ? sid : [];
    }),
  );

const rowOf = ({ symptom }: Failure): NamedRow =>
  defined(
    ROWS.find(({ id }) => id === symptom),
    'the row of a symptom',
  );

/** Often only the side that refuses a handshake logs why. Plain text is no answer to TLS, but comes from a check. */
const answersTo = ({ facts }: Diagnosis, { at, sid, other, cause }: Failure): Failure[] =>
  facts
    .of('handshakeFailed', other)
    .around(at, IMMEDIATE_MS)
    .filter((answer) => answer.sid !== sid && answer.cause === cause && answer.symptom !== 'plainOnTlsPort');

/** The first failure that tells a reason gives the words and the advice. */
function reasonOf(diagnosis: Diagnosis, failures: readonly Failure[]): Reason | undefined {
  const tellsWhy = (failure: Failure): boolean => rowOf(failure).reason !== undefined;
  const best =
    failures.find(tellsWhy) ??
    failures.flatMap((failure) => answersTo(diagnosis, failure)).find(tellsWhy) ??
    failures.find(({ symptom }) => symptom !== 'tlsAbandoned') ??
    failures[0];
  if (best === undefined) return undefined;
  const { reason, advice, betweenServers = advice } = rowOf(best);
  const alike = failures.filter(({ cause }) => cause === best.cause);
  const who = sidsOf(alike);
  const others = distinct(alike.flatMap(({ other }) => other ?? []));
  return {
    id: best.cause,
    who,
    others: others.some((other) => who.includes(other)) ? undefined : others,
    blamed: [...who, ...others],
    detail: reason,
    advice: fitted(betweenServers, { kinds: ['ensemble'] }),
  };
}

/** Failed handshakes are a cause of an outage if they ever left no server with a quorum that it could lead. */
export function handshakesOfOutage(diagnosis: Diagnosis, span: Span): Reason | undefined {
  const { facts, ensemble } = diagnosis;
  const failures = failuresIn(diagnosis, span);
  const candidates = ensemble.voters
    .filter((sid) => facts.hasLog(sid))
    .map((sid) => ({ sid, apart: apartFrom(diagnosis, sid, failures) }));
  const canElect = (down: readonly Sid[]): boolean =>
    candidates.some(
      ({ sid, apart }) => !down.includes(sid) && ensemble.hasQuorumWithout(new Set([...down, ...apart])),
    );
  return failures.every(({ at }) => canElect(diagnosis.faults.struck(at)))
    ? undefined
    : reasonOf(diagnosis, failures);
}

/** Failed handshakes are why one server had no leader if they kept it from the leader, or from a quorum. */
export function handshakesOfServer(diagnosis: Diagnosis, id: Sid, span: Span): Reason | undefined {
  const { ensemble, terms } = diagnosis;
  const failures = failuresIn(diagnosis, span).filter(({ sid, other }) => sid === id || other === id);
  const apart = apartFrom(diagnosis, id, failures);
  const unseen = ensemble.voters.filter((sid) => sid < 0 && sid !== id);
  const keepsOut = ({ at }: Failure): boolean => {
    const term = terms.last(-Infinity, at);
    if (term?.leader !== undefined && term.to > at && apart.includes(term.leader)) return true;
    return !ensemble.hasQuorumWithout(new Set([...apart, ...unseen, ...diagnosis.faults.struck(at)]));
  };
  const reason = failures.some(keepsOut) ? reasonOf(diagnosis, failures) : undefined;
  const others = failures.flatMap(({ sid, other }) => (sid === id ? (other ?? []) : sid));
  return reason && { ...reason, who: [id], others };
}
