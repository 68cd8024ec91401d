import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type * as Simulation from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { mutatedCopyOf } from './in-process.ts';

const { folder, load, withMutant } = mutatedCopyOf('deep');
const { runSimulation } = load('sim/run/simulation') as typeof Simulation;

it.each([
  ['hole-only-at-newest-snapshot', 'would-sync-wrongly'],
  ['committed-log-survives-trunc', 'would-sync-wrongly'],
  ['logged-reconfig-dropped', 'would-have-old-members'],
  ['txns-behind-reconfig-not-retried', 'commit-left-out'],
  ['event-advances-last-zxid', 'wrong-relative-zxid'],
])('the mistake %s violates %s before it does its harm', (name, rule) => {
  const plan = planOf(
    `${readFileSync(join(folder, 'harm', `${name}.yaml`), 'utf8')}inspections: 1\nsteps: judged`,
  );
  const rulesWith = (mutant: string | undefined) =>
    withMutant(mutant, () => runSimulation({ ...plan, release: 'repaired' }, '1', { slices: false }))
      .promises.filter(({ kept }) => !kept)
      .map((promise) => promise.rule);

  expect(rulesWith(name)).toContain(rule);
  expect(rulesWith(undefined)).toEqual([]);
});
