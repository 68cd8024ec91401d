import { counted, grouped, listed } from '../../../sim/kernel/numbers.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { RunRecord } from './run-record.ts';
import type { Reporter, RunsResult } from './runs-result.ts';
import type { TextStyle } from '../layout/colours.ts';
import { joinLines, printable } from '../layout/display-width.ts';
import { usable } from '../layout/layout.ts';
import { repeatOfRun } from './run-token.ts';
import { type Finding, isFailure, KINDS, ranked, titleOf } from '../findings/finding.ts';
import type { SeedsFinding, SeedsSummary } from '../seeds/seeds-summary.ts';
import { interruptedText, runText } from './terminal.ts';
import { BROKEN, UNKNOWN } from './outcome-text.ts';

export type { Reporter };

export type Write = (text: string) => void;

/** How many failed runs `--verbose` reports completely if a scenario is run with many seeds. */
export const MAX_REPORTS = 3;

/** With one seed, writes the report of the run. With more, writes a summary when all have run. */
export function textReporter(write: Write, style: TextStyle): Reporter {
  let failures = new FailedRuns(usable(style));
  let isFirst = true;
  /** There is an empty line between two parts. */
  const writePart = (text: string): void => {
    write(isFirst ? text : `\n${text}`);
    isFirst = false;
  };
  return {
    onRun(record, { planned }): void {
      if (planned === 1) writePart(runText(record, style));
      else failures.add(record);
    },
    onInterrupted(run, { planned }) {
      if (planned === 1) writePart(interruptedText(run, style));
    },
    endScenario(_verdict, summary) {
      if (summary.planned > 1) writePart(failures.below(summary));
      failures = new FailedRuns(usable(style));
    },
  };
}

/**
 * Writes the report of each scenario, and one summary at the end. With `isBrief`, a scenario that passes gets one line
 * instead of its report. With `hasVariants`, these lines come last, so that a ✔ isn't read as the answer for all.
 */
export function scenariosReporter(
  write: Write,
  style: TextStyle,
  isBrief: boolean,
  hasVariants = false,
): Reporter {
  let report = '';
  let isAfterLine = false;
  const heldBack: string[] = [];
  const newDetails = (): Reporter => textReporter((text) => (report += text), style);
  let details = newDetails();
  return {
    onRun: (record, summary) => details.onRun?.(record, summary),
    onInterrupted: (run, summary) => details.onInterrupted?.(run, summary),
    endScenario(verdict, summary) {
      details.endScenario?.(verdict, summary);
      const name = printable(summary.scenario);
      const isLine = isBrief && !summary.hasFailed && summary.isComplete;
      const line = scenarioLine(name, summary.findings[0], style);
      if (!isLine) write(`${isAfterLine ? '\n' : ''}${style.palette.strong(name)}\n${report}\n`);
      else if (hasVariants) heldBack.push(line);
      else write(joinLines([line]));
      [isAfterLine, report, details] = [isLine && !hasVariants, '', newDetails()];
    },
    end(result) {
      const commands = result.scenarios.flatMap((one) => (one.hasFailed ? one.lastLines(style) : []));
      const line = scenariosLine(firstFindings(result), result.planned, style);
      write(joinLines([...heldBack, ...(isAfterLine || heldBack.length > 0 ? [''] : []), line, ...commands]));
    },
  };
}

/** The first finding of each scenario whose result is known: it has failed, or all its runs have ended. */
export const firstFindings = ({ scenarios }: RunsResult): readonly Finding[] =>
  scenarios.filter(({ hasFailed, isComplete }) => hasFailed || isComplete).map(({ findings }) => findings[0]);

function scenarioLine(name: string, first: SeedsFinding, { palette }: TextStyle): string {
  const { mark, colour } = KINDS[first.kind];
  const seed = first.told === undefined ? '' : ` (seed ${first.told.toldBy})`;
  return palette[colour](printable(`${mark} ${name}: ${titleOf(first)}${seed}`));
}

const RESERVATIONS = { harm: 'harm', notTested: 'something not tested', caution: 'a caution' };

/** The summary of `count` scenarios. `firsts` has the first finding of each; the rest were not run to the end. */
export function scenariosLine(firsts: readonly Finding[], count: number, { palette }: TextStyle): string {
  const some = (number: number, words: string): string[] =>
    number > 0 ? [`${grouped(number)} ${words}`] : [];
  const red = firsts.filter(isFailure).length;
  const notShown = firsts.filter(({ kind }) => kind === 'notShown' || kind === 'unknownRelease').length;
  const open = count - firsts.length;
  const reserved = Object.entries(RESERVATIONS).flatMap(([wanted, words]) =>
    some(firsts.filter(({ kind }) => kind === wanted).length, `with ${words}`),
  );
  const counts = [
    ...some(red - notShown, 'failed'),
    ...some(notShown, 'not shown'),
    ...some(firsts.length - red, reserved.length === 0 ? 'passed' : `passed (${listed(reserved)})`),
    ...some(open, 'not run to the end'),
  ];
  const { mark, colour } =
    red === 0 && open > 0 ? { ...KINDS.notTested, mark: UNKNOWN } : KINDS[ranked(firsts)[0]?.kind ?? 'held'];
  return palette.strong(palette[colour](`${mark} ${counted(count, 'scenario')}: ${counts.join(', ')}.`));
}

/** What `--verbose` adds to a summary: the first run that failed in each way, and a line for each other failed run. */
class FailedRuns {
  readonly #style: TextStyle;
  readonly #reports = new Map<string, string>();
  readonly #others: string[] = [];

  constructor(style: TextStyle) {
    this.#style = style;
  }

  add(record: RunRecord): void {
    const { result } = record;
    if (result.verdict === 'kept' || this.#style.verbose !== true) return;
    const way = wayOfFailing(result);
    if (this.#reports.size < MAX_REPORTS && !this.#reports.has(way))
      this.#reports.set(way, runText(record, this.#style));
    else
      this.#others.push(
        `${this.#style.palette.bad(`${BROKEN} ${result.verdict}`)}  ${printable(repeatOfRun(record).command)}`,
      );
  }

  below(summary: SeedsSummary): string {
    const lines = summary.text(this.#style);
    const last = summary.lastLines(this.#style);
    if (this.#reports.size === 0) return joinLines([...lines, ...last]);
    const end = joinLines([...this.#others, printable(summary.countText), ...last]);
    return [joinLines(lines), ...this.#reports.values(), end].join('\n');
  }
}

const wayOfFailing = ({ harm, promises, expectations }: RunResult): string =>
  JSON.stringify([
    harm,
    promises.filter(({ kept }) => !kept).map(({ name }) => name),
    expectations.map(({ met }) => met),
  ]);
