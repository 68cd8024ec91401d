/** What all commands with `--real` do first: they open the servers, and load the scenarios for them. */
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { exactName, versionIn } from '../../../../protocol/release/release.ts';
import { BadInput, UsageError } from '../../../../scenarios/io/errors.ts';
import type { RunRequest } from '../../../../scenarios/io/run-to-end.ts';
import { pick } from 'es-toolkit/object';
import { loadPlanSources } from '../../../../scenarios/load/sources.ts';
import { missingProperties } from '../../../../scenarios/addons/java/servers/properties.ts';
import {
  isInLockstep,
  otherReleasesIn,
  type RealServers,
  refusalsOf,
  type ServerOptions,
  withRealServers,
} from '../../../../scenarios/addons/java/servers/servers.ts';
import { isNamedBy } from '../../../../sim/model/catalogues/call-faults.ts';
import { methodsIn } from '../../../../sim/addons/java/servers/lockstep-classes.ts';
import { nearestWord } from '../../../../sim/kernel/nearest-word.ts';
import { isOfCall } from '../../../../sim/model/plan/fault-plan.ts';
import { jarFor } from '../../../../sim/addons/java/plan/real-refusals.ts';
import { printable } from '../../../text/layout/display-width.ts';
import { problemsText } from '../../../text/commands/problem-text.ts';
import { DEFAULT_REAL_SEED, propertiesText } from '../../../text/run/reproduce.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import { ExitStatus } from '../../../cli/exit-status.ts';
import { type LoadedRun, type OneRunOptions, unusedClassesWarning } from '../../../cli/load.ts';
import { withProgress } from '../../../cli/progress.ts';
import { givenSeed } from '../../../cli/seeds.ts';
import { LockstepSettings } from '../../../../sim/addons/java/plan/real-settings.ts';
import { withShortTokens } from '../../../../scenarios/explain/replay/token.ts';
import { assumedTexts, unusedTexts, withheldTexts } from '../text/settings-text.ts';

/** The options that all commands have for real servers. */
export interface RealOptions extends ServerOptions {
  readonly rounds?: number;
  readonly isReplay?: boolean;
}

export async function withServers(
  deps: CommandLineDeps,
  options: ServerOptions,
  work: (servers: RealServers) => Promise<ExitStatus>,
): Promise<ExitStatus> {
  const status = await withProgress(
    deps,
    'getting the jars, and fitting the hooks to Java and ZooKeeper',
    ({ end }) =>
      withRealServers(options, deps.interruptSignal(), (servers) => {
        end();
        return work(servers);
      }),
  );
  if (status === undefined) deps.stderr.write('Interrupted: a round that had not ended proves nothing.\n');
  return status ?? ExitStatus.INTERRUPTED;
}

/** `word` is the scenario or the token as the command has it. */
export type RealRun = LoadedRun & { readonly word: string };

/**
 * Loads the scenarios, and prints why some are refused. Throws BadInput if all are. Without `servers`, that needs no
 * Java. With them, the release of the jars decides how a zoo.cfg is read.
 */
export async function realRuns(
  deps: CommandLineDeps,
  names: readonly string[],
  options: OneRunOptions & RealOptions,
  servers?: RealServers,
): Promise<readonly [RealRun, ...RealRun[]]> {
  const { sources, warnings } = await loadPlanSources(names, {
    ...pick(options, ['config', 'java', 'variants']),
    release: servers?.simulatedRelease,
    areServersReal: true,
    files: await deps.inputFiles(),
  });
  if (servers === undefined)
    deps.stderr.write(
      problemsText(
        warnings.filter(({ isOfOtherLines }) => !isOfOtherLines),
        'warning',
      ),
    );
  else deps.stderr.write(unusedClassesWarning(sources, options));
  const runs = sources.map((source): RealRun => {
    const seed = options.seed ?? source.recorded?.seed ?? givenSeed(options, deps) ?? DEFAULT_REAL_SEED;
    const { scenario } = source;
    return { scenario, seed, plan: source.planOf(seed).plan, source, word: source.word };
  });
  if (servers !== undefined)
    for (const run of runs) {
      checkRecordedProperties(deps, run, options);
      deps.stderr.write(await methodNotes(run, servers, deps.interruptSignal()));
    }
  const refusals = runs.map(({ scenario, plan }) => refusalsOf(scenario, plan, servers));
  const [first, ...others] = runs.filter((_, index) => refusals[index]?.length === 0);
  const last = first === undefined ? refusals.pop() : undefined;
  for (const problems of refusals) deps.stderr.write(problemsText(problems));
  if (first === undefined) throw new BadInput(last ?? []);
  return [first, ...others];
}

/** A replay is refused, because it would call a failure fixed whose feature is only switched off. */
function checkRecordedProperties(deps: CommandLineDeps, run: LoadedRun, options: RealOptions): void {
  const missing = missingProperties(run.source, options.property);
  if (missing.length === 0) return;
  const text = printable(
    `${run.source.token ? 'the token' : run.scenario} was recorded with system properties, which a file never sets; if you trust them, add ${propertiesText(missing)}`,
  );
  if (options.isReplay === true) throw new UsageError(text);
  deps.stderr.write(`note: ${text}\n`);
}

/**
 * Throws UsageError for a delay in a method that the servers lack, which would test nothing. A recorded failure and the
 * scenario of a defect get only a note, because they serve releases with different methods.
 */
async function methodNotes(
  { scenario, plan, source }: LoadedRun,
  servers: RealServers,
  signal: AbortSignal,
): Promise<string> {
  const struck = plan.timeline.flatMap(({ fault }) =>
    isOfCall(fault) ? [fault.in, fault.calledBy ?? []].flat() : [],
  );
  const delayed = [...(plan.preempt ?? []), ...(plan.suspend ?? [])];
  const named = [...new Set([...delayed, ...struck])];
  if (named.length === 0 || !isInLockstep(servers)) return '';
  const classNames = named.map((method) => method.replace(/\..*/, ''));
  const methods = await methodsIn(servers.runner.classes, classNames, signal);
  const textOf = (method: string): string => {
    const nearest = nearestWord(method, methods);
    const hint =
      nearest === undefined
        ? '; check the spelling, and name the class that declares it'
        : `; did you mean ${nearest}?`;
    return printable(
      `${scenario} ${delayed.includes(method) ? 'delays' : 'strikes a call in'} ${method}, but the real servers have no such method${hint}`,
    );
  };
  const exists = (name: string): boolean =>
    delayed.includes(name) ? methods.has(name) : [...methods].some((method) => isNamedBy(method, name));
  const missing = named.filter((name) => !exists(name));
  const refused = missing.find((name) => delayed.includes(name));
  if (refused !== undefined && (source.recorded ?? plan.history) === undefined)
    throw new UsageError(textOf(refused));
  return missing.map((name) => `note: ${textOf(name)}\n`).join('');
}

/** Says if the servers have another release than the scenario names. */
export function releaseNote({ scenario, plan }: RunRequest, servers: RealServers): string {
  const { releases } = servers.runner;
  const note = (named: string | undefined, real: string | undefined): string =>
    named === undefined || real === undefined || exactName(named) === real
      ? ''
      : `${printable(`note: ${withShortTokens(scenario)} names the release ${named}, but runs as ${real}, which the real servers have`)}\n`;
  const ofRestarts = otherReleasesIn(plan).map((name) => note(name, releases[jarFor(name, releases)]));
  // A scenario that names no version has the default one, or else the repaired model.
  const named = [DEFAULT_VERSION, undefined].includes(versionIn(plan.release)) ? undefined : plan.release;
  return [note(named, servers.release), ...ofRestarts].join('');
}

/** For commands whose reports are not those of rounds, which say this themselves. */
export function settingNotes({ plan }: RunRequest, servers: RealServers): string {
  const { summary } = new LockstepSettings(plan, isInLockstep(servers) ? servers.runner.builds : undefined);
  return [...withheldTexts(summary), ...unusedTexts(summary), ...assumedTexts(summary)]
    .map((text) => `note: ${text}\n`)
    .join('');
}
