import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { launched, writePage } from '../../../reports/cli/browser.ts';

describe.runIf(process.platform === 'linux')('a page on Linux', () => {
  let home = '';

  beforeEach(() => {
    home = mkdtempSync(join(tmpdir(), 'zabsim-'));
    vi.stubEnv('HOME', home);
    return () => {
      vi.unstubAllEnvs();
      rmSync(home, { recursive: true });
    };
  });

  it('is in a visible folder of the home folder, where a snap may read it', () => {
    const path = writePage('first.html', 'one');
    expect(relative(home, path)).toMatch(/^zabsim-pages\/\w+\/first\.html$/);
    writePage('first.html', 'another');
    expect(readFileSync(path, 'utf8')).toBe('one');
  });

  it('is removed after a week, unlike other files there', () => {
    const [old, mine] = [writePage('first.html', 'old'), join(home, 'zabsim-pages', 'mine.html')];
    writeFileSync(mine, '');
    for (const path of [dirname(old), mine]) utimesSync(path, 0, 0);
    writePage('first.html', 'new');
    expect([old, mine].map((path) => existsSync(path))).toEqual([false, true]);
  });

  it('is a temporary file if there is no home folder', () => {
    vi.stubEnv('HOME', join(home, 'none'));
    vi.stubEnv('TMPDIR', home);
    expect(relative(home, writePage('first.html', ''))).toMatch(/^zabsim-\w{6}\/first\.html$/);
  });
});

describe('the launcher of a browser', () => {
  const HOUR_MS = 3_600_000;
  const ending = (status: number): Promise<void> => launched(spawn('sh', ['-c', `exit ${status}`]), HOUR_MS);

  it('tells by its status whether it has found one', async () => {
    await expect(ending(0)).resolves.toBe(undefined);
    await expect(ending(3)).rejects.toThrow('none was found');
    await expect(ending(4)).rejects.toThrow('sh ended with status 4');
  });

  it('is not waited for if it runs as long as the browser', async () => {
    const launcher = spawn('cat');
    await launched(launcher, 0);
    expect(launcher.exitCode).toBe(null);
    launcher.stdin.end();
  });
});
