import { describe, expect, it, vi } from 'vitest';
import { planAt, ScenarioError, simulate } from '../../../reports/api/index.ts';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { ensembleOf, runPlan, serverSpecs } from '../../support/sim/plans.ts';

describe('simulate', () => {
  it('returns the object that `--json` prints, with the given name, the seed, the build and the elapsed time', () => {
    const result = simulate('minority-partition', { seed: 3 });
    const { wallMs } = result;
    const expected = runSimulation(planAt('minority-partition'), '3');
    expect(result).toEqual({ ...expected, scenario: 'minority-partition', build: BUILD_ID, wallMs });
    expect(wallMs).toBeGreaterThan(0);
  });

  it('accepts a path, a name of the library and a plan, with the same result', () => {
    const byName = simulate('crash-mid-write', { seed: 'x' });
    const byPath = simulate('scenarios/crash-mid-write.yaml', { seed: 'x' });
    const byPlan = simulate(planAt('crash-mid-write'), { seed: 'x' });
    expect([byPath.fingerprint, byPlan.fingerprint]).toEqual([byName.fingerprint, byName.fingerprint]);
    expect(byPlan.scenario).toBe('crash-mid-write');
  });

  it('runs the given release', () => {
    const result = simulate('ZOOKEEPER-4685', { release: 'ZOOKEEPER-4685' });
    expect(result).toMatchObject({ release: 'ZOOKEEPER-4685', verdict: 'broken' });
    expect(simulate('ZOOKEEPER-4685', { release: 'repaired' }).verdict).not.toBe('broken');
  });

  it('runs a scenario on the ensemble of a zoo.cfg', () => {
    const config = 'test/testdata/zoo-cfg/five-servers.cfg';
    const result = simulate('watches', { config });
    expect(result.servers.map(({ name }) => name)).toEqual(['zk1', 'zk2', 'zk3', 'zk4', 'zk5']);
    expect(result).toMatchObject({ config, verdict: 'kept' });
    expect(() => simulate(planAt('watches'), { config })).toThrow(ScenarioError);
    expect(() => simulate('watches', { config: 'no-such.cfg' })).toThrow("can't read the zoo.cfg");
  });

  it('does not print the plan with the result', () => {
    const result = simulate(runPlan(ensembleOf(serverSpecs(1)), { durationMs: 500 }));
    expect(JSON.parse(JSON.stringify(result))).toEqual(result);
    expect(JSON.stringify(result)).not.toContain('tickTime');
  });

  describe('without a seed', () => {
    const small = runPlan(ensembleOf(serverSpecs(1)), { durationMs: 500 });
    const recorded = { seed: '77', promise: 'liveness', version: '0.1.0', fingerprint: '0'.repeat(16) };

    it('uses the one that a failure file records', () => {
      expect(simulate({ ...small, recorded }).seed).toBe('77');
    });

    it('uses ZABSIM_SEED, or 1 if that is empty', () => {
      vi.stubEnv('ZABSIM_SEED', 'from-outside');
      expect(simulate(small).seed).toBe('from-outside');
      vi.stubEnv('ZABSIM_SEED', '');
      expect(simulate(small).seed).toBe('1');
      vi.unstubAllEnvs();
    });
  });

  it('refuses a scenario that cannot be read, and suggests the nearest name', () => {
    expect(() => simulate('frist')).toThrow(ScenarioError);
    expect(() => simulate('frist')).toThrow(/no scenario `frist`.*did you mean first\?/s);
  });

  it('refuses a release that does not exist', () => {
    expect(() => simulate('first', { release: '3.4.99' })).toThrow(/release: expected .*not `3\.4\.99`/);
  });
});
