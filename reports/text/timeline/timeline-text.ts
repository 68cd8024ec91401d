import { joinNeighbours } from '../../../sim/kernel/join-neighbours.ts';
import { secondsOf } from '../../../sim/kernel/time.ts';
import type { TextStyle } from '../layout/colours.ts';
import { pad, padStart, printable, wrap, displayWidth, truncate } from '../layout/display-width.ts';
import { LEFT_WIDTH, TIME_WIDTH, layoutFor, type Layout } from '../layout/layout.ts';
import type { Column } from './timeline-columns.ts';
import { counted, grouped } from '../../../sim/kernel/numbers.ts';
import type {
  BandRow,
  CellsRow,
  Clock,
  GapRow,
  LaneState,
  TimelineTable,
  TimelineRow,
} from './timeline-rows.ts';
import type { Note } from '../../../sim/model/trace/event-definition.ts';

/**
 * The mark at the left of each server's column shows its state. A bar at the margin shows that the network, a
 * disk or a clock has a fault. Colours only repeat this.
 */
const MARKS: Readonly<Record<LaneState, string>> = {
  LEADING: '┃',
  STANDALONE: '┃',
  FOLLOWING: '│',
  OBSERVING: '┆',
  LOOKING: '?',
  NO_QUORUM: '!',
  NOT_SERVING: '~',
  DOWN: 'x',
  PAUSED: '=',
  UNKNOWN: '·',
};
/** The states in words, in the order of the legend. */
export const LANES: Readonly<Record<LaneState, string>> = {
  LEADING: 'leading',
  STANDALONE: 'standalone',
  NO_QUORUM: 'leading, no quorum',
  FOLLOWING: 'following',
  OBSERVING: 'observing',
  NOT_SERVING: 'in a role, not serving',
  LOOKING: 'looking',
  DOWN: 'down',
  PAUSED: 'paused',
  UNKNOWN: 'unknown',
};
const FAULT_BAR = '▌';
const SECONDS: Clock = { title: 'seconds', textOf: secondsOf };

interface Drawing extends Pick<TextStyle, 'palette'> {
  readonly columns: readonly Column[];
  readonly layout: Layout;
  readonly clock: Clock;
}

export function timelineLines(timeline: TimelineTable, { columns: width, palette }: TextStyle): string[] {
  const { columns, clock = SECONDS } = timeline;
  const drawing: Drawing = { columns, layout: layoutFor(columns, width), palette, clock };
  const rows = timeline.rows.flatMap((row) => {
    if (row.kind === 'gap') return [palette.faint(' '.repeat(LEFT_WIDTH) + gapText(row))];
    return row.kind === 'band' ? bandLines(row, drawing) : cellsLines(row, drawing);
  });
  return [...headLines(drawing), ...rows.map((line) => line.trimEnd()), '', ...legend(timeline, drawing)];
}

const gapText = ({ what, leftOut }: GapRow): string =>
  what === 'rounds' ? `… ${grouped(leftOut)} more like this …` : `… ${counted(leftOut, 'row')} left out …`;

// ---------------------------------------------------------------------------------------------- head and legend

function headLines({ columns, layout, palette, clock }: Drawing): string[] {
  const titles = columns.map((column) => columnTitle(column, layout)).join('');
  const head = ` ${padStart(clock.title, TIME_WIDTH)} ${titles}`;
  return [palette.strong(head.trimEnd()), palette.faint('─'.repeat(layout.width))];
}

function columnTitle(column: Column, { cellWidth, markWidth, otherWidth }: Layout): string {
  const { server } = column;
  if (server === undefined) return otherWidth > 0 ? pad(column.title(otherWidth), otherWidth) : '';
  if (cellWidth > 0) return `${pad(column.title(cellWidth + 2), cellWidth + 2)} `;
  return pad(String(server.sid).slice(-markWidth), markWidth);
}

/** Explains only the marks that occur. */
function legend(timeline: TimelineTable, { layout, palette }: Drawing): string[] {
  const rows = timeline.rows.filter((row): row is TimelineRow => row.kind !== 'gap');
  const seen = new Set<LaneState>(rows.flatMap((row) => row.lanes));
  const entries: (readonly [mark: string, text: string, colour: (text: string) => string])[] = [
    ...(Object.keys(LANES) as LaneState[])
      .filter((lane) => seen.has(lane))
      .map((lane) => [MARKS[lane], LANES[lane], palette.lane[lane]] as const),
    ...(rows.some((row) => row.faulty) ? [[FAULT_BAR, 'fault lasts', palette.fault] as const] : []),
  ];
  const lines: string[] = [];
  let room = 0;
  for (const [mark, text, colour] of entries) {
    const entry = `${colour(mark)} ${text}`;
    room -= text.length + 4;
    if (room >= 0) lines.push(`${lines.pop() ?? ''}  ${entry}`);
    else {
      lines.push(entry);
      room = layout.width - text.length - 2;
    }
  }
  return lines;
}

// ---------------------------------------------------------------------------------------------- rows of cells

function cellsLines(row: CellsRow, drawing: Drawing): string[] {
  const cells = drawing.layout.cellWidth > 0 ? fullCells(row, drawing) : sharedNotes(row, drawing);
  const lines = Array.from({ length: Math.max(1, cells.height) }, (_, index) =>
    marginLine(row, index === 0, cells.line(index), drawing),
  );
  return [...lines, ...ownLines(row, drawing)];
}

/** The columns of one row. */
interface Cells {
  readonly height: number;
  line(index: number): string;
}

function fullCells(row: CellsRow, { layout, palette }: Drawing): Cells {
  const cells = row.cells.map((notes, column) => {
    const lane = row.lanes[column];
    const width = lane === undefined ? layout.otherWidth : layout.cellWidth;
    // A blank separates columns without a mark.
    const room = lane === undefined && column < row.cells.length - 1 ? width - 1 : width;
    return { lane, width, lines: width > 0 ? notesToLines(notes, room) : [] };
  });
  return {
    height: Math.max(...cells.map(({ lines }) => lines.length)),
    line: (index) =>
      cells
        .map(({ lane, width, lines }) => {
          const text = pad(lines[index] ?? '', width);
          if (lane === undefined) return text;
          return `${palette.lane[lane](MARKS[lane])} ${lane === 'DOWN' ? palette.bad(text) : text} `;
        })
        .join(''),
  };
}

/** If there are too many servers, each has only its mark, and all notes share one column. */
function sharedNotes(row: CellsRow, { columns, layout, palette }: Drawing): Cells {
  const sidsByText = new Map<string, number[]>();
  for (const [index, { server }] of columns.entries()) {
    const text = (row.cells[index] ?? []).map(({ text, shorter }) => shorter?.at(-1) ?? text).join(', ');
    if (text !== '' && server !== undefined)
      sidsByText.set(text, [...(sidsByText.get(text) ?? []), server.sid]);
  }
  const notes = [...sidsByText].map(([text, sids]) => `${ranges(sids)}: ${text}`);
  const room = layout.width - LEFT_WIDTH - row.lanes.length * layout.markWidth - 1;
  const lines = notes.length === 0 ? [] : wrap(notes.join('; '), Math.max(MIN_ROOM, room));
  const marks = row.lanes.map((lane) => palette.lane[lane](pad(MARKS[lane], layout.markWidth))).join('');
  return { height: lines.length, line: (index) => `${marks} ${lines[index] ?? ''}` };
}

/** The least width of the shared notes. If the servers leave less, the lines get wider than the terminal. */
const MIN_ROOM = 16;

/** Writes numbers as ranges: `1–3,5`. */
function ranges(numbers: readonly number[]): string {
  const singles = numbers.toSorted((a, b) => a - b).map((each) => ({ from: each, to: each }));
  const all = joinNeighbours(singles, ({ from, to }, next) =>
    next.from === to + 1 ? { from, to: next.to } : undefined,
  );
  return all.map(({ from, to }) => (from === to ? String(from) : `${from}–${to}`)).join(',');
}

/** A column for which there is no room gets lines of its own. */
function ownLines(row: CellsRow, drawing: Drawing): string[] {
  const { columns, layout } = drawing;
  const room = layout.width - LEFT_WIDTH;
  return columns.flatMap((column, index) => {
    const notes = row.cells[index] ?? [];
    if (layout.otherWidth > 0 || column.server !== undefined || notes.length === 0) return [];
    const text = `${column.title(room)}: ${notes.map(({ text }) => text).join(', ')}`;
    return wrap(text, room).map((line) => marginLine(row, false, line, drawing));
  });
}

// ---------------------------------------------------------------------------------------------- bands

function bandLines(row: BandRow, drawing: Drawing): string[] {
  const { layout, palette } = drawing;
  const room = layout.width - LEFT_WIDTH;
  const [rule, label] = BANDS[row.mark];
  const [first = '', ...more] = wrap(label + printable(row.text), room - 6);
  const colour = row.mark === 'fault' ? palette.fault : palette.strong;
  const head = pad(`${rule}${rule} ${first} `, room, rule);
  return [head, ...more.map((line) => `   ${line}`)].map((line, index) =>
    marginLine(row, index === 0, colour(line), drawing),
  );
}

const BANDS: Readonly<Record<BandRow['mark'], readonly [rule: string, label: string]>> = {
  fault: ['━', 'fault: '],
  faultEnded: ['─', 'over: '],
  other: ['─', ''],
};

// ---------------------------------------------------------------------------------------------- margin

function marginLine(row: TimelineRow, isFirst: boolean, text: string, { palette, clock }: Drawing): string {
  const time = padStart(isFirst ? clock.textOf(row.at) : '', TIME_WIDTH);
  const line = `${row.kind === 'bulk' ? palette.faint(time) : time} ${text}`;
  return `${row.faulty ? palette.fault(FAULT_BAR) : ' '}${line}`;
}

const MAX_LINES_PER_NOTE = 3;

/** Puts short notes on the same line, with commas between them, as long as they fit. */
export function notesToLines(notes: readonly Note[], width: number): string[] {
  const lines: string[] = [];
  for (const [first = '', ...more] of notes.map((note) => noteLines(note, width))) {
    const last = lines.at(-1);
    const joined = `${last ?? ''}, ${first}`;
    if (last !== undefined && more.length === 0 && displayWidth(joined) <= width)
      lines[lines.length - 1] = joined;
    else lines.push(first, ...more);
  }
  return lines;
}

function noteLines({ text, shorter }: Note, width: number): string[] {
  const clean = printable(text);
  const fitting = [clean, ...(shorter ?? [])].find((form) => displayWidth(form) <= width);
  if (fitting !== undefined) return [fitting];
  const lines = wrap(shorter?.at(-1) ?? clean, width);
  if (lines.length <= MAX_LINES_PER_NOTE) return lines;
  const cut = lines.slice(MAX_LINES_PER_NOTE - 1).join(' ');
  return [...lines.slice(0, MAX_LINES_PER_NOTE - 1), truncate(cut, width)];
}
