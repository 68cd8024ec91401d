import { range } from 'es-toolkit/math';
import { sum } from '../../../sim/kernel/numbers.ts';
import { MESSAGE_KINDS } from './message-kinds.ts';
import type { RecordedRun } from './recorded-run.ts';
import { lowerBound } from '../../../sim/kernel/lower-bound.ts';
import type { TimeScale } from './time-scale.ts';

/** If the visible time has at most this many messages, all are drawn. */
const FEW = 400;
/** Votes and synchronization are always drawn, unless there are more of them than this. */
const MANY_RARE = 5000;
/** Messages of one kind between two parties are drawn at least so many pixels apart. */
const GAP = 6;
/** In µs. Slower messages are listed in `#long`, because they may have been sent long before the visible time. */
const LONG = 20_000;

/** Finds the messages to draw, so that a run of a million events needs no more lines than a small one. */
export class MessageIndex {
  /** The positions of the sending and of the end of each message on the time scale. */
  readonly sent: Float64Array;
  readonly ended: Float64Array;
  readonly #run: RecordedRun;
  readonly #scale: TimeScale;
  readonly #long: readonly number[];
  readonly #levels = new Map<number, Int32Array>();
  readonly #keepsRare: boolean;

  constructor(run: RecordedRun, scale: TimeScale) {
    const { sentAt, endedAt, kind } = run.messages;
    this.#run = run;
    this.#scale = scale;
    this.sent = sentAt.map((at) => scale.positionOf(at));
    this.ended = endedAt.map((at) => scale.positionOf(Number.isNaN(at) ? run.end : at));
    this.#long = [...sentAt.keys()].filter(
      (index) => !((endedAt[index] ?? 0) - (sentAt[index] ?? 0) <= LONG),
    );
    this.#keepsRare = sum(kind, (each) => (isRare(each) ? 1 : 0)) < MANY_RARE;
  }

  /** The messages that are visible between two moments, in the order in which they were sent. */
  visible(from: number, to: number, unitsPerPixel: number): readonly number[] {
    const { sentAt, endedAt } = this.#run.messages;
    const first = lowerBound(sentAt, from - LONG);
    const last = lowerBound(sentAt, to);
    const earlier = this.#long.filter(
      (index) => index < first && !((endedAt[index] ?? 0) < from) && (sentAt[index] ?? 0) < to,
    );
    if (last - first <= FEW) return [...earlier, ...range(first, last)];
    const level = Math.ceil(Math.log2(this.#scale.length / (unitsPerPixel * GAP)));
    const kept = this.#levels.getOrInsertComputed(level, () => this.#atLevel(level));
    return [...earlier, ...kept.subarray(lowerBound(kept, first), lowerBound(kept, last))];
  }

  /** The messages that are on their way at a moment, with those that are sent or read right then. */
  inFlight(time: number): readonly number[] {
    const { sentAt, endedAt } = this.#run.messages;
    const first = lowerBound(sentAt, time - LONG);
    const isUnderWay = (message: number): boolean => !((endedAt[message] ?? 0) < time);
    const earlier = this.#long.slice(0, lowerBound(this.#long, first)).filter(isUnderWay);
    return [...earlier, ...range(first, lowerBound(sentAt, time + 1)).filter(isUnderWay)];
  }

  /**
   * Thins out the messages for a zoom level. The time axis is divided into 2^level cells, and one message of each kind
   * and direction is kept from each cell.
   */
  #atLevel(level: number): Int32Array {
    const { from, to, kind, isLost, sentAt } = this.#run.messages;
    const cells = 2 ** level / this.#scale.length;
    const lastCell = new Map<number, number>();
    const kept: number[] = [];
    for (let index = 0; index < sentAt.length; index++) {
      const kindOf = kind[index] ?? 0;
      const key =
        (((from[index] ?? 0) & 0xfff) * 4096 + ((to[index] ?? 0) & 0xfff)) * 16 +
        kindOf * 2 +
        (isLost[index] ?? 0);
      const cell = Math.floor((this.sent[index] ?? 0) * cells);
      const isWanted = (this.#keepsRare && isRare(kindOf)) || lastCell.get(key) !== cell;
      if (!isWanted) continue;
      lastCell.set(key, cell);
      kept.push(index);
    }
    return Int32Array.from(kept);
  }
}

const isRare = (kind: number): boolean => kind <= MESSAGE_KINDS.indexOf('sync');
