/** Decides what the replay of a token, of a failure file or of a tape has shown. */
import { isDeepStrictEqual } from 'node:util';
import { unknownVersionsAmong } from '../../../sim/model/trace/outcome.ts';
import { type UnknownVersion } from '../../../protocol/release/unknown-releases.ts';
import type { BehaviourName } from '../../../protocol/release/behaviours.ts';
import { NEWEST } from '../../../protocol/release/versions.ts';
import type { RecordedPlan, RecordedServers, RunPlan } from '../../../sim/model/plan/plan.ts';
import type { WhatIf } from '../../../sim/run/service-run.ts';
import type { BrokenBy, PromiseResult, RunResult } from '../../../sim/model/trace/result.ts';
import { withPasswords } from '../../format/stand-ins.ts';
import { explainBrokenPromises } from '../../history/responsible-defects.ts';
import { findResponsibleDefects } from '../../history/runs/defect-finder.ts';
import { driveAsync } from '../../io/drive-search.ts';
import { runToEnd } from '../../io/run-to-end.ts';
import { hasOwnRepairs, OTHER_SEEDS, repeatsCode } from './other-seeds.ts';
import {
  courseOf,
  failuresOfRun,
  hasHeld,
  hasStruck,
  idleInAll,
  type RecordedFailure,
  sameFailureIn,
} from './recording.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';

/** A run of a token, of a failure file or of a tape, with the recorded seed. */
export interface Replay {
  readonly plan: RunPlan;
  readonly result: RunResult;
  readonly recorded: RecordedPlan;
  /** The release and the zoo.cfg of the replay. Each is set only if it differs from that of the recorded run. */
  readonly release: string | undefined;
  readonly config?: string | undefined;
  /** The scenario file, if it has been edited since the recorded run. */
  readonly edited?: string | undefined;
  /** The servers of the zoo.cfg files have different settings, and the run had those of the first one. */
  readonly hasUnequalServers?: boolean | undefined;
  /** The real servers of the run, and the values of `--zookeeper` that gave them. */
  readonly real?: { readonly servers: RecordedServers; readonly paths: readonly string[] } | undefined;
  /** Only on real servers: whether a new JVM gives the same result. */
  readonly isRepeatable?: (result: RunResult) => boolean;
}

/** The release that has a failure which the repaired model lacks, and the defects that are responsible. */
export interface RepairedDefects extends Pick<BrokenBy, 'defects' | 'how'> {
  readonly release: string;
}

type FailureOutcome = { readonly promise: string } & (
  | /** The run has the recorded fingerprint and the recorded failure. */
    { readonly kind: 'reproduced' }
    /** Nothing is known to have changed, but the run has another fingerprint or another result. */
  | { readonly kind: 'notReproduced'; readonly isBrokenAgain: boolean }
  /** After a change, the recorded seed gives another run, which breaks the same rule. */
  | { readonly kind: 'stillBroken' }
  /** Only another seed breaks the rule. `brokenBy` tells whether another known defect has caused that. */
  | {
      readonly kind: 'brokenWithOtherSeed';
      readonly seed: string;
      readonly brokenBy: BrokenBy | undefined;
      readonly repeatable?: boolean | undefined;
    }
  /** The promise is kept, but the clients only repeat a recording, so other seeds cannot be tried. */
  | { readonly kind: 'needsCode' }
  /** No run has the recorded failure, but the one with this seed breaks another rule of the promise. */
  | { readonly kind: 'otherRule'; readonly seed: string }
  /** No run has injected all the recorded faults. `idle` has the faults that never hit a process. */
  | { readonly kind: 'notStruck'; readonly idle: readonly string[] }
  /** The faults were injected, but none of those runs has tested the promise or expectation. */
  | { readonly kind: 'notTested' }
  /** The run names a release that Zabsim doesn't know, so it can't tell whether that release has the failure. */
  | { readonly kind: 'unknownRelease'; readonly unknown: readonly UnknownVersion[] }
  /** No run fails, but all servers got the settings of one server, and the others' real settings may lack the fix. */
  | { readonly kind: 'unequalServers' }
  /** Only the repaired model lacks the failure. The newest release has it with this seed. */
  | ({ readonly kind: 'repairedByDefault'; readonly seed: string } & RepairedDefects)
  /** No seed fails. `struck` counts the runs with all recorded faults, and `tested` those that could have failed. */
  | { readonly kind: 'fixed'; readonly struck: number; readonly tested: number }
  | { readonly kind: 'interrupted' }
  /** A round in real time has no fingerprint, and is too slow for a hundred seeds. */
  | { readonly kind: 'inRealTime'; readonly isBrokenAgain: boolean }
);

/** No promises are checked while a tape is recorded, so only its fingerprint can be compared. */
interface TapeOutcome {
  readonly kind: 'tapeWithoutFingerprint' | 'tapeReproduced' | 'tapeNotReproduced' | 'tapeOfOtherBuild';
}

export type ReplayOutcome = FailureOutcome | TapeOutcome;

/** `onSeed` is called before each further run. */
interface Control {
  readonly signal: AbortSignal;
  readonly onSeed?: (seed: string) => void;
}

/**
 * The same inputs and the same build must give the same run. After a change, the question is whether the rule is still
 * broken.
 */
export async function judgeReplay(replay: Replay, control: Control): Promise<ReplayOutcome> {
  const { plan, result, recorded } = replay;
  const { promise } = recorded;
  if (promise === undefined) return { kind: judgeTape(replay) };
  const unknown = unknownVersionsAmong(result.outcomes);
  if (unknown.length > 0) return { kind: 'unknownRelease', promise, unknown };
  const isBrokenAgain = sameFailureIn(result, recorded) !== undefined;
  if (isRecordedRun(result, recorded) || (await recursWithPasswords(replay, control)))
    return { kind: 'reproduced', promise };
  if (mustBeSameRun(replay)) return { kind: 'notReproduced', promise, isBrokenAgain };
  if (isBrokenAgain) return { kind: 'stillBroken', promise };
  if (repeatsCode(plan)) return { kind: 'needsCode', promise };
  return withOtherSeeds(replay, promise, control);
}

const isRecordedRun = (result: RunResult, recorded: RecordedPlan): boolean =>
  result.fingerprint === recorded.fingerprint && sameFailureIn(result, recorded) !== undefined;

/** Up to 0.8.0, runs had real passwords instead of stand-ins, which changes fingerprints and packet sizes. */
async function recursWithPasswords(replay: Replay, { signal }: Control): Promise<boolean> {
  const { result, recorded } = replay;
  const plan = withPasswords(replay.plan) ?? (replay.plan.java && replay.plan);
  if (plan === undefined || recorded.build === result.build || replay.real !== undefined) return false;
  const { scenario, seed } = result;
  const run = await runToEnd(
    { scenario, plan, seed, options: { slices: false, keepsPasswords: true } },
    signal,
  );
  return run !== undefined && isRecordedRun(run, recorded);
}

async function withOtherSeeds(replay: Replay, promise: string, control: Control): Promise<ReplayOutcome> {
  const { plan, result, recorded } = replay;
  const others = await runUntilFailure(replay, OTHER_SEEDS, control);
  if (others === undefined) return { kind: 'interrupted', promise };
  if (others.failed !== undefined) return brokenWithOtherSeed(replay, promise, others.failed, control);
  const runs = [summaryOf(replay, result), ...others.passed];
  const otherRule = runs.find(({ breaksPromise }) => breaksPromise);
  if (otherRule !== undefined) return { kind: 'otherRule', promise, seed: otherRule.seed };
  const struck = runs.filter((run) => hasStruck(run, recorded));
  if (struck.length === 0) return { kind: 'notStruck', promise, idle: idleInAll(runs) };
  const tested = struck.filter(({ isTested }) => isTested).length;
  if (tested === 0 && !hasOnlyOtherServers(replay, promise)) return { kind: 'notTested', promise };
  if (replay.hasUnequalServers === true) return { kind: 'unequalServers', promise };
  const isChanged = (replay.release ?? replay.edited) !== undefined || recorded.build !== result.build;
  const onNewest = isChanged && hasOwnRepairs(plan) ? await judgeNewest(replay, promise, control) : undefined;
  return onNewest ?? { kind: 'fixed', promise, struck: struck.length, tested };
}

/**
 * Whether only ZooKeeper has changed since the failure was recorded. The failure may then count as fixed even if the
 * run leaves the promise untested: a server that no longer exits does not have to recover. A changed scenario, in
 * contrast, may merely avoid the situation.
 */
const hasOnlyOtherServers = ({ config, edited }: Replay, promise: string): boolean =>
  isPromise(promise) && (config ?? edited) === undefined;

/** The little that is kept of each run that lacks the recorded failure. */
const summaryOf = ({ plan, recorded }: Replay, result: RunResult) => ({
  ...courseOf(plan, result),
  seed: result.seed,
  isTested: hasHeld(result, recorded),
  breaksPromise: failuresOfRun(result).some(({ subject }) => subject === recorded.promise),
});

/** Runs one seed after the other until a run has the recorded failure. Undefined if the signal aborts a run. */
async function runUntilFailure(replay: Replay, seeds: readonly string[], { signal, onSeed }: Control) {
  const { plan, result, recorded } = replay;
  const passed: ReturnType<typeof summaryOf>[] = [];
  for (const seed of seeds) {
    onSeed?.(seed);
    const run = await runToEnd({ scenario: result.scenario, plan, seed, options: { slices: false } }, signal);
    if (run === undefined) return undefined;
    if (sameFailureIn(run, recorded) !== undefined) return { passed, failed: run };
    passed.push(summaryOf(replay, run));
  }
  return { passed };
}

async function brokenWithOtherSeed(
  { plan, result: { scenario }, isRepeatable }: Replay,
  promise: string,
  failed: RunResult,
  { signal }: Control,
): Promise<ReplayOutcome> {
  const { seed } = failed;
  const promises = failed.promises.filter(({ name }) => name === promise);
  const explained = await findResponsibleDefects({ scenario, plan, seed, promises }, signal);
  const brokenBy = explained?.[0]?.brokenBy;
  return { kind: 'brokenWithOtherSeed', promise, seed, brokenBy, repeatable: isRepeatable?.(failed) };
}

/** Runs all seeds on the newest release. Undefined if that release lacks the failure too. */
async function judgeNewest(
  replay: Replay,
  promise: string,
  control: Control,
): Promise<ReplayOutcome | undefined> {
  const { plan, recorded } = replay;
  const onNewest = { ...replay, plan: { ...plan, release: NEWEST } };
  const runs = await runUntilFailure(onNewest, [recorded.seed, ...OTHER_SEEDS], control);
  if (runs === undefined) return { kind: 'interrupted', promise };
  if (runs.failed === undefined) return undefined;
  const { seed } = runs.failed;
  const repaired = await defectsOfNewest({ plan, seed }, recorded, control.signal);
  return { kind: 'repairedByDefault', promise, seed, ...repaired };
}

/** Finds the defects because of which a run fails on the newest release, but not on the repaired model. */
export async function defectsOfNewest(
  { plan, seed }: { readonly plan: RunPlan; readonly seed: string },
  failure: RecordedFailure,
  signal: AbortSignal,
): Promise<RepairedDefects> {
  const run = async (whatIf: WhatIf) => {
    const asked = new Set<BehaviourName>();
    const options = { slices: false, asked };
    const result = await runToEnd(
      { scenario: plan.name, plan: whatIf.plan, seed: whatIf.seed ?? seed, options },
      signal,
    );
    return result && { promises: asPromises(result, failure), asked };
  };
  const newest = { ...plan, release: NEWEST };
  const { promises = [] } = (await run({ plan: newest })) ?? {};
  const search = await driveAsync(explainBrokenPromises({ plan: newest, seed, promises }), run);
  return { release: NEWEST, defects: [], ...search?.found[0]?.brokenBy };
}

/** The search for responsible defects knows only promises, so a missed expectation takes that form. */
function asPromises(result: RunResult, failure: RecordedFailure): readonly PromiseResult[] {
  const name = sameFailureIn(result, failure)?.subject;
  if (name === undefined) return [];
  return [result.promises.find((one) => one.name === name) ?? { name, kept: false, checked: 1, shape: name }];
}

function judgeTape(replay: Replay): TapeOutcome['kind'] {
  const { result, recorded } = replay;
  if (recorded.fingerprint === undefined) return 'tapeWithoutFingerprint';
  if (result.fingerprint === recorded.fingerprint) return 'tapeReproduced';
  return mustBeSameRun(replay) ? 'tapeNotReproduced' : 'tapeOfOtherBuild';
}

const mustBeSameRun = ({ plan, result, recorded, release, config, edited, real }: Replay): boolean =>
  isDeepStrictEqual(recorded.java, plan.java?.recorded) &&
  isDeepStrictEqual(recorded.real, real?.servers) &&
  (release ?? config ?? edited) === undefined &&
  recorded.build !== undefined &&
  recorded.build === result.build;

/** Whether `zabsim hunt` wrote the plan's file, which then has the faults for a real program, but not the program. */
export const needsProgram = ({ name, recorded, tape, clients }: RunPlan): boolean =>
  name === 'hunt' &&
  recorded !== undefined &&
  tape === undefined &&
  clients.some(({ external, code }) => external === true && code === undefined);
