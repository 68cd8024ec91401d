/** The cells of a comparison's tables, for the terminal and for the page. */
import { uniq } from 'es-toolkit/array';
import type { Cell } from '../../../scenarios/compare/cell.ts';
import type { Comparison } from '../../../scenarios/compare/compare.ts';
import { isFlattered, LEAST_SHARE } from '../../../scenarios/compare/differences.ts';
import { countOf, type Score } from '../../../scenarios/compare/goals.ts';
import { type Measure, MEASURE_NAMES, MEASURES, spreadOf } from '../../../scenarios/compare/measures.ts';
import { duration, grouped, latencyText } from '../../../sim/kernel/numbers.ts';
import type { Outcome } from '../../../sim/model/trace/outcome.ts';
import { KINDS } from '../findings/finding.ts';

export const MARKS: Readonly<Record<Outcome, string>> = {
  held: KINDS.held.mark,
  failed: KINDS.failed.mark,
  notTested: KINDS.notShown.mark,
};

/** One goal in the grid, with the score of each variant that has this goal. */
export interface Column {
  readonly title: string;
  readonly scores: ReadonlyMap<Cell, Score>;
}

export interface ScenarioTable {
  readonly scenario: string;
  /** The best variant comes first. */
  readonly cells: readonly Cell[];
  /** The scenario's expectations, and any other goal that a run has missed. */
  readonly columns: readonly Column[];
  /** The measures in which the rows differ. */
  readonly measures: readonly Measure[];
  /** The values of the other measures, and the meaning of the marks in this table. */
  readonly notes: readonly string[];
}

/** After an interrupt, a scenario without runs has no table. */
export const tablesOf = ({ cells: all, ranks }: Comparison): readonly ScenarioTable[] =>
  [...Map.groupBy(all, ({ scenario }) => scenario)]
    .filter(([, [first]]) => first?.worst !== undefined)
    .map(([scenario, unsorted]) => {
      const order = [...ranks.keys()];
      const cells = unsorted.toSorted((a, b) => order.indexOf(a.variant) - order.indexOf(b.variant));
      const withFaults = cells.filter(({ rows }) => rows.some(({ lacksFault }) => !lacksFault));
      const textsOf = (measure: Measure): readonly string[] =>
        uniq(withFaults.map((cell) => spreadText(cell, measure)));
      const measures = MEASURE_NAMES.filter((measure) => textsOf(measure).length > 1);
      const same = MEASURE_NAMES.filter((measure) => !measures.includes(measure))
        .filter((measure) => cells.some((cell) => valuesIn(cell, measure).length > 0))
        .map((measure) => `${MEASURES[measure].title} ${textsOf(measure).join()}`);
      const whom = withFaults.length === cells.length ? 'all' : 'all whose faults fired';
      const common = same.length === 0 ? [] : [`The same for ${whom}: ${same.join(', ')}.`];
      return {
        scenario,
        cells,
        columns: columnsOf(cells),
        measures,
        notes: [...common, ...legendOf(cells, measures)],
      };
    });

function columnsOf(cells: readonly Cell[]): readonly Column[] {
  const all = cells.flatMap((cell) => cell.scores.map((score) => [cell, score] as const));
  // The configuration is the same in all scenarios, so the answer names it once.
  const isShown = ({ goal, outcome }: Score): boolean =>
    goal.texts.size > 0 || (outcome !== 'held' && goal.id !== 'configuration');
  return [...Map.groupBy(all, ([, { goal }]) => goal.id).values()]
    .filter((scores) => scores.some(([, score]) => isShown(score)))
    .map((scores) => ({
      title: uniq(scores.map(([, { goal }]) => goal.title)).join(' / '),
      scores: new Map(scores),
    }));
}

/** `✘ 4 of 12` counts the runs that missed the goal, among those that tested it. `–`: the variant has no such goal. */
export function scoreText(score: Score | undefined): string {
  if (score === undefined) return '–';
  const { outcome, runs } = score;
  const tested = runs.length - countOf(score, 'notTested');
  if (outcome === 'notTested') return `${MARKS.notTested} not tested`;
  if (outcome === 'failed')
    return `${MARKS.failed} ${grouped(countOf(score, 'failed'))} of ${grouped(tested)}`;
  return tested === runs.length ? MARKS.held : `${MARKS.held} tested in ${grouped(tested)}`;
}

export function valueText(measure: Measure, value: number): string {
  if (value === Infinity) return 'no end';
  const { unit } = MEASURES[measure];
  if (unit === 'count') return grouped(value);
  return value === 0 ? '0 s' : unit === 'wait' ? duration(value) : latencyText(value);
}

export const valuesIn = ({ rows }: Cell, measure: Measure): readonly number[] =>
  rows.flatMap(({ values, lacksFault }) => (lacksFault ? [] : (values[measure] ?? [])));

/** Whether most runs were cut short, so that the median of this measure is only a lower bound. */
const isLowerBound = ({ rows }: Cell, measure: Measure): boolean =>
  MEASURES[measure].unit === 'wait' &&
  2 * rows.filter(({ isCutShort, values }) => isCutShort && values[measure] !== Infinity).length >
    rows.length;

/** The median, and in brackets the worst value. */
function spreadText(cell: Cell, measure: Measure): string {
  const values = valuesIn(cell, measure);
  if (values.length === 0) return 'unknown';
  const { median, worst } = spreadOf(values);
  const usual = valueText(measure, median);
  const most = valueText(measure, worst);
  return `${isLowerBound(cell, measure) ? '≥ ' : ''}${usual === most ? usual : `${usual} (${most})`}`;
}

/** Whether the cell has a clearly lower latency than another one, which dropped fewer requests. */
function looksTooFast(cell: Cell, measure: Measure, cells: readonly Cell[]): boolean {
  const medianOf = (one: Cell): number => {
    const values = valuesIn(one, measure);
    return values.length === 0 ? Number.NaN : spreadOf(values).median;
  };
  return cells.some(
    (other) => isFlattered(cell, other, measure) && medianOf(cell) < (1 - LEAST_SHARE) * medianOf(other),
  );
}

export const figureTexts = (cell: Cell, { cells, measures }: ScenarioTable): readonly string[] =>
  measures.map((measure) => spreadText(cell, measure) + (looksTooFast(cell, measure, cells) ? ' *' : ''));

function legendOf(cells: readonly Cell[], measures: readonly Measure[]): readonly string[] {
  const some = (has: (cell: Cell, measure: Measure) => boolean, among = measures): boolean =>
    cells.some((cell) => among.some((measure) => has(cell, measure)));
  const notes: readonly (readonly [boolean, string])[] = [
    [
      some((cell, measure) => looksTooFast(cell, measure, cells)),
      '* No advantage: this variant dropped more requests, and a latency counts only answered writes.',
    ],
    [some(isLowerBound, MEASURE_NAMES), '≥ The scenario ended during the wait; raise its `duration`.'],
    [
      cells.some(({ rows }) => rows.some(({ lacksFault }) => lacksFault)),
      "Runs in which a fault didn't fire are left out of the figures.",
    ],
  ];
  return notes.filter(([applies]) => applies).map(([, text]) => text);
}

export const failedText = ({ rows, haveRunsFailed, outcome }: Cell): string => {
  const failed = rows.filter((row) => row.hasFailed).length;
  if (failed > 0 || !haveRunsFailed) return `${grouped(failed)} of ${grouped(rows.length)}`;
  return outcome === 'failed' ? 'all, with --strict' : 'not tested';
};
