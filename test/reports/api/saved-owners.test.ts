/**
 * Edits a test file after it has saved a failure, and runs it again. The files run in this process, under a tiny runner
 * that can't list its tests, like `node:test`. saved-runners.test.ts uses the real runners.
 */
import { execSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { OWNERS } from '../../../reports/api/runners/context.ts';
import { TestEnd } from '../../../reports/api/runners/test-end.ts';
import { filesIn, newFolder } from '../../support/reports/real-command-line.ts';

const urlOf = (path: string): string => pathToFileURL(resolve(path)).href;

const SCENARIO = `ensemble: { servers: 3, tickTime: 500ms }
timeline: [{ at: 3s, pause: zk1, for: 100ms }]
duration: 12s
`;

/** With `runs: 1` the search adds no fault, so only a saved failure shows the bug. */
const HEAD = `
import { check, simulate } from '${urlOf('reports/api/index.ts')}';
import { faultsAround, fc } from '${urlOf('reports/api/fast-check.ts')}';
const writer = (isRight) => async (zk, { sleep }) => {
  for (;; await sleep('500ms')) await zk.set('/', 'x', -1).catch((error) => { if (!isRight) throw error; });
};
const [right, wrong] = [writer(true), writer(false)];
const scenario = '${join(newFolder({ 'quiet.yaml': SCENARIO }), 'quiet.yaml')}';
export default async ({ describe, it, runs }) => {
const options = { runs, seed: 1, controls: false, testsProgress: true, scenario };
`;

let [folder, printed, version] = ['', '', 0];

beforeEach(() => {
  folder = newFolder({ 'package.json': '{}' });
  vi.stubEnv('ZABSIM_REGRESSIONS', '');
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
  const before = process.cwd();
  process.chdir(newFolder());
  return () => process.chdir(before);
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Replaces all test files of the project. */
function write(files: Readonly<Record<string, string>>): void {
  for (const name of filesIn(folder).keys()) if (name.endsWith('.mjs')) fs.rmSync(join(folder, name));
  for (const [name, body] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    fs.writeFileSync(join(folder, name), `${HEAD}${body}\n};\n`);
  }
}

type Body = () => Promise<void>;

/** Runs the tests of all files whose names match. Returns the names of those that fail, and what was printed. */
async function run(runs: number, only = /(?:)/): Promise<{ failed: string[]; printed: string }> {
  const failed: string[] = [];
  printed = '';
  for (const file of [...filesIn(folder).keys()].filter((name) => name.endsWith('.mjs'))) {
    const testPath = join(folder, file);
    const tests: [name: string, body: Body][] = [];
    const groups: string[] = [];
    const runner = {
      runs,
      it: (name: string, body: Body) => tests.push([[...groups, name].join(' > '), body]),
      describe(name: string, body: () => void) {
        groups.push(name);
        body();
        groups.pop();
      },
    };
    const loaded = (await import(`${urlOf(testPath)}?${version++}`)) as {
      default: (given: object) => Promise<void>;
    };
    await loaded.default(runner);
    for (const [name, body] of tests.filter(([one]) => only.test(one))) {
      const end = new TestEnd();
      // A nameless test stands for a plain script.
      await OWNERS.run({ testPath, currentTestName: name || undefined, end }, body).catch(
        (error: unknown) => {
          if (runs === 1) expect(String(error)).toMatch(/This is the saved failure|`strict` also fails/);
          failed.push(name);
          printed += `${String(error)}\n`;
        },
      );
      await end.finish(failed.includes(name));
    }
  }
  return { failed, printed };
}

const savedFiles = (): readonly string[] =>
  [...filesIn(folder).keys()]
    .filter((name) => name.includes('regressions'))
    .map((name) => join(folder, name));

/** Lets the files save one failure, and returns its path. */
async function saveWith(files: Readonly<Record<string, string>>): Promise<string> {
  write(files);
  await run(10);
  expect(savedFiles()).toHaveLength(1);
  return savedFiles().join();
}

const WRONG = 'check({ ann: wrong }, options)';
const RIGHT = 'check({ ann: right }, options)';
const test = (name: string, call = WRONG): string => `it('${name}', () => ${call});`;
const group = (name: string, ...tests: string[]): string =>
  `describe('${name}', () => { ${tests.join('\n')} });`;
const script = (...calls: string[]): string =>
  `it('', async () => {\n${calls.map((call) => `await ${call};`).join('\n')}\n});`;
const rows = (title: string, names: string): string =>
  `for (const name of [${names}]) it(\`${title}\`, () => check({ ann: name === 'good' ? right : wrong }, options));`;
const property = (name: string): string => `it('${name}', () => fc.assert(
  fc.property(faultsAround(scenario, { ann: wrong }), async ({ plan, seed }) => {
    await simulate(plan, { seed, clients: { ann: wrong }, controls: false });
  }), { numRuns: runs, seed: 1 }));`;
const ofA = (body: string) => ({ 'a.mjs': body });
const LOCK = ofA(group('lock', test('is fine', RIGHT), test('holds')));

describe('a saved failure follows its check', () => {
  it.each([
    ['a renamed test', LOCK, ofA(group('lock', test('is fine', RIGHT), test('keeps'))), 'lock > keeps'],
    ['a renamed group', LOCK, ofA(group('mutex', test('is fine', RIGHT), test('holds'))), 'mutex > holds'],
    ['a moved file', LOCK, { 'deep/b.mjs': LOCK['a.mjs'] }, 'lock > holds'],
    [
      'a test that moved to another file',
      LOCK,
      { 'a.mjs': group('lock', test('is fine', RIGHT)), 'b.mjs': test('holds') },
      'holds',
    ],
    ['a renamed client', ofA(test('holds')), ofA(test('holds', 'check({ zoe: wrong }, options)')), 'holds'],
    [
      'a renamed title of several rows',
      ofA(rows('holds ${name}', "'good', 'bad'")),
      ofA(rows('keeps ${name}', "'good', 'bad'")),
      'keeps bad',
    ],
    [
      'a rename to the title of a test in another group',
      ofA(group('x', test('one', RIGHT)) + group('y', test('two'))),
      ofA(group('x', test('one', RIGHT)) + group('y', test('one'))),
      'y > one',
    ],
    ['a renamed property', ofA(property('holds')), ofA(property('keeps')), 'keeps'],
    ['a moved script', ofA(script(RIGHT, WRONG)), { 'b.mjs': script(RIGHT, WRONG) }, ''],
  ])('after %s', async (_, before, after, name) => {
    const old = await saveWith(before);
    write(after);
    const first = await run(1);
    expect(first.failed).toEqual([name]);
    expect(first.printed).toContain('now belongs to this check');
    expect(first.printed).not.toMatch(/orphan|no longer/);
    expect(savedFiles()).toEqual([expect.not.stringContaining(old)]);

    const second = await run(1);
    expect(second.failed).toEqual([name]);
    expect(second.printed).not.toMatch(/orphan|no longer|now belongs/);
  });

  it.each([
    [
      'lines and comments above it',
      `\n\n// it('x', () => check(\n${script('check({\n  ann: wrong,\n}, options)')}`,
    ],
    ['another check before it', script(RIGHT, WRONG)],
    [
      'a check with the same clients before it',
      script('check({ ann: wrong }, { ...options, seed: 2 })', WRONG),
    ],
    ['other options', script("check({ ann: wrong }, { ...options, calm: '3s' })")],
    ['other options and another check', script(RIGHT, "check({ ann: wrong }, { ...options, locale: 'de' })")],
  ])('and stays unchanged when a script gets %s', async (_, edited) => {
    const path = await saveWith(ofA(script(WRONG)));
    const text = fs.readFileSync(path, 'utf8');
    write(ofA(edited));
    const { failed, printed: output } = await run(1);
    expect([failed, fs.readFileSync(path, 'utf8')]).toEqual([[''], text]);
    expect(output).toContain(`This is the saved failure ${path}`);
    expect(output).not.toMatch(/orphan|no longer/);
  });

  const EACH = 'holds ${name}';
  /** The name of the row is still in the file, as it would be in an import. */
  const REST = `const bad = 1;\n${rows(EACH, "'good'")}`;

  it.each([
    ['a test in the same file', ofA(REST + test('bad holds'))],
    ['a test in another file', { ...ofA(REST), 'b.mjs': test('bad holds') }],
    ['an `each` in another file', { ...ofA(rows(EACH, "'good'")), 'b.mjs': rows('${name} holds', "'bad'") }],
  ])('when its row of an `each` becomes %s', async (_, after) => {
    await saveWith(ofA(rows(EACH, "'good', 'bad'")));
    write(after);
    expect((await run(1, /bad/)).failed).toEqual(['bad holds']);
  });

  it('when its loop gets another first iteration', async () => {
    const loop = (list: string) =>
      ofA(`it('', async () => { for (const ann of [${list}]) await check({ ann }, options); });`);
    await saveWith(loop('wrong'));
    write(loop('right, wrong'));
    expect((await run(1)).failed).toEqual(['']);
  });
});

describe('a saved failure is not replayed or reported', () => {
  const counted = (client: string) =>
    `check({ ann: ${client} }, { ...options, beforeEach: () => process.stderr.write('[run]') })`;
  const caught = `${WRONG}.catch(() => {})`;

  it.each([
    ['a later check of the script', script(caught, counted('right'))],
    [
      'an earlier check of the test',
      `it('both', async () => { await ${counted('right')};\nawait ${caught}; });`,
    ],
    [
      'another call to a helper',
      `const go = (ann, more) => check({ ann }, { ...options, ...more }).catch(() => {});\n${script("go(right, { beforeEach: () => process.stderr.write('[run]') })", 'go(wrong)')}`,
    ],
    [
      'another iteration of a loop',
      `it('', async () => { for (const ann of [right, wrong, right]) await check({ ann }, { ...options, beforeEach: () => ann === right && process.stderr.write('[half]') }).catch(() => {}); });`,
    ],
  ])('by %s', async (_, body) => {
    await saveWith(ofA(body));
    const { printed: output } = await run(1);
    expect(output.replace('[half]', '').match(/\[(?:run|half)\]/g)).toHaveLength(1);
    expect(output).not.toContain('saved failure');
  });

  it.each([
    ['a subset of the tests', LOCK, LOCK, /is fine/],
    [
      'a subset of the rows',
      ofA(rows('holds ${name}', "'good', 'bad'")),
      ofA(rows('holds ${name}', "'good', 'bad'")),
      /good/,
    ],
    [
      'a subset without the renamed test',
      LOCK,
      ofA(group('lock', test('is fine', RIGHT), test('keeps'))),
      /is fine/,
    ],
    ['a copy of its test', ofA(test('holds')), ofA(test('holds') + test('copy')), /copy/],
    ['a copy of its file', ofA(test('holds')), { ...ofA(test('holds')), 'b.mjs': test('copy') }, /copy/],
  ])('by %s', async (_, before, after, only) => {
    const path = await saveWith(before);
    write(after);
    const { failed, printed: output } = await run(1, only);
    expect([failed, savedFiles()]).toEqual([[], [path]]);
    expect(output).not.toContain('saved failure');
  });
});

describe('an orphaned saved failure', () => {
  const commandIn = (output: string, name: string): string =>
    new RegExp(`^ +(${name} .*)`, 'm').exec(output)?.[1] ?? '';

  it.each([
    ['its test', LOCK, ofA(group('lock', test('is fine', RIGHT)))],
    ['its file', { ...ofA(test('holds')), 'b.mjs': test('other', RIGHT) }, { 'b.mjs': test('other', RIGHT) }],
    ['one check of its script', ofA(script(RIGHT, WRONG)), ofA(script(RIGHT))],
    ['its row', ofA(rows('holds ${name}', "'good', 'bad'")), ofA(rows('holds ${name}', "'good'"))],
  ])('is reported after %s is deleted, until the printed command deletes it', async (_, before, after) => {
    const path = await saveWith(before);
    write(after);
    const { failed, printed: output } = await run(1);
    expect([failed, savedFiles()]).toEqual([[], [path]]);
    expect(output).toContain(`${path} is an orphan`);
    execSync(commandIn(output, 'rm'));
    expect((await run(1)).printed).not.toContain('saved failure');
  });

  it('is not taken by a test that always had the same call', async () => {
    write(ofA(test('twin') + test('holds')));
    await run(10, /holds/);
    const before = savedFiles();
    write(ofA(test('twin')));
    expect((await run(1)).printed).toContain('is an orphan');
    expect(savedFiles()).toEqual(before);
  });

  it('is replayed by both possible successors, until the printed command adopts it', async () => {
    const path = await saveWith(ofA(test('holds')));
    write(ofA(test('one') + test('two')));
    expect([(await run(1)).failed, savedFiles()]).toEqual([['one', 'two'], [path]]);

    execSync(commandIn((await run(1, /two/)).printed, 'mv'));
    await run(1, /two/);
    const { failed, printed: output } = await run(1);
    expect(failed).toEqual(['two']);
    expect(output).not.toContain('orphan');
  });

  it('fails a strict check of its file, but not an unrelated one', async () => {
    const strict = (client: string) =>
      `check({ ${client}: writer(true) }, { ...options, runs: 3, scenario: undefined, strict: true })`;
    await saveWith(ofA(test('holds')));
    write({
      'a.mjs': test('near', strict('ann')),
      'b.mjs': test('far', strict('zoe').replace('writer(true)', '(...all) => right(...all)')),
    });
    expect((await run(1)).failed).toEqual(['near']);
  });

  it('is reported at the end of its test if its iteration of a loop is gone', async () => {
    const loop = (list: string) =>
      ofA(`it('all', async () => { for (const ann of [${list}]) await check({ ann }, options); });`);
    const path = await saveWith(loop('right, wrong'));
    write(loop('right'));
    expect((await run(1)).printed).toContain(`${path} no longer applies: no check of this test replayed it`);
  });
});
