import type { ClientEvent } from './client-events.ts';
import type { Txn } from './database/txn.ts';
import type { ServerEvent, ServerNote } from './events.ts';
import type { ConnectionId } from './ids.ts';
import type { ConfigurationFiles } from './membership.ts';
import type { Packet } from './packets.ts';
import type { DataAmount } from './storage/data-amount.ts';
import type { Snapshot } from './storage/snapshot.ts';
import type { Zxid } from './zxid.ts';

/**
 * The only interface between the protocol and the outside world. It is write-only: each method records an effect, and
 * none returns a result or calls back. The host applies the effects of a step in order after the step has returned.
 * So a crash can happen between any two effects, and a unit test compares plain lists. The host reports what happens
 * later with a call of `ServerProcess` or `ClientProcess`, which is another step.
 */
export interface Host {
  /** The monotonic clock of this process in whole ms (Time.currentElapsedTime). Constant during a step. */
  readonly elapsedMs: number;
  /** The wall clock of this process in ms since 1970. Constant during a step; may jump between steps. */
  readonly wallMs: number;

  /** Opens a connection. onConnected follows, or onConnectFailed after a refusal or after `timeoutMs`. */
  connect(connection: ConnectionId, address: string, channel: Channel, timeoutMs: number): void;
  /** Packets arrive in order and without loss until the connection breaks. Has no effect on a closed connection. */
  send(connection: ConnectionId, packet: Packet): void;
  /** The peer receives the packets that were sent before, then onClosed. No onClosed follows on this side. */
  close(connection: ConnectionId): void;
  /** onTimer follows after the delay. A second timer with the same name replaces the first. */
  setTimer(timer: string, delayMs: number): void;
  cancelTimer(timer: string): void;
}

/** The port that a connection belongs to: electionPort, quorumPort (learners) or clientPort. */
export type Channel = 'election' | 'quorum' | 'client';

/**
 * The places at which some release looks up the name of another server: in QuorumCnxManager.connectOne before an
 * attempt or after a failed one, in InitialMessage.parse before it calls a server back, and in Learner.findLeader.
 */
export type LookUpOccasion = 'beforeAttempt' | 'afterFailure' | 'callBack' | 'findLeader';

export interface ServerHost extends Host {
  /** Changes the orders that ZooKeeper leaves open, see `hash-set-order.ts`. 0 or absent for those of Java. */
  readonly orderSeed?: number;

  /** Opens a port. onAccept follows for each connection to it, or onListenFailed if the name does not resolve. */
  listen(address: string, channel: Channel): void;
  unlisten(address: string): void;
  /** `connect` uses the IP address that was found last. Like a note, this does not count as an effect. */
  resolvePeer(address: string, occasion: LookUpOccasion): void;

  /**
   * Schedules one run of a stage: onStage follows after a delay that the host chooses. Has no effect if the stage is
   * scheduled already. A stage corresponds to a thread in ZooKeeper; any other stage may run before it.
   */
  wake(stage: Stage): void;

  /** onWritable follows when everything that was sent on this connection has left the process (OutputStream.flush). */
  flush(connection: ConnectionId): void;

  /** Requests one change of the disk: `write('writeEpoch', 'currentEpoch', 3)`. */
  write(...change: DiskChange): void;

  /** Takes the time to read this much from the disk, and to build a tree of it. onLoaded follows. */
  load(amount: DataAmount): void;

  /**
   * Records an event for the trace and the checkers. It never influences the protocol.
   * Differs: it never blocks. ZooKeeper's threads write their log lines themselves, so a log file on a stalled disk or
   * a full stdout pipe stops each thread that logs. A stalled disk can thus freeze elections and reads that go on here.
   */
  emit(event: ServerEvent): void;
  /** Like `emit`, but it does not count as an effect, and is not in the fingerprint. So a new note changes no run. */
  note(note: ServerNote): void;
  /** Ends the process, as ZooKeeper does with System.exit. Effects after this one are not applied. */
  exit(code: ExitCode, reason: string): void;
}

/** One result of a lookup. */
export interface ResolvedAddress {
  /** The server, or the name that did not resolve. */
  readonly address: string;
  /** Each IP address that the server has had has another number. Undefined if the server always has the same one. */
  readonly ip: number | 'unresolved' | undefined;
}

export interface ClientHost extends Host {
  /** Without `ip`, the host looks the name up, and takes one of its addresses. */
  connect(
    connection: ConnectionId,
    address: string,
    channel: Channel,
    timeoutMs: number,
    ip?: ResolvedAddress['ip'],
  ): void;
  /** onLookedUp follows, with all addresses of all these names. */
  lookUp(names: readonly string[]): void;
  emit(event: ClientEvent): void;
}

/** A call of `ServerDisk` as data. */
export type DiskChange = {
  [Name in keyof ServerDisk]: readonly [name: Name, ...values: Parameters<ServerDisk[Name]>];
}[keyof ServerDisk];

/** All that a server does to its disk. */
export interface ServerDisk {
  /** Appends to the newest log file, without fsync. */
  appendTxn(txn: Txn): void;
  /** The next txn starts a new log file. */
  rollLog(): void;
  /** The write that has just failed was too short to leave a part of a record, so later txns can be read. */
  continueLog(): void;
  /** fsync. onWritten follows when all txns that were appended before are durable. */
  flushLog(): void;
  /** Removes all txns after `zxid` from the log files, durably. onWritten follows. */
  truncateLog(zxid: Zxid): void;
  /** Deletes every log file. */
  deleteLogs(): void;
  /** Deletes the log files whose first txn is older than `zxid`. */
  deleteLogsBefore(zxid: Zxid): void;
  /** Writes the dynamic configuration files. They are durable at once, as if this took no time. */
  writeConfiguration(files: ConfigurationFiles): void;
  /** Writes a file atomically (write, fsync, rename). onWritten follows when it is durable. */
  writeEpoch(file: EpochFile, epoch: number): void;
  /** The same in place, so the file is empty for a moment. */
  overwriteEpoch(file: EpochFile, epoch: number): void;
  /** Writes a snapshot; with `fsync`, atomically and durably. onWritten follows. */
  writeSnapshot(snapshot: Snapshot, fsync: boolean): void;
  deleteSnapshot(zxid: Zxid): void;
}

/** The kinds of write that a thread waits for. The host completes the writes of each kind in order. */
export type DiskWrite = 'log' | 'truncation' | 'epoch' | 'snapshot';

export type EpochFile = 'acceptedEpoch' | 'currentEpoch';

/**
 * A thread of ZooKeeper, named after its class. Each LearnerHandler has a sender, and a thread that serializes its
 * snapshot. `Shutdown` is what the QuorumPeer thread does in ZooKeeperServer.shutdown: it waits for the end of the
 * other threads, and reads the newest log file.
 */
export type Stage =
  | 'QuorumPeer'
  | 'Shutdown'
  | 'Learner'
  | 'WorkerReceiver'
  | RequestStage
  | `${RequestStage}/${number}`
  | 'SyncRequestProcessor'
  | 'CommitProcessor'
  | 'ReadOnlyRequestProcessor'
  | 'SnapshotThread'
  | `LearnerSender/${number}`
  | `LearnerSnapshot/${number}`;

/** The first thread of a request pipeline. It has a number if that of an ended role still runs. */
export type RequestStage = 'LearnerRequestProcessor' | 'PrepRequestProcessor';

/** Exit codes of the process (ExitCode.java). */
export type ExitCode = 0 | 1 | 2 | 3 | 10 | 12 | 13 | 14;

/** The methods that a host calls. Each call is one step: it runs to its end, and its only result is its effects. */
export interface ServerProcess {
  start(): void;
  onStage(stage: Stage): void;
  onTimer(timer: string): void;
  onListenFailed(channel: Channel): void;
  onAccept(connection: ConnectionId, channel: Channel, remoteAddress: string): void;
  onConnected(connection: ConnectionId): void;
  onConnectFailed(connection: ConnectionId): void;
  onPacket(connection: ConnectionId, packet: Packet): void;
  /** Some bytes of a large packet have arrived, but not the last ones. Only read timeouts need to know. */
  onPartOfPacket(connection: ConnectionId): void;
  /** The socket buffers of a learner's connection to its leader are full. onWritable follows when there is room. */
  onFull(connection: ConnectionId): void;
  onWritable(connection: ConnectionId): void;
  /** The peer has closed the connection, or it broke. */
  onClosed(connection: ConnectionId): void;
  /** The oldest unfinished write of this kind has finished. */
  onWritten(write: DiskWrite): void;
  /**
   * The same, but it has failed (java.io.IOException). If it was a flush of the log, the txns after the last successful
   * flush are lost.
   */
  onWriteFailed(write: DiskWrite): void;
  onLoaded(): void;
}

export interface ClientProcess {
  onTimer(timer: string): void;
  onLookedUp?(answer: readonly ResolvedAddress[]): void;
  /** `server` is present if the address stands for several servers. */
  onConnected(connection: ConnectionId, server?: string): void;
  onConnectFailed(connection: ConnectionId): void;
  onPacket(connection: ConnectionId, packet: Packet): void;
  onClosed(connection: ConnectionId): void;
}

/** The random numbers that ZooKeeper itself uses. */
export interface RandomSource {
  /** A whole number in [0, bound). */
  int(bound: number): number;
}
