/** Test files for each way of running a test. A test whose title starts with "passes" must pass, and no other. */

export type Runner = 'Vitest' | 'Jest' | 'node:test' | 'a plain script';

/** Each runner's spelling of what the ways need. A script runs only the tests whose title starts with `argv[2]`. */
const DIALECTS: Readonly<Record<Runner, string>> = {
  Vitest: `
    import { afterAll, afterEach, beforeAll, beforeEach, describe, test } from 'vitest';
    import { check, simulate } from 'zabsim';
    import { fc, scenarios } from 'zabsim/fast-check';
    const together = (tests) => { for (const [title, body] of Object.entries(tests)) test.concurrent(title, body); };
    const retried = (title, body) => test(title, { retry: 1 }, body);
    const each = (rows, body) => test.each(rows)('%s', body);
    const limited = (title, body) => test(title, { timeout: 200 }, body);`,
  Jest: `
    const { check, simulate } = require('zabsim');
    const { fc, scenarios } = require('zabsim/fast-check');
    const together = (tests) => { for (const [title, body] of Object.entries(tests)) test.concurrent(title, body); };
    const retried = (title, body) => { jest.retryTimes(1); test(title, body); };
    const each = (rows, body) => test.each(rows)('%s', body);
    const limited = (title, body) => test(title, body, 200);`,
  'node:test': `
    import { after as afterAll, afterEach, before as beforeAll, beforeEach, describe, test } from 'node:test';
    import { check, simulate } from 'zabsim';
    import { fc, scenarios } from 'zabsim/fast-check';
    const together = (tests) => describe('together', { concurrency: true }, () => {
      for (const [title, body] of Object.entries(tests)) test(title, body);
    });
    const each = (rows, body) => { for (const row of rows) test(row[0], () => body(...row)); };
    const limited = (title, body) => test(title, { timeout: 200 }, body);`,
  'a plain script': `
    import { check, simulate } from 'zabsim';
    const isChosen = (title) => title.startsWith(process.argv[2] ?? '');
    const test = (title, body) => isChosen(title) && body();
    const together = (tests) => { for (const [title, body] of Object.entries(tests)) test(title, body); };
    const each = (rows, body) => { for (const row of rows) test(row[0], () => body(...row)); };`,
};

export const SCENARIO_OF_WAYS = 'ensemble: { servers: 1 }\nclients: { ann: {} }\nduration: 6s';

/** `red()` is a run with two clients in one section, and `search` is a `check` of a client that writes. */
const COMMON = `
  const assert = process.getBuiltinModule('node:assert');
  const enters = async (zk, { enter, sleep }) => { enter('job'); await zk.sync('/'); await sleep('1s'); };
  const run = (clients) => simulate('ways.yaml', { seed: 1, controls: false, clients });
  const red = () => run({ ann: enters, ben: enters });
  const green = () => run({ ann: (zk) => zk.sync('/') });
  const looks = async (running) => assert.equal((await running).verdict, 'broken');
  let starts = 0;
  const search = (runs, onError = () => {}) => check(
    { ann: async (zk) => { starts++; await zk.create('/a', '', 0).catch(onError); } },
    { scenario: 'ways.yaml', runs, seed: 1, controls: false },
  );
  const crash = (error) => { throw error; };`;

export interface Way {
  readonly way: string;
  readonly runners: readonly Runner[];
  readonly code: string;
  /** The file first runs inside its package, with `RUNS=20`, so that it saves its failure. */
  readonly savesFirst?: boolean;
  /** For each test that must fail, a part of its error. */
  readonly errors: Readonly<Record<string, string | RegExp>>;
  /** A part of an error that belongs to the file, or to its suite `group`. */
  readonly fileError?: string;
}

const TEST_RUNNERS = ['Vitest', 'Jest', 'node:test'] as const;
export const RUNNERS = [...TEST_RUNNERS, 'a plain script'] as const;
const UNREAD = 'No assertion has looked';
const TIMEOUT = /timed out|Exceeded timeout/;

export const WAYS: readonly Way[] = [
  {
    way: 'concurrent runs',
    runners: RUNNERS,
    code: `together({
      'fails': async () => { await green(); await red(); },
      'passes at once': () => {},
      'passes after looking': async () => { const running = red(); await search(5); await looks(running); },
    });`,
    errors: { fails: UNREAD },
  },
  {
    way: 'concurrent searches',
    runners: RUNNERS,
    code: `together({
      'fails': () => search(20, crash),
      'passes with many runs': () => search(8),
      'passes with few runs': () => search(3),
    });`,
    errors: { fails: /code-survives.*ZABSIM_REPEAT=\S+ (node |npx .* -t '\^fails\$')/s },
  },
  {
    way: 'a missing `await`',
    runners: TEST_RUNNERS,
    code: `together({
      'fails with a run': () => { green(); },
      'fails with a search': () => { search(5); },
      'passes': () => search(5),
    });`,
    errors: { 'fails with a run': 'an `await` is missing', 'fails with a search': 'an `await` is missing' },
  },
  {
    // node:test can only repeat failed tests in a new process.
    way: 'retries',
    runners: ['Vitest', 'Jest'],
    code: `
      let [attempts, searches] = [0, 0];
      retried('fails', async () => { await red(); });
      retried('passes at its second attempt', async () => { await (++attempts === 1 ? red() : green()); });
      retried('passes after an attempt that left a search running', async () => {
        if (++searches === 1) await Promise.all([search(5000), green().then(() => assert.fail())]);
        await search(3);
      });
`,
    errors: { fails: UNREAD },
  },
  {
    way: '`each`',
    runners: RUNNERS,
    code: `each([['passes before', green], ['fails', red], ['passes after', green]], async (title, start) => { await start(); });`,
    errors: { fails: UNREAD },
  },
  {
    way: 'hooks around each test',
    runners: ['Vitest', 'Jest'],
    code: `
      let result;
      describe('before', () => {
        beforeEach(async () => { result = await red(); });
        test('fails after beforeEach', () => {});
        test('passes after looking', () => looks(result));
      });
      describe('after', () => {
        afterEach(async () => { await red(); });
        test('fails in afterEach', () => {});
      });`,
    errors: { 'fails after beforeEach': UNREAD, 'fails in afterEach': UNREAD },
  },
  {
    way: 'hooks whose runs a test looks at',
    runners: TEST_RUNNERS,
    code: `
      const results = [red()];
      beforeAll(async () => { results.push(await red()); });
      afterAll(() => looks(red()));
      describe('group', () => {
        beforeEach(async () => { results.push(await red()); });
        test('passes', async () => { for (const result of results) await looks(result); });
      });
      test('fails', async () => { await red(); });`,
    errors: { fails: UNREAD },
  },
  ...['beforeAll', 'afterAll', 'beforeEach', 'afterEach'].map((hook) => ({
    way: `a run in \`${hook}\` that nobody looks at`,
    // node:test doesn't tell a hook which test it runs for, so all hooks fail the file.
    runners: hook.endsWith('All') ? TEST_RUNNERS : (['node:test'] as const),
    code: `describe('group', () => { ${hook}(async () => { await red(); }); test('passes', () => {}); });`,
    errors: {},
    fileError: UNREAD,
  })),
  {
    way: 'timeouts',
    runners: TEST_RUNNERS,
    code: `
      let cleanups = 0;
      const counted = (start) => async () => { try { await start(); } finally { cleanups++; } };
      const staysQuiet = (title, expected) => test(title, async () => {
        const before = starts;
        for (let turn = 0; turn < 3; turn++) await green();
        assert.deepEqual([starts, cleanups], [before, expected]);
      });
      limited('fails in a search', counted(() => search(5000)));
      staysQuiet('passes after the search', 1);
      limited('fails in a loop of runs', counted(async () => { while (starts++ < 5000) await green(); }));
      staysQuiet('passes after the loop', 2);
      const busy = () => { starts++; simulate('ways.yaml'); };
      limited('fails in a synchronous property', counted(() => fc.assert(fc.property(scenarios('quick'), busy), { numRuns: 5000 })));
      staysQuiet('passes after the property', 3);
      test('passes because they all stopped early', () => assert.ok(starts < 5000));`,
    errors: {
      'fails in a search': TIMEOUT,
      'fails in a loop of runs': TIMEOUT,
      'fails in a synchronous property': TIMEOUT,
    },
  },
  {
    // One run has no faults, so only the saved failure can show the bug.
    way: 'a failure that was saved in another folder of the workspace',
    runners: RUNNERS,
    savesFirst: true,
    code: `
      test('fails', () => search(Number(process.env.RUNS ?? 1), crash));
      test('passes', () => search(3));`,
    errors: { fails: 'This is the saved failure' },
  },
  {
    way: 'sabotages at the end of a test',
    runners: RUNNERS,
    code: `
      const ann = (zk) => zk.create('/a', '', 0);
      const checked = (holds) => simulate('ways.yaml', { seed: 1, clients: { ann }, endChecks: { holds } });
      test('fails', async () => { await checked(() => true); });
      test('passes', async () => { await checked((reports, znodes) => znodes.has('/a')); });`,
    errors: { fails: 'noticed no sabotage' },
  },
  {
    way: '`process.exit(0)`',
    runners: ['a plain script'],
    code: `each([['passes', green], ['fails', red]], async (title, start) => { await start(); process.exit(0); });`,
    errors: { fails: UNREAD },
  },
];

export const codeOf = (runner: Runner, { code }: Way): string => [DIALECTS[runner], COMMON, code].join('\n');
