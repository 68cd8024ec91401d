import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { check, type CheckOptions, type ClientFunction } from '../../../reports/api/index.ts';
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
  return check({ ann: writer(isRight) }, all).then(
    () => [runs],
    (error: unknown) => [runs, String(error)],
  );
}

const savedFile = (): string => join(folder, [...filesIn(folder).keys()].join());

describe('check', () => {
  it('saves a small file, replays it first, and keeps it as a regression test after the repair', async () => {
    await checked(false);
    expect(readFileSync(savedFile(), 'utf8')).toMatch(/^# A failure of the test "check > saves[^]{100,700}$/);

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

  it.each([
    [
      'its faults could reach into the calm',
      (): void => undefined,
      '25s',
      'the test now has less time for faults',
    ],
    ['its file is damaged', (): void => writeFileSync(savedFile(), '<<<<<<< HEAD'), '10s', 'it is damaged'],
  ] as const)('names a saved failure that it leaves out because %s', async (_, change, calm, why) => {
    await checked(false);
    change();
    await checked(true, { calm, duration: '30s' });
    expect(printed).toContain(`The saved failure ${savedFile()} no longer applies: ${why}`);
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
