/** The standard output of `zabsim downtime`. */
import { isRepaired, REPAIRED } from '../../../protocol/release/release.ts';
import { CLIENT_LIBRARIES } from '../../../protocol/client/libraries/libraries.ts';
import { type EnsembleConfig, isStandalone } from '../../../protocol/config.ts';
import { isNewerThanKnown } from '../../../protocol/release/versions.ts';
import { releaseName } from '../history/versions-text.ts';
import type { Setting } from '../../../scenarios/downtime/variations.ts';
import { type Failure, isAtElection } from '../../../scenarios/downtime/failures.ts';
import type { Objection } from '../../../scenarios/compare/cell.ts';
import type { Spread } from '../../../scenarios/compare/measures.ts';
import type { Figures } from '../../../scenarios/downtime/measure.ts';
import {
  clientNames,
  clientsPerTimeout,
  faultMs,
  NEW_POD_MS,
  type Setup,
} from '../../../scenarios/downtime/plans.ts';
import { grantedMs } from '../../../scenarios/explain/experiments/other-settings.ts';
import type { StrandedLibrary } from '../../../scenarios/downtime/stranded-libraries.ts';
import { versionsText } from '../../../scenarios/history/defect-releases.ts';
import { agreesWithReal, type Row, type SettingChange } from '../../../scenarios/downtime/table.ts';
import type { Seeds } from '../../../scenarios/io/seeds.ts';
import { counted, cutList, duration, grouped, listed } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { scenarioNames } from '../../../sim/model/plan/text/names.ts';
import { dataSizeText } from '../../../sim/kernel/quantities.ts';
import { awaitedText, waitText } from '../../../sim/model/trace/supervision.ts';
import { joinLines, paragraphs, printable, wrap } from '../layout/display-width.ts';
import { painted, type PaintedRow, plain, PROSE_WIDTH, type TableStyle } from '../layout/table.ts';
import type { Watched } from '../../../scenarios/downtime/watch.ts';
import { supervisorText } from '../metrics/supervision-text.ts';
import { KINDS } from '../findings/finding.ts';
import { objectionFinding } from './objection-finding.ts';

export interface DowntimeTable {
  readonly file: string;
  readonly setup: Setup;
  readonly seeds: Seeds;
  readonly rows: readonly Row[];
  readonly realRelease?: string;
  /** Only after an interrupt: the number of rows that were planned. */
  readonly stoppedOf?: number | undefined;
  /** Why the file or its runs don't pass. An interrupt is no objection. */
  readonly objection?: Objection | undefined;
}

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

/** The first line of every report if the command fails. Lost writes replace all other reasons. */
export function verdictText(table: DowntimeTable): readonly string[] {
  const { file, objection } = table;
  if (objection === undefined) return [];
  const { kind, what } = objectionFinding(file, objection);
  const [loss] = kind === 'failed' ? lossText(table) : [];
  return [`${KINDS[kind].mark} ${loss === undefined ? what : `${file} fails. ${loss}`}`];
}

/** The sentences between the verdict and the tables. */
export const openingTexts = (table: DowntimeTable): readonly string[] => [
  ...cautions(table),
  ...answer(table),
];

/** Warnings that the simulation may differ from the user's servers. They are printed before the answer. */
const cautions = ({ setup: { assumed = [], settingsOf } }: DowntimeTable): readonly string[] => [
  ...assumed.slice(0, 1).map((text) => `${text}: see the warnings.`),
  ...(settingsOf === undefined ? [] : [unequalText(settingsOf)]),
];

/** The scenario of a row, for a file or a page. */
export const describedPlan = ({ failure, plan }: Row, setup: Setup): RunPlan => ({
  ...plan,
  description: `From \`zabsim downtime\`: ${failureTitle(failure, setup)}.`,
});

const unequalText = (file: string): string =>
  `The servers have different settings, but all of them were simulated with those of ${printable(file)}: see the warnings. Name another file first to see the times with its settings.`;

/** The title of a row, such as `leader paused for 12 s`. Names in it come from the user and are not escaped. */
export function failureTitle(failure: Failure, setup: Setup): string {
  const forMs = faultMs(failure, setup.plan.ensemble);
  return failureName(failure, setup) + (forMs === undefined ? '' : ` for ${seconds(forMs)}`);
}

function failureName(failure: Failure, { plan: { ensemble } }: Setup): string {
  const { id, struck, leader } = failure;
  const isAlone = isStandalone(ensemble);
  const head = isAlone ? 'server' : 'leader';
  const voters = ensemble.servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT').length;
  const site = siteName(failure, ensemble);
  return {
    'leader-killed': `${head} killed`,
    'leader-paused': `${head} paused`,
    'leader-cut-off': `${head} cut off`,
    'follower-killed': 'follower killed',
    'follower-cut-off': 'follower cut off',
    'observer-cut-off': 'observer cut off',
    'site-lost': `site of ${site}${struck.includes(leader) && failure.leavesQuorum ? ' (with leader)' : ''} lost`,
    'minority-lost': `${struck.length} of ${voters} voters (with leader) lost`,
    'majority-lost': `${struck.length} of ${voters} voters lost`,
    'rolling-restart': isAlone ? 'restart' : 'rolling restart',
    drain: isAlone ? 'drain' : "drain of the leader's node",
    rollout: 'rollout',
    'power-failure': 'power failure',
    'leader-disk-hung': `${head}'s disk hung`,
    'leader-disk-full': `${head}'s disk full`,
    'election-disk-hung': 'hung disk at an election',
    'election-disk-full': 'full disk at an election',
  }[id];
}

/** A setting or the length of a fault: `10 s`, `2.5 s`. */
export const seconds = (ms: number): string => `${grouped(ms / 1000)} s`;

// ------------------------------------------------------------------------------------------------ the answer

const stoppedText = ({ rows, stoppedOf }: DowntimeTable): readonly string[] =>
  stoppedOf === undefined ? [] : [`Interrupted after ${rows.length} of ${counted(stoppedOf, 'failure')}.`];

/** `Sessions end: leader paused for 12 s.` Empty if no row qualifies. */
function rowsText(
  { rows, setup }: DowntimeTable,
  label: string,
  has: (row: Row) => boolean,
): readonly string[] {
  const titles = rows.filter(has).map(({ failure }) => failureTitle(failure, setup));
  return titles.length === 0 ? [] : [`${label}: ${cutList(titles, 3)}.`];
}

const lossText = (table: DowntimeTable): readonly string[] =>
  rowsText(table, 'Acknowledged writes are lost', ({ figures }) => figures.runsWithLostWrites > 0);

function answer(table: DowntimeTable): readonly string[] {
  const { file, setup, rows, realRelease, stoppedOf } = table;
  if (rows.length === 0 && stoppedOf !== undefined) return stoppedText(table);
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
    ...stoppedText(table),
    ...(setup.failedStart
      ? [
          ...(setup.failedStart.isCutOff
            ? [`${file}: it is unknown whether the first start ends, because its run had too many events.`]
            : [`${file}: the first start of the ensemble never ends.`, ...awayText(setup.failedStart)]),
          'The rest holds for servers that run all the same, without their probes.',
        ]
      : []),
    ...(table.objection?.outcome === 'failed' ? [] : lossText(table)),
    ...[...sitesText(rows, setup), ...leaderText(rows, setup)].map((text) => `${file}: ${text}`),
    ...rows.flatMap(({ failure, figures: { unfinished } }) =>
      unfinished ? [`The ${failureTitle(failure, setup)} does not end: ${waitText(unfinished)}.`] : [],
    ),
    ...line('The service does not return', ({ figures }) => figures.everybodyMs.worst === Infinity),
    ...rows.flatMap((row) => standstillText(row, setup)),
    ...line('Sessions end', ({ figures }) => figures.clients.some(({ ended }) => ended.worst > 0)),
    ...(realRelease === undefined ? [] : [...skipped, ...(differing.length > 0 ? differing : [agreement])]),
  ];
}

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

const siteName = ({ struck }: Failure, { servers }: EnsembleConfig): string =>
  cutList(struck.map(scenarioNames(servers, [])), 3);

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

// ------------------------------------------------------------------------------------------------ tables

export const FIGURE_TITLES = ['nobody writes', 'slowest client', 'sessions ended'];

export function toneOfRow({ figures }: Row): 'bad' | 'warning' | 'plain' {
  const { unfinished, runsWithLostWrites, everybodyMs, clients } = figures;
  if (unfinished !== undefined || runsWithLostWrites > 0 || everybodyMs.worst === Infinity) return 'bad';
  return clients.some(({ ended }) => ended.worst > 0) ? 'warning' : 'plain';
}

export const whatIfsOf = ({ decidedBy, keepsSessions }: Row): readonly SettingChange[] => [
  ...decidedBy,
  ...(keepsSessions === undefined ? [] : [keepsSessions]),
];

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

export function figureCells(
  { everybodyMs, clients }: Figures,
  failure: Failure,
  { plan }: Setup,
): readonly string[] {
  const isAfterRepair = !failure.leavesQuorum && faultMs(failure, plan.ensemble) !== undefined;
  const waits = (spread: Spread, text: (ms: number) => string): string => {
    const wait = (ms: number): string =>
      ms === Infinity ? 'no end' : `${isAfterRepair ? '+' : ''}${ms === 0 ? '0 s' : text(ms)}`;
    return spreadText(spread, wait, 1.25 * spread.median + 500);
  };
  const ended = (spread: Spread, timeout: number): string =>
    spread.worst === 0
      ? 'none'
      : `${spreadText(spread, String, spread.median)} of ${clientNames(plan.ensemble, timeout).length}`;
  return [
    waits(everybodyMs, duration),
    clients.map(({ slowestMs }) => waits(slowestMs, clientWait)).join(' / '),
    clients.every((group) => group.ended.worst === 0)
      ? 'none'
      : clients.map((group, timeout) => ended(group.ended, timeout)).join(' / '),
  ];
}

/** Rounds a wait of 10 s or more to seconds, because each attempt to connect adds a random delay of up to 1 s. */
const clientWait = (ms: number): string =>
  ms < 10_000 ? duration(ms) : seconds(Math.round(ms / 1000) * 1000);

/** The median, followed in brackets by the worst value if that is above `usual`. */
const spreadText = ({ median, worst }: Spread, text: (value: number) => string, usual: number): string =>
  worst > usual ? `${text(median)} (${text(worst)})` : text(median);

const NO_TIMEOUT = 'no timeout';
/** A start, an election and a few attempts to connect explain a wait up to this length. */
const USUAL_WAIT_MS = 4000;

export function decidersText({ decidedBy, figures, standstill }: Row, setup: Setup, between = ', '): string {
  if (standstill?.defect !== undefined) return `the defect ${standstill.defect}`;
  if (decidedBy.length > 0)
    return decidedBy.map(({ setting, from }: SettingChange) => valueText(setting, from, setup)).join(between);
  return figures.clients.some(({ slowestMs }) => slowestMs.median > USUAL_WAIT_MS) ? 'unknown' : NO_TIMEOUT;
}

/** `syncLimit=5 (10 s)`. A limit that is not a whole number of ticks is shown only as a time. */
export function valueText(
  setting: Setting,
  values: readonly number[],
  { plan: { ensemble } }: Setup,
): string {
  const [value = 0] = values;
  if (setting === 'dataSize') return `${dataSizeText(value)} of data`;
  if (setting === 'sessionTimeout') return `session timeout ${values.map(seconds).join(' / ')}`;
  if (setting === 'dnsCache') return `networkaddress.cache.ttl=${value / 1000}`;
  if (setting === 'cnxTimeout') return `cnxTimeout=${value}`;
  if (setting === 'maxNotificationInterval') return `fastleader.maxNotificationInterval=${value}`;
  const ticks = value / ensemble.tickTime;
  return Number.isInteger(ticks)
    ? `${setting}=${ticks} (${seconds(value)})`
    : `${setting} of ${seconds(value)}`;
}

// ------------------------------------------------------------------------------------------------ notes

export function strandedText(stranded: readonly StrandedLibrary[]): readonly string[] {
  const titlesOf = (isCertain: boolean): readonly string[] =>
    stranded
      .filter((one) => one.isCertain === isCertain)
      .map(({ library, releases }) => {
        const { title } = CLIENT_LIBRARIES[library];
        return releases === undefined ? title : `${title} with ZooKeeper ${versionsText(releases)}`;
      });
  const never = titlesOf(true);
  const maybe = titlesOf(false);
  if (never.length === 0) return [];
  return [
    [
      `After all pods were replaced, these libraries never come back until the application creates a new client: ${never.join('; ')}.`,
      ...maybe.map((title) => `${title} may not come back either.`),
      'They keep the addresses of the old pods. A connect string that names a Service with a cluster IP avoids that.',
    ].join(' '),
  ];
}

export function assumedText(setup: Setup): string {
  const { ensemble, data, release = REPAIRED } = setup.plan;
  const version = isNewerThanKnown(release) ? releaseName(release) : release;
  const servers = isRepaired(release) ? 'the repaired model' : `ZooKeeper ${version}`;
  const timeouts = setup.sessionsMs.map((ms) => seconds(grantedMs(ms, ensemble)));
  const clients = `${clientsPerTimeout(ensemble)} Java clients${timeouts.length > 1 ? ' for each of the session timeouts' : ' with sessions of'} ${timeouts.join(' / ')}`;
  const stated = data && `${dataSizeText(data.bytes)} of data in ${counted(data.znodes, 'znode')}`;
  return `Assumed: ${listed([`${servers} (--release)`, `${clients} (--sessions)`, `${stated ?? 'little data'} (--data)`, 'a quiet network'])}.`;
}

export function notes({ setup, seeds, rows }: DowntimeTable): readonly string[] {
  const { ensemble } = setup.plan;
  const hasRepair = rows.some(
    ({ failure }) => !failure.leavesQuorum && faultMs(failure, ensemble) !== undefined,
  );
  return [
    seeds.count === 1
      ? `One run each, with the seed ${seeds.at(0)}.`
      : `Medians of ${counted(seeds.count, 'seed')}; a worst run that stands out is in brackets.`,
    ...(hasRepair ? ['+: nobody can write while the fault lasts, and this time comes after its end.'] : []),
    ...(rows.some((row) => row.decidedBy.length === 0)
      ? ['A setting is named only if runs with another value were faster, by a paired test.']
      : []),
    ...(rows.some(({ failure }) => isAtElection(failure))
      ? ['At an election: the disk of the follower that will win it fails, and then the leader is restarted.']
      : []),
    assumedText(setup),
    `One more client writes${setup.sessionsMs.length > 1 ? ', with the shortest session timeout' : ''}.`,
    ...(rows.some(({ failure }) => failure.id === 'drain')
      ? [
          `A new pod starts ${seconds(NEW_POD_MS)} after the deletion, and needs no time to get into the DNS. Probes run only in the drain, the rollout and the failures of disks.`,
        ]
      : []),
    ...(ensemble.localSessionsEnabled
      ? ['These sessions are local (localSessionsEnabled), so they end when their server stops serving.']
      : []),
    ...boundNotes(setup, rows),
  ];
}

/** Notes on session timeouts outside minSessionTimeout and maxSessionTimeout, which servers silently replace. */
function boundNotes({ plan: { ensemble }, sessionsMs }: Setup, rows: readonly Row[]): readonly string[] {
  const whatIfs = rows.flatMap(whatIfsOf);
  const tried = whatIfs.flatMap((one) => (one.setting === 'sessionTimeout' ? one.to : []));
  const notesOf = (timeouts: readonly number[], text: (asked: string, bound: string) => string): string[] =>
    [...new Set(timeouts)].flatMap((ms) => {
      const granted = grantedMs(ms, ensemble);
      const bound = `${granted > ms ? 'min' : 'max'}SessionTimeout`;
      return granted === ms ? [] : [text(seconds(ms), `${bound} (${seconds(granted)})`)];
    });
  return [
    ...notesOf(sessionsMs, (asked, bound) => `A client that asks for ${asked} gets ${bound}.`),
    ...notesOf(tried, (asked, bound) => `A session timeout of ${asked} also needs another ${bound}.`),
  ];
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
