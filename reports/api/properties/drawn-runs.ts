/** Wraps an arbitrary for use in a property. The run in ZABSIM_REPEAT comes first, or else the saved failures. */
import { existsSync } from 'node:fs';
import type * as fc from 'fast-check';
import { withGeneratedFaults } from '../../../scenarios/explain/replay/fitted-faults.ts';
import type { ScenarioRun } from '../../../scenarios/fuzz/generator/scenarios.ts';
import { ScenarioError } from '../../../scenarios/io/errors.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { ClientFunction } from '../../../sim/user-code/client-function.ts';
import { withCode } from '../../../sim/user-code/code-plan.ts';
import { loadedPlan } from '../loaded-plan.ts';
import { givenToken, REPEAT, repeatedPlan } from '../matchers/repeat-token.ts';
import { planAt } from '../plans.ts';
import { arbitraryId } from '../saved/arbitrary-id.ts';
import { warnOnce } from '../warnings.ts';
import { AimedRuns } from './aimed-runs.ts';
import { installPlugins } from './install.ts';
import { PropertyRuns } from './property-runs.ts';
import { RepeatedFirst, type RepeatedRun } from './repeated-first.ts';
import { SavedOfProperty, type SavedSource } from './saved-of-property.ts';

type Clients = Readonly<Record<string, ClientFunction>>;

/** What all runs of an arbitrary have in common. `around` is the scenario to which it adds faults. */
interface Subject {
  readonly name: string;
  readonly clients: Clients;
  readonly around?: RunPlan;
  readonly calmFromMs?: number;
}

const idOf = ({ name, clients }: Subject): string => arbitraryId(name, Object.keys(clients));

/** The arbitrary of `faultsAround` and of `check`. */
export function runsAround(
  plan: RunPlan,
  clients: Clients,
  calmMs: number,
  saved?: SavedSource,
): fc.Arbitrary<ScenarioRun> {
  const around = withCode(plan, { clients, onWarning: warnOnce });
  if (calmMs >= plan.durationMs)
    throw new RangeError(`the fault phase has to be longer than the option calm, ${timeText(calmMs)}`);
  const subject = { name: plan.name, clients, around, calmFromMs: plan.durationMs - calmMs };
  const setting = { plan: around, targets: Object.keys(clients), calmMs, observations: [] };
  return drawnRuns(new AimedRuns(idOf(subject), setting), subject, saved);
}

export function drawnRuns(
  runs: fc.Arbitrary<ScenarioRun>,
  subject: Subject,
  source: SavedSource = { scenario: subject.name, clients: subject.clients },
): fc.Arbitrary<ScenarioRun> {
  installPlugins();
  const { around, calmFromMs } = subject;
  const arbitrary = idOf(subject);
  const given = repeatedRun(subject);
  const repeated = () => {
    const saved = SavedOfProperty.current?.open(arbitrary, source);
    return given ? [given] : (saved?.runs(around, calmFromMs) ?? []);
  };
  const drawing = { arbitrary, ownFaults: around?.timeline.length, calmFromMs };
  return new PropertyRuns(new RepeatedFirst(repeated, runs), drawing);
}

/** Returns the run in ZABSIM_REPEAT, unless it is of another arbitrary: some runners always start a whole file. */
export function repeatedRun(subject: Subject): RepeatedRun | undefined {
  const { name, clients, around } = subject;
  const { [REPEAT]: given = '', ZABSIM_SEED = '1' } = process.env;
  if (given === '') return undefined;
  const token = givenToken();
  if (token !== undefined) {
    if (token.test !== idOf(subject)) return undefined;
    const plan = loadedPlan(repeatedPlan(token, around));
    const { recorded, others } = token;
    return { plan, seed: recorded.seed, repeated: { recorded, others } };
  }
  if (!existsSync(given))
    throw new ScenarioError(
      `${REPEAT} is neither a token nor a failure file: copy the whole command from the log`,
    );
  const read = planAt(given);
  const names = read.clients.map((client) => client.name);
  if (read.name !== name || !Object.keys(clients).every((client) => names.includes(client))) return undefined;
  const plan = withGeneratedFaults(read, around?.timeline.length ?? 0);
  return { plan, seed: plan.recorded?.seed ?? ZABSIM_SEED, repeated: { recorded: plan.recorded ?? {} } };
}
