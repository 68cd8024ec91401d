import { REPAIRED } from '../../protocol/release/release.ts';
import { idleFaults } from '../world/faults/idle-faults.ts';
import { defined } from '../../protocol/assert.ts';
import { fromMs, toMs, type Micros, micros } from '../kernel/time.ts';
import type { ClientPlan, CodeAction } from '../model/plan/client-plan.ts';
import type { Expectation, RunPlan } from '../model/plan/plan.ts';
import { SimulatedClient } from '../world/process/simulated-client.ts';
import { Trace } from '../model/trace/trace.ts';
import { TlsLines } from './tls-lines.ts';
import { unmodelledNames } from './unmodelled-names.ts';
import { TotalConnections } from './total-connections.ts';
import { UnsimulatedRisks } from './unsimulated-risks.ts';
import type { Cluster, ClusterOptions } from './cluster.ts';
import { untestedExpectations, watchExpectations } from './expectations/expectations.ts';
import { RunObserver } from '../model/expectations/run-observer.ts';
import { serverStateOf } from './expectations/server-state.ts';
import { type StepOf, stepsIn, watchSteps } from './expectations/steps.ts';
import type { PartOutcome } from '../model/trace/outcome.ts';
import { AbsentServers } from '../judge/metrics/absent-servers.ts';
import { ExpiredSessions } from '../judge/metrics/expired-sessions.ts';
import { JudgedRun, type RunOptions } from './judged-run.ts';
import { ObserverLags } from '../judge/metrics/observer-lag.ts';
import { overloadsOf } from '../judge/metrics/load/overloads.ts';
import { Outages } from '../judge/metrics/outages.ts';
import { VoteStorms } from '../judge/metrics/vote-storms.ts';
import { failsItsRun, type RunResult, type OutageKind } from '../model/trace/result.ts';
import { distinctCalls } from '../model/trace/java-evidence.ts';
import { distinctAddresses } from '../model/trace/unreachable.ts';
import { RunSummary, serverResult } from './run-summary.ts';
import { Explanations } from './explanations.ts';
import { withHarm } from '../judge/harm/harm-of-run.ts';
import { UnsyncedLoss } from '../judge/harm/unsynced-loss.ts';
import { valuesOf } from '../model/plan/plan-settings.ts';
import { whyNoHandshakes } from '../model/plan/server-traits.ts';
import { OutageLimits } from './expectations/outage-limits.ts';
import { outcomesOf } from './outcomes.ts';
import { VERSION } from './version.ts';
import { LoneLeader } from '../judge/harm/lone-leader.ts';
import { Refusals } from '../judge/harm/refusals.ts';
import { atOnce, type Sliced } from '../kernel/sliced.ts';

export { type Redraw, SimulationFailure } from './judged-run.ts';

export interface SimulationOptions extends RunOptions {
  /** `false` skips the further runs in which Zabsim makes the story of a broken promise, or a chain of causes. */
  readonly slices?: boolean;
  /** Gives the source locations of user code when a promise is broken. The default is those that the plan records. */
  readonly places?: () => RunPlan['places'];
  /** Gives the checks whose API functions the user's code refers to. The user expects these to be tested. */
  readonly usedPromises?: () => readonly string[];
}

/**
 * Runs a plan to its end. The result depends only on the plan, the seed and the version of Zabsim. `wallMs` is 0;
 * a caller with a real clock fills it in. Throws SimulationFailure for a bug of Zabsim, never for one of
 * ZooKeeper.
 */
export function runSimulation(plan: RunPlan, seed: string, options: SimulationOptions = {}): RunResult {
  return defined(new Simulation(plan, seed, options).advance(Infinity), 'the result of a whole run');
}

/** A run that its caller advances step by step. */
export class Simulation {
  readonly #plan: RunPlan;
  readonly #seed: string;
  readonly #options: SimulationOptions;
  readonly cluster: Cluster;
  readonly #run: JudgedRun;
  readonly #watched: RunObserver;
  readonly #expectations: ReturnType<typeof watchExpectations>;
  readonly #steps: ReturnType<typeof watchSteps> | undefined;
  readonly #summary: RunSummary;
  readonly #outages: Outages;
  readonly #sessions: ExpiredSessions;
  readonly #observers: ObserverLags;
  readonly #absent: AbsentServers;
  readonly #storms: VoteStorms;
  readonly #unsynced = new UnsyncedLoss();
  readonly #refusals: Refusals;
  readonly #loneLeader: LoneLeader;
  /** Only for a written scenario on simulated servers. A drawn one claims nothing about a release. */
  readonly #risks: readonly (UnsimulatedRisks | TlsLines)[];
  readonly #totalConnections: TotalConnections | undefined;
  #result: RunResult | undefined = undefined;
  /** Judges and explains the run once it's over. */
  readonly #finishing = this.#finish();
  #explained: Explanations | undefined;
  #skipsExplanations = false;

  constructor(
    plan: RunPlan,
    seed: string,
    options: SimulationOptions & Pick<ClusterOptions, 'keepsPasswords'> = {},
  ) {
    this.#plan = plan;
    this.#seed = seed;
    this.#options = options;
    this.#watched = new RunObserver(plan, () => this.cluster.processes.servers.map(serverStateOf));
    this.#expectations = watchExpectations(plan, this.#watched);
    this.#steps = plan.idleFaults === undefined ? undefined : watchSteps(plan, this.#watched, this.#stepOf);
    this.#summary = new RunSummary(plan);
    this.#sessions = new ExpiredSessions(plan, (one, other) =>
      this.#outages.splitBrains.areApart(one, other),
    );
    this.#observers = new ObserverLags(plan);
    this.#storms = new VoteStorms(plan);
    this.#refusals = new Refusals(plan);
    this.#loneLeader = new LoneLeader(plan);
    this.#risks =
      plan.idleFaults !== undefined && plan.real === undefined
        ? [new UnsimulatedRisks(plan), new TlsLines(plan)]
        : [];
    const sinks = [
      ...this.#risks,
      this.#storms,
      this.#refusals,
      this.#loneLeader,
      this.#watched,
      this.#summary,
      this.#sessions,
      this.#observers,
      ...(valuesOf(plan, 'forceSync').has(false) ? [this.#unsynced] : []),
      ...(options.sinks ?? []),
    ];
    this.#run = new JudgedRun(plan, seed, { ...options, sinks }, new Trace());
    this.cluster = this.#run.cluster;
    this.#outages = new Outages(this.cluster);
    this.cluster.trace.addSink(this.#outages);
    this.#absent = new AbsentServers(this.cluster);
    this.cluster.trace.addSink(this.#absent);
    this.#totalConnections = this.#risks.length > 0 ? new TotalConnections(this.cluster) : undefined;
    if (this.#totalConnections) this.cluster.trace.addSink(this.#totalConnections);
  }

  readonly #stepOf: StepOf = (party, body) => stepsIn(this.cluster.processes)(party, body);

  /**
   * Runs up to `events` more events. Returns the result when the run is over, and undefined before. With `mayPause`,
   * repeating a failed run for its explanation takes further calls, so that every call is short.
   */
  advance(events: number, { mayPause = false } = {}): RunResult | undefined {
    const { queue } = this.cluster;
    const until = queue.processed + events;
    const isOver = this.#runWhile(() => queue.processed < until);
    if (!mayPause || !isOver || this.#result !== undefined) return this.#resultIf(isOver);
    const step = this.#run.guarded(() => this.#finishing.next());
    if (step.done === true) this.#result = step.value;
    return this.#result;
  }

  /** For an interrupt. Returns the result without further explanations, or undefined if the run isn't over. */
  skipExplanations(): RunResult | undefined {
    if (!this.#run.settling.isOver) return undefined;
    this.#skipsExplanations = true;
    return this.#resultIf(true);
  }

  *#prepare(explanations: Explanations | undefined, missed?: readonly Expectation[]): Sliced<void> {
    for (const pause of explanations?.prepare(missed) ?? []) {
      yield pause;
      if (!this.#skipsExplanations) continue;
      this.#explained = undefined;
      return;
    }
  }

  /** Runs everything that happens up to and including the virtual time `at`. Returns the same as `advance`. */
  advanceTo(at: Micros): RunResult | undefined {
    const { queue } = this.cluster;
    return this.#resultIf(this.#runWhile(() => (queue.nextAt ?? Infinity) <= at));
  }

  /**
   * Ends the fault phase early, at the next µs in which nothing else happens. The run is therefore the same as if that
   * time had been its planned `duration`.
   */
  endFaultPhase(): { readonly endedAt: Micros; readonly result: RunResult } {
    const { queue } = this.cluster;
    let endedAt = micros(queue.now + 1);
    while (queue.nextAt === endedAt) endedAt++;
    queue.schedule(endedAt, () => this.#run.settling.begin());
    return { endedAt, result: defined(this.advance(Infinity), 'the result of a run that has ended') };
  }

  get #latency(): RunResult['latency'] {
    const { latency } = this.#summary.load;
    if (latency.writes === undefined) return latency;
    const { worstAtMs, worstMs } = latency.writes;
    const fsyncMs = this.#outages.fsyncMsBetween(fromMs(worstAtMs - worstMs), fromMs(worstAtMs));
    return { ...latency, writes: { ...latency.writes, fsyncMs } };
  }

  /** Returns whether the run is over. */
  #runWhile(isBefore: () => boolean): boolean {
    const { queue } = this.cluster;
    return this.#run.runWhile(() => {
      if (!isBefore()) return false;
      const next = queue.nextAt ?? micros(Infinity);
      this.#outages.beforeTimePasses(next);
      this.#watched.beforeTimePasses(next);
      return true;
    });
  }

  #resultIf(isOver: boolean): RunResult | undefined {
    if (isOver) this.#result ??= this.#run.guarded(() => atOnce(this.#finishing));
    return this.#result;
  }

  /** The name of the client whose code has to run. The run is paused until `finishTurn`. */
  get awaited(): string | undefined {
    return this.cluster.awaited?.name;
  }

  /** Continues the run with the actions that the user's code for the awaited client has produced. */
  finishTurn(actions: readonly CodeAction[]): void {
    const client = defined(this.cluster.awaited, 'a client whose code has run');
    this.cluster.awaited = undefined;
    this.#run.guarded(() => client.finishTurn(actions));
  }

  /** The plan with a recording of what the user's code has done so far. It repeats the run without that code. */
  get recordedPlan(): RunPlan {
    const { clients } = this.#plan;
    const { endChecks, java } = this.#run;
    if (endChecks === undefined && clients.every(({ code }) => code === undefined)) return this.#plan;
    const codeOf = (name: string): ClientPlan['code'] => {
      const client = this.cluster.processes.clientNamed(name);
      return client instanceof SimulatedClient ? client.codeWorkload?.recorded : undefined;
    };
    return {
      ...this.#plan,
      ...(java && { java: undefined, places: java.places }),
      endChecks,
      clients: clients.map((client) => ({ ...client, code: codeOf(client.name) })),
    };
  }

  /** Returns a function, so that a run without a failure resolves no source locations. */
  #explanations(outages: Pick<RunResult, OutageKind>): () => Explanations | undefined {
    const { slices = true, places = () => this.recordedPlan.places } = this.#options;
    if (!slices || this.#plan.control !== undefined) return () => undefined;
    const { queue, trace } = this.cluster;
    return () =>
      this.#skipsExplanations
        ? undefined
        : (this.#explained ??= new Explanations(
            { plan: { ...this.recordedPlan, places: places() }, seed: this.#seed },
            {
              ...outages,
              events: queue.processed,
              broken: this.#run.broken,
              fingerprint: trace.fingerprint(),
            },
          ));
  }

  /** The faults that a person has written, which are reported if they have no effect. Generated faults are left out. */
  get #writtenFaults(): RunPlan['timeline'] {
    const { idleFaults, timeline } = this.#plan;
    return idleFaults === undefined ? [] : timeline.filter(({ source }) => source !== 'fuzz');
  }

  *#finish(): Sliced<RunResult> {
    const { expected, ...measured } = yield* this.#measure();
    const result = this.#explained?.hasRepeated === true ? yield* this.#explained.ofHarm(measured) : measured;
    const { java } = this.#run;
    const { code = java?.code, usedPromises = () => [...(java?.usedPromises ?? [])] } = this.#options;
    const facts = {
      expectations: expected,
      ...(this.#run.whyCutOff === undefined && this.#steps?.()),
      faults: this.#writtenFaults.map(({ text }) => text),
      writes: this.#summary.writes,
      withCode: [...(code?.keys() ?? [])],
      unmodelledNames: unmodelledNames(this.cluster),
      risks: [...this.#risks, this.#totalConnections].flatMap((one) => one?.outcomes ?? []),
      idleClients: java?.idleClients,
      awaitedAssertions: java?.awaitedAssertions,
      usedPromises: usedPromises(),
    };
    const judged = { ...result, ...outcomesOf(this.#plan, result, facts) };
    return { ...judged, ...this.cluster.logins.inTexts(java?.evidenceFor(judged)) };
  }

  *#measure(): Sliced<
    Omit<RunResult, 'outcome' | 'outcomes'> & { readonly expected: readonly PartOutcome[] }
  > {
    const { queue, trace, network, processes } = this.cluster;
    const evidence = this.cluster.serverKind.evidenceOf?.(
      this.cluster,
      this.#run.checkers && this.#run.settling,
    );
    const { java = [] } = evidence ?? {};
    const outages = this.#outages.of('writes');
    const readOutages = this.#outages.of('reads');
    const explanations = this.#explanations({ outages, readOutages });
    this.#run.finishChecks();
    if (this.#run.broken.length > 0) yield* this.#prepare(explanations());
    const judged = this.#run
      .promiseResults((broken) => explanations()?.ofPromise(broken) ?? {})
      .map((promise) => this.#refusals.blamed(this.#loneLeader.blamed(promise)))
      .map((promise) => this.#run.memberChanges.blamed(this.#unsynced.blamed(promise)));
    const { liveness } = this.#run.settling;
    const splitBrains = this.#outages.splitBrains.all.map((split) => this.#run.memberChanges.withStep(split));
    const { checkers = [], history = { lostWrites: 0, isForked: false } } = this.#run.checkers ?? {};
    const cannotRecover = liveness.excuse !== undefined;
    const { promises, ...harm } = withHarm(judged, {
      checkers,
      ...history,
      cannotRecover,
      outages,
      splitBrains,
    });
    const expiredSessions = this.#sessions.result;
    this.#watched.finish({ outages, readOutages });
    const whyNot = this.#run.whyCutOff ?? whyNoHandshakes(this.#plan);
    const decide = whyNot === undefined ? this.#expectations : () => untestedExpectations(this.#plan, whyNot);
    const decided = decide({
      outages,
      promises,
      liveness,
      expiredSessions,
      splitBrains,
      outageLimits: new OutageLimits({
        plan: this.#plan.java === undefined ? this.recordedPlan : this.#plan,
        seed: this.#seed,
        outages: this.#outages,
        events: queue.processed,
      }),
    });
    const unmet = this.#plan.expectations.filter((_, index) => decided[index]?.result.met === false);
    if (unmet.length > 0) yield* this.#prepare(explanations(), unmet);
    const expectations = decided.map(({ result }, index) => {
      const missed = result.met ? undefined : this.#plan.expectations[index];
      const chain = missed && explanations()?.ofExpectation(missed);
      return chain === undefined ? result : { ...result, chain };
    });
    const isMet =
      promises.every(({ unknown }) => unknown === undefined) && expectations.every(({ met }) => met);
    const waiting = this.#run.checkers?.waiting;
    const overloads = overloadsOf(
      processes.servers,
      micros(Math.min(queue.now, fromMs(this.#plan.durationMs))),
    );
    const observerLag = this.#observers.finish(queue.now);
    const { result: absentServers, longAbsences } = this.#absent;
    const { release, ownRelease, config } = this.#plan;
    const { blockedStart, kills } = this.cluster.supervisor;
    const rollouts = this.cluster.faults.rollouts.map(({ result }) => result);
    // A rollout that has begun is not reported as without effect, even if it never restarted a server.
    const others = this.#writtenFaults.filter(({ text }) => !rollouts.some((one) => one.text === text));
    const idle = idleFaults(others, this.cluster.faults, processes.servers.length);
    const unreachable = [evidence, this.#run.java?.addresses].flatMap((of) => of?.unreachable ?? []);
    const uncontrolled = [evidence, this.#run.java].flatMap((of) => of?.uncontrolled ?? []);
    return {
      scenario: this.#plan.name,
      seed: this.#seed,
      version: VERSION,
      release: release ?? REPAIRED,
      ...(ownRelease !== undefined && { ownRelease }),
      ...(config !== undefined && { config }),
      verdict: promises.some(failsItsRun) ? 'broken' : isMet ? 'kept' : 'failed',
      fingerprint: trace.fingerprint(),
      virtualMs: toMs(queue.now),
      wallMs: 0,
      events: queue.processed,
      messages: network.delivered,
      operations: this.#summary.operations,
      errors: this.#summary.errors,
      failedBeforeService: this.#summary.failedBeforeService,
      leaders: this.#summary.leaders,
      servers: processes.servers.map(serverResult),
      promises,
      ...harm,
      ...(this.#summary.writes.succeededMs === undefined && { nothingWritten: true }),
      expectations,
      expected: decided.map(({ part }) => part),
      liveness,
      outages,
      readOutages,
      sessionsExpired: expiredSessions.length,
      expiredSessions,
      latency: this.#latency,
      peaks: this.#summary.load.peaks,
      ...(overloads.length > 0 && { overloads }),
      ...(observerLag.length > 0 && { observerLag }),
      ...(splitBrains.length > 0 && { splitBrains }),
      ...(absentServers.length > 0 && { absentServers }),
      ...(longAbsences.length > 0 && { longAbsences }),
      ...(this.#storms.worst && { voteStorm: this.#storms.worst }),
      ...(rollouts.length > 0 && { rollouts }),
      ...(blockedStart && { blockedStart }),
      ...(kills.length > 0 && { probeKills: kills }),
      ...(java.length > 0 && { java }),
      ...(this.#refusals.all.length > 0 && { refusals: this.#refusals.all }),
      ...(unreachable.length > 0 && { unreachable: distinctAddresses(unreachable) }),
      ...(uncontrolled.length > 0 && { uncontrolled: distinctCalls(uncontrolled) }),
      faults: this.#summary.faults.map((fault, index) => ({
        ...fault,
        key: this.cluster.faults.injections[index]?.key,
      })),
      ...(idle.length > 0 && { idleFaults: idle }),
      outsideModel: this.#run.model.outside,
      ...(waiting !== undefined && { waiting }),
    };
  }
}
