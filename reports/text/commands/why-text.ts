import { interval, probability, type Estimate } from '../../../scenarios/explain/why/estimate.ts';
import { shapeOf, type Explanation } from '../../../scenarios/explain/why/explain.ts';
import { isClose } from '../../../scenarios/explain/why/jump-search.ts';
import type { Micros } from '../../../sim/kernel/time.ts';
import type { TextStyle } from '../layout/colours.ts';
import { joinLines, wrap } from '../layout/display-width.ts';
import { eventLines, indented } from '../explanations/evidence-text.ts';
import { usable } from '../layout/layout.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import { withShortTokens } from '../../../scenarios/explain/replay/token.ts';

export interface ExplainedRun {
  /** As the user named it. */
  readonly scenario: string;
  readonly seed: string;
  readonly release?: string | undefined;
}

/** How many events and random draws are shown for the moment at which the probability of failure jumps. */
const MAX_LINES = 12;
const BAR_WIDTH = 30;

/** A plot of the probability that the run would fail, and what happened where it jumps. */
export function whyText(
  { scenario, seed }: ExplainedRun,
  explanation: Explanation,
  given: TextStyle,
): string {
  const style = usable(given);
  const { columns: width, palette } = style;
  const { promise, evidence, brokenAt, estimates } = explanation;
  const futures = counted(estimates[0]?.futures ?? 0, 'future');
  return joinLines([
    ...wrap(
      `${withShortTokens(scenario)} with seed ${seed} breaks ${promise} at ${exactTime(brokenAt)}:`,
      width,
    ).map(palette.strong),
    ...evidence.flatMap((line) => indented(line, width)),
    '',
    ...wrap(`How likely the failure was before, judging by up to ${futures} drawn from each moment:`, width),
    ...plotLines(explanation, style),
    '',
    ...conclusionLines(explanation, style),
  ]);
}

const plotLines = (explanation: Explanation, { palette }: TextStyle): string[] =>
  explanation.estimates.map((estimate) => {
    const p = probability(estimate);
    const bar = '█'.repeat(Math.round(p * BAR_WIDTH)).padEnd(BAR_WIDTH, '·');
    const line = `  ${timeText(explanation, estimate).padStart(12)}  ${bar}  ${probabilityText(explanation, estimate)}`;
    return estimate === explanation.jump?.after ? palette.bad(`${line}  ◀ the jump`) : line;
  });

/** The last estimate stands for the failure itself. */
const isFailure = ({ times }: Explanation, { moment }: Estimate): boolean => moment === times.length;

const timeText = (explanation: Explanation, estimate: Estimate): string =>
  isFailure(explanation, estimate)
    ? 'then'
    : exactTime(explanation.times[estimate.moment] ?? explanation.brokenAt);

function probabilityText(explanation: Explanation, estimate: Estimate): string {
  if (isFailure(explanation, estimate)) return 'broken';
  const [low, high] = interval(estimate);
  return `${percent(probability(estimate)).padStart(5)}  (${percent(low)} to ${percent(high)})`;
}

const percent = (p: number): string => `${Math.round(p * 100)} %`;

/** To the microsecond, because moments may be that close to each other. */
const exactTime = (at: Micros): string => `${(at / 1_000_000).toFixed(6)}s`;

function conclusionLines(explanation: Explanation, { columns: width, palette }: TextStyle): string[] {
  const { jump, promise, events, draws } = explanation;
  if (jump === undefined) {
    const text =
      shapeOf(explanation) === 'always'
        ? `Whatever the seed, ${promise} is nearly always broken. The plan and the release decide it, not chance.`
        : 'No jump was found: each rise between two moments is small, or within the margins of error. More --futures make the margins narrower.';
    return wrap(text, width);
  }
  const from = timeText(explanation, jump.before);
  const to = timeText(explanation, jump.after);
  const change = `from ${percent(probability(jump.before))} to ${percent(probability(jump.after))}`;
  const when = isClose(jump) ? `with what happened at ${from}` : `between ${from} and ${to}. In between`;
  const ofMoment = isClose(jump) ? draws : [];
  return [
    ...wrap(`It jumps ${change} ${when}:`, width).map(palette.strong),
    ...cut(events).flatMap((event) => eventLines(event, width, 2)),
    ...(ofMoment.length === 0 ? [] : ['  random draws at that moment:']),
    ...cut(ofMoment).flatMap((draw) => eventLines(draw, width, 4)),
  ];
}

const cut = (lines: readonly string[]): readonly string[] =>
  lines.length <= MAX_LINES
    ? lines
    : [...lines.slice(0, MAX_LINES), `… and ${lines.length - MAX_LINES} more`];
