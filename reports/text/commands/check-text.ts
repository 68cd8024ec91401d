import type { EnsembleConfig } from '../../../protocol/config.ts';
import { problemsText } from './problem-text.ts';
import {
  REAL_ELSEWHERE,
  standInText,
  type UnknownVersion,
  untestedText,
} from '../../../protocol/release/unknown-releases.ts';
import { type Sid, sid as toSid } from '../../../protocol/ids.ts';
import {
  type CheckedFile,
  gigabytes,
  MEGABYTES_PER_SECOND,
  stopsServer,
} from '../../../scenarios/load/check-file.ts';
import type { Review } from '../../../scenarios/format/zoo-cfg/objections.ts';
import { whyRed } from '../../../scenarios/series/green.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import {
  clientPortOf,
  type OwnFiles,
  ownerOf,
  shareMachine,
} from '../../../scenarios/format/zoo-cfg/own-file.ts';
import type { Survival } from '../../../scenarios/format/zoo-cfg/survival.ts';
import type { QuorumPeerConfig } from '../../../scenarios/format/zoo-cfg/verdict.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { counted, duration, grouped, listed } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { type CauseId, CAUSES } from '../../../sim/model/catalogues/causes.ts';
import { joinLines, paragraphs, printable, shortened } from '../layout/display-width.ts';
import { tableLines } from '../layout/table.ts';
import { BROKEN, KEPT, UNKNOWN } from '../run/outcome-text.ts';

/** What the text about a deployment has beyond the text about its zoo.cfg files. */
export interface Additions {
  /** If true, the summary says "ZooKeeper" without a version. */
  readonly isReleaseUnknown?: boolean;
  /** The summary does not warn of this cause of lost writes. */
  readonly expectedLoss?: CauseId | undefined;
  readonly obstacleText?: typeof obstacleText;
  /** The lines below the summary. */
  readonly remarks?: readonly string[];
  /** The paragraphs below the table of servers. */
  readonly blocks?: readonly (readonly string[])[];
}

/** The standard output of `zabsim check`. It is empty if the file has errors and there is nothing to add. */
export function checkedFileText(name: string, checked: CheckedFile, additions: Additions = {}): string {
  const file = printable(name);
  if (checked.kind === 'scenario')
    return checked.loaded.ok ? `${file}: valid, ${contentsText(checked.loaded.plan)}\n` : '';
  const { loaded, warnings, survival } = checked;
  const { version, zookeeper, config, files } = loaded;
  if ('error' in zookeeper)
    return `${file}: ZooKeeper ${version} does not start: ${printable(shortened(zookeeper.error))}\n`;
  if (files === undefined || config === undefined) return '';
  if (loaded.conflicts.length > 0)
    return `${file}: no ${zookeeper.mode === 'standalone' ? 'service' : 'ensemble'}, because a folder or a port is used twice.\n`;
  return zooCfgText(file, { ...loaded, config, zookeeper, files, warnings, survival, ...additions });
}

/** The headline for a file that was checked for a release that Zabsim doesn't know. Empty for other files. */
export const unknownReleaseText = (name: string, unknown: readonly UnknownVersion[]): string =>
  unknown.length === 0
    ? ''
    : joinLines([
        printable(`${UNKNOWN} Not tested: ${name}. ${untestedText(unknown, REAL_ELSEWHERE)}`),
        standInText(unknown),
      ]);

/** A file's errors. They're only warnings for an unknown release, which may accept what the nearest one refuses. */
export function errorsText(problems: readonly Problem[], [unknown]: readonly UnknownVersion[]): string {
  if (unknown === undefined) return problemsText(problems);
  const doubt = `${unknown.nearest} refuses this; ${unknown.version} may not`;
  return problemsText(
    problems.map((one) => ({ ...one, message: `${doubt}: ${one.message}` })),
    'warning',
  );
}

export function checkedFilesText(files: number, wrong: number, red: number): string {
  if (wrong > 0) return `${BROKEN} Errors in ${grouped(wrong)} of ${counted(files, 'file')}.\n`;
  if (red > 0) return `${BROKEN} ${grouped(red)} of ${counted(files, 'file')} did not pass.\n`;
  return `${KEPT} No error in ${counted(files, 'file')}.\n`;
}

/** Says why a configuration is red, and how a statement accepts that. Empty if it is green, or has errors. */
export function reviewText(
  name: string,
  review: Review,
  {
    strict,
    statement = 'a file for --statement',
  }: { readonly strict?: boolean; readonly statement?: string | undefined },
): string {
  const { outcome, toState } = review;
  if (whyRed(review, strict).failsStrict)
    return joinLines([printable(`${BROKEN} ${name}: with --strict, advice fails too.`)]);
  if (toState.length === 0) return '';
  const answer = outcome === 'failed' ? `${BROKEN} ${name}: failed` : `${UNKNOWN} ${name}: not shown`;
  const lines = [
    `${answer}. If that is as you intend, say so in ${statement}:`,
    ...toState.map((line) => `  ${line}`),
  ];
  return joinLines(lines.map((line) => printable(line)));
}

/** Counts what a plan contains. The keys serve both as plural nouns in the text and as fields of the JSON. */
export const planContents = ({
  ensemble,
  clients,
  timeline,
  expectations,
}: RunPlan): Record<string, number> => ({
  servers: ensemble.servers.length,
  clients: clients.length,
  faults: timeline.length,
  expectations: expectations.length,
});

const contentsText = (plan: RunPlan): string =>
  Object.entries(planContents(plan))
    .map(([nouns, count]) => counted(count, nouns.slice(0, -1)))
    .join(', ');

interface AcceptedZooCfg extends Additions {
  readonly version: string;
  readonly missingFlag: string | undefined;
  readonly zookeeper: QuorumPeerConfig;
  readonly config: EnsembleConfig;
  readonly files: OwnFiles;
  readonly warnings: readonly Problem[];
  readonly survival: Survival | undefined;
}

/** Describes how ZooKeeper reads a zoo.cfg, the most important facts first. */
function zooCfgText(file: string, read: AcceptedZooCfg): string {
  const blocks = [
    [`${file}: ${summary(read)}`, ...(read.remarks ?? [])],
    serverLines(read),
    ...(read.blocks ?? []),
    settingLines(read.zookeeper),
    wordLines(read.files),
  ];
  return joinLines(paragraphs(blocks));
}

/** Says why the servers will not serve, if a warning tells it. `who` is `ZooKeeper`, perhaps with its release. */
export function obstacleText(who: string, warnings: readonly Problem[]): string | undefined {
  if (warnings.some(({ cause }) => cause === 'sharedPort'))
    return `${who} cannot open all its ports, because one is used twice`;
  if (warnings.some(({ cause }) => cause === 'defect'))
    return `a known defect of ${who} keeps a server from serving`;
  return warnings.some(stopsServer) ? `not all servers of ${who} can serve` : undefined;
}

function summary(read: AcceptedZooCfg): string {
  const { version, missingFlag, zookeeper, config, warnings } = read;
  const who = read.isReleaseUnknown ? 'ZooKeeper' : `ZooKeeper ${version}`;
  const obstacle = (read.obstacleText ?? obstacleText)(who, warnings);
  if (obstacle !== undefined && read.survival?.servers !== -1) return `${obstacle}: see above.`;
  const start = `${who} ${missingFlag === undefined ? '' : `needs ${missingFlag}, and then `}starts`;
  const losses = warnings.filter(({ cause }) => cause !== undefined && CAUSES[cause].harm === 'dataLost');
  const isWarned = losses.some(({ cause }) => cause !== read.expectedLoss);
  const loss = isWarned ? ' It can lose acknowledged writes: see above.' : '';
  if (zookeeper.mode === 'standalone') {
    const port = config.servers[0]?.clientPort ?? 0;
    return `${start} a single server${port > 0 ? ` on port ${port}` : ''}.${loss} If it fails, there is no service.`;
  }
  const voters = zookeeper.servers.filter(({ role }) => role === 'participant').length;
  const observers = zookeeper.servers.length - voters;
  const members = [
    counted(voters, 'participant'),
    ...(observers > 0 ? [counted(observers, 'observer')] : []),
  ].join(' and ');
  const ensemble = `${start} an ensemble of ${members}`;
  if (read.survival?.servers === -1) return `${ensemble}, which can never elect a leader.`;
  const groups = zookeeper.quorums === undefined ? '' : ', in groups';
  return `${ensemble}${groups}.${loss} ${survivalText(read, losses.length > 0 ? 'goes on after' : 'survives')}`;
}

function survivalText({ survival, zookeeper, config }: AcceptedZooCfg, survives: string): string {
  if (survival === undefined) return 'With the mistakes above, it is unknown whether it survives a failure.';
  const { servers, machines, fatalMachines } = survival;
  const hasGroups = zookeeper.quorums !== undefined;
  if (servers === 0) return hasGroups ? 'The failure of one can stop it.' : 'None of them may fail.';
  const count = `${hasGroups ? 'any ' : ''}${servers}`;
  const entrances = config.servers.filter(({ clientPort }) => clientPort > 0).length;
  if (entrances <= servers)
    return `It keeps a quorum after the failure of ${count}, but clients can reach ${entrances === 0 ? 'none' : `only ${entrances}`} of the servers.`;
  if (machines === servers) return `It ${survives} the failure of ${count}.`;
  const fatal = printable(listed(fatalMachines.map(({ name }) => name)));
  return `It stops if the ${machines === 0 ? `machine ${fatal} fails` : `machines ${fatal} fail`}. Otherwise ${counted(servers, 'process', 'processes')} may fail.`;
}

function serverLines({ zookeeper, config, files }: AcceptedZooCfg): readonly string[] {
  const { servers, myid, clientPort = zookeeper.secureClientPort ?? '-' } = zookeeper;
  if (servers.length === 0) return [];
  // A file's clientPort belongs to one server. Another server on the same machine must have a different port.
  const isOther = (sid: Sid): boolean =>
    files.length > 1 || (sid !== myid && shareMachine(sid, toSid(myid), files));
  const rows = servers.map((server) => {
    const { id, quorumPort, electionPort, role } = server;
    const sid = toSid(id);
    const host = server.host && config.servers.find((one) => one.sid === sid)?.host;
    const own = files.find((file) => ownerOf(file) === sid);
    const assumed = isOther(sid) ? 'in its own file' : clientPort;
    const port = (own && clientPortOf(own)) ?? server.clientPort ?? (own === undefined ? assumed : '-');
    const tls = server.secureClientPort;
    const plain = port === '-' || port === tls ? [] : [port];
    const ports = tls === undefined ? port : [...plain, `${tls} (TLS)`].join(', ');
    return [id, printable(host ?? '') || '(itself)', quorumPort, electionPort, ports, role].map(String);
  });
  return tableLines([['Server', 'host', 'quorum port', 'election port', 'client port', 'role'], ...rows]);
}

/** Lists the allowed four-letter words, per file if they differ. FourLetterCommands.isEnabled always allows `srvr`. */
function wordLines(files: OwnFiles): readonly string[] {
  const wordsOf = ({ fourLetterWords }: OwnFiles[0]): string =>
    fourLetterWords.includes('*') ? 'all' : listed([...new Set([...fourLetterWords, 'srvr'])].sort());
  const groups = [...groupBy(files, wordsOf)];
  return groups.map(([words, some]) => {
    const owners = groups.length === 1 ? '' : ` of ${listed(some.map(({ file }) => file))}`;
    return printable(`Allowed four-letter words${owners}: ${words}.`);
  });
}

/** `duration` would round a few milliseconds to nothing. */
const timeout = (ms: number): string => (ms < 100 ? `${ms} ms` : duration(ms));

function settingLines({
  mode,
  tickTime,
  initLimit,
  syncLimit,
  minSessionTimeout,
  maxSessionTimeout,
}: QuorumPeerConfig): readonly string[] {
  const most = initLimit * tickTime * MEGABYTES_PER_SECOND * 1000;
  const limits = [
    [
      'initLimit',
      timeout(initLimit * tickTime),
      `for a learner to connect and get the data: ${gigabytes(most)} at ${MEGABYTES_PER_SECOND} MB/s`,
    ],
    ['syncLimit', timeout(syncLimit * tickTime), 'of silence, after which leader and learner disconnect'],
  ];
  return tableLines([
    ['Setting', 'time', ''],
    ['tickTime', timeout(tickTime), ''],
    ...(mode === 'distributed' ? limits : []),
    [
      'sessions',
      `${timeout(minSessionTimeout)} to ${timeout(maxSessionTimeout)}`,
      'A client that asks for another timeout gets the nearest of these, without a message.',
    ],
  ]);
}
