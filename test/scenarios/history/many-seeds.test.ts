import { expect, it } from 'vitest';
import { defectNames } from '../../../scenarios/format/library.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

it.each(defectNames())('%s breaks its promise, and its repair keeps all with 100 seeds', async (issue) => {
  const { status, stdout } = await zabsim(`history ${issue} --check --seeds 1..100`);
  expect(status, stdout).toBe(0);
});
