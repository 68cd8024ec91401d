import { expect, it } from 'vitest';
import { HEAD, problemsOf } from '../../../support/scenarios/scenario-text.ts';

const expectedFor = (text: string): readonly string[] => problemsOf(text).map(({ expected }) => expected);

it.each([
  ['  data: { size: 2GB }', '`data` at the top level'],
  ['  startLater: [zk1]', '`startLater` at the top level'],
  ['  clients: { a: {} }\ntimeline: [{ at: 1s, pause: a }]', '`clients` at the top level'],
  ['syncLimit: 2', '`syncLimit` under `ensemble`'],
  ['latency: 5ms', '`latency` under `network`'],
  ['session: 6s', '`session` under `clients.NAME`'],
  ['outage: { atMost: 1s }', '`outage` in an entry of `expect`'],
  ['clients: { a: { create: /a } }', '`create` in an entry of `clients.a.does`'],
  ['clients: { a: { expect: [{ live: true }] } }', '`expect` at the top level'],
  ['clients: { a: { does: [{ get: /a, session: 6s }] } }', '`session` under `clients.a`'],
  ['network: { fsync: 5ms }', expect.stringMatching(/^`fsync` under `disks`; or here one of .*`jitter`/)],
  ['timeline: [{ at: 3s, client: a, create: /a }]', '`{ at: 3s, create: /a }` under `does` of a client'],
  ['timeline: [{ at: 3s, znode: /a }]', '`{ at: 3s, znode: /a }` under `expect` at the top level'],
  ['clients: { a: { does: [{ at: 3s, crash: a }] } }', '`{ at: 3s, crash: a }` under `timeline`'],
  [
    'timeline: [{ at: 3s, expect: { znode: /a } }]',
    'no `expect` here, and `{ znode: /a, at: 3s }` under `expect` at the top level',
  ],
])('%j is led to its place, and causes no other mistake', (lines, expected: unknown) => {
  expect(expectedFor(HEAD + lines)).toEqual([expected]);
});

it('a key that is needed elsewhere is not also called missing', () => {
  expect(expectedFor('ensemble: { servers: 3, duration: 5s }')).toEqual(['`duration` at the top level']);
});

it('a misplaced key with a wrong value gets both in one message', () => {
  expect(expectedFor(`${HEAD}  data: 2GB`).toSorted()).toEqual([
    '`data` at the top level',
    'a mapping such as { size: 5GB, znodes: 8000000 }',
  ]);
});

it.each(['timeline: [{ at: 1s, pause: zk1, syncLimit: 2 }]', 'clients: { a: { name: b } }', "seed: '1'"])(
  '%j is not led to a place that means something else',
  (line) => {
    expect(problemsOf(HEAD + line)[0]?.message).toMatch(/^unknown key/);
  },
);

it.each([
  ['at: 4s, get: /a, expect: blue', 'read: /a, data: blue, client: a, at: 4s'],
  ['every: 1s, from: 4s, get: /a, data: blue', 'read: /a, data: blue, client: a, from: 4s'],
  ['at: 4s, children: /a, returns: [b, c]', 'read: /a, children: [b, c], client: a, at: 4s'],
  ['at: 4s, create: /a, expect: NODEEXISTS', 'answers: NODEEXISTS, to: create, client: a, from: 4s'],
  ['at: 4s, exists: /a, expect: false', 'answers: NONODE, to: exists, client: a, from: 4s'],
])('the step { %s } gets its expectation', (step, line) => {
  expect(expectedFor(`${HEAD}clients: { a: { does: [{ ${step} }] } }`)).toEqual([
    expect.stringContaining(`\`{ ${line} }\` under \`expect\``),
  ]);
  expect(problemsOf(`${HEAD}clients: { a: {} }\nexpect: [{ ${line} }]`)).toEqual([]);
});
