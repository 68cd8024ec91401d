/**
 * Lists the calls in a test file, from its text. That shows which tests and checks exist even if only some of them run.
 * It needs only brackets and literals, so it reads JavaScript and TypeScript alike, without the size of a parser.
 */
import { shortHash } from '../../../scenarios/stored/saved-names.ts';

export interface Call {
  /** The last word before the parenthesis, such as `assert` in `fc.assert(`. */
  readonly callee: string;
  /** The offsets of the two parentheses. */
  readonly open: number;
  close: number;
  /** The first argument, if it's a string literal and more arguments follow, as in `it('locks', …)`. */
  readonly title: string | undefined;
  /** The titles of the enclosing calls, outermost first. */
  readonly titles: readonly string[];
  /** The indexes of the first token of the arguments, and of the closing parenthesis. */
  readonly from: number;
  to: number;
}

interface Token {
  readonly text: string;
  readonly offset: number;
}

const COMMENT = /\/\/.*|\/\*[^]*?\*\//;
const STRING = /'(?:\\[^]|[^\\'\n])*'|"(?:\\[^]|[^\\"\n])*"/;
const TEMPLATE = /`(?:\\[^]|\$\{(?:`[^`]*`|[^`}])*\}|[^\\`])*`/;
/** A slash begins a regular expression only where no value precedes it. */
const REGEXP = /\/(?<=(?:[(,=:[!&|?{;>]|\breturn)\s*\/)(?:\\.|\[(?:\\.|[^\\\]\n])*\]|[^\\/[\n])+\//;
const TOKEN = new RegExp(
  [COMMENT, STRING, TEMPLATE, REGEXP, /[\p{L}\p{N}_$]+|=>|\S/u].map(({ source }) => source).join('|'),
  'gu',
);

const isLiteral = (text: string): boolean => text.length > 1 && /^['"`]/.test(text);

/** Drops what a formatter changes: comments, spaces, semicolons, the kind of quotes and trailing commas. */
function tokensOf(source: string): readonly Token[] {
  return [...source.matchAll(TOKEN)]
    .filter(([text]) => !/^(?:\/[/*]|;)/.test(text))
    .filter(([text], index, all) => text !== ',' || !/^[)\]}]/.test(all[index + 1]?.[0] ?? ''))
    .map(({ 0: text, index: offset }) => ({
      text: isLiteral(text) ? `"${text.slice(1, -1).replace(/\\(['"`\\])|\r/g, '$1')}"` : text,
      offset,
    }));
}

export class Outline {
  readonly source: string;
  readonly calls: readonly Call[];
  readonly #tokens: readonly Token[];
  /** The titles of each block, such as a test, with those of the blocks around it. */
  readonly #blocks: ReadonlyMap<string, readonly string[]>;

  constructor(source: string) {
    this.source = source;
    this.#tokens = tokensOf(source);
    this.calls = callsIn(this.#tokens);
    const blocks = this.calls.flatMap(({ title, titles }) =>
      title === undefined ? [] : [[...titles, title]],
    );
    this.#blocks = new Map(blocks.map((titles) => [JSON.stringify(titles), titles]));
  }

  hasBlock(titles: readonly string[]): boolean {
    return titles.length === 0 || this.#blocks.has(JSON.stringify(titles));
  }

  /** The titles that best explain the full name of a test. They may have placeholders, such as `%s` or `${name}`. */
  titlesOf(name: string): readonly string[] {
    const fitting = [...this.#blocks.values()].filter((titles) => fits(titles, name));
    const lengthOf = (titles: readonly string[]) => titles.flatMap(fixedPartsOf).join(' ').length;
    return fitting.reduce((best, titles) => (lengthOf(titles) > lengthOf(best) ? titles : best), []);
  }

  /** The call that a stack frame points at. Lines and columns count from 1. */
  callAt(line: number, column: number): Call | undefined {
    const lines = this.source.split('\n', line);
    const end = lines.join('\n').length;
    const start = end - (lines.at(-1)?.length ?? 0);
    const inLine = this.calls.filter(({ open }) => start <= open && open < end);
    return inLine.find(({ open }) => open >= start + column - 1) ?? inLine.at(-1);
  }

  /** A hash of all the arguments. */
  textOf({ from, to }: Call): string {
    return shortHash(this.#tokens.slice(from, to).map(({ text }) => text));
  }

  /** A hash of the first argument without its function bodies, so it survives a fix and a change of options. */
  shapeOf({ from, to }: Call): string {
    const kept: string[] = [];
    /** For each open bracket: whether it's in a function body. */
    const open: boolean[] = [];
    let previous = '';
    for (const { text } of this.#tokens.slice(from, to)) {
      if (text === ',' && open.length === 0) break;
      const isInBody = open.at(-1) === true || (text === '{' && ['=>', ')'].includes(previous));
      if (!isInBody) kept.push(text);
      if ('([{'.includes(text)) open.push(isInBody);
      if (')]}'.includes(text)) open.pop();
      previous = text;
    }
    return shortHash(kept);
  }
}

function callsIn(tokens: readonly Token[]): readonly Call[] {
  const calls: Call[] = [];
  const open: Call[] = [];
  const textAt = (index: number): string => tokens[index]?.text ?? '';
  for (const [index, { text, offset }] of tokens.entries()) {
    if (text === ')') Object.assign(open.pop() ?? {}, { close: offset, to: index });
    if (text !== '(') continue;
    const { titles = [], title: outer } = open.at(-1) ?? {};
    const hasTitle = isLiteral(textAt(index + 1)) && textAt(index + 2) === ',';
    const call = {
      callee: textAt(index - 1),
      open: offset,
      close: Infinity,
      title: hasTitle ? textAt(index + 1).slice(1, -1) : undefined,
      titles: outer === undefined ? titles : [...titles, outer],
      from: index + 1,
      to: tokens.length,
    };
    open.push(call);
    calls.push(call);
  }
  return calls;
}

/** The parts of a title between the placeholders of template literals and of `each`. */
export const fixedPartsOf = (title: string): readonly string[] =>
  title.split(/\$\{.*?\}|\$[\w.#]+|%[a-zA-Z#$%]/s);

/** Whether the name contains the fixed parts of these titles, in their order. */
function fits(titles: readonly string[], name: string): boolean {
  let from = 0;
  return titles.flatMap(fixedPartsOf).every((part) => {
    const at = name.indexOf(part, from);
    from = at + part.length;
    return at >= 0;
  });
}

export const wordsOf = (text: string): readonly string[] => text.match(/[\p{L}\p{N}_]+/gu) ?? [];

/** Whether the call is inside the block with these titles. */
export const isIn = (call: Call, titles: readonly string[]): boolean =>
  titles.every((title, index) => call.titles[index] === title);
