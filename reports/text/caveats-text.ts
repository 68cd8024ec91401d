/** What a run seems to refute, but has not tested. */
import { behavioursWith, versionIn, versionsWith } from '../../protocol/release/release.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { zooCfgChangeOf } from '../../sim/catalogues/zoo-cfg-change.ts';
import type { RunResult } from '../../sim/trace/result.ts';

/** The defects around snapshot.trust.empty that an upgrade from 3.4 can meet, and that no simulated server has. */
export function unsimulatedTexts({ ensemble, release, timeline, real }: RunPlan): readonly string[] {
  const has = (issue: string, name: string | undefined): boolean =>
    versionsWith(issue).includes(versionIn(name) ?? '');
  const values = timeline.map(({ fault }) => zooCfgChangeOf(fault).settings?.trustEmptySnapshot);
  const isTrusted = ensemble.trustEmptySnapshot || values.includes(true);
  if (real !== undefined || !isTrusted || !has('ZOOKEEPER-3056', release)) return [];
  const followersLoseTrust = values.includes(false) && ensemble.servers.length > 1;
  return ['ZOOKEEPER-3644', ...(followersLoseTrust ? ['ZOOKEEPER-3781'] : [])]
    .filter((issue) => timeline.some(({ fault }) => 'release' in fault && has(issue, fault.release)))
    .flatMap(behavioursWith)
    .map(({ issue, does }) => `Real servers may fail here: ${issue} is not simulated. ${does}`);
}

export const luckyProbeTexts = (
  { supervisor, ensemble }: RunPlan,
  { probeKills }: RunResult,
): readonly string[] =>
  supervisor?.liveness?.ask === 'serving' && ensemble.servers.length > 1 && probeKills === undefined
    ? [
        'The liveness probe fails while a server has no leader. It killed none in this run, but a longer election or synchronization was not tested.',
      ]
    : [];
