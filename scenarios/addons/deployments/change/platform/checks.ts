/** Judges each probe and health check against the new settings. */
import { type HealthCheck, healthChecksOf } from '../../read/health-checks.ts';
import { waitingFor } from '../../read/health-risks.ts';
import type { Problem } from '../../../../io/problem.ts';
import { type Change, serverNamed, serversOf, type Version } from '../change.ts';
import { servicesOf } from '../documents.ts';
import type { Gaps } from '../gaps.ts';
import { needsOfOtherChecks, possibleNeeds } from './unread-checks.ts';

const failingIn = ({ warnings }: Version): readonly Problem[] =>
  warnings.filter(({ cause }) => cause === 'failingCheck');

/** A check that never passes, and on which the platform acts. One of the old file is no fault of the change. */
export function brokenChecks({ before, after }: Change): readonly Problem[] {
  const old = failingIn(before).map(({ message }) => message);
  return failingIn(after)
    .filter(({ message }) => !old.includes(message))
    .slice(0, 1);
}

/** What the files leave open about the checks. A team can say once what a check needs, but not that it passes. */
export function doubtsAboutChecks(change: Change): Gaps {
  const { before, after } = change;
  const [olds = [], nexts = []] = [before, after].map((one) => healthChecksOf(serversOf(one), one.files));
  const doubts = nexts.map((next) => {
    const named = olds.filter(({ name }) => name === next.name);
    const isNewServer = serverNamed(before, nameOf(next)) === undefined;
    // A server that joins is compared with one of the others.
    return doubtsAbout(
      isNewServer ? named[0] : named.find((old) => nameOf(old) === nameOf(next)),
      next,
      change,
    );
  });
  return {
    facts: [...doubts.flatMap(({ facts = [] }) => facts), ...needsOfOtherChecks(change)],
    differences: doubts.flatMap(({ differences = [] }) => differences),
  };
}

const nameOf = ({ server }: HealthCheck): string => server.container.name;

function doubtsAbout(old: HealthCheck | undefined, next: HealthCheck, change: Change): Partial<Gaps> {
  const { kind, name, result, server } = next;
  const hasEffect =
    kind !== undefined ||
    server.container.isInSwarm === true ||
    waitingFor(nameOf(next), servicesOf(change.after)) !== undefined;
  if (result === 'fails') return old?.result === 'fails' ? {} : doubtsAboutFailure(next, hasEffect);
  // A probe that is neither read nor stated is named anyway.
  if (kind !== undefined && change.after.setup.supervisor?.[kind] === undefined) return {};
  const stillPasses = { differences: [`whether the ${name} still passes`] };
  if (old === undefined) return {};
  if (namesOldRelease(old, next)) return { differences: [`the ${name}, which names the old release`] };
  if (result === 'passes')
    return server.container.isInSwarm && next.needsQuorum && !old.needsQuorum
      ? { differences: ['the healthcheck, which then needs a quorum, while a swarm waits for it'] }
      : {};
  if (old.result === 'passes' || old.written.canonical !== next.written.canonical) return stillPasses;
  return { facts: possibleNeeds(old, next).map((need) => `whether the ${name} needs ${need}`) };
}

/** A certain failure with an effect is an error already. */
function doubtsAboutFailure({ name, obstacle, isCertain }: HealthCheck, hasEffect: boolean): Partial<Gaps> {
  const because = obstacle === undefined ? '' : `, because ${obstacle}`;
  if (!isCertain)
    return { differences: [`the ${name}, which fails with the settings that were read${because}`] };
  return hasEffect
    ? {}
    : { differences: [`what waits for the healthcheck or acts on it: it then always fails${because}`] };
}

/** The official image has ZooKeeper in a folder such as /apache-zookeeper-3.8.4-bin. */
const namesOldRelease = ({ server: { release } }: HealthCheck, { server, written }: HealthCheck): boolean =>
  release !== undefined && release !== server.release && written.canonical.includes(`zookeeper-${release}`);
