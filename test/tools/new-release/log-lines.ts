/** Compares the log lines and exception messages of two releases, and tells which of them `zabsim logs` reads. */
import leven from 'leven';
import { saidIn } from '../../../scenarios/addons/logs/clients/messages.ts';
import { MESSAGES } from '../../../scenarios/addons/logs/messages/messages.ts';
import { phrasesOf } from '../../../scenarios/addons/logs/symptoms/row.ts';
import { ROWS } from '../../../scenarios/addons/logs/symptoms/table.ts';
import { DEFECT_MESSAGES, longestPartOf } from '../../../scenarios/history/defect-messages.ts';
import { isString, type Tokens, visibleStrings } from '../java-source.ts';
import { findOutside, type JavaFile } from './java-file.ts';
import { type OwnFile, withoutComments } from './mentions.ts';

export interface LogLine {
  readonly javaClass: string;
  /** The log level, `throw`, or `text` for another string that `zabsim logs` reads. */
  readonly level: string;
  readonly text: string;
  /** Whether `zabsim logs` recognizes the line. */
  readonly isRead: boolean;
}

/** A line has only `after` if it's new, and only `before` if it's gone. */
export interface LineChange {
  readonly before?: LogLine | undefined;
  readonly after?: LogLine | undefined;
}

/** Words by which `zabsim logs` recognizes a line of any class. `~` marks words that aren't ZooKeeper's. */
const SIGNS = [
  ...ROWS.flatMap(({ signs }) => signs.flatMap((sign) => phrasesOf(sign)[0] ?? [])),
  ...DEFECT_MESSAGES.map(longestPartOf),
].filter((words) => !words.startsWith('~'));

/** The patterns for clients' logs expect values, so each placeholder is tried as a number and as an address. */
const SAMPLE_VALUES = ['1', 'zk1/10.0.0.1:2181'];

/** Shorter strings turn up in Zabsim's code by chance. */
const MIN_QUOTED_LENGTH = 10;

/** Whether `code` has the first fixed words of a line. That finds the readers that aren't rows of a table. */
function isQuotedIn(code: string, text: string): boolean {
  const words = text
    .split('{}')
    .map((part) => part.trim())
    .find((part) => part.length >= MIN_QUOTED_LENGTH && part.includes(' '));
  return words !== undefined && code.includes(words);
}

/** The code of `zabsim logs`, without its comments and the backslashes that its patterns put before punctuation. */
const codeOfLogs = (own: readonly OwnFile[]): string =>
  own
    .filter(({ path }) => path.startsWith('scenarios/addons/logs/'))
    .map(({ text }) => withoutComments(text).replaceAll('\\', ''))
    .join('\n');

const isInTables = ({ javaClass, text }: Text): boolean =>
  MESSAGES.some((message) => message.javaClass === javaClass && text.startsWith(message.words)) ||
  SIGNS.some((words) => text.includes(words)) ||
  SAMPLE_VALUES.some((value) => saidIn(text.replaceAll(/\{\}|%[sd]/g, value)) !== undefined);

type Text = Omit<LogLine, 'isRead'>;

/** Turns `"a" + value + "b"` into `"a{}b"`, so that a concatenated message is one line. */
function withPlaceholders(tokens: Tokens): Tokens {
  const result: string[] = [];
  for (let at = 0; at < tokens.length; at++) {
    let token = tokens[at] ?? '';
    while (isString(token) && tokens[at + 1] === '+') {
      const next = findOutside(tokens, ['+', ',', ')', ';', ':'], at + 2);
      if (tokens[next] !== '+' || !isString(tokens[next + 1])) break;
      at = next + 1;
      token = `${token.slice(0, -1)}{}${tokens[at]?.slice(1)}`;
    }
    result.push(token);
  }
  return result;
}

const textsOf = (files: readonly JavaFile[]): ReadonlyMap<string, Text> =>
  new Map(
    files.flatMap(({ name: javaClass, tokens }) =>
      visibleStrings(withPlaceholders(tokens)).map(({ text, use: level = 'text' }) => [
        `${javaClass} ${level} ${text}`,
        { javaClass, level, text },
      ]),
    ),
  );

/** The lines that `others` lacks. Pieces without a word, such as `": "`, aren't lines. */
const linesOnlyIn = (
  texts: ReadonlyMap<string, Text>,
  others: ReadonlyMap<string, Text>,
  code: string,
): LogLine[] =>
  [...texts]
    .filter(([id, { text }]) => !others.has(id) && /[a-z]{3}/i.test(text))
    .map(([, line]) => ({
      ...line,
      isRead: isInTables(line) || (line.level !== 'text' && isQuotedIn(code, line.text)),
    }))
    .filter((line) => line.level !== 'text' || line.isRead);

/** The share of its characters in which a reworded line may differ. A line that differs more counts as another one. */
const MAX_REWORDING = 0.5;

/** How different two lines are, from 0 to 1. In another class, only the same text is the same line. */
function distance(a: LogLine, b: LogLine): number {
  if (a.javaClass !== b.javaClass) return a.text === b.text ? 0 : 1;
  return leven(a.text, b.text) / Math.max(a.text.length, b.text.length);
}

/** The lines that are new, gone, reworded, or at another level or in another class. */
export function lineChanges(
  older: readonly JavaFile[],
  newer: readonly JavaFile[],
  own: readonly OwnFile[],
): LineChange[] {
  const code = codeOfLogs(own);
  const oldTexts = textsOf(older);
  const newTexts = textsOf(newer);
  const gone = new Set(linesOnlyIn(oldTexts, newTexts, code));
  const added = new Set(linesOnlyIn(newTexts, oldTexts, code));
  const pairs = [...gone]
    .flatMap((before) => [...added].map((after) => ({ before, after, apart: distance(before, after) })))
    .filter(({ apart }) => apart <= MAX_REWORDING)
    .sort((a, b) => a.apart - b.apart);
  const changes: LineChange[] = [];
  for (const { before, after } of pairs) {
    if (!gone.has(before) || !added.has(after)) continue;
    gone.delete(before);
    added.delete(after);
    changes.push({ before, after });
  }
  const classOf = ({ before, after }: LineChange): string => (before ?? after)?.javaClass ?? '';
  return [
    ...changes,
    ...[...gone].map((before) => ({ before })),
    ...[...added].map((after) => ({ after })),
  ].sort((a, b) => classOf(a).localeCompare(classOf(b), 'en'));
}

/** The strings that no class has any more, such as thread names, each with the class that had it. */
export function goneStrings(older: readonly JavaFile[], newer: readonly JavaFile[]): Text[] {
  const kept = new Set([...textsOf(newer).values()].map(({ text }) => text));
  return [...textsOf(older).values()].filter(
    ({ text }) => text.length >= MIN_QUOTED_LENGTH && !kept.has(text),
  );
}
