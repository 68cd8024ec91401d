/** The overview of `zabsim downtime`. */
import { orderBy } from 'es-toolkit/array';
import { agreesWithReal, type Row as TableRow } from '../../../scenarios/downtime/table.ts';
import { quantile } from '../../../sim/kernel/quantile.ts';
import type { Group, Overview, Row } from '../../page/overview/overview.ts';
import type { RunRequest } from '../../page/run-request.ts';
import {
  decidersText,
  type DowntimeTable,
  failureTitle,
  FIGURE_TITLES,
  figureCells,
  notes,
  openingTexts,
  strandedText,
  toneOfRow,
  valueText,
  whatIfsOf,
} from '../../text/commands/downtime-text.ts';
import { releaseOfPlan } from '../../text/history/versions-text.ts';
import { asPrinted, factsWith, groupOf, spreadOf } from './parts.ts';
import type { KeptRun } from './scenario-runs.ts';

/** `worstRuns` has the run that each row opens. */
export function downtimeOverview(
  table: DowntimeTable,
  worstRuns: ReadonlyMap<TableRow, KeptRun>,
  hasFailed: boolean,
): Overview<RunRequest> {
  const { file, setup, rows, realRelease } = table;
  const [headline = '', ...answer] = openingTexts(table).map(asPrinted);
  const columns = ['Failure', ...FIGURE_TITLES, 'the wait is decided by'];
  const note = `The worst comes first. Each row opens its worst ${realRelease === undefined ? '' : 'simulated '}run.`;
  return {
    command: 'zabsim downtime',
    headline,
    tone: hasFailed ? 'bad' : 'plain',
    answer,
    counts: [],
    groups: [
      ...groupOf(
        { title: 'Failures', note, columns },
        orderBy(
          rows,
          [({ figures }) => figures.runsWithLostWrites, ({ waitsMs }) => Math.max(...waitsMs)],
          ['desc'],
        ),
        (row) => rowOf(row, table, worstRuns.get(row)),
        Infinity,
      ),
      ...whatIfGroup(table),
    ],
    facts: factsWith({
      Release: [
        releaseOfPlan(setup.plan),
        ...(realRelease === undefined ? [] : [`Compared with real servers of ${realRelease}.`]),
      ],
      Ensemble: [file],
      Libraries: strandedText(setup.stranded ?? []),
      Notes: notes(table),
    }),
    plots: [],
    lists: [],
  };
}

function rowOf(row: TableRow, { setup }: DowntimeTable, worst: KeptRun | undefined): Row<RunRequest> {
  const { failure, figures, real, waitsMs } = row;
  const ofReal = real && figureCells(real, failure, setup).map((cell, at) => `${FIGURE_TITLES[at]}: ${cell}`);
  return {
    // `bad` is drawn as a failure, so use it only for lost writes. A long wait fails neither the command nor the run.
    tone: toneOfRow(row) === 'bad' && figures.runsWithLostWrites === 0 ? 'warning' : toneOfRow(row),
    name: asPrinted(failureTitle(failure, setup)),
    text:
      ofReal && `Real servers ${agreesWithReal(row) === true ? 'agree' : 'differ'} (${ofReal.join(', ')}).`,
    cells: [...figureCells(figures, failure, setup), decidersText(row, setup, '\n')],
    spread: spreadOf((share) => quantile(waitsMs, share)),
    next: [],
    run: worst?.request,
    repeat: worst?.repeat,
  };
}

const whatIfGroup = ({ setup, rows }: DowntimeTable): readonly Group<RunRequest>[] =>
  groupOf(
    {
      title: 'What if',
      note: 'The same failures with another setting.',
      columns: ['Failure', ...FIGURE_TITLES, 'with'],
    },
    rows.flatMap((row) => whatIfsOf(row).map((change) => ({ ...change, failure: row.failure }))),
    ({ failure, figures, setting, to }) => ({
      tone: 'plain',
      name: asPrinted(failureTitle(failure, setup)),
      cells: [...figureCells(figures, failure, setup), valueText(setting, to, setup)],
      next: [],
    }),
    Infinity,
  );
