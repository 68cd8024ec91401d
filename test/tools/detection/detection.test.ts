import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { withDetectionTables } from './detection-table.ts';
import { defectNames } from '../../../scenarios/format/library.ts';
import { detect } from './detect.ts';
import {
  foundIn,
  runsPerFind,
  withDetection,
  type Detection,
  type Detections,
  type Results,
} from './results.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';

const RESULTS = JSON.parse(readFileSync('test/tools/detection/results.json', 'utf8')) as Results;
const PAGE = readFileSync('test/tools/detection/README.md', 'utf8');

const promiseOf = (issue: string): string => defined(libraryPlan(issue).history, issue).breaks;
const promises = new Map(defectNames().map((issue) => [issue, promiseOf(issue)]));

const seeds = (detections: readonly Detection[]): Detections =>
  Object.fromEntries(detections.map((detection, i) => [i + 1, detection]));
const never = { atLeast: 500 };

describe('what was measured of the fuzzer', () => {
  it('stands in the documentation as it was measured', async () => {
    await expect(withDetectionTables(PAGE, RESULTS, promises)).toMatchFileSnapshot('README.md');
  });

  /**
   * Only defects that were found soon and several times, so that this takes a moment. Any change of a draw gives other
   * runs, so the test allows ten times the measured mean, which chance alone hardly ever exceeds. If it fails, the
   * fuzzer has become worse, or the defect has to be measured again: `npm run tool -- detection ISSUE… --fresh`.
   */
  const cheap = Object.entries(RESULTS)
    .filter(([, { random = {} }]) => foundIn(random) >= 5)
    .map(([issue, { random = {} }]) => [issue, Math.ceil(10 * runsPerFind(random))] as const)
    .filter(([, cap]) => cap <= 100);

  it.each(cheap)('holds today: the fuzzer finds %s within %i runs', (issue, cap) => {
    const task = { issue, promise: promiseOf(issue), strategy: 'random', base: 1, cap } as const;
    expect(detect(task)).not.toEqual({ atLeast: cap });
  });

  it('has several defects that are found soon', () => {
    expect(cheap.length).toBeGreaterThan(5);
  });
});

describe('the runs for each find', () => {
  it.each<[string, readonly Detection[], number]>([
    ['base seeds that all found it', [5, 1, 12], 6],
    ['one that was given up', [3, 9, never], 256],
    ['none that found it', [never], Infinity],
  ])('of %s', (_, detections, runs) => {
    expect(runsPerFind(seeds(detections))).toBe(runs);
  });
});

describe('a detection', () => {
  it('is noted for each defect, strategy and base seed on its own', () => {
    const one = withDetection({}, { issue: 'A', strategy: 'random', base: 2 }, 7);
    const two = withDetection(one, { issue: 'A', strategy: 'priorities', base: 1 }, never);
    expect(withDetection(two, { issue: 'A', strategy: 'random', base: 1 }, 3)).toEqual({
      A: { random: { 1: 3, 2: 7 }, priorities: { 1: never } },
    });
  });
});
