import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Activity, ClientPlan, OperationPlan } from '../../../sim/plan/client-plan.ts';
import { type Dice, diceOf } from '../dice.ts';
import { create } from './clients.ts';
import type { RunDraft } from './draft.ts';
import { repeated } from './guests.ts';

/** Features of ZooKeeper that only few ensembles turn on. */
const FEATURES = ['localSessions', 'quotas', 'readOnlyMode'] as const;
type Feature = (typeof FEATURES)[number];

export function featureOf({ feature }: RunDraft): Feature | undefined {
  return feature === undefined ? undefined : diceOf('features', feature).oneOf(FEATURES);
}

export function settingsFor(feature: Feature | undefined, { seed }: RunDraft): Partial<EnsembleConfig> {
  const dice = diceOf('settings', seed);
  if (feature === 'quotas') return { enforceQuota: true };
  if (feature === undefined) return {};
  return {
    localSessionsEnabled: true,
    localSessionsUpgradingEnabled: dice.chance(0.8),
    readOnlyModeEnabled: feature === 'readOnlyMode',
  };
}

/** The clients make use of the feature. */
export function withFeature(
  clients: readonly ClientPlan[],
  feature: Feature | undefined,
  draft: RunDraft,
): readonly ClientPlan[] {
  if (feature === 'quotas') return withQuota(clients, draft);
  if (feature !== 'readOnlyMode') return clients;
  const dice = diceOf('read-only clients', draft.seed);
  const timing = { startMs: 2000, everyMs: 1500, untilMs: draft.durationMs };
  const asks = [{ op: 'sync', path: '/' } as const, create('/read-only')].map((operation) =>
    repeated(operation, timing),
  );
  return clients.map((client) =>
    dice.chance(0.7)
      ? { ...client, canBeReadOnly: true, activities: [...client.activities, ...asks] }
      : client,
  );
}

/** The first client sets a quota for one of the znodes that all clients use, and looks at the usage. */
function withQuota(
  [first, ...others]: readonly ClientPlan[],
  { seed, durationMs }: RunDraft,
): readonly ClientPlan[] {
  if (first === undefined) return [];
  const activities = quotaOperations(diceOf('quota', seed)).map((operation, index): Activity => ({
    startMs: Math.min(first.startMs + 500 + 100 * index, durationMs - 1),
    repeat: { kind: 'every', interval: { kind: 'constant', ms: 700 }, untilMs: durationMs, times: 8 },
    operation,
  }));
  return [{ ...first, activities: [...first.activities, ...activities] }, ...others];
}

function quotaOperations(dice: Dice): readonly OperationPlan[] {
  const path = dice.oneOf(['/a', '/b', '/c']);
  const quota = `/zookeeper/quota${path}`;
  const withText = (path: string, text = ''): OperationPlan => ({
    ...create(path),
    data: { kind: 'text', text },
  });
  const limits = `count=-1,bytes=-1=;byteHardLimit=${dice.ms(20, 400)};countHardLimit=${dice.int(1, 12)}`;
  return [
    withText(quota),
    withText(`${quota}/zookeeper_limits`, limits),
    withText(`${quota}/zookeeper_stats`),
    { op: 'getData', path: `${quota}/zookeeper_stats`, watch: false },
    create(`${path}/q-`, { sequential: true }),
    { op: 'setData', path, data: { kind: 'size', bytes: dice.int(1, 60) }, version: -1 },
  ];
}
