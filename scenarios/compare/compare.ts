/** Runs all variants of all scenarios on the same seeds, and adds seeds until their differences are clear. */
import { defined } from '../../protocol/assert.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { RunsAhead } from '../fuzz/kinds/runs-ahead.ts';
import { type RunRequest, runToEnd } from '../io/run-to-end.ts';
import type { Seeds } from '../io/seeds.ts';
import { isRed, judged } from '../series/green.ts';
import { withJavaControls } from '../series/run-series.ts';
import { Series } from '../series/series.ts';
import type { RunInputs } from '../stored/token.ts';
import { MEASURE_NAMES, type Values, valuesOf } from './measures.ts';
import { type Measured, ranked, type Ranking } from './ranking.ts';

/** Without given seeds, the variants are ranked after so many. */
const LOOKS = [16, 32, 64, 128];
/** From the second look on, no seeds are added after this many events. Real time would differ between machines. */
const MAX_EVENTS = 10_000_000;

/** One variant of one scenario. */
export interface Subject {
  /** The titles of its table and of its row. */
  readonly scenario: string;
  readonly variant: string;
  /** Its choice for each key that varies, such as `ensemble.syncLimit=2`. */
  readonly choices: readonly string[];
  /** The name by which commands find it. */
  readonly name: string;
  readonly plan: RunPlan;
  readonly inputs: () => RunInputs;
  readonly hasWarnings?: boolean | undefined;
}

export interface RunRow {
  readonly seed: string;
  readonly hasFailed: boolean;
  readonly values: Values;
}

export interface CompareOptions {
  readonly seeds?: Seeds | undefined;
  readonly isStrict: boolean;
  /** Replaces the verdict of a run, for plans that only measure. */
  readonly fails?: ((result: RunResult) => boolean) | undefined;
  readonly workers?: RunsAhead | undefined;
  readonly signal: AbortSignal;
  readonly onRun: (done: number, planned: number) => void;
}

/** The runs of one subject. It keeps a row for each, and only the worst result. */
export class Cell implements Measured {
  readonly subject: Subject;
  readonly scenario: string;
  readonly variant: string;
  readonly durationMs: number;
  readonly rows: RunRow[] = [];
  readonly #series: Series<RunRequest>;
  readonly #options: CompareOptions;
  #worst: { readonly row: RunRow; readonly result: RunResult } | undefined;

  constructor(subject: Subject, options: CompareOptions) {
    this.subject = subject;
    this.scenario = subject.scenario;
    this.variant = subject.variant;
    this.durationMs = subject.plan.durationMs;
    this.#series = new Series(options.isStrict);
    this.#options = options;
  }

  /** If no run has tested something, this one fails for it. */
  get worst(): RunResult {
    const { row, result } = defined(this.#worst, 'a run');
    return this.hasFailed && !row.hasFailed ? judged(result, { isStrict: this.#options.isStrict }) : result;
  }

  get hasFailed(): boolean {
    return (
      this.#worst?.row.hasFailed === true ||
      (this.#options.fails === undefined && isRed(this.#series.verdict))
    );
  }

  async add(alone: RunResult): Promise<void> {
    const { isStrict, fails, signal } = this.#options;
    const { name, plan, hasWarnings: hasDoubts } = this.subject;
    const run = { scenario: name, plan, seed: alone.seed };
    const whole = await withJavaControls(this.#series, alone, run, { index: this.rows.length, signal });
    const result = {
      ...judged(this.#series.add(whole), { isOneOfMany: true, isStrict, hasDoubts }),
      scenario: name,
    };
    const row = {
      seed: result.seed,
      hasFailed: fails?.(result) ?? result.verdict !== 'kept',
      values: valuesOf(result),
    };
    this.rows.push(row);
    if (this.#worst === undefined || isWorse(row, this.#worst.row)) this.#worst = { row, result };
  }
}

/** A run that fails is worse. Otherwise the most harmful measure in which they differ decides. */
function isWorse(one: RunRow, other: RunRow): boolean {
  if (one.hasFailed !== other.hasFailed) return one.hasFailed;
  const measure = MEASURE_NAMES.find((name) => one.values[name] !== other.values[name]);
  return measure !== undefined && (one.values[measure] ?? 0) > (other.values[measure] ?? 0);
}

export interface Comparison extends Ranking<Cell> {
  readonly cells: readonly Cell[];
  readonly seeds: Seeds;
}

/** Rejects with the signal's reason if it aborts. */
export async function compare(subjects: readonly Subject[], options: CompareOptions): Promise<Comparison> {
  const cells = subjects.map((subject) => new Cell(subject, options));
  const looks = options.seeds === undefined ? LOOKS.map(firstSeeds) : [options.seeds];
  let events = 0;
  for (let look = 0; ; look++) {
    const seeds = defined(looks[look], 'a look');
    events += await addRuns(cells, seeds, options);
    const ranking = ranked(cells, looks.length);
    if (ranking.isClear || look === looks.length - 1 || (look > 0 && events > MAX_EVENTS))
      return { ...ranking, cells, seeds };
  }
}

const firstSeeds = (count: number): Seeds => ({
  text: `1..${count}`,
  count,
  at: (index) => String(index + 1),
});

/** Makes the runs that the cells lack of these seeds. Returns the number of their events. */
async function addRuns(
  cells: readonly Cell[],
  seeds: Seeds,
  { workers, signal, onRun }: CompareOptions,
): Promise<number> {
  const done = cells[0]?.rows.length ?? 0;
  const count = (seeds.count - done) * cells.length;
  const cellAt = (index: number): Cell => defined(cells[index % cells.length], 'a cell');
  const runAt = (index: number) => ({
    plan: cellAt(index).subject.plan,
    seed: seeds.at(done + Math.floor(index / cells.length)),
  });
  const ahead = workers?.begin(count, runAt, signal);
  let events = 0;
  for (let index = 0; index < count; index++) {
    const cell = cellAt(index);
    const run = { ...runAt(index), scenario: cell.subject.name };
    const result = (await ahead?.(index)) ?? (await runToEnd(run, signal));
    if (result === undefined) throw signal.reason;
    await cell.add(result);
    events += result.events;
    onRun(done * cells.length + index + 1, seeds.count * cells.length);
  }
  return events;
}
