/**
 * The packets of election connections (QuorumCnxManager, FastLeaderElection). Simulated servers pass packets as
 * objects, so only real servers need these bytes.
 */
import { configFromString } from '../dynamic-configuration.ts';
import type { Sid } from '../ids.ts';
import type { InitialMessage, Notification, ServerState } from '../packets.ts';
import { epochOf, type Zxid } from '../zxid.ts';
import { ustring } from './codec.ts';
import { JuteReader } from './jute-reader.ts';
import { WireError } from './wire-error.ts';

/** PROTOCOL_VERSION_V1 and V2. With V2 there may be several addresses, separated by `|`. The first one is used. */
export const PROTOCOL_VERSION = -65_536;
const PROTOCOL_VERSION_V2 = -65_535;
/** QuorumCnxManager.maxBuffer: the longest address. */
const MAX_ADDRESS_LENGTH = 2048;

/** The first packet on a connection. It has no length before it. */
export function readInitialMessage(from: JuteReader): InitialMessage {
  const protocol = from.long();
  // Servers before 3.5 only send their sid.
  if (protocol >= 0) return { type: 'initialMessage', sid: protocol as Sid, address: '' };
  if (protocol !== PROTOCOL_VERSION && protocol !== PROTOCOL_VERSION_V2)
    throw new WireError(`unrecognized protocol version ${protocol}`);
  const sid = from.long() as Sid;
  const [address = ''] = (from.string(MAX_ADDRESS_LENGTH) ?? '').split('|');
  if (address === '') throw new WireError('there is no address');
  return { type: 'initialMessage', sid, address };
}

/** QuorumCnxManager.PACKETMAXSIZE: the longest frame after the initial message. */
export const MAX_NOTIFICATION_LENGTH = 512 * 1024;

/** Their positions are their codes. */
export const STATES: readonly ServerState[] = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'];

/** The lengths of notifications without a peerEpoch, and without a version. */
const WITHOUT_PEER_EPOCH = 28;
const WITHOUT_VERSION = 40;
/** Notification.CURRENTVERSION. From this version on, the configuration of the sender follows. */
export const VERSION = 2;

/** The content of a frame. Throws a WireError if the receiver ignores it. */
export function readNotification(frame: Uint8Array): Notification {
  const from = new JuteReader(frame);
  const state = STATES[from.int()];
  if (state === undefined) throw new WireError('a server is in no such state');
  const leader = from.long() as Sid;
  const zxid = from.long() as Zxid;
  const electionEpoch = from.long();
  const peerEpoch = frame.length === WITHOUT_PEER_EPOCH ? epochOf(zxid) : from.long();
  const vote = { type: 'notification', state, leader, zxid, peerEpoch, electionEpoch } as const;
  if (frame.length <= WITHOUT_VERSION || from.int() < VERSION) return vote;
  return { ...vote, config: configFromString(ustring.read(from)) };
}
