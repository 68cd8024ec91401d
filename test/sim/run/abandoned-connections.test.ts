import { expect, it } from 'vitest';
import { isBroken } from '../../../sim/model/trace/result.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { fromMs } from '../../../sim/kernel/time.ts';
import { SimulatedServer } from '../../../sim/world/process/simulated-server.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

it.each([
  [4, true],
  [60, false],
])(
  'with maxClientCnxns %i, abandoned attempts cost another client of the host its lock: %s',
  (limit, isLost) => {
    const plan = planOf(`ensemble: { servers: 3, syncLimit: 12, maxClientCnxns: ${limit} }
firstLeader: zk3
clients:
  old: { servers: [zk1], address: 10.1.1.1, session: 6s, does: [{ at: 3s, create: /lock, ephemeral: true }] }
  new: { count: 2, servers: [zk1], address: 10.1.1.1, session: 4s, start: 6s }
timeline:
  - { at: 5s, stallDisk: all, for: 22s }
  - { at: 14s, disconnect: [old, zk1] }
duration: 34s
expect: [{ znode: /lock, exists: false }]`);
    const { expectations, promises } = runSimulation(plan, '1', { slices: false });
    expect(promises.filter(isBroken)).toEqual([]);
    expect(expectations[0]?.met).toBe(isLost);
  },
);

it.each([
  ['two clients', 'maxCnxns=2', '', []],
  ['two clients', 'maxCnxns=1', '', ['maxCnxns']],
  ['two clients that retry', 'maxCnxns=2', '{ at: 2s, stallDisk: all, for: 10s }', ['maxCnxns']],
  ['two clients that retry', 'maxCnxns=0', '{ at: 2s, stallDisk: all, for: 10s }', []],
])(
  'a run is not tested if its connections, abandoned ones included, exceed maxCnxns: %s, %s',
  (_, line, faults, names) => {
    const plan = planOf(`ensemble: { servers: 1, otherLines: ${line} }
clients: { app: { count: 2, session: 4s, start: 3s } }
timeline: [${faults}]
duration: 14s`);
    const { outcomes } = runSimulation(plan, '1', { slices: false });
    expect(outcomes.filter(({ kind }) => kind === 'setting').map(({ name }) => name)).toEqual(names);
  },
);

it('a follower counts one abandoned revalidation per session, until its leader answers', () => {
  const plan = planOf(`ensemble: { servers: 3, syncLimit: 12 }
firstLeader: zk3
clients: { app: { library: c, servers: [zk1], address: 10.1.1.1, session: 4s } }
timeline:
  - { at: 4s, hold: [zk1, zk3], for: 8s }
  - { at: 4100ms, disconnect: [app, zk1] }
  - { at: 8s, crash: app }
duration: 14s`);
  const run = new JudgedRun(plan, '1', { checkers: false });
  const { queue, processes } = run.cluster;
  const abandonedAt = (ms: number): unknown => {
    run.runWhile(() => queue.now < fromMs(ms));
    const [follower] = processes.servers;
    return follower instanceof SimulatedServer ? follower.peer?.abandonedHosts : undefined;
  };
  expect([abandonedAt(8100), abandonedAt(12_100)]).toEqual([['10.1.1.1'], []]);
});
