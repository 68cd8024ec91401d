/** Finds the known defect of a release that explains an outage or slow writes, with trials of `--release`. */
import { withoutDefects } from '../../../protocol/release/release.ts';
import type { EditTrial, TrialEdit } from '../../../sim/model/trace/trial.ts';
import { removableDefectsOf } from '../../history/plan-defects.ts';
import { type Clues, WORK } from './clues.ts';
import type { Test } from './reruns.ts';
import { type FailureTrials, helps } from './trials.ts';

/** A shorter outage is a usual election. */
const MIN_OUTAGE_MS = 3000;

/** Whether a defect may be behind the failure: writes were slow, or servers worked for long or couldn't start. */
export function mayBeDefect(clues: Clues): boolean {
  const { outage, of, wanted } = clues.failure;
  if (outage === undefined)
    return of === 'slowWrites' || (wanted?.kind === 'latency' && wanted.requests === 'writes');
  return outage.ms >= MIN_OUTAGE_MS && (clues.stoodIn(...WORK) || clues.hasCause('cannotStart'));
}

/** Halves the known defects until one is left, and each time keeps the half without which the failure shrinks. */
export function* defectTrial(trials: FailureTrials): Test<{ defect: string; trial: EditTrial } | undefined> {
  const { plan } = trials.reruns.subject;
  const without = (defects: readonly string[]): TrialEdit => ({
    vary: [],
    release: withoutDefects(plan.release ?? '', defects),
  });
  const known = removableDefectsOf(plan);
  if (known.length === 0 || !helps(yield* trials.screen(without(known)))) return undefined;
  trials.forgetRarity();
  // A search with one seed is quick, but is misled if removing a defect only shifts the timing. Then all seeds decide.
  for (const isQuick of [true, false]) {
    let defects = known;
    while (defects.length > 1) {
      const half = defects.slice(0, defects.length >> 1);
      const effect = isQuick
        ? yield* trials.screen(without(half))
        : (yield* trials.run(without(half))).effect;
      defects = helps(effect) ? half : defects.slice(half.length);
    }
    const { trial } = yield* trials.run(without(defects));
    if (trial !== undefined) return { defect: defects.join(), trial };
    if ((yield* trials.run(without(known))).trial === undefined) break;
  }
  return undefined;
}
