/** The known defects of the releases in a plan, and the same plan with other releases. */
import { ISSUES, versionIn, withoutDefects } from '../../protocol/release/release.ts';
import { UNKNOWN_OPERATIONS } from '../../protocol/release/unknown-operations.ts';
import { knownRelease, releasesIn, unsimulatedDefectsOf } from '../../sim/model/plan/plan-release.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { Change } from '../series/experiment.ts';
import { issuesOf } from './defect-releases.ts';
import { isRestart } from '../../sim/model/plan/fault-plan.ts';

/** The simulated defects of all releases that a plan runs, by their issues. */
export function knownDefectsOf(plan: RunPlan): readonly string[] {
  const issues = new Set(releasesIn(plan).map(knownRelease).flatMap(issuesOf));
  return ISSUES.filter((issue) => issues.has(issue));
}

export const defectsOfRealServers = (plan: RunPlan): readonly string[] => [
  ...knownDefectsOf(plan),
  ...unsimulatedDefectsOf(plan),
];

/** The issues that have added an operation. A release that lacks one is old, but not defective. */
const FEATURES: readonly string[] = Object.values(UNKNOWN_OPERATIONS).map(({ issue }) => issue);

/** The defects that a further run can leave out. With real servers there are none. */
export const removableDefectsOf = (plan: RunPlan): readonly string[] =>
  plan.real === undefined ? knownDefectsOf(plan).filter((issue) => !FEATURES.includes(issue)) : [];

/** The same plan with releases that have no known defects except for these. */
export const withOnlyDefects = (plan: RunPlan, defects: readonly string[]): RunPlan =>
  repairedPlan(
    plan,
    knownDefectsOf(plan).filter((defect) => !defects.includes(defect)),
  );

/** The same plan with releases that do not have these defects. */
export const repairedPlan = (plan: RunPlan, defects: readonly string[]): RunPlan =>
  withReleases(plan, (name) => withoutDefects(name, defects));

export const repairOf = (plan: RunPlan, defects: readonly string[]): Change => ({
  key: `without ${defects.join()}`,
  plan: repairedPlan(plan, defects),
});

/** The value of `--release` that turns `plan` into `changed`. Undefined if a party's own release differs too. */
export function releaseFlagOf(plan: RunPlan, changed: RunPlan): string | undefined {
  const ownOf = (one: RunPlan): string =>
    JSON.stringify(
      releasesOf(one).flatMap(({ name, owner }) =>
        owner === 'all' ? [] : [versionIn(name), knownRelease(name)],
      ),
    );
  return ownOf(plan) === ownOf(changed) ? changed.release : undefined;
}

export function releasesOf(
  plan: RunPlan,
): readonly { readonly name: string; readonly owner: ReleaseOwner }[] {
  const releases: { name: string; owner: ReleaseOwner }[] = [];
  withReleases(plan, (name, owner) => {
    releases.push({ name, owner });
    return name;
  });
  return releases;
}

/** Who runs a release that a plan names. `all`: the servers and clients that have none of their own. */
export type ReleaseOwner = 'all' | 'server' | 'client';

/** The same plan with another release for each one that it names. */
export function withReleases(plan: RunPlan, change: (name: string, owner: ReleaseOwner) => string): RunPlan {
  const changed = <Part extends { readonly release?: string | undefined }>(
    part: Part,
    owner: ReleaseOwner,
  ): Part => (part.release === undefined ? part : { ...part, release: change(part.release, owner) });
  const { serverReleases, clients, timeline } = plan;
  return {
    ...changed(plan, 'all'),
    ...(serverReleases !== undefined && {
      serverReleases: serverReleases.map((own) => changed(own, 'server')),
    }),
    clients: clients.map((client) =>
      client.library === undefined ? client : { ...client, library: changed(client.library, 'client') },
    ),
    timeline: timeline.map((entry) =>
      isRestart(entry.fault) ? { ...entry, fault: changed(entry.fault, 'server') } : entry,
    ),
  };
}
