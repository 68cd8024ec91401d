/** The remedies that follow from the causes in the chain of an outage, with the values that are worth a run. */
import { CAUSES } from '../../../sim/model/catalogues/causes.ts';
import {
  remedyAction,
  type RemedyValues,
  REMEDIES,
  type RemedyId,
} from '../../../sim/model/catalogues/remedies.ts';
import { type ClientPlan, hostOf } from '../../../sim/model/plan/client-plan.ts';
import { withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import type { FaultOf, TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { ChainRemedy, Chain } from '../../../sim/model/trace/chain.ts';
import { type Obstacle, type Outage, timeIn } from '../../../sim/model/trace/result.ts';
import { withoutFaults } from './delays.ts';
import { grantedMs, OTHER_SETTINGS } from './other-settings.ts';
import type { HealthProbes } from '../../../sim/model/catalogues/health-probes.ts';
import { isServerTarget, RESTART_MS, changesRelease, withSupervisor } from './edits.ts';
import { isIn } from '../../../sim/kernel/groups.ts';

/** A remedy, and the plan to which it has been applied. */
export interface Candidate {
  readonly remedy: ChainRemedy;
  readonly plan: RunPlan;
  /** It is tried after all others, because few can afford it, or because a longer fault would defeat it. */
  readonly isLastResort?: boolean | undefined;
  /** The best remedy of this group is told beside the best of all others, because it has another cause. */
  readonly beside?: 'dns' | 'scenario' | undefined;
}

type Values = Omit<RemedyValues, 'id'> & Omit<Candidate, 'remedy'>;

interface ExplainedOutage {
  readonly plan: RunPlan;
  readonly outage: Outage;
  readonly chain: Chain;
}

/** These remedies have no link of their own. Their entries in `CHANGES` decide by the plan and the rules alone. */
const OF_ANY_OUTAGE: readonly RemedyId[] = ['raiseSyncLimit', 'lessData', 'fasterDisks'];

export function remediesOfOutage(plan: RunPlan, outage: Outage, chain: Chain): readonly Candidate[] {
  const ids = chain.links.flatMap(({ cause }) => (cause === undefined ? [] : CAUSES[cause].helps));
  return [...new Set([...ids, ...OF_ANY_OUTAGE])].flatMap((id) => {
    const { price, inScenario } = REMEDIES[id];
    const note = price ?? inScenario;
    return (CHANGES[id]?.({ plan, outage, chain }) ?? []).map(({ from, to, ...candidate }) => ({
      ...candidate,
      remedy: { text: `${remedyAction({ id, from, to })}.`, ...(note !== undefined && { note }) },
    }));
  });
}

/** A remedy against a phase of an outage is tried only if the phase takes both this share and this time. */
const LONG_PHASE = { share: 0.25, ms: 1000 };
/** The states in which running servers work to get a leader, instead of waiting for a fault or a timeout. */
export const WORK = [
  'election',
  'loading',
  'synchronization',
  'oldAddress',
  'serverLooking',
  'disk',
] as const;
/** With a syncLimit of one tick, a single late ping would end a role. */
const LOWEST_SYNC_LIMIT = 2;
/** A limit is multiplied by each of these factors in turn, until one helps. */
const FACTORS = [2, 8];
/** An SSD is about this many times as fast as a hard disk or a small volume. */
const FASTER = 10;
const SHORT_CACHE_MS = 1000;
const MB = 1_000_000;

/** For each remedy, the values to try. The rules of a chain bring further remedies, such as more voters. */
const CHANGES: Readonly<Partial<Record<RemedyId, (outage: ExplainedOutage) => readonly Values[]>>> = {
  lowerSyncLimit: ({ plan, outage }) => {
    const to = Math.max(LOWEST_SYNC_LIMIT, Math.floor(plan.ensemble.syncLimit / 2));
    return to < plan.ensemble.syncLimit && waitsFor(outage, 'detection')
      ? [setting(plan, 'syncLimit', to)]
      : [];
  },
  raiseSyncLimit: ({ plan, outage, chain }) =>
    chain.rules.some(({ id }) => id === 'syncLimit') && !waitsFor(outage, 'detection', 'noQuorum')
      ? FACTORS.map((factor) => setting(plan, 'syncLimit', factor * plan.ensemble.syncLimit))
      : [],
  lessData: ({ plan, outage }) =>
    plan.data === undefined || !waitsFor(outage, ...WORK)
      ? []
      : [{ plan: OTHER_SETTINGS.dataSize.changed(plan, (size) => size / 2), isLastResort: true }],
  fasterDisks: ({ plan, outage }) => {
    if (plan.disks.throughput === undefined || !waitsFor(outage, ...WORK)) return [];
    const from = Math.max(1, Math.round(plan.disks.throughput / MB));
    const to = FASTER * from;
    return [{ from, to, plan: { ...plan, disks: { ...plan.disks, throughput: to * MB } } }];
  },
  freeSpace: ({ plan }) => [{ plan: withoutFaults(plan, ['fullDisk']) }],
  trustEmptySnapshot: ({ plan }) =>
    changesRelease(plan)
      ? [{ plan: { ...plan, ensemble: { ...plan.ensemble, trustEmptySnapshot: true } } }]
      : [],
  restartSooner: ({ plan, outage }) =>
    !changesRelease(plan) && waitsFor(outage, 'noQuorum', 'serversDown')
      ? [{ plan: withSupervisor(plan) }]
      : [],
  shorterSession: ({ plan, outage }) => {
    const client = outage.ensemble ? undefined : plan.clients.find(({ name }) => name === outage.clients[0]);
    if (client === undefined || !waitsFor(outage, 'detection')) return [];
    const from = grantedMs(client.sessionTimeoutMs, plan.ensemble);
    const to = grantedMs(Math.round(from / 2), plan.ensemble);
    return to < from ? [{ from, to, plan: withClient(plan, outage, { sessionTimeoutMs: to }) }] : [];
  },
  raiseClientMaxBuffer: ({ plan, outage }) =>
    roomFor(outage).map((to) => ({
      from: outage.limit?.limit,
      to,
      plan: withClient(plan, outage, { juteMaxBuffer: to }),
    })),
  raiseServerMaxBuffer: ({ plan, outage }) => roomFor(outage).map((to) => setting(plan, 'juteMaxBuffer', to)),
  raiseMaxClientCnxns: ({ plan, outage }) => {
    const needed = plan.clients.filter((client) => hostOf(client) === outage.limit?.detail).length;
    return [setting(plan, 'maxClientCnxns', Math.max(needed, 2 * plan.ensemble.maxClientCnxns))];
  },
  restartClient: ({ plan, outage: { clients, fromMs } }) => [
    { plan: withTimeline(plan, [...plan.timeline, restartOf(clients, fromMs + RESTART_MS)]) },
  ],
  newSession: ({ plan, outage }) => [{ plan: withClient(plan, outage, { afterExpiry: undefined }) }],
  parallelStart: ({ plan }) => [{ plan: { ...plan, supervisor: { ...plan.supervisor, start: 'parallel' } } }],
  publishNames: ({ plan }) => [{ plan: { ...plan, dns: plan.dns && { ...plan.dns, onlyReady: false } } }],
  probePortOnly: ({ plan }) => {
    const changed = withRollouts(plan, ({ probes }) => ({ probes: probes && askingThePort(probes) }));
    return [{ plan: { ...changed, supervisor: plan.supervisor && askingThePort(plan.supervisor) } }];
  },
  waitForServing: ({ plan }) => {
    const isHasty = ({ atOnce, waitFor, probes = plan.supervisor }: Rollout): boolean =>
      atOnce > 1 || (waitFor === 'ready' ? probes?.readiness?.ask : waitFor) !== 'serving';
    if (!plan.timeline.some(({ fault }) => fault.kind === 'rollout' && isHasty(fault))) return [];
    return [{ plan: withRollouts(plan, () => ({ atOnce: 1, waitFor: 'serving' })) }];
  },
  lowerDnsCache: ({ plan }) => withCaches(plan, { cacheMs: SHORT_CACHE_MS }),
  lowerNegativeDnsCache: ({ plan }) => withCaches(plan, { negativeCacheMs: SHORT_CACHE_MS }),
  lowerDnsCaches: ({ plan }) =>
    withCaches(plan, { cacheMs: SHORT_CACHE_MS, negativeCacheMs: SHORT_CACHE_MS }),
  deletePod: ({ plan }) =>
    plan.dns === undefined
      ? []
      : [{ plan: withTimeline(plan, plan.timeline.map(asDeletedPod)), beside: 'scenario' }],
};

export const waitsFor = (outage: Outage, ...obstacles: readonly Obstacle[]): boolean =>
  timeIn(outage, ...obstacles) >= Math.max(LONG_PHASE.ms, LONG_PHASE.share * outage.ms);

type NumericSetting = 'syncLimit' | 'juteMaxBuffer' | 'maxClientCnxns';

const setting = (plan: RunPlan, name: NumericSetting, to: number): Values => ({
  from: plan.ensemble[name],
  to,
  plan: OTHER_SETTINGS[name].changed(plan, () => to),
});

/** The next power of two that leaves room for the packet to double. Empty if the packet's size is unknown. */
const roomFor = ({ limit }: Outage): readonly number[] =>
  limit?.bytes === undefined ? [] : [2 ** (32 - Math.clz32(2 * limit.bytes - 1))];

const withClient = (plan: RunPlan, { clients }: Outage, change: Partial<ClientPlan>): RunPlan => ({
  ...plan,
  clients: plan.clients.map((client) => (isIn(clients, client.name) ? { ...client, ...change } : client)),
});

/** Both caches are lowered only if neither helps alone. */
const withCaches = (
  plan: RunPlan,
  caches: { cacheMs?: number; negativeCacheMs?: number },
): readonly Values[] =>
  plan.dns === undefined
    ? []
    : [
        {
          plan: { ...plan, dns: { ...plan.dns, ...caches } },
          beside: 'dns',
          isLastResort: Object.keys(caches).length > 1,
        },
      ];

function asDeletedPod(entry: TimelineEntry): TimelineEntry {
  const { fault } = entry;
  if (fault.kind !== 'crash' || fault.power === 'kept' || fault.forGood) return entry;
  const { target, restartAfterMs } = fault;
  return target.every(isServerTarget)
    ? { ...entry, fault: { kind: 'deletePod', target, restartAfterMs } }
    : entry;
}

const restartOf = (clients: readonly string[], atMs: number): TimelineEntry => ({
  trigger: { kind: 'at', atMs },
  fault: {
    kind: 'crash',
    target: clients.map((name) => ({ kind: 'client', name })),
    power: 'kept',
    lose: 'none',
    afterEffects: undefined,
    afterWrites: undefined,
    restartAfterMs: 0,
    forGood: false,
  },
  ending: undefined,
  text: '',
  source: 'remedy',
});

type Rollout = FaultOf<'rollout'>;

const askingThePort = <Probes extends HealthProbes>(probes: Probes): Probes => ({
  ...probes,
  startup: probes.startup && { ...probes.startup, ask: 'tcp', word: undefined },
  liveness: probes.liveness && { ...probes.liveness, ask: 'tcp', word: undefined },
});

const withRollouts = (plan: RunPlan, change: (rollout: Rollout) => Partial<Rollout>): RunPlan =>
  withTimeline(
    plan,
    plan.timeline.map((entry) =>
      entry.fault.kind === 'rollout'
        ? { ...entry, fault: { ...entry.fault, ...change(entry.fault) } }
        : entry,
    ),
  );
