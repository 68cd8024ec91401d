import * as fc from 'fast-check';
import type { ScenarioRun } from '../../../scenarios/fuzz/generator/scenarios.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import { faultSentences } from '../../text/run/fault-sentences.ts';
import { type Draw, markedPlan } from '../matchers/property.ts';
import { realMs } from '../runners/owner.ts';
import { repetition } from '../matchers/reproduction.ts';
import { runningTest } from '../runners/running-test.ts';
import { type AimedRun, withLazyPlan } from './aimed-runs.ts';
import type { Repeated, RepeatedRun } from './repeated-first.ts';

type Drawing = Pick<Draw, 'arbitrary' | 'ownFaults' | 'calmFromMs'>;

export type PropertyDraw = Draw & { readonly repeated: Repeated | undefined };

/** The runs that the arbitraries have given to properties. */
export const DRAWS = new WeakMap<object, PropertyDraw>();

/** The first generated run among the arguments of a property. */
export const drawIn = (values: unknown): PropertyDraw | undefined =>
  [values]
    .flat()
    .map((value) => DRAWS.get(value as object))
    .find((draw) => draw !== undefined);

/** Shrinking stops after this share of the test's time limit. The rest is for the current run and for the report. */
const PERCENT_OF_TIME_LIMIT = 70;

export const SHRINKING_STOPPED = `Shrinking stopped after ${PERCENT_OF_TIME_LIMIT} % of the test's time limit; raise it for a smaller counterexample.`;

const OLD_FAST_CHECK =
  "Zabsim's arbitraries need fast-check 5, but this test uses an older version. Import `fc` from 'zabsim/fast-check', or run `npm install --save-dev fast-check@5`";

/**
 * The runs of a property. Shrinking stops before the test's time limit, because the runner would then show no failure.
 * The text of a counterexample says how to repeat the run, unless an error message has said so already: a test with
 * a reporter of its own doesn't get the report of report-plugin.ts.
 */
export class PropertyRuns extends fc.Arbitrary<ScenarioRun> {
  readonly #runs: fc.Arbitrary<ScenarioRun>;
  /** For each test: the last run that was generated or had to shrink. If the test fails, that's its counterexample. */
  readonly #last = new WeakMap<object, ScenarioRun>();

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
    const drawn = this.#runs.generate(random, bias);
    this.#last.set(runningTest(), drawn.value);
    return drawn;
  }

  canShrinkWithoutContext(value: unknown): value is ScenarioRun {
    return this.#runs.canShrinkWithoutContext(value);
  }

  shrink(value: ScenarioRun, context: unknown): IteratorObject<fc.Value<ScenarioRun>> {
    this.#last.set(runningTest(), value);
    return whileInTime(value, this.#runs.shrink(value, context));
  }

  #textOf(run: ScenarioRun, draw: Draw): string {
    if (run !== this.#last.get(runningTest())) return sentencesOf(draw);
    const notes = [
      ...(draw.isOutOfTime ? [SHRINKING_STOPPED] : []),
      ...(draw.attempt.shownToken === undefined ? repetition(draw, runningTest()) : []),
    ];
    return [sentencesOf(draw), ...notes, ...(notes.length > 0 ? [''] : [])].join('\n');
  }
}

/** Yields the smaller candidates for `run` until its test has used most of its time. */
function* whileInTime<Candidate>(
  run: ScenarioRun,
  candidates: Iterable<Candidate>,
): Generator<Candidate, undefined> {
  const { startMs = 0, lengthMs = Infinity } = runningTest().timeLimit ?? {};
  const endsAtMs = startMs + (PERCENT_OF_TIME_LIMIT * lengthMs) / 100;
  for (const candidate of candidates) {
    if (realMs() >= endsAtMs) return void Object.assign(DRAWS.get(run) ?? {}, { isOutOfTime: true });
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
