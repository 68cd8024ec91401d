/** What happened to a real ensemble, as far as its logs tell. Times are those of `Logs`. */
import type { Sid } from '../../../protocol/ids.ts';
import type { CauseId } from '../../../sim/model/catalogues/causes.ts';
import type { ExplainedSession } from './clients/explain.ts';
import type { Logs, Span } from './facts.ts';
import type { Symptom } from './symptoms/symptom.ts';

/** The logs, and the incident that was diagnosed from them. */
export interface Analysis {
  readonly logs: Logs;
  readonly incident: Incident;
}

export interface Incident {
  /** An outage needs evidence that no quorum served, and `none` needs evidence that one served all the time. */
  readonly verdict: 'outage' | 'none' | 'unknown';
  readonly span: Span;
  readonly release: string | undefined;
  readonly servers: readonly { readonly sid: Sid; readonly isObserver: boolean; readonly hasLog: boolean }[];
  /** Each setting comes from the logs, or else from a zoo.cfg. It is absent if neither tells. */
  readonly settings: { readonly tickTime?: number; readonly initLimit?: number; readonly syncLimit?: number };
  /** The logs are those of a standalone server. Its terms are the times in which it served. */
  readonly isStandalone: boolean;
  readonly leaders: readonly Leadership[];
  readonly splitBrains: readonly SplitBrain[];
  /** The times in which single servers had no leader, whatever the others had. */
  readonly leaderless: readonly Leaderless[];
  readonly outages: readonly LoggedOutage[];
  /** All faults, including those that caused no outage. */
  readonly faults: readonly LoggedFault[];
  readonly sessionsExpired: number;
  /** The sessions in the lines of clients, the worst fate first. */
  readonly sessions: readonly ExplainedSession[];
  /** Those of the logs, with advice that fits their servers. */
  readonly symptoms: readonly Symptom[];
  /** Expired sessions, servers that did not come back, slow disks, refused connections, known defects. */
  readonly findings: readonly LogFinding[];
  /** What the logs lack and could change the answer, the weightiest first, and how to get it. */
  readonly missing: readonly { readonly text: string; readonly advice?: string }[];
}

/** The term of a leader: the time in which it had a quorum. */
export interface Leadership extends Span {
  readonly sid: Sid | undefined;
  readonly epoch: number | undefined;
}

/** A time in which two leaders each had a quorum of their own members. The side of the older leader comes first. */
export interface SplitBrain extends Span {
  readonly sides: readonly { readonly leader: Sid | undefined; readonly followers: readonly Sid[] }[];
}

/** A time in which a server had no leader, by its own lines. */
export interface Leaderless extends Span {
  readonly sid: Sid | undefined;
  /** The lines lack its beginning or its end. */
  readonly isCutOff: boolean;
  /** No line shows that the server got a leader afterwards. */
  readonly isOpen: boolean;
  /** The server refused clients in this time. */
  readonly refusedClients: boolean;
  /** No other line shows that it had no leader. A standalone server refuses clients too, while it loads its data. */
  readonly hasOnlyRefused: boolean;
  /** The server voted with zxid 0, as in a new ensemble. */
  readonly isFirstStart: boolean;
  /** A symptom tells why. */
  readonly isExplained: boolean;
  /** A clause for people, about the server as "it". Undefined if its lines do not tell why. */
  readonly because: string | undefined;
  /** The id of the symptom that `because` describes, if any. */
  readonly symptom?: string | undefined;
  /** What to do, if failures of TLS or SASL kept the server out. */
  readonly advice?: string | undefined;
}

/** A time in which nobody could write. */
export interface LoggedOutage extends Span {
  /** The outage may have begun earlier or lasted longer than the logs show. */
  readonly isCutOff: boolean;
  /** When there was a leader again. Undefined if the ensemble never lost it, or got none. */
  readonly leaderAt: number | undefined;
  /** The leader kept its role, but writes stalled. */
  readonly hadLeader: boolean;
  /** The first write under the new leader, if clients were waiting to make it. */
  readonly firstWriteAt: number | undefined;
  /** A clause for people that follows "because". Code uses `causes` instead. Undefined if the cause is unknown. */
  readonly because: string | undefined;
  /** The part of `because` about failures of TLS or SASL, if they are among the causes, and what to do about them. */
  readonly handshakes?: string | undefined;
  readonly advice?: string | undefined;
  /** First what began the outage, then what prolonged it. */
  readonly causes: readonly IncidentCause[];
  /** The servers that caused the outage. */
  readonly servers: readonly Sid[];
  readonly faults: readonly LoggedFault[];
  readonly phases: readonly { readonly name: string; readonly ms: number }[];
}

/** The names of causes in `--json`. reports/manual/causes.md explains them. */
export type IncidentCause = Extract<
  CauseId,
  | LoggedFault['kind']
  | 'silence'
  | 'noQuorum'
  | 'leaderLeft'
  | 'reconfig'
  | 'zxidRollover'
  | 'threadDied'
  | 'outOfMemory'
  | 'overload'
  | 'initLimit'
  | 'defect'
  | 'cannotStart'
  | 'cannotFollow'
  | 'noConnection'
  | 'membersDiffer'
  | 'tlsFailed'
  | 'saslFailed'
  | 'unknown'
>;

/** The kinds have the names of the faults in scenarios. */
export interface LoggedFault {
  readonly kind: 'crash' | 'pause' | 'isolate' | 'partition' | 'stallDisk' | 'fullDisk' | 'failWrites';
  readonly sid: Sid;
  /** For a partition, the servers that this server could not reach. */
  readonly peers?: readonly Sid[];
  readonly from: number;
  /** Undefined if the fault lasts beyond the logs. */
  readonly to: number | undefined;
  /** The logs only show that the server was silent. It may as well have been cut off, or without power. */
  readonly isGuess?: boolean;
  /** The logs lack the beginning or the end of the fault, so its length is an estimate. */
  readonly isUnseen?: boolean;
}

export interface LogFinding {
  readonly subject: 'sessions' | 'servers' | 'disks' | 'connections' | 'defects';
  readonly at: number;
  readonly sid: Sid | undefined;
  readonly text: string;
  readonly advice?: string;
  /** What a known defect does. The advice begins with it too. */
  readonly description?: string;
  /** The issue of a known defect. */
  readonly issue?: string;
  /** The way out of a known defect that lasts until somebody acts. It is about `sid`, and the advice has it too. */
  readonly workaround?: string;
  /** The symptom from which the finding follows. */
  readonly symptom?: string;
}
