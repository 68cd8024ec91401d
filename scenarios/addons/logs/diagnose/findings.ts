/**
 * Finds what is worth a look besides the outages. All facts of one kind and server become one finding, so that the
 * number of findings does not grow with the logs.
 */
import { definitionOf } from '../../../../sim/model/catalogues/fault-kinds.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { counted, cutList, duration } from '../../../../sim/kernel/numbers.ts';
import { countOf, spanMs } from '../facts.ts';
import type { Leaderless, LogFinding, LoggedFault, LoggedOutage } from '../incident.ts';
import { TIMED } from '../symptoms/rows/quorum.ts';
import { faultReason } from './causes.ts';
import { distinct, type FactIndex, type FactOf, TimeSeries, UNNAMED } from './fact-index.ts';
import { type Diagnosis, wasPaused } from './faults.ts';
import { MISSING_LINES_MS, REJOIN_MS, SAME_EVENT_MS } from './thresholds.ts';
import { finding, leaderlessPhrase, perServer, reasonClause, server, theLeader, times } from './words.ts';

const longest = (delays: readonly { ms: number }[]): string =>
  `${delays.length > 1 ? 'up to ' : ''}${duration(delays.reduce((most, { ms }) => Math.max(most, ms), 0))}`;

const faultFinding = (facts: FactIndex, fault: LoggedFault, rest: string): LogFinding =>
  finding('servers', { at: fault.from, sid: fault.sid }, reasonClause(faultReason(facts, fault)) + rest);

// ---------------------------------------------------------------------------------------------------- sessions

/**
 * An expiry does not count if its server had lost the lead and soon noticed that. A leader without a quorum still logs
 * that it expires sessions, but cannot commit that.
 */
function isUncommitted({ terms, facts }: Diagnosis, { sid, at }: FactOf): boolean {
  const term = terms.of(sid, at);
  if (term === undefined || sid < 0) return false;
  const isDeposed = term.to < at || (term.leader ?? sid) !== sid;
  return (
    isDeposed &&
    facts.of(['gaveUp', 'role', 'learnerLost'], sid).first(at - SAME_EVENT_MS, at + MISSING_LINES_MS) !==
      undefined
  );
}

export const expiriesOf = (diagnosis: Diagnosis): FactOf<'expired'>[] =>
  diagnosis.facts.of('expired').all.filter((fact) => !isUncommitted(diagnosis, fact));

const MAX_TIMEOUTS_NAMED = 3;

/** A new leader restarts all timeouts, and rounds each up to a tick. One more tick allows for its delay in starting. */
const EXPIRY_DELAY_TICKS = 2;

function sessions(diagnosis: Diagnosis, outages: TimeSeries<{ at: number; to: number }>): LogFinding[] {
  const followsOutage = ({ at, timeoutMs }: FactOf<'expired'>): boolean =>
    at <=
    (outages.last(-Infinity, at)?.to ?? -Infinity) +
      timeoutMs +
      EXPIRY_DELAY_TICKS * diagnosis.ensemble.tickMs;
  const expired = [...groupBy(expiriesOf(diagnosis), followsOutage)].map(([isAfterOutage, group]) => {
    const timeouts = distinct(group.map(({ timeoutMs }) => timeoutMs))
      .sort((a, b) => a - b)
      .map(duration);
    return finding(
      'sessions',
      group[0],
      `${counted(countOf(group), 'session')} expired${isAfterOutage ? ' just after an outage' : ''} (timeout ${cutList(timeouts, MAX_TIMEOUTS_NAMED)})`,
      `A session expires if the ${diagnosis.ensemble.isStandalone ? 'server' : 'leader'} hears nothing of its client for the timeout. Its ephemeral znodes are deleted.`,
    );
  });
  const uncommitted = diagnosis.facts.of('expired').all.filter((fact) => isUncommitted(diagnosis, fact));
  return [
    ...expired,
    ...perServer('sessions', uncommitted, (_, all) => [
      `logged the expiry of ${counted(countOf(all), 'session')} after it had lost its quorum, so it could not commit that`,
    ]),
  ];
}

// ---------------------------------------------------------------------------------------------------- servers

/** Servers that were dropped or stayed away. What an outage or a fault accounts for is left out. */
function absences(
  { facts, faults, drops, ensemble, terms }: Diagnosis,
  isInOutage: (at: number) => boolean,
): LogFinding[] {
  // A server stayed away only if the logs go on for long enough to show its return.
  const lasting = faults.all.filter(
    ({ to, from, kind }) =>
      to === undefined && definitionOf(kind).effect !== 'failsWrites' && facts.span.to - from > REJOIN_MS,
  );
  // The drops of a former leader are left out, because its followers have gone to the new one.
  const dropped = drops.all.filter(
    ({ how, since, at, leader }) =>
      how !== 'closed' &&
      (terms.of(leader, at)?.leader ?? leader) === leader &&
      !isInOutage(since + SAME_EVENT_MS),
  );
  return [
    ...[...groupBy(lasting, ({ sid }) => sid).values()].map(([first]) =>
      faultFinding(facts, first, ', and the logs do not show that it came back'),
    ),
    ...perServer('servers', facts.of('jvmPause').all, (_, all) => [
      `was paused${times(all)} for ${longest(all)}${all.some(({ isCollection }) => isCollection) ? ', with garbage collections' : ', without a garbage collection'}`,
    ]),
    ...[...groupBy(dropped, ({ leader, learner, how }) => [leader, learner, how].join()).values()].map(
      ([{ at, leader, learner, how }, ...more]) =>
        finding(
          'servers',
          { at, sid: learner ?? leader },
          `${theLeader(leader)} dropped ${learner === undefined ? 'a follower' : server(learner)}${more.length > 0 ? ` ${counted(more.length + 1, 'time')}` : ''}, which had ${how === 'silent' ? 'sent' : 'acknowledged'} nothing for syncLimit ticks${ensemble.settings.syncLimit === undefined ? '' : ` (${duration(ensemble.syncMs)})`}`,
        ),
    ),
  ];
}

/** Restarts and cut links that the ensemble got through. Disks and monitored pauses have findings of their own. */
function harmlessFaults({ facts, faults }: Diagnosis, outages: readonly LoggedOutage[]): LogFinding[] {
  const blamed = new Set(outages.flatMap((outage) => outage.faults));
  const harmless = faults.all.filter(
    (fault) =>
      fault.to !== undefined &&
      !blamed.has(fault) &&
      (fault.kind === 'pause'
        ? facts.of('jvmPause', fault.sid).all.length === 0
        : definitionOf(fault.kind).actsOn !== 'disk'),
  );
  return [...groupBy(harmless, ({ sid, kind }) => `${sid} ${kind}`).values()].map(([first, ...more]) =>
    faultFinding(facts, first, more.length > 0 ? `, and ${counted(more.length, 'time')} more` : ''),
  );
}

// --------------------------------------------------------------------------------------- disks and leaders

function disks(diagnosis: Diagnosis): LogFinding[] {
  const { facts } = diagnosis;
  const fsyncs = groupBy(facts.of('slowFsync').all, (fact) => wasPaused(diagnosis, fact));
  return [
    ...perServer('disks', fsyncs.get(true) ?? [], (_, all) => [
      `logged an fsync of ${longest(all)}, but its other threads were paused too, so the disk may not be the cause`,
    ]),
    ...perServer('disks', fsyncs.get(false) ?? [], (_, all) => [
      `had a slow disk${times(all)}: fsync took ${longest(all)}`,
      TIMED.slowFsync.advice,
    ]),
  ];
}

/** Times without a leader that neither an outage, a fault of the server nor an ordinary start accounts for. */
function withoutLeader(
  { facts, faults }: Diagnosis,
  leaderless: readonly Leaderless[],
  isInOutage: (at: number) => boolean,
): LogFinding[] {
  const notable = leaderless.filter(
    (one) =>
      (spanMs(one) >= REJOIN_MS ||
        (!one.isExplained &&
          !one.isFirstStart &&
          (one.because !== undefined || (one.refusedClients && one.isOpen)))) &&
      !isInOutage(one.from) &&
      // An outage does not account for the part of an election that came before the first line.
      (!isInOutage(one.to) || one.from <= facts.span.from - REJOIN_MS) &&
      faults.during(one.from - SAME_EVENT_MS, one.from).every(({ sid }) => sid !== one.sid),
  );
  // The finding has the time and the reason of the longest one.
  const items = notable.map((one) => ({ ...one, at: one.from, sid: one.sid ?? UNNAMED }));
  return perServer(
    'servers',
    items.sort((a, b) => spanMs(b) - spanMs(a)),
    (first, all) => [
      `${leaderlessPhrase(first)}${all.length > 1 ? `. That was the longest of ${counted(all.length, 'time')}` : ''}`,
    ],
  );
}

export function findingsOf(
  diagnosis: Diagnosis,
  outages: readonly LoggedOutage[],
  leaderless: readonly Leaderless[],
): LogFinding[] {
  const spans = new TimeSeries(outages.map(({ from, to }) => ({ at: from, to })));
  const isInOutage = (at: number): boolean =>
    at <= (spans.last(-Infinity, at)?.to ?? -Infinity) + SAME_EVENT_MS;
  return [
    ...sessions(diagnosis, spans),
    ...absences(diagnosis, isInOutage),
    ...harmlessFaults(diagnosis, outages),
    ...disks(diagnosis),
    ...withoutLeader(diagnosis, leaderless, isInOutage),
  ];
}
