import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import type { ClientFunction } from '../../../../reports/api/index.ts';
import { evidenceOf, ignore, run } from '../../judge/checkers/user-code/waiting-code.ts';
import { inClient } from './in-client.ts';

const PLAN = new URL('../../../reports/api/recipes/ensemble.yaml', import.meta.url).pathname;

it('the proxy around Promise does not change how a Promise behaves', async () => {
  const real = Promise;
  class Own extends Promise<void> {}
  const alice: ClientFunction = async (_zk, { sleep }) => {
    const promise = sleep('1s');
    expect(Promise.resolve(promise)).toBe(promise);
    expect(Own.resolve()).toBeInstanceOf(Promise);
    expect(
      new (class extends Promise<void> {
        own = true;
      })(ignore),
    ).toHaveProperty('own');
    expect(
      await new Promise(() => {
        throw new Error('no');
      }).catch(String),
    ).toBe('Error: no');
  };
  expect(evidenceOf(await run({ alice }))).toBe('');
  expect(Promise).toBe(real);
});

it('a date or a formatter has the global class as its constructor, in a run and after it', async () => {
  const compared = (): boolean[] => [
    new Date().constructor === Date,
    new Intl.NumberFormat().constructor === Intl.NumberFormat,
    new Intl.DateTimeFormat().constructor === Intl.DateTimeFormat,
  ];
  expect(await inClient(() => Promise.resolve(compared()))).toEqual([true, true, true]);
  expect(compared()).toEqual([true, true, true]);
});

it('writing to the console is neither outside work nor a listener', () => {
  const library = new URL('../../../../dist/bundle/api.cjs', import.meta.url).href;
  // The first write of a process creates its stream. A watch on a deleted predecessor is a hang only without
  // listeners.
  const program = `
    import { simulate } from '${library}';
    const alice = async (zk) => {
      const gone = await zk.create('/n-', '', 3);
      await zk.create('/n-', '', 3);
      await zk.delete_(gone, -1);
      await new Promise((resolve) => {
        zk.w_exists(gone, (type) => type > 0 && resolve()).catch(() => null);
        console.log('waiting');
      });
    };
    const { promises } = await simulate(${JSON.stringify(PLAN)}, { clients: { alice } });
    console.log(promises.filter(({ kept }) => !kept).map(({ rule }) => rule).join());`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
  });
  expect(stdout).toBe('waiting\ndeleted-before-watch\n');
});
