import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { faultsAround, fc } from '../../../reports/api/fast-check.ts';
import {
  type CheckResult,
  type ClientFunction,
  explain,
  matchers,
  planAt,
  type RunResult,
  simulate,
} from '../../../reports/api/index.ts';
import { tokenOfDraw } from '../../../reports/api/matchers/repeat-token.ts';
import { untestedIn } from '../../../sim/trace/outcome.ts';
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
  const { outcomes, verdict } = await simulate(planWith(), { clients: { one }, strict: true });
  expect(untestedIn(outcomes).map(({ name }) => name)).toEqual(names);
  expect(verdict).toBe(names.length === 0 ? 'kept' : 'failed');
});

it('code that takes a function and never calls it is told so', async () => {
  const one: ClientFunction = (_, { sleep, once: _once }) => sleep('1s');
  const result = await simulate(planWith(), { clients: { one }, strict: true });
  expect(explain(result)).toMatch(/takes `once` from its context.*remove\s+the\s+name/s);
});

it('a fault that only real servers have is refused, and not reported as if it had struck', () => {
  const plan = planWith('{ at: 1s, failCall: zk1, call: sync, in: FileTxnLog.commit }');
  expect(() => simulate(plan)).toThrow('failCall needs --real');
});

it('a test that names a promise asks for it', async () => {
  const passes = (strict: boolean): boolean =>
    matchers.toKeepPromise.call({}, simulate(planWith('{ at: 4s, crash: follower }'), { strict }), 'watches')
      .pass;
  expect(await warningsOf(() => expect(passes(false)).toBe(true))).toEqual([
    expect.stringContaining('not tested: the promise `watches`'),
  ]);
  expect(passes(true)).toBe(false);
});

it.each<[CheckResult, string]>([
  [null, 'held'],
  [true, 'held'],
  [false, 'failed'],
])('a check that returns %s has %s', async (value, outcome) => {
  const { outcomes } = await simulate(planWith(), {
    clients: { one: (_, { report }) => report('n', 1) },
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
    endChecks: {
      ofReports: (reports) => reports.every(({ value }) => value === 1),
      ofTree: (_reports, znodes) => znodes.has('/'),
    },
  });
  expect(untestedIn(outcomes).map(({ name }) => name)).toEqual(names);
});

it('an unknown option gets a warning with the right word, and is an error if strict', async () => {
  const one: ClientFunction = (_, { enter }) => enter('x', { overlaps: '1s' } as object);
  const options = { clients: { one }, endCheck: {} };
  expect(await warningsOf(() => simulate(planWith(), options))).toEqual([
    'simulate has no option `endCheck`; did you mean `endChecks`?',
    'enter has no option `overlaps`; did you mean `overlap`?',
    expect.stringContaining('only one client entered'),
  ]);
  expect(() => simulate(planWith(), { ...options, strict: true })).toThrow('did you mean `endChecks`?');
});

describe('a property', () => {
  const property = (
    code: (run: number) => Record<string, ClientFunction>,
    strict: boolean,
  ): Promise<void> => {
    let runs = 0;
    return fc.assert(
      fc.asyncProperty(faultsAround(planWith(), { one: withoutLock }), async ({ plan, seed }) => {
        expect((await simulate(plan, { seed, strict, clients: code(runs++) })).verdict).toBe('kept');
      }),
      { numRuns: 4, seed: 1 },
    );
  };

  it('warns of a plan for code that ran without it, and fails if strict', async () => {
    const text = 'not tested in any of 4 runs: the code of one';
    expect(await warningsOf(() => property(() => ({}), false))).toContainEqual(expect.stringContaining(text));
    await expect(property(() => ({}), true)).rejects.toThrow(text);
  });

  it('fails if it ignores a failed check, but not a missed expectation', async () => {
    const missed = planOf(
      '{ ensemble: { servers: 3 }, duration: 20s, timeline: [{ at: 4s, crash: all }], expect: [{ outage: { atMost: 1s } }] }',
    );
    const clients: Record<string, ClientFunction> = { one: (_, { report }) => report('x') };
    const ignoring = (holds: boolean) => (): Promise<void> =>
      fc.assert(
        fc.asyncProperty(faultsAround(missed, clients), async ({ plan }) => {
          await simulate(
            { ...plan, timeline: missed.timeline },
            { clients, strict: true, checks: { own: () => holds } },
          );
        }),
        { numRuns: 1, seed: 1 },
      );
    expect(await warningsOf(ignoring(true))).toEqual([]);
    await expect(ignoring(false)()).rejects.toThrow('own');
  });

  describe('whose run breaks a check', () => {
    const clients = { one: withoutLock, two: withoutLock };
    const looking = (look: (result: RunResult) => unknown, strict = true): Promise<void> =>
      fc.assert(
        fc.asyncProperty(faultsAround(planWith(), clients), async ({ plan, seed }) => {
          look(await simulate({ ...plan, timeline: [] }, { seed, clients, strict }));
        }),
        { numRuns: 1, seed: 1 },
      );

    it('fails without a matcher, shrinks, and shows the evidence', async () => {
      await expect(looking(() => undefined)).rejects.toThrow(/entered `billing`.*ZABSIM_REPEAT=.*no faults/s);
    });

    it('passes without a matcher if it is not strict', async () => {
      await expect(looking(() => undefined, false)).resolves.toBeUndefined();
    });

    it.each<[string, (result: RunResult) => unknown]>([
      ['toBreakPromise', (result) => matchers.toBreakPromise.call({}, result, 'mutual-exclusion')],
      [
        'a negated matcher',
        (result) => expect(matchers.toKeepEveryPromise.call({}, result).pass).toBe(false),
      ],
      ['an assertion of its own', ({ verdict }) => expect(verdict).toBe('broken')],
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
    await expect(property(from(2), true)).resolves.toBeUndefined();
    await expect(property(from(4), true)).rejects.toThrow('no client set a deadline');
  });

  it.each([
    [false, 0],
    [true, 1],
  ])('that does not use ZABSIM_REPEAT says so (strict: %s)', (strict, status) => {
    const script = `import { planAt, simulate } from 'zabsim'; import { faultsAround, fc } from 'zabsim/fast-check';
      const clients = { one: (_, { report }) => report('x') }, plan = { ...planAt('first'), expectations: [], timeline: [] };
      const run = async ({ plan, seed }) => void (await simulate(plan, { seed, clients, strict: ${strict} }));
      await fc.assert(fc.asyncProperty(faultsAround(plan, clients), run), { numRuns: 1, seed: 1 });`;
    const token = tokenOfDraw(
      { arbitrary: 'else', plan: planAt('first'), seed: '1', ownFaults: 0, attempt: {} },
      undefined,
    );
    const options = { env: { ZABSIM_REPEAT: token }, encoding: 'utf8' } as const;
    const ended = spawnSync(process.execPath, ['--input-type=module', '-e', script], options);
    expect([ended.status, ended.stderr]).toEqual([
      status,
      expect.stringContaining('no property has used ZABSIM_REPEAT'),
    ]);
  });
});
