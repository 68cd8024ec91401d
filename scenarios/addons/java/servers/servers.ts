/** Finds the real ZooKeeper of a command, and decides which scenarios it can carry out. */
import { assert, defined } from '../../../../protocol/assert.ts';
import { changedDefaults } from './read-defaults.ts';
import type { JarDefaults } from '../../../../sim/addons/java/plan/jar-defaults.ts';
import { exactName } from '../../../../protocol/release/release.ts';
import {
  nearestVersion,
  DEFAULT_VERSION,
  NEWEST,
  versionNamed,
} from '../../../../protocol/release/versions.ts';
import { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { realRefusals } from '../../../../sim/addons/java/plan/real-refusals.ts';
import { findJars } from '../../../../sim/addons/java/servers/installation.ts';
import { Launcher } from '../../../../sim/addons/java/servers/launcher.ts';
import { lockstepClasses } from '../../../../sim/addons/java/servers/lockstep-classes.ts';
import { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { namedPath } from '../../../format/library.ts';
import { UsageError } from '../../../io/errors.ts';
import { DISK } from '../../../io/files.ts';
import { type Problem, sortProblems, toProblem } from '../../../io/problem.ts';
import { YamlSource } from '../../../format/yaml/yaml-source.ts';
import { checkFit } from './fit.ts';
import { inJavaFolder } from './java-folder.ts';
import { checkedProperties, shownProperties } from './properties.ts';
import { isRestart } from '../../../../sim/model/plan/fault-plan.ts';

export interface ServerOptions {
  /** The numbers or paths of the releases. The first is that of the ensemble. */
  readonly zookeeper?: readonly string[] | undefined;
  /** System properties for each server, as `NAME=VALUE`. */
  readonly property?: readonly string[] | undefined;
  /** The release that the caller expects to find. */
  readonly release?: string | undefined;
  /** True for real time instead of lockstep. */
  readonly realTime?: boolean | undefined;
}

export interface RealServers {
  /** A LockstepHost runs them in virtual time, and a Launcher in real time. */
  readonly runner: LockstepHost | Launcher;
  /** The release of the ensemble, as its jar names it. */
  readonly release: string;
  /** The release that plans name: the same one, or the last before it that the simulator knows. */
  readonly simulatedRelease: string;
  /** The same for all releases that were given. */
  readonly simulatedReleases: readonly string[];
  /** For each release, the defaults in which it differs from the nearest one that Zabsim knows. */
  readonly defaults: JarDefaults['defaults'];
  /** The options with which the servers were opened. */
  readonly options: ServerOptions;
}

/**
 * Opens the servers for `work`, and removes their temporary files afterwards. Returns undefined if `signal` aborts the
 * work. Throws UsageError if Java or ZooKeeper is missing, or is not what the options say.
 */
export async function withRealServers<Result>(
  options: ServerOptions,
  signal: AbortSignal,
  work: (servers: RealServers) => Promise<Result>,
): Promise<Result | undefined> {
  const { zookeeper = [], realTime = false } = options;
  const properties = checkedProperties(options.property);
  return inJavaFolder('lockstep', signal, async (folder) => {
    const jars = await findJars(zookeeper, new Cache(folder), signal);
    const defaultsOf = (releases: readonly string[]): Promise<JarDefaults['defaults']> =>
      Array.fromAsync(jars, (one, index) =>
        changedDefaults(one, releases[index] ?? '', new Cache(folder), signal),
      );
    const openHost = async (): Promise<LockstepHost> => {
      const classes = await lockstepClasses(jars, folder, signal);
      const defaults = await defaultsOf(classes.releases.map(({ release }) => release));
      return new LockstepHost(
        { ...classes, defaults, properties, shownProperties: shownProperties(properties) },
        folder,
      );
    };
    const runner = realTime ? await Launcher.open(zookeeper, signal, properties) : await openHost();
    try {
      const opened = serversOf(runner, options);
      const servers = realTime ? { ...opened, defaults: await defaultsOf(runner.releases) } : opened;
      // Of several builds of one release, only the first ever runs.
      for (const number of new Set(runner.releases)) {
        const first = defined(jars[runner.releases.indexOf(number)], `the jars of ${number}`);
        const release = versionNamed(number) ?? nearestVersion(number) ?? DEFAULT_VERSION;
        await checkFit(runner, { jars: first, release }, folder, signal);
      }
      return await work(servers);
    } finally {
      await runner.close();
    }
  });
}

export const isInLockstep = (
  servers: RealServers,
): servers is RealServers & { readonly runner: LockstepHost } => servers.runner instanceof LockstepHost;

/** For callers that haven't asked for real time. */
export function hostOf(servers: RealServers): LockstepHost {
  assert(isInLockstep(servers), 'the servers run in lockstep');
  return servers.runner;
}

export function serversOf(runner: RealServers['runner'], options: ServerOptions = {}): RealServers {
  const release = defined(runner.releases[0], 'the release of the ensemble');
  const simulatedReleases = runner.releases.map((one) => nearestVersion(one) ?? DEFAULT_VERSION);
  const [simulatedRelease = DEFAULT_VERSION] = simulatedReleases;
  if (options.release !== undefined && exactName(options.release) !== exactName(release))
    throw new UsageError(
      `--release ${options.release}: the real servers are ZooKeeper ${release}, and the simulator runs the same release; leave --release out, or give that release with --zookeeper`,
    );
  const defaults = (runner instanceof LockstepHost ? runner.classes.defaults : undefined) ?? [];
  return { runner, release, simulatedRelease, simulatedReleases, defaults, options };
}

/** The names by which a plan can ask for the given jars. The first is the simulated release of the ensemble. */
export const releasesAtHand = ({ simulatedReleases, runner }: RealServers): readonly string[] => [
  ...new Set([...simulatedReleases, ...runner.releases]),
];

/** The releases that single servers and restarts name. */
export const otherReleasesIn = ({ serverReleases = [], timeline }: RunPlan): readonly string[] => [
  ...new Set([
    ...serverReleases.map(({ release }) => release),
    ...timeline.flatMap(({ fault }) => (isRestart(fault) ? (fault.release ?? []) : [])),
  ]),
];

/**
 * Why real servers cannot carry out the scenario, with the places in its file. Without `servers`, only what none
 * can carry out is named, which needs no Java.
 */
export function refusalsOf(scenario: string, plan: RunPlan, servers?: RealServers): readonly Problem[] {
  const releases =
    servers === undefined
      ? [NEWEST, ...otherReleasesIn(plan).flatMap((name) => versionNamed(name) ?? [])]
      : releasesAtHand(servers);
  const refusals = realRefusals(
    { ...plan, release: releases[0] },
    releases,
    servers === undefined || isInLockstep(servers),
  );
  if (refusals.length === 0) return [];
  const file = namedPath(scenario) ?? scenario;
  const content = DISK.read(file);
  const source = content.ok ? YamlSource.parse(file, content.text) : undefined;
  return sortProblems(
    refusals.map(({ path, reason }) => {
      const message = `refused with --real. ${reason}`;
      const config = path[0] === 'ensemble' ? plan.config : undefined;
      // A tape is no YAML.
      if (config !== undefined || !(source instanceof YamlSource))
        return toProblem({ file: config ?? file, line: 0, column: 0 }, message, '');
      return source.keyProblem(path, message, '');
    }),
  );
}
