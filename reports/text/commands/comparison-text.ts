/** The words of a comparison of variants, for the terminal and for the page. */
import type { Cell, Comparison } from '../../../scenarios/compare/compare.ts';
import { type Measure, MEASURE_NAMES, MEASURES, spreadOf } from '../../../scenarios/compare/measures.ts';
import { type Difference, LEAST_SHARE } from '../../../scenarios/compare/ranking.ts';
import { counted, cutList, duration, grouped, latencyText } from '../../../sim/kernel/numbers.ts';
import { KINDS, titleOf } from '../findings/finding.ts';
import { joinLines, paragraphs, wrap } from '../layout/display-width.ts';
import { painted, type PaintedRow, plain, PROSE_WIDTH, type TableStyle } from '../layout/table.ts';
import type { Repeat } from '../run/reproduce.ts';
import { findingsOfRecord } from '../run/run-record.ts';
import { repeatOfRun } from '../run/run-token.ts';

/** The most variants that a sentence names, and the most sentences of one kind. */
const FEW = 4;

export function valueText(measure: Measure, value: number): string {
  if (value === Infinity) return 'no end';
  const { unit } = MEASURES[measure];
  if (unit === 'count') return grouped(value);
  return value === 0 ? '0 s' : unit === 'wait' ? duration(value) : latencyText(value);
}

export const valuesIn = ({ rows }: Cell, measure: Measure): readonly number[] =>
  rows.flatMap(({ values }) => values[measure] ?? []);

/** The median, and in brackets the worst value. */
export function spreadText(cell: Cell, measure: Measure): string {
  const values = valuesIn(cell, measure);
  if (values.length === 0) return 'unknown';
  const { median, worst } = spreadOf(values);
  const usual = valueText(measure, median);
  const most = valueText(measure, worst);
  return usual === most ? usual : `${usual} (${most})`;
}

export interface ScenarioTable {
  readonly scenario: string;
  readonly cells: readonly Cell[];
  /** The measures in which the rows differ, and a sentence with the other ones. */
  readonly measures: readonly Measure[];
  readonly common: string;
}

export const tablesOf = ({ cells: all }: Comparison): readonly ScenarioTable[] =>
  [...Map.groupBy(all, ({ scenario }) => scenario)].map(([scenario, cells]) => {
    const textsOf = (measure: Measure): readonly string[] => [
      ...new Set(cells.map((cell) => spreadText(cell, measure))),
    ];
    const measures = MEASURE_NAMES.filter((measure) => textsOf(measure).length > 1);
    const same = MEASURE_NAMES.filter((measure) => !measures.includes(measure))
      .filter((measure) => cells.some((cell) => valuesIn(cell, measure).length > 0))
      .map((measure) => `${MEASURES[measure].title} ${textsOf(measure).join()}`);
    return {
      scenario,
      cells,
      measures,
      common: same.length === 0 ? '' : `The same for all: ${same.join(', ')}.`,
    };
  });

export function headlineOf({ cells, passing, contenders }: Comparison): string {
  const count = new Set(cells.map(({ variant }) => variant)).size;
  const failing = count - passing.length;
  const verdict =
    failing === 0
      ? `${KINDS.held.mark} All ${count} variants pass.`
      : `${KINDS.failed.mark} ${failing} of ${count} variants ${failing === 1 ? 'fails' : 'fail'}.`;
  if (passing.length === 1) return `${verdict} Only ${passing.join()} passes.`;
  if (contenders.length > 1) return `${verdict} None is best.`;
  return `${verdict} ${passing.length === 0 ? 'Least bad' : 'Best'}: ${contenders.join()}.`;
}

/** The sentences below the headline: where each candidate loses most to a contender, and what the seeds leave open. */
export function answerOf({
  cells,
  candidates,
  contenders,
  shown,
  alike,
  seeds,
}: Comparison): readonly string[] {
  const isOfSeveral = cells.some(({ scenario }) => scenario !== cells[0]?.scenario);
  const lossOf = (variant: string): Difference<Cell> | undefined =>
    shown.find(({ better, worse }) => worse.variant === variant && contenders.includes(better.variant));
  const lossText = ({ better, worse, measure }: Difference<Cell>): string =>
    `${better.variant} beats ${worse.variant} in "${MEASURES[measure].title}"${isOfSeveral ? ` of ${better.scenario}` : ''}: ${spreadText(better, measure)} against ${spreadText(worse, measure)}.`;
  const isShortList =
    contenders.length > 1 && contenders.length < new Set(cells.map(({ variant }) => variant)).size;
  return [
    ...(isShortList ? [`Choose among ${cutList(contenders, 2 * FEW)}.`] : []),
    ...[...new Set([...contenders, ...candidates])]
      .flatMap((variant) => lossOf(variant) ?? [])
      .slice(0, FEW)
      .map(lossText),
    ...alike.map(
      (group) => `${counted(seeds.count, 'seed')} cannot tell these apart: ${cutList(group, FEW)}.`,
    ),
  ];
}

export const failedText = ({ rows, hasFailed }: Cell): string => {
  const failed = rows.filter((row) => row.hasFailed).length;
  return failed === 0 && hasFailed ? 'not shown' : `${grouped(failed)} of ${grouped(rows.length)}`;
};

export const failureText = ({ subject: { plan }, worst }: Cell): string =>
  titleOf(findingsOfRecord({ plan, result: worst }, worst.notShown !== true)[0]);

export const repeatOfWorst = ({ subject: { plan, inputs }, worst }: Cell): Repeat =>
  repeatOfRun({ plan, result: worst, inputs });

export const methodText = ({ seeds, isClear }: Comparison): string =>
  `Medians of the seeds ${seeds.text}, with the worst run in brackets. A difference counts from ${100 * LEAST_SHARE} % on, if a paired test shows it.${isClear ? '' : ' More seeds (--seeds) may show further ones.'}`;

/** Unless `isVerbose`, a long table gets the commands only for the first runs that have failed. */
export function comparisonText(comparison: Comparison, style: TableStyle, isVerbose: boolean): string {
  const { bad, good, strong, faint } = style.palette;
  const prose = (...texts: readonly string[]): string[] =>
    texts.flatMap((text) => wrap(text, Math.min(style.columns ?? Infinity, PROSE_WIDTH)));
  const { cells } = comparison;
  const failed = cells.filter(({ hasFailed }) => hasFailed);
  const paint = failed.length > 0 ? bad : good;
  const repeated = isVerbose || cells.length <= FEW ? cells : failed.slice(0, FEW);
  const blocks = [
    [...prose(headlineOf(comparison)).map((line) => strong(paint(line))), ...prose(...answerOf(comparison))],
    ...tablesOf(comparison).map((table) => [
      ...tableOf(table, style),
      ...prose(table.common).filter(Boolean).map(faint),
    ]),
    repeated.flatMap((cell) => [
      ...prose(
        `Worst run of ${cell.scenario}, ${cell.variant}${cell.hasFailed ? `: ${failureText(cell)}` : ':'}`,
      ),
      `  ${repeatOfWorst(cell).command}`,
    ]),
    prose(
      methodText(comparison) +
        (repeated === cells ? '' : ' --verbose prints the command for each worst run.'),
    ).map(faint),
  ];
  return joinLines(paragraphs(blocks));
}

function tableOf({ scenario, cells, measures }: ScenarioTable, style: TableStyle): readonly string[] {
  const { bad, strong } = style.palette;
  const hasFailures = cells.some(({ hasFailed }) => hasFailed);
  const head = [
    scenario,
    ...measures.map((measure) => MEASURES[measure].title),
    ...(hasFailures ? ['runs failed'] : []),
  ];
  const rows = cells.map((cell): PaintedRow => [
    cell.hasFailed ? bad : plain,
    [
      `${KINDS[cell.hasFailed ? 'failed' : 'held'].mark} ${cell.variant}`,
      ...measures.map((measure) => spreadText(cell, measure)),
      ...(hasFailures ? [failedText(cell)] : []),
    ],
  ]);
  return painted([[strong, head], ...rows], style);
}
