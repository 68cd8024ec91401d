import type { ClientPacket, ServerPacket } from '../client-packets.ts';
import { connectRequest, connectResponse, replyLength, requestPacket } from './client-codec.ts';
import { lengthOf } from './codec.ts';

/**
 * The length that a packet would have in a frame, without the frame's own length. Servers need it to enforce
 * jute.maxbuffer, because packets are not encoded in a simulation.
 */
export function frameLength(packet: ClientPacket | ServerPacket): number {
  switch (packet.type) {
    case 'request':
      return lengthOf(requestPacket, packet);
    case 'connectRequest':
      return lengthOf(connectRequest, withReadOnly(packet));
    case 'connectResponse':
      return lengthOf(connectResponse, withReadOnly(packet));
    case 'isro':
    case 'isroAnswer':
      // No frames. The four bytes of the word are where the length of a frame would be.
      return 0;
    case 'reply':
    case 'watcherEvent':
      return replyLength(packet);
  }
}

/** The length always includes the flag `readOnly`, also if the packet has none. */
const withReadOnly = <Connect extends object>(packet: Connect): Connect & { readonly readOnly: boolean } => ({
  readOnly: false,
  ...packet,
});
