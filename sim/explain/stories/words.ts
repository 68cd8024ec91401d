/** The event catalogue's words for txns, packets and servers, with the names that a recording knows. */
import type { Txn } from '../../../protocol/database/txn.ts';
import type { Notification } from '../../../protocol/packets.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import * as words from '../../model/trace/event-words.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Moment, Recording } from '../recording.ts';

const namingOf = (run: Recording, at = run.moments.at(-1)): words.Naming => ({
  nameOf: run.nameOf,
  ...(at && run.lookupsAt(at)),
});

export const names = ({ nameOf }: Recording, parties: readonly Party[]): string =>
  words.serverNames({ nameOf }, parties);

export const counting = ({ nameOf }: Recording, self: Party, acks: readonly Party[]): string =>
  words.counting({ nameOf, self }, acks);

export const txnName = (run: Recording, txn: Txn, details = false): string =>
  words.txnName(namingOf(run), txn, details);

export const operationOf = (run: Recording, txn: Txn): string => words.operationOf(namingOf(run), txn);

export const packetName = (run: Recording, moment: Moment<'delivered'>): string =>
  words.packetName(namingOf(run, moment), moment.event.packet);

/** The values that an election compares, in their order: `epoch 2, zxid 0x100000003`. */
export const voteValues = ({ peerEpoch, zxid }: Pick<Notification, 'peerEpoch' | 'zxid'>): string =>
  `epoch ${peerEpoch}, zxid ${formatZxid(zxid)}`;
