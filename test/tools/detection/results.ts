import type { StrategyName } from '../../../scenarios/fuzz/strategies.ts';

export const RESULTS_FILE = 'test/tools/detection/results.json';

/** The number of runs until the defect was found. `atLeast`: it was not found in this many. */
export type Detection = number | { readonly atLeast: number };

/** By base seed. */
export type Detections = Readonly<Record<number, Detection>>;

/** By defect and strategy. */
export type Results = Readonly<Record<string, Readonly<Partial<Record<StrategyName, Detections>>>>>;

export function withDetection(
  results: Results,
  {
    issue,
    strategy,
    base,
  }: { readonly issue: string; readonly strategy: StrategyName; readonly base: number },
  detection: Detection,
): Results {
  const of = results[issue] ?? {};
  return { ...results, [issue]: { ...of, [strategy]: { ...of[strategy], [base]: detection } } };
}

/** The number of base seeds that found the defect. */
export const foundIn = (detections: Detections): number =>
  Object.values(detections).filter((one) => typeof one === 'number').length;

/** Of all base seeds together. */
export const runsOf = (detections: Detections): number =>
  Object.values(detections).reduce<number>(
    (sum, one) => sum + (typeof one === 'number' ? one : one.atLeast),
    0,
  );

/** Runs are independent, so this is the expected number of runs until the defect is found. Infinity if it never was. */
export const runsPerFind = (detections: Detections): number =>
  foundIn(detections) === 0 ? Infinity : runsOf(detections) / foundIn(detections);
