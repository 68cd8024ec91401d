/** Removes secrets from the lines of a file before anything else reads them, so that no report or copy can show one. */
import { SECRET_NAME } from '../../../format/zoo-cfg/secrets.ts';
import { LineParser, TRACE, withoutColours } from './collectors.ts';
import { fieldsIn, objectIn } from './fields.ts';

const HIDDEN = 'hidden';
const WORD = `(?:${SECRET_NAME.source})`;
/** `/run/secrets:` and `BadCredentialsException:` are no keys. */
const NO_FOLDER_OR_EXCEPTION = String.raw`(?<!/[\w.-]{1,80}(?=:)|Exception)`;
/** Nor is the server in `SendThread(secret1:2181)`. */
const NO_PORT = String.raw`(?!\d{4,5}\))`;
/** JSON inside of JSON has backslashes before the quotation mark that ends a key. */
const SEPARATOR = String.raw`\\{0,3}["']?\s{0,40}[=:]`;
/** A secret follows each of these. Every repetition has a bound, so that no line makes a search slow. */
const KEYS = [
  String.raw`${WORD}\w{0,40}${NO_FOLDER_OR_EXCEPTION}${SEPARATOR}${NO_PORT}`,
  // A zoo.cfg and a command line may have a blank in place of `=`: `ssl.keyStore.password x`, `-storepass x`.
  String.raw`${WORD}(?<=(?:^\s{0,40}\w{1,40}\.|\s-)[\w.-]{1,80})s?\s`,
  // JAAS has the password of each user in `user_NAME`.
  String.raw`\buser_(?!(?:id|name|agent)=\w)[^\s=]{1,80}\s{0,40}=`,
  // The scheme `digest` takes `user:password`, and its ACLs have `user:hash`.
  String.raw`\bdigest[:,\s'"]{1,4}(?!zxid|0x)[\w.@-]{1,80}:(?!\s)`,
];
const KEY = new RegExp(`(?:${KEYS.join('|')}) ?`, 'i');
/** A digest in Base64 and the password in a URL need no key. */
const BY_FORM = /:(?:(?:[A-Za-z\d+/]{27}|[A-Za-z\d+/]{43})=|(?<=:\/\/[^\s:/]{1,80}:)[^\s/]{1,200}(?=@))/g;
/** PERF: a line without a match has no secret, and is not parsed. */
const HINT = new RegExp(`${WORD}|user_|digest|${BY_FORM.source}`, 'i');
/** Kafka's layout ends with the class. */
const LOGGER = / \(org\.apache\.[\w.$]{1,200}\)$/;
/** The limit bounds the memory for a file with ever new containers. */
const MAX_OPEN = 256;

function valueIn(line: string): string | undefined {
  const key = KEY.exec(line);
  return key === null ? undefined : line.slice(key.index + key[0].length);
}

/** The whole rest of the line goes, because a password may have any character. */
export function withoutSecrets(line: string): string {
  const value = valueIn(line);
  const shown = value ? line.slice(0, -value.length) + HIDDEN + (LOGGER.exec(value)?.[0] ?? '') : line;
  return shown.replace(BY_FORM, `:${HIDDEN}`);
}

/** Bytes in hex, also as Jute writes them after `#`, and lists of bytes. No id of ZooKeeper has more than 20 digits. */
const DUMP =
  /(?:0x)?[\da-f]{21,}|(?<=,)#[\da-f]+|(?<![\w.:])(?:-?(?:0x)?[\da-f]{1,3}(?:, ?| )){7,}-?\w+|(?:\b[\da-f]{2}:){8,}\w+/gi;
const BASE64 = /(?<![\w.])[A-Za-z\d+/]{24,}=*/g;
/** Unlike a path or the name of a class, Base64 has about as many capital letters as small ones. */
const isMixed = (text: string): boolean =>
  [/[A-Z]/g, /[a-z]/g].every((letter) => (text.match(letter)?.length ?? 0) >= text.length / 4);

/** Removes dumps of data from a text that a report may quote. Servers dump a request that they cannot process. */
export const withoutDumps = (text: string): string =>
  text.replace(DUMP, '…').replace(BASE64, (word) => (isMixed(word) ? '…' : word));

/** A value goes on in the next line, in all indented lines and items of a list, or up to a closing character. */
type Rest = 'line' | 'block' | '"' | "'" | ']';

/** How a value goes on after this line. Undefined if it ends here. */
function restAfter(value: string): Rest | undefined {
  const unclosed = value.replace(/\\./g, '').replace(/"[^"]*"|'[^']*'/g, '');
  if (unclosed.lastIndexOf('[') > unclosed.lastIndexOf(']')) return ']';
  const quote = /(?:^|=)\s?(["'])/.exec(unclosed)?.[1];
  if (quote === '"' || quote === "'") return quote;
  if (unclosed.endsWith('\\')) return 'line';
  // In YAML, a block follows an empty value, `|` or `>`. A comma or `=` at the end also announces more.
  return /^(?:[|>][+-]?)?$|[,=]$/.test(value) ? 'block' : undefined;
}

/** The same after a further line, which is read as if the bracket or quotation mark opened there. */
function restAfterMore(rest: Rest, text: string): Rest | undefined {
  if (rest === 'block') return rest;
  if (rest === 'line') return restAfter(text);
  return restAfter((rest === ']' ? '[' : rest) + text);
}

interface LineParts {
  /** The container or host that has written the line. */
  readonly writer: string;
  /** What stands before the body: the words of a collector, and the indentation. */
  readonly prefix: string;
  readonly body: string;
  /** Whether a time or a level begins a new entry of the log. */
  readonly hasHead: boolean;
}

/** Whether the line belongs to the open value. Entries and stack traces do not, so a stray quote cannot hide a log. */
function continues(open: Rest, { prefix, body, hasHead }: LineParts): boolean {
  if (hasHead) return false;
  if (open === 'line') return true;
  if (TRACE.test(body)) return false;
  if (open !== 'block') return true;
  const isIndented = /^\s|\s\s$/.test(prefix);
  const isItemOfList = /^["'[-]/.test(body);
  return isIndented || isItemOfList;
}

/** Filters the lines of one file in their order, and so also hides a value that takes several lines. */
export class SecretFilter {
  readonly #parser = new LineParser();
  /** The values that go on, by their container or host, because lines of others may stand between their parts. */
  readonly #open = new Map<string, Rest>();
  #writer = '';

  /** A record of JSON is filtered field by field, so that it stays valid. */
  filter(text: string, origin = ''): string {
    if (this.#open.size === 0 && !HINT.test(text)) return text;
    const start = Math.max(0, text.search(/\{\s*"/));
    const prefix = text.slice(0, start);
    const fields = fieldsIn(objectIn(text.slice(start)) ?? {});
    if (fields.log === undefined || withoutSecrets(prefix) !== prefix)
      return this.#filterText(withoutColours(text), origin);
    const writer = fields.pod ?? origin;
    // In a layout of JSON, the head of an entry is in the fields.
    if (this.#open.get(writer) !== 'line' && this.#parser.parse(text).head?.level) this.#open.delete(writer);
    for (const field of ['log', 'thrownMessage', 'stack'] as const) {
      const lines = fields[field]?.trimEnd().split('\n');
      if (lines) fields[field] = lines.map((line) => this.filter(line, writer)).join('\n');
    }
    return prefix + JSON.stringify(fields);
  }

  #partsOf(text: string, outer: string): LineParts {
    const line = this.#parser.parse(text);
    const hasHead = (line.head?.stamp ?? line.head?.level) !== undefined;
    // If a value began without a prefix, what looks like one is a part of it.
    const isPlain = !hasHead && line.collected === undefined && this.#open.has(outer);
    const { origin, body } = isPlain ? { origin: '', body: text.trim() } : line;
    // A line without an origin continues the last one, because journald writes its prefix only once for a message.
    if (hasHead || isPlain || outer + origin !== '') this.#writer = outer + origin;
    const prefix = text.slice(0, Math.max(0, text.lastIndexOf(body)));
    return { writer: this.#writer, prefix, body, hasHead };
  }

  #filterText(text: string, outer: string): string {
    const parts = this.#partsOf(text, outer);
    const { writer, prefix, body } = parts;
    const open = this.#open.get(writer);
    const goesOn = open !== undefined && continues(open, parts);
    const value = valueIn(text)?.trim();
    const own = value === undefined ? undefined : restAfter(value);
    const rest = goesOn ? (restAfterMore(open, body) ?? own) : own;
    this.#open.delete(writer);
    if (rest !== undefined && this.#open.size < MAX_OPEN) this.#open.set(writer, rest);
    // The backslash stays, so that the copy of a zoo.cfg has the same keys.
    return (goesOn ? prefix + HIDDEN : withoutSecrets(text)) + (rest === 'line' ? '\\' : '');
  }
}
