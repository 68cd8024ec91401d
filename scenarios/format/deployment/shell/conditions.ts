/** Decides `test`, `[[ … ]]` and `grep`. */
import type { Condition, ShellWord } from './syntax.ts';
import { type Call, type Ended, ended, known, notUnderstood, type System, UNKNOWN } from './system.ts';
import { isNumber, type Scope, textOf } from './words.ts';

const MISUSED: Ended = { status: 2, output: '', errors: UNKNOWN };

/** No answer of a server is longer here, and no host name is. */
const MOST_SEARCHED = 300;

/** With two stars, the time of a search grows with the cube of the text. A step stands for 1,000 comparisons. */
function searched(text: string, spend: Scope['spend']): string {
  spend(text.length ** 3 / 1000);
  return text.length > MOST_SEARCHED ? notUnderstood() : known(text);
}

/** An answer without quotes can become no word or several, with which `test` fails. */
export function test({ args, dialect }: Call, system: System): Ended {
  const [first = '', second = '', third = ''] = args;
  if (args.length === 3 && first === '!' && /^-[nzf]$/.test(second))
    return ended(!has(second, third, system));
  if (args.length === 2 && /^-[nzf]$/.test(first)) return ended(has(first, second, system));
  if (args.some((word) => /^([!()<>]|-(?!(n|z|eq|ne)$)\w+)$/.test(known(word)))) notUnderstood();
  if (args.length <= 1) return ended(first !== '');
  if (args.length !== 3 || !/^(==?|!=|-eq|-ne)$/.test(second)) return MISUSED;
  if (second === '==' && dialect !== 'bash') notUnderstood();
  if (second.startsWith('-') && [first, third].some((word) => !/\d/.test(word))) return MISUSED;
  return ended(compares(first, second, third));
}

const has = (operator: string, operand: string, system: System): boolean =>
  operator === '-f' ? system.hasFile(operand) : (known(operand) === '') === (operator === '-z');

function compares(left: string, operator: string, right: string): boolean {
  if (operator.startsWith('-') && !(isNumber(left) && isNumber(right))) notUnderstood();
  return (left === right) !== (operator === '!=' || operator === '-ne');
}

/** Leaves the negation of the condition to the caller. */
export function holds({ operator, left, right }: Condition, scope: Scope, system: System): boolean {
  const text = textOf(left, scope);
  if (right === undefined) return has(operator, text, system);
  if (operator.startsWith('-')) return compares(text, operator, textOf(right, scope));
  if (operator === '=~') return matches(searched(text, scope.spend), right, scope, system);
  return fits(searched(text, scope.spend), right, scope, system) !== (operator === '!=');
}

/** Only a star at the start or the end of a pattern is understood. */
function fits(text: string, word: ShellWord, scope: Scope, system: System): boolean {
  const pieces = word.map((piece) => ({ ...piece, text: known(textOf([piece], scope)) }));
  const written = pieces.map((piece) => piece.text).join('');
  const special = pieces.filter((piece) => /[*?[\\(]/.test(piece.text));
  if (special.every(({ isQuoted }) => isQuoted)) return text === written;
  const [, before, part = '', after] = /^(\*?)([\w :]+)(\*?)$/.exec(written) ?? notUnderstood();
  if (special.some(({ isQuoted }) => isQuoted) || !system.canSearch(new RegExp(part))) notUnderstood();
  return new RegExp(`${before ? '' : '^'}${part}${after ? '' : '$'}`).test(text);
}

/** Charts take the number of a pod from its name with this pattern. The groups of other patterns are unknown. */
const NUMBERED_NAME = '(.*)-([0-9]+)$';

function matches(text: string, word: ShellWord, scope: Scope, system: System): boolean {
  const written = textOf(word, scope);
  if (word.some(({ isQuoted }) => isQuoted) && /[^\w :]/.test(written)) notUnderstood();
  const isNumbered = written.replace(/^\^/, '') === NUMBERED_NAME;
  const pattern = new RegExp(isNumbered ? written : checkedPattern(written), 's');
  if (!isNumbered && !system.canSearch(pattern)) notUnderstood();
  const match = pattern.exec(text);
  for (const group of [0, 1, 2])
    scope.variables.set(`BASH_REMATCH[${group}]`, (isNumbered ? match?.[group] : undefined) ?? UNKNOWN);
  return match !== null;
}

/** Only patterns that mean the same in POSIX and here, and that cannot take long. Digits would depend on the data. */
function checkedPattern(text: string): string {
  const isSimple = /^(([a-z_ :".-]|\\s)[*+]?|[|()^$]){1,100}$/i.test(text) && !/[^|(]\^|\$[^|)]/.test(text);
  const isBalanced = !/[()]/.test(text.replace(/\([^()]*\)/, ''));
  return isSimple && isBalanced && text.split(/[*+]/).length <= 3 ? text : notUnderstood();
}

export function grep({ args, input }: Call, system: System, spend: Scope['spend']): Ended {
  const options = args.filter((word) => word.startsWith('-'));
  const patterns = args.filter((word) => !word.startsWith('-'));
  const named = args.filter((_, index) => /^-.*e$/.test(args[index - 1] ?? ''));
  const uses = (letter: string): boolean => options.some((option) => option.includes(letter));
  if (options.some((option) => !/^-(?=.)[qsiEwxv]*e?$/.test(option))) notUnderstood();
  if (uses('e') ? named.join('\n') !== patterns.join('\n') : patterns.length !== 1) notUnderstood();
  const basic = (text: string): string =>
    /(?<!\\)[|()+]/.test(text) ? notUnderstood() : text.replace(/\\(?=[|()+])/g, '');
  const source = `(${checkedPattern((uses('E') ? patterns : patterns.map(basic)).join('|'))})`;
  const asWord = uses('w') ? `(?<!\\w)${source}(?!\\w)` : source;
  const pattern = new RegExp(uses('x') ? `^${source}$` : asWord, uses('i') ? 'i' : '');
  if (!system.canSearch(pattern)) notUnderstood();
  const lines = input === '' ? [] : searched(input, spend).replace(/\n$/, '').split('\n');
  const found = lines.filter((line) => pattern.test(line) !== uses('v'));
  return ended(found.length > 0, uses('q') ? '' : found.map((line) => `${line}\n`).join(''));
}
