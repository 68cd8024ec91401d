import { hasFailed, outcomeOf, type ServedVerdict } from '../../../scenarios/addons/serve/verdicts.ts';
import { isGreen } from '../../../scenarios/series/green.ts';
import { joinLines, printable } from '../../text/layout/display-width.ts';
import type { CommandLineDeps } from '../../cli/deps.ts';
import { ExitStatus } from '../../cli/exit-status.ts';

const STRICT_TEXT = 'With --strict, what is printed above fails too.';

/** Names what is broken or not tested in a served ensemble. */
export function verdictsText(verdicts: readonly ServedVerdict[]): string {
  const broken = verdicts
    .filter(hasFailed)
    .flatMap(({ name, evidence = [] }) => [
      `${name} is broken${evidence.length === 0 ? '' : ':'}`,
      ...evidence.map((line) => `  ${line}`),
    ]);
  const untested = verdicts.flatMap(({ name, untested: why }) =>
    why === undefined ? [] : [`${name} was not tested: ${why}`],
  );
  return joinLines([...broken, ...untested].map((line) => printable(line)));
}

export function servedStatus(
  { stderr }: CommandLineDeps,
  verdicts: readonly ServedVerdict[],
  { strict, hasWarnings }: { readonly strict?: boolean; readonly hasWarnings?: boolean },
): ExitStatus {
  const gaps = verdicts.flatMap(({ knownGap = [] }) => knownGap);
  const shown = { outcome: outcomeOf(verdicts), hasDoubts: hasWarnings === true || gaps.length > 0 };
  if (isGreen(shown, strict)) return ExitStatus.PASSED;
  const doubts = [...gaps, STRICT_TEXT].map((line) => printable(line));
  stderr.write(shown.outcome === 'held' ? joinLines(doubts) : verdictsText(verdicts));
  return ExitStatus.FAILED;
}
