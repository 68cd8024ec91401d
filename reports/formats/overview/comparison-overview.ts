/** The overview of a comparison of variants. */
import type { Cell, Comparison } from '../../../scenarios/compare/compare.ts';
import { limitOf, type Measure, MEASURES, spreadOf } from '../../../scenarios/compare/measures.ts';
import type { Overview, Strips } from '../../page/overview/overview.ts';
import type { RunRequest } from '../../page/run-request.ts';
import {
  answerOf,
  failedText,
  failureText,
  headlineOf,
  methodText,
  repeatOfWorst,
  spreadText,
  tablesOf,
  valuesIn,
  valueText,
} from '../../text/commands/comparison-text.ts';
import { releaseOfPlan } from '../../text/history/versions-text.ts';
import { runRequest } from '../page-request.ts';
import { asPrinted, factsWith } from './parts.ts';
import { axisOf } from './plots.ts';

/** A plot has a point for so many seeds of each variant, and one for the worst value. More would hide each other. */
const MAX_POINTS = 128;

type RunOf = (cell: Cell, seed: string) => RunRequest;

export function comparisonOverview(comparison: Comparison, command: string): Overview<RunRequest> {
  const { cells } = comparison;
  const runOf = requestsOf(cells);
  const groups = tablesOf(comparison).map(({ scenario, cells: rows, measures, common }) => ({
    title: asPrinted(scenario),
    note: `${common} A name opens its worst run, and a point its own.`.trim(),
    columns: ['Variant', ...measures.map((measure) => MEASURES[measure].title), 'runs failed'],
    rows: rows.map((cell) => ({
      tone: cell.hasFailed ? ('bad' as const) : ('good' as const),
      name: asPrinted(cell.variant),
      text: cell.hasFailed ? asPrinted(failureText(cell)) : undefined,
      cells: [...measures.map((measure) => spreadText(cell, measure)), failedText(cell)],
      next: [],
      run: runOf(cell, cell.worst.seed),
      repeat: repeatOfWorst(cell),
    })),
    strips: measures.map((measure) => stripsOf(rows, measure, runOf)),
  }));
  return {
    command,
    headline: asPrinted(headlineOf(comparison)),
    tone: cells.some(({ hasFailed }) => hasFailed) ? 'bad' : 'good',
    answer: answerOf(comparison).map(asPrinted),
    counts: [],
    groups,
    facts: factsWith({
      Release: [...new Set(cells.map(({ subject }) => releaseOfPlan(subject.plan)))],
      Method: [methodText(comparison)],
    }),
    plots: [],
    lists: [],
  };
}

/** All points of one run share one request, and all requests of a variant one text. Java code needs a recording. */
function requestsOf(cells: readonly Cell[]): RunOf {
  const requests = new Map(cells.map((cell) => [cell, new Map<string, RunRequest>()]));
  return (cell, seed) => {
    const { name, plan } = cell.subject;
    const own = requests.get(cell) ?? new Map<string, RunRequest>();
    const [first] = plan.java === undefined ? own.values() : [];
    const request = own.get(seed) ?? { ...(first ?? runRequest({ scenario: name, plan, seed })), seed };
    own.set(seed, request);
    return request;
  };
}

function stripsOf(cells: readonly Cell[], measure: Measure, runOf: RunOf): Strips<RunRequest> {
  const limits = cells.map(({ subject }) => limitOf(subject.plan, measure));
  const ended = cells.flatMap((cell) => valuesIn(cell, measure)).filter((value) => value < Infinity);
  const { most, labels } = axisOf(
    spreadOf([...ended, ...limits.map((limit) => limit ?? 0)]).worst,
    MEASURES[measure].unit === 'count',
  );
  const placeOf = (value: number): number | null => (value === Infinity ? null : value / most);
  return {
    title: MEASURES[measure].title,
    axis: labels,
    strips: cells.map((cell, index) => {
      const { median, worst } = spreadOf(valuesIn(cell, measure));
      const worstRow = cell.rows.find(({ values }) => values[measure] === worst);
      const limit = limits[index];
      return {
        name: asPrinted(cell.variant),
        median: placeOf(median),
        limit: limit === undefined ? undefined : { place: limit / most, text: valueText(measure, limit) },
        points: cell.rows.flatMap((row, at) => {
          const {
            seed,
            hasFailed,
            values: { [measure]: value },
          } = row;
          if (value === undefined || (at >= MAX_POINTS && row !== worstRow)) return [];
          const text = `seed ${seed}: ${valueText(measure, value)}`;
          return [{ place: placeOf(value), text, hasFailed, run: runOf(cell, seed) }];
        }),
      };
    }),
  };
}
