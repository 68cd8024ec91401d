import {
  amountOfSnapshot,
  type DataAmount,
  isLittle,
  together,
} from '../../../protocol/storage/data-amount.ts';
import { sizeOfSnapshot, sizeOfTxn } from '../../../protocol/storage/sizes.ts';
import { frameLength } from '../../../protocol/wire/frame-length.ts';
import type { Micros } from '../../kernel/time.ts';
import { type AnyPacket, PACKET_CODES } from '../../model/trace/packet-kinds.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Message } from './messages.ts';

/**
 * A connection carries the protocol's packets and TCP's own controls, which open and close it. All of these are
 * sent again until they arrive, and arrive in order. Signals are outside this order: they are sent only once and
 * may be lost.
 */
export type Control = 'syn' | 'synAck' | 'ack' | 'fin';
export type Signal = 'reset' | 'windowUpdate';
export type Payload = AnyPacket | Control;
export type SegmentKind = AnyPacket['type'] | Control | Signal;

/** What a connection carries: packets, which are messages of the run, and controls. */
export type Content = Message | Control;

/** Packets that travel together, and arrive or are lost together. */
export interface Segment {
  /** The packets and controls that this segment completes. Empty if it only brings a part of a large packet. */
  readonly contents: Content[];
  readonly sentAt: Micros;
  /** When its first transmission arrives if nothing delays it. */
  readonly arrivesAt: Micros;
  /** Distinguishes it from other segments that were sent on the same link at the same time. */
  readonly address: number;
}

export const isMessage = (content: Content): content is Message => typeof content !== 'string';

export const payloadOf = (content: Content): Payload => (isMessage(content) ? content.packet : content);

export const kindOf = (content: Content): SegmentKind => (isMessage(content) ? content.packet.type : content);

/** Part of the key of a segment's draws, so that segments of different kinds do not affect each other. */
export const KIND_CODES: Readonly<Record<SegmentKind, number>> = {
  syn: 0,
  synAck: 1,
  ack: 2,
  fin: 3,
  reset: 4,
  windowUpdate: 5,
  ...PACKET_CODES,
  stream: 63,
};

/**
 * The size of a segment on the wire in bytes, for links with a bandwidth. The formats are those of zookeeper.jute
 * and of QuorumCnxManager. Sizes of transactions and snapshots are approximately those on disk, and the
 * ensemble's configuration counts as that of three servers.
 */

const INT = 4;
const LONG = 8;
const BOOLEAN = 1;
/** Type, zxid, length of the data, and an empty authinfo. */
const QUORUM_PACKET = INT + LONG + INT + INT;
/** For example Id("ip", "10.0.0.1"). */
const AUTHINFO = INT + 2 + INT + 8;
const LEARNER_INFO = LONG + INT + LONG;
const CONFIGURATION = 150;
const NOTIFICATION = INT + INT + 4 * LONG + INT + INT + CONFIGURATION;
const SNAPSHOT_END = INT + 'BenWasHere'.length;

/** The IP and TCP headers of each segment. */
const HEADERS = 52;
/** The most data in one segment. */
export const MAX_SEGMENT = 1448;

/** A packet that its sender writes and its receiver reads bit by bit, because their CPUs need time for it. */
export interface PacedPacket {
  readonly bytes: number;
  readonly bytesPerSecond: number;
}

/** What a SNAP costs besides the bytes of its znodes. */
export interface SnapCosts {
  /** The amount of data that the scenario states for the ensemble, and that a SNAP at this moment also carries. */
  readonly amount: DataAmount;
  snapMs(leader: Party, amount: DataAmount): number;
}

/** The size and the rate of a SNAP with much data. Undefined for any other packet, as the CPUs do not slow it. */
export function paceOf(payload: Payload, from: Party, costs: SnapCosts | undefined): PacedPacket | undefined {
  if (typeof payload === 'string' || payload.type !== 'SNAP' || costs === undefined) return undefined;
  const amount = together(amountOfSnapshot(payload.snapshot), costs.amount);
  const ms = isLittle(amount) ? 0 : costs.snapMs(from, amount);
  if (ms === 0) return undefined;
  const bytes = bytesOf(payload, costs.amount.bytes);
  return { bytes, bytesPerSecond: Math.ceil((bytes * 1000) / ms) };
}

export function bytesOf(payload: Payload, statedBytes = 0): number {
  const data = typeof payload === 'string' ? 0 : packetBytes(payload) + statedBytes;
  return data + HEADERS * Math.max(1, Math.ceil(data / MAX_SEGMENT));
}

/** The size of a packet without the headers of TCP and IP. */
export function packetBytes(packet: AnyPacket): number {
  switch (packet.type) {
    case 'stream':
      return packet.carries === 'bytes' ? packet.length : 0;
    case 'handshake':
      return packet.length;
    case 'initialMessage':
      return LONG + LONG + stringBytes(packet.address);
    case 'notification':
      return NOTIFICATION;
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return QUORUM_PACKET + LEARNER_INFO;
    case 'LEADERINFO':
    case 'ACKEPOCH':
      return QUORUM_PACKET + INT;
    case 'SNAP':
      return QUORUM_PACKET + sizeOfSnapshot(packet.snapshot) + SNAPSHOT_END;
    case 'NEWLEADER':
      return QUORUM_PACKET + CONFIGURATION;
    case 'PROPOSAL':
    case 'INFORM':
    case 'INFORMANDACTIVATE':
      return QUORUM_PACKET + sizeOfTxn(packet.txn);
    case 'PING':
      return QUORUM_PACKET + packet.touched.length * (LONG + INT);
    case 'REQUEST': {
      // The two ints before the body of a client's request are replaced by session, cxid and opcode.
      const request = frameLength({ type: 'request', xid: packet.cxid, body: packet.body });
      return QUORUM_PACKET + AUTHINFO + LONG + request;
    }
    case 'REVALIDATE':
      return QUORUM_PACKET + LONG + (packet.valid === undefined ? INT : BOOLEAN);
    case 'DIFF':
    case 'TRUNC':
    case 'UPTODATE':
    case 'ACK':
    case 'COMMIT':
    case 'COMMITANDACTIVATE':
    case 'SYNC':
      return QUORUM_PACKET;
    case 'connectRequest':
    case 'connectResponse':
    case 'isro':
    case 'isroAnswer':
    case 'request':
    case 'reply':
    case 'watcherEvent':
      return INT + frameLength(packet);
  }
}

/** Assumes ASCII. */
const stringBytes = (text: string): number => INT + text.length;
