import type { EventQueue, Scheduled } from '../../kernel/event-queue.ts';
import { sum } from '../../kernel/numbers.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { Network } from '../network/network.ts';
import type { DialBlock } from '../network/ports.ts';
import type { NetworkFaultKind } from '../../model/catalogues/fault-kinds.ts';
import { ALL_SERVERS } from '../../model/catalogues/fault-choices.ts';
import { hasRest, type Target } from '../../model/catalogues/targets.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import {
  type FaultContext,
  type FaultHandlers,
  idleIf,
  idleIfUnused,
  idleWhileDown,
  lasting,
  NO_TARGET,
  type PreparedFault,
  type TargetResolver,
  type Undo,
  undoAll,
} from './prepared-fault.ts';
import { type Draw, shuffled } from './targets.ts';

/**
 * Links are cut, held and changed; connections break or cannot be opened. What happens to packets in flight is up to
 * `sim/world/network`.
 */
export const networkFaults = (context: FaultContext): FaultHandlers<NetworkFaultKind> => ({
  ...cutLinks(context),
  ...heldLinks(context),
  ...connections(context),
});

function cutLinks({
  network,
  processes,
  queue,
}: FaultContext): FaultHandlers<'partition' | 'bridge' | 'ring' | 'isolate' | 'flap'> {
  const servers = processes.servers.map(({ party }) => party);
  const cut = (pairs: readonly Pair[]): Undo => {
    const links = pairs.map((pair) => network.link(...pair));
    for (const link of links) link.cut();
    return undoAll(links.map((link) => () => link.mend()));
  };
  /** Prepares a cut. Cutting an open connection counts as an effect even without traffic: the link was not needed. */
  const cutting = (
    pairs: readonly Pair[],
    aim: Omit<PreparedFault, 'inject'>,
    inject = () => cut(pairs),
  ): PreparedFault =>
    pairs.some((pair) => network.areConnected(...pair))
      ? { ...aim, inject }
      : onLinks(network, pairs, { ...aim, inject });
  return {
    /** Clients in no group reach every server. */
    partition: ({ groups, oneWay }, targets) => {
      const members = membersOf(groups, targets);
      const pairs = pairsAcross(members, oneWay);
      return cutting(pairs, { targets: members.flat(), foremost: members[0] ?? [], sides: members });
    },
    /** Splits the other servers into halves. Those that are up are dealt out first, so that they are spread evenly. */
    bridge: ({ target }, { resolve, draw }) => {
      const targets = resolve(target);
      if (targets.length === 0) return NO_TARGET;
      const isUp = (party: Party): boolean => processes.serverOf(party)?.isUp === true;
      const others = shuffled(
        servers.filter((party) => !targets.includes(party)),
        draw,
      );
      const upFirst = [...others.filter(isUp), ...others.filter((party) => !isUp(party))];
      const halves: Sides = [upFirst.filter((_, i) => i % 2 === 0), upFirst.filter((_, i) => i % 2 === 1)];
      const parties = [...targets, ...halves.flat()];
      return cutting(pairsBetween(halves), { targets: parties, foremost: targets, sides: halves });
    },
    ring: ({ target }, { resolve }) => {
      const ring = resolve(target)
        .filter(isServer)
        .toSorted((a, b) => a - b);
      return cutting(pairsOffRing(ring, servers), { targets: ring });
    },
    isolate: ({ target }, { resolve }) => {
      const targets = resolve(target);
      return cutting(pairsBetween([targets, processes.parties]), { targets });
    },
    flap: ({ between, downMs, upMs }, targets) => {
      const sides = sidesOf(between, targets);
      const pairs = pairsBetween(sides);
      const inject = (): Undo => flap(queue, () => cut(pairs), fromMs(downMs), fromMs(upMs));
      return cutting(pairs, { targets: bothOf(sides), sides }, inject);
    },
  };
}

/** Cuts links and restores them in turn, until it is undone. */
function flap(queue: EventQueue, cut: () => Undo, down: Micros, up: Micros): Undo {
  let restore: Undo | undefined;
  let next: Scheduled;
  const fall = (): void => {
    restore = cut();
    next = after(down, rise);
  };
  const rise = (): void => {
    restore?.();
    restore = undefined;
    next = after(up, fall);
  };
  /** Schedules the next change at least a microsecond later: otherwise virtual time might never advance. */
  const after = (delay: Micros, turn: () => void): Scheduled => {
    const entry = queue.schedule(micros(queue.now + Math.max(1, delay)), turn);
    entry.purpose = 'flap';
    return entry;
  };
  fall();
  return () => {
    queue.cancel(next);
    restore?.();
  };
}

function heldLinks({
  network,
  processes,
  queue,
}: FaultContext): FaultHandlers<'hold' | 'release' | 'clog' | 'swizzle'> {
  /** The links that each `hold` fault still holds. A `release` may free some of them before the fault ends. */
  const holds = new Set<{ pairs: readonly Pair[] }>();
  const hold = (pairs: readonly Pair[]): void => {
    for (const pair of pairs) network.link(...pair).hold();
  };
  const release = (pairs: readonly Pair[]): void => {
    for (const pair of pairs) network.link(...pair).release();
  };
  /** Holds back all traffic to and from a party. Unlike a `hold`, this is not ended by a `release`. */
  const clog = (party: Party): Undo => {
    const pairs = pairsBetween([[party], processes.parties]);
    hold(pairs);
    return () => release(pairs);
  };
  return {
    hold: ({ between, oneWay }, targets) => {
      const sides = sidesOf(between, targets);
      const held = { pairs: pairsBetween(sides, oneWay) };
      return onLinks(network, held.pairs, {
        targets: bothOf(sides),
        sides,
        inject: () => {
          holds.add(held);
          hold(held.pairs);
          return () => {
            release(held.pairs);
            held.pairs = [];
          };
        },
        isUndone: () => held.pairs.length === 0,
      });
    },
    /** Frees these links from every `hold`; other links of the same `hold` stay held. */
    release: ({ between }, targets) => {
      const sides = sidesOf(between, targets);
      const isFreed = ([from, to]: Pair): boolean =>
        pairsBetween(sides).some(([a, b]) => a === from && b === to);
      return {
        targets: bothOf(sides),
        ...idleIf('notHeld', ![...holds].some(({ pairs }) => pairs.some(isFreed))),
        inject: () => {
          for (const held of holds) {
            release(held.pairs.filter(isFreed));
            held.pairs = held.pairs.filter((pair) => !isFreed(pair));
            if (held.pairs.length === 0) holds.delete(held);
          }
          return undefined;
        },
      };
    },
    clog: ({ target }, { resolve }) => {
      const parties = resolve(target);
      return onLinks(network, pairsBetween([parties, processes.parties]), lasting(parties, clog));
    },
    swizzle: ({ target, withinMs }, { resolve, draw }) => {
      const parties = resolve(target);
      return { targets: parties, ...swizzle(queue, clog, drawTurns(parties, withinMs, draw)) };
    },
  };
}

interface Turn {
  readonly party: Party;
  readonly after: Micros;
}

/** When each target is clogged after the start of the fault, and when it is freed after the end. */
interface SwizzleTurns {
  readonly clog: readonly Turn[];
  readonly free: readonly Turn[];
}

/** Draws one order for clogging the targets and another for freeing them, with random delays below `withinMs`. */
function drawTurns(parties: readonly Party[], withinMs: number, draw: Draw): SwizzleTurns {
  const inTurn = (order: readonly Party[]): readonly Turn[] => {
    const moments = order.map(() => Math.floor(draw() * fromMs(withinMs))).sort((a, b) => a - b);
    return order.map((party, i) => ({ party, after: micros(moments[i] ?? 0) }));
  };
  const first = shuffled(parties, draw);
  const second = shuffled(parties, draw);
  const isSame = second.every((party, i) => party === first[i]);
  return { clog: inTurn(first), free: inTurn(isSame ? second.toReversed() : second) };
}

/** Clogs one target after another. When it ends, it frees them one after another, or all at once on `finish`. */
function swizzle(
  queue: EventQueue,
  clog: (party: Party) => Undo,
  turns: SwizzleTurns,
): Pick<PreparedFault, 'inject' | 'finish'> {
  const clogged = new Map<Party, Undo>();
  let scheduled: readonly Scheduled[] = [];
  const free = (party: Party): void => {
    clogged.get(party)?.();
    clogged.delete(party);
  };
  /** Schedules these turns, and cancels all turns that were still to come. */
  const schedule = (next: readonly Turn[], what: (party: Party) => void): void => {
    for (const one of scheduled) queue.cancel(one);
    scheduled = next.map(({ party, after }) => queue.schedule(micros(queue.now + after), () => what(party)));
    for (const entry of scheduled) entry.purpose = 'swizzle';
  };
  return {
    inject: () => {
      schedule(turns.clog, (party) => clogged.set(party, clog(party)));
      // Targets that have not been clogged yet stay free.
      return () => schedule(turns.free, free);
    },
    finish: () => {
      schedule([], free);
      for (const party of clogged.keys()) free(party);
    },
  };
}

function connections({
  network,
  processes,
}: FaultContext): FaultHandlers<'link' | 'disconnect' | 'refuse' | 'fullBacklog'> {
  /** Blocks new connections. A dial to any server counts as an effect, as the block may serve to steer clients. */
  const block = (
    parties: readonly Party[],
    port: DialBlock['port'],
    answer: DialBlock['answer'],
  ): PreparedFault => {
    const begin = (party: Party): Undo => network.blockDials(party, port, answer);
    const servers = parties.filter(isServer);
    const programs = port === 'all' ? parties.filter((party) => network.hasStreams(party)) : [];
    const attempts = (): number =>
      (servers.length > 0 ? network.attemptsAt(port) : 0) +
      sum(programs, (party) => network.streamAttemptsAt(party));
    const fault = idleIfUnused('noAttempt', attempts, lasting([...servers, ...programs], begin));
    // A server that is down has no port to block: its machine refuses connections, or is silent without power.
    const targets = servers.flatMap((party) => processes.serverOf(party) ?? []);
    return programs.length > 0 ? fault : idleWhileDown(targets, fault);
  };
  return {
    link: ({ between, oneWay, ...change }, targets) => {
      const sides = sidesOf(between, targets);
      const pairs = pairsBetween(sides, oneWay);
      const inject = (): Undo => undoAll(pairs.map((pair) => network.link(...pair).change(change)));
      return onLinks(network, pairs, { targets: bothOf(sides), sides, inject });
    },
    /** If no side gets a reset, the connections are half open until the fault ends. Then both sides get one. */
    disconnect: ({ between, told }, targets) => {
      const sides = sidesOf(between, targets);
      const pairs = pairsFrom(...sides);
      const open = new Set(pairs.filter((pair) => network.areConnected(...pair)).flat());
      return {
        targets: bothOf(sides),
        sides,
        ...(open.size > 0 && { connected: sides.map((side) => side.filter((party) => open.has(party))) }),
        ...idleIf('noConnection', open.size === 0),
        inject: () => {
          if (told === 'nobody') return undoAll(pairs.map((pair) => network.sever(...pair)));
          for (const pair of pairs) network.resetConnections(...pair, told);
          return undefined;
        },
      };
    },
    refuse: ({ target, port }, { resolve }) => block(resolve(target), port, 'reset'),
    fullBacklog: ({ target, port }, { resolve }) => block(resolve(target), port, 'drop'),
  };
}

/** Resolves the groups or sides of a fault. `rest` stands for the servers that none of them has otherwise. */
function membersOf(
  groups: readonly (readonly Target[])[],
  { resolve }: TargetResolver,
): readonly (readonly Party[])[] {
  const resolved = groups.map((targets) => ({ targets, parties: resolve(targets) }));
  const named = new Set(resolved.flatMap(({ parties }) => parties));
  return resolved.map(({ targets, parties }) =>
    hasRest(targets) ? [...parties, ...resolve(ALL_SERVERS).filter((party) => !named.has(party))] : parties,
  );
}

function sidesOf(between: readonly (readonly Target[])[], targets: TargetResolver): Sides {
  const [left = [], right = []] = membersOf(between, targets);
  return [left, right];
}

/** The targets of a fault between two sides. There are none if one side is empty. */
const bothOf = ([left, right]: Sides): readonly Party[] =>
  left.length === 0 || right.length === 0 ? [] : [...new Set([...left, ...right])];

/** The two ends of a directed link. */
type Pair = readonly [from: Party, to: Party];

type Sides = readonly [left: readonly Party[], right: readonly Party[]];

/** Marks a fault as having no effect if its links carry no traffic. Among clients, only Java ones have links. */
function onLinks(network: Network, pairs: readonly Pair[], fault: PreparedFault): PreparedFault {
  const isLink = (pair: Pair): boolean => pair.some(isServer) || pair.every((end) => network.hasStreams(end));
  if (!pairs.some(isLink)) return { ...fault, whyIdle: () => 'noLink' };
  return idleIfUnused('noTraffic', () => sum(pairs, (pair) => network.link(...pair).uses), fault);
}

const pairsFrom = (senders: readonly Party[], receivers: readonly Party[]): readonly Pair[] =>
  senders.flatMap((from) => receivers.filter((to) => to !== from).map((to) => [from, to] as const));

const pairsBetween = ([left, right]: Sides, oneWay = false): readonly Pair[] =>
  oneWay ? pairsFrom(left, right) : [...pairsFrom(left, right), ...pairsFrom(right, left)];

/** Every link between members of different groups. `oneWay`: only those from the first group. */
const pairsAcross = (groups: readonly (readonly Party[])[], oneWay = false): readonly Pair[] =>
  groups.flatMap((from, i) =>
    oneWay && i > 0 ? [] : groups.flatMap((to, j) => (i === j ? [] : pairsFrom(from, to))),
  );

/** The links to each member of the ring from servers that are not next to it. */
function pairsOffRing(ring: readonly Party[], servers: readonly Party[]): readonly Pair[] {
  return ring.flatMap((to, i) => {
    const neighbours = [ring.at(i - 1), ring[(i + 1) % ring.length]];
    return pairsFrom(
      servers.filter((from) => !neighbours.includes(from)),
      [to],
    );
  });
}
