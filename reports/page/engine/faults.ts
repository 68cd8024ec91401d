import type { Injection } from '../../../sim/world/faults/fault-runner.ts';
import { eventText } from '../../../sim/model/trace/event-kinds.ts';
import { ENVIRONMENT, isServer, type Party, type PartyNames } from '../../../sim/model/trace/party.ts';
import { faultWords } from '../../text/run/fault-sentences.ts';
import type { RecordedRun } from '../model/recorded-run.ts';

type Faults = Pick<RecordedRun, 'faults' | 'rewordings'>;

/** Describes each injected fault. The trace lacks the parameters of faults, and the sides of a partition. */
export function recordedFaults(injections: readonly Injection[], nameOf: PartyNames): Faults {
  const rewordings = new Map<string, string>();
  const faults = injections.map((injection) => {
    const { entry, targets: struck, sides = [] } = injection;
    const text = sentenceOf(injection, nameOf);
    const event = { kind: entry.fault.kind, text: entry.text, cause: '', struck };
    for (const [type, title] of [
      ['fault', 'Fault'],
      ['faultEnded', 'Fault ended'],
    ] as const) {
      const traced = eventText({ ...event, type }, ENVIRONMENT, nameOf);
      // Repetitions of a fault have the same text in the trace, so it says "no effect" only if none had an effect.
      if (!isIdle(injection) || !rewordings.has(traced)) rewordings.set(traced, `${title}: ${text}`);
    }
    return { text, targets: event.kind === 'partition' ? cutOff(sides) : struck };
  });
  return { faults, rewordings };
}

const isIdle = ({ entry, targets, whyIdle }: Injection): boolean =>
  whyIdle?.() !== undefined || (targets.length === 0 && entry.fault.kind !== 'heal');

function sentenceOf(injection: Injection, nameOf: PartyNames): string {
  const { entry, targets, sides = [targets] } = injection;
  if (isIdle(injection)) return `(no effect) ${faultWords(entry, nameOf)}`;
  return faultWords(
    entry,
    nameOf,
    sides.map((side) => side.map(nameOf)),
  );
}

/** A partition cuts off all groups but the largest, or all groups if several groups are equally large. */
function cutOff(groups: readonly (readonly Party[])[]): readonly Party[] {
  const serversIn = (group: readonly Party[] = []): number => group.filter(isServer).length;
  const [largest, ...others] = groups.toSorted((a, b) => serversIn(b) - serversIn(a));
  return (serversIn(largest) > serversIn(others[0]) ? others : groups).flat();
}
