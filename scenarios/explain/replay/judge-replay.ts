/** Decides what the replay of a failure file or of a tape has shown. */
import { isDeepStrictEqual } from 'node:util';
import type { RecordedPlan, RecordedServers, RunPlan } from '../../../sim/plan/plan.ts';
import type { BrokenBy, RunResult } from '../../../sim/trace/result.ts';
import { findResponsibleDefects } from '../../history/runs/defect-finder.ts';
import { runToEnd } from '../../io/run-to-end.ts';
import { OTHER_SEEDS, repeatsCode } from './other-seeds.ts';
import { failureNamed } from './failures.ts';

/** A run of a failure file or of a tape, with the recorded seed. */
export interface Replay {
  readonly plan: RunPlan;
  readonly result: RunResult;
  readonly recorded: RecordedPlan;
  /** The release that servers and clients ran instead of the one in the file. */
  readonly release: string | undefined;
  /** The real servers of the run, and the values of `--zookeeper` that gave them. */
  readonly real?: { readonly servers: RecordedServers; readonly paths: readonly string[] } | undefined;
  /** Only on real servers: whether a new JVM gives the same result. */
  readonly isRepeatable?: (result: RunResult) => boolean;
}

type FailureOutcome = { readonly promise: string } & (
  | /** The same build has made the same run, and the promise is broken again. */
    { readonly kind: 'reproduced' }
    /** The same build has made another run, or has judged it differently. */
  | { readonly kind: 'notReproduced'; readonly isBrokenAgain: boolean }
  /** Another build, release or ensemble breaks the promise with the recorded seed. */
  | {
      readonly kind: 'stillBroken';
    } /** `brokenBy` tells whether that is the recorded failure, or one that another known defect causes. */
  | {
      readonly kind: 'brokenWithOtherSeed';
      readonly seed: string;
      readonly brokenBy: BrokenBy | undefined;
      readonly repeatable?: boolean | undefined;
    }
  /** The promise is kept, but the clients only repeat a recording, so other seeds cannot be tried. */
  | { readonly kind: 'needsCode' }
  /** The promise is kept with the recorded seed and with all of `OTHER_SEEDS`. */
  | { readonly kind: 'fixed' }
  | { readonly kind: 'interrupted' }
);

/** No promises are checked while a tape is recorded, so only its fingerprint can be compared. */
interface TapeOutcome {
  readonly kind: 'tapeWithoutFingerprint' | 'tapeReproduced' | 'tapeNotReproduced' | 'tapeOfOtherBuild';
}

export type ReplayOutcome = FailureOutcome | TapeOutcome;

/**
 * The same build must give the same run. With another build, release or ensemble, the question is whether the promise
 * is still broken. `onOtherSeed` is called before each run with one of `OTHER_SEEDS`.
 */
export async function judgeReplay(
  replay: Replay,
  signal: AbortSignal,
  onOtherSeed: (seed: string) => void = () => undefined,
): Promise<ReplayOutcome> {
  const { plan, result, recorded } = replay;
  const { promise } = recorded;
  if (promise === undefined) return { kind: judgeTape(replay) };
  const isBrokenAgain = breaks(result, promise);
  if (mustBeSameRun(replay))
    return isBrokenAgain && result.fingerprint === recorded.fingerprint
      ? { kind: 'reproduced', promise }
      : { kind: 'notReproduced', promise, isBrokenAgain };
  if (isBrokenAgain) return { kind: 'stillBroken', promise };
  if (repeatsCode(plan)) return { kind: 'needsCode', promise };
  for (const seed of OTHER_SEEDS) {
    onOtherSeed(seed);
    const run = { scenario: result.scenario, plan, seed };
    const other = await runToEnd({ ...run, options: { slices: false } }, signal);
    if (other === undefined) return { kind: 'interrupted', promise };
    if (!breaks(other, promise)) continue;
    const promises = other.promises.filter(({ name }) => name === promise);
    const explained = await findResponsibleDefects({ ...run, promises }, signal);
    const repeatable = replay.isRepeatable?.(other);
    return { kind: 'brokenWithOtherSeed', promise, seed, brokenBy: explained?.[0]?.brokenBy, repeatable };
  }
  return { kind: 'fixed', promise };
}

function judgeTape(replay: Replay): TapeOutcome['kind'] {
  const { result, recorded } = replay;
  if (recorded.fingerprint === undefined) return 'tapeWithoutFingerprint';
  if (result.fingerprint === recorded.fingerprint) return 'tapeReproduced';
  return mustBeSameRun(replay) ? 'tapeNotReproduced' : 'tapeOfOtherBuild';
}

const breaks = (result: RunResult, promise: string): boolean => failureNamed(result, promise) !== undefined;

const mustBeSameRun = ({ plan, result, recorded, release, real }: Replay): boolean =>
  isDeepStrictEqual(recorded.java, plan.java?.recorded) &&
  isDeepStrictEqual(recorded.real, real?.servers) &&
  release === undefined &&
  result.config === undefined &&
  recorded.build !== undefined &&
  recorded.build === result.build;

/** Whether `zabsim hunt` has written the file. It then has the faults for a real program, but not the program. */
export const needsProgram = ({ name, recorded, tape, clients }: RunPlan): boolean =>
  name === 'hunt' &&
  recorded !== undefined &&
  tape === undefined &&
  clients.some(({ external, code }) => external === true && code === undefined);
