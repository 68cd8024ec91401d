/** Finds the scenarios in the folders that `run` and `check` are given. */
import { readdirSync } from 'node:fs';
import { namedPath } from '../format/library.ts';
import { UsageError } from '../io/errors.ts';
import { DISK, joinPath, statOf } from '../io/files.ts';
import { reading } from '../io/node-files.ts';

interface NamedScenarios {
  readonly scenarios: readonly string[];
  /** The other YAML files in the folders, such as profiles and workflows. */
  readonly skipped: readonly string[];
}

/**
 * Replaces each folder by the scenarios in it and below it, or else by the files that `countsToo` accepts. Throws
 * UsageError if a folder has neither.
 */
export function withFoldersOpened(
  names: readonly string[],
  countsToo: (file: string) => boolean = () => false,
): NamedScenarios {
  const skipped: string[] = [];
  const scenarios = names.flatMap((name) => {
    if (namedPath(name) !== undefined || statOf(name)?.isDirectory() !== true) return name;
    const found: string[] = [];
    const files = yamlFilesIn(name);
    const counts = files.every(isOtherYaml) ? countsToo : (file: string) => !isOtherYaml(file);
    for (const file of files) (counts(file) ? found : skipped).push(file);
    if (found.length === 0)
      throw new UsageError(`the folder ${name} has no scenario (.yaml or .yml); name other files one by one`);
    return found;
  });
  return { scenarios, skipped };
}

/**
 * Leaves out hidden names and node_modules. It follows no link to a folder, because links can form a circle. A search
 * by glob would skip a folder that cannot be read, and the job would pass without its scenarios.
 */
const yamlFilesIn = (folder: string): readonly string[] =>
  reading(folder, () => readdirSync(folder, { withFileTypes: true }))
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = joinPath(folder, entry.name);
      return entry.isDirectory() ? yamlFilesIn(path) : /\.ya?ml$/i.test(path) ? path : [];
    });

/** A file counts as a scenario unless its keys show otherwise, so that a mistake in it is reported and not skipped. */
function isOtherYaml(path: string): boolean {
  const file = DISK.read(path);
  const keys = (file.ok ? file.text : '').match(/^(?!name:|description:)[\w-]+(?=:)/gm) ?? [];
  return keys.length > 0 && !keys.some((key) => /^(?:ensemble|servers|timeline|expect|duration)$/.test(key));
}
