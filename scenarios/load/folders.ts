/** Finds the scenarios in the folders that `run` and `check` are given. */
import { readdirSync } from 'node:fs';
import leven from 'leven';
import { orElse } from '../../sim/kernel/errors.ts';
import { readDocument, type ScenarioDocument } from '../format/bases.ts';
import { namedPath } from '../format/library.ts';
import { PROFILES } from '../fuzz/generator/profiles.ts';
import { UsageError } from '../io/errors.ts';
import { DISK, displayPath, joinPath, statOf } from '../io/files.ts';
import { reading } from '../io/node-files.ts';

interface NamedScenarios {
  readonly scenarios: readonly string[];
  /** The other YAML files in the folders, such as profiles and workflows. */
  readonly skipped: readonly string[];
  /** The files that only serve as bases of other scenarios. */
  readonly bases: readonly string[];
}

/** Which files of a folder count although they don't look like scenarios. */
export interface FolderOptions {
  /** Accepts files in a folder that has no scenarios. */
  readonly countsToo?: (file: string) => boolean;
  /** The files that were scenarios before an edit. Skipping one would turn its failure into a pass. */
  readonly known?: ReadonlySet<string>;
}

/** Replaces each folder by the scenarios in it and below it. Throws UsageError if a folder has no file that counts. */
export function withFoldersOpened(
  names: readonly string[],
  { countsToo = () => false, known }: FolderOptions = {},
): NamedScenarios {
  const isScenario = (file: string): boolean => known?.has(file) === true || !isOtherYaml(file);
  const skipped: string[] = [];
  const all = names.flatMap((name) => {
    if (!isFolder(name)) return name;
    const found: string[] = [];
    const files = yamlFilesIn(name);
    const counts = files.some(isScenario) ? isScenario : countsToo;
    for (const file of files) (counts(file) ? found : skipped).push(file);
    if (found.length === 0)
      throw new UsageError(`the folder ${name} has no scenario (.yaml or .yml); name other files one by one`);
    return found;
  });
  const bases = mereBasesAmong(all, names);
  return { scenarios: all.filter((file) => !bases.includes(file)), skipped, bases };
}

/** The files from which `withFoldersOpened` chooses. It reads none of them. */
export const filesAmong = (names: readonly string[]): readonly string[] =>
  names.flatMap((name) => (isFolder(name) ? yamlFilesIn(name) : name));

/** Whether the argument names a folder. A library scenario with the same name takes precedence. */
const isFolder = (name: string): boolean =>
  statOf(name)?.isDirectory() === true && namedPath(name) === undefined;

/**
 * The files that another one extends, and that aren't scenarios themselves. One without faults counts as one only if
 * the user `named` it. One that can't run is skipped even then, because a shell expands `*.yaml` to the bases too.
 */
function mereBasesAmong(files: readonly string[], named: readonly string[]): readonly string[] {
  const extended = new Set(files.filter(mayExtend).flatMap((file) => documentOf(file)?.bases ?? []));
  return files.filter((file) => {
    const source = extended.has(displayPath(file)) ? documentOf(file)?.source : undefined;
    const needed = ['ensemble', 'duration', ...(named.includes(file) ? [] : ['timeline'])];
    return source !== undefined && needed.some((key) => source.at([key]) === undefined);
  });
}

function textOf(path: string): string {
  const file = DISK.read(path);
  return file.ok ? file.text : '';
}

/** Spares a large suite the parsing of files that have no base. A pipe is left to the loader, which may read more. */
const mayExtend = (path: string): boolean =>
  statOf(path)?.isFile() === true && textOf(path).includes('extends');

/** Undefined for a file with a mistake, which the loader then reports. */
const documentOf = (path: string): ScenarioDocument | undefined =>
  orElse(undefined, () => readDocument(path, textOf(path), DISK));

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
  const text = textOf(path);
  // A fuzzing profile has `extends` too, but only with the name of a profile.
  const base = /^extends:[ \t]*['"]?([^\s'"]*)/m.exec(text)?.[1];
  if (base !== undefined && !PROFILES.some((profile) => profile === base)) return false;
  const keys = text.match(/^(?!name:|description:)[\w-]+(?=:)/gm) ?? [];
  if (keys.some(isMisspelled)) return false;
  return keys.length > 0 && !keys.some((key) => /^(?:ensemble|servers|timeline|expect|duration)$/.test(key));
}

const TELLING_KEYS = ['extends', 'ensemble', 'timeline', 'duration'];

const lettersOf = (word: string): string => word.split('').sort().join('');

/**
 * Whether the key is a scenario's key with one wrong letter or with swapped letters, such as `extend` or `ensembel`.
 * `nearestWord` is too lenient here: it would take another tool's `pipeline` for `timeline`.
 */
function isMisspelled(key: string): boolean {
  const lower = key.toLowerCase();
  const resembles = (right: string): boolean =>
    leven(lower, right) <= 1 || lettersOf(lower) === lettersOf(right);
  return !TELLING_KEYS.includes(key) && TELLING_KEYS.some(resembles);
}
