import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defined } from '../../../../protocol/assert.ts';
import { type ClientFunction, explain, simulate } from '../../../../reports/api/index.ts';
import type { RunRequest } from '../../../../reports/page/run-request.ts';

const SCENARIO = `
name: paused-holder
description: ben is paused while it holds the lock. Its session expires, and cat takes the lock.
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients: { ann: { session: 4s }, ben: { session: 4s }, cat: { session: 4s } }
timeline: [{ at: 5s, pause: ben, for: 9s }]
duration: 16s
`;

const holder =
  (start: number): ClientFunction =>
  async (zk, { enter, leave, sleep }) => {
    await sleep(start);
    await zk.create('/lock', '', 1);
    enter('lock');
    await sleep('3s');
    leave('lock');
    await zk.delete_('/lock', -1).catch(() => undefined);
  };

/** The failure file of a test in which ann has a lock alone, and ben and cat have it together. */
export async function pausedHolder(): Promise<RunRequest> {
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
  const scenario = join(folder, 'paused-holder.yaml');
  writeFileSync(scenario, SCENARIO);
  const clients = { ann: holder(0), ben: holder(3500), cat: holder(9000) };
  explain(await simulate(scenario, { seed: '1', clients, mayBreak: 'mutual-exclusion' }), { folder });
  const failures = join(folder, '.zabsim', 'failures');
  const file = defined(
    readdirSync(failures).find((name) => name.endsWith('.yaml')),
    'a failure file',
  );
  return {
    scenario: 'paused-holder',
    text: readFileSync(join(failures, file), 'utf8'),
    seed: '1',
    faults: [],
  };
}
