/**
 * Copies only what Zabsim understands of a line. In a message that it knows, and in the layout around every message,
 * other words are replaced; the same word gets the same replacement in all files. Of any other message only the known
 * words remain, without numbers. FormReader has removed the secrets before.
 */
import { saidIn } from '../clients/messages.ts';
import { isFrame } from '../messages/exceptions.ts';
import { LineParser, TRACE, withoutColours } from './collectors.ts';
import { fieldsIn, LABELS, type LogField, objectIn, podIn } from './fields.ts';
import { bareHead } from './layout.ts';
import { detached } from './lines.ts';
import { withoutDumps } from './secrets.ts';
import { STAMP } from './stamps.ts';
import { isKnownWord, PHRASES } from './vocabulary.ts';
import { isOfScript, numberInName, sidOf } from './writers.ts';

/** Further values of a kind share one replacement, so that memory is bounded. */
const MAX_VALUES = 250_000;

/** Numbers values from 1 in the order in which they come, so that a replacement tells nothing about its value. */
class Numbering {
  readonly #numbers = new Map<string, number>();

  of(value: string): number {
    if (!this.#numbers.has(value) && this.#numbers.size < MAX_VALUES)
      this.#numbers.set(detached(value), this.#numbers.size + 1);
    return this.#numbers.get(value) ?? MAX_VALUES + 1;
  }
}

/** Writes a number as a, b, … z, aa. Digits in a replacement would be taken for the id of a server. */
export const letters = (number: number): string =>
  number === 0 ? '' : letters(Math.floor((number - 1) / 26)) + String.fromCharCode(97 + ((number - 1) % 26));

const HAS_PHRASE = new RegExp(PHRASES.map((phrase) => RegExp.escape(phrase)).join('|'));

/** `==>` begins the title that `head` and `tail` write above each file. */
const isUnderstood = (message: string): boolean =>
  HAS_PHRASE.test(message) ||
  isFrame(message) ||
  isOfScript(message) ||
  /^(?:==> |\.\.\. \d+ )/.test(message) ||
  (saidIn(message) ?? sidOf(bareHead(message))) !== undefined;

const GROUP = '[\\da-fA-F]{1,4}';
const GROUPS = `${GROUP}(?::${GROUP}){0,6}`;
const PACKAGES = String.raw`javax?|jdk|sun|com\.sun|org\.apache|o\.a|org\.eclipse|org\.slf4j|io\.netty`;
/** The parts of a text, each kind in a group. The first that matches counts. */
const PART = new RegExp(
  Object.entries({
    // A class of Java or of a library, with the method and line of a stack frame.
    java: String.raw`\b(?:${PACKAGES})(?:\.[a-z]\w{0,30}){0,9}\.[A-Z][\w$]{0,90}(?:\.[\w$<>]{1,90}\([\w.: ]{0,90}\))?`,
    // These words have no blank after them: those of Asian languages, and `Packet len1213486160`.
    phrase: PHRASES.filter((phrase) => /\p{Lo}/u.test(phrase))
      .concat('len(?=\\d)')
      .join('|'),
    ipv6: String.raw`(?<![\w.])(?:(?:${GROUP}:){7}${GROUP}|${GROUPS}::(?:${GROUPS})?|(?<=[[/ =])::${GROUPS}(?!\.\d))(?:%\w{1,20})?(?!\w)`,
    ipv4: String.raw`(?<![\d.]|version=)\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}(?!\d|\.\d)`,
    session: String.raw`(?:(?<=[Ss]ession ?(?:[Ii]d)?[:= ]{1,3}|client: )0x[\da-f]{5,16}|0x[\da-f]{14,16}|(?<![\w.])-?\d{14,19}|(?<=ted: id=)\d{1,13})\b`,
    number: String.raw`${STAMP}|(?:0x[\da-f]{1,13}|(?<=(?:log|snapshot)\.|version=)[\da-f]{1,13}|\d{1,13})(?![\p{L}\p{N}])`,
    word: String.raw`[\p{L}\p{N}]+`,
  })
    .map(([kind, pattern]) => `(?<${kind}>${pattern})`)
    .join('|'),
  'gu',
);
type Part = Readonly<Record<string, string | undefined>>;

const isFixed = ({ java, phrase, word }: Part): boolean =>
  (java ?? phrase) !== undefined || (word !== undefined && isKnownWord(word));

const withParts = (text: string, change: (text: string, part: Part) => string): string =>
  withoutDumps(text).replace(PART, (all, ...found: unknown[]) => change(all, found.at(-1) as Part));

/** Unknown words get no replacements here, because their pattern would show something of the data. */
const onlyKnownWords = (message: string): string =>
  withParts(message, (text, part) => (isFixed(part) && !/^\d/.test(text) ? text : '…')).replace(
    /…[^\p{L}]*…/gu,
    '…',
  );

export class Anonymizer {
  readonly #names = new Numbering();
  readonly #addresses = new Numbering();
  readonly #sessions = new Numbering();
  readonly #parser = new LineParser();
  /** Whether Zabsim knows the last message, and so the exception below it. */
  #isInKnownEntry = false;

  /**
   * Of JSON and of labels only the fields that Zabsim reads are kept. Collectors add namespaces and ids of machines.
   */
  anonymize(line: string): string {
    const start = line.indexOf('{"');
    const record = start < 0 ? undefined : objectIn(line.slice(start));
    const onlyPod = (labels: string): string =>
      podIn(labels) ? `{pod="${podIn(labels).replace(/[^\w.@-]/g, '-')}"}` : '{}';
    // rsyslog joins the lines of an entry, and writes their ends and tabs in octal.
    if (record === undefined)
      return withoutColours(line.replace(LABELS, onlyPod))
        .replaceAll('#011', '\t')
        .split('#012')
        .map((one) => this.#line(one))
        .join('#012');
    const kept = Object.entries(fieldsIn(record)).map(([field, value]) => [
      field,
      this.#field(field as LogField, value),
    ]);
    return this.replaceNames(line.slice(0, start)) + JSON.stringify(Object.fromEntries(kept));
  }

  /** Replaces all but known words and short numbers, in a text whose form is known. */
  replaceNames(text: string): string {
    return withParts(text, (all, part) => {
      if (isFixed(part) || part.number !== undefined) return all;
      if (part.ipv4 !== undefined) return this.#ipv4(all);
      if (part.ipv6 !== undefined) return this.#ipv6(all.replace(/%.*/, ''));
      if (part.session === undefined) return this.#name(all);
      const id = this.#session(BigInt(all));
      return all.startsWith('0x') ? `0x${id.toString(16)}` : String(id);
    });
  }

  #field(field: LogField, value: string): string {
    if (field === 'time' && /^[\d.]{1,20}$/.test(value)) return value;
    const hasLines = field === 'log' || field === 'stack' || field === 'thrownMessage';
    return hasLines ? value.replace(/.+/g, (line) => this.anonymize(line)) : this.replaceNames(value);
  }

  #line(line: string): string {
    const { head, body } = this.#parser.parse(line);
    const found = head?.text ?? body;
    const message = line.includes(found) ? found : line;
    const continues = head === undefined && TRACE.test(message);
    const isKnown = isUnderstood(message) || (continues && this.#isInKnownEntry);
    if (!continues) this.#isInKnownEntry = isKnown;
    if (isKnown) return this.replaceNames(line);
    const start = line.lastIndexOf(message);
    const [before, after] = [line.slice(0, start), line.slice(start + message.length)];
    return this.replaceNames(before) + onlyKnownWords(message) + this.replaceNames(after);
  }

  /**
   * The number in a name stays, because it may be all that tells which server wrote a line. So does the form of a class
   * or an exception.
   */
  #name(word: string): string {
    const kind =
      numberInName(word, false) !== undefined ? 'host' : /^[A-Z].*[a-z]/.test(word) ? 'Name' : 'name';
    const end = /(?:Exception|Error)$/.exec(word)?.[0] ?? '';
    return `${kind}${numberInName(word) ?? ''}_${letters(this.#names.of(word.toLowerCase()))}${end}`;
  }

  /**
   * Loopback and wildcard addresses stay, because a server that listens on the wrong one is a common cause of trouble.
   */
  #ipv4(address: string): string {
    if (address === '0.0.0.0' || address.startsWith('127.')) return address;
    const number = this.#addresses.of(address);
    return `240.${number >> 16}.${(number >> 8) & 255}.${number & 255}`;
  }

  #ipv6(address: string): string {
    const [left = [], right = []] = address
      .split('::')
      .map((half) => half.split(':').map((group) => parseInt(`0${group}`, 16)));
    const full = [
      ...left,
      ...Array<number>(Math.max(0, 8 - left.length - right.length)).fill(0),
      ...right,
    ].join(':');
    if (/^(?:0:){7}[01]$/.test(full)) return address;
    const number = this.#addresses.of(full);
    return `2001:db8:0:0:0:0:${(number >> 16).toString(16)}:${(number & 0xffff).toString(16)}`;
  }

  /**
   * Replaces the 40 bits of a session id that hold a time. The 8 bits of the server and the 16 of the counter stay
   * (SessionTrackerImpl.initializeNextSessionId).
   */
  #session(signed: bigint): bigint {
    const id = BigInt.asUintN(64, signed);
    // Small negative numbers stay, because they are no sessions: requests without a txn have the zxid -1 or -2.
    if (id >> 16n === 0xffff_ffff_ffffn) return signed;
    return (id & 0xff00_0000_0000_ffffn) | (BigInt(this.#sessions.of(String(id >> 16n))) << 16n);
  }
}
