import { assert } from '../../../protocol/assert.ts';
import type { EventQueue } from '../../kernel/event-queue.ts';
import { type KeyedDraws, SameInstantCounter } from '../../kernel/keyed-draws.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { LossBursts } from '../../model/catalogues/parameters.ts';
import type { LinkQuality, NetworkPlan } from '../../model/plan/environment-plan.ts';
import type { Sites } from '../../model/plan/sites.ts';
import type { Party } from '../../model/trace/party.ts';
import { Bottleneck } from './bottleneck.ts';
import { KIND_CODES, type SegmentKind, type SnapCosts } from './segments.ts';
import type { Socket } from './socket.ts';

/**
 * Salts that distinguish the random draws for one key. Drawing a length of time uses its salt and the next number. For
 * LOSS and BURST_LOSS, the number of the transmission is added to the salt.
 */
const LATENCY = 0;
const OFFSET = 2;
const LOSS = 4;
const JITTER = 64;
const BURST = 66;
const BURST_LOSS = 128;

/** What all links share. */
export interface LinkContext {
  readonly queue: EventQueue;
  readonly plan: NetworkPlan;
  readonly draws: KeyedDraws;
  /** These draws decide how far apart two machines are, which stays the same for the whole run. */
  readonly distances: KeyedDraws;
  readonly sites: Pick<Sites, 'latencyMs'> | undefined;
  readonly snapCosts: SnapCosts | undefined;
  /** Counts how often any link has been cut, mended, held or released. */
  readonly obstructions: { changes: number };
}

/** A segment that waits at the end of a held link. */
export interface HeldArrival {
  /** The link was released. Must only schedule an event, not deliver the segment at once. */
  onReleased(): void;
}

/**
 * One direction of the path between two machines. It can be slow, narrow, lossy, cut or held. What happens to a
 * segment is computed from the link, the segment's kind, the time of sending, and the number of segments of that
 * kind sent at that time, so no other traffic affects it. Only a link with a bandwidth makes segments wait for others.
 */
export class Link {
  readonly from: Party;
  readonly to: Party;
  /** Segments queue here before they leave, unless `bottleneck.isOpen` says that none has to wait. */
  readonly bottleneck: Bottleneck;
  readonly snapCosts: SnapCosts | undefined;
  /** The number of segments on their way. */
  inFlight = 0;
  /** The sockets that send over this link, until their process releases them. */
  readonly sockets = new Set<Socket>();

  readonly #queue: EventQueue;
  readonly #plan: NetworkPlan;
  readonly #draws: KeyedDraws;
  readonly #obstructions: LinkContext['obstructions'];
  readonly #nth = new SameInstantCounter();
  /** The quality that the plan gives the link, with the changes of active faults. */
  #quality: LinkQuality;
  readonly #changes: LinkChange[] = [];
  readonly #offset: Micros;
  readonly #held = new Set<HeldArrival>();
  #cuts = 0;
  #holds = 0;
  /** Grows whenever a segment leaves, arrives or is held. It shows whether a fault has met any traffic. */
  uses = 0;

  constructor(from: Party, to: Party, context: LinkContext) {
    const { queue, plan, draws, distances, sites, snapCosts } = context;
    this.#obstructions = context.obstructions;
    this.snapCosts = snapCosts;
    this.from = from;
    this.to = to;
    this.#queue = queue;
    this.#plan = plan;
    this.#draws = draws;
    this.#quality = plan;
    this.bottleneck = new Bottleneck(queue, this, plan.bandwidth);
    this.#offset = micros(this.#drawOffset(distances) + fromMs(sites?.latencyMs(from, to) ?? 0));
  }

  /**
   * While a link is cut nothing arrives, including what is in flight. TCP keeps trying: after `mend`, the first segment
   * arrives with its next retransmission, and the later ones after it.
   */
  get isCut(): boolean {
    return this.#cuts > 0;
  }

  /** Neither cut nor held. */
  get isOpen(): boolean {
    return this.#cuts === 0 && this.#holds === 0;
  }

  /** Cuts the link until `mend` is called. Cuts are counted, so that partitions may overlap. */
  cut(): void {
    this.#cuts++;
    this.#obstructions.changes++;
  }

  mend(): void {
    assert(this.#cuts > 0, `link ${this.from}→${this.to} is not cut`);
    this.#cuts--;
    this.#obstructions.changes++;
  }

  /**
   * While a link is held, arriving segments wait, including those in flight. Only connection attempts time out. Whether
   * a waiting segment is lost is decided after the release.
   */
  get isHeld(): boolean {
    return this.#holds > 0;
  }

  /** Holds are counted, like cuts. */
  hold(): void {
    this.#holds++;
    this.#obstructions.changes++;
  }

  /** When the last hold ends, all waiting segments go on in the order in which they arrived. */
  release(): void {
    assert(this.isHeld, `link ${this.from}→${this.to} is not held`);
    this.#obstructions.changes++;
    if (--this.#holds > 0) return;
    const held = [...this.#held];
    this.#held.clear();
    for (const arrival of held) arrival.onReleased();
  }

  /** Lets an arrival wait for the release. */
  keep(arrival: HeldArrival): void {
    this.uses++;
    this.#held.add(arrival);
  }

  /** Forgets a waiting arrival: its connection is over. */
  discard(arrival: HeldArrival): void {
    this.#held.delete(arrival);
  }

  /**
   * Changes its quality until the returned function is called. Latency, jitter and bandwidth apply to segments that
   * leave from now on; loss applies to all that would arrive from now on.
   */
  change(change: LinkChange): () => void {
    const own = { ...change };
    this.#changes.push(own);
    this.#update();
    return () => {
      const index = this.#changes.indexOf(own);
      assert(index >= 0, 'the change to revert is not in force');
      this.#changes.splice(index, 1);
      this.#update();
    };
  }

  #update(): void {
    this.#quality = changed(this.#plan, this.#changes);
    this.bottleneck.setBandwidth(this.#quality.bandwidth);
  }

  /** Returns the last part of the key of a segment's random draws. The other parts are the link and `sentAt`. */
  address(kind: SegmentKind, sentAt: Micros): number {
    const code = KIND_CODES[kind];
    return this.#nth.next(code, sentAt) * 64 + code;
  }

  /** The time from departure to arrival, including jitter. */
  latency(sentAt: Micros, address: number): Micros {
    this.uses++;
    const { latency, jitter } = this.#quality;
    const steady = micros(
      this.#draws.time(latency, this.from, this.to, sentAt, address, LATENCY) + this.#offset,
    );
    if (jitter.kind === 'constant' && jitter.ms === 0) return steady;
    return micros(steady + this.#draws.time(jitter, this.from, this.to, sentAt, address, JITTER));
  }

  /** Whether the transmission of a segment that would arrive now is lost. `transmission` counts from 0. */
  loses(sentAt: Micros, address: number, transmission: number, now: Micros): boolean {
    this.uses++;
    if (this.isCut) return true;
    if (this.#queue.isHurried) return false;
    const { loss, bursts } = this.#quality;
    if (loss > 0 && this.#draw(sentAt, address, LOSS + transmission) < loss) return true;
    if (bursts === undefined || !isInBurst(bursts, now, this.#drawBurst)) return false;
    return this.#draw(sentAt, address, BURST_LOSS + transmission) < bursts.loss;
  }

  readonly #drawBurst = (window: number): number => this.#draw(window, 0, BURST);

  #draw(at: number, address: number, salt: number): number {
    return this.#draws.draw(this.from, this.to, at, address, salt);
  }

  /** The distance between two machines is the same in both directions. */
  #drawOffset(distances: KeyedDraws): Micros {
    const low = Math.min(this.from, this.to);
    const high = Math.max(this.from, this.to);
    return distances.time(this.#plan.pairOffset, low, high, 0, 0, OFFSET);
  }
}

/** The properties that a fault changes. Absent or undefined properties keep their value. */
export type LinkChange = {
  readonly [Property in keyof LinkQuality]?: LinkQuality[Property] | undefined;
};

/** The quality with these changes applied. If several change one property, the newest wins. */
function changed(plan: LinkQuality, changes: readonly LinkChange[]): LinkQuality {
  const newest = <Property extends keyof LinkQuality>(property: Property): LinkQuality[Property] =>
    changes.findLast((one) => one[property] !== undefined)?.[property] ?? plan[property];
  return {
    latency: newest('latency'),
    jitter: newest('jitter'),
    loss: newest('loss'),
    bursts: newest('bursts'),
    bandwidth: newest('bandwidth'),
  };
}

/**
 * Whether a burst of losses is in progress. Time is divided into windows of `everyMs`. Each window has one burst
 * of `forMs`; `draw`, called with the window's number, returns its place in the window as a number in [0, 1).
 */
export function isInBurst(bursts: LossBursts, at: Micros, draw: (window: number) => number): boolean {
  const window = Math.max(1, fromMs(bursts.everyMs));
  const length = Math.min(window, fromMs(bursts.forMs));
  const nth = Math.floor(at / window);
  const begin = nth * window + Math.floor(draw(nth) * (window - length + 1));
  return at >= begin && at < begin + length;
}
