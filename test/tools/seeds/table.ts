/**
 * What each seed in `seeds.json` must show. The numbers of the runs are fixed, so only seeds change in tests and
 * documents. Each check begins with its least likely condition, because that makes the search short.
 */
import { OTHER_SEEDS } from '../../../scenarios/explain/replay/other-seeds.ts';
import { makeRun } from '../../../scenarios/fuzz/campaign/worker-tasks.ts';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { GUIDE, withMistakeOfGuide } from './changed-copy.ts';
import { DrawnCampaign, profileIn } from './drawn-campaign.ts';
import { shrunkByFastCheck } from './fast-check-shrinks.ts';
import { realCampaign } from './real-campaign.ts';
import type { Row } from './renew.ts';
import { BROKEN_PROMISE, DEFECT, OLD_RELEASE, OWN_PROFILE, RUNS, type SeedName } from './tuned.ts';

const quick = (seed: string) => new DrawnCampaign(PROFILE.quick, DEFECT, seed);
const quickOnOldRelease = (seed: string) => new DrawnCampaign(PROFILE.quick, OLD_RELEASE, seed);
const withOwnProfile = (seed: string) => new DrawnCampaign(profileIn(OWN_PROFILE), DEFECT, seed);
const onRelease = (release: string, seed: string) => new DrawnCampaign(PROFILE.default, release, seed);

const runsBelow = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);

const failsWithSomeSeed = (plan: RunPlan): boolean =>
  OTHER_SEEDS.some((seed) => makeRun({ plan, seed }).kind !== 'kept');
const passesWithSomeSeed = (plan: RunPlan): boolean =>
  OTHER_SEEDS.some((seed) => makeRun({ plan, seed }).kind === 'kept');

/** Whether the campaign reports one failure, which first shows in this run, and again in one of the `later` runs. */
function hasOneFailure(campaign: DrawnCampaign, first: number, later: readonly number[]): boolean {
  const breaks = (index: number): boolean => campaign.breaks(index, BROKEN_PROMISE);
  const shapeOf = (index: number): string | undefined => campaign.outcome(index).broken[0]?.shape;
  const failsAlike = (index: number): boolean =>
    index >= first && breaks(index) && shapeOf(index) === shapeOf(first);
  return (
    breaks(first) &&
    later.some(breaks) &&
    runsBelow(RUNS).every((index) => campaign.keeps(index) || failsAlike(index))
  );
}

export const TABLE: Readonly<Record<SeedName, Row>> = {
  failsAtOnce: {
    shows: `${DEFECT} in run 0, and again in the second of two shards, behind the six runs that 0.1.0 has stored`,
    fits: (seed) => hasOneFailure(quick(seed), 0, [7, 9, 11]),
    isCheap: (seed) => quick(seed).isQuicklyShrunk(0),
  },
  failsLater: {
    shows: `${DEFECT} first in run 3, as an outage that needs its timing, and again in the first of two shards`,
    fits: (seed) => {
      const campaign = quick(seed);
      if (!hasOneFailure(campaign, 3, [4, 6, 8, 10])) return false;
      const { plan } = campaign.run(3);
      return (
        campaign.explanation(3).harm === 'serviceDown' && passesWithSomeSeed(plan) && failsWithSomeSeed(plan)
      );
    },
    isCheap: (seed) => quick(seed).isQuicklyShrunk(3),
  },
  failsWithOwnProfile: {
    shows: `${DEFECT} in run 1 and in a later one, with a profile file`,
    fits: (seed) => hasOneFailure(withOwnProfile(seed), 1, runsBelow(RUNS).slice(2)),
    isCheap: (seed) => withOwnProfile(seed).isQuicklyShrunk(1),
  },
  twoFailures: {
    shows: `two broken promises in run 0 on ${OLD_RELEASE}`,
    fits: (seed) => quickOnOldRelease(seed).outcome(0).broken.length === 2,
    isCheap: (seed) => quickOnOldRelease(seed).isQuicklyShrunk(0),
  },
  shrunkByFastCheck: {
    shows: `${DEFECT} in a property, which fast-check shrinks to one client and at most four faults`,
    fits: async (seed) => {
      const plan = await shrunkByFastCheck(seed);
      return plan?.clients.length === 1 && plan.timeline.length <= 4;
    },
  },
  readme: {
    shows: 'ZOOKEEPER-3911 in run 3 on 3.4.13, after three runs that pass',
    fits: (seed) => {
      const campaign = onRelease('3.4.13', seed);
      return (
        campaign.breaks(3, 'quorum-commits') &&
        runsBelow(3).every((index) => campaign.keeps(index)) &&
        campaign.blames(3, 'ZOOKEEPER-3911')
      );
    },
    isCheap: (seed) => onRelease('3.4.13', seed).isQuicklyShrunk(3),
    document: { path: 'README.md', phrases: (seed) => [`--runs 4 --seed ${seed}`, `${seed}/3`] },
  },
  singleRun: {
    shows: 'ZOOKEEPER-2332 in run 116 on 3.4.13, with a failure file that passes on 3.9.5',
    fits: (seed) => {
      const campaign = onRelease('3.4.13', seed);
      return (
        campaign.breaks(116, 'crash-recovery') &&
        campaign.blames(116, 'ZOOKEEPER-2332') &&
        !failsWithSomeSeed({ ...campaign.shrunk(116).plan, release: '3.9.5' })
      );
    },
    isCheap: (seed) => onRelease('3.4.13', seed).isQuicklyShrunk(116),
    document: {
      path: 'reports/manual/fuzzing.md',
      phrases: (seed) => [`--seed ${seed} --only 116`, `${seed}/116`, `from 0, of the seed ${seed}`],
    },
  },
  acceptedDefect: {
    shows: 'ZABSIM-24 within four runs on 3.5.9, which all pass without that defect',
    fits: (seed) => {
      const [released, repaired] = [onRelease('3.5.9', seed), onRelease('3.5.9,-ZABSIM-24', seed)];
      const runs = runsBelow(4);
      const failed = runs.find((index) => !released.keeps(index));
      return (
        failed !== undefined &&
        [failed, ...runs].every((index) => repaired.keeps(index)) &&
        released.blames(failed, 'ZABSIM-24')
      );
    },
    document: { path: 'reports/manual/fuzzing.md', phrases: (seed) => [`--seed ${seed} --release 3.5.9`] },
  },
  changedProtocol: {
    shows: 'a leader without a quorum in run 9, after nine runs that pass, with the mistake of the guide',
    fits: async (seed) => {
      const campaign = await withMistakeOfGuide(seed);
      const { broken } = campaign.outcome(9);
      return (
        broken[0]?.promise === 'one-leader-per-epoch' &&
        broken.every(({ promise }) => promise !== 'liveness') &&
        runsBelow(9).every((index) => campaign.keeps(index))
      );
    },
    isCheap: async (seed) => (await withMistakeOfGuide(seed)).isQuicklyShrunk(9),
    document: { path: GUIDE, phrases: (seed) => [`--seed ${seed} --bail`, `${seed}/9`] },
  },
  realServersAgree: {
    shows:
      'five runs on real servers without a stable difference from the simulator, and only known failures',
    needsRealServers: true,
    fits: async (seed) => {
      const { real, failures, troubles } = await realCampaign(`--seed ${seed} --runs 5`);
      return (
        troubles.length === 0 &&
        real?.differences.some(({ stable }) => stable) === false &&
        failures.every(({ standing }) => standing === 'known')
      );
    },
  },
  showsPlantedBugs: {
    shows: 'a run 0 that real servers pass, and that an empty commit() breaks quorum-commits in runs 0 and 1',
    needsRealServers: true,
    fits: async (seed) => {
      const words = `--profile short.yaml --seed ${seed} --rounds 1`;
      const showsBug = async (index: number): Promise<boolean> => {
        const { failures } = await realCampaign(
          `${words} --only ${index}`,
          'persistence/FileTxnLog.commit=return',
        );
        return failures.some(({ promise }) => promise === 'quorum-commits');
      };
      const { failures } = await realCampaign(`${words} --only 0`);
      return failures.length === 0 && (await showsBug(0)) && showsBug(1);
    },
  },
};
