import { mkdtempSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import type * as Api from '../../../reports/api/simulate.ts';
import { catalogueNamed, readCatalogue } from './catalogue.ts';
import { writeMutatedBuild } from './mutated-build.ts';
import type * as Switch from './switch.ts';

it('each held-out mutant misses an expectation of its scenario, which passes without it', () => {
  const { folder } = catalogueNamed('held-out');
  const mutants = readCatalogue(folder);
  const copy = mkdtempSync(join(tmpdir(), 'mutants-'));
  writeMutatedBuild(resolve(), copy, mutants);
  // Node loads both modules itself. Vitest would make a second copy of the switch.
  const load = createRequire(join(copy, 'package.json'));
  const { simulate } = load('./dist/reports/api/simulate.js') as typeof Api;
  const { mutation, NO_MUTANT } = load('./dist/test/tools/mutants/switch.js') as typeof Switch;
  const run = (name: string, active: number) => {
    mutation.active = active;
    return simulate(join(folder, 'harm', `${name}.yaml`), { seed: 1, release: 'repaired' });
  };

  // The results have no names, so that a failure does not give the mutants away.
  const results = mutants.map(({ name }, at) => ({
    without: run(name, NO_MUTANT).outcome,
    isHarmful: run(name, at).outcomes.some(
      ({ kind, outcome }) => kind === 'expectation' && outcome === 'failed',
    ),
  }));

  expect(results).toEqual(mutants.map(() => ({ without: 'held', isHarmful: true })));
});
