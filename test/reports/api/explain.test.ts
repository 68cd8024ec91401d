import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  type ClientFunction,
  constants,
  explain,
  matchers,
  type RunResult,
  simulate,
  ZooKeeper,
} from '../../../reports/api/index.ts';
import { shownSteps } from '../../support/sim/check-history.ts';
import { replaceMarked } from '../../support/manual/markdown.ts';
import { HEAD, planOf } from '../../support/scenarios/scenario-text.ts';
import { asTest } from '../../support/reports/end-of-test.ts';
import { tidyWorker } from './tidy-lock.ts';

const planWith = (more = '') =>
  planOf(`${HEAD}  tickTime: 500ms\nclients: { alice: { session: 4s }, bob: { session: 4s } }\n${more}`);
const newFolder = (): string => mkdtempSync(join(tmpdir(), 'zabsim-'));
const idle: ClientFunction = (_zk, { report }) => report('up');
const node = (cwd: string, ...words: string[]) =>
  spawnSync(process.execPath, words, { encoding: 'utf8', cwd });

describe('the explanation of a race', () => {
  const folder = newFolder();
  let result: RunResult;
  let text: string;
  beforeAll(async () => {
    result = await simulate(planWith(), { seed: 1, clients: { alice: tidyWorker, bob: tidyWorker } });
    text = explain(result, { folder, test: 'race' });
  });
  const zabsim = (command: string, ...words: string[]) =>
    node(folder, resolve('dist/bin/zabsim.cjs'), command, /saved {2}(.*)/.exec(text)?.[1] ?? '', ...words);

  it('names the culprit and the source locations, as in the manual', async () => {
    expect(text).toMatch(
      /Where +test\/reports\/api\/tidy-lock.ts:8:[^]*deleted \/locks\/a · line 10\n.*got NONODE from create .* · line 8\n/,
    );
    const shown = text.slice(0, text.indexOf('  saved')).replaceAll('test/reports/api/', '');
    const manual = resolve('reports/manual/repeat-reference.md');
    const command = 'npx vitest run test/reports/api/explain.test.ts -u';
    await expect(
      replaceMarked(readFileSync(manual, 'utf8'), 'example', command, `\`\`\`text\n${shown}\`\`\``),
    ).toMatchFileSnapshot(manual);
  });

  it('is what the matcher prints', () => {
    const test = { testPath: expect.getState().testPath, currentTestName: 'race' };
    expect(asTest(test, matchers.toKeepEveryPromise.call({ folder }, result).message)).toBe(text);
  });

  it('comes again from the failure file, which also shows the znode history with source locations', () => {
    const { stdout } = zabsim('replay', '--json', '--path', '/locks/a/');
    const histories = ({ promises }: RunResult) => promises.map(({ story }) => story);
    expect(histories(JSON.parse(stdout) as RunResult)).toEqual(histories(result));
    expect(stdout).toMatch(
      /"znode":\{"path":"\/locks\/a".*"change":"deleted","session":"0x\w+","place":"tidy-lock.ts:10:/,
    );
  });

  it('is not estimated by `why`, which cannot run the code', () => {
    const { status, stderr } = zabsim('why');
    expect(stderr).toContain('cannot run the code');
    expect(status).toBe(2);
  });

  it('is given even if the failure file cannot be saved', () => {
    writeFileSync(join(folder, 'file'), '');
    expect(explain(result, { folder: join(folder, 'file') })).toMatch(/deleted \/locks\/a.*was not saved/s);
  });
});

describe('the history of a check shows', () => {
  const QUEUED = constants.ZOO_EPHEMERAL_SEQUENTIAL;
  const complains: ClientFunction = async (_zk, { sleep, report }) => {
    await sleep('12s');
    report('no progress');
  };
  const looksAndComplains: ClientFunction = async (zk, { sleep, report }) => {
    await sleep('12s');
    await zk.get_children('/', false);
    report('no progress');
  };
  const queues =
    (afterMs: number, enters: boolean): ClientFunction =>
    async (zk, { name, sleep, enter, report }) => {
      await sleep(afterMs);
      await zk.create('/n-', '', QUEUED);
      await zk.get_children('/', false);
      if (enters) enter('work');
      if (name === 'alice') report('done');
    };
  const cases: readonly [string, RegExp, Record<string, ClientFunction>, string?][] = [
    [
      'an entry in a queue that was left behind',
      /alice created \/n-0+ .*alice created \/n-0+1 .*bob got \[.*\] from getChildren/,
      {
        async alice(zk) {
          await zk.create('/n-', '', QUEUED);
          await zk.create('/n-', '', QUEUED);
        },
        bob: looksAndComplains,
      },
    ],
    [
      'a create whose answer was lost',
      /connections between alice .* were reset.*alice created \/n-0+ .*, but never got the answer/,
      {
        async alice(zk, { sleep }) {
          await sleep('4s');
          await zk.create('/n-', '', QUEUED).catch(() => undefined);
        },
        bob: looksAndComplains,
      },
      'timeline: [{ when: { event: proposed, since: 4s }, disconnect: [alice, all] }]',
    ],
    [
      'a lost read that was not tried again',
      /bob got CONNECTIONLOSS from exists \/a, which set no watch.*alice created \/a/,
      {
        async alice(zk, { sleep }) {
          await sleep('9s');
          await zk.create('/a', '', 0);
        },
        async bob(zk, { sleep, report }) {
          await zk.exists('/a', false).catch(() => undefined);
          await sleep('3s');
          await zk.exists('/a', true).catch(() => undefined);
          await sleep('9s');
          report('no progress');
        },
      },
      'timeline: [{ at: 3s, hold: [bob, all], for: 2s }, { at: 4900ms, disconnect: [bob, all] }]',
    ],
    [
      'a write that took effect without an answer',
      /bob set \/ to 'x' \(version 1\), but never got the answer/,
      {
        alice: looksAndComplains,
        async bob(zk, { sleep, report }) {
          await sleep('4s');
          await zk.set('/', 'x', -1).catch(() => undefined);
          await sleep('4s');
          report('no progress');
        },
      },
      'timeline: [{ when: { event: proposed, since: 4s }, disconnect: [bob, all] }]',
    ],
    [
      'the end of the session of a holder',
      /alice entered `work`.*alice was paused.*alice lost the ephemeral \/lock when its session expired/,
      {
        async alice(zk, { enter }) {
          await zk.create('/lock', '', constants.ZOO_EPHEMERAL);
          enter('work');
        },
        bob: looksAndComplains,
      },
      'timeline: [{ at: 4s, pause: alice, for: 15s }]',
    ],
    [
      'a jumped queue, also if the first in the queue is not in the section',
      /bob created \/n-0+1 .*alice got \[.*n-0+1.*\] from getChildren \/.*alice entered `work`/,
      { carol: queues(0, false), bob: queues(500, true), alice: queues(1000, true) },
    ],
    [
      'a write that was repeated, although it had taken effect',
      /bob set \/ to 'x' \(version 1\), but never got the answer.*bob set \/ to 'x' \(version 2\)/,
      {
        alice: looksAndComplains,
        async bob(zk, { sleep }) {
          await sleep('4s');
          await zk.set('/', 'x', -1).catch(() => sleep('3s').then(() => zk.set('/', 'x', -1)));
        },
      },
      'timeline: [{ when: { event: proposed, since: 4s }, disconnect: [bob, all] }]',
    ],
    [
      'an ephemeral that was not created again',
      /alice was cut off.*alice lost the ephemeral \/up when its session expired/,
      {
        async alice(zk, { sleep }) {
          await zk.create('/up', '', constants.ZOO_EPHEMERAL);
          await sleep('20s');
        },
        bob: looksAndComplains,
      },
      'timeline: [{ at: 3s, isolate: alice, for: 6s }]',
    ],
    [
      'a watch that was set again for an event of the connection',
      /which set a data watch.*alice connected to .*which set a data watch.*watch event NodeDataChanged/,
      {
        async alice(zk, { sleep, report }) {
          const watch = () =>
            zk.w_get('/', (type) => type === constants.ZOO_CHANGED_EVENT && report('changed'));
          await watch();
          zk.on('connect', () => void watch());
          await sleep('15s');
        },
        async bob(zk, { sleep }) {
          await sleep('9s');
          await zk.set('/', 'x', -1);
        },
      },
      'timeline: [{ at: 4s, disconnect: [alice, all] }]',
    ],
    [
      'a znode that came and went between two reads',
      /bob got NONODE from exists \/a.*alice deleted \/a.*bob got NONODE from exists \/a, 5 times/,
      {
        async alice(zk, { sleep }) {
          await sleep('4s');
          await zk.create('/a', '', 0);
          await zk.delete_('/a', -1);
        },
        async bob(zk, context) {
          await zk.pathExists('/a', false);
          await context.sleep('6s');
          for (let round = 0; round < 5; round++) await zk.pathExists('/a', false);
          await complains(zk, context);
        },
      },
    ],
    [
      'a change that was missed in spite of a notification',
      /alice created \/a.*bob got the watch event NodeCreated \/a(?!.*from exists)/,
      {
        async alice(zk, { sleep }) {
          await sleep('4s');
          await zk.create('/a', '', 0);
        },
        async bob(zk, context) {
          await zk.pathExists('/a', true);
          await zk.pathExists('/a', false);
          await complains(zk, context);
        },
      },
    ],
    [
      'a lost update',
      /bob got .* from getData \/.*alice set \/ to 'a'.*bob set \/ to 'b'/,
      {
        async alice(zk, { sleep }) {
          await sleep('4s');
          await zk.set('/', 'a', -1);
        },
        async bob(zk, context) {
          await zk.get('/', false);
          await context.sleep('6s');
          await zk.set('/', 'b', -1);
          await complains(zk, context);
        },
      },
    ],
    [
      'a change that was missed',
      /bob got NONODE from exists \/a.*alice created \/a/,
      {
        async alice(zk, { sleep }) {
          await sleep('4s');
          await zk.create('/a', '', 0);
        },
        async bob(zk, context) {
          await zk.pathExists('/a', false);
          await complains(zk, context);
        },
      },
    ],
  ];
  const historyOf = async (clients: Record<string, ClientFunction>, timeline?: string) => {
    const { promises } = await simulate(planWith(timeline), {
      seed: 1,
      clients,
      checks: { own: () => 'wrong' },
    });
    return promises.find(({ name }) => name === 'own');
  };

  it.for(cases)('%s', async ([, clue, clients, timeline]) => {
    expect(shownSteps(await historyOf(clients, timeline))).toMatch(clue);
  });

  it('a leftover of one of two sessions of a process, and each step has its own session and source location', async () => {
    const alice: ClientFunction = async (zk, { report }) => {
      const other = await new ZooKeeper(zk.config).init({}).on_connected();
      await zk.create('/n-', '', QUEUED);
      await other.create('/n-', '', QUEUED);
      report('done');
    };
    const history = await historyOf({ alice });
    const changes = history?.story?.steps.filter(
      ({ change, place }) => change !== undefined && place !== undefined,
    );
    expect(changes?.map(({ sessionNumber }) => sessionNumber)).toEqual([1, 2]);
    expect(new Set(changes?.map(({ session }) => session)).size).toBe(2);
  });
});

it('the explanation of a kept run saves nothing', async () => {
  const folder = newFolder();
  expect(
    explain(await simulate(planWith(), { clients: { alice: idle } }), {
      folder,
    }),
  ).toMatch(/^kept/);
  expect(readdirSync(folder)).toEqual([]);
});

it('node:test gets the reason of the verdict `failed`, the file and its own command', () => {
  const folder = newFolder();
  const test = `import { test } from 'node:test';
    import { explain, simulate } from ${JSON.stringify(resolve('dist/bundle/api.cjs'))};
    test('a', async () => { throw new Error(explain(await simulate('first', { seed: 4, clients: { alice() {} } }))); });`;
  writeFileSync(join(folder, 'a.mjs'), test);
  const { stdout } = node(folder, '--test', 'a.mjs');
  expect(stdout).toMatch(
    /missed `a setData of alice succeeds .*code has replaced whatever the scenario lets alice do/,
  );
  expect(stdout).toMatch(/To repeat this run .*\n.* node --test a.mjs$/m);
  expect(stdout).toContain(`${readdirSync(join(folder, '.zabsim/failures')).join()} --seed 4`);
});

it('no line in the message of a check looks like a stack frame', async () => {
  const alice: ClientFunction = (_zk, { report }) => report('done');
  const checks = { mine: () => 'at first (/a.js:1:2)\n  at second (/a.js:3:4)' };
  const result = await simulate(planWith(), { clients: { alice }, checks, mayBreak: 'mine' });
  const text = explain(result, { folder: newFolder() });
  expect(text).toMatch(/Seen +at first \(\/a.js:1:2\)\n +↳ at second \(\/a.js:3:4\)\n/);
  expect(text).not.toMatch(/^\s*at /m);
});

describe('the evidence of a check of the user', () => {
  const evidenceOf = async (end: (zk: ZooKeeper) => unknown, timeline = ''): Promise<string> => {
    const alice: ClientFunction = (zk) => zk.create('/a', null).then(() => end(zk));
    const endChecks = { 'no znode is left': () => '/a is left' };
    const result = await simulate(planWith(timeline), {
      clients: { alice },
      endChecks,
      mayBreak: 'code-survives',
    });
    return matchers.toKeepPromise.call({ folder: newFolder() }, result, 'no znode is left').message();
  };

  it('has its name in quotes, and no note about what `zk` did in an older Zabsim', async () => {
    const evidence = await evidenceOf((zk) => zk.get('no-slash').catch(() => null));
    expect(evidence).toMatch(/^✘ \/a is left .*\n +Steps /);
  });

  it.each<[string, string, () => unknown, string?]>([
    ['exited', 'calls process.exit', () => process.exit()],
    ['exited', 'calls it after its function has returned', () => void setTimeout(() => process.exit(1), 10)],
    ['went down', 'throws', () => Promise.reject(new Error('uncaught'))],
    ['crashed', 'is struck by a crash', () => undefined, 'timeline: [{ at: 3s, crash: alice }]'],
  ])('says that a client %s if it %s', async (verb, _how, end, timeline) => {
    expect((await evidenceOf(end, timeline)).match(/(?<=alice +)(?:exited|crashed|went down)/g)).toEqual([
      verb,
    ]);
  });
});

it('a forgotten `await` is named', async () => {
  const running = simulate(planWith(), { clients: { alice: idle } });
  const mistaken = running as unknown as RunResult;
  expect(() => explain(mistaken)).toThrow('an `await` is missing');
  expect(() => mistaken.verdict).toThrow('an `await` is missing');
  await expect(running).resolves.toMatchObject({ verdict: 'kept' });
});

it('swapped letters in the name of a client are refused, and a similar name gets a warning', async () => {
  expect(() => simulate(planWith(), { clients: { alcie: idle } })).toThrow('did you mean `alice`?');
  const warning = new Promise<Error>((resolve) => {
    process.once('warning', resolve);
  });
  const plan = planOf(
    '{ ensemble: { servers: 1 }, clients: { bob: { does: [{ at: 2s, create: /a }] } }, duration: 3s }',
  );
  await simulate(plan, { clients: { rob: (zk) => zk.sync('/') } });
  expect((await warning).message).toContain('no client `rob`; did you mean `bob`?');
});
