import { assert } from '../../../protocol/assert.ts';
import { type UnknownVersion, unknownVersionsIn } from '../../../protocol/release/unknown-releases.ts';
import { longestReply } from '../../../protocol/client/libraries/client-library.ts';
import { keepsAddresses, type NameRules } from '../../../protocol/client/libraries/name-rules.ts';
import type { Sid } from '../../../protocol/ids.ts';
import type { BehaviourName } from '../../../protocol/release/behaviours.ts';
import { hasFeature } from '../../../protocol/release/features.ts';
import { DEFAULT_RELEASE, type Release, releaseNamed, versionIn } from '../../../protocol/release/release.ts';
import { UNSIMULATED_DEFECTS } from '../../../protocol/release/unsimulated-defects.ts';
import { DEFAULT_VERSION, isInRange } from '../../../protocol/release/versions.ts';
import { changesMembers } from '../catalogues/zoo-cfg-change.ts';
import { type ClientPlan, libraryOf } from './client-plan.ts';
import { allFaults, type RunPlan } from './plan.ts';
import { isRestart } from './fault-plan.ts';

/**
 * Returns the release that this server starts with. If the plan changes members, the defect ZABSIM-51 is always
 * switched on: without it, a rollout would complete that gets stuck on every real release.
 */
export function releaseOfServer(plan: RunPlan, sid: Sid): Release {
  const own = plan.serverReleases?.find((server) => server.sid === sid);
  const named = knownRelease(own?.release ?? plan.release);
  const release = named.configNodeIsMissing
    ? { ...named, configNodeIsMissing: lacksConfigNode(plan) }
    : named;
  const getsOtherMembers = allFaults(plan).some(({ fault }) => changesMembers(fault));
  return getsOtherMembers ? { ...release, joiningNeedsAQuorumOfOthers: true } : release;
}

/** The version whose defaults a release has. `repaired`, and defects without a version, have the default version's. */
export const versionOf = (release: string | undefined): string => versionIn(release) ?? DEFAULT_VERSION;

/** The version that this server runs until a restart gives it another release. */
export const firstVersionOf = (plan: RunPlan, sid: Sid): string =>
  versionOf(plan.serverReleases?.find((server) => server.sid === sid)?.release ?? plan.release);

/** Whether no server of the run ever has /zookeeper/config. If one has it, all do, so that their trees are equal. */
export const lacksConfigNode = (plan: RunPlan): boolean =>
  releasesIn({ ...plan, clients: [] }).every(
    (name) => knownRelease(name ?? plan.release).configNodeIsMissing,
  );

/** Returns the ZooKeeper release of the client's library. */
export const releaseOfClient = ({ release }: RunPlan, { library }: ClientPlan): Release =>
  knownRelease(library?.release ?? release);

/** When the library of this client resolves host names, and which of the names must resolve. */
const nameRulesOf = (plan: RunPlan, client: ClientPlan): NameRules =>
  libraryOf(client).names(releaseOfClient(plan, client));

/** Whether the client is behind a headless service, and keeps dialling the first address that its JVM has cached. */
export const dialsFirstAddress = (plan: RunPlan, client: ClientPlan): boolean =>
  client.service === 'headless' &&
  libraryOf(client).isJava === true &&
  hasFeature(versionOf(client.library?.release ?? plan.release), 'dialsFirstAddress');

/** Whether the client's library may keep an outdated IP address, or permanently drop a server from its list. */
export const mayBeStranded = (plan: RunPlan, client: ClientPlan): boolean =>
  plan.dns !== undefined && client.service !== 'balanced' && keepsAddresses(nameRulesOf(plan, client));

/** Whether an application can use getEphemerals: its library has the request, and every server knows it. */
export const hasGetEphemerals = (plan: RunPlan, client: ClientPlan): boolean =>
  libraryOf(client).hasGetEphemerals === true &&
  !releaseOfClient(plan, client).getEphemeralsIsUnknown &&
  !hasBehaviour(plan, 'getEphemeralsIsUnknown');

/** The jute.maxbuffer that applies to this client. */
export const longestReplyOf = (plan: RunPlan, client: ClientPlan): number =>
  longestReply(
    libraryOf(client),
    releaseOfClient(plan, client),
    plan.ensemble.juteMaxBuffer,
    client.juteMaxBuffer,
  );

/** Checkers read these release behaviours from the plan, unseen by `observed`. So every run counts as using them. */
export const ASKED_BY_CHECKERS = ['existsIgnoresAcl', 'syncSkipsLeadershipProof'] as const;

/** Wraps a release so that the name of each behaviour that is read from it is added to `asked`. */
export function observed(release: Release, asked: Set<BehaviourName> | undefined): Release {
  if (asked === undefined) return release;
  return new Proxy(release, {
    get(_, name: BehaviourName) {
      asked.add(name);
      return release[name];
    },
  });
}

/** Whether any server runs a release with this behaviour, at the start or after a restart. */
export const someServerHas = (plan: RunPlan, behaviour: (typeof ASKED_BY_CHECKERS)[number]): boolean =>
  hasBehaviour(plan, behaviour);

/**
 * Like `someServerHas`, for a checker rule that merely tolerates what servers with the behaviour do. Its verdict
 * depends on the behaviour only if a server has read it, so the behaviour need not be in ASKED_BY_CHECKERS.
 */
export const hasBehaviour = (plan: RunPlan, behaviour: BehaviourName): boolean =>
  releasesOfServers(plan).some((release) => release[behaviour]);

/** The releases that servers run, at the start or after a restart. */
export function releasesOfServers(plan: RunPlan): readonly Release[] {
  const begun = plan.ensemble.servers.map(({ sid }) => releaseOfServer(plan, sid));
  const restarted = plan.timeline.flatMap(({ fault }) =>
    isRestart(fault) && fault.release !== undefined ? [knownRelease(fault.release)] : [],
  );
  return [...begun, ...restarted];
}

export function releasesIn({
  release,
  serverReleases = [],
  clients,
  timeline,
}: RunPlan): readonly (string | undefined)[] {
  const restarted = timeline.map(({ fault }) => (isRestart(fault) ? fault.release : undefined));
  const ofServers = serverReleases.map((server) => server.release);
  const ofClients = clients.map(({ library }) => library?.release);
  return [...new Set([release, ...ofServers, ...ofClients, ...restarted])];
}

/** The unknown versions that the plan would simulate. Real servers run their own code, so only clients count there. */
export const unknownVersionsOf = (plan: RunPlan): readonly UnknownVersion[] =>
  unknownVersionsIn(
    plan.real === undefined ? releasesIn(plan) : plan.clients.map(({ library }) => library?.release),
  );

/** Returns the issues of defects that the servers' releases have but Zabsim does not simulate. Ignores clients. */
export function unsimulatedDefectsOf(plan: RunPlan): readonly string[] {
  const versions = releasesIn({ ...plan, clients: [] }).flatMap((name) => versionIn(name) ?? []);
  return UNSIMULATED_DEFECTS.filter((defect) =>
    defect.in.some((range) => versions.some((version) => isInRange(version, range))),
  ).map(({ issue }) => issue);
}

/** The release must exist. The code that creates a plan has checked that. */
export function knownRelease(name: string | undefined): Release {
  if (name === undefined) return DEFAULT_RELEASE;
  const release = releaseNamed(name);
  assert(!('unknown' in release), `no release ${name}`);
  return release;
}
