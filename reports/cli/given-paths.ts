/** Makes the paths of a command mean the same in every shell. cmd.exe and PowerShell leave wildcards to the program. */
import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import type { Command } from 'commander';
import { escapePath, globSync } from 'tinyglobby';
import { UsageError } from '../../scenarios/io/errors.ts';
import { localPath } from '../../scenarios/io/files.ts';

/** The arguments and the options that name files to read. */
const ARGUMENTS = new Set(['scenario', 'file', 'zoo.cfg']);
const OPTIONS = ['config', 'to', 'repeat', 'profile'];

export const argumentsOf = ({ registeredArguments, processedArgs }: Command): readonly unknown[] =>
  registeredArguments.map((argument, index) => {
    const given = processedArgs[index] as string | readonly string[] | undefined;
    if (!ARGUMENTS.has(argument.name())) return given;
    return typeof given === 'string' ? onePath(given) : given?.flatMap(pathsOf);
  });

export function optionsOf(command: Command): object {
  const options = { ...command.opts<Record<string, unknown>>() };
  for (const name of OPTIONS) if (typeof options[name] === 'string') options[name] = onePath(options[name]);
  return options;
}

function onePath(word: string): string {
  const [first = word, ...others] = pathsOf(word);
  if (others.length > 0)
    throw new UsageError(`${word} matches ${others.length + 1} files; name one of them, such as ${first}`);
  return first;
}

const WILDCARD = /[*?]/;

/** Expands the wildcards in a word. As in sh, the matches are sorted, and a pattern without a match is kept. */
export function pathsOf(word: string): readonly string[] {
  const path = localPath(word);
  if (existsSync(path)) return [path];
  if (!WILDCARD.test(word)) return [word];
  // Only `*` and `?` are wildcards, as in cmd.exe.
  const pattern = word.replaceAll('\\', '/').replace(/[^*?]+/g, (plain) => escapePath(plain));
  const found = globSync(pattern, {
    absolute: isAbsolute(word),
    caseSensitiveMatch: process.platform !== 'win32',
    onlyFiles: false,
    expandDirectories: false,
  }).sort();
  return found.length > 0 ? found : [word];
}
