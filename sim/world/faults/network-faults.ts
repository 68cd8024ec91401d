import type { EventQueue, Scheduled } from '../../kernel/event-queue.ts';
import { sum } from '../../kernel/numbers.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { Link } from '../network/link.ts';
import type { LinkEffect, LinkSet } from '../network/links.ts';
import type { Network } from '../network/network.ts';
import type { DialBlock } from '../network/ports.ts';
import type { NetworkFaultKind } from '../../model/catalogues/fault-kinds.ts';
import { ALL_SERVERS } from '../../model/catalogues/fault-choices.ts';
import { hasRest, type Target } from '../../model/catalogues/targets.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import { Border, hasLinks, linksAcross, linksBetween, linksOffRing, type Sides } from './link-sets.ts';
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
  const cut = (links: readonly LinkSet[]): Undo => affecting(network, links, cutLink);
  /** Prepares a cut. Cutting an open connection counts as an effect even without traffic: the link was not needed. */
  const cutting = (
    links: readonly LinkSet[],
    aim: Omit<PreparedFault, 'inject'>,
    begin = cut,
  ): PreparedFault => {
    const fault = { ...aim, inject: () => begin(links) };
    const isConnected = network.links
      .existingIn(links)
      .some(({ from, to }) => network.areConnected(from, to));
    return isConnected ? fault : onLinks(network, links, fault);
  };
  return {
    /** Clients in no group reach every server. */
    partition: ({ groups, oneWay }, targets) => {
      const members = membersOf(groups, targets);
      const links = linksAcross(members, oneWay);
      return cutting(links, { targets: members.flat(), foremost: members[0] ?? [], sides: members });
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
      return cutting(linksBetween(halves), { targets: parties, foremost: targets, sides: halves });
    },
    ring: ({ target }, { resolve }) => {
      const ring = resolve(target)
        .filter(isServer)
        .toSorted((a, b) => a - b);
      return cutting(linksOffRing(ring, servers), { targets: ring });
    },
    isolate: ({ target }, { resolve }) => {
      const targets = resolve(target);
      return cutting(linksBetween([targets, processes.parties]), { targets });
    },
    flap: ({ between, downMs, upMs }, targets) => {
      const sides = sidesOf(between, targets);
      return cutting(linksBetween(sides), { targets: bothOf(sides), sides }, (links) =>
        flap(queue, () => cut(links), fromMs(downMs), fromMs(upMs)),
      );
    },
  };
}

/** Applies `begin` to these links until the returned function is called. */
function affecting(network: Network, links: readonly LinkSet[], begin: (link: Link) => Undo): Undo {
  const effect = network.links.affect(links, begin);
  return () => effect.end();
}

function cutLink(link: Link): Undo {
  link.cut();
  return () => link.mend();
}

function holdLink(link: Link): Undo {
  link.hold();
  return () => link.release();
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

/** A `hold` fault that is in force. A `release` may free some of its links before the fault ends. */
interface Hold {
  /** The links that are still held. */
  links: readonly LinkSet[];
  readonly effect: LinkEffect;
}

function heldLinks({
  network,
  processes,
  queue,
}: FaultContext): FaultHandlers<'hold' | 'release' | 'clog' | 'swizzle'> {
  const holds = new Set<Hold>();
  const everybody = processes.parties;
  /** Holds back all traffic to and from a party. Unlike a `hold`, this is not ended by a `release`. */
  const clog = (party: Party): Undo => affecting(network, linksBetween([[party], everybody]), holdLink);
  return {
    hold: ({ between, oneWay }, targets) => {
      const sides = sidesOf(between, targets);
      const links = linksBetween(sides, oneWay);
      let held: Hold;
      return onLinks(network, links, {
        targets: bothOf(sides),
        sides,
        inject: () => {
          held = { links, effect: network.links.affect(links, holdLink) };
          holds.add(held);
          return () => {
            held.effect.end();
            holds.delete(held);
          };
        },
        isUndone: () => !held.links.some(hasLinks),
      });
    },
    /** Frees these links from every `hold`; other links of the same `hold` stay held. */
    release: ({ between }, targets) => {
      const sides = sidesOf(between, targets);
      const freed = new Border(sides);
      const affected = [...holds].filter(({ links }) => links.some((set) => freed.overlaps(set)));
      return {
        targets: bothOf(sides),
        ...idleIf('notHeld', affected.length === 0),
        inject: () => {
          for (const held of affected) {
            held.effect.endOn((link) => freed.has(link));
            held.links = freed.removeFrom(held.links);
          }
          return undefined;
        },
      };
    },
    clog: ({ target }, { resolve }) => {
      const parties = resolve(target);
      return onLinks(network, linksBetween([parties, everybody]), lasting(parties, clog));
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
      const links = linksBetween(sides, oneWay);
      const inject = (): Undo => affecting(network, links, (link) => link.change(change));
      return onLinks(network, links, { targets: bothOf(sides), sides, inject });
    },
    /** If no side gets a reset, the connections are half open until the fault ends. Then both sides get one. */
    disconnect: ({ between, told }, targets) => {
      const sides = sidesOf(between, targets);
      const pairs = network.links.existingIn([sides]).map(({ from, to }) => [from, to] as const);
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

/** Marks a fault as having no effect if its links carry no traffic. Among clients, only Java ones have links. */
function onLinks(network: Network, links: readonly LinkSet[], fault: PreparedFault): PreparedFault {
  const hasStreams = (party: Party): boolean => network.hasStreams(party);
  const usable = links.flatMap(([from, to]): LinkSet[] => [
    [from.filter(isServer), to],
    [from, to.filter(isServer)],
    [from.filter(hasStreams), to.filter(hasStreams)],
  ]);
  if (!usable.some(hasLinks)) return { ...fault, whyIdle: () => 'noLink' };
  return idleIfUnused('noTraffic', () => sum(network.links.existingIn(links), ({ uses }) => uses), fault);
}
