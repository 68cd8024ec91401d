import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { describe, expect, it } from 'vitest';
import { type ClientFunction, planAt, simulate } from '../../../../reports/api/index.ts';
import { errorOf } from '../plans.ts';

const PLAN = planAt(new URL('../../../reports/api/recipes/ensemble.yaml', import.meta.url).pathname);
const LIBRARY = new URL('../../../../dist/bundle/api.cjs', import.meta.url).href;

describe('code that computes without end', () => {
  const loops: Readonly<Record<string, () => unknown>> = {
    'in one piece': () => {
      for (;;);
    },
    'and catches every error': () => {
      for (;;)
        try {
          for (;;);
        } finally {
          continue;
        }
    },
    'and awaits only what is there already': async () => {
      for (;;) await Promise.resolve();
    },
    'in ticks of Node': () => {
      const tick = (): void => process.nextTick(tick);
      tick();
    },
  };

  it.each(Object.entries(loops))(
    '%s is stopped, and named with time and source location',
    async (_how, loop) => {
      const alice: ClientFunction = async (_zk, { sleep }) => {
        await sleep('3s');
        await loop();
      };
      const error = await errorOf(simulate(PLAN, { clients: { alice }, busyLimit: '500ms' }));
      expect(error).toMatch(
        /^the code of alice has computed since \d+\.\d{3} s without waiting for anything, at .*watchdog\.test\.ts:\d+:\d+\. /,
      );
    },
  );

  it('changes nothing for other runs, and its `finally` does not run', async () => {
    const seen: string[] = [];
    const alice: ClientFunction = () => {
      try {
        for (;;);
      } finally {
        seen.push('finally');
      }
    };
    const bob: ClientFunction = async (zk, { sleep }) => {
      await sleep('3s');
      await zk.sync('/');
      seen.push('awake');
    };
    const fingerprint = async (): Promise<string> => (await simulate(PLAN, { clients: { bob } })).fingerprint;
    const before = await fingerprint();
    const stopped = errorOf(simulate(PLAN, { clients: { alice }, busyLimit: '500ms' }));
    expect(await fingerprint()).toBe(before);
    expect(await stopped).toContain('has computed since');
    expect(seen).toEqual(['awake', 'awake']);
  });

  it('is stopped in a worker thread too, and without a source location', async () => {
    // Frames of evaluated code have no path, like those of a library that user code has not called.
    const program = `
      import('${LIBRARY}')
        .then(({ simulate }) => simulate('first', { clients: { alice() { for (;;); } }, busyLimit: '300ms' }))
        .catch((error) => require('node:worker_threads').parentPort.postMessage(error.message));`;
    const worker = new Worker(program, { eval: true, execArgv: [], stderr: true });
    const [message] = (await once(worker, 'message')) as [string];
    await worker.terminate();
    expect(message).toMatch(/^the code of alice has computed since .* without waiting for anything\. /);
  });

  it('is watched by a thread that does not keep the process alive', () => {
    const program = `
      import { simulate } from '${LIBRARY}';
      const { scenario, verdict } = await simulate('first', { seed: 1, clients: { alice: () => undefined } });
      console.log(scenario, verdict);`;
    const { stdout, status } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
      encoding: 'utf8',
    });
    expect([stdout, status]).toEqual(['first failed\n', 0]);
  });
});
