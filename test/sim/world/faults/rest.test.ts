import { expect, it } from 'vitest';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';

const planWith = (fault: string) =>
  planOf(`ensemble: { servers: 3 }
clients: { app: {} }
sites: { east: { servers: [zk1], clients: [app] }, west: [zk2, zk3] }
timeline: [{ at: 3s, ${fault} }]
duration: 4s`);

it.each([
  ['link: [zk2, rest], latency: 9ms', ['zk2', 'zk1', 'zk3']],
  ['link: [rest, east], loss: 5%', ['zk2', 'zk3', 'zk1', 'app']],
  ['hold: [[app, rest], zk1]', ['app', 'zk2', 'zk3', 'zk1']],
  ['flap: [app, rest], down: 1s, up: 1s', ['app', 'zk1', 'zk2', 'zk3']],
  ['disconnect: [rest, zk1]', ['zk2', 'zk3', 'zk1']],
])("in `%s`, `rest` is the servers that aren't on the other side, even after saving", (fault, struck) => {
  const plan = planOf(writeScenario(planWith(fault)));
  expect(plan.timeline[0]?.text).toContain('rest');
  expect(runSimulation(plan, '1', { slices: false }).faults[0]?.struck).toEqual(struck);
});
