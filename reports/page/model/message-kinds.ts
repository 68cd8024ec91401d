import { type AnyPacket, kindOfPacket } from '../../../sim/model/trace/packet-kinds.ts';

/** The kinds of messages that the timeline can show or hide. */
export const MESSAGE_KINDS = [
  'votes',
  'sync',
  'proposals',
  'acks',
  'commits',
  'clients',
  'pings',
  'streams',
] as const;
export type MessageKind = (typeof MESSAGE_KINDS)[number];

export function messageKind(packet: AnyPacket): MessageKind {
  const kind = kindOfPacket(packet);
  switch (kind) {
    case 'election':
      return 'votes';
    case 'sync':
    case 'pings':
    case 'streams':
      return kind;
    case 'writes':
      if (packet.type === 'PROPOSAL') return 'proposals';
      if (packet.type === 'ACK') return 'acks';
      return packet.type === 'REQUEST' ? 'clients' : 'commits';
    default:
      return 'clients';
  }
}
