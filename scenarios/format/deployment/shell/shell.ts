/** Follows a parsed script, as one process of a shell does. */
import { holds } from './conditions.ts';
import type { Chain, Command, List, Pipeline, SimpleCommand } from './syntax.ts';
import { type Call, type Dialect, type Ended, ended, notUnderstood, type System, UNKNOWN } from './system.ts';
import { fieldsOf, isNumber, type Scope, SHELL_VARIABLE, textOf } from './words.ts';

export interface Surroundings {
  readonly system: System;
  readonly run: (call: Call) => Ended;
  readonly spend: Scope['spend'];
}

/** What a shell or a subshell begins with. */
interface Start {
  readonly dialect: Dialect;
  readonly variables: Iterable<readonly [string, string]>;
  readonly exported: Iterable<string>;
  readonly options: Iterable<string>;
  readonly input: string;
}

const OPTIONS = new Map(
  Object.entries({ a: 'allexport', e: 'errexit', u: 'nounset', x: 'xtrace', v: 'verbose' }),
);
const BASH_OPTIONS = new Map([...OPTIONS, ['E', 'errtrace'], ['', 'pipefail']]);

export class Shell implements Scope {
  /** The status of the last pipeline is the variable `?`. */
  readonly variables: Map<string, string>;
  readonly options: Set<string>;
  readonly spend: Scope['spend'];
  readonly #exported: Set<string>;
  readonly #dialect: Dialect;
  readonly #around: Surroundings;
  readonly #input: string;
  #status = 0;
  /** The status of the last `$(…)` in the current command. */
  #substituted = 0;
  #output = '';
  #hasExited = false;

  constructor({ dialect, variables, exported, options, input }: Start, around: Surroundings) {
    this.variables = new Map([['?', '0'], ...variables]);
    this.options = new Set(options);
    this.spend = around.spend;
    this.#exported = new Set(exported);
    this.spend(Math.max(this.variables.size, this.#exported.size));
    this.#dialect = dialect;
    this.#around = around;
    // The reader does not follow which of several commands takes the input.
    this.#input = input === '' ? '' : UNKNOWN;
  }

  follow(list: List): Ended {
    this.#list(list, false);
    return { status: this.#status, output: this.#output, errors: UNKNOWN };
  }

  /** Takes the arguments of `set`, such as `-euo pipefail`. */
  set(args: readonly string[]): void {
    const names = this.#dialect === 'bash' ? BASH_OPTIONS : OPTIONS;
    const rest = [...args];
    for (let word = rest.shift(); word !== undefined; word = rest.shift())
      for (const letter of /^[-+](\w+)$/.exec(word)?.[1] ?? notUnderstood()) {
        const name = (letter === 'o' ? rest.shift() : names.get(letter)) ?? '';
        if (![...names.values()].includes(name)) notUnderstood();
        if (word.startsWith('-')) this.options.add(name);
        else this.options.delete(name);
      }
  }

  /** Shells differ in what `$?` is during the rest of the command. */
  outputOf(chain: Chain): string {
    const { status, output } = this.#subshell(this.#input).follow([chain]);
    this.#substituted = status;
    this.variables.set('?', UNKNOWN);
    return output;
  }

  #subshell(input: string): Shell {
    const { variables, options } = this;
    return new Shell(
      { dialect: this.#dialect, variables, exported: this.#exported, options, input },
      this.#around,
    );
  }

  #list(list: List, isCondition: boolean): void {
    if (list.length === 0 && !this.#hasExited) this.#endWith(0);
    for (const statement of list) {
      if ('condition' in statement) {
        this.#list(statement.condition, true);
        this.#list(this.#status === 0 ? statement.body : statement.otherwise, isCondition);
      } else this.#chain(statement, isCondition);
    }
  }

  /** With `set -e`, only a failure of the last pipeline ends the script. */
  #chain(chain: Chain, isCondition: boolean): void {
    for (const pipeline of chain) {
      if (this.#hasExited || pipeline.after === (this.#status === 0 ? '||' : '&&')) continue;
      this.#pipeline(pipeline);
      const isTested = isCondition || pipeline.isNegated || pipeline !== chain.at(-1);
      if (this.#status !== 0 && !isTested && this.options.has('errexit')) this.#hasExited = true;
    }
  }

  #pipeline({ commands, isNegated }: Pipeline): void {
    let [status, text] = [0, this.#input];
    for (const command of commands) {
      const end = (commands.length > 1 ? this.#subshell(text) : this).#command(command, text);
      if (end.status !== 0 || !this.options.has('pipefail')) status = end.status;
      text = end.output;
    }
    if (isNegated && this.#hasExited) notUnderstood();
    this.#output += text;
    this.#endWith(isNegated ? Number(status === 0) : status);
  }

  #endWith(status: number): void {
    this.#status = status;
    this.variables.set('?', String(status));
  }

  #command(command: Command, input: string): Ended {
    if (command.kind === 'simple') return this.#simpleCommand(command, input);
    if (command.kind === 'condition')
      return ended(holds(command, this, this.#around.system) !== command.isNegated);
    // `export` is a command, so all its words are expanded before it assigns the first.
    const values = command.assignments.map(
      ({ name, value }) => [name, value && textOf(value, this)] as const,
    );
    for (const [name, value] of values) {
      if (value !== undefined) this.#assign(name, value);
      this.#exported.add(name);
    }
    return ended(true);
  }

  #assign(name: string, value: string): void {
    this.variables.set(SHELL_VARIABLE.test(name) ? notUnderstood() : name, value);
    if (this.options.has('allexport')) this.#exported.add(name);
  }

  #simpleCommand({ assignments, words, redirections }: SimpleCommand, input: string): Ended {
    this.#substituted = 0;
    const args = words.flatMap((word) => fieldsOf(word, this));
    const targets = redirections.map(({ operator, target }) => [operator, textOf(target, this)] as const);
    // Assignments before a program hold only for that program.
    const scope = words.length > 0 ? this.#subshell(input) : this;
    for (const { name, value = [] } of assignments) scope.#assign(name, textOf(value, scope));
    if (words.length === 0)
      return targets.length > 0 ? notUnderstood() : { status: this.#substituted, output: '' };
    const passed = new Set([...this.#exported, ...assignments.map(({ name }) => name)]);
    const given = targets.findLast(([operator]) => operator === '<<<')?.[1];
    this.#hasExited = args[0] === 'exec';
    const end =
      (assignments.length === 0 ? this.#builtIn(args) : undefined) ??
      this.#around.run({
        args: args.slice(args[0] === 'exec' ? 1 : 0),
        input: given === undefined ? input : `${given}\n`,
        variables: new Map([...scope.variables].filter(([name]) => passed.has(name))),
        dialect: this.#dialect,
      });
    return redirected(end, targets, this.#around.system);
  }

  /** Returns undefined for a command that does not change the shell. */
  #builtIn([name, ...args]: readonly string[]): Ended | undefined {
    if (name === 'exit') {
      const [status = this.variables.get('?') ?? ''] = args;
      this.#hasExited = true;
      return isNumber(status) && args.length <= 1
        ? { status: Number(status) % 256, output: '' }
        : notUnderstood();
    }
    if (name === 'set' && args.length > 0) this.set(args);
    else if (name === 'unset') for (const variable of args) this.#unset(variable);
    else if (name !== ':') return undefined;
    return ended(true);
  }

  /** Only the variables that Kubernetes adds for services may go, because the image may depend on others. */
  #unset(name: string): void {
    if (!/^[A-Z]\w*$/.test(name) || !/_(PORT|SERVICE)/.test(name)) notUnderstood();
    this.variables.delete(name);
    this.#exported.delete(name);
  }
}

/** Redirections count from left to right. Only a single one may lead to a file. */
function redirected(
  { status, output, errors = '' }: Ended,
  targets: readonly (readonly [operator: string, path: string])[],
  system: System,
): Ended {
  let [keepsOutput, keepsErrors] = [true, false];
  for (const [operator, path] of targets) {
    if (operator === '2>&1') keepsErrors = keepsOutput;
    else if (operator.endsWith('>&2')) keepsOutput = keepsErrors;
    else if (operator !== '<<<') {
      keepsOutput &&= operator === '2>';
      keepsErrors &&= operator === '>' || operator === '1>';
      if (path !== '/dev/null')
        system.write(targets.length > 1 || keepsOutput ? notUnderstood() : path, output);
    }
  }
  return { status, output: (keepsErrors ? errors : '') + (keepsOutput ? output : '') };
}
