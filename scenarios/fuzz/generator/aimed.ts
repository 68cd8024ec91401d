import type { ClientPlan, OperationPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Fault, Trigger } from '../../../sim/model/plan/fault-plan.ts';
import {
  ALL_SERVERS,
  at,
  atEvent,
  type EventTrigger,
  lasting,
  type TimedFault,
  when,
  pausedUntil,
} from './builders.ts';
import { create, once } from './clients.ts';
import { extraClient } from './extra-clients.ts';
import { type FaultContext, SINGLE_FAULTS } from './faults.ts';
import { drawDelay } from './moments.ts';
import { drawOperation } from './operations.ts';
import { type Stimulus, type Phase, PHASES } from './phases.ts';
import { DATA_FAULTS } from './fault-weights.ts';
import type { RandomSource } from './random-source.ts';
import { REQUEST_KINDS } from './request-kinds.ts';
import type { RunSetup, Schedule } from './schedule.ts';
import type { EnsembleSettings } from './settings.ts';
import { drawSubtree, plantingOf, type Subtree } from './subtree.ts';
import { faultsOfAction } from './timeline.ts';
import { Values } from './values.ts';

/** The clients of a cycle connect this long before the cycle begins. */
const CONNECT_MS = 400;
const FIRST_CYCLE_MS = 1200;
/** After a fault, the servers need about this long to serve again. */
const RECOVERY_MS = 1100;
const QUIET_CYCLE_MS = 500;

/** Other kinds of run seldom have a request in a rare phase, so these weigh more. */
const WEIGHTED_PHASES = [...PHASES.values()].map((phase) => [phase.isRare ? 3 : 1, phase] as const);
/** Faults that destroy data need an observer as their target. Most ensembles have none, so these weigh more. */
const FAULTS = SINGLE_FAULTS.map((kind) => [kind in DATA_FAULTS ? 3 : 1, kind] as const);
const THAT_PROCESS: Target = { kind: 'thatProcess' };

/**
 * Each cycle brings a server into one of the `PHASES`. When the phase begins, clients send random operations, and
 * usually a random fault hits that server. Any operation or fault can be drawn, so each is tested in each phase.
 */
export function aimed(random: RandomSource, setup: RunSetup): Schedule {
  const subtree = drawSubtree(random, true);
  const phases = Array.from({ length: 3 }, () => random.weighted(WEIGHTED_PHASES));
  const settings = phases.reduce(withSettingsOf, { ...setup.settings, ...subtree.settings });
  const outline = { ...setup, settings };
  const planter = extraClient('xavier', outline, plantingOf(random, subtree));
  const cycles: Cycle[] = [];
  for (let atMs = FIRST_CYCLE_MS; atMs < setup.durationMs - QUIET_CYCLE_MS && cycles.length < MAX_CYCLES;) {
    const cycle = drawCycle(random, outline, {
      phase: random.oneOf(phases),
      subtree,
      atMs,
      number: cycles.length + 1,
    });
    cycles.push(cycle);
    atMs += cycle.ms;
  }
  return {
    ...outline,
    clients: [...setup.clients, planter, ...cycles.flatMap(({ clients }) => clients)],
    faults: cycles.flatMap(({ faults }) => faults),
  };
}

/** More cycles would make these runs larger than those of other kinds. */
const MAX_CYCLES = 6;

const withSettingsOf = (settings: EnsembleSettings, { settings: needed }: Phase): EnsembleSettings => ({
  ...settings,
  ...needed,
  ...(needed?.constants && { constants: { ...settings.constants, ...needed.constants } }),
});

interface Aim {
  readonly phase: Phase;
  readonly subtree: Subtree;
  readonly atMs: number;
  readonly number: number;
}

interface Cycle {
  readonly clients: readonly ClientPlan[];
  readonly faults: readonly TimedFault[];
  readonly ms: number;
}

function drawCycle(random: RandomSource, setup: RunSetup, aim: Aim): Cycle {
  const { phase, subtree, atMs } = aim;
  const path = random.oneOf([subtree.favourite, `${subtree.favourite}/x`]);
  const values = new Values(random, { ...subtree, paths: [path, path, path, subtree.favourite] });
  const beginning = atEvent({ ...phase.begins, afterMs: atMs });
  const guest = `guest${aim.number}`;
  const strike = Array.from({ length: random.oneOf([0, 1, 1, 2]) }, () =>
    drawStrike(random, setup, beginning, guest),
  ).flat();
  // Faults that destroy data may hit only certain servers, so the server that they name must enter the phase.
  const named = strike
    .flatMap(({ fault }) => ('target' in fault ? fault.target : []))
    .find(({ kind }) => kind === 'server');
  const server = named ?? { kind: 'anyFollower' };
  const cause = phase.cause({ values, server, guest, path });
  const visit = drawVisit(values, setup, aim, cause, beginning);
  const causes = (cause.faults ?? []).map(([afterMs, fault, ms]) =>
    ms === undefined ? at(atMs + afterMs, fault) : lasting(ms, at(atMs + afterMs, fault)),
  );
  const downMs = Math.max(
    0,
    ...causes.map(({ fault }) => (fault.kind === 'crash' ? (fault.restartAfterMs ?? 0) : 0)),
  );
  return {
    clients: visit.clients,
    faults: [
      at(atMs - CONNECT_MS, { kind: 'restart', target: ALL_SERVERS }),
      ...visit.faults,
      ...causes,
      ...(random.chance(0.5) ? [drawStretch(random, beginning)] : []),
      ...strike.map((one) => ({ ...one, trigger: { ...beginning, on: named, delayMs: drawDelay(random) } })),
    ],
    ms: causes.length + strike.length > 0 ? RECOVERY_MS + downMs : QUIET_CYCLE_MS,
  };
}

/** A fault of any kind, aimed at the server that begins the phase or at the `guest` client. */
function drawStrike(
  random: RandomSource,
  setup: RunSetup,
  beginning: Trigger,
  guest: string,
): readonly TimedFault[] {
  const context: FaultContext = {
    ...setup,
    clients: [extraClient(guest, setup, [])],
    favouredServer: undefined,
    onlyTarget: THAT_PROCESS,
  };
  for (;;) {
    const length = { kind: 'scale', share: random.int(0, 70) } as const;
    const action = { kind: random.weighted(FAULTS), length, subSeed: random.int(0, 2 ** 31 - 1) };
    const faults = faultsOfAction(action, beginning, context);
    // An ensemble without observers has no target for some kinds.
    if (faults.length > 0) return faults;
  }
}

/** A fault that prolongs the phase by delaying disks, packets or threads. Most phases are shorter than a request. */
function drawStretch(random: RandomSource, beginning: Trigger): TimedFault {
  const obstacle = random.oneOf<Fault>([
    { kind: 'stallDisk', target: [THAT_PROCESS] },
    { kind: 'stallDisk', target: ALL_SERVERS },
    { kind: 'hold', between: [[THAT_PROCESS], ALL_SERVERS], oneWay: true },
    { kind: 'slowCpu', target: [THAT_PROCESS], stage: { kind: 'uniform', minMs: 0, maxMs: 20 } },
  ]);
  return lasting(random.ms(20, 400), when(beginning, obstacle));
}

/**
 * The clients of a cycle. The host sends the operations that cause the phase, and the guest sends those that should
 * arrive during it. The guest is paused until the phase begins, or its requests are under way by then. Each cycle has
 * new clients, because a cycle may end their sessions.
 */
function drawVisit(
  values: Values,
  setup: RunSetup,
  aim: Aim,
  { operations: causes = [] }: Stimulus,
  beginning: EventTrigger,
): Omit<Cycle, 'ms'> {
  const { random } = values;
  const { phase, atMs } = aim;
  const visits = drawVisits(values);
  if (phase.shares === 'session')
    return { clients: [clientOf('guest', setup, aim, [...causes, ...visits])], faults: [] };
  const isOneClient = phase.shares !== undefined && random.chance(0.5);
  const hosts = isOneClient || causes.length === 0 ? [] : [clientOf('host', setup, aim, causes)];
  const guest = drawArrival(
    values,
    clientOf('guest', setup, aim, [...(isOneClient ? causes : []), ...visits]),
    atMs,
  );
  const waits = phase.guest === undefined ? !isOneClient && random.chance(0.7) : phase.guest !== 'no wait';
  return { clients: [...hosts, guest], faults: waits ? [pausedUntil(guest.name, atMs, beginning)] : [] };
}

/** The operations of the guest. A `close` comes last, because a client sends nothing after it. */
const drawVisits = (values: Values): readonly OperationPlan[] =>
  Array.from({ length: values.random.int(2, 6) }, () => values.random.oneOf(REQUEST_KINDS))
    .toSorted((a, b) => Number(a.name === 'close') - Number(b.name === 'close'))
    .map(({ draw }) => draw(values));

function clientOf(
  role: string,
  setup: RunSetup,
  { phase, atMs, number }: Aim,
  operations: readonly OperationPlan[],
): ClientPlan {
  const activities = operations.map((operation) => once(atMs + 1, operation));
  return {
    ...extraClient(`${role}${number}`, setup, activities),
    startMs: atMs - CONNECT_MS,
    afterExpiry: 'stop',
    ...(phase.guest === 'shortest session' && { sessionTimeoutMs: setup.settings.minSessionTimeout }),
    ...(setup.settings.readOnlyModeEnabled && { canBeReadOnly: true }),
  };
}

/** Usually the guest connects before the cycle, and may set a watch or create an ephemeral. Else it starts in it. */
function drawArrival(values: Values, guest: ClientPlan, atMs: number): ClientPlan {
  const { random } = values;
  if (random.chance(0.2)) return { ...guest, startMs: atMs + 1 };
  const watch = drawOperation(random.oneOf(['exists', 'getData', 'getChildren', 'addWatch']), values);
  const before = random.some([create(values.path(), { ephemeral: true }), watch], 0.5);
  return { ...guest, activities: [...before.map((one) => once(guest.startMs, one)), ...guest.activities] };
}
