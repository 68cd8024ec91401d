/** The standard output of `zabsim downtime`, which grows while the runs go on. */
import type { LoadedSetup } from '../../../scenarios/downtime/setup.ts';
import { agreesWithReal, type Row } from '../../../scenarios/downtime/table.ts';
import { joinLines, wrap } from '../layout/display-width.ts';
import {
  painted,
  type PaintedRow,
  plain,
  PROSE_WIDTH,
  rowPainter,
  type TableStyle,
} from '../layout/table.ts';
import {
  answer,
  cautions,
  failedStartTexts,
  standstillTexts,
  stoppedText,
  verdictText,
} from './downtime-answer.ts';
import {
  FIGURE_TITLES,
  toneOfRow,
  whatIfsOf,
  figureCells,
  decidersText,
  valueText,
} from './downtime-cells.ts';
import { strandedText, notes } from './downtime-notes.ts';
import type { DowntimeTable } from './downtime-table.ts';
import { failureTitle } from './failure-titles.ts';

type Table = DowntimeTable & Pick<LoadedSetup, 'failures'>;

/** The columns have room for a cell like this, because they're laid out before any figure is known. */
const LONG_WAIT = '+10.0 s (10.0 s)';
const REAL_TITLE = '└ real servers';

/**
 * Prints the report in three steps: the figures, row by row; the answer; and what other settings change. Each method
 * gets the table so far, and prints what's still missing up to its own step.
 */
export class DowntimePrinter {
  readonly #write: (text: string) => void;
  readonly #style: TableStyle;
  #printedRows = 0;
  #hasAnswered = false;
  #isBlank = true;

  constructor(write: (text: string) => void, style: TableStyle) {
    this.#write = write;
    this.#style = style;
  }

  figures(table: Table): void {
    const { setup, failures, rows, realRelease } = table;
    const head = ['Failure', ...FIGURE_TITLES, ...(realRelease === undefined ? [] : [''])];
    const titles = [REAL_TITLE, ...failures.map((failure) => failureTitle(failure, setup))];
    const clientWaits = setup.sessionsMs.map(() => LONG_WAIT).join(' / ');
    const samples = [head, ...titles.map((title) => [title, LONG_WAIT, clientWaits])];
    const paint = rowPainter(samples, this.#style);
    for (const row of rows.slice(this.#printedRows)) {
      if (this.#printedRows++ === 0) {
        for (const text of cautions(table)) this.#paragraph(this.#prose([text]));
        this.#paragraph(this.#prose(failedStartTexts(table)).map(this.#style.palette.strong));
        this.#paragraph(paint([this.#style.palette.strong, head]));
      }
      this.#write(joinLines(figureRows(row, table, this.#style).flatMap(paint)));
    }
  }

  answer(table: Table): void {
    if (this.#hasAnswered) return;
    this.#hasAnswered = true;
    this.figures(table);
    const { strong, bad } = this.#style.palette;
    this.#paragraph(this.#prose(verdictText(table)).map((line) => strong(bad(line))));
    this.#paragraph(this.#prose(answer(table)).map(strong));
  }

  end(table: Table): void {
    this.answer(table);
    const { strong, faint } = this.#style.palette;
    this.#paragraph(this.#prose(stoppedText(table)).map(strong));
    if (table.rows.length === 0) return;
    this.#paragraph(deciderLines(table, this.#style));
    this.#paragraph(this.#prose(standstillTexts(table)).map(strong));
    this.#paragraph(whatIfLines(table, this.#style));
    this.#paragraph(this.#prose(strandedText(table.setup.stranded ?? [])));
    this.#paragraph(this.#prose(notes(table)).map(faint));
  }

  #prose(texts: readonly string[]): readonly string[] {
    return texts.flatMap((text) => wrap(text, Math.min(this.#style.columns ?? Infinity, PROSE_WIDTH)));
  }

  #paragraph(lines: readonly string[]): void {
    if (lines.length === 0) return;
    this.#write(joinLines(this.#isBlank ? lines : ['', ...lines]));
    this.#isBlank = false;
  }
}

function figureRows(row: Row, { setup }: DowntimeTable, { palette }: TableStyle): readonly PaintedRow[] {
  const { bad, warning, faint } = palette;
  const { failure, figures, real } = row;
  const cells = [failureTitle(failure, setup), ...figureCells(figures, failure, setup)];
  const simulated: PaintedRow = [{ bad, warning, plain }[toneOfRow(row)], cells];
  if (real === undefined) return [simulated];
  const verdict = agreesWithReal(row) === true ? '✔ agrees' : '✘ differs';
  return [simulated, [faint, [REAL_TITLE, ...figureCells(real, failure, setup), verdict]]];
}

function deciderLines({ setup, rows }: DowntimeTable, style: TableStyle): readonly string[] {
  const lines = rows
    .filter(({ isUntried }) => !isUntried)
    .map((row): PaintedRow => [plain, [failureTitle(row.failure, setup), decidersText(row, setup)]]);
  return lines.length === 0
    ? []
    : painted([[style.palette.strong, ['After', 'the wait is decided by']], ...lines], style);
}

function whatIfLines({ setup, rows }: DowntimeTable, style: TableStyle): readonly string[] {
  const lines = rows.flatMap((row) =>
    whatIfsOf(row).map(({ setting, to, figures }, index): PaintedRow => [
      plain,
      [
        index === 0 ? failureTitle(row.failure, setup) : '',
        ...figureCells(figures, row.failure, setup),
        valueText(setting, to, setup),
      ],
    ]),
  );
  return lines.length === 0
    ? []
    : painted([[style.palette.strong, ['What if', ...FIGURE_TITLES, 'with']], ...lines], style);
}
