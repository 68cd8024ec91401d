/** Repeats an outage in the simulator: with its real settings, and once more for each `--what-if`. */
import { versionIn } from '../../../../protocol/release/release.ts';
import { compareVersions } from '../../../../protocol/release/versions.ts';
import { definitionOf, SETTING_NAMES } from '../../../../protocol/settings.ts';
import { listed } from '../../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { fileKey } from '../../../../sim/kernel/quantities.ts';
import { isBroken, type RunResult } from '../../../../sim/model/trace/result.ts';
import { writeScenario } from '../../../format/scenario.ts';
import { findResponsibleDefects } from '../../../history/runs/defect-finder.ts';
import { UsageError } from '../../../io/errors.ts';
import { runToEnd } from '../../../io/run-to-end.ts';
import type { Seeds } from '../../../io/seeds.ts';
import type { LoggedOutage } from '../incident.ts';
import { OTHER_SETTINGS } from '../../../explain/experiments/other-settings.ts';
import { type Episode, episodeOf, isCutOff, leftOutOf, loggedMsOf, quietEpisodeOf } from './episode.ts';
import { DEFAULT_SCENARIO_FILE, type Planned, planOf, type RealEnsemble } from './plan.ts';
import { type BrokenRun, matchesLogs, outcomeOf, type Repetition, RISKS } from './repetition.ts';
import { checkedWhatIf, wrongWhatIf } from './what-if.ts';

export interface RepetitionOptions {
  /** The file in which the caller saves the scenario. If it is given, an incident without a plan is an error. */
  readonly save?: string | undefined;
  /** Changes such as `syncLimit=2`. Each one is run with all seeds. */
  readonly whatIf?: readonly string[] | undefined;
  readonly seeds?: Seeds | undefined;
}

export type RepetitionProgress =
  | { readonly step: 'seeds'; readonly whatIf: string | undefined; readonly run: number; readonly of: number }
  /** The run with this seed broke a promise, and is run again without known defects to find the responsible one. */
  | { readonly step: 'defects'; readonly seed: string; readonly run: number };

interface RepetitionControl {
  readonly signal: AbortSignal;
  /** Gets the text of the scenario file before the first run, so that the file exists even after an abort. */
  readonly onScenario?: (text: string) => void;
  readonly onProgress?: (progress: RepetitionProgress) => void;
}

/** Twenty runs are enough to show the usual range of an outage's length. */
const DEFAULT_SEEDS: Seeds = { text: '1..20', count: 20, at: (index) => String(index + 1) };

/** What all runs of a repetition share. */
interface RunContext extends RepetitionControl {
  /** The name of the scenario in error messages. */
  readonly scenario: string;
  readonly seeds: Seeds;
}

/** Returns undefined if the signal aborts. Throws UsageError for a `whatIf` that does not fit the ensemble. */
export async function repeatIncident(
  real: RealEnsemble,
  { save, whatIf = [], seeds = DEFAULT_SEEDS }: RepetitionOptions,
  control: RepetitionControl,
): Promise<Repetition | undefined> {
  const { outages, splitBrains, verdict } = real.incident;
  const episode = episodeOf(real.incident);
  const planned = planOf(real, episode ?? quietEpisodeOf(real.incident));
  if ('problem' in planned) {
    if (save !== undefined) throw new UsageError(`${save} is not written: ${planned.problem}`);
    return { repeated: false, reason: planned.problem };
  }
  // All changes are checked first, so that a wrong one leaves no file and costs no runs.
  const variants =
    episode === undefined
      ? []
      : whatIf.map((change) => ({ change, plan: changedPlan(real, episode, change) }));
  control.onScenario?.(writeScenario(planned.plan, headerOf(planned)));
  if (episode === undefined) return { repeated: false, reason: whyNoEpisode(outages) };

  const shared = { ...control, scenario: save ?? DEFAULT_SCENARIO_FILE, seeds };
  const runs = await runSeeds(shared, planned.plan);
  if (runs === undefined) return undefined;
  const outcomes = [];
  for (const { change, plan } of variants) {
    const changed = await runSeeds(shared, plan, change);
    if (changed === undefined) return undefined;
    outcomes.push({ change, ...outcomeOf(changed) });
  }
  const example = await gravestBrokenRun(shared, planned.plan, runs);
  if (example === 'aborted') return undefined;
  const asItWas = outcomeOf(runs);
  return {
    repeated: true,
    from: episode.from,
    loggedSeconds: Math.round(loggedMsOf(episode)) / 1000,
    isCutOff: isCutOff(episode),
    otherOutages: outages.length - episode.outages.length,
    seeds: seeds.count,
    release: planned.release,
    assumptions: planned.notes,
    // No scenario has different lists of members, and without an outage there is no length to compare.
    matchesLogs: splitBrains.length === 0 && verdict !== 'unknown' && matchesLogs(episode, asItWas),
    leftOut: leftOutOf(episode.outages),
    asItWas,
    whatIf: outcomes,
    example,
  };
}

function whyNoEpisode(outages: readonly LoggedOutage[]): string {
  const leftOut = leftOutOf(outages);
  if (leftOut.length > 0)
    return `it repeats faults of processes, links and disks, but not ${listed(leftOut)}`;
  return outages.length === 0
    ? 'the logs show no fault of a server'
    : 'the logs do not tell which server had which fault';
}

/** A setting that the release does not have yet is refused, because the real servers would ignore it. */
function changedPlan(real: RealEnsemble, episode: Episode, text: string): RunPlan {
  const change = checkedWhatIf(text);
  const planned = planOf(real, episode, change);
  if ('problem' in planned) throw wrongWhatIf(text, planned.problem);
  // Check the session limits here, because the loader accepts reversed ones in generated scenarios.
  const { minSessionTimeout, maxSessionTimeout } = planned.plan.ensemble;
  if (minSessionTimeout > maxSessionTimeout)
    throw wrongWhatIf(text, 'minSessionTimeout is above maxSessionTimeout');
  const version = versionIn(planned.plan.release);
  for (const name of SETTING_NAMES.filter((each) => each in change.settings)) {
    const { since } = definitionOf(name).inZooKeeper;
    if (version !== undefined && compareVersions(version, since) < 0)
      throw wrongWhatIf(text, `${version} does not have ${fileKey(name)} yet; try ${text},release=${since}`);
  }
  const { sessionMs } = change;
  return sessionMs === undefined
    ? planned.plan
    : OTHER_SETTINGS.sessionTimeout.changed(planned.plan, () => sessionMs);
}

const headerOf = ({ notes }: Planned): string =>
  [
    'Written by `zabsim logs`. zkN is server N of the logs. Its `id` may differ, so that the same servers lead.',
    ...notes.map((note) => `It has ${note}.`),
  ].join('\n');

/** Returns undefined if the signal aborts. */
async function runSeeds(
  { scenario, seeds, signal, onProgress }: RunContext,
  plan: RunPlan,
  whatIf?: string,
): Promise<RunResult[] | undefined> {
  const results: RunResult[] = [];
  for (let index = 0; index < seeds.count; index++) {
    const onSlice = (): void => onProgress?.({ step: 'seeds', whatIf, run: index + 1, of: seeds.count });
    const result = await runToEnd(
      { scenario, plan, seed: seeds.at(index), options: { slices: false }, onSlice },
      signal,
    );
    if (result === undefined) return undefined;
    results.push(result);
  }
  return results;
}

/**
 * Finds the first run that broke the gravest promise, and the known defect that is responsible. Only one run is
 * examined, because that can take another run for each known defect of the release.
 */
async function gravestBrokenRun(
  { scenario, signal, onProgress }: RunContext,
  plan: RunPlan,
  runs: readonly RunResult[],
): Promise<BrokenRun | 'aborted' | undefined> {
  const broken = runs.flatMap(({ seed, promises }) =>
    promises.filter(isBroken).map((promise) => ({ seed, promise })),
  );
  const risky = [...RISKS.keys()].flatMap((name) => broken.filter(({ promise }) => promise.name === name));
  const gravest = risky[0] ?? broken[0];
  if (gravest === undefined) return undefined;
  const { seed, promise } = gravest;
  const explained = await findResponsibleDefects(
    { scenario, plan, seed, promises: [promise] },
    signal,
    (run) => onProgress?.({ step: 'defects', seed, run }),
  );
  if (explained === undefined) return 'aborted';
  return {
    promise: promise.name,
    seed,
    evidence: promise.evidence ?? [],
    brokenBy: explained[0]?.brokenBy,
  };
}
