/** Thousands of processes leave so many files that removing them takes longer than a user should wait after Ctrl-C. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { throwIfStopped } from '../../../io/stopping.ts';
import { orElse } from '../../../kernel/errors.ts';

/** Even a slow disk removes so many files in about a second. */
const MAX_AT_ONCE = 1000;
const OPTIONS = { recursive: true, force: true, maxRetries: 3 };

/** Yields all that is below a path, and then the path. It follows no link. */
function* bottomUp(path: string): Generator<string> {
  for (const name of namesIn(path)) yield* bottomUp(join(path, name));
  yield path;
}

/** After an error there are none: the path is gone, or its removal will report the error. */
const namesIn = (path: string): readonly string[] =>
  orElse([], () => (fs.lstatSync(path).isDirectory() ? fs.readdirSync(path) : []));

/** For the files of an earlier run. Throws JvmStopped. */
export function removeUnlessStopped(path: string): void {
  for (const entry of bottomUp(path)) {
    throwIfStopped();
    fs.rmSync(entry, OPTIONS);
  }
}

const isLarge = (folder: string): boolean => bottomUp(folder).some((_, index) => index >= MAX_AT_ONCE);

/** Another process removes a large folder. If `signal` aborts, that process finishes alone. */
export async function removeFolder(folder: string, signal: AbortSignal): Promise<void> {
  if (isLarge(folder)) {
    const script = `require('node:fs').rmSync(process.argv[1], ${JSON.stringify(OPTIONS)})`;
    const remover = spawn(process.execPath, ['-e', script, '--', folder], {
      detached: true,
      stdio: 'ignore',
      windowsHide: true,
    });
    // If that process fails, this one tries again below.
    remover.on('error', () => undefined);
    await once(remover, 'exit', { signal }).catch(() => undefined);
    remover.unref();
    if (signal.aborted && remover.pid !== undefined) return;
  }
  fs.rmSync(folder, OPTIONS);
}
