/** Student's paired t-test. Both lists have one value for each seed, in the same order. */
import { mean, stdev, ttest } from 'jstat';

export interface Paired {
  /** The mean by which the first list is below the second. */
  readonly gain: number;
  /** The same as a share of the larger mean, and the standard error of that share. */
  readonly share: number;
  readonly error: number;
  /** How often chance alone would give so large a difference, in either direction. */
  readonly p: number;
  /** The number of seeds whose two values differ. */
  readonly differing: number;
}

export function pairedTest(one: readonly number[], other: readonly number[]): Paired {
  const gains = one.map((value, index) => (other[index] ?? value) - value);
  const differing = gains.filter((gain) => gain !== 0).length;
  if (differing === 0) return { gain: 0, share: 0, error: 0, p: 1, differing };
  const gain = mean(gains);
  const scale = Math.max(mean(one), mean(other));
  const spread = gains.length < 2 ? Infinity : stdev(gains, true);
  const p = spread === Infinity ? 1 : spread === 0 ? 0 : ttest(0, gains, 2);
  return { gain, share: gain / scale, error: spread / Math.sqrt(gains.length) / scale, p, differing };
}
