/** Decides when the buffers between a writer and its reader are full, so that a write blocks. */
import type { AnyPacket } from '../../model/trace/packet-kinds.ts';
import { packetBytes } from './segments.ts';
import type { Socket } from './socket.ts';

/**
 * How many unread bytes the buffers of both ends hold together.
 * Differs: the size is fixed. Linux starts a send buffer at about 70 KiB and grows it with the traffic up to 4 MiB, so
 * a real server may block with fewer bytes than this, especially if no acknowledgement comes back, or only with more.
 */
const SOCKET_BUFFERS = 1024 * 1024;
/** On a link with a bandwidth, a writer also waits while more bytes than this have not left yet. */
export const SEND_BUFFER = 64 * 1024;
/** A flush also waits while more packets than this are unread, so that runs with small packets fill buffers too. */
const WINDOW = 256;

/** The bytes that a packet takes in the buffers. PERF: only the quorum port has blocking writes of large packets. */
export const bufferedBytes = ({ channel }: Socket, packet: AnyPacket): number =>
  channel === 'quorum' ? packetBytes(packet) : 0;

/** Whether a write has to wait. A learner that waits stops answering its clients, so only bytes count for it. */
export function isFull({ outgoing, isOfLearner }: Socket): boolean {
  const { unread, unreadBytes } = outgoing;
  if (isOfLearner)
    return unreadBytes > SOCKET_BUFFERS || (unreadBytes > SEND_BUFFER && outgoing.unsentBytes > SEND_BUFFER);
  if (unread > WINDOW || outgoing.unsentBytes > SEND_BUFFER) return true;
  // Most of a large SNAP that arrives in pieces has been read already, although it counts as unread until its end.
  return unreadBytes > SOCKET_BUFFERS && !outgoing.isArrivingInPieces;
}

/**
 * Whether a FIN that arrives now goes unnoticed. It doesn't end a blocked write: the writer stays stuck until one of
 * its segments reaches the closed peer, which answers with a reset.
 * Differs: a learner's thread that is still reading misses the FIN too, and leaves at that reset or at syncLimit.
 */
export const missesFin = ({ isBlocked, outgoing }: Socket): boolean => isBlocked && !outgoing.isEmpty;
