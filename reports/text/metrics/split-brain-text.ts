import { counted, duration, listed } from '../../../sim/kernel/numbers.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { SplitBrain } from '../../../sim/model/trace/server-findings.ts';
import { printable } from '../layout/display-width.ts';

/** All reports describe a split brain with these words. */
export interface SplitBrainText {
  /** `Split brain: zk2 and zk5 both led`, for where there is little room. */
  readonly title: string;
  /** The title, the period, and the fault or operator's step that caused the split brain. */
  readonly sentence: string;
  readonly details: string;
}

/** Describes the first split brain of the run. Undefined if it had none. */
export function splitBrainText({ splitBrains = [], lostWrites = 0 }: RunResult): SplitBrainText | undefined {
  const [first, ...later] = splitBrains;
  if (first === undefined) return undefined;
  const leaders = first.sides.map(({ leader }) => printable(leader));
  const title = `Split brain: ${listed(leaders)} ${leaders.length === 2 ? 'both' : 'all'} led`;
  const sides = first.sides.map(({ leader, learners }) =>
    printable(`${leader} ${learners.length === 0 ? 'alone' : `with ${listed(learners)}`}`),
  );
  const last = later.at(-1);
  const details = [
    `Each had a quorum of its own members: ${sides.join(', and ')}. What one side wrote, the other lacked.`,
    ...(lostWrites === 0
      ? []
      : [`A leader began without ${counted(lostWrites, 'write')} that had been acknowledged to clients.`]),
    ...(last === undefined
      ? []
      : [`The run has ${counted(later.length, 'more split brain')}, the last ${periodText(last)}.`]),
  ];
  return {
    title,
    sentence: `${title} ${periodText(first)}${afterStepText(first)}.`,
    details: details.join(' '),
  };
}

/** The fault or operator's step that caused a split brain, in the same words as in `voidedBy`. */
export const stepText = ({ step }: SplitBrain): string | undefined =>
  step && `${step.fault} at ${clockTime(fromMs(step.atMs))}`;

const periodText = ({ fromMs: from, toMs }: SplitBrain): string =>
  `from ${duration(from)} ${toMs === undefined ? 'on' : `to ${duration(toMs)}`}`;

const AFTER = {
  members: 'after the operator gave them different members',
  data: 'after a server had lost data',
};

export const afterStepText = (split: SplitBrain): string =>
  split.step === undefined ? '' : `, ${AFTER[split.step.changed]} (${printable(stepText(split) ?? '')})`;
