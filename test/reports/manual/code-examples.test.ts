/**
 * Runs the examples that test/clean-install.test.ts does not run: modules, scripts, and tests in JavaScript. Each block
 * begins with the name of its file.
 */
import { resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { compileIn, exampleProject, nodeIn } from '../../support/manual/example-project.ts';
import { blocksOf, MANUAL } from '../../support/manual/examples.ts';

const PAGES = ['api.md', 'properties.md'];

const FILES = new Map(
  PAGES.flatMap((page) => blocksOf(`${MANUAL}/${page}`)).flatMap(({ text }) => {
    const [, name] = /^\/\/ ([\w.-]+)\n/.exec(text) ?? [];
    return name === undefined || name.endsWith('.test.ts') ? [] : [[name, text] as const];
  }),
);
const filesEndingIn = (end: string): readonly string[] =>
  [...FILES.keys()].filter((name) => name.endsWith(end));

const USE_OF_REOPEN = `
  import { simulate } from 'zabsim';
  import { reopen } from './reopen.js';
  const ann = async (zk) => console.log(zk.client_id !== (await reopen(zk)).client_id);
  await simulate('my-cluster.yaml', { clients: { ann: (zk) => ann(zk).then(() => zk.sync('/')) } });`;

let folder = '';
beforeAll(() => {
  folder = exampleProject([
    ...FILES,
    ['use-reopen.js', USE_OF_REOPEN],
    // This file stands for the package, and must not be loaded.
    ['node_modules/zookeeper.js', 'throw new Error("the real package");'],
  ]);
  expect(compileIn(folder, filesEndingIn('.ts'))).toBe('');
});

it.each([
  ['count-events.js', /^[1-9]\d*\n$/],
  ['use-reopen.js', /^true\n$/],
  ['node-test.mjs', /pass 1$/m],
])('the example %s does what its page says', (file, prints) => {
  const { status, output } = nodeIn(folder, file);
  expect(output).toMatch(prints);
  expect(status).toBe(0);
});

it('the tests with client libraries pass', () => {
  const tests = filesEndingIn('.test.mjs');
  const { status, output } = nodeIn(
    folder,
    resolve('node_modules/vitest/vitest.mjs'),
    'run',
    '--testTimeout=0',
    ...tests,
  );
  expect(output).toContain('3 passed (3)');
  expect(status).toBe(0);
});
