/** `zabsim/fast-check`: arbitraries that generate runs. */
import { existsSync } from 'node:fs';
import { refuseUnknownOptions } from '../../sim/kernel/nearest-word.ts';
import { hash } from 'node:crypto';
import type * as fc from 'fast-check';
import { DRAWN_NAME } from '../../scenarios/fuzz/generator/plan.ts';
import type { ProfileName } from '../../scenarios/fuzz/generator/profiles.ts';
import { type ScenarioRun, scenarios as wholeRuns } from '../../scenarios/fuzz/generator/scenarios.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { withCode } from '../../sim/user-code/code-plan.ts';
import { type Time, toMilliseconds } from '../../sim/user-code/time.ts';
import type { ClientFunction } from '../../sim/user-code/client-function.ts';
import { givenToken, REPEAT, repeatedPlan } from './matchers/repeat-token.ts';
import { AimedRuns } from './properties/aimed-runs.ts';
import { PropertyRuns } from './properties/property-runs.ts';
import { RepeatedFirst, type RepeatedRun } from './properties/repeated-first.ts';
import { savedFailures } from './properties/saved-failures.ts';
import { installPlugins } from './properties/install.ts';
import { loadedPlan } from './loaded-plan.ts';
import { givenPlan, planAt } from './plans.ts';
import { ScenarioError } from '../../scenarios/io/errors.ts';
import { warnOnce } from './warnings.ts';

/** fast-check 5, with an `assert` that fails a test that doesn't await it. */
export * as fc from './properties/fc.ts';
export type { ScenarioRun } from '../../scenarios/fuzz/generator/scenarios.ts';
export { PROFILES, type ProfileName } from '../../scenarios/fuzz/generator/profiles.ts';

/**
 * Draws whole runs: ensembles, clients and faults. The runs stay inside the fault model, so every broken promise is a
 * defect. They shrink to fewer faults and clients, to three servers, and to a quiet environment.
 */
export const scenarios = (profile?: ProfileName): fc.Arbitrary<ScenarioRun> =>
  drawnRuns(wholeRuns(profile), { name: DRAWN_NAME, clients: [] });

/**
 * Generates and shrinks faults for a scenario with your own clients. The first run of a property has no added faults,
 * and later runs aim their faults at the steps that your code has made. `clients` are the same as for `simulate`.
 * `calm` is the time at the end of `duration` in which no faults are added, so that your code can recover.
 */
export function faultsAround(
  scenario: RunPlan | string,
  clients: Readonly<Record<string, ClientFunction>>,
  { calm = 0, ...others }: { readonly calm?: Time | undefined } = {},
): fc.Arbitrary<ScenarioRun> {
  refuseUnknownOptions('faultsAround', others, ['calm']);
  const plan = typeof scenario === 'string' ? planAt(scenario) : givenPlan(scenario);
  const names = Object.keys(clients);
  const around = withCode(plan, { clients, onWarning: warnOnce });
  const calmMs = toMilliseconds(calm);
  if (calmMs >= plan.durationMs)
    throw new RangeError(`the fault phase has to be longer than the option calm, ${timeText(calmMs)}`);
  const subject = { name: plan.name, clients: names, around, calmFromMs: plan.durationMs - calmMs };
  const setting = { plan: around, targets: names, calmMs, observations: [] };
  return drawnRuns(new AimedRuns(idOf(subject), setting), subject);
}

/** What all runs of an arbitrary have in common. `around` is the scenario to which it adds faults. */
interface Subject {
  readonly name: string;
  readonly clients: readonly string[];
  readonly around?: RunPlan;
  readonly calmFromMs?: number;
}

/** The number of hex digits in an arbitrary's id: enough for one test file, and short in a printed command. */
const ID_LENGTH = 4;

const idOf = ({ name, clients }: Subject): string =>
  hash('sha256', [name, ...clients].join()).slice(0, ID_LENGTH);

/** Wraps `runs` for use in a property. The run in ZABSIM_REPEAT comes first, or else the saved failures. */
function drawnRuns(runs: fc.Arbitrary<ScenarioRun>, subject: Subject): fc.Arbitrary<ScenarioRun> {
  installPlugins();
  const { around, calmFromMs } = subject;
  const arbitrary = idOf(subject);
  const given = repeatedRun(arbitrary, subject);
  const drawing = { arbitrary, ownFaults: around?.timeline.length, calmFromMs };
  const repeated = () => (given ? [given] : savedFailures(drawing, around));
  return new PropertyRuns(new RepeatedFirst(repeated, runs), drawing);
}

/** Returns the run in ZABSIM_REPEAT, unless it is of another arbitrary: some runners always start a whole file. */
function repeatedRun(arbitrary: string, { name, clients, around }: Subject): RepeatedRun | undefined {
  const { [REPEAT]: given = '', ZABSIM_SEED = '1' } = process.env;
  if (given === '') return undefined;
  const token = givenToken();
  if (token !== undefined) {
    if (token.test !== arbitrary) return undefined;
    const plan = loadedPlan(repeatedPlan(token, around));
    const { recorded, others } = token;
    return { plan, seed: recorded.seed, repeated: { recorded, others } };
  }
  if (!existsSync(given))
    throw new ScenarioError(
      `${REPEAT} is neither a token nor a failure file: copy the whole command from the log`,
    );
  const plan = planAt(given);
  const isOwn =
    plan.name === name && clients.every((client) => plan.clients.some((one) => one.name === client));
  const repeated = { recorded: plan.recorded ?? {} };
  return isOwn ? { plan, seed: plan.recorded?.seed ?? ZABSIM_SEED, repeated } : undefined;
}
