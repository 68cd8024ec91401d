/** What a change does that its runs don't show, such as refused four-letter words or shorter timeouts. */
import { fixedIn, versionIn, versionsWith } from '../../../../protocol/release/release.ts';
import type { EnsembleConfig } from '../../../../protocol/config.ts';
import { definitionOf, type SettingName, zooCfgKey } from '../../../../protocol/settings.ts';
import { duration, listed } from '../../../../sim/kernel/numbers.ts';
import { PROBE_KINDS } from '../../../../sim/model/catalogues/health-probes.ts';
import type { Pod } from '../read/container.ts';
import { defectsShownBy } from '../../../format/zoo-cfg/known-defects.ts';
import { type OwnFile, placeOf, propertyOf } from '../../../format/zoo-cfg/own-file.ts';
import { adminPort, lacksAdminOptIn } from '../../../format/zoo-cfg/own-ports.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { type Change, filePairs, imageOf, onlyIn, serversOf, type Version } from './change.ts';
import { leftOutKeys } from './differences/lines.ts';
import { inContainers, platformEffects } from './platform/effects.ts';
import { hasOneFile } from './platform/stops.ts';
import { lacks, releaseDifferences } from './release-differences.ts';
import type { SideEffect } from './side-effect.ts';

export function sideEffectsOf(change: Change): readonly SideEffect[] {
  const { before, after } = change;
  const areKnown = [before, after].every(({ release }) => versionIn(release) !== undefined);
  const finders = [
    ...(areKnown || before.release === after.release ? [refusedWords, lostAdminServer] : []),
    ...(areKnown ? [ignoredKeys, releaseDifferences, trustedLogs] : []),
  ];
  return [
    ...platformEffects(change),
    ...finders
      .flatMap((find) => filePairs(change).flatMap(([old, next]) => find(old, next)))
      .flatMap((effect) => inContainers(effect, after)),
    ...leftOut(change),
    ...newRefusals(change),
    ...shorterTimeouts(change),
    ...largeSteps(change),
    ...endOfTrust(change),
    ...keptVolumes(change),
    ...newProxy(change),
    ...leavingHook(change),
    ...probePrograms(change),
    ...newDefects(change).flatMap(({ cause, message }) =>
      cause ? [] : { text: onlyAfterText(change, message) },
    ),
  ];
}

/** Introduces a finding that the change brings. With one file on both sides, only the release can have brought it. */
export const onlyAfterText = (change: Change, finding: string): string =>
  `Only ${hasOneFile(change) ? 'with the new release' : 'in the new file'}: ${finding}.`;

/** Whoever writes a new whitelist has chosen its words, so that leaves no question. */
function refusedWords(old: OwnFile, next: OwnFile): readonly SideEffect[] {
  const key = '4lw.commands.whitelist';
  const [had, has] = [old.fourLetterWords, next.fourLetterWords];
  const lost = had.filter((word) => !has.includes(word));
  if (lost.length === 0 || has.includes('*')) return [];
  const words = lost.includes('*') ? `other than ${listed(has)}` : listed(lost);
  return [
    {
      text: `The servers then refuse the four-letter words ${words}, so monitoring and scripts that send them stop working. This line keeps them: ${key}=${lost.includes('*') ? '*' : [...new Set([...had, ...has])].join(',')}`,
      question: lacks(next, key)
        ? `what sends the four-letter words that ${next.version} refuses without ${key}`
        : undefined,
    },
  ];
}

function lostAdminServer(old: OwnFile, next: OwnFile): readonly SideEffect[] {
  if (adminPort(old) === 0 || adminPort(next) > 0) return [];
  const value = propertyOf(next, 'admin.enableServer');
  if (!lacksAdminOptIn(next.version, value))
    return [{ text: 'There is no AdminServer any more. Monitoring needs the four-letter words instead.' }];
  const when = value === undefined ? 'by default' : `with admin.enableServer=${value}`;
  const text = `The AdminServer no longer starts ${when}, so monitoring and probes that use port ${adminPort(old)} stop working. admin.enableServer=true keeps it.`;
  return [{ text }];
}

/** With another release, these keys are among what is not rehearsed. */
function leftOut(change: Change): readonly SideEffect[] {
  const keys = change.before.release === change.after.release ? leftOutKeys(change) : [];
  return keys.length === 0 ? [] : [{ text: `Both files have ${listed(keys)}, which the runs do not test.` }];
}

function ignoredKeys(old: OwnFile, next: OwnFile): readonly SideEffect[] {
  const lost = next.ignoredKeys.filter((key) => old.lines.has(key));
  const keys = listed(lost);
  return lost.length === 0
    ? []
    : [{ text: `${next.version} ignores ${keys}.`, question: `what depends on ${keys}` }];
}

/** The clients of the runs have one host each, and only set a small znode. So no run meets these refusals. */
function newRefusals({ before: { config: old }, after: { config: next } }: Change): readonly SideEffect[] {
  const refused = [
    (next.maxClientCnxns || Infinity) < (old.maxClientCnxns || Infinity) &&
      `connections of one host beyond maxClientCnxns=${next.maxClientCnxns}`,
    next.juteMaxBuffer < old.juteMaxBuffer &&
      `requests and stored data beyond jute.maxbuffer=${next.juteMaxBuffer}`,
    next.localSessionsEnabled &&
      !next.localSessionsUpgradingEnabled &&
      !(old.localSessionsEnabled && !old.localSessionsUpgradingEnabled) &&
      'ephemeral znodes of new sessions',
    old.skipACL && !next.skipACL && 'requests that an ACL forbids',
    !old.enforceQuota && next.enforceQuota && 'writes beyond a hard quota',
    old.extendedTypesEnabled && !next.extendedTypesEnabled && 'TTL znodes',
    old.reconfigEnabled && !next.reconfigEnabled && '`reconfig`',
    old.superDigest !== '' && old.superDigest !== next.superDigest && 'the rights of the old super user',
  ];
  return refused
    .filter((what) => what !== false)
    .map((what) => ({
      text: `The servers then refuse ${what}.`,
      question: `whether your clients need ${what}`,
    }));
}

/** The servers and clients of the runs never pause, and their disks and network are fast. */
const TIMEOUTS: readonly (readonly [what: string, msOf: (config: EnsembleConfig) => number])[] = [
  ['a server may be silent (syncLimit)', ({ syncLimit, tickTime }) => syncLimit * tickTime],
  ['a server may take to synchronize (initLimit)', ({ initLimit, tickTime }) => initLimit * tickTime],
  ['a client may be silent (maxSessionTimeout)', ({ maxSessionTimeout }) => maxSessionTimeout],
  [
    'a client with a short session may be silent (minSessionTimeout)',
    ({ minSessionTimeout }) => minSessionTimeout,
  ],
  ['a connection for an election may take (cnxTimeout)', ({ cnxTimeout }) => cnxTimeout],
];

const shorterTimeouts = ({ before, after }: Change): readonly SideEffect[] =>
  TIMEOUTS.flatMap(([what, msOf]) => {
    const [old, next] = [msOf(before.config), msOf(after.config)];
    if (next >= old) return [];
    return {
      text: `The time that ${what} falls from ${duration(old)} to ${duration(next)}.`,
      question: 'whether the shorter timeouts are enough for your longest pauses and your slowest network',
    };
  });

/** The harm of these shows only under load, or after a long time, if they go too far in this direction. */
const OF_LOAD: readonly (readonly [name: NumberOfLoad, direction: 'lower' | 'higher'])[] = [
  ['snapCount', 'lower'],
  ['snapSizeLimit', 'lower'],
  ['txnLogSizeLimit', 'lower'],
  ['globalOutstandingLimit', 'lower'],
  ['maxBatchSize', 'lower'],
  ['globalOutstandingLimit', 'higher'],
  ['preAllocSize', 'higher'],
  ['commitLogCount', 'higher'],
  ['flushDelay', 'higher'],
  ['snapRetainCount', 'higher'],
];

type NumberOfLoad = {
  [Name in SettingName]: EnsembleConfig[Name] extends number ? Name : never;
}[SettingName];

/** Operators tune by smaller factors. A larger one may be a slip of a unit. */
const LARGE_STEP = 10;

const largeSteps = ({ before, after }: Change): readonly SideEffect[] =>
  OF_LOAD.flatMap(([name, direction]) => {
    // Without a limit, a txn log still has the size of one block.
    const old =
      name === 'txnLogSizeLimit' ? before.config[name] || before.config.preAllocSize : before.config[name];
    const next = after.config[name];
    const isLarge = direction === 'lower' ? next > 0 && next * LARGE_STEP < old : next > old * LARGE_STEP;
    if (!isLarge) return [];
    const key = zooCfgKey(definitionOf(name).inZooKeeper) ?? name;
    return {
      text: `${key} is more than ${LARGE_STEP} times ${direction} than before, and the runs have little load.`,
      question: `the new ${key} under your load`,
    };
  });

/** The known defects whose conditions only the new file shows. One with a cause does harm without any fault. */
export function newDefects({ before, after }: Change): readonly Problem[] {
  const old = defectsShownBy(before.files).flatMap(({ issues }) => issues);
  return defectsShownBy(after.files)
    .filter(({ issues }) => issues.some((issue) => !old.includes(issue)))
    .map(({ warning }) => ({ ...warning, message: warning.message.replace(/\n[^]*/, '') }));
}

const NO_SNAPSHOT = 'ZOOKEEPER-3781';
const LOOK_FIRST = `Keep snapshot.trust.empty=true until each server has a file version-2/snapshot.* in its dataDir. A small snapCount brings that about, and so does a start with ${fixedIn(NO_SNAPSHOT).at(-1)} or later.`;

/** With snapshot.trust.empty, such a release does not replay a log that has no snapshot. */
export const dropsTrustedLog = (release: string | undefined): boolean =>
  versionsWith('ZOOKEEPER-3644').includes(versionIn(release) ?? '');

const trustsOldLog = (old: OwnFile, next: OwnFile): boolean =>
  versionsWith('ZOOKEEPER-3056').includes(old.version) && next.config.trustEmptySnapshot;

/** A simulated server replays a trusted log, so its runs would wrongly show that no write is lost. */
export function droppedLogs({ before, after }: Change): readonly Problem[] {
  const [old, next] = [before.files[0], after.files[0]];
  if (!trustsOldLog(old, next) || !dropsTrustedLog(next.version)) return [];
  const message = `with snapshot.trust.empty, a server of ${next.version} that has no snapshot ignores its log, and starts without its data (ZOOKEEPER-3644)`;
  return [toProblem(placeOf(next, 'snapshot.trust.empty'), message, 'an upgrade to a later release')];
}

/** No run shows this, because a simulated server writes a snapshot as soon as it starts without one. */
function trustedLogs(old: OwnFile, next: OwnFile): readonly SideEffect[] {
  if (!trustsOldLog(old, next)) return [];
  const text = `A follower that gets a DIFF writes no snapshot in ${next.version}, so it still needs the setting at its next start (${NO_SNAPSHOT}). ${LOOK_FIRST}`;
  return next.isDistributed && versionsWith(NO_SNAPSHOT).includes(next.version) ? [{ text }] : [];
}

function endOfTrust({ before, after }: Change): readonly SideEffect[] {
  const version = versionIn(before.release);
  const mayLackOne =
    before.files[0].isDistributed && (version === undefined || versionsWith(NO_SNAPSHOT).includes(version));
  if (!mayLackOne || !before.config.trustEmptySnapshot || after.config.trustEmptySnapshot) return [];
  return [
    {
      text: `A follower that has only got DIFFs since an upgrade from 3.4 may still have no snapshot (${NO_SNAPSHOT}), and then exits with "No snapshot found, but there are log entries". ${LOOK_FIRST}`,
      question: 'a server without a snapshot, which does not start without snapshot.trust.empty',
    },
  ];
}

/** QuorumPeer.processReconfig writes the new members to the dynamic file of a server that leaves, too. */
function keptVolumes({ before, after }: Change): readonly SideEffect[] {
  if (onlyIn(after.ensemble, before.ensemble).length === 0) return [];
  const assumed = 'The runs assume that the new servers have empty folders or volumes.';
  const kept =
    'One that `reconfig` has removed earlier, and that has kept its dynamic configuration file, exits with "My id N not in the peer list". Give it a file with the present members and its own line.';
  return [{ text: after.config.reconfigEnabled ? `${assumed} ${kept}` : assumed }];
}

const podOf = ({ deployment }: Version): Pod | undefined => deployment?.servers[0]?.container.pod;

function newProxy({ before, after }: Change): readonly SideEffect[] {
  const hasProxy = (version: Version): boolean =>
    /"sidecar\.istio\.io\/inject":"true"|"istio-proxy"/.test(
      podOf(version)?.workload.get('spec.template').canonical ?? '',
    );
  if (
    hasProxy(before) ||
    !hasProxy(after) ||
    after.config.quorumListenOnAllIPs ||
    !after.files[0].isDistributed
  )
    return [];
  return [
    {
      text: "The sidecar of older releases of Istio delivers connections to 127.0.0.1. Servers that open their quorum and election ports on the pod's address then elect no leader. Set quorumListenOnAllIPs=true.",
      question: "Istio's sidecar",
    },
  ];
}

function leavingHook({ before, after }: Change): readonly SideEffect[] {
  const hasHook = podOf(before)?.container.get('lifecycle.preStop').exists;
  if (!hasHook || !before.config.reconfigEnabled || onlyIn(before.ensemble, after.ensemble).length === 0)
    return [];
  return [
    {
      text: 'A preStop hook can remove its server by `reconfig` only while the ensemble serves. If it fails, the pod still goes, and stays a voter.',
      question: 'the preStop hook of the pods that leave',
    },
  ];
}

/** Another image of the same release differs only in what is around ZooKeeper. */
function probePrograms({ before, after }: Change): readonly SideEffect[] {
  const runsProgram = PROBE_KINDS.some((kind) => podOf(after)?.container.get(`${kind}Probe.exec`).exists);
  if (imageOf(before) === imageOf(after)) return [];
  if (serversOf(after).some(({ container }) => container.definition.get('healthcheck.test').exists))
    return [{ text: 'Zabsim assumes that the new image has the programs that the healthcheck calls.' }];
  if (!runsProgram) return [];
  return [
    {
      text: 'The runs assume that the new image has the programs that the probes call, such as nc. Without them, a probe always fails.',
      question: before.release === after.release ? 'the programs of the new image' : undefined,
    },
  ];
}
