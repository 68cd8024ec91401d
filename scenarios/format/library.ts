import { parse } from 'yaml';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { DISK, displayPath, type FileReader, joinPath, libraryFolder } from '../io/files.ts';

/** A scenario that comes with Zabsim. Its name is that of its YAML file without the extension. */
export interface LibraryEntry {
  readonly name: string;
  /** The first sentence of its description. */
  readonly title: string;
  readonly description: string;
}

const EXTENSION = '.yaml';
/** The folder with a scenario for each known defect of older releases. */
const DEFECTS = 'history';

/** Names in alphabetical order. */
export const libraryNames = (files: FileReader = DISK): string[] => namesIn(libraryFolder(files), files);

/** The scenarios that only real servers can run, with their folder: `tls/on-at-once`. */
export const tlsNames = (files: FileReader = DISK): string[] =>
  namesIn(joinPath(libraryFolder(files), 'tls'), files).map((name) => `tls/${name}`);

/** The known defects, by their issues: `ZOOKEEPER-1419`. */
export const defectNames = (files: FileReader = DISK): string[] =>
  namesIn(joinPath(libraryFolder(files), DEFECTS), files);

/** The known defects whose scenarios fail only on real servers. */
export const realDefectNames = (): string[] =>
  namesIn(joinPath(libraryFolder(DISK), `${DEFECTS}/real`), DISK);

/** The folder with the scenarios of Curator's defects, and their programs. */
export const curatorFolder = (): string => displayPath(joinPath(libraryFolder(DISK), `${DEFECTS}/curator`));

function namesIn(folder: string, files: FileReader): string[] {
  return files
    .list(folder)
    .filter((file) => file.endsWith(EXTENSION))
    .map((file) => file.slice(0, -EXTENSION.length))
    .toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}

export const libraryPath = (name: string, files: FileReader = DISK): string =>
  displayPath(joinPath(libraryFolder(files), name + EXTENSION));

/** The path of a scenario of the library or of a known defect, whose folder may be left out. */
export function namedPath(name: string, files: FileReader = DISK): string | undefined {
  if (libraryNames(files).includes(name)) return libraryPath(name, files);
  if (name.startsWith('tls/') && tlsNames(files).includes(name)) return libraryPath(name, files);
  const bare = name.startsWith(`${DEFECTS}/`) ? name.slice(DEFECTS.length + 1) : name;
  const folders = /^(curator\/|CURATOR-)/.test(bare) ? [`${DEFECTS}/curator`] : [DEFECTS, `${DEFECTS}/real`];
  const file = bare.replace(/^curator\//, '');
  const found = folders.find((folder) =>
    namesIn(joinPath(libraryFolder(files), folder), files).includes(file),
  );
  return found && libraryPath(joinPath(found, file), files);
}

export function listLibrary(): LibraryEntry[] {
  return [...libraryNames(), ...tlsNames()].map((name) => {
    const { description = '' } = keyOfLibrary(name, 'description');
    const text = description.replace(/\s+/g, ' ').trim();
    return { name, title: /^.*?[.!?](?= |$)/.exec(text)?.[0] ?? text, description: text };
  });
}

/**
 * Reads one key of a scenario of the library: its line, and the indented lines below it. Loading each scenario whole
 * would take most of the time of a command that lists them. The tests of the library validate each file.
 */
export function keyOfLibrary<Key extends 'description' | 'history'>(
  name: string,
  key: Key,
): Partial<Pick<RunPlan, Key>> {
  const file = DISK.read(libraryPath(name));
  const lines = new RegExp(`^${key}:.*(?:[\\r\\n]+ .*)*`, 'm').exec(file.ok ? file.text : '');
  return parse(lines?.[0] ?? '{}') as Pick<RunPlan, Key>;
}
