import type { SeriesVerdict } from '../../scenarios/series/series.ts';
import { counted, grouped, listed } from '../../sim/kernel/numbers.ts';
import type { RunResult } from '../../sim/trace/result.ts';
import type { RunRecord, UnfinishedRun } from './run-record.ts';
import type { TextStyle } from './colours.ts';
import { joinLines } from './display-width.ts';
import { usable } from './layout.ts';
import { repeatCommand } from './reproduce.ts';
import { countEach } from './seeds-figures.ts';
import { SeedsSummary } from './seeds-summary.ts';
import { interruptedText, runText } from './terminal.ts';
import { BROKEN, KEPT, UNKNOWN, WARNING } from './verdict-text.ts';

/** Writes runs in one format as they end. */
export interface Reporter {
  /** `seeds` is what the user wrote, and `runs` how many they are. */
  beginScenario?(scenario: string, seeds: string, runs: number, isStrict?: boolean): void;
  onRun(record: RunRecord): void;
  onInterrupted?(run: UnfinishedRun): void;
  endScenario?(verdict: SeriesVerdict): void;
  end?(): void;
}

export type Write = (text: string) => void;

/** How many failed runs are reported completely if a scenario is run with many seeds. */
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
  const { palette } = style;
  const failures: string[] = [];
  /** How many of the scenarios that passed have no tick, by the reason. */
  const reservations = new Map<string, number>();
  let [passed, left, report, isAfterLine] = [0, 0, '', false];
  let summary: SeedsSummary;
  let details: Reporter;
  return {
    beginScenario(scenario, seeds, runs, isStrict) {
      summary = new SeedsSummary(scenario, seeds, runs, isStrict);
      details = textReporter((text) => (report += text), style);
      details.beginScenario?.(scenario, seeds, runs, isStrict);
      [report, left] = ['', runs];
    },
    onRun(record) {
      summary.add(record);
      details.onRun(record);
      left--;
    },
    onInterrupted: (run) => details.onInterrupted?.(run),
    endScenario(verdict) {
      summary.verdict = verdict;
      details.endScenario?.(verdict);
      const hasPassed = !summary.hasFailed && left === 0;
      if (hasPassed) passed++;
      if (hasPassed) countEach(reservations, [summary.reservation ?? []].flat());
      if (summary.hasFailed) failures.push(palette.strong(summary.command));
      const isLine = isBrief && hasPassed;
      write(
        isLine
          ? joinLines(summary.headline({ ...style, columns: Infinity }))
          : `${isAfterLine ? '\n' : ''}${report}\n`,
      );
      isAfterLine = isLine;
    },
    end() {
      const open = count - passed - failures.length;
      const reserved = [...reservations].map(([why, number]) => `${grouped(number)} with ${why}`);
      const passedWords = reserved.length === 0 ? 'passed' : `passed (${listed(reserved)})`;
      const counts = Object.entries({
        failed: failures.length,
        [passedWords]: passed,
        'not run to the end': open,
      })
        .filter(([, number]) => number > 0)
        .map(([what, number]) => `${grouped(number)} ${what}`);
      const [mark, colour] =
        failures.length > 0
          ? [BROKEN, palette.bad]
          : open + reserved.length > 0
            ? [open > 0 ? UNKNOWN : WARNING, palette.warning]
            : [KEPT, palette.good];
      const verdict = palette.strong(colour(`${mark} ${counted(count, 'scenario')}: ${counts.join(', ')}.`));
      write(joinLines([...(isAfterLine ? [''] : []), verdict, ...failures]));
    },
  };
}

/** The summary, the report of the first run that failed in each way, and one line for each other failed run. */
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
    if (result.verdict === 'kept') return;
    const way = wayOfFailing(result);
    if (this.#reports.size < MAX_REPORTS && !this.#reports.has(way))
      this.#reports.set(way, runText(record, this.#style));
    else
      this.#others.push(
        `${this.#style.palette.bad(`${BROKEN} ${result.verdict}`)}  ${repeatCommand('run', result)}`,
      );
  }

  text(verdict: SeriesVerdict): string {
    this.#summary.verdict = verdict;
    const summary = this.#summary.text(this.#style);
    const command = this.#style.palette.strong(this.#summary.command);
    if (this.#reports.size === 0) return joinLines([...summary, command]);
    // A terminal shows only the end of a long report.
    const end = joinLines([...this.#others, ...this.#summary.headline(this.#style), command]);
    return [joinLines(summary), ...this.#reports.values(), end].join('\n');
  }
}

const wayOfFailing = ({ harm, promises, expectations }: RunResult): string =>
  JSON.stringify([
    harm,
    promises.filter(({ kept }) => !kept).map(({ name }) => name),
    expectations.map(({ met }) => met),
  ]);
