import type { NameOf } from './text/names.ts';
import type { TimelineEntry, Trigger } from './fault-plan.ts';
import { faultText } from './text/faults.ts';

/** Whether a timeline entry with this trigger waits until the previous entry has been injected. */
export const isChained = (trigger: Trigger): boolean =>
  trigger.kind === 'then' || (trigger.kind === 'when' && trigger.afterPrevious);

/** Completes generated entries: gives each its text, and makes sure that the first one waits for no other. */
export const asTimeline = (
  entries: readonly Omit<TimelineEntry, 'text'>[],
  nameOf: NameOf,
): readonly TimelineEntry[] =>
  entries.map(({ trigger, fault, ending, source }, index) => ({
    trigger: index === 0 ? unchained(trigger) : trigger,
    fault,
    ending,
    source,
    text: faultText(fault, ending, nameOf),
  }));

function unchained(trigger: Trigger): Trigger {
  if (trigger.kind === 'then') return { kind: 'at', atMs: trigger.delayMs };
  return trigger.kind === 'when' ? { ...trigger, afterPrevious: false } : trigger;
}
