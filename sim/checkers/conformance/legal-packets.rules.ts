import { formatZxid, type Zxid } from '../../../protocol/zxid.ts';
import type { Party } from '../../trace/party.ts';
import { rule } from '../rule.ts';

export const wrongSynchronization = rule<{
  server: Party;
  learner: Party;
  mode: string;
  due: 'DIFF' | 'TRUNC';
  peerLastZxid: Zxid;
  last: Zxid;
}>(
  'wrong-synchronization',
  ({ server, learner, mode, due, peerLastZxid, last }, { who, when }) => [
    `${who(server)} synchronized ${who(learner)} with ${mode} ${when()}`,
    `but a ${due} was due: the learner's history ends at ${formatZxid(peerLastZxid)}, and the leader's at ${formatZxid(last)}`,
  ],
  ({ mode, due }) => ({ mode, due }),
);

const MISTAKES = {
  epoch: "its zxid is not of the leader's epoch",
  role: 'such a packet is for learners of the other kind',
  version: 'its configuration has no version',
};

export type PacketMistake = keyof typeof MISTAKES;

export const wrongPacket = rule<{ server: Party; learner: Party; packet: string; mistake: PacketMistake }>(
  'wrong-packet',
  ({ server, learner, packet, mistake }, { who, when }) => [
    `${who(server)} sent ${packet} to ${who(learner)} ${when()}`,
    `but ${MISTAKES[mistake]}`,
  ],
  ({ packet, mistake }) => ({ packet, mistake }),
);

export const packetIgnored = rule<{ server: Party; packet: string; reason: string }>(
  'packet-ignored',
  ({ server, packet, reason }, { who, when }) => [
    `${who(server)} ignored ${packet} ${when()}: ${reason}`,
    'but the only packet that may come without being needed is a PING during synchronization',
  ],
  ({ packet }) => ({ packet }),
);
