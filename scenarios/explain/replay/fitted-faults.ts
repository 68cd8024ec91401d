/** Moves the faults of an earlier failure to a scenario that has been edited since. */
import type { TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { sum } from '../../../sim/kernel/numbers.ts';

export const TOO_LATE = 'its faults would reach into the `calm` period';

/**
 * Returns the plan with added faults that all end by `calmFromMs`, because a later fault could fail correct code. A
 * fault that waits for an event gets an earlier deadline. Undefined if a fault can't end in time.
 */
export function endingBy(plan: RunPlan, ownFaults: number, calmFromMs: number): RunPlan | undefined {
  if (calmFromMs >= plan.durationMs) return plan;
  const fitted = chainsOf(plan.timeline.slice(ownFaults)).map((chain) => fittedChain(chain, calmFromMs));
  if (!fitted.every((chain) => chain !== undefined)) return undefined;
  return { ...plan, timeline: [...plan.timeline.slice(0, ownFaults), ...fitted.flat()] };
}

/** An entry, and those that follow it by `then`. */
type Chain = readonly [TimelineEntry, ...TimelineEntry[]];

function chainsOf(entries: readonly TimelineEntry[]): readonly Chain[] {
  const chains: [TimelineEntry, ...TimelineEntry[]][] = [];
  for (const entry of entries) {
    const last = chains.at(-1);
    if (last !== undefined && entry.trigger.kind === 'then') last.push(entry);
    else chains.push([entry]);
  }
  return chains;
}

function fittedChain(chain: Chain, calmFromMs: number): Chain | undefined {
  const [first, ...rest] = chain;
  const { trigger } = first;
  if (chain.some(({ ending }) => ending?.kind === 'until' && ending.atMs > calmFromMs)) return undefined;
  const lastStartMs = calmFromMs - lengthOf(chain);
  if (trigger.kind === 'at') return trigger.atMs <= lastStartMs ? chain : undefined;
  if (trigger.kind === 'then' || lastStartMs <= (trigger.kind === 'when' ? trigger.afterMs : trigger.fromMs))
    return undefined;
  const earlier =
    trigger.kind === 'when'
      ? { ...trigger, beforeMs: Math.min(trigger.beforeMs ?? Infinity, lastStartMs) }
      : { ...trigger, untilMs: Math.min(trigger.untilMs, lastStartMs) };
  return [{ ...first, trigger: earlier }, ...rest];
}

/** The time from the trigger of a chain until all its faults have ended. */
const lengthOf = (chain: Chain): number =>
  Math.max(...chain.map((entry, index) => sum(chain.slice(0, index + 1), delayOf) + lastsMs(entry)));

const delayOf = ({ trigger }: TimelineEntry): number => ('delayMs' in trigger ? trigger.delayMs : 0);

function lastsMs({ fault, ending }: TimelineEntry): number {
  if (ending?.kind === 'untilEvent') return Infinity;
  if (ending?.kind === 'for') return ending.ms;
  return ('restartAfterMs' in fault ? fault.restartAfterMs : undefined) ?? 0;
}

/** Marks the entries after the scenario's own as generated. Unlike a written fault, such a fault need not fire. */
export const withGeneratedFaults = (plan: RunPlan, ownFaults: number): RunPlan => ({
  ...plan,
  timeline: plan.timeline.map((entry, index) => (index < ownFaults ? entry : { ...entry, source: 'fuzz' })),
});

/** Replaces the names of renamed clients in timeline entries. A key or a part of a path isn't a client's name. */
export function withRenamedClients(
  entries: readonly string[],
  before: readonly string[],
  now: readonly string[],
): readonly string[] {
  const gone = before.filter((name) => !now.includes(name));
  const added = now.filter((name) => !before.includes(name));
  if (gone.length !== added.length) return entries;
  return entries.map((entry) => entry.replace(/[\w/.-]+:?/g, (word) => added[gone.indexOf(word)] ?? word));
}
