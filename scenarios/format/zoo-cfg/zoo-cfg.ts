import type { HealthProbe, ProbeKind } from '../../../sim/model/catalogues/health-probes.ts';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import type { ServerSettings } from '../../../protocol/settings.ts';
import { type Problem, sortProblems, toProblem } from '../../io/problem.ts';
import { TEMPLATE } from '../../io/text-file.ts';
import { checkFlags, checkKeys, knownTo } from './check-keys.ts';
import { checkFile, checkServers, checkVoterCount, isDistributed, ownersOf } from './checks.ts';
import { parseHierarchy } from './groups.ts';
import { javaTrim } from './java-text.ts';
import { checkDnsFlags, dnsCacheMs } from './dns-flags.ts';
import { checkJavaOptions, systemProperties } from './jvm-flags.ts';
import { checkMetrics } from './metrics.ts';
import { missingFlag, noFile, type OpenDynamicFile, readMembers, readServerLines } from './members.ts';
import type { OwnFile, Place } from './own-file.ts';
import { ProblemList, FILE_START, firstError } from './problem.ts';
import { parseProperties, type Property } from './properties.ts';
import { neededRelease, rulesOf } from './rules.ts';
import { Secrets } from './secrets.ts';
import type { ServerLine } from './server-line.ts';
import { readServerSettings, statedIn } from './server-settings.ts';
import { Settings } from './settings.ts';
import { toServers } from './to-servers.ts';
import { type QuorumPeerConfig, quorumPeerConfig } from './verdict.ts';
import { compareVersions } from '../../../protocol/release/versions.ts';

export { parseMyid } from './myid.ts';

/**
 * Reads a zoo.cfg (QuorumPeerConfig.parse). Defaults are ZooKeeper's own: tickTime is 3000, and an ensemble must have
 * initLimit and syncLimit.
 *
 * Differs: we list every problem instead of the first one. A single participant runs the quorum code, as with
 * standaloneEnabled=false. TLS, SASL, the oracle and several addresses for one server are not simulated.
 */
export type ZooCfgResult = {
  /** The version of ZooKeeper by whose rules the file was read. */
  readonly version: string;
  /** An option of the JVM without which ZooKeeper refuses the file. The file is read as if it were given. */
  readonly missingFlag: string | undefined;
  readonly dataDir: string | undefined;
  /** The four-letter words that the servers answer; `*` is all of them. */
  readonly fourLetterWords: readonly string[];
  /** The result of QuorumPeerConfig.parse. Mistakes that stop the server only after parsing are no `error` here. */
  readonly zookeeper: QuorumPeerConfig | { readonly error: string };
  readonly warnings: readonly Problem[];
  /** What the simulation does in another way than a real ensemble with this file. */
  readonly notes: readonly Problem[];
} & (
  | { readonly ok: true; readonly config: EnsembleConfig; readonly own: OwnFile }
  | { readonly ok: false; readonly problems: readonly Problem[] }
);

/** How the servers are started. */
export interface Launch {
  /** The version of ZooKeeper; the default one if absent. */
  readonly version?: string | undefined;
  /** Options of the JVM, as `JVMFLAGS` and `SERVER_JVMFLAGS` have them. */
  readonly jvmFlags?: string | undefined;
  /** These settings override those of the file. */
  readonly settings?: Partial<ServerSettings>;
  /** The files of other servers are read too, so the client ports that this one lacks need no note. */
  readonly hasOtherFiles?: boolean;
  /** Each server is in a container, so several on one machine can have the same client port. */
  readonly hasOwnPorts?: boolean;
  /** All Compose files and manifests that were given to the command. One may define what another refers to. */
  readonly together?: readonly { readonly file: string; readonly text: string }[];
  readonly stated?: StatedServers | undefined;
  /** The simulated data size. The deployment reader checks that it fits into the containers' memory. */
  readonly dataBytes?: number | undefined;
  /** Read a deployment as if its containers had no CPU limits. `filesOfToken` sets this for old tokens. */
  readonly ignoresCpuLimits?: boolean;
}

/** Facts that the user states about the servers of a deployment, in addition to what its files say. */
export interface StatedServers {
  /** The services or workloads that are the servers. */
  readonly names?: readonly string[] | undefined;
  /** The ZooKeeper release of each image, by its whole name. The key `*` is for images whose tag names no release. */
  readonly releases?: ReadonlyMap<string, string> | undefined;
  /** The zoo.cfg of the servers. `any` gives them a typical one, for a caller that needs only their containers. */
  readonly zooCfg?: { readonly text: string; readonly at: Place } | 'any' | undefined;
  /** What each health probe checks, for probes whose command Zabsim cannot understand. */
  readonly probes?: Partial<Record<ProbeKind, HealthProbe['ask']>> | undefined;
}

/** Never throws, whatever the text is. `file` is the name of the file in messages. */
export function parseZooCfg(
  text: string,
  openDynamicFile: OpenDynamicFile = noFile,
  file = 'zoo.cfg',
  { version, jvmFlags = '', settings: given = {}, hasOtherFiles = false, hasOwnPorts = false }: Launch = {},
  isLatin = false,
): ZooCfgResult {
  const rules = rulesOf(version);
  const problemList = new ProblemList(file, isLatin);
  const parsed = parseProperties(text, problemList);
  const properties = knownTo(rules, parsed, problemList);
  const own = properties.filter(({ key }) => !key.startsWith('server.'));
  const settings = new Settings(own, problemList, rules, systemProperties(jvmFlags));
  const members = readMembers(properties, settings, openDynamicFile, problemList);
  const lines = readServerLines(members, settings);
  checkServers(lines, settings, members.problemList, hasOtherFiles);
  // A line that didn't parse is missing from `lines`, so their number would mislead.
  if (members.properties.filter(({ key }) => key.startsWith('server.')).length === lines.length)
    checkVoterCount(lines, members.problemList);
  checkFile(settings, problemList, lines);
  noteTlsLines(lines, members.problemList);
  const config: EnsembleConfig = {
    ...readServerSettings(settings, isDistributed(lines, settings), given),
    // With an oracle, ZooKeeper counts votes without groups.
    ...(settings.has('oraclePath') ? {} : parseHierarchy(members.properties, lines, members.problemList)),
    servers: toServers(lines, settings, members.problemList, { hasOtherFiles, hasOwnPorts }),
  };
  if (config.groups !== undefined) checkQuorums(config, lines, members.problemList);
  checkKeys(properties, settings, problemList);
  checkFlags(settings, problemList);
  checkDnsFlags(settings.flags, problemList);
  checkJavaOptions(jvmFlags, rules.version, problemList);
  checkMetrics(settings, problemList);
  const found = [...new Set([problemList, members.problemList])];
  const error = firstError(found.flatMap(({ refusals }) => refusals));
  const all = sortProblems(found.flatMap((one) => one.problems));
  const blamed = all.find((one) => found.some(({ ofPlaceholders }) => ofPlaceholders.includes(one)));
  const template = all.length > 0 ? templateProblem(file, properties, blamed) : undefined;
  const problems = template === undefined ? all : [template];
  const rest = {
    version: rules.version,
    missingFlag: missingFlag(lines, settings),
    dataDir: settings.text('dataDir'),
    fourLetterWords: readFourLetterWords(settings),
    zookeeper: error === undefined ? quorumPeerConfig(config, lines, settings) : { error },
    warnings: template ? [] : sortProblems(found.flatMap((one) => one.warnings)),
    notes: sortProblems(found.flatMap((one) => one.notes)),
  };
  if (problems.length > 0) return { ok: false, problems, ...rest };
  const written = [...linesOf(properties, file), ...linesOf(members.properties, members.problemList.file)];
  const owners = (lines.length > 0 ? ownersOf(lines, settings) : config.servers).map(({ sid }) => sid);
  const ownFile = {
    file,
    config,
    isDistributed: isDistributed(lines, settings),
    lines: new Map(written),
    secrets: new Secrets(text),
    owners,
    version: rules.version,
    ignoredKeys: parsed.map(({ key }) => key).filter((key) => neededRelease(key, rules)),
    flags: new Map([...settings.flags].filter(([key]) => key.startsWith('zookeeper.'))),
    statedSettings: statedIn(settings),
    dnsCacheMs: dnsCacheMs(settings.flags),
    fourLetterWords: rest.fourLetterWords,
  };
  return { ok: true, config, own: ownFile, ...rest };
}

/** Says once that the TLS ports in the server lines aren't simulated, as `checkKeys` does for secureClientPort. */
function noteTlsLines(lines: readonly ServerLine[], problemList: ProblemList): void {
  const first = lines.find(({ secure }) => secure !== undefined);
  const message = 'the TLS port in a server line has no effect in the simulation: connections have no TLS';
  if (first !== undefined) problemList.note(first.position, message);
}

const linesOf = (properties: readonly Property[], file: string) =>
  properties.map(
    ({ key, value, keyAt }) => [key, { value: javaTrim(value), at: { file, ...keyAt } }] as const,
  );

/** If the file is an unrendered template, returns one problem that replaces all others. Comments are ignored. */
function templateProblem(
  file: string,
  properties: readonly Property[],
  ofPlaceholder: Problem | undefined,
): Problem | undefined {
  const first = properties.find(({ key, value }) => /\{[{%]|<%/.test(key + value));
  if (first === undefined) return undefined;
  return ofPlaceholder ?? toProblem({ file, ...first.keyAt }, TEMPLATE, 'the file as it is on a server');
}

/** Observers have no vote, but their weight counts in their group (QuorumHierarchical). */
function checkQuorums(config: EnsembleConfig, lines: readonly ServerLine[], problemList: ProblemList): void {
  const verifier = createVerifier(config);
  if (problemList.refusals.length > 0 || verifier.containsQuorum(verifier.votingMembers)) return;
  const message = 'no quorum is possible with these groups and weights, so there will never be a leader';
  problemList.obstacle(
    'weight',
    lines[0]?.position ?? FILE_START,
    message,
    'participants with weight in most of the groups',
  );
}

/** The four-letter words that 3.4 answers by default: all but the two that take long with many watches. */
const USUAL_IN_3_4 = 'conf cons crst dump envi gtmk isro mntr ruok srst srvr stat stmk wchs'.split(' ');

/**
 * The four-letter words that the servers answer (FourLetterCommands.isEnabled); `*` is all of them. Before 3.4.10 and
 * 3.5.3 there was no whitelist.
 */
function readFourLetterWords(settings: Settings): readonly string[] {
  const { version } = settings.rules;
  const since = (first: string): boolean => compareVersions(version, first) >= 0;
  const is34 = !since('3.5.0');
  if (!since(is34 ? '3.4.10' : '3.5.3')) return ['*'];
  const written = settings.property('zookeeper.4lw.commands.whitelist');
  if (written === undefined && is34) return USUAL_IN_3_4;
  const isReadOnly = settings.property('readonlymode.enabled') === 'true';
  const words = (written ?? '').split(',').map((word) => word.trim());
  return [...words.filter((word) => word !== ''), ...(isReadOnly ? ['isro'] : []), 'srvr'];
}
