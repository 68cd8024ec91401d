import type { EnsembleConfig, ServerSpec } from '../../../protocol/config.ts';
import { defined } from '../../../protocol/assert.ts';
import { ZKDatabase } from '../../../protocol/database/zk-database.ts';
import type { Txn, TxnBody } from '../../../protocol/database/txn.ts';
import type { ServerEvent } from '../../../protocol/events.ts';
import type { DiskChange, DiskWrite, RandomSource, ServerDisk, Stage } from '../../../protocol/host.ts';
import { sid, type ConnectionId } from '../../../protocol/ids.ts';
import type { Packet, QuorumPacket } from '../../../protocol/packets.ts';
import type { Release } from '../../../protocol/release/release.ts';
import { ServerContext } from '../../../protocol/server-context.ts';
import { EMPTY_DISK, type DurableState } from '../../../protocol/storage/durable-state.ts';
import type { Snapshot } from '../../../protocol/storage/snapshot.ts';
import { makeZxid, type Zxid } from '../../../protocol/zxid.ts';
import type { Effect } from './named-effects.ts';
import { ensembleOf, serverSpecs } from '../sim/plans.ts';
import { RecordingHost } from './recording-host.ts';
import { NOBODY, txnOf } from './tree.ts';

/** A recording host that also keeps lists of the calls that it still has to make. */
export class DrivenHost extends RecordingHost {
  readonly woken = new Set<Stage>();
  readonly flushing = new Set<ConnectionId>();
  /** Unfinished writes, oldest first. */
  readonly disk: DiskWrite[] = [];

  override wake(stage: Stage): void {
    super.wake(stage);
    this.woken.add(stage);
  }
  override flush(connection: ConnectionId): void {
    super.flush(connection);
    this.flushing.add(connection);
  }
  override write(...change: DiskChange): void {
    super.write(...change);
    const awaited = AWAITED[change[0]];
    if (awaited !== undefined) this.disk.push(awaited);
  }
}

/** The changes of the disk that a thread waits for. */
const AWAITED: Readonly<Partial<Record<keyof ServerDisk, DiskWrite>>> = {
  flushLog: 'log',
  truncateLog: 'truncation',
  writeEpoch: 'epoch',
  overwriteEpoch: 'epoch',
  writeSnapshot: 'snapshot',
};

export interface BenchInit {
  readonly sid?: number;
  readonly servers?: readonly ServerSpec[];
  readonly config?: Partial<EnsembleConfig>;
  readonly durable?: DurableState;
  readonly random?: RandomSource;
  readonly release?: Release;
}

/** The parts of one server. Its stages run, its disk finishes and packets arrive only when the test says so. */
export class ServerBench {
  readonly host = new DrivenHost();
  readonly context: ServerContext;

  constructor(init: BenchInit = {}) {
    this.context = new ServerContext({
      durable: EMPTY_DISK,
      random: { int: () => 0 },
      ...init,
      sid: sid(init.sid ?? 1),
      config: ensembleOf(init.servers ?? serverSpecs(3), init.config),
      host: this.host,
    });
    this.context.loadDatabase();
    this.host.take();
  }

  /** Runs all stages that were woken, and flushes all connections, until nothing is left to do. */
  runStages(): void {
    const { woken, flushing } = this.host;
    while (woken.size + flushing.size > 0) {
      for (const stage of woken) {
        woken.delete(stage);
        this.context.stages.onStage(stage);
      }
      for (const connection of flushing) {
        flushing.delete(connection);
        this.context.connections.userOf(connection)?.onWritable?.();
      }
    }
  }

  /** The disk finishes its oldest write. */
  finishDisk(): void {
    this.context.storage.onWritten(defined(this.host.disk.shift(), 'an unfinished write'));
  }

  /** The disk fails its oldest write. */
  failDisk(): void {
    this.context.storage.onWriteFailed(defined(this.host.disk.shift(), 'an unfinished write'));
  }

  /** Runs all stages and finishes all writes. Time does not pass. */
  settle(): void {
    this.runStages();
    while (this.host.disk.length > 0) {
      this.finishDisk();
      this.runStages();
    }
  }

  advance(ms: number): void {
    this.host.advance(ms, this.context.timers);
  }

  deliver(connection: ConnectionId, packet: Packet): void {
    this.context.connections.userOf(connection)?.onPacket(packet);
  }

  connected(connection: ConnectionId): void {
    this.context.connections.userOf(connection)?.onConnected?.();
  }

  connectFailed(connection: ConnectionId): void {
    this.context.connections.onConnectFailed(connection);
  }

  closed(connection: ConnectionId): void {
    this.context.connections.onClosed(connection);
  }

  /** Settles; returns the steps (stepsOf) since the last call. */
  takeSteps(): readonly (readonly unknown[])[] {
    this.settle();
    return stepsOf(this.host.take());
  }

  /** The packets that were sent on this connection since the last take(). */
  sentOn(connection: ConnectionId): readonly Packet[] {
    return this.host.effects.flatMap((effect) =>
      effect.kind === 'send' && effect.connection === connection ? [effect.packet] : [],
    );
  }

  eventsOf<Type extends ServerEvent['type']>(type: Type): readonly (ServerEvent & { readonly type: Type })[] {
    return this.host.events.filter(
      (event): event is ServerEvent & { readonly type: Type } => event.type === type,
    );
  }
}

/** The writes, packets and exits, in order: `['writeEpoch', 'currentEpoch', 2]`, `['send', 'ACK', zxid]`. */
export function stepsOf(effects: readonly Effect[]): readonly (readonly unknown[])[] {
  return effects.flatMap((effect): readonly (readonly unknown[])[] => {
    switch (effect.kind) {
      case 'write':
        return [summaryOf(effect.change)];
      case 'send':
        return [['send', effect.packet.type, ...('zxid' in effect.packet ? [effect.packet.zxid] : [])]];
      case 'exit':
        return [Object.values(effect)];
      default:
        return [];
    }
  });
}

function summaryOf(change: DiskChange): readonly unknown[] {
  switch (change[0]) {
    case 'appendTxn':
      return [change[0], change[1].zxid];
    case 'writeSnapshot':
      return [change[0], change[1].zxid, change[2] ? 'fsync' : 'plain'];
    default:
      return change;
  }
}

/** By default, a txn that changes nothing. */
export const txnAt = (epoch: number, counter: number, body: TxnBody = { type: 'error', err: 0 }): Txn => ({
  ...txnOf(counter, body),
  zxid: makeZxid(epoch, counter),
});

/** The txns (epoch, from) … (epoch, to). */
export const txnsOf = (epoch: number, from: number, to: number): readonly Txn[] =>
  Array.from({ length: to - from + 1 }, (_, at) => txnAt(epoch, from + at));

export const proposal = (txn: Txn): QuorumPacket => ({ type: 'PROPOSAL', txn });
export const commit = (zxid: Zxid): QuorumPacket => ({ type: 'COMMIT', zxid });

/** A snapshot of a tree to which these txns were applied. */
export function snapshotOf(txns: readonly Txn[], zxid?: Zxid): Snapshot {
  const database = new ZKDatabase({ commitLogCount: 500, watches: NOBODY });
  for (const txn of txns) database.apply(txn);
  if (zxid !== undefined) database.lastProcessedZxid = zxid;
  return database.startSnapshot().finish();
}

/** The disk of a server that has logged these txns since its first start. */
export function diskWith(txns: readonly Txn[], epoch: number, acceptedEpoch = epoch): DurableState {
  return {
    acceptedEpoch,
    currentEpoch: epoch,
    logs: txns.length === 0 ? [] : [{ records: txns }],
    snapshots: [snapshotOf([])],
  };
}
