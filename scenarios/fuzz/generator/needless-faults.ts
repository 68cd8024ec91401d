import fc from 'fast-check';
import { isChained } from '../../../sim/plan/chain.ts';
import type { TimelineEntry } from '../../../sim/plan/fault-plan.ts';
import type { ScenarioRun } from './scenarios.ts';

/** The context of a run that has lost a fault here. The arbitrary that drew the run cannot shrink it any more. */
const REDUCED = Symbol('reduced');

/**
 * Shrinks runs until each drawn fault is needed. fast-check alone keeps at least one fault, and does not try again to
 * remove a fault after it has shrunk the others. The first `ownFaults` entries of a timeline are not drawn, and stay.
 */
export class WithoutNeedlessFaults extends fc.Arbitrary<ScenarioRun> {
  readonly #runs: fc.Arbitrary<ScenarioRun>;
  readonly #ownFaults: number;
  /** Only these runs try to do without any fault, because the runs that they shrink to would get the same answer. */
  readonly #generated = new WeakSet<ScenarioRun>();

  constructor(runs: fc.Arbitrary<ScenarioRun>, ownFaults: number) {
    super();
    this.#runs = runs;
    this.#ownFaults = ownFaults;
  }

  generate(random: fc.Random, bias: number | undefined): fc.Value<ScenarioRun> {
    const drawn = this.#runs.generate(random, bias);
    this.#generated.add(drawn.value);
    return drawn;
  }

  canShrinkWithoutContext(_value: unknown): _value is ScenarioRun {
    return false;
  }

  shrink(run: ScenarioRun, context: unknown): fc.Stream<fc.Value<ScenarioRun>> {
    const { plan, seed } = run;
    const own = plan.timeline.slice(0, this.#ownFaults);
    const chains = chainsOf(plan.timeline.slice(this.#ownFaults));
    const keeping = (kept: readonly Chain[]): fc.Value<ScenarioRun> =>
      new fc.Value({ plan: { ...plan, timeline: [...own, ...kept.flat()] }, seed }, REDUCED);
    const none = this.#generated.has(run) ? [keeping([])] : [];
    const fewer = chains.length > 1 ? chains.map((_, index) => keeping(chains.toSpliced(index, 1))) : [];
    return fc.Stream.of(...none)
      .join(context === REDUCED ? fc.Stream.nil() : this.#runs.shrink(run, context))
      .join(fewer.values());
  }
}

/** An entry with the entries that wait for it. */
type Chain = readonly TimelineEntry[];

export function chainsOf(entries: readonly TimelineEntry[]): readonly Chain[] {
  const starts = entries.flatMap(({ trigger }, index) => (isChained(trigger) ? [] : [index]));
  return starts.map((start, index) => entries.slice(start, starts[index + 1]));
}
