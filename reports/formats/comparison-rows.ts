/** A comparison as JSON and as CSV, with one row for each run. */
import { stringify } from 'csv-stringify/sync';
import type { Comparison } from '../../scenarios/compare/compare.ts';
import { MEASURE_NAMES } from '../../scenarios/compare/measures.ts';
import { repeatOfWorst } from '../text/commands/comparison-text.ts';

/** A wait that did not end is `no end`, because neither format has Infinity. What a run does not tell is null. */
const rowsOf = ({ cells }: Comparison) =>
  cells.flatMap((cell) => {
    const { scenario, choices } = cell.subject;
    const variant = Object.fromEntries(
      choices.map((choice) => choice.split(/=(.*)/s, 2) as [string, string]),
    );
    return cell.rows.map(({ seed, hasFailed, values }) => ({
      scenario,
      variant,
      seed,
      passed: !hasFailed,
      ...Object.fromEntries(MEASURE_NAMES.map((name) => [name, written(values[name])])),
      replay: seed === cell.worst.seed ? repeatOfWorst(cell).command : null,
    }));
  });

const written = (value: number | undefined): number | string | null =>
  value === Infinity ? 'no end' : value === undefined ? null : Math.round(value * 1000) / 1000;

export const comparisonJson = (comparison: Comparison): string =>
  rowsOf(comparison)
    .map((row) => `${JSON.stringify(row)}\n`)
    .join('');

/** Each key that varies has a column. `escape_formulas` keeps a name such as `=1+1` text in a spreadsheet. */
export const comparisonCsv = (comparison: Comparison): string =>
  stringify(
    rowsOf(comparison).map(({ scenario, variant, ...rest }) => ({
      scenario,
      ...Object.fromEntries(Object.entries(variant).map(([key, value]) => [`vary ${key}`, value])),
      ...rest,
    })),
    { header: true, escape_formulas: true, cast: { boolean: String } },
  );
