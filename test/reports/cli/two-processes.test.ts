import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { realCommandLine } from '../../support/reports/real-command-line.ts';

/** The built program, as smoke.test.ts runs it. */
const MAIN = 'dist/bin/zabsim.cjs';

const WORDS = ['run', 'first', '--seed', '1', '--json'];

function resultOf({
  status,
  stdout,
}: {
  status: number | null;
  stdout: string;
}): Readonly<Record<string, unknown>> {
  expect(status).toBe(0);
  expect(stdout.trimEnd().split('\n')).toHaveLength(1);
  return JSON.parse(stdout) as Readonly<Record<string, unknown>>;
}

describe('a run in two processes', () => {
  it('gives the same JSON, except for the elapsed time', async () => {
    const first = resultOf(spawnSync(process.execPath, [MAIN, ...WORDS], { encoding: 'utf8' }));
    const second = resultOf(await realCommandLine(WORDS));
    expect(first).toMatchObject({ scenario: 'first', seed: '1', verdict: 'kept' });
    expect(first.wallMs).toBeGreaterThan(0);
    expect({ ...second, wallMs: 0 }).toEqual({ ...first, wallMs: 0 });
  });
});
