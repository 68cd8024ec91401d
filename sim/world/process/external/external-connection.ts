import type { ServerPacket } from '../../../../protocol/client-packets.ts';
import { ByteQueue } from '../../../../protocol/wire/byte-queue.ts';
import { connectRequest, connectResponse, writeReply } from '../../../../protocol/wire/client-codec.ts';
import { takeFourLetterWord, takeFrame } from '../../../../protocol/wire/frames.ts';
import { JuteReader } from '../../../../protocol/wire/jute-reader.ts';
import { JuteWriter } from '../../../../protocol/wire/jute-writer.ts';
import { WireError } from '../../../../protocol/wire/wire-error.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { NO_SESSION, type Sid } from '../../../../protocol/ids.ts';
import { OpCode } from '../../../../protocol/wire/op-codes.ts';
import { type Answered, ConnectionStats } from './connection-stats.ts';
import type { ExternalPeer } from './client-proxy.ts';
import type { ServerStats } from './server-stats.ts';
import type { ExternalInput } from '../../../model/plan/tape.ts';

/** The size of the length field that precedes each frame. */
const LENGTH_BYTES = 4;
/** The size of a request's header, which holds the xid and the operation. */
const HEADER_BYTES = 8;

/** The socket of a client, real or virtual. */
export interface ClientSocket {
  /** The address of the client without its port. */
  readonly host: string;
  readonly port?: number | undefined;
  write(bytes: Uint8Array): void;
  /** Sends what was written before, and closes the connection. */
  end(): void;
}

/** The simulated server behind a connection. */
export interface ConnectionTarget {
  /** The server that the client has connected to. */
  readonly sid: Sid;
  readonly stats: ServerStats;
  /** Returns the real time in ms. */
  readonly clock: () => number;
  perform(input: ExternalInput, peer?: ExternalPeer): void;
  /**
   * `argument` holds the bytes that follow the word. Returns undefined if the server cannot answer yet; `answerWord`
   * then tries again.
   */
  answerFourLetterWord(word: string, argument: Uint8Array): string | undefined;
}

/**
 * Translates between the bytes on a socket and packets. Bytes that are no packet end the connection, as in ZooKeeper
 * (NIOServerCnxn). The connection is in one of these states:
 * - `new`: the connect request is incomplete, or a four-letter word waits for its answer.
 * - `open`: the connect request has been passed on, so the simulated server knows the connection.
 * - `closed`: either side has ended the connection.
 */
export class ExternalConnection implements ExternalPeer {
  readonly #id: number;
  readonly #socket: ClientSocket;
  readonly #target: ConnectionTarget;
  readonly #received = new ByteQueue();
  readonly #writer = new JuteWriter();
  readonly #stats: ConnectionStats;
  /** The four-letter word that the client has sent instead of a connect request. */
  #word: string | undefined = undefined;
  #state: 'new' | 'open' | 'closed' = 'new';
  /** Whether the connect request has the optional `readOnly` byte. If so, the response must have it too. */
  #hasReadOnlyByte = false;

  /** `id` is a number that no other connection of the run has. */
  constructor(id: number, socket: ClientSocket, target: ConnectionTarget) {
    this.#id = id;
    this.#socket = socket;
    this.#target = target;
    this.#stats = new ConnectionStats(`${socket.host}:${socket.port ?? 0}`, target.clock());
    target.stats.connections.add(this.#stats);
  }

  /** Whether the simulated server knows the connection. */
  get isOpen(): boolean {
    return this.#state === 'open';
  }

  /** Whether the client has sent no connect request yet, or waits for the answer to a four-letter word. */
  get isNew(): boolean {
    return this.#state === 'new';
  }

  // ------------------------------------------------------------------------------------- from the socket

  /** The caller must not change `bytes` afterwards, because they are not copied. */
  onBytes(bytes: Uint8Array): void {
    this.#received.push(bytes);
    try {
      this.#readFrames();
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.onSocketClosed();
      this.#socket.end();
    }
  }

  onSocketClosed(): void {
    if (this.#state === 'open') this.#target.perform({ kind: 'close', connection: this.#id });
    this.#close();
  }

  /** Answers the four-letter word, if there is one and the server can. */
  answerWord(): void {
    if (this.#word === undefined || this.#state === 'closed') return;
    const answer = this.#target.answerFourLetterWord(this.#word, this.#received.unread);
    if (answer === undefined) return;
    this.#target.stats.sent++;
    this.#socket.write(new TextEncoder().encode(answer));
    this.#close();
    this.#socket.end();
  }

  #readFrames(): void {
    if (this.#word === undefined && this.#state === 'new') {
      this.#word = takeFourLetterWord(this.#received);
      if (this.#word !== undefined) {
        this.#stats.isReading = false;
        this.#countReceived(0);
      }
    }
    if (this.#word !== undefined) return this.answerWord();
    while (this.#state !== 'closed') {
      const frame = takeFrame(this.#received);
      if (frame === undefined) return;
      this.#countReceived(frame.length);
      if (this.#state === 'new') this.#connect(frame);
      else this.#send(frame);
    }
  }

  #countReceived(length: number): void {
    this.#target.stats.bytesReceived += LENGTH_BYTES + length;
    this.#stats.lastActiveAt = this.#target.clock();
    this.#target.stats.received++;
    this.#stats.received++;
  }

  #send(frame: Uint8Array): void {
    const header = new JuteReader(frame);
    // A frame without a header is not counted. It is passed on all the same, and `requestIn` ends the connection.
    if (frame.length >= HEADER_BYTES) {
      const xid = header.int();
      this.#stats.onRequest(header.int(), xid, this.#target.clock());
    }
    this.#target.perform({ kind: 'send', connection: this.#id, frame });
  }

  #close(): void {
    this.#state = 'closed';
    this.#target.stats.connections.delete(this.#stats);
  }

  #connect(frame: Uint8Array): void {
    const { readOnly, sessionId } = connectRequest.read(new JuteReader(frame));
    this.#hasReadOnlyByte = readOnly !== undefined;
    this.#state = 'open';
    this.#target.stats.connectRequests++;
    if (sessionId === NO_SESSION) this.#stats.onRequest(OpCode.createSession, 0, this.#target.clock());
    this.#target.perform({ kind: 'connect', connection: this.#id, sid: this.#target.sid, frame }, this);
  }

  // ------------------------------------------------------------------------------------- from the server

  onPacket(packet: ServerPacket): void {
    const to = this.#writer;
    to.withLength(() => {
      if (packet.type === 'connectResponse') {
        const readOnly = this.#hasReadOnlyByte ? packet.readOnly === true : undefined;
        connectResponse.write(to, { ...packet, readOnly });
      } else if (packet.type !== 'isroAnswer') writeReply(to, packet);
    });
    const bytes = to.take();
    this.#count(packet, bytes.length - LENGTH_BYTES);
    this.#socket.write(bytes);
  }

  #count(packet: ServerPacket, length: number): void {
    const { stats, clock } = this.#target;
    this.#stats.lastActiveAt = clock();
    stats.sent++;
    this.#stats.sent++;
    if (packet.type === 'connectResponse') {
      this.#stats.sessionId = packet.sessionId;
      this.#stats.timeOut = packet.timeOut;
      this.#countAnswer(this.#stats.onReply(0, undefined, clock()), ErrorCode.OK);
    } else if (packet.type === 'reply') {
      if (packet.err === ErrorCode.AUTHFAILED) stats.authFailed++;
      stats.responses.add(length);
      this.#countAnswer(this.#stats.onReply(packet.xid, packet.zxid, clock()), packet.err);
    }
  }

  #countAnswer(answered: Answered | undefined, err: number): void {
    if (answered === undefined) return;
    this.#target.stats.latencies.add(answered.latency);
    this.#target.stats.onAnswer?.(answered.op, err);
  }

  onClosed(): void {
    this.#close();
    this.#socket.end();
  }
}
