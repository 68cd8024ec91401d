import { promisify } from 'node:util';
import zookeeper, { type Client } from 'node-zookeeper-client';
import { describe, expect, it } from 'vitest';
import { faultsAround, fc } from '../../../reports/api/fast-check.ts';
import {
  type ClientFunction,
  simulate,
  withOwnLibrary,
  writeScenario,
  ZooKeeper,
} from '../../../reports/api/index.ts';
import { originOf } from '../../../reports/api/origin.ts';
import '../../../reports/api/vitest.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { BASE_PLAN } from '../../reports/api/recipes/recipe.ts';
import { ignore, run } from '../judge/checkers/user-code/waiting-code.ts';

/** A session with an ephemeral, which it watches. */
async function member(connectString: string, path: string, heard: string[] = []): Promise<Client> {
  const client = zookeeper.createClient(connectString, { sessionTimeout: 6000 });
  client.connect();
  await promisify(client.create.bind(client))(path, zookeeper.CreateMode.EPHEMERAL).catch(ignore);
  client.getData(path, () => void heard.push(path), ignore);
  return client;
}

/** Changes the ephemerals that are left after the faults. */
const bob: ClientFunction = async (zk, { sleep }) => {
  await sleep('10s');
  for (const path of ['/a', '/b', '/c']) await zk.set(path, 'new', -1).catch(ignore);
};

it.each([
  ['a close', ''],
  ['an expiry', '{ at: 2s, expire: alice }'],
])('code with its own library may open another `new ZooKeeper` after %s', async (_, faults) => {
  const created: string[] = [];
  const alice = withOwnLibrary(async ({ connectString, sleep }) => {
    for (const path of ['/a', '/b']) {
      const zk = await new ZooKeeper({ connect: connectString, timeout: 2000 }).init().on_connected();
      created.push(await zk.create(path, '', 0));
      if (faults === '' || path === '/b') zk.close();
      else await new Promise((resolve) => void zk.once('close', resolve));
      await sleep('1s');
    }
  });
  expect(await run({ alice }, faults)).toKeepEveryPromise();
  expect(created).toEqual(['/a', '/b']);
});

describe('several sessions of one process through sockets', () => {
  it.each([
    ['', ['/b', '/c']],
    ['{ at: 4s, disconnect: [alice, zk1] }', ['/b', '/c']],
    ['{ at: 4s, crash: zk1, restartAfter: 1s }', ['/b', '/c']],
    ['{ at: 4s, pause: alice, for: 1s }', ['/b', '/c']],
    ['{ at: 4s, crash: alice }', []],
  ])('have their own ephemerals and watches, also in a replay: %s', async (faults, expected) => {
    const heard: string[] = [];
    const alice = withOwnLibrary(async ({ connectString, sleep }) => {
      const first = await member(connectString, '/a');
      await Promise.all(['/b', '/c'].map((path) => member(connectString, path, heard)));
      await sleep('100ms');
      first.close();
    });
    const result = await run({ alice, bob }, faults);
    expect(result).toKeepEveryPromise();
    expect(heard).toEqual(expected);
    const stored = planOf(writeScenario(originOf(result)?.plan ?? BASE_PLAN));
    expect(simulate(stored, { seed: result.seed }).fingerprint).toBe(result.fingerprint);
  });

  it('may stand beside a `new ZooKeeper`', async () => {
    const heard: string[] = [];
    const alice = withOwnLibrary(async ({ connectString }) => {
      for (const path of ['/a', '/b']) await member(connectString, path, heard);
      const zk = await new ZooKeeper(connectString).init().on_connected();
      for (const path of ['/a', '/b']) await zk.set(path, 'new', -1);
    });
    expect(await run({ alice })).toKeepEveryPromise();
    expect(heard).toEqual(['/a', '/b']);
  });

  it('are all ended by `expire`', async () => {
    const expired: string[] = [];
    const alice = withOwnLibrary(async ({ connectString }) => {
      for (const path of ['/a', '/b'])
        (await member(connectString, path)).once('expired', () => void expired.push(path));
    });
    expect(await run({ alice }, '{ at: 4s, expire: alice }')).toKeepEveryPromise();
    expect(expired.sort()).toEqual(['/a', '/b']);
  });

  it('may begin while the first one looks for a server', async () => {
    const heard: string[] = [];
    const alice = withOwnLibrary(async ({ connectString, sleep }) => {
      await member(connectString, '/a', heard);
      await sleep(4500 - performance.now());
      await member(connectString, '/b', heard);
    });
    const result = await run({ alice, bob }, '{ at: 4s, crash: zk1, restartAfter: 100ms }');
    expect(result).toKeepEveryPromise();
    expect(heard).toEqual(['/a', '/b']);
  });

  it('may be given up without a connection', async () => {
    const heard: string[] = [];
    const alice = withOwnLibrary(async ({ connectString, sleep }) => {
      const first = await member(connectString, '/a', heard);
      await sleep(3000 - performance.now());
      first.close();
      await sleep('2s');
      await member(connectString, '/b', heard);
    });
    expect(await run({ alice, bob }, '{ at: 2500ms, crash: zk1, restartAfter: 2s }')).toKeepEveryPromise();
    expect(heard).toEqual(['/b']);
  });

  it('break no promise under drawn faults', async () => {
    const alice = withOwnLibrary(({ connectString }) => {
      for (const path of ['/a', '/b', '/c']) void member(connectString, path);
    });
    const holds = fc.property(
      faultsAround({ ...BASE_PLAN, durationMs: 20_000 }, { alice }),
      async ({ plan, seed }) => {
        expect(
          await simulate(plan, { seed, clients: { alice, bob }, testsProgress: true }),
        ).toKeepEveryPromise();
      },
    );
    await fc.assert(holds, { numRuns: 5, endOnFailure: true });
  });
});
