/** The explanation of a failure, as `--json` prints it. `sim/explain` makes it. */
import type { Cause, CauseId } from '../catalogues/causes.ts';
import type { TraceEventType } from './trace-events.ts';
import type { Wait } from './wait.ts';
import type { Trials } from './trial.ts';

/** Longer runs are not explained: that needs about 300 bytes for each event, and could use up the heap. */
export const MAX_EXPLAINED_EVENTS = 3_000_000;

export interface Chain extends Trials {
  /** The time of the failure that the chain explains. */
  readonly atMs: number;
  /** The events that led to the failure, oldest first. Empty if the trace does not show its cause. */
  readonly links: readonly ChainLink[];
  /** For a broken promise, the rule of ZooKeeper that the marked link violates. Otherwise it's empty. */
  readonly rules: readonly ChainRule[];
  /** The outage that is part of the chain, as an index into the result's `outages` or `readOutages`. */
  readonly outage?: { readonly of: 'outages' | 'readOutages'; readonly index: number };
  /** Where the time went, if the chain includes an outage, a slow request or a client that the leader did not hear. */
  readonly wait?: Wait;
  /** The faults that trials delete: those in `links`, and the last ones before the end of the failure. */
  readonly suspects?: readonly (Cause & { readonly link: ChainLink })[];
  /** The known defect that a trial in `remedies` removes from the release. */
  readonly defect?: string;
  /** The txn that the chain of a broken promise is about. Its links then have `copies`. */
  readonly txn?: { readonly zxid: string; readonly text: string };
  /**
   * The violation with which the chain of a broken promise begins. It may violate another promise. `shape` is a
   * signature that is the same in all failures that one mistake causes.
   */
  readonly origin?: { readonly promise: string; readonly rule: string; readonly shape: string };
}

/** Whether the chain explains a broken promise. Such a chain is called a story. */
export const isStory = (chain: Pick<Chain, 'origin'> | undefined): boolean => chain?.origin !== undefined;

/**
 * Whether two chains of one run begin with the same violation, or are about the same txn. Equal zxids are not enough,
 * because two leaders of one epoch can give the same zxid to different txns.
 */
export const isSameFailure = (one: Chain | undefined, other: Chain | undefined): boolean =>
  (one?.origin !== undefined && one.origin.shape === other?.origin?.shape) ||
  (one?.txn !== undefined && one.txn.zxid === other?.txn?.zxid && one.txn.text === other.txn.text);

export interface ChainLink {
  readonly atMs: number;
  /** A whole sentence. */
  readonly text: string;
  /** The line of the scenario or of the code. */
  readonly place?: string;
  /** If the same thing happened several times: how often, and the time of the last. */
  readonly times?: number;
  readonly untilMs?: number;
  /** The znode of a change, a request or a watch event. A multi request has the znode of its first operation. */
  readonly path?: string;
  /** If the link is a fault: its index in `faults` of the result. */
  readonly fault?: number;
  /** If the link is a fault, a limit or another entry of the catalogue of causes: its id there. */
  readonly cause?: CauseId;
  /**
   * What deleting this fault's entry from the timeline did. `needed`: the failure is gone. `oneOf`: it helps only if
   * the other `oneOf` faults are deleted too. `prolongs`: the wait is shorter. Missing if no trial showed an effect.
   */
  readonly tested?: 'needed' | 'oneOf' | 'prolongs';
  /** The servers that have the chain's `txn` on their disks after this link, in the log or in a snapshot. */
  readonly copies?: readonly string[];
  /** In a story, a step that a short report may leave out. It drops the steps with the highest ranks first. */
  readonly rank?: number;
  /** In the chain of a broken promise, the id of the rule that this step violates. */
  readonly violates?: string;
  /** Marks the first link that violates a rule. If a known defect is to blame, the run without it lacks this step. */
  readonly isViolation?: true;
  /** Present if the link is a finding of this promise's checker. `proof` is then the last event before it. */
  readonly promise?: string;
  readonly proof: Proof;
}

/** The trace event that a link shows. */
export interface Proof {
  readonly event: TraceEventType;
  /** The server or client of the event. Missing for a fault, and for an event that no process has emitted. */
  readonly who?: string;
  readonly atMs: number;
  /** The position of the event in the trace. It orders the events that have the same time. */
  readonly index: number;
}

interface ChainRule {
  readonly id: string;
  readonly text: string;
}

/** What the clients did before a check of user code failed. This type and StoryStep are public API. */
export interface CheckStory {
  /** The source location of the call that the check judged. Missing for an end check, and if the line is unknown. */
  readonly place?: string;
  /**
   * What clients without user code were waiting for, and which clients had exited for good. For the waits of user code,
   * see `evidence`.
   */
  readonly awaits: readonly string[];
  /** The clients that the check or its message names. */
  readonly clients: readonly string[];
  /** The znodes involved, with those below them. */
  readonly paths: readonly string[];
  /** The operations, calls, faults and session changes, oldest first. A long run keeps the 300 most relevant. */
  readonly steps: readonly StoryStep[];
  /** How many steps there were, including those that `steps` leaves out. */
  readonly total: number;
}

export interface StoryStep {
  /** For a write the time of its commit, otherwise that of the answer. */
  readonly atMs: number;
  /** The client. Missing for a fault. */
  readonly who?: string;
  readonly text: string;
  /** Only for a write. */
  readonly change?: 'created' | 'changed' | 'deleted';
  readonly session?: string;
  /** If the client had several sessions: which one this is, from 1. */
  readonly sessionNumber?: number;
  /** The text already contains the id of the session, so reports do not repeat it. */
  readonly namesSession?: true;
  /** The source location, without the folder that all locations of the run share: `lock.ts:31:15`. */
  readonly place?: string;
  /** The step is a call of a shared fake: a test's object that all simulated Java processes call. */
  readonly isOfFake?: true;
  /** When the client made the request, if that was long before `atMs`. */
  readonly sentMs?: number;
  /** When the client got the result of a write, if that was long after its commit. */
  readonly answeredMs?: number;
  /** How relevant the step is to the failed check, from 0 for the most relevant. Reports show the first ranks. */
  readonly rank?: number;
  /** How many steps are left out just before this one. */
  readonly leftOut?: number;
  /** If the client repeated the operation and got the same answer: how often, and until when. */
  readonly times?: number;
  readonly untilMs?: number;
}
