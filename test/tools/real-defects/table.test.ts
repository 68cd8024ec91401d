import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { defectNames } from '../../../scenarios/format/library.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { PAGE, pageWith, readResults } from './table.ts';

it('the manual has the stored rounds of known defects on real servers', async () => {
  const page = readFileSync(PAGE, 'utf8');
  expect(page).toBe(await pageWith(page, readResults()));
});

it('a scenario that claims to show its defect on real servers has broken its promise on a release that it names', () => {
  const results = readResults();
  const claims = defectNames().filter((issue) => {
    const { reproduced } = libraryPlan(issue).history ?? {};
    return reproduced !== undefined && reproduced.script === undefined;
  });
  const isProven = (issue: string): boolean => {
    const result = results[issue];
    if (result === undefined || 'refused' in result) return false;
    const { release, seed } = result.having;
    return seed !== undefined && libraryPlan(issue).history?.reproduced?.releases.includes(release) === true;
  };
  expect(claims.length).toBeGreaterThan(0);
  expect(claims.filter((issue) => !isProven(issue))).toEqual([]);
});
