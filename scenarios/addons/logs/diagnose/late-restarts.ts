/**
 * Finds the restarts that are a reaction to an outage, and not its cause. Operators and probes restart servers that run
 * but get no leader. Whatever kept these servers from a leader until then is the cause.
 */
import type { Sid } from '../../../../protocol/ids.ts';
import { type Span, spanMs } from '../facts.ts';
import type { LoggedFault } from '../incident.ts';
import type { Diagnosis } from './faults.ts';
import { ELECTION_MS, LONGEST_LOOKING_SILENCE_MS, REJOIN_MS, SAME_EVENT_MS } from './thresholds.ts';

/** The parts of an outage in which a quorum had no fault, and by its own lines tried to get a leader. */
function timesWithQuorum({ facts, ensemble, faults }: Diagnosis, { from, to }: Span): Span[] {
  const isTrying = (sid: Sid, at: number): boolean =>
    (facts.of(['started', 'role', 'noVotes'], sid).last(from, at)?.type ?? 'started') !== 'started' &&
    !faults.struck(at).includes(sid);
  const edges = [
    ...facts
      .of(['started', 'role', 'noVotes'])
      .between(from, to)
      .map(({ at }) => at),
    ...faults.during(from, to).flatMap((fault) => [fault.from, fault.to ?? to]),
  ];
  const times: Span[] = [];
  let since: number | undefined;
  for (const at of [...edges.filter((edge) => edge < to).sort((a, b) => a - b), to])
    if (at < to && ensemble.hasQuorumWithout({ has: (sid) => !isTrying(sid, at) })) since ??= at;
    else if (since !== undefined) {
      times.push({ from: since, to: at });
      since = undefined;
    }
  return times;
}

/**
 * A crash still counts as a cause if the server exited by itself, or stayed down for longer than the quorum had tried.
 * A server whose end nobody saw may have run until its restart, because an election logs only once a minute.
 */
export function lateRestartsOf(diagnosis: Diagnosis, outage: Span): LoggedFault[] {
  const { facts, faults } = diagnosis;
  const crashes = faults
    .during(outage.from, outage.to)
    .filter(({ kind, from }) => kind === 'crash' && from >= outage.from + REJOIN_MS);
  if (crashes.length === 0) return [];
  const warnings = facts.of(['noVotes', 'noLeaderPort', 'gaveUp']);
  const stuck = timesWithQuorum(diagnosis, outage).find(
    (time) => spanMs(time) >= REJOIN_MS && warnings.first(time.from + ELECTION_MS, time.to) !== undefined,
  );
  if (stuck === undefined) return [];
  return crashes.filter(
    ({ sid, from, to = outage.to, isUnseen }) =>
      from >= stuck.from + REJOIN_MS &&
      to - from < Math.max(spanMs(stuck), isUnseen === true ? LONGEST_LOOKING_SILENCE_MS : 0) &&
      facts.of('exited', sid).first(from - SAME_EVENT_MS, to) === undefined,
  );
}
