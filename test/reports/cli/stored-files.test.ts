import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { FuzzReport } from '../../../reports/fuzz/fuzz-report.ts';

const STORED = 'test/testdata/version-1';
const MAIN = resolve('dist/reports/cli/main.js');

/** Runs may change between builds, so what is compared here is what the files say, and not the fingerprints. */
describe.each([
  ['as they were written', (text: string) => text],
  ['with CRLF and a byte order mark', (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
])('files in version 1 of their formats, %s,', (_how, save) => {
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));

  beforeAll(() => {
    expect(existsSync(MAIN), 'run "npm run build" first').toBe(true);
    for (const name of readdirSync(STORED))
      writeFileSync(join(folder, name), save(readFileSync(join(STORED, name), 'utf8')));
  });

  const zabsim = (...words: string[]) =>
    spawnSync(process.execPath, [MAIN, ...words], { encoding: 'utf8', cwd: folder });

  it('are scenarios without a mistake', () => {
    const { status, stderr } = zabsim('check', 'scenario.yaml', 'failure.yaml', 'failure-of-code.yaml');
    expect(stderr).not.toContain('error');
    expect(status).toBe(0);
  });

  it.each([
    ['failure.yaml', 'atomicity'],
    ['failure-of-code.yaml', 'mutual-exclusion'],
  ])('are failures that can be replayed: %s', (file, promise) => {
    const { status, stdout } = zabsim('replay', file);
    expect(stdout).toContain(`not fixed: ${promise} is still broken`);
    expect(stdout).toContain('recorded by Zabsim 0.1.0, an older build');
    expect(status).toBe(1);
  });

  it('are tapes that can be replayed', () => {
    const { status, stdout } = zabsim('replay', 'served.tape', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'kept', faults: [{ kind: 'crash' }] });
    expect(status).toBe(0);
  });

  it.each([
    ['finished.jsonl', 12, ['nothing-committed-lost']],
    // Its failure had no file yet, so that run is made again. 3.4.13 acknowledges NEWLEADER too early.
    ['interrupted.jsonl', 6, ['quorum-commits']],
  ])('are campaigns that can be resumed: %s', (journal, runs, broken) => {
    const { status, stdout, stderr } = zabsim(
      'fuzz',
      '--resume',
      '--journal',
      journal,
      '--shrink-time',
      '1s',
      '--json',
    );
    expect(stderr).toContain(`${journal} was written by Zabsim 0.1.0, an older build.`);
    const report = JSON.parse(stdout) as FuzzReport;
    expect(report).toMatchObject({ seed: '3', runs, interrupted: false, troubles: [] });
    expect(report.failures.map(({ promise }) => promise)).toEqual(broken);
    expect(status).toBe(broken.length === 0 ? 0 : 1);
  });
});
