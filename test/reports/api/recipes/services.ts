/** Correct programs that wait for a long time, or forever. They keep every promise under any faults. */
import { type EventEmitter, once } from 'node:events';
import zookeeper from 'node-zookeeper-client';
import {
  type ClientFunction,
  constants,
  withOwnLibrary,
  type ZooKeeper,
} from '../../../../reports/api/index.ts';
import { acquire, createPlace, placesIn, predecessor, takePlaceAgain } from './lock.ts';
import { type Clients, UNNOTICED } from './recipe.ts';
import {
  changeOf,
  disconnected,
  eachSession,
  ensure,
  ignoring,
  inBackground,
  insist,
  isLost,
  isMissing,
  isTaken,
  onChange,
  remove,
  withSessions,
} from './steady.ts';

const { ZOO_EPHEMERAL, ZOO_SESSION_EVENT } = constants;

/** As in the manual: the process ends with its session. */
const service =
  (code: ClientFunction): ClientFunction =>
  (zk, context) =>
    code(
      zk.on('close', () => process.exit()),
      context,
    );

const stay = (): Promise<never> => new Promise(() => undefined);

/** Until the watch fires. Unlike `changeOf`, it goes on waiting while the connection is lost. */
const eventOf = (watch: (watcher: (type: number) => void) => Promise<unknown>): Promise<void> =>
  new Promise((resolve) => {
    inBackground(
      insist(() => watch((type) => type !== ZOO_SESSION_EVENT && resolve())).catch(ignoring(isMissing)),
    );
  });

const author = service(async (zk, { sleep }) => {
  await ensure(zk, '/config');
  for (let version = 0; ; version++) {
    await sleep('1500ms');
    await insist(() => zk.set('/config', String(version), -1));
  }
});

const isOwn = (zk: ZooKeeper, path: string): Promise<boolean> =>
  insist(() => zk.exists(path, false)).then(
    (stat) => stat.createdInThisSession,
    () => false,
  );

const standby = service((zk) => eventOf((watcher) => zk.w_exists('/shutdown', watcher)));

const firstChange = (rest: (zk: ZooKeeper) => unknown): ClientFunction =>
  service(async (zk) => {
    await ensure(zk, '/config');
    const watcher = onChange(() => zk.get('/config', false));
    await insist(() => zk.w_get('/config', watcher));
    await rest(zk);
  });

/** Follows the first three changes, and then has enough. */
const threeChanges: ClientFunction = (first) => {
  let left = 3;
  eachSession(first, (zk) => {
    const read = async (): Promise<unknown> =>
      left > 0 && insist(() => zk.w_get('/config', watcher)).catch(ignoring(isMissing));
    const watcher = onChange(() => Promise.resolve(left--).then(read));
    inBackground(read());
  });
};

/** What compilers make of an async function for old engines: each call has a promise of its own. */
function compiled(steps: Generator<unknown, void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const step = ({ done, value }: IteratorResult<unknown>): void => {
      if (done === true) return resolve();
      new Promise((adopt) => {
        adopt(value);
      })
        .then((result) => step(steps.next(result)))
        .catch(reject);
    };
    step(steps.next());
  });
}

const bundled = service((zk) =>
  compiled(
    (function* () {
      const watcher = onChange(() => zk.get('/config', false));
      yield insist(() => zk.w_exists('/config', watcher)).catch(ignoring(isMissing));
      yield once(zk as unknown as EventEmitter, 'close');
    })(),
  ),
);

/** Registers again if somebody deletes its znode. It says nothing about itself. */
const registration: ClientFunction = (first, { name }) =>
  withSessions(first, async (zk) => {
    await ensure(zk, `/${name}`, ZOO_EPHEMERAL);
    await changeOf(zk, `/${name}`);
  });

const renewal = service(async (zk, { name, sleep }) => {
  await ensure(zk, `/${name}`, ZOO_EPHEMERAL);
  for (;;) {
    await sleep('200ms');
    await ensure(zk, `/${name}`, ZOO_EPHEMERAL);
  }
});

/** Makes sure each second that a shared znode exists, and never waits to own it. */
const sharedRenewal = service(async (zk, { sleep }) => {
  for (;;) {
    await zk.create('/master', '', ZOO_EPHEMERAL).catch(() => undefined);
    await sleep('1s');
  }
});

/** Watches the member before it, to notice its failure. It may be in the ring twice, and never needs to be first. */
const ringMember: ClientFunction = (first) =>
  withSessions(first, async (zk) => {
    await ensure(zk, '/ring');
    const mine = await takePlaceAgain(zk, '/ring');
    for (;;) await changeOf(zk, `/ring/${predecessor(await placesIn(zk, '/ring'), mine) ?? mine}`);
  });

/** A lost answer leaves it in the group twice, which harms nobody. */
const member = (look: (zk: ZooKeeper, sleep: (time: string) => Promise<void>) => Promise<unknown>) =>
  service(async (zk, { sleep }) => {
    await ensure(zk, '/members');
    await insist(() => createPlace(zk, '/members/m-'));
    for (;;) await look(zk, sleep);
  });

const watchingMember = member((zk) => eventOf((watcher) => zk.w_get_children('/members', watcher)));
const pollingMember = member((zk, sleep) => placesIn(zk, '/members').then(() => sleep('500ms')));

const peer = (other: string): ClientFunction =>
  service(async (zk, { name }) => {
    await ensure(zk, `/${name}`, ZOO_EPHEMERAL);
    for (;;) await eventOf((watcher) => zk.w_exists(`/${other}`, watcher));
  });

/** The winner and the others all watch the same znode. */
const controller: ClientFunction = (first) =>
  withSessions(first, async (zk) => {
    await ensure(zk, '/controller', ZOO_EPHEMERAL);
    await changeOf(zk, '/controller');
  });

/** The leader does a job now and then, and looks every second whether it still leads. */
const cron = service(async (zk, { sleep, enter, leave }) => {
  for (let second = 0; ; second++) {
    await ensure(zk, '/cron', ZOO_EPHEMERAL);
    if ((await isOwn(zk, '/cron')) && second % 9 === 0) {
      enter('job', UNNOTICED);
      await sleep('2s');
      leave('job');
    }
    await sleep('1s');
  }
});

/** Each leads one shard, and stands by for the other. */
const shards = (...paths: readonly string[]): ClientFunction =>
  service(async (zk, { sleep }) => {
    const stand = async (path: string): Promise<void> => {
      await ensure(zk, path, ZOO_EPHEMERAL);
      if (await isOwn(zk, path)) return;
      const watcher = onChange(() => stand(path));
      if (!(await insist(() => zk.w_exists(path, watcher)).catch(ignoring(isMissing)))) await stand(path);
    };
    for (const path of paths) {
      await stand(path);
      await sleep('500ms');
    }
    await stay();
  });

/** Like `shards`, but its function awaits the other shard, as a client in a deadlock does. */
const awaitingShards = (...paths: readonly string[]): ClientFunction =>
  service(async (zk, { sleep }) => {
    for (const path of paths) {
      await ensure(zk, path);
      await acquire(zk, path);
      await sleep('500ms');
    }
    await stay();
  });

const holder = service(async (zk) => {
  await ensure(zk, '/lock');
  await acquire(zk, '/lock');
  await stay();
});

const twoCandidates: ClientFunction = (zk, context) =>
  Promise.all([holder(zk, context), holder(zk, context)]);

const orderedLocks = service(async (zk, { sleep }) => {
  for (const queue of ['/a', '/b']) await ensure(zk, queue);
  for (;;) {
    const locks = [await acquire(zk, '/a'), await acquire(zk, '/b')];
    await Promise.race([sleep('700ms'), disconnected(zk)]);
    for (const { path } of locks) await remove(zk, path);
  }
});

/** Waits for `size` members, who may never come. It leaves its last watch behind. */
const barrier =
  (size: number): ClientFunction =>
  (first, { name }) => {
    let hasPassed = false;
    eachSession(first, (zk) => {
      const look = async (): Promise<void> => {
        if (!hasPassed)
          hasPassed = (await insist(() => zk.w_get_children('/barrier', watcher))).length >= size;
      };
      const watcher = onChange(look);
      if (hasPassed) return;
      const arrived = ensure(zk, '/barrier').then(() => ensure(zk, `/barrier/${name}`, ZOO_EPHEMERAL));
      inBackground(arrived.then(look));
    });
  };

const producer = service(async (zk, { sleep }) => {
  await ensure(zk, '/queue');
  for (let item = 0; item < 3; item++) {
    await zk.create('/queue/item-', '', constants.ZOO_PERSISTENT_SEQUENTIAL).catch(ignoring(isLost));
    await sleep('1s');
  }
});

const consumer = service(async (zk) => {
  await ensure(zk, '/queue');
  for (;;) {
    let wake = (): void => undefined;
    const woken = new Promise<void>((resolve) => {
      wake = resolve;
    });
    const items = await insist(() => zk.w_get_children('/queue', () => wake()));
    for (const item of items) await remove(zk, `/queue/${item}`);
    await woken;
  }
});

/** Hears of changes as events of its client. */
const cache = service(async (zk) => {
  const read = (): void => inBackground(insist(() => zk.get('/config', true)));
  await insist(() => zk.create('/config', '', 0)).catch(ignoring(isTaken));
  zk.on('changed', read);
  read();
  await new Promise((resolve) => {
    process.once('SIGTERM', resolve);
  });
});

type NodeClient = zookeeper.Client & {
  exists(path: string, watcher: () => void, callback: (error: Error | null, stat: unknown) => unknown): void;
};

/** Calls `use` in each session of node-zookeeper-client, and again after each lost connection. */
const withNodeClient = (use: (client: NodeClient, name: string) => void): ClientFunction =>
  withOwnLibrary(({ connectString, name }) => {
    const open = (): void => {
      const client = zookeeper.createClient(connectString, { sessionTimeout: 4000 });
      client.on('state', (state) => state.name === 'SYNC_CONNECTED' && use(client, name));
      client.once('expired', open);
      client.connect();
    };
    open();
  });

const ignore = (): undefined => undefined;

const nodeRegistration = withNodeClient((client, name) =>
  client.create(`/${name}-`, zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL, ignore),
);
const nodeStandby = withNodeClient((client) => client.exists('/shutdown', ignore, ignore));
const nodeController = withNodeClient((client) => {
  const stand = (): void =>
    client.create('/controller', zookeeper.CreateMode.EPHEMERAL, () =>
      client.exists('/controller', stand, (error, stat) => !error && stat === null && stand()),
    );
  stand();
});

const all = (code: ClientFunction): Clients => ({ alice: code, bob: code, carol: code });

export const SERVICES: Readonly<Record<string, Clients>> = {
  'standbys that wait for an order': all(standby),
  'watchers of the first change': { alice: firstChange(ignore), bob: firstChange(stay), carol: author },
  'a watcher of three changes': { alice: threeChanges, bob: author },
  'a compiled watcher': { alice: bundled, bob: author },
  'a cache with events': { alice: cache, bob: author },
  'registrations that watch themselves': all(registration),
  'registrations that are renewed': { alice: renewal, bob: renewal },
  'members of a group': { alice: watchingMember, bob: watchingMember, carol: pollingMember },
  'peers that watch each other': { alice: peer('bob'), bob: peer('carol'), carol: peer('alice') },
  'a controller and its standbys': all(controller),
  'a leader with a rare job': { alice: cron, bob: cron },
  'leaders of two shards': { alice: shards('/a', '/b'), bob: shards('/b', '/a') },
  'a holder that stays': all(holder),
  'two candidates in one process': { alice: twoCandidates, bob: holder },
  'two locks in one order': { alice: orderedLocks, bob: orderedLocks },
  'a barrier that fills': all(barrier(2)),
  'a barrier that never fills': all(barrier(4)),
  'consumers of a queue': { alice: producer, bob: consumer, carol: consumer },
  'registrations with node-zookeeper-client': all(nodeRegistration),
  'standbys with node-zookeeper-client': all(nodeStandby),
  'a controller with node-zookeeper-client': all(nodeController),
  'renewals of a shared znode': all(sharedRenewal),
  'members of a ring': all(ringMember),
  'leaders that await the other shard': {
    alice: awaitingShards('/a', '/b'),
    bob: awaitingShards('/b', '/a'),
  },
};
