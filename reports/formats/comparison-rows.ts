/** A comparison as JSON and as CSV, with one row for each run. */
import { stringify } from 'csv-stringify/sync';
import { uniq } from 'es-toolkit/array';
import type { Cell } from '../../scenarios/compare/cell.ts';
import type { Comparison } from '../../scenarios/compare/compare.ts';
import { MEASURE_NAMES } from '../../scenarios/compare/measures.ts';
import { repeatOfWorst } from '../text/commands/comparison-text.ts';

const choicesOf = ({ subject }: Cell): Readonly<Record<string, string>> =>
  Object.fromEntries(subject.choices.map((choice) => choice.split(/=(.*)/s, 2) as [string, string]));

/** A wait that did not end is `no end`, because neither format has Infinity. What a run does not tell is null. */
const rowsOf = ({ cells, ranks, end }: Comparison) =>
  cells.flatMap((cell) => {
    const { scenario, scores, untested, worst } = cell;
    const { objection } = cell.subject;
    return cell.rows.map((row, index) => ({
      scenario,
      variant: choicesOf(cell),
      seed: row.seed,
      passed: cell.hasPassed(row),
      ...Object.fromEntries(MEASURE_NAMES.map((name) => [name, written(row.values[name])])),
      replay: row.seed === worst?.seed ? repeatOfWorst(cell).command : null,
      rank: ranks.get(cell.variant),
      missed: [
        ...scores.filter(({ runs }) => runs[index] === 'failed').map(({ goal }) => goal.title),
        ...(objection?.outcome === 'failed' ? objection.names : []),
      ],
      notTested: untested,
      faultsFired: !row.lacksFault,
      cutShort: row.isCutShort,
      interrupted: end === 'interrupted',
      expectations: scores
        .filter(({ goal }) => goal.texts.size > 0)
        .map(({ goal, runs }) => ({ text: goal.title, outcome: runs[index] })),
    }));
  });

const written = (value: number | undefined): number | string | null =>
  value === Infinity ? 'no end' : value === undefined ? null : Math.round(value * 1000) / 1000;

export const comparisonJson = (comparison: Comparison): string =>
  rowsOf(comparison)
    .map((row) => `${JSON.stringify(row)}\n`)
    .join('');

const LAST_COLUMNS = ['replay', 'rank', 'missed', 'notTested', 'faultsFired', 'cutShort', 'interrupted'];

/** Each key that varies has a column. `escape_formulas` keeps a name such as `=1+1` text in a spreadsheet. */
export function comparisonCsv(comparison: Comparison): string {
  const keys = uniq(comparison.cells.flatMap((cell) => Object.keys(choicesOf(cell))));
  const columns = [
    'scenario',
    ...keys.map((key) => `vary ${key}`),
    'seed',
    'passed',
    ...MEASURE_NAMES,
    ...LAST_COLUMNS,
  ];
  const records = rowsOf(comparison).map(({ variant, missed, notTested, ...rest }) => {
    const fields: Readonly<Record<string, unknown>> = {
      ...rest,
      ...Object.fromEntries(keys.map((key) => [`vary ${key}`, variant[key]])),
      missed: missed.join('; '),
      notTested: notTested.join('; '),
    };
    return columns.map((column) => fields[column]);
  });
  return stringify([columns, ...records], { escape_formulas: true, cast: { boolean: String } });
}
