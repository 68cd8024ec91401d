/** Finds the fault that affected a process or a network link at some moment. A chain names no other fault. */
import { type Cause, CAUSES } from '../../model/catalogues/causes.ts';
import type { FaultDefinition } from '../../model/catalogues/fault-definition.ts';
import { definitionOf } from '../../model/catalogues/fault-kinds.ts';
import type { Injection } from '../../world/faults/fault-runner.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import { separates } from '../../world/faults/health.ts';
import { causeIdOf, detailOf, faultClause, whoAndOthers } from '../../model/plan/text/fault-clause.ts';
import type { ChainLink } from '../../model/trace/chain.ts';
import { isServer, type Party, type PartyNames } from '../../model/trace/party.ts';
import type { RunHistory } from '../history.ts';
import { isIn } from '../../kernel/groups.ts';

export interface PastFault extends Injection {
  readonly at: Micros;
  /** The position of its `fault` event in the trace. */
  readonly index: number;
  readonly cause: Cause;
  readonly definition: FaultDefinition;
}

const FAULTS = new WeakMap<RunHistory, readonly PastFault[]>();

/** The faults that can do harm and have found a target, oldest first. */
export const faultsIn = (history: RunHistory): readonly PastFault[] =>
  FAULTS.getOrInsertComputed(history, () => readFaults(history));

function readFaults(history: RunHistory): readonly PastFault[] {
  const { plan, nameOf, run } = history;
  return history.recorded('fault').flatMap(({ at, index: position }, index) => {
    const injection = run.injections[index];
    const struck = injection?.connected ? { ...injection, sides: injection.connected } : injection;
    const cause = struck && causeOfFault(struck, { at, index, leader: leaderBefore(history, at) }, nameOf);
    if (cause === undefined || injection === undefined) return [];
    const endedAt = endOf(history, injection, at);
    const hasEnded = endedAt > at && endedAt < fromMs(plan.durationMs);
    const definition = definitionOf(injection.entry.fault.kind);
    return {
      ...injection,
      at,
      index: position,
      endedAt,
      definition,
      cause: { ...cause, ...(hasEnded && { forMs: (endedAt - at) / 1000 }) },
    };
  });
}

/** A fault that was idle for one of these reasons didn't do what its sentence says, such as restart a server. */
const DID_NOTHING: ReadonlySet<ReturnType<NonNullable<Injection['whyIdle']>>> = new Set([
  'neverDue',
  'running',
  'noMember',
  'down',
  'noConnection',
  'noLink',
] as const);

/** Describes a fault as a cause. Undefined if it can do no harm, found no target, or did nothing. */
function causeOfFault(
  injection: Injection,
  { at, index, leader }: { at: Micros; index: number; leader: Party | undefined },
  nameOf: PartyNames,
): Cause | undefined {
  const { entry, targets, sides } = injection;
  const { fault } = entry;
  const id = causeIdOf(fault);
  if (id === undefined || targets.length === 0 || DID_NOTHING.has(injection.whyIdle?.())) return undefined;
  // The ports of a Java client play no part in its connections to ZooKeeper.
  if (id === 'closedPort' && !targets.some(isServer)) return undefined;
  const parties = {
    ...whoAndOthers((sides ?? [targets]).map((side) => side.map(nameOf))),
    ...(leader !== undefined && isIn(sides?.flat() ?? targets, leader) && { leader: nameOf(leader) }),
  };
  const detail = detailOf(fault);
  return {
    id,
    atMs: toMs(at),
    ...parties,
    ...(detail && { detail }),
    clause: faultClause(fault, parties),
    fault: index,
  };
}

/** The last established leader, unless its role had ended before this moment. */
function leaderBefore(history: RunHistory, at: Micros): Party | undefined {
  const established = history.last('established', { until: at });
  if (established === undefined || history.plan.ensemble.servers.length === 1) return undefined;
  const since = { of: established.party, from: micros(established.at + 1), until: micros(at - 1) };
  return history.firstOf(['state', 'crashed', 'exited'], since) ? undefined : established.party;
}

/** When the fault ended. A pause ends early if all its processes crash, because a restarted process is not paused. */
function endOf(history: RunHistory, { entry, targets, endedAt }: Injection, from: Micros): Micros {
  if (entry.fault.kind !== 'pause') return endedAt;
  const crashes = targets.map((of) => history.first('crashed', { of, from, until: endedAt })?.at ?? endedAt);
  return micros(Math.max(from, ...crashes));
}

/** At most this many faults are tested as causes, unless the links name more. Each costs at least one further run. */
const MAX_SUSPECTS = 8;

/**
 * The faults that further runs test as causes of the failure: those that the links name, and the latest others up to
 * `until`. A `restart` that only starts a server which was down is left out.
 */
export function suspectsOf(
  history: RunHistory,
  links: readonly ChainLink[],
  until: Micros,
): readonly PastFault[] {
  const isLinked = ({ cause }: PastFault): boolean => links.some(({ fault }) => fault === cause.fault);
  const onlyStarts = ({ entry, targets, at }: PastFault): boolean =>
    entry.fault.kind === 'restart' && targets.every((one) => history.isDown(one, micros(at - 1)));
  const all = faultsIn(history);
  const room = Math.max(0, MAX_SUSPECTS - all.filter(isLinked).length);
  const others = all.filter((one) => one.at <= until && !isLinked(one) && !onlyStarts(one));
  const latest = new Set(others.slice(Math.max(0, others.length - room)));
  return all.filter((one) => isLinked(one) || latest.has(one));
}

/** The time in which a fault must have been active. Without `since`, that is the moment `at`. */
export interface Period {
  readonly at: Micros;
  readonly since?: Micros | undefined;
}

/**
 * Chooses one of the fitting faults that were active in the period. A fault that stops things beats one that only slows
 * them. Next, the one that lasted furthest into the period wins, and then the oldest, because later ones changed
 * nothing.
 */
export function faultAmong(
  history: RunHistory,
  { at, since = at }: Period,
  fits: (fault: PastFault) => boolean,
): PastFault | undefined {
  const isMild = ({ cause }: PastFault): number => Number(CAUSES[cause.id].isMild === true);
  return faultsIn(history)
    .filter((fault) => fault.at <= at && fault.endedAt >= since && fits(fault))
    .toSorted((a, b) => isMild(a) - isMild(b) || Math.min(b.endedAt, at) - Math.min(a.endedAt, at))[0];
}

/** Whether the fault holds up the packets of an open connection between the two parties. */
export function isBetween(fault: PastFault, one: Party, other: Party): boolean {
  const { definition, cause, entry, targets } = fault;
  if (one === other || definition.actsOn !== 'network' || cause.id === 'closedPort') return false;
  if (entry.fault.kind !== 'ring') return separates(fault, one, other);
  const distance = Math.abs(targets.indexOf(one) - targets.indexOf(other));
  const areNeighbours =
    isIn(targets, one) && isIn(targets, other) && [1, targets.length - 1].includes(distance);
  return isServer(one) && isServer(other) && !areNeighbours && separates(fault, one, other);
}

/** Whether the fault keeps `from` from opening a connection to the server. */
export function closesPort(
  { cause, entry: { fault }, targets }: PastFault,
  from: Party,
  server: Party,
): boolean {
  if (cause.id !== 'closedPort' || !isIn(targets, server) || !('port' in fault)) return false;
  return fault.port === 'all' || (fault.port === 'client') !== isServer(from);
}

const isOf = (
  { definition, targets }: PastFault,
  part: FaultDefinition['actsOn'],
  parties: readonly Party[],
): boolean =>
  definition.actsOn === part &&
  definition.lasts === 'always' &&
  parties.some((party) => isIn(targets, party));

/** Whether the fault pauses or slows one of these processes. */
export const isOfProcess = (fault: PastFault, ...parties: readonly Party[]): boolean =>
  isOf(fault, 'process', parties);
export const isOfDisk = (fault: PastFault, ...servers: readonly Party[]): boolean =>
  isOf(fault, 'disk', servers);

/** The fault that kept two running processes from talking to each other, or that hit the disk of one of `disks`. */
export const hindrance = (
  history: RunHistory,
  one: Party,
  other: Party,
  period: Period,
  disks: readonly Party[] = [],
): PastFault | undefined =>
  faultAmong(
    history,
    period,
    (fault) => isBetween(fault, one, other) || isOfProcess(fault, one, other) || isOfDisk(fault, ...disks),
  );

/** Matches a fault that keeps a server from passing requests on: of its disk, of its leader, or of their link. */
export const hindersForwarding =
  (server: Party, leader: Party) =>
  (fault: PastFault): boolean =>
    isBetween(fault, server, leader) || isOfProcess(fault, leader) || isOfDisk(fault, server);

/** Matches a fault that makes a server lag behind its leader: of its process, of its disk, or of their link. */
export const makesLag =
  (server: Party, leader: Party) =>
  (fault: PastFault): boolean =>
    isBetween(fault, server, leader) || isOfProcess(fault, server) || isOfDisk(fault, server);

/** Whether a fault stops things altogether, and does not only slow them. */
export const isBlocking = ({ cause }: PastFault): boolean => CAUSES[cause.id].isMild !== true;

/** Whether the leader was down, or a fault kept the server from talking to it at all. */
export function isCutOff(history: RunHistory, server: Party, leader: Party, at: Micros): boolean {
  const fault = hindrance(history, server, leader, { at });
  return history.isDown(leader, at) || (fault !== undefined && isBlocking(fault));
}

/** The last fault up to that time that has changed the files of one of these servers. */
export const damageOf = (history: RunHistory, servers: readonly Party[], at: Micros): PastFault | undefined =>
  faultAmong(
    history,
    { at, since: micros(0) },
    ({ definition, targets }) =>
      definition.harm === 'damagesData' && servers.some((one) => isIn(targets, one)),
  );
