/** Sums the drawn runs that Zabsim's plugin does not see: those of `fc.sample`, and with `noGlobalPlugins`. */
import { Series } from '../../../scenarios/series/series.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { untestedLines } from '../../text/run/outcome-text.ts';
import type { Draw } from '../matchers/property.ts';
import type { TestEnd } from '../runners/test-end.ts';

interface Sample {
  readonly series: Series;
  /** Takes back the failure for what the runs have not tested so far. */
  withdraw?: () => void;
}

/** The runs of each test and arbitrary. */
const SAMPLES = new WeakMap<TestEnd, Map<string, Sample>>();

export function addToSample({ arbitrary }: Draw, result: RunResult, end: TestEnd): void {
  const samples = SAMPLES.getOrInsert(end, new Map());
  const sample = samples.getOrInsertComputed(arbitrary, (): Sample => ({ series: new Series() }));
  sample.series.add(result);
  sample.withdraw?.();
  const { untested, notShown } = sample.series.verdict;
  if (notShown) sample.withdraw = end.failWith(() => untestedLines(untested).join('\n'));
}
