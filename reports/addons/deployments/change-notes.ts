/** What the report of `zabsim downtime --to` takes for granted. */
import { isReviewed } from '../../../scenarios/addons/deployments/change/gaps.ts';
import { newWarnings } from '../../../scenarios/addons/deployments/change/new-warnings.ts';
import { heldBackIn, needsOwnRestart } from '../../../scenarios/addons/deployments/change/platform/stops.ts';
import { type Change, serversOf } from '../../../scenarios/addons/deployments/change/change.ts';
import { whyNotByHand } from '../../../scenarios/addons/deployments/change/procedures.ts';
import { coresOf } from '../../../scenarios/addons/deployments/simulated-limits.ts';
import { NEW_POD_MS } from '../../../scenarios/downtime/plans.ts';
import { counted, cutList, listed } from '../../../sim/kernel/numbers.ts';
import { namesIn } from './change-procedures.ts';
import { realReleasesText } from './change-releases.ts';
import type { ChangeReport } from './change-text.ts';
import { assumedText, releaseOrigin } from '../../text/downtime/downtime-notes.ts';
import { seconds } from '../../text/downtime/failure-titles.ts';

export const notesOf = (report: ChangeReport): readonly string[] => [
  ...notesOfRuns(report),
  ...notesOfStatement(report.change),
  ...(report.change.after.deployment === undefined
    ? []
    : [
        report.change.after.deployment.form === 'compose'
          ? 'Zabsim assumes that both files are one project, and that Compose accepts them: ask `docker compose config` first.'
          : 'Zabsim assumes that Kubernetes accepts the new file: ask `kubectl apply --dry-run=server` first.',
      ]),
];

function notesOfStatement(change: Change): readonly string[] {
  const { path, restarts, reviewed } = change.statement;
  if (path === undefined) return [];
  const why = restarts === undefined ? undefined : whyNotByHand(change);
  return [
    `The answer rests on ${path}${isReviewed(change) ? ', which says that you have reviewed what no run has' : ''}.`,
    ...(serversOf(change.after).some(({ isStated }) => isStated) && change.untold === undefined
      ? ['The runs assume that your script only writes the zoo.cfg and myid, and leaves the data alone.']
      : []),
    ...(why === undefined ? [] : [`Its \`restarts\` does not hold here, because ${why}.`]),
    ...(reviewed === undefined || isReviewed(change) ? [] : ['Its `reviewed` names another change.']),
  ];
}

function notesOfRuns({ change, given, moved, seeds, realRelease }: ChangeReport): readonly string[] {
  const { before, after } = change;
  const plan = given.runs[0]?.plan;
  if (plan === undefined) return [];
  const oldWarnings = after.warnings.length - newWarnings(change).length;
  const cores = after.deployment && coresOf(after.deployment);
  const held = heldBackIn(change).map(namesIn(change));
  return [
    `Each figure is ${seeds.count === 1 ? 'of one seed' : `the worst of up to ${seeds.count} seeds`}. No spare: the time in which the ensemble is stopped, or one more failure would stop it.`,
    `${assumedText({ ...before.setup, plan })} The clients know all old and new servers.`,
    ...(cores === undefined
      ? []
      : [
          `Each simulated server has the lowest CPU limit in the new file (${cores}).${realRelease ? ' Real servers have no limit.' : ''}`,
        ]),
    ...(before.release === after.release
      ? []
      : [
          `The new release is ${after.release ?? 'unknown'} (${releaseOrigin(after.setup, '--to-release')}).`,
        ]),
    ...(after.deployment?.form === 'manifest'
      ? [
          `Each new pod finds a node and its image, starts after ${seconds(NEW_POD_MS)}, and needs no time to get into the DNS.`,
        ]
      : []),
    ...(needsOwnRestart(change)
      ? ['No container has a new definition, so no server restarts by itself. The runs restart each one.']
      : []),
    ...(moved.emptied.length > 0
      ? [
          `Nobody copies the data to the new volumes or folders of ${listed(moved.emptied.map(namesIn(change)))}.`,
        ]
      : []),
    ...(oldWarnings > 0
      ? [`Not shown: ${counted(oldWarnings, 'warning')} that both files have; see \`zabsim check\`.`]
      : []),
    ...(held.length > 0 ? [`Because of \`partition\`, the update leaves out ${cutList(held, 5)}.`] : []),
    ...(realRelease
      ? [`Real: the worst run of each leader again, on ${realReleasesText(change, realRelease)}.`]
      : []),
  ];
}
