/** Lays out where a failed run differs from its twin, the same seed without the known defects: one column for each. */
import { listed } from '../../../sim/kernel/numbers.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import type { BrokenBy } from '../../../sim/model/trace/broken-by.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, hanging, pad, printable, truncate } from '../layout/display-width.ts';
import { VIOLATION_MARK } from './story-text.ts';

const GAP = '  ';
/** Further pairs of steps are shown only while the table has at most this many lines below its titles. */
const MAX_LINES = 2;
/** A longer step is cut, so that a txn with many long paths can't fill the screen. */
const MAX_CELL = 140;

interface TwinCell {
  readonly text: string;
  readonly isViolation?: true | undefined;
}

/** The cells of the table, for the terminal and the viewer. In each pair, the failed run comes first. */
export interface TwinTable {
  readonly titles: readonly [string, string];
  readonly rows: readonly (readonly [TwinCell, TwinCell])[];
}

const timeOf = (ms: number): string => clockTime(fromMs(ms));

export function twinTable({ defects, twin }: BrokenBy): TwinTable | undefined {
  if (twin?.steps === undefined) return undefined;
  const { own, twin: other, firstDifferenceMs } = twin.steps;
  const start = timeOf(firstDifferenceMs);
  const cell = (links: readonly ChainLink[], row: number): TwinCell => {
    const link = links[row];
    if (link === undefined) return { text: row === 0 ? 'no such step' : '–' };
    const time = timeOf(link.atMs);
    const text = truncate(link.text.replace(/\.$/, ''), MAX_CELL) + (time === start ? '' : ` (at ${time})`);
    return { text, isViolation: link.isViolation };
  };
  return {
    titles: [`this run, which differs from ${start} on`, `without ${listed(defects)}`],
    rows: Array.from({ length: Math.max(own.length, other.length) }, (_, row) => [
      cell(own, row),
      cell(other, row),
    ]),
  };
}

export function twinLines(table: TwinTable | undefined, { columns, palette }: TextStyle): string[] {
  if (table === undefined) return [];
  const titles = [{ text: table.titles[0] }, { text: table.titles[1] }] as const;
  const widest = Math.max(...[titles, ...table.rows].map(([left]) => displayWidth(printable(left.text))));
  const width = Math.min(GAP.length + widest, Math.floor(columns / 2));
  const linesOf = ([own, other]: TwinTable['rows'][number]): string[] => {
    const left = hanging(own.isViolation ? `${VIOLATION_MARK} ` : GAP, printable(own.text), width);
    const right = hanging(GAP, printable(other.text), columns - width);
    const paint = own.isViolation ? palette.bad : (line: string): string => line;
    return Array.from({ length: Math.max(left.length, right.length) }, (_, line) =>
      (paint(pad(left[line] ?? '', width)) + (right[line] ?? '')).trimEnd(),
    );
  };
  let used = 0;
  const rows = table.rows
    .map(linesOf)
    .filter(({ length }, row) => (used += length) <= MAX_LINES || row === 0);
  return [...linesOf(titles).map(palette.faint), ...rows.flat()];
}
