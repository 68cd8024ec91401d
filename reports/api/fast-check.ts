/** `zabsim/fast-check`: arbitraries that generate runs. */
import fc from 'fast-check';
import { clientFaults } from '../../scenarios/fuzz/generator/client-faults.ts';
import { DRAWN_NAME } from '../../scenarios/fuzz/generator/plan.ts';
import type { ProfileName } from '../../scenarios/fuzz/generator/profiles.ts';
import {
  described,
  type ScenarioRun,
  scenarios as wholeRuns,
} from '../../scenarios/fuzz/generator/scenarios.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { withCode } from '../../sim/user-code/code-plan.ts';
import { type Time, toMilliseconds } from '../../sim/user-code/time.ts';
import type { ClientFunction } from '../../sim/user-code/client-function.ts';
import {
  explained,
  markedAsDrawn,
  noteTimeLimit,
  REPEAT,
  runningTask,
  shrinking,
} from './matchers/property.ts';
import { repetition, runningTest } from './matchers/reproduction.ts';
import { planAt, warnOnce } from './simulate.ts';

/** The copy of fast-check that made the arbitraries. A test that uses another copy may not pass the type checker. */
export { default as fc } from 'fast-check';
export type { ScenarioRun } from '../../scenarios/fuzz/generator/scenarios.ts';
export { PROFILES, type ProfileName } from '../../scenarios/fuzz/generator/profiles.ts';

/**
 * Draws whole runs: ensembles, clients and faults. The runs stay inside the fault model, so every broken promise is a
 * defect. They shrink to fewer faults and clients, to three servers, and to a quiet environment.
 */
export const scenarios = (profile?: ProfileName): fc.Arbitrary<ScenarioRun> =>
  drawnRuns(wholeRuns(profile), ({ name }) => name === DRAWN_NAME);

/**
 * Draws and shrinks faults around your own code. Each run has the scenario with its timeline, further faults, and
 * another seed. `clients` are the same as for `simulate`. `calm` is how long the fault phase continues without drawn
 * faults, so that the code can recover.
 */
export function faultsAround(
  scenario: RunPlan | string,
  clients: Readonly<Record<string, ClientFunction>>,
  { calm = 0 }: { readonly calm?: Time | undefined } = {},
): fc.Arbitrary<ScenarioRun> {
  const plan = typeof scenario === 'string' ? planAt(scenario) : scenario;
  const names = Object.keys(clients);
  return drawnRuns(
    clientFaults(withCode(plan, { clients, onWarning: warnOnce }), names, toMilliseconds(calm)),
    (saved) =>
      saved.name === plan.name && names.every((name) => saved.clients.some((one) => one.name === name)),
  );
}

/**
 * Returns `runs`, unless ZABSIM_REPEAT names a failure file of this property. Then every run is the one in that file.
 * `isOwn` recognizes such a file, because some test runners can only start all tests of a test file.
 */
function drawnRuns(
  runs: fc.Arbitrary<ScenarioRun>,
  isOwn: (saved: RunPlan) => boolean,
): fc.Arbitrary<ScenarioRun> {
  const { [REPEAT]: file = '', ZABSIM_SEED = '1' } = process.env;
  const saved = file === '' ? undefined : planAt(file);
  const chosen =
    saved !== undefined && isOwn(saved)
      ? fc.constant({ plan: saved, seed: saved.recorded?.seed ?? ZABSIM_SEED })
      : runs;
  return new PropertyRuns(chosen);
}

/**
 * The runs of a property. They stop shrinking before the test runs into its time limit, because the runner would then
 * show no failure. If no matcher has said how to repeat the run that failed, its text as a counterexample does.
 */
class PropertyRuns extends fc.Arbitrary<ScenarioRun> {
  readonly #runs: fc.Arbitrary<ScenarioRun>;
  /** The last run that was drawn or had to shrink. If the property fails, this is its counterexample. */
  #last: ScenarioRun | undefined = undefined;

  constructor(runs: fc.Arbitrary<ScenarioRun>) {
    super();
    this.#runs = runs.map(({ plan, seed }) => {
      const run = { plan: markedAsDrawn(plan), seed };
      return Object.defineProperty(run, fc.toStringMethod, { value: () => this.#textOf(run) });
    });
  }

  generate(random: fc.Random, bias: number | undefined): fc.Value<ScenarioRun> {
    shrinking.endsAtMs = Infinity;
    const drawn = this.#runs.generate(random, bias);
    this.#last = drawn.value;
    return drawn;
  }

  canShrinkWithoutContext(value: unknown): value is ScenarioRun {
    return this.#runs.canShrinkWithoutContext(value);
  }

  shrink(value: ScenarioRun, context: unknown): fc.Stream<fc.Value<ScenarioRun>> {
    this.#last = value;
    if (shrinking.endsAtMs === Infinity) noteTimeLimit(runningTask());
    const { endsAtMs } = shrinking;
    return this.#runs.shrink(value, context).takeWhile(() => Date.now() < endsAtMs);
  }

  #textOf(run: ScenarioRun): string {
    const { plan, seed } = run;
    const text = fc.stringify(described({ plan, seed }));
    if (run !== this.#last || explained.has(plan.timeline)) return text;
    return `${text}\n${repetition(plan, seed, runningTest())}\n`;
  }
}
