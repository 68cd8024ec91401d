import type { TraceRecord } from '../../../sim/model/trace/trace.ts';
import { needsTxn } from '../../../protocol/client-packets.ts';
import type { Message, MessageSink, MessageStep } from '../../../sim/world/network/messages.ts';
import { type Micros, fromMs } from '../../../sim/kernel/time.ts';
import { hasReply, OUTCOMES, outcomeOfAnswer } from '../../../sim/model/trace/answers.ts';
import { ReplyTimes } from '../../../sim/judge/metrics/load/reply-times.ts';
import { definitionOf } from '../../../sim/model/trace/event-kinds.ts';
import { clientIndex, type Party, serverParty } from '../../../sim/model/trace/party.ts';
import type { EventOf, TraceEvent, TraceSink } from '../../../sim/model/trace/trace-events.ts';
import { labelOfTxn } from '../model/logs.ts';
import { MESSAGE_KINDS, messageKind } from '../model/message-kinds.ts';
import type { AnswerColumns, MessageColumns, RecordedRun } from '../model/recorded-run.ts';
import type { Caption } from '../../../sim/model/plan/plan.ts';
import { matchesFields } from '../../../sim/model/trace/event-fields.ts';
import type { Stop } from '../model/tour.ts';
import { type AnyPacket, streamPacketText } from '../../../sim/model/trace/packet-kinds.ts';

/** Collects what the page draws of a run. */
export class RunRecorder implements TraceSink, MessageSink {
  /** When the clients made each request, and when they got each reply. */
  readonly requests = { offered: [] as number[], served: [] as number[] };
  readonly #events: TraceRecord[] = [];
  readonly #commits = { at: [] as number[], party: [] as number[] };
  readonly #answers = new AnswerRecorder();
  readonly #messages = new MessageRecorder();
  readonly #operations = new Map<number, string>();

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'applied' && event.cause === 'commit') {
      this.#commits.at.push(at);
      this.#commits.party.push(party);
    }
    if (event.type === 'proposed') this.#operations.set(event.txn.zxid, labelOfTxn(event.txn.body).join(' '));
    if (event.type === 'invoked') {
      this.requests.offered.push(at);
      this.#messages.onInvoked(party, event);
      this.#answers.onInvoked(at, party, event);
    } else if (event.type === 'answered') {
      if (hasReply(event)) this.requests.served.push(at);
      this.#messages.onAnswered(party, event);
      this.#answers.onAnswered(at, party, event);
    }
    // Keep only infrequent events as objects, because the frequent ones are too many.
    if (definitionOf(event.type).isFrequent !== true) this.#events.push({ at, party, event });
  }

  onMessage(at: Micros, step: MessageStep, message: Message): void {
    this.#messages.onMessage(at, step, message);
  }

  get recorded(): Pick<RecordedRun, 'events' | 'messages' | 'commits' | 'answers' | 'operations'> {
    return {
      events: this.#events,
      operations: this.#operations,
      messages: this.#messages.columns,
      commits: { at: Float64Array.from(this.#commits.at), party: Int32Array.from(this.#commits.party) },
      answers: this.#answers.columns,
    };
  }
}

class AnswerRecorder {
  readonly #at: number[] = [];
  readonly #party: number[] = [];
  readonly #outcome: number[] = [];
  readonly #took: number[] = [];
  readonly #isWrite: number[] = [];
  readonly #times = new ReplyTimes((_at, _client, kind, took) => {
    this.#took[this.#took.length - 1] = took;
    this.#isWrite[this.#isWrite.length - 1] = Number(kind === 'writes');
  });

  onInvoked(at: Micros, party: Party, event: EventOf<'invoked'>): void {
    this.#times.onInvoked(at, clientIndex(party), event);
  }

  onAnswered(at: Micros, party: Party, event: EventOf<'answered'>): void {
    this.#at.push(at);
    this.#party.push(party);
    this.#outcome.push(OUTCOMES.indexOf(outcomeOfAnswer(event)));
    this.#took.push(NaN);
    this.#isWrite.push(0);
    this.#times.onAnswered(at, clientIndex(party), event);
  }

  get columns(): AnswerColumns {
    return {
      at: Float64Array.from(this.#at),
      party: Int32Array.from(this.#party),
      outcome: Uint8Array.from(this.#outcome),
      took: Float64Array.from(this.#took),
      isWrite: Uint8Array.from(this.#isWrite),
    };
  }
}

class MessageRecorder {
  readonly #sentAt: number[] = [];
  readonly #endedAt: number[] = [];
  readonly #isLost: number[] = [];
  readonly #from: number[] = [];
  readonly #to: number[] = [];
  readonly #kind: number[] = [];
  readonly #type: number[] = [];
  readonly #zxid: number[] = [];
  readonly #candidate: number[] = [];
  readonly #types = new Map<string, number>();
  /** The indexes of the messages about each client request. They wait here until the reply tells the zxid. */
  readonly #conversations = new Map<string, number[]>();
  readonly #writes = new Set<string>();

  onMessage(at: Micros, step: MessageStep, { id, from, to, packet }: Message): void {
    const index = id - 1;
    if (step === 'sent') this.#add(at, from, to, packet);
    else if (step !== 'resent') {
      this.#endedAt[index] = at;
      this.#isLost[index] = step === 'lost' ? 1 : 0;
    }
  }

  #add(at: Micros, from: Party, to: Party, packet: AnyPacket): void {
    const conversation = conversationOf(from, to, packet);
    if (conversation !== undefined) {
      this.#conversations.getOrInsertComputed(conversation, () => []).push(this.#sentAt.length);
    }
    this.#sentAt.push(at);
    this.#endedAt.push(NaN);
    this.#isLost.push(0);
    this.#from.push(from);
    this.#to.push(to);
    this.#kind.push(MESSAGE_KINDS.indexOf(messageKind(packet)));
    this.#type.push(this.#indexOfType(packet.type === 'stream' ? streamPacketText(packet) : packet.type));
    this.#zxid.push(zxidOf(packet));
    this.#candidate.push(packet.type === 'notification' ? packet.leader : 0);
  }

  #indexOfType(type: string): number {
    return this.#types.getOrInsertComputed(type, () => this.#types.size);
  }

  onInvoked(client: Party, { op, body }: EventOf<'invoked'>): void {
    if (needsTxn(body)) this.#writes.add(`${client} ${op}`);
  }

  /**
   * The reply to a write has the zxid of its txn, so the messages about the request can be joined with those
   * about the txn.
   */
  onAnswered(client: Party, { op, xid, zxid, sessionId }: EventOf<'answered'>): void {
    const isWrite = this.#writes.delete(`${client} ${op}`);
    for (const key of [`${client} ${xid}`, `${sessionId} ${xid}`]) {
      const messages = this.#conversations.get(key) ?? [];
      this.#conversations.delete(key);
      if (isWrite) for (const index of messages) this.#zxid[index] = zxid;
    }
  }

  get columns(): MessageColumns {
    return {
      sentAt: Float64Array.from(this.#sentAt),
      endedAt: Float64Array.from(this.#endedAt),
      isLost: Uint8Array.from(this.#isLost),
      from: Int32Array.from(this.#from),
      to: Int32Array.from(this.#to),
      kind: Uint8Array.from(this.#kind),
      type: Uint32Array.from(this.#type),
      zxid: Float64Array.from(this.#zxid),
      candidate: Int32Array.from(this.#candidate),
      types: [...this.#types.keys()],
    };
  }
}

/** The key of the client request that a packet is about: client and xid, or session and xid if it is forwarded. */
function conversationOf(from: Party, to: Party, packet: AnyPacket): string | undefined {
  if (packet.type === 'request') return `${from} ${packet.xid}`;
  if (packet.type === 'reply') return `${to} ${packet.xid}`;
  return packet.type === 'REQUEST' ? `${packet.sessionId} ${packet.cxid}` : undefined;
}

/** The txn that a packet between servers is about. */
function zxidOf(packet: AnyPacket): number {
  switch (packet.type) {
    case 'PROPOSAL':
    case 'INFORM':
      return packet.txn.zxid;
    case 'ACK':
    case 'COMMIT':
      return packet.zxid;
    default:
      return 0;
  }
}

/** Finds out when the events happen that the captions of a scenario explain. */
export class CaptionWatcher implements TraceSink {
  readonly #captions: readonly Caption[];
  readonly #seen: number[];
  readonly #stops: Stop[];

  constructor(captions: readonly Caption[]) {
    this.#captions = captions;
    this.#seen = captions.map(() => 0);
    this.#stops = captions.flatMap((caption) =>
      'atMs' in caption ? [{ at: fromMs(caption.atMs), text: caption.say }] : [],
    );
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    for (const [index, caption] of this.#captions.entries()) {
      if (!('when' in caption) || caption.when.event !== event.type) continue;
      const { fields, server, count, sinceMs } = caption.when;
      if (at < fromMs(sinceMs) || !matchesFields(event, fields)) continue;
      if (server !== undefined && party !== serverParty(server)) continue;
      const seen = (this.#seen[index] ?? 0) + 1;
      this.#seen[index] = seen;
      if (seen === count) this.#stops.push({ at, text: caption.say });
    }
  }

  /** In the order of the run. A caption whose event has not happened is left out. */
  get stops(): readonly Stop[] {
    return this.#stops.toSorted((one, two) => one.at - two.at);
  }
}
