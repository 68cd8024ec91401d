/** What `check` and `downtime` print with `command-json.ts` and `downtime-json.ts` in `reports/formats`. */
import type { UnknownVersion } from '../../../protocol/release/unknown-releases.ts';
import type { Figures } from '../../../scenarios/downtime/measure.ts';
import type { Setup } from '../../../scenarios/downtime/plans.ts';
import type { SettingChange } from '../../../scenarios/downtime/table.ts';
import type { QuorumPeerConfig } from '../../../scenarios/format/zoo-cfg/verdict.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import type { Outcome } from '../../../sim/model/trace/outcome.ts';

/** The answer about a configuration. */
export interface Answer {
  /** The result: `held`, `notTested` or `failed`. */
  readonly outcome: Outcome;
  /** The lines of a statement with which the configuration would pass. */
  readonly toState: readonly string[];
  /** The releases that Zabsim doesn't know. With one, `outcome` is `notTested`. */
  readonly unknownReleases?: readonly UnknownVersion[];
  /** Nothing has failed, but the answer is red because something was not tested. */
  readonly notShown?: true;
  /** The answer is red only for a doubt, under `--strict`. */
  readonly failsStrict?: true;
}

interface Checked extends Answer {
  /** The file that was checked. */
  readonly file: string;
  /** The mistakes in the file. */
  readonly problems: readonly Problem[];
  /** What is allowed, but risky or not simulated. */
  readonly warnings: readonly Problem[];
  /** Only if the file is refused: its first mistake, the message of ZooKeeper, or why a deployment is declined. */
  readonly error?: string;
}

/** What `check --json` prints for a scenario, on one line. The counts are missing if the file has a mistake. */
export interface CheckedScenarioJson extends Checked {
  /** The number of servers. */
  readonly servers?: number;
  /** The number of clients. */
  readonly clients?: number;
  /** The number of entries in the timeline. */
  readonly faults?: number;
  /** The number of expectations. */
  readonly expectations?: number;
}

/** What `check --json` prints for a zoo.cfg, on one line. The settings are missing if ZooKeeper refuses the file. */
export interface CheckedZooCfgJson extends Checked, Partial<QuorumPeerConfig> {
  /** How many `servers` and how many `machines` may fail, if the files tell it. */
  readonly survives?: { readonly servers: number; readonly machines: number };
}

/** What `downtime --json` prints. */
export interface DowntimeJson extends Answer {
  /** The configuration file. */
  readonly file: string;
  /** The command was interrupted, so `failures` may be incomplete, and `outcome` isn't `held`. */
  readonly interrupted?: true;
  /** The simulated release. */
  readonly release?: string;
  /** With `--real`: the release of the real servers. */
  readonly realRelease?: string;
  /** The seeds of the runs. */
  readonly seeds: string;
  /** The size of the data that was simulated. */
  readonly data?: Setup['plan']['data'];
  /** Each session timeout that clients ask for, the timeout that the servers grant, and the number of such clients. */
  readonly sessions: readonly {
    readonly askedMs: number;
    readonly grantedMs: number;
    readonly clients: number;
  }[];
  /** One entry for each simulated failure. */
  readonly failures: readonly DowntimeFailureJson[];
  /** For a deployment: what the simulation assumes, and what Zabsim could not interpret. */
  readonly assumed?: readonly string[];
  /** For a manifest: the client libraries that do not find the ensemble after all pods were replaced. */
  readonly strandedLibraries?: Setup['stranded'];
  /** For a deployment: why its pods never complete their first start. */
  readonly neverStarts?: string;
  /** Zabsim gave up simulating the first start, because it took too many events. */
  readonly isStartUnknown?: boolean;
}

/** The median and the worst value of the runs. A wait that did not end is null. */
export interface SpreadJson {
  readonly median: number | null;
  readonly worst: number | null;
}

interface Waits {
  /** The number of runs. */
  readonly runs: number;
  /** How long no client could write. */
  readonly everybodyMs: SpreadJson;
  /** One entry for each of `sessions`. */
  readonly clients: readonly {
    /** The longest wait of a client. */
    readonly slowestMs: SpreadJson;
    /** How many clients have lost their session. */
    readonly ended: SpreadJson;
  }[];
}

interface CheckedWaits extends Waits, Pick<Figures, 'unfinished'> {
  /** In how many runs acknowledged writes were lost. */
  readonly runsWithLostWrites: number;
}

/** The waits with one setting changed. Its values are in milliseconds or bytes. */
export interface SettingChangeJson extends Waits, Omit<SettingChange, 'figures'> {}

export interface DowntimeFailureJson extends CheckedWaits {
  /** The name of the failure for programs. */
  readonly id: string;
  /** The name of the failure for people. */
  readonly title: string;
  /** The servers that fail. */
  readonly struck: readonly string[];
  /** Whether a quorum survives the failure. */
  readonly leavesQuorum: boolean;
  /** If no quorum survives: how long the fault lasts. The waits then count from its end. */
  readonly faultMs?: number;
  /** An interrupt came before other settings were tried, so the next four fields say nothing. */
  readonly isUntried?: true;
  /** The changes of settings that have shortened the wait. */
  readonly decidedBy: readonly SettingChangeJson[];
  /** A session timeout with which fewer sessions have expired. */
  readonly keepsSessions?: SettingChangeJson;
  /** If the service did not return after the failure of a disk: the known defect without which it does. */
  readonly defect?: string;
  /** In that case, if it helped to stop the server with that disk: when it was stopped, and the new waits. */
  readonly stopping?: Waits & { readonly afterMs: number };
  /** The same figures from real servers, and whether the waits agree. */
  readonly real?: CheckedWaits & { readonly agrees: boolean };
}
