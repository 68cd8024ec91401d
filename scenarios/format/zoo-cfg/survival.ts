import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import { machineOf } from './addresses.ts';

export interface Machine {
  readonly name: string;
  readonly voters: readonly Sid[];
}

/**
 * How many servers, and how many machines, may fail in the worst case without loss of the quorum. Both numbers are -1
 * if not even all voters together are a quorum.
 */
export interface Survival {
  readonly servers: number;
  readonly machines: number;
  /** If voters share machines: the fewest machines whose failure leaves no quorum, those with most voters first. */
  readonly fatalMachines: readonly Machine[];
}

export function survivalOf(config: EnsembleConfig): Survival {
  const servers = toleratedFailures(config);
  const machines = machinesOf(config);
  if (machines.every(({ voters }) => voters.length === 1))
    return { servers, machines: servers, fatalMachines: [] };
  const fatalMachines = fewestFatal(machines, config);
  return { servers, machines: Math.min(servers, fatalMachines.length - 1), fatalMachines };
}

/** The machines that have voters, those with most voters first. */
export function machinesOf({ servers }: EnsembleConfig): readonly Machine[] {
  const voters = servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT');
  return [...groupBy(voters, ({ host }) => machineOf(host))]
    .map(([name, own]) => ({ name, voters: own.map(({ sid }) => sid) }))
    .sort((a, b) => b.voters.length - a.voters.length);
}

/** With groups, all subsets of this many machines are tried (4,096 sets). They are the machines with most voters. */
const MAX_TRIED = 12;

function fewestFatal(machines: readonly Machine[], config: EnsembleConfig): readonly Machine[] {
  const verifier = createVerifier(config);
  const isFatal = (failed: readonly Machine[]): boolean =>
    !verifier.containsQuorum(new Set(machines.flatMap((one) => (failed.includes(one) ? [] : one.voters))));
  // Without groups, the machines with most voters do most harm.
  const fullest = machines.map((_, index) => machines.slice(0, index + 1));
  const tried = config.groups === undefined ? [] : machines.slice(0, MAX_TRIED);
  const others = Array.from({ length: 2 ** tried.length }, (_, bits) =>
    tried.filter((_one, index) => (bits >> index) % 2 === 1),
  );
  return [...fullest, ...others].sort((a, b) => a.length - b.length).find(isFatal) ?? [];
}

/** How many participants may fail in the worst case without loss of the quorum. -1 if no quorum is possible. */
function toleratedFailures({ servers, groups, weights }: EnsembleConfig): number {
  const voters = servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT').map(({ sid }) => sid);
  const weightsOf = (sids: readonly Sid[]): number[] => sids.map((sid) => weights?.get(sid) ?? 1);
  // A group loses its majority soonest if its heaviest servers fail.
  const costs = [...(groups?.values() ?? [voters])].flatMap((members) => {
    const total = sum(weightsOf(members));
    const alive = weightsOf(members.filter((sid) => voters.includes(sid))).toSorted((a, b) => b - a);
    return total > 0 ? [alive.filter((_, failed) => sum(alive.slice(failed)) > total / 2).length] : [];
  });
  return sum(costs.toSorted((a, b) => a - b).slice(0, Math.ceil(costs.length / 2))) - 1;
}
