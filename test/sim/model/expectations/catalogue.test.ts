import { expect, it } from 'vitest';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { HEAD, planOf, problemsOf } from '../../../support/scenarios/scenario-text.ts';
import { CASES, storyWith, wrongCasesIn } from '../../../support/sim/expectation-cases.ts';

const run = (plan: RunPlan) => runSimulation(plan, '1', { slices: false });

it('each case gets its decision, and none changes the run', () => {
  const result = run(storyWith());
  expect(wrongCasesIn(result)).toEqual([]);
  expect(result.fingerprint).toBe(run(storyWith([])).fingerprint);
});

it.each(Object.entries(CASES))('`%s` has a case that is met and one that is missed', (_, cases) => {
  expect(cases.map(([, [mark]]) => mark)).toEqual(expect.arrayContaining(['✔', '✘']));
});

it('each case is written as it was read', () => {
  const of = ({ expectations }: RunPlan) => expectations.map((one) => ({ ...one, source: '' }));
  expect(of(planOf(writeScenario(storyWith())))).toEqual(of(storyWith()));
});

it.each([
  ['server: zk1, state: DOWN, at: 5s', 'zk1 is DOWN at 5s'],
  ['znode: /a, owner: bob, at: 5s', '/a is an ephemeral of bob on every server that serves at 5s'],
  ['znode: /a, children: [b, c], on: zk2', '/a has only the children b and c on zk2 at the end'],
  ['znode: /a, exists: false, on: zk2, at: 5s', '/a is not on zk2 at 5s'],
  ['read: /a, data: x, client: bob, from: 5s', 'every read of /a by bob after 5s returns "x"'],
  ['read: /a, children: [], at: 5s', 'the first read of /a from 5s on returns no children'],
  ['staleness: { atMost: 5s }, path: /a, client: bob', 'all reads of /a by bob are at most 5s stale'],
])('{ %s } reads "%s"', (entry, text) => {
  expect(storyWith([entry]).expectations).toMatchObject([{ text }]);
});

it.each([
  ['znode: /a, at: 21s', '21s is after the end of the fault phase'],
  ['znode: /a, owner: nobody', 'there is no client `nobody`'],
  ['znode: /a, owner: app, exists: false', 'a znode that does not exist has no owner'],
  ['znode: /a, children: [/a/b]', '`/a/b` is a path'],
  ['session: Expired, client: [app, ap]', 'there is no client `ap`'],
  ['read: /a', 'a read returns data or children'],
  ['read: /a, data: x, children: 1', 'a read returns data or children'],
  ['read: /a, data: x, at: 2s, until: 3s', '`at` does not go with `from` or `until`'],
])('{ %s } is refused', (entry, message) => {
  expect(problemsOf(`${HEAD}clients: { app: {} }\nexpect: [{ ${entry} }]`)).toMatchObject([{ message }]);
});

it.each(
  Object.values(CASES).flatMap((cases) => cases.find(([entry]) => entry.includes('client: '))?.[0] ?? []),
)('{ %s } with a list of clients is one expectation for each of them', (entry) => {
  const of = (...clients: string[]) =>
    storyWith(clients.map((client) => entry.replace(/client: \w+/, `client: ${client}`))).expectations.map(
      (one) => ({ ...one, source: '' }),
    );
  expect(of('[bob, alice]')).toEqual(of('bob', 'alice'));
});

it('a list of clients may have groups, and a client that it names twice counts once', () => {
  const clients = 'clients: { ann: {}, app: { count: 2 } }';
  const plan = planOf(`${HEAD}${clients}\nexpect: [{ watch: any, client: [app-2, ann, app], times: 2 }]`);
  expect(plan.expectations).toMatchObject(
    ['app-2', 'ann', 'app-1'].map((client) => ({ client, min: 2, max: 2 })),
  );
});

it('an empty list of clients is refused, since it would mean all of them', () => {
  expect(problemsOf(`${HEAD}expect: [{ watch: any, client: [] }]`)).toHaveLength(1);
});

it('a time that a shortened scenario does not reach is not tested', () => {
  const plan = planOf(`${HEAD}expect: [{ server: zk1, state: FOLLOWING, at: 3001ms }]`);
  expect(run({ ...plan, durationMs: 3000 }).expectations).toMatchObject([
    { notTested: 'the scenario ended before that time' },
  ]);
});

it.each([
  ['follower', 'notTested'],
  ['leader', 'held'],
])('after the crash of a %s, `leader: any` is %s, and so is the run', (target, outcome) => {
  const result = run(planOf(`${HEAD}timeline: [{ at: 4s, crash: ${target} }]\nexpect: [{ leader: any }]`));
  expect([result.outcomes.find(({ kind }) => kind === 'expectation')?.outcome, result.outcome]).toEqual([
    outcome,
    outcome,
  ]);
});

it.each([
  ['20s', 0],
  ['300m', 1],
])('an outage of at most %s in a scenario of 20s gets %d warnings', (limit, length) => {
  expect(loadText('a.yaml', `${HEAD}expect: [{ outage: { atMost: ${limit} } }]`)).toMatchObject({
    ok: true,
    warnings: { length },
  });
});
