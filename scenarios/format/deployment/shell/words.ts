/** Expands the words of a command (POSIX, "Word Expansions"). */
import type { Chain, Piece, ShellWord } from './syntax.ts';
import { inherited, notUnderstood, UNKNOWN } from './system.ts';

export interface Scope {
  readonly variables: Map<string, string>;
  /** The long names of the options that are on, such as `errexit`. */
  readonly options: Set<string>;
  outputOf(chain: Chain): string;
  /** Counts work against the limit of the whole command. */
  readonly spend: (steps: number) => void;
}

/** A shell sets these variables itself, or acts on them. */
export const SHELL_VARIABLE =
  /^(_|IFS|E?UID|PPID|GROUPS|S?RANDOM|SECONDS|LINENO|OPTIND|PWD|SHLVL|SHELLOPTS|POSIXLY_CORRECT|BASH\w*)$/;

/** Shells, container runtimes, base images or the kubelet set these variables, so a default may not count. */
const USUAL_VARIABLE =
  /^(HOME|USER|SHELL|TERM|LANG(UAGE)?|LC_ALL|OLDPWD|PS\d|(HOST|OS|MACH)TYPE|(JAVA|KUBERNETES)_\w+|\w+_SERVICE_(HOST|PORT))$/;

/** Expands a word that is not split, as the value of an assignment. */
export const textOf = (word: ShellWord, scope: Scope): string =>
  word.map((piece) => expanded(piece, scope)).join('');

/** Splits at the blanks that are not quoted. A pattern of file names is unknown, because the files are. */
export function fieldsOf(word: ShellWord, scope: Scope): readonly string[] {
  const fields: (string | undefined)[] = [undefined];
  let unquoted = '';
  for (const piece of word) {
    const text = expanded(piece, scope);
    if (!piece.isQuoted) unquoted += text;
    const [first = '', ...others] = piece.isQuoted ? [text] : text.split(/[ \t\n]+/);
    if (piece.isQuoted || first !== '') fields.push((fields.pop() ?? '') + first);
    for (const other of others) fields.push(other === '' ? undefined : other);
  }
  return /[*?]|\[./s.test(unquoted) ? [UNKNOWN] : fields.filter((field) => field !== undefined);
}

function expanded(piece: Piece, scope: Scope): string {
  if (piece.kind === 'text') return piece.text;
  if (piece.kind === 'sum') return sumOf(textOf(piece.terms, scope), scope);
  const text =
    piece.kind === 'variable'
      ? valueOf(piece.name, piece.operation, scope)
      : scope.outputOf(piece.chain).replace(/(?<!\n)\n+$/, '');
  scope.spend(text.length);
  return text;
}

/** The image may set a variable that the file lacks, so only one with a default has a known value. */
function valueOf(name: string, operation: string, { variables, options }: Scope): string {
  const given = SHELL_VARIABLE.test(name) ? UNKNOWN : variables.get(name);
  if (operation.startsWith(':-')) {
    if (given === undefined && USUAL_VARIABLE.test(name)) return UNKNOWN;
    return given === undefined || given === '' ? operation.slice(2) : given;
  }
  if (given === undefined) return options.has('nounset') ? notUnderstood() : inherited(name);
  if (operation === '') return given;
  return given.includes('${') || operation !== '##*-' ? UNKNOWN : given.slice(given.lastIndexOf('-') + 1);
}

/** A number with a leading zero is octal in a sum, and is not understood. */
export const isNumber = (text: string): boolean => /^(0|[1-9]\d{0,8})$/.test(text);

function sumOf(text: string, scope: Scope): string {
  const terms = `+${text}`.split(/(?=[+-])/).map((signed) => {
    const term = signed.slice(1).trim();
    const value = /^[A-Za-z_]\w*$/.test(term) ? valueOf(term, '', scope) : term;
    return isNumber(value) ? Number(signed.charAt(0) + value) : notUnderstood();
  });
  return String(terms.reduce((sum, term) => sum + term));
}
