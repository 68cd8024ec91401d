import { describe, expect, it } from 'vitest';
import {
  type ClientFunction,
  constants,
  explain,
  simulate,
  type ZooKeeper,
} from '../../../../../reports/api/index.ts';
import { originOf } from '../../../../../reports/api/origin.ts';
import { writeScenario } from '../../../../../scenarios/format/scenario.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';
import {
  brokenIn,
  candidate,
  changeOf,
  type Clients,
  evidenceOf,
  ignore,
  later,
  never,
  run,
} from './waiting-code.ts';

const stay = (): Promise<never> => new Promise(() => undefined);

/** The server gets alice's first create after 2 s, but she gets no answer. */
const LOST_ANSWER =
  '{ at: 2s, hold: [zk1, alice], oneWay: true, for: 2s }, { at: 3900ms, disconnect: [alice, zk1] }';

const pollingLock: ClientFunction = async (zk, { sleep, enter, leave }) => {
  await sleep('2s');
  while ((await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(ignore)) === undefined)
    await sleep('300ms');
  enter('work');
  await sleep('200ms');
  leave('work');
  await zk.delete_('/lock');
};

const author: ClientFunction = async (zk, { sleep }) => {
  await zk.create('/config', '0', 0);
  for (const data of ['1', '2', '3']) {
    await sleep('2s');
    await zk.set('/config', data, -1);
  }
};

const listener = (watchesAgain: boolean): ClientFunction =>
  later(async (zk) => {
    const onChange = (): void =>
      void (watchesAgain ? zk.w_get('/config', onChange) : zk.get('/config', false));
    await zk.w_get('/config', onChange);
  });

const untilVersion3: ClientFunction = (zk) =>
  new Promise<void>((resolve) => {
    void zk.w_get(
      '/config',
      () => void zk.get('/config', false).then(([{ version }]) => version === 3 && resolve()),
    );
  });

/** Waits for the lock by a watch, and takes every refusal to mean that another client has it. */
async function lock(zk: ZooKeeper, path: string): Promise<void> {
  while ((await zk.create(path, '', constants.ZOO_EPHEMERAL).catch(ignore)) === undefined)
    await changeOf(zk, path);
}

const childrenChange = (zk: ZooKeeper, path: string): Promise<unknown> =>
  new Promise((resolve) => {
    zk.w_get_children(path, resolve).catch(resolve);
  });

/** A lock whose waiters all watch the children. A client queues again if an answer is lost. */
async function herdLock(zk: ZooKeeper, queue: string): Promise<void> {
  let mine: string | undefined;
  while (mine === undefined)
    mine = await zk.create(`${queue}/n-`, '', constants.ZOO_EPHEMERAL_SEQUENTIAL).catch(ignore);
  while (`${queue}/${(await zk.get_children(queue, false)).sort()[0]}` !== mine)
    await childrenChange(zk, queue);
}

/** Takes a second lock while it works under the first one. It listens to its session, as a service does. */
const nested =
  (first: string, second: string, take = lock): ClientFunction =>
  async (zk, { sleep, enter }) => {
    zk.on('close', ignore);
    if (take === herdLock) await zk.create(first, '', 0);
    await take(zk, first);
    enter(first);
    await sleep('1s');
    await take(zk, second);
  };

const awaitsEnd =
  (own: string, other: string, wait = changeOf): ClientFunction =>
  async (zk, { sleep }) => {
    await zk.create(own, '', constants.ZOO_EPHEMERAL);
    await sleep('1s');
    await wait(zk, other);
  };

/** The promise is made first, and the watch is set outside of its executor. */
async function deferredChangeOf(zk: ZooKeeper, path: string): Promise<void> {
  let wake = (): void => undefined;
  const woken = new Promise<void>((resolve) => {
    wake = resolve;
  });
  await zk.w_exists(path, wake).catch(ignore);
  await woken;
}

/** After apache/kafka #5101: a repeated write meets its own first attempt, so the winner thinks that it has lost. */
const controller: ClientFunction = async (zk, { report }) => {
  const raiseEpoch = (): Promise<unknown> =>
    zk.set('/epoch', 'next', 0).catch((error: unknown) => String(error).includes('-4 ') && raiseEpoch());
  await zk.create('/epoch', '', 0).catch(ignore);
  const isFirst = await zk.create('/controller', '', constants.ZOO_EPHEMERAL).catch(ignore);
  if (isFirst !== undefined && (await raiseEpoch()) !== false) report('leads');
  else await changeOf(zk, '/controller');
};

const LOST_SET =
  '{ when: { event: invoked, on: alice, with: { body: setData } }, hold: [zk1, alice], oneWay: true, for: 2s }, { at: 1900ms, disconnect: [alice, zk1] }';

const listening =
  (code: ClientFunction): ClientFunction =>
  (zk, context) =>
    code(zk.on('close', ignore), context);

/** Makes sure each second that `/master` exists, and never waits to own it. */
const renewal: ClientFunction = async (zk, { sleep }) => {
  await sleep('2s');
  for (;;) {
    await zk.create('/master', '', constants.ZOO_EPHEMERAL).catch(ignore);
    await sleep('1s');
  }
};

/** Queues, and then watches a znode before its own that has already gone. */
const behindGone =
  (wait = changeOf): ClientFunction =>
  async (zk) => {
    const gone = await zk.create('/n-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL);
    await zk.create('/n-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL);
    await zk.delete_(gone, -1);
    await wait(zk, gone);
  };

/** A member of a ring watches the member before it. It may be in the ring twice, and never needs to be first. */
const ringMember: ClientFunction = async (zk, context) => {
  await candidate(zk, context);
  await stay();
};

const failedRead: ClientFunction = (zk) =>
  new Promise((resolve) => void zk.w_get('/missing', resolve).catch(ignore));

const withDeadline =
  (code: ClientFunction): ClientFunction =>
  (zk, context) => {
    context.within('6s', 'done');
    return code(zk, context);
  };

describe('code-progresses', () => {
  it.each<[string, Clients, string, string?]>([
    [
      'only notes that its session has ended',
      { alice: (zk) => changeOf(zk.on('close', ignore), '/') },
      'ended with its session',
      '{ at: 2s, expire: alice }',
    ],
    [
      'does so just before the end, during a fault',
      { alice: (zk) => changeOf(zk.on('close', ignore), '/') },
      'ended with its session',
      '{ at: 1s, pause: bob }, { at: 11s, expire: alice }',
    ],
    ['awaits a watch that has fired', { alice: later(untilVersion3), bob: author }, 'was not set again'],
    ['awaits a watch that a failed read has not set', { alice: failedRead }, '/missing has left no watch'],
    ['watches a predecessor that has gone', { alice: behindGone() }, 'deleted before the watch was set'],
    [
      'does so just before the end',
      {
        alice: (zk, context) =>
          context.sleep('12500ms').then(() => behindGone(deferredChangeOf)(zk, context)),
      },
      'deleted before the watch was set',
    ],
    [
      'may wait only at another path',
      {
        alice: (zk, context) => {
          context.mayWait('/miss');
          return failedRead(zk, context);
        },
      },
      "mayWait('/missing')",
    ],
  ])('is broken by a client that %s, also in the replay', async (_what, clients, evidence, faults) => {
    const result = await run(clients, faults);
    expect(brokenIn(result)).toEqual(['code-progresses']);
    expect(evidenceOf(result)).toContain(evidence);
    const recorded = originOf(result)?.plan ?? expect.unreachable();
    const saved = planOf(writeScenario(recorded));
    expect(saved.places).toEqual(recorded.places);
    expect(Object.keys(saved.places?.alice ?? {})[0]).toMatch(/(code-progresses\.test|waiting-code)\.ts:/);
    expect(brokenIn(simulate(saved))).toEqual(['code-progresses']);
  });

  it.each<[string, Clients, string, string?]>([
    [
      'has won, and thinks that it has lost',
      { alice: controller, bob: later(controller) },
      'client alice waits for its own znode /controller',
      LOST_SET,
    ],
    ['does so as a service', { alice: listening(controller) }, 'its own znode /controller', LOST_SET],
    ['only awaits the end of its own znode', { alice: awaitsEnd('/a', '/a') }, 'its own znode /a'],
    ['takes its lock twice', { alice: nested('/a', '/a') }, 'its own znode /a'],
    [
      'wants the lock of a client that wants its lock',
      { alice: nested('/a', '/b'), bob: nested('/b', '/a') },
      'client alice waits for /b of bob\nbut bob waits for /a of alice',
    ],
    [
      'is one of three in a cycle',
      { alice: nested('/a', '/b'), bob: nested('/b', '/c'), carol: nested('/c', '/a') },
      'but bob waits for /c of carol, who waits for /a of alice',
    ],
    [
      'is in a cycle of watches on children',
      { alice: nested('/a', '/b', herdLock), bob: nested('/b', '/a', herdLock) },
      'but bob waits for /a/n-0000000000 of alice',
    ],
    [
      'awaits the end of a client that awaits its end',
      { alice: awaitsEnd('/a', '/b'), bob: awaitsEnd('/b', '/a', deferredChangeOf) },
      'but bob waits for /a of alice',
    ],
    [
      'watches the children behind its own znode',
      {
        alice: async (zk, { sleep }) => {
          await zk.create('/a', '', 0);
          await sleep('2s');
          await herdLock(zk, '/a');
        },
      },
      'owns /a/n-0000000000, and has asked for another place behind it',
      LOST_ANSWER,
    ],
    [
      'queues behind its own znode',
      { alice: candidate },
      'owns /queue/n-0000000000, and has asked for another place behind it',
      LOST_ANSWER,
    ],
    [
      'polls for a lock that it has',
      { alice: pollingLock, bob: later(pollingLock) },
      'the answer to that create was lost',
      LOST_ANSWER,
    ],
    [
      'releases its lock while it is told of a lost connection',
      {
        alice: async (zk, { sleep }) => {
          zk.once('connecting', () => void zk.delete_('/lock', -1).catch(ignore));
          for (;;) {
            await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(ignore);
            await sleep('1s');
          }
        },
        bob: pollingLock,
      },
      'its delete has failed',
      '{ at: 3500ms, disconnect: [alice, zk1] }',
    ],
    [
      'awaits a watch that has fired, while it listens to its session',
      { alice: later((zk, context) => untilVersion3(zk.on('close', ignore), context)), bob: author },
      'has not seen the change of /config',
    ],
    [
      'watches a predecessor that has gone, and listens',
      { alice: listening(behindGone()) },
      'deleted before',
    ],
    [
      'watches a lock that has been released',
      {
        alice: async (zk, { sleep }) => {
          await sleep('1s');
          await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(() => sleep('2s'));
          await changeOf(zk, '/lock');
        },
        bob: async (zk, { sleep }) => {
          await lock(zk, '/lock');
          await sleep('2s');
          await zk.delete_('/lock', -1);
        },
      },
      'deleted before the watch was set',
    ],
    ['awaits a watch that was not set, and listens', { alice: listening(failedRead) }, 'has left no watch'],
  ])('only suspects a client that %s, until it sets a deadline', async (_what, clients, signs, faults) => {
    const result = await run(clients, faults);
    expect(result.outcome).not.toBe('failed');
    expect(result.waiting?.find(({ client }) => client === 'alice')?.suspicion?.lines.join('\n')).toContain(
      signs,
    );
    const due = await run({ ...clients, alice: withDeadline(clients.alice ?? expect.unreachable()) }, faults);
    expect(brokenIn(due)).toEqual(['deadlines-met']);
    expect(evidenceOf(due)).toContain(signs);
  });

  it.each<[string, string, Clients, string?]>([
    [
      'forgotten-znode',
      'a renewal whose answer was lost',
      { alice: renewal, bob: later(renewal) },
      LOST_ANSWER,
    ],
    [
      'forgotten-znode',
      'a member that is in a ring twice',
      { alice: ringMember, bob: later(ringMember) },
      LOST_ANSWER,
    ],
    [
      'waits-for-own-znode',
      'a registration that watches itself',
      {
        alice: async (zk) => {
          for (;;) {
            await zk.create('/alice', '', constants.ZOO_EPHEMERAL).catch(ignore);
            await changeOf(zk, '/alice');
          }
        },
      },
    ],
    [
      'wait-cycle',
      'two leaders of shards, each a standby for the other',
      { alice: nested('/shard-a', '/shard-b'), bob: nested('/shard-b', '/shard-a') },
    ],
    [
      'deleted-before-watch',
      'a deputy that awaits the next master',
      {
        alice: async (zk, { sleep }) => {
          await sleep('1s');
          await zk.create('/master', '', constants.ZOO_EPHEMERAL).catch(() => sleep('2s'));
          await changeOf(zk, '/master');
        },
        bob: (zk, { sleep }) => lock(zk, '/master').then(() => sleep('2s').then(() => zk.close())),
      },
    ],
    [
      'missed-change',
      'a service that wants one change, and stays until its session ends',
      {
        alice: later((zk) => {
          let stop = (): void => undefined;
          zk.on('close', () => stop());
          return new Promise<void>((resolve) => {
            stop = resolve;
            void zk.w_get('/config', ignore);
          });
        }),
        bob: author,
      },
    ],
    [
      'nothing-can-wake',
      'a service that reads an optional znode, and stays until a signal',
      {
        alice: (zk) =>
          new Promise((resolve) => {
            process.once('SIGTERM', resolve);
            zk.w_get('/missing', ignore).catch(ignore);
          }),
      },
    ],
  ])('is kept by correct code that looks like %s: %s', async (rule, _what, clients, faults) => {
    const result = await run(clients, faults);
    expect(result.outcome).not.toBe('failed');
    expect(result.waiting?.[0]).toMatchObject({ client: 'alice', suspicion: { rule } });
    expect(simulate(originOf(result)?.plan ?? expect.unreachable(), { seed: 1 }).outcome).toBe(
      result.outcome,
    );
  });

  it('suspects no wait that `mayWait` allows', async () => {
    const alice: ClientFunction = (zk, context) => {
      context.mayWait('/master');
      return renewal(zk, context);
    };
    const { waiting } = await run({ alice }, LOST_ANSWER);
    expect(waiting?.map(({ client, suspicion }) => [client, suspicion])).toEqual([['alice', undefined]]);
  });

  it.each<[string, Clients, string?]>([
    ['a wait for a znode that nobody creates', { alice: never }],
    ['a callback that wants the first change only', { alice: listener(false), bob: author }],
    [
      'a leader that says so, and watches its own znode',
      {
        alice: async (zk, { report }) => {
          await lock(zk, '/leader');
          report('leads');
          await changeOf(zk, '/leader');
        },
        bob: later((zk) => lock(zk, '/leader')),
      },
    ],
    [
      'a worker that awaits a message in its own znode',
      {
        alice: awaitsEnd(
          '/a',
          '/a',
          (zk, path) => new Promise((resolve) => void zk.w_get(path, () => resolve())),
        ),
      },
    ],
    [
      'a cycle that a timer will end',
      {
        alice: nested('/a', '/b'),
        bob: nested('/b', '/a', (zk, path) =>
          Promise.race([lock(zk, path), new Promise<void>((resolve) => void setTimeout(resolve, 60_000))]),
        ),
      },
    ],
    [
      'a member of a group that awaits others',
      {
        alice: async (zk) => {
          await zk.create('/m-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL);
          await childrenChange(zk, '/');
        },
      },
    ],
    [
      'a watcher of one change that then awaits an event',
      {
        alice: async (zk, context) => {
          const closed = new Promise((resolve) => void zk.once('close', resolve));
          await context.sleep('1s');
          await Promise.race([closed, untilVersion3(zk, context)]);
        },
        bob: author,
      },
    ],
    ['a standby behind a living leader', { alice: candidate, bob: later(candidate) }],
    [
      'two candidates in one process',
      { alice: (zk, context) => Promise.all([candidate(zk, context), candidate(zk, context)]) },
    ],
    [
      'a client that polls behind a living holder',
      { alice: (zk) => zk.create('/lock', '', constants.ZOO_EPHEMERAL), bob: pollingLock },
    ],
    [
      'a client that waits for one change with a timeout, and works on',
      {
        alice: later(async (zk, { sleep }) => {
          await Promise.race([changeOf(zk, '/config'), sleep('1m')]);
          await zk.get('/config', false);
          await sleep('1m');
        }),
        bob: author,
      },
    ],
    [
      'a listener whose connection is dead, unnoticed',
      { carol: listener(true), bob: author },
      '{ when: { event: watchEvent, on: carol }, disconnect: [carol, zk1], told: nobody }',
    ],
    ['a listener that watches again', { alice: listener(true), bob: author }],
    [
      'a loop that has seen every change',
      {
        alice: later(async (zk) => {
          for (;;) await changeOf(zk, '/config');
        }),
        bob: author,
      },
    ],
    [
      'a reader of a configuration that does not exist',
      {
        alice: async (zk) => {
          await zk.get('/config', false).catch(ignore);
          await changeOf(zk, '/config');
        },
      },
    ],
    [
      'a consumer of an empty queue',
      {
        alice: (zk) =>
          new Promise((resolve) => {
            void zk.w_get_children('/', resolve);
          }),
      },
    ],
    [
      'a client that needed one change only',
      {
        alice: later(async (zk) => {
          await changeOf(zk, '/config');
          await zk.get('/config', false);
          await stay();
        }),
        bob: author,
      },
    ],
    [
      'a service that listens and stays',
      {
        alice: async (zk) => {
          await zk.w_exists('/flag', ignore).catch(ignore);
          await stay();
        },
      },
    ],
    [
      'a service that listens until its session ends',
      {
        alice: async (zk) => {
          await zk.w_exists('/flag', ignore).catch(ignore);
          await new Promise((resolve) => {
            zk.once('close', resolve);
          });
        },
      },
    ],
    [
      'a service that renews its registration',
      {
        alice: async (zk, { sleep }) => {
          for (;;) {
            await sleep('2s');
            await zk.create('/alice', '', constants.ZOO_EPHEMERAL).catch(ignore);
          }
        },
      },
      LOST_ANSWER,
    ],
    [
      'a member that awaits the next member',
      {
        alice: async (zk) => {
          await zk.create('/ring', '', 0);
          await zk.create('/ring/m-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL);
          await changeOf(zk, '/ring/m-0000000001');
        },
      },
    ],
    [
      'a service that closes its client while it watches',
      {
        alice: (zk) => {
          setTimeout(() => zk.close(), 1000);
          return changeOf(zk.on('close', ignore), '/');
        },
      },
    ],
    [
      'a wait that is intended',
      {
        alice: (zk, context) => {
          context.mayWait('/missing');
          return failedRead(zk, context);
        },
      },
    ],
  ])('is kept by %s', async (_what, clients, faults) => {
    expect(evidenceOf(await run(clients, faults))).toBe('');
  });

  it.each<[string, (zk: ZooKeeper) => Promise<unknown>]>([
    ['has no parameter', () => new Promise(() => undefined)],
    ['has a parameter', () => new Promise((_resolve) => undefined)],
    ['is bound', () => new Promise(((_resolve: unknown) => undefined).bind(null))],
    [
      'calls a helper that listens',
      (zk) => new Promise((resolve) => void Reflect.apply(Reflect.get(zk, 'once'), zk, ['close', resolve])),
    ],
  ])('is kept by a watcher of one change that stays with a Promise whose executor %s', async (_how, rest) => {
    const alice: ClientFunction = async (zk, context) => {
      await listener(false)(zk, context);
      await rest(zk);
    };
    expect(evidenceOf(await run({ alice, bob: author }))).toBe('');
  });

  it('is broken whatever the text of the executor says', async () => {
    const wait = (zk: ZooKeeper, path: string): Promise<void> =>
      new Promise(
        (...settlers) => void zk.w_exists(path, () => path !== 'zk.once(' && settlers[0]()).catch(ignore),
      );
    expect(brokenIn(await run({ alice: behindGone(wait) }))).toEqual(['code-progresses']);
  });

  const withFixedPlace = (text: string): string =>
    text.replaceAll(/\S*LINE|\S*waiting-code\.ts:\d+:\d+/g, '/app/lock.ts:12:8');

  it('names the watch that was not set again, and what each client waits for', async () => {
    const broken = evidenceOf(await run({ alice: later(untilVersion3), bob: author }));
    expect(withFixedPlace(broken).split('\n')).toEqual([
      'client alice waits at 3.029 s with no watch, request or timer that could wake it',
      'but its watch on /config fired at 3.027 s, and was not set again',
      "if that is intended, say so in its code: mayWait('/config')",
      'alice has waited since 3.029 s for a promise of its own, with no watch or listener set, at /app/lock.ts:12:8',
      'bob has waited since 3.027 s for a timer that ends at 5.027 s, at /app/lock.ts:12:8',
    ]);
  });

  it('explains each suspicion below the wait of its client', async () => {
    const kept = explain(await run({ alice: candidate, bob: later(candidate) }, LOST_ANSWER));
    expect(kept).toMatch(/^kept: no promise was broken, and no expectation was missed\n/);
    expect(withFixedPlace(kept.slice(kept.indexOf('  alice has waited'))).split('\n')).toEqual([
      '  alice has waited since 5.911 s for its watch on /queue/n-0000000001 (an ephemeral of bob), at /app/lock.ts:12:8',
      '    client alice owns /queue/n-0000000000, and has asked for another place behind it',
      '    but that znode stays as long as its session: it was created at 3.026 s, and the answer to that create was lost',
      "    that is no proof of a hang; if the client has to get on, set a deadline in its code: within('10s', 'done')",
      "    if that is intended, say so in its code: mayWait('/queue')",
      '  bob has waited since 4.028 s for its watch on /queue/n-0000000000 (an ephemeral of alice), at /app/lock.ts:12:8',
      '    client bob waits for /queue/n-0000000000 of alice',
      '    but alice waits for /queue/n-0000000001 of bob',
      "    that is no proof of a hang; if the client has to get on, set a deadline in its code: within('10s', 'done')",
      "    if that is intended, say so in its code: mayWait('/queue')",
    ]);
  });
});
