import * as fc from 'fast-check';
import {
  addedFaults,
  MAX_CHAINS,
  OBSERVED_RUNS,
  OBSERVED_SEED,
  withFaults,
} from '../../../scenarios/fuzz/added-faults/added-faults.ts';
import type { Setting } from '../../../scenarios/fuzz/added-faults/setting.ts';
import type { Chain } from '../../../scenarios/fuzz/added-faults/step-faults.ts';
import type { ScenarioRun } from '../../../scenarios/fuzz/generator/scenarios.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Draw } from '../matchers/property.ts';
import { type Search, turnOf } from './search.ts';

export type AimedRun = ScenarioRun & Pick<Draw, 'watch' | 'search'>;

/**
 * A run before its faults are computed. Shrinking works on drafts and never looks at the faults: fast-check follows a
 * `path` before it makes any run, when the steps of the user's code, at which faults aim, are still unknown.
 */
interface Draft {
  readonly search: Search | undefined;
  readonly number: number | undefined;
  readonly seed: string;
  /** The fault chains that shrinking has kept, by position, each with the fraction of its duration that remains. */
  readonly shares: ReadonlyMap<number, number>;
}

const ALL_CHAINS: Draft['shares'] = new Map(
  Array.from({ length: MAX_CHAINS }, (_, position) => [position, 1]),
);

/** The runs of `faultsAround`. They shrink to fewer and shorter faults, or to none. The seed never shrinks. */
export class AimedRuns extends fc.Arbitrary<AimedRun> {
  readonly #id: string;
  readonly #setting: Setting;

  constructor(id: string, setting: Setting) {
    super();
    this.#id = id;
    this.#setting = setting;
  }

  generate(random: fc.Random): fc.Value<AimedRun> {
    const drawnSeed = String(random.nextInt(0, 2 ** 31 - 1));
    const { search, number } = turnOf(this.#id, this.#setting) ?? {};
    const seed = number !== undefined && OBSERVED_RUNS.includes(number) ? OBSERVED_SEED : drawnSeed;
    return this.#valueOf({ search, number, seed, shares: ALL_CHAINS });
  }

  canShrinkWithoutContext(_value: unknown): _value is AimedRun {
    return false;
  }

  shrink(_run: AimedRun, context: unknown): IteratorObject<fc.Value<AimedRun>> {
    const draft = context as Draft;
    return smaller(draft.shares).map((shares) => this.#valueOf({ ...draft, shares }));
  }

  #valueOf(draft: Draft): fc.Value<AimedRun> {
    const { search, number, seed, shares } = draft;
    const watch = search && shares === ALL_CHAINS ? (plan: RunPlan) => search.watch(number, plan) : undefined;
    return new fc.Value(
      withLazyPlan(() => this.#planOf(draft), { seed, watch, search }),
      draft,
    );
  }

  #planOf({ search, number, seed, shares }: Draft): RunPlan {
    const observations = search?.observationsBefore(number) ?? [];
    const chains = addedFaults({ ...this.#setting, observations }, number, seed).flatMap(
      (chain, position) => {
        const share = shares.get(position);
        return share === undefined ? [] : [shortened(chain, share)];
      },
    );
    return withFaults(this.#setting.plan, chains);
  }
}

/** Adds a field `plan` that is computed when it is first read. */
export function withLazyPlan<Rest>(planOf: () => RunPlan, rest: Rest): Rest & { plan: RunPlan } {
  let known: RunPlan | undefined;
  return {
    get plan() {
      return (known ??= planOf());
    },
    set plan(plan) {
      known = plan;
    },
    ...rest,
  };
}

/** Yields the candidates for shrinking. Most failures need no fault or one, so those candidates come first. */
function* smaller(shares: Draft['shares']): Generator<Draft['shares'], undefined> {
  const entries = [...shares];
  if (shares === ALL_CHAINS) {
    yield new Map();
    for (const entry of entries) yield new Map([entry]);
  }
  if (entries.length > 1)
    for (const [index] of [...entries.entries()].reverse()) yield new Map(entries.toSpliced(index, 1));
  for (const [position, share] of entries)
    for (const less of SHARES.filter((candidate) => candidate < share))
      yield new Map(shares).set(position, less);
}

/** The fractions of its duration to which shrinking shortens a fault. With 0, the fault lasts for 1 ms. */
const SHARES = [0, 0.1, 0.25, 0.5, 0.75];

function shortened(chain: Chain, share: number): Chain {
  const part = (whole: number): number => Math.max(1, Math.round(share * whole));
  return chain.map(({ trigger, fault, ending }) => ({
    trigger,
    fault:
      fault.kind === 'crash' && fault.restartAfterMs !== undefined
        ? { ...fault, restartAfterMs: part(fault.restartAfterMs) }
        : fault,
    ending: ending?.kind === 'for' ? { ...ending, ms: part(ending.ms) } : ending,
  }));
}
