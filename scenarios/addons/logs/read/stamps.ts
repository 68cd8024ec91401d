/** Parses the times that loggers and collectors write. */

export const DAY_MS = 86_400_000;
/** The offset of every time zone is a multiple of 15 minutes. */
export const ZONE_STEP_MS = 900_000;

export interface Stamp {
  /** The time as it is written, as if it were UTC. */
  readonly local: number;
  readonly zoneMs: number | undefined;
  readonly lacks: 'year' | 'date' | undefined;
  /** The index in the line at which the time ends. */
  readonly end: number;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const MONTH = `(?:${MONTHS.join('|')})`;
/** This year stands in for a missing one, because it has a February 29. */
const LEAP_YEAR = 1972;

/** The forms of a date. The group y is the year, m the month, and d the day. */
const DATES = [
  String.raw`(?<y>\d{4})[-/.](?<m>\d\d|${MONTH})[-/.](?<d>\d\d)`,
  String.raw`(?<y>20\d\d)(?<m>\d\d)(?<d>\d\d)`,
  String.raw`(?<d>\d\d?)[-/ ](?<m>${MONTH})[-/ ](?<y>\d{4})`,
  String.raw`(?<d>\d\d)[-.](?<m>\d\d)[-.](?<y>\d{4})`,
  String.raw`(?<m>\d\d?)/(?<d>\d\d?)/(?<y>\d{4})`,
  String.raw`(?<y>\d\d)[-/](?<m>\d\d)[-/](?<d>\d\d)`,
  String.raw`(?<m>${MONTH}) {1,2}(?<d>\d\d?),?(?: (?<y>\d{4}),?)?(?: @)?`,
  String.raw`(?<m>\d\d)[-/](?<d>\d\d)`,
];
const DATE_FIELDS = DATES.map((date) => new RegExp(`^${date}$`));
const ANY_DATE = DATES.join('|').replaceAll(/\?<\w>/g, '?:');
const TIME = String.raw`([012]?\d):([0-5]\d):([0-6]\d)(?:[,.:](\d{1,9}))?( [AP]M\b)?`;
const ZONE = String.raw`( ?[+-][01]\d:?[0-5]\d\b|[+-][01]\d\b|Z| UTC\b| GMT\b| (?:[A-Z]{1,2}[SD]|[CEW]E)T\b)?`;
export const STAMP = `(?:(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) )?(${ANY_DATE})(?:[T_:-]| {1,2}))?${TIME}${ZONE}`;
const STAMP_HERE = new RegExp(STAMP, 'y');
/** A year may follow a letter directly, because JUnit and some layouts put a letter such as `E` before it. */
const STAMP_ANYWHERE = new RegExp(String.raw`(?:\b|(?<=\b[A-Z])(?=\d{4}-))${STAMP}`);

export const indexOfStamp = (text: string): number => text.search(STAMP_ANYWHERE);

/** PERF: parsed dates are cached, because nearly every line has the date of the line before it. */
const days = new Map<string, number>();
const MAX_DAYS = 16;

function dayOf(date: string): number {
  const known = days.get(date);
  if (known !== undefined) return known;
  const { y, m = '', d } = DATE_FIELDS.find((form) => form.test(date))?.exec(date)?.groups ?? {};
  const year = y === undefined ? LEAP_YEAR : Number(y.padStart(4, '20'));
  const written = MONTHS.includes(m) ? MONTHS.indexOf(m) + 1 : Number(m);
  // A month above 12 shows that day and month are written the other way round.
  const [month, day] = written > 12 ? [Number(d), written] : [written, Number(d)];
  const ms = month < 1 || month > 12 || day < 1 || day > 31 ? NaN : Date.UTC(year, month - 1, day);
  if (days.size === MAX_DAYS) days.clear();
  days.set(date, ms);
  return ms;
}

/** Returns undefined for a name such as CST, because such names stand for several zones. */
function zoneOf(zone: string): number | undefined {
  if (zone === 'Z' || zone === ' UTC' || zone === ' GMT') return 0;
  const [, sign, hours, minutes = 0] = /([+-])(\d\d):?(\d\d)?/.exec(zone) ?? [];
  return sign === undefined ? undefined : Number(`${sign}60000`) * (Number(hours) * 60 + Number(minutes));
}

const YEARLESS = { from: Date.UTC(LEAP_YEAR), to: Date.UTC(LEAP_YEAR + 1) };

export function stampAt(line: string, index: number): Stamp | undefined {
  STAMP_HERE.lastIndex = index;
  const found = STAMP_HERE.exec(line);
  if (found === null) return undefined;
  const [, date, hours, minutes, seconds, fraction = '000', half, zone] = found;
  const day = date === undefined ? 0 : dayOf(date);
  if (Number.isNaN(day)) return undefined;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === ' PM' ? 12 : 0);
  const ms = Number(fraction.length === 3 ? fraction : fraction.padEnd(3, '0').slice(0, 3));
  return {
    local: day + ((hour * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + ms,
    zoneMs: zone === undefined ? undefined : zoneOf(zone),
    lacks: date === undefined ? 'date' : day >= YEARLESS.from && day < YEARLESS.to ? 'year' : undefined,
    end: STAMP_HERE.lastIndex,
  };
}

/** Adding 0 turns -0 into 0. */
export const roundTo = (ms: number, step: number): number => Math.round(ms / step) * step + 0;

/** Returns the local time of a stamp. A missing date or year is chosen so that the time is closest to `near`. */
export function completed({ local, lacks }: Pick<Stamp, 'local' | 'lacks'>, near: number): number {
  if (lacks === undefined) return local;
  if (lacks === 'date') return local + roundTo(near - local, DAY_MS);
  const date = new Date(local);
  return date.setUTCFullYear(date.getUTCFullYear() + Math.round((near - local) / (365.25 * DAY_MS)));
}
