/** Small tests of users. No check of theirs fails. The sound ones are able to fail, and the flawed ones are not. */
import assert from 'node:assert';
import {
  type ClientFunction,
  constants,
  type EndCheck,
  type Report,
  type SimulateCodeOptions,
  type ZooKeeper,
} from '../../../reports/api/index.ts';
import { acquire } from './recipes/lock.ts';
import { changeOf } from './recipes/steady.ts';

/** Makes the options of each run. So a test may have state for one run, or for all. */
export type UserTest = () => SimulateCodeOptions;

const same =
  (options: SimulateCodeOptions): UserTest =>
  () =>
    options;

const both = (code: ClientFunction) => ({ alice: code, bob: code });
const ensure = (zk: ZooKeeper, path: string, data = '') => zk.create(path, data, 0).catch(() => undefined);
const valuesOf = (reports: readonly Report[], name: string) =>
  reports.filter((report) => report.name === name).map(({ value }) => value);
const areDistinct = (values: readonly unknown[]): boolean => new Set(values).size === values.length;

const locked =
  (inside: (...given: [...Parameters<ClientFunction>, token: number]) => unknown): ClientFunction =>
  async (zk, context) => {
    await ensure(zk, '/lock');
    const { path, token } = await acquire(zk, '/lock');
    await inside(zk, context, token);
    await zk.delete_(path, -1);
  };

const inSection = locked(async (_, { enter, sleep, leave }) => {
  enter('work');
  await sleep('1s');
  leave('work');
});

const reportsItsStay = locked(async (_, { report, sleep }) => {
  report('stay', 1);
  await sleep('1s');
  report('stay', -1);
});

const candidate: ClientFunction = async (zk, { name, report }) => {
  if (await zk.create('/leader', name, constants.ZOO_EPHEMERAL).then(Boolean, () => false))
    report('leads', name);
};

const producer: ClientFunction = async (zk) => {
  await ensure(zk, '/jobs');
  for (const job of ['a', 'b', 'c']) await zk.create(`/jobs/${job}-`, '', constants.ZOO_SEQUENCE);
};

const consumer: ClientFunction = async (zk, { sleep, once }) => {
  await sleep('3s');
  for (let round = 0; round < 3; round++) {
    const [job] = (await zk.get_children('/jobs', false)).sort();
    if (job === undefined) return;
    if (
      await zk.delete_(`/jobs/${job}`, -1).then(
        () => true,
        () => false,
      )
    )
      once('done', job);
  }
};

const noJobTwiceIn =
  (queue: string): EndCheck =>
  (_, znodes) =>
    areDistinct((znodes.get(queue)?.children ?? []).map((name) => name.split('-')[0]));

const publisher: ClientFunction = async (zk, { sleep }) => {
  await ensure(zk, '/config', '0');
  for (const version of ['1', '2', '3']) await sleep('1s').then(() => zk.set('/config', version, -1));
};

const watcher: ClientFunction = async (zk, { sleep, report }) => {
  await sleep('500ms');
  for (let version = 0; version < 3; await (version < 3 && changeOf(zk, '/config'))) {
    version = Number((await zk.get('/config', false))[1]);
    report('saw', version);
  }
};

const poller =
  (
    onVersion: (version: number, last: number, context: Parameters<ClientFunction>[1]) => void,
  ): ClientFunction =>
  async (zk, context) => {
    for (let round = 0, last = 0; round < 8; round++) {
      await context.sleep('600ms');
      const version = Number((await zk.get('/config', false))[1]);
      onVersion(version, last, context);
      last = version;
    }
  };

const incrementer: ClientFunction = async (zk, { report }) => {
  await ensure(zk, '/counter', '0');
  for (let done = 0; done < 3;) {
    const [{ version }, data] = await zk.get('/counter', false);
    if (!(await zk.set('/counter', String(Number(data) + 1), version).then(Boolean, () => false))) continue;
    report('drew', Number(data));
    done++;
  }
};

const member: ClientFunction = async (zk, { name, report }) => {
  await ensure(zk, '/members');
  await zk.create(`/members/${name}`, '', constants.ZOO_EPHEMERAL).catch(() => report('error'));
  report('started');
};

const withFakeDatabase = (paid: Set<string>): SimulateCodeOptions => ({
  clients: both((zk, context) => {
    if (paid.has(context.name)) return zk.pathExists('/lock', false).then(() => undefined);
    paid.add(context.name);
    return inSection(zk, context);
  }),
});

const queuesNewJobs = (jobs: string[]): SimulateCodeOptions => ({
  clients: {
    alice: async (zk) => {
      await ensure(zk, '/jobs');
      for (const job of jobs.splice(0, 2)) await zk.create(`/jobs/${job}-`, '', constants.ZOO_SEQUENCE);
    },
  },
  endChecks: { noJobTwice: noJobTwiceIn('/jobs') },
});

/** Each test comes with what its pass says. */
export const SOUND: readonly (readonly [string, UserTest, string])[] = [
  [
    'a lock with a section',
    same({ clients: both(inSection) }),
    'hidden from other clients (`mutual-exclusion`)',
  ],
  [
    'a lock with a check of its own',
    same({
      clients: both(reportsItsStay),
      checks: {
        alone: (reports) => valuesOf(reports, 'stay').reduce<number>((sum, one) => sum + Number(one), 0) < 2,
      },
    }),
    'vanished ephemerals (`alone`)',
  ],
  [
    'a lock with fencing tokens',
    same({ clients: both(locked((_, { useToken }, token) => useToken('disk', token))) }),
    '(`rising-tokens`)',
  ],
  [
    'an election',
    same({
      clients: both(candidate),
      checks: { oneLeader: (reports) => valuesOf(reports, 'leads').length < 2 },
    }),
    'vanished ephemerals (`oneLeader`)',
  ],
  [
    'a queue without doubles',
    same({ clients: { alice: producer }, endChecks: { noJobTwice: noJobTwiceIn('/jobs') } }),
    'doubled writes (`noJobTwice`). Not noticed: lost creates.',
  ],
  ['a queue with consumers', same({ clients: { carol: producer, ...both(consumer) } }), '(`only-once`)'],
  [
    'a watcher that ends up to date',
    same({
      clients: { alice: publisher, bob: watcher },
      endChecks: { upToDate: (reports) => valuesOf(reports, 'saw').at(-1) === 3 },
    }),
    'dropped watch events (`upToDate`)',
  ],
  [
    'a watcher with a deadline',
    same({
      clients: {
        alice: publisher,
        bob: async (zk, { sleep, within, report }) => {
          await sleep('500ms');
          within('3s', 'changed');
          await changeOf(zk, '/config');
          report('changed');
        },
      },
    }),
    'dropped watch events (`deadlines-met`)',
  ],
  [
    'a reader that asserts that versions only rise',
    same({ clients: { alice: publisher, bob: poller((version, last) => assert(version >= last)) } }),
    '(`code-survives`)',
  ],
  [
    'a reader that reports a step back',
    same({
      clients: {
        alice: publisher,
        bob: poller((version, last, { report }) => report('step', version - last)),
      },
      checks: { onlyForward: (reports) => valuesOf(reports, 'step').every((step) => Number(step) >= 0) },
    }),
    'stale reads (`onlyForward`)',
  ],
  [
    'a counter',
    same({
      clients: both(incrementer),
      endChecks: { sum: (_, znodes) => znodes.get('/counter')?.data === '6' },
    }),
    'lost updates (`sum`)',
  ],
  [
    'a registry',
    same({
      clients: both(member),
      endChecks: { allThere: (_, znodes) => znodes.get('/members')?.children.length === 2 },
    }),
    'vanished ephemerals (`allThere`)',
  ],
  [
    'a registry that must report no error',
    same({
      clients: both(member),
      checks: { noError: (reports) => valuesOf(reports, 'error').length === 0 },
    }),
    '(`noError`)',
  ],
  ['a lock with a new fake database for each run', () => withFakeDatabase(new Set()), '(`mutual-exclusion`)'],
  [
    'a watcher that acts once for each change',
    same({
      clients: {
        alice: async (zk, { sleep }) => {
          await ensure(zk, '/config');
          for (const data of ['a', 'b']) await sleep('1s').then(() => zk.set('/config', data, -1));
        },
        bob: async (zk, { sleep, once }) => {
          await sleep('500ms');
          const follow = (hasChanged: boolean): Promise<unknown> =>
            zk
              .w_get('/config', () => void follow(true))
              .then(([{ version }]) => hasChanged && once('redraw', version), String);
          await follow(false);
        },
      },
    }),
    'doubled watch events (`only-once`)',
  ],
  [
    'a member that leaves nothing behind',
    same({
      clients: { alice: (zk) => zk.create('/alice', '', constants.ZOO_EPHEMERAL).finally(() => zk.close()) },
      endChecks: { isGone: (_, znodes) => !znodes.has('/alice') },
    }),
    'lasting ephemerals (`isGone`)',
  ],
];

const UNNOTICED = 'noticed no sabotage';
const ABANDONED = 'later runs no longer do the work of the first';

/** Each test is made anew, because some have state. It comes with the reason for which it fails. */
export const FLAWED: readonly (readonly [string, () => UserTest, string])[] = [
  [
    'a lock whose check allows two holders',
    () =>
      same({
        clients: both(reportsItsStay),
        checks: {
          alone: (reports) =>
            valuesOf(reports, 'stay').reduce<number>((sum, one) => sum + Number(one), 0) <= 2,
        },
      }),
    UNNOTICED,
  ],
  ['a lock whose fake database outlives the run', () => same(withFakeDatabase(new Set())), ABANDONED],
  [
    'an election whose check has a misspelt name',
    () =>
      same({
        clients: both(candidate),
        checks: { oneLeader: (reports) => valuesOf(reports, 'leeds').length < 2 },
      }),
    UNNOTICED,
  ],
  [
    'a lock without any check, whose code crashes if its parent is lost',
    () => same({ clients: both(locked((_, { sleep }) => sleep('1s'))) }),
    UNNOTICED,
  ],
  ['an election without any check', () => same({ clients: both(candidate) }), UNNOTICED],
  [
    'a queue whose check reads another path',
    () => same({ clients: { alice: producer }, endChecks: { noJobTwice: noJobTwiceIn('/queue') } }),
    `${UNNOTICED}, so it may be unable to fail: no check failed with lost creates, doubled writes`,
  ],
  ['a queue whose first runs use the jobs up', () => same(queuesNewJobs(['a', 'b', 'c'])), ABANDONED],
  [
    'a watcher whose check returns only inside of forEach',
    () =>
      same({
        clients: { alice: publisher, bob: watcher },
        endChecks: {
          upToDate: (reports) => {
            valuesOf(reports, 'saw').forEach((version) => version === 3);
            return undefined;
          },
        },
      }),
    UNNOTICED,
  ],
  [
    'a counter whose check compares with NaN',
    () =>
      same({
        clients: both(incrementer),
        endChecks: {
          sum: (_, znodes) => Number((znodes.get('/counter') as { data: string }).data) !== Number('six'),
        },
      }),
    UNNOTICED,
  ],
  [
    'a counter whose check compares the reports, and not their values',
    () => same({ clients: both(incrementer), checks: { distinct: areDistinct } }),
    UNNOTICED,
  ],
  [
    'a registry whose check holds for no members too',
    () =>
      same({
        clients: both(member),
        endChecks: { few: (_, znodes) => (znodes.get('/members')?.children.length ?? 0) <= 2 },
      }),
    UNNOTICED,
  ],
  [
    'code that only pretends to use ZooKeeper',
    () =>
      same({
        clients: { alice: (_, { report }) => report('started') },
        checks: { started: (reports) => reports.length > 0 },
      }),
    'no request that Zabsim could sabotage',
  ],
];
