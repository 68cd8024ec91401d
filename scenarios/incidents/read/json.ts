/** Reads JSON that is more than one record in each line: arrays, indented objects, and the answers of services. */
import { fieldsIn, objectIn } from './fields.ts';
import { headOf } from './layout.ts';
import { type Form, MAX_RECORD_LENGTH, type OnLine, TITLE_LINES } from './lines.ts';

const OPENING = /^\s*(?:\{\s*(?:"|$)|\[\s*(?:["{[]|$))/;
const OF_JSON = /^\s*(?:["{}\]]|\[\s*(?:["{[\]]|$))/;
/** Deeper objects are no records. The limit bounds how often a character is parsed. */
const MAX_DEPTH = 8;

/** Lines that are records by themselves are read as text, because a process may write other lines between them. */
export function isJson(lines: readonly string[]): boolean {
  const first = lines.slice(0, TITLE_LINES).find((line) => OPENING.test(line));
  if (first === undefined) return false;
  const others = lines.filter((line) => line !== '' && !OF_JSON.test(line));
  if (others.length > TITLE_LINES + lines.length / 4 || others.some((line) => headOf(line)?.level))
    return false;
  return (
    /^\s*\[|\},\s*$/.test(first) || lines.every((line) => fieldsIn(objectIn(line) ?? {}).log === undefined)
  );
}

/**
 * A record is an object with a message, at the top or in an array at any depth, or a string in the topmost array.
 * Records that share a line are numbered as if each had its own.
 */
export class JsonForm implements Form {
  readonly #onLine: OnLine;
  /** The open brackets and the open string, each with its place in `#text`. */
  readonly #open: { char: string; start: number; line: number }[] = [];
  #text = '';
  /** So many characters came before `#text`. */
  #dropped = 0;
  #isEscaped = false;
  #line = 1;
  #lastNumber = 0;
  #damagedLine: number | undefined;

  constructor(onLine: OnLine) {
    this.#onLine = onLine;
  }

  write(piece: string): void {
    const offset = this.#dropped + this.#text.length;
    this.#text += piece;
    let isInString = this.#open.at(-1)?.char === '"';
    for (let index = 0; index < piece.length; index++) {
      const char = piece.charAt(index);
      if (char === '\n') this.#line++;
      if (this.#isEscaped) this.#isEscaped = false;
      else if (isInString && char === '\\') this.#isEscaped = true;
      else if (isInString ? char === '"' || char === '\n' : char === '}' || char === ']') {
        this.#close(offset + index + 1);
        isInString = false;
      } else if (!isInString && (char === '"' || char === '{' || char === '[')) {
        if (this.#open.length < MAX_RECORD_LENGTH)
          this.#open.push({ char, start: offset + index, line: this.#line });
        isInString = char === '"';
      }
    }
    this.#drop(offset + piece.length - MAX_RECORD_LENGTH);
  }

  end(): string | undefined {
    const line = this.#damagedLine ?? this.#open.at(-1)?.line;
    if (line !== undefined)
      return `is JSON that is cut off or damaged at line ${line}, so records are missing`;
    if (this.#lastNumber > 0) return undefined;
    return 'is JSON, but has no records with a field such as "message", "log" or "line"; export the lines as text or CSV';
  }

  #close(end: number): void {
    const { char, start = -1, line = 0 } = this.#open.pop() ?? {};
    const depth = this.#open.length;
    if (depth > MAX_DEPTH || this.#open.at(-1)?.char === '{' || start < this.#dropped) return;
    if (char !== '{' && (char !== '"' || depth !== 1)) return;
    const text = this.#text.slice(start - this.#dropped, end - this.#dropped);
    const record = objectIn(char === '"' ? `{"log":${text}}` : text);
    if (record === undefined && text.includes('"')) this.#damagedLine ??= line;
    const fields = fieldsIn(record ?? {});
    if (fields.log === undefined) return;
    this.#lastNumber = Math.max(line, this.#lastNumber + 1);
    this.#onLine({ text: JSON.stringify(fields), number: this.#lastNumber });
    // The objects around a record are no records.
    this.#drop(end);
  }

  #drop(end: number): void {
    if (end > this.#dropped) [this.#text, this.#dropped] = [this.#text.slice(end - this.#dropped), end];
  }
}
