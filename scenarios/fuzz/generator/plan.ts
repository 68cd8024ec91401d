import { REPAIRED } from '../../../protocol/release/release.ts';
import type { ServerSpec } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { asTimeline } from '../../../sim/model/plan/chain.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { scenarioNames } from '../../../sim/model/plan/text/names.ts';
import { defaultSettlingMs } from '../../format/phases.ts';
import { randomFor, type RandomSource } from './random-source.ts';
import { aimed } from './aimed.ts';
import { healthySchedule } from './healthy.ts';
import { churn } from './churn.ts';
import { clientOf } from './clients.ts';
import type { RunDraft } from './draft.ts';
import { drill, drillDuration } from './drill.ts';
import { ALL_SERVERS, at, crashOf, named, type TimedFault } from './builders.ts';
import { featureOf } from './features.ts';
import { lossForGood, type FaultContext } from './faults.ts';
import { explorersOf } from './explorers.ts';
import { loadersOf } from './extra-clients.ts';
import { fuzzy } from './fuzzy.ts';
import { lastingOf } from './lasting.ts';
import { constantsOf, forceSyncOf, settingsOf } from './settings.ts';
import { faultsAtReconfigs, withOperator } from './operator.ts';
import { podsOf } from './pods.ts';
import { prioritiesOf } from './priorities.ts';
import { possibleConfigurations, reconfigsOf } from './reconfigs.ts';
import type { RunKind } from './run-kinds.ts';
import { rejoin } from './rejoin.ts';
import { relay } from './relay.ts';
import { reshuffle } from './reshuffle.ts';
import { rolling } from './rolling.ts';
import { stallsOf } from './stalls.ts';
import { stutter } from './stutter.ts';
import { wanderer } from './wanderer.ts';
import { deposed } from './deposed.ts';
import type { RunSetup, Schedule } from './schedule.ts';
import { faultsOf } from './timeline.ts';
import { drawExpendable, topologyOf, type Topology } from './topology.ts';
import { type DrawnEnvironment, environmentOf, halfWrittenFilesOf } from './environment.ts';

/** The name of every plan that is drawn. */
export const DRAWN_NAME = 'fuzz';

/** Turns a draft into a plan. The run stays inside the fault model, whichever parts are removed from the draft. */
export function planOf(drawn: RunDraft, seed: string): RunPlan {
  const draft = fitted(drawn);
  const topology = topologyOf(draft);
  const { servers } = topology;
  const environment = environmentOf(draft, servers);
  const reconfigs = reconfigsOf(draft, servers);
  const configurations = possibleConfigurations(topology, reconfigs);
  const outline = {
    servers,
    settings: { ...settingsOf(draft, environment), ...constantsOf(draft) },
    durationMs: draft.durationMs,
  };
  const { tickTime } = outline.settings;
  const regulars = draft.clients.map((client, index) => clientOf(client, index, outline));
  const feature = featureOf(draft, regulars, outline);
  const explorers = explorersOf(draft, outline);
  const everybody = [
    ...withOperator(feature.clients, { servers, reconfigs, tickTime }, draft),
    ...explorers.clients,
    ...loadersOf(draft, outline),
  ];
  const victims = {
    observers: servers.filter(
      ({ sid, learnerType }) =>
        learnerType === 'OBSERVER' && !configurations.some((one) => isVoterIn(one, sid)),
    ),
    expendable: drawExpendable(randomFor('expendable', draft.seed), servers, configurations),
  };
  const lateStart = lateStartOf(draft, [...victims.observers, ...victims.expendable]);
  const schedule = SCHEDULES[draft.schedule.kind](randomFor('story', draft.schedule.subSeed), {
    ...outline,
    ...victims,
    settings: { ...outline.settings, ...explorers.settings },
    environment,
    clients: everybody,
    reconfigs,
  });
  const { settings, clients, durationMs, healthy } = schedule;
  const context: FaultContext = {
    durationMs,
    settings,
    servers,
    clients,
    ...victims,
    // The name of a stream decides what is drawn, so it must not change.
    favouredServer: drawFavouredServer(randomFor('hero', draft.seed), servers),
  };
  const endMs = durationMs + (draft.lastRestart === undefined ? 0 : UNTIL_RESTART_MS);
  const settlingMs = defaultSettlingMs(settings);
  const lasting = lastingOf(draft, { ...context, durationMs: endMs }, settlingMs);
  const pods = podsOf(draft, context);
  const stalls = stallsOf(draft, context);
  const parts: readonly (readonly TimedFault[])[] = [
    prioritiesOf(draft, servers),
    lateStart.faults,
    schedule.faults,
    faultsOf(draft.actions, context),
    faultsAtReconfigs(draft, context),
    feature.faults ?? [],
    pods.faults,
    stalls.faults,
    quorumLoss(draft, servers, context.expendable),
    lastRestart(draft),
    lasting.faults,
  ];
  const allClients = [...clients, ...stalls.clients, ...lasting.clients];
  const clientNames = allClients.map((client) => client.name);
  const nameOf = scenarioNames(schedule.servers ?? servers, clientNames);
  return {
    name: DRAWN_NAME,
    description: `Drawn by the fuzzer from the seed ${JSON.stringify(seed)}.`,
    ensemble: {
      ...settings,
      ...topology,
      servers: schedule.servers ?? servers,
      ...feature.settings,
      ...forceSyncOf(draft, parts.flat()),
      ...(reconfigs.length > 0 && { reconfigEnabled: true, skipACL: true }),
    },
    ...lateStart.plan,
    ...pods.plan,
    ...statedDataOf(draft, environment),
    network: environment.network,
    disks: { ...environment.disks, ...halfWrittenFilesOf(draft) },
    clocks: environment.clocks,
    processes: environment.processes,
    clients: allClients,
    timeline: parts.flatMap((faults) =>
      asTimeline(
        faults.map((fault) => ({ source: 'fuzz', ...fault })),
        nameOf,
      ),
    ),
    expectations: [],
    durationMs: lasting.durationMs,
    settlingMs,
    release: REPAIRED,
    ownRelease: REPAIRED,
    ...(draft.steps === 'judged' && { steps: draft.steps }),
    ...(draft.ignoredRules && { ignoredRules: draft.ignoredRules }),
    ...(healthy && { healthy }),
    inspections: schedule.inspections ?? 1,
  };
}

const withoutFaults = (_random: RandomSource, setup: RunSetup): Schedule => ({ ...setup, faults: [] });

const SCHEDULES: Readonly<Record<RunKind, (random: RandomSource, setup: RunSetup) => Schedule>> = {
  mixed: withoutFaults,
  calm: healthySchedule,
  relay,
  churn,
  aimed,
  tour: withoutFaults,
  reshuffle,
  rolling,
  deposed,
  stutter,
  wanderer,
  fuzzy,
  rejoin,
  drill,
};

/** The draft without the parts that would spoil its run kind. */
export function fitted(draft: RunDraft): RunDraft {
  const { schedule, actions, clients } = draft;
  // Among many faults, no leader would live through a stall.
  if (schedule.kind === 'mixed')
    return draft.stalls === undefined ? draft : { ...draft, actions: actions.slice(0, 3) };
  const plain = { ...draft, reconfigs: undefined, quorumLoss: undefined };
  if (schedule.kind === 'calm')
    return {
      ...plain,
      actions: [],
      priorities: undefined,
      stalls: undefined,
      lastRestart: undefined,
      clients: clients.slice(0, 2),
      explorers: schedule.subSeed % 2 === 0 ? schedule.subSeed : undefined,
    };
  const bare = { ...plain, actions: [], clients: clients.slice(0, 1), explorers: undefined, load: undefined };
  if (schedule.kind === 'aimed') return bare;
  if (schedule.kind === 'fuzzy' || schedule.kind === 'rejoin')
    return { ...bare, lastRestart: undefined, feature: undefined, stalls: undefined };
  if (schedule.kind === 'drill')
    return {
      ...bare,
      clients: [],
      feature: undefined,
      lastRestart: undefined,
      constants: draft.constants ?? (schedule.subSeed % 2 === 0 ? schedule.subSeed : undefined),
      durationMs: drillDuration(draft.durationMs),
    };
  const few = randomFor('few actions', schedule.subSeed).oneOf([0, 0, 1, 3]);
  // Among many faults, most requests of explorers find no server.
  if (schedule.kind === 'tour')
    return {
      ...plain,
      actions: actions.slice(0, few),
      clients: clients.slice(0, 1),
      explorers: schedule.subSeed,
    };
  return {
    ...plain,
    ...(schedule.kind === 'reshuffle' && { reconfigs: schedule.subSeed }),
    groups: undefined,
    actions: actions.slice(0, few),
    clients: clients.slice(0, 1),
  };
}

const isVoterIn = ({ servers }: Topology, wanted: Sid): boolean =>
  servers.some(({ sid, learnerType }) => sid === wanted && learnerType === 'PARTICIPANT');

/** In most runs, faults prefer one server. In the others they aim at roles only. */
function drawFavouredServer(random: RandomSource, servers: readonly ServerSpec[]): Target | undefined {
  const { sid } = random.oneOf(servers);
  return random.chance(0.75) ? { kind: 'server', sid } : undefined;
}

/**
 * Faults that destroy participants permanently, one more than a quorum can do without. Such a run cannot settle, so the
 * liveness checker has to verify that no quorum can start, and exempt the run.
 */
function quorumLoss(
  { quorumLoss, durationMs }: RunDraft,
  servers: readonly ServerSpec[],
  expendable: readonly ServerSpec[],
): readonly TimedFault[] {
  if (quorumLoss === undefined) return [];
  const random = randomFor('quorum loss', quorumLoss);
  const needed = servers.filter((one) => one.learnerType === 'PARTICIPANT' && !expendable.includes(one));
  return [...expendable, random.oneOf(needed)].map(({ sid }) =>
    at(random.int(0, durationMs - 1), lossForGood(named([sid]))),
  );
}

/** From the end of the drawn faults until the last restart. */
const UNTIL_RESTART_MS = 2000;

/**
 * All faults end, and two seconds later all servers are restarted. Damage on a disk shows only when the disk is read.
 */
function lastRestart({ lastRestart, durationMs }: RunDraft): readonly TimedFault[] {
  if (lastRestart === undefined) return [];
  const random = randomFor('last', lastRestart);
  const power = random.chance(0.5) ? 'lost' : 'kept';
  const lose = power === 'lost' ? random.oneOf(['some', 'all'] as const) : 'none';
  const crash = crashOf(ALL_SERVERS, { lose, power, restartAfterMs: 100 });
  return [
    at(durationMs - 1, { kind: 'heal' }),
    at(durationMs - 1, { kind: 'restart', target: ALL_SERVERS }),
    at(durationMs + UNTIL_RESTART_MS - 1, crash),
  ];
}

/** Some ensembles with a drawn environment start with data, so that loading, snapshots and SNAP take time. */
function statedDataOf(
  { environment, schedule }: RunDraft,
  { network, disks }: DrawnEnvironment,
): Pick<RunPlan, 'data'> {
  if (environment === undefined || schedule.kind === 'calm') return {};
  // initLimit and syncLimit leave no time for megabytes on a link or disk with limited throughput.
  if (network.bandwidth !== undefined || disks.throughput !== undefined) return {};
  const random = randomFor('data', environment);
  const znodes = random.ms(2000, 60_000);
  return random.chance(0.2) ? { data: { znodes, bytes: 10 * znodes } } : {};
}

/** One of the `spare` servers, which no quorum needs, first starts when the others already have a history. */
function lateStartOf(
  { lateStart, schedule, durationMs }: RunDraft,
  spare: readonly ServerSpec[],
): { readonly plan: Pick<RunPlan, 'startLater'>; readonly faults: readonly TimedFault[] } {
  const random = randomFor('late start', lateStart ?? 0);
  const sid = random.anyOf(spare.filter(({ joins }) => joins !== true))?.sid;
  if (lateStart === undefined || schedule.kind === 'calm' || sid === undefined)
    return { plan: {}, faults: [] };
  const startMs = random.int(Math.ceil(durationMs / 10), durationMs - 1);
  return {
    plan: { startLater: [sid] },
    faults: [at(startMs, { kind: 'restart', target: named([sid]) })],
  };
}
