/** Locks around short work, which the search stretches with the fault `stretch`. */
import { setTimeout as delay } from 'node:timers/promises';
import zookeeper from 'node-zookeeper-client';
import { describe, expect, it } from 'vitest';
import {
  check,
  type ClientFunction,
  constants,
  type OwnCheck,
  type SimulatedContext,
  simulate,
  withOwnLibrary,
  type ZooKeeper,
} from '../../../reports/api/index.ts';
import { exampleProject, nodeIn } from '../../support/manual/example-project.ts';
import { warningsOf } from '../../support/reports/warnings.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

/** The first runs include one that stretches the work in each way. */
const FEW = { runs: 5, seed: 1 };
const BROKEN = 'mutual-exclusion is broken';

type Work = (context: SimulatedContext, zk: ZooKeeper, isLost: () => boolean) => Promise<unknown> | undefined;

/** `exitsOn` is the event at which the holder ends its process. Without one, only its work can react. */
function holders(work: Work, exitsOn?: 'connecting' | 'close'): Record<string, ClientFunction> {
  const holder: ClientFunction = async (zk, context) => {
    const isTaken = (error: Error) => parseInt(error.message) === constants.ZNODEEXISTS || process.exit(1);
    while ((await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(isTaken)) !== '/lock')
      await context.sleep('500ms');
    let isLost = false;
    zk.on('connecting', () => (isLost = true));
    if (exitsOn !== undefined) zk.on(exitsOn, () => process.exit(1));
    context.enter('job', { overlap: '3s' });
    await work(context, zk, () => isLost);
    context.leave('job');
    zk.removeAllListeners();
    zk.close();
  };
  return { alice: holder, bob: holder };
}

const oneSecond: Work = ({ sleep }) => sleep('1s');

const WAITS: readonly (readonly [string, Work])[] = [
  ['a sleep of 1 s', oneSecond],
  ['a setTimeout of 100 ms', () => new Promise((resolve) => setTimeout(resolve, 100))],
  ['a wait of node:timers/promises', () => delay(300)],
  [
    'a wait beside a heartbeat',
    ({ sleep }) => {
      const beat = (): Promise<void> => sleep(200).then(beat);
      return Promise.race([beat(), sleep('1s')]);
    },
  ],
  ['two steps', ({ sleep }) => sleep(100).then(() => sleep(100))],
  [
    'a read, a wait and a report',
    async ({ sleep, report }, zk) => {
      await zk.exists('/', false).catch(() => null);
      await sleep(500);
      report('done');
    },
  ],
];

describe.each(WAITS)('a lock around %s', (_, work) => {
  it('passes if its holder exits when it loses its connection', async () => {
    await expect(check(holders(work, 'connecting'), FEW)).resolves.toBeUndefined();
  });

  it('fails if its holder ignores that, and the report names the stretch', async () => {
    await expect(check(holders(work), FEW)).rejects.toThrow(
      /mutual-exclusion is broken.*Zabsim stretched the work of client .* say mayBeShort\("job"\)/s,
    );
  });
});

it('a lock around short work fails if its holder waits for the expiry before it exits', async () => {
  await expect(check(holders(oneSecond, 'close'), FEW)).rejects.toThrow(BROKEN);
});

it.each<[string, Work]>([
  [
    'checks its connection before each step',
    async ({ sleep }, _, isLost) => {
      for (let step = 0; step < 10 && !isLost(); step++) await sleep(100);
    },
  ],
  [
    'reads its lock before each step',
    async ({ sleep }, zk) => {
      const isMine = async () => (await zk.exists('/lock', false).catch(() => null))?.createdInThisSession;
      for (let step = 0; step < 4 && (await isMine()); step++) await sleep(200);
    },
  ],
  [
    'checks its connection between its wait and its effect',
    ({ sleep, report }, _, isLost) => sleep(500).then(() => isLost() || report('done')),
  ],
  ['limits its work with a timeout', ({ sleep }) => Promise.race([sleep('1s'), sleep('2s')])],
  [
    'polls its connection beside its work',
    async ({ sleep }, _, isLost) => {
      const poll = async (): Promise<void> => (isLost() ? undefined : sleep(200).then(poll));
      await Promise.race([poll(), sleep('1s')]);
    },
  ],
  [
    'has a timeout in `alwaysWithin`',
    async ({ sleep, alwaysWithin, report }) => {
      alwaysWithin('1.5s', 'done');
      await sleep('1s');
      await sleep(1);
      report('done');
    },
  ],
  ['says mayBeShort', ({ sleep, mayBeShort }) => (mayBeShort('job'), sleep('1s'))],
])('a stretch does not fail a holder that %s', async (title, work) => {
  const exitsOn = title.includes('alwaysWithin') ? 'connecting' : undefined;
  await expect(check(holders(work, exitsOn), FEW)).resolves.toBeUndefined();
});

it('mayBeShort spares only the section that it names', async () => {
  const work: Work = ({ sleep, mayBeShort }) => (mayBeShort('other'), sleep('1s'));
  await expect(check(holders(work), FEW)).rejects.toThrow(BROKEN);
});

describe('a section without a wait', () => {
  it.each<[string, Work]>([
    ['one request', (_, zk) => zk.exists('/', false).catch(() => null)],
    ['nothing', () => undefined],
  ])('passes without a warning if a lock guards %s', async (_, work) => {
    expect(await warningsOf(() => check(holders(work), FEW))).toEqual([]);
  });

  it('fails without a lock', async () => {
    const unlocked: ClientFunction = (_, { enter, leave }) => {
      enter('job', { overlap: '3s' });
      leave('job');
    };
    await expect(check({ alice: unlocked, bob: unlocked }, FEW)).rejects.toThrow(BROKEN);
  });
});

describe('the fault `stretch` in a scenario', () => {
  const stretched = (more = '') =>
    planOf(`ensemble: { servers: 1, tickTime: 500ms }
clients: { ann: {} }
timeline: [{ at: 0s, stretch: ann, for: 10s${more} }]
duration: 15s`);

  /** The times of the reports, in whole seconds. */
  async function secondsOf(ann: ClientFunction, more?: string): Promise<Record<string, number>> {
    const seconds: Record<string, number> = {};
    const noted: OwnCheck = (reports) => {
      for (const { name, atMs } of reports) seconds[name] ??= Math.floor(atMs / 1000);
      return true;
    };
    const checks = { noted };
    const result = await simulate(stretched(more), { seed: 1, clients: { ann }, checks, controls: false });
    expect(result.verdict).toBe('kept');
    return seconds;
  }

  const working = async ({ enter, leave, needsNoRival, report, sleep }: SimulatedContext): Promise<void> => {
    needsNoRival('job');
    await sleep(3000 - performance.now());
    enter('job');
    setInterval(() => report('interval'), 50);
    await sleep(100);
    leave('job');
    report('work');
  };

  it('holds up the wait in the section, but neither an interval nor a wait outside', async () => {
    const { interval, work } = await secondsOf((_, context) => working(context));
    expect([interval, work]).toEqual([expect.toSatisfy((at: number) => at < 6), 10]);
  });

  it('leaves other sections alone', async () => {
    expect((await secondsOf((_, context) => working(context), ', section: other-*')).work).toBeLessThan(6);
  });

  it("doesn't hold up the pings of a library, so the session survives", async () => {
    const ann = withOwnLibrary((context) => {
      const client = zookeeper.createClient(context.connectString, { sessionTimeout: 2000 });
      client.once('connected', () => void working(context));
      client.on('state', ({ name }) => name === 'SYNC_CONNECTED' || context.report(name));
      client.connect();
    });
    expect(await secondsOf(ann)).toEqual({ interval: expect.any(Number) as number, work: 10 });
  });
});

it('the failure of a stretched run is reproduced by its token, and by its file without the code', () => {
  const test = `import { check, constants } from 'zabsim';
const worker = async (zk, { sleep, enter, leave }) => {
  while (!(await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(() => false))) await sleep('500ms');
  enter('job', { overlap: '3s' });
  await sleep('1s');
  leave('job');
  zk.close();
};
await check({ alice: worker, bob: worker }, { runs: 5, seed: 1 });`;
  const folder = exampleProject([['lock.mjs', test]]);
  const { output } = nodeIn(folder, 'lock.mjs');
  expect(output).toMatch(/alice +was held up in `job` by the `stretch` fault[^]*a timer that was due at/);
  const [, file = ''] = /saved +(\S+\.yaml)/.exec(output) ?? [];
  const [, fingerprint = 'none'] = /fingerprint (\w+)/.exec(output) ?? [];
  const replayed = nodeIn(folder, 'node_modules/zabsim/dist/bin/zabsim.cjs', 'run', file, '--json');
  expect(JSON.parse(replayed.output)).toMatchObject({ verdict: 'broken', fingerprint });
  const token = /ZABSIM_REPEAT=(\S+)/.exec(output)?.[1];
  const again = `process.env.ZABSIM_REPEAT = ${JSON.stringify(token)}; await import('./lock.mjs');`;
  expect(nodeIn(folder, '--input-type=module', '-e', again).output).toContain('the same failure');
});
