import { z } from 'zod';
import {
  DATA_SIZE_UNITS,
  DRIFT_UNITS,
  RATE_UNITS,
  SIZE_UNITS,
  shareText,
} from '../../../sim/kernel/quantities.ts';
import {
  correctedQuantity,
  isWholeMicros,
  parseQuantity,
  type Quantity,
  quantityPattern,
  roundToMicros,
  TIME,
  WHOLE_MICROS,
} from '../../../sim/model/plan/text/read-quantity.ts';

/**
 * Quantities with their unit: `250ms`, `1MiB`, `0.1%`. Times become ms and are rounded to microseconds, the
 * resolution of virtual time. Sizes become bytes, rates bytes per second, drifts ppm, and percentages shares of 1. A
 * number without a unit is an error.
 */

/** How long networks, disks and processes take. */
const DELAY: Quantity = {
  ...TIME,
  expected: 'a time with its unit: 50us, 5ms or 1s',
  withUsualUnit: (amount) => `${amount}ms`,
};
/** A setting that a zoo.cfg counts in milliseconds. */
const SETTING: Quantity = {
  ...TIME,
  expected: 'a time with its unit: 500ms or 2s',
  withUsualUnit: (amount) => `${amount}ms`,
};
const SIGNED_TIME: Quantity = {
  ...TIME,
  id: 'signedTime',
  expected: 'a time with its unit, back or ahead: -3s, 250ms or 1h',
  signed: true,
};
const SIZE: Quantity = {
  id: 'size',
  expected: 'a size with its unit: 100B, 64KiB or 1MiB',
  units: SIZE_UNITS,
  power: 0,
  withUsualUnit: (amount) => `${amount}B`,
};
const DATA_SIZE: Quantity = {
  id: 'dataSize',
  expected: 'a size with its unit: 100MB, 5GB or 2GiB',
  units: DATA_SIZE_UNITS,
  power: 0,
  withUsualUnit: (amount) => (amount < 100_000 ? `${amount}MB` : `${amount}B`),
};
/** Bytes per second for each unit of bits. Scenario files may use these units, but Zabsim writes rates in bytes. */
const BIT_RATES = Object.entries({ k: 125, M: 125_000, G: 125_000_000 }).flatMap(([prefix, bytes]) =>
  ['bps', 'bit/s'].map((unit) => [prefix + unit, bytes] as const),
);
const RATE: Quantity = {
  id: 'rate',
  expected: 'bytes a second above zero: 500B/s, 64KiB/s or 10MiB/s',
  units: new Map([...RATE_UNITS, ...BIT_RATES]),
  power: 0,
  withUsualUnit: (amount) => (amount < 1000 ? `${amount}MiB/s` : `${amount}B/s`),
};
const SHARE: Quantity = {
  id: 'share',
  expected: 'a percentage from 0% to 100%, such as 0.1%',
  units: new Map([['%', 1]]),
  power: 2,
  maxSuggested: 100,
  /** A bare number below 1 is taken for a fraction: 0.1 becomes 10%. */
  withUsualUnit: (amount) => (amount < 1 ? shareText(amount) : `${Math.min(amount, 100)}%`),
};
const DRIFT: Quantity = {
  id: 'drift',
  expected: 'a drift with its unit, at most 50% either way: 200ppm, -50ppm or 1%',
  units: DRIFT_UNITS,
  power: 0,
  withUsualUnit: (amount) => `${amount}ppm`,
  signed: true,
};
const QUANTITIES = [TIME, DELAY, SETTING, SIGNED_TIME, SIZE, DATA_SIZE, RATE, SHARE, DRIFT];

const MAX_DRIFT_PPM = 500_000;

const reader = (quantity: Quantity): z.ZodPipe<z.ZodString, z.ZodTransform<number, string>> =>
  z
    .string({ error: quantity.expected })
    .regex(quantityPattern(quantity), { error: quantity.expected })
    .transform((text) => parseQuantity(quantity, text));

const inMicroseconds = (quantity: Quantity): ReturnType<typeof reader> =>
  reader(quantity).refine(isWholeMicros, { error: WHOLE_MICROS }).overwrite(roundToMicros);

export const time = inMicroseconds(TIME).meta({
  id: TIME.id,
  description: 'A time with its unit: us, ms, s, m or h.',
});

export const delay = inMicroseconds(DELAY).meta({
  id: 'delay',
  description: 'A time with its unit: us, ms, s, m or h.',
});

/** A time, or a word that stands for a moment which only the run knows. */
export const timeOr = <Word extends string>(
  word: Word,
): z.ZodUnion<readonly [typeof time, z.ZodLiteral<Word>]> =>
  z.union([time, z.literal(word)], { error: TIME.expected });

export const timeAboveZero = time.refine((ms) => ms > 0, { error: 'a time above zero' });

export const signedTime = inMicroseconds(SIGNED_TIME).meta({
  id: SIGNED_TIME.id,
  description: 'A time with its unit, negative if back.',
});

/** A time in whole milliseconds, as ZooKeeper's settings need it. */
export const wholeMs = reader(SETTING)
  .refine((ms) => Number.isInteger(ms) && ms > 0, { error: 'a time of whole milliseconds above zero' })
  .meta({ id: 'wholeMs', description: 'A time of whole milliseconds above zero.' });

export const wholeMsOrNone = reader(SETTING)
  .refine((ms) => Number.isInteger(ms), { error: 'a time of whole milliseconds' })
  .meta({ id: 'wholeMsOrNone', description: 'A time of whole milliseconds.' });

export const size = reader(SIZE)
  .refine((bytes) => Number.isInteger(bytes), { error: 'a size of whole bytes' })
  .meta({ id: SIZE.id, description: 'A size with its unit: B, KiB or MiB.' });

export const dataSize = reader(DATA_SIZE)
  .overwrite(Math.round)
  .meta({ id: DATA_SIZE.id, description: 'A size with its unit: B, kB, KiB, MB, MiB, GB or GiB.' });

export const rate = reader(RATE)
  .refine((bytes) => Number.isInteger(bytes) && bytes > 0, { error: RATE.expected })
  .meta({ id: RATE.id, description: 'Bytes a second: B/s, KiB/s or MiB/s; or bits: kbps, Mbps or Gbps.' });

export const drift = reader(DRIFT)
  .refine((ppm) => Math.abs(ppm) <= MAX_DRIFT_PPM, { error: DRIFT.expected })
  .meta({ id: DRIFT.id, description: 'How much too fast a clock runs: ppm or %; negative: too slow.' });

export const share = reader(SHARE)
  .refine((value) => value <= 1, { error: SHARE.expected })
  .meta({ id: SHARE.id, description: 'A percentage from 0% to 100%.' });

/** A correction for a wrong quantity, with the nearest unit or the usual one. */
export function suggestQuantity(expected: string, input: unknown): string | undefined {
  const quantity = QUANTITIES.find((candidate) => candidate.expected === expected);
  return quantity && correctedQuantity(quantity, input);
}
