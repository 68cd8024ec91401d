import { assert, defined } from '../../../protocol/assert.ts';
import { type Draws, drawnRun } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { explainRun, makeRun } from '../../../scenarios/fuzz/campaign/worker-tasks.ts';
import type { Profile } from '../../../scenarios/fuzz/generator/profiles.ts';
import { loadProfile } from '../../../scenarios/fuzz/profile-file.ts';
import { shrinkFailure, type ShrunkFailure } from '../../../scenarios/fuzz/shrink/failure.ts';
import type { DefectExplanation } from '../../../scenarios/stored/failures.ts';
import type { PlannedRun } from '../../../sim/model/plan/plan.ts';

/** Work is counted and not timed, so that every machine chooses the same seed. These limits mean a few seconds. */
const CHEAP_EVENTS = 4000;
const CHEAP_ATTEMPTS = 300;

type Outcome = ReturnType<typeof makeRun>;

/** The runs that `zabsim fuzz` makes from one seed. Each run is made when a check first asks for it. */
export class DrawnCampaign {
  readonly #draws: Draws;
  readonly #outcomes = new Map<number, Outcome>();

  constructor(profile: Profile, release: string, seed: string) {
    this.#draws = { profile, strategy: 'random', seed, release };
  }

  run(index: number): PlannedRun {
    return drawnRun({ draws: this.#draws, index });
  }

  outcome(index: number): Outcome {
    return this.#outcomes.getOrInsertComputed(index, () => makeRun(this.run(index)));
  }

  keeps(index: number): boolean {
    const { kind, notJudged } = this.outcome(index);
    return kind === 'kept' && notJudged === undefined;
  }

  /** Whether the run breaks this promise, and no other. */
  breaks(index: number, promise: string): boolean {
    const { broken } = this.outcome(index);
    return broken.length === 1 && broken[0]?.promise === promise;
  }

  explanation(index: number): DefectExplanation {
    return explainRun({ kind: 'explain', run: this.run(index), promise: this.#brokenPromise(index) });
  }

  /** Whether the run fails, and its report blames this defect alone. */
  blames(index: number, defect: string): boolean {
    return (
      this.outcome(index).kind === 'broken' && this.explanation(index).brokenBy?.defects.join() === defect
    );
  }

  shrunk(index: number, mostAttempts = Infinity): ShrunkFailure {
    const defects = this.explanation(index).brokenBy?.defects ?? [];
    let attempts = 0;
    const hasBudget = (): boolean => attempts++ < mostAttempts;
    return shrinkFailure({ ...this.run(index), promise: this.#brokenPromise(index), defects, hasBudget });
  }

  isQuicklyShrunk(index: number): boolean {
    return this.outcome(index).events <= CHEAP_EVENTS && this.shrunk(index, CHEAP_ATTEMPTS).isMinimal;
  }

  #brokenPromise(index: number): string {
    return defined(this.outcome(index).broken[0], 'a broken promise').promise;
  }
}

export function profileIn(text: string): Profile {
  const loaded = loadProfile('profile.yaml', { read: () => ({ ok: true, text }), list: () => [] });
  assert(loaded.ok, 'the profile is valid');
  return loaded.profile;
}
