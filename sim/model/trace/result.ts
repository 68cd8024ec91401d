import { sum } from '../../kernel/numbers.ts';
import type { Lack, Outcome, PartOutcome, SubjectOutcome } from './outcome.ts';
import type { SessionId, Sid } from '../../../protocol/ids.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { FaultKind } from '../catalogues/fault-kinds.ts';
import type { Meaning } from '../catalogues/harm.ts';
import type { Cause } from '../catalogues/causes.ts';
import type { Chain, CheckStory } from './chain.ts';
import type { IdleFault } from './idle-fault.ts';
import type { Latency, ObserverLag, Overload, Peak } from './load.ts';
import type { Liveness } from './liveness.ts';
import type { AbsentServer, LongAbsence, ServerResult, SplitBrain, VoteStorm } from './server-findings.ts';
import type { ProbeKills, RolloutResult, Unfinished } from './supervision.ts';
import type { Party } from './party.ts';
import type {
  ClientEvidence,
  JavaEvidence,
  LibraryDefect,
  SwallowedError,
  UncontrolledCall,
} from './java-evidence.ts';
import type { BrokenBy } from './broken-by.ts';
import type { UnreachableAddress } from './unreachable.ts';
import type { HandshakeRefusal, OfOtherLines } from '../catalogues/refusals.ts';

export type { BrokenBy };

/** The result of a run, as `--json` prints it. An optional list of findings is missing if it would be empty. */
export interface RunResult {
  /** The scenario that was run. */
  readonly scenario: string;
  /** The seed of the run. */
  readonly seed: string;
  /** The version of Zabsim. */
  readonly version: string;
  // The simulated world does not know the build, so the caller that starts the run fills it in.
  /** The build of Zabsim: the same one gives the same run. */
  readonly build?: string;
  /** The release of servers and clients. If missing, `repaired`. */
  readonly release?: string;
  /** The release that the scenario has without `--release`. */
  readonly ownRelease?: string;
  /** The path of the zoo.cfg whose ensemble has replaced that of the scenario. */
  readonly config?: string;
  /** With Java clients: the value of `--class-path`. */
  readonly classPath?: string;
  /** With Java clients: the values of `--maven`. */
  readonly maven?: readonly string[];
  /** `kept` if the run is green, `broken` if a promise was broken, and `failed` for any other failure. */
  readonly verdict: 'kept' | 'broken' | 'failed';
  /** The worst result in `outcomes`: `held`, `notTested` or `failed`. */
  readonly outcome: Outcome;
  /** The result of each promise, check, expectation and fault. Promises come first, and then expectations. */
  readonly outcomes: readonly PartOutcome[];
  /** Nothing has failed, but the run is red because something was not tested. Never in a run of many. */
  readonly notShown?: true;
  /** The run is red only for a doubt or an advice, under `--strict`. */
  readonly failsStrict?: true;
  /** A hash of all trace events, 16 hex digits. */
  readonly fingerprint: string;
  /** How long the run took in virtual time. */
  readonly virtualMs: number;
  /** How long the run took in real time. */
  readonly wallMs: number;
  /** The number of events that the event queue has run. */
  readonly events: number;
  /** The number of delivered packets. */
  readonly messages: number;
  /** The numbers of client requests. An `unknown` one got no reply, and may have taken effect. */
  readonly operations: { readonly ok: number; readonly failed: number; readonly unknown: number };
  /** How many operations ended with each error, such as `{"NONODE": 4}`. */
  readonly errors: Readonly<Record<string, number>>;
  /** How many of the operations in `errors` had ended before any server served. */
  readonly failedBeforeService: number;
  /** Each leader that was established, in order. A standalone server is not listed. */
  readonly leaders: readonly { readonly epoch: number; readonly sid: Sid; readonly atMs: number }[];
  /** The state of each server at the end. */
  readonly servers: readonly ServerResult[];
  readonly promises: readonly PromiseResult[];
  /** The worst harm among the promises that did not hold. Missing if all held. */
  readonly harm?: Meaning['harm'];
  /** How many acknowledged writes a new leader lacked. Missing instead of 0 if another kind of loss is possible. */
  readonly lostWrites?: number;
  /** No write of a client has succeeded during the scenario, so none could be lost. */
  readonly nothingWritten?: true;
  /** Each entry of the scenario's `expect`, and whether it was met. */
  readonly expectations: readonly ExpectationResult[];
  /** Whether and when a write succeeded after all faults had ended. */
  readonly liveness: Liveness;
  /** The times in which clients could not write, oldest first. */
  readonly outages: readonly Outage[];
  /** The times in which clients could not read. */
  readonly readOutages: readonly Outage[];
  /** The length of `expiredSessions`. */
  readonly sessionsExpired: number;
  /** The sessions that expired, in order of time. */
  readonly expiredSessions: readonly ExpiredSession[];
  /** How long clients waited for replies to their reads and writes. Missing for a kind without replies. */
  readonly latency: { readonly reads?: Latency; readonly writes?: Latency };
  /** The most connection attempts and the most requests that clients made in one second. */
  readonly peaks: { readonly connectionAttempts?: Peak; readonly requests?: Peak };
  /** The times in which a server was saturated, the longest wait first. */
  readonly overloads?: readonly Overload[] | undefined;
  /** How far each observer that served during a commit was behind its leader. */
  readonly observerLag?: readonly ObserverLag[];
  /** The times in which several leaders could commit, oldest first. */
  readonly splitBrains?: readonly SplitBrain[];
  /** The members that did not serve when the fault phase ended. */
  readonly absentServers?: readonly AbsentServer[];
  /** The members that needed 10 s or more to rejoin the ensemble, in the order of their return. */
  readonly longAbsences?: readonly LongAbsence[];
  /** The largest storm of votes between an observer and the voters. */
  readonly voteStorm?: VoteStorm;
  /** The rolling restarts that have begun, in order. */
  readonly rollouts?: readonly RolloutResult[];
  /** Present if an ordered start still held a pod back when the fault phase ended. */
  readonly blockedStart?: Unfinished;
  /** The servers that were killed because a health probe failed. */
  readonly probeKills?: readonly ProbeKills[];
  /** With `--real`: the threads of each deadlock, uncaught exception, stuck server and busy thread. */
  readonly java?: readonly JavaEvidence[];
  /** With Java clients: their threads and their log. */
  readonly javaClients?: ClientEvidence;
  /** The errors that Java code has left unhandled, and that fail no run. */
  readonly swallowed?: readonly SwallowedError[];
  /** The fields, captured values and in-memory databases of which each Java process has changed its own copy. */
  readonly unshared?: readonly string[];
  /** The addresses that Java code has tried to reach, but that do not exist in the simulation. */
  readonly unreachable?: readonly UnreachableAddress[];
  /** The calls of Java code whose results do not follow from the seed. */
  readonly uncontrolled?: readonly UncontrolledCall[];
  /** The handshakes that were refused. */
  readonly refusals?: readonly HandshakeRefusal[];
  /** All faults that were injected, in order. */
  readonly faults: readonly FaultResult[];
  /** The faults that had no effect, if the plan asks for them. */
  readonly idleFaults?: readonly IdleFault[];
  /** The faults outside the fault model, and what is not promised after them. */
  readonly outsideModel: readonly OutsideFault[];
  /** The clients with user code that were still waiting when the fault phase ended. That need not be a mistake. */
  readonly waiting?: readonly WaitingClient[];
}

export interface WaitingClient {
  /** The client that was waiting at the end. If it waited for several things, the entry describes the latest. */
  readonly client: string;
  /** What the client waited for: a watch, a reply, a timer or a polled znode, such as `its watch on /ready`. */
  readonly for: string;
  /** When the wait began. */
  readonly sinceMs: number;
  /** The source location of the wait, if it is known: `/project/lock.ts:31:15`. */
  readonly place?: string;
  /** If the client polled the znode in `for`: how many requests it had sent for it since `sinceMs`. */
  readonly polls?: number;
  /** `{rule, lines}`: why the wait looks like a hang, by a rule of `code-progresses`. It breaks no promise. */
  readonly suspicion?: { readonly rule: string; readonly lines: readonly string[] };
}

/** A promise that did not hold has `harm` and `meaning`, also after a fault that ZooKeeper need not survive. */
export interface PromiseResult extends Partial<Meaning> {
  readonly name: string;
  /** False also if the promise has `voidedBy` or `unknown`. */
  readonly kept: boolean;
  /** The promise is broken, and the scenario expects that with `is: broken`. */
  readonly isExpected?: true;
  /** How many times the promise was checked. */
  readonly checked: number;
  /** Evidence that the promise was tested and kept, if the checker can say more than `checked`. */
  readonly witness?: string;
  /** If the promise was not kept: the first contradiction, with what was seen, when and where. */
  readonly evidence?: readonly string[];
  /** The lines of `evidence`, each with its kind. `--json` leaves them out. */
  readonly lines?: readonly EvidenceLine[];
  /** The id of the rule that the first contradiction violates: one of the ways in which this promise can be broken. */
  readonly rule?: string;
  /** `rule` checks a single decision of a simulated process, so Zabsim's model is to blame, and not ZooKeeper. */
  readonly stepRule?: true;
  /** Only with `stepRule`: the promises that the run breaks after the wrong decision, in order of time. */
  readonly goesOnToBreak?: readonly string[];
  /** The signature of the failure. Failures with the same one probably show the same defect. `--json` leaves it out. */
  readonly shape?: string;
  /** Whom and what the first contradiction is about. `--json` leaves it out. */
  readonly concerns?: {
    readonly parties: readonly Party[];
    readonly sessions?: readonly SessionId[] | undefined;
    readonly zxids?: readonly Zxid[] | undefined;
  };
  /** The time of the later of the two events that contradict each other. */
  readonly atMs?: number;
  /**
   * Why the promise is not judged, such as a limit of a search, or an overloaded ensemble. The verdict is then
   * `failed`.
   */
  readonly unknown?: string;
  /** Why a promise that was kept is not tested, although the scenario or code has asked for it. */
  readonly notTested?: string;
  readonly lacks?: Lack;
  /** The outcome of each section, resource or deadline. */
  readonly subjects?: readonly SubjectOutcome[];
  /** The promise was kept, but something happened that many users wrongly believe to be ruled out. */
  readonly knownGap?: readonly string[];
  /** For a check of user code: what the clients had done to znodes. */
  readonly story?: CheckStory | undefined;
  /** The events that led to the broken promise. Missing if the run is too long to be explained. */
  readonly chain?: Chain | undefined;
  /** An earlier fault that ZooKeeper need not survive, and that so excuses the failure: `wipe: zk3 at 12.000 s`. */
  readonly voidedBy?: string;
  /**
   * The configuration because of which ZooKeeper does not give this promise. `forceSync=no` is named if a power failure
   * has destroyed acknowledged txns. Only real servers give `refused handshakes` and `settings that need a follower`.
   */
  readonly givenUpBy?: 'forceSync=no' | 'a disagreement about the voters' | OfOtherLines;
  /** The responsible known defects. Missing if none that can do this harm makes a difference, or with `unexplained`. */
  readonly brokenBy?: BrokenBy;
  /** Why Zabsim has not looked for these defects, as a clause. One reason is `--no-causes`. */
  readonly unexplained?: string | undefined;
  /** Only for Java clients: the known defect of Curator whose typical events explain every contradiction. */
  readonly libraryDefect?: LibraryDefect;
}

/**
 * The kinds of lines in evidence, in the order in which they appear.
 * - `fact`: what contradicts the promise.
 * - `stall`: what a server or the probe was stuck at when the run ended.
 * - `location`: the source location at which the code of a client failed.
 * - `clue`: a likely mistake in the code of a client.
 * - `wait`: what the code of a client was waiting for.
 */
export const EVIDENCE_KINDS = ['fact', 'stall', 'location', 'clue', 'wait'] as const;

export type EvidenceKind = (typeof EVIDENCE_KINDS)[number];

export interface EvidenceLine {
  readonly kind: EvidenceKind;
  readonly text: string;
  /** `text` without the ids of sessions. Missing if it has no such ids. */
  readonly brief?: string;
  /** The source location. Only lines of the kind `location` have it. */
  readonly place?: string;
}

/**
 * Whether a promise was kept. `void`: it was broken, or could not be decided, after a fault that ZooKeeper does not
 * promise to survive. `unknown`: it is not judged.
 */
export function stateOfPromise({
  kept,
  voidedBy,
  unknown,
}: PromiseResult): 'kept' | 'broken' | 'void' | 'unknown' {
  if (kept) return 'kept';
  if (voidedBy !== undefined) return 'void';
  return unknown === undefined ? 'broken' : 'unknown';
}

export const isBroken = (promise: PromiseResult): boolean => stateOfPromise(promise) === 'broken';

/** Whether the promise fails its run: it is broken, and the scenario does not expect that. */
export const failsItsRun = (promise: PromiseResult): boolean =>
  isBroken(promise) && promise.isExpected !== true;

export interface FaultResult {
  /** The fault as the scenario describes it. */
  readonly text: string;
  readonly kind: FaultKind;
  /** Names this injection in any run of the same timeline. Only a simulated run has it. */
  readonly key?: { readonly address: number; readonly repetition: number } | undefined;
  /** The trigger of the fault. */
  readonly cause: string;
  readonly atMs: number;
  /** Absent for a fault that has no duration. */
  readonly endedAtMs?: number;
  /** The names of the fault's targets. Empty if the fault found none. */
  readonly struck: readonly string[];
  /** The targets of a `restart` that were running, and that it has stopped first. */
  readonly stopped?: readonly string[];
  /** The targets of a `restart` that were running, and that it has left as they were. */
  readonly leftRunning?: readonly string[];
}

export interface OutsideFault {
  /** The fault as the scenario describes it, such as `wipe: zk3`. */
  readonly fault: string;
  readonly atMs: number;
  /** The promises that ZooKeeper need not keep after this fault: all that had not been broken before. */
  readonly promises: readonly string[];
}

export interface ExpectationResult {
  readonly text: string;
  readonly met: boolean;
  readonly atMs?: number;
  /** If the expectation was not met, this says what was seen instead. */
  readonly seen?: string;
  /** What the run has shown that meets the expectation. */
  readonly witness?: string;
  /** Why an expectation that is met has tested nothing. */
  readonly notTested?: string;
  /** The events that explain why the expectation was not met. */
  readonly chain?: Chain;
}

/** A time during which clients could not write, or not read, whether or not they tried to. */
export interface Outage {
  readonly fromMs: number;
  /** Missing if the outage lasted until the fault phase ended. */
  readonly toMs?: number;
  readonly ms: number;
  /** True if no client could have been served. Such an outage ends when the first client is back. */
  readonly ensemble: boolean;
  /** The clients that had no service. One that comes back later than the others gets an outage of its own. */
  readonly clients: readonly string[];
  /** The affected client has no step that writes, so a report does not say that it could not write. */
  readonly neverWrites?: true;
  /** The client had no service at `toMs` either: an outage of the ensemble began, or the client stopped. */
  readonly notBack?: true;
  /** The events that led to the outage. Only the longest outages of a run have a chain. */
  readonly chain?: Chain | undefined;
  /** The state of the servers meanwhile, the longest first. It is for judges, and `--json` leaves it out. */
  readonly obstacles: readonly { readonly why: Obstacle; readonly ms: number }[];
  /** The limit that one client ran into, such as maxClientCnxns or jute.maxbuffer. */
  readonly limit?: Limit | undefined;
}

/** What ends or refuses a client's connection however healthy the ensemble is, such as jute.maxbuffer. */
export type Limit = Omit<Cause, 'atMs'>;

export type OutageKind = 'outages' | 'readOutages';

export const endOf = ({ fromMs, ms }: Pick<Outage, 'fromMs' | 'ms'>): number => fromMs + ms;

/** For how long these obstacles stood in the way during the outage. */
export const timeIn = ({ obstacles }: Outage, ...wanted: readonly Obstacle[]): number =>
  sum(obstacles, ({ why, ms }) => (wanted.includes(why) ? ms : 0));

/** Many clients give up after this time. A shorter outage that has ended is no reason for a warning. */
export const LONG_OUTAGE_MS = 10_000;

/**
 * The time before the first service is no outage, unless a fault, a limit or a server that starts later has made it
 * longer than this, or the service never began.
 */
export const MAX_STARTUP_MS = 3000;

/**
 * - `silent`: the servers had not heard from the client for the whole timeout of the session.
 * - `takenOver`: another process had taken the session over, and closed it.
 * - `gaveUp`: the client gave the session up, because no server had answered for longer than its timeout.
 * - `refused`: a server did not know the session, for example because it was a local session of another one.
 */
export type WhyExpired = 'silent' | 'takenOver' | 'gaveUp' | 'refused';

/** A session that ended in the fault phase, although its client had got its id, and had not closed it. */
export interface ExpiredSession {
  /** The client whose session it was. */
  readonly client: string;
  /** The id of the session. */
  readonly sessionId: string;
  /** When the servers had closed it, or when its client gave it up, whichever was first. */
  readonly atMs: number;
  /** The timeout of the session. */
  readonly timeoutMs: number;
  /** Why it expired: `silent`, `gaveUp`, `takenOver` or `refused`. */
  readonly why: WhyExpired;
  /** Its program had exited on purpose, or lost its power, without closing it. Reports do not count it as lost. */
  readonly abandoned?: true;
  /** The ephemeral znodes that the servers deleted with it. */
  readonly ephemerals: readonly string[];
  /** When the servers closed it. Missing for a local session, or if they had not by the end of `duration`. */
  readonly closedAtMs?: number;
  /** The critical sections that the client's code was in when the session expired or the client crashed. */
  readonly sections: readonly string[];
  /** Why it expired, as a chain of causes. Only the first few sessions that clients have lost have a chain. */
  readonly chain?: Chain | undefined;
}

/** The number of clients that lost at least one session. */
export const clientsWithLostSession = ({ expiredSessions }: RunResult): number =>
  new Set(expiredSessions.filter(({ abandoned }) => !abandoned).map(({ client }) => client)).size;

/** What keeps one client, or all clients, from being served at some moment. */
export type Obstacle =
  /** No server reaches a quorum of running voters. */
  | 'noQuorum'
  /** A server is down, is paused or is cut off, and those that depend on it have not noticed yet. */
  | 'detection'
  | 'election'
  /** So many servers are loading their data that the others are no quorum. For a client: all its servers are. */
  | 'loading'
  /** A leader is elected, but a quorum has not got its history yet. */
  | 'synchronization'
  /** A leader is elected, but too many of its followers try to connect to the address of its earlier pod. */
  | 'oldAddress'
  /** The disks of so many voters are stalled, full or failing that the others are no quorum. */
  | 'disk'
  /** The servers seem to serve, but requests get no reply. */
  | 'unanswered'
  /** The client has lost its connection. It pauses, then connects to the next server. */
  | 'connection'
  /** All servers that the client knows are down. For the ensemble: its standalone server is down or paused. */
  | 'serversDown'
  /** No server that the client knows can be reached. */
  | 'network'
  /** The client's servers are not in the ensemble at this time: they are looking for the leader, or catching up. */
  | 'serverLooking'
  /** The client's servers refuse its connections. */
  | 'refused'
  /** The client's session has ended, and it has opened no other. */
  | 'gaveUp';
