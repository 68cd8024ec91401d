import { MESSAGE_KINDS, type MessageKind } from './message-kinds.ts';
import type { RecordedRun, MessageColumns } from './recorded-run.ts';
import type { Party } from '../../../sim/model/trace/party.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';

/** Messages of one kind on their way between two parties. */
export interface Flight {
  readonly from: Party;
  readonly to: Party;
  readonly kind: MessageKind;
  /** Indices into `MessageColumns`, in the order in which the messages were sent. */
  readonly messages: readonly number[];
  /** The progress of the first message: 0 when it leaves, 1 when it is read. */
  readonly progress: number;
  /** The network holds the messages up, or none of them ever arrives. */
  readonly isHeld: boolean;
}

/** A message that needs more µs than this to arrive is shown as held up. Without a fault, messages are much faster. */
const HELD = 150_000;

/** Groups messages by sender, receiver and kind. `messages` has the indices of those that are in flight at `time`. */
export function flightsAt(
  { messages: columns }: Pick<RecordedRun, 'messages'>,
  messages: readonly number[],
  time: number,
): readonly Flight[] {
  const groups = groupBy(messages, (message) =>
    [columns.from, columns.to, columns.kind].map((column) => column[message]).join(' '),
  );
  return [...groups.values()].map((group) => {
    const [first] = group;
    const sentAt = columns.sentAt[first] ?? 0;
    const endedAt = columns.endedAt[first] ?? NaN;
    const share = (time - sentAt) / (endedAt - sentAt);
    return {
      from: columns.from[first] ?? 0,
      to: columns.to[first] ?? 0,
      kind: MESSAGE_KINDS[columns.kind[first] ?? 0] ?? 'clients',
      messages: group,
      progress: Number.isNaN(share) ? 0 : Math.min(1, Math.max(0, share)),
      isHeld: group.every(
        (message) => columns.isLost[message] === 1 || !((columns.endedAt[message] ?? NaN) - time < HELD),
      ),
    };
  });
}

const PINGS = MESSAGE_KINDS.indexOf('pings');

/** The last message that a server or client had read at a moment, as an index. Pings do not count. */
export function lastMessageRead(messages: MessageColumns, reader: Party, at: number): number | undefined {
  const { to, endedAt, isLost, kind } = messages;
  let last: number | undefined;
  for (let index = 0; index < to.length; index++) {
    const readAt = endedAt[index] ?? NaN;
    if (to[index] !== reader || isLost[index] === 1 || kind[index] === PINGS || !(readAt <= at)) continue;
    if (last === undefined || readAt >= (endedAt[last] ?? 0)) last = index;
  }
  return last;
}
