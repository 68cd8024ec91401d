import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assert } from '../../../../protocol/assert.ts';
import { drawDraft } from '../../../../scenarios/fuzz/generator/draft.ts';
import { planOf } from '../../../../scenarios/fuzz/generator/plan.ts';
import { PROFILE, type Profile, PROFILES } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { scenarios } from '../../../../scenarios/fuzz/generator/scenarios.ts';
import { loadProfile } from '../../../../scenarios/fuzz/profile-file.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import { upTo } from '../../../support/scenarios/campaigns.ts';
import { memoryFiles } from '../../../support/scenarios/scenario-text.ts';

const plansOf = (profile: Profile, count: number) =>
  upTo(count).map((index) => planOf(drawDraft(profile, String(index)), String(index)));

function profileIn(text: string): Profile {
  const loaded = loadProfile('mine.yaml', memoryFiles({ 'mine.yaml': text }));
  assert(loaded.ok, 'the profile is valid');
  return loaded.profile;
}

describe('addresses that change', () => {
  it.each(PROFILES)('are in some runs of the profile %s', (name) => {
    const hasPods = (index: number) => planOf(drawDraft(PROFILE[name], String(index)), '1').dns !== undefined;
    expect(upTo(100).some(hasPods)).toBe(true);
  });

  it('are in a profile file only on request', () => {
    const files = ['extends: default', 'extends: disk\nworld: 10%', 'dns: 50%', 'clients: 1\ndns: 50%'];
    expect(files.map((text) => profileIn(text).dns)).toEqual([0, 0, 50, 50]);
  });

  it('are in none of the runs that a test gets from fast-check', async () => {
    expect((await fc.sample(scenarios(), { seed: 1, numRuns: 60 })).filter(({ plan }) => plan.dns)).toEqual(
      [],
    );
  });

  it('leave the other runs of a seed as they are', () => {
    const without = plansOf({ ...PROFILE.default, dns: 0 }, 30);
    for (const [index, plan] of plansOf(PROFILE.default, 30).entries())
      if (plan.dns === undefined) expect(plan).toEqual(without[index]);
  });
});

describe('runs with pods', () => {
  const plans = plansOf({ ...PROFILE.quick, dns: 100 }, 10).filter(({ dns }) => dns !== undefined);

  it('meet old addresses and names that do not resolve, and break no promise', () => {
    const reasons = new Set<string>();
    const broken = plans.flatMap((plan) =>
      runSimulation(plan, '1', {
        slices: false,
        sinks: [
          { onEvent: (_at, _party, event) => event.type === 'connectFailed' && reasons.add(event.reason) },
        ],
      }).promises.filter(isBroken),
    );
    expect([...reasons]).toEqual(expect.arrayContaining(['oldAddress', 'unresolved']));
    expect(broken).toEqual([]);
  });
});
