/** `check` tests the user's clients in one call: it runs a fast-check property over `faultsAround`. */
import { crc32 } from 'node:zlib';
import { ScenarioError } from '../../scenarios/io/errors.ts';
import { refuseUnknownOptions } from '../../sim/kernel/nearest-word.ts';
import { loadText } from '../../scenarios/format/loader.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { ClientFunction } from '../../sim/user-code/client-function.ts';
import { withCode } from '../../sim/user-code/code-plan.ts';
import { type Time, toMilliseconds } from '../../sim/user-code/time.ts';
import { printable } from '../text/layout/display-width.ts';
import { explain } from './matchers/explain.ts';
import { drawOf } from './matchers/property.ts';
import { REPEAT } from './matchers/repeat-token.ts';
import { originOf } from './origin.ts';
import { givenPlan, planAt } from './plans.ts';
import { repeatedRun, runsAround } from './properties/drawn-runs.ts';
import * as fc from './properties/fc.ts';
import { savedFailuresOf } from './properties/saved-failures.ts';
import { runningTest } from './runners/running-test.ts';
import { grownName } from './saved/arbitrary-id.ts';
import { captureFrames } from './saved/call-site.ts';
import { simulate, type SimulateCodeOptions } from './simulate.ts';
import { warnOnce } from './warnings.ts';

const OF_SIMULATE = [
  'checks',
  'endChecks',
  'mayBreak',
  'release',
  'busyLimit',
  'controls',
  'testsProgress',
  'strict',
  'locale',
  'beforeEach',
] as const;

export interface CheckOptions extends Pick<SimulateCodeOptions, (typeof OF_SIMULATE)[number]> {
  /**
   * A file, a plan or a name from the library, in place of three servers with a `tickTime` of 500 ms and sessions of 4
   * s. It then has the `znodes` and the `duration`.
   */
  readonly scenario?: RunPlan | string | undefined;
  /** Test data that exist before any client starts, such as `{ '/config': 'old' }`. Not with `scenario`. */
  readonly znodes?: Readonly<Record<string, string>> | undefined;
  /**
   * The virtual time of each run. The default is `30s`, or more if a session needs that to expire. Not with `scenario`.
   */
  readonly duration?: Time | undefined;
  /** How long each run goes on without random faults at its end. The default is a third of the run. */
  readonly calm?: Time | undefined;
  /** How many runs the search makes. The default is 100. */
  readonly runs?: number | undefined;
  /** A string or a number that gives the same runs again. By default each call has a new one. */
  readonly seed?: string | number | undefined;
  /** With `true`, a failure shows all its steps, and a pass says where faults fired and what the test noticed. */
  readonly verbose?: boolean | undefined;
}

const OPTIONS: readonly (keyof CheckOptions)[] = [
  'scenario',
  'znodes',
  'duration',
  'calm',
  'runs',
  'seed',
  'verbose',
  ...OF_SIMULATE,
];

const DEFAULT_RUNS = 100;
const DEFAULT_DURATION_MS = 30_000;
/** A long `calm` leaves at least this time for faults, as the default does. */
const DEFAULT_FAULTS_MS = 20_000;
const SESSION_MS = 4000;
/** How soon a failed client is restarted, as a supervisor such as systemd would restart its process. */
const RESTART_MS = 1000;

/**
 * Runs the clients under random faults. Rejects with the report of the smallest failure that it finds. Also rejects if
 * no run has exercised one of the checks or expectations, or if the test could not have failed.
 */
export async function check(
  clients: Readonly<Record<string, ClientFunction>>,
  options: CheckOptions = {},
): Promise<void> {
  refuseUnknownOptions('check', options, OPTIONS);
  const {
    scenario,
    znodes: _znodes,
    duration,
    calm,
    runs = DEFAULT_RUNS,
    seed,
    verbose = false,
    ...ofSimulate
  } = options;
  if (!Number.isInteger(runs) || runs < 1)
    throw new RangeError(`runs: expected a whole number from 1 on, and not ${runs}`);
  // fast-check counts each replay of a saved failure as a skip, and by default gives up after 100 skips per run.
  const parameters = {
    numRuns: runs,
    maxSkipsPerRun: Infinity,
    ...(seed !== undefined && { seed: seedNumber(seed) }),
  };
  const call = new Error();
  Error.captureStackTrace(call, check);
  const mayGrow = scenario === undefined && duration === undefined;
  const usual = supervised(clients, options);
  const saved = savedFailuresOf(runningTest(), captureFrames(), {
    scenario: usual.name,
    clients,
    options: [options.znodes, options.release, options.locale, options.mayBreak],
  });
  // With `mayStop`, returns a longer duration at once if the run without faults shows that this one is too short.
  async function searchWith(longerMs: number | undefined, mayStop: boolean): Promise<number | undefined> {
    const around = longerMs === undefined ? usual : supervised(clients, options, longerMs);
    const calmMs = toMilliseconds(calm ?? Math.round(around.durationMs / 3));
    if (saved !== undefined) saved.grownMs = longerMs;
    const faults = runsAround(around, clients, calmMs, saved);
    let neededMs: number | undefined;
    const holds = fc.property(faults, async (run) => {
      const { search } = drawOf(run.plan) ?? {};
      if (search !== undefined) search.isBrief = !verbose;
      const result = await simulate(run.plan, { ...ofSimulate, seed: run.seed, clients });
      if (originOf(result)?.unread.isEmpty === false) throw new Error(explain(result, { verbose }));
      if (mayStop) neededMs = search?.neededDurationMs;
      if (neededMs !== undefined) throw new fc.PreconditionFailure(true);
    });
    await fc.assert(holds, parameters).catch((error: unknown) => {
      if (neededMs === undefined) throw withStackOf(call, error);
    });
    return neededMs;
  }
  // A failure that was saved after the check had grown needs that duration again.
  const isRepeat = repeatedRun({ name: usual.name, clients, around: usual }) !== undefined;
  const longerMs = await searchWith(mayGrow && !isRepeat ? saved?.savedGrownMs : undefined, mayGrow);
  if (longerMs !== undefined) await searchWith(Math.ceil(longerMs / 1000) * 1000, false);
}

/** Gives a failure's report the stack of the test's own call. Its own stack has only frames of Zabsim. */
function withStackOf(call: Error, error: unknown): unknown {
  if (!(error instanceof Error) || !error.message.includes(REPEAT)) return error;
  const frames = call.stack?.replace(/^.*/, '') ?? '';
  return Object.assign(error, { stack: `Error: ${error.message}${frames}` });
}

/** fast-check needs a number. It would make the same runs for every word, such as the hash of a commit. */
const seedNumber = (seed: string | number): number =>
  Number.isFinite(Number(seed)) ? Number(seed) : crc32(String(seed));

/** The plan with these clients. Each is restarted after it has failed; the scenario may say how soon. */
function supervised(
  clients: Readonly<Record<string, ClientFunction>>,
  options: CheckOptions,
  longerMs?: number,
): RunPlan {
  // JavaScript callers have no type checks, and `check(worker)` or `check('lock.yaml', clients)` are easy mistakes.
  const given: unknown = clients;
  if (typeof given !== 'object' || given === null || Object.keys(given).length === 0)
    throw new TypeError('check: expected the clients by name, as in check({ alice: worker, bob: worker })');
  const plan = withCode(planOf(options, longerMs), { clients, onWarning: warnOnce });
  const session = options.scenario === undefined && { sessionTimeoutMs: SESSION_MS };
  return {
    ...plan,
    clients: plan.clients.map((client) =>
      client.code === undefined
        ? client
        : { ...client, ...session, restartAfterExitMs: client.restartAfterExitMs ?? RESTART_MS },
    ),
  };
}

function planOf({ scenario, znodes, duration, calm = 0 }: CheckOptions, longerMs?: number): RunPlan {
  if (scenario !== undefined) {
    if ((znodes ?? duration) !== undefined)
      throw new TypeError('check: with `scenario`, expected `znodes` and `duration` in that scenario');
    return typeof scenario === 'string' ? planAt(scenario) : givenPlan(scenario);
  }
  const ensemble = { servers: 3, tickTime: '500ms' };
  const usualMs = Math.max(DEFAULT_DURATION_MS, toMilliseconds(calm) + DEFAULT_FAULTS_MS);
  const length = timeText(longerMs ?? toMilliseconds(duration ?? usualMs));
  const name = longerMs === undefined ? 'check' : grownName(longerMs);
  // The loader checks the values as it does in a file. JSON is YAML too.
  const load = (more: object) =>
    loadText('check', JSON.stringify({ name, ensemble, duration: length, ...more }));
  const loaded = load({ znodes });
  if (loaded.ok) return loaded.plan;
  const option = load({}).ok ? 'znodes' : 'duration';
  const lines = loaded.problems.map(({ message, expected }) =>
    printable(`check: in \`${option}\`, ${message.replace('the file', 'the text')}; expected ${expected}`),
  );
  throw new ScenarioError(lines.join('\n'), loaded.problems);
}
