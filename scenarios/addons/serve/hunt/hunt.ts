import type { TimelineEntry } from '../../../../sim/model/plan/fault-plan.ts';
import type { TraceRecord } from '../../../../sim/model/trace/trace.ts';
import { type ServedVerdict, verdictsOf } from '../verdicts.ts';
import { fewerFaults, TRIES } from './fewer-faults.ts';
import type { CheckStory } from '../../../../sim/model/trace/chain.ts';
import { lastEvents, storyOf } from './last-events.ts';
import { drawFaults, huntedPlan, totalFaultMs } from './round-faults.ts';
import { playRound, type Round, type RoundFailure, type RoundOptions } from './round.ts';
import { type SharedResource, sharedResource } from './shared-resource.ts';
import { sideBySide } from './side-by-side.ts';

/** The time limit of the baseline round is generous, because nobody knows yet how long the program takes. */
const BASELINE_TIMEOUT_MS = 300_000;
/** A later round may take this many times as long as the baseline round, a session timeout and its faults together. */
const TIMEOUT_FACTOR = 2;
/** A later round gets this much more time for elections, and for clients that wait before they try again. */
const RECOVERY_MS = 20_000;

type Faults = readonly TimelineEntry[];

export interface HuntOptions extends Omit<RoundOptions, 'timeoutMs'> {
  /** The time limit of every round. By default it follows from the baseline round and the faults. */
  readonly roundTimeoutMs?: number | undefined;
  /** How many rounds may run side by side. The default is one, because programs may share ports or files. */
  readonly jobs?: number | undefined;
}

/** No round of a phase starts after its budget is used up. A round that has started is not cut short. */
interface HuntBudget {
  readonly searchRounds: number;
  readonly searchMs: number;
  readonly shrinkMs: number;
}

/**
 * A hunt goes through these kinds of rounds, in this order:
 * - `start`: the baseline round. It has no faults, and shows what the program does.
 * - `search`: rounds with drawn faults, until one fails.
 * - `shrink`: rounds with fewer of the faults that have made the program fail.
 * - `check`: one round without faults, and one with the faults that are left.
 *
 * `repeatHunt` has rounds of the kind `repeat` instead, which have the faults of a saved failure.
 *
 * Rounds of the kinds `search`, `shrink` and `repeat` may run side by side. If one fails beside another, a round of the
 * kind `confirm` has its faults again, alone.
 */
type RoundPurpose = 'start' | 'search' | 'shrink' | 'check' | 'repeat' | 'confirm';

export interface RoundProgress {
  /**
   * Rounds count from 1, in the order of their starts. A `confirm` round has the number of the round that it
   * repeats, so that the numbers of the search do not depend on the jobs.
   */
  readonly number: number;
  readonly purpose: RoundPurpose;
  /** The real time that the round has taken so far. */
  readonly ms: number;
}

/** What is kept of every round. `ms` is the time that the program has taken. */
export interface RoundSummary extends RoundProgress {
  readonly faults: Faults;
  /** The texts of the faults that have found a target. The program may also end before the moment of a fault. */
  readonly injected: readonly string[];
  /** The promises that had something to check. */
  readonly checked: readonly string[];
  /** The checks that the program has asked for, and that this round has not tested, each with the reason. */
  readonly untested: readonly ServedVerdict[];
  readonly broken: readonly string[];
  /** Whether no other round ran at any time during this one. */
  readonly isAlone: boolean;
}

export interface HuntListener {
  /** Is called several times a second, with the oldest round that runs, and the number of the others. */
  readonly onProgress?: (progress: RoundProgress, others: number) => void;
  readonly onRoundEnded?: (round: RoundSummary) => void;
  /** Is called when a failure has not come again alone. From then on the hunt has one job. */
  readonly onUnconfirmed?: (unconfirmed: Unconfirmed) => void;
}

export interface FailedRound {
  readonly round: Round;
  readonly failure: RoundFailure;
}

/** The first round that has failed beside others, and not alone. */
export interface Unconfirmed extends FailedRound {
  readonly number: number;
  /** How many rounds have failed only beside others. */
  readonly rounds: number;
  /** How often the faults of this round have passed alone. It is 0 if an interrupt came first. */
  readonly passedAlone: number;
  readonly shared: SharedResource | undefined;
}

/** Its round is the one with the fewest faults that has failed alone. */
export interface HuntFinding extends FailedRound {
  /** What happened to the program, and what it did, just before the failure. */
  readonly lastEvents: readonly TraceRecord[];
  /** The history of a broken check. An exit status and a timeout have none. */
  readonly story?: CheckStory | undefined;
  /** Whether all shorter lists of faults were tried. */
  readonly isShrunk: boolean;
  /** How many rounds had exactly these faults, and how many of those broke the same promise. */
  readonly tried: number;
  readonly failed: number;
}

export interface HuntResult {
  readonly verdict: 'kept' | 'broken' | 'not-reproduced' | 'interrupted';
  readonly rounds: readonly RoundSummary[];
  /** An interrupted hunt has what it has found so far. */
  readonly finding: HuntFinding | undefined;
  /** Only a hunt without a finding has this. Its verdict is then not `kept`. */
  readonly unconfirmed?: Unconfirmed | undefined;
}

/** The program has not used the ensemble in its first round. Such a program would pass every round. */
export class NoSessionOpened extends Error {
  override readonly name = 'NoSessionOpened';
  readonly round: Round;

  constructor(round: Round) {
    super(
      'the program opened no session; it has to connect to the servers in the environment variable ZABSIM_CONNECT',
    );
    this.round = round;
  }
}

/** Searches for faults that make the program fail, and shrinks them. `options.plan` provides the ensemble. */
export async function hunt(
  options: HuntOptions & HuntBudget,
  signal: AbortSignal,
  listener: HuntListener = {},
): Promise<HuntResult> {
  const rounds = new Rounds({ ...options, plan: huntedPlan(options.plan) }, signal, listener);
  await rounds.search(options);
  await rounds.shrink(options.shrinkMs);
  return rounds.result('kept');
}

/**
 * Runs the program with the faults of `options.plan`, until it fails or has passed `rounds` times, and then once with
 * each of `otherSeeds`. If the plan records a failure, its duration is the time limit of a round, and a program that
 * passes has not reproduced that failure.
 */
export async function repeatHunt(
  options: HuntOptions & { readonly rounds?: number | undefined; readonly otherSeeds?: readonly string[] },
  signal: AbortSignal,
  listener: HuntListener = {},
): Promise<HuntResult> {
  const { recorded, ...plan } = options.plan;
  const roundTimeoutMs = options.roundTimeoutMs ?? (recorded && plan.durationMs);
  const rounds = new Rounds({ ...options, plan, roundTimeoutMs }, signal, listener);
  await rounds.repeat(options.rounds ?? TRIES, options.otherSeeds ?? []);
  return rounds.result(recorded === undefined ? 'kept' : 'not-reproduced');
}

/** A round that has failed beside others, with the output of each round that has passed alone with its faults. */
interface Suspect extends FailedRound {
  readonly number: number;
  readonly passed: string[];
}

interface Running extends Pick<RoundProgress, 'number' | 'purpose'> {
  readonly startedMs: number;
  isAlone: boolean;
}

/** Plays the rounds of one hunt, and keeps what they have found. */
class Rounds {
  readonly #options: HuntOptions;
  readonly #signal: AbortSignal;
  readonly #listener: HuntListener;
  readonly #summaries: RoundSummary[] = [];
  #baseline: Round | undefined = undefined;
  readonly #running = new Set<Running>();
  #lastNumber = 0;
  /** Only a round that ran alone gets here. */
  #failed: FailedRound | undefined = undefined;
  /** No round starts beside others while there are suspects. */
  #suspects: readonly Suspect[] = [];
  #unconfirmed: Unconfirmed | undefined = undefined;
  #isShrunk = false;
  /** Whether the signal has cut a round short, or has kept one from starting. */
  #isInterrupted = false;

  constructor(options: HuntOptions, signal: AbortSignal, listener: HuntListener) {
    this.#options = options;
    this.#signal = signal;
    this.#listener = listener;
  }

  /** Plays the baseline round. If that passes, at least one round with drawn faults follows, however late it is. */
  async search({ searchRounds, searchMs }: HuntBudget): Promise<void> {
    const { plan, seed } = this.#options;
    const untilMs = performance.now() + searchMs;
    this.#baseline = await this.#play('start', []);
    if (this.#baseline === undefined || this.#failed !== undefined) return;
    const { activity } = this.#baseline;
    let drawn = 0;
    await this.#playUntilFailure('search', () =>
      drawn < searchRounds && (drawn === 0 || performance.now() < untilMs)
        ? drawFaults(plan, activity, seed, ++drawn)
        : undefined,
    );
  }

  /** The first round runs alone, because it shows whether the program connects, and it usually fails. */
  async repeat(rounds: number, otherSeeds: readonly string[]): Promise<void> {
    const { timeline } = this.#options.plan;
    await this.#play('repeat', timeline);
    if (this.#failed === undefined)
      await this.#playUntilFailure('repeat', () => (this.#lastNumber < rounds ? timeline : undefined));
    for (const seed of otherSeeds)
      if (this.#failed === undefined && !this.#isInterrupted) await this.#play('repeat', timeline, { seed });
  }

  async shrink(ms: number): Promise<void> {
    if (this.#failed === undefined) return;
    const untilMs = performance.now() + ms;
    const hasTime = (): boolean => !this.#isInterrupted && performance.now() < untilMs;
    for (let lists = fewerFaults(this.#faults); lists.length > 0;) {
      const left = lists;
      if (await this.#playUntilFailure('shrink', () => (hasTime() ? left.shift() : undefined), hasTime))
        lists = fewerFaults(this.#faults);
      else if (left.length > 0 || this.#suspects.length > 0 || this.#isInterrupted) return;
    }
    this.#isShrunk = true;
    // A round without faults comes first, because the program may fail by chance, or over what earlier rounds left.
    if (this.#faults.length > 0 && hasTime()) await this.#play('check', []);
    // Faults that were confirmed have already failed twice.
    const isConfirmed = this.#alike().some(({ purpose }) => purpose === 'confirm');
    if (this.#faults.length > 0 && hasTime() && !isConfirmed) await this.#play('check', this.#faults);
  }

  /** `passed` is the verdict if no round has failed. */
  result(passed: HuntResult['verdict']): HuntResult {
    const finding = this.#finding();
    const unconfirmed = finding ? undefined : (this.#unconfirmed ?? unconfirmedOf(this.#suspects));
    const verdict = finding ? 'broken' : unconfirmed ? 'not-reproduced' : passed;
    const rounds = this.#summaries;
    return { verdict: this.#isInterrupted ? 'interrupted' : verdict, rounds, finding, unconfirmed };
  }

  /**
   * Plays the faults from `next`, and returns true as soon as there is a new finding. After a failure, the rounds that
   * still run may end, because a program that is killed may leave files that make the next round fail.
   */
  async #playUntilFailure(
    purpose: RoundPurpose,
    next: () => Faults | undefined,
    mayConfirm = (): boolean => true,
  ): Promise<boolean> {
    const before = this.#failed;
    const isOpen = (): boolean => this.#failed === before && !this.#isInterrupted;
    const hasSuspects = (): boolean => this.#suspects.length > 0;
    while (isOpen() && !hasSuspects()) {
      const jobs = this.#unconfirmed === undefined ? (this.#options.jobs ?? 1) : 1;
      await sideBySide(jobs, this.#signal, () => {
        const faults = isOpen() && !hasSuspects() ? next() : undefined;
        return faults && ((job, signal) => this.#play(purpose, faults, { job, signal }));
      });
      if (!hasSuspects()) break;
      await this.#confirm(() => isOpen() && mayConfirm());
    }
    if (this.#failed === before) return false;
    this.#suspects = [];
    return true;
  }

  /**
   * Plays the faults of each suspect alone, in the order in which one job would have played them. That includes those
   * that have broken another promise than the finding, because a program that died of a taken port has not tried its
   * faults. Only the first that passes gets all `TRIES`, because a shared port fails nearly every round.
   */
  async #confirm(goesOn: () => boolean): Promise<void> {
    const tryAlone = async (suspect: Suspect): Promise<void> => {
      const round = await this.#play('confirm', suspect.round.plan.timeline, { number: suspect.number });
      if (round?.failures.length === 0) suspect.passed.push(round.output);
      else if (round !== undefined) this.#suspects = this.#suspects.filter((other) => other !== suspect);
    };
    for (const suspect of this.#suspects) {
      if (!goesOn()) return;
      await tryAlone(suspect);
    }
    for (let first = this.#suspects[0]; first && first.passed.length < TRIES; first = this.#suspects[0]) {
      if (!goesOn()) return;
      await tryAlone(first);
    }
    this.#unconfirmed = unconfirmedOf(this.#suspects);
    this.#suspects = [];
    if (this.#unconfirmed !== undefined) this.#listener.onUnconfirmed?.(this.#unconfirmed);
  }

  /** The rounds with the faults of the finding. Once rounds seem to disturb each other, only those alone count. */
  #alike(): readonly RoundSummary[] {
    return this.#summaries.filter(
      ({ faults, isAlone }) =>
        (isAlone || this.#unconfirmed === undefined) &&
        JSON.stringify(faults) === JSON.stringify(this.#faults),
    );
  }

  #finding(): HuntFinding | undefined {
    if (this.#failed === undefined) return undefined;
    const { round, failure } = this.#failed;
    const alike = this.#alike();
    return {
      round,
      failure,
      lastEvents: lastEvents(round.replay, round.seed, failure.atMs),
      story: failure.kind === 'broken' ? storyOf(round, failure.promise) : undefined,
      isShrunk: this.#isShrunk,
      tried: alike.length,
      failed: alike.filter(({ broken }) => broken.includes(failure.promise)).length,
    };
  }

  /** The fewest faults with which the program has failed so far. */
  get #faults(): Faults {
    return this.#failed?.round.plan.timeline ?? [];
  }

  /** After the first failure, a failed round replaces the finding only if it breaks the same promise. */
  async #play(
    purpose: RoundPurpose,
    faults: Faults,
    { job = 1, signal = this.#signal, number = ++this.#lastNumber, seed = this.#options.seed } = {},
  ): Promise<Round | undefined> {
    const running = { number, purpose, startedMs: performance.now(), isAlone: true };
    this.#running.add(running);
    if (this.#running.size > 1) for (const other of this.#running) other.isAlone = false;
    const plan = { ...this.#options.plan, timeline: faults };
    const env = { ...this.#options.env, ZABSIM_JOB: String(job) };
    const round = await playRound(
      { ...this.#options, plan, seed, env, timeoutMs: this.#timeoutFor(faults) },
      signal,
      () => this.#showProgress(),
    ).finally(() => this.#running.delete(running));
    this.#isInterrupted ||= round === undefined;
    if (round === undefined) return undefined;
    if (number === 1 && !hasUsedEnsemble(round)) throw new NoSessionOpened(round);
    const summary = { number, purpose, isAlone: running.isAlone, ...summaryOf(round) };
    this.#summaries.push(summary);
    this.#listener.onRoundEnded?.(summary);
    const wanted = running.isAlone ? this.#failed?.failure.promise : undefined;
    const failure = round.failures.find(({ promise }) => wanted === undefined || promise === wanted);
    if (failure === undefined) return round;
    if (running.isAlone) this.#failed = { round, failure };
    else
      this.#suspects = [...this.#suspects, { number, round, failure, passed: [] }].toSorted(
        (a, b) => a.number - b.number,
      );
    return round;
  }

  #showProgress(): void {
    const [oldest] = this.#running;
    if (oldest === undefined) return;
    const { number, purpose, startedMs } = oldest;
    this.#listener.onProgress?.(
      { number, purpose, ms: performance.now() - startedMs },
      this.#running.size - 1,
    );
  }

  #timeoutFor(faults: Faults): number {
    if (this.#options.roundTimeoutMs !== undefined) return this.#options.roundTimeoutMs;
    if (this.#baseline === undefined) return BASELINE_TIMEOUT_MS;
    const { ms, activity } = this.#baseline;
    const limitMs = TIMEOUT_FACTOR * (ms + activity.sessionMs + totalFaultMs(faults)) + RECOVERY_MS;
    return 1000 * Math.ceil(limitMs / 1000);
  }
}

function unconfirmedOf(suspects: readonly Suspect[]): Unconfirmed | undefined {
  if (suspects[0] === undefined) return undefined;
  const { passed, ...first } = suspects[0];
  const shared = sharedResource(
    suspects.map(({ round }) => round.output),
    suspects.flatMap((suspect) => suspect.passed),
  );
  return { ...first, rounds: suspects.length, passedAlone: passed.length, shared };
}

const summaryOf = ({
  ms,
  plan,
  result,
  failures,
}: Round): Omit<RoundSummary, 'number' | 'purpose' | 'isAlone'> => ({
  ms,
  faults: plan.timeline,
  injected: result.faults.flatMap(({ text, struck }) => (struck.length > 0 ? text : [])),
  checked: result.promises.flatMap(({ name, checked }) => (checked > 0 ? [name] : [])),
  untested: verdictsOf(result).filter(({ untested }) => untested !== undefined),
  broken: failures.map(({ promise }) => promise),
});

/** With faults, an attempt to connect is enough, because the faults may keep a correct program from a session. */
function hasUsedEnsemble({ plan, replay: { tape = [] }, activity }: Round): boolean {
  if (plan.timeline.length === 0) return activity.clients.size > 0;
  return tape.some(({ input }) => input.kind === 'connect');
}
