import { connect } from 'node:net';
import { describe, expect, it } from 'vitest';
import {
  type ClientFunction,
  type RunResult,
  withOwnLibrary,
  ZooKeeper,
  simulate,
} from '../../../../reports/api/index.ts';
import { originOf } from '../../../../reports/api/origin.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { planOf as planOfFile } from '../../../support/scenarios/scenario-text.ts';
import { worker } from '../../../reports/api/recipes/manual-lock.ts';
import { brokenIn, planOf } from '../plans.ts';
import { simulateOnce } from '../../../support/reports/simulate-once.ts';

const run = (clients: Readonly<Record<string, ClientFunction>>, faults = ''): Promise<RunResult> =>
  simulateOnce(
    planOf(`
ensemble: { servers: [zk1], tickTime: 500ms }
clients: { alice: { session: 4s }, bob: { session: 4s } }
timeline: [${faults}]
duration: 20s`),
    { seed: 1, clients },
  );

const fail = (): never => {
  throw new Error('no');
};
const ignore = (): undefined => undefined;
const FAILURE = /^code-survives: .*alice.*Error: no\nat \S*virtual-process\.test\.ts:\d+/s;

describe('the process belongs to the client', () => {
  it.each<[string, 'exits' | 'fails' | 'lives', () => unknown]>([
    ['exit', 'exits', () => process.exit(3)],
    ['exit in a timer', 'exits', () => setTimeout(() => process.exit(), 1)],
    ['exit in a Promise that nobody awaits', 'exits', () => Promise.resolve().then(() => process.exit())],
    [
      'exit that is caught',
      'exits',
      () =>
        Promise.resolve()
          .then(() => process.exit())
          .catch(ignore),
    ],
    ['abort', 'exits', () => process.abort()],
    ['SIGTERM', 'exits', () => process.kill(process.pid)],
    ['signal 9', 'exits', () => process.kill(process.pid, 9)],
    ['signal 0', 'lives', () => process.kill(process.pid, 0)],
    ['a signal with a listener', 'lives', () => process.on('SIGINT', ignore).kill(process.pid, 'SIGINT')],
    [
      'a signal whose listener exits',
      'exits',
      () => process.once('SIGTERM', () => process.exit()).kill(process.pid),
    ],
    ['a listener of exit that throws', 'fails', () => process.on('exit', fail).exit()],
    ['an exit code', 'lives', () => (process.exitCode = 3)],
    ['a rejection', 'fails', () => Promise.resolve().then(fail)],
    [
      'a rejection that is handled too late',
      'fails',
      () => {
        const promise = Promise.resolve().then(fail);
        setTimeout(() => void promise.catch(ignore), 1);
      },
    ],
    [
      'a rejection with a listener',
      'lives',
      () => Promise.resolve(process.on('unhandledRejection', ignore)).then(fail),
    ],
    ['an error in a microtask', 'fails', () => queueMicrotask(fail)],
    ['an error with a listener', 'lives', () => process.on('uncaughtException', ignore).nextTick(fail)],
  ])('after %s, it %s, and the others go on', async (_, end, act) => {
    const ofTest = (): unknown => [
      process.exitCode,
      process.listeners('SIGINT'),
      process.listeners('uncaughtException'),
    ];
    const before = ofTest();
    let isThere: boolean | undefined;
    const result = await run({
      alice: async (zk) => {
        await zk.create('/alice', '', 1);
        act();
      },
      bob: async (zk, { sleep }) => {
        await sleep('8s');
        isThere = await zk.pathExists('/alice');
      },
    });
    expect(isThere).toBe(end === 'lives');
    expect(brokenIn(result)).toEqual(end === 'fails' ? [expect.stringMatching(FAILURE)] : []);
    expect(ofTest()).toEqual(before);
  });
});

describe('a client that is used again after close', () => {
  it.each<[string, ClientFunction]>([
    ['expire: alice', (zk) => zk.once('close', () => zk.connect({}, ignore))],
    ['crash: zk1, restartAfter: 1s', (zk) => zk.on('close', zk.init).on('connecting', () => zk.close())],
  ])('fails the run with the source location and advice (%s)', async (fault, alice) => {
    expect(brokenIn(await run({ alice }, `{ at: 3s, ${fault} }`))).toEqual([
      expect.stringMatching(/aborts the process.*new ZooKeeper.*\nat \S*virtual-process\.test\.ts:\d+/),
    ]);
  });
});

describe('several sessions of one process', () => {
  it.each([
    ['pause: alice, for: 7s', 3, 0],
    ['isolate: alice, for: 7s', 3, 0],
    ['expire: alice', 3, 0],
    ['crash: alice', 0, 0],
    ['crash: alice, power: lost, restartAfter: 1s', 0, 3],
    ['disconnect: [alice, zk1]', 3, 3],
  ])('are all affected by %s, also in the replay', async (fault, losses, ephemerals) => {
    const seen = { losses: 0, ephemerals: -1 };
    const result = await run(
      {
        alice: async (first) => {
          for (const zk of [
            first,
            new ZooKeeper(first.config).init({}),
            new ZooKeeper(first.config).init({}),
          ])
            await zk.once('connecting', () => seen.losses++).create('/n-', '', 3);
        },
        bob: async (zk, { sleep }) => {
          await sleep('15s');
          seen.ephemerals = (await zk.get_children('/')).length - 1;
        },
      },
      `{ at: 3s, ${fault} }`,
    );
    expect(brokenIn(result)).toEqual([]);
    expect(seen).toEqual({ losses, ephemerals });
    const saved = planOfFile(writeScenario(originOf(result)?.plan ?? expect.unreachable()));
    expect(simulate(saved, { seed: 1 })).toMatchObject({
      verdict: result.verdict,
      fingerprint: result.fingerprint,
    });
  });

  it('can all be opened by the service itself, with the address that it has in production', async () => {
    const ids = new Set<string>();
    const open = async (): Promise<unknown> =>
      ids.add((await new ZooKeeper('zookeeper:2181').init().on_connected()).client_id);
    const result = await run({ alice: withOwnLibrary(() => Promise.all([open(), open()])) });
    expect([ids.size, brokenIn(result)]).toEqual([2, []]);
  });

  it('are at most 1000', async () => {
    const alice: ClientFunction = ({ config }) => {
      for (;;) new ZooKeeper(config).init({});
    };
    expect(brokenIn(await run({ alice }))).toEqual([
      expect.stringContaining('at most 1000 ZooKeeper clients'),
    ]);
  });

  it('cannot be opened outside of a run', () => {
    expect(() => new ZooKeeper()).toThrow('inside the function of a client');
  });
});

it('a client takes its servers in the order given, and moves when set_servers drops its own', async () => {
  const seen: string[] = [];
  const alice: ClientFunction = async () => {
    const zk = new ZooKeeper({ connect: 'zk3:2181,zk1:2181', host_order_deterministic: true });
    // The first digit of a session is the server that has opened it.
    zk.on('connect', () => seen.push(zk.client_id.slice(0, 1))).on('connecting', () => seen.push('lost'));
    await zk.init({}).on_connected();
    zk.set_servers('zk2:2181');
  };
  const plan = planOf(
    'ensemble: { servers: [zk1, zk2, zk3] }\nclients: { alice: { start: 3s } }\nduration: 5s',
  );
  expect(brokenIn(await simulateOnce(plan, { seed: 1, clients: { alice } }))).toEqual([]);
  expect(seen).toEqual(['3', 'lost', '3']);
});

// safety-lines.test.ts tests the lock of today's manual.
describe('the lock of the released manuals', () => {
  const after =
    (time: string, code: ClientFunction): ClientFunction =>
    async (zk, context) => {
      await context.sleep(time);
      await code(zk, context);
    };

  it.each([
    [
      'a lost answer',
      '{ at: 2s, hold: [zk1, alice], oneWay: true, for: 2s }, { at: 3900ms, disconnect: [alice, zk1] }',
    ],
    ['an expiry', '{ at: 4s, expire: alice }'],
    ['a partition', '{ at: 4s, isolate: alice, for: 9s }'],
  ])('lets both in, one at a time, after %s', async (_, faults) => {
    const entered: string[] = [];
    const counted: ClientFunction = (zk, context) =>
      worker(zk, {
        ...context,
        enter: (section) => {
          entered.push(context.name);
          context.enter(section);
        },
      });
    const result = await run({ alice: after('2s', counted), bob: after('4s', counted) }, faults);
    expect([entered, brokenIn(result)]).toEqual([['alice', 'bob'], []]);
  });

  it('would have two holders if it stepped down only on close', async () => {
    const holder: ClientFunction = async (zk, { sleep, enter, leave }) => {
      while ((await zk.create('/lock', '', 1).catch(ignore)) === undefined) await sleep('500ms');
      enter('work', { overlap: '3s' });
      zk.on('close', () => leave('work'));
    };
    const result = await run(
      { alice: holder, bob: after('2s', holder) },
      '{ at: 3s, isolate: alice, for: 12s }',
    );
    expect(brokenIn(result)).toEqual([expect.stringMatching(/^mutual-exclusion/)]);
  });
});

it('a library that asks for a session again and again during an election breaks no promise, and is named', async () => {
  // A connect request: its length, the session timeout, and the length of the password.
  const hello = Buffer.alloc(49);
  for (const [value, offset] of [
    [45, 0],
    [4000, 16],
    [16, 28],
  ] as const)
    hello.writeInt32BE(value, offset);
  let attempts = 0;
  const dial = (): void => {
    const socket = connect(2181, `zk${(attempts++ % 3) + 1}`, () => socket.write(hello));
    socket
      .on('error', ignore)
      .on('data', ignore)
      .on('close', () => setImmediate(dial));
  };
  const plan = planOf(
    'ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }\ntimeline: [{ at: 2s, crash: majority, restartAfter: 500ms }]\nduration: 5s',
  );
  const result = await simulateOnce(plan, { seed: 1, clients: { alice: withOwnLibrary(dial) } });
  expect(brokenIn(result)).toEqual([]);
  expect(attempts).toBeGreaterThan(100);
  // The second session gets its own session slot, because the library might still return to the first.
  expect(result.peaks.connectionAttempts?.busiest).toMatchObject({ client: 'alice', total: attempts + 1 });
});
