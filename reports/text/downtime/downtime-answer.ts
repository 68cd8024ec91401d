/** The verdict of `zabsim downtime`, and the sentences that sum up its table. */
import { isStandalone } from '../../../protocol/config.ts';
import { unknownReleaseLines } from '../findings/unknown-release.ts';
import { unknownVersionsOf } from '../../../sim/model/plan/plan-release.ts';
import type { Setup } from '../../../scenarios/downtime/plans.ts';
import { losesWrites } from '../../../scenarios/downtime/review.ts';
import { agreesWithReal, type Row } from '../../../scenarios/downtime/table.ts';
import { counted, cutList, duration } from '../../../sim/kernel/numbers.ts';
import { awaitedText, waitText } from '../../../sim/model/trace/supervision.ts';
import { printable } from '../layout/display-width.ts';
import type { Watched } from '../../../scenarios/downtime/watch.ts';
import { supervisorText } from '../metrics/supervision-text.ts';
import { KINDS } from '../findings/finding.ts';
import { objectionFinding } from '../commands/objection-finding.ts';
import type { DowntimeTable } from './downtime-table.ts';
import { failureTitle, seconds, siteName } from './failure-titles.ts';

/** The headline if the command fails. Lost writes that aren't accepted replace all other reasons. */
export function verdictText(table: DowntimeTable): readonly string[] {
  const { file, objection } = table;
  if (objection === undefined) return [];
  const untested = unknownReleaseLines(unknownVersionsOf(table.setup.plan));
  if (untested.length > 0) return untested;
  const { kind, what } = objectionFinding(file, objection);
  const [loss] = lossText(table, (row) => isInVerdict(row, table));
  return [`${KINDS[kind].mark} ${loss === undefined ? what : `${file} fails. ${loss}`}`];
}

/** The sentences below the headline, in a report that's written when all runs have ended. */
export const openingTexts = (table: DowntimeTable): readonly string[] => [
  ...cautions(table),
  ...stoppedText(table),
  ...failedStartTexts(table),
  ...answer(table),
  ...standstillTexts(table),
];

/** Warnings that the simulation may differ from the user's servers. The report prints them above its figures. */
export const cautions = ({ setup: { assumed = [], settingsOf } }: DowntimeTable): readonly string[] => [
  ...assumed.slice(0, 1).map((text) => `${text}: see the warnings.`),
  ...(settingsOf === undefined ? [] : [unequalText(settingsOf)]),
];

/** Says that the pods never start. It precedes the figures, which assume that they do. */
export function failedStartTexts({ file, setup: { failedStart }, rows }: DowntimeTable): readonly string[] {
  if (failedStart === undefined || rows.length === 0) return [];
  return [
    ...(failedStart.isCutOff
      ? [`${file}: it is unknown whether the first start ends, because its run had too many events.`]
      : [`${file}: the first start of the ensemble never ends.`, ...awayText(failedStart)]),
    'The rest holds for servers that run all the same, without their probes.',
  ];
}

const unequalText = (file: string): string =>
  `The servers have different settings, but all of them were simulated with those of ${printable(file)}: see the warnings. Name another file first to see the times with its settings.`;

export function stoppedText({ rows, stoppedOf }: DowntimeTable): readonly string[] {
  if (stoppedOf === undefined) return [];
  const all = counted(stoppedOf, 'failure');
  const tried = rows.filter(({ isUntried }) => !isUntried).length;
  return rows.length === stoppedOf && tried < stoppedOf
    ? [`Interrupted: the figures are complete, but other settings were tried for only ${tried} of ${all}.`]
    : [`Interrupted after ${rows.length} of ${all}.`];
}

/** Lists the matching rows after a label, as in "Sessions end: leader paused for 12 s." Empty if none matches. */
function rowsText(
  { rows, setup }: DowntimeTable,
  label: string,
  has: (row: Row) => boolean,
): readonly string[] {
  const titles = rows.filter(has).map(({ failure }) => failureTitle(failure, setup));
  return titles.length === 0 ? [] : [`${label}: ${cutList(titles, 3)}.`];
}

const lossText = (table: DowntimeTable, has: (row: Row) => boolean): readonly string[] =>
  rowsText(table, 'Acknowledged writes are lost', (row) => losesWrites(row) && has(row));

/** Whether this row makes `downtime` fail. It doesn't if the --statement file accepts the row's failure. */
const isInVerdict = ({ failure }: Row, { objection }: DowntimeTable): boolean =>
  objection?.outcome === 'failed' && objection.names.includes(failure.id);

/** Sums up the figures. It needs none of the runs with other settings. */
export function answer(table: DowntimeTable): readonly string[] {
  const { file, setup, rows, realRelease, stoppedOf } = table;
  if (rows.length === 0 && stoppedOf !== undefined) return [];
  if (rows.length === 0)
    return [`${file}: nothing was run, because a known defect keeps a server from serving.`];
  const line = (label: string, has: (row: Row) => boolean): readonly string[] => rowsText(table, label, has);
  const differing = line(
    `ZooKeeper ${realRelease} differs from the simulator`,
    (row) => agreesWithReal(row) === false,
  );
  const skipped = line('Not repeated on real servers', ({ real }) => real === undefined);
  const agreement = `ZooKeeper ${realRelease} agrees with every ${skipped.length > 0 ? 'other ' : ''}wait, within 25 % or half a second.`;
  return [
    ...lossText(table, (row) => !isInVerdict(row, table)),
    ...[...sitesText(rows, setup), ...leaderText(rows, setup)].map((text) => `${file}: ${text}`),
    ...rows.flatMap(({ failure, figures: { unfinished } }) =>
      unfinished ? [`The ${failureTitle(failure, setup)} does not end: ${waitText(unfinished)}.`] : [],
    ),
    ...line('The service does not return', ({ figures }) => figures.everybodyMs.worst === Infinity),
    ...line('Sessions end', ({ figures }) => figures.clients.some(({ ended }) => ended.worst > 0)),
    ...(realRelease === undefined ? [] : [...skipped, ...(differing.length > 0 ? differing : [agreement])]),
  ];
}

export const standstillTexts = ({ rows, setup }: DowntimeTable): readonly string[] =>
  rows.flatMap((row) => standstillText(row, setup));

function standstillText({ failure, standstill }: Row, setup: Setup): readonly string[] {
  if (standstill === undefined) return [];
  const { defect, stopping } = standstill;
  const cause = defect && `Without the known defect ${defect}, the wait ends.`;
  const wayOut =
    stopping &&
    `Way out: stop the server with that disk, and keep it down. With a stop after ${seconds(stopping.afterMs)}, nobody could write for ${duration(stopping.figures.everybodyMs.median)}.`;
  const title = failureTitle(failure, setup);
  return [`${title.charAt(0).toUpperCase()}${title.slice(1)}: ${[cause, wayOut].filter(Boolean).join(' ')}`];
}

/** A site without which there's no quorum stops the service for as long as it's down, which dwarfs every other wait. */
const sitesText = (rows: readonly Row[], { plan: { ensemble } }: Setup): readonly string[] =>
  rows
    .filter(({ failure }) => failure.id === 'site-lost' && !failure.leavesQuorum)
    .map(
      ({ failure }) =>
        `losing the site of ${siteName(failure, ensemble)} stops the service until that site is back, because the other servers are no quorum.`,
    );

/** Empty if an interrupt came before the rows that this sentence needs. */
function leaderText(rows: readonly Row[], { plan }: Setup): readonly string[] {
  const [killed, silent] = ['leader-killed', 'leader-cut-off'].map((id) =>
    rows.find(({ failure }) => failure.id === id),
  );
  const wait = (row: Row): string => {
    const ms = row.figures.everybodyMs.median;
    return ms === Infinity ? 'until the end of the run' : `for ${duration(ms)}`;
  };
  if (killed === undefined) return [];
  if (killed.failure.leavesQuorum)
    return silent
      ? [`nobody can write ${wait(killed)} if the leader is killed, and ${wait(silent)} if it falls silent.`]
      : [];
  const who = isStandalone(plan.ensemble) ? 'the server' : 'the leader';
  return [`if ${who} is killed, nobody can write until it is started again, and then ${wait(killed)}.`];
}

/** Which servers were away at the end of a run, and what had stopped them. */
export function awayText({ result, away }: Watched): readonly string[] {
  const exited = result.absentServers?.find(({ exit }) => exit !== undefined);
  return [
    ...(away.length === 0 || result.blockedStart ? [] : [`Not in service at the end: ${awaitedText(away)}.`]),
    ...(exited ? [`${exited.name} exited: ${exited.exit ?? ''}.`] : []),
    ...supervisorText(result),
  ];
}
