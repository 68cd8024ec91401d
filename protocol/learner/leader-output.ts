/**
 * Learner.leaderOs with Learner.writePacket: the stream to the leader. All threads of a learner write to it under one
 * lock, and a write blocks while the socket buffers are full. So one stuck write stops every thread that sends next.
 * They continue when the leader reads again, and give up when the socket breaks or Learner.shutdown closes it.
 */
import type { EnsembleConfig } from '../config.ts';
import type { ServerHost } from '../host.ts';
import type { ConnectionId } from '../ids.ts';
import { ASYNC_SENDING, pairsIn } from '../other-lines.ts';
import type { QuorumPacket } from '../packets.ts';
import { compareVersions } from '../release/versions.ts';

/** A thread that sends to the leader, and does nothing else while its write is blocked. */
export interface Writer {
  block(isBlocked: boolean): void;
}

/**
 * Whether a LearnerSender thread does the writing, so that the other threads only queue their packets. The setting
 * exists since 3.6.3. In 3.7.0 its property lacks the prefix `zookeeper.`, so a line in zoo.cfg doesn't reach it.
 */
export const sendsAsync = ({ otherLines }: EnsembleConfig, version: string): boolean =>
  pairsIn(otherLines).get(ASYNC_SENDING)?.toLowerCase() === 'true' && readsAsyncSending(version);

/** Whether a line `learner.asyncSending` in a zoo.cfg has an effect in this release. */
const readsAsyncSending = (version: string): boolean =>
  compareVersions(version, '3.6.3') >= 0 && version !== '3.7.0';

export class LeaderOutput {
  readonly #host: ServerHost;
  readonly #connection: ConnectionId;
  readonly #blocked = new Set<Writer>();
  /** The thread whose packet is the newest in the socket. If the buffers fill up, it's the one stuck in its write. */
  #lastWriter: Writer | undefined = undefined;
  #isFull = false;

  constructor(host: ServerHost, connection: ConnectionId) {
    this.#host = host;
    this.#connection = connection;
  }

  /**
   * Sends a packet, and blocks `writer` if the socket is full. The network keeps the packet until there is room, which
   * gives the same order as waiting for the lock.
   */
  write(packet: QuorumPacket, writer: Writer | undefined): void {
    this.#host.send(this.#connection, packet);
    this.#lastWriter = writer;
    if (this.#isFull) this.#block(writer);
  }

  /** Blocks `writer` until the host confirms that the socket has room for more. */
  awaitRoom(writer: Writer): void {
    this.#host.flush(this.#connection);
    this.#block(writer);
  }

  onFull(): void {
    this.#isFull = true;
    this.#block(this.#lastWriter);
  }

  onWritable(): void {
    const blocked = [...this.#blocked];
    this.#isFull = false;
    this.#blocked.clear();
    for (const writer of blocked) writer.block(false);
  }

  #block(writer: Writer | undefined): void {
    if (writer === undefined) return;
    this.#blocked.add(writer);
    writer.block(true);
  }
}
