import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Channel } from '../../../protocol/host.ts';
import type { ConnectionId, Sid } from '../../../protocol/ids.ts';
import type { CallKind } from '../catalogues/call-faults.ts';
import type { Micros } from '../../kernel/time.ts';
import type { ServerKind } from '../../run/server-kind.ts';
import type { RunPlan } from './plan.ts';

/**
 * Everything that the JVMs of real servers have reported in one round. The rest of such a run is simulated, so the
 * plan, the seed and this recording repeat the round exactly, without Java.
 */
export interface RealRecording {
  /** The implementation of these servers. JSON cannot hold code, so whoever loads a stored plan supplies it. */
  readonly kind?: ServerKind | undefined;
  /** In order of time. */
  readonly reports: readonly RecordedReport[];
  /** How much longer the round really took than its clock shows, because the clock waited for a busy machine. */
  readonly lagMs: number;
  /** Only for a round in virtual time, which has no `reports`. */
  readonly lockstep?: Lockstep;
}

/**
 * Real servers that run only when they are asked to. With `open`, live JVMs answer, so the plan can be changed and run
 * with any seed. With `answers`, the recorded answers of one run are replayed in order.
 */
export type Lockstep = {
  /** The number of the round. Each round has the same faults, but another timing and order of the threads. */
  readonly round: number;
  /** The servers for a second, longer run, which measures an outage that is not over at the end of this run. */
  readonly longer?: Lockstep;
  readonly builds?: readonly ServerBuild[];
  readonly onReached?: OnReached | undefined;
} & ({ readonly open: (plan: ServersPlan) => AskServer } | { readonly answers: readonly string[] });

/** What the jars of one release can run. */
export interface ServerBuild {
  readonly release: string;
  readonly hasNetty: boolean;
}

/** What the JVM needs of a plan. */
export type ServersPlan = Pick<
  RunPlan,
  'ensemble' | 'timeline' | 'clients' | 'data' | 'dns' | 'preempt' | 'suspend' | 'statedSettings'
>;

/** Is told which instrumented lines of a patch (`probes`) a server has executed since its last reported event. */
export type OnReached = (sid: Sid, probes: readonly number[], at: Micros) => void;

/** Returns a line for each report of the server. For a `turn`, it ends with the next alarm's time, or −1, and `;`. */
export type AskServer = (sid: Sid, request: ServerRequest) => string;

type ServerRequest =
  | InspectionRequest
  | { readonly kind: 'change'; readonly change: FileChange; readonly setup: JvmSetup }
  /** Lets the server's threads run until all of them wait. With `setup`, a new process starts first. */
  | {
      readonly kind: 'turn';
      readonly setup: JvmSetup | undefined;
      readonly commands: readonly Command[];
      readonly turn: Turn;
    };

/** Asks for an inspection, which a separate process outside of the run does. The answer begins with FINDINGS. */
export type InspectionRequest = { readonly kind: 'inspect'; readonly seed: number } & InspectionTask;

export type InspectionTask =
  | { readonly of: 'memory' }
  | { readonly of: 'disk'; readonly cuts: readonly Cut[]; readonly isStandalone: boolean }
  | { readonly of: 'snapshots'; readonly txns: readonly TestSnapshotTxn[]; readonly areLast: boolean };

/** A committed txn. For each of `stops`, a test snapshot is written up to that path (`''`: any) before the txn. */
export interface TestSnapshotTxn {
  readonly base64: string;
  readonly stops: readonly string[];
}

/** A run without checkers makes no inspections, so it skips the recorded answers that begin with this line. */
export const FINDINGS = 'findings\n';

/** The server's clocks, its scheduler's seed, and the delay of a preempted thread (−1 while the clock is frozen). */
export type Turn = readonly [elapsed: Micros, wall: Micros, seed: number, delay: Micros];

export interface JvmSetup {
  readonly config: EnsembleConfig;
  /** Grows when the operator replaces a zoo.cfg that ZooKeeper may have edited, even by one with the same members. */
  readonly edition: number;
  /** The server's release, as a plan names it. Undefined if it is the release of the ensemble. */
  readonly release: string | undefined;
}

export type Command =
  | readonly ['start' | 'threads' | 'busy' | 'dataDamaged' | 'listCalls']
  | readonly ['clock', nowMs: number, rate: number, limitMs: number]
  | readonly ['answer', question: number, succeeds: boolean]
  /** The IP address is −1 if the name does not resolve. */
  | readonly ['resolved', question: number, ip: number]
  | readonly ['aimAtCall', aim: number, hangs: boolean, CallKind, count: number, ...methods: string[]]
  | readonly ['endAim', aim: number]
  | readonly ['diskFails' | 'slowCpu', boolean]
  | readonly ['accept', ConnectionId, Channel | 'secure', remoteHost: string]
  /** A `reset` before `connected` is a refusal. */
  | readonly ['connected' | 'timedOut' | 'closed' | 'reset' | 'writable' | 'partOfPacket', ConnectionId]
  | readonly ['data', ConnectionId, Uint8Array];

/** What a crash or a fault does to the data folder. Each damage is answered with the report `damaged`. */
export type FileChange =
  { readonly kind: 'cut'; readonly files: readonly Cut[] } | { readonly kind: 'backup' } | Damage;

/**
 * What a crash does to a file. A log keeps its length, and has zeros from `end` on. A file with `base64` gets that
 * content back. A file with neither field is deleted, and one with `end: 0` is emptied.
 */
export type Cut = Readonly<{ file: string; end?: number; base64?: string }>;

export type Damage =
  | { readonly kind: 'wipe' | 'restore' | 'loseSnapshot' | 'loseLog' | 'flipBit snapshot' }
  /** `draw` in [0, 1) chooses the record. */
  | { readonly kind: 'flipBit log'; readonly draw: number }
  | { readonly kind: 'copyData'; readonly source: Sid };

/** The line is JSON; `sim/addons/java/proxy/jvm.ts` has its type. */
export type RecordedReport = readonly [at: Micros, sid: Sid, line: string];
