import assert from 'node:assert';
import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import type { ClientFunction, ZooKeeper } from '../../../../reports/api/index.ts';
import { brokenIn, evidenceOf, ignore, run } from '../../checkers/user-code/waiting-code.ts';

const swallowing =
  (work: () => unknown, then: () => unknown = ignore): ClientFunction =>
  async (zk) => {
    await zk.exists('/', false).then(work).catch(then);
  };

it.each<[string, ClientFunction]>([
  ['of node:assert', swallowing(() => assert.strictEqual(1, 2))],
  ["of Vitest's expect", swallowing(() => expect([1]).toEqual([2]))],
  [
    'before an exit',
    swallowing(
      () => assert.fail('no'),
      () => process.exit(),
    ),
  ],
])('a swallowed assertion %s breaks code-survives, with its location', async (_, alice) => {
  const result = await run({ alice });
  expect(brokenIn(result)).toEqual(['code-survives']);
  expect(evidenceOf(result)).toMatch(/AssertionError.*at LINE/s);
});

const library = runInThisContext('(assert) => assert.fail("bad path")', {
  filename: '/project/node_modules/library/index.js',
}) as (given: unknown) => void;

it.each<[string, () => unknown]>([
  ['assertions that hold', () => expect(() => JSON.parse('{') as unknown).toThrow('JSON')],
  ['another error', () => Buffer.alloc(-1)],
  ['an assertion of a library', () => library(assert)],
])('code may swallow %s', async (_, work) => {
  expect(brokenIn(await run({ alice: swallowing(work) }))).toEqual([]);
});

it.each<[string, (zk: ZooKeeper, callback: () => never) => unknown]>([
  ['the callback of a request', (zk, callback) => zk.a_exists('/', false, callback)],
  ['the callback of mkdirp', (zk, callback) => zk.mkdirp('/a/b', callback)],
  ['a watcher', (zk, callback) => zk.w_pathExists('/a', callback).then(() => zk.create('/a', '', 0))],
  ['a listener', (zk, callback) => zk.on('close', callback).close()],
])('the client does not swallow an exception of %s', async (_, use) => {
  const bug = (): never => {
    throw new Error('my bug');
  };
  expect(evidenceOf(await run({ alice: (zk) => void use(zk, bug) }))).toContain('my bug');
});
