/** Watchers, and what is built on them: caches, registries, queues and barriers. */
import {
  type ClientFunction,
  constants,
  type OwnChecks,
  type ZooKeeper,
} from '../../../../reports/api/index.ts';
import { placesIn } from './lock.ts';
import { DEADLINE, type Recipe, type Version } from './recipe.ts';
import {
  connected,
  disconnected,
  eachSession,
  ensure,
  givingUp,
  ignoring,
  inBackground,
  insist,
  isMissing,
  isTaken,
  onChange,
  remove,
  withSessions,
} from './steady.ts';

/** Writes three configurations. When its reader has had ample time, it reports which one counts. */
const author =
  (write: (zk: ZooKeeper, data: string) => Promise<unknown>): ClientFunction =>
  (first, { sleep, report }) => {
    const versions = ['a', 'b', 'c'];
    return withSessions(first, async (zk) => {
      for (; versions[0] !== undefined; versions.shift()) {
        await write(zk, versions[0]);
        await sleep('2s');
      }
      await sleep('12s');
      report('published', 'c');
    });
  };

const overwriting = author(async (zk, data) => {
  await ensure(zk, '/config');
  await insist(() => zk.set('/config', data, -1));
});

const replacing = author(async (zk, data) => {
  await remove(zk, '/config');
  await insist(() => zk.create('/config', data)).catch(ignoring(isTaken));
});

const UP_TO_DATE: OwnChecks = {
  'up to date': (reports) => {
    const [now, known] = [reports.at(-1), reports.findLast(({ name }) => name === 'known')];
    if (now?.name !== 'published' || known?.value === now.value) return undefined;
    return `the reader knows ${String(known?.value)}, not ${String(now.value)}`;
  },
};

type ReaderFlaw = 'only watches in a new session' | 'compares versions' | 'remembers a deleted znode';

/** Keeps track of /config, which may be missing. */
const reader =
  (flaw?: ReaderFlaw): ClientFunction =>
  (first, { report }) => {
    let known: number | undefined;
    eachSession(first, (zk) => {
      const read = async (): Promise<void> => {
        const found = await insist(() => zk.w_get('/config', onData)).catch(ignoring(isMissing));
        if (found === undefined) {
          if (flaw !== 'remembers a deleted znode') known = undefined;
          if (await insist(() => zk.w_exists('/config', onCreated)).catch(ignoring(isMissing))) await read();
          return;
        }
        const [{ version, mzxid }, data] = found;
        const stamp = flaw === 'compares versions' ? version : mzxid;
        if (stamp !== known) report('known', String(data));
        known = stamp;
      };
      const onData = onChange(read);
      // Who knows the znode has a watch on its data already.
      const onCreated = onChange(async () => known ?? (await read()));
      const onlyWatches = flaw === 'only watches in a new session' && zk !== first;
      inBackground(
        onlyWatches ? insist(() => zk.w_exists('/config', onData)).catch(ignoring(isMissing)) : read(),
      );
    });
  };

const configuration = (name: string, alice: ClientFunction, flaw: ReaderFlaw, culprit: RegExp): Recipe => ({
  name,
  breaks: 'up to date',
  clients: (version) => ({ alice, bob: reader(version === 'wrong' ? flaw : undefined) }),
  checks: UP_TO_DATE,
  culprit,
});

const registry: Recipe = {
  name: 'Dubbo #5125',
  breaks: 'deadlines-met',
  clients: (version) => ({
    alice: (first, { sleep, within, report }) =>
      withSessions(first, async (zk) => {
        within('7s', 'found');
        if (await zk.pathExists('/provider', false)) report('found');
        await sleep('1s');
      }),
    bob: (first) => eachSession(first, (zk) => inBackground(register(givingUp(zk), version))),
  }),
  culprit:
    /bob#2 +got NODEEXISTS from create \/provider[^]*bob#1 +lost the ephemeral \/provider when its session expired/,
};

async function register(zk: ZooKeeper, version: Version): Promise<void> {
  const created = await insist(() => zk.create('/provider', '', constants.ZOO_EPHEMERAL)).catch(
    ignoring(isTaken),
  );
  if (created !== undefined || version === 'wrong') return;
  await remove(zk, '/provider');
  await register(zk, version);
}

const producer: ClientFunction = (first, { sleep }) =>
  withSessions(first, async (zk) => {
    await ensure(zk, '/queue');
    await insist(() => zk.create('/queue/item-', '', constants.ZOO_PERSISTENT_SEQUENTIAL));
    await sleep('2s');
  });

const queue: Recipe = {
  name: 'CURATOR-623',
  breaks: 'deadlines-met',
  clients: (version) => ({
    alice: producer,
    bob: (first, { within, report }) =>
      eachSession(first, (zk) => {
        const consume = async (): Promise<void> => {
          for (const item of await insist(() => zk.w_get_children('/queue', watcher))) {
            await remove(zk, `/queue/${item}`);
            report('consumed');
            within(DEADLINE, 'consumed');
          }
        };
        const watcher = onChange(consume);
        if (zk === first || version === 'right') inBackground(ensure(zk, '/queue').then(consume));
      }),
  }),
  culprit:
    /bob#1 +got \[\] from getChildren \/queue, which set a child watch[^]*bob#1 +was told that .* expired/,
};

/** Enters a barrier for two. */
const member =
  (version: Version, delay: string): ClientFunction =>
  async (given, { name, sleep, report }) => {
    await sleep(delay);
    report('arrives');
    await withSessions(await connected(given), async (zk) => {
      await ensure(zk, '/barrier');
      await ensure(zk, `/barrier/${name}`);
      do {
        let wake = (): void => undefined;
        const woken = new Promise<void>((resolve) => {
          wake = resolve;
        });
        await insist(() => zk.w_exists('/barrier/ready', () => wake())).catch(ignoring(isMissing));
        if ((await placesIn(zk, '/barrier')).length >= 2) {
          await ensure(zk, '/barrier/ready');
          break;
        }
        await Promise.race([woken, disconnected(zk)]);
      } while (version === 'right');
      report('passes');
      await sleep('1m');
    });
  };

const barrier: Recipe = {
  name: 'Curator #1290',
  breaks: 'all have arrived',
  clients: (version) => ({ alice: member(version, '0s'), bob: member(version, '6s') }),
  checks: {
    'all have arrived': (reports) =>
      reports.at(-1)?.name === 'passes' && new Set(reports.map(({ client }) => client)).size < 2
        ? 'one has passed alone'
        : undefined,
  },
  culprit: /alice +was disconnected.*\n.*alice +reported passes/,
};

export const WATCH_BUGS: readonly Recipe[] = [
  configuration(
    'missed change',
    overwriting,
    'only watches in a new session',
    /alice +set \/config to 'c'[^]*bob#2 +got OK \(version 3\) from exists \/config/,
  ),
  configuration(
    'kazoo #58',
    replacing,
    'remembers a deleted znode',
    /bob +got the watch event NodeCreated \/config(?![^]*bob +got)[^]*created \/config with 'c'/,
  ),
  configuration(
    'Curator 127efd5e',
    replacing,
    'compares versions',
    /'b' \(version 0\)[^]*?alice#2 +deleted \/config[^]*?bob +got 'c' \(version 0\) from getData \/config/,
  ),
  registry,
  queue,
  barrier,
];
