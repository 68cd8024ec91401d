import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { faultsAround, fc } from '../../../reports/api/fast-check.ts';
import {
  type CheckResult,
  type ClientFunction,
  explain,
  matchers,
  constants,
  planAt,
  runSimulation,
  type RunPlan,
  type RunResult,
  simulate,
} from '../../../reports/api/index.ts';
import { tokenOfDraw } from '../../../reports/api/matchers/repeat-token.ts';
import { untestedIn } from '../../../sim/model/trace/outcome.ts';
import { exampleProject, nodeIn } from '../../support/manual/example-project.ts';
import { failureAtEndOf } from '../../support/reports/end-of-test.ts';
import { warningsOf } from '../../support/reports/warnings.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const planWith = (faults = '') =>
  planOf(`{ ensemble: { servers: 3 }, duration: 15s, timeline: [${faults}] }`);

const withoutLock: ClientFunction = async (_, { sleep, enter }) => {
  await sleep('9s');
  enter('billing');
  await sleep('2s');
};

it.each([
  [
    'does not excuse code while ZooKeeper keeps its promises',
    '{ at: 3s, wipe: any follower, restartAfter: 1s }',
    'failed',
  ],
  [
    'does not excuse code that fails before ZooKeeper does',
    '{ at: 8s, wipe: all, restartAfter: 4s }',
    'failed',
  ],
  [
    'leaves code not tested that fails after ZooKeeper',
    '{ at: 3s, wipe: all, restartAfter: 1s }',
    'notTested',
  ],
])('a fault outside the model %s', async (_, fault, outcome) => {
  const { outcomes } = await simulate(planWith(fault), { clients: { one: withoutLock, two: withoutLock } });
  expect(outcomes.find(({ name }) => name === 'mutual-exclusion')?.outcome).toBe(outcome);
});

it.each<[string, ClientFunction, string[]]>([
  [
    'takes `enter` in vain',
    (_, { sleep, enter }) => sleep('1h').then(() => enter('x')),
    ['mutual-exclusion', 'code-survives'],
  ],
  [
    'never gets to its call',
    (_, given) => given.sleep('1h').then(() => given.useToken('x', 1)),
    ['rising-tokens', 'code-survives'],
  ],
  ['sets a deadline after the end', (_, { within }) => within('1h', 'done'), ['deadlines-met']],
  ['only copies its context', (_, given) => ({ ...given }).report('x'), []],
  ['enters its section alone', withoutLock, ['mutual-exclusion']],
])('code that %s leaves the right checks not tested', async (_, one, names) => {
  const { outcomes, verdict } = await simulate(planWith(), { clients: { one }, seed: 1 });
  expect(untestedIn(outcomes).map(({ name }) => name)).toEqual(names);
  expect(verdict).toBe(names.length === 0 ? 'kept' : 'failed');
});

it('code that takes a function and never calls it is told so', async () => {
  const one: ClientFunction = (_, { sleep, once: _once }) => sleep('1s');
  const result = await simulate(planWith(), { clients: { one }, seed: 1 });
  expect(result.notShown).toBe(true);
  expect(explain(result)).toMatch(/takes `once` from its context.*remove\s+the\s+name/s);
});

it('a fault that only real servers have is refused, and not reported as if it had struck', () => {
  const plan = planWith('{ at: 1s, failCall: zk1, call: sync, in: FileTxnLog.commit }');
  expect(() => simulate(plan)).toThrow('failCall needs --real');
});

it('a test that names a promise asks for it, also with `not`', () => {
  const result = simulate(planWith('{ at: 4s, crash: follower }'));
  const { pass, message } = matchers.toKeepPromise.call({}, result, 'watches');
  expect([pass, message()]).toEqual([false, expect.stringContaining('not tested: the promise `watches`')]);
  expect(matchers.toKeepPromise.call({ isNot: true }, result, 'watches').pass).toBe(true);
});

it.each<[CheckResult, string]>([
  [null, 'held'],
  [true, 'held'],
  [false, 'failed'],
])('a check that returns %s has %s', async (value, outcome) => {
  const { outcomes } = await simulate(planWith(), {
    clients: { one: (_, { report }) => report('n', 1) },
    controls: false,
    checks: { each: () => value },
    endChecks: { last: () => value },
  });
  expect(outcomes.filter(({ name }) => name === 'each' || name === 'last')).toMatchObject([
    { outcome },
    { outcome },
  ]);
});

it.each<[string, ClientFunction, string[]]>([
  ['without a report', (zk) => void zk.sync('/'), ['ofReports']],
  ['with a report', (_, { report }) => report('n', 1), []],
])('a run %s tests the end checks that have something to read', async (_, one, names) => {
  const { outcomes } = await simulate(planWith(), {
    clients: { one },
    controls: false,
    endChecks: {
      ofReports: (reports) => reports.every(({ value }) => value === 1),
      ofTree: (_reports, znodes) => znodes.has('/'),
    },
  });
  expect(untestedIn(outcomes).map(({ name }) => name)).toEqual(names);
});

it('an unknown option is an error with the right word', async () => {
  const one: ClientFunction = (_, { enter }) => enter('x', { overlaps: '1s' } as object);
  const plan = planWith();
  expect(() => simulate(plan, { clients: { one }, endCheck: {} } as object)).toThrow(
    'did you mean `endChecks`?',
  );
  expect(() => runSimulation(plan, '1', { sink: [] } as object)).toThrow('did you mean `sinks`?');
  expect(() => faultsAround(plan, { one }, { clam: 1 } as object)).toThrow('has no option `clam`');
  const { promises } = await simulate(plan, { clients: { one } });
  expect(promises.find(({ kept }) => !kept)?.evidence?.join()).toContain('did you mean `overlap`?');
});

it.each(['explicit', 'mustBeAbleToFail'])('the option %s is refused', (name) => {
  expect(() => simulate(planWith(), { [name]: false })).toThrow(`has no option \`${name}\``);
});

it('a misspelt name of an idle client is an error', () => {
  const plan = planOf('{ ensemble: { servers: 1 }, clients: { alice: {} }, duration: 5s }');
  expect(() => simulate(plan, { clients: { alise: withoutLock } })).toThrow('did you mean `alice`?');
});

const MISSED = planOf(
  '{ ensemble: { servers: 3 }, duration: 20s, timeline: [{ at: 4s, crash: all, restartAfter: 5s }], expect: [{ outage: { atMost: 1s } }] }',
);

describe('toKeepEveryPromise', () => {
  it('does not pass a run that has missed an expectation', () => {
    expect(matchers.toKeepEveryPromise.call({}, simulate(MISSED)).pass).toBe(false);
  });

  it.each([false, true])('fails for a run that has shown nothing (with `not`: %s)', async (isNot) => {
    const result = await simulate(planWith(), { clients: { one: withoutLock }, seed: 1 });
    expect(matchers.toKeepEveryPromise.call({ isNot }, result).pass).toBe(isNot);
  });
});

describe('a lone run that is red', () => {
  const clients = { one: withoutLock, two: withoutLock };
  const looking = (look: (result: RunResult) => unknown, options = {}) =>
    failureAtEndOf(async () => look(await simulate(planWith(), { clients, ...options })));

  it.each<[string, (result: RunResult) => unknown]>([
    ['has no assertion', () => undefined],
    ['only prints its report', explain],
    ['asserts on another field', ({ servers }) => expect(servers).toHaveLength(3)],
    ['asserts on the expectations', ({ expectations }) => expect(expectations).toEqual([])],
    ['judges another promise', (result) => matchers.toKeepPromise.call({}, result, 'liveness')],
  ])('fails a test that %s, with the line to add', async (_, look) => {
    expect(await looking(look)).toMatch(/entered `billing`.*\{ mayBreak: 'mutual-exclusion' \}/s);
  });

  it.each<[string, (result: RunResult) => unknown, object?]>([
    ['uses toBreakPromise', (result) => matchers.toBreakPromise.call({}, result, 'mutual-exclusion')],
    ['asserts on the verdict', ({ verdict }) => expect(verdict).toBe('broken')],
    ['says mayBreak', () => undefined, { mayBreak: 'mutual-exclusion' }],
  ])('passes a test that %s', async (_, look, options) => {
    expect(await looking(look, options)).toBeUndefined();
  });

  it('fails a test whose mayBreak names another check', async () => {
    expect(await looking(() => undefined, { mayBreak: 'only-once' })).toContain('entered `billing`');
  });

  it('fails a test of runSimulation too', async () => {
    expect(await failureAtEndOf(() => runSimulation(MISSED, '1'))).toContain('No assertion has looked');
  });

  it('fails its suite if it is made in `beforeAll` or at the top level', () => {
    const file = (body: string): string => `import { beforeAll, describe, expect, it } from 'vitest';
      import { planAt, simulate } from 'zabsim';
      const red = () => simulate({ ...planAt('first'), clients: [], durationMs: 1 }, { seed: 1 });
      ${body}`;
    const inHook = (last: string): string =>
      file(
        `let result; describe('a', () => { beforeAll(() => { result = red(); }); it('b', () => {}); it('c', () => { ${last} }); it.skip('d'); });`,
      );
    const LOOK = "expect(result.verdict).not.toBe('kept');";
    const folder = exampleProject([
      ['unread-hook.test.mjs', inHook('')],
      ['read-hook.test.mjs', inHook(LOOK)],
      ['unread-top.test.mjs', file("red(); it('a', () => {});")],
      ['read-top.test.mjs', file(`const result = red(); it('a', () => {}); it('b', () => { ${LOOK} });`)],
    ]);
    const options = ['--maxWorkers=1', '--testTimeout=0', '--hookTimeout=0'];
    const { output } = nodeIn(folder, resolve('node_modules/vitest/vitest.mjs'), 'run', ...options);
    expect([...new Set(output.match(/(?<=FAIL +)\S+/g))].sort()).toEqual([
      'unread-hook.test.mjs',
      'unread-top.test.mjs',
    ]);
    expect(output).toContain('No assertion has looked');
  });

  it.each([
    ['Vitest 4.0', 'globalThis.__vitest_worker__ = { current: {} }', 'vitest@latest'],
    [
      'Jest 29',
      "process.env.JEST_WORKER_ID = 1; globalThis[Symbol.for('$$jest-matchers-object')] = { state: {} }",
      'jest@latest',
    ],
  ])('is refused under %s, where it would pass unnoticed', (_, globals, advice) => {
    const script = `${globals}; require('zabsim').simulate('first');`;
    expect(spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' }).stderr).toContain(
      `Run \`npm install --save-dev ${advice}\`\n`,
    );
  });

  it('gives a plain script the status 1', () => {
    const script = `import { planAt, simulate } from 'zabsim';
      simulate({ ...planAt('first'), clients: [], durationMs: 1 }, { seed: 1 });`;
    const ended = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
    expect([ended.status, ended.stderr]).toEqual([1, expect.stringContaining('No assertion has looked')]);
  });
});

it('the runs of `fc.sample` test a check if one of them does', async () => {
  const sampled = (firstWithDeadline: number) =>
    failureAtEndOf(async () => {
      const runs = await fc.sample(faultsAround(planWith(), { one: withoutLock }), { numRuns: 2, seed: 1 });
      for (const [number, { plan, seed }] of runs.entries()) {
        const one: ClientFunction = async (_, { within, sleep, report }) => {
          if (number >= firstWithDeadline) within('1s', 'x');
          await sleep('1ms');
          report('x');
        };
        expect((await simulate({ ...plan, timeline: [] }, { seed, clients: { one } })).verdict).toBe('kept');
      }
    });
  expect(await sampled(2)).toContain('no client set a deadline');
  expect(await sampled(1)).toBeUndefined();
});

it('a test that ends before its run lacks an `await`, and that run never starts', async () => {
  let starts = 0;
  const one: ClientFunction = (zk) => (starts++, zk.sync('/'));
  const run = () => simulate(planWith(), { clients: { one }, controls: false });
  expect(await failureAtEndOf(() => void run())).toContain('an `await` is missing');
  await run();
  expect(starts).toBe(1);
});

it('a lone run without a given seed tries further seeds before it is not tested', async () => {
  const one: ClientFunction = async (zk, { within, report }) => {
    if (Math.random() < 0.3) within('5s', 'synced');
    await zk.sync('/');
    report('synced');
  };
  expect((await simulate(planWith(), { clients: { one }, seed: 1 })).notShown).toBe(true);
  expect((await simulate(planWith(), { clients: { one } })).verdict).toBe('kept');
});

it('advice is a warning, and fails only with `strict`', async () => {
  const one: ClientFunction = (zk) => zk.create(`/${process.pid > 0}`, '', 0);
  const run = (strict: boolean) => simulate(planWith(), { clients: { one }, strict });
  expect(await warningsOf(async () => expect((await run(false)).verdict).toBe('kept'))).toHaveLength(1);
  const result = await run(true);
  expect([result.failsStrict, explain(result)]).toEqual([
    true,
    expect.stringMatching(/`strict`.*process\.pid/s),
  ]);
});

it('a failure by a known defect of ZooKeeper names the option that leaves that defect out', () => {
  const plan = planAt('scenarios/history/ZOOKEEPER-2332.yaml');
  const result = simulate({ ...plan, expectations: [] }, { release: '3.4.13' });
  expect(result.verdict).toBe('broken');
  const [, release = ''] = /release: '?(3\.4\.13,-ZOOKEEPER-2332)/.exec(explain(result)) ?? [];
  expect(simulate({ ...plan, expectations: [] }, { release }).verdict).not.toBe('broken');
});

describe('a property', () => {
  const property = (code: (run: number) => Record<string, ClientFunction>): Promise<void> => {
    let runs = 0;
    return fc.assert(
      fc.property(faultsAround(planWith(), { one: withoutLock }), async ({ plan, seed }) => {
        expect((await simulate(plan, { seed, clients: code(runs++), controls: false })).verdict).toBe('kept');
      }),
      { numRuns: 4, seed: 1 },
    );
  };

  it('fails for a plan for code that ran without it', async () => {
    await expect(property(() => ({}))).rejects.toThrow('not tested in any of 4 runs: the code of one');
  });

  it('fails if it ignores a missed expectation', async () => {
    const ignoring = fc.property(faultsAround(MISSED, {}), ({ plan, seed }) => void simulate(plan, { seed }));
    await expect(fc.assert(ignoring, { numRuns: 1, seed: 1 })).rejects.toThrow(
      /at most 1s.*No assertion has looked/s,
    );
  });

  it.each<[string, (plan: RunPlan) => RunPlan, number, string]>([
    ['does not use the drawn plan', () => planWith(), 3, 'no call of `simulate` got the drawn plan'],
    ['drops the drawn faults', (plan) => ({ ...plan, timeline: [] }), 3, 'no run had a fault'],
    ['makes only the run without faults', (plan) => plan, 1, 'no run had a fault'],
  ])('fails if it %s', async (_, change, numRuns, reason) => {
    const clients: Record<string, ClientFunction> = {
      one: (zk) => zk.create('/a', '', constants.ZOO_SEQUENCE),
    };
    const holds = fc.property(faultsAround(planWith(), clients), async ({ plan, seed }) => {
      await simulate(change(plan), { seed, clients });
    });
    await expect(fc.assert(holds, { numRuns, seed: 1 })).rejects.toThrow(reason);
  });

  describe('whose run breaks a check', () => {
    const clients = { one: withoutLock, two: withoutLock };
    const looking = (look: (result: RunResult) => unknown): Promise<void> =>
      fc.assert(
        fc.property(
          faultsAround(
            planOf(
              '{ ensemble: { servers: 3, tickTime: 200ms }, duration: 30s, timeline: [{ at: 25s, crash: follower }] }',
            ),
            clients,
          ),
          async ({ plan, seed }) => {
            look(await simulate(plan, { seed, clients }));
          },
        ),
        { numRuns: 1, seed: 1 },
      );

    it('fails without a matcher, shrinks, and shows the evidence', async () => {
      await expect(looking(() => undefined)).rejects.toThrow(/entered `billing`.*ZABSIM_REPEAT=/s);
    });

    it.each<[string, (result: RunResult) => unknown]>([
      ['toBreakPromise', (result) => matchers.toBreakPromise.call({}, result, 'mutual-exclusion')],
      [
        'a negated matcher',
        (result) => expect(matchers.toKeepEveryPromise.call({}, result).pass).toBe(false),
      ],
    ])('passes if it expects that with %s', async (_, look) => {
      await expect(looking(look)).resolves.toBeUndefined();
    });
  });

  it('has tested a deadline that only some of its runs set', async () => {
    const from =
      (first: number) =>
      (run: number): Record<string, ClientFunction> => ({
        one: async (_, { within, sleep, report }) => {
          if (run >= first) within('1s', 'x');
          await sleep('1ms');
          report('x');
        },
      });
    await expect(property(from(2))).resolves.toBeUndefined();
    await expect(property(from(4))).rejects.toThrow('no client set a deadline');
  });

  it('that does not use ZABSIM_REPEAT fails', () => {
    const script = `import { planAt, simulate } from 'zabsim'; import { faultsAround, fc } from 'zabsim/fast-check';
      const clients = { one: (_, { report }) => report('x') }, plan = { ...planAt('first'), expectations: [], timeline: [] };
      const run = async ({ plan, seed }) => void (await simulate(plan, { seed, clients, controls: false }));
      await fc.assert(fc.property(faultsAround(plan, clients), run), { numRuns: 3, seed: 1 });`;
    const token = tokenOfDraw(
      { arbitrary: 'else', plan: planAt('first'), seed: '1', ownFaults: 0, attempt: {} },
      undefined,
    );
    const options = { env: { ZABSIM_REPEAT: token }, encoding: 'utf8' } as const;
    const ended = spawnSync(process.execPath, ['--input-type=module', '-e', script], options);
    expect([ended.status, ended.stderr]).toEqual([
      1,
      expect.stringContaining('no property has used ZABSIM_REPEAT'),
    ]);
  });
});
