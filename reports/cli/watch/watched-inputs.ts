/**
 * Notices when the inputs of `run --watch` or `view --watch` change. It polls, because file system events get lost when
 * an editor saves by renaming, and on the mounts of containers.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { InputFiles } from '../../../scenarios/format/ensemble-reader.ts';
import { displayPath, statOf } from '../../../scenarios/io/files.ts';

/** The shortest pause between polls. A warm rerun takes about a tenth of a second, so a longer one would show. */
const POLL_MS = 20;
/** The pause between polls is this many times as long as a poll, so that watching many files takes little CPU. */
const PAUSE_PER_POLL = 30;
const LONGEST_PAUSE_MS = 2000;
/** A change counts once the inputs have stayed the same this long. Many editors empty a file before they write it. */
const QUIET_MS = 10;

interface Input {
  /** Returns a text that changes whenever the input does. */
  readonly look: () => string;
  stamp: string;
}

export class WatchedInputs {
  readonly #inputs = new Map<string, Input>();

  /** Call this before you read the input, so that no change is missed. A second call with this name does nothing. */
  add(name: string, look: Input['look']): string {
    this.#inputs.getOrInsertComputed(name, () => ({ look, stamp: look() }));
    return name;
  }

  /** The file need not exist yet. Returns the name by which `nextChange` reports it. */
  addFile(path: string): string {
    return this.add(displayPath(path), () => stampOf(path));
  }

  /** Returns `files`, but watches each file that's read and each folder that's listed, and adds it to `names`. */
  following(files: InputFiles, names?: Set<string>): InputFiles {
    return {
      ...files,
      read: (path, mayBeLarge) => {
        const name = this.addFile(path);
        names?.add(name);
        return files.read(path, mayBeLarge);
      },
      list: (folder) => {
        const name = this.add(`${displayPath(folder)}/`, yamlNamesIn(folder, files));
        names?.add(name);
        return files.list(folder);
      },
    };
  }

  /** Waits for a change, and returns the names of the inputs that have changed. Returns none if `signal` aborts. */
  async nextChange(signal: AbortSignal): Promise<readonly string[]> {
    const changed = new Set<string>();
    let pauseMs = POLL_MS;
    while (await sleep(pauseMs, true, { signal }).catch(() => false)) {
      const startedMs = performance.now();
      const found = this.#poll();
      if (found.length === 0 && changed.size > 0) return [...changed];
      for (const name of found) changed.add(name);
      const calmMs = Math.max(POLL_MS, PAUSE_PER_POLL * (performance.now() - startedMs));
      pauseMs = changed.size > 0 ? QUIET_MS : Math.min(calmMs, LONGEST_PAUSE_MS);
    }
    return [];
  }

  #poll(): readonly string[] {
    const changed: string[] = [];
    for (const [name, input] of this.#inputs) {
      const stamp = input.look();
      if (stamp !== input.stamp) changed.push(name);
      input.stamp = stamp;
    }
    return changed;
  }
}

function stampOf(path: string): string {
  const stats = statOf(path);
  // The loader only learns that a path is a folder, and the times of a pipe change while it's read.
  if (stats?.isFile() !== true) return String(stats?.ino);
  return [stats.ino, stats.size, stats.ctimeMs, stats.mtimeMs].join();
}

/** The loader only lists a folder for its YAML files. An editor's swap file or a report there is no change. */
function yamlNamesIn(folder: string, { list }: InputFiles): Input['look'] {
  let listed: { readonly mtimeMs: number | undefined; readonly names: string } | undefined;
  return () => {
    const mtimeMs = statOf(folder)?.mtimeMs;
    if (listed === undefined || listed.mtimeMs !== mtimeMs)
      listed = {
        mtimeMs,
        names: list(folder)
          .filter((name) => /^[^.].*\.ya?ml$/i.test(name))
          .join('/'),
      };
    return listed.names;
  };
}
