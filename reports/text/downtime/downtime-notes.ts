/** The notes below the tables of `zabsim downtime`: what was assumed, and how to read the figures. */
import { isRepaired, REPAIRED } from '../../../protocol/release/release.ts';
import { CLIENT_LIBRARIES } from '../../../protocol/client/libraries/libraries.ts';
import { isUnknownRelease } from '../../../protocol/release/unknown-releases.ts';
import { releaseName } from '../history/versions-text.ts';
import { isAtElection } from '../../../scenarios/downtime/failures.ts';
import { clientsPerTimeout, faultMs, NEW_POD_MS, type Setup } from '../../../scenarios/downtime/plans.ts';
import { grantedMs } from '../../../scenarios/explain/experiments/other-settings.ts';
import type { StrandedLibrary } from '../../../scenarios/downtime/stranded-libraries.ts';
import { versionsText } from '../../../scenarios/history/defect-releases.ts';
import type { Row } from '../../../scenarios/downtime/table.ts';
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import { dataSizeText } from '../../../sim/kernel/quantities.ts';
import { whatIfsOf } from './downtime-cells.ts';
import type { DowntimeTable } from './downtime-table.ts';
import { seconds } from './failure-titles.ts';

export function strandedText(stranded: readonly StrandedLibrary[]): readonly string[] {
  const titlesOf = (isCertain: boolean): readonly string[] =>
    stranded
      .filter((one) => one.isCertain === isCertain)
      .map(({ library, releases }) => {
        const { title } = CLIENT_LIBRARIES[library];
        return releases === undefined ? title : `${title} with ZooKeeper ${versionsText(releases)}`;
      });
  const never = titlesOf(true);
  const maybe = titlesOf(false);
  if (never.length === 0) return [];
  return [
    [
      `After all pods were replaced, these libraries never come back until the application creates a new client: ${never.join('; ')}.`,
      ...maybe.map((title) => `${title} may not come back either.`),
      'They keep the addresses of the old pods. A connect string that names a Service with a cluster IP avoids that.',
    ].join(' '),
  ];
}

/** Where the simulated release comes from: the image, or else the `flag` that sets it. */
export function releaseOrigin({ plan, imageRelease }: Setup, flag: string): string {
  if (imageRelease !== undefined && imageRelease === plan.release) return 'from the image';
  return isUnknownRelease(imageRelease) ? `${flag}, not the image's ${imageRelease}` : flag;
}

export function assumedText(setup: Setup): string {
  const { ensemble, data, release = REPAIRED } = setup.plan;
  const version = isUnknownRelease(release) ? releaseName(release) : release;
  const servers = isRepaired(release) ? 'the repaired model' : `ZooKeeper ${version}`;
  const timeouts = setup.sessionsMs.map((ms) => seconds(grantedMs(ms, ensemble)));
  const clients = `${clientsPerTimeout(ensemble)} Java clients${timeouts.length > 1 ? ' for each of the session timeouts' : ' with sessions of'} ${timeouts.join(' / ')}`;
  const stated = data && `${dataSizeText(data.bytes)} of data in ${counted(data.znodes, 'znode')}`;
  return `Assumed: ${listed([`${servers} (${releaseOrigin(setup, '--release')})`, `${clients} (--sessions)`, `${stated ?? 'little data'} (--data)`, 'a quiet network'])}.`;
}

export function notes({ setup, seeds, rows }: DowntimeTable): readonly string[] {
  const { ensemble } = setup.plan;
  const hasRepair = rows.some(
    ({ failure }) => !failure.leavesQuorum && faultMs(failure, ensemble) !== undefined,
  );
  return [
    seeds.count === 1
      ? `One run each, with the seed ${seeds.at(0)}.`
      : `Medians of ${counted(seeds.count, 'seed')}; a worst run that stands out is in brackets.`,
    ...(hasRepair ? ['+: nobody can write while the fault lasts, and this time comes after its end.'] : []),
    ...(rows.some((row) => !row.isUntried && row.decidedBy.length === 0)
      ? ['A setting is named only if runs with another value were faster, by a paired test.']
      : []),
    ...(rows.some(({ failure }) => isAtElection(failure))
      ? ['At an election: the disk of the follower that will win it fails, and then the leader is restarted.']
      : []),
    assumedText(setup),
    `One more client writes${setup.sessionsMs.length > 1 ? ', with the shortest session timeout' : ''}.`,
    ...(rows.some(({ failure }) => failure.id === 'drain')
      ? [
          `A new pod starts ${seconds(NEW_POD_MS)} after the deletion, and needs no time to get into the DNS. Probes run only in the drain, the rollout and the failures of disks.`,
        ]
      : []),
    ...(ensemble.localSessionsEnabled
      ? ['These sessions are local (localSessionsEnabled), so they end when their server stops serving.']
      : []),
    ...boundNotes(setup, rows),
  ];
}

/** Notes on session timeouts outside minSessionTimeout and maxSessionTimeout, which servers silently replace. */
function boundNotes({ plan: { ensemble }, sessionsMs }: Setup, rows: readonly Row[]): readonly string[] {
  const whatIfs = rows.flatMap(whatIfsOf);
  const tried = whatIfs.flatMap((one) => (one.setting === 'sessionTimeout' ? one.to : []));
  const notesOf = (timeouts: readonly number[], text: (asked: string, bound: string) => string): string[] =>
    [...new Set(timeouts)].flatMap((ms) => {
      const granted = grantedMs(ms, ensemble);
      const bound = `${granted > ms ? 'min' : 'max'}SessionTimeout`;
      return granted === ms ? [] : [text(seconds(ms), `${bound} (${seconds(granted)})`)];
    });
  return [
    ...notesOf(sessionsMs, (asked, bound) => `A client that asks for ${asked} gets ${bound}.`),
    ...notesOf(tried, (asked, bound) => `A session timeout of ${asked} also needs another ${bound}.`),
  ];
}
