/** Writes the packets between servers as bytes. The product only reads such bytes. */
import { configText } from '../../../protocol/config.ts';
import type { InitialMessage, Notification, QuorumPacket } from '../../../protocol/packets.ts';
import { PROTOCOL_VERSION, STATES, VERSION } from '../../../protocol/wire/election-codec.ts';
import type { JuteWriter } from '../../../protocol/wire/jute-writer.ts';
import { ids, packetType, SIGNATURE, touched } from '../../../protocol/wire/quorum-codec.ts';
import { request } from '../../../protocol/wire/requests.ts';
import { txn } from '../../../protocol/wire/txn-codec.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import { writeSnapshot } from './file-writers.ts';

/** LearnerInfo, and the answer of the leader. */
const LEARNER_VERSION = 0x10000;
const NO_ZXID = -1 as Zxid;

export function writeInitialMessage(to: JuteWriter, { sid, address }: InitialMessage): void {
  to.long(PROTOCOL_VERSION);
  to.long(sid);
  to.string(address);
}

/** `configuration`: that of a server without reconfigEnabled. */
export function writeNotification(to: JuteWriter, vote: Notification, configuration: string): void {
  to.int(STATES.indexOf(vote.state));
  to.long(vote.leader);
  to.long(vote.zxid);
  to.long(vote.electionEpoch);
  to.long(vote.peerEpoch);
  to.int(VERSION);
  to.string(vote.config === undefined ? configuration : configText(vote.config));
}

/** `configuration`: what NEWLEADER contains without reconfigEnabled. */
export function writeQuorumPacket(to: JuteWriter, packet: QuorumPacket, configuration: string): void {
  packetType.write(to, packet.type);
  to.long(zxidOf(packet));
  writeData(to, packet, configuration);
  if (packet.type === 'REQUEST') ids.write(to, packet.authInfo);
  else to.int(-1);
  if (packet.type !== 'SNAP') return;
  writeSnapshot(to, packet.snapshot);
  to.string(SIGNATURE);
}

function zxidOf(packet: QuorumPacket): Zxid {
  if ('zxid' in packet) return packet.zxid;
  if ('txn' in packet) return packet.txn.zxid;
  return packet.type === 'SYNC' ? NO_TXNS : NO_ZXID;
}

function writeData(to: JuteWriter, packet: QuorumPacket, configuration: string): void {
  switch (packet.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return to.withLength(() => {
        to.long(packet.sid);
        to.int(LEARNER_VERSION);
        to.long(packet.configVersion ?? NO_TXNS);
      });
    case 'LEADERINFO':
      return to.withLength(() => to.int(LEARNER_VERSION));
    case 'ACKEPOCH':
      return to.withLength(() => to.int(packet.currentEpoch));
    case 'NEWLEADER':
      return to.string(packet.config === undefined ? configuration : configText(packet.config));
    case 'PROPOSAL':
    case 'INFORM':
      return to.withLength(() => txn.write(to, packet.txn));
    case 'COMMITANDACTIVATE':
      return to.withLength(() => to.long(packet.designatedLeader));
    case 'INFORMANDACTIVATE':
      return to.withLength(() => {
        to.long(packet.designatedLeader);
        txn.write(to, packet.txn);
      });
    // ZooKeeper's leader sends null, which learners ignore. But a leader expects a list.
    case 'PING':
      return to.withLength(() => {
        for (const one of packet.touched) touched.write(to, one);
      });
    case 'REQUEST':
      return to.withLength(() => {
        to.sessionId(packet.sessionId);
        to.int(packet.cxid);
        request.write(to, packet.body);
      });
    case 'REVALIDATE':
      return to.withLength(() => {
        to.sessionId(packet.sessionId);
        if (packet.valid === undefined) to.int(packet.timeOut);
        else to.boolean(packet.valid);
      });
    default:
      return to.buffer(null);
  }
}
