/** The overview of a comparison of variants. */
import type { Cell } from '../../../scenarios/compare/cell.ts';
import { limitOf, type Measure, MEASURES, spreadOf } from '../../../scenarios/compare/measures.ts';
import type { Outcome } from '../../../sim/model/trace/outcome.ts';
import type { Group, Overview, Strips, Tone } from '../../page/overview/overview.ts';
import type { RunRequest } from '../../page/run-request.ts';
import { answerOf, headlineOf, toneOf } from '../../text/commands/comparison-answer.ts';
import {
  failedText,
  figureTexts,
  MARKS,
  type ScenarioTable,
  scoreText,
  tablesOf,
  valuesIn,
  valueText,
} from '../../text/commands/comparison-tables.ts';
import {
  type ComparisonReport,
  failureText,
  methodText,
  repeatOfWorst,
  worstOf,
} from '../../text/commands/comparison-text.ts';
import { releaseOfPlan } from '../../text/history/versions-text.ts';
import { runRequest } from '../page-request.ts';
import { asPrinted, factsWith } from './parts.ts';
import { axisOf } from './plots.ts';

/** A plot has a point for so many seeds of each variant, and one for the worst value. More would hide each other. */
const MAX_POINTS = 128;

type RunOf = (cell: Cell, seed: string) => RunRequest;

export function comparisonOverview(report: ComparisonReport): Overview<RunRequest> {
  const { command, cells, notes = [], warnings = [] } = report;
  const runOf = requestsOf(cells);
  const tables = tablesOf(report);
  return {
    command,
    headline: asPrinted(headlineOf(report)),
    tone: toneOf(report),
    answer: answerOf(report).map(asPrinted),
    counts: [],
    groups: [
      ...tables.flatMap((table) => gridOf(table, runOf)),
      ...tables.map((table) => figuresOf(table, runOf)),
    ],
    facts: factsWith({
      Warnings: warnings,
      Release: [...new Set(cells.map(({ subject }) => releaseOfPlan(subject.plan)))],
      Method: [methodText(report)],
      Notes: notes,
    }),
    plots: [],
    lists: [],
  };
}

/** What isn't tested fails the command too. */
const TONES: Readonly<Record<Outcome, Tone>> = { held: 'good', failed: 'bad', notTested: 'bad' };

const rowOf = (cell: Cell, runOf: RunOf) => ({
  tone: TONES[cell.outcome],
  mark: MARKS[cell.outcome],
  name: asPrinted(cell.variant),
  next: [],
  run: runOf(cell, worstOf(cell).seed),
});

/** Variants against expectations. */
function gridOf({ scenario, cells, columns }: ScenarioTable, runOf: RunOf): readonly Group<RunRequest>[] {
  if (columns.length === 0) return [];
  const rows = cells.map((cell) => {
    const scores = columns.map((column) => column.scores.get(cell));
    return {
      ...rowOf(cell, runOf),
      text: cell.haveRunsFailed ? asPrinted(failureText(cell)) : undefined,
      cells: [...scores.map(scoreText), failedText(cell)],
      cellTones: scores.map((score) => (score === undefined ? 'plain' : TONES[score.outcome])),
    };
  });
  return [
    {
      title: asPrinted(`Expectations of ${scenario}`),
      note: 'The best variant comes first. A cell counts the runs that missed the expectation.',
      columns: ['Variant', ...columns.map(({ title }) => asPrinted(title)), 'runs failed'],
      rows,
    },
  ];
}

function figuresOf(table: ScenarioTable, runOf: RunOf): Group<RunRequest> {
  const { scenario, cells, measures, notes } = table;
  return {
    title: asPrinted(scenario),
    note: [...notes, 'A name opens its worst run, and a point its own.'].join(' '),
    columns: ['Variant', ...measures.map((measure) => MEASURES[measure].title)],
    rows: cells.map((cell) => ({
      ...rowOf(cell, runOf),
      // The worst value gets a line of its own, so that a narrow column doesn't break it before its unit.
      cells: figureTexts(cell, table).map((text) => text.replace(' (', '\n(')),
      repeat: repeatOfWorst(cell),
    })),
    strips: measures.map((measure) => stripsOf(cells, measure, runOf)),
  };
}

/** All points of one run share one request, and all requests of a variant one text. Java code needs a recording. */
function requestsOf(cells: readonly Cell[]): RunOf {
  const requests = new Map(cells.map((cell) => [cell, new Map<string, RunRequest>()]));
  return (cell, seed) => {
    const own = requests.get(cell) ?? new Map<string, RunRequest>();
    const [first] = cell.subject.plan.java === undefined ? own.values() : [];
    const request = own.get(seed) ?? { ...(first ?? namedRequest(cell, seed)), seed };
    own.set(seed, request);
    return request;
  };
}

/** The opened run has its variant in its name. A request without a text is a built-in scenario, which keeps its own. */
function namedRequest(
  { scenario, variant, isStrict, subject: { name, plan } }: Cell,
  seed: string,
): RunRequest {
  const request = { ...runRequest({ scenario: name, plan, seed }), ...(isStrict && { isStrict }) };
  return request.text === undefined ? request : { ...request, scenario: `${scenario}, ${variant}` };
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
          if (value === undefined || row.lacksFault || (at >= MAX_POINTS && row !== worstRow)) return [];
          const text = `seed ${seed}: ${valueText(measure, value)}`;
          return [{ place: placeOf(value), text, hasFailed, run: runOf(cell, seed) }];
        }),
      };
    }),
  };
}
