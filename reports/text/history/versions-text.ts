import { exactName, ISSUES, REPAIRED, versionIn } from '../../../protocol/release/release.ts';
import { unknownVersionsIn } from '../../../protocol/release/unknown-releases.ts';
import { DEFAULT_VERSION } from '../../../protocol/release/versions.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { releasesIn } from '../../../sim/model/plan/plan-release.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { printable } from '../layout/display-width.ts';

/** A release as the user named it, and the version that this was taken for: `3.7 (3.7.2)`. */
export function releaseName(name: string): string {
  const [unknown] = unknownVersionsIn([name]);
  const exact = unknown === undefined ? exactName(name) : `simulated as ${unknown.nearest}`;
  return printable(exact === name ? name : `${name} (${exact})`);
}

/**
 * Says on which ZooKeeper runs were made: `ZooKeeper 3.4.13 with its known defects`. A pass on the repaired one says
 * little about a release that people run.
 */
export function releaseText(release = REPAIRED): string {
  const parts = release.split(',').map((part) => part.trim());
  const added = parts.filter((part) => ISSUES.includes(part));
  const removed = parts.flatMap((part) => (part.startsWith('-') ? printable(part.slice(1)) : []));
  const version = parts.find((part) => !part.startsWith('-') && versionIn(part) !== undefined);
  if (version === undefined)
    return added.length === 0
      ? `the repaired model (ZooKeeper ${DEFAULT_VERSION} without its known defects)`
      : `the repaired model with ${listed(added)}`;
  return [
    `ZooKeeper ${releaseName(version)} with its known defects`,
    ...(added.length === 0 ? [] : [`and with ${listed(added)}`]),
    ...(removed.length === 0 ? [] : [`but without ${listed(removed)}`]),
  ].join(', ');
}

/** Names the ensemble's release, and any other releases that single servers or clients run. */
export function releaseOfPlan(plan: RunPlan): string {
  const { release = REPAIRED } = plan;
  const others = releasesIn(plan).flatMap((name = release) => (name === release ? [] : releaseName(name)));
  return (
    releaseText(release) + (others.length === 0 ? '' : `; some servers or clients run ${listed(others)}`)
  );
}
