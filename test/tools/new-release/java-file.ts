/** Splits a Java file into its members and calls. Brackets are enough for that, so it needs no grammar. */
import { isString, type Tokens, tokensOf } from '../java-source.ts';

interface Member {
  /** Such as `run`, or `SendThread.run` in a nested class. Overloads have the same name. */
  readonly name: string;
  readonly tokens: Tokens;
}

export interface JavaFile {
  /** The class that the file is named after. */
  readonly name: string;
  /** The name with its package, without `org.apache.zookeeper`: `server.quorum.Leader`. */
  readonly path: string;
  /** The full name of each imported class, by its simple name. */
  readonly imports: ReadonlyMap<string, string>;
  /** All that follows the imports. */
  readonly tokens: Tokens;
  readonly members: readonly Member[];
}

const OPENING = new Set(['(', '{', '[']);
const CLOSING = new Set([')', '}', ']']);
const TYPE_KEYWORDS = new Set(['class', 'interface', 'enum', 'record']);

/** The index of the bracket that closes the one at `open`. */
function closing(tokens: Tokens, open: number): number {
  let depth = 0;
  for (let at = open; at < tokens.length; at++) {
    if (OPENING.has(tokens[at] ?? '')) depth++;
    else if (CLOSING.has(tokens[at] ?? '') && --depth === 0) return at;
  }
  return tokens.length;
}

/** The index of the first of these tokens outside brackets, or the length of `tokens` if there is none. */
export function findOutside(tokens: Tokens, wanted: readonly string[], from = 0): number {
  for (let at = from; at < tokens.length; at++) {
    if (wanted.includes(tokens[at] ?? '')) return at;
    if (OPENING.has(tokens[at] ?? '')) at = closing(tokens, at);
  }
  return tokens.length;
}

/** Splits tokens at each separator outside brackets. */
export function split(tokens: Tokens, separator: string): Tokens[] {
  const parts: Tokens[] = [];
  for (let from = 0; from < tokens.length; from += (parts.at(-1)?.length ?? 0) + 1)
    parts.push(tokens.slice(from, findOutside(tokens, [separator], from)));
  return parts;
}

/** The index after the declaration or statement that begins at `from`: it ends with a semicolon or with its block. */
export function endOf(tokens: Tokens, from: number): number {
  const at = findOutside(tokens, [';', '=', '{'], from);
  return (tokens[at] === '{' ? closing(tokens, at) : findOutside(tokens, [';'], at)) + 1;
}

/** The index after the annotations and modifiers that begin a declaration. */
function afterModifiers(tokens: Tokens, at = 0): number {
  if (/^(?:public|protected|private|static|final|abstract)$/.test(tokens[at] ?? ''))
    return afterModifiers(tokens, at + 1);
  if (tokens[at] !== '@' || tokens[at + 1] === 'interface') return at;
  let next = at + 2;
  while (tokens[next] === '.') next += 2;
  return afterModifiers(tokens, tokens[next] === '(' ? closing(tokens, next) + 1 : next);
}

/** The members of one declaration. A class gives its header, under its own name, and then all that it declares. */
function membersOf(tokens: Tokens, prefix: string, fileName: string): Member[] {
  const start = afterModifiers(tokens);
  const head = tokens.slice(start, findOutside(tokens, ['(', '=', ';', '{'], start));
  const keyword = head.findIndex((token, at) => TYPE_KEYWORDS.has(token) && at + 1 < head.length);
  if (keyword < 0) return [{ name: prefix + (head.findLast(isName) ?? '<initializer>'), tokens }];
  const type = head[keyword + 1] ?? '';
  const open = findOutside(tokens, ['{'], start);
  // The constants of an enum count as part of its header.
  const first = head[keyword] === 'enum' ? findOutside(tokens, [';', '}'], open + 1) + 1 : open + 1;
  const inner = prefix === '' && type === fileName ? '' : `${prefix}${type}.`;
  return [
    { name: prefix + type, tokens: tokens.slice(0, first) },
    ...membersIn(tokens.slice(first, -1), inner, fileName),
  ];
}

function membersIn(body: Tokens, prefix: string, fileName: string): Member[] {
  const members: Member[] = [];
  for (let from = 0, end = 0; from < body.length; from = end) {
    end = endOf(body, from);
    if (body[from] !== ';') members.push(...membersOf(body.slice(from, end), prefix, fileName));
  }
  return members;
}

/** Whether the tokens of a member declare a field, rather than a method or a class. */
export const isField = (tokens: Tokens): boolean =>
  /^[=;]$/.test(tokens[findOutside(tokens, ['(', '{', '=', ';'], afterModifiers(tokens))] ?? '');

export const isName = (token = ''): boolean => /^[a-z_$]/i.test(token);

/** `run` for `SendThread.run`. */
export const lastPart = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** `file` is the path in a sources jar, such as `org/apache/zookeeper/server/DataTree.java`. */
export function parseJava(file: string, source: string): JavaFile {
  const path = file.replaceAll('/', '.').replaceAll(/^org\.apache\.(?:zookeeper\.)?|\.java$/g, '');
  const name = lastPart(path);
  const all = tokensOf(source);
  const imports = new Map<string, string>();
  let at = 0;
  for (; all[at] === 'package' || all[at] === 'import'; at = endOf(all, at)) {
    const imported = all.slice(at + 1, endOf(all, at) - 1).join('');
    if (all[at] === 'import') imports.set(lastPart(imported), imported);
  }
  const tokens = all.slice(at);
  return { name, path, imports, tokens, members: membersIn(tokens, '', name) };
}

export interface Call {
  /** The index of the method's name. */
  readonly at: number;
  /** The method with the word before its dot, if there is one: `System.getProperty`. */
  readonly callee: string;
  readonly args: readonly Tokens[];
}

/** The calls in these tokens whose `callee` matches. */
export const callsIn = (tokens: Tokens, pattern: RegExp): Call[] =>
  tokens.flatMap((token, at) => {
    if (tokens[at + 1] !== '(') return [];
    const callee = tokens[at - 1] === '.' ? `${tokens[at - 2]}.${token}` : token;
    if (!pattern.test(callee)) return [];
    return [{ at, callee, args: split(tokens.slice(at + 2, closing(tokens, at + 1)), ',') }];
  });

const isOperator = (token = ''): boolean =>
  !isString(token) && /^(?:[-+*/%?:=]|[=!<>]=|&&|\|\|)$/.test(token);

/** Tokens as one line of Java. */
export const textOf = (tokens: Tokens): string =>
  tokens
    .map((token, at) => {
      const before = tokens[at - 1] ?? '';
      const isSign = before === '-' && !/[\w)"]$/.test(tokens[at - 2] ?? '');
      const areWords = /[\w)]$/.test(before) && /^[\w"]/.test(token);
      const isApart = areWords || before === ',' || isOperator(token) || (isOperator(before) && !isSign);
      return at > 0 && isApart ? ` ${token}` : token;
    })
    .join('');
