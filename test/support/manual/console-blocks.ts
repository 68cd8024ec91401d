import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { blocksOf, DOCUMENTS, exampleFolder } from './examples.ts';
import { updatedExcerpt } from './excerpt.ts';

const CONSOLE_BLOCK = /(?<=^```console\n)[^]*?(?=^```$)/gm;
/** A command, which may go on after a backslash, and the output up to the next command. */
const COMMAND_AND_OUTPUT = /^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)/gm;

/** `npx zabsim` runs the build of this repository. */
const NPX = `npx() { shift; "${process.execPath}" "${resolve('dist/bin/zabsim.cjs')}" "$@"; }`;

export const PAGES_WITH_OUTPUT: readonly string[] = DOCUMENTS.filter((document) =>
  blocksOf(document).some(({ language }) => language === 'console'),
);

/** Both output streams of a command, without the variables that change what Zabsim prints. */
export function outputOf(command: string, folder: string): string {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(ZABSIM|GITHUB_|FORCE_COLOR)/.test(name),
  );
  const env = { ...Object.fromEntries(inherited), HOME: folder, ZABSIM_PROGRESS: '0' };
  return spawnSync('sh', ['-c', `exec 2>&1\n${NPX}\n${command}`], { cwd: folder, env, encoding: 'utf8' })
    .stdout;
}

/** The text of a page with today's output in its `console` blocks. All commands run in one folder, in order. */
export function withTodaysOutput(page: string): string {
  const folder = exampleFolder();
  let log = '';
  return withOutput(page, (command) => {
    const output = outputOf(withWholeToken(command, log), folder);
    log += output;
    return output;
  });
}

/** A page shortens a token to `38/3:z…`. Its reader copies the whole one from the earlier output. */
export function withWholeToken(command: string, log: string): string {
  const words = log.split(/\s/);
  return command.replace(
    /(\S+:z)…/,
    (short, start: string) => words.find((word) => word.startsWith(start)) ?? short,
  );
}

/** The text of a page with this output of each command in its `console` blocks. */
export const withOutput = (page: string, printedBy: (command: string) => string): string =>
  readFileSync(page, 'utf8').replaceAll(CONSOLE_BLOCK, (block) =>
    block.replaceAll(
      COMMAND_AND_OUTPUT,
      (_, command: string, shown: string) => `$ ${command}\n${updatedExcerpt(shown, printedBy(command))}`,
    ),
  );
