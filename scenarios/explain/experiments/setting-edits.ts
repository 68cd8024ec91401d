/** Edits of settings that a scenario may not mention. Each row says which clues make its edits worth a rerun. */
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { behaviourOf } from '../../../protocol/release/behaviours.ts';
import { withoutDefects } from '../../../protocol/release/release.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import { hostOf } from '../../../sim/model/plan/client-plan.ts';
import { type Candidate, type Clues, setting, WORK, type WrittenClient } from './clues.ts';
import { firstLeaders, nearServers, quorumEdits } from './layouts.ts';
import { grantedMs } from './other-settings.ts';
import { flowText } from './trials.ts';

type Edits = readonly Candidate[];
type Row = (clues: Clues) => Edits | false;

/** With a syncLimit of one tick, a single late ping would end a role. */
const LOWEST_SYNC_LIMIT = 2;
/** A limit is multiplied by each of these factors in turn, until one helps. */
const FACTORS = [2, 8];
/** A read-only server can open only local sessions. */
const LOCAL_SESSIONS = {
  'ensemble.localSessionsEnabled': true,
  'ensemble.localSessionsUpgradingEnabled': true,
};

/** The settings without which ZooKeeper answers a request with this error. */
const SWITCHES = {
  UNIMPLEMENTED: 'extendedTypesEnabled',
  RECONFIGDISABLED: 'reconfigEnabled',
  EPHEMERALONLOCALSESSION: 'localSessionsUpgradingEnabled',
};

const ofEnsemble = (name: string, ...values: readonly (string | number | boolean)[]): Edits =>
  values.map((value) => setting({ [`ensemble.${name}`]: value }));

/** Sets or deletes a key of each involved client for which `fits` holds. */
const ofClients = (
  clues: Clues,
  name: string,
  value: string | null,
  fits: (client: WrittenClient) => boolean,
): Edits => clues.involved.filter(fits).map(({ key }) => setting({ [`${key}.${name}`]: value }));

const expects = ({ failure }: Clues, ...kinds: readonly string[]): boolean =>
  kinds.includes(failure.wanted?.kind ?? '');

const hasExpired = ({ result }: Clues, { plan }: WrittenClient): boolean =>
  result.expiredSessions.some(({ client }) => client === plan.name);

/** Lets a reader use read-only servers. */
function readOnlyEdits(clues: Clues): Edits | false {
  const { wanted } = clues.failure;
  const wantsReads =
    wanted?.kind === 'outage' ? wanted.requests === 'reads' : expects(clues, 'read', 'answers', 'session');
  const { readOnlyModeEnabled, localSessionsEnabled } = clues.plan.ensemble;
  if (!wantsReads || !(clues.stoodIn('noQuorum', 'serverLooking') || readOnlyModeEnabled)) return false;
  return clues.involved.slice(0, 1).map(({ key, plan }) =>
    setting({
      ...(!readOnlyModeEnabled && { 'ensemble.readOnlyModeEnabled': true }),
      ...(!localSessionsEnabled && LOCAL_SESSIONS),
      ...(plan.canBeReadOnly !== true && { [`${key}.canBeReadOnly`]: true }),
    }),
  );
}

const LIMITS: readonly Row[] = [
  (clues) => clues.plan.ensemble.readOnlyModeEnabled && readOnlyEdits(clues),
  ({ failure: { outage }, involved, plan }) => {
    const { bytes, id, detail } = outage?.limit ?? {};
    if (id === 'maxClientCnxns') {
      const needed = plan.clients.filter((client) => hostOf(client) === detail).length;
      return ofEnsemble('maxClientCnxns', Math.max(needed, 2 * plan.ensemble.maxClientCnxns));
    }
    if (bytes === undefined) return false;
    // This is the next power of two that leaves the packet room to double.
    const size = `${2 ** (32 - Math.clz32(2 * bytes - 1)) / 1024}KiB`;
    const keys = [...involved.slice(0, 1).map(({ key }) => key), 'ensemble'];
    return keys.map((key) => ({ ...setting({ [`${key}.juteMaxBuffer`]: size }), topic: 'juteMaxBuffer' }));
  },
  (clues) =>
    expects(clues, 'answers', 'znode', 'read', 'watch', 'event') &&
    Object.entries(SWITCHES).flatMap(([error, name]) =>
      error in clues.result.errors ? ofEnsemble(name, true) : [],
    ),
  ({ failure: { wanted } }) =>
    wanted?.kind === 'answers' && wanted.result === 'QUOTAEXCEEDED' && ofEnsemble('enforceQuota', true),
  (clues) =>
    clues.hasCause('cannotStart') &&
    clues
      .entries('timeline')
      .filter(({ value }) => 'release' in value)
      .map(({ key, value }) =>
        setting({
          [`${key}.settings`]: flowText({ ...(value.settings as object), trustEmptySnapshot: true }),
        }),
      ),
];

const SERVERS: readonly Row[] = [
  (clues) => (clues.waited('noQuorum') || clues.stoodIn('noQuorum')) && quorumEdits(clues),
  (clues) => {
    const { syncLimit } = clues.plan.ensemble;
    const lower = Math.max(LOWEST_SYNC_LIMIT, Math.floor(syncLimit / 2));
    const isDetecting =
      clues.waited('syncLimit') || (clues.stoodIn('detection') && !clues.waited('initLimit'));
    return isDetecting && lower < syncLimit && ofEnsemble('syncLimit', lower);
  },
  (clues) => {
    const { initLimit, syncLimit } = clues.plan.ensemble;
    if (!clues.waited('initLimit', 'connect', 'leaderRetry') || clues.failure.outage?.ensemble !== true)
      return false;
    return [
      ...ofEnsemble('connectToLearnerMasterLimit', Math.min(syncLimit, Math.ceil(initLimit / 4))),
      ...ofEnsemble('initLimit', Math.ceil(initLimit / 4)),
    ].map(({ vary }) => ({ vary, topic: 'ensemble.initLimit' }));
  },
  (clues) =>
    (clues.stoodIn('synchronization', 'serverLooking') ||
      clues.waited('snapshot') ||
      clues.links.some(({ proof }) => proof.event === 'syncDecision') ||
      expects(clues, 'state', 'live')) &&
    ofEnsemble('initLimit', 8 * clues.plan.ensemble.initLimit),
  // A longer syncLimit avoids an election that a pause or a slow link has caused.
  (clues) =>
    clues.result.leaders.length > 1 &&
    (expects(clues, 'leader') ||
      (clues.failure.outage !== undefined && !clues.stoodIn('detection', 'noQuorum'))) &&
    !clues.hasEndedProcess &&
    ofEnsemble('syncLimit', ...FACTORS.map((factor) => factor * clues.plan.ensemble.syncLimit)),
  ({ parts }) =>
    parts.flatMap(({ setting: timer }) =>
      timer?.name === 'cnxTimeout' || timer?.name === 'maxNotificationInterval'
        ? ofEnsemble(timer.name, timeText(Math.ceil(timer.ms / 4)))
        : [],
    ),
  (clues) =>
    expects(clues, 'latency') && clues.waited('link') && [...firstLeaders(clues), ...nearServers(clues)],
  (clues) => {
    const { cpu } = clues.plan;
    const isBusy = clues.waited('cores') || clues.result.overloads !== undefined;
    return (
      cpu !== undefined && isBusy && [4, 16].map((factor) => setting({ 'cpu.cores': factor * cpu.cores }))
    );
  },
  (clues) =>
    clues.plan.data !== undefined &&
    clues.stoodIn(...WORK) && [setting({ 'data.size': `${Math.ceil(clues.plan.data.bytes / 4e6)}MB` })],
  (clues) =>
    clues.failure.wanted?.kind === 'znode' &&
    clues.steps.some(({ value }) => 'container' in value || 'ttl' in value) && [
      ...ofEnsemble('containerCheckInterval', '1s'),
      ...ofEnsemble('containerMaxNeverUsedInterval', '0s'),
    ],
  (clues) => {
    const isBlocked = clues.links.some(({ proof }) => proof.event === 'socketFull');
    return (
      isBlocked &&
      clues.at('ensemble.otherLines') === undefined &&
      ofEnsemble('otherLines', 'learner.asyncSending=true')
    );
  },
];

const PLATFORM: readonly Row[] = [
  (clues) => {
    const isDown = clues.waited('noQuorum', 'noServer') || clues.stoodIn('noQuorum', 'serversDown');
    return (
      isDown &&
      clues.hasCause('crash', 'cannotStart', 'probeKill') && [setting({ 'supervisor.restartAfter': '1s' })]
    );
  },
  (clues) => clues.hasCause('orderedStart') && [setting({ 'supervisor.start': 'parallel' })],
  (clues) =>
    clues.result.probeKills !== undefined &&
    ['startup', 'liveness']
      .filter((probe) => clues.at(`supervisor.${probe}`) !== undefined)
      .map((probe) => setting({ [`supervisor.${probe}.ask`]: 'tcp' })),
  (clues) =>
    clues
      .entries('timeline')
      .filter(({ value }) => 'rollout' in value && clues.failure.outage !== undefined)
      .map(({ key, value }) =>
        setting({ [`${key}.waitFor`]: 'serving', ...('atOnce' in value && { [`${key}.atOnce`]: 1 }) }),
      ),
  ({ plan: { dns } }) =>
    dns !== undefined &&
    [
      ...(dns.onlyReady === true ? [{ 'dns.onlyReady': null }] : []),
      { 'dns.cache': '1s' },
      { 'dns.negativeCache': '1s' },
      { 'dns.cache': '1s', 'dns.negativeCache': '1s' },
    ].map((values) => ({ ...setting(values), topic: 'dns' })),
  // People often write a power loss when they mean a deleted pod, whose connections close at once.
  (clues) =>
    clues.plan.dns !== undefined &&
    clues
      .entries('timeline')
      .flatMap(({ key, value: { crash, power, ...rest } }) =>
        power === 'lost' ? setting({ [key]: flowText({ ...rest, deletePod: crash }) }) : [],
      ),
  (clues) =>
    clues.plan.dns !== undefined &&
    clues.hasCause('unresolved') &&
    clues.clients(clues.failure.victims).flatMap(({ key, plan: { library } }) => {
      const { name = 'java', release = clues.plan.release } = library ?? {};
      const fixed = release && withoutDefects(release, [behaviourOf('clientsResolveNamesOnce').issue]);
      const upgrade =
        name === 'java' && fixed ? [{ [`${key}.library`]: flowText({ name, release: fixed }) }] : [];
      return [...upgrade, { [`${key}.service`]: 'balanced' }].map(setting);
    }),
];

/** Sets a client's session timeout, and widens the servers' limits if they wouldn't grant it. */
function session({ key, plan }: WrittenClient, ms: number, ensemble: EnsembleConfig): Candidate {
  const { vary } = setting({
    ...(ms !== plan.sessionTimeoutMs && { [`${key}.session`]: timeText(ms) }),
    ...(ms > ensemble.maxSessionTimeout && { 'ensemble.maxSessionTimeout': timeText(ms) }),
    ...(ms < ensemble.minSessionTimeout && { 'ensemble.minSessionTimeout': timeText(ms) }),
  });
  return { vary, topic: `${key}.session` };
}

const CLIENTS: readonly Row[] = [
  (clues) =>
    !expects(clues, 'latency') &&
    clues.failure.outage?.ensemble !== true &&
    ofClients(clues, 'servers', null, ({ plan }) => plan.servers.length < clues.plan.ensemble.servers.length),
  (clues) =>
    expects(clues, 'read', 'staleness', 'answers') &&
    ofClients(clues, 'reads', 'synced', ({ plan }) => plan.reads === 'local' && hasReads(clues, plan.name)),
  (clues) => !clues.plan.ensemble.readOnlyModeEnabled && readOnlyEdits(clues),
  (clues) => ofClients(clues, 'disableAutoWatchReset', null, ({ plan }) => plan.autoWatchReset === false),
  (clues) =>
    ofClients(clues, 'afterExpiry', null, (one) => one.plan.afterExpiry === 'stop' && hasExpired(clues, one)),
  (clues) =>
    clues.involved.flatMap((client) => {
      const { ensemble } = clues.plan;
      const askedMs = client.plan.sessionTimeoutMs;
      const ms = grantedMs(askedMs, ensemble);
      const { wanted } = clues.failure;
      const wantsExpiry =
        wanted?.kind === 'znode' ? !wanted.exists : wanted?.kind === 'session' && wanted.min > 0;
      const isLost = !wantsExpiry && hasExpired(clues, client);
      const isSlow =
        wantsExpiry || (clues.failure.outage?.ensemble === false && clues.waited('sessionTimeout'));
      const shorter = isSlow ? [grantedMs(Math.round(ms / 2), ensemble)] : [];
      const times = isLost ? FACTORS.map((factor) => factor * ms) : shorter;
      const all = [...(isLost || isSlow ? [askedMs] : []), ...times].filter((one) => one !== ms);
      return all.map((one) => session(client, one, ensemble));
    }),
];

const hasReads = (clues: Clues, name: string): boolean =>
  clues
    .clients([name])
    .some(({ key }) =>
      clues
        .entries(`${key}.does`)
        .some(({ value }) => ['get', 'exists', 'children'].some((op) => op in value)),
    );

const STEPS: readonly Row[] = [
  (clues) =>
    expects(clues, 'watch') &&
    clues.steps.flatMap(({ key, value: { watch, get, exists, children, ...rest } }) => {
      const path = get ?? exists ?? children;
      return watch === true
        ? setting({ [key]: flowText({ ...(rest.at !== undefined && { at: rest.at }), addWatch: path }) })
        : [];
    }),
  (clues) =>
    expects(clues, 'watch', 'znode', 'read') &&
    (clues.result.sessionsExpired > 0 || clues.hasCause('crash', 'powerLoss')) &&
    clues.steps
      .filter(
        ({ value }) =>
          (value.ephemeral ?? value.watch ?? value.addWatch) !== undefined && !('everySession' in value),
      )
      .map(({ key }) => setting({ [`${key}.everySession`]: true })),
  (clues) => {
    const { wanted } = clues.failure;
    const creates = clues.steps.filter(({ value }) => 'create' in value);
    if ('NOCHILDRENFOREPHEMERALS' in clues.result.errors)
      return creates
        .filter(({ value }) => value.ephemeral === true)
        .map(({ key }) => setting({ [`${key}.ephemeral`]: null }));
    return (
      wanted?.kind === 'znode' &&
      !wanted.exists &&
      creates
        .filter(({ value }) => value.create === wanted.path && value.ephemeral !== true)
        .map(({ key }) => setting({ [`${key}.ephemeral`]: true }))
    );
  },
];

/** The edits that the clues point to. Those at the root of a failure come before those that only outlast its fault. */
export const settingEdits = (clues: Clues): Edits =>
  [...LIMITS, ...PLATFORM, ...SERVERS, ...CLIENTS, ...STEPS]
    .flatMap((row) => row(clues) || [])
    .filter(({ vary }) => vary.length > 0);
