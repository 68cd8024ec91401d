import { describe, expect, it } from 'vitest';
import { type ClientFunction, constants, simulate } from '../../../reports/api/index.ts';
import { shownSteps } from '../../support/sim/check-history.ts';
import { HEAD, planOf } from '../../support/scenarios/scenario-text.ts';

const LOST_REQUEST = '[{ at: 3s, hold: [alice, all], for: 2s }, { at: 4900ms, disconnect: [alice, all] }]';
const idle: ClientFunction = (_zk, { sleep }) => sleep(1);

type Checks = Record<string, () => string>;

/** The first broken check, with the steps of its report as one text. */
async function failureOf(
  clients: Record<string, ClientFunction>,
  timeline = '[]',
  checks: Checks = { own: () => 'wrong' },
) {
  const plan = planOf(`${HEAD}  tickTime: 500ms\nclients: { alice: {}, bob: {} }\ntimeline: ${timeline}`);
  const { promises } = await simulate(plan, { seed: 1, clients, checks });
  const broken = promises.find(({ kept }) => !kept);
  return { steps: shownSteps(broken), evidence: broken?.evidence?.join('\n'), message: broken?.message };
}

it('the history shows the failed delete whose leftover a later create meets', async () => {
  const alice: ClientFunction = async (zk, { sleep }) => {
    await zk.create('/lock', '', constants.ZOO_EPHEMERAL);
    await sleep('3s');
    await zk.delete_('/lock', -1).catch(() => undefined);
    await sleep('20s');
  };
  const bob: ClientFunction = async (zk, { sleep, report }) => {
    await sleep('9s');
    await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(() => report('refused'));
  };
  expect((await failureOf({ alice, bob }, LOST_REQUEST)).steps).toMatch(
    /alice created \/lock.*alice got CONNECTIONLOSS from delete \/lock.*bob got NODEEXISTS/,
  );
});

it('a read that has lost its connection is told with the change that its watch would have shown', async () => {
  const alice: ClientFunction = async (zk, { sleep }) => {
    await sleep('3s');
    await zk.get('/a', true).catch(() => undefined);
  };
  const bob: ClientFunction = async (zk, { sleep }) => {
    await zk.create('/a', 'old', 0);
    await sleep('7s');
    await zk.set('/a', 'new', -1);
  };
  const plan = planOf(`${HEAD}  tickTime: 500ms\nclients: { alice: {}, bob: {} }\ntimeline: ${LOST_REQUEST}`);
  const { promises } = await simulate(plan, {
    clients: { alice, bob },
    endChecks: { own: () => '/a is stale' },
  });
  expect(shownSteps(promises.find(({ kept }) => !kept))).toMatch(
    /alice got CONNECTIONLOSS from getData \/a, which set no watch.*bob set \/a to 'new'/,
  );
});

it('the history shows that a holder was told of its expiry before the next one entered', async () => {
  const holds: ClientFunction = async (zk, { name, sleep, enter }) => {
    if (name === 'bob') await sleep('5s');
    await zk.create('/lock', '', constants.ZOO_EPHEMERAL);
    enter('lock', { overlap: '4s' });
    await sleep('20s');
  };
  const { steps } = await failureOf({ alice: holds, bob: holds }, '[{ at: 4s, expire: alice }]');
  expect(steps).toMatch(/alice entered `lock`.*alice was told that .* expired.*bob entered `lock`/);
});

it('an error that a listener of the connection throws follows the change of the session', async () => {
  const alice: ClientFunction = async (zk, { sleep, enter }) => {
    await zk.create('/lock', '', constants.ZOO_EPHEMERAL);
    enter('lock');
    zk.on('close', () => {
      throw new Error('no handler');
    });
    await sleep('30s');
  };
  const { steps } = await failureOf({ alice, bob: idle }, '[{ at: 2s, isolate: alice, for: 12s }]');
  expect(steps).toMatch(/alice was cut off.*alice was told that .* expired \| alice .*Error: no handler$/);
});

it('a client that sleeps past `alwaysWithin` has only that deadline in its history', async () => {
  const alice: ClientFunction = async (_zk, { sleep, alwaysWithin }) => {
    await sleep('2s');
    alwaysWithin('1s', 'done');
    await sleep('2s');
  };
  expect((await failureOf({ alice, bob: idle })).steps).toMatch(
    /^bob finished .* \| alice expected `done` within 1s[^|]*$/,
  );
});

it('a client that breaks a check while its code runs does not wait', async () => {
  const watches: ClientFunction = async (zk, { name, sleep, report }) => {
    await zk.pathExists('/a', true);
    await sleep(name === 'alice' ? '2s' : '9s');
    report('done');
  };
  const { evidence } = await failureOf({ alice: watches, bob: watches });
  expect(evidence).toContain('bob has waited');
  expect(evidence).not.toContain('alice has waited');
});

it('a CONNECTIONLOSS that rejects the client function comes before the error in the history', async () => {
  const alice: ClientFunction = async (zk, { sleep }) => {
    await sleep('3s');
    await zk.get_children('/', false);
  };
  expect((await failureOf({ alice, bob: idle }, LOST_REQUEST)).steps).toMatch(
    /alice got CONNECTIONLOSS from getChildren \/.*ZooKeeperError: -4 connection loss$/,
  );
});

const CUT_OFF = '[{ at: 3s, isolate: alice, for: 15s }]';

it('a client that waits for ever after the end of its session has thrown nothing', async () => {
  const alice: ClientFunction = async (zk, { sleep }) => {
    for (;;) {
      await new Promise((wake) => void zk.a_exists('/', false, wake));
      await sleep('1s');
    }
  };
  const { steps, message } = await failureOf({ alice, bob: idle }, CUT_OFF);
  expect(message).toBe('alice waits for ever: its session has ended, and nothing else can wake its code');
  expect(steps).toMatch(/alice was cut off.*expired.*alice hung/);
  expect(steps).not.toMatch(/threw|failed with/);
});

const NATIVE_PROMISE = Promise;

it('a sleep is not called forgotten because a library has replaced the global Promise', async () => {
  const alice: ClientFunction = async (_zk, { sleep, report }) => {
    const tracked = Promise;
    void new tracked(() => undefined);
    globalThis.Promise = NATIVE_PROMISE;
    const slept = sleep('1s');
    globalThis.Promise = tracked;
    void slept;
    await sleep('2s');
    report('woke');
  };
  expect((await failureOf({ alice, bob: idle })).evidence).not.toContain('`await` missing');
});

it('the history shows the write that came after a watch had fired', async () => {
  const alice: ClientFunction = async (zk, { sleep, report }) => {
    await zk.create('/a', '', 0);
    await zk.w_get('/a', () => undefined);
    await sleep('5s');
    report('done');
  };
  const bob: ClientFunction = async (zk, { sleep }) => {
    await sleep('2s');
    for (const data of ['x', 'y']) await zk.set('/a', data, -1);
  };
  expect((await failureOf({ alice, bob })).steps).toMatch(
    /alice got the watch event NodeDataChanged \/a.*bob set \/a to 'y'/,
  );
});

describe('the history of a check', () => {
  const { ZOO_CHANGED_EVENT, ZOO_CHILD_EVENT, ZOO_EPHEMERAL } = constants;

  it('has each read that added a watcher to the znode', async () => {
    const alice: ClientFunction = async (zk, { once, sleep }) => {
      const follow = (path: string): void =>
        void zk.w_get(path, (type) => {
          if (type === ZOO_CHANGED_EVENT) void zk.get(path, false).then(() => once('redraw', path));
        });
      const list = async (): Promise<void> => {
        const rooms = await zk.w_get_children('/', (type) => void (type === ZOO_CHILD_EVENT && list()));
        for (const room of rooms.filter((name) => name !== 'zookeeper')) follow(`/${room}`);
      };
      await zk.create('/hall', '', 0);
      await list();
      await sleep('10s');
    };
    const bob: ClientFunction = async (zk, { sleep }) => {
      for (const step of [
        () => zk.create('/attic', '', 0),
        () => zk.delete_('/attic', -1),
        () => zk.set('/hall', '', -1),
      ]) {
        await sleep('2s');
        await step();
      }
    };
    const { steps } = await failureOf({ alice, bob }, '[]', {});
    expect(steps).toMatch(/(?:getData \/hall, which set a data watch.*){3}bob set \/hall/);
  });

  it('names the error of a closing client as the code got it', async () => {
    const alice: ClientFunction = async (zk) => {
      const read = zk.get('/', false);
      zk.close();
      await read;
    };
    const { steps } = await failureOf({ alice, bob: idle });
    expect(steps).toMatch(/alice .*ZooKeeperError: -116 zookeeper is closing$/);
  });

  it('has the read that showed a new session the ephemeral of the old one', async () => {
    const alice: ClientFunction = async (zk, { sleep, report }) => {
      if (!(await zk.pathExists('/me', false))) await zk.create('/me', '', ZOO_EPHEMERAL);
      await sleep('12s');
      if (!(await zk.pathExists('/me', false))) report('gone');
    };
    const { steps } = await failureOf(
      { alice, bob: idle },
      '[{ at: 3s, crash: alice, power: lost, restartAfter: 1s }]',
    );
    expect(steps).toMatch(
      /alice#1 created \/me.*alice#2 got OK .* from exists \/me.*alice#1 lost the ephemeral \/me/,
    );
  });
});
