/** The parts of a result that say how long clients and observers waited, and how much clients asked for. */
import type { Sid } from '../../../protocol/ids.ts';
import type { WorkKind } from '../catalogues/cpu-costs.ts';
import type { EditTrial } from './trial.ts';

/** One kind of work that a server has done. `units` counts what its cost is per, such as the children of all lists. */
export interface ServerWork {
  readonly kind: WorkKind;
  readonly times: number;
  readonly units: number;
}

/** Clients that kept a server busy with one kind of request. */
export interface Sender {
  readonly clients: readonly string[];
  /** The operation, such as `getData`, or `connect` for new connections. */
  readonly op: string;
  /** How many of these requests were open at some moment of the period. */
  readonly times: number;
  /** The znode data and child names in those requests and their replies. */
  readonly bytes: number;
}

/** A time in which a server was saturated: it had more work than its cores, or one of its threads, could do. */
export interface Overload {
  /** The name of the server. */
  readonly server: string;
  /** When work began to wait, to 100 ms. */
  readonly fromMs: number;
  /** When the server had caught up. Missing if it had not by the end of `duration`. */
  readonly toMs?: number;
  /** How long it was saturated. */
  readonly ms: number;
  /** The most cores that were in use during 100 ms. */
  readonly peakCores: number;
  /** The longest time for which a request, a reply or a step waited for its thread. */
  readonly longestWaitMs: number;
  /** `{kind, times, units}`: the work that has cost the most, such as `child` with the lists and their children. */
  readonly work: ServerWork | undefined;
  /** The clients that sent the most in that time. Missing if the run wasn't repeated to explain it. */
  readonly senders?: readonly Sender[];
  /** The connections that the server accepted in the second half of that time. */
  readonly lateConnections: number;
  /** Clients kept connecting after the faults, and with `--vary timeline=null` the run ends without an overload. */
  readonly feedsItself?: true;
}

/** The worst of the overloads that have lasted until the end. */
export const finalOverload = (overloads: readonly Overload[] = []): Overload | undefined =>
  overloads.find(({ toMs }) => toMs === undefined);

/**
 * The time from a request to its reply, which may be an error. Operations without a reply are left out, and so are
 * `sync`, `auth`, `close` and requests about watches.
 */
export interface Latency {
  /** The number of measured replies. */
  readonly replies: number;
  /** The median of the latency. It may be up to 0.8 % too high. */
  readonly medianMs: number;
  /** The 99th percentile of the latency. It may be up to 0.8 % too high. */
  readonly p99Ms: number;
  /** The highest latency. */
  readonly worstMs: number;
  /** When the slowest reply came. */
  readonly worstAtMs: number;
  /** `{fromMs, averageMs}`: the second with the highest average latency. */
  readonly worstSecond: { readonly fromMs: number; readonly averageMs: number };
  /** Only for slow writes: the edits that made them faster. They have the form of a chain's `remedies`. */
  readonly remedies?: readonly EditTrial[];
  /** Only for writes: how long an fsync typically took on the disks of a quorum, while the slowest write waited. */
  readonly fsyncMs?: number;
}

/** The times from the commit of a txn until this observer had applied it, or had stopped serving without it. */
export interface ObserverLag extends Pick<Latency, 'medianMs' | 'p99Ms' | 'worstMs' | 'worstAtMs'> {
  readonly sid: Sid;
  readonly name: string;
  /** How many txns were committed while it served. */
  readonly txns: number;
  /** How many committed txns it lacked at `worstAtMs`. */
  readonly worstTxns: number;
}

/** The second of virtual time in which all clients together made the most requests or connection attempts. */
export interface Peak {
  readonly perSecond: number;
  readonly fromMs: number;
  /** The client with the highest count in any single second. That may be another second than `fromMs` above. */
  readonly busiest: {
    readonly client: string;
    /** The client's count in the whole run. */
    readonly total: number;
    readonly perSecond: number;
    readonly fromMs: number;
  };
}
