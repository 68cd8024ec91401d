import { fixedText } from '../../../scenarios/history/defect-releases.ts';
import type { BrokenBy } from '../../../sim/model/trace/result.ts';
import { displayWidth, wrap } from '../layout/display-width.ts';
import { listed } from '../../../sim/kernel/numbers.ts';

/**
 * `quorum-commits was broken by ZOOKEEPER-3911 (fixed in 3.5.10 and 3.6.3): npx zabsim history ZOOKEEPER-3911`.
 * There is no line if no search for the responsible defects was made.
 */
export function causeLines(
  promises: readonly string[],
  brokenBy: BrokenBy | undefined,
  release: string | undefined,
  width = Infinity,
): string[] {
  if (brokenBy === undefined) return [];
  const sentence = causeText(promises, brokenBy, release);
  const commands = brokenBy.defects.map((issue) => `npx zabsim history ${issue}`);
  const [command, ...others] = commands;
  if (command === undefined) return wrap(`${sentence}.`, width);
  const line = `${sentence}: ${command}`;
  if (others.length === 0 && displayWidth(line) <= width) return [line];
  // A command is never broken into two lines, so that it can be copied.
  return [...wrap(`${sentence}:`, width), ...commands.map((each) => `  ${each}`)];
}

export function causeText(
  promises: readonly string[],
  { defects, how }: BrokenBy,
  release: string | undefined,
): string {
  const [were, them] = promises.length === 1 ? ['was', 'it'] : ['were', 'them'];
  if (defects.length === 0)
    return `No known defect explains why ${listed(promises)} ${were} broken: without the known defects, the same run breaks ${them} too`;
  const what = `${listed(promises)} ${were} broken by ${defectsText(defects, release)}`;
  const isPair = defects.length === 2;
  if (how === 'together')
    return `${what} together; without ${isPair ? 'either' : 'any one'} of them, the same run keeps ${them}`;
  if (how === 'each')
    return `${what}; the same run keeps ${them} only without ${isPair ? 'both' : 'all of them'}`;
  return what;
}

/** Lists the defects with their fixes. If all have the same, it's given once. */
function defectsText(defects: readonly string[], release: string | undefined): string {
  const fixes = new Set(defects.map((issue) => fixedText(issue, release)));
  if (defects.length > 1 && fixes.size === 1) return `${listed(defects)} (each ${[...fixes].join()})`;
  return listed(defects.map((issue) => `${issue} (${fixedText(issue, release)})`));
}
