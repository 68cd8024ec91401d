/** Lays out the facts of a chain, with their times and source lines in columns. */
import { duration, grouped } from '../../../sim/kernel/numbers.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, hanging, pad, padStart, printable, shortened } from '../layout/display-width.ts';

const GAP = '  ';

/** The sentence of a link. If the same fact occurred several times, it says how often and when last. */
export const linkText = ({ text, times, untilMs = 0 }: ChainLink): string =>
  times === undefined
    ? text
    : `${text.replace(/\.$/, '')} (${grouped(times)} times, last at ${duration(untilMs)}).`;

/** Matches `lock.ts:31:15`, `Lock.java:31`, and a frame of Java such as `app.Lock.take(Lock.java:31)`. */
const PLACE = /^(.*?):(\d+)(?::\d+|\))?$/;

/** Shortens a place to its line if it is in the same file as the finding's place, or else drops its folders. */
function shortPlace(place: string, ofFinding = ''): string {
  const [, file, line] = PLACE.exec(place) ?? [];
  const isSameFile = file !== undefined && file === PLACE.exec(ofFinding)?.[1];
  return isSameFile ? `line ${line}` : place.replace(/^.*[/\\](?=[^/\\]*$)/, '');
}

/** One row for each link. `ofFinding` is the place of the finding, whose file name the rows needn't repeat. */
export function linkLines(
  links: readonly ChainLink[],
  ofFinding: string | undefined,
  { columns, palette }: TextStyle,
): string[] {
  // Steps of client code are milliseconds apart, so show exact times if three links would read the same.
  const tenths = links.map(({ atMs }) => duration(atMs));
  const isDense = tenths.some((time, index) => time === tenths[index + 2]);
  const times = isDense ? links.map(({ atMs }) => clockTime(fromMs(atMs))) : tenths;
  const timeWidth = Math.max(0, ...times.map(({ length }) => length));
  return links.flatMap((link, index) => {
    const place = printable(shortPlace(link.place ?? '', ofFinding));
    const gap = place === '' ? 0 : Math.min(displayWidth(place) + GAP.length, columns / 2);
    const time = padStart(times[index] ?? '', timeWidth) + GAP;
    const lines = hanging(time, shortened(linkText(link)), Math.floor(columns - gap));
    const [first = '', ...rest] = lines;
    const start = columns === Infinity ? first + GAP : pad(first + GAP, columns - displayWidth(place));
    return place === '' ? lines : [start + palette.faint(place), ...rest];
  });
}
