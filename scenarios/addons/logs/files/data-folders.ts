/** Reads the data folders that `zabsim logs` is given. Files are opened only for reading. */
import { createReadStream, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { createGunzip } from 'node:zlib';
import { sid as toSid } from '../../../../protocol/ids.ts';
import { orElse } from '../../../../sim/kernel/errors.ts';
import { beginningOf, piecesOf } from '../../../io/files.ts';
import { reading } from '../../../io/node-files.ts';
import { type DataReport, reportOf } from '../data/data-report.ts';
import { examine, type Known } from '../data/examine.ts';
import { type Disk, type Folder, serversIn } from '../data/folders.ts';

const PIECE_BYTES = 2 ** 20;

/** Unwinds the examination when the signal aborts. */
class Aborted extends Error {}

interface DataFolderControl {
  readonly signal: AbortSignal;
  /** Gets the bytes that are read so far. Transaction logs are read twice. */
  readonly onProgress?: (bytes: number) => void;
}

/** Returns undefined if the signal aborts. The report is also the workload for `repeatIncident`. */
export async function readDataFolders(
  paths: readonly string[],
  known: Known,
  { signal, onProgress }: DataFolderControl,
): Promise<DataReport | undefined> {
  let bytes = 0;
  const yieldToEventLoop = async (): Promise<void> => {
    onProgress?.(bytes);
    await setImmediate();
    if (signal.aborted) throw new Aborted();
  };
  const disk: Disk = {
    *read(path) {
      for (const piece of piecesOf(path)) {
        bytes += piece.length;
        yield piece;
      }
    },
    async *stream(path) {
      for await (const piece of streamOf(path)) {
        bytes += piece.length;
        await yieldToEventLoop();
        yield piece;
      }
    },
  };
  try {
    return reportOf(await examine(serversIn(paths.map(folderAt), disk), known, yieldToEventLoop));
  } catch (error) {
    if (error instanceof Aborted) return undefined;
    throw error;
  }
}

/** Only regular files are listed, because reading a pipe may never end. */
function folderAt(path: string): Folder {
  const myid = numberIn(join(path, 'myid')) ?? numberIn(join(path, '..', 'myid'));
  return {
    path,
    names: reading(path, () => readdirSync(path).filter((name) => isFile(join(path, name)))),
    sid: myid === undefined ? undefined : toSid(myid),
    currentEpoch: numberIn(join(path, 'currentEpoch')),
    acceptedEpoch: numberIn(join(path, 'acceptedEpoch')),
  };
}

/** Throws if the folder may not be entered, so that its files do not seem to be missing. */
const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/** Returns the number in a file such as `myid`, or undefined if there is no such file or it has other text. */
function numberIn(path: string): number | undefined {
  const text = orElse('', () => beginningOf(path)).trim();
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

function streamOf(path: string): AsyncIterable<Uint8Array> {
  const file = createReadStream(path, { highWaterMark: PIECE_BYTES });
  // The callback ignores errors, because the pipeline passes those of both streams to the reader of the last one.
  return path.endsWith('.gz')
    ? pipeline(file, createGunzip({ chunkSize: PIECE_BYTES }), () => undefined)
    : file;
}
