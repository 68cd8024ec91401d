/** Decides which trial comes next, and what its result says about a mutant. */
import { sum } from '../../../sim/kernel/numbers.ts';
import { type Result, SETUP, type Trial, type TrialRunner } from './trial.ts';

export type Fate = 'killed' | 'survived' | 'unreached' | 'untried';

export interface Mutant {
  readonly id: string;
  readonly text: string;
  fate: Fate;
  /** A hang or a crash has killed the mutant. The report says so, because the machine may be the cause. */
  isDoubtful?: boolean;
  /** These test files have reached the mutant, and have passed. */
  readonly missedBy: string[];
}

export interface Subject {
  readonly path: string;
  readonly mutants: readonly Mutant[];
  /** The nearest test files come first. */
  readonly tests: readonly string[];
}

/** A baseline is a trial without a mutant that has passed. */
type Baseline = Result & { readonly ms: number };

/** A test file may take one source's share of the time left, but at least this long, because a restart is slow. */
const MIN_LIMIT_MS = 60_000;
/** A timer may fire a little early, and the last trial must not end while time seems to be left. */
const TIMER_SLACK_MS = 50;
/** A mutant hangs if its trial takes longer than this. */
const hangLimit = (baselineMs: number): number => 20_000 + 5 * baselineMs;
/** A mutant that is reached more often than this is in an endless loop. The factor is Stryker's. */
const hitLimit = (baselineHits: number): number => 100_000 + 100 * baselineHits;

/** A quicker test file is repeated whole, because one case may judge what another one has computed. */
const SLOW_FILE_MS = 3000;

const hitsOf = ({ id }: Mutant, { hits = {} }: Baseline): number =>
  sum(Object.values(hits), (counts) => counts[id] ?? 0);

function casesFor({ id }: Mutant, { hits = {}, ms }: Baseline): Trial['cases'] {
  const cases = Object.keys(hits).filter((name) => hits[name]?.[id] !== undefined);
  return ms < SLOW_FILE_MS || cases.includes(SETUP) ? undefined : cases;
}

export class Search {
  /** These test files have passed without a mutant. */
  readonly ran = new Set<string>();
  /** Maps the test files that can prove nothing to the reason. */
  readonly unusable = new Map<string, string>();
  readonly #subjects: readonly Subject[];
  readonly #runner: TrialRunner;
  readonly #msLeft: () => number;
  readonly #baselines = new Map<string, Baseline>();
  readonly #reached = new Set<string>();
  #shareMs = Infinity;

  constructor(subjects: readonly Subject[], runner: TrialRunner, msLeft: () => number) {
    this.#subjects = subjects;
    this.#runner = runner;
    this.#msLeft = msLeft;
  }

  /** The source that has had the least time makes the next step, so that a large file cannot starve the others. */
  async run(): Promise<void> {
    const turns = this.#subjects.map((subject) => ({ steps: this.#steps(subject), spentMs: 0 }));
    // The first trial also loads the simulator for all sources, so its time counts for none.
    const first = this.#subjects[0]?.tests[0];
    if (first !== undefined) await this.#baselineOf(first);
    for (let turn = turns[0]; turn !== undefined && this.#msLeft() > 0; turn = turns[0]) {
      const before = this.#msLeft();
      this.#shareMs = Math.max(before / turns.length, MIN_LIMIT_MS);
      if ((await turn.steps.next()).done === true) turns.shift();
      turn.spentMs += before - this.#msLeft();
      turns.sort((a, b) => a.spentMs - b.spentMs);
    }
    for (const { mutants, tests } of this.#subjects)
      if (this.#hasRunNearest(tests)) this.#markUnreached(mutants);
  }

  /** Until the nearest usable test file has run, it is time that a mutant lacks, and not a test. */
  #hasRunNearest(tests: readonly string[]): boolean {
    const nearest = tests.find((test) => !this.unusable.has(test));
    return nearest === undefined || this.ran.has(nearest);
  }

  async *#steps({ path, mutants, tests }: Subject): AsyncGenerator<void> {
    for (const test of tests)
      for (const mutant of mutants.filter(({ fate }) => fate !== 'killed')) {
        const baseline = await this.#baselineOf(test);
        if (baseline !== undefined && hitsOf(mutant, baseline) > 0)
          await this.#try(mutant, { test, sources: [path], cases: casesFor(mutant, baseline) }, baseline);
        yield;
      }
  }

  #markUnreached(mutants: readonly Mutant[]): void {
    for (const mutant of mutants) if (!this.#reached.has(mutant.id)) mutant.fate = 'unreached';
  }

  async #baselineOf(test: string): Promise<Baseline | undefined> {
    if (this.unusable.has(test) || this.#baselines.has(test)) return this.#baselines.get(test);
    const before = this.#msLeft();
    const result = await this.#runUnchanged({ test, sources: this.#subjects.map(({ path }) => path) });
    if (result.end !== 'passed') return undefined;
    for (const id of Object.values(result.hits ?? {}).flatMap(Object.keys)) this.#reached.add(id);
    this.ran.add(test);
    return this.#baselines.set(test, { ...result, ms: before - this.#msLeft() }).get(test);
  }

  /** A failure kills only if the same cases then pass without the mutant, because a repeated test may fail anyway. */
  async #try(mutant: Mutant, trial: Trial, baseline: Baseline): Promise<void> {
    const planted = { ...trial, mutant: mutant.id, hitLimit: hitLimit(hitsOf(mutant, baseline)) };
    const { end, failedCase } = await this.#run(planted, hangLimit(baseline.ms));
    if (end === 'passed') {
      mutant.fate = 'survived';
      mutant.missedBy.push(trial.test);
    } else if ((await this.#runUnchanged({ ...trial, lastCase: failedCase })).end === 'passed') {
      mutant.fate = 'killed';
      mutant.isDoubtful = end !== 'failed';
    }
  }

  async #runUnchanged(trial: Trial): Promise<Result> {
    const result = await this.#run(trial, this.#shareMs);
    if (result.end === 'passed' || this.#msLeft() <= 0) return result;
    this.unusable.set(trial.test, result.end === 'late' ? 'takes too long' : 'fails without a mutant');
    this.#restart();
    return result;
  }

  async #run(trial: Trial, limitMs: number): Promise<Result> {
    const msLeft = this.#msLeft();
    if (msLeft <= 0) return { end: 'late' };
    const result = await this.#runner.run(trial, Math.min(limitMs, msLeft + TIMER_SLACK_MS));
    if (result.end === 'late' || result.end === 'crashed') this.#restart();
    return result;
  }

  /** A new process repeats the baselines, so that the time to load the modules is not taken for a hang. */
  #restart(): void {
    this.#runner.stop();
    this.#baselines.clear();
  }
}
