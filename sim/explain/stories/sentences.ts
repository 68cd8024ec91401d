import type { Zxid } from '../../../protocol/zxid.ts';
import { eventText } from '../../model/trace/event-kinds.ts';
import { is, type Moment, type Recording } from '../recording.ts';

/** The txn whose application has thrown, if this event is a `protocolError` directly after an `applied`. */
export function failedTxnAt(run: Recording, moment: Moment): Moment<'applied'> | undefined {
  const applied = is(moment, 'protocolError') ? run.last(moment.party, moment, ['applied']) : undefined;
  return applied?.index === moment.index - 1 ? applied : undefined;
}

/**
 * The zxid in the leader's TRUNC, which may differ from the zxid at which the learner has really cut its log. Undefined
 * if the server has cut it by itself, as it does at a gap when it starts.
 */
export function truncationAskedAt(run: Recording, moment: Moment<'logTruncated'>): Zxid | undefined {
  const isTrunc = ({ event }: Moment): boolean => event.type !== 'delivered' || event.packet.type === 'TRUNC';
  const last = run.last(moment.party, moment, ['delivered', 'started'], isTrunc)?.event;
  return last?.type === 'delivered' && last.packet.type === 'TRUNC' ? last.packet.zxid : undefined;
}

/** What the party of the moment did, in the words of the event catalogue. */
export const whatHappened = (run: Recording, moment: Moment): string =>
  eventText(moment.event, moment.party, run.nameOf, run.lookupsAt(moment));
