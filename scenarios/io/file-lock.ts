/**
 * A process that keeps writing a file says so in `FILE.lock`, which has its host and its pid. The package
 * proper-lockfile stores no pid, so `--resume` would have to wait ten seconds for the lock of a killed campaign.
 */
import { readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { ifPossible } from '../../sim/kernel/errors.ts';
import { canonicalPath, codeOf, makeFolderOf, targetOf } from './whole-file.ts';

/** A pid of another host or container cannot be looked up, so the owner touches its lock this often. */
const TOUCH_MS = 2000;
const ABANDONED_MS = 5 * TOUCH_MS;

/** The locks of this process. Another lock with our pid is left over, as after the restart of a container. */
const held = new Set<string>();

export const lockPath = (path: string): string => `${canonicalPath(path)}.lock`;

/**
 * Returns the function that unlocks the file, or undefined if a running process has locked it. The lock of a killed
 * process is taken over. A device, or a file beside which nothing can be written, is used without a lock.
 */
export function lockFile(path: string): (() => void) | undefined {
  const lock = lockPath(path);
  try {
    if (targetOf(path) === undefined) return () => undefined;
    makeFolderOf(lock);
    if (isAbandoned(lock)) rmSync(lock, { force: true });
    writeFileSync(lock, `${hostname()} ${process.pid}`, { flag: 'wx' });
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return undefined;
  }
  held.add(lock);
  const touch = (): void => ifPossible(() => utimesSync(lock, new Date(), new Date()));
  const timer = setInterval(touch, TOUCH_MS).unref();
  return () => {
    clearInterval(timer);
    held.delete(lock);
    ifPossible(() => rmSync(lock));
  };
}

function isAbandoned(lock: string): boolean {
  const touchedAt = statSync(lock, { throwIfNoEntry: false })?.mtimeMs;
  if (touchedAt === undefined || held.has(lock)) return false;
  const [host, pid] = readFileSync(lock, 'utf8').split(' ');
  if (host !== hostname()) return Date.now() - touchedAt > ABANDONED_MS;
  return Number(pid) === process.pid || !isRunning(Number(pid));
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // The process exists, but is another user's.
    return codeOf(error) === 'EPERM';
  }
}
