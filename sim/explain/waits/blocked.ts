/**
 * Finds the parts of a wait in which no attempt to connect or to elect a leader could have succeeded. A critical path
 * hides them, because it leads through the retries of whoever waited.
 *
 * Example: a partition separates all voters for 8 s. The path to the next leader has five waits for votes, but shorter
 * timers would only have made more of them. So these 8 s belong to the partition, and only the rest to the timer.
 */
import { groupBy } from '../../kernel/groups.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Missing } from '../../model/trace/wait.ts';
import { closesPort, faultAmong, isBetween, isBlocking, type PastFault } from '../chains/faults.ts';
import type { RunHistory } from '../history.ts';
import { lacksQuorum, membersAt, missingVoters, stuckDisk } from '../chains/quorum.ts';
import type { Purpose, Span, Stretch } from './critical-path.ts';

/** Only these events change who is up, who reaches whom, and who serves. */
const CHANGES = [
  ...(['fault', 'faultEnded', 'started', 'crashed', 'exited', 'paused', 'resumed'] as const),
  ...(['serving', 'servingReadOnly', 'stoppedServing', 'reconfigured'] as const),
];

/** A wait with more of these events is explained only by its critical path, because each costs a search. */
const MAX_CHANGES = 400;

/** Cuts the span at each event in `CHANGES`. So whatever holds at the beginning of a piece holds during all of it. */
export function steadySpans(history: RunHistory, { from, to }: Span): readonly Span[] {
  const changes = CHANGES.flatMap((type) =>
    history.all(type, { from: micros(from + 1), until: micros(to - 1) }),
  );
  const times = [...new Set([from, ...changes.map(({ at }) => at), to])].toSorted((a, b) => a - b);
  if (times.length > MAX_CHANGES) return [];
  return times.slice(1).map((end, index) => ({ from: times[index] ?? from, to: end }));
}

/** The moment at which a piece is examined: just after its beginning, where a fault that ends there is over. */
export const momentIn = ({ from }: Span): Micros => micros(from + 1);

export const blockedStretches = (
  history: RunHistory,
  span: Span,
  obstacleAt: (at: Micros) => Purpose | undefined,
): Stretch[] =>
  steadySpans(history, span).flatMap((piece) => {
    const purpose = obstacleAt(momentIn(piece));
    return purpose === undefined ? [] : { ...piece, purpose };
  });

type Absence = readonly [party: Party, why: Missing['why']];

const missingOf = ({ nameOf }: RunHistory, absences: readonly Absence[]): Missing[] =>
  [...groupBy(absences, ([, why]) => why)].map(([why, some]) => ({
    why,
    who: some.map(([party]) => nameOf(party)),
  }));

const whyStopped = (history: RunHistory, party: Party, at: Micros): Missing['why'] | undefined =>
  history.isDown(party, at) ? 'down' : history.isPaused(party, at) ? 'paused' : undefined;

export function stoppedAt(history: RunHistory, party: Party, at: Micros): Purpose | undefined {
  const why = whyStopped(history, party, at);
  return why && { why: 'stopped', who: party, missing: missingOf(history, [[party, why]]) };
}

/** Says which voters are missing, and why. Undefined if `server`, or without it any server, reaches a quorum. */
export function noQuorumAt(history: RunHistory, at: Micros, server?: Party): Purpose | undefined {
  if (!lacksQuorum(history, at, server)) return undefined;
  const servers = history.plan.ensemble.servers.map(({ sid }) => sid);
  const absences = missingVoters(history, at, server).map((voter): Absence => {
    const isCut = faultAmong(
      history,
      { at },
      (one) => isBlocking(one) && servers.some((other) => isBetween(one, voter, other)),
    );
    const ofRunning = stuckDisk(history, voter, at) ? 'diskStuck' : isCut ? 'cutOff' : 'portClosed';
    return [voter, whyStopped(history, voter, at) ?? ofRunning];
  });
  return {
    why: 'noQuorum',
    who: server,
    voters: membersAt(history, at, server).voters.length,
    ...(history.configOf(server, at).groups && { hasGroups: true }),
    missing: missingOf(history, absences),
  };
}

/** The fault that keeps the client from this server. */
export const barrierAt = (
  history: RunHistory,
  client: Party,
  server: Party,
  at: Micros,
): PastFault | undefined =>
  faultAmong(
    history,
    { at },
    (one) => isBlocking(one) && (isBetween(one, client, server) || closesPort(one, client, server)),
  );

/** Whether the server has a role in which it accepts this client. */
export const accepts = (history: RunHistory, server: Party, client: Party, at: Micros): boolean =>
  history.isServing(server, at) ||
  (history.clientPlan(client)?.canBeReadOnly === true && history.isReadOnly(server, at));

/** Says why the client cannot use the server. Undefined if it can, at least after the server has found its leader. */
export function whyUnusable(
  history: RunHistory,
  server: Party,
  client: Party,
  at: Micros,
): Missing['why'] | undefined {
  const stopped = whyStopped(history, server, at);
  if (stopped !== undefined) return stopped;
  const barrier = barrierAt(history, client, server, at);
  if (barrier !== undefined) return barrier.cause.id === 'closedPort' ? 'portClosed' : 'cutOff';
  const needsNoQuorum =
    history.clientPlan(client)?.canBeReadOnly === true && history.configOf(server, at).readOnlyModeEnabled;
  return !needsNoQuorum && lacksQuorum(history, at, server) ? 'noQuorum' : undefined;
}

/** Says why the client can use no server of its connect string. Undefined if it can use one. */
export function noServerAt(history: RunHistory, client: Party, at: Micros): Purpose | undefined {
  const absences: Absence[] = [];
  for (const server of history.clientPlan(client)?.servers ?? []) {
    const why = whyUnusable(history, server, client, at);
    if (why === undefined) return undefined;
    absences.push([server, why]);
  }
  return { why: 'noServer', who: client, missing: missingOf(history, absences) };
}
