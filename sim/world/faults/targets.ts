import { isSequential, sequenceOf } from '../../../protocol/database/path.ts';
import { NO_SESSION } from '../../../protocol/ids.ts';
import type { Target, Role } from '../../model/catalogues/targets.ts';
import type { Fault } from '../../model/plan/fault-plan.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import type { Server } from '../process/server.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import { type Client, type Processes, sessionSlotsOf } from '../process/processes.ts';

/** A random number in [0, 1). It depends only on the fault, not on what else happens in the run. */
export type Draw = () => number;

/** The things besides the state of the ensemble on which targets depend. */
export interface TargetContext {
  /** How often the same fault has been injected before. */
  readonly repetition: number;
  readonly lastStruck: readonly Party[];
  /** The party whose event has fired the trigger, if it waited for one. */
  readonly emitter?: Party | undefined;
  readonly draw: Draw;
}

/** Finds the processes that these targets mean at this moment. Empty if nobody has the role. */
export function resolveTargets(
  targets: readonly Target[],
  processes: Processes,
  context: TargetContext,
): readonly Party[] {
  const parties = new Set<Party>();
  for (const target of targets)
    for (const party of resolveTarget(target, processes, context)) parties.add(party);
  return [...parties];
}

function resolveTarget(target: Target, processes: Processes, context: TargetContext): readonly Party[] {
  if (target.kind === 'server') return processes.servers.filter(({ sid }) => sid === target.sid).map(partyOf);
  if (target.kind === 'client') return listOf(processes.clientNamed(target.name)).map(partyOf);
  if (target.kind === 'site') return processes.sites.partiesIn(target.name);
  if (target.kind === 'siteOfLeader')
    return leaderOf(processes).flatMap(({ party }) => processes.sites.partiesWith(party));
  if (target.kind === 'lastStruck') return context.lastStruck;
  return WHO_IS[target.kind](processes, context).map(partyOf);
}

/**
 * Finds the processes whose events match the `on` of a trigger. `anyHolder` matches every lock holder, and a minority
 * or majority is chosen at random. With `roleInOn: first`, every such choice takes the first candidates instead.
 */
export function resolveEmitters(
  on: Target,
  processes: Processes,
  context: TargetContext,
  roleInOn: RunPlan['roleInOn'],
): readonly Party[] {
  const undrawn = { ...context, draw: () => 0 };
  if (roleInOn === 'first') return resolveTarget(on, processes, undrawn);
  if (on.kind === 'anyHolder') return holders(processes).map(partyOf);
  const isGroup = on.kind === 'minority' || on.kind === 'minorityWithLeader' || on.kind === 'majority';
  return resolveTarget(on, processes, isGroup ? context : undrawn);
}

type Process = Server | Client;
const partyOf = ({ party }: Process): Party => party;

const WHO_IS: Readonly<
  Record<
    Exclude<Role, 'lastStruck' | 'siteOfLeader'>,
    (processes: Processes, context: TargetContext) => readonly Process[]
  >
> = {
  leader: (processes) => leaderOf(processes),
  anyFollower: (processes, { draw }) => oneOf(processes.learners('PARTICIPANT'), draw),
  followers: (processes) => processes.learners('PARTICIPANT'),
  anyObserver: (processes, { draw }) => oneOf(processes.learners('OBSERVER'), draw),
  observers: (processes) => processes.learners('OBSERVER'),
  anyServer: ({ servers }, { draw }) =>
    oneOf(
      servers.filter(({ isUp }) => isUp),
      draw,
    ),
  nextServer: ({ servers }, { repetition }) => servers.slice(repetition, repetition + 1),
  allServers: ({ servers }) => servers,
  minority: (processes, { draw }) => minority(processes, [], draw),
  minorityWithLeader: (processes, { draw }) => {
    const leader = leaderOf(processes);
    return leader.length === 0 ? [] : minority(processes, leader, draw);
  },
  majority: (processes, { draw }) => majority(processes, draw),
  anyClient: ({ clients }, { draw }) => oneOf(clients, draw),
  clients: ({ clients }) => clients,
  anyHolder: (processes, { draw }) => oneOf(holders(processes), draw),
  thatProcess: ({ servers, clients }, { emitter }) =>
    [...servers, ...clients].filter(({ party }) => emitter !== undefined && party === processOf(emitter)),
  // A fault with sides finds out which servers are left.
  rest: () => [],
};

const listOf = <T>(item: T | undefined): readonly T[] => (item === undefined ? [] : [item]);

const leaderOf = (processes: Processes): readonly Server[] => listOf(processes.leader());

/**
 * The clients that hold a lock or have won an election. In the recipes, that is the owner of the lowest sequential
 * ephemeral below a znode. If there are no sequential ephemerals, every owner of an ephemeral counts as a holder.
 */
function holders(processes: Processes): readonly Client[] {
  const znodes = processes.leader()?.details?.znodes ?? [];
  const ephemerals = znodes.filter(({ ephemeralOwner }) => ephemeralOwner !== NO_SESSION);
  const lastFirst = ephemerals
    .filter(({ path }) => isSequential(path))
    .sort((a, b) => Number(sequenceOf(b.path)) - Number(sequenceOf(a.path)));
  const firstByParent = new Map(
    lastFirst.map((znode) => [znode.path.slice(0, znode.path.lastIndexOf('/')), znode]),
  );
  const held = firstByParent.size > 0 ? [...firstByParent.values()] : ephemerals;
  const owners = new Set(held.map(({ ephemeralOwner }) => ephemeralOwner));
  return processes.clients.filter((client) =>
    sessionSlotsOf(client).some(({ session }) => session !== undefined && owners.has(session.sessionId)),
  );
}

/** Adds random participants to `first` for as long as the remaining ones are a quorum. Never adds the leader. */
function minority(processes: Processes, first: readonly Server[], draw: Draw): readonly Server[] {
  const participants = processes.participants;
  const leader = processes.leader();
  const chosen = [...first];
  const candidates = shuffled(
    participants.filter((server) => server !== leader),
    draw,
  );
  for (const candidate of candidates) {
    const remaining = participants.filter((server) => server !== candidate && !chosen.includes(server));
    if (processes.isQuorum(remaining)) chosen.push(candidate);
  }
  return chosen;
}

/** Picks random participants until the remaining ones are no quorum. */
function majority(processes: Processes, draw: Draw): readonly Server[] {
  const { participants } = processes;
  const chosen: Server[] = [];
  for (const candidate of shuffled(participants, draw)) {
    if (!processes.isQuorum(participants.filter((server) => !chosen.includes(server)))) break;
    chosen.push(candidate);
  }
  return chosen;
}

export function shuffled<T>(items: readonly T[], draw: Draw): readonly T[] {
  const keyed = items.map((item, index) => ({ item, index, key: draw() }));
  return keyed.sort((a, b) => a.key - b.key || a.index - b.index).map(({ item }) => item);
}

/** Returns a list with one random item, or an empty list if there are no items. */
function oneOf<T>(items: readonly T[], draw: Draw): readonly T[] {
  const index = Math.floor(draw() * items.length);
  return items.slice(index, index + 1);
}

export const isRolling = (fault: Fault): boolean =>
  'target' in fault && fault.target.some(({ kind }) => kind === 'nextServer');
