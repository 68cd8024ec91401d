/** Lays out tables. The package cli-table3 needs the widths of the columns, and finding them is all the work here. */
import { sum } from '../../../sim/kernel/numbers.ts';
import type { Palette } from './colours.ts';
import { displayWidth, pad, printable, wrap } from './display-width.ts';

export interface TableStyle {
  /** The width of the terminal. Undefined if output is piped: then each row is one line. */
  readonly columns: number | undefined;
  readonly palette: Palette;
}

const GAP = 2;

/**
 * Aligns the cells of all rows. If a row is wider than `width`, its widest cells are wrapped. Words are never
 * cut, so a line may still be longer.
 */
export const tableLines = (rows: readonly (readonly string[])[], width = Infinity): string[] =>
  tableRows(rows, width).flat();

/** Like `tableLines`, with the lines of each row in a list of their own. */
export function tableRows(rows: readonly (readonly string[])[], width = Infinity): string[][] {
  const widths = columnWidths(rows, width);
  return rows.map((row) => rowLines(row, widths));
}

/** Sentences are wrapped at this width if the output is piped. */
export const PROSE_WIDTH = 100;

type Paint = (text: string) => string;
export type PaintedRow = readonly [paint: Paint, cells: readonly string[]];

export const plain: Paint = (text) => text;

export function painted(lines: readonly PaintedRow[], { columns }: TableStyle): readonly string[] {
  const rows = tableRows(
    lines.map(([, cells]) => cells),
    columns,
  );
  return lines.flatMap(([paint], index) => (rows[index] ?? []).map((line) => paint(line)));
}

/**
 * Lays out a table whose rows are printed one at a time. The `samples` decide the widths of the columns. A longer cell
 * pushes the rest of its row to the right, as far as the terminal has room.
 */
export function rowPainter(
  samples: readonly (readonly string[])[],
  { columns = Infinity }: TableStyle,
): (row: PaintedRow) => readonly string[] {
  return ([paint, cells]) => rowLines(cells, columnWidths([...samples, cells], columns)).map(paint);
}

interface RowGroup {
  readonly title: string;
  readonly rows: readonly (readonly string[])[];
}

/** One table in several parts, each below its title. All parts have the same columns, and each repeats `head`. */
export function groupedTableLines(
  groups: readonly RowGroup[],
  { columns = Infinity, palette }: TableStyle,
  head?: readonly string[],
): string[] {
  const heads = head === undefined ? [] : [head];
  const widths = columnWidths([...heads, ...groups.flatMap(({ rows }) => rows)], columns);
  const linesOf = (rows: RowGroup['rows']): string[] => rows.flatMap((row) => rowLines(row, widths));
  return groups
    .flatMap(({ title, rows }) => [
      '',
      ...wrap(`${title}:`, columns).map(palette.strong),
      ...linesOf(heads).map(palette.faint),
      ...linesOf(rows),
    ])
    .slice(1);
}

function columnWidths(rows: readonly (readonly string[])[], width: number): readonly number[] {
  const columns = (rows[0] ?? []).map((_, column) => rows.map((row) => printable(row[column] ?? '')));
  const widths = columns.map((cells) => widest(cells));
  const least = columns.map((cells) => widest(cells.flatMap((cell) => cell.split(' '))));
  const excess = (): number => sum(widths) + GAP * (widths.length - 1) - width;
  while (excess() > 0) {
    const room = widths.map((each, column) => (each > (least[column] ?? 0) ? each : 0));
    const roomiest = room.indexOf(Math.max(...room));
    if (room[roomiest] === 0) break;
    widths[roomiest] = (widths[roomiest] ?? 0) - 1;
  }
  return widths;
}

const widest = (texts: readonly string[]): number => Math.max(...texts.map(displayWidth));

function rowLines(row: readonly string[], widths: readonly number[]): string[] {
  const cells = row.map((cell, column) => wrap(cell, Math.max(1, widths[column] ?? 1)));
  const height = Math.max(...cells.map((lines) => lines.length));
  return Array.from({ length: height }, (_, index) =>
    cells
      .map((lines, column) => pad(lines[index] ?? '', widths[column] ?? 0))
      .join(' '.repeat(GAP))
      .trimEnd(),
  );
}
