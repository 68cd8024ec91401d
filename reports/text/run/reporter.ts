import type { SeriesVerdict } from '../../../scenarios/series/series.ts';
import { counted, grouped, listed } from '../../../sim/kernel/numbers.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { RunRecord, UnfinishedRun } from './run-record.ts';
import type { TextStyle } from '../layout/colours.ts';
import { joinLines, printable } from '../layout/display-width.ts';
import { usable } from '../layout/layout.ts';
import { repeatOfRun } from './run-token.ts';
import { type Finding, isFailure, KINDS, ranked, titleOf } from '../findings/finding.ts';
import { SeedsSummary, type SeedsFinding } from '../seeds/seeds-summary.ts';
import { interruptedText, runText } from './terminal.ts';
import { BROKEN, UNKNOWN } from './outcome-text.ts';

/** Writes runs in one format as they end. */
export interface Reporter {
  /** `seeds` is what the user wrote, and `runs` how many they are. */
  beginScenario?(scenario: string, seeds: string, runs: number, isStrict?: boolean): void;
  onRun(record: RunRecord): void;
  /** With many seeds, gets the worst run of each kind again before the end, now with the causes found by reruns. */
  onExplained?(record: RunRecord): void;
  onInterrupted?(run: UnfinishedRun): void;
  endScenario?(verdict: SeriesVerdict): void;
  end?(): void;
}

export type Write = (text: string) => void;

/** Adds up the runs of each scenario in a `Summary`, and passes all of these on at the end. */
export function summingReporter<Sum extends SeedsSummary>(
  Summary: new (...scenario: ConstructorParameters<typeof SeedsSummary>) => Sum,
  onEnd: (summaries: readonly Sum[]) => void,
): Reporter {
  const summaries: Sum[] = [];
  return {
    beginScenario: (...scenario) => void summaries.push(new Summary(...scenario)),
    onRun: (record) => summaries.at(-1)?.add(record),
    onExplained: (record) => summaries.at(-1)?.explain(record),
    endScenario(verdict) {
      const summary = summaries.at(-1);
      if (summary !== undefined) summary.verdict = verdict;
    },
    end: () => onEnd(summaries),
  };
}

/** How many failed runs `--verbose` reports completely if a scenario is run with many seeds. */
export const MAX_REPORTS = 3;

/** With one seed, writes the report of the run. With more, writes a summary when all have run. */
export function textReporter(write: Write, style: TextStyle): Reporter {
  let seeds: SeedsReport | undefined;
  let isFirst = true;
  /** There is an empty line between two parts. */
  const writePart = (text: string): void => {
    write(isFirst ? text : `\n${text}`);
    isFirst = false;
  };
  return {
    beginScenario(scenario, text, runs, isStrict) {
      seeds =
        runs > 1
          ? new SeedsReport(new SeedsSummary(scenario, text, runs, isStrict), usable(style))
          : undefined;
    },
    onRun(record): void {
      if (seeds === undefined) writePart(runText(record, style));
      else seeds.add(record);
    },
    onExplained: (record) => seeds?.explain(record),
    onInterrupted(run) {
      if (seeds === undefined) writePart(interruptedText(run, style));
    },
    endScenario(verdict) {
      if (seeds !== undefined) writePart(seeds.text(verdict));
    },
  };
}

/**
 * Writes the report of each of `count` scenarios, and one summary at the end. With `isBrief`, a scenario that passes
 * gets one line instead of its report.
 */
export function scenariosReporter(write: Write, style: TextStyle, count: number, isBrief: boolean): Reporter {
  const firsts: Finding[] = [];
  const commands: string[] = [];
  let name = '';
  let report = '';
  let isAfterLine = false;
  let summary: SeedsSummary;
  let details: Reporter;
  return {
    beginScenario(scenario, seeds, runs, isStrict) {
      summary = new SeedsSummary(scenario, seeds, runs, isStrict);
      details = textReporter((text) => (report += text), style);
      details.beginScenario?.(scenario, seeds, runs, isStrict);
      [name, report] = [printable(scenario), ''];
    },
    onRun(record) {
      summary.add(record);
      details.onRun(record);
    },
    onExplained(record) {
      summary.explain(record);
      details.onExplained?.(record);
    },
    onInterrupted: (run) => details.onInterrupted?.(run),
    endScenario(verdict) {
      summary.verdict = verdict;
      details.endScenario?.(verdict);
      const { findings } = summary;
      const [first] = findings;
      if (summary.hasFailed || summary.isComplete) firsts.push(first);
      if (summary.hasFailed) commands.push(...summary.lastLines(style));
      const isLine = isBrief && !summary.hasFailed && summary.isComplete;
      write(
        isLine
          ? joinLines(findings.slice(0, 1).map((finding) => scenarioLine(name, finding, style)))
          : `${isAfterLine ? '\n' : ''}${style.palette.strong(name)}\n${report}\n`,
      );
      isAfterLine = isLine;
    },
    end: () =>
      write(joinLines([...(isAfterLine ? [''] : []), scenariosLine(firsts, count, style), ...commands])),
  };
}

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
  const notShown = firsts.filter(({ kind }) => kind === 'notShown').length;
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

/** The summary. `--verbose` adds the report of the first run that failed in each way, and a line for each other one. */
class SeedsReport {
  readonly #summary: SeedsSummary;
  readonly #style: TextStyle;
  readonly #reports = new Map<string, string>();
  readonly #others: string[] = [];

  constructor(summary: SeedsSummary, style: TextStyle) {
    this.#summary = summary;
    this.#style = style;
  }

  add(record: RunRecord): void {
    const { result } = record;
    this.#summary.add(record);
    if (result.verdict === 'kept' || this.#style.verbose !== true) return;
    const way = wayOfFailing(result);
    if (this.#reports.size < MAX_REPORTS && !this.#reports.has(way))
      this.#reports.set(way, runText(record, this.#style));
    else
      this.#others.push(
        `${this.#style.palette.bad(`${BROKEN} ${result.verdict}`)}  ${printable(repeatOfRun(record).command)}`,
      );
  }

  explain(record: RunRecord): void {
    this.#summary.explain(record);
  }

  text(verdict: SeriesVerdict): string {
    this.#summary.verdict = verdict;
    const summary = this.#summary.text(this.#style);
    const last = this.#summary.lastLines(this.#style);
    if (this.#reports.size === 0) return joinLines([...summary, ...last]);
    const end = joinLines([...this.#others, printable(this.#summary.countText), ...last]);
    return [joinLines(summary), ...this.#reports.values(), end].join('\n');
  }
}

const wayOfFailing = ({ harm, promises, expectations }: RunResult): string =>
  JSON.stringify([
    harm,
    promises.filter(({ kept }) => !kept).map(({ name }) => name),
    expectations.map(({ met }) => met),
  ]);
