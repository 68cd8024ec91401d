import assert from 'node:assert';
import { describe, expect, it } from 'vitest';
import { faultsAround, fc } from '../../../reports/api/fast-check.ts';
import {
  type SimulatedContext,
  type ClientFunction,
  constants,
  explain,
  matchers,
  type RunResult,
  runSimulation,
  simulate,
  type SimulateCodeOptions,
  writeScenario,
} from '../../../reports/api/index.ts';
import { originOf } from '../../../reports/api/origin.ts';
import { warningsOf } from '../../support/reports/warnings.ts';
import { CALM_PLAN as PLAN } from '../../support/reports/calm-plan.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

type Options = Partial<SimulateCodeOptions>;
type Say = (context: SimulatedContext) => unknown;

const nothing = (): undefined => undefined;

/** Does the work under the ephemeral lock of this name. */
const locked =
  (lock: string, work: Say): ClientFunction =>
  async (zk, context) => {
    const path = `/${lock}`;
    while (!(await zk.create(path, '', constants.ZOO_EPHEMERAL).catch(nothing))) await context.sleep('100ms');
    await work(context);
    await zk.delete_(path, -1);
  };

async function stay({ enter, sleep, leave }: SimulatedContext, section: string, options = {}): Promise<void> {
  enter(section, options);
  await sleep('300ms');
  leave(section);
}

async function judged(code: ClientFunction, options: Options = {}) {
  let result!: RunResult;
  const warnings = await warningsOf(async () => {
    result = await simulate(PLAN, { clients: { alice: code, bob: code }, ...options });
  });
  return { result, verdict: result.verdict, warnings };
}

const PASSES = { verdict: 'kept', warnings: [] };
const reportOf = ({ promises, outcomes }: RunResult): string =>
  [...promises.flatMap(({ evidence = [] }) => evidence), ...outcomes.map(({ why }) => why)].join('\n');

/** The runs have no drawn faults, and get their number. */
function property(
  codeOf: (run: number) => ClientFunction,
  options: Options = {},
  look = (result: RunResult): unknown => result,
) {
  let run = 0;
  const holds = fc.property(faultsAround(PLAN, { alice: nothing, bob: nothing }), async ({ plan, seed }) => {
    const code = codeOf(run++);
    look(
      await simulate(
        { ...plan, timeline: PLAN.timeline },
        { seed, clients: { alice: code, bob: code }, ...options },
      ),
    );
  });
  return warningsOf(() => fc.assert(holds, { numRuns: 2, seed: 1, endOnFailure: true }));
}

describe('a second entry of one process', () => {
  const twice = (first = {}, second = first): ClientFunction =>
    locked('lock', (context) => Promise.all([stay(context, 'till', first), stay(context, 'till', second)]));

  it('fails a test with those words, and its stored plan fails too', async () => {
    const { result, verdict } = await judged(twice({ overlap: '1s' }));
    expect([verdict, explain(result)]).toEqual([
      'broken',
      expect.stringMatching(/two tasks or threads of \w+ were in.*reentrant/is),
    ]);
    const stored = planOf(writeScenario(originOf(result)?.plan ?? PLAN));
    expect(runSimulation(stored, result.seed)).toMatchObject({ verdict, fingerprint: result.fingerprint });
  });

  it('fails any test that calls it another task', async () => {
    expect(await judged(twice({ reentrant: false }), {})).toMatchObject({ verdict: 'broken', warnings: [] });
  });

  it.each([
    ['first', twice({ reentrant: true }, {})],
    ['second', twice({}, { reentrant: true })],
  ])('passes a test whose %s entry is reentrant', async (_, code) => {
    expect(await judged(code)).toMatchObject(PASSES);
  });
});

describe('a caught assertion', () => {
  const catching =
    (say: Say, check = (): void => assert.ok(false, 'no price')): ClientFunction =>
    async (zk, context) => {
      say(context);
      await zk.exists('/', false).then(check).catch(nothing);
    };

  it.each<[string, Say]>([
    ['says nothing', nothing],
    ['names another message', ({ mayCatch }) => mayCatch('no name')],
    ['names another file', ({ mayCatch }) => mayCatch('tent.test.ts')],
  ])('fails a test that %s', async (_, say) => {
    const { result, verdict } = await judged(catching(say));
    expect([verdict, reportOf(result)]).toEqual(['broken', expect.stringMatching(/no price.*mayCatch/s)]);
  });

  it.each(['no price', 'api/intent.test.ts'])('passes a test after mayCatch(%j)', async (text) => {
    const code = catching(
      ({ mayCatch }) => mayCatch(text),
      () => assert.equal(1, 2, 'no price at all'),
    );
    expect(await judged(code)).toMatchObject(PASSES);
  });

  it('is not excused by mayCatch if nothing catches it', async () => {
    const code: ClientFunction = (_, { mayCatch }) => {
      mayCatch('no price');
      assert.fail('no price');
    };
    expect((await judged(code)).verdict).toBe('broken');
  });
});

describe('a section without a rival', () => {
  const beside =
    (shared: string, own: (client: string) => readonly string[], say: Say = nothing): ClientFunction =>
    async (zk, context) => {
      say(context);
      await locked('lock', () => stay(context, shared))(zk, context);
      for (const section of own(context.name))
        await stay(context, section, { overlap: section.endsWith('cache') ? '100ms' : 0 });
    };
  const caches = (say?: Say) => beside('orders', (client) => [`${client}-cache`], say);
  const similar = (say?: Say) => beside('/locks/a', (client) => (client === 'bob' ? [] : ['/locks/b']), say);
  const private_: Say = ({ needsNoRival }) => needsNoRival('*-cache');

  it('fails a test, which shows the words', async () => {
    const { result, verdict } = await judged(caches());
    expect([verdict, reportOf(result)]).toEqual(['failed', expect.stringContaining('needsNoRival("')]);
  });

  it('passes a run and a property that say so, and is not called tested', async () => {
    const ended = await judged(caches(private_));
    expect(ended).toMatchObject(PASSES);
    expect(ended.result.outcomes.find(({ name }) => name === 'mutual-exclusion')?.subjects).toMatchObject([
      { name: 'orders', outcome: 'held' },
      { name: '*-cache', outcome: 'notTested', remark: true },
    ]);
    expect((await property(() => caches(private_))).join()).not.toMatch(/mutual-exclusion|cache/);
  });

  it('may be the only section, also if some runs do not come to it', async () => {
    const only =
      (run: number): ClientFunction =>
      async (zk, context) => {
        private_(context);
        await zk.exists('/', false);
        if (run > 0) await stay(context, `${context.name}-cache`);
        else expect(context.enter).toBeDefined();
      };
    expect((await judged(only(1))).verdict).toBe('kept');
    expect((await property(only, { testsProgress: true })).join()).not.toContain('mutual-exclusion');
  });

  it('still fails if two clients meet in it', async () => {
    const code: ClientFunction = (_, context) => (private_(context), stay(context, 'one-cache'));
    expect((await judged(code)).verdict).toBe('broken');
  });

  it('fails a test beside a similar name, unless both are a group', async () => {
    const { result, verdict } = await judged(similar());
    expect([verdict, reportOf(result)]).toEqual(['failed', expect.stringContaining('`/locks/b`')]);
    expect(await judged(similar(({ group }) => group('/locks/*')))).toMatchObject(PASSES);
  });

  it('is not hidden among eleven sections', async () => {
    const names = 'ant bee cat dog eel fox gnu hen ibis jay'.split(' ');
    const code = beside('orders', (client) => (client === 'bob' ? [] : names));
    await expect(property(() => code)).rejects.toThrow('only one client entered `ant`');
  });

  it('shows the group for a computed name', async () => {
    const { result } = await judged(beside('job-1', (client) => (client === 'bob' ? [] : ['job-27'])));
    expect(reportOf(result)).toContain('group("job-*")');
  });

  it('passes if another run of the property has tested its name', async () => {
    const swapped = (run: number): ClientFunction =>
      beside(`shelf-${run % 2}`, (client) => (client === 'bob' ? [] : [`shelf-${(run + 1) % 2}`]));
    await expect(property(swapped)).resolves.toBeDefined();
  });
});

describe('a property whose runs break a check', () => {
  const unlocked = (): ClientFunction => (_, context) => stay(context, 'till');
  const logs = ({ verdict }: RunResult): string => `the run was ${verdict}`;
  const calls =
    (matcher: 'toKeepPromise' | 'toBreakPromise', name: string) =>
    (result: RunResult): unknown =>
      matchers[matcher].call({}, result, name);

  it.each<[string, Options, (result: RunResult) => unknown]>([
    ['says mayBreak', { mayBreak: 'mutual-exclusion' }, logs],
    ['uses toBreakPromise', {}, calls('toBreakPromise', 'mutual-exclusion')],
  ])('passes if it %s', async (_, options, look) => {
    await expect(property(unlocked, options, look)).resolves.toEqual([]);
  });

  it.each<[string, Options, (result: RunResult) => unknown]>([
    ['only reads the verdict', {}, logs],
    ['expects another failure', { mayBreak: ['only-once'] }, logs],
    ['judges another check', {}, calls('toKeepPromise', 'code-survives')],
  ])('fails if it %s', async (_, options, look) => {
    await expect(property(unlocked, options, look)).rejects.toThrow(/entered `till`.*mayBreak/s);
  });
});

describe('a check of the test', () => {
  const code: ClientFunction = (_, { report }) => report('up');

  it('may not replace a check of Zabsim', async () => {
    const checks = { 'only-once': () => true };
    await expect(judged(code, { checks })).rejects.toThrow('Zabsim has a promise `only-once` itself');
    await expect(judged(code, { endChecks: checks })).rejects.toThrow('another promise or check `only-once`');
  });

  it('may be named in `mayBreak`, which refuses a name that nothing has', async () => {
    const checks: Options['checks'] = { 'few-reports': (reports) => reports.length < 9 };
    const saying = (mayBreak: string) => judged(code, { checks, mayBreak, controls: false });
    await expect(saying('few-reports')).resolves.toMatchObject({ result: { verdict: 'kept' } });
    await expect(saying('mutual-exclusoin')).rejects.toThrow('did you mean `mutual-exclusion`?');
  });
});

it.each(['group', 'needsNoRival', 'mayCatch'] as const)('%s refuses an empty text', async (word) => {
  const { result } = await judged((_, context) => context[word](''), {});
  expect(reportOf(result)).toContain(`${word}: expected a text`);
});
