import { cpSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { withTodaysOutput } from '../../support/manual/console-blocks.ts';
import { EXPECTED } from '../../support/manual/documented-commands.ts';
import { nodeIn } from '../../support/manual/example-project.ts';
import { blocksOf, MANUAL } from '../../support/manual/examples.ts';
import { updatedExcerpt } from '../../support/manual/excerpt.ts';

/** These pages run campaigns or many seeds, so this file belongs to the project `package`. `-u` updates the pages. */
it.each(EXPECTED.longPages)('an example of output in %s is what the command prints today', async (page) => {
  await expect(withTodaysOutput(page)).toMatchFileSnapshot(resolve(page));
});

it('the fuzzer finds the mistake of change-the-protocol.md in a clone that was built with it', async () => {
  const page = `${MANUAL}/change-the-protocol.md`;
  const [edit = '', commands = '', shown = ''] = blocksOf(page).map(({ text }) => text);
  const [right = '', wrong = ''] = edit.split('\n').map((line) => line.slice(1));
  const clone = mkdtempSync(join(tmpdir(), 'zabsim-changed-'));
  cpSync('.', clone, {
    recursive: true,
    filter: (path) => !/^(\.git|\.zabsim|dist|node_modules|test)$/.test(path),
  });
  symlinkSync(resolve('node_modules'), join(clone, 'node_modules'), 'junction');
  const source = 'protocol/quorum.ts';
  writeFileSync(join(clone, source), readFileSync(source, 'utf8').replace(right, wrong));
  expect(nodeIn(clone, 'build.mjs')).toMatchObject({ status: 0 });

  const [, words = ''] = /^npx zabsim (.*)/m.exec(commands) ?? [];
  const { status, output } = nodeIn(clone, 'dist/reports/cli/main.js', ...words.split(' '));
  expect(status).toBe(1);
  const updated = readFileSync(page, 'utf8').replace(shown, () => updatedExcerpt(shown, output));
  await expect(updated).toMatchFileSnapshot(resolve(page));
});
