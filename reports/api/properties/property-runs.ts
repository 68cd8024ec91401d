import * as fc from 'fast-check';
import type { ScenarioRun } from '../../../scenarios/fuzz/generator/scenarios.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import { faultSentences } from '../../text/run/fault-sentences.ts';
import {
  type Draw,
  markedPlan,
  noteTimeLimit,
  runningTask,
  shrinking,
  SHRINKING_STOPPED,
} from '../matchers/property.ts';
import { repetition } from '../matchers/reproduction.ts';
import { runningTest } from '../runners/running-test.ts';
import { type AimedRun, withLazyPlan } from './aimed-runs.ts';
import type { Repeated, RepeatedRun } from './repeated-first.ts';

type Drawing = Pick<Draw, 'arbitrary' | 'ownFaults' | 'calmFromMs'>;

type PropertyDraw = Draw & { readonly repeated: Repeated | undefined };

/** The runs that the arbitraries have given to properties. */
export const DRAWS = new WeakMap<object, PropertyDraw>();

/** The first generated run among the arguments of a property. */
export const drawIn = (values: unknown): PropertyDraw | undefined =>
  [values]
    .flat()
    .map((value) => DRAWS.get(value as object))
    .find((draw) => draw !== undefined);

const OLD_FAST_CHECK =
  "Zabsim's arbitraries need fast-check 5, but this test uses an older version. Import `fc` from 'zabsim/fast-check', or run `npm install --save-dev fast-check@5`";

/**
 * The runs of a property. Shrinking stops before the test's time limit, because the runner would then show no failure.
 * The text of a counterexample says how to repeat the run, unless an error message has said so already: a test with
 * a reporter of its own doesn't get the report of report-plugin.ts.
 */
export class PropertyRuns extends fc.Arbitrary<ScenarioRun> {
  readonly #runs: fc.Arbitrary<ScenarioRun>;
  /** The last run that was drawn or had to shrink. If the property fails, this is its counterexample. */
  #last: ScenarioRun | undefined = undefined;

  constructor(runs: fc.Arbitrary<AimedRun & Partial<RepeatedRun>>, drawing: Drawing) {
    super();
    this.#runs = runs.map((drawn) => {
      const { seed, watch, search, repeated } = drawn;
      const facts = { ...drawing, seed, watch, search, repeated, recorded: repeated?.recorded, attempt: {} };
      const draw: PropertyDraw = withLazyPlan(() => drawn.plan, facts);
      const run = withLazyPlan(() => markedPlan(draw), { seed });
      DRAWS.set(run, draw);
      return Object.defineProperty(run, fc.toStringMethod, { value: () => this.#textOf(run, draw) });
    });
  }

  generate(random: fc.Random, bias: number | undefined): fc.Value<ScenarioRun> {
    // Version 5 has removed this method. Older versions would search without Zabsim's plugins, and miss bugs.
    if ('nextDouble' in random) throw new TypeError(OLD_FAST_CHECK);
    shrinking.endsAtMs = Infinity;
    shrinking.wasStopped = false;
    const drawn = this.#runs.generate(random, bias);
    this.#last = drawn.value;
    return drawn;
  }

  canShrinkWithoutContext(value: unknown): value is ScenarioRun {
    return this.#runs.canShrinkWithoutContext(value);
  }

  shrink(value: ScenarioRun, context: unknown): IteratorObject<fc.Value<ScenarioRun>> {
    this.#last = value;
    if (shrinking.endsAtMs === Infinity) noteTimeLimit(runningTask());
    return until(shrinking.endsAtMs, this.#runs.shrink(value, context));
  }

  #textOf(run: ScenarioRun, draw: Draw): string {
    if (run !== this.#last) return sentencesOf(draw);
    const notes = [
      ...(shrinking.wasStopped ? [SHRINKING_STOPPED] : []),
      ...(draw.attempt.shownToken === undefined ? repetition(draw, runningTest()) : []),
    ];
    return [sentencesOf(draw), ...notes, ...(notes.length > 0 ? [''] : [])].join('\n');
  }
}

/** Yields the candidates for shrinking until the real time `endsAtMs`. */
function* until<Candidate>(
  endsAtMs: number,
  candidates: Iterable<Candidate>,
): Generator<Candidate, undefined> {
  for (const candidate of candidates) {
    shrinking.wasStopped = Date.now() >= endsAtMs;
    if (shrinking.wasStopped) return;
    yield candidate;
  }
}

/** Describes the run's faults. Its seed is left out, because readers would confuse it with that of fast-check. */
function sentencesOf({ plan, ownFaults }: Draw): string {
  const { ensemble, clients, timeline } = plan;
  const faults = faultSentences(timeline.slice(ownFaults), partyNamesOf(plan)).join('; ') || 'no faults';
  if (ownFaults === undefined)
    return `${counted(ensemble.servers.length, 'server')}, ${counted(clients.length, 'client')}: ${faults}`;
  return ownFaults === 0 ? faults : `${faults}, besides the scenario's own timeline`;
}
