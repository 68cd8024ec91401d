/** Reads tables, as Kibana, Grafana and spreadsheets export them. */
import { Parser } from 'csv-parse';
import { parse } from 'csv-parse/sync';
import { sum } from '../../../sim/kernel/numbers.ts';
import { type Field, fieldOf, fieldsIn, stampOf } from './fields.ts';
import { headOf, levelOf, ONLY_LOGGER } from './layout.ts';
import { type Form, MAX_RECORD_LENGTH, type OnLine, TITLE_LINES } from './lines.ts';

type Row = readonly string[];

interface Table {
  readonly delimiter: string;
  /** The line after the title and the header. */
  readonly firstLine: number;
  /** The name of each column in the header, or else the field that its cells suggest. */
  readonly names: Row;
}

const TOLERANT = { relax_quotes: true, relax_column_count: true, max_record_size: MAX_RECORD_LENGTH };
const SAMPLE_ROWS = 200;
/** A line of log4j is no row, although its time has a comma. */
const LOG4J_LINE = /^[^",;]*\d:\d\d:\d\d,\d{3}(?![\d;])/;

const isTime = (cell = ''): boolean => stampOf(cell.trim())?.end === cell.trim().length;
const isMostly = <T>(all: readonly T[], test: (one: T) => boolean): boolean =>
  all.filter(test).length > all.length / 2;
const linesIn = (rows: readonly Row[]): number => sum(rows, (row) => row.join().split('\n').length);

/** The first of these tests that a column passes tells its field. */
const KINDS: readonly (readonly [Field | 'labels', (cells: Row) => boolean])[] = [
  ['time', (cells) => isMostly(cells, isTime)],
  ['labels', (cells) => isMostly(cells, (cell) => cell.startsWith('{') && !cell.includes('essage"'))],
  ['level', (cells) => isMostly(cells, (cell) => levelOf(cell) !== undefined)],
  ['log', (cells) => isMostly(cells, (cell) => /\S \S/.test(cell))],
  ['thread', (cells) => cells.some((cell) => /^(?:main$|QuorumPeer[[:]|NIO\w+[-.]|SyncThread:)/.test(cell))],
  ['logger', (cells) => isMostly(cells, (cell) => ONLY_LOGGER.test(cell))],
  [
    'pod',
    (cells) =>
      new Set(cells).size <= cells.length / 3 && isMostly(cells, (cell) => /[a-z]|\..*\./i.test(cell)),
  ],
];

/** A field that the header lacks goes to the column of its kind whose different cells have the most text. */
function namesOf(header: Row, rows: readonly Row[]): Row {
  const columns = header.map((name, index) => {
    const cells = rows.map((row) => row[index]?.trim() ?? '');
    const kind = fieldOf(name) ?? KINDS.find(([, test]) => test(cells))?.[0];
    return { name, kind, weight: fieldOf(name) ? Infinity : [...new Set(cells)].join().length };
  });
  const best = new Map(
    columns.toSorted((a, b) => a.weight - b.weight).map((column) => [column.kind, column]),
  );
  return columns.map((column) =>
    column.weight < Infinity && best.get(column.kind) === column ? (column.kind ?? column.name) : column.name,
  );
}

/** A table has a header that names the message, or else a time in a cell of its own in most rows. */
function tableWith(delimiter: string, lines: readonly string[]): Table | undefined {
  const all = parse(lines.join('\n'), {
    ...TOLERANT,
    delimiter,
    to: SAMPLE_ROWS,
    skip_records_with_error: true,
  });
  const top = all.slice(0, TITLE_LINES);
  const named = top.findIndex((row) =>
    row.some((cell) => !cell.includes(':') && fieldOf(cell.trim()) === 'log'),
  );
  const start = named < 0 ? top.findIndex((row) => row.length > 1 && row.some(isTime)) : named + 1;
  const header = all[named]?.map((cell) => cell.trim()) ?? all[start]?.map(() => '');
  if (header === undefined) return undefined;
  const firstLine = linesIn(all.slice(0, start)) + 1;
  const rows = all.slice(start).filter((row) => row.length >= header.length);
  const isQuoted = lines.slice(firstLine - 1).some((line) => line.startsWith('"'));
  const isTable =
    named >= 0
      ? header.length > 1 || (isQuoted && delimiter === ',')
      : // Without a header and quotation marks, tabs and bars are those of a layout or a collector.
        (isQuoted || ',;'.includes(delimiter)) &&
        !LOG4J_LINE.test(lines[firstLine - 1] ?? '') &&
        rows.filter((row) => row.some(isTime)).length > Math.max(isQuoted ? 0 : 2, rows.length / 2);
  return isTable && rows.length > (all.length - start) / 10
    ? { delimiter, firstLine, names: namesOf(header, rows) }
    : undefined;
}

/** Returns undefined if the lines are not the beginning of a table. */
export function tableIn(lines: readonly string[]): Table | undefined {
  // PERF: most files show in their first lines that they are plain logs.
  if (isMostly(lines.slice(0, 3), (line) => /^\[?[\d-]{10} [\d:]{8},\d{3}\]? /.test(line))) return undefined;
  return [',', ';', '\t', '|']
    .flatMap((delimiter) => tableWith(delimiter, lines) ?? [])
    .sort((a, b) => b.names.length - a.names.length)[0];
}

/** This row is added to the file. It arrives unless the parser has failed, or is still inside a quoted cell. */
const LAST_ROW = '\0';

export class CsvForm implements Form {
  readonly #onLine: OnLine;
  readonly #table: Table;
  readonly #parser: Parser;
  readonly #logColumn: number;
  #line: number;
  #isComplete = false;
  #hasMs = false;
  #hasTimes = false;

  constructor(table: Table, onLine: OnLine) {
    [this.#table, this.#onLine, this.#line] = [table, onLine, table.firstLine];
    this.#logColumn = table.names.findIndex((name) => fieldOf(name) === 'log');
    const { delimiter, firstLine } = table;
    const on_record = (row: string[]): undefined => void this.#take(row);
    this.#parser = new Parser({
      ...TOLERANT,
      delimiter,
      record_delimiter: '\n',
      from_line: firstLine,
      on_record,
    });
    this.#parser.on('error', () => undefined);
  }

  write(piece: string): void {
    if (this.#parser.writable) this.#parser.write(piece);
  }

  end(): string | undefined {
    // The parser looks ahead, so empty lines follow the last row.
    this.write(`\n${LAST_ROW}\n\n\n\n`);
    if (!this.#isComplete)
      return `is CSV with a quotation mark in line ${this.#line} that is not closed, and was read only up to there`;
    if (this.#logColumn < 0)
      return 'is CSV, but has no column with the messages; name it "message" in the header';
    return this.#hasTimes && !this.#hasMs
      ? 'is CSV with times in whole seconds, so durations may be wrong by a second; export the milliseconds too'
      : undefined;
  }

  #take(row: string[]): void {
    const { names, delimiter } = this.#table;
    const number = this.#line;
    this.#line += linesIn([row]);
    this.#isComplete ||= row[0] === LAST_ROW;
    if (this.#isComplete || this.#logColumn < 0 || row.every((cell) => cell === '')) return;
    // Scripts often write a message without quotation marks, so that it spills into further cells and rows.
    if (row.length < names.length && !row.some(isTime))
      return this.#onLine({ text: row.join(delimiter), number });
    const spilled = row.splice(this.#logColumn, Math.max(1, row.length - names.length + 1));
    row.splice(this.#logColumn, 0, spilled.join(delimiter));
    const fields = fieldsIn(Object.fromEntries(names.map((name, index) => [name, row[index]?.trim()])));
    const { time = '', log = '' } = fields;
    this.#hasTimes ||= isTime(time);
    this.#hasMs ||= /:\d\d[.,]\d|^[\d.]{11,}$/.test(time) || headOf(log)?.stamp !== undefined;
    this.#onLine({ text: JSON.stringify(fields), number });
  }
}
