import { cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { BUILD_ID } from '../scenarios/io/build-id.ts';
import { nodeIn } from './support/manual/example-project.ts';
import { blocksOf, MANUAL } from './support/manual/examples.ts';
import { updatedExcerpt } from './support/manual/excerpt.ts';
import { newFolder } from './support/reports/real-command-line.ts';
import { MADE_FOR_THE_SITE } from './support/repository-files.ts';

const PAGE = `${MANUAL}/change-the-protocol.md`;
const SOURCE = 'protocol/quorum.ts';
const MAIN = 'dist/bin/zabsim.cjs';

describe('a built clone that is built again with the mistake of change-the-protocol.md', () => {
  const [edit = '', commands = '', shown = ''] = blocksOf(PAGE).map(({ text }) => text);
  const [right = '', wrong = ''] = edit.split('\n').map((line) => line.slice(1));
  const changed = readFileSync(SOURCE, 'utf8').replace(right, wrong);
  const clone = newFolder();
  const has = (path: string): boolean => existsSync(join(clone, path));
  const write = (path: string, text: string): void => writeFileSync(join(clone, path), text);
  const build = (): unknown => expect(nodeIn(clone, 'build.mjs')).toEqual({ status: 0, output: '' });

  beforeAll(() => {
    const filter = (path: string): boolean =>
      !/^(\.git|\.zabsim|node_modules|test.testdata)$/.test(path) && !MADE_FOR_THE_SITE.test(path);
    cpSync('.', clone, { recursive: true, filter });
    symlinkSync(resolve('node_modules'), join(clone, 'node_modules'), 'junction');
    write('sim/Deleted.java', 'class Deleted {}');
    build();
    rmSync(join(clone, 'sim/Deleted.java'));
    write(SOURCE, changed);
    build();
  });

  it('has a fuzzer that finds the mistake', async () => {
    const [, words = ''] = /^npx zabsim (.*)/m.exec(commands) ?? [];
    const { status, output } = nodeIn(clone, MAIN, ...words.split(' '));
    expect(status).toBe(1);
    const updated = readFileSync(PAGE, 'utf8').replace(shown, () => updatedExcerpt(shown, output));
    await expect(updated).toMatchFileSnapshot(resolve(PAGE));
  });

  it('has the Java sources, but no copy of a deleted one', () => {
    expect(['dist/sim/addons/java/clients/Sim.java', 'dist/sim/Deleted.java'].map(has)).toEqual([
      true,
      false,
    ]);
  });

  it('builds its page when somebody looks at a run, with the changed simulator', () => {
    expect(has('dist/page.html')).toBe(false);
    const [, id = 'none'] = /build (\w+)/.exec(nodeIn(clone, MAIN, '--version').output) ?? [];
    const [page = ''] = /\S+\.html/.exec(nodeIn(clone, MAIN, 'view', 'first', '--no-open').output) ?? [];
    expect(id).not.toBe(BUILD_ID);
    expect(readFileSync(page, 'utf8')).toContain(`build ${id}`);
  });

  it('keeps its build if a source was only saved again, and does not call that build old', () => {
    write(SOURCE, changed);
    expect(nodeIn(clone, MAIN, '--version').output).toContain('the build is older');
    write('dist/bundle/marker', '');
    build();
    expect(has('dist/bundle/marker')).toBe(true);
    expect(nodeIn(clone, MAIN, '--version').output).not.toContain('the build is older');
  });

  it('names the place of a syntax error, and keeps its last build', () => {
    write(SOURCE, `\nconst = 1;\n${changed}`);
    onTestFinished(() => write(SOURCE, changed));
    const { status, output } = nodeIn(clone, 'build.mjs');
    expect([status, output, has(MAIN)]).toEqual([1, expect.stringContaining(`${SOURCE}:2`), true]);
  });
});
