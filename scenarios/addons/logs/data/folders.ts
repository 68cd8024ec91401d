/** Finds which `version-2` folders belong to which server, and reads their files. */
import { partition } from 'es-toolkit/array';
import type { Sid } from '../../../../protocol/ids.ts';
import { WireError } from '../../../../protocol/wire/wire-error.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import { reasonOf } from '../../../io/files.ts';
import type { Replica } from './histories.ts';
import { summaryOf, withoutSnappy } from './snapshot.ts';
import { type LoggedTxn, txnsIn } from './txn-log.ts';
import type { ReadSnapshot } from './workload.ts';

export interface Folder {
  readonly path: string;
  readonly names: readonly string[];
  /** The id from the file `myid` in or beside the folder. */
  readonly sid: Sid | undefined;
  readonly currentEpoch: number | undefined;
  readonly acceptedEpoch: number | undefined;
}

/** Both methods read a file in pieces. */
export interface Disk {
  read(path: string): Iterable<Uint8Array>;
  /** Also unpacks a file whose name ends in `.gz`. */
  stream(path: string): AsyncIterable<Uint8Array>;
}

interface DataFile {
  readonly path: string;
  readonly zxid: Zxid;
}

const LOG = /^log\.([0-9a-f]{1,14})$/;
const SNAPSHOT = /^snapshot\.([0-9a-f]{1,14})(\.gz|\.snappy)?$/;

const filesOf = (folders: readonly Folder[], pattern: RegExp): DataFile[] =>
  folders
    .flatMap(({ path, names }) =>
      names.map((name) => ({
        path: `${path}/${name}`,
        zxid: Number.parseInt(pattern.exec(name)?.[1] ?? '', 16) as Zxid,
      })),
    )
    .filter(({ zxid }) => !Number.isNaN(zxid))
    .toSorted((a, b) => a.zxid - b.zxid);

/**
 * Groups the folders by server. A dataLogDir has no `myid`, so it is paired with a dataDir without logs if their paths
 * are more like each other than like any other. A dataLogDir without such a partner counts as a server.
 */
export function serversIn(folders: readonly Folder[], disk: Disk): ServerData[] {
  const has = (folder: Folder, pattern: RegExp): boolean => folder.names.some((name) => pattern.test(name));
  const [logDirs, dataDirs] = partition(
    folders,
    (folder) =>
      !has(folder, SNAPSHOT) &&
      folder.currentEpoch === undefined &&
      (folder.sid === undefined || has(folder, LOG)),
  );
  const partnerOf = (logDir: Folder): Folder | undefined => {
    const [dataDir, ...others] = mostLike(logDir, dataDirs).filter((folder) => !has(folder, LOG));
    if (dataDir === undefined || others.length > 0) return undefined;
    return mostLike(dataDir, logDirs).every((folder) => folder === logDir) ? dataDir : undefined;
  };
  const logDirsOf = (main: Folder | undefined): Folder[] => logDirs.filter((one) => partnerOf(one) === main);
  return [...dataDirs, ...logDirsOf(undefined)]
    .toSorted((a, b) => (a.sid ?? Number.MAX_VALUE) - (b.sid ?? Number.MAX_VALUE))
    .map((main) => new ServerData(main, logDirsOf(main), disk));
}

/** Returns the other folders whose paths share the most words and numbers with the path of `folder`. */
function mostLike(folder: Folder, others: readonly Folder[]): Folder[] {
  const likeness = (other: Folder): number => {
    const left = wordsOf(other);
    return wordsOf(folder).filter((word) => left.includes(word) && left.splice(left.indexOf(word), 1)).length;
  };
  const most = Math.max(...others.map(likeness));
  return others.filter((other) => likeness(other) === most);
}

const wordsOf = ({ path }: Folder): string[] => path.match(/\p{L}+|\d+/gu) ?? [];

/** The files of one server, and what was wrong with those that have been read. */
export class ServerData implements Replica {
  readonly main: Folder;
  readonly paths: readonly string[];
  readonly damagedAfter = new Set<number>();
  /** The problem of each file, by its path. */
  readonly problems = new Map<string, string>();
  readonly #logs: readonly DataFile[];
  readonly #read = new Map<number, ReadSnapshot>();
  readonly #disk: Disk;
  snapshots: readonly (DataFile & { lastChange?: number })[];

  constructor(main: Folder, logDirs: readonly Folder[], disk: Disk) {
    this.main = main;
    this.paths = [main, ...logDirs].map(({ path }) => path);
    this.#logs = filesOf([main, ...logDirs], LOG);
    this.snapshots = filesOf([main], SNAPSHOT);
    this.#disk = disk;
  }

  *txns(): Generator<LoggedTxn, void> {
    let last = 0;
    for (const { path } of this.#logs) {
      try {
        for (const txn of txnsIn(this.#disk.read(path))) {
          last = Math.max(last, txn.zxid);
          yield txn;
        }
      } catch (error) {
        this.#note(path, error);
        this.damagedAfter.add(last);
      }
    }
  }

  /** Reads the newest undamaged snapshot whose zxid is at most `most`. FileSnap.deserialize skips damaged ones too. */
  async snapshotUpTo(most: number): Promise<ReadSnapshot | undefined> {
    for (const file of this.snapshots.filter(({ zxid }) => zxid <= most).toReversed()) {
      const { path, zxid } = file;
      if (this.#read.has(zxid)) return this.#read.get(zxid);
      try {
        const pieces = this.#disk.stream(path);
        const snapshot = {
          zxid,
          ...(await summaryOf(path.endsWith('.snappy') ? withoutSnappy(pieces) : pieces)),
        };
        this.#read.set(zxid, snapshot);
        file.lastChange = snapshot.lastChange;
        return snapshot;
      } catch (error) {
        this.#note(path, error);
        this.snapshots = this.snapshots.filter((other) => other !== file);
      }
    }
    return undefined;
  }

  /**
   * Notes a damaged or unreadable file. Errors of the file system and of zlib have a code; any other error is our bug.
   */
  #note(path: string, error: unknown): void {
    const code = error instanceof Error && 'code' in error ? String(error.code) : undefined;
    if (error instanceof WireError || (error instanceof Error && code?.startsWith('Z_')))
      this.problems.set(path, `is damaged: ${error.message}`);
    else if (code !== undefined) this.problems.set(path, `cannot be read: ${reasonOf(error)}`);
    else throw error;
  }
}
