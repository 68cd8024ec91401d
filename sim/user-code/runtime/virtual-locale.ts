/**
 * Gives user code the locale of its run and the time zone UTC on every machine, unless a call names others or `TZ` is
 * set. The functions are replaced one by one, because Node cannot change its locale, and a worker thread cannot change
 * its time zone.
 */
import { type Method, type Replacements, type Rewrite, rewritten } from './replacements.ts';
import { DEFAULT_LOCALE, type RunLocale } from './run-locale.ts';
import { TEMPORAL } from './virtual-temporal.ts';

export const ZONE = 'UTC';

/** The time zone in `TZ`, unless it is UTC. A run keeps this zone, because tests set the variable on purpose. */
export function chosenZone(): string | undefined {
  const { TZ = '' } = process.env;
  return ['', ZONE, `Etc/${ZONE}`].includes(TZ) ? undefined : TZ;
}

const withZoneOption: Rewrite = ([locales, options]) => {
  const given = (options ?? {}) as Intl.DateTimeFormatOptions;
  return [locales, Object.create(given, { timeZone: { value: given.timeZone ?? ZONE } })];
};

const INTL_CLASSES =
  'Collator DisplayNames DurationFormat ListFormat NumberFormat PluralRules RelativeTimeFormat Segmenter';

export function localeMethods(locale: RunLocale): readonly Replacements[] {
  const withLocale: Rewrite = ([locales, ...rest]) => [locale.addedTo(locales), ...rest];
  return [
    rewritten(Intl, INTL_CLASSES.split(' '), withLocale),
    rewritten(Number.prototype, ['toLocaleString'], withLocale),
    rewritten(BigInt.prototype, ['toLocaleString'], withLocale),
    rewritten(String.prototype, ['toLocaleLowerCase', 'toLocaleUpperCase'], withLocale),
    rewritten(String.prototype, ['localeCompare'], ([other, ...rest]) => [other, ...withLocale(rest)]),
    ...(chosenZone() === undefined ? utcMethods(withLocale) : chosenZoneMethods(withLocale)),
    ...presentTimeMethods(),
    // These two take no time zone from the machine, and a ZonedDateTime refuses the option.
    ...temporalFormats(['ZonedDateTime', 'Duration'], withLocale),
    ...navigatorMethods(locale),
  ];
}

const temporalFormats = (
  classes: readonly Exclude<keyof typeof Temporal, 'Now' | symbol>[],
  rewrite: Rewrite,
): readonly Replacements[] =>
  classes.map((name) => rewritten(TEMPORAL?.[name].prototype ?? {}, ['toLocaleString'], rewrite));

/** The flag `--no-experimental-global-navigator` removes `navigator`. */
function navigatorMethods(locale: RunLocale): readonly Replacements[] {
  let languages: readonly unknown[] | undefined;
  const virtual = {
    get language(): unknown {
      return locale.addedTo(undefined);
    },
    get languages(): readonly unknown[] {
      return (languages ??= Object.freeze([locale.addedTo(undefined)]));
    },
  };
  return 'navigator' in globalThis ? [[navigator, virtual]] : [];
}

/** Lets DateTimeFormat use the virtual time if it gets no date. Its `format` is a getter of a bound function. */
function presentTimeMethods(): readonly Replacements[] {
  const { prototype } = Intl.DateTimeFormat;
  const real = Object.defineProperties({}, Object.getOwnPropertyDescriptors(prototype));
  const virtual = {
    get format(): Method {
      const format = Reflect.get(real, 'format', this) as Method;
      return (date = Date.now()) => format(date);
    },
  };
  return [[prototype, virtual], rewritten(prototype, ['formatToParts'], ([date = Date.now()]) => [date])];
}

const dateFormats = (rewrite: Rewrite): readonly Replacements[] => [
  rewritten(Intl, ['DateTimeFormat'], rewrite),
  rewritten(Date.prototype, ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'], rewrite),
  ...temporalFormats(
    ['Instant', 'PlainDateTime', 'PlainDate', 'PlainTime', 'PlainYearMonth', 'PlainMonthDay'],
    rewrite,
  ),
];

const utcMethods = (withLocale: Rewrite): readonly Replacements[] => [
  ...dateFormats((args) => withLocale(withZoneOption(args))),
  rewritten(Date, ['parse'], ([text]) => [withZone(String(text))]),
  [Date.prototype, DATE_METHODS],
];

const chosenZoneMethods = (withLocale: Rewrite): readonly Replacements[] => [
  ...dateFormats(withLocale),
  [Date.prototype, { toString: withEnglishZone('toString'), toTimeString: withEnglishZone('toTimeString') }],
];

/** Replaces the name of the zone in the result by the English one. Node gives it in the language of the machine. */
function withEnglishZone(method: 'toString' | 'toTimeString'): (this: Date) => string {
  const real = Reflect.get(Date.prototype, method);
  return function () {
    return real.call(this).replace(/\(.*\)$/, () => {
      const parts = new Intl.DateTimeFormat(DEFAULT_LOCALE, { timeZoneName: 'long' }).formatToParts(this);
      return `(${parts.find(({ type }) => type === 'timeZoneName')?.value})`;
    });
  };
}

const FIELDS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
const ACCESSORS = ['getDay', ...FIELDS.flatMap((field) => [`get${field}`, `set${field}`])];

/** The groups of this pattern are the parts of `Thu, 01 Jan 2026 00:00:00 GMT`. */
const UTC_TEXT = /^(\w+), (\d+) (\w+) (\S+) (\S+) GMT$/;
const DAY = '$1 $3 $2 $4';
const TIME = '$5 GMT+0000 (Coordinated Universal Time)';

const writing = (form: string) =>
  function (this: Date): string {
    return this.toUTCString().replace(UTC_TEXT, form);
  };

const DATE_METHODS = {
  ...Object.fromEntries(
    ACCESSORS.map((name) => [name, Reflect.get(Date.prototype, name.replace(/^.et/, '$&UTC')) as Method]),
  ),
  getTimezoneOffset(this: Date): number {
    return Number.isNaN(this.getTime()) ? NaN : 0;
  },
  getYear(this: Date): number {
    return this.getUTCFullYear() - 1900;
  },
  setYear(this: Date, year: unknown): number {
    const whole = Math.trunc(Number(year));
    return this.setUTCFullYear(whole >= 0 && whole <= 99 ? 1900 + whole : whole);
  },
  toString: writing(`${DAY} ${TIME}`),
  toDateString: writing(DAY),
  toTimeString: writing(TIME),
};

/** Rewrites the arguments of `new Date`, so that a local time is read as UTC on every machine. */
export function inUtc(args: readonly unknown[]): readonly unknown[] {
  if (args.length > 1) return [Date.UTC(...(args as [number, number]))];
  return args.map((value) => (typeof value === 'string' ? withZone(value) : value));
}

const HAS_ZONE = /(?<![a-z(])(?:Z|UTC?|GMT|[ECMP][SD]T)(?![a-z])|:[\d.]+\s*(?:[AP]M\s*)?[+-]\d/i;
/** An ISO date without a time, which JavaScript reads as UTC anyway. */
const ISO_DAY = /^(?:[+-]\d\d)?\d{4}(?:-\d\d){0,2}$/;

function withZone(text: string): string {
  if (HAS_ZONE.test(text) || ISO_DAY.test(text)) return text;
  return /\dT\d/i.test(text) ? `${text}Z` : `${text} ${ZONE}`;
}
