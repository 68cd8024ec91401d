import { defined } from '../../../protocol/assert.ts';
import { Queue } from '../../../protocol/queue.ts';
import type { EventQueue, Scheduled, Work } from '../../kernel/event-queue.ts';
import { type Micros, MICROS_PER_MS, micros } from '../../kernel/time.ts';
import type { Sender } from './bottleneck.ts';
import type { HeldArrival, Link } from './link.ts';
import type { MessageReporter, MessageStep } from './messages.ts';
import {
  type Content,
  isMessage,
  kindOf,
  paceOf,
  type Payload,
  type Segment,
  type SegmentKind,
} from './segments.ts';

const SECOND = micros(1000 * MICROS_PER_MS);

/** Linux's tcp_retries2. With the timeouts below, TCP gives up after 15 minutes without an answer. */
const RETRANSMISSIONS = 15;
const FIRST_TIMEOUT = micros(200 * MICROS_PER_MS);
const FIRST_TIMEOUT_OPENING: Micros = SECOND;
const LONGEST_TIMEOUT = micros(120 * SECOND);
/** The number of later segments whose arrival tells the sender that an earlier one was lost (RFC 5681). */
const DUPLICATE_ACKS = 3;
/** The most packets in one segment: about as many small ones as fit into 1448 bytes. */
const MAX_CONTENTS = 16;

interface Connection {
  readonly work: Work | undefined;
}

/**
 * The segments that one end of a connection has sent and that have not arrived. They arrive in the order of
 * sending: each after its own latency, but not before the ones ahead of it. Only the first segment has an entry
 * in the event queue. If it is lost it is sent again, and the others wait: TCP turns loss into delay.
 *
 * What is written at the same time travels in one segment. Only a link with a bandwidth takes each packet on its own,
 * and a large packet in several pieces.
 */
export class SegmentQueue implements HeldArrival, Sender {
  readonly link: Link;
  /** The number of packets that the receiving process has not read yet, whether or not they have arrived. */
  unread = 0;
  /** The bytes of these packets in the socket buffers. */
  unreadBytes = 0;
  /** The latest segment to arrive has brought only a part of a large packet. */
  isArrivingInPieces = false;
  /** A device between the machines has lost track of the connection and drops all its segments. */
  isSevered = false;

  readonly #queue: EventQueue;
  readonly #messages: MessageReporter;
  readonly #connection: Connection;
  readonly #onArrival: () => void;
  readonly #segments = new Queue<Segment>();
  #arrival: Scheduled | undefined = undefined;
  /** How often the first segment was sent again. */
  retransmissions = 0;

  /** `onArrival` is called when the first segment should arrive. It decides whether the segment does. */
  constructor(
    queue: EventQueue,
    link: Link,
    messages: MessageReporter,
    connection: Connection,
    onArrival: () => void,
  ) {
    this.#queue = queue;
    this.#messages = messages;
    this.link = link;
    this.#connection = connection;
    this.#onArrival = onArrival;
  }

  /** Everything has arrived. */
  get isEmpty(): boolean {
    return this.#segments.size === 0 && this.unsentBytes === 0;
  }

  /** The number of bytes that still wait for a link with a bandwidth. */
  get unsentBytes(): number {
    return this.link.bottleneck.bytesOf(this);
  }

  /** What is on its way, in order. */
  get contents(): readonly Content[] {
    return [...this.#segments]
      .flatMap(({ contents }) => contents)
      .concat(this.link.bottleneck.contentsOf(this));
  }

  get first(): Segment {
    return defined(this.#segments.first, 'a segment in flight');
  }

  /** TCP gives up: the first segment was sent again as often as is allowed. */
  get isExhausted(): boolean {
    return this.retransmissions > RETRANSMISSIONS;
  }

  push(payload: Payload): void {
    const { bottleneck } = this.link;
    const content = typeof payload === 'string' ? payload : this.#messages.send(this.link, payload);
    const { last } = this.#segments;
    const paced = paceOf(payload, this.link.from, this.link.snapCosts);
    if (!bottleneck.isOpen || paced !== undefined) bottleneck.add(this, content, paced);
    else if (last?.sentAt === this.#queue.now && last.contents.length < MAX_CONTENTS)
      last.contents.push(content);
    else this.#transmit(kindOf(content), [content]);
  }

  onDeparture(content: Content, isLast: boolean): void {
    this.#transmit(kindOf(content), isLast ? [content] : []);
  }

  #transmit(kind: SegmentKind, contents: Content[]): void {
    const sentAt = this.#queue.now;
    const address = this.link.address(kind, sentAt);
    const arrivesAt = micros(sentAt + this.link.latency(sentAt, address));
    this.#segments.push({ contents, sentAt, arrivesAt, address });
    this.link.inFlight++;
    if (this.#segments.size === 1) this.#arriveAt(arrivesAt);
  }

  #arriveAt(at: Micros, work = this.#connection.work): void {
    this.#arrival = this.#queue.scheduleWork(work, this.link, at, this.#onArrival);
  }

  /** Whether the current transmission of the first segment, which should arrive now, is lost. */
  isFirstLost(): boolean {
    const { sentAt, address } = this.first;
    return this.isSevered || this.link.loses(sentAt, address, this.retransmissions, this.#queue.now);
  }

  /** The first segment waits until its link is released. */
  hold(): void {
    this.#arrival = undefined;
    this.link.keep(this);
  }

  onReleased(): void {
    this.#arriveAt(this.#queue.now);
  }

  /** Takes out the first segment, which has arrived. */
  shift(): Segment {
    const { first } = this;
    this.#segments.shift();
    this.link.inFlight--;
    this.retransmissions = 0;
    this.isArrivingInPieces = first.contents.length === 0;
    const next = this.#segments.first;
    if (next === undefined) this.#arrival = undefined;
    else this.#arriveAt(micros(Math.max(this.#queue.now, next.arrivesAt)));
    return first;
  }

  /** Sends the first segment again. */
  retransmit(): void {
    const delay = this.#isFastRetransmit() ? this.#roundTrip() : this.#timeout();
    this.retransmissions++;
    this.#report('resent', this.first.contents);
    this.#arriveAt(micros(this.#queue.now + delay), this.#connection.work && 'retransmission');
    if (this.#arrival !== undefined) this.#arrival.purpose = 'retransmission';
  }

  /** If enough later segments have arrived, the sender learns of the loss after one round trip. */
  #isFastRetransmit(): boolean {
    const isFirstTry = this.retransmissions === 0;
    return isFirstTry && !this.isSevered && !this.link.isCut && this.#segments.size > DUPLICATE_ACKS;
  }

  #roundTrip(): Micros {
    const { sentAt, address } = this.first;
    return micros(2 * this.link.latency(sentAt, address));
  }

  /** 200 ms, or 1 s for a segment that opens the connection; doubled with each retransmission. */
  #timeout(): Micros {
    const [content] = this.first.contents;
    const isOpening = content === 'syn' || content === 'synAck';
    const firstTimeout = isOpening ? FIRST_TIMEOUT_OPENING : FIRST_TIMEOUT;
    return micros(Math.min(LONGEST_TIMEOUT, firstTimeout * 2 ** this.retransmissions));
  }

  /** Drops everything: the sender has given up or is gone. */
  clear(): void {
    for (const { contents } of this.#segments.toArray()) this.#report('lost', contents);
    this.link.inFlight -= this.#segments.size;
    this.#segments.clear();
    this.retransmissions = 0;
    if (this.#arrival !== undefined) this.#queue.cancel(this.#arrival);
    this.#arrival = undefined;
    this.link.discard(this);
    this.dropUnsent();
  }

  /** Drops what still waits for the link. */
  dropUnsent(): void {
    const { bottleneck } = this.link;
    this.#report('lost', bottleneck.contentsOf(this));
    bottleneck.discard(this);
  }

  #report(step: MessageStep, contents: readonly Content[]): void {
    for (const content of contents) if (isMessage(content)) this.#messages.report(step, content);
  }
}
