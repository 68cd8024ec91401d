/** Repeats a run with a failure or with harm, to look closer. Other runs pay nothing for this. */
import type { SessionId } from '../../protocol/ids.ts';
import { chainOfCheck } from '../chains/code.ts';
import { chainOfExpectation } from '../chains/expectations.ts';
import { follow } from '../chains/follow.ts';
import { RunHistory, HistoryRecorder } from '../chains/history.ts';
import type { Question } from '../chains/question.ts';
import { whyStandstill } from '../chains/standstill.ts';
import type { TraceScope } from '../checkers/checker.ts';
import { isPromise, MAJORITY_PROMISE } from '../checkers/promise-names.ts';
import { briefSlice } from '../evidence/brief-slice.ts';
import { historyOfCheck } from '../evidence/check-history.ts';
import { TraceSlice } from '../evidence/trace-slice.ts';
import { groupBy } from '../kernel/get-or-add.ts';
import { fromMs } from '../kernel/time.ts';
import { partyNames } from '../plan/party-names.ts';
import type { Expectation, PlannedRun, RunPlan } from '../plan/plan.ts';
import type { Chain } from '../trace/chain.ts';
import { LONG_OUTAGE_MS, type RunResult } from '../trace/result.ts';
import type { TraceSink } from '../trace/trace-events.ts';
import { stepsIn } from './expectations/steps.ts';
import { type Excerpt, JudgedRun } from './judged-run.ts';

export class Explanations {
  readonly #run: PlannedRun;
  readonly #outages: Pick<RunResult, 'outages' | 'readOutages'>;
  #history: RunHistory | undefined;

  constructor(run: PlannedRun, { outages, readOutages }: Pick<RunResult, 'outages' | 'readOutages'>) {
    this.#run = run;
    this.#outages = { outages, readOutages };
  }

  /**
   * The trace events that belong to a contradiction. A check of user code also gets its history and its chain, and
   * `majority-serves` its chain.
   */
  ofPromise(promise: string, scope: TraceScope): Excerpt {
    const { plan } = this.#run;
    const slice = new TraceSlice(plan, scope);
    const history = this.#repeat([slice], !isPromise(promise) || promise === MAJORITY_PROMISE);
    const { lines, events } = slice;
    const brief = (): readonly string[] => briefSlice(events, lines.length > events.length, partyNames(plan));
    const ofTrace = events.length > 0 ? { slice: lines, sliceEvents: events, briefSlice: brief() } : {};
    if (history !== undefined && promise === MAJORITY_PROMISE)
      return { ...ofTrace, chain: follow(history, scope.until, whyStandstill(history, scope)) };
    if (history === undefined || isPromise(promise)) return ofTrace;
    const chain = chainOfCheck(history, promise, scope);
    return { ...ofTrace, story: historyOfCheck(history.znodes, scope, chain), chain };
  }

  ofExpectation(missed: Expectation): Chain | undefined {
    if (missed.kind === 'promise') return undefined;
    const history = this.#history ?? this.#repeat([], true);
    return history && chainOfExpectation(history, missed);
  }

  ofQuestion(question: Question, atMs: number): Chain | undefined {
    const history = this.#history ?? this.#repeat([], true);
    return history && follow(history, fromMs(atMs), { asks: [question] });
  }

  /** The history is recorded once, in the first repetition that needs it. */
  #repeat(sinks: readonly TraceSink[], needsHistory: boolean): RunHistory | undefined {
    const { plan, seed } = this.#run;
    const recorder = needsHistory && this.#history === undefined ? new HistoryRecorder(plan) : undefined;
    const run = new JudgedRun(plan, seed, {
      sinks: recorder ? [...sinks, recorder] : sinks,
      checkers: false,
    });
    run.runToEnd();
    const { faults, queue, processes } = run.cluster;
    const facts = { injections: faults.injections, endedAt: queue.now, stepOf: stepsIn(processes) };
    if (recorder !== undefined) this.#history = new RunHistory(recorder, { ...this.#outages, ...facts });
    return this.#history;
  }
}

/** A report tells one outage and one session of each kind, and each chain costs several passes over the history. */
const MAX_HARMS = 6;

/** Harm fails nothing, so it is not worth the repetition of a run that takes more than a few seconds. */
const MAX_EVENTS_OF_HARM = 500_000;

/** A failure has had its own repetition, and its report only mentions the harm. Java code would need a JVM again. */
const isWorthRepeating = ({ real, java, control }: RunPlan, { verdict, events }: RunResult): boolean =>
  verdict === 'kept' && events <= MAX_EVENTS_OF_HARM && (real ?? java ?? control) === undefined;

/** Adds chains to the outages and lost sessions that a report calls harm. Returns the same result if it adds none. */
export function withChainsOfHarm(plan: RunPlan, result: RunResult): RunResult {
  if (!isWorthRepeating(plan, result)) return result;
  const lost = result.expiredSessions.filter(({ abandoned }) => !abandoned).slice(0, MAX_HARMS);
  const long = [...result.outages, ...result.readOutages]
    .filter(({ ms, toMs, cause }) => toMs === undefined || ms >= LONG_OUTAGE_MS || cause?.limit !== undefined)
    .toSorted((a, b) => b.ms - a.ms);
  const harmful = [...groupBy(long, ({ ensemble }) => ensemble).values()].flatMap((some) =>
    some.slice(0, MAX_HARMS),
  );
  if (lost.length + harmful.length === 0) return result;
  const explanations = new Explanations({ plan, seed: result.seed }, result);
  const explained = (outages: RunResult['outages']): RunResult['outages'] =>
    outages.map((outage) =>
      harmful.includes(outage)
        ? { ...outage, chain: explanations.ofQuestion({ about: 'outage', outage }, outage.fromMs) }
        : outage,
    );
  const at = fromMs(result.virtualMs);
  const expiredSessions = result.expiredSessions.map((one) =>
    lost.includes(one)
      ? {
          ...one,
          chain: explanations.ofQuestion(
            { about: 'expiry', session: one.sessionId as SessionId, at },
            one.atMs,
          ),
        }
      : one,
  );
  return {
    ...result,
    outages: explained(result.outages),
    readOutages: explained(result.readOutages),
    expiredSessions,
  };
}
