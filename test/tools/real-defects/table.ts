import { readFileSync } from 'node:fs';
import * as prettier from 'prettier';
import { loadKnownDefects } from '../../../scenarios/history/runs/load-defects.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { replaceMarked } from '../../support/manual/markdown.ts';
import { table, wrapped } from '../../support/manual/readme-table.ts';

export const RESULTS_FILE = 'test/tools/real-defects/results.json';
export const PAGE = 'test/tools/real-defects/README.md';

export const ROUNDS = 5;
/** The releases that the manual names. The table says which of their defects it lacks. */
const RELEASES = ['3.4.14', '3.6.3', '3.8.0', '3.9.4'];

/** The rounds of one defect on one release. */
export interface Count {
  readonly release: string;
  readonly shown: number;
  /** The rounds that broke the promise, but by another rule than the simulator. */
  readonly otherRule: number;
  /** The first seed that broke the promise. */
  readonly seed?: string | undefined;
}

export type Result = { readonly having: Count; readonly repaired?: Count } | { readonly refused: string };

/** By issue. */
export type Results = Readonly<Record<string, Result>>;

export const readResults = (): Results => JSON.parse(readFileSync(RESULTS_FILE, 'utf8')) as Results;

export function pageWith(page: string, results: Results): Promise<string> {
  const defects = loadKnownDefects().toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  const tried = defects.flatMap(({ id, promise }) => {
    const result = results[id];
    return result === undefined || 'refused' in result ? [] : [{ id, promise, ...result }];
  });
  const shown = tried.filter(({ having }) => having.seed !== undefined);
  const repaired = shown.flatMap((row) => row.repaired ?? []);
  const refused = defects.flatMap(({ id }) => {
    const result = results[id];
    return result !== undefined && 'refused' in result ? [wrapped(`- ${id}: ${result.refused}`, '  ')] : [];
  });
  const untried = defects.filter(
    ({ id, versions }) => results[id] === undefined && versions.some((one) => RELEASES.includes(one)),
  );
  const paragraphs = [
    wrapped(
      `Of ${tried.length} defects that were measured, ${shown.length} have a seed that shows them. ` +
        `${repaired.length} of these were also run on a repaired release, and ` +
        `${repaired.filter((count) => count.shown === 0).length} of them show in no round there.`,
    ),
    table(
      ['defect', 'promise', 'release with it', 'shown', 'seed', 'repaired release', 'shown'],
      tried.map((row) => [
        row.id,
        row.promise,
        ...cellsOf(row.having),
        row.having.seed ?? '',
        ...cellsOf(row.repaired),
      ]),
    ),
    ...(refused.length === 0 ? [] : ['Real servers cannot carry out these scenarios:', refused.join('\n')]),
    ...(untried.length === 0 ? [] : [wrapped(`Not measured: ${listed(untried.map(({ id }) => id))}.`)]),
  ];
  const text = replaceMarked(page, 'real-defects', 'npm run tool -- real-defects', paragraphs.join('\n\n'));
  return prettier.resolveConfig(PAGE).then((config) => prettier.format(text, { ...config, filepath: PAGE }));
}

function cellsOf(count: Count | undefined): readonly string[] {
  if (count === undefined) return ['', ''];
  const { release, shown, otherRule } = count;
  return [release, `${shown} of ${ROUNDS}${otherRule > 0 ? `; ${otherRule} by another rule` : ''}`];
}
