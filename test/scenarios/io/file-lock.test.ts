import { existsSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lockFile } from '../../../scenarios/io/file-lock.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';

/** Linux gives no process a higher pid than 2²². */
const NO_PROCESS = 2 ** 22 + 1;

describe('a lock', () => {
  it('keeps others out until it is released, and leaves no file', () => {
    const path = join(newFolder(), 'new', 'file');
    const unlock = lockFile(path);
    expect(lockFile(path)).toBeUndefined();
    unlock?.();
    expect(existsSync(`${path}.lock`)).toBe(false);
    expect(lockFile(path)).toBeDefined();
  });

  it.each([
    ['a running process, however old', `${hostname()} ${process.ppid}`, 3600, false],
    ['a killed process', `${hostname()} ${NO_PROCESS}`, 0, true],
    ['an earlier process with our pid', `${hostname()} ${process.pid}`, 0, true],
    ['another host that touches it', `elsewhere ${NO_PROCESS}`, -3600, false],
    ['another host that no longer touches it', `elsewhere ${process.ppid}`, 60, true],
  ])('of %s is taken over only if it is abandoned', (_, owner, ageSeconds, isTaken) => {
    const path = join(newFolder(), 'file');
    writeFileSync(`${path}.lock`, owner);
    utimesSync(`${path}.lock`, new Date(), new Date(Date.now() - ageSeconds * 1000));
    expect(lockFile(path) !== undefined).toBe(isTaken);
  });
});
