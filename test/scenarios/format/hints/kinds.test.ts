import { expect, it } from 'vitest';
import { pasted } from '../../../support/scenarios/paste.ts';
import { HEAD, problemsOf } from '../../../support/scenarios/scenario-text.ts';

const fileWith = (entry: string): string => `${HEAD}clients: { a: {} }\nexpect: [{ ${entry} }]`;

it.each([
  [
    'watch: /c, event: NodeDataChanged, client: a, times: 1',
    'watch: NodeDataChanged, path: /c, client: a, times: 1',
    'type',
  ],
  ['watch: /c, type: NodeDeleted, at: 4s', 'watch: NodeDeleted, path: /c, from: 4s, until: 5s', 'type'],
  ['event: NodeCreated', 'watch: NodeCreated', 'type'],
  [
    'event: watchEvent, with: { path: /c, eventType: NodeDeleted }, on: a',
    'watch: NodeDeleted, path: /c, client: a',
    'type',
  ],
  [
    'read: /x, error: NONODE, client: a, at: 4s',
    'answers: NONODE, to: reads, client: a, from: 4s, until: 5s',
    'any path',
  ],
  ['create: /x, error: NodeExists, from: 4s', 'answers: NODEEXISTS, to: create, from: 4s', 'any path'],
  ['answers: ok, at: 5s', 'answers: ok, from: 5s, until: 6s', '`from`'],
  ['answers: ok, on: a', 'answers: ok, client: a', '`client`'],
  ['client: a, state: CONNECTED, at: 12s', 'session: SyncConnected, client: a, until: 12s', 'changes'],
  ['session: CONNECTED, client: a', 'session: SyncConnected, client: a', 'changes'],
  ['session: a, state: LOST, times: 0', 'session: Expired, client: a, times: 0', 'changes'],
  ['leader: any, at: 12s', 'leader: any, until: 12s', 'elections'],
  ['leader: none, at: 12s', 'answers: ok, to: writes, times: 0, from: 12s, until: 13s', 'no write'],
  ['read: /e, exists: true, client: a, at: 18s', 'znode: /e, exists: true, at: 18s', '`answers`'],
  ['read: /e, exists: false, from: 3s', 'znode: /e, exists: false, at: 3s', '`answers`'],
  ['server: zk1, state: LEADING, from: 3s, until: 9s', 'server: zk1, state: LEADING, at: 9s', 'each moment'],
  ['server: zk1, role: leader, from: 3s', 'server: zk1, state: LEADING, at: 3s', 'each moment'],
  ['znode: /a, ownedBy: a, until: 9s', 'znode: /a, owner: a, at: 9s', 'each moment'],
])('{ %s } is led to { %s }', (guess, line, reason) => {
  const problems = problemsOf(fileWith(guess));
  expect(problems.map(({ suggestion }) => suggestion)).toEqual([`{ ${line} }`]);
  expect(problems[0]?.message).toContain(reason);
  expect(problemsOf(pasted(fileWith(guess), problems))).toEqual([]);
});

it.each(['event: watchEvent', 'read: /a, data: NONODE', 'client: a, session: Expired'])(
  '{ %s } gets no hint beside another mistake',
  (entry) => {
    expect(problemsOf(`${fileWith(entry)}\nweather: bad`)).toHaveLength(1);
  },
);

it.each([
  'event: committed',
  'answers: ok',
  'session: Closed',
  'znode: /a',
  'read: /a, data: x',
  'server: zk1, state: DOWN',
  'promise: atomicity, is: kept',
  'latency: writes',
  'outage: {}',
  'live: true',
])('{ %s } with an unknown key gets a valid example of its kind', (entry) => {
  const [problem] = problemsOf(fileWith(`${entry}, colour: red`));
  const example = /for example `\{ (.*) \}`$/.exec(problem?.expected ?? '')?.[1] ?? '';
  expect(example.split(':')[0]).toBe(entry.split(':')[0]);
  expect(problemsOf(fileWith(example))).toEqual([]);
});

it.each(['server: zk1, state: busy', 'znode: /a, children: {}'])(
  '{ %s } with `from` is also told of `at`',
  (entry) => {
    const problem = problemsOf(fileWith(`${entry}, from: 3s`)).find(({ message }) =>
      message.includes('`from`'),
    );
    expect(problem?.expected).toContain('one entry with `at` for each moment');
  },
);

it('a client in the place of a server is called a client', () => {
  expect(problemsOf(fileWith('event: committed, on: a'))).toMatchObject([
    { message: '`a` is a client, not a server', expected: 'one of `zk1`, `zk2`, `zk3`' },
  ]);
});
