import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { failsCampaign, makeTrial, standingOf } from '../../../../scenarios/apps/real/standing.ts';
import type { Judged, Side } from '../../../../scenarios/fuzz/campaign/judge.ts';

const OWN_SEED = '7/3';
type Fails = (seed: number) => boolean;
const [always, never]: readonly [Fails, Fails] = [() => true, () => false];

/** The seed with which the failure was found has the number 0. */
const trialOf = (side: Side, fails: Readonly<Record<Side, Fails>>) =>
  makeTrial(side, OWN_SEED, (on, seed) => Promise.resolve(fails[on](seed === OWN_SEED ? 0 : Number(seed))));

describe('the trial of a failure that one build has had', () => {
  it.each<[string, Side, Fails, Fails, string, number, number]>([
    ['only the patch always fails', 'patch', always, never, 'new', 2, 20],
    [
      'only the patch fails, but not with the second seed',
      'patch',
      (seed) => seed !== 2,
      never,
      'new',
      8,
      20,
    ],
    ['only the patch fails, with each fifth seed', 'patch', (seed) => seed % 5 === 0, never, 'new', 35, 35],
    [
      'only the patch fails, with each tenth seed',
      'patch',
      (seed) => seed % 10 === 0,
      never,
      'undecided',
      60,
      60,
    ],
    ['the baseline fails with the seed of the failure', 'patch', always, (seed) => seed === 0, 'both', 1, 1],
    ['the baseline fails with its twentieth seed', 'patch', always, (seed) => seed === 20, 'both', 2, 20],
    ['only the baseline always fails', 'baseline', never, always, 'repaired', 20, 2],
  ])('ends as soon as it can if %s', async (_, origin, patch, baseline, standing, ...seeds) => {
    const trial = await trialOf(origin, { patch, baseline });
    expect([standingOf({ origin, trial }), trial.patch.seeds, trial.baseline.seeds]).toEqual([
      standing,
      ...seeds,
    ]);
  });

  it.each([0.05, 0.1, 0.2, 0.5])(
    'blames the patch in at most 1 of 100 trials if both builds fail at the rate %d',
    async (rate) => {
      const draws = fc.sample(fc.noBias(fc.integer({ min: 0, max: 999 })), { seed: 1, numRuns: 200_000 });
      let next = 0;
      const byChance: Fails = (seed) => seed > 0 && (draws[next++ % draws.length] ?? 0) < 1000 * rate;
      let blamed = 0;
      for (let count = 0; count < 5000; count++) {
        const trial = await trialOf('patch', { patch: byChance, baseline: byChance });
        blamed += Number(standingOf({ origin: 'patch', trial }) === 'new');
      }
      expect(blamed).toBeLessThanOrEqual(50);
    },
  );
});

const ONLY_PATCH = { patch: { seeds: 7, failed: 7 }, baseline: { seeds: 20, failed: 0 } };

it.each<[string, Judged, boolean, boolean]>([
  ['an unexplained failure', {}, true, true],
  ['a failure that the simulator has without any defect', { brokenBy: { defects: [] } }, true, true],
  ['a known failure', { origin: 'known' }, true, false],
  ['a failure whose shrunk scenario is known', { brokenBy: { defects: ['ZABSIM-1'] } }, true, false],
  ['a new failure', { origin: 'patch', trial: ONLY_PATCH }, true, true],
  ['a failure of the patch that has had no trial', { origin: 'patch' }, false, false],
  ['a failure of both builds', { origin: 'both' }, false, false],
])('whether %s fails a campaign, by default and with --allow-known', (_, failure, ...expected) => {
  expect([failsCampaign(failure, {}), failsCampaign(failure, { allowsKnown: true })]).toEqual(expected);
});
