/** Finds the files that `zabsim logs` is given, and reads the logs among them. */
import { readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { orElse } from '../../../../sim/kernel/errors.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';
import { reading } from '../../../io/node-files.ts';
import type { Logs } from '../facts.ts';
import { LogsReader } from '../read/logs.ts';
import { UsageError } from '../../../io/errors.ts';
import { STANDARD_INPUT, joinPath, beginningOf, statOf } from '../../../io/files.ts';
import { isFile, readText } from './file-text.ts';

export interface Sources {
  /** `-` is standard input. */
  readonly logs: readonly string[];
  /** The zoo.cfg files that were given, or else those beside the logs. */
  readonly configs: readonly string[];
  /** Folders with transaction logs, snapshots or epochs, which ZooKeeper names `version-2`. */
  readonly dataFolders: readonly string[];
}

const CONFIG = /\.cfg$|^zookeeper\.properties$/;
const DATA = /^(?:(?:log|snapshot)\.[\da-f]+(?:\.gz|\.snappy)?|(?:current|accepted)Epoch)$/;
/** A name such as `log.1` is taken for a rotated text log, unless the file is in a folder `version-2`. */
const ROTATED = /^log\.\d{1,8}(?:\.gz)?$/;
/** Files with these names are skipped when a folder is searched. The caller can still name them. */
const NO_LOG =
  /^\.|^(?:myid|node_modules|zoo_sample\.cfg)$|\.cfg\.|\.(?:md|ya?ml|xml|xsl|html|properties|conf|jar|class|pid|sh|cmd|py|png|jpg|pdf|jks|pem)$/;
/** A `.json` file is read only if its name or its beginning suggests a log, because most such files are no logs. */
const OTHER_JSON = /^(?!.*(?:log|zk|zoo|server|node|host|journal|\d)).*\.json$/i;
const OF_LOG = /\b(?:INFO|WARN|ERROR)\b|"@?(?:message|textPayload|log|line)": *"/;
/** The search ends here, because so many files suggest that a wrong folder was given, such as `/`. */
const MAX_FILES = 10_000;

const mayBeLog = (path: string): boolean =>
  !NO_LOG.test(basename(path)) &&
  (!OTHER_JSON.test(basename(path)) || OF_LOG.test(orElse('', () => beginningOf(path))));

/** Returns undefined if the folder cannot be read. */
const pathsIn = (folder: string): string[] | undefined =>
  orElse(undefined, () => readdirSync(folder).sort())
    ?.map((name) => joinPath(folder, name))
    .filter(mayBeLog);

const isConfig = (path: string): boolean => CONFIG.test(basename(path));
const isData = (path: string): boolean =>
  basename(dirname(path)) === 'version-2' || (DATA.test(basename(path)) && !ROTATED.test(basename(path)));

/** Folders are searched at any depth. Throws UsageError if a path does not exist. */
export function findSources(paths: readonly string[]): Sources {
  const files: string[] = [];
  const seen = new Set<string>();
  const visit = (path: string, stats: Stats | undefined): void => {
    const real = stats?.isFile() || stats?.isDirectory() ? realpathSync(path) : path;
    if (seen.has(real)) return;
    if (seen.add(real).size > MAX_FILES)
      throw new UsageError(
        `there are more than ${MAX_FILES} files and folders; name the logs, or the folders that hold them`,
      );
    const children = stats?.isDirectory() ? pathsIn(path) : undefined;
    if (children === undefined) files.push(path);
    for (const child of children ?? []) {
      const found = statOf(child);
      // Pipes in a folder are skipped, because reading one that nobody writes to would never end.
      if (found === undefined || found.isFile() || found.isDirectory()) visit(child, found);
    }
  };
  for (const path of paths)
    visit(path, path === STANDARD_INPUT ? undefined : reading(path, () => statSync(path)));
  const logs = files.filter((path) => !isConfig(path) && !isData(path));
  const foldersOf = (some: string[]): string[] => [...new Set(some.map((path) => dirname(path)))];
  const beside = (): string[] =>
    foldersOf(logs.filter(isFile))
      .flatMap((folder) => pathsIn(folder) ?? [])
      .filter((path) => /^(?:zoo|zk)/.test(basename(path)));
  return {
    logs,
    configs: (files.some(isConfig) ? files : beside()).filter(isConfig),
    dataFolders: foldersOf(files.filter(isData)),
  };
}

export const totalSize = (paths: readonly string[]): number => sum(paths, (path) => statOf(path)?.size ?? 0);

export const modifiedAt = (path: string): number => statOf(path)?.mtimeMs ?? Date.now();

export const nameOfSource = (path: string): string => (path === STANDARD_INPUT ? 'standard input' : path);

export interface ReadingControl {
  readonly signal?: AbortSignal;
  /** Gets the bytes that are read so far, and the bytes of all files. The total is undefined if there is a pipe. */
  readonly onProgress?: (bytes: number, total: number | undefined) => void;
}

/** Rejects with the signal's reason if the signal aborts. */
export async function readLogs(
  { logs }: Sources,
  { signal, onProgress }: ReadingControl = {},
): Promise<Logs> {
  const total = logs.every(isFile) ? totalSize(logs) : undefined;
  const reader = new LogsReader();
  let bytes = 0;
  for (const path of logs) {
    const file = reader.open(nameOfSource(path), modifiedAt(path));
    file.end(
      await readText(
        path,
        (count) => onProgress?.((bytes += count), total),
        (text) => signal?.aborted !== true && file.write(text),
      ),
    );
    signal?.throwIfAborted();
  }
  return reader.finish();
}
