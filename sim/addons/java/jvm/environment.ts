/** Reads the variables that say where tools are, by the rules of each system. */
import { delimiter } from 'node:path';

export type Environment = Readonly<Record<string, string | undefined>>;

export const IS_WINDOWS = process.platform === 'win32';

/** An empty value counts as none. Windows ignores the case of a name, but a copy of `process.env` does not. */
export function variable(env: Environment, name: string): string | undefined {
  const key = IS_WINDOWS
    ? Object.keys(env).findLast((one) => one.toUpperCase() === name.toUpperCase())
    : name;
  const value = env[key ?? name];
  return value === '' ? undefined : value;
}

/** On Windows, an entry may stand in quotes. */
export const pathFolders = (env: Environment): readonly string[] =>
  (variable(env, 'PATH') ?? '')
    .split(delimiter)
    .map((folder) => (IS_WINDOWS ? folder.replaceAll('"', '') : folder))
    .filter((folder) => folder !== '');
