import { existsSync } from 'node:fs';
import { Command, type Option } from 'commander';
import * as prettier from 'prettier';
import { expect, it } from 'vitest';
import type { CommandDefinition } from '../../../reports/cli/addon.ts';
import { COMMAND_GROUPS } from '../../../reports/cli/commands.ts';
import { EXIT_STATUS_MEANINGS } from '../../../reports/cli/exit-status.ts';
import { realCommandLine } from '../../support/reports/real-command-line.ts';

const PAGE = 'reports/manual/commands.md';
const COMMANDS = COMMAND_GROUPS.flatMap(({ commands }) => commands);

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

const code = (text: string): string => `\`${text}\``;

const linkTo = (command: string): string => `[${code(command)}](#zabsim-${command})`;

/** Sets flags, variables and URLs as code, unless they are in code already. */
const withCode = (help: string): string =>
  help.replace(/`[^`]*`|--[a-z-]+|ZABSIM_[A-Z]+|\w+:\/\/…/g, (found) =>
    found.startsWith('`') ? found : code(found),
  );

function optionHelp({ description, defaultValue, defaultValueDescription, presetArg }: Option): string {
  const byDefault = defaultValueDescription ?? (defaultValue as string | number | undefined);
  return [
    withCode(description),
    ...(byDefault === undefined ? [] : [`by default ${code(String(byDefault))}`]),
    ...(presetArg === undefined ? [] : [`without a value ${code(presetArg as string)}`]),
  ].join('; ');
}

const rowOf = (option: Option): readonly string[] => [code(option.flags), optionHelp(option)];

const OPTIONS = COMMANDS.flatMap(({ name, addOptions }) =>
  addOptions(new Command()).options.map((option) => ({ name, row: rowOf(option).join() })),
);

const firstCommandWith = (option: Option): string | undefined =>
  OPTIONS.find(({ row }) => row === rowOf(option).join())?.name;

/** For each earlier command, the options that it has explained already. */
function referenceRows(command: Command): readonly (readonly string[])[] {
  return COMMANDS.filter(({ name }) => name !== command.name()).flatMap(({ name }) => {
    const shared = command.options.filter((option) => firstCommandWith(option) === name);
    const flags = shared.map(({ long = '' }) => code(long)).join(', ');
    return shared.length === 0 ? [] : [[`as for ${linkTo(name)}`, flags]];
  });
}

/**
 * One table for each group of options, below the heading that the group has in the help. Only the first command with an
 * option explains it, so that the tables show what is special about a command. A last table names the other options.
 */
function optionTables(command: Command): readonly string[] {
  const own = command.options.filter((option) => firstCommandWith(option) === command.name());
  const groups = [...Map.groupBy(own, ({ helpGroupHeading }) => helpGroupHeading)];
  const references = referenceRows(command);
  const tableOf = (rows: readonly (readonly string[])[]): string => table(['option', 'meaning'], rows);
  if (groups.every(([heading]) => heading === undefined))
    return command.options.length === 0 ? [] : [tableOf([...own.map(rowOf), ...references])];
  return [
    ...groups.flatMap(([heading, options]) => [`**${heading}**`, tableOf(options.map(rowOf))]),
    ...(references.length === 0 ? [] : ['**Further options:**', tableOf(references)]),
  ];
}

const ARGUMENTS = COMMANDS.flatMap(({ name, addOptions }) =>
  addOptions(new Command()).registeredArguments.map(({ description }) => ({ name, description })),
);

/** Only the first command with an argument explains it. */
function argumentHelp(command: string, description: string): string {
  const first = ARGUMENTS.find((one) => one.description === description)?.name ?? command;
  return first === command ? withCode(description) : `as for ${linkTo(first)}`;
}

function commandSection(definition: CommandDefinition): readonly string[] {
  const { name, description, page, addOptions } = definition;
  const command = addOptions(new Command(name).helpOption(false));
  return [
    `### ${code(`zabsim ${name}`)}`,
    `${description} See [${page}](${page}).`,
    `Usage: ${code(`zabsim ${name} ${command.usage()}`.trim())}`,
    ...command.registeredArguments.map(
      (one) => `${code(one.name())}: ${argumentHelp(name, one.description)}.`,
    ),
    ...optionTables(command),
  ];
}

const ENVIRONMENT = [
  [
    '`ZABSIM_SEED`',
    'the seed, if neither an option nor a failure file gives one; an empty value counts as none',
  ],
  ['`ZABSIM_QUEUE`', 'the URL for `--queue`'],
  [
    '`ZABSIM_CONTROL`',
    'the address for `zabsim control`, such as `http://127.0.0.1:2180`; `zabsim hunt` sets it',
  ],
  ['`ZABSIM_CONTROL_TOKEN`', 'the token for `zabsim control`, if `zabsim serve` has printed one'],
  ['`ZABSIM_CONNECT`', 'the connect string, which `zabsim hunt` sets for its program'],
  ['`ZABSIM_JOB`', 'the number of the job, from 1 to `--jobs`, which `zabsim hunt` sets for its program'],
  ['`NO_COLOR`, `FORCE_COLOR`', 'switch colours off or on; by default only a terminal gets them'],
  ['`ZABSIM_PROGRESS`', '`0` switches off the progress that long work shows on standard error'],
  [
    '`CI`',
    'if this variable is not empty, Zabsim prints progress as new lines, instead of updating one line',
  ],
  ['`GITHUB_ACTIONS`, `GITHUB_STEP_SUMMARY`', 'failures also become annotations, and the job gets a summary'],
  ['`GITHUB_WORKSPACE`', 'the paths in annotations start at the checkout in this folder'],
];

const pageText = (): string =>
  [
    '# Commands',
    '<!-- Generated from reports/cli/commands.ts: npx vitest run test/reports/cli/commands-page.test.ts -u -->',
    '`zabsim COMMAND --help` prints the help of this page, with examples for `run` and `fuzz`. `zabsim --version` prints the version as its first word, and then the [build](concepts.md#builds). A time is a number with one of the units `us`, `ms`, `s`, `m` and `h`, such as `90s` or `1.5h`. The [glossary](concepts.md#glossary) defines the words.',
    table(
      ['job', 'commands'],
      COMMAND_GROUPS.map(({ job, commands }) => [job, commands.map(({ name }) => linkTo(name)).join(', ')]),
    ),
    ...COMMAND_GROUPS.flatMap(({ job, commands }) => [`## ${job}`, ...commands.flatMap(commandSection)]),
    '## Exit status',
    table(['exit status', 'meaning'], Object.entries(EXIT_STATUS_MEANINGS)),
    'Status 1 is for a result that is [not green](output-formats.md#results), and for a statement that `notes` could not show. Some commands have rules of their own:',
    [
      '- [`zabsim fuzz`](fuzzing-reference.md#exit-status) and [`zabsim hunt`](other-languages.md#exit-status-and-json) make many runs. Their pages say which status applies if the runs have different results.',
      '- `zabsim why` exits with 0 if it has explained a failure, and with 1 if the run breaks no promise.',
      '- `zabsim history ISSUE` exits with 0 if the run with the defect breaks the expected promise, and the run without the defect breaks none.',
      '- `zabsim serve` exits with 0 after an interrupt, and `zabsim worker` after SIGTERM, because that is the normal way to stop them.',
    ].join('\n'),
    'After Ctrl-C, `SIGTERM` or `SIGHUP`, a command writes its reports for the runs that have finished, and then exits. It exits at once if no run has begun, or if `zabsim logs` is still reading its files. A closed pipe, as in `zabsim run first | head -1`, stops a command in the same way, but without a message.',
    'If a JVM is running when you interrupt a command, Zabsim gives the JVM three seconds and then stops it, so that the command exits within five seconds. Unfinished work is missing from the reports. For example, a failure that was still being shrunk has no failure file yet; `fuzz --resume` writes that file.',
    '## Environment variables',
    table(['variable', 'meaning'], ENVIRONMENT),
  ].join('\n\n');

it("keeps the manual's page of commands up to date", async () => {
  const text = await prettier.format(pageText(), { filepath: PAGE, proseWrap: 'always', printWidth: 120 });
  await expect(text).toMatchFileSnapshot(`../../../${PAGE}`);
});

it.each([[], ...COMMANDS.map(({ name }) => [name])].map((words) => ['zabsim', ...words, '--help'].join(' ')))(
  '%s names a page of the manual that exists',
  async (line) => {
    const { status, stdout } = await realCommandLine(line.split(' ').slice(1));
    expect([status, existsSync(/^Manual: (.+)$/m.exec(stdout)?.[1] ?? '')]).toEqual([0, true]);
  },
);
