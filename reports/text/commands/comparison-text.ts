/** The report of a comparison of variants in the terminal, and the words about its worst runs that the page shares. */
import type { Cell } from '../../../scenarios/compare/cell.ts';
import type { Comparison } from '../../../scenarios/compare/compare.ts';
import { LEAST_SHARE } from '../../../scenarios/compare/differences.ts';
import { MEASURES } from '../../../scenarios/compare/measures.ts';
import { defined } from '../../../protocol/assert.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { type Finding, titleOf } from '../findings/finding.ts';
import { findingLines } from '../findings/findings-text.ts';
import { causeText } from '../history/broken-by-text.ts';
import { joinLines, paragraphs, wrap } from '../layout/display-width.ts';
import { painted, type PaintedRow, plain, PROSE_WIDTH, type TableStyle } from '../layout/table.ts';
import type { Repeat } from '../run/reproduce.ts';
import { findingsOfRecord } from '../run/run-record.ts';
import { repeatOfRun } from '../run/run-token.ts';
import { answerOf, FEW, headlineOf, toneOf } from './comparison-answer.ts';
import {
  failedText,
  figureTexts,
  MARKS,
  type ScenarioTable,
  scoreText,
  tablesOf,
} from './comparison-tables.ts';

/** A comparison, and what the command knows about its inputs. */
export interface ComparisonReport extends Comparison {
  readonly command: 'zabsim run' | 'zabsim downtime';
  /** What the runs assume. */
  readonly notes?: readonly string[] | undefined;
  /** The warnings about the configuration. The terminal has printed them before the runs. */
  readonly warnings?: readonly string[] | undefined;
}

export const worstOf = ({ worst }: Cell): RunResult => defined(worst, 'a run');

export function worstFinding(cell: Cell): Finding {
  const result = worstOf(cell);
  const isAlone = result.notShown === true || result.failsStrict === true;
  return findingsOfRecord({ plan: cell.subject.plan, result }, !isAlone)[0];
}

/** Why the worst run has failed, and the known defect if one is to blame. */
export function failureText(cell: Cell): string {
  const { promises, release } = worstOf(cell);
  const blamed = promises.find(({ brokenBy }) => brokenBy !== undefined && brokenBy.defects.length > 0);
  const cause = blamed?.brokenBy ? ` ${causeText([blamed.name], blamed.brokenBy, release)}.` : '';
  return titleOf(worstFinding(cell)) + cause;
}

export const repeatOfWorst = (cell: Cell): Repeat =>
  repeatOfRun({ plan: cell.subject.plan, result: worstOf(cell), inputs: cell.subject.inputs });

export function methodText({ seeds, isClear, end }: Comparison): string {
  const which = end === 'interrupted' ? 'that ran' : seeds.text;
  const more = isClear ? '' : ' More seeds (--seeds) may show more differences.';
  return `Medians of the seeds ${which}, with the worst run in brackets. Expectations rank first. A figure breaks a tie if a paired test shows a difference of at least ${100 * LEAST_SHARE} %.${more}`;
}

/** Unless `isVerbose`, a long table gets the commands only for the first runs that have failed. */
export function comparisonText(report: ComparisonReport, style: TableStyle, isVerbose: boolean): string {
  const { strong, faint } = style.palette;
  const prose = proseIn(style);
  const tables = tablesOf(report);
  const cells = tables.flatMap((table) => table.cells);
  const repeated =
    isVerbose || cells.length <= FEW
      ? cells
      : cells.filter(({ haveRunsFailed }) => haveRunsFailed).slice(0, FEW);
  const where = report.command === 'zabsim run' ? '--verbose prints' : '--json has';
  const method = methodText(report) + (repeated === cells ? '' : ` ${where} the command for each worst run.`);
  const blocks = [
    [
      ...prose(headlineOf(report)).map((line) => strong(style.palette[toneOf(report)](line))),
      ...prose(...answerOf(report)),
    ],
    ...tables.flatMap((table) => [gridLines(table, style), figureLines(table, style)]),
    repeated.flatMap((cell) => worstLines(cell, style, isVerbose)),
    tables.length === 0 ? [] : prose(method, ...(report.notes ?? [])).map(faint),
  ];
  return joinLines(paragraphs(blocks));
}

const proseIn =
  ({ columns = Infinity }: TableStyle) =>
  (...texts: readonly string[]): string[] =>
    texts.flatMap((text) => wrap(text, Math.min(columns, PROSE_WIDTH)));

function worstLines(cell: Cell, style: TableStyle, isVerbose: boolean): readonly string[] {
  const title = `Worst run of ${cell.scenario}, ${cell.variant}:`;
  const command = `  ${repeatOfWorst(cell).command}`;
  if (!cell.haveRunsFailed) return [...proseIn(style)(title), command];
  if (!isVerbose) return [...proseIn(style)(`${title} ${failureText(cell)}`), command];
  const details = findingLines(worstFinding(cell), { ...style, columns: style.columns ?? PROSE_WIDTH });
  return [...proseIn(style)(title), ...details, command];
}

const rowOf = ({ outcome, variant }: Cell, texts: readonly string[], { palette }: TableStyle): PaintedRow => [
  outcome === 'held' ? plain : palette.bad,
  [`${MARKS[outcome]} ${variant}`, ...texts],
];

/** Variants against expectations. An expectation is a whole sentence, so the columns have numbers and a key. */
function gridLines({ scenario, cells, columns }: ScenarioTable, style: TableStyle): readonly string[] {
  if (columns.length === 0) return [];
  const head = [scenario, ...columns.map((_, index) => `[${index + 1}]`), 'runs failed'];
  const rows = cells.map((cell) =>
    rowOf(cell, [...columns.map(({ scores }) => scoreText(scores.get(cell))), failedText(cell)], style),
  );
  return [
    ...painted([[style.palette.strong, head], ...rows], style),
    ...proseIn(style)(...columns.map(({ title }, index) => `[${index + 1}] ${title}`)),
  ];
}

/** Without a difference there's no table, and the scenario's name goes in front of the common figures. */
function figureLines(table: ScenarioTable, style: TableStyle): readonly string[] {
  const { scenario, cells, columns, measures, notes } = table;
  const { strong, faint } = style.palette;
  const head = [scenario, ...measures.map((measure) => MEASURES[measure].title)];
  const rows = cells.map((cell) => rowOf(cell, figureTexts(cell, table), style));
  const title = columns.length === 0 ? proseIn(style)(scenario).map(strong) : [];
  return [
    ...(measures.length === 0 ? title : painted([[strong, head], ...rows], style)),
    ...proseIn(style)(...notes).map(faint),
  ];
}
