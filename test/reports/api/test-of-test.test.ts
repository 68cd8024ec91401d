import { describe, expect, it, vi } from 'vitest';
import { faultsAround, fc } from '../../../reports/api/fast-check.ts';
import {
  type ClientFunction,
  type EndChecks,
  simulate,
  type SimulateCodeOptions,
} from '../../../reports/api/index.ts';
import { warningsOf } from '../../support/reports/warnings.ts';
import { CALM_PLAN as PLAN } from '../../support/reports/calm-plan.ts';
import { failureAtEndOf } from '../../support/reports/end-of-test.ts';
import { runsOf } from './recipes/recipe.ts';
import { RECIPES } from './recipes/recipes.ts';
import { FLAWED, SOUND, type UserTest } from './tested-tests.ts';

/** The drawn faults are dropped, so that the code need not survive them. */
async function property(test: UserTest, options: Partial<SimulateCodeOptions> = {}) {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const holds = fc.property(faultsAround(PLAN, test().clients), async ({ plan, seed }) => {
    const { verdict } = await simulate({ ...plan, timeline: PLAN.timeline }, { seed, ...test(), ...options });
    expect(verdict).toBe('kept');
  });
  try {
    const warnings = await warningsOf(() => fc.assert(holds, { numRuns: 6, seed: 1, endOnFailure: true }));
    return {
      warnings,
      said: stderr.mock.calls.map(([text]) => String(text)).join(''),
    };
  } finally {
    stderr.mockRestore();
  }
}

describe('a sound test', () => {
  it.each(SOUND)('of %s passes, and says what it has noticed', async (_, test, noticed) => {
    expect((await property(test)).said).toContain(noticed);
  });

  it('may assert after `simulate`, on variables of its own', async () => {
    const asserting = (assertion: (seen: readonly string[]) => void): Promise<void> => {
      const holds = fc.property(faultsAround(PLAN, { alice: () => undefined }), async ({ plan, seed }) => {
        const seen: string[] = [];
        const alice: ClientFunction = async (zk) => {
          await zk.create('/a', 'x', 0).catch(() => undefined);
          seen.push(await zk.get('/a', false).then(([, data]) => String(data), String));
        };
        await simulate({ ...plan, timeline: PLAN.timeline }, { seed, clients: { alice } });
        assertion(seen);
      });
      return fc.assert(holds, { numRuns: 2, seed: 1 });
    };
    await expect(asserting((seen) => expect(seen).toEqual(['x']))).resolves.toBeUndefined();
    await expect(asserting((seen) => expect(seen).toBeDefined())).rejects.toThrow('noticed no sabotage');
  });

  // These have a store with state, a deadline that begins with the first event, and a barrier.
  it.each(['paused holder', 'CURATOR-623', 'Curator #1290'])(
    'of the recipe %s is able to fail',
    async (name) => {
      const { clients, checks } = RECIPES.find((recipe) => recipe.name === name) ?? expect.unreachable();
      const holds = fc.property(runsOf(clients('right')), async ({ plan, seed }) => {
        await simulate(plan, { seed, clients: clients('right'), checks });
      });
      await expect(fc.assert(holds, { numRuns: 2, seed: 1 })).resolves.toBeUndefined();
    },
  );

  it('of a timeout passes', async () => {
    const alice: ClientFunction = async (zk, { alwaysWithin, sleep, report }) => {
      alwaysWithin('3s', 'answered');
      await Promise.race([zk.pathExists('/a', false), sleep('2s')]);
      report('answered');
    };
    expect((await property(() => ({ clients: { alice } }))).warnings).toEqual([]);
  });

  it('has a doubt about a check that no sabotage has made fail, which fails only with `strict`', async () => {
    const [, lock] = SOUND[0] ?? expect.unreachable();
    const endChecks: EndChecks = { idle: (_, znodes) => znodes.size > 0 };
    const doubt = 'has not seen that `idle` can fail';
    expect((await property(lock, { endChecks })).warnings).toContainEqual(expect.stringContaining(doubt));
    await expect(property(lock, { endChecks, strict: true })).rejects.toThrow(doubt);
  });
});

describe('a test of progress alone', () => {
  const retrying =
    (onEnd: () => void): UserTest =>
    () => ({
      clients: {
        alice: (zk) =>
          zk
            .create('/a', '', 0)
            .catch(() => undefined)
            .then(onEnd),
      },
    });

  it('is told how to say so, and then passes', async () => {
    const test = retrying(() => undefined);
    await expect(property(test)).rejects.toThrow('{ testsProgress: true }');
    expect((await property(test, { testsProgress: true })).warnings).toEqual([]);
  });

  it('still fails for a bug', async () => {
    const test = retrying(() => void JSON.parse('{'));
    await expect(property(test, { testsProgress: true })).rejects.toThrow('code-survives');
  });
});

describe.each(FLAWED)('the flawed test of %s', (_, make, reason) => {
  it('fails with the reason', async () => {
    await expect(property(make())).rejects.toThrow(reason);
  });

  it('is not tested with controls: false', async () => {
    expect((await property(make(), { controls: false })).said).not.toMatch(/sabotage/i);
  });
});

describe('a lone run with checks of its own', () => {
  it.each(SOUND)('passes for %s', async (_, test) => {
    expect(await failureAtEndOf(() => simulate(PLAN, test()))).toBeUndefined();
  });

  it.each(FLAWED.filter(([name]) => name.includes('whose check')))(
    'fails at the end of the test of %s',
    async (_, make, reason) => {
      expect(await failureAtEndOf(() => simulate(PLAN, make()()))).toContain(reason);
    },
  );

  it('is sabotaged only after the assertions of its test', async () => {
    let calls = 0;
    const alice: ClientFunction = (zk) => (calls++, zk.create('/a', '', 0));
    await simulate(PLAN, { clients: { alice }, endChecks: { made: (_, znodes) => znodes.has('/a') } });
    expect(calls).toBe(1);
  });
});
