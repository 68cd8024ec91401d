import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';

/** Control characters, and those of Unicode that end a line or reverse the direction of the text. */
const CONTROL = /[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]+/g;
/** GitHub's runner obeys `::name` at the beginning of a line of output, and `##[name` anywhere in it. */
const WORKFLOW_COMMAND =
  /(?<!\S):(?=:(?:error|warning|notice|debug|echo|(?:end)?group|(?:add|remove|set|save|stop)-[a-z]+)\b)|##(?=\[)/gi;
/** One-column characters of usual reports. PERF: for non-ASCII text, string-width compiles a pattern of all emoji. */
const NARROW = /^[ -~\u00a0·µ×–−‘’“”…←→≠≤✔✘▶▼\u2500-\u259f]*$/;
/** Node's segmenter, on which the libraries rely, takes quadratic time. So they get no longer text or word. */
const LONGEST_LINE = 2000;
const LONG_WORD = new RegExp(`\\S{${LONGEST_LINE},}`, 'g');
const PIECE = new RegExp(`.{1,${LONGEST_LINE}}`, 'gsu');

/** How many columns of a terminal a text takes. Names and descriptions can be in any script. */
export const displayWidth = (text: string): number =>
  NARROW.test(text)
    ? text.length
    : [...text.matchAll(PIECE)].reduce((width, [piece]) => width + stringWidth(piece), 0);

/** Makes a text safe to print, because a name from a scenario file must not control the terminal or the job of CI. */
export const printable = (text: string): string =>
  text.replace(CONTROL, ' ').replace(WORKFLOW_COMMAND, '$& ');

/** Like `printable`, for a message of several lines. */
export const printableLines = (text: string): string => text.split('\n').map(printable).join('\n');

/** Leaves out the middle of a very long text. A message may quote a value that is as long as its file. */
export const shortened = (text: string): string =>
  text.length > LONGEST_LINE ? `${text.slice(0, LONGEST_LINE / 2)} … ${text.slice(-LONGEST_LINE / 4)}` : text;

export const joinLines = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

/** The lines of all parts, with an empty line between two. Empty parts are left out. */
export const paragraphs = (parts: readonly (readonly string[])[]): string[] =>
  parts.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])).slice(1);

/** Cuts a text to `width` columns. If something is missing, the last column is `…`. */
export function truncate(text: string, width: number): string {
  if (displayWidth(text) <= width) return text;
  if (width < 1) return '';
  const options = { hard: true, wordWrap: false, trim: false };
  const [first = ''] = wrapAnsi(text.slice(0, LONGEST_LINE), Math.max(1, width - 1), options).split('\n', 1);
  return `${displayWidth(first) < width ? first : ''}…`;
}

/** Appends `fill`, which is one column wide, up to `width` columns. */
export function pad(text: string, width: number, fill = ' '): string {
  return text + fill.repeat(Math.max(0, width - displayWidth(text)));
}

export function padStart(text: string, width: number): string {
  return ' '.repeat(Math.max(0, width - displayWidth(text))) + text;
}

const NO_BREAK = '\u00a0';

/**
 * Breaks a text at blanks into lines of at most `width` columns, but not between a number and its unit. A
 * longer word is cut. There is at least one line.
 */
export function wrap(text: string, width: number): string[] {
  const words = printable(text).trim().replace(/\s+/g, ' ').replace(LONG_WORD, shortened);
  if (displayWidth(words) <= width) return [words];
  const joined = words.replace(/(?<=\d) (?=s\b)/g, NO_BREAK);
  // A line must have room for one wide character.
  return wrapAnsi(joined, Math.max(2, width), { hard: true }).replaceAll(NO_BREAK, ' ').split('\n');
}

/** Wraps a text beside a label. */
export function hanging(label: string, text: string, width: number): string[] {
  const indent = displayWidth(label);
  const [first = '', ...more] = wrap(text, width - indent);
  return [label + first, ...more.map((line) => ' '.repeat(indent) + line)];
}
