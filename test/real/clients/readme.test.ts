/** The commands of README.md that show a defect of ZooKeeper and one of Curator. */
import { mkdirSync, symlinkSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { outputOf } from '../../support/manual/console-blocks.ts';
import { blocksOf } from '../../support/manual/examples.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';
import { JAVA_25 } from '../rounds/java-25.ts';
import { CURATOR } from './class-paths.ts';

const commandsWith = (word: string): string =>
  defined(
    blocksOf('README.md').find(({ text }) => text.includes(word)),
    `a block with ${word}`,
  ).text;

beforeEach(() => {
  vi.stubEnv('JAVA_HOME', JAVA_25);
  return vi.unstubAllEnvs;
});

it('real servers lose an acknowledged write', () => {
  expect(outputOf(commandsWith('ZABSIM-1'), newFolder())).toContain(
    'the write to /order was lost in 1 of 1 round',
  );
});

it("Curator's mutex has two holders", () => {
  const clone = newFolder();
  for (const folder of ['sim', 'test']) symlinkSync(resolve(folder), join(clone, folder));
  mkdirSync(join(clone, 'lib'));
  for (const jar of CURATOR['5.9.0'].split(':')) symlinkSync(jar, join(clone, 'lib', basename(jar)));
  expect(outputOf(commandsWith('RECIPES='), clone)).toMatch(
    /two clients into one critical section[^]*curator\/lock-of-old-session/,
  );
});
