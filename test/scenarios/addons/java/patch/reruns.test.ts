import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { failsCampaign, standingOf } from '../../../../../scenarios/addons/java/servers/standing.ts';
import {
  besideBaseline,
  type RerunResult,
  makeReruns,
} from '../../../../../scenarios/addons/java/patch/reruns.ts';
import type { Side } from '../../../../../scenarios/fuzz/campaign/stored-fields.ts';
import { BROKEN, observationOf } from '../observations.ts';
import { type CampaignWorker, drawnRun } from '../../../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { unshrunk } from '../../../../../scenarios/fuzz/campaign/worker-tasks.ts';
import { PROFILE } from '../../../../../scenarios/fuzz/generator/profiles.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import {
  BROKEN_PROMISE,
  brokenRuns,
  campaign,
  FAILING,
  outcomeOf,
  RUNS,
} from '../../../../support/scenarios/campaigns.ts';
import type { Judged } from '../../../../../scenarios/fuzz/campaign/judge.ts';
import { REAL_JUDGE } from '../../../../../scenarios/addons/java/campaigns/judge.ts';

type Fails = (seed: number) => boolean | RerunResult;
const [always, never]: readonly [Fails, Fails] = [() => true, () => false];

/** The seed with which the failure was found has the number 0. */
const trialOf = (side: Side, fails: Readonly<Record<Side, Fails>>) =>
  makeReruns(side, (on, number) => {
    const found = fails[on](number);
    return Promise.resolve(found === true ? 'fails' : found || 'passes');
  });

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
      8,
      8,
    ],
    [
      'the baseline sometimes has another reason',
      'patch',
      always,
      (seed) => seed % 4 === 1 && 'otherwise',
      'new',
      10,
      20,
    ],
    ['the patch may only have reworded the reason', 'patch', always, () => 'otherwise', 'undecided', 8, 8],
    [
      'a run of the baseline has no verdict',
      'patch',
      always,
      (seed) => seed === 5 && 'unknown',
      'undecided',
      2,
      4,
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
      const draws = await fc.sample(fc.noBias(fc.integer({ min: 0, max: 999 })), {
        seed: 1,
        numRuns: 200_000,
      });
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

it.each([
  [['p/r(reason=a)'], [], ['patch']],
  [[], ['p/r(reason=a)'], ['baseline']],
  [['p/r(reason=a)'], ['p/r(reason=a)'], ['both']],
  [['p/r(reason=a)'], ['p/r(reason=b)'], ['patch', 'baseline']],
])('if the patch fails with %j and the baseline with %j, the origins are %j', (patch, baseline, expected) => {
  const resultOf = (shapes: readonly string[]) =>
    observationOf({ promises: shapes.map((shape) => ({ ...BROKEN, shape })) }).result;
  expect(besideBaseline(resultOf(patch), resultOf(baseline)).map(({ origin }) => origin)).toEqual(expected);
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

it.each([1, 3])(
  'a later run of the same shape gets a trial of its own until one blames the patch, with %d jobs',
  async (jobs) => {
    const draws = { ...FAILING, profile: PROFILE.quick, strategy: 'random' } as const;
    const { plan, seed } = drawnRun({ draws, index: brokenRuns()[0] });
    const failure = unshrunk(plan, runSimulation(plan, seed), BROKEN_PROMISE);
    const broken = [{ promise: BROKEN_PROMISE, shape: 'same', evidence: [], origin: 'patch' }] as const;
    const worker: CampaignWorker = {
      async *run({ indexes: [index = 0] }) {
        yield await Promise.resolve(outcomeOf(index, { kind: 'broken', broken }));
      },
      shrink: ({ index }) =>
        Promise.resolve({
          ...failure,
          trial: index < 2 ? { ...ONLY_PATCH, baseline: { seeds: 1, failed: 1 } } : ONLY_PATCH,
        }),
      close: () => Promise.resolve(),
    };
    const { report } = await campaign({ ...FAILING, jobs, judge: REAL_JUDGE, createWorker: () => worker });
    expect(
      report.failures.map((one) => [standingOf(one), one.runs, one.file?.includes('/not-new/')]),
    ).toEqual([
      ['both', 1, true],
      ['both', 1, true],
      ['new', RUNS - 2, false],
    ]);
  },
);
