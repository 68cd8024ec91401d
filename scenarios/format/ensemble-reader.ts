/**
 * The loader itself reads an ensemble only from zoo.cfg files. A deployment, such as a Compose file or a Kubernetes
 * manifest, can stand for those files if the caller hands the loader a reader for it.
 */
import type { EnsembleConfig } from '../../protocol/config.ts';
import type { DnsPlan, SupervisorPlan } from '../../sim/model/plan/environment-plan.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { FileReader } from '../io/files.ts';
import type { WrittenKeys } from './keys-of-files.ts';
import type { OwnFiles, Place } from './zoo-cfg/own-file.ts';
import type { Launch } from './zoo-cfg/zoo-cfg.ts';
import type { OpenFile, ReadFiles } from './zoo-cfg-files.ts';

/**
 * The loader's access to files. To load a file that the user names, pass the `InputFiles` of the entry point, which
 * have the add-ons' readers of deployments. `DISK` has no such reader, and is enough for the scenario library.
 */
export interface InputFiles extends FileReader {
  readonly readers?: readonly EnsembleReader[];
}

export interface EnsembleReader {
  /** Names the kind of a deployment for messages: `a Compose file`. Undefined for any other text. */
  kindOf(text: string): string | undefined;
  /** Reads a deployment as the zoo.cfg files of its servers, with their `hosting`. Undefined for any other files. */
  read(paths: readonly string[], open: OpenFile, launch: Launch): ReadFiles | undefined;
}

/** What a deployment says about its servers beside their zoo.cfg files. */
export interface Hosting {
  /** The release of the first server, if the deployment tells it. */
  readonly release: string | undefined;
  /** The line that starts the first server. */
  readonly place: Place | undefined;
  /** Whether `downtime` refuses the deployment. If undefined, a clash of the servers' folders or ports does. */
  readonly isRefused: boolean | undefined;
  /** The servers run in pods, so a server that is replaced gets a new address. */
  readonly hasPods: boolean;
  /** Adds the probes, policies and CPU limit to a scenario that names the deployment in `ensemble.config`. */
  inScenario<Scenario extends WrittenKeys>(written: Scenario): Scenario;
  /** Replaces the probes and limits the cores of a plan whose ensemble was replaced with `--config`. */
  inPlan(plan: RunPlan): RunPlan;
  /** Returns how the pods behave in the runs of `downtime`. `usualDns` has the defaults of the scenario key `dns`. */
  podRules(config: EnsembleConfig, files: OwnFiles, usualDns: DnsPlan): PodRules;
}

export interface PodRules {
  /** How the servers find a new pod. */
  readonly dns?: DnsPlan | undefined;
  /** The probes, and the order in which the pods start. */
  readonly supervisor?: SupervisorPlan | undefined;
  /** How a StatefulSet replaces its pods. */
  readonly update?: UpdatePolicy | undefined;
}

export interface UpdatePolicy {
  readonly atOnce: number;
  readonly minReadyMs: number;
  /** The pods with an ordinal below this number keep their old template. */
  readonly partition: number;
  readonly onDelete: boolean;
}

/** Names the kind of deployment in the text, such as `a Compose file`. Undefined if no reader recognizes the text. */
export const deploymentKind = (
  text: string,
  { readers = [] }: Pick<InputFiles, 'readers'>,
): string | undefined => readers.map((reader) => reader.kindOf(text)).find((kind) => kind !== undefined);
