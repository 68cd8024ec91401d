/** Runs all variants of all scenarios on the same seeds, and adds seeds until their differences are clear. */
import { defined } from '../../protocol/assert.ts';
import { sum } from '../../sim/kernel/numbers.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { RunsAhead } from '../fuzz/kinds/runs-ahead.ts';
import { runToEnd } from '../io/run-to-end.ts';
import type { Seeds } from '../io/seeds.ts';
import type { SeriesEnd } from '../series/run-series.ts';
import { Cell, type Subject } from './cell.ts';
import { ranked, type Ranking } from './ranking.ts';

/** Without given seeds, the variants are ranked after so many. */
const LOOKS = [16, 32, 64, 128];
/** From the second look on, no seeds are added after this many events. Real time would differ between machines. */
const MAX_EVENTS = 10_000_000;

export interface CompareOptions {
  readonly seeds?: Seeds | undefined;
  readonly isStrict: boolean;
  readonly workers?: RunsAhead | undefined;
  readonly signal: AbortSignal;
  readonly onRun: (done: number, planned: number) => void;
  /** Called after the last run. It may rerun the worst runs to explain them. */
  readonly afterRuns?: (cells: readonly Cell[]) => Promise<void>;
}

/** The one result of a comparison. The exit status and every report are views of it. */
export interface Comparison extends Ranking<Cell> {
  readonly end: SeriesEnd;
  readonly cells: readonly Cell[];
  /** The seeds that were planned. After an interrupt, the cells have only the first of them. */
  readonly seeds: Seeds;
}

/** If the signal aborts, returns the runs so far. The variants of a scenario then still have the same seeds. */
export async function compare(subjects: readonly Subject[], options: CompareOptions): Promise<Comparison> {
  const { signal, isStrict } = options;
  const cells = subjects.map((subject) => new Cell(subject, isStrict));
  const looks = options.seeds === undefined ? LOOKS.map(firstSeeds) : [options.seeds];
  let events = 0;
  for (let look = 0; ; look++) {
    const seeds = defined(looks[look], 'a look');
    events += await addRuns(cells, seeds, options);
    const ranking = ranked(cells, looks.length);
    const isLast = look === looks.length - 1 || (look > 0 && events > MAX_EVENTS);
    if (!ranking.isClear && !isLast && !signal.aborted) continue;
    if (!signal.aborted) await options.afterRuns?.(cells);
    const hasPassed = cells.every(({ outcome }) => outcome === 'held');
    return {
      ...ranking,
      cells,
      seeds,
      end: signal.aborted ? 'interrupted' : hasPassed ? 'passed' : 'failed',
    };
  }
}

const firstSeeds = (count: number): Seeds => ({
  text: `1..${count}`,
  count,
  at: (index) => String(index + 1),
});

/** Makes the runs that the cells lack of these seeds, or stops at an abort. Returns the number of their events. */
async function addRuns(
  given: readonly Cell[],
  seeds: Seeds,
  { workers, signal, onRun }: CompareOptions,
): Promise<number> {
  const cells = [...Map.groupBy(given, ({ scenario }) => scenario).values()].flat();
  const done = cells[0]?.rows.length ?? 0;
  const count = (seeds.count - done) * cells.length;
  const cellAt = (index: number): Cell => defined(cells[index % cells.length], 'a cell');
  const runAt = (index: number) => ({
    plan: cellAt(index).subject.plan,
    seed: seeds.at(done + Math.floor(index / cells.length)),
  });
  const ahead = workers?.begin(count, runAt, signal);
  // A seed counts only when all variants of the scenario have run it, so that an interrupt favours none of them.
  const waiting = new Map<Cell, RunResult>();
  let events = 0;
  for (let index = 0; index < count; index++) {
    const cell = cellAt(index);
    const run = { ...runAt(index), scenario: cell.subject.name };
    const alone = (await ahead?.(index)) ?? (await runToEnd(run, signal));
    if (alone === undefined) break;
    waiting.set(cell, await cell.controlled(alone, signal));
    if (cells[(index % cells.length) + 1]?.scenario !== cell.scenario && !signal.aborted) {
      for (const [each, result] of waiting) each.add(result);
      events += sum([...waiting.values()], (result) => result.events);
      waiting.clear();
    }
    onRun(done * cells.length + index + 1, seeds.count * cells.length);
  }
  return events;
}
