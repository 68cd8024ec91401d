/** Each stream translates between the bytes of one connection of a JVM and the packets of the simulated network. */
import { defined, unreachable } from '../../../../protocol/assert.ts';
import {
  type ClientPacket,
  type OpName,
  NOTIFICATION_XID,
  OPERATIONS,
  PING_XID,
  type ServerPacket,
} from '../../../../protocol/client-packets.ts';
import type { Stat } from '../../../../protocol/database/stat.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { ByteQueue } from '../../../../protocol/wire/byte-queue.ts';
import {
  connectRequest,
  connectResponse,
  readReply,
  requestPacket,
} from '../../../../protocol/wire/client-codec.ts';
import type { ElectionStream } from '../../../../protocol/wire/election-stream.ts';
import { takeFrame } from '../../../../protocol/wire/frames.ts';
import { JuteReader } from '../../../../protocol/wire/jute-reader.ts';
import { JuteWriter } from '../../../../protocol/wire/jute-writer.ts';
import type { QuorumStream } from '../../../../protocol/wire/quorum-stream.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import type { RefusalReason } from '../../../model/catalogues/refusals.ts';
import { BYTES_OF, handshakeOf, withBytes } from '../../../world/process/packet-bytes.ts';
import { framed, NO_BYTES, type Sealed, TlsRecords } from './tls-records.ts';
import type { Proposals } from './proposals.ts';

export interface Stream {
  /** Returns the packets that these bytes of the JVM complete. */
  read(bytes: Uint8Array): readonly Packet[];
  /** Returns the bytes for the JVM. */
  write(packet: Packet): Uint8Array;
  /** Gets what the next TLS records of the JVM contain. */
  onPlain?(bytes: Uint8Array): void;
}

/** The first byte of a record of TLS with an alert or a handshake, and QuorumAuth.QUORUM_AUTH_MAGIC_NUMBER. */
const TLS_STARTS = [0x15, 0x16];
const SASL_START = [0x5f, 0x24, 0x35, 0x01, 0x35, 0x01, 0xed, 0xcc];

export class ServerStream implements Stream {
  readonly #stream: QuorumStream | ElectionStream;
  readonly #proposals: Proposals;
  /** The encrypted bytes that no packet has carried yet. */
  readonly #records = new ByteQueue();
  #plain: Uint8Array = NO_BYTES;
  #isTls: boolean | undefined;

  constructor(stream: QuorumStream | ElectionStream, proposals: Proposals) {
    this.#stream = stream;
    this.#proposals = proposals;
  }

  onPlain(bytes: Uint8Array): void {
    this.#plain = bytes;
  }

  /** With TLS, the last packet of a record carries all its bytes, so that no effect comes before its cause. */
  read(bytes: Uint8Array): readonly Packet[] {
    this.#isTls ??= TLS_STARTS.includes(bytes[0] ?? 0);
    if (!this.#isTls) return this.#divide(bytes);
    this.#records.push(bytes);
    const records = this.#records.unread;
    if (records.length < this.#plain.length) return [];
    const packets = this.#divide(this.#plain, records.length);
    this.#plain = NO_BYTES;
    for (const packet of packets) BYTES_OF.set(packet, packet === packets.at(-1) ? records : NO_BYTES);
    if (packets.length > 0) this.#records.skip(records.length);
    return packets;
  }

  #divide(bytes: Uint8Array, length = bytes.length): readonly Packet[] {
    const stream = this.#stream;
    const isSasl = stream.unread.length === 0 && SASL_START.every((byte, at) => bytes[at] === byte);
    if (isSasl || (this.#isTls === true && bytes.length === 0)) {
      const packet: Packet = { type: 'handshake', protocol: isSasl ? 'sasl' : 'tls', length };
      BYTES_OF.set(packet, bytes);
      return [packet];
    }
    stream.push(bytes);
    const packets: Packet[] = [];
    for (;;) {
      const { unread } = stream;
      const taken = stream.take();
      if (taken === undefined) return packets;
      const packet = 'txn' in taken ? { ...taken, txn: this.#proposals.complete(taken.txn) } : taken;
      BYTES_OF.set(packet, unread.subarray(0, unread.length - stream.unread.length));
      packets.push(packet);
    }
  }

  write(packet: Packet): Uint8Array {
    return defined(BYTES_OF.get(packet), 'the bytes of a packet between real servers');
  }
}

/** Returns the Stat that a znode had right after the txn that created it. */
export type StatOfCreated = (zxid: Zxid) => Stat | undefined;

/** ReplyHeader: the xid, the zxid and the error. */
const REPLY_HEADER_BYTES = 16;
const ERROR_OFFSET = 12;
/** KeeperException.Code.SESSIONCLOSEDREQUIRESASLAUTH. */
const LOGIN_REQUIRED = -124;
/** WatcherEvent: the path follows the type and the state. */
const EVENT_PATH_OFFSET = REPLY_HEADER_BYTES + 8;

interface ClientStreamInit {
  /** Only for a release without create2. It gets a create, and the reply gets its Stat from the server's tree. */
  readonly statOfCreated: StatOfCreated | undefined;
  readonly sealed: Sealed;
  readonly onRefusal: (reason: RefusalReason) => void;
}

export class ClientStream implements Stream {
  readonly #init: ClientStreamInit;
  /** Undefined unless the client has begun TLS. */
  #records: TlsRecords<Packet> | undefined;
  /** ClientCnxn sends nothing else until its request of SASL has a reply. */
  #awaitsSasl = false;
  /** DIGEST-MD5 begins with an empty request. Only the second one has the password. */
  #hasChallenged = false;
  readonly #received = new ByteQueue();
  /** The operations that await a reply, by xid. Pings and some other requests share their xid. */
  readonly #pending = new Map<number, OpName[]>();
  /** The txns of the watch events that are on their way from the JVM. */
  readonly watchZxids: Zxid[] = [];
  #next: 'connectResponse' | 'isroAnswer' | 'reply' = 'connectResponse';

  constructor(init: ClientStreamInit) {
    this.#init = init;
  }

  write(packet: Packet): Uint8Array {
    if (packet.type !== 'handshake') {
      const plain = this.#encode(packet as ClientPacket);
      return BYTES_OF.get(packet) ?? plain;
    }
    if (packet.protocol === 'sasl') this.#awaitsSasl = true;
    else this.#records ??= new TlsRecords(this.#init.sealed, (plain) => this.#divide(plain));
    return defined(BYTES_OF.get(packet), 'the bytes of a handshake');
  }

  /** Also notes which answer the packet will get. */
  #encode(packet: ClientPacket): Uint8Array {
    const to = new JuteWriter();
    switch (packet.type) {
      case 'isro':
        this.#next = 'isroAnswer';
        return new TextEncoder().encode('isro');
      case 'connectRequest':
        to.withLength(() => connectRequest.write(to, { ...packet, readOnly: packet.readOnly ?? false }));
        return to.take();
      case 'request': {
        const { xid, body } = packet;
        this.#pending.getOrInsertComputed(xid, () => []).push(body.op);
        const known = this.#init.statOfCreated === undefined ? body : withoutCreate2(body);
        to.withLength(() => requestPacket.write(to, { ...packet, body: known }));
        return to.take();
      }
      default:
        return unreachable(packet, 'ClientStream.write');
    }
  }

  read(bytes: Uint8Array): readonly Packet[] {
    if (this.#records === undefined) return this.#divide(bytes);
    return this.#records
      .read(bytes)
      .map(({ content, bytes: records }) =>
        content ? withBytes(content, records) : handshakeOf('tls', records),
      );
  }

  #divide(bytes: Uint8Array): readonly Packet[] {
    if (this.#next === 'isroAnswer') {
      const word = new TextDecoder().decode(bytes);
      return [{ type: 'isroAnswer', answer: word === 'rw' || word === 'ro' ? word : 'null' }];
    }
    this.#received.push(bytes);
    const packets: Packet[] = [];
    // The client decides whether a reply is too long for it.
    for (let frame; (frame = takeFrame(this.#received, Infinity)) !== undefined;)
      packets.push(this.#isOfLogin(frame) ? handshakeOf('sasl', framed(frame)) : this.#readFrame(frame));
    return packets;
  }

  /**
   * ZooKeeperServer.processSasl and AuthenticationHelper.enforceAuthentication answer by themselves, and close the
   * connection after an error. So for the checkers, a request that they refuse is lost with its connection.
   */
  #isOfLogin(frame: Uint8Array): boolean {
    if (this.#next !== 'reply') return false;
    const header = new DataView(frame.buffer, frame.byteOffset, REPLY_HEADER_BYTES);
    const [xid, err] = [header.getInt32(0), header.getInt32(ERROR_OFFSET)];
    if (this.#awaitsSasl && xid >= 0) {
      this.#awaitsSasl = false;
      if (err === ErrorCode.OK) this.#hasChallenged = true;
      else this.#init.onRefusal(this.#hasChallenged ? 'clientPassword' : 'clientMechanism');
      return true;
    }
    if (err !== LOGIN_REQUIRED) return false;
    this.#init.onRefusal('clientNoLogin');
    return true;
  }

  #readFrame(frame: Uint8Array): ServerPacket {
    const from = new JuteReader(frame);
    if (this.#next === 'connectResponse') {
      this.#next = 'reply';
      const { readOnly, ...response } = connectResponse.read(from);
      return readOnly === true ? { ...response, readOnly } : response;
    }
    // ZOOKEEPER-3253: a request can have the negative xid of pings, auth or setWatches. Their replies have no body,
    // and can overtake its own.
    const isBare = frame.length === REPLY_HEADER_BYTES;
    const asked = (xid: number): OpName =>
      this.#pending.get(xid)?.find((op) => xid >= 0 || (OPERATIONS[op].answer.length === 0) === isBare) ??
      'ping';
    const isOld = this.#init.statOfCreated !== undefined;
    const operationOf = (xid: number): OpName => (isOld && asked(xid) === 'create2' ? 'create' : asked(xid));
    const packet = readReply(from, operationOf, this.#mayBeWatchEvent(frame));
    if (packet.type === 'watcherEvent') return { ...packet, zxid: this.watchZxids.shift() ?? packet.zxid };
    const op = asked(packet.xid);
    this.#dropPending(packet.xid, op);
    const stat =
      op === 'create2' && packet.body !== undefined ? this.#init.statOfCreated?.(packet.zxid) : undefined;
    return stat === undefined ? packet : { ...packet, body: { ...packet.body, stat } };
  }

  /**
   * ZOOKEEPER-3253: a request can have the xid of watch events. The hook announces each true event, but a reply may
   * still wait in front of it. Then the form decides: an event has a type, a state and a path, and nothing else.
   */
  #mayBeWatchEvent(frame: Uint8Array): boolean {
    if (this.watchZxids.length === 0) return false;
    if (!this.#pending.has(NOTIFICATION_XID)) return true;
    const path = new JuteReader(frame.subarray(EVENT_PATH_OFFSET));
    return path.left > 4 && path.int() === path.left;
  }

  #dropPending(xid: number, op: OpName): void {
    const ops = this.#pending.get(xid) ?? [];
    ops.splice(Math.max(0, ops.indexOf(op)), 1);
    if (ops.length === 0 && xid !== PING_XID) this.#pending.delete(xid);
  }
}

type Body = Extract<ClientPacket, { readonly type: 'request' }>['body'];

function withoutCreate2(body: Body): Body {
  if (body.op === 'create2') return { ...body, op: 'create' };
  if (body.op !== 'multi') return body;
  return { ...body, ops: body.ops.map((one) => (one.op === 'create2' ? { ...one, op: 'create' } : one)) };
}
