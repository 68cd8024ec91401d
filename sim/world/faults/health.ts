/** Tells which servers and links a fault disturbs. */
import { definitionOf } from '../../model/catalogues/fault-kinds.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { Injection } from './fault-runner.ts';
import { isIn } from '../../kernel/groups.ts';

/** Whether the fault affects the server itself, or all its links. A fault between two groups does not count. */
function strikes({ entry, targets, sides }: Injection, server: Party): boolean {
  const { effect } = definitionOf(entry.fault.kind);
  return effect !== 'repairs' && sides === undefined && isIn(targets, server);
}

/** Whether the fault disturbs the links between two groups, and these parties are in different ones. */
function isAcross(fault: Injection, one: Party, other: Party): boolean {
  const { effect } = definitionOf(fault.entry.fault.kind);
  return one !== other && effect !== 'repairs' && fault.sides !== undefined && separates(fault, one, other);
}

/** Whether the fault affects the links between `a` and `b`. Without `sides`, it affects all links of its targets. */
export function separates({ targets, sides }: Injection, a: Party, b: Party): boolean {
  if (sides === undefined) return isIn(targets, a) || isIn(targets, b);
  return sides.some((side) => isIn(side, a) && sides.some((other) => other !== side && isIn(other, b)));
}

/** Whether the fault disturbs one of these servers, a link between two of them, or their links to a client. */
export function harms(fault: Injection, servers: readonly Party[]): boolean {
  const others = [...servers, ...fault.targets.filter((party) => !isServer(party))];
  return servers.some((one) => strikes(fault, one) || others.some((other) => isAcross(fault, one, other)));
}

/**
 * Returns servers that none of the faults disturbs or separates from each other. While some are separated, it drops the
 * server that reaches the fewest others, but never one that is `spared`.
 */
export function healthyAmong(
  servers: readonly Party[],
  faults: readonly Injection[],
  spared: readonly Party[] = [],
): readonly Party[] {
  const left = servers.filter((server) => !faults.some((fault) => strikes(fault, server)));
  const cutsOf = (one: Party): number =>
    spared.includes(one)
      ? 0
      : left.filter((other) => faults.some((fault) => isAcross(fault, one, other))).length;
  for (;;) {
    const cuts = left.map(cutsOf);
    const most = Math.max(0, ...cuts);
    if (most === 0) return left;
    left.splice(cuts.lastIndexOf(most), 1);
  }
}
