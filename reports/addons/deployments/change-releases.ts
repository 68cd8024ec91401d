/** How the report of `zabsim downtime --to` names the files and releases of a change. */
import { exactName } from '../../../protocol/release/release.ts';
import { standInText } from '../../../protocol/release/unknown-releases.ts';
import type { Answer } from '../../../scenarios/addons/deployments/change/answer.ts';
import { overriddenTagTexts } from '../../../scenarios/addons/deployments/read/overridden-tags.ts';
import {
  type Change,
  serversOf,
  unknownVersionsOfChange,
} from '../../../scenarios/addons/deployments/change/change.ts';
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

/** Vendors append their own version to ZooKeeper's, as in 3.4.6.2.6.5.0-292, but a fourth number may also be a typo. */
const vendorBuildTexts = (release = ''): readonly string[] =>
  /^\d+(\.\d+){3}/.test(release)
    ? [`Zabsim takes ${release} for a vendor's build of ${exactName(release)}.`]
    : [];

/** The sentences of the headline that say where the answer is about another release than the user's input names. */
export function substitutesText({ before, after }: Change): readonly string[] {
  const texts = [before, after].flatMap((side) => [
    ...overriddenTagTexts(serversOf(side), side.isReleaseGiven ? side.release : undefined),
    ...vendorBuildTexts(side.release),
  ]);
  return [...new Set(texts)];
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
