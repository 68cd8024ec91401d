import { rankOf } from '../../../sim/kernel/quantile.ts';

/** A value, and the number of runs that have it. */
export interface Frequency {
  readonly value: number;
  readonly runs: number;
}

/**
 * One number of each run, over any number of seeds. Values that a report prints alike, such as 2.41 s and 2.44 s, share
 * one count. So the memory does not grow with the runs, and each quantile still reads as the exact one would.
 */
export class Distribution {
  readonly text: (value: number) => string;
  runs = 0;
  /** The number of runs whose value is not 0. */
  aboveZero = 0;
  /** Of several runs with the highest value, this is the first, which is also the one that reports explain and open. */
  worst = { value: 0, seed: '' };
  readonly #byText = new Map<string, { readonly value: number; runs: number }>();

  constructor(text: (value: number) => string) {
    this.text = text;
  }

  add(value: number, seed: string): void {
    this.runs++;
    if (value > 0) this.aboveZero++;
    if (this.runs === 1 || value > this.worst.value) this.worst = { value, seed };
    this.#byText.getOrInsertComputed(this.text(value), () => ({ value, runs: 0 })).runs++;
  }

  /** The lowest value comes first. */
  get frequencies(): readonly Frequency[] {
    return [...this.#byText.values()].sort((a, b) => a.value - b.value);
  }

  /** The lowest value that at least this share of the runs does not exceed, or 0 without runs. */
  quantile(share: number): number {
    let left = rankOf(share, this.runs);
    return this.frequencies.find(({ runs }) => (left -= runs) <= 0)?.value ?? 0;
  }
}
