/** Names the failures that `zabsim downtime` injects. */
import { type EnsembleConfig, isStandalone } from '../../../protocol/config.ts';
import type { Failure } from '../../../scenarios/downtime/failures.ts';
import { faultMs, type Setup } from '../../../scenarios/downtime/plans.ts';
import type { Row } from '../../../scenarios/downtime/table.ts';
import { cutList, grouped } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { scenarioNames } from '../../../sim/model/plan/text/names.ts';

/** The title of a row, such as `leader paused for 12 s`. Names in it come from the user and are not escaped. */
export function failureTitle(failure: Failure, setup: Setup): string {
  const forMs = faultMs(failure, setup.plan.ensemble);
  return failureName(failure, setup) + (forMs === undefined ? '' : ` for ${seconds(forMs)}`);
}

function failureName(failure: Failure, { plan: { ensemble } }: Setup): string {
  const { id, struck, leader } = failure;
  const isAlone = isStandalone(ensemble);
  const head = isAlone ? 'server' : 'leader';
  const voters = ensemble.servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT').length;
  const site = siteName(failure, ensemble);
  return {
    'leader-killed': `${head} killed`,
    'leader-paused': `${head} paused`,
    'leader-cut-off': `${head} cut off`,
    'follower-killed': 'follower killed',
    'follower-cut-off': 'follower cut off',
    'observer-cut-off': 'observer cut off',
    'site-lost': `site of ${site}${struck.includes(leader) && failure.leavesQuorum ? ' (with leader)' : ''} lost`,
    'minority-lost': `${struck.length} of ${voters} voters (with leader) lost`,
    'majority-lost': `${struck.length} of ${voters} voters lost`,
    'rolling-restart': isAlone ? 'restart' : 'rolling restart',
    drain: isAlone ? 'drain' : "drain of the leader's node",
    rollout: 'rollout',
    'power-failure': 'power failure',
    'leader-disk-hung': `${head}'s disk hung`,
    'leader-disk-full': `${head}'s disk full`,
    'election-disk-hung': 'hung disk at an election',
    'election-disk-full': 'full disk at an election',
  }[id];
}

/** A setting or the length of a fault: `10 s`, `2.5 s`. */
export const seconds = (ms: number): string => `${grouped(ms / 1000)} s`;

export const siteName = ({ struck }: Failure, { servers }: EnsembleConfig): string =>
  cutList(struck.map(scenarioNames(servers, [])), 3);

/** The scenario of a row, for a file or a page. */
export const describedPlan = ({ failure, plan }: Row, setup: Setup): RunPlan => ({
  ...plan,
  description: `From \`zabsim downtime\`: ${failureTitle(failure, setup)}.`,
});
