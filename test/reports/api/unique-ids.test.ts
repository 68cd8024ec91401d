/** Tests of ids that come from ZooKeeper's counters have to notice a sabotage, and tests of other ids must not. */
import { expect, it } from 'vitest';
import { check, type ClientFunction, constants, type ZooKeeper } from '../../../reports/api/index.ts';
import { warningsOf } from '../../support/reports/warnings.ts';

const FEW = { runs: 4, seed: 1 };

const taking =
  (next: (zk: ZooKeeper, index: number) => Promise<string | number>): ClientFunction =>
  async (zk, { sleep, once }) => {
    for (let index = 0; index < 3; index++) {
      const id = await next(zk, index).catch(() => undefined);
      if (id !== undefined) once('id', id);
      await sleep('1s');
    }
  };
const both = (code: ClientFunction) => ({ alice: code, bob: code });
const sequential = (zk: ZooKeeper): Promise<string> => zk.create('/id-', '', constants.ZOO_SEQUENCE);

it('ids from sequential children of the root collide in a control run, so their test passes without doubt', async () => {
  const warnings = await warningsOf(() => check(both(taking(sequential)), FEW));
  expect(warnings.join()).not.toContain('only-once');
});

it('a client can read its sequential child of the root in a control run', async () => {
  const stored = taking(async (zk) => {
    const path = await sequential(zk);
    await zk.get(path, false);
    return path;
  });
  expect((await warningsOf(() => check(both(stored), FEW))).join()).not.toContain('only-once');
});

it.each<[string, Record<string, ClientFunction>]>([
  ['the sequence numbers of one client', { alice: taking(sequential) }],
  [
    'the zxids of one client',
    { alice: taking(async (zk) => (await zk.exists(await sequential(zk), false)).czxid) },
  ],
  ['session ids', both((zk, { once }) => once('id', zk.client_id))],
])('a test of ids from %s notices a sabotage', async (_, clients) => {
  await expect(warningsOf(() => check(clients, FEW))).resolves.toBeDefined();
});

it('ids from a counter of each process break only-once', async () => {
  const counted = taking((zk, index) => sequential(zk).then(() => index));
  await expect(check(both(counted), FEW)).rejects.toThrow('only-once is broken');
});

it('a test of random ids fails, because nothing in ZooKeeper can make it fail', async () => {
  const random = taking((zk) => sequential(zk).then(() => String(Math.random())));
  await expect(warningsOf(() => check(both(random), FEW))).rejects.toThrow('noticed no sabotage');
});
