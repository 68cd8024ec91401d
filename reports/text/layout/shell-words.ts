/**
 * Writes commands that mean the same in sh, PowerShell and cmd.exe, because a command from a report of CI is pasted on
 * another machine. These shells share only one kind of quotes, the double ones, and no escape within them. So a
 * command of Zabsim with a character that no quotes protect gets `--escaped`, and Zabsim itself reads `\u0024` as `$`.
 * The package shell-quote writes only for sh.
 */

/** PowerShell splits `a,b` and `-a.b`, and takes `@a` for a variable. */
const PLAIN = /^(?:[\w./:+][\w./:@+=-]*|--[\w./:@+=-]*|-[\w-]*)$/;

/**
 * The characters that a shell interprets between double quotes, or that a terminal does not show. PowerShell takes
 * typographic quotes for plain ones, and drops the quotes when it calls `npx.cmd`, whose shell then sees `&|<>^`.
 * `#` would begin a comment for `typedWords`, and `##[` a command for GitHub's runner.
 */
const UNPROTECTED = /["“”„$`!%&|<>^#\p{C}\p{Zl}\p{Zp}]|\\(?=\\|$)/u;

const ESCAPED = '--escaped';

const quoted = (word: string): string => (PLAIN.test(word) ? word : `"${word}"`);

/** Writes each code unit as `\u0024`. */
export const unicodeEscapes = (text: string): string =>
  text.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

const escaped = (word: string): string =>
  word.replace(new RegExp(`${UNPROTECTED.source}|\\\\`, 'gu'), unicodeEscapes);

/** The command line that gives these words to Zabsim. */
export function zabsimCommand(words: readonly string[]): string {
  const needsEscapes = words.some((word) => UNPROTECTED.test(word));
  const written = needsEscapes ? [ESCAPED, ...words.map(escaped)] : words;
  return ['npx zabsim', ...written.map(quoted)].join(' ');
}

/** Words to append to a Zabsim command. Undefined if they need `--escaped`, which must be its first word. */
export const addedFlags = (words: readonly string[]): string | undefined =>
  words.some((word) => UNPROTECTED.test(word)) ? undefined : words.map(quoted).join(' ');

/** A value that begins with a dash must be joined to its option. So must an empty one, which PowerShell 5 drops. */
export const option = (name: string, value: string | undefined): readonly string[] => {
  if (value === undefined) return [];
  return /^(?:-|$)/.test(value) ? [`${name}=${value}`] : [name, value];
};

/** The command line of another program. A word that double quotes do not protect is written for sh and PowerShell. */
export const otherCommand = (words: readonly string[]): string =>
  words.map((word) => (UNPROTECTED.test(word) ? singleQuoted(word) : quoted(word))).join(' ');

/** No quotes can hold a control character, so it is shown as `?`. */
const singleQuoted = (word: string): string => `'${word.replace(/\p{Cc}/gu, '?').replaceAll("'", `'\\''`)}'`;

/** The words that a printed command stands for, given those that a shell has made of it. */
export function typedWords(given: readonly string[]): readonly string[] {
  const words = withoutComment(given);
  if (words[0] !== ESCAPED) return words;
  return words
    .slice(1)
    .map((word) =>
      word.replace(/\\u([\da-f]{4})/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16))),
    );
}

/** Reports print commands with `# a comment`, which cmd.exe and an interactive zsh pass on as words. */
function withoutComment(words: readonly string[]): readonly string[] {
  const start = words.indexOf('#');
  const isValue = words[start - 1]?.startsWith('--') === true;
  const isOfProgram = words.slice(0, start).includes('--');
  return start < 0 || isValue || isOfProgram ? words : words.slice(0, start);
}
