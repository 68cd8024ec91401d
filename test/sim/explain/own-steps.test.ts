import { describe, expect, it } from 'vitest';
import {
  type ClientFunction,
  constants,
  explain,
  simulate,
  withOwnLibrary,
  ZooKeeper,
} from '../../../reports/api/index.ts';
import { HEAD, planOf } from '../../support/scenarios/scenario-text.ts';

type Options = NonNullable<Parameters<typeof simulate>[1]>;

/** The steps that the report of the first broken check shows, as one text. */
async function whyOf(scenario: string, options: Options): Promise<string> {
  const plan = planOf(`${HEAD.replace('20s', '40s')}  tickTime: 500ms\n${scenario}`);
  const result = await simulate(plan, { seed: 1, ...options });
  if (result.verdict !== 'broken') throw new Error('no check is broken');
  const text = explain(result)
    .replaceAll(/ · line \d+|\d+\.\d+ s /g, '')
    .replaceAll(/\s+/g, ' ');
  return text.slice(text.indexOf(' Steps '));
}

const PAIR = 'clients: { ann: { session: 4s }, ben: { session: 4s } }\n';
const RESTART = '{ at: 2s, crash: ben, restartAfter: 100ms }';
const lostRequestAt = (s: number): string =>
  `{ at: ${s}s, isolate: ben, for: 700ms }, { at: ${s * 1000 + 700}ms, disconnect: [ben, all] }`;

const tryLock = (zk: ZooKeeper): Promise<number> =>
  zk.create('/lock', 'ben', constants.ZOO_EPHEMERAL).then(
    () => 0,
    (error: unknown) => Number.parseInt((error as Error).message),
  );

const holder =
  (after: `${number}s`): ClientFunction =>
  async (zk, { sleep, enter }) => {
    await sleep(after);
    while ((await tryLock(zk)) !== 0) await sleep('500ms');
    enter('job');
    await sleep('30s');
  };

describe('the history of a client that has had an earlier session', () => {
  const LOST_CREATE =
    /ben#2 got CONNECTIONLOSS from create \/lock \(ephemeral\), which committed no change.*ben(#2)? entered `job`/;

  it.for([false, true])('shows it entering after a lost create (it reads inside: %s)', async (reads) => {
    const ben: ClientFunction = async (zk, { sleep, enter }) => {
      while ((await tryLock(zk)) === constants.ZNODEEXISTS) await sleep('500ms');
      enter('job');
      await sleep('2s');
      if (reads) await zk.get('/', false);
      await sleep('30s');
    };
    const why = await whyOf(`${PAIR}timeline: [${RESTART}, ${lostRequestAt(2.8)}]`, {
      clients: { ann: holder('6s'), ben },
    });
    expect(why).toMatch(LOST_CREATE);
  });

  it('shows it relying on the znode of a session that it has closed without a connection', async () => {
    const ben = withOwnLibrary(async ({ connectString, sleep, enter }) => {
      const open = (): Promise<ZooKeeper> =>
        new Promise((resolve) => {
          const zk = new ZooKeeper({ connect: connectString, timeout: 4000 });
          zk.once('connect', () => resolve(zk)).init({});
        });
      const first = await open();
      await tryLock(first);
      await new Promise((resolve) => first.once('connecting', resolve));
      first.close();
      await (await open()).exists('/lock', false);
      enter('job');
      await sleep('30s');
    });
    const why = await whyOf(`${PAIR}timeline: [${lostRequestAt(2)}]`, {
      clients: { ann: holder('6s'), ben },
    });
    expect(why).toMatch(/ben#1 created \/lock.*ben#1 abandoned.*ben#2 got OK .* exists \/lock ben entered/);
  });

  it('shows it entering after a lost create, even if its process has outlived the earlier session', async () => {
    const ben = withOwnLibrary(async ({ connectString, sleep, enter }) => {
      const open = (): Promise<ZooKeeper> =>
        new Promise((resolve) => {
          const zk = new ZooKeeper({ connect: connectString, timeout: 4000 });
          zk.once('connect', () => resolve(zk)).init({});
        });
      const first = await open();
      await tryLock(first);
      await new Promise((resolve) => first.once('close', resolve));
      const second = await open();
      while ((await tryLock(second)) === constants.ZNODEEXISTS) await sleep('500ms');
      enter('job');
      await sleep('30s');
    });
    const timeline = `timeline: [{ at: 3s, isolate: ben, for: 7s }, ${lostRequestAt(20)}]`;
    const why = await whyOf(PAIR + timeline, { clients: { ann: holder('4s'), ben } });
    expect(why).toMatch(LOST_CREATE);
  });

  it('shows it taking the znode of its predecessor for its own', async () => {
    const ben: ClientFunction = async (zk, { sleep, enter }) => {
      if ((await tryLock(zk)) === 0 || String((await zk.get('/lock', false))[1]) === 'ben') enter('job');
      await sleep('30s');
    };
    const why = await whyOf(`${PAIR}timeline: [${RESTART}]`, { clients: { ann: holder('6s'), ben } });
    expect(why).toMatch(
      /ben#1 created \/lock.*ben#2 got 'ben' .* ben#2 entered `job` ben#1 lost the ephemeral/,
    );
  });

  it('shows it jumping the queue when the znode of its predecessor goes', async () => {
    const worker: ClientFunction = async (zk, { name, sleep, enter }) => {
      if (name === 'ben') await sleep('500ms');
      const own = await zk.create('/q-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL);
      const queue = (await zk.get_children('/', false)).filter((one) => one.startsWith('q-')).toSorted();
      const ahead = queue[queue.indexOf(own.slice(1)) - 1];
      while (ahead !== undefined && (await zk.pathExists(`/${ahead}`, false))) await sleep('200ms');
      enter('job');
      await sleep('30s');
    };
    const why = await whyOf(`${PAIR}timeline: [{ at: 3s, crash: ben, restartAfter: 100ms }]`, {
      clients: { ann: worker, ben: worker },
    });
    expect(why).toMatch(/ann entered.*ben#1 lost the ephemeral \/q-0000000001.*NONODE.*ben#2 entered `job`/);
  });

  it('shows it going on after it lost the lock of its present session', async () => {
    const timeline = `timeline: [${RESTART}, { at: 10s, isolate: ben, for: 20s }]`;
    const why = await whyOf(PAIR + timeline, { clients: { ann: holder('11s'), ben: holder('0s') } });
    expect(why).toMatch(/ben#2 entered `job`.*ben#2 was disconnected.*ben#2 lost the ephemeral.*ann entered/);
  });
});

describe('a failure after an exit', () => {
  const EXPIRY = 'timeline: [{ at: 3s, isolate: ben, for: 8s }]';
  const member =
    (status: number): ClientFunction =>
    async (zk) => {
      zk.on('close', () => process.exit(status));
      await zk.create('/member', '', constants.ZOO_EPHEMERAL);
    };
  const endChecks: Options['endChecks'] = { listed: (_reports, znodes) => znodes.has('/member') || 'absent' };

  it('names the missing restart, what led to the exit, and the key', async () => {
    expect(await whyOf(PAIR + EXPIRY, { clients: { ben: member(1) }, endChecks })).toMatch(
      /cut off.*had expired ben exited with an error.*has no `restartAfterExit`/,
    );
  });

  it('names no missing restart after the status 0, which no supervisor would restart', async () => {
    expect(await whyOf(PAIR + EXPIRY, { clients: { ben: member(0) }, endChecks })).not.toContain(
      'restartAfterExit',
    );
  });

  it('names no missing restart if the restart is only still to come', async () => {
    const scenario = `clients: { ben: { session: 4s, restartAfterExit: 60s } }\n${EXPIRY}`;
    expect(await whyOf(scenario, { clients: { ben: member(1) }, endChecks })).not.toContain(
      'restartAfterExit',
    );
  });
});

describe('a step of the scenario that a fault has failed', () => {
  const scenario = (step: string): string => `znodes: { /other: a }
clients: { ben: { does: [{ at: 3s, ${step} }] } }
timeline: [${lostRequestAt(2.8)}]`;
  const reader =
    (path: string): ClientFunction =>
    async (zk, { sleep }) => {
      await sleep('6s');
      await zk.get(path, false);
    };
  const endChecks = { own: () => 'wrong' };

  it('is in the history if code dies of the missing znode', async () => {
    expect(await whyOf(scenario('create: /config'), { clients: { ann: reader('/config') } })).toMatch(
      /ben got CONNECTIONLOSS from create \/config.*ann got NONODE from getData \/config/,
    );
  });

  it('is in the history if code reads the old data', async () => {
    const why = await whyOf(scenario('set: /other, data: b'), {
      clients: { ann: reader('/other') },
      endChecks,
    });
    expect(why).toMatch(/CONNECTIONLOSS from setData \/other, which committed no change.*ann got 'a'/);
  });
});
