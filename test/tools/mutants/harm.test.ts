import { join } from 'node:path';
import { expect, it } from 'vitest';
import type * as Api from '../../../reports/api/simulate.ts';
import { mutatedCopyOf } from './in-process.ts';

it.each(['held-out', 'subtle'])(
  'each %s mutant misses an expectation that is met without it',
  (catalogue) => {
    const { folder, mutants, load, withMutant } = mutatedCopyOf(catalogue);
    const { simulate } = load('reports/api/simulate') as typeof Api;
    const run = (name: string, active: string | undefined) =>
      withMutant(active, () =>
        simulate(join(folder, 'harm', `${name}.yaml`), { seed: 1, release: 'repaired' }),
      );

    // The results have no names, so that a failure does not give the mutants away.
    const results = mutants.map(({ name }) => ({
      without: run(name, undefined).outcome,
      isHarmful: run(name, name).outcomes.some(
        ({ kind, outcome }) => kind === 'expectation' && outcome === 'failed',
      ),
    }));

    expect(results).toEqual(mutants.map(() => ({ without: 'held', isHarmful: true })));
  },
);
