import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { range } from 'es-toolkit/math';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { defined } from '../../../protocol/assert.ts';
import {
  check,
  type CheckOptions,
  type ClientFunction,
  explain,
  simulate,
} from '../../../reports/api/index.ts';
import { OWNERS } from '../../../reports/api/runners/context.ts';
import { runningTest } from '../../../reports/api/runners/running-test.ts';
import { readSavedRun, savedFilesIn } from '../../../scenarios/stored/saved-runs.ts';
import { filesIn, newFolder } from '../../support/reports/real-command-line.ts';

let folder = '';
let printed = '';

beforeEach(() => {
  folder = newFolder();
  printed = '';
  vi.stubEnv('ZABSIM_REGRESSIONS', folder);
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** The wrong one takes every error for a defect. */
const writer =
  (isRight: boolean): ClientFunction =>
  async (zk, { sleep }) => {
    for (;;) {
      await zk.set('/', 'x', -1).catch((error: unknown) => {
        if (!isRight) throw error;
      });
      await sleep('500ms');
    }
  };

/** Returns how many runs the check has made, and its error. */
async function checked(
  isRight: boolean,
  options: CheckOptions = {},
  ann = writer(isRight),
): Promise<[runs: number, error?: string]> {
  let runs = 0;
  const all = {
    runs: 10,
    seed: 1,
    controls: false,
    testsProgress: true,
    beforeEach: () => runs++,
    ...options,
  };
  // Each call stands for another run of the same test, so it gets a new attempt and a stack without its caller.
  const test = { ...runningTest() };
  return new Promise((resolve) =>
    setImmediate(() => resolve(OWNERS.run(test, () => check({ ann }, all)))),
  ).then(
    () => [runs],
    (error: unknown) => [runs, String(error)],
  );
}

const savedFile = (): string => join(folder, [...filesIn(folder).keys()].join());

function editSaved(from: string, to: string): void {
  writeFileSync(savedFile(), readFileSync(savedFile(), 'utf8').replace(from, to));
}

describe('check', () => {
  it('saves a small file, replays it first, and keeps it as a regression test after the repair', async () => {
    await checked(false);
    expect(readFileSync(savedFile(), 'utf8')).toMatch(
      /^# A failure of the test "check > saves[^]{100,1500}$/,
    );

    expect(await checked(false, { seed: 2 })).toEqual([
      1,
      expect.stringContaining('This is the saved failure'),
    ]);
    expect(await checked(true)).toEqual([11]);
    expect(await checked(false, { seed: 3 })).toEqual([1, expect.stringContaining(savedFile())]);
  });

  it('keeps a saved failure if the test gets longer', async () => {
    await checked(false);
    expect(await checked(false, { duration: '40s', seed: 2 })).toEqual([1, expect.any(String)]);
  });

  it.each([{ duration: '24s' }, { calm: '12s' }])(
    'still replays a saved failure whose faults fit into %o',
    async (edit) => {
      await checked(false);
      expect(await checked(false, { ...edit, runs: 1 })).toEqual([1, expect.stringContaining(savedFile())]);
    },
  );

  it.each([
    [
      'its faults would reach into the `calm` period',
      (): void => undefined,
      { calm: '27s', duration: '30s' },
    ],
    ['its faults no longer fire', () => editSaved('path: / }', 'path: /old }'), {}],
    ['there is no server, client or role', () => editSaved('that process', 'zk5'), {}],
  ])(
    'warns, and fails only if it is strict, when a saved failure is stale: %s',
    async (why, change, options) => {
      await checked(false);
      change();
      const warning = `The saved failure ${savedFile()} no longer applies: ${why}`;
      expect((await checked(true, options))[1]).toBeUndefined();
      expect(printed).toContain(warning);
      expect((await checked(true, { ...options, strict: true }))[1]).toContain(warning);
    },
  );

  it.each<[string, (text: string) => string]>([
    ['it has merge conflict markers', (text) => `<<<<<<< HEAD\n${text}=======\n${text}>>>>>>> other\n`],
    ["it's empty", () => ''],
    ["it's cut off or damaged", (text) => text.slice(0, 80)],
    ['a later Zabsim wrote it', (text) => text.replace('format: 2', 'format: 3')],
  ])('fails even correct code over a saved failure if %s', async (why, damage) => {
    await checked(false);
    writeFileSync(savedFile(), damage(readFileSync(savedFile(), 'utf8')));
    expect(await checked(true)).toEqual([
      0,
      expect.stringContaining(`${savedFile()} can't be replayed: ${why}`),
    ]);
  });

  it("fails over a saved failure that can't be read", async () => {
    await checked(false);
    const path = savedFile();
    rmSync(path);
    mkdirSync(path);
    expect(await checked(true)).toEqual([
      0,
      expect.stringContaining(`${path} can't be replayed: it can't be read`),
    ]);
  });

  it('notices a saved failure that is cut off at any byte', async () => {
    await checked(false);
    const [file] = savedFilesIn({ folder, base: folder, isCustom: true });
    const text = readFileSync(savedFile(), 'utf8').trimEnd();
    const isWhole = (length: number) =>
      !('damage' in readSavedRun({ ...defined(file, 'a file'), content: { text: text.slice(0, length) } }));
    expect(range(text.length + 1).filter(isWhole)).toEqual([text.length]);
  });

  it.each<[string, (text: string) => string]>([
    ['a BOM and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
    ['the layout of another formatter', (text) => stringify(parse(text))],
  ])('replays a saved failure with %s', async (_, change) => {
    await checked(false);
    writeFileSync(savedFile(), change(readFileSync(savedFile(), 'utf8')));
    expect(await checked(false, { runs: 1 })).toEqual([
      1,
      expect.stringContaining('This is the saved failure'),
    ]);
  });

  it("reports a folder that it can't write to, along with the failure", async () => {
    vi.stubEnv('ZABSIM_REGRESSIONS', join(newFolder({ file: '' }), 'file', 'below'));
    expect((await checked(false))[1]).toContain('CONNECTIONLOSS');
    expect(printed).toContain("The failure wasn't saved, so the next run won't replay it: cannot write");
  });

  it('replays a failure that it saved after it had chosen a longer duration', async () => {
    const holder: ClientFunction = (zk, context) => {
      context.enter('work', { overlap: '25s' });
      return writer(false)(zk, context);
    };
    await checked(false, {}, holder);
    expect(readFileSync(savedFile(), 'utf8')).toContain('grownMs');
    expect(await checked(false, { runs: 1 }, holder)).toEqual([1, expect.stringContaining(savedFile())]);
  });

  it.each<[string, (file: string) => Promise<unknown>]>([
    ['ZABSIM_REPEAT', (file) => (vi.stubEnv('ZABSIM_REPEAT', file), checked(false))],
    [
      'simulate',
      async (file) =>
        explain(await simulate(file, { clients: { ann: writer(false) }, mayBreak: 'code-survives' })),
    ],
  ])("doesn't overwrite the failure file that %s replays", async (_, replay) => {
    vi.stubEnv('ZABSIM_REGRESSIONS', '0');
    const savedIn = (output: unknown) => /saved {2}(\S+)/.exec(String(output))?.[1] ?? '';
    const file = savedIn(await checked(false));
    const edited = `# what if\n${readFileSync(file, 'utf8')}`;
    writeFileSync(file, edited);
    const copy = savedIn(await replay(file));
    expect(savedIn(await replay(copy))).not.toBe(copy);
    expect(readFileSync(file, 'utf8')).toBe(edited);
  });

  it('prints one short line for a pass, and more if it is verbose', async () => {
    const { currentTestName = '' } = expect.getState();
    await checked(true, { controls: true });
    expect(printed.replace(currentTestName, '')).toMatch(
      /^Zabsim: : 10 runs passed, with \d+ faults\.[^\n]{0,50}\n$/,
    );
    await checked(true, { verbose: true });
    expect(printed).toContain('points in the client code');
  });
});
