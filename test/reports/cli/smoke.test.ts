import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import { defectNames } from '../../../scenarios/format/library.ts';

/** The built program in its own process, without any replaced dependency. `npm run build` builds it. */
const MAIN = resolve('dist/bin/zabsim.cjs');

const zabsim = (...words: string[]): Ended => zabsimIn('.', ...words);

function zabsimIn(cwd: string, ...words: string[]): Ended {
  expect(existsSync(MAIN), 'run "npm run build" first').toBe(true);
  return spawnSync(process.execPath, [MAIN, ...words], { encoding: 'utf8', cwd });
}

interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const newFolder = (): string => mkdtempSync(join(tmpdir(), 'zabsim-'));

describe('the program', () => {
  it('prints the version of the package', () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
    expect(zabsim('--version')).toMatchObject({
      status: 0,
      stdout: `${version} (build ${BUILD_ID})\n`,
      stderr: '',
    });
  });

  it('can be executed after each build, as npx does', () => {
    expect(() => accessSync(MAIN, constants.X_OK)).not.toThrow();
  });

  it('ends with status 2 and without a stack trace after a mistake', () => {
    const { status, stdout, stderr } = zabsim('run', 'no-such-scenario.yaml', '--seed', '1');
    expect(status).toBe(2);
    expect(stdout).toBe('');
    expect(stderr).toContain('no-such-scenario.yaml:1:1: error:');
    expect(stderr).not.toMatch(/^\s+at /m);
  });

  it('finds the scenarios of the known defects', () => {
    const { status, stdout } = zabsim('history', '--json');
    expect(status).toBe(0);
    const listed = (JSON.parse(stdout) as readonly { id: string }[]).map(({ id }) => id);
    expect(new Set(listed)).toEqual(new Set(defectNames()));
  });

  it('finds the same with one worker process as with two', () => {
    const findings = (jobs: string): unknown => {
      const words = ['--runs', '10', '--seed', '1', '--profile', 'quick', '--jobs', jobs, '--json'];
      const { status, stdout } = zabsimIn(newFolder(), 'fuzz', '--run-timeout', '20m', ...words);
      expect(status).toBe(0);
      return { ...(JSON.parse(stdout) as object), seconds: 0, runsPerSecond: 0 };
    };
    const ofTwo = findings('2');
    expect(ofTwo).toMatchObject({ runs: 10, failures: [], troubles: [], interrupted: false });
    expect(findings('1')).toEqual(ofTwo);
  });

  it('reports runs that hang with their seeds, and goes on', () => {
    const { status, stdout } = zabsimIn(
      newFolder(),
      'fuzz',
      '--runs',
      '3',
      '--seed',
      '1',
      '--run-timeout',
      '1ms',
      '--json',
    );
    expect(status).toBe(70);
    const { troubles } = JSON.parse(stdout) as { troubles: readonly object[] };
    expect(troubles).toMatchObject([
      { kind: 'hung', seed: '1/0' },
      { kind: 'hung', seed: '1/1' },
      { kind: 'hung', seed: '1/2' },
    ]);
  });

  it('begins with a line that names its interpreter', () => {
    expect(readFileSync(MAIN, 'utf8').startsWith('#!/usr/bin/env node\n')).toBe(true);
  });
});
