import { expect, it } from 'vitest';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

/** From 4s on, the observer gets each write 3s late. `writes` are the steps of the client `app`. */
const scenario = (
  writes: string,
  read: string,
  limit: string,
): string => `ensemble: { servers: 3, observers: 1 }
znodes: { /a: x, /a/old: x, /other: x }
clients:
  app: { servers: [zk1], does: [${writes}] }
  dashboard: { servers: [zk4], does: [{ every: 100ms, from: 4s, ${read} }] }
timeline: [{ at: 4s, link: [rest, zk4], oneWay: true, latency: 3s }]
duration: 10s
expect: [{ staleness: { atMost: ${limit} }, client: dashboard }]
`;

function outcomeOf(text: string): string | undefined {
  return runSimulation(planOf(text), '1', { slices: false }).outcomes.find(
    ({ kind }) => kind === 'expectation',
  )?.outcome;
}

it.each([
  ['2800ms', 'failed'],
  ['3100ms', 'held'],
  ['6s', 'notTested'],
])('with an observer that lags 3s, a staleness limit of %s is %s', (limit, outcome) => {
  expect(outcomeOf(scenario('{ at: 5s, set: /a }', 'get: /a', limit))).toBe(outcome);
});

it.each([
  ['get: /a', '{ at: 5s, set: /other }', 'notTested'],
  ['get: /a', '{ at: 5s, create: /a/new }', 'notTested'],
  ['get: /a', '{ at: 3s, set: /a }', 'notTested'],
  ['get: /a', '{ at: 5s, multi: [{ set: /a }, { delete: /none }] }', 'notTested'],
  ['get: /a', '{ at: 5s, multi: [{ set: /other }, { set: /a }] }', 'failed'],
  ['exists: /new', '{ at: 5s, create: /new }', 'failed'],
  ['children: /a', '{ at: 5s, set: /a }', 'notTested'],
  ['children: /a', '{ at: 5s, delete: /a/old }', 'failed'],
  ['children: /', '{ at: 5s, create: /new }', 'failed'],
  ['children: /a', '{ at: 3s, create: /a/e, ephemeral: true }, { at: 5s, close: session }', 'failed'],
  ['multiRead: [{ get: /other }, { get: /a }]', '{ at: 5s, set: /a }', 'failed'],
])('on a lagging observer, the staleness limit for `%s` after %s is %s', (read, writes, outcome) => {
  expect(outcomeOf(scenario(writes, read, '1s'))).toBe(outcome);
});

it("a staleness limit isn't tested by a client's own writes or by test data", () => {
  const text = `ensemble: { servers: 1 }
znodes: { /a: x }
clients: { app: { does: [{ at: 2s, set: /a }, { at: 4s, get: /a }] } }
duration: 5s
expect: [{ staleness: { atMost: 1s } }]`;
  expect(outcomeOf(text)).toBe('notTested');
});

it('a missed staleness limit is explained by the fault that delayed the write', () => {
  const plan = planOf(scenario('{ at: 5s, set: /a }', 'get: /a', '1s'));
  const { chain } = runSimulation(plan, '1').expectations[0] ?? {};
  expect(chain?.links.flatMap(({ fault }) => fault ?? [])).toEqual([0]);
  expect(chain?.rules.map(({ id }) => id)).toContain('localRead');
});
