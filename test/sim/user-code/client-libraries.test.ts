import zookeeper from 'node-zookeeper-client';
import { describe, expect, it } from 'vitest';
import {
  type ClientFunction,
  type RunResult,
  simulate,
  withOwnLibrary,
  ZooKeeper,
} from '../../../reports/api/index.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';

function planOf(...lines: readonly string[]): RunPlan {
  const loaded = loadText('test.yaml', ['name: test', 'description: A test.', ...lines].join('\n'));
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.plan;
}

const notesOf = ({ promises }: RunResult, promise: string): string =>
  promises.find(({ name }) => name === promise)?.knownGap?.join(' ') ?? '';

describe('ZooKeeper is not accused', () => {
  it.each([false, true])(
    'if a request of a closed client keeps its session alive (local sessions: %s)',
    async (isLocal) => {
      const plan = planOf(
        `ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms, localSessionsEnabled: ${isLocal} }`,
        'clients: { alice: { session: 4s, servers: [zk3] } }',
        'timeline: [{ at: 3s, isolate: alice, for: 2300ms }]',
        'duration: 14s',
      );
      const alice: ClientFunction = async (zk, { sleep }) => {
        const poll = async (client: ZooKeeper): Promise<never> => {
          for (;;) await client.exists('/', false).then(() => sleep('300ms'));
        };
        await poll(zk).catch(() => zk.close());
        await sleep('1ms');
        await poll(await new ZooKeeper(zk.config).init({}).on_connected());
      };
      for (const seed of [1, 2, 3, 4])
        expect((await simulate(plan, { seed, clients: { alice } })).verdict).toBe('kept');
    },
  );

  it('if node-zookeeper-client repeats setWatches', async () => {
    const plan = planOf(
      'ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }',
      'clients: { alice: {}, bob: { session: 9s } }',
      'timeline: [{ at: 3s, crash: majority, restartAfter: 2s }]',
      'duration: 12s',
    );
    const alice = withOwnLibrary(({ connectString }) => {
      const client = zookeeper.createClient(connectString, { sessionTimeout: 9000 });
      const ignore = (): void => undefined;
      client.once('connected', () => client.getData('/', ignore, ignore));
      client.connect();
    });
    const bob: ClientFunction = async (zk, { sleep }) => {
      await sleep('3500ms');
      while ((await zk.set('/', 'x', -1).catch(() => null)) === null) await sleep('10ms');
    };
    const notes: string[] = [];
    for (const seed of [1, 2, 3, 4, 5]) {
      const result = await simulate(plan, { seed, clients: { alice, bob } });
      expect(result.verdict).toBe('kept');
      notes.push(notesOf(result, 'watches'));
    }
    expect(notes.join()).toContain('its client library had repeated setWatches');
  });

  it('if a library names a data watch among the exist watches of its setWatches', async () => {
    const plan = planOf(
      'ensemble: { servers: 3, tickTime: 500ms }',
      'clients: { alice: {} }',
      'timeline: [{ at: 4s, disconnect: [alice, all] }]',
      'duration: 8s',
    );
    const alice = withOwnLibrary(({ connectString }) => {
      const client = zookeeper.createClient(connectString);
      const { watcherManager } = Reflect.get(client, 'connectionManager') as { watcherManager: object };
      const ignore = (): void => undefined;
      client.once('connected', () => {
        Object.assign(watcherManager, {
          getDataWatcherPaths: () => [],
          getExistenceWatcherPaths: () => ['/'],
        });
        client.getData('/', ignore, ignore);
      });
      client.connect();
    });
    const result = await simulate(plan, { seed: 1, clients: { alice } });
    expect([result.verdict, notesOf(result, 'watches')]).toEqual([
      'kept',
      expect.stringContaining('had named another kind of watch in setWatches'),
    ]);
  });
});

it('the steps before a failed end check do not show the end of the run as a lost connection', async () => {
  const plan = planOf('ensemble: { servers: 3, tickTime: 500ms }', 'clients: { alice: {} }', 'duration: 4s');
  const alice = withOwnLibrary(({ connectString }) => {
    const client = zookeeper.createClient(connectString);
    client.once('connected', () => client.create('/a', 0, () => undefined));
    client.connect();
  });
  const endChecks = { own: (_reports: unknown, _znodes: unknown) => '/a is wrong' };
  const { promises } = await simulate(plan, { seed: 1, clients: { alice }, endChecks });
  const steps = promises.find(({ name }) => name === 'own')?.story?.steps.map(({ text }) => text);
  expect(steps).toEqual(['finished its main function', 'created /a']);
});
