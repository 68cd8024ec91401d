/**
 * Parses the part of the shell's grammar that probes and start scripts need. A script with anything else is not
 * understood, even if that part is never reached.
 *
 *     list      = { ( branch | chain ) ( ";" | newline ) }
 *     branch    = "if" list "then" list { "elif" list "then" list } [ "else" list ] "fi"
 *     chain     = pipeline { ( "&&" | "||" ) pipeline }
 *     pipeline  = [ "!" ] command { "|" command }
 *     command   = { NAME=word } { word | redirection } | "[[" condition "]]"
 *     word      = { text | 'text' | "text and expansions" | expansion }
 *     expansion = $NAME | ${NAME} | ${NAME:-text} | ${NAME##*-} | $? | $(chain) | `chain` | $((sum))
 *
 * An expansion that cuts off or replaces any other pattern gives an unknown text.
 */
import { type Dialect, notUnderstood, UNKNOWN } from './system.ts';

export type Piece =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'variable'; readonly name: string; readonly operation: string }
  | { readonly kind: 'output'; readonly chain: Chain }
  | { readonly kind: 'sum'; readonly terms: ShellWord };

export type ShellWord = readonly (Piece & { readonly isQuoted: boolean })[];

interface Assignment {
  readonly name: string;
  /** `export NAME` has none. */
  readonly value: ShellWord | undefined;
}

export interface SimpleCommand {
  readonly kind: 'simple';
  readonly assignments: readonly Assignment[];
  readonly words: readonly ShellWord[];
  readonly redirections: readonly { readonly operator: string; readonly target: ShellWord }[];
}

export interface Condition {
  readonly kind: 'condition';
  readonly isNegated: boolean;
  readonly operator: string;
  readonly left: ShellWord;
  readonly right?: ShellWord;
}

export type Command =
  SimpleCommand | Condition | { readonly kind: 'export'; readonly assignments: readonly Assignment[] };

export interface Pipeline {
  /** The operator before it. The first pipeline of a chain has none. */
  readonly after: string | undefined;
  readonly isNegated: boolean;
  readonly commands: readonly Command[];
}

export type Chain = readonly Pipeline[];
export type List = readonly (Chain | Branch)[];

interface Branch {
  readonly condition: List;
  readonly body: List;
  readonly otherwise: List;
}

/** These limits keep the stack small. Real scripts have a few lines, and perhaps a licence. */
const MOST_CHARACTERS = 16_000;
const MOST_DEPTH = 20;

const whole = (words: string): RegExp => new RegExp(`(?:${words})(?=[ \\t\\n;&|<>()]|$)`, 'y');

const [IF, THEN, ELIF, ELSE, FI] = [whole('if'), whole('then'), whole('elif'), whole('else'), whole('fi')];
const [NOT, EXPORT, OPENS, CLOSES] = [whole('!'), whole('export'), whole('\\[\\['), whole('\\]\\]')];
const ENDS_LIST = whole('then|elif|else|fi|$');
const RESERVED = whole(
  'if|then|elif|else|fi|for|in|while|until|do|done|case|esac|select|function|time|coproc|[!{}]|\\[\\[|\\]\\]',
);
const BLANKS = /(?:[ \t]|\\\n)*(?:#[^\n]*)?/y;
const ENDS_COMMAND = /[\n;|)]|&&|$/y;
const REDIRECTION = /(?:1?>&2|2>&1)(?=[ \t\n;&|)]|$)|[12&]?>|<<</y;
const VARIABLE =
  /\$(?:([A-Za-z_]\w*|[\d?$#])|\{([A-Za-z_]\w*|[1-9]|BASH_REMATCH\[\d\])(:-[\w./-]*|[#%/][\w#%/*.-]*)?\})/y;
const PLAIN = /[^\s;&|()<>'"`\\$~{}]+/y;
const PLAIN_PATTERN = /(?:[\w.*+^:|-]|\([\w.*+:|[\]-]+\))+\$?(?= )/y;

/** Throws NotUnderstood. */
export function parseScript(text: string, dialect: Dialect): List {
  if (text.length > MOST_CHARACTERS) notUnderstood();
  const parser = new Parser(text, dialect, 0);
  return parser.toEnd(parser.list());
}

const literal = (text: string, isQuoted: boolean): ShellWord => [{ kind: 'text', text, isQuoted }];

class Parser {
  readonly #text: string;
  readonly #dialect: Dialect;
  #depth: number;
  #offset = 0;

  constructor(text: string, dialect: Dialect, depth: number) {
    this.#text = text;
    this.#dialect = dialect;
    this.#depth = depth;
  }

  toEnd<Parsed>(parsed: Parsed): Parsed {
    return this.#sees(/$/y) ? parsed : notUnderstood();
  }

  list(): List {
    const list: (Chain | Branch)[] = [];
    this.#skipLines();
    while (!this.#sees(ENDS_LIST)) {
      list.push(this.#token(IF) ? this.#nested(() => this.#branch()) : this.#chain());
      this.#expect(/[;\n]|$/y);
      this.#skipLines();
    }
    return list.length > 0 ? list : notUnderstood();
  }

  #branch(): Branch {
    const condition = this.list();
    this.#expect(THEN);
    const body = this.list();
    if (this.#token(ELIF)) return { condition, body, otherwise: [this.#nested(() => this.#branch())] };
    const otherwise = this.#token(ELSE) ? this.list() : [];
    this.#expect(FI);
    return { condition, body, otherwise };
  }

  #chain(): Chain {
    const chain: Pipeline[] = [];
    let after: string | undefined;
    do {
      this.#skipLines();
      chain.push(this.#pipeline(after));
      after = this.#token(/&&|\|\|/y);
    } while (after !== undefined);
    return chain;
  }

  #pipeline(after: string | undefined): Pipeline {
    const isNegated = this.#token(NOT) !== undefined;
    const commands = [this.#command()];
    while (this.#token(/\|(?![|&])/y)) {
      this.#skipLines();
      commands.push(this.#command());
    }
    return { after, isNegated, commands };
  }

  #command(): Command {
    if (this.#dialect === 'bash' && this.#token(OPENS)) return this.#condition();
    if (this.#sees(RESERVED) || this.#sees(ENDS_COMMAND)) notUnderstood();
    if (!this.#token(EXPORT)) return this.#simpleCommand();
    const assignments = this.#assignments(/[A-Za-z_]\w*(?:=|(?=[\s;&]|$))/y);
    return assignments.length > 0 ? { kind: 'export', assignments } : notUnderstood();
  }

  #simpleCommand(): SimpleCommand {
    const assignments = this.#assignments(/[A-Za-z_]\w*=/y);
    const words: ShellWord[] = [];
    const redirections: SimpleCommand['redirections'][number][] = [];
    while (!this.#sees(ENDS_COMMAND)) {
      const operator = this.#token(REDIRECTION);
      if (this.#dialect === 'sh' && (operator === '&>' || operator === '<<<')) notUnderstood();
      if (operator === undefined) words.push(this.#nextWord());
      else redirections.push({ operator, target: operator.includes('>&') ? [] : this.#nextWord() });
    }
    return { kind: 'simple', assignments, words, redirections };
  }

  #assignments(start: RegExp): readonly Assignment[] {
    const assignments: Assignment[] = [];
    for (let name = this.#token(start); name !== undefined; name = this.#token(start))
      assignments.push({ name: name.replace('=', ''), value: name.endsWith('=') ? this.#word() : undefined });
    return assignments;
  }

  #condition(): Condition {
    const operand = (): ShellWord => (this.#sees(/[-!\]]/y) ? notUnderstood() : this.#nextWord());
    const isNegated = this.#token(NOT) !== undefined;
    const unary = this.#token(/-[nzf](?= )/y);
    const left = operand();
    const binary = unary ? undefined : this.#token(/(?:==?|!=|=~|-eq|-ne)(?= )/y);
    const pattern = binary === '=~' ? this.#token(PLAIN_PATTERN) : undefined;
    const right = binary && { right: pattern ? literal(pattern, false) : operand() };
    this.#expect(CLOSES);
    return { kind: 'condition', isNegated, operator: unary ?? binary ?? '-n', left, ...right };
  }

  /** Digits before `>` or `<` are the number of a file, and no word. */
  #nextWord(): ShellWord {
    const word = this.#sees(/\d+[<>]/y) ? [] : this.#word();
    return word.length > 0 ? word : notUnderstood();
  }

  #word(): ShellWord {
    const parts: ShellWord[] = [];
    for (let part = this.#part(); part; part = this.#part()) parts.push(part);
    return parts.flat();
  }

  #part(): ShellWord | undefined {
    // A continued line may join two halves of a name, so it counts only where the word ends.
    if (this.#take(/\\\n(?=\s)/y)) return undefined;
    if (this.#take(/\\\n/y)) notUnderstood();
    if (this.#take(/"/y)) return this.#quotedUpTo(/"/y, /[^"\\$`]+|\\(?!\n)|\$(?=[" |)])/y);
    if (this.#take(/[~{}]/y)) return literal(UNKNOWN, false);
    const quoted = this.#take(/'([^']*)'|\\(.)/y);
    if (quoted) return literal(quoted[1] ?? quoted[2] ?? '', true);
    const plain = this.#take(PLAIN) ?? this.#take(/\$(?=\s|$)/y);
    if (plain) return literal(plain[0], false);
    const piece = this.#expansion();
    return piece && [{ ...piece, isQuoted: false }];
  }

  #quotedUpTo(end: RegExp, plain: RegExp): ShellWord {
    const word = [...literal('', true)];
    while (!this.#take(end)) {
      const text =
        this.#take(/\\(["\\$`])|(?<!\w)\\\n/y)?.[0]
          .slice(1)
          .trim() ?? this.#take(plain)?.[0];
      if (text === undefined) word.push({ ...(this.#expansion() ?? notUnderstood()), isQuoted: true });
      else word.push(...literal(text, true));
    }
    return word;
  }

  #expansion(): Piece | undefined {
    if (this.#take(/\$\(\(/y))
      return { kind: 'sum', terms: this.#nested(() => this.#quotedUpTo(/\)\)/y, /[\w +-]+/y)) };
    if (this.#take(/\$\(/y)) {
      const chain = this.#nested(() => this.#chain());
      this.#expect(/\)/y);
      return { kind: 'output', chain };
    }
    // A backslash has rules of its own between backquotes.
    const [, inner] = this.#take(/`([^`\\]*)`/y) ?? [];
    if (inner !== undefined) {
      const parser = new Parser(inner, this.#dialect, this.#depth);
      return { kind: 'output', chain: parser.toEnd(parser.#chain()) };
    }
    const [, plain, braced, operation = ''] = this.#take(VARIABLE) ?? [];
    if (this.#dialect === 'sh' && (braced?.endsWith(']') === true || operation.startsWith('/')))
      notUnderstood();
    const name = plain ?? braced;
    return name === undefined ? undefined : { kind: 'variable', name, operation };
  }

  #nested<Parsed>(parse: () => Parsed): Parsed {
    if (++this.#depth > MOST_DEPTH) notUnderstood();
    const parsed = parse();
    this.#depth--;
    return parsed;
  }

  #take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#offset;
    const match = pattern.exec(this.#text) ?? undefined;
    this.#offset += match?.[0].length ?? 0;
    return match;
  }

  /** Unlike `take`, this skips blanks and a comment first. */
  #token(pattern: RegExp): string | undefined {
    this.#take(BLANKS);
    return this.#take(pattern)?.[0];
  }

  #sees(pattern: RegExp): boolean {
    const token = this.#token(pattern);
    this.#offset -= token?.length ?? 0;
    return token !== undefined;
  }

  #expect(pattern: RegExp): void {
    if (this.#token(pattern) === undefined) notUnderstood();
  }

  #skipLines(): void {
    while (this.#sees(/\n/y)) this.#offset++;
  }
}
