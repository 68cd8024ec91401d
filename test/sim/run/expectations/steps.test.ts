import { describe, expect, it } from 'vitest';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { PartOutcome } from '../../../../sim/model/trace/outcome.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { shown } from '../../../support/sim/expectations.ts';

function stepsOf(clients: string, more = '', kind = 'the step'): readonly PartOutcome[] {
  const plan = planOf(`ensemble: { servers: 1 }\nduration: 5s\nclients: { ${clients} }\n${more}`);
  return runSimulation(plan, '1', { slices: false }).outcomes.filter(({ name }) => name.startsWith(kind));
}

const refused = (error: string): string =>
  `! it ended with ${error}; if that is meant, expect \`answers: ${error}\``;

describe('a single step', () => {
  const TOO_EARLY =
    '! it ended with CONNECTIONLOSS before its client had a session; leave out `at` to wait for one';
  const [ORPHAN, CREATE] = ['at: 3s, create: /x/y', 'at: 3s, create: /a'];
  const [REFUSED, EXPECTED] = [refused('NONODE'), '✔ it ended with NONODE at 3.0 s'];
  it.each([
    [CREATE, '', '✔ it ended with OK at 3.0 s'],
    ['at: 3s, create: /zookeeper', '', '✔ it ended with NODEEXISTS at 3.0 s'],
    ['at: 3s, create: /zookeeper, data: x', '', refused('NODEEXISTS')],
    ['at: 3s, create: /zookeeper, ephemeral: true', '', refused('NODEEXISTS')],
    ['at: 3s, multi: [{ create: /zookeeper }]', '', refused('NODEEXISTS')],
    ['at: 3s, exists: /a', '', EXPECTED],
    ['at: 3s, get: /a', '', REFUSED],
    ['at: 3s, set: /, data: x, version: 7', '', refused('BADVERSION')],
    [`${ORPHAN}, everySession: true`, '', REFUSED],
    ['at: 0s, create: /a', '', TOO_EARLY],
    ['create: /a', 'timeline: [{ at: 0s, isolate: ann, for: 3s }]', expect.stringMatching(/^✔.* OK at [34]/)],
    ['create: /a', 'timeline: [{ at: 0s, isolate: ann }]', '! its client never got a session'],
    [CREATE, 'timeline: [{ at: 2s, crash: ann }]', '! its client never came to it'],
    [CREATE, 'timeline: [{ at: 2500ms, pause: zk1 }]', '! it had no answer when the scenario ended'],
    [CREATE, 'timeline: [{ at: 3000050us, crash: zk1 }]', '- its outcome is unknown'],
    [CREATE, 'timeline: [{ at: 3000050us, crash: ann }]', '- its outcome is unknown'],
    [
      CREATE,
      'timeline: [{ at: 3000050us, crash: ann }]\nexpect: [{ answers: unknown }]',
      '✔ it ended with unknown at 3.0 s',
    ],
    [ORPHAN, 'expect: [{ leader: any }, { answers: NONODE }]', EXPECTED],
    [ORPHAN, 'expect: [{ answers: failed, client: ann }]', EXPECTED],
    [ORPHAN, 'expect: [{ answers: ok, times: 0 }]', EXPECTED],
    [ORPHAN, 'expect: [{ znode: /x/y, exists: false }]', EXPECTED],
    ['at: 0s, create: /a', 'expect: [{ znode: /a, exists: false }]', TOO_EARLY],
    [ORPHAN, 'expect: [{ znode: /x/y }, { znode: /z, exists: false }, { leader: any }]', REFUSED],
    [ORPHAN, 'expect: [{ answers: NOAUTH }, { answers: ok }, { answers: ok, from: 4s, times: 0 }]', REFUSED],
    [
      ORPHAN,
      'expect: [{ answers: NONODE, to: get }, { answers: NONODE, from: 4s }, { answers: NONODE, client: ben }]',
      REFUSED,
    ],
  ])('{ %s } with %j gives %s', (step, more, decision) => {
    expect(stepsOf(`ann: { does: [{ ${step} }] }, ben: {}`, more).map(shown)).toEqual([decision]);
  });

  it('of a group is one part, which a single client can spoil unless it only lost a race', () => {
    const steps = stepsOf(
      `w: { count: 3, does: [{ ${CREATE} }, { at: 4s, delete: /a }, { at: 4200ms, get: '/{client}' }, { at: 4500ms, close: session }] }`,
      'znodes: { /w-1: x }',
    );
    expect(steps.map((part) => [part.kind, part.name, shown(part)])).toEqual([
      ['clients', 'the step `create /a` at 3s of w-1, w-2 and w-3', '✔ it was answered 3 times'],
      ['clients', 'the step `delete /a` at 4s of w-1, w-2 and w-3', '✔ it was answered 3 times'],
      ['clients', 'the step `get /{client}` at 4200ms of w-1, w-2 and w-3', REFUSED],
      ['clients', 'the step `close` at 4500ms of w-1, w-2 and w-3', '✔ it was answered 3 times'],
    ]);
  });

  it('is no part if it repeats, or if a program has written the file', () => {
    expect(stepsOf(`ann: { does: [{ every: 1s, get: /a }, { ${CREATE} }] }`)).toHaveLength(1);
    expect(stepsOf(`ann: { does: [{ ${ORPHAN} }] }`, 'generated: true')).toEqual([]);
  });
});

describe('a step that conflicts with the state of a znode', () => {
  const LOCK = 'create: /a, ephemeral: true';
  const CREATE = 'create: /a, data: x';
  const ON_A = '{ znode: /a, data: x }';
  it.each([
    [LOCK, LOCK, '{ znode: /a, owner: ann }', true],
    [LOCK, LOCK, '{ znode: /a }, { znode: /, children: [a, zookeeper] }', false],
    [CREATE, 'create: /a, data: y', '{ znode: /a, data: x }', true],
    [CREATE, 'set: /a, data: y, version: 7', '{ znode: /a }', false],
    [`${CREATE} }, { at: 2500ms, delete: /a`, 'delete: /a', '{ leader: any }', true],
    [LOCK, 'create: /a/b', '{ znode: /a/b, exists: false }', true],
    [LOCK, 'create: /a/b, ephemeral: true', '{ znode: /a/b, exists: false }', false],
    [
      CREATE,
      'multi: [{ create: /b, ephemeral: true }, { create: /a }]',
      '{ znode: /b, exists: false }',
      false,
    ],
    [LOCK, LOCK, '{ answers: ok, to: create, times: 1 }', true],
    [LOCK, LOCK, '{ answers: ok, to: create }, { znode: / }, { leader: any }', false],
    [CREATE, 'set: /a, data: y, version: 7', '{ znode: /a, data: x }', true],
    [CREATE, 'multi: [{ check: /a, version: 7 }, { set: /a, data: y }]', ON_A, true],
    [CREATE, 'multi: [{ set: /a, data: y }, { set: /typo, data: y }]', ON_A, false],
    [CREATE, 'delete: /typo', '{ znode: /typo, exists: false }', false],
    [`${CREATE}, acl: ['world:anyone:r']`, 'set: /a, data: y', ON_A, false],
    [`${CREATE} }, { at: 2500ms, delete: /a`, 'set: /a, data: y', '{ znode: /a, exists: false }', true],
    ['delete: /a', CREATE, ON_A, true],
    ['delete: /a', CREATE, '{ leader: any }', false],
    [`delete: /a }, { at: 2500ms, ${CREATE}`, 'get: /a', '{ leader: any }', true],
    [`get: /a }, { at: 2500ms, ${CREATE}`, 'get: /a', '{ leader: any }', true],
    ['get: /a, watch: true', CREATE, ON_A, false],
    ['set: /a, data: y', CREATE, ON_A, false],
    ['create: /a/b', CREATE, '{ znode: /a, children: 0 }', false],
  ])(
    "ann's { %s } and then ben's { %s }, expecting %s, are tested: %s",
    (first, second, expected, isTested) => {
      const steps = stepsOf(
        `ann: { does: [{ at: 2s, ${first} }] }, ben: { does: [{ at: 3s, ${second} }] }`,
        `expect: [${expected}]`,
      );
      expect(steps.filter(({ outcome }) => outcome !== 'held')).toHaveLength(isTested ? 0 : 1);
    },
  );
});

it.each([
  ['{ create: /a, data: y }', '{ znode: /a, data: x }', 'held'],
  ['{ create: /a, data: y }', '{ znode: /a }', 'notTested'],
  ['{ delete: /a }', '{ znode: /a, exists: false }', 'held'],
])('a run whose only step is %s, with /a as test data and expecting %s, is %s', (step, expected, outcome) => {
  const plan = planOf(
    `ensemble: { servers: 3 }\nduration: 4s\nclients: { ann: { does: [${step}] } }\nexpect: [${expected}]\nznodes: { /a: x }`,
  );
  expect(runSimulation(plan, '1').outcome).toBe(outcome);
});

describe('a step without `at`', () => {
  it.each(['every: 10ms, times: 2', 'backToBack: 1, times: 2', 'every: 1s, from: connected'])(
    'loses no request to the first election with `%s`',
    (timing) => {
      const plan = planOf(
        `ensemble: { servers: 3 }\nduration: 4s\nclients: { ann: { does: [{ ${timing}, get: / }] } }`,
      );
      const { ok, unknown } = runSimulation(plan, '1').operations;
      expect([ok > 1, unknown]).toEqual([true, 0]);
    },
  );

  it.each([
    ['at the first election', ''],
    ['across a restart of its client', 'timeline: [{ at: 50ms, crash: ann, restartAfter: 10ms }]'],
  ])('waits for its session %s, and keeps its place among the steps of the start', (_, timeline) => {
    const plan = planOf(`
ensemble: { servers: 3 }
duration: 4s
clients:
  ann:
    does:
      - { create: /a }
      - { create: /a/b, ephemeral: true, everySession: true }
      - { every: 1s, times: 2, get: /a/b }
expect: [{ answers: ok, times: 4 }, { answers: unknown, times: 0 }]
${timeline}`);
    expect(runSimulation(plan, '1').expectations.filter(({ met }) => !met)).toEqual([]);
  });
});

it.each([
  ['{ create: /typo/a }, { set: /, data: x }', '/typo/a', 'notTested'],
  ['{ check: /, version: 7 }, { create: /typo/a }', '/typo/a', 'notTested'],
  ['{ create: /typo/a }, { create: /typo/a/b }', '/typo/a/b', 'notTested'],
  ['{ create: /a }, { create: /typo/a }', '/a', 'held'],
  ['{ create: /a }, { create: /a/b }, { check: /, version: 7 }', '/a/b', 'held'],
])('after the failed multi [%s], the absence of %s is %s', (multi, path, outcome) => {
  const parts = stepsOf(
    `ann: { does: [{ at: 2s, multi: [${multi}] }] }`,
    `expect: [{ znode: ${path}, exists: false }]`,
    path,
  );
  expect(parts.map((part) => part.outcome)).toEqual([outcome]);
});

it.each([
  ["set: '/a-1{n}', data: x", '', 'set /a-{n}', refused('NONODE')],
  ['get: /a', 'expect: [{ answers: NONODE }]', 'get /a', '✔ it ended with NONODE at 3.0 s'],
  ['set: /a, data: y, version: 7', 'znodes: { /a: x }', 'set /a', refused('BADVERSION')],
  [
    'set: /a, data: y, version: 7',
    'znodes: { /a: x }\nexpect: [{ znode: /a, data: x }]',
    'set /a',
    '✔ it ended with BADVERSION at 3.0 s',
  ],
  ['set: /, data: x, version: 0', '', 'set /', '✔ it ended with OK at 3.0 s'],
  ['create: /zookeeper, data: x', '', 'create /zookeeper', '✔ it ended with NODEEXISTS at 3.0 s'],
  ['multi: [{ delete: /a }]', 'timeline: [{ at: 3200ms, crash: zk1 }]', 'multi', refused('NONODE')],
  ['get: /', 'timeline: [{ at: 3000050us, crash: ann }]', undefined, undefined],
  ['get: /', 'timeline: [{ at: 2500ms, pause: zk1 }]', undefined, undefined],
])('the repeated step { %s } with %j is called %s, and gives %s', (step, more, name, decision) => {
  const parts = stepsOf(`ann: { does: [{ every: 500ms, from: 3s, ${step} }] }`, more, 'the repeated');
  expect(parts.map((part) => [part.kind, part.name, shown(part)])).toEqual(
    name === undefined ? [] : [['clients', `the repeated \`${name}\``, decision]],
  );
});
