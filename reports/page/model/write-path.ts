import { maxBy } from 'es-toolkit/array';
import type { Party } from '../../../sim/model/trace/party.ts';
import type { MessageColumns } from './recorded-run.ts';

/** A part of a write's path from the client's request to its reply: a message, or a wait at a server. */
export interface Leg {
  /** `wait`: a server writes to its disk, or has other things to do first. */
  readonly kind: 'request' | 'forward' | 'proposal' | 'ack' | 'commit' | 'reply' | 'wait';
  readonly from: Party;
  /** Equals `from` for a `wait`. */
  readonly to: Party;
  readonly startedAt: number;
  readonly endedAt: number;
}

interface Sent {
  readonly type: string;
  readonly from: Party;
  readonly to: Party;
  readonly sentAt: number;
  readonly endedAt: number;
}

/**
 * The critical path of a write: the messages that the client's reply had to wait for. Of all acknowledgements, it
 * contains the one that completed the quorum. Legs follow one another without a gap.
 */
export function writePath(messages: MessageColumns, zxid: number): readonly Leg[] {
  const sent = messagesAbout(messages, zxid);
  const first = (type: string, isWanted: (message: Sent) => boolean = () => true): Sent | undefined =>
    sent.find((message) => message.type === type && isWanted(message));

  const request = first('request');
  const forward = first('REQUEST');
  const anyProposal = first('PROPOSAL');
  const leader = anyProposal?.from;
  const reply = first('reply');
  const commit =
    first('COMMIT', ({ to }) => to === reply?.from) ??
    first('INFORM', ({ to }) => to === reply?.from) ??
    first('COMMIT');
  const acks = sent.filter(
    ({ type, to, endedAt }) => type === 'ACK' && to === leader && endedAt <= (commit?.sentAt ?? 0),
  );
  const ack = maxBy(acks, ({ endedAt }) => endedAt);
  const proposal = first('PROPOSAL', ({ to }) => to === ack?.from) ?? anyProposal;
  const isCommitOnTheWay = commit !== undefined && commit.to === reply?.from;
  return connected([
    ['request', request],
    ['forward', forward],
    ['proposal', proposal],
    ['ack', ack],
    ...(isCommitOnTheWay || reply === undefined ? [['commit', commit] as const] : []),
    ['reply', reply],
  ]);
}

function messagesAbout(messages: MessageColumns, zxid: number): readonly Sent[] {
  const sent: Sent[] = [];
  for (let at = messages.zxid.indexOf(zxid); at >= 0; at = messages.zxid.indexOf(zxid, at + 1)) {
    const endedAt = messages.endedAt[at] ?? NaN;
    if (messages.isLost[at] === 1 || Number.isNaN(endedAt)) continue;
    sent.push({
      type: messages.types[messages.type[at] ?? 0] ?? '',
      from: messages.from[at] ?? 0,
      to: messages.to[at] ?? 0,
      sentAt: messages.sentAt[at] ?? 0,
      endedAt,
    });
  }
  return sent;
}

/** Turns the messages into legs, and fills each gap between two messages with a `wait` at the sender of the second. */
function connected(steps: readonly (readonly [Leg['kind'], Sent | undefined])[]): readonly Leg[] {
  const legs: Leg[] = [];
  for (const [kind, message] of steps) {
    if (message === undefined) continue;
    const { from, to, sentAt, endedAt } = message;
    const last = legs.at(-1);
    if (last !== undefined && sentAt > last.endedAt)
      legs.push({ kind: 'wait', from, to: from, startedAt: last.endedAt, endedAt: sentAt });
    legs.push({ kind, from, to, startedAt: sentAt, endedAt });
  }
  return legs;
}
