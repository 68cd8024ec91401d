import type { Intent } from './outcome.ts';
import type { ClientEvent } from '../../../protocol/client-events.ts';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { ServerEvent } from '../../../protocol/events.ts';
import type { DiskWrite, EpochFile, ExitCode } from '../../../protocol/host.ts';
import type { ConfigurationFiles } from '../../../protocol/membership.ts';
import type { Packet, PacketType } from '../../../protocol/packets.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { Micros } from '../../kernel/time.ts';
import type { CallKind } from '../catalogues/call-faults.ts';
import type { FaultKind } from '../catalogues/fault-kinds.ts';
import type { ProbeKind } from '../catalogues/health-probes.ts';
import type { Party } from './party.ts';
import type { RefusalReason } from '../catalogues/refusals.ts';

/**
 * Events of the simulated environment. Together with the events that servers and clients emit, they are the
 * trace: everything that happened in a run, as data.
 */
export type EnvironmentEvent =
  /** A process received a packet. The event's party is the receiver. */
  | {
      readonly type: 'delivered';
      readonly from: Party;
      /** The number of the TCP connection in the run. Both ends have the same, and a later connection a higher one. */
      readonly connection: number;
      readonly packet: Packet;
    }
  /** A client process that may have several sessions at once begins to connect to a server. */
  | { readonly type: 'dialling'; readonly address: string }
  | { readonly type: 'connected'; readonly to: Party }
  | {
      readonly type: 'connectFailed';
      readonly address: string;
      readonly reason: 'refused' | 'timeout' | 'unresolved' | 'oldAddress';
    }
  /** A client library that caches addresses has resolved its servers. `found` lists them as a connect string. */
  | { readonly type: 'lookedUp'; readonly found: string }
  /** A connection ended at this party. With `reset`, it broke; otherwise the peer closed it. */
  | { readonly type: 'disconnected'; readonly from: Party; readonly reset: boolean }
  /** A learner's socket buffers to its leader are full, so each of its threads that sends has to wait. */
  | { readonly type: 'socketFull'; readonly to: Party }
  /** These buffers have room again. */
  | { readonly type: 'socketDrained'; readonly to: Party }
  /** A process started. Incarnations count from 1. A server has `zooCfg` and `version` once they've been replaced. */
  | {
      readonly type: 'started';
      readonly incarnation: number;
      readonly zooCfg?: EnsembleConfig;
      readonly version?: string;
    }
  /**
   * A process crashed. `lost` is the number of txns that were written but are gone, because no fsync covered
   * them. `cutAfterZxid` is present if the log was being truncated to that zxid and part of it was removed
   * already.
   */
  | {
      readonly type: 'crashed';
      readonly lost: number;
      readonly durableZxid: Zxid;
      readonly cutAfterZxid?: Zxid;
      /** The code of a client has ended its process on purpose. To everybody else that is a crash. */
      readonly isExit?: true;
      /** The code has exited with a status other than 0, or has died of an uncaught error. */
      readonly isAbnormal?: true;
      /** Only for a client: its machine has lost power. */
      readonly hasLostPower?: true;
    }
  /** ZooKeeper ended its own process. */
  | {
      readonly type: 'exited';
      readonly code: ExitCode;
      readonly reason: string;
      readonly cutAfterZxid?: Zxid;
    }
  | { readonly type: 'paused' }
  | { readonly type: 'resumed' }
  /** A server begins to load so much data that this takes time: a snapshot with `znodes`, and `txns` of its log. */
  | { readonly type: 'loadingData'; readonly bytes: number; readonly znodes: number; readonly txns: number }
  | { readonly type: 'dataLoaded' }
  /** Threads of a real server wait for each other's locks. */
  | { readonly type: 'deadlock'; readonly threads: string }
  /** A real server refuses the TLS or SASL handshake with another server. */
  | RefusalEvent
  /** All log records up to `zxid` are durable on this server, unless forceSync is off (`isUnsynced`). */
  | { readonly type: 'logFlushed'; readonly zxid: Zxid; readonly isUnsynced?: true }
  /** This server's log now ends at `zxid`. */
  | { readonly type: 'logTruncated'; readonly zxid: Zxid }
  | { readonly type: 'logsDeleted' }
  | { readonly type: 'epochWritten'; readonly file: EpochFile; readonly epoch: number }
  | { readonly type: 'snapshotWritten'; readonly zxid: Zxid; readonly durable: boolean }
  /** The configurations on this server's disk have changed. */
  | ({ readonly type: 'configurationWritten' } & ConfigurationFiles)
  /** A fault was injected. `text` is its entry in the timeline, `cause` what triggered it, and `struck` its targets. */
  | ({ readonly type: 'fault' } & FaultFields)
  /** A fault ended. `cause` says why. */
  | ({ readonly type: 'faultEnded' } & FaultFields)
  /**
   * A server's clocks were set or changed their speed. They now show `elapsedMs` and `wallMs`, and advance by the rates
   * per unit of virtual time. A frozen clock has the rate 0.
   */
  | {
      readonly type: 'clockChanged';
      readonly elapsedMs: number;
      readonly wallMs: number;
      readonly elapsedRate: number;
      readonly wallRate: number;
    }
  /** A fault makes a real server's call fail or hang. `method` made the call, and `callers` are the frames below it. */
  | {
      readonly type: 'callStruck';
      readonly call: CallKind;
      readonly hangs: boolean;
      readonly method: string;
      readonly callers: readonly string[];
      /** The number by which the timeline finds the entry of this fault. */
      readonly aim: number;
    }
  /** A write failed, and the server was told. */
  | { readonly type: 'writeFailed'; readonly write: DiskWrite }
  /**
   * A fault changed the files on this server's disk. Before, a restart would have found a history up to `before`
   * and the acceptedEpoch `beforeEpoch`. Now it finds `lastZxid` and `epoch`, or `refuses` to start. With
   * `hasHole`, the history is incomplete.
   */
  | {
      readonly type: 'dataDamaged';
      readonly what: string;
      readonly before: Zxid;
      readonly lastZxid: Zxid;
      readonly beforeEpoch: number;
      readonly epoch: number;
      readonly refuses: boolean;
      readonly hasHole: boolean;
    }
  /** The fault phase is over: clients stop, and all faults end. */
  | { readonly type: 'settlingBegan' }
  /** After the fault phase a write has completed, and all servers that can be up serve the same tree. */
  | { readonly type: 'settlingReached' }
  /** A check of the user's own has judged the end of the run. `because` says what is wrong, if anything. */
  | { readonly type: 'endChecked'; readonly check: string; readonly because: string | undefined };

interface FaultFields {
  readonly kind: FaultKind;
  readonly text: string;
  readonly cause: string;
  readonly struck: readonly Party[];
}

/** Events of probes and rollouts. Each step of a rollout is a `fault`. */
export type SupervisorEvent =
  | ({ readonly type: 'probeFailed' } & FailedProbe)
  /** The probe has reached its `failureThreshold`. The event `crashed` follows. */
  | ({ readonly type: 'killed' } & FailedProbe)
  /** A startup or readiness probe has made the server ready. It is so until `notReady`, or until its process ends. */
  | { readonly type: 'ready' }
  | { readonly type: 'notReady' }
  /** An ordered start does not create the pod of this server yet. */
  | { readonly type: 'heldBack' }
  | { readonly type: 'rolloutEnded'; readonly text: string }
  /** The fault phase ends, or another rollout begins, before the end of this one. */
  | { readonly type: 'rolloutUnfinished'; readonly text: string }
  /** The fault phase ends while an ordered start holds a pod back. */
  | { readonly type: 'startUnfinished' };

interface FailedProbe {
  readonly probe: ProbeKind;
  readonly why: 'loading' | 'portClosed' | 'timeout' | 'whitelist' | 'noLeader' | 'synchronizing';
}

/** Events of a stream: a connection between two Java processes. `port` is the one that it was opened to. */
export type StreamEvent =
  | { readonly type: 'streamOpened'; readonly to: Party; readonly port: number }
  | {
      readonly type: 'streamFailed';
      readonly to: Party;
      readonly port: number;
      readonly reason: 'refused' | 'timeout';
    }
  | { readonly type: 'streamEnded'; readonly from: Party; readonly port: number; readonly reset: boolean }
  /** `hash` brings the bytes into the fingerprint. */
  | {
      readonly type: 'bytesSent';
      readonly to: Party;
      readonly port: number;
      readonly length: number;
      readonly hash: number;
    };

/** The wait state of a client's code between two turns. */
export type WaitState =
  /** An answer, a timer or a socket will wake the code. */
  | 'works'
  /** The code awaits a Promise that only a watch or an event of its session can resolve. */
  | 'awaits'
  /** The code awaits such a Promise, but has no watch and no listener. */
  | 'stuck'
  /** The code's function has returned, or only stays for its callbacks. */
  | 'listens';

/** The assertions of a client's code about itself, which checkers judge. */
export type CodeEvent =
  /**
   * The client is in a section that only one client may be in. Two clients may both be in it for `overlapMs`, for
   * example until a leader learns that another one has replaced it.
   */
  | {
      readonly type: 'entered';
      readonly section: string;
      readonly overlapMs: number;
      /** Another thread or task of this process is in the section already, so this is not a re-entry. */
      readonly isOtherThread?: true | undefined;
    }
  | { readonly type: 'left'; readonly section: string }
  /**
   * The fault `stretch` begins or ends to hold up the work in a section. With `isExcused`, the holder may finish its
   * current step without the lock. `goesOn` withdraws that excuse, because the holder has made a further step.
   */
  | {
      readonly type: 'stretched';
      readonly section: string;
      readonly stage: 'begins' | 'ends' | 'goesOn';
      readonly isExcused?: true | undefined;
    }
  /** A resource has accepted a request with this fencing token. */
  | { readonly type: 'tokenUsed'; readonly resource: string; readonly token: number }
  /** The code reports a value as JSON. With `isOnce`, no client may report this name and value with `isOnce` again. */
  | {
      readonly type: 'reported';
      readonly name: string;
      readonly value: string;
      readonly isOnce?: true | undefined;
    }
  /** `within`: the client will report or enter `name` in this time. With `isShared`, any client may do so. */
  | {
      readonly type: 'expected';
      readonly name: string;
      readonly withinMs: number;
      readonly isShared?: true | undefined;
      /** Is set by `alwaysWithin`: the deadline does not pause during faults. */
      readonly isFirm?: true | undefined;
    }
  /** The test states its intent for the sections, resources and deadlines whose names match the pattern `names`. */
  | { readonly type: 'stated'; readonly word: Intent; readonly names: string }
  /** `mayWait`: the client may wait for ever at this path, and below it. */
  | { readonly type: 'waitAllowed'; readonly path: string }
  /** The user code has stopped running, and its `WaitState` has changed. */
  | { readonly type: 'rested'; readonly rest: WaitState }
  /** A check of the user's own has found a contradiction in what clients have reported. */
  | { readonly type: 'contradicted'; readonly check: string; readonly because: string }
  /** The code has returned, has failed with `error`, or has ended its own process (`isExit`). */
  | { readonly type: 'codeEnded'; readonly error: string | undefined; readonly isExit?: true }
  | FakeEvent;

export interface RefusalEvent {
  readonly type: 'handshakeRefused';
  readonly reason: RefusalReason;
}

interface FakeCall {
  /** Such as `Mailer.send`. */
  readonly method: string;
  readonly args: string;
  readonly place?: string | undefined;
}

/** Just before and after a Java process calls a fake object that all processes share. Long values are shortened. */
export type FakeEvent =
  | ({ readonly type: 'fakeCalling' } & FakeCall)
  | ({
      readonly type: 'fakeCalled';
      readonly result?: string | undefined;
      readonly error?: string | undefined;
    } & FakeCall);

export type TraceEvent =
  ServerEvent | ClientEvent | EnvironmentEvent | SupervisorEvent | StreamEvent | CodeEvent;
export type TraceEventType = TraceEvent['type'];
/** The trace event of one type. */
export type EventOf<T extends TraceEventType> = Extract<TraceEvent, { readonly type: T }>;

/** Receives every event, in order. Checkers and reports are sinks. */
export interface TraceSink {
  /**
   * If true, the sink gets a separate party for each concurrent session of a process (`slotParty`). Other sinks get the
   * party of the process. "Seat" means session slot; the name stays because it is a part of the API.
   */
  readonly knowsSeats?: boolean;
  /**
   * Whether the sink needs the events of this type, and for `delivered` those with this packet; by default it gets
   * all. PERF: the trace asks once and keeps the answer, so a sink whose answer changes must call `Trace.askAgain`.
   */
  reads?(type: TraceEventType, packet?: PacketType): boolean;
  /** Returns a sink that receives the events of this type instead. PERF: that sink need not check their type. */
  only?(type: TraceEventType, packet?: PacketType): TraceSink;
  onEvent(at: Micros, party: Party, event: TraceEvent): void;
}

/** Whether a client library tells its application of this event. */
export const isForApplication = (event: TraceEvent): event is ClientEvent =>
  event.type === 'answered' || event.type === 'watchEvent' || event.type === 'keeperState';
