import { inspect } from 'node:util';
import {
  correctedQuantity,
  isWholeMicros,
  parseQuantity,
  quantityPattern,
  roundToMicros,
  TIME,
  WHOLE_MICROS,
} from '../model/plan/text/read-quantity.ts';

/** `200ms`, `1.5s`, or a number of milliseconds. */
export type Time = string | number;

const TIME_PATTERN = quantityPattern(TIME);

/** Parsed times are cached, because code sleeps in loops and parsing takes longer than simulating the sleep. */
const PARSED = new Map<Time, number>();

/** Throws TypeError if `time` is not a time. The message names `receiver`, the function or option that got it. */
export function toMilliseconds(time: Time, receiver?: string): number {
  if (typeof time === 'number' && !Number.isNaN(time)) return time;
  return PARSED.getOrInsertComputed(time, () => parseTime(time, receiver));
}

function parseTime(time: Time, receiver: string | undefined): number {
  const notATime = (advice: string): TypeError =>
    new TypeError(
      `${receiver === undefined ? '' : `${receiver}: `}${inspect(time)} is not a time. ${advice}`,
    );
  if (typeof time !== 'string' || !TIME_PATTERN.test(time)) {
    const meant = correctedQuantity(TIME, time);
    throw notATime(
      meant === undefined ? `Expected milliseconds, or ${TIME.expected}` : `Did you mean '${meant}'?`,
    );
  }
  const ms = parseQuantity(TIME, time);
  if (!isWholeMicros(ms)) throw notATime(`Expected milliseconds, or ${WHOLE_MICROS}`);
  return roundToMicros(ms);
}
