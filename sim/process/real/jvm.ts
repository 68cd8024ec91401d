/** The interface between a real server in the simulation and its JVM. `sim/real/hooks` has the JVM's side. */
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { ApplyCause } from '../../../protocol/events.ts';
import type { Channel } from '../../../protocol/host.ts';
import type { ConnectionId, Sid } from '../../../protocol/ids.ts';
import type { ServerState } from '../../../protocol/packets.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { EventOf } from '../../trace/trace-events.ts';

/** The process and the data folder of one real server. No call answers; the answers come as reports. */
export interface Jvm {
  /** Launches a JVM that waits for the command `start`, unless one with this setup waits already. */
  prepare(setup: JvmSetup): void;
  send(...command: Command): void;
  signal(signal: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): void;
  /** The change takes place after the earlier calls have had their effect, and before the next start. */
  changeFiles(change: FileChange): void;
}

/** A recorded round needs no JVM. */
export const NO_JVM: Jvm = {
  prepare: () => undefined,
  send: () => undefined,
  signal: () => undefined,
  changeFiles: () => undefined,
};

export interface JvmSetup {
  readonly config: EnsembleConfig;
  /** Grows when the operator replaces a zoo.cfg that ZooKeeper may have edited, even by one with the same members. */
  readonly edition: number;
  /** As a plan names it. Undefined for the release of the ensemble. */
  readonly release: string | undefined;
}

export type Command =
  | readonly ['start']
  | readonly ['clock', nowMs: number, rate: number, limitMs: number]
  | readonly ['answer', question: number, succeeds: boolean]
  | readonly ['diskFails' | 'slowCpu', boolean]
  | readonly ['accept', ConnectionId, Channel, remoteHost: string]
  | readonly ['connected' | 'closed' | 'writable' | 'partOfPacket', ConnectionId]
  | readonly ['data', ConnectionId, Uint8Array];

/** What a crash or a fault does to the data folder. Each damage is answered with the report `damaged`. */
export type FileChange =
  /** A log file keeps its length, and has zeros from `end` on. A file without `end` is deleted. */
  | { readonly kind: 'cut'; readonly files: readonly { readonly file: string; readonly end?: number }[] }
  | { readonly kind: 'backup' }
  | Damage;

export type Damage =
  | { readonly kind: 'wipe' | 'restore' | 'loseSnapshot' | 'loseLog' | 'flipBit snapshot' }
  /** `draw` in [0, 1) chooses the record. */
  | { readonly kind: 'flipBit log'; readonly draw: number }
  | { readonly kind: 'copyData'; readonly source: Sid };

/** Bytes in JSON. */
export type Base64 = string;

type ReportOf<Type extends string, Fields = unknown> = { readonly type: Type } & Readonly<Fields>;
/** The thread waits for the command `answer`. */
type Question<Type extends string, Fields = unknown> = ReportOf<Type, Fields & { question: number }>;

export type SocketReport =
  /** The client port has no number here, because it is not the one of the plan. */
  | ReportOf<'listen', { channel: Channel; port?: number }>
  | ReportOf<'unlisten', { port: number }>
  | ReportOf<'connect', { id: ConnectionId; address: string; channel: Channel; timeoutMs: number }>
  | ReportOf<'send', { id: ConnectionId; bytes: Base64 }>
  | ReportOf<'flush' | 'close', { id: ConnectionId }>
  /** The next watch event on this connection comes from this txn, or from none if the zxid is −1. */
  | ReportOf<'watchFired', { id: ConnectionId; zxid: Zxid }>;

export type DiskReport =
  | Question<'createLog', { file: string }>
  /** The record ends at the position `end` of the file. It may still be in a buffer of the JVM. */
  | ReportOf<'appended', { txn: Base64; file: string; end: number }>
  | Question<'fsync' | 'writeEpoch'>
  | Question<'truncate', { zxid: Zxid }>
  | Question<'writeSnapshot', { zxid: Zxid; file: string; replaces: boolean }>
  | Question<'closeSnapshot', { zxid: Zxid; file: string; bytes: number; fsync: boolean }>;

/** These reports are complete trace events. */
type EventReport = EventOf<
  | 'roundStarted'
  | 'voteChanged'
  | 'elected'
  | 'epochFixed'
  | 'epochAcked'
  | 'epochWritten'
  | 'logTruncated'
  | 'truncated'
  | 'writeFailed'
  | 'snapshotTaken'
  | 'protocolError'
  | 'digestMismatch'
  | 'sessionExpired'
  | 'throttled'
>;

/** `znodes` are paths, each with a flag for whether the znode exists, and with its DataNode if it does. */
export type PeerReport =
  | EventReport
  | ReportOf<'standalone'>
  | ReportOf<'loaded', { tornRecords: number; damagedSnapshots: number }>
  | ReportOf<'tree', { from: 'disk' | 'leader'; znodes: Base64; lastZxid: Zxid }>
  | ReportOf<'apply', { txn: Base64; cause: ApplyCause; znodes: Base64; lastZxid: Zxid }>
  | ReportOf<'setLastZxid', { zxid: Zxid }>
  | ReportOf<'recover', { acceptedEpoch: number; currentEpoch: number }>
  | ReportOf<'members', { current: string; next?: string; isWritten: boolean }>
  | ReportOf<'setState', { to: ServerState }>
  | ReportOf<
      'startForwarding',
      { learner: Sid; minCommittedLog: Zxid; maxCommittedLog: Zxid; queued: number }
    >
  | ReportOf<'establish', { epoch: number; acks: readonly Sid[] }>
  | ReportOf<'serve', { isReadOnly: boolean }>
  /** `paths`: the ephemerals that a closeSession deletes, if the txn does not name them. */
  | ReportOf<'propose', { txn: Base64; paths?: readonly string[] }>
  | ReportOf<'commit', { zxid: Zxid; acks?: readonly Sid[] }>
  | ReportOf<'dropLearner', { learner: Sid }>
  /** An exception that will end the role. `isOfPacket`: the server could not handle what its leader had sent. */
  | ReportOf<'trouble', { reason: string; isOfPacket?: boolean }>
  | ReportOf<'shutdown', { reason?: string }>;

type ProcessReport =
  | Question<'catchUp'>
  /** A thread wants to run on a slow CPU. */
  | Question<'schedule'>
  /** The server has read its own tree. `statedMs`: the CPU time for the stated data, if its disk has them. */
  | Question<'load', { statedMs?: number }>
  /** The answer says whether snapshots have stated data at this moment. */
  | Question<'hasStatedData'>
  /** The thread waits for the CPU time that it has spent on the stated data. */
  | Question<'work', { ms: number }>
  /** The CPU time for the stated data in the SNAP that follows. */
  | ReportOf<'paceSnap', { ms: number }>
  /** The server has logged an error. */
  | ReportOf<'error', { message: string }>
  | ReportOf<'exited', { code: number }>
  | ReportOf<'damaged', Omit<EventOf<'dataDamaged'>, 'type'>>;

export type Report = SocketReport | DiskReport | PeerReport | ProcessReport;

export function fromBase64(text: Base64): Uint8Array {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
