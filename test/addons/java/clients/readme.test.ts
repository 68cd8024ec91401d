/** The commands of README.md that show a defect of ZooKeeper and one of Curator. */
import { beforeEach, expect, it, vi } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { outputOf } from '../../../support/manual/console-blocks.ts';
import { blocksOf } from '../../../support/manual/examples.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { JAVA_25 } from '../rounds/java-25.ts';

const commandsWith = (word: string): string =>
  defined(
    blocksOf('README.md').find(({ text }) => text.includes(word)),
    `a block with ${word}`,
  ).text;

beforeEach(() => {
  vi.stubEnv('JAVA_HOME', JAVA_25);
  return vi.unstubAllEnvs;
});

it('real servers lose an acknowledged write, and tell how', () => {
  expect(outputOf(commandsWith('zabsim run ZABSIM-1 --real'), newFolder())).toMatch(
    /^✘ Data lost\..* in the only round.* cut its log .* ▶ .* zk3 committed 0x.* The write to \/order was lost/ms,
  );
});

it("Curator's mutex has two holders", () => {
  const record = outputOf(commandsWith('curator/lock-of-old-session'), newFolder());
  const command = defined(/^npx zabsim run .*/m.exec(record)?.[0], 'a command');
  expect(outputOf(`${command} --bail`, newFolder())).toMatch(
    /two clients into one critical section[^]*curator\/lock-of-old-session/,
  );
});
