/** Works out how a command of a container ends. This is the one reader for probes and start scripts. */
import { grep, test } from './conditions.ts';
import { Shell, type Surroundings } from './shell.ts';
import { parseScript } from './syntax.ts';
import {
  type Call,
  type Dialect,
  type Ended,
  ended,
  notUnderstood,
  type System,
  UNKNOWN,
  type Variables,
} from './system.ts';

/**
 * These limits end scripts that call themselves, and variables that double themselves. A step is a character that is
 * parsed or expanded, or a variable that is passed on.
 */
const MOST_DEPTH = 10;
const MOST_STEPS = 100_000;

/** This stands for a name or an address of the container itself that the files do not tell. */
export const OWN_HOST = '${HOSTNAME}';

/** Every image exports a PATH, so an assignment changes it for all programs. */
export const INHERITED_PATH = '${PATH}';

/** Throws NotUnderstood. */
export function endOfCommand(args: readonly string[], env: Variables, system: System): Ended {
  let [depth, spent] = [0, 0];
  const around: Surroundings = {
    system,
    spend(steps) {
      if ((spent += steps) > MOST_STEPS) notUnderstood();
    },
    run(call) {
      if (++depth > MOST_DEPTH) notUnderstood();
      const end = endOfProgram(call, around);
      depth--;
      return end;
    },
  };
  return around.run({
    args,
    input: '',
    variables: new Map([['HOSTNAME', system.hostname ?? OWN_HOST], ['PATH', INHERITED_PATH], ...env]),
  });
}

function endOfProgram({ args: [path = '', ...args], ...rest }: Call, around: Surroundings): Ended {
  const { system, run } = around;
  const file = system.files.get(path);
  if (file) return run({ ...rest, args: [...interpreterOf(file.text, rest.dialect), path, ...args] });
  const [name, call] = [path.replace(/^(\/usr(\/local)?)?\/bin\//, ''), { ...rest, args }];
  return PROGRAMS.get(name)?.(call, around) ?? system.program(name, call, run);
}

/** Linux passes at most one argument from the first line. Only a shell can start a script without that line. */
function interpreterOf(text: string, caller: Dialect | undefined): readonly string[] {
  if (!text.startsWith('#!')) return [caller ?? notUnderstood()];
  const [, named, line = ''] =
    /^#! *(?:(?:\/usr)?\/bin\/env +(\w+)|(\/\S+(?: +\S+)?)) *\n/.exec(text) ?? notUnderstood();
  return (named ?? line).split(/ +/);
}

const PROGRAMS = new Map(
  Object.entries<(call: Call, around: Surroundings) => Ended>({
    sh: (call, around) => startShell('sh', call, around),
    bash: (call, around) => startShell('bash', call, around),
    true: () => ended(true),
    false: () => ended(false),
    echo,
    printf,
    hostname,
    test: (call, { system }) => test(call, system),
    '[': ({ args, ...call }, { system }) =>
      args.at(-1) === ']' ? test({ ...call, args: args.slice(0, -1) }, system) : notUnderstood(),
    grep: (call, { system, spend }) => grep(call, system, spend),
    egrep: (call, { system, spend }) => grep({ ...call, args: ['-E', ...call.args] }, system, spend),
  }),
);

function startShell(dialect: Dialect, { args, variables, input }: Call, around: Surroundings): Ended {
  const count = args.findIndex((word, index) => !/^[-+]/.test(word) && !args[index - 1]?.endsWith('o'));
  if (count < 0) notUnderstood();
  const [options, [script = '', ...rest]] = [args.slice(0, count), args.slice(count)];
  const isInline = options.some((option) => /^-\w*c/.test(option));
  const text = isInline ? script : (around.system.files.get(script) ?? notUnderstood()).text;
  const parameters = rest.map((word, index) => [String(isInline ? index : index + 1), word] as const);
  const shell = new Shell(
    { dialect, variables: [...variables, ...parameters], exported: variables.keys(), options: [], input },
    around,
  );
  shell.set(
    options
      .filter((option) => !/^-[cl]+$/.test(option))
      .map((option) => (option.startsWith('-') ? option.replace(/[cl]/g, '') : option)),
  );
  // A login shell reads a profile, which may set another PATH.
  if (options.some((option) => /^-\w*l/.test(option))) shell.variables.set('PATH', UNKNOWN);
  around.spend(text.length);
  return shell.follow(parseScript(text, dialect));
}

/** Shells differ in backslashes, and in all options but one `-n`. */
function echo({ args }: Call): Ended {
  const text = args[0] === '-n' ? args.slice(1).join(' ') : `${args.join(' ')}\n`;
  return ended(true, /^-[neE-]|\\/.test(text) ? UNKNOWN : text);
}

function printf({ args: [format = '', ...values] }: Call): Ended {
  const [, text = '', newline] = /^(%s|\w[\w :]*)(\\n)?$/.exec(format) ?? notUnderstood();
  if (values.length !== (text === '%s' ? 1 : 0)) notUnderstood();
  return ended(true, (values[0] ?? text) + (newline ? '\n' : ''));
}

function hostname({ args }: Call, { system: { hostname: name = OWN_HOST } }: Surroundings): Ended {
  const option = args.join(' ');
  if (option === '') return ended(true, `${name}\n`);
  if (option === '-s') return ended(true, `${name.replace(/\..*/, '')}\n`);
  return /^(-f|--fqdn|-i)$/.test(option) ? ended(true, `${OWN_HOST}\n`) : notUnderstood();
}
