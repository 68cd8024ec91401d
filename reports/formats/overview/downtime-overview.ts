/** The overview of `zabsim downtime`. */
import { orderBy } from 'es-toolkit/array';
import { agreesWithReal, type Row as TableRow } from '../../../scenarios/downtime/table.ts';
import { quantile } from '../../../sim/kernel/quantile.ts';
import type { Group, List, Overview, Row } from '../../page/overview/overview.ts';
import type { RunRequest } from '../../page/run-request.ts';
import {
  decidersText,
  FIGURE_TITLES,
  figureCells,
  toneOfRow,
  valueText,
  whatIfsOf,
} from '../../text/downtime/downtime-cells.ts';
import { notes, strandedText } from '../../text/downtime/downtime-notes.ts';
import type { DowntimeTable } from '../../text/downtime/downtime-table.ts';
import { failureTitle } from '../../text/downtime/failure-titles.ts';
import { type DowntimeResult, verdictTexts, warningText } from '../../text/downtime/downtime-verdict.ts';
import type { Repeat } from '../../text/run/reproduce.ts';
import { releaseOfPlan } from '../../text/history/versions-text.ts';
import { asPrinted, factsWith, groupOf, spreadOf } from './parts.ts';

/** The run that a row opens. */
export interface WorstRun {
  readonly request: RunRequest;
  readonly repeat: Repeat | undefined;
}

export function downtimeOverview(
  table: DowntimeResult,
  worstRuns: ReadonlyMap<TableRow, WorstRun>,
): Overview<RunRequest> {
  const { file, setup, rows, realRelease, warnings, review, end } = table;
  const [headline = '', ...answer] = verdictTexts(table).map(asPrinted);
  const columns = ['Failure', ...FIGURE_TITLES, 'the wait is decided by'];
  const note = `The worst comes first. Each row opens its worst ${realRelease === undefined ? '' : 'simulated '}run.`;
  return {
    command: 'zabsim downtime',
    headline,
    tone: table.objection ? 'bad' : end === 'passed' ? 'plain' : 'warning',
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
      Warnings: warnings.map(warningText),
      'To accept':
        review.toState.length === 0 ? [] : ['Add this to the file of --statement:', ...review.toState],
      Release: [
        releaseOfPlan(setup.plan),
        ...(realRelease === undefined ? [] : [`Compared with real servers of ${realRelease}.`]),
      ],
      Ensemble: [file],
      Libraries: strandedText(setup.stranded ?? []),
      Notes: notes(table),
    }),
    plots: [],
    lists: longestWaits(table, worstRuns),
  };
}

/** A row opens the run that lost most, and another seed may have waited longer. This list opens those runs. */
function longestWaits(
  { rows, setup, seeds }: DowntimeTable,
  worstRuns: ReadonlyMap<TableRow, WorstRun>,
): readonly List<RunRequest>[] {
  const items = rows.flatMap((row) => {
    const longestMs = Math.max(...row.waitsMs);
    const longest = row.waitsMs.flatMap((ms, index) => (ms === longestMs ? seeds.at(index) : []));
    const [seed] = longest;
    const request = worstRuns.get(row)?.request;
    if (seed === undefined || request === undefined || longest.includes(row.worstSeed)) return [];
    return {
      name: asPrinted(`${failureTitle(row.failure, setup)} (seed ${seed})`),
      run: { ...request, seed },
    };
  });
  const note = 'In these failures, the longest wait is in a different run than the one that lost most.';
  return items.length === 0 ? [] : [{ title: 'Longest waits', note, items }];
}

function rowOf(row: TableRow, { setup }: DowntimeTable, worst: WorstRun | undefined): Row<RunRequest> {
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
    defects: [row.standstill?.defect ?? []].flat(),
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
