/** Reads YAML that other programs define: any part may be missing or of another type, and each has its place. */
import { isMap, isNode, isScalar, isSeq, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { YamlSource } from '../../../format/yaml/yaml-source.ts';
import type { Place } from '../../../format/zoo-cfg/own-file.ts';
import { SECRET_NAME } from '../../../format/zoo-cfg/secrets.ts';

/** A text of the user. A part that the file does not tell stays in it as `${NAME}`. */
export interface Word {
  readonly text: string;
  readonly at: Place;
  /** Its lines are those of the file, from the line below `at` on. */
  readonly isBlock?: boolean;
  /** The platform or a script provides it when the container starts. */
  readonly isComputed?: boolean;
  /** If it names a key that the reader doesn't know: the key's path, such as `deploy.mode`. */
  readonly key?: string;
}

/** The first part of a text that the file does not tell. */
export const unknownIn = (text: string): string | undefined => /\$\{[^}]{0,100}\}?/.exec(text)?.[0];

export const linesOf = ({ text, at, isBlock = false }: Word): Word[] =>
  text.split(/\r\n|\r|\n/).map((line, index) => ({
    text: line,
    at: isBlock ? { ...at, line: at.line + index + 1, column: 1 } : at,
  }));

/** A document with such a line has more than comments. */
export const HAS_CONTENT = /^ *[^#\s]/m;

export class Value implements Word {
  readonly at: Place;
  readonly #node: unknown;
  readonly #placeOf: (offset: number) => Place;
  #entries: ReadonlyMap<string, Value> | undefined;
  #givenItems: readonly Value[] | undefined;
  #canonical: string | undefined;

  /** A value that is missing has the place of what is `around` it. */
  private constructor(node: unknown, placeOf: (offset: number) => Place, around: Place) {
    this.#node = node;
    this.#placeOf = placeOf;
    this.at = isNode(node) && node.range ? placeOf(node.range[0]) : around;
  }

  /** Parses those documents of a file that are wanted. Keys may be repeated, because kubectl takes the last one. */
  static documents(file: string, text: string, wanted = /./): { values: Value[]; problems: Problem[] } {
    const [values, problems]: [Value[], Problem[]] = [[], []];
    let linesAbove = 0;
    for (const part of text.replace(/\r\n?/g, '\n').split(/^---(?=\s|$)/m)) {
      const offset = linesAbove;
      const moved = <At extends Place>(at: At): At => ({ ...at, line: at.line + offset });
      linesAbove += part.split('\n').length - 1;
      if (!wanted.test(part)) continue;
      const source = YamlSource.parse(file, part, { mayRepeatKeys: true });
      if (Array.isArray(source))
        return { values, problems: source.map((one) => moved(withoutQuote(one, part))) };
      values.push(new Value(source.root, (at) => moved(source.location(at)), moved(source.location(0))));
    }
    return { values, problems };
  }

  /** Makes a text, a list or a mapping that stands in no file as it is. */
  static of(content: string | readonly Value[] | Map<string, Value>, at: Place): Value {
    const around = (node: unknown): Value => new Value(node, () => at, at);
    if (typeof content === 'string') return around(Object.assign(new Scalar(content), { source: content }));
    const value = around(content instanceof Map ? new YAMLMap() : new YAMLSeq());
    if (content instanceof Map) value.#entries = content;
    else value.#givenItems = content;
    return value;
  }

  get exists(): boolean {
    return isScalar(this.#node) ? this.#node.value !== null : isNode(this.#node);
  }

  /** A scalar as it is written, so that `3.10` is no number. But `True` is `true`, as Compose passes it on. */
  get text(): string {
    const written = isScalar(this.#node) && this.exists ? (this.#node.source ?? '') : '';
    return this.isPlain && /^(True|TRUE|False|FALSE)$/.test(written) ? written.toLowerCase() : written;
  }

  /** It is a scalar without quotes, and no tag makes it a text. */
  get isPlain(): boolean {
    return isScalar(this.#node) && this.#node.type === 'PLAIN' && !this.#node.tag?.endsWith(':str');
  }

  get isList(): boolean {
    return isSeq(this.#node);
  }

  get isMapping(): boolean {
    return isMap(this.#node);
  }

  get isBlock(): boolean {
    return isScalar(this.#node) && this.#node.type === 'BLOCK_LITERAL';
  }

  /** The items of a list. Any other value stands for a list of itself, as in Compose. */
  get items(): readonly Value[] {
    if (!isSeq(this.#node)) return this.exists ? [this] : [];
    return this.#givenItems ?? this.#node.items.map((item) => new Value(item, this.#placeOf, this.at));
  }

  /** The entries of a mapping, with those that `<<` inserts. */
  get entries(): ReadonlyMap<string, Value> {
    return (this.#entries ??= this.#readEntries());
  }

  /** Equal values have the same text here, whatever their layout and the order of their keys. */
  get canonical(): string {
    return (this.#canonical ??= this.#writeCanonical());
  }

  #writeCanonical(): string {
    if (isSeq(this.#node)) return `[${this.items.map((item) => item.canonical).join()}]`;
    if (!isMap(this.#node)) return JSON.stringify(this.text);
    const pairs = [...this.entries].map(([key, value]) => `${JSON.stringify(key)}:${value.canonical}`);
    return `{${pairs.sort((a, b) => (a < b ? -1 : 1)).join()}}`;
  }

  /** The value at a path such as `spec.replicas`. */
  get(path: string): Value {
    const step = (value: Value, key: string): Value =>
      value.entries.get(key) ?? new Value(undefined, this.#placeOf, value.at);
    return path.split('.').reduce(step, this);
  }

  /** The first item of a list that has this `name`. */
  itemNamed(name: string | undefined): Value | undefined {
    return this.items.find((item) => item.get('name').text === name);
  }

  #readEntries(): ReadonlyMap<string, Value> {
    const entries = new Map<string, Value>();
    for (const { key, value } of isMap(this.#node) ? this.#node.items : []) {
      const [name, child] = [key, value].map((node) => new Value(node, this.#placeOf, this.at));
      if (name === undefined || child === undefined) continue;
      if (name.text !== '<<') entries.set(name.text, child);
      else
        for (const [inserted, its] of child.items.flatMap((item) => [...item.entries]))
          if (!entries.has(inserted)) entries.set(inserted, its);
    }
    return entries;
  }
}

/** Expands at most a million characters for a file, because nested variables grow exponentially. */
export function boundedValues(): (name: string, value: string | undefined) => string {
  let left = 1_000_000;
  return (name, value) => (value !== undefined && (left -= value.length) >= 0 ? value : `\${${name}}`);
}

/** The parser quotes what it cannot read. The name of a secret stands in the line of its value, or just above it. */
function withoutQuote(problem: Problem, text: string): Problem {
  const isSecret = text
    .split('\n', problem.line)
    .slice(-3)
    .some((line) => SECRET_NAME.test(line));
  return isSecret
    ? toProblem(problem, 'this is not valid YAML', 'YAML, with quotes around a secret')
    : problem;
}
