import { z } from 'zod';
import type { Distribution } from '../../sim/kernel/distributions.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import type { SourceLocation } from './source-location.ts';
import { delay, share, time, timeAboveZero } from './yaml/quantities.ts';

/** Lengths of time that are drawn anew each time: a fixed `1ms`, or one of several shapes. */
const uniform = z
  .strictObject({
    uniform: z
      .tuple([delay, delay], { error: 'the least and the greatest time: [0.5ms, 2ms]' })
      .refine(([min, max]) => min <= max, { error: 'two times, the lesser first' }),
  })
  .describe('Every time between the two is equally likely.');

const exponential = z
  .strictObject({ exponential: z.strictObject({ mean: delay, min: delay.optional() }) })
  .describe('`min` plus an exponential with this mean.');

const logNormal = z
  .strictObject({
    logNormal: z.strictObject({
      median: delay,
      sigma: z.number().min(0).max(3).describe('Spread: 0.3 is narrow, 1 has a long tail.'),
    }),
  })
  .describe('Half of all times are below the median; a few are far above.');

const inner = z.lazy((): z.ZodType<Distribution> => distribution);

const bimodal = z
  .strictObject({ bimodal: z.strictObject({ fast: inner, slow: inner, slowShare: share }) })
  .describe('`slow` with this probability, otherwise `fast`.');

const recorded = z
  .strictObject({
    recorded: z.array(delay, { error: 'a list of times' }).min(1, { error: 'one time or more' }),
  })
  .describe('Measured times, each of them equally likely.');

const drawn = [uniform, exponential, logNormal, bimodal, recorded] as const;
/** The keys that choose a distribution, such as `uniform`. A mapping has only one of them. */
export const SHAPE_NAMES: readonly string[] = drawn.flatMap(({ shape }) => Object.keys(shape));
const SHAPES = '{uniform: …}, {exponential: …}, {logNormal: …}, {bimodal: …} or {recorded: …}';

export const distribution = z
  .union([delay, ...drawn], { error: `a time such as 1ms, or ${SHAPES}` })
  .transform(toDistribution)
  .meta({ id: 'distribution', description: 'A length of time, fixed or random.' });

export const interval = z
  .union([time, ...drawn], { error: `a time such as 1s, or ${SHAPES}` })
  .transform(toDistribution)
  .meta({ id: 'interval', description: 'The time between repetitions, fixed or random.' });

type Written = number | z.output<(typeof drawn)[number]>;

function toDistribution(written: Written): Distribution {
  if (typeof written === 'number') return { kind: 'constant', ms: written };
  if ('uniform' in written) {
    return { kind: 'uniform', minMs: written.uniform[0], maxMs: written.uniform[1] };
  }
  if ('exponential' in written) {
    const { mean, min } = written.exponential;
    return { kind: 'exponential', minMs: min ?? 0, meanMs: mean };
  }
  if ('logNormal' in written) {
    return { kind: 'logNormal', medianMs: written.logNormal.median, sigma: written.logNormal.sigma };
  }
  return 'bimodal' in written
    ? { kind: 'bimodal', ...written.bimodal }
    : { kind: 'recorded', ms: written.recorded };
}

export const bursts = z
  .strictObject({
    every: timeAboveZero,
    for: timeAboveZero,
    loss: share.optional().describe('Within a burst; 100% if absent.'),
  })
  .refine((written) => written.for <= written.every, {
    error: 'a time not longer than `every`',
    path: ['for'],
  })
  .transform((written) => ({ everyMs: written.every, forMs: written.for, loss: written.loss ?? 1 }))
  .meta({ id: 'bursts', description: 'Loss that comes in bursts: one in each `every`, for this long.' });

/** Returns the distribution with `change` applied to each of its times. */
export function withTimes(interval: Distribution, change: (ms: number) => number): Distribution {
  switch (interval.kind) {
    case 'constant':
      return { ...interval, ms: change(interval.ms) };
    case 'uniform':
      return { ...interval, minMs: change(interval.minMs), maxMs: change(interval.maxMs) };
    case 'exponential':
      return { ...interval, minMs: change(interval.minMs), meanMs: change(interval.meanMs) };
    case 'logNormal':
      return { ...interval, medianMs: change(interval.medianMs) };
    case 'bimodal':
      return {
        ...interval,
        fast: withTimes(interval.fast, change),
        slow: withTimes(interval.slow, change),
      };
    case 'recorded':
      return { ...interval, ms: interval.ms.map(change) };
  }
}

function longestIn(interval: Distribution): number {
  let longestMs = 0;
  withTimes(interval, (ms) => (longestMs = Math.max(longestMs, ms)));
  return longestMs;
}

/**
 * An `every` with an interval below `BURST_MS` may repeat at most `LONGEST_BURST` times. Longer intervals have no
 * limit, because a user may really want a long run at a usual rate.
 */
const BURST_MS = 0.01;
const LONGEST_BURST = 5_000_000;

/** Refuses an `every` that would keep the run from ending. It repeats for `periodMs`, at most `times` times. */
export function checkInterval(
  interval: Distribution,
  periodMs: number,
  times: number,
  location: SourceLocation,
): void {
  const ms = longestIn(interval);
  if (ms === 0) return location.problem('no time passes in between', 'an interval above zero');
  const count = Math.min(times, Math.round(periodMs / ms));
  if (ms < BURST_MS && count > LONGEST_BURST)
    location.pointless(
      `this asks for ${count} repetitions, and an interval below ${timeText(BURST_MS)} may have ${LONGEST_BURST}`,
      'a longer interval, such as `every: 1ms`, or a short burst, such as `times: 10000`',
    );
}
