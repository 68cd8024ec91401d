import type { CauseId } from './causes.ts';
import type { Parameter } from './parameters.ts';

type ProcessTarget = 'servers' | 'runningServers' | 'clients' | 'processes' | 'runningProcesses';

/** One entry in the catalogue of faults, `fault-kinds.ts`. */
export interface FaultDefinition {
  readonly description: string;
  /**
   * What a fault of this kind is aimed at. `running…`: it has no effect on a process that is down. `links`: those
   * between two sides. `groups`: of servers and clients that are separated from each other.
   */
  readonly targetKind: ProcessTarget | 'links' | 'groups' | 'everything';
  /** Whether it goes on until something ends it. `sometimes`: its parameters decide. */
  readonly lasts: 'always' | 'sometimes' | 'never';
  /**
   * What becomes of its targets. Each value includes the one before.
   * - `disables`: they are down, cut off, or wait for their disks. From now on `last struck` means them.
   * - `mayExit`: ZooKeeper may end their processes.
   * - `damagesData`: what a disk holds has changed, and the fault model has to judge whether promises still hold.
   */
  readonly harm: 'none' | 'disables' | 'mayExit' | 'damagesData';
  /** What a report calls the fault if it causes an outage. Undefined if it cannot cause one. */
  readonly cause: CauseId | undefined;
  /** What it does to real servers. */
  readonly real: string;
  /** Without an earlier fault of this kind it has no effect. */
  readonly needsEarlier?: 'hold' | 'backup' | 'pause';
  /** By their names in a plan. */
  readonly parameters?: Readonly<Record<string, Parameter>>;
}

/** What most faults have in common is left out: they are over at once, and do no harm. */
export type Definition = Partial<FaultDefinition> &
  Pick<FaultDefinition, 'description' | 'targetKind' | 'cause' | 'real'>;

/** Real servers are machines on the simulated network, and their threads wait for the simulated disk. */
export const AS_SIMULATED = 'The same as to simulated servers.';
