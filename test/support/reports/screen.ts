import { expect } from 'vitest';

/** The chart of a run with the empty line below it. Its axis begins with `0 s`. */
const CHART = /(?<=\n\n)(?: {2}.*\n)*? +0 s +[\d.,]+ s\n(?: {2}.*\n)*\n/;

/** Asserts that the report of one run has at most 30 lines, and that of a pass at most 10 beside its chart. */
export function expectToFitScreen(report: string): void {
  const [counted, limit] = report.startsWith('✔') ? [report.replace(CHART, ''), 10] : [report, 30];
  expect(counted.trimEnd().split('\n').length, report).toBeLessThanOrEqual(limit);
}
