import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { check, type ClientFunction } from '../../../reports/api/index.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';

const OPTIONS = { runs: 100, seed: 1, controls: false, testsProgress: true };

describe('a search around code', () => {
  it('splits five servers, and so fails code that counts on at most one replica lagging', async () => {
    const names = ['zk1', 'zk2', 'zk3', 'zk4', 'zk5'];
    const clients = names.map((server) => `on-${server}: { servers: [${server}], session: 8s }`);
    const scenario = `ensemble: { servers: 5, tickTime: 500ms }
znodes: { /beat: '0' }
clients: { writer: { session: 8s }, ${clients.join(', ')} }
duration: 20s`;
    let written: number[] = [];
    let laggedAt = new Map<string, number>();
    const writer: ClientFunction = async (zk, { sleep }) => {
      for (;;) {
        const now = Date.now();
        await zk.set('/beat', String(now), -1).then(
          () => written.push(now),
          () => undefined,
        );
        await sleep('250ms');
      }
    };
    const reader =
      (server: string): ClientFunction =>
      async (zk, { sleep }) => {
        for (;;) {
          const missed = written.at(-6) ?? 0;
          const [, data] = await zk.get('/beat', false).catch(() => [undefined, Infinity]);
          if (Number(String(data)) < missed) laggedAt.set(server, Date.now());
          if ([...laggedAt.values()].filter((at) => at > Date.now() - 300).length > 1)
            throw new Error('two replicas lag');
          await sleep('250ms');
        }
      };
    const beforeEach = (): void => {
      written = [];
      laggedAt = new Map();
    };
    const code = { writer, ...Object.fromEntries(names.map((server) => [`on-${server}`, reader(server)])) };
    const path = join(newFolder({ 'five.yaml': scenario }), 'five.yaml');

    await expect(check(code, { ...OPTIONS, scenario: path, beforeEach })).rejects.toThrow(
      /two replicas lag[^]*(partition|cut off)/,
    );
  });

  it('loses packets, and so fails code that takes a few slow answers for a broken server', async () => {
    const impatient: ClientFunction = async (zk, { sleep }) => {
      for (let spikes = 0, wasFast = false; spikes < 5;) {
        await sleep('100ms');
        const before = Date.now();
        await zk.exists('/', false).catch(() => (spikes = -1));
        const ms = Date.now() - before;
        if (wasFast && ms > 150 && ms < 1000) spikes++;
        wasFast = ms < 20;
      }
      throw new Error('the server is broken');
    };

    await expect(check({ impatient }, { ...OPTIONS, seed: 2 })).rejects.toThrow(
      /the server is broken[^]*link: .*loss: \d+%/,
    );
  });
});
