/** Deletes the add-ons from a copy of the repository, and uses what remains. */
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { nodeIn } from './support/manual/example-project.ts';
import { newFolder } from './support/reports/real-command-line.ts';
import { MADE_FOR_THE_SITE, repositoryFiles } from './support/repository-files.ts';

const copy = newFolder();
const zabsim = (words: string) => nodeIn(copy, 'dist/bin/zabsim.cjs', ...words.split(' '));

function edit(path: string, change: (text: string) => string): void {
  writeFileSync(join(copy, path), change(readFileSync(path, 'utf8')));
}

/** A list has only statements that import from add-ons, and arrays of what they have imported. */
const emptied = (list: string): string =>
  `${list.replaceAll(/^(import|export) [^;]* from '[^']*\/addons\/[^']*';$/gm, '').replaceAll(/= \[[^\]]*\];/g, '= [];')}export {};\n`;

const LISTS = repositoryFiles('reports').filter((path) =>
  ['addons.ts', 'addon-exports.ts'].includes(basename(path)),
);

/** These folders test the core. The manual, the tests in a browser and the shipped examples use add-ons too. */
const CORE_TESTS = ['test/protocol', 'test/sim', 'test/scenarios', 'test/reports', 'test/support'];
const OF_THE_WHOLE = [
  'test/reports/manual',
  'test/reports/page/browser',
  'test/reports/serve',
  'test/reports/site',
];

const WRITER = `ensemble: { servers: 3, tickTime: 500ms }
clients: { ann: { does: [{ every: 500ms, from: 2s, create: '/ann-{n}' }] } }
duration: 25s`;

describe('the core without its add-ons', () => {
  beforeAll(() => {
    const filter = (path: string): boolean =>
      !/^(\.git|\.zabsim|dist|node_modules)$|\baddons$/.test(path) && !MADE_FOR_THE_SITE.test(path);
    cpSync('.', copy, { recursive: true, filter });
    symlinkSync(resolve('node_modules'), join(copy, 'node_modules'), 'junction');
    for (const list of LISTS) edit(list, emptied);
    writeFileSync(join(copy, 'writer.yaml'), WRITER);
    expect(nodeIn(copy, 'build.mjs', '--all')).toEqual({ status: 0, output: '' });
  });

  it('compiles, with its tests and its page', () => {
    const project = {
      extends: './tsconfig.json',
      include: ['protocol', 'sim', 'scenarios', 'reports', ...CORE_TESTS],
      exclude: ['reports/page', ...OF_THE_WHOLE],
    };
    writeFileSync(join(copy, 'core.json'), JSON.stringify(project));
    for (const path of ['core.json', 'reports/page'])
      expect(nodeIn(copy, 'node_modules/typescript7/bin/tsc', '--project', path, '--checkers', '1')).toEqual({
        status: 0,
        output: '',
      });
  });

  it('passes its quick tests', () => {
    const words = ['run', '--project', 'node', '--maxWorkers', '1', ...CORE_TESTS];
    const { status, output } = nodeIn(copy, 'node_modules/vitest/vitest.mjs', ...words);
    expect(status, output).toBe(0);
  });

  it('has no command of an add-on', () => {
    for (const command of ['serve', 'control', 'hunt', 'logs'])
      expect(zabsim(command).output).toContain(`unknown command '${command}'`);
  });

  it('makes the same run as with the add-ons', () => {
    const words = 'run first --seed 1 --json';
    const fingerprintOf = ({ output }: { output: string }): string =>
      (JSON.parse(output) as { fingerprint: string }).fingerprint;
    const whole = nodeIn('.', 'dist/bin/zabsim.cjs', ...words.split(' '));
    expect(fingerprintOf(zabsim(words))).toBe(fingerprintOf(whole));
  });

  it.each(['fuzz --runs 20 --seed 1', 'fuzz writer.yaml --runs 5 --seed 1'])('passes `%s`', (words) => {
    const { status, output } = zabsim(words);
    expect(status, output).toBe(0);
  });

  it('repeats a failure from its token, and shows it as a page', () => {
    const failed = zabsim('run ZOOKEEPER-4643 --release ZOOKEEPER-4643 --seed 1');
    const [, token = ''] = /npx zabsim replay (\S+)/.exec(failed.output) ?? [];
    const repeated = zabsim(`replay ${token}`);
    expect([failed.status, repeated.status]).toEqual([1, 1]);
    expect(repeated.output).toContain('the same failure, reproduced bit for bit');
    const [page = ''] = /\S+\.html/.exec(zabsim(`view ${token} --no-open`).output) ?? [];
    expect(readFileSync(page, 'utf8')).toContain('ZOOKEEPER-4643');
  });
});
