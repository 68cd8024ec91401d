import type { RecordedServers, RunPlan } from '../../../../sim/model/plan/plan.ts';
import { type KnownJarsRerun, onKnownReleases, rerunOnKnownJars } from './known-jars.ts';
import type { ServerSettings } from '../../../../protocol/settings.ts';
import { withDefaultsOfJars } from '../../../../sim/addons/java/plan/jar-defaults.ts';
import { strikesCalls } from '../../../../sim/model/plan/fault-plan.ts';
import { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { runRound } from '../../../../sim/addons/java/servers/round.ts';
import { isRepeatable } from '../../../../sim/run/repeat.ts';
import type { RunRequest } from '../../../io/run-to-end.ts';
import { OTHER_SEEDS } from '../../../explain/replay/other-seeds.ts';
import { compare, type Comparison } from './comparison.ts';
import { type MissedCall, missedCalls } from './missed-calls.ts';
import { type Observation, observe } from './observation.ts';
import { inRoundFolder, keepRoundFolder } from './round-folder.ts';
import { otherReleasesIn, type RealServers } from './servers.ts';
import { jarFor } from '../../../../sim/addons/java/plan/real-refusals.ts';
import { Signs } from './signs.ts';
import { brokenInOrder, suspectsOf } from './suspects.ts';
import type { TraceSink } from '../../../../sim/model/trace/trace-events.ts';
import { repeatRound, inNewJvm } from './repeat.ts';
import { lockstepSettingsOf, type SettingsOfRun } from '../../../../sim/addons/java/plan/real-settings.ts';
import { unlessStopped } from '../../../../sim/io/stopping.ts';
import { REAL_SERVERS } from '../../../../sim/addons/java/proxy/real-server-kind.ts';

/** A run on real servers that has ended, and how it compares with the simulator. */
export interface Round extends Comparison, Pick<RealServers, 'release' | 'simulatedRelease'> {
  /** From 1. */
  readonly number: number;
  readonly observed: Observation;
  /** The simulated runs that the round was compared with. The first has the seed of the round. */
  readonly simulated: readonly Observation[];
  /** The releases of the jars that single servers and restarts take. */
  readonly otherReleases: readonly string[];
  /** Known defects of the release that violate the same rule as the first broken promise. */
  readonly suspects: readonly string[];
  /** The broken promises for which the trace has the sign of a known defect of the release. */
  readonly signs: readonly { readonly promise: string; readonly defect: string }[];
  readonly missedCalls?: readonly MissedCall[] | undefined;
  /** The real time that the clock of the round did not count, because the machine was busy. */
  readonly lagMs: number;
  readonly wallMs: number;
  /** Only for a failure on jars that Zabsim doesn't know. */
  readonly knownJars?: KnownJarsRerun | undefined;
  /** The defaults in which unknown jars differ from the nearest known release. */
  readonly changedDefaults?:
    readonly { readonly release: string; readonly settings: Partial<ServerSettings> }[] | undefined;
  /** Only in lockstep: what has to be the same for the same run. */
  readonly lockstep?: RecordedServers | undefined;
  readonly settings?: SettingsOfRun | undefined;
  /** Only for a failure in lockstep: whether a new JVM has made the same run. */
  readonly repeatable?: boolean | undefined;
  /** Where the logs and data of the servers are kept. Only if the round has failed or differs. */
  readonly folder?: string | undefined;
}

export interface RecordedRound {
  readonly round: Round;
  /** The plan with all that the servers said. With the same seed it repeats the round, and needs no Java. */
  readonly plan: RunPlan;
}

/** How far a round is: at a time of its plan, or at the simulated seed with this number. */
export type RoundProgress = { readonly atMs: number } | { readonly seeds: number };
type OnProgress = (progress: RoundProgress) => void;

/** With so many seeds, what the simulator does in one run of five is missed in about 1 % of all comparisons. */
const MAX_SEEDS = 20;
/** A run that elects without end costs a hundred times as much, so no further seed follows so many of these. */
const MAX_ENDLESS = 3;

const isEndless = ({ milestones }: Observation): boolean =>
  milestones.filter(({ kind }) => kind === 'leader').length > 100;

interface RoundOptions {
  readonly number: number;
  /** An empty folder for the files of servers in real time. */
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly onProgress?: (atMs: number) => void;
}

const planFor = (plan: RunPlan, { runner: { releases }, defaults }: RealServers): RunPlan =>
  withDefaultsOfJars(plan, { releases, defaults });

/** Returns the plan with the recording of the round, and what the round has shown. */
export async function makeRound(
  given: RunRequest,
  servers: RealServers,
  { number, ...options }: RoundOptions,
): Promise<{ readonly plan: RunPlan; readonly observed: Observation; readonly wallMs: number }> {
  const { runner } = servers;
  const run = { ...given, plan: planFor(given.plan, servers) };
  const startedMs = performance.now();
  const wallMs = (): number => Math.round(performance.now() - startedMs);
  if (!(runner instanceof LockstepHost)) {
    const plan = await runRound(run.plan, run.seed, { ...options, launcher: runner });
    return { plan, wallMs: wallMs(), observed: await observe({ ...run, plan }, options.signal) };
  }
  const [answers, longerAnswers]: [string[], string[]] = [[], []];
  const live = runner.attach(run.plan, { round: number, answers, longerAnswers });
  const observed = await observe({ ...run, plan: live }, options.signal, options.onProgress);
  const longer = { round: number, answers: longerAnswers };
  const lockstep = { round: number, builds: runner.builds, answers, longer };
  const real = { kind: REAL_SERVERS, reports: [], lagMs: 0, lockstep };
  return { plan: { ...run.plan, real }, observed, wallMs: wallMs() };
}

function changedDefaultsOf({ runner: { releases }, defaults }: RealServers): Round['changedDefaults'] {
  const changed = releases
    .map((release, index) => ({ release, settings: defaults[index] ?? {} }))
    .filter(({ settings }) => Object.keys(settings).length > 0);
  return changed.length > 0 ? changed : undefined;
}

/** The rounds of one plan on real servers, with the simulated runs that they share. */
export class Rounds {
  readonly #run: RunRequest;
  readonly #servers: RealServers;
  readonly #signal: AbortSignal;
  /** The simulated runs that the comparisons have needed so far. */
  readonly #simulated: Observation[] = [];
  #count = 0;

  /** The seed draws the delays of the network and the targets of faults. In lockstep, it also decides all the rest. */
  constructor({ scenario, seed, plan }: RunRequest, servers: RealServers, signal: AbortSignal) {
    this.#run = { scenario, seed, plan: { ...plan, release: servers.simulatedRelease } };
    this.#servers = servers;
    this.#signal = signal;
  }

  /** Makes one more round, which `sinks` read. Rejects with the reason of the signal, or with RealServersError. */
  async next(onProgress: OnProgress, sinks: readonly TraceSink[] = []): Promise<RecordedRound> {
    const { runner, release, simulatedRelease } = this.#servers;
    const signal = this.#signal;
    const { name } = this.#run.plan;
    const signs = new Signs(this.#run.plan);
    const run = { ...this.#run, options: { sinks: [signs, ...sinks] } };
    const number = ++this.#count;
    return inRoundFolder(name, signal, async (folder) => {
      const { plan, observed, wallMs } = await makeRound(run, this.#servers, {
        number,
        folder,
        signal,
        onProgress: (atMs) => onProgress({ atMs }),
      });
      // No simulated seed refuses a handshake, so further ones would explain nothing.
      const comparison = await this.compare(observed, onProgress, observed.result.refusals ? 1 : MAX_SEEDS);
      const suspects = await suspectsOf(plan, observed.result, signal);
      const settings = lockstepSettingsOf(plan).summary;
      const lagMs = plan.real?.lagMs ?? 0;
      const isKept = observed.result.verdict !== 'kept' || comparison.differences.length > 0;
      const missed = unlessStopped(() => this.#missedCalls(observed, number));
      const repeatable = isKept ? unlessStopped(() => this.#repeat(observed, number, folder)) : undefined;
      const knownJars = await this.#onKnownJars(observed, number);
      const round = {
        knownJars,
        changedDefaults: changedDefaultsOf(this.#servers),
        ...comparison,
        release,
        otherReleases: otherReleasesIn(run.plan).flatMap(
          (other) => runner.releases[jarFor(other, runner.releases)] ?? [],
        ),
        simulatedRelease,
        number,
        lockstep: runner instanceof LockstepHost ? runner.recorded : undefined,
        settings: settings.passedOn.length + settings.withheld.length > 0 ? settings : undefined,
        observed,
        missedCalls: missed,
        repeatable,
        suspects,
        signs: brokenInOrder(observed.result).flatMap((broken) =>
          signs.defectsOf(broken).map((defect) => ({ promise: broken.name, defect })),
        ),
        lagMs,
        wallMs,
        simulated: [...this.#simulated],
        folder: isKept ? keepRoundFolder(folder, name) : undefined,
      };
      return { plan, round };
    });
  }

  #onKnownJars({ result }: Observation, number: number): Promise<KnownJarsRerun | undefined> {
    const signal = this.#signal;
    return rerunOnKnownJars({ plan: this.#run.plan, result }, this.#servers, signal, (plan, known) =>
      inRoundFolder(plan.name, signal, async (folder) => {
        const { observed } = await makeRound({ ...this.#run, plan }, known, { number, folder, signal });
        return observed.result;
      }),
    );
  }

  #missedCalls({ result }: Observation, round: number): Round['missedCalls'] {
    const { runner } = this.#servers;
    return runner instanceof LockstepHost ? missedCalls(runner, this.#run.plan, result, round) : undefined;
  }

  /** In lockstep, only a repetition writes logs. A mere difference is not worth the start of a JVM. */
  #repeat({ result }: Observation, round: number, folder: string): Round['repeatable'] {
    const [{ runner }, { plan }] = [this.#servers, this.#run];
    if (!(runner instanceof LockstepHost)) return undefined;
    if (result.verdict !== 'kept') return isRepeatable([inNewJvm(runner, { round, folder })], plan, result);
    repeatRound(runner, plan, result.seed, { round, folder });
    return undefined;
  }

  /**
   * Simulates further seeds as long as the round shows something that none of them has shown. The simulator makes no
   * calls, so a plan that strikes one is compared with no seed.
   */
  async compare(observed: Observation, onProgress?: OnProgress, most = MAX_SEEDS): Promise<Comparison> {
    if (strikesCalls(this.#run.plan)) return { agrees: true, differences: [] };
    const comparison = (): Comparison => compare(this.#run.plan, observed, this.#simulated);
    const isEnough = (): boolean => this.#simulated.length > 0 && comparison().differences.length === 0;
    const seeds = [...new Set([this.#run.seed, ...OTHER_SEEDS])].slice(this.#simulated.length, most);
    // What inspections find is not compared, and it would hide what is.
    const plan = { ...onKnownReleases(planFor(this.#run.plan, this.#servers)), inspections: undefined };
    for (const seed of seeds) {
      if (isEnough() || this.#simulated.filter(isEndless).length >= MAX_ENDLESS) break;
      onProgress?.({ seeds: this.#simulated.length + 1 });
      this.#simulated.push(await observe({ ...this.#run, plan, seed }, this.#signal));
    }
    return comparison();
  }
}
