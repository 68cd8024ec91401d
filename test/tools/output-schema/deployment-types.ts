/** What the add-on `deployments` prints with `check.ts` and `change-json.ts` in `reports/addons/deployments`. */
import type {
  ProcedureProblem,
  ProcedureRun,
} from '../../../scenarios/addons/deployments/change/procedure-run.ts';
import type { Deployment } from '../../../scenarios/addons/deployments/read/deployment.ts';
import type { PlatformRules } from '../../../scenarios/addons/deployments/read/operation.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import type { Answer, CheckedZooCfgJson } from './check-types.ts';

/** What `check --json` prints for a Compose file, a manifest or another deployment, on one line. */
export interface CheckedDeploymentJson extends CheckedZooCfgJson {
  /** The kind of file: `compose`, `manifest`, `template`, `values`, `resource` or `script`. */
  readonly form: Deployment['form'];
  /** The containers of the servers. Empty for a file that only adds to other files. */
  readonly containers: readonly ContainerJson[];
  /** The warnings about what Zabsim could not interpret. If there is one, `survives` is missing. */
  readonly notRead?: readonly Problem[];
  /** What a manifest says about probes and rollouts. */
  readonly kubernetes?: Pick<PlatformRules, 'supervisor' | 'onlyReady' | 'update'>;
  /** `true` if no server of a Compose file has a volume. */
  readonly developmentOnly?: boolean;
}

/** The container of a server. A field is missing if the files do not tell its value. */
export interface ContainerJson {
  readonly name: string;
  readonly image: string;
  readonly release?: string;
  readonly myid?: number;
  readonly heapMiB?: number;
  readonly memoryLimitMiB?: number;
  /** In cores: 0.5 for `500m`. */
  readonly cpuLimit?: number;
  /** Only the options for the heap and for ZooKeeper, because others may have secrets. */
  readonly jvmFlags?: string;
  /** The text of its zoo.cfg. */
  readonly zooCfg?: string;
}

/** What `downtime OLD --to NEW --json` prints. */
export interface ChangeJson extends Omit<Answer, 'outcome' | 'toState'> {
  /** The old file. */
  readonly file: string;
  /** The new file. */
  readonly to: string;
  /** The release before the change. */
  readonly release?: string;
  /** The release after the change. */
  readonly toRelease?: string;
  /** With `--real`: the release of the real servers. */
  readonly realRelease?: string;
  /** The seeds of the runs. */
  readonly seeds: string;
  /** `safe`, `unsafe` or `unknown`. */
  readonly verdict: 'safe' | 'unsafe' | 'unknown';
  /** `held` if the change is safe, `failed` if it is unsafe, and `notTested` if that is unknown. */
  readonly outcome: Answer['outcome'];
  /** Ctrl-C has stopped the runs. `verdict` is `unsafe` if those that had ended show it, and otherwise `unknown`. */
  readonly interrupted?: true;
  /** The reasons for `verdict`, in sentences. */
  readonly reasons: readonly string[];
  /** The containers or pods of both files that the platform stops by itself. */
  readonly stops?: readonly string[];
  /** The lines of a statement that would decide the change, or let it pass. */
  readonly toState: readonly string[];
  /** The mistakes in the files. */
  readonly errors: readonly Problem[];
  /** One of the `errors` can lose writes, which the runs and their `troubles` do not show. */
  readonly errorLosesWrites?: true;
  /** The warnings that only the new file gets. */
  readonly newWarnings: readonly Problem[];
  /** The known defect of ZooKeeper without which the worst run would have succeeded. */
  readonly defect?: string;
  /** What else the change does, in sentences. */
  readonly sideEffects: readonly string[];
  /** The differences that Zabsim has not simulated, in sentences. */
  readonly notRehearsed: readonly string[];
  /** The procedure that applies the new file as it is. If no server stops, it has no steps, and takes 0 ms. */
  readonly given?: ProcedureJson;
  /** A better procedure that Zabsim has found. */
  readonly offered?: ProcedureJson;
  /** The other procedures that Zabsim has tried. */
  readonly rejected: readonly ProcedureJson[];
}

interface WorstFigures {
  /** The time from the first step until all servers were back. */
  readonly takesMs: number | null;
  /** The longest time in which no client could write. */
  readonly everybodyMs: number | null;
  /** The longest wait of any single client. */
  readonly slowestMs: number | null;
  /** For how long the ensemble was down, or one more failure would have stopped it. */
  readonly exposedMs: number | null;
  /** How many clients have lost a session. */
  readonly endedSessions: number;
  /**
   * The problems that make the procedure unsafe, the worst first.
   * - `lostWrites`: acknowledged writes were lost.
   * - `splitBrain`: two leaders could commit at the same time.
   * - `brokenPromise`: a promise was broken in a way that harms clients.
   * - `noEnd`: the procedure did not finish.
   * - `oldMembers`: a server still has the old list of members.
   * - `endedSessions`: clients lost their sessions.
   * - `unacceptedOutage`: an outage was longer than the `outage` of the statement.
   * - `longOutage`: an outage was longer than the shortest session timeout.
   * - `noQuorum`: the ensemble lost its quorum, although the old ensemble can survive the failure of a server.
   * - `probeKills`: a server was killed because a health probe failed.
   */
  readonly troubles: readonly ProcedureProblem[];
}

/**
 * A sequence of steps, such as restarts, that takes the ensemble from the old configuration to the new one. Each figure
 * is the worst of several runs. A duration is null if the wait never ended.
 */
export interface ProcedureJson extends WorstFigures {
  /** The name of the procedure. */
  readonly id: string;
  readonly steps: readonly {
    readonly does: string;
    readonly servers: readonly string[];
    readonly voters: readonly string[];
    readonly text: string;
  }[];
  /** The same figures for each server that led at the start. */
  readonly leaders: readonly LeaderFiguresJson[];
  /** Like `leaders`, from real servers. */
  readonly real?: readonly LeaderFiguresJson[];
}

export interface LeaderFiguresJson extends WorstFigures {
  /** The server that led when the change began. */
  readonly leader: string;
  /** The number of runs in which it did. */
  readonly runs: number;
  /** The seed of the worst of these runs. */
  readonly worstSeed?: string;
  /** The credentials that the servers had in that run. */
  readonly credentials?: ProcedureRun['plan']['ensemble']['credentials'];
}
