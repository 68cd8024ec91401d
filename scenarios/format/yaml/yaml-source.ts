import {
  type Document,
  type ErrorCode,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  visit,
  type YAMLMap,
} from 'yaml';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { type MistakeAt, parseBounded, resolveAliases } from './bounded-document.ts';
import { foreignPosition, portableCopy, type Position } from './tree-edits.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { codeOf, INVISIBLE, type Mistake, whyNoText, invalidByteIn, NOT_UTF_8 } from '../../io/text-file.ts';

/** Leads to a value in the data of a file: keys of mappings and indices of lists. */
export type Path = readonly PropertyKey[];

/** The key or the value that a problem is about. */
export interface ProblemSubject {
  readonly path: Path;
  readonly isKey: boolean;
}

interface ParseOptions {
  readonly mayRepeatKeys?: boolean;
  readonly migrate?: (document: Document) => void;
}

/** The data of a YAML file, with the line and column of every value and key. */
export class YamlSource {
  readonly file: string;
  readonly data: unknown;
  readonly #document: Document;
  /** The place of an offset. */
  readonly location: (offset: number) => Position;
  readonly #pairs = new Map<YAMLMap, ReadonlyMap<string | undefined, Pair>>();
  readonly #subjects = new WeakMap<Problem, ProblemSubject>();

  private constructor(file: string, data: unknown, document: Document, location: YamlSource['location']) {
    this.file = file;
    this.data = data;
    this.#document = document;
    this.location = location;
  }

  /** `migrate` may change the document before its data are taken. */
  static parse(
    file: string,
    saved: string,
    { mayRepeatKeys = false, migrate }: ParseOptions = {},
  ): YamlSource | Problem[] {
    // YAML allows a carriage return alone as a line end, but the parser does not.
    const text = saved.replace(/\r(?!\n)/g, '\n');
    const reason = whyNoText(text);
    if (reason !== undefined) return [toProblem({ file, line: 1, column: 1 }, ...reason)];
    const lines = new LineCounter();
    const location = (offset: number): Position => locationOf(file, lines, offset);
    const refuse = (mistakes: readonly MistakeAt[]): Problem[] =>
      mistakes.map(([offset, ...mistake]) => toProblem(location(offset), ...mistake));
    const document = parseBounded(text, lines);
    if (!('contents' in document)) return refuse([document]);
    // One mistake can make the rest of the file unreadable, so only the first is reported.
    const first = invalidByte(document, text) ?? hiddenMistake(document, text) ?? syntaxMistake(document);
    if (first !== undefined) return refuse([first]);
    const mistakes = resolveAliases(document, text, mayRepeatKeys);
    if (mistakes.length > 0) return refuse(mistakes);
    migrate?.(document);
    return YamlSource.#of(file, document, location);
  }

  static #of(file: string, document: Document, location: YamlSource['location']): YamlSource | Problem[] {
    keepSpelling(document);
    try {
      return new YamlSource(file, document.toJS(), document, location);
    } catch (error) {
      // Mistakes in rare tags, such as `!!pairs`, show only when the document is converted.
      return [toProblem(location(0), messageOf(error), 'YAML without tags')];
    }
  }

  /** A copy after `change` has edited its nodes, or the problems that `change` returns. Only a mapping is edited. */
  edited(change: (root: YAMLMap) => Problem[]): YamlSource | Problem[] {
    // Cloning also separates the places that share a node through an alias, so an edit changes only one of them.
    const document = this.#document.clone();
    const problems = isMap(document.contents) ? change(document.contents) : [];
    return problems.length > 0 ? problems : YamlSource.#of(this.file, document, this.location);
  }

  /** A copy of one of this file's nodes. Errors about it point to this file, even if it's put into another one. */
  portable<Kind extends Node>(node: Kind): Kind {
    return portableCopy(node, this.location);
  }

  /** Where the value at `path` was written, or else the innermost existing value around it. */
  position(path: Path): Position {
    for (let length = path.length; length >= 0; length--) {
      const position = this.#positionOf(this.#nodeAt(path.slice(0, length)));
      if (position !== undefined) return position;
    }
    return this.location(0);
  }

  /** `file:line:column` of the value at `path`, or the flag that set it. */
  source(path: Path): string {
    const { file, line, column } = this.position(path);
    return line === 0 ? file : `${file}:${line}:${column}`;
  }

  /** A problem with the value at `path`. If the value is missing, the problem points to the value around it. */
  problem(path: Path, message: string, expected: string, suggestion?: string): Problem {
    const problem = toProblem(this.position(path), message, expected, suggestion);
    this.#subjects.set(problem, { path, isKey: false });
    return problem;
  }

  /** A problem with the key that `path` ends in. */
  keyProblem(path: Path, message: string, expected: string, suggestion?: string): Problem {
    const problem = toProblem(this.#keyPosition(path), message, expected, suggestion);
    this.#subjects.set(problem, { path, isKey: true });
    return problem;
  }

  /** The key or value that a problem is about. For a problem that this source did not create, it is the whole file. */
  subjectOf(problem: Problem): ProblemSubject {
    return this.#subjects.get(problem) ?? { path: [], isKey: false };
  }

  /** The data at `path`, as written. */
  at(path: Path): unknown {
    let value = this.data;
    for (const step of path)
      value =
        typeof value === 'object' && value !== null && Object.hasOwn(value, step)
          ? (value as Record<PropertyKey, unknown>)[step]
          : undefined;
    return value;
  }

  /** The parsed document, without aliases. */
  get root(): unknown {
    return this.#document.contents;
  }

  #positionOf(node: unknown): Position | undefined {
    if (!isNode(node)) return undefined;
    return foreignPosition(node) ?? (node.range ? this.location(node.range[0]) : undefined);
  }

  #keyPosition(path: Path): Position {
    const parent = this.#nodeAt(path.slice(0, -1));
    const pair = isMap(parent) ? this.#pairIn(parent, path.at(-1)) : undefined;
    return this.#positionOf(pair?.key) ?? this.position(path);
  }

  #nodeAt(path: Path): Node | undefined {
    let node: unknown = this.#document.contents;
    for (const step of path) {
      if (isMap(node)) node = this.#pairIn(node, step)?.value;
      else if (isSeq(node) && typeof step === 'number') node = node.items[step];
      else return undefined;
    }
    return isNode(node) ? node : undefined;
  }

  #pairIn(map: YAMLMap, key: PropertyKey | undefined): Pair | undefined {
    const pairs = this.#pairs.get(map) ?? new Map(map.items.map((pair) => [textOf(pair.key), pair]));
    this.#pairs.set(map, pairs);
    return pairs.get(String(key));
  }
}

function locationOf(file: string, lines: LineCounter, offset: number): Position {
  const { line, col } = lines.linePos(offset);
  return { file, line: Math.max(line, 1), column: Math.max(col, 1) };
}

const textOf = (key: unknown): string | undefined =>
  typeof key === 'object' && key !== null && 'value' in key ? String(key.value) : undefined;

/** Releases and the data of a znode are text, also if they look like a number: `0755` and `1.10` stay as they are. */
function keepSpelling(document: Document): void {
  visit(document, {
    Pair(_, { key, value }) {
      if (
        !['data', 'release'].includes(textOf(key) ?? '') ||
        !isScalar(value) ||
        typeof value.value !== 'number'
      )
        return;
      value.value = value.source ?? value.value;
    },
  });
}

/** Finds the first byte that is not UTF-8 in a key or a value. In a comment, such a byte does no harm. */
function invalidByte(document: Document, text: string): MistakeAt | undefined {
  if (invalidByteIn(text) < 0) return undefined;
  let found: MistakeAt | undefined;
  visit(document, {
    Scalar(_, { range, source = '' }) {
      if (!range || invalidByteIn(source) < 0) return undefined;
      found = [range[0] + invalidByteIn(text.slice(range[0])), ...NOT_UTF_8];
      return visit.BREAK;
    },
  });
  return found;
}

/** An invisible character where YAML needs a blank: in the indentation, or after `-` or a key. */
const FALSE_BLANK = new RegExp(`^ *(?:- ?)?(?:[\\w.-]+:)?${INVISIBLE.source}`, 'm');

/** Finds mistakes that the parser misreads as another structure, so that its messages would not name the cause. */
function hiddenMistake(document: Document, text: string): MistakeAt | undefined {
  const falseBlank = (from: number, to: number): MistakeAt | undefined => {
    const match = FALSE_BLANK.exec(text.slice(from, to));
    if (match === null) return undefined;
    const offset = from + match.index + match[0].length - 1;
    return [
      offset,
      `this is no blank, but the invisible character ${codeOf(text.charAt(offset))}`,
      'a plain blank',
    ];
  };
  if (text.startsWith('```'))
    return [0, 'the file begins with the fence of a Markdown block', 'only the lines between the fences'];
  if (document.errors.length > 0) return falseBlank(0, text.length);
  let found: MistakeAt | undefined;
  visit(document, {
    Pair(_, { key }) {
      if (!isScalar(key) || !key.range) return undefined;
      found = falseBlank(key.range[0], key.range[1]);
      return found === undefined ? undefined : visit.BREAK;
    },
  });
  return found;
}

const syntaxMistake = ({ errors: [error] }: Document): MistakeAt | undefined =>
  error && [error.pos[0], ...yamlMistake(error.code, error.message)];

/** The mistakes that people make most often. Others have the message of the YAML parser. */
function yamlMistake(code: ErrorCode, message: string): Mistake {
  switch (code) {
    case 'MULTIPLE_DOCS':
      return ['a second document begins here', 'one document per file, so no `---` in the middle'];
    case 'TAB_AS_INDENT':
      return ['this line is indented with a tab', 'blanks'];
    case 'MULTILINE_IMPLICIT_KEY':
      return ['there is no value here', 'a key, a colon, a blank and a value: `name: mine`'];
    case 'BLOCK_AS_IMPLICIT_KEY':
      return ['there is a second `: ` in this line', 'quotes around a text with a colon: "like: this"'];
    case 'BAD_INDENT':
    case 'MISSING_CHAR': {
      const closing = /end with (?:a )?(.)$|^Missing closing (.)/.exec(message)?.slice(1).find(Boolean);
      if (closing !== undefined) return [`a closing \`${closing}\` is missing before this`, `\`${closing}\``];
      return code === 'BAD_INDENT'
        ? ['this line begins further left or right than those above', 'the same indentation']
        : [message, 'YAML'];
    }
    default:
      return [message.split('\n', 1)[0] ?? message, 'YAML'];
  }
}
