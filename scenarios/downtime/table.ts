/** Simulates each failure with several seeds, and finds by further runs which settings decide the wait. */
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { runToEnd } from '../io/run-to-end.ts';
import type { Seeds } from '../io/seeds.ts';
import { pairedTest } from '../compare/paired-test.ts';
import { LEVEL } from '../compare/ranking.ts';
import { SEEDS, SHORTER } from '../series/experiment.ts';
import {
  longerSessions,
  type Setting,
  type SettingVariation,
  variationsFor,
  variationsForDisk,
  tried,
  valuesOf,
} from './variations.ts';
import { type Failure, isOfDisk } from './failures.ts';
import {
  endedIn,
  type Figures,
  figuresOf,
  hasReturned,
  indexOfWorst,
  type Sample,
  sampleOf,
} from './measure.ts';
import { faultMs, planOf, type Setup } from './plans.ts';
import { explainStandstill, type Run, type StandstillReruns, untilConnected } from './sick-disks.ts';

export interface Row {
  readonly failure: Failure;
  /** The scenario of the row's runs. */
  readonly plan: RunPlan;
  readonly figures: Figures;
  /** For each seed, the longest time in which nobody could write, with the time of the fault. */
  readonly waitsMs: readonly number[];
  readonly worstSeed: string;
  /** No other settings have been tried yet, so `decidedBy`, `keepsSessions` and `standstill` say nothing. */
  readonly isUntried?: true;
  /** The settings for which another value made clients wait less. */
  readonly decidedBy: readonly SettingChange[];
  /** A session timeout with which fewer sessions ended. */
  readonly keepsSessions?: SettingChange | undefined;
  /** Only for a hung or full disk after which the service does not return. */
  readonly standstill?: StandstillReruns | undefined;
  /** The same failure on real servers. */
  readonly real?: Figures;
}

export interface SettingChange {
  readonly setting: Setting;
  /** `from` has the ensemble's own values of the setting, and `to` the changed ones that gave `figures`. */
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly figures: Figures;
}

/** The figures of a failure. They're final, whatever the runs with other settings show. */
export interface MeasuredRow {
  readonly row: Row;
  /** Tries other settings, and returns the complete row. If aborted, rejects with the signal's reason. */
  readonly trySettings: () => Promise<Row>;
}

export interface TableControl {
  readonly signal: AbortSignal;
  readonly onRun?: (failure: Failure) => void;
}

/** If the service does not return in the usual time, the runs are repeated with this many times that time. */
const MAX_PATIENCE = 4;
/** A run with a changed setting goes on this long after the last wait of the unchanged run, as it may wait longer. */
const VARIATION_MARGIN_MS = 10_000;

/** Simulates one failure with the ensemble's own settings. If aborted, rejects with the signal's reason. */
export async function measureRow(
  setup: Setup,
  failure: Failure,
  seeds: Seeds,
  control: TableControl,
): Promise<MeasuredRow> {
  const runOnce = async (
    plan: RunPlan,
    index: number,
    checkers: boolean,
    endsEarly: boolean,
  ): Promise<RunResult> => {
    const request = {
      scenario: plan.name,
      plan,
      seed: seeds.at(index),
      options: { checkers, slices: false },
      ...(endsEarly && { advance: untilConnected(failure) }),
    };
    const result = await runToEnd({ ...request, onSlice: () => control.onRun?.(failure) }, control.signal);
    if (result === undefined) throw control.signal.reason;
    return result;
  };
  const run: Run = async (plan, index, checkers = false) => {
    const result = await runOnce(plan, index, checkers, isOfDisk(failure));
    const sample = sampleOf(setup, failure, plan, result);
    // Clients can be connected and still wait, so only a whole run shows that the service does not return.
    if (!isOfDisk(failure) || hasReturned(sample) || result.virtualMs >= plan.durationMs) return sample;
    return sampleOf(setup, failure, plan, await runOnce(plan, index, checkers, false));
  };
  const patience = isOfDisk(failure) ? MAX_PATIENCE : 1;
  const shown = await usualRuns(setup, failure, seeds.count, run, { patience, samples: [] });
  const { plan, samples } = shown;
  const measured = {
    failure,
    figures: figuresOf(samples),
    waitsMs: samples.map(
      ({ everybodyMs }) => everybodyMs + (failure.leavesQuorum ? 0 : (faultMs(failure, plan.ensemble) ?? 0)),
    ),
    worstSeed: seeds.at(indexOfWorst(samples)),
  };
  return {
    row: { ...measured, plan: shortened(failure, shown), decidedBy: [], isUntried: true },
    async trySettings() {
      // A comparison needs a few seeds, even if the figures have only one.
      const usual = await usualRuns(setup, failure, SEEDS.few, run, shown);
      const found = await withOtherSettings(failure, usual, run, !samples.every(hasReturned));
      return { ...measured, plan: shortened(failure, { plan, samples: usual.samples }), ...found };
    },
  };
}

/** `--save` and `--real` cannot end a run early, so they get a plan that is only as long as it has to be. */
function shortened(failure: Failure, { plan, samples }: Omit<UsualRuns, 'patience'>): RunPlan {
  if (!isOfDisk(failure) || !samples.every(hasReturned)) return plan;
  const neededMs = Math.ceil(Math.max(...samples.map(({ overAtMs }) => overAtMs))) + VARIATION_MARGIN_MS;
  return { ...plan, durationMs: Math.min(plan.durationMs, neededMs) };
}

/** `showsStandstill` says that the service doesn't return in the row's figures. Adds further seeds to `samples`. */
async function withOtherSettings(
  failure: Failure,
  { plan, samples }: UsualRuns,
  run: Run,
  showsStandstill: boolean,
): Promise<Pick<Row, 'decidedBy' | 'keepsSessions' | 'standstill'>> {
  const usual = async (index: number): Promise<Sample> => (samples[index] ??= await run(plan, index));
  // No settings are tried if the service stays down: such runs are long, and may recover by mere chance.
  if (isOfDisk(failure) && !samples.every(hasReturned)) {
    const standstill = showsStandstill ? await explainStandstill(plan, failure, usual, run) : undefined;
    return { decidedBy: [], standstill };
  }
  const baseline = { run, plan, usual };
  const decidedBy: SettingChange[] = [];
  for (const variations of isOfDisk(failure)
    ? variationsForDisk(plan)
    : variationsFor(plan, samples.every(hasReturned)))
    decidedBy.push(...(await deciders(baseline, variations)));
  const keepsSessions = samples.some((sample) => endedIn(sample) > 0)
    ? await sessionKeeper(baseline, faultMs(failure, plan.ensemble) ?? 0)
    : undefined;
  return { decidedBy, keepsSessions };
}

/** The runs with the ensemble's own settings. Runs with a changed setting are compared with them. */
interface Baseline {
  readonly run: Run;
  readonly plan: RunPlan;
  readonly usual: (index: number) => Promise<Sample>;
}

interface UsualRuns {
  readonly plan: RunPlan;
  readonly patience: number;
  readonly samples: Sample[];
}

/**
 * Adds runs with unchanged settings to the `earlier` ones, until there are `count`. If the service stays down in one,
 * all are repeated with `MAX_PATIENCE`.
 */
async function usualRuns(
  setup: Setup,
  failure: Failure,
  count: number,
  run: Run,
  earlier: Omit<UsualRuns, 'plan'>,
): Promise<UsualRuns> {
  const { patience } = earlier;
  const plan = planOf(setup, failure, patience);
  const samples = [...earlier.samples];
  while (samples.length < count) {
    const sample = await run(plan, samples.length, true);
    if (!hasReturned(sample) && patience < MAX_PATIENCE)
      return usualRuns(setup, failure, count, run, { patience: MAX_PATIENCE, samples: [] });
    samples.push(sample);
  }
  return { plan, patience, samples };
}

/** A figure of a run, and the least gain in it that is worth a change. */
type Goal = readonly [of: (sample: Sample) => number, least: number];

/** A single client needs a larger gain, because it sleeps for up to 1 s before it connects. */
const waitsIn = ({ clients }: RunPlan): readonly Goal[] => [
  [({ everybodyMs, unfinished }) => (unfinished ? Infinity : everybodyMs), 300],
  ...[...new Set(clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs))].map((_, timeout): Goal => [
    (sample) => (sample.unfinished ? Infinity : (sample.clients[timeout]?.slowestMs ?? 0)),
    750,
  ]),
];

/** The paired test is made after so many seeds, with a share of the level for each time. */
const LOOKS = [SEEDS.few, SEEDS.some, 8];

/** Runs a changed plan with one seed after another. Returns its runs if they show a gain in one of the goals. */
async function betterRuns(
  { run, plan, usual }: Baseline,
  planAfter: (usual: Sample) => RunPlan,
  goals: readonly Goal[],
): Promise<readonly Sample[] | undefined> {
  const pairs: (readonly [changed: Sample, usual: Sample])[] = [];
  for (let index = 0; index < Math.max(...LOOKS); index++) {
    const before = await usual(index);
    // Nobody may have had to wait, for example because no client was on the failed server.
    if (goals.every(([of]) => of(before) === 0)) {
      if (pairs.length === 0 && index === SEEDS.few - 1) break;
      continue;
    }
    pairs.push([await run(planAfter(before), index), before]);
    const tests = goals.map(([of, least]) => {
      const side = (at: 0 | 1): number[] => pairs.map((pair) => Math.min(plan.durationMs, of(pair[at])));
      const test = pairedTest(side(0), side(1));
      return { ...test, isGain: test.gain > least && test.share >= 1 - SHORTER };
    });
    const isShown = tests.some(({ isGain, p }) => isGain && p / 2 <= LEVEL / LOOKS.length);
    if (isShown && LOOKS.includes(pairs.length)) return pairs.map(([changed]) => changed);
    // One seed may have bad luck. But if it has the same waits to the microsecond, the setting has no part in them.
    if (!tests.some(({ isGain, differing }) => isGain || (pairs.length === 1 && differing > 0))) break;
  }
  return undefined;
}

/** Finds the settings that shorten the wait. Tries them together first, and one by one only if that helps. */
async function deciders(
  baseline: Baseline,
  variations: readonly SettingVariation[],
): Promise<readonly SettingChange[]> {
  const { plan } = baseline;
  const changed = variations.reduce(tried, plan);
  const samples = await betterRuns(
    baseline,
    ({ overAtMs }) => ({ ...changed, durationMs: Math.min(plan.durationMs, overAtMs + VARIATION_MARGIN_MS) }),
    waitsIn(plan),
  );
  if (samples === undefined) return [];
  const found: SettingChange[] = [];
  for (const variation of variations)
    if (variations.length === 1) found.push(whatIf(variation, plan, changed, samples));
    else found.push(...(await deciders(baseline, [variation])));
  return found;
}

async function sessionKeeper(baseline: Baseline, forMs: number): Promise<SettingChange | undefined> {
  const { plan } = baseline;
  const variation = longerSessions(plan, forMs);
  const changed = tried(plan, variation);
  // Clients with longer sessions notice a silent server later.
  const durationMs = plan.durationMs + Math.max(...valuesOf(changed, 'sessionTimeout'));
  const samples = await betterRuns(baseline, () => ({ ...changed, durationMs }), [[endedIn, 0]]);
  return samples && whatIf(variation, plan, changed, samples);
}

const whatIf = (
  { setting }: SettingVariation,
  plan: RunPlan,
  changed: RunPlan,
  samples: readonly Sample[],
): SettingChange => ({
  setting,
  from: valuesOf(plan, setting),
  to: valuesOf(changed, setting),
  figures: figuresOf(samples),
});

/** How far simulated waits may differ from real ones. Real threads are never as regular as simulated ones. */
const TOLERANCE = { share: 0.25, ms: 500 };

/** Whether the median waits of the simulator are within a quarter, or half a second, of those of real servers. */
export function agreesWithReal({ figures, real }: Row): boolean | undefined {
  if (real === undefined) return undefined;
  const [simulated, measured] = [figures, real].map(({ everybodyMs, clients }) => [
    everybodyMs.median,
    ...clients.map(({ slowestMs }) => slowestMs.median),
  ]);
  return measured?.every((ms, index) => {
    const other = simulated?.[index] ?? 0;
    return (
      ms === other || (ms < Infinity && Math.abs(other - ms) <= Math.max(TOLERANCE.ms, TOLERANCE.share * ms))
    );
  });
}
