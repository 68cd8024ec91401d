/** Reads ZooKeeper's Java source as tokens, for the tools that compare Zabsim with it. */

export type Tokens = readonly string[];

/** Matches a comment, a text block, a string, a character, a word or number, or an operator. */
const TOKEN =
  /\/\/.*|\/\*[^]*?\*\/|"""(?:\\[^]|[^\\])*?"""|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])+'|\d[\w.]*|[\w$]+|[-+*/%&|^!=<>]=|&&|\|\||\+\+|--|->|::|\S/g;

export const isString = (token = ''): boolean => token.startsWith('"');

/** A text block as an ordinary string. Its indentation is formatting, so it's left out. */
const asString = (block: string): string =>
  `"${block
    .slice(3, -3)
    .trim()
    .replaceAll(/\s*\n\s*/g, '\\n')}"`;

/** The tokens of a Java file without its comments. `"a" + "b"` becomes one string, because it's only a line break. */
export function tokensOf(source: string): Tokens {
  const tokens: string[] = [];
  for (const [found] of source.matchAll(TOKEN)) {
    if (found.startsWith('//') || found.startsWith('/*')) continue;
    const token = found.startsWith('"""') ? asString(found) : found;
    if (isString(token) && tokens.at(-1) === '+' && isString(tokens.at(-2))) {
      const [first = ''] = tokens.splice(-2);
      tokens.push(first.slice(0, -1) + token.slice(1));
    } else tokens.push(token);
  }
  return tokens;
}

interface JavaString {
  readonly text: string;
  /** The level at which its statement logs it, `throw` in a new exception, or else undefined. */
  readonly use: string | undefined;
}

/** The strings in these tokens, except those that the default log level leaves out. */
export function visibleStrings(tokens: Tokens): JavaString[] {
  const strings: JavaString[] = [];
  let use: string | undefined;
  for (const [at, token] of tokens.entries()) {
    if (token === ';') use = undefined;
    else if (tokens[at - 2] === 'LOG' && /^(?:trace|debug|info|warn|error)$/.test(token)) use = token;
    else if (/(?:Exception|Error)$/.test(token) && tokens[at + 1] === '(') use ??= 'throw';
    else if (isString(token) && use !== 'debug' && use !== 'trace')
      strings.push({ text: token.slice(1, -1), use });
  }
  return strings;
}

const SETTINGS = [
  /"(zookeeper\.[\w.-]+)"/g,
  /key\.equals\("([\w.-]+)"\)/g,
  /"((?:jvm\.pause|quorum\.auth)\.[\w.-]+)"/g,
];

/** The settings that a Java file spells out: the keys of QuorumPeerConfig, and the properties `zookeeper.KEY`. */
export const settingsIn = (source: string): string[] =>
  SETTINGS.flatMap((pattern) => [...source.matchAll(pattern)].map(([, name = '']) => name));
