import type { CauseId } from './causes.ts';
import type { FaultChoices } from './fault-choices.ts';
import type { FieldsOf, Parameter } from './parameters.ts';
import type { Target } from './targets.ts';

type ProcessTarget = 'servers' | 'runningServers' | 'clients' | 'processes' | 'runningProcesses';
type TargetKind = ProcessTarget | 'links' | 'groups' | 'everything';
type Parameters = Readonly<Record<string, Parameter>>;

/** Checkers, limits and reports ask for these traits, and keep no lists of faults. No trait has a default. */
export interface FaultTraits {
  /**
   * The part of the system that the fault changes, whatever its targets are. `data` stands for what operators do to
   * files, `calls` for single calls of a real server to files and sockets, and `code` for the user's client code.
   */
  readonly actsOn:
    'process' | 'network' | 'disk' | 'calls' | 'data' | 'clock' | 'clients' | 'code' | 'everything';
  /**
   * What the fault does to that part.
   * - `kills`: the process ends.
   * - `suspends`: the part stands still for exactly as long as the fault lasts, and loses nothing.
   * - `slows`: the part does its work, but later.
   * - `cuts`: packets or connections do not get through.
   * - `failsWrites`: a server's writes fail, so it cannot store what it has accepted.
   * - `fails`: the part gives one error, and then works again.
   * - `alters`: files, clocks, sessions or the load change.
   * - `repairs`: the fault mostly serves to end another one.
   */
  readonly effect: 'kills' | 'suspends' | 'slows' | 'cuts' | 'failsWrites' | 'fails' | 'alters' | 'repairs';
  /** Whether the fault stays in force until something ends it. `sometimes`: its parameters decide. */
  readonly lasts: 'always' | 'sometimes' | 'never';
  /**
   * What becomes of its targets. Each value includes the one before.
   * - `disables`: they are down, cut off, or wait for their disks. The target `last struck` then refers to them.
   * - `mayExit`: ZooKeeper may end their processes.
   * - `damagesData`: what a disk holds has changed, and the fault model has to judge whether promises still hold.
   */
  readonly harm: 'none' | 'disables' | 'mayExit' | 'damagesData';
  /** Whether each server that the fault targets stops acknowledging proposals at once, with any parameters. */
  readonly stopsServers: boolean;
  /** What a report calls the fault if it causes an outage. Undefined if it cannot cause one. */
  readonly cause: CauseId | undefined;
}

/**
 * A use of the fault, as scenario files write it. `every-fault-has-an-effect.test.ts` injects it at 3,010 ms into the
 * servers zk1 to zk4, of which zk4 leads, while the client `app` writes through zk1.
 */
interface Example<Name extends PropertyKey> {
  /** The targets, and the parameters that the fault needs. */
  readonly fault: string;
  /** The entries of the timeline without which the fault has no effect. */
  readonly with?: readonly string[];
  /** For each parameter, a value that changes the run if it is added to `fault`, or two values whose runs differ. */
  readonly parameters?: Readonly<Record<Name, string | readonly [string, string]>>;
}

type TargetFields<Kind> = Kind extends 'everything'
  ? unknown
  : Kind extends 'links'
    ? { readonly between: readonly [readonly Target[], readonly Target[]] }
    : Kind extends 'groups'
      ? { readonly groups: readonly (readonly Target[])[] }
      : { readonly target: readonly Target[] };

/** One record in the catalogue of faults, `fault-kinds.ts`. A plan holds the `Fields` for such a fault. */
export interface FaultDefinition<Fields = unknown> extends FaultTraits {
  readonly description: string;
  /** What it does to real servers. */
  readonly real: string;
  /**
   * Describes the fault in a report, if it has no `cause` or the words of its cause don't fit. A fault whose words
   * depend on its parameters has them in `plan/text/fault-clause.ts` instead.
   */
  readonly clause?: (who: string) => string;
  /**
   * What a fault of this kind is aimed at. `running…`: the fault has no effect on a process that is down. `links`: the
   * links between two sides. `groups`: groups of servers and clients that are separated from each other.
   */
  readonly targetKind: TargetKind;
  /** The fault has no effect unless a fault of the kind named here came before it. */
  readonly needsEarlier?: 'hold' | 'backup' | 'pause';
  /** The parameters of the fault, by their names in a plan. */
  readonly parameters?: Parameters;
  /** The relative frequency with which the fuzzer draws the fault, or the reason why it must never draw it. */
  readonly weight: number | { readonly never: string };
  /** Draws targets and parameters. Returns undefined if the run has no process that the fault may target. */
  readonly draw: (choose: FaultChoices) => Fields | undefined;
  readonly example: Example<string>;
}

/** Derives the type of a fault's fields from `targetKind` and `parameters`, and checks `draw` and `example` by it. */
export const defineFault = <Kind extends TargetKind, Own>(
  record: Omit<FaultDefinition, 'targetKind' | 'parameters' | 'draw' | 'example'> & {
    readonly targetKind: Kind;
    readonly parameters?: Own & Parameters;
    readonly draw: (choose: FaultChoices) => NoInfer<TargetFields<Kind> & FieldsOf<Own>> | undefined;
    readonly example: NoInfer<Example<keyof Own>>;
  },
): FaultDefinition<TargetFields<Kind> & FieldsOf<Own>> => record;

/** The `real` of faults that need no special case, because real servers use the simulated network and disk too. */
export const AS_SIMULATED = 'The same as to simulated servers.';
