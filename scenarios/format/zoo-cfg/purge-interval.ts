/** Reads `autopurge.purgeInterval`, which takes a unit since 3.10.0 (QuorumPeerConfig.parseProperties). */
import { FEATURES, hasFeature } from '../../../protocol/release/features.ts';
import { duration } from '../../../sim/kernel/numbers.ts';
import { numberError, parseJavaInt } from './java-text.ts';
import type { Settings } from './settings.ts';

export const PURGE_KEY = 'autopurge.purgeInterval';

/** The units of Time.parseTimeInterval. A number without one counts hours. */
const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  '': 3_600_000,
};
const WITH_UNIT = /^(.*?)(ms|MS|[smhdSMHD])?$/s;

/**
 * The interval that the file asks for, in ms. A server may still overflow it: see `purgeIntervalOn`. Undefined if the
 * file has none, or if the value is refused.
 */
export function readPurgeInterval(file: Settings): number | undefined {
  const text = file.text(PURGE_KEY);
  if (text === undefined) return undefined;
  const [, digits = '', unit = ''] = WITH_UNIT.exec(text) ?? [];
  const count = parseJavaInt(digits);
  const hasUnits = hasFeature(file.rules.version, 'purgeUnits');
  if (count !== undefined && (hasUnits || unit === '')) {
    const ms = count * (UNIT_MS[unit.toLowerCase()] ?? 0);
    if (ms >= 0) return ms;
    return hasUnits ? wrappedAround(file, text, ms) : 0;
  }
  const hours = count === undefined ? '' : `; a unit needs ZooKeeper ${FEATURES.purgeUnits}`;
  const expected = hasUnits
    ? `a number of hours, or a number with ms, s, m, h or d, such as \`${PURGE_KEY}=30m\``
    : `a number of hours, such as \`${PURGE_KEY}=1\`${hours}`;
  const error = hasUnits ? intervalError(text, digits, unit) : numberError(text);
  file.refuseValue(PURGE_KEY, `${PURGE_KEY} is \`${text}\``, expected, { step: 'entries', error });
  return undefined;
}

/** A negative interval turns purging off, but a very negative one may overflow to a positive interval. */
function wrappedAround(file: Settings, text: string, ms: number): number {
  const wrapped = Math.max(0, ms | 0);
  if (wrapped > 0)
    file.warn(
      PURGE_KEY,
      `${PURGE_KEY}=${text} overflows, so ${file.rules.version} purges every ${duration(wrapped)} instead of never (ZABSIM-60)`,
      `\`${PURGE_KEY}=0\` to turn purging off`,
    );
  return wrapped;
}

/** The exception with which 3.10.0 refuses a value. */
function intervalError(text: string, digits: string, unit: string): string {
  if (text === '') return 'StringIndexOutOfBoundsException: Index -1 out of bounds for length 0';
  return unit === '' && !/\d$/.test(text)
    ? `NumberFormatException: Illegal time interval suffix: ${text}`
    : numberError(digits);
}
