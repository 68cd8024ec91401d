import { Command, CommanderError } from 'commander';
import { BUILD_ID } from '../../scenarios/io/build-id.ts';
import { BadInput, UsageError } from '../../scenarios/io/errors.ts';
import { manualPath } from '../../scenarios/io/files.ts';
import { RunCrashed } from '../../scenarios/io/run-to-end.ts';
import { CannotWrite } from '../../scenarios/io/whole-file.ts';
import { VERSION } from '../../sim/run/version.ts';
import { printable, printableLines } from '../text/layout/display-width.ts';
import { internalErrorText } from '../text/run/internal-error-text.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import { typedWords } from '../text/layout/shell-words.ts';
import type { Addon, CommandCode, CommandDefinition, Invocation } from './addon.ts';
import { ADDONS } from './addons.ts';
import { COMMAND_GROUPS } from './commands.ts';
import type { CommandLineDeps, ProcessDeps } from './deps.ts';
import { EXIT_STATUS_MEANINGS, ExitStatus } from './exit-status.ts';
import { argumentsOf, optionsOf } from './given-paths.ts';
import { refuseCancelledOptions } from './repeated-options.ts';
import { HELP } from './shared-options.ts';
import { shortHelp } from './short-help.ts';
import { withSourceNames } from './start/stack-places.ts';
import { commandLineDeps } from './input-files.ts';

export const PROGRAM = `zabsim ${VERSION}, build ${BUILD_ID}, node ${process.version}`;

/** Runs the command that `words` ask for, and returns the exit status. */
export async function runCommandLine(deps: ProcessDeps, words: readonly string[]): Promise<ExitStatus> {
  let status: ExitStatus = ExitStatus.PASSED;
  const program = createProgram(deps);
  for (const { job, commands } of COMMAND_GROUPS)
    for (const { name, summary, description, examples = [], page, addOptions, ...code } of commands)
      refuseCancelledOptions(addOptions(program.command(name)))
        .helpGroup(`${job}:`)
        .summary(summary)
        .description(description)
        .configureHelp({ commandDescription: () => withExamples(description, examples) })
        .addHelpText('after', () => `\nManual: ${manualPath(page)}`)
        // Commander passes the arguments, the options, and the command itself.
        .action(async (...given: unknown[]) => {
          const command = given.at(-1) as Command;
          status = await runCommand(commandLineDeps(deps), code, command);
        });
  try {
    const help = shortHelp(program, words);
    if (help !== undefined) deps.stdout.write(help);
    else await program.parseAsync(typedWords(words), { from: 'user' });
    return status;
  } catch (error) {
    return reportError(error, deps.stderr);
  }
}

/** The examples follow the description, so that they are on the first screen of the help. */
const withExamples = (description: string, examples: readonly string[]): string =>
  examples.length === 0
    ? description
    : [description, '', 'Examples:', ...examples.map((words) => `  zabsim ${words}`)].join('\n');

async function runCommand(
  deps: CommandLineDeps,
  { load, loadWatch }: Pick<CommandDefinition, 'load' | 'loadWatch'>,
  command: Command,
): Promise<ExitStatus> {
  const invocation = { name: command.name(), words: argumentsOf(command), options: optionsOf(command) };
  const { words, options } = invocation;
  const code = await (codeOfAddon(invocation) ?? load());
  if (loadWatch === undefined || !('watch' in options))
    return inAddons(deps, invocation, async (all) => code(deps, ...([...words, all] as never[]))).catch(
      async (error: unknown) =>
        (await import('./unknown-release.ts')).reportUnknownRelease(deps, options, error),
    );
  return (await loadWatch())(deps, {
    patterns: command.processedArgs.flat() as string[],
    options,
    inputs: await Promise.all(ADDONS.flatMap((addon) => addon.optionInput?.(options) ?? [])),
    // The add-ons get no scenarios to check early, because a mistake in one must not stop the others.
    inAddons: (own, round) => inAddons(own, { ...invocation, words: [] }, round),
    reportError,
  });
}

/** Each add-on calls the next one, and the last one calls the command. */
function inAddons(
  deps: CommandLineDeps,
  invocation: Invocation,
  command: (options: object) => Promise<ExitStatus>,
): Promise<ExitStatus> {
  const runInside = async ([addon, ...inner]: readonly Addon[], options: object): Promise<ExitStatus> => {
    if (addon === undefined) return command(options);
    const next = (all: object): Promise<ExitStatus> => runInside(inner, all);
    return addon.around?.(deps, { ...invocation, options }, next) ?? next(options);
  };
  return runInside(ADDONS, invocation.options);
}

function codeOfAddon(invocation: Invocation): Promise<CommandCode> | undefined {
  for (const addon of ADDONS) {
    const code = addon.codeFor?.(invocation);
    if (code !== undefined) return code;
  }
  return undefined;
}

const createProgram = ({ stdout, stderr }: ProcessDeps): Command =>
  new Command('zabsim')
    .description(
      'A deterministic simulator of an Apache ZooKeeper ensemble. It injects faults, and checks the promises (guarantees) of ZooKeeper. A first command to try is `zabsim run first`.',
    )
    .version(`${VERSION} (build ${BUILD_ID})`, '--version', 'print the version and the build')
    .helpOption(...HELP)
    .helpCommand(false)
    .addHelpText('after', helpFooter)
    // Commander throws instead of ending the process.
    .exitOverride()
    .configureOutput({
      writeOut: (text) => stdout.write(text),
      writeErr: (text) => stderr.write(printableLines(withoutPasswords(text))),
    });

const helpFooter = (): string =>
  [
    '',
    'Exit status:',
    ...Object.entries(EXIT_STATUS_MEANINGS).map(([status, meaning]) => `  ${status.padEnd(3)}  ${meaning}`),
    '',
    '`zabsim COMMAND --help` lists the options of a command.',
    `Manual: ${manualPath('README.md')}`,
  ].join('\n');

/** Hides passwords in URLs, because commander prints an unknown option such as `--queu=redis://:PASSWORD@HOST`. */
const withoutPasswords = (text: string): string =>
  text.replace(/:\/\/.*@/g, '://***@').replace(/([?&]password=)[^&'\n]*/g, '$1***');

function reportError(error: unknown, stderr: ProcessDeps['stderr']): ExitStatus {
  // Commander has already written its message. Its status is 0 after --help and --version.
  if (error instanceof CommanderError) return error.exitCode === 0 ? ExitStatus.PASSED : ExitStatus.USAGE;
  if (error instanceof UsageError) {
    stderr.write(`error: ${printableLines(error.message)}\n`);
    return ExitStatus.USAGE;
  }
  if (error instanceof CannotWrite) {
    stderr.write(`error: ${printable(error.message)}\n`);
    return ExitStatus.USAGE;
  }
  if (error instanceof BadInput) {
    stderr.write(problemsText(error.problems) + problemsText(error.warnings, 'warning'));
    return ExitStatus.USAGE;
  }
  const [cause, run] = error instanceof RunCrashed ? [error.cause, error.run] : [error, undefined];
  stderr.write(withSourceNames(internalErrorText(cause, PROGRAM, run)));
  return ExitStatus.INTERNAL_ERROR;
}
