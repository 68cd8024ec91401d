import { isServer, type Party } from '../../../sim/trace/party.ts';
import type { Lane } from './lanes.ts';
import type { RecordedRun } from './recorded-run.ts';
import { lowerBound } from '../../../sim/kernel/lower-bound.ts';

/** A fault lasts from its injection until it ends, or until its targets have recovered. */
export interface FaultSpan {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** The parties that the fault harms. For a partition, these are the side that is cut off. */
  readonly targets: readonly Party[];
}

type FaultRecords = Pick<RecordedRun, 'events' | 'messages' | 'end' | 'logs'>;

export function faultSpans(run: FaultRecords, lanes: readonly Lane[]): readonly FaultSpan[] {
  const endings = new Map<string, number[]>();
  for (const { at, event } of run.events)
    if (event.type === 'faultEnded') endings.set(event.text, [...(endings.get(event.text) ?? []), at]);
  return run.events.flatMap(({ at, event }) => {
    if (event.type !== 'fault') return [];
    const { text, kind, struck: targets } = event;
    const ending = endings.get(text)?.find((end) => end >= at);
    // Logs have only faults that last.
    const open = run.logs === undefined ? at : run.end;
    const isDown = kind === 'crash' || kind === 'deletePod';
    const recovery = isDown ? Math.max(at, ...targets.map((party) => restart(lanes, party, at))) : open;
    const span = { from: at, to: Math.min(run.end, ending ?? recovery), text, targets };
    return [kind === 'partition' ? { ...span, targets: cutOff(run, span) } : span];
  });
}

function restart(lanes: readonly Lane[], party: Party, crash: number): number {
  const lane = lanes.find((one) => one.party === party);
  return lane?.segments.find(({ role, from }) => role === 'DOWN' && from >= crash)?.to ?? crash;
}

/** A partition cuts off all groups but the largest, or all groups if several groups are equally large. */
function cutOff({ messages }: FaultRecords, { from, to, targets }: FaultSpan): readonly Party[] {
  const groups = groupsIn(messages, from, to, targets).toSorted((a, b) => serversIn(b) - serversIn(a));
  const [largest = [], second = []] = groups;
  return serversIn(largest) > serversIn(second)
    ? targets.filter((party) => !largest.includes(party))
    : targets;
}

const serversIn = (group: readonly Party[]): number => group.filter(isServer).length;

/**
 * The trace does not tell the sides of a partition, but the messages do: on the same side, they arrive in
 * both directions.
 */
function groupsIn(
  { from, to, sentAt, endedAt, isLost }: RecordedRun['messages'],
  begin: number,
  end: number,
  parties: readonly Party[],
): readonly (readonly Party[])[] {
  const hasReached = new Set<string>();
  let groups: readonly (readonly Party[])[] = parties.map((party) => [party]);
  for (let index = lowerBound(sentAt, begin + 1); index < lowerBound(sentAt, end); index++) {
    if (isLost[index] === 1 || !((endedAt[index] ?? NaN) < end)) continue;
    const [sender = 0, receiver = 0] = [from[index], to[index]];
    const way = `${sender} ${receiver}`;
    if (hasReached.has(way)) continue;
    hasReached.add(way);
    if (hasReached.has(`${receiver} ${sender}`)) groups = joined(groups, sender, receiver);
  }
  return groups;
}

function joined(
  groups: readonly (readonly Party[])[],
  one: Party,
  other: Party,
): readonly (readonly Party[])[] {
  const isTouched = (group: readonly Party[]): boolean => group.includes(one) || group.includes(other);
  return [groups.filter(isTouched).flat(), ...groups.filter((group) => !isTouched(group))];
}
