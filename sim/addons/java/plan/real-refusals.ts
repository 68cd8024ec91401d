import { USUAL_CPU } from '../../../model/plan/plan-defaults.ts';
import { isEnsembleOfOneVoter } from '../../../../protocol/membership.ts';
import { exactName, versionsWith } from '../../../../protocol/release/release.ts';
import { compareVersions, nearestVersion, versionNamed } from '../../../../protocol/release/versions.ts';
import {
  defaultOf,
  definitionOf as settingOf,
  type ServerSettings,
  SETTING_NAMES,
  type SettingName,
  settingOn,
  withDefaults,
} from '../../../../protocol/settings.ts';
import { MAX_FRAME_LENGTH } from '../../../../protocol/wire/jute-reader.ts';
import { grouped } from '../../../kernel/numbers.ts';
import type { TraceEventType } from '../../../model/trace/trace-events.ts';
import { type ClientPlan, hostOf } from '../../../model/plan/client-plan.ts';
import { isOfCall, isRestart, type TimelineEntry } from '../../../model/plan/fault-plan.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import { dataSizeText } from '../../../kernel/quantities.ts';

/** A part of a scenario that real servers cannot carry out. */
export interface RealRefusal {
  /** Its place in the scenario file. */
  readonly path: readonly (string | number)[];
  readonly reason: string;
}

/** False if there is nothing to refuse. */
type Reason = string | false;

/** All servers run on this machine. */
export const MAX_SERVERS = 15;
/** Each server has the stated data in its heap and on the disk. */
const MAX_DATA = { bytes: 2 ** 31, znodes: 10_000_000 };
export const HOUR_MS = 3_600_000;

/** No hook reports these events. */
export const UNREPORTED_EVENTS: readonly TraceEventType[] = [
  'ignored',
  'reloaded',
  'logsDeleted',
  'purged',
  'sessionMovedRefused',
  'sessionStep',
];

/**
 * The index of the jars for a release that a plan names, or −1. The first jars are those of the ensemble. Jars that
 * Zabsim does not know also answer to the name under which it simulates them.
 */
export function jarFor(release: string | undefined, releases: readonly string[]): number {
  if (release === undefined) return 0;
  const name = exactName(release);
  const matches = [
    releases.findIndex((one) => exactName(one) === name),
    releases.findIndex((one) => nearestVersion(one) === name),
  ];
  return matches.find((index) => index >= 0) ?? -1;
}

/** The settings that the ensemble changes, and that real servers of this release would silently ignore. */
export const unknownSettings = (ensemble: ServerSettings, release: string): readonly SettingName[] =>
  SETTING_NAMES.filter(
    (name) =>
      compareVersions(release, sinceOf(name)) < 0 &&
      settingOn(release, ensemble, name) !==
        settingOn(release, { ...ensemble, [name]: defaultOf(name, ensemble) }, name),
  );

/**
 * Whether real servers of this release can be given this purgeInterval. QuorumPeerConfig.parseProperties reads whole
 * hours, and since 3.10.0 also milliseconds that fit into an int.
 */
export const takesPurgeInterval = (release: string, ms: number): boolean =>
  ms % HOUR_MS === 0 || (compareVersions(release, '3.10.0') >= 0 && Number.isInteger(ms) && ms < 2 ** 31);

export const dialWildcards = (releases: readonly string[]): boolean =>
  releases.some((one) => versionsWith('ZOOKEEPER-2164').includes(exactName(one)));

/** `releases` are those of the jars that are at hand, and the first is that of the ensemble. */
export const realRefusals = (
  plan: RunPlan,
  releases: readonly string[],
  isInLockstep = false,
): readonly RealRefusal[] => [
  ...refusalsOfEnsemble(plan, releases, isInLockstep),
  ...at(['cpu'], hasOwnCpu(plan) && 'Real servers have the cores of their machine.'),
  ...(isInLockstep ? [] : refusalsInRealTime(plan)),
  ...at(
    ['healthy'],
    plan.healthy !== undefined && 'This promise needs exact times, which real threads do not keep.',
  ),
  ...at([], plan.tape !== undefined && 'A tape has the session ids and zxids of the simulated servers.'),
  ...plan.clients.flatMap((client) => at(['clients', client.name], ...reasonsOfClient(client))),
  ...plan.timeline.flatMap((entry, index) => at(['timeline', index], ...reasonsOfFault(entry, releases))),
  ...plan.expectations.flatMap((one, index) =>
    at(['expect', index], one.kind === 'event' && unreported(one.event)),
  ),
];

const ONE_CLOCK = 'In real time, all servers read the same clock. With --real, each has its own.';

const refusalsInRealTime = ({
  data,
  clients,
  clocks,
  dns,
  durationMs,
  inspections,
  timeline,
}: RunPlan): readonly RealRefusal[] => [
  ...at(['data'], ...reasonsOfData(data)),
  ...at(['dns'], dns !== undefined && 'In real time, the names of servers always resolve. Use --real.'),
  ...at(['inspections'], inspections !== undefined && 'Inspections need virtual time. Use --real.'),
  ...at(['clocks'], clocks.length > 0 && ONE_CLOCK),
  ...at(['clients'], clients.some(({ java }) => java) && 'Java clients need virtual time. Use --real.'),
  ...at(['duration'], durationMs > HOUR_MS && 'A round in real time can last an hour at most.'),
  ...timeline.flatMap(({ fault }, index) =>
    at(
      ['timeline', index],
      fault.kind === 'clock' && ONE_CLOCK,
      isOfCall(fault) && 'Single calls can be struck only in virtual time. Use --real.',
    ),
  ),
];

const hasOwnCpu = ({ cpu = USUAL_CPU }: RunPlan): boolean =>
  cpu.cores !== USUAL_CPU.cores || cpu.speed !== USUAL_CPU.speed;

const at = (path: RealRefusal['path'], ...reasons: readonly Reason[]): readonly RealRefusal[] =>
  reasons.flatMap((reason) => (reason === false ? [] : [{ path, reason }]));

function refusalsOfEnsemble(
  { ensemble, serverReleases = [], timeline }: RunPlan,
  releases: readonly string[],
  isInLockstep: boolean,
): readonly RealRefusal[] {
  const [release = ''] = releases;
  const { servers, constants, purgeInterval } = ensemble;
  const laterLines = timeline.flatMap(({ fault }) => (isRestart(fault) ? (fault.lines ?? []) : []));
  // A restart keeps the ensemble's purgeInterval unless it sets its own.
  const keepPurgeInterval = [
    ...serverReleases,
    ...timeline.flatMap(({ fault }) =>
      isRestart(fault) && fault.settings?.purgeInterval === undefined ? [fault] : [],
    ),
  ].flatMap((one) => releases[jarFor(one.release, releases)] ?? []);
  const ofServers = [
    servers.length > MAX_SERVERS && `There can be ${MAX_SERVERS} real servers at most.`,
    isEnsembleOfOneVoter(ensemble) &&
      release.startsWith('3.4.') &&
      'Before 3.5, an ensemble needs two voters.',
    [...servers, ...laterLines].some(({ wildcard }) => wildcard) &&
      dialWildcards(releases) &&
      (!isInLockstep || ensemble.reconfigEnabled) &&
      'In real time or with reconfigEnabled, real servers get their names instead of 0.0.0.0, which would hide ZOOKEEPER-2164.',
    ...servers.flatMap(({ host, clientAddress = host, secureClientAddress = host }) =>
      [...new Set([host, clientAddress, secureClientAddress])].map(badHost),
    ),
    ...serverReleases.map((own) => missingRelease(own.release, releases)),
  ];
  return [
    ...at(['ensemble'], ...ofServers),
    ...at(
      ['ensemble', 'constants'],
      constants !== undefined && 'Real servers have these numbers in their code.',
    ),
    ...at(['ensemble', 'purgeInterval'], badPurgeInterval(purgeInterval, [release, ...keepPurgeInterval])),
    ...unknownSettings(ensemble, release).flatMap((name) => at(['ensemble', name], lacks(release, name))),
  ];
}

const reasonsOfData = ({ bytes, znodes }: RunPlan['data'] = { bytes: 0, znodes: 1 }): readonly Reason[] => [
  (bytes > MAX_DATA.bytes || znodes > MAX_DATA.znodes) &&
    `Each real server holds the data, so there can be ${dataSizeText(MAX_DATA.bytes)} in ${grouped(MAX_DATA.znodes)} znodes at most.`,
  bytes / znodes > MAX_FRAME_LENGTH && 'A znode of real servers has less than 1 MiB. State more znodes.',
];

const reasonsOfClient = (client: ClientPlan): readonly Reason[] => [
  client.java === undefined &&
    (client.code !== undefined || client.external === true) &&
    "Only Zabsim's own clients and Java clients can use real servers.",
  badHost(hostOf(client)),
];

function reasonsOfFault(
  { fault, trigger, ending }: TimelineEntry,
  releases: readonly string[],
): readonly Reason[] {
  const countsEffects = fault.kind === 'crash' && (fault.afterEffects ?? fault.afterWrites) !== undefined;
  const asksOtherPort = fault.kind === 'flood' && fault.sessions && fault.port !== 'client';
  return [
    countsEffects && 'The effects and writes of a real server cannot be counted. Use `when` with an event.',
    fault.kind === 'shuffleLists' && 'Real servers have the order of their hash tables.',
    fault.kind === 'slowCpu' &&
      fault.speed !== undefined &&
      'Real servers have the speed of their machine. Use `stage`.',
    asksOtherPort && 'A flood can ask real servers for sessions only on the client port.',
    isRestart(fault) && missingRelease(fault.release, releases),
    ...(isRestart(fault) ? reasonsOfSettings(fault.settings, releases[jarFor(fault.release, releases)]) : []),
    trigger.kind === 'when' && unreported(trigger.event),
    ending?.kind === 'untilEvent' && unreported(ending.event),
  ];
}

function reasonsOfSettings(
  changed: Partial<ServerSettings> | undefined,
  release: string | undefined,
): readonly Reason[] {
  if (changed === undefined || release === undefined) return [];
  const settings = withDefaults(changed);
  return [
    badPurgeInterval(settings.purgeInterval, [release]),
    ...unknownSettings(settings, release).map((name) => lacks(release, name)),
  ];
}

function badPurgeInterval(ms: number, releases: readonly string[]): Reason {
  const release = releases.find((one) => !takesPurgeInterval(one, ms));
  return (
    release !== undefined &&
    `ZooKeeper ${release} can't take this purgeInterval. Use whole hours, or since 3.10.0, whole milliseconds up to 596 hours.`
  );
}

const lacks = (release: string, name: SettingName): string =>
  `ZooKeeper ${release} lacks the setting ${name}, which came with ${sinceOf(name)}.`;

const sinceOf = (name: SettingName): string => settingOf(name).inZooKeeper.since;

/** A host is written into the zoo.cfg of real servers, where a line break would begin a setting of its own. */
const badHost = (host: string): Reason =>
  !/^[\w.:[\]-]+$/.test(host) && `${JSON.stringify(host)} is not a host name or an IP address.`;

const missingRelease = (release: string | undefined, releases: readonly string[]): Reason =>
  jarFor(release, releases) < 0 &&
  `The jars of the release ${release} are not at hand. Add --zookeeper ${versionNamed(release ?? '') ?? 'RELEASE'} after the --zookeeper of the ensemble.`;

const unreported = (event: TraceEventType): Reason =>
  UNREPORTED_EVENTS.includes(event) && `Real servers do not report the event ${event}.`;
