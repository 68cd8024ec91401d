import { AssertionFailure } from '../../protocol/assert.ts';
import type { ZnodeView } from '../../protocol/database/data-tree.ts';
import type { BehaviourName } from '../../protocol/release/behaviours.ts';
import { Backlog } from '../judge/checkers/backlog.ts';
import type { Checker } from '../judge/checkers/checker.ts';
import { CheckerSuite } from '../judge/checkers/index.ts';
import { expectsPromise } from './unexpected-harm.ts';
import { asksForMajority, endsEarly } from '../judge/checkers/recovery/majority-serves.ts';
import { wordedEvidence } from '../judge/harm/evidence-lines.ts';
import { failureShape } from '../judge/harm/failure-shape.ts';
import { FaultModel } from './fault-model.ts';
import { MemberChanges } from './member-changes.ts';
import { Random } from '../kernel/random.ts';
import { type DrawListener, RecordingRandom } from '../kernel/recording-random.ts';
import { clockTime, fromMs, toMs, type Micros, micros } from '../kernel/time.ts';
import type { MessageSink } from '../world/network/messages.ts';
import type { JavaRun } from '../model/plan/java-clients.ts';
import { ASKED_BY_CHECKERS } from '../model/plan/plan-release.ts';
import type { EndCheckPlan, RunPlan } from '../model/plan/plan.ts';
import { idsOf } from '../model/trace/java-evidence.ts';
import { ENVIRONMENT } from '../model/trace/party.ts';
import type { TraceSink } from '../model/trace/trace-events.ts';
import { formatTraceEvent } from '../model/trace/trace-format.ts';
import { Trace } from '../model/trace/trace.ts';
import type { ClientCode, CodeView } from '../model/plan/client-code.ts';
import { Cluster, type ClusterOptions } from './cluster.ts';
import { ClusterHealth } from './cluster-health.ts';
import { isBroken, type PromiseResult, type RunResult } from '../model/trace/result.ts';
import { Settling } from './settling.ts';
import type { ServerInspector, WorkLimit } from './server-kind.ts';
import type { Broken } from '../explain/stories/breach.ts';
import { isPromise } from '../judge/checkers/promise-names.ts';
import type { DetailSink } from '../model/trace/detail-events.ts';

export interface RunOptions {
  /** A list of sinks, which receive every event in order. */
  readonly sinks?: readonly TraceSink[];
  /** A listener that is told when each message is sent, delivered or lost. */
  readonly messages?: MessageSink;
  /**
   * `false` switches the checkers off, to measure their cost. They run anyway if one of them decides when the run ends.
   */
  readonly checkers?: boolean;
  /** `{ at, seed }`: from the virtual time `at` (in µs) on, the run takes its random numbers from this other seed. */
  readonly redraw?: Redraw;
  /** A function that is called for each random number before the time of `redraw`. */
  readonly onDraw?: DrawListener;
  /** Receives each release-dependent behaviour that the run looks up. No other behaviour can change the run. */
  readonly asked?: Set<BehaviourName> | undefined;
  /** The user's code for clients, by name. The caller runs it, and then calls `finishTurn`. */
  readonly code?: ReadonlyMap<string, ClientCode>;
  readonly codeView?: CodeView;
  /** Runs the user's final checks on the leader's tree. Without it, the verdicts recorded in the plan are used. */
  readonly checkEnd?: (tree: readonly ZnodeView[]) => readonly EndCheckPlan[];
}

interface JudgedRunOptions extends RunOptions, Pick<ClusterOptions, 'keepsPasswords'> {
  /**
   * Lets the checkers read the trace in batches, which is faster and gives the same verdicts. The run throws if a
   * checker needs the tree of a server as evidence, so the caller must be ready to repeat it without batches.
   */
  readonly inBatches?: boolean;
  /** Receives the details of the servers' and clients' decisions, which otherwise go to the step rules. */
  readonly details?: DetailSink | undefined;
}

export interface Redraw {
  readonly at: Micros;
  readonly seed: string;
}

/** A bug of Zabsim, with what is needed to reproduce it. */
export class SimulationFailure extends Error {
  override readonly name = 'SimulationFailure';
  readonly seed: string;
  readonly atMs: number;
  /** The last trace events as text, oldest first. */
  readonly lastEvents: readonly string[];

  constructor(init: { seed: string; atMs: number; lastEvents: readonly string[]; cause: Error }) {
    super(init.cause.message, { cause: init.cause });
    this.seed = init.seed;
    this.atMs = init.atMs;
    this.lastEvents = init.lastEvents;
  }
}

/** What a repetition of the run adds to a broken promise. */
export type Excerpt = Pick<PromiseResult, 'story' | 'chain'>;

/**
 * A run with its checkers and nothing else, for callers that make many runs and read only the verdicts: campaigns, and
 * the searches that shrink and explain a failure. `Simulation` is the same run with a fingerprint and all that reports
 * show. Both throw SimulationFailure for a bug of Zabsim.
 */
export class JudgedRun {
  readonly cluster: Cluster;
  readonly checkers: CheckerSuite | undefined;
  readonly model: FaultModel;
  readonly memberChanges: MemberChanges;
  readonly settling: Settling;
  readonly java: JavaRun | undefined;
  /** The user's checks of the final tree. They have their verdicts once the run is judged. */
  endChecks: RunPlan['endChecks'];
  /** Why the run was ended during its fault phase. No promise then counts as kept, but a broken one is reported. */
  whyCutOff: string | undefined;
  readonly #limit: WorkLimit | undefined;
  /** Which server did the most work. Set only if servers with a WorkLimit reach the event limit of settling. */
  #busiest: string | undefined;
  readonly #checkEnd: RunOptions['checkEnd'];
  readonly #seed: string;
  readonly #inspector: ServerInspector | undefined;

  constructor(
    plan: RunPlan,
    seed: string,
    options: JudgedRunOptions = {},
    trace = new Trace({ hashes: false }),
  ) {
    this.#seed = seed;
    this.endChecks = plan.endChecks;
    this.#checkEnd = options.checkEnd;
    const { redraw, onDraw, asked } = options;
    for (const behaviour of ASKED_BY_CHECKERS) asked?.add(behaviour);
    const random = onDraw === undefined ? new Random(seed) : new RecordingRandom(seed, onDraw);
    this.java = plan.java?.open({
      plan,
      random,
      now: () => this.cluster.queue.now,
      quietTime: (besides) => this.cluster.queue.quietTime(besides),
    });
    const { code = this.java?.code, codeView = this.java?.view } = options;
    this.cluster = new Cluster(plan, random, {
      trace,
      messages: options.messages,
      code,
      asked,
      keepsPasswords: options.keepsPasswords,
    });
    if (random instanceof RecordingRandom) random.clock = this.cluster.queue;
    // Scheduled before everything else, so it is the first event at its time.
    if (redraw !== undefined) this.cluster.queue.schedule(redraw.at, () => random.redraw(redraw.seed));
    const isBatched = options.inBatches === true && !asksForMajority(plan);
    const health = !isBatched && ClusterHealth.concerns(plan) ? new ClusterHealth(this.cluster) : undefined;
    const backlog = isBatched ? new Backlog() : undefined;
    this.checkers =
      options.checkers === false && !endsEarly(plan)
        ? undefined
        : new CheckerSuite(plan, codeView, backlog, health);
    // The model sees each event after the checkers, so a promise that is broken at a fault counts as broken before it.
    this.model = new FaultModel(plan, () => this.#allCheckers);
    this.memberChanges = new MemberChanges(this.cluster, this.model, this.checkers);
    this.settling = new Settling(this.cluster);
    if (this.java !== undefined) trace.addSink(this.java);
    if (this.checkers !== undefined) trace.addSink(this.checkers);
    this.checkers?.watchWork(this.cluster.queue);
    this.checkers?.showTrees((party) => this.cluster.processes.serverOf(party)?.peer?.znodes);
    this.checkers?.showPlace(trace);
    this.#inspector = this.#inspectorOf(plan, options);
    if (this.#inspector !== undefined) trace.addSink(this.#inspector);
    trace.details = options.details ?? this.checkers?.details;
    if (FaultModel.concerns(plan)) trace.addSink(this.model);
    if (MemberChanges.concerns(plan)) trace.addSink(this.memberChanges);
    this.#limit = this.cluster.serverKind.createLimit?.(this.cluster);
    if (this.#limit !== undefined) trace.addSink(this.#limit);
    for (const sink of options.sinks ?? []) trace.addSink(sink);
    this.cluster.start();
    this.cluster.queue.schedule(fromMs(plan.durationMs), () => this.#endFaultPhase());
  }

  #endFaultPhase(): void {
    this.whyCutOff ??= this.cluster.whyNotBegun;
    if (this.whyCutOff === undefined) this.settling.begin();
    else this.settling.isOver = true;
  }

  #inspectorOf({ inspections: effort }: RunPlan, { sinks }: RunOptions): ServerInspector | undefined {
    const { cluster, checkers } = this;
    if (checkers === undefined || effort === undefined) return undefined;
    return cluster.serverKind.createInspector({ cluster, checkers, effort, seed: this.#seed, sinks });
  }

  get #allCheckers(): readonly Checker[] {
    return this.checkers?.checkers ?? [];
  }

  /** Runs to the end and judges the run. Undefined if it is paused because the user's code for a client has to run. */
  runToEnd(betweenEvents?: () => void): Pick<RunResult, 'promises' | 'events' | 'virtualMs'> | undefined {
    const { queue } = this.cluster;
    const goesOn = (): boolean => {
      betweenEvents?.();
      return true;
    };
    if (!this.runWhile(goesOn)) return undefined;
    const promises = this.guarded(() => this.judge());
    return { promises, events: queue.processed, virtualMs: toMs(queue.now) };
  }

  /**
   * Runs up to `events` more events. Once all these promises are broken it returns them, and at the end of the run all
   * promises. A first contradiction is enough, because no later fault can excuse it. If a defect of a client library
   * explains it, the run goes on, because a mistake of the user may follow.
   */
  runUntilBroken(promises: readonly string[], events = Infinity): readonly PromiseResult[] | undefined {
    const { queue } = this.cluster;
    const last = queue.processed + events;
    const checkers = this.#allCheckers.filter(({ name }) => promises.includes(name));
    const isOpen = (one: Checker): boolean =>
      one.contradictions.length === 0 || one.libraryDefect !== undefined;
    const goesOn = (): boolean => checkers.length === 0 || checkers.some(isOpen);
    if (this.runWhile(() => queue.processed < last && goesOn())) return this.guarded(() => this.judge());
    return queue.processed < last || !goesOn()
      ? checkers.map((checker) => this.#promiseResult(checker))
      : undefined;
  }

  /** The result of the promise if the run breaks it. The run ends there. */
  brokenPromise(name: string): PromiseResult | undefined {
    if (this.#allCheckers.every((checker) => checker.name !== name)) return undefined;
    return this.runUntilBroken([name])?.find((promise) => promise.name === name && isBroken(promise));
  }

  /** Calls `goesOn` before each event. Returns whether the run is over. */
  runWhile(goesOn: () => boolean): boolean {
    const { cluster, settling } = this;
    const limit = this.#limit;
    const majority = this.checkers?.majority;
    const inspector = this.#inspector;
    this.guarded(() => {
      while (!settling.isOver && cluster.awaited === undefined && goesOn()) {
        if (!cluster.queue.runNext()) break;
        inspector?.inspectWhatIsDue?.();
        if (limit !== undefined) this.#enforce(limit);
        if (majority?.endsFaultPhase === true) settling.begin();
      }
    });
    return settling.isOver;
  }

  /** Ends a fault phase that has reached the limit. Settling has its own limit, and only needs the busiest server. */
  #enforce(limit: WorkLimit): void {
    const { cluster, settling } = this;
    if (!settling.hasBegun && limit.isReached) {
      this.whyCutOff = `the servers reached the limit of events at ${clockTime(cluster.queue.now)}, so the rest is not tested; ${limit.findBusiest()}`;
      settling.isOver = true;
    } else if (settling.isOver && settling.finalState.notJudged?.end === 'limit')
      this.#busiest = limit.findBusiest();
  }

  /** Returns the result of each promise. To be called once, when the run is over. */
  judge(): readonly PromiseResult[] {
    this.finishChecks();
    return this.promiseResults();
  }

  /** The first half of `judge`. After it, `broken` is complete. */
  finishChecks(): void {
    this.#recordEndChecks();
    if (this.checkers === undefined) return;
    this.#inspector?.finish();
    if (this.whyCutOff === undefined) this.checkers.finish(this.settling.finalState);
  }

  /** The second half of `judge`. `excerptOf` explains a broken promise. */
  promiseResults(excerptOf?: (broken: Broken) => Excerpt): readonly PromiseResult[] {
    return this.checkers?.checkers.map((checker) => this.#promiseResult(checker, excerptOf)) ?? [];
  }

  /**
   * Runs the checks of the final tree, but only if a write has completed after the last fault. The leader has then
   * applied every earlier write that will take effect.
   */
  #recordEndChecks(): void {
    if ((this.endChecks ?? this.java) === undefined || !this.settling.liveness.live) return;
    const { processes, trace, queue, logins } = this.cluster;
    const checked = this.#checkEnd?.(processes.leader()?.details?.znodes ?? []) ?? this.java?.checkEnd();
    this.endChecks = checked?.map((one) => logins.inEvent(one)) ?? this.endChecks;
    for (const { check, because } of this.endChecks ?? [])
      trace.record(queue.now, ENVIRONMENT, { type: 'endChecked', check, because });
  }

  /** Calls `run`, and turns its errors into SimulationFailure, because each of them is a bug of Zabsim. */
  guarded<Result>(run: () => Result): Result {
    try {
      return run();
    } catch (error) {
      throw error instanceof Error ? this.#failure(error) : error;
    }
  }

  #failure(cause: Error): SimulationFailure {
    const { queue, trace } = this.cluster;
    const lastEvents = trace.recent.map(({ at, party, event }) => formatTraceEvent(at, party, event));
    const known = cause instanceof AssertionFailure ? cause : new AssertionFailure(cause.message, { cause });
    return new SimulationFailure({ seed: this.#seed, atMs: toMs(queue.now), lastEvents, cause: known });
  }

  /** The first contradiction of each promise of ZooKeeper that has one. */
  get broken(): readonly Broken[] {
    return this.#allCheckers
      .filter(({ name }) => isPromise(name))
      .flatMap(({ name, contradictions: [first] }) => (first ? { promise: name, contradiction: first } : []));
  }

  /** The promises that were broken at `at` or later, in that order. Violations of step rules are ignored. */
  #brokenSince(at: Micros): readonly string[] {
    return this.#allCheckers
      .flatMap(({ name, breach }) => (breach && breach.naming.at >= at ? { name, at: breach.naming.at } : []))
      .toSorted((a, b) => a.at - b.at)
      .map(({ name }) => name);
  }

  #whyUndecided({ undecided }: Checker): string | undefined {
    if (undecided === undefined) return this.whyCutOff;
    return this.#busiest === undefined ? undecided : `${undecided}; ${this.#busiest}`;
  }

  #promiseResult(checker: Checker, excerptOf?: (broken: Broken) => Excerpt): PromiseResult {
    const { name, checked, knownGap, notTested, lacks, witness, subjects = [], libraryDefect } = checker;
    const undecided = this.#whyUndecided(checker);
    const [first] = checker.contradictions;
    const voidedBy = this.model.voiderOf(name);
    if (first === undefined && undecided !== undefined) {
      const why = voidedBy === undefined ? { unknown: undecided } : { evidence: [undecided], voidedBy };
      return { name, kept: false, checked, ...why };
    }
    if (first === undefined)
      return {
        name,
        kept: true,
        checked,
        ...(notTested === undefined ? witness !== undefined && { witness } : { notTested }),
        ...(lacks !== undefined && { lacks }),
        ...(subjects.length > 0 && { subjects }),
        ...(knownGap !== undefined && { knownGap: wordedEvidence(knownGap).evidence }),
      };
    const { violation, scope } = first;
    const { parties = [], operations = [], sessions, zxids } = scope;
    return {
      name,
      kept: false,
      checked,
      ...wordedEvidence(first),
      ...(voidedBy === undefined &&
        expectsPromise(this.cluster.plan, name, 'broken') && { isExpected: true }),
      rule: violation.rule.id,
      ...(violation.isOfStep && { stepRule: true, goesOnToBreak: this.#brokenSince(first.naming.at) }),
      shape:
        failureShape(name, violation) +
        (libraryDefect === undefined ? '' : `[${idsOf(libraryDefect).join()}]`),
      ...(libraryDefect !== undefined && { libraryDefect }),
      concerns: { parties: [...parties, ...operations.map(({ client }) => client)], sessions, zxids },
      atMs: toMs(micros(Math.min(scope.until, this.cluster.queue.now))),
      ...excerptOf?.({ promise: name, contradiction: first }),
      ...(voidedBy === undefined ? subjects.length > 0 && { subjects } : { voidedBy }),
    };
  }
}
