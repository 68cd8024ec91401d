/** The standard output of `zabsim downtime`. */
import { agreesWithReal } from '../../../scenarios/downtime/table.ts';
import { joinLines, paragraphs, wrap } from '../layout/display-width.ts';
import { painted, type PaintedRow, plain, PROSE_WIDTH, type TableStyle } from '../layout/table.ts';
import { verdictText, cautions, answer } from './downtime-answer.ts';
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

export function downtimeText(table: DowntimeTable, style: TableStyle): string {
  const prose = (texts: readonly string[]): string[] =>
    texts.flatMap((text) => wrap(text, Math.min(style.columns ?? Infinity, PROSE_WIDTH)));
  const verdict = prose(verdictText(table)).map((line) => style.palette.strong(style.palette.bad(line)));
  if (table.rows.length === 0) return joinLines([...verdict, ...prose(answer(table))]);
  const blocks = [
    verdict,
    ...cautions(table).map((text) => prose([text])),
    prose(answer(table)).map(style.palette.strong),
    failureLines(table, style),
    whatIfLines(table, style),
    prose(strandedText(table.setup.stranded ?? [])),
    prose(notes(table)).map(style.palette.faint),
  ];
  return joinLines(paragraphs(blocks));
}

function failureLines({ setup, rows }: DowntimeTable, style: TableStyle): readonly string[] {
  const { bad, warning, faint, strong } = style.palette;
  const lines = rows.flatMap((row): PaintedRow[] => {
    const { failure, figures, real } = row;
    const cells = [
      failureTitle(failure, setup),
      ...figureCells(figures, failure, setup),
      decidersText(row, setup),
    ];
    const simulated: PaintedRow = [{ bad, warning, plain }[toneOfRow(row)], cells];
    if (real === undefined) return [simulated];
    const verdict = agreesWithReal(row) === true ? '✔ agrees' : '✘ differs';
    return [simulated, [faint, ['└ real servers', ...figureCells(real, failure, setup), verdict]]];
  });
  return painted([[strong, ['Failure', ...FIGURE_TITLES, 'the wait is decided by']], ...lines], style);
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
