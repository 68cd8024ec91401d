/** How the report of `zabsim downtime --to` names the files and releases of a change. */
import { standInText } from '../../../protocol/release/unknown-releases.ts';
import type { Answer } from '../../../scenarios/addons/deployments/change/answer.ts';
import { type Change, unknownVersionsOfChange } from '../../../scenarios/addons/deployments/change/change.ts';
import { hasOneFile } from '../../../scenarios/addons/deployments/change/platform/stops.ts';

/** The words after "the change from": `old.cfg to new.cfg`, or `ZooKeeper 3.9.7 to 3.10.0 with zoo.cfg`. */
export function endsText(change: Change): string {
  const { before, after } = change;
  const isUpgrade = before.release !== after.release;
  if (isUpgrade && hasOneFile(change))
    return `ZooKeeper ${before.setup.plan.release} to ${after.setup.plan.release} with ${before.path}`;
  return [before, after]
    .map(({ path, release, deployment }) => {
      const count = deployment?.files?.length ?? 1;
      const name =
        count > 1 && path.includes(',') ? `${count} files such as ${path.replace(/,.*/, '')}` : path;
      return isUpgrade && release ? `${name} (${release})` : name;
    })
    .join(' to ');
}

/** Names the releases that real servers run during the change. `jars` is the release with which they start. */
export const realReleasesText = ({ before, after }: Change, jars: string): string =>
  `ZooKeeper ${jars}${before.release === after.release ? '' : ` and then ${after.setup.plan.release}`}`;

/** Says how far the report holds for a release that Zabsim doesn't know. */
export function unknownReleaseText(change: Change, answer: Answer): readonly string[] {
  if (answer.unknownReleases) return [standInText(answer.unknownReleases)];
  return unknownVersionsOfChange(change).map(
    ({ version }) =>
      `Zabsim doesn't know ${version}, so the answer rests on the real runs. Check its release notes for changes that a short run can't show.`,
  );
}
