/** Lays out the story of a broken promise: one step a row, with its time and the servers that have the txn on disk. */
import { listed } from '../../../sim/kernel/numbers.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import { PROBE_NAME } from '../../../sim/model/plan/probe-plan.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, hanging, pad, padStart, printable, shortened, wrap } from '../layout/display-width.ts';

export const VIOLATION_MARK = '▶';
const COPIES_TITLE = 'on disk';
const GAP = '  ';
const PROBE_NOTE = `${PROBE_NAME} is Zabsim's own client. It tests the ensemble after the scenario ends.`;

/** The column of servers with the txn is shown only if it leaves this much room for the text of the steps. */
const MIN_TEXT_WIDTH = 40;

const copiesText = (copies: readonly string[]): string => printable(copies.join(' ')) || '–';

export function storyLines(links: readonly ChainLink[], { columns, palette }: TextStyle): string[] {
  const times = links.map(({ atMs }) => clockTime(fromMs(atMs)));
  const timeWidth = Math.max(...times.map(({ length }) => length));
  const cells = links.map(({ copies }) => copies && copiesText(copies));
  const cellWidth = Math.max(COPIES_TITLE.length, ...cells.map((cell = '') => displayWidth(cell)));
  const textWidth = columns - cellWidth - GAP.length;
  const hasColumn = cells.some(Boolean) && columns !== Infinity && textWidth - timeWidth >= MIN_TEXT_WIDTH;
  const rows = links.flatMap(({ text, isViolation, place }, index) => {
    const cell = cells[index];
    const start = `${isViolation ? VIOLATION_MARK : ' '} ${padStart(times[index] ?? '', timeWidth)}${GAP}`;
    const isNew = cell !== undefined && cell !== cells[index - 1];
    const inline = !hasColumn && isNew ? ` [${COPIES_TITLE}: ${cell}]` : '';
    const where =
      place !== undefined && links.every((link) => !link.isViolation) ? ` (${printable(place)})` : '';
    const [first = '', ...rest] = hanging(
      start,
      shortened(text) + inline + where,
      hasColumn ? textWidth : columns,
    );
    const paint = isViolation ? palette.bad : (line: string): string => line;
    const copies = hasColumn && cell !== undefined ? GAP + (isNew ? cell : palette.faint(cell)) : '';
    return [
      paint(copies === '' ? first : pad(first, textWidth)) + copies,
      ...rest.map((line) => paint(line)),
    ];
  });
  const title = hasColumn ? [pad('', textWidth) + GAP + palette.faint(COPIES_TITLE)] : [];
  const namesProbe = links.some(({ text }) => text.includes(PROBE_NAME));
  return [...title, ...rows, ...(namesProbe ? wrap(PROBE_NOTE, columns).map(palette.faint) : [])];
}

/** Says which promises a run broke later. A step rule fails a run before clients notice anything. */
export const consequencesText = ({
  goesOnToBreak: names,
}: {
  readonly goesOnToBreak?: readonly string[] | undefined;
}): string[] => {
  if (names === undefined) return [];
  return [
    names.length === 0 ? 'This run breaks only step rules.' : `The run goes on to break ${listed(names)}.`,
  ];
};
