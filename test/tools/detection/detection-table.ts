import { STRATEGIES, type StrategyName } from '../../../scenarios/fuzz/strategies.ts';
import { grouped } from '../../../sim/kernel/numbers.ts';
import { markdownTable, replaceMarked } from '../../support/manual/markdown.ts';
import { DETECTION_TARGETS, type DetectionTarget } from './detection-targets.ts';
import { foundIn, runsOf, runsPerFind, type Detections, type Results } from './results.ts';

/** The summary counts the defects that a campaign of a few seconds has found. */
const FEW_RUNS = 250;

function detectionTable(results: Results, promises: ReadonlyMap<string, string>): string {
  const measured = STRATEGIES.filter((strategy) =>
    Object.values(results).some((detections) => detections[strategy] !== undefined),
  );
  const heads = measured.map((strategy) => (strategy === 'random' ? 'runs per find' : `with ${strategy}`));
  const detections = markdownTable([
    ['defect', 'promise', 'profile', ...heads],
    ...DETECTION_TARGETS.map((one) => row(one, measured, results, promises)),
  ]);
  return `${summary(results)}\n\n${detections}`;
}

function summary(results: Results): string {
  const runs = DETECTION_TARGETS.map(({ issue }) => runsPerFind(results[issue]?.random ?? {}));
  const found = runs.filter(Number.isFinite).length;
  const soon = runs.filter((one) => one <= FEW_RUNS).length;
  return `The fuzzer found ${found} of these ${runs.length} defects, ${soon} of them at least once in ${FEW_RUNS} runs.`;
}

/** The defects for which other tools have published results. */
const publishedTable = (results: Results): string =>
  markdownTable([
    ['defect', 'Zabsim', 'published'],
    ...DETECTION_TARGETS.flatMap(({ issue, published }) =>
      published === undefined ? [] : [[issue, cell(results[issue]?.random ?? {}), published]],
    ),
  ]);

function row(
  { issue, profile, isNeverDrawn }: DetectionTarget,
  strategies: readonly StrategyName[],
  results: Results,
  promises: ReadonlyMap<string, string>,
): readonly string[] {
  return [
    issue,
    promises.get(issue) ?? '?',
    profile,
    ...strategies.map((strategy) => (isNeverDrawn ? 'not drawn' : cell(results[issue]?.[strategy] ?? {}))),
  ];
}

/** `48 (10 in 480)`: the runs for each find, and what that rests on. */
function cell(detections: Detections): string {
  const [found, runs] = [foundIn(detections), runsOf(detections)];
  if (runs === 0) return 'not measured';
  return found === 0
    ? `none in ${grouped(runs)}`
    : `${grouped(Math.round(runs / found))} (${found} in ${grouped(runs)})`;
}

const COMMAND = 'npm run tool -- detection';

/** Returns the text of test/tools/detection/README.md with these results. `promises`: which one each defect breaks. */
export function withDetectionTables(
  page: string,
  results: Results,
  promises: ReadonlyMap<string, string>,
): string {
  const withDefects = replaceMarked(page, 'detection', COMMAND, detectionTable(results, promises));
  return replaceMarked(withDefects, 'published', COMMAND, publishedTable(results));
}
