import type { MajorityRule } from '../catalogues/majority-rules.ts';
import type { SettingName } from '../../../protocol/settings.ts';
import type { ExpectationPlan } from '../expectations/catalogue.ts';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import type { RealRecording } from './real-recording.ts';
import type { JavaClients } from './java-clients.ts';
import type { TapeEntry } from './tape.ts';
import type { FieldValues } from '../trace/event-fields.ts';
import type { TraceEventType } from '../trace/trace-events.ts';
import type { ClientPlan, Texts } from './client-plan.ts';
import type { TimelineEntry } from './fault-plan.ts';
import type {
  ClockPlan,
  CpuPlan,
  DiskPlan,
  DnsPlan,
  NetworkPlan,
  ProcessPlan,
  SitePlan,
  StatedDataPlan,
  SupervisorPlan,
} from './environment-plan.ts';
import type { HealthProbes } from '../catalogues/health-probes.ts';
import type { Harm } from '../catalogues/harm.ts';

/**
 * Everything about a run except its seed. The scenario loader makes it from a file, with every default filled in, and
 * the simulation takes it. Plan, seed and the version of Zabsim determine the run. Times are virtual ms.
 */
export interface RunPlan {
  readonly name: string;
  readonly description: string;
  readonly ensemble: EnsembleConfig;
  /** The path of a zoo.cfg whose ensemble replaces the scenario's. It is printed in the command to repeat the run. */
  readonly config?: string | undefined;
  /** The release of ZooKeeper that servers and clients run, as `releaseNamed` reads it. If missing, `repaired`. */
  readonly release?: string | undefined;
  /** The release that the scenario has without `--release`. The command to repeat the run names only another one. */
  readonly ownRelease?: string | undefined;
  /** Servers that start with another release. */
  readonly serverReleases?: readonly ServerRelease[] | undefined;
  /** Servers that do not run until they are added to the ensemble, or until the timeline starts them. */
  readonly startLater?: readonly Sid[] | undefined;
  readonly network: NetworkPlan;
  readonly sites?: readonly SitePlan[] | undefined;
  readonly disks: DiskPlan;
  readonly data?: StatedDataPlan | undefined;
  /** Servers whose clocks are wrong from the start. */
  readonly clocks: readonly ClockPlan[];
  readonly processes: ProcessPlan;
  /** Undefined: the cores are unlimited, and work takes no time. */
  readonly cpu?: CpuPlan | undefined;
  /** The methods in which the threads of real servers in lockstep often lose time, such as `Leader.lead`. */
  readonly preempt?: readonly string[] | undefined;
  /** The methods in which those threads now and then stop for longer than a commit takes. */
  readonly suspend?: readonly string[] | undefined;
  /** The settings that the run need not apply, although they could change its result. */
  readonly mayLeaveOut?: readonly string[] | undefined;
  /** What the files of the ensemble have and no run does, each with the reason. Scenario files do not store it. */
  readonly leftOut?: readonly (readonly [name: string, why: string])[] | undefined;
  /** The settings that real servers get even if they have the default value. Scenario files do not store the list. */
  readonly statedSettings?: readonly SettingName[] | undefined;
  /** Undefined: a process that has ended stays down until something starts it. */
  readonly supervisor?: SupervisorPlan | undefined;
  /** Without it, names always resolve and addresses never change. */
  readonly dns?: DnsPlan | undefined;
  /** Test data by path. These znodes and their parents are committed before any client starts or any fault begins. */
  readonly znodes?: Texts | undefined;
  readonly clients: readonly ClientPlan[];
  readonly timeline: readonly TimelineEntry[];
  /** `first`: where a trigger's `on` leaves a choice, as `minority` does, it means the first processes that fit. */
  readonly roleInOn?: 'first' | undefined;
  /** Is set if a person wrote the plan. The result then lists the faults and client steps that had no effect. */
  readonly idleFaults?: 'reported' | undefined;
  readonly expectations: readonly Expectation[];
  readonly captions?: readonly Caption[] | undefined;
  /** When the fault phase ends: clients stop, every fault ends, and the ensemble settles. */
  readonly durationMs: number;
  /** How long the ensemble may take after `durationMs` until all servers that can run serve the same data. */
  readonly settlingMs: number;
  /**
   * `broken`: a guarantee that many expect of ZooKeeper, but that it does not give, is judged like a promise.
   * Otherwise it is only reported.
   */
  readonly gaps?: 'broken' | undefined;
  /** `judged`: each decision of a server or client must be right, even if a wrong one does no harm in this run. */
  readonly steps?: 'judged' | undefined;
  /** The rules that do not apply to a changed protocol, because its quorums are no majorities. */
  readonly ignoredRules?: readonly MajorityRule[] | undefined;
  /** Network, disks and load stay well within ZooKeeper's limits, so the promise `nothing-given-up` applies. */
  readonly healthy?: HealthyPlan | undefined;
  /**
   * How often the state of servers is inspected at random moments, relative to the rate of generated runs, which is 1.
   * Inspections have no influence on the run.
   */
  readonly inspections?: number | undefined;
  /** The names of checks that the user has written for what the code of clients reports. */
  readonly ownChecks?: readonly string[] | undefined;
  /** The checks that a user's test makes at the end of the run. A replay without the test repeats their results. */
  readonly endChecks?: readonly EndCheckPlan[] | undefined;
  /** Where user code sent each operation. Only recordings of runs that did not pass have it; it changes no run. */
  readonly places?: OperationLocations | undefined;
  readonly history?: HistoryPlan | undefined;
  /** What came from outside in a recorded run of `zabsim serve`. */
  readonly tape?: readonly TapeEntry[] | undefined;
  /** Present if the run uses real servers instead of simulated ones. It has what they reported in one round. */
  readonly real?: RealRecording | undefined;
  /** The classes that the Java clients run. Without them, those clients replay the actions recorded in `code`. */
  readonly java?: JavaClients | undefined;
  /** What this run breaks on purpose, such as locks, to verify that the user's test can fail. No file stores it. */
  readonly control?: Control | undefined;
  /** The original run, if the plan comes from a recording. `zabsim replay` compares its own run with it. */
  readonly recorded?: RecordedPlan | undefined;
}

/**
 * The ways to make locks useless, to verify that a test can fail: each client with code gets a private tree, or private
 * ephemerals. With `unfenced` it gets a private tree whose znodes all show the same zxids, so fencing tokens fail too.
 */
export type Isolation = (typeof ISOLATIONS)[number];
const ISOLATIONS = ['trees', 'ephemerals', 'unfenced'] as const;

/** The other things that Zabsim can break in the requests, answers and events of user code, to see if a test fails. */
export type Sabotage =
  | 'droppedEvents'
  | 'droppedLaterEvents'
  | 'doubledEvents'
  | 'droppedAnswers'
  | 'lostUpdates'
  | 'lostCreates'
  | 'lostParents'
  | 'lostEphemerals'
  | 'lastingEphemerals'
  | 'doubledWrites'
  | 'refusedWrites'
  | 'repeatedNumbers'
  | 'phantomZnodes'
  | 'staleReads'
  | 'emptyReads';

export type Control = Isolation | Sabotage;

export const isIsolation = (control: Control): control is Isolation =>
  ISOLATIONS.some((one) => one === control);

/** In a run that disables locks, the name of a znode that only one client sees begins with this text. */
export const PRIVATE_MARK = '~zabsim';

/** In a run that loses creates on purpose, the name of a lost znode, which nobody sees, begins with this text. */
export const LOST_MARK = '~lost-by-zabsim';

/** The name of a scenario that has none. Reports then call it by its file alone. */
export const UNNAMED = 'unnamed';

/** The upper limit of `inspections`. At this rate nearly every change of a small ensemble is inspected. */
export const MAX_INSPECTIONS = 100;

export interface HealthyPlan {
  /**
   * While nothing fails, a waiting client must get its next answer within this time. If absent, a request must be
   * answered by the time that network, disks and threads have no work left.
   */
  readonly answersWithinMs?: number | undefined;
}

/** Client → line of code (`src/lock.ts:31:15`) → the numbers of its operations there, and its `StatementNumbers`. */
export type OperationLocations = Readonly<Record<string, Readonly<Record<string, readonly number[]>>>>;

/** A server that starts with another release than the ensemble's. */
export interface ServerRelease {
  readonly sid: Sid;
  readonly release: string;
}

/** The defect of an older release that a scenario shows. */
export interface HistoryPlan {
  /** `ZOOKEEPER-1419`. */
  readonly issue: string;
  /** What goes wrong, in a few words. */
  readonly title: string;
  /** The promise that releases with the defect break. */
  readonly breaks: string;
  /** The harm that a run finds for the broken promise. */
  readonly harm?: Harm | undefined;
  /** The issue of ZooKeeper that describes a defect that was first found with Zabsim. */
  readonly publishedAs?: string | undefined;
  /** The releases of real servers that have shown the defect. Without `script`, the scenario itself shows it. */
  readonly reproduced?:
    { readonly releases: readonly string[]; readonly script?: string | undefined } | undefined;
  /** Why real servers have not shown the defect, in whole sentences. */
  readonly notShown?: string | undefined;
  /** The file that describes the defect for ZooKeeper's developers. */
  readonly report?: string | undefined;
}

/** Identifies the run that a failure file or a tape has recorded. */
export interface RecordedPlan {
  readonly seed: string;
  /** The promise that the run broke; undefined if a tape was recorded. */
  readonly promise?: string | undefined;
  /** The rule of that promise, or a hash of the missed expectation. */
  readonly rule?: string | undefined;
  /** The scenario to which a campaign has added faults. The first `ownFaults` entries of the timeline are its own. */
  readonly around?:
    | { readonly scenario: string; readonly config?: string | undefined; readonly ownFaults: number }
    | undefined;
  /** A hash of each fault that was injected. */
  readonly struck?: readonly string[] | undefined;
  /** The version of Zabsim. */
  readonly version: string;
  /** The build id of Zabsim. Undefined if the file is older than these ids. */
  readonly build?: string | undefined;
  /** Undefined if the recording was interrupted. */
  readonly fingerprint?: string | undefined;
  /** The command that runs the user's test from which the code of the clients came. */
  readonly test?: string | undefined;
  /** Only if the run was on real servers. */
  readonly real?: RecordedServers | undefined;
  /** Only if the run had Java clients. */
  readonly java?: RecordedClasses | undefined;
}

/** Java clients give the same run only with the same classes and the same JDK. */
export interface RecordedClasses {
  /** The hash of all classes of the class path. */
  readonly classes: string;
  readonly jdk: string;
}

/** Real servers repeat a run only with the same classes and JDK. Several releases are separated by commas. */
export interface RecordedServers {
  readonly zookeeper: string;
  /** The hash of ZooKeeper's classes. */
  readonly jars: string;
  readonly jdk: string;
  /** The values of `--property`, if there were any. A replay only compares and prints them, and never applies them. */
  readonly properties?: readonly string[] | undefined;
}

/** As in the `to:` of an expectation about answers. Other requests, such as sync and close, are neither. */
export type RequestKind = 'reads' | 'writes';

export type Expectation = { readonly text: string; readonly source: string } & ExpectationPlan;

/** The faults of the scenario and those of its tape. */
export const allFaults = ({
  timeline,
  tape = [],
}: Pick<RunPlan, 'timeline' | 'tape'>): readonly TimelineEntry[] => [
  ...timeline,
  ...tape.flatMap(({ input }) => (input.kind === 'fault' ? [input.fault] : [])),
];

/** A text that the HTML page of a run shows at a time or at an event. It has no influence on the run. */
export type Caption = { readonly say: string } & (
  { readonly atMs: number } | { readonly when: CaptionEvent }
);

/** The `count`-th event of this kind since `sinceMs`, on this server or on any. */
export interface CaptionEvent {
  readonly event: TraceEventType;
  readonly fields: FieldValues;
  readonly server: Sid | undefined;
  readonly count: number;
  readonly sinceMs: number;
}

export interface EndCheckPlan {
  readonly check: string;
  /** What the check has found wrong in the recorded run. */
  readonly because?: string | undefined;
}

/** Returns the health probes of the supervisor, and those that rollouts install. */
export const allProbes = ({
  supervisor,
  timeline,
}: Pick<RunPlan, 'supervisor' | 'timeline'>): readonly HealthProbes[] => [
  supervisor ?? {},
  ...timeline.flatMap(({ fault }) => (fault.kind === 'rollout' ? (fault.probes ?? []) : [])),
];

/** A plan and a seed, which together determine a run. */
export interface PlannedRun {
  readonly plan: RunPlan;
  readonly seed: string;
}

/** Whether a person wrote the plan, as opposed to one that Zabsim generated, shrank or recorded. */
export const isHandWritten = (plan: RunPlan | undefined): boolean =>
  plan?.idleFaults !== undefined && plan.recorded === undefined;
