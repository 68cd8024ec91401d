/**
 * The packets between a learner and its leader (quorum/QuorumPacket). Simulated servers pass packets as objects, so
 * only real servers need these bytes.
 */
import { OPERATIONS, type RequestBody } from '../client-packets.ts';
import type { Id } from '../database/txn.ts';
import { configFromString } from '../dynamic-configuration.ts';
import type { Sid } from '../ids.ts';
import type { QuorumPacket, QuorumPacketType, TouchedSession } from '../packets.ts';
import type { Snapshot } from '../storage/snapshot.ts';
import type { Zxid } from '../zxid.ts';
import { enumeration, int, readBuffer, session, ustring, vectorOrEmpty } from './codec.ts';
import { type JuteReader } from './jute-reader.ts';
import { record } from './record.ts';
import { request } from './requests.ts';
import { readSnapshot } from './snapshot-codec.ts';
import { txn } from './txn-codec.ts';
import { WireError } from './wire-error.ts';

/** The constants in Leader.java. */
export const QUORUM_PACKET_CODES: Readonly<Record<QuorumPacketType, number>> = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  REVALIDATE: 6,
  SYNC: 7,
  INFORM: 8,
  COMMITANDACTIVATE: 9,
  NEWLEADER: 10,
  FOLLOWERINFO: 11,
  UPTODATE: 12,
  DIFF: 13,
  TRUNC: 14,
  SNAP: 15,
  OBSERVERINFO: 16,
  LEADERINFO: 17,
  ACKEPOCH: 18,
  INFORMANDACTIVATE: 19,
};
export const packetType = enumeration(QUORUM_PACKET_CODES);

/** The bytes that follow a snapshot. */
export const SIGNATURE = 'BenWasHere';

export const ids = vectorOrEmpty(record<Id>({ scheme: ustring, id: ustring }));
export const touched = record<TouchedSession>({ sessionId: session, timeOut: int });

/** Throws EndOfBytes if the packet has not arrived completely. */
export function readQuorumPacket(from: JuteReader): QuorumPacket {
  const type = packetType.read(from);
  const zxid = from.long() as Zxid;
  const packet = readBuffer(from, (data) => readData(type, zxid, data));
  const authInfo = ids.read(from);
  if (packet.type === 'REQUEST') return { ...packet, authInfo };
  return packet.type === 'SNAP' ? { ...packet, snapshot: readTree(from, zxid) } : packet;
}

function readTree(from: JuteReader, zxid: Zxid): Snapshot {
  const snapshot = readSnapshot(from, zxid);
  if (from.string() !== SIGNATURE) throw new WireError('the signature after the snapshot is wrong');
  return snapshot;
}

/** Without the parts of REQUEST and SNAP that follow the data. */
function readData(type: QuorumPacketType, zxid: Zxid, data: JuteReader): QuorumPacket {
  switch (type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return readLearnerInfo(type, zxid, data);
    case 'ACKEPOCH':
      return { type, zxid, currentEpoch: data.int() };
    case 'NEWLEADER':
      return { type, zxid, config: configFromString(data.rest()) };
    case 'PROPOSAL':
    case 'INFORM':
      return { type, txn: txn.read(data) };
    case 'COMMITANDACTIVATE':
      return { type, zxid, designatedLeader: data.long() as Sid };
    case 'INFORMANDACTIVATE':
      return { type, designatedLeader: data.long() as Sid, txn: txn.read(data) };
    case 'PING':
      return { type, zxid, touched: readTouched(data) };
    case 'REQUEST':
      return { type, sessionId: data.sessionId(), cxid: data.int(), body: readBody(data), authInfo: [] };
    case 'REVALIDATE':
      return readRevalidate(data);
    case 'SNAP':
      return { type, zxid, snapshot: { zxid, sessions: new Map(), nodes: [] } };
    case 'UPTODATE':
    case 'SYNC':
      return { type };
    default:
      return { type, zxid };
  }
}

/** LearnerInfo. Servers before 3.5 do not send the version of their configuration. */
function readLearnerInfo(type: 'FOLLOWERINFO' | 'OBSERVERINFO', zxid: Zxid, data: JuteReader): QuorumPacket {
  const sid = data.long() as Sid;
  if (data.left < 12) return { type, zxid, sid };
  data.int();
  return { type, zxid, sid, configVersion: data.long() as Zxid };
}

function readTouched(data: JuteReader): readonly TouchedSession[] {
  const sessions: TouchedSession[] = [];
  while (!data.isAtEnd) sessions.push(touched.read(data));
  return sessions;
}

/** The question ends with a timeout, and the answer with a boolean. */
function readRevalidate(data: JuteReader): QuorumPacket {
  const sessionId = data.sessionId();
  if (data.left > 1) return { type: 'REVALIDATE', sessionId, timeOut: data.int() };
  return { type: 'REVALIDATE', sessionId, timeOut: 0, valid: data.boolean() };
}

function readBody(data: JuteReader): RequestBody {
  const body = request.read(data);
  if (body.op in OPERATIONS) return body as RequestBody;
  throw new WireError(`servers do not have the operation ${body.op}`);
}
