/** Runs the scenario of a known defect twice: with the defect, and without it. */
import { REPAIRED } from '../../../protocol/release/release.ts';
import type { SimulationOptions } from '../../../sim/run/simulation.ts';
import { type Divergence, DivergenceFinder } from '../../../sim/model/trace/divergence.ts';
import { isBroken } from '../../../sim/model/trace/result.ts';
import { runSideBySide, withPauses } from '../../io/run-to-end.ts';
import type { Seeds } from '../../io/seeds.ts';
import {
  breaksPromise,
  type DefectCheck,
  type DefectRuns,
  type KnownDefect,
  passesWithout,
} from '../known-defect.ts';
import type { JudgedPlan } from '../responsible-defects.ts';
import { withTwins } from '../twin.ts';

/** Also finds where the two runs diverge. Returns undefined if `signal` aborts. */
export async function demonstrateDefect(
  defect: KnownDefect,
  seed: string,
  signal: AbortSignal,
): Promise<{ readonly runs: DefectRuns; readonly divergence: Divergence | undefined } | undefined> {
  const finder = new DivergenceFinder();
  const runs = await runPair(defect, seed, [{ sinks: [finder.first] }, { sinks: [finder.second] }], signal);
  const marked = runs && (await withPauses(withTwins(blamedRun(runs)), signal));
  if (runs === undefined || marked === undefined) return undefined;
  return {
    runs: { ...runs, withDefect: { ...runs.withDefect, promises: marked } },
    divergence: finder.divergence(),
  };
}

/** The run with the defect, in which the promise of the defect's scenario is blamed on it. */
function blamedRun({ defect: { id, plan, promise }, seed, withDefect }: DefectRuns): JudgedPlan {
  const promises = withDefect.promises.map((one) =>
    one.name === promise && isBroken(one) ? { ...one, brokenBy: { defects: [id] } } : one,
  );
  return { plan: { ...plan, release: id }, seed, promises };
}

/**
 * Checks each defect with each seed. If `signal` aborts, only the defects that were checked completely are returned.
 * `onPair` gets the number of pairs of runs that have ended.
 */
export async function checkDefects(
  defects: readonly KnownDefect[],
  seeds: Seeds,
  signal: AbortSignal,
  onPair: (pairs: number) => void = () => undefined,
): Promise<readonly DefectCheck[]> {
  const checks: DefectCheck[] = [];
  let pairs = 0;
  for (const defect of defects) {
    const check = { defect, runs: seeds.count, broken: 0, passed: 0 };
    for (let index = 0; index < seeds.count; index++) {
      const runs = await runPair(defect, seeds.at(index), [{ slices: false }, { slices: false }], signal);
      if (runs === undefined) return checks;
      if (breaksPromise(runs)) check.broken++;
      if (passesWithout(runs)) check.passed++;
      onPair(++pairs);
    }
    checks.push(check);
  }
  return checks;
}

async function runPair(
  defect: KnownDefect,
  seed: string,
  options: readonly [withDefect: SimulationOptions, without: SimulationOptions],
  signal: AbortSignal,
): Promise<DefectRuns | undefined> {
  const { id, plan } = defect;
  const results = await runSideBySide(
    [
      { scenario: id, seed, plan: { ...plan, release: id }, options: options[0] },
      { scenario: id, seed, plan: { ...plan, release: REPAIRED }, options: options[1] },
    ],
    signal,
  );
  const [withDefect, without] = results ?? [];
  return withDefect && without && { defect, seed, withDefect, without };
}
