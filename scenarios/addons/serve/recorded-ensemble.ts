import { setImmediate } from 'node:timers/promises';
import { refuseToGuess } from '../../io/release-not-tested.ts';
import { unknownVersionsOf } from '../../../sim/model/plan/plan-release.ts';
import { defined } from '../../../protocol/assert.ts';
import { freePorts, portsFrom } from '../../../sim/addons/serve/listen.ts';
import {
  LOOPBACK,
  ServedEnsemble,
  type ServedEnsembleOptions,
} from '../../../sim/addons/serve/served-ensemble.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { ClientAssertion } from '../../../sim/model/plan/tape.ts';
import { settingParts } from '../../../sim/run/outcomes.ts';
import { VERSION } from '../../../sim/run/version.ts';
import type { PromiseResult, RunResult } from '../../../sim/model/trace/result.ts';
import { type OwnChecks, Reports } from '../../../sim/user-code/reports.ts';
import { loadText } from '../../format/loader.ts';
import { compileRequestedFaults } from '../../format/requested-faults.ts';
import { writeScenario } from '../../format/scenario.ts';
import { loadTapeInSteps } from '../../format/tape/tape-file.ts';
import { tapeEndText, tapeHeadText } from '../../format/tape/tape-lines.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import { driveAsync } from '../../io/drive-search.ts';
import { BadInput, UsageError } from '../../io/errors.ts';
import { runToEnd } from '../../io/run-to-end.ts';
import { servedPlan, withRealPorts } from './served-plan.ts';
import { type Tape, TapeWriter, temporaryTape } from './tape.ts';
import { idlePartsOf, type ServedVerdict, verdictsOf } from './verdicts.ts';

export interface RecordedEnsembleOptions extends Omit<
  ServedEnsembleOptions,
  'onInput' | 'ports' | 'adminPorts'
> {
  /** The run is recorded to a temporary file by default. */
  readonly tape?: Tape | undefined;
  /** The client port of the first server; the other servers get the following ports. The default, 0, means any. */
  readonly clientPort?: number;
  /** The same for the admin servers. Without this option the servers have none. */
  readonly adminPort?: number | undefined;
  /** The user's own checks of the values that clients report. */
  readonly checks?: OwnChecks | undefined;
}

/** A request is well formed, but cannot be carried out. A malformed one causes BadInput. */
export class BadRequest extends Error {
  override readonly name = 'BadRequest';
}

/**
 * A served ensemble that records all its inputs on a tape. `zabsim serve`, `zabsim hunt` and `startEnsemble` all start
 * their ensembles through this class.
 */
export class RecordedEnsemble {
  readonly ensemble: ServedEnsemble;
  readonly #tape: TapeWriter;
  readonly #ownChecks: Reports;
  /** How often each client has entered each section without leaving it. */
  readonly #depths = new Map<string, number>();

  private constructor(ensemble: ServedEnsemble, tape: TapeWriter, checks: OwnChecks) {
    this.ensemble = ensemble;
    this.#tape = tape;
    this.#ownChecks = new Reports(checks);
  }

  /**
   * Resolves when all servers answer, and rejects with PortUnavailable if a port cannot be opened. The plan can be any
   * scenario: real clients join its simulated ones.
   */
  static async start(options: RecordedEnsembleOptions): Promise<RecordedEnsemble> {
    const { tape = temporaryTape(), seed, host = LOOPBACK, clientPort = 0, adminPort, checks } = options;
    try {
      refuseToGuess(unknownVersionsOf(options.plan));
      // A tape does not record what the plan leaves out, so no later answer could name it.
      const [lacking] = settingParts(options.plan);
      if (lacking) throw new UsageError(`the servers would run without ${lacking.name}: ${lacking.why}`);
      const ports = await clientPorts(options.plan, host, clientPort);
      const adminPorts = adminPort === undefined ? [] : portsFrom(adminPort, ports.length);
      const given = { ...options.plan, ...(checks && { ownChecks: Object.keys(checks) }) };
      const plan = withRealPorts(servedPlan(given, Date.now()), host, ports);
      tape.write(tapeHeadText({ version: VERSION, build: BUILD_ID, seed, scenario: writeScenario(plan) }));
      const writer = new TapeWriter(tape);
      const ensemble = await ServedEnsemble.start({
        ...options,
        plan,
        ports,
        adminPorts,
        onInput: writer.add,
      });
      return new RecordedEnsemble(ensemble, writer, checks ?? {});
    } catch (error) {
      tape.close();
      throw error;
    }
  }

  /**
   * Injects a fault that is written as in a timeline, but without a time: `{ crash: 'leader', restartAfter: '3s' }`.
   * Throws BadInput with the problems that the fault would have in a scenario file.
   */
  inject(fault: Readonly<Record<string, unknown>>): void {
    // The compiler also reads tapes, in which a `restart` stops nothing by default.
    const written = 'restart' in fault ? { onlyIfDown: false, ...fault } : fault;
    // JSON is YAML, and the compiler takes the pairs of a mapping without its braces.
    const compiled = compileRequestedFaults('fault', this.ensemble.plan, [
      JSON.stringify(written).slice(1, -1),
    ]);
    if (!compiled.ok) throw new BadInput(compiled.problems);
    for (const entry of compiled.faults) this.ensemble.perform({ kind: 'fault', fault: entry });
  }

  /**
   * Records a client's assertion, and what the user's own checks object to it. Throws BadRequest if the client leaves a
   * section that it is not in.
   */
  report(assertion: ClientAssertion): void {
    const { client, event } = assertion;
    this.#trackSections(assertion);
    this.ensemble.perform({ kind: 'say', client, event });
    for (const action of this.#ownChecks.judged(client, this.ensemble.nowMs, [{ do: 'emit', event }]))
      if (action.do === 'emit' && action.event.type === 'contradicted')
        this.ensemble.perform({ kind: 'say', client, event: action.event });
  }

  /** Replays the tape up to now with all checkers. The ensemble keeps serving meanwhile. */
  async promises(): Promise<readonly PromiseResult[]> {
    return (await this.#replay()).promises;
  }

  /** The same results, with the reason for each check, fault or step that was asked for and not tested. */
  async verdicts(): Promise<readonly ServedVerdict[]> {
    const result = await this.#replay();
    return [...verdictsOf(result), ...idlePartsOf(this.ensemble.plan, result)];
  }

  async #replay(): Promise<RunResult> {
    const plan = await this.#recordedPlan();
    const run = { scenario: plan.name, plan, seed: plan.recorded?.seed ?? '', options: { slices: false } };
    return defined(await runToEnd(run, new AbortController().signal), 'the result of a replay');
  }

  /** Throws if the simulation has failed, or if the tape could not be written. */
  throwIfFailed(): void {
    this.ensemble.throwIfFailed();
    this.#tape.throwIfFailed();
  }

  /** Closes the ports, lets the ensemble settle, and completes the tape. */
  stop(): void {
    const { endedAt: at, result } = this.ensemble.stop();
    this.#tape.end(tapeEndText({ at, fingerprint: result.fingerprint }));
  }

  #trackSections({ client, event }: ClientAssertion): void {
    if (event.type !== 'entered' && event.type !== 'left') return;
    const key = JSON.stringify([client, event.section]);
    const depth = (this.#depths.get(key) ?? 0) + (event.type === 'entered' ? 1 : -1);
    if (depth < 0) throw new BadRequest(`${client} leaves \`${event.section}\`, but has not entered it`);
    if (depth === 0) this.#depths.delete(key);
    else this.#depths.set(key, depth);
  }

  async #recordedPlan(): Promise<RunPlan> {
    // A replay ends with the last input, so this one makes it last until now.
    this.ensemble.perform({ kind: 'advanced' });
    const steps = loadTapeInSteps('tape', this.#tape.read(), (scenario) => loadText('tape', scenario));
    const { found: loaded } = defined(await driveAsync(steps, () => setImmediate(true)), 'the loaded tape');
    if (!loaded.ok) throw new BadInput(loaded.problems);
    return loaded.plan;
  }
}

/**
 * Port 0 normally stays open until the server listens. But if /zookeeper/config has client addresses, the plan must
 * contain the real ports, so free ones are chosen beforehand.
 */
async function clientPorts(
  { ensemble: { servers } }: RunPlan,
  host: string,
  first: number,
): Promise<readonly number[]> {
  const arePublished = servers.some(({ clientAddress }) => clientAddress !== undefined);
  if (first === 0 && arePublished) return freePorts(host, servers.length);
  return portsFrom(first, servers.length);
}
