import { knownRelease } from '../../../sim/model/plan/plan-release.ts';
import { delimitedHost } from '../../../protocol/config.ts';
import { withoutDefects } from '../../../protocol/release/release.ts';
import { versionIn } from '../../../sim/addons/serve/commands/version.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import { withoutSecretDigests } from '../../../sim/model/plan/public-logins.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { ClockPlan } from '../../../sim/model/plan/environment-plan.ts';
import { WALL_START_MS } from '../../../sim/world/process/simulated-process.ts';
import { overrideEdits } from '../../format/edits.ts';
import { loadEnsemble, loadText, loadZooCfg } from '../../format/loader.ts';
import { BadInput } from '../../io/errors.ts';
import type { Problem } from '../../io/problem.ts';
import type { InputFiles } from '../../format/ensemble-reader.ts';

/** Real clients can have this many sessions at once, unless the scenario declares its own external clients. */
const MAX_SESSIONS = 6000;
/** A served ensemble runs until its user stops it, so its fault phase gets a duration that is never reached. */
const TEN_YEARS_MS = 10 * 365 * 24 * 3600 * 1000;

/** Servers purge their old files even if zoo.cfg does not ask for it, because simulated disks are in memory. */
const PURGE_INTERVAL_MS = 10_000;
/** Servers take snapshots more often than by default, because each purge would otherwise keep 300,000 txns. */
const SNAP_COUNT = 10_000;
const DEFAULT_SERVERS = 3;

/**
 * A scenario without delays, workload and faults, so that tests do not wait. `ensemble` is the number of servers, or
 * the `ensemble` of a scenario file.
 */
export const quickScenario = (ensemble: number | object): string => `name: served
description: An ensemble for real clients, without simulated delays.
ensemble: ${JSON.stringify(typeof ensemble === 'number' ? { servers: ensemble, snapCount: SNAP_COUNT } : ensemble)}
network: { latency: 0ms, offset: 0ms }
disks: { fsync: 0ms }
processes: { boot: 0ms, stage: 0ms }
cpu: unlimited
duration: 1s
`;

/** An ensemble that is served without a scenario. `config` is the path of a zoo.cfg, and replaces `servers`. */
interface QuickEnsemble {
  readonly servers?: number | undefined;
  readonly config?: string | undefined;
  readonly release?: string | undefined;
}

/**
 * The plan of `quickScenario`. Throws BadInput if there can be no such ensemble. Only `config` needs `files`.
 * The warnings about it are added to `warnings`.
 */
export function quickPlan(
  { servers = DEFAULT_SERVERS, config, release }: QuickEnsemble,
  files?: InputFiles,
  warnings: Problem[] = [],
): RunPlan {
  const text = quickScenario(config === undefined ? servers : { config });
  const loaded = loadText('', text, files, overrideEdits({ release }));
  if (!loaded.ok) throw new BadInput(loaded.problems, loaded.warnings);
  if (config !== undefined) warnings.push(...loaded.warnings);
  // `quickScenario` has `cpu: unlimited`, which would override the CPU limit of a deployment.
  const hosting = config && files ? loadEnsemble(config, {}, files).hosting : undefined;
  return hosting ? { ...loaded.plan, cpu: hosting.inPlan(loaded.plan).cpu } : loaded.plan;
}

/**
 * The whitelist of four-letter words. Without a zoo.cfg all words are allowed, so that programs can ask whether the
 * servers are ready. If each server has its own file, the first file decides, as for all settings. `config` replaces
 * the ensemble of a scenario, and with it the list `ofScenario`.
 */
export function allowedFourLetterWords(
  { config, release }: QuickEnsemble,
  files: InputFiles,
  ofScenario?: readonly string[],
): readonly string[] {
  if (config === undefined) return ofScenario ?? ['*'];
  const launch = { version: versionIn(release) };
  const zooCfg = loadZooCfg(config, launch, files) ?? loadZooCfg(config.replace(/,.*/, ''), launch, files);
  return zooCfg?.fourLetterWords ?? ['*'];
}

/** The plan with external clients, without an end, and with wall clocks that show the real time `wallMs`. */
export function servedPlan(plan: RunPlan, wallMs: number): RunPlan {
  const { ensemble, ...others } = withExternalClients(plan);
  return {
    ...others,
    ensemble: { ...ensemble, purgeInterval: ensemble.purgeInterval || PURGE_INTERVAL_MS },
    release: withoutRaces(plan),
    clocks: clocksFrom(plan, wallMs - WALL_START_MS),
    durationMs: TEN_YEARS_MS,
  };
}

/**
 * Adds external clients unless the plan has some. Each session of a real client occupies one of them. Digests get
 * stand-ins, because real clients may log in with their passwords.
 */
export function withExternalClients(written: RunPlan, sessions = MAX_SESSIONS): RunPlan {
  const plan = withoutSecretDigests(written);
  const hasSome = plan.clients.some(({ external, java }) => external === true && java === undefined);
  return hasSome ? plan : { ...plan, clients: [...plan.clients, ...externalClients(plan, sessions)] };
}

/**
 * The plan with the real ports, if /zookeeper/config has client addresses. Some clients, such as Curator's, connect to
 * what they find there.
 */
export function withRealPorts(plan: RunPlan, host: string, ports: readonly number[]): RunPlan {
  const { ensemble } = plan;
  const servers = ensemble.servers.map((server, index) => {
    const clientPort = ports[index] ?? server.clientPort;
    if (server.clientAddress === undefined) return server;
    return { ...server, clientPort, clientAddress: `${delimitedHost(host)}:${clientPort}` };
  });
  return { ...plan, ensemble: { ...ensemble, servers } };
}

/**
 * Switches ZOOKEEPER-4537 off if steps take no time. A real commit processor misses a commit only in a tiny part of a
 * step, but without a duration every commit would fall into that part.
 */
function withoutRaces({ release, processes: { stage } }: RunPlan): string | undefined {
  const takesNoTime = stage.kind === 'constant' && stage.ms === 0;
  const hasRace = release !== undefined && knownRelease(release).commitProcessorMissesWakeUps;
  return takesNoTime && hasRace ? withoutDefects(release, ['ZOOKEEPER-4537']) : release;
}

const clocksFrom = ({ ensemble, clocks }: RunPlan, startMs: number): readonly ClockPlan[] =>
  ensemble.servers.map(({ sid }) => {
    const { offsetMs = 0, driftPpm = 0 } = clocks.find((clock) => clock.sid === sid) ?? {};
    return { sid, offsetMs: startMs + offsetMs, driftPpm };
  });

const externalClients = ({ ensemble }: RunPlan, count: number): readonly ClientPlan[] =>
  Array.from({ length: count }, (_, index) => ({
    name: `client-${index + 1}`,
    // All real clients get this address, wherever they are. Checkers must know the address, because ACLs can name it.
    address: '127.0.0.1',
    servers: ensemble.servers.map(({ sid }) => sid),
    sessionTimeoutMs: 10_000,
    reads: 'local',
    startMs: 0,
    activities: [],
    external: true,
  }));
