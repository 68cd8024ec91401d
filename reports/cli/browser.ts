/** Puts a page where the user's browser can read it, and opens it there. */
import type { ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type * as Open from 'open';
import { writeWhole, writing } from '../../scenarios/io/whole-file.ts';
import { orElse } from '../../sim/kernel/errors.ts';

const FOLDER = 'zabsim-pages';
/** A page is kept for a week, so that a tab of the browser can still be reloaded. */
const KEPT_MS = 7 * 24 * 3_600_000;
/** Matches the name of a page's folder, which is a hash of the page. */
const HASH = /^[\da-f]{12}$/;

/**
 * Writes a page and returns its path. A browser that is installed as a snap, as on Ubuntu, has a /tmp of its own, and
 * may read the home folder except for the hidden folders directly in it. So on Linux pages go to ~/zabsim-pages.
 */
export function writePage(name: string, text: string): string {
  const inHome = process.platform === 'linux' ? writeInHome(name, text) : undefined;
  if (inHome !== undefined) return inHome;
  const folder = writing(tmpdir(), () => mkdtempSync(join(tmpdir(), 'zabsim-')));
  writeWhole(join(folder, name), text);
  return join(folder, name);
}

/**
 * Returns undefined if the page cannot be written. The user of a container often has no home folder, or may not write
 * there.
 */
const writeInHome = (name: string, text: string): string | undefined =>
  orElse(undefined, () => {
    if (!statSync(homedir()).isDirectory()) return undefined;
    const folder = join(homedir(), FOLDER);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    removeOldPages(folder);
    const path = join(folder, createHash('sha256').update(text).digest('hex').slice(0, 12), name);
    writeWhole(path, text);
    return path;
  });

/** Deletes the pages that are older than a week. The system cleans /tmp, but not this folder. */
function removeOldPages(folder: string): void {
  for (const name of readdirSync(folder).filter((one) => HASH.test(one))) {
    const stats = statSync(join(folder, name), { throwIfNoEntry: false });
    if (stats !== undefined && stats.mtimeMs < Date.now() - KEPT_MS)
      rmSync(join(folder, name), { recursive: true, force: true });
  }
}

/** Opens a file in the browser. Rejects if no browser is found. */
export async function openInBrowser(path: string): Promise<void> {
  // The package `open` runs a script from its own folder, so it is not bundled. The bundle cannot use `import()`.
  const { default: open } = createRequire(import.meta.url)('open') as typeof Open;
  await launched(await open(path));
}

/** A launcher that finds no browser ends well within this time. */
const LAUNCH_MS = 3000;
/** xdg-open ends with this status if it knows no program for the file. */
const NO_TOOL = 3;

/**
 * `open` resolves as soon as the system's launcher has started. Without a desktop environment, xdg-open runs for as
 * long as the browser does, so a launcher that has not failed after `waitMs` counts as a success.
 */
export async function launched(launcher: ChildProcess, waitMs = LAUNCH_MS): Promise<void> {
  if (launcher.exitCode === null)
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, waitMs);
      launcher.once('exit', () => {
        clearTimeout(timer);
        resolve();
      });
    });
  const status = launcher.exitCode ?? 0;
  if (status === NO_TOOL) throw new Error('none was found');
  if (status !== 0) throw new Error(`${basename(launcher.spawnfile)} ended with status ${status}`);
}
