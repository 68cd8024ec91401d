/** The headline of a comparison, and the sentences below it. The terminal, the page and GitHub all show these. */
import { uniqBy } from 'es-toolkit/array';
import { minBy, sortBy, uniq } from 'es-toolkit/array';
import {
  untestedText,
  standInText,
  type UnknownVersion,
} from '../../../protocol/release/unknown-releases.ts';
import type { Cell } from '../../../scenarios/compare/cell.ts';
import type { Comparison } from '../../../scenarios/compare/compare.ts';
import { countOf, missedShare, type Score } from '../../../scenarios/compare/goals.ts';
import { MEASURE_NAMES, MEASURES } from '../../../scenarios/compare/measures.ts';
import { counted, cutList, duration, grouped, sum } from '../../../sim/kernel/numbers.ts';
import { type Finding, KINDS } from '../findings/finding.ts';
import { interruptedAfter } from '../run/runs-result.ts';
import { type Column, MARKS, type ScenarioTable, tablesOf } from './comparison-tables.ts';
import { objectionFinding } from './objection-finding.ts';

/** The most variants that a sentence names, and the most sentences of one kind. */
export const FEW = 4;

const variantsOf = (cells: readonly Cell[]): readonly string[] => uniq(cells.map(({ variant }) => variant));

const failingIn = ({ cells }: Comparison): number =>
  variantsOf(cells.filter(({ outcome }) => outcome === 'failed')).length;

/** The number of variants that don't fail, but have left something untested in the runs so far. */
const untestedIn = (comparison: Comparison): number =>
  variantsOf(comparison.cells.filter(({ scores }) => scores.some(({ outcome }) => outcome !== 'held')))
    .length - failingIn(comparison);

export function toneOf(comparison: Comparison): 'good' | 'bad' | 'warning' {
  if (failingIn(comparison) + untestedIn(comparison) > 0) return 'bad';
  return comparison.end === 'passed' ? 'good' : 'warning';
}

export function interruptionOf({ cells, seeds }: Comparison): string {
  const runs = sum(cells, ({ rows }) => rows.length);
  if (runs === 0) return 'Interrupted before all variants had finished a seed, so nothing is proven.';
  return interruptedAfter(runs, cells.length * seeds.count);
}

export function headlineOf(comparison: Comparison): string {
  const { end, ranks } = comparison;
  if (end === 'passed')
    return `${MARKS.held} ${ranks.size === 2 ? 'Both' : `All ${ranks.size}`} variants pass. ${choiceOf(comparison)}`;
  const failing = failingIn(comparison);
  const untested = untestedIn(comparison);
  if (failing + untested === 0) return `${KINDS.notTested.mark} ${interruptionOf(comparison)}`;
  const fail = `${failing} of ${ranks.size} variants ${failing === 1 ? 'fails' : 'fail'}`;
  const open = `${untested === 1 ? "isn't" : "aren't"} fully tested`;
  const unknown = unknownIn(comparison);
  const verdict =
    failing === 0
      ? `${MARKS.notTested} ${untested} of ${ranks.size} variants ${open}`
      : `${MARKS.failed} ${fail}${untested === 0 ? '' : `, and ${untested} ${open}`}`;
  // A variant with an unknown release might be the best or the worst, so none is recommended.
  if (unknown.length > 0) return `${verdict}. ${untestedText(unknown)}`;
  return end === 'interrupted'
    ? `${verdict} so far. ${interruptionOf(comparison)}`
    : `${verdict}. ${choiceOf(comparison)}`;
}

const unknownIn = ({ cells }: Comparison): readonly UnknownVersion[] =>
  uniqBy(
    cells.flatMap(({ unknownVersions }) => unknownVersions),
    ({ version }) => version,
  );

function choiceOf({ passing, contenders }: Comparison): string {
  if (passing.length === 1) return `Only ${passing.join()} passes.`;
  if (contenders.length > 1) return 'None is best.';
  return `${passing.length === 0 ? 'Least bad' : 'Best'}: ${contenders.join()}.`;
}

/** First the user's expectations, then what else speaks for each contender, and last what limits the comparison. */
export function answerOf(comparison: Comparison): readonly string[] {
  const unknown = unknownIn(comparison);
  if (unknown.length > 0) return [standInText(unknown)];
  const { cells, contenders, ranks, alike, isClear, end } = comparison;
  const tables = tablesOf(comparison);
  const hasRunAll = cells.every(({ rows }) => rows.length > 0);
  const seeds = counted(Math.min(...cells.map(({ rows }) => rows.length)), 'seed');
  const isShortList =
    contenders.length > 1 && contenders.length < ranks.size && alike[0]?.length !== contenders.length;
  const choice = [
    ...(isShortList ? [`Choose among ${cutList(contenders, 2 * FEW)}.`] : []),
    ...(end === 'interrupted' && contenders.length === 1 ? [`Ahead so far: ${contenders.join()}.`] : []),
    ...contenders.slice(0, FEW).flatMap((variant) => strengthsOf(variant, comparison, tables.length > 1)),
    ...alike.map((group) =>
      isClear
        ? `${seeds} can't tell these apart: ${cutList(group, FEW)}.`
        : `With only ${seeds}, the differences between ${cutList(group, FEW)} may be chance.`,
    ),
  ];
  return [
    ...objectionFindings(comparison).map(({ what }) => what),
    ...goalsText(tables, end === 'interrupted'),
    ...(hasRunAll ? choice : []),
    ...caveatsOf(tables, contenders),
  ];
}

/** One finding for each group of variants whose configurations have the same objections. */
export const objectionFindings = ({ cells }: Comparison): readonly Finding[] =>
  [...Map.groupBy(cells, ({ subject }) => JSON.stringify(subject.objection)).values()].flatMap((same) => {
    const objection = same[0]?.subject.objection;
    return objection
      ? objectionFinding(`The configuration of ${cutList(variantsOf(same), FEW)}`, objection)
      : [];
  });

/** The goals that some variant misses. Those that another one meets come first, because they decide the choice. */
function goalsText(tables: readonly ScenarioTable[], isSoFar: boolean): readonly string[] {
  const all = tables.flatMap(({ scenario, columns }) =>
    columns.map((column) => ({ ...column, where: tables.length > 1 ? ` in ${scenario}` : '' })),
  );
  const missed = all.filter((column) => meeting(column).length < column.scores.size);
  if (missed.length === 0 && all.length > 0) {
    const goals =
      all.length === 1 ? `\`${all[0]?.title}\`${all[0]?.where}` : `all ${all.length} expectations`;
    return [isSoFar ? 'So far, no variant has missed an expectation.' : `Every variant meets ${goals}.`];
  }
  return missed
    .toSorted((a, b) => Number(meeting(a).length === 0) - Number(meeting(b).length === 0))
    .slice(0, FEW)
    .map(goalText);
}

const meeting = ({ scores }: Column): readonly Cell[] =>
  [...scores].filter(([, { outcome }]) => outcome === 'held').map(([cell]) => cell);

function goalText(column: Column & { readonly where: string }): string {
  const { scores } = column;
  const title = `\`${column.title}\`${column.where}`;
  const met = variantsOf(meeting(column));
  const unfired = variantsOf(
    [...scores]
      .filter(([, { goal, outcome }]) => goal.id === 'faults' && outcome !== 'held')
      .map(([cell]) => cell),
  );
  if (unfired.length > 0) return `With ${cutList(unfired, FEW)}, a fault never fired${column.where}.`;
  if (met.length > 0) return `Only ${cutList(met, FEW)} ${met.length === 1 ? 'meets' : 'meet'} ${title}.`;
  const all = [...scores];
  if (all.every(([, { outcome }]) => outcome === 'notTested')) return `No variant has fully tested ${title}.`;
  const least = minBy(all, ([, score]) => missedShare(score));
  const isAlone = (score: Score): boolean =>
    all.filter(([, other]) => missedShare(other) === missedShare(score)).length === 1;
  if (least === undefined || !isAlone(least[1])) return `No variant meets ${title}.`;
  const runs = `${grouped(countOf(least[1], 'failed'))} of ${counted(least[1].runs.length - countOf(least[1], 'notTested'), 'run')}`;
  return `No variant meets ${title}. ${least[0].variant} misses it least often, in ${runs}.`;
}

/** The measures in which a contender has beaten another one, or if it's alone, another candidate. */
function strengthsOf(
  variant: string,
  { shown, contenders, candidates }: Comparison,
  isOfSeveral: boolean,
): string[] {
  const rivals = contenders.length > 1 ? contenders : candidates;
  const byHarm = sortBy(shown, [({ measure }) => MEASURE_NAMES.findIndex((name) => name === measure)]);
  const titles = byHarm.flatMap(({ better, worse, measure }) =>
    measure !== undefined && better.variant === variant && rivals.includes(worse.variant)
      ? `"${MEASURES[measure].title}"${isOfSeveral ? ` (${better.scenario})` : ''}`
      : [],
  );
  return titles.length === 0 ? [] : [`${variant} does better in ${cutList(uniq(titles), 3)}.`];
}

/** Why a contender may look better than it is. */
function caveatsOf(tables: readonly ScenarioTable[], contenders: readonly string[]): readonly string[] {
  const texts = tables.flatMap(({ scenario, cells }) => {
    const longestMs = Math.max(...cells.map(({ durationMs }) => durationMs));
    const where = tables.length > 1 ? ` in ${scenario}` : '';
    return cells
      .filter(({ variant, durationMs }) => contenders.includes(variant) && durationMs < longestMs)
      .map(
        ({ variant, durationMs }) =>
          `${variant} stops after ${duration(durationMs)}${where}, and another variant after ${duration(longestMs)}, so it has less time to fail.`,
      );
  });
  return texts.slice(0, FEW);
}
