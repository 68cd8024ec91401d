import { expect, it } from 'vitest';
import { struckText } from '../../../reports/text/struck-text.ts';
import type { CodeStep } from '../../../scenarios/fuzz/added-faults/steps.ts';

const get = (path: string): CodeStep => ({
  event: 'invoked',
  fields: { operation: 'get', path },
  kind: 'read',
  isSetup: false,
  occurrences: [],
});

it.each([
  [['/a'], '3 of 4 added faults struck, at 1 of the 1 step that Zabsim saw.'],
  [['/a', '/b'], '3 of 4 added faults struck, at 1 of the 2 steps that Zabsim saw. Never struck: get /b.'],
  [[], '3 of 4 added faults struck; Zabsim saw no step of a client to aim at.'],
])('a pass after reads of %j says: %s', (paths, text) => {
  const observation = { steps: paths.map(get), sessionMs: 0, overlapMs: 0, stays: [] };
  expect(struckText({ drawn: 4, faults: 3, steps: ['get /a'] }, [observation])).toBe(text);
});
