import type { FuzzOutcome } from '../../stored/failures.ts';
import type { Guide } from './guide.ts';
import type { CampaignJudge } from './judge.ts';
import type { Draws } from './worker-jobs.ts';

/** The runs that a campaign has to make. */
export interface PlannedRuns {
  /** The numbers of the runs, in ascending order. */
  readonly indexes: Iterator<number, undefined>;
  /** Infinity if the campaign is limited by time, and not by a number of runs. */
  readonly count: number;
  readonly timeLeftMs: () => number;
  readonly guide?: Pick<Guide, 'needsBelow'> | undefined;
}

/** The runs that ended before a campaign was resumed. Each run takes one bit, because there may be millions. */
export class EndedRuns {
  count = 0;
  highest = -1;
  wallMs = 0;
  readonly #pages = new Map<number, Uint8Array>();

  add({ index, wallMs }: Pick<FuzzOutcome, 'index' | 'wallMs'>): void {
    const [number, byte, bit] = addressOf(index);
    const page = this.#pages.get(number) ?? new Uint8Array(PAGE_BYTES);
    page[byte] = (page[byte] ?? 0) | bit;
    this.#pages.set(number, page);
    this.count++;
    this.highest = Math.max(this.highest, index);
    this.wallMs += wallMs;
  }

  has(index: number): boolean {
    const [number, byte, bit] = addressOf(index);
    return ((this.#pages.get(number)?.[byte] ?? 0) & bit) !== 0;
  }
}

/** The bits are allocated in pages, so a damaged journal with a huge run number costs one page. */
const PAGE_BYTES = 1024;

const addressOf = (index: number): readonly [page: number, byte: number, bit: number] => [
  Math.floor(index / (8 * PAGE_BYTES)),
  Math.floor(index / 8) % PAGE_BYTES,
  1 << (index % 8),
];

/** Limits the size of a message of the queue, however quick the runs are. */
export const MAX_BATCH = 1000;

/**
 * The batches of all workers together hold at most this share of the runs that have ended, such as 100 runs after 800
 * have ended. A failure is shrunk only when all runs before it have ended, and larger batches would make it wait long.
 */
const SHARE_OF_ENDED = 1 / 8;

/**
 * Dispatches the runs of a campaign in batches, and knows which runs have not ended. A campaign that ends by its time
 * leaves no gaps: it has made the same runs as a campaign with that number of runs.
 */
export class Batches {
  readonly #planned: PlannedRuns;
  /** The lowest run number that has never been dispatched. */
  #next: number | undefined;
  /** The runs that must be dispatched again, in ascending order. */
  #givenBack: readonly number[] = [];
  readonly #dispatched = new Set<number>();
  readonly #earlier: EndedRuns;
  #ended: number;
  #highestEnded: number;
  #wallMs: number;

  constructor(planned: PlannedRuns, earlier = new EndedRuns()) {
    this.#planned = planned;
    this.#earlier = earlier;
    this.#ended = earlier.count;
    this.#highestEnded = earlier.highest;
    this.#wallMs = earlier.wallMs;
    this.#advance();
  }

  get isTimeOver(): boolean {
    return this.#planned.timeLeftMs() <= 0;
  }

  /** Once the campaign's time is over, a run is wanted only if a run with a higher number has already ended. */
  isWanted(index: number): boolean {
    return index < this.#highestEnded || !this.isTimeOver;
  }

  /** The next batch for one of `workers`, with runs for about `targetMs` at most. Empty if no run is waiting. */
  dispatch(workers: number, targetMs: number): readonly number[] {
    const leftMs = this.#planned.timeLeftMs();
    const below = leftMs > 0 ? Infinity : this.#highestEnded;
    const size = this.#size(workers, leftMs > 0 ? Math.min(targetMs, leftMs) : targetMs);
    const indexes = this.#givenBack.slice(0, size).filter((index) => index < below);
    this.#givenBack = this.#givenBack.slice(indexes.length);
    while (
      indexes.length < size &&
      this.#next !== undefined &&
      this.#next < below &&
      this.#isReady(this.#next)
    ) {
      indexes.push(this.#next);
      this.#advance();
    }
    for (const index of indexes) this.#dispatched.add(index);
    return indexes;
  }

  ended({ index, wallMs }: FuzzOutcome): void {
    this.#dispatched.delete(index);
    this.#ended++;
    this.#wallMs += wallMs;
    this.#highestEnded = Math.max(this.#highestEnded, index);
  }

  /** Takes back the runs of a batch that have not ended, so that they are dispatched again. */
  giveBack(indexes: readonly number[]): void {
    const open = indexes.filter((index) => this.#dispatched.delete(index));
    this.#givenBack = [...this.#givenBack, ...open].sort((a, b) => a - b);
  }

  haveAllEndedBefore(index: number): boolean {
    return [this.#next, this.#givenBack[0], ...this.#dispatched].every(
      (open) => open === undefined || open > index,
    );
  }

  #isReady(index: number): boolean {
    const { guide } = this.#planned;
    return guide === undefined || this.haveAllEndedBefore(guide.needsBelow(index) - 1);
  }

  #size(workers: number, ms: number): number {
    if (this.#planned.guide !== undefined) return 1;
    const waiting = this.#planned.count - this.#ended - this.#dispatched.size;
    const size = Math.min(
      MAX_BATCH,
      (this.#ended * SHARE_OF_ENDED) / workers,
      this.#wallMs > 0 ? (ms * this.#ended) / this.#wallMs : Infinity,
      // The last batches are small, so that all workers end at the same time.
      waiting / (2 * workers),
    );
    return Math.max(1, Math.floor(size));
  }

  #advance(): void {
    do this.#next = this.#planned.indexes.next().value;
    while (this.#next !== undefined && this.#earlier.has(this.#next));
  }
}

/** The part of a campaign that a queue needs to have its runs made on other machines. */
export interface RemoteRuns {
  readonly drawsFor: (indexes: readonly number[]) => Draws;
  readonly batches: Batches;
  readonly judge: CampaignJudge;
  /** Must receive the outcome of each run exactly once. */
  readonly onOutcomes: (outcomes: readonly FuzzOutcome[]) => Promise<void>;
}
