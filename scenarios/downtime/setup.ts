/** Reads the files and options of `zabsim downtime`. */
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { refusedConfig } from '../io/release-not-tested.ts';
import { writeScenario } from '../format/scenario.ts';
import { flagEdits, overrideEdits } from '../format/edits.ts';
import { variantEdits } from '../format/variants.ts';
import { NO_FILES } from '../io/files.ts';
import { assert } from '../../protocol/assert.ts';
import type { EnsembleConfig } from '../../protocol/config.ts';
import type { Sid } from '../../protocol/ids.ts';
import { versionIn } from '../../protocol/release/release.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { duration, grouped } from '../../sim/kernel/numbers.ts';
import { DEFAULT_SESSION_MS } from '../../sim/model/plan/new-client.ts';
import { existingRelease } from '../format/existing-release.ts';
import type { StatedServers } from '../format/zoo-cfg/zoo-cfg.ts';
import { defectsShownBy } from '../format/zoo-cfg/known-defects.ts';
import type { OwnFiles } from '../format/zoo-cfg/own-file.ts';
import { type LoadedZooCfg, loadEnsemble, loadText } from '../format/loader.ts';
import { Names, withShortHosts } from '../format/names.ts';
import { defaultSettlingMs } from '../format/phases.ts';
import { readStatedData, statedData } from '../format/stated-data.ts';
import { BadInput, UsageError } from '../io/errors.ts';
import type { Problem } from '../io/problem.ts';
import { objectionOf } from '../format/zoo-cfg/objections.ts';
import { localClientsOnly, risksOfMachines } from '../format/zoo-cfg/risks.ts';
import { unusableTimeouts } from '../format/zoo-cfg/timeouts.ts';
import { survivalOf } from '../format/zoo-cfg/survival.ts';
import { type Failure, failuresOf, isAtElection } from './failures.ts';
import { grantedMs } from '../explain/experiments/other-settings.ts';
import type { Setup } from './plans.ts';
import { strandedLibraries } from './stranded-libraries.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';

export interface DowntimeOptions {
  readonly release?: string | undefined;
  readonly jvmFlags?: string | undefined;
  /** The session timeouts that clients ask for, in ms. */
  readonly sessions?: readonly number[] | undefined;
  /** Each names the servers of one site: `zk1,zk2`. */
  readonly site?: readonly string[] | undefined;
  /** As in the `data:` of a scenario: `5GB`. */
  readonly data?: string | undefined;
  readonly znodes?: number | undefined;
  readonly stated?: StatedServers | undefined;
  /** The choices of one variant, such as `ensemble.syncLimit=2`. */
  readonly choices?: readonly string[] | undefined;
}

export interface LoadedSetup {
  readonly setup: Setup;
  readonly failures: readonly Failure[];
  readonly warnings: readonly Problem[];
}

/** Limits on the ensemble. The cost grows with the square of the servers, and with the ticks of the longest timeout. */
const MAX = { servers: 15, ticks: 2000, timeoutMs: 600_000 };

/** A zoo.cfg or a deployment, as it was read. */
export interface Input extends Pick<LoadedZooCfg, 'hosting' | 'assumed' | 'conflicts' | 'warnings'> {
  readonly path: string;
  readonly config: EnsembleConfig;
  readonly files: OwnFiles;
  readonly release: string | undefined;
  /** `--release` was given, so `release` applies to all servers. */
  readonly isReleaseGiven: boolean;
  /** Its servers cannot all run, because of the `conflicts`. */
  readonly isRefused: boolean;
}

/** A file from which no ensemble could be read. */
export interface Unusable extends Pick<Input, 'path' | 'release' | 'hosting'> {
  readonly problems: readonly Problem[];
}

/** Reads a zoo.cfg or a deployment. Mistakes in the file are returned; a bad option throws UsageError. */
export function tryInput(path: string, options: DowntimeOptions, inputFiles: InputFiles): Input | Unusable {
  const { jvmFlags, stated } = options;
  if (options.release !== undefined) existingRelease(options.release);
  const launch = { version: versionIn(options.release), jvmFlags, stated, dataBytes: dataOf(options)?.bytes };
  const read = loadEnsemble(path, launch, inputFiles);
  const { config, files, hosting, conflicts } = read;
  const release = options.release ?? hosting?.release;
  if (config === undefined || files === undefined)
    return { path, release, ...(hosting && { hosting }), problems: [...read.problems, ...conflicts] };
  return {
    ...read,
    path,
    config,
    files,
    release,
    isReleaseGiven: options.release !== undefined,
    isRefused: hosting?.isRefused ?? conflicts.length > 0,
    warnings: [...read.warnings, ...read.notes],
  };
}

/** Throws BadInput or UsageError. */
export function loadSetup(path: string, options: DowntimeOptions, inputFiles: InputFiles): LoadedSetup {
  const input = tryInput(path, options, inputFiles);
  if (!('config' in input)) throw refusedConfig(input.release, input.problems);
  const { hosting, files } = input;
  const defects = defectsShownBy(files).flatMap(({ warning }) => (warning.objection ? [warning] : []));
  const warnings = [...defects, ...unsimulatedFailures(input, options), ...input.warnings];
  if (input.isRefused) throw new BadInput(input.conflicts);
  const own = setupOf(input, { ...input.config, servers: withShortHosts(input.config.servers) }, options);
  const plan = varied(own.plan, options);
  const config = plan === own.plan ? input.config : plan.ensemble;
  checkLimits(config, options);
  const hasPods = hosting?.hasPods ?? false;
  const setup = {
    ...own,
    plan,
    ...(hasPods && { stranded: strandedLibraries() }),
  };
  const sites = (options.site ?? []).map((servers) => siteOf(servers, config));
  // Only failures that force an election with a bad disk wait for initLimit. If it is too long, only they are skipped.
  const failures = failuresOf(config, sites, hasPods).filter(
    (failure) => !isAtElection(failure) || !isTooLong(config.initLimit * config.tickTime, config),
  );
  const isUnequal = warnings.some(({ isOfUnequalServers }) => isOfUnequalServers);
  return { setup: isUnequal ? { ...setup, settingsOf: input.files[0].file } : setup, failures, warnings };
}

/** The warnings with which `check` fails a file, and that no run can show, such as a `dataDir` in /tmp. */
function unsimulatedFailures(
  { files, config, hosting }: Input,
  { choices = [] }: DowntimeOptions,
): Problem[] {
  const risks = [
    // With --vary, a variant may replace the zoo.cfg's timeouts, so those aren't a reason to fail.
    ...(choices.length === 0 ? files.flatMap(unusableTimeouts) : []),
    // In a container, volumes and published ports decide these, and the deployment's own warnings cover them.
    ...(hosting === undefined ? files.flatMap((file) => localClientsOnly(file, files)) : []),
    ...risksOfMachines(files, config).filter(
      ({ cause }) => hosting === undefined || cause !== 'temporaryData',
    ),
  ];
  return risks.filter((risk) => objectionOf(risk) !== undefined);
}

/** Changes the ensemble and its environment as the same choices would change a scenario. */
function varied(plan: RunPlan, { choices = [], release, data, znodes }: DowntimeOptions): RunPlan {
  if (choices.length === 0) return plan;
  // The plan already has the flags' values. They're edits too, so that the loader refuses a variant that cancels one.
  const loaded = loadText('--vary', writeScenario(plan, '', 'byHand'), NO_FILES, [
    ...flagEdits('--data', 'data.size', data),
    ...flagEdits('--znodes', 'data.znodes', znodes),
    ...variantEdits({ scenario: '', choices }, NO_FILES),
    ...overrideEdits({ release }),
  ]);
  if (!loaded.ok) throw new BadInput(loaded.problems);
  return loaded.plan;
}

export function setupOf(input: Input, ensemble: EnsembleConfig, options: DowntimeOptions): Setup {
  const { release, hosting, assumed } = input;
  const { statedSettings } = input.files[0];
  const empty = loadText(
    '',
    'name: downtime\ndescription: A failure.\nensemble: { servers: [zk] }\ndns: { publishAfter: 0s }\nduration: 1s',
  );
  assert(empty.ok, 'the scenario without clients and faults is valid');
  const { dns, ...environment } = empty.plan;
  return {
    plan: {
      ...environment,
      ensemble,
      release: release ?? environment.release,
      ...(statedSettings.length > 0 && { statedSettings }),
      settlingMs: defaultSettlingMs(ensemble),
      data: dataOf(options),
      // Only some rows have the probes, so this takes just the CPU limit.
      cpu: (hosting?.inPlan(empty.plan) ?? environment).cpu,
    },
    sessionsMs: sessionsOf(options),
    imageRelease: hosting?.release,
    assumed: assumed?.map(({ message }) => message),
    ...(dns && hosting?.podRules(input.config, input.files, dns)),
  };
}

const sessionsOf = ({ sessions = [DEFAULT_SESSION_MS] }: DowntimeOptions): readonly number[] =>
  [...new Set(sessions)].sort((a, b) => a - b);

const isTooLong = (ms: number, { tickTime }: EnsembleConfig): boolean =>
  ms > Math.min(MAX.timeoutMs, MAX.ticks * tickTime);

/**
 * Throws UsageError if the ensemble is beyond `MAX` or can elect no leader. With `waitsForSilence` false, servers only
 * stop cleanly, so no run waits for syncLimit and it may be of any length.
 */
export function checkLimits(config: EnsembleConfig, options: DowntimeOptions, waitsForSilence = true): void {
  const { servers, tickTime, syncLimit } = config;
  if (servers.length > MAX.servers)
    throw new UsageError(
      `the ensemble has ${servers.length} servers, and \`downtime\` takes ${MAX.servers} at most`,
    );
  if (survivalOf(config).servers < 0)
    throw new UsageError('the ensemble can never elect a leader; `zabsim check` says why');
  const longestMs = Math.max(
    waitsForSilence ? syncLimit * tickTime : 0,
    grantedMs(Math.max(...sessionsOf(options)), config),
  );
  if (isTooLong(longestMs, config))
    throw new UsageError(
      `syncLimit or a session timeout is ${duration(longestMs)}, and \`downtime\` takes ${duration(MAX.timeoutMs)} or ${grouped(MAX.ticks)} ticks at most; write a scenario instead`,
    );
}

function dataOf({ data: size, znodes }: DowntimeOptions): Setup['plan']['data'] {
  if (size === undefined && znodes !== undefined)
    throw new UsageError('--znodes needs --data, such as --data 5GB');
  if (size === undefined) return undefined;
  const { data, error } = statedData.safeParse({ size, znodes });
  if (data !== undefined) return readStatedData(data);
  const [issue] = error.issues;
  const given = issue?.path[0] === 'size' ? `--data ${size}` : `--znodes ${String(znodes)}`;
  throw new UsageError(`${given}: expected ${issue?.message ?? ''}`);
}

function siteOf(text: string, { servers }: EnsembleConfig): readonly Sid[] {
  const names = new Names(servers, new Map());
  const sids = text.split(',').map((name) => {
    const sid = names.sidOf(name.trim());
    if (sid !== undefined) return sid;
    const meant = nearestWord(name, names.serverNames());
    const help =
      meant === undefined ? `expected ${names.serverNames().join(', ')}` : `did you mean ${meant}?`;
    throw new UsageError(`--site ${text}: there is no server \`${name}\`; ${help}`);
  });
  return [...new Set(sids)];
}
