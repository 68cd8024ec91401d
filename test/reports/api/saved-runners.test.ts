/** Saved failures under the real runners, from different working directories, and those that Zabsim 0.8.0 saved. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesIn, newFolder } from '../../support/reports/real-command-line.ts';

const OLD = 'test/testdata/saved-by-0.8.0';
const VITEST = [resolve('node_modules/vitest/vitest.mjs'), 'run', '--maxWorkers=1'];

/** A workspace with the package `a`. With `withOld`, it has the failures that 0.8.0 saved from both folders. */
function workspace(withOld: boolean): { root: string; a: string } {
  const root = newFolder({
    'package.json': '{}',
    'vitest.config.mjs': "export default { test: { projects: ['packages/*'] } };",
    'packages/a/package.json': '{}',
    'packages/a/vitest.config.mjs': 'export default {};',
  });
  const a = join(root, 'packages/a');
  mkdirSync(join(root, 'node_modules'));
  symlinkSync(resolve(), join(root, 'node_modules/zabsim'));
  symlinkSync(resolve('node_modules/vitest'), join(root, 'node_modules/vitest'));
  cpSync(join(OLD, 'package'), a, { recursive: true });
  if (withOld) cpSync(join(OLD, 'from-root'), join(root, '.zabsim/regressions'), { recursive: true });
  if (withOld) cpSync(join(OLD, 'from-package'), join(a, '.zabsim/regressions'), { recursive: true });
  return { root, a };
}

/** With one run, the search has no fault, so only a saved failure shows the bug. Returns all output. */
function node(cwd: string, words: readonly string[], RUNS = '1'): string {
  const env = { PATH: process.env.PATH, NO_COLOR: '1', RUNS };
  const { stdout, stderr } = spawnSync(process.execPath, words, { cwd, env, encoding: 'utf8' });
  return stdout + stderr;
}

const replayedIn = (output: string): number => new Set(output.match(/This is the saved failure \S+/g)).size;

function edit(path: string, from: string, to: string): void {
  writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
}

describe('saved failures', () => {
  it('of Vitest are in the package, whatever the working directory, and follow a rename', () => {
    const { root, a } = workspace(false);
    node(root, VITEST, '10');
    expect([...filesIn(join(a, '.zabsim/regressions'))]).toHaveLength(2);

    const subset = node(a, [...VITEST, '-t', 'first']);
    expect([replayedIn(subset), subset]).toEqual([1, expect.not.stringContaining('orphan')]);

    edit(join(a, 'writer.test.mjs'), 'writes %s', 'sets %s');
    const renamed = node(newFolder(), [...VITEST, '--root', a]);
    expect([replayedIn(renamed), renamed]).toEqual([2, expect.not.stringContaining('orphan')]);
  });

  it.each([
    ['a script', 'script.mjs', []],
    ['node:test', 'of-node.mjs', ['--test']],
  ])('of %s are in the package, and follow a move', (_, file, flags) => {
    const { root, a } = workspace(false);
    node(root, [...flags, `packages/a/${file}`], '10');
    renameSync(join(a, file), join(a, 'moved.mjs'));
    const output = node(a, [...flags, 'moved.mjs']);
    expect([replayedIn(output), output]).toEqual([1, expect.not.stringContaining('orphan')]);
  });
});

describe('the saved failures of 0.8.0', () => {
  it.each([
    ['Vitest, saved in the root and in the package', 'root', VITEST, 2],
    ['a script, saved in the root', 'a', ['script.mjs'], 1],
    ['node:test, saved in the package', 'root', ['--test', 'packages/a/of-node.mjs'], 1],
    ['a check that had grown', 'a', ['grown.mjs'], 1],
  ] as const)('are replayed unchanged from another folder: %s', (_, cwd, words, count) => {
    const folders = workspace(true);
    const files = () => Object.values(folders).map((one) => filesIn(join(one, '.zabsim/regressions')));
    const before = files();
    const output = node(folders[cwd], words);
    expect([replayedIn(output), output]).toEqual([count, expect.not.stringContaining('orphan')]);
    expect(files()).toEqual(before);
  });

  it('are replayed and reported after a rename', () => {
    const { a } = workspace(true);
    renameSync(join(a, 'script.mjs'), join(a, 'moved.mjs'));
    expect(node(a, ['moved.mjs'])).toMatch(
      /"packages\/a\/script.mjs" was renamed[^]*This is the saved failure/,
    );
    edit(join(a, 'writer.test.mjs'), 'writes %s', 'sets %s');
    expect(node(a, VITEST)).toMatch(
      /2 failed[^]*"writer > writes first" was renamed[^]*This is the saved failure/,
    );
  });
});
