import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { faultsIn } from '../../../sim/explain/chains/faults.ts';
import { faultText } from '../../../sim/explain/facts/fact-text.ts';
import { RunHistory } from '../../../sim/explain/history.ts';
import { Recording } from '../../../sim/explain/recording.ts';
import { Simulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

/** The sentences that a chain has for the faults of a run in which zk5 leads, and app uses zk1. */
function factsOf(fault: string): readonly string[] {
  const plan = planOf(`
ensemble: { servers: 5 }
firstLeader: zk5
clients: { app: { servers: [zk1], does: [{ every: 200ms, create: /n-, sequential: true }] } }
timeline: [{ at: 3s, ${fault} }]
duration: 4s`);
  const recording = new Recording(plan);
  const simulation = new Simulation(plan, '1', { sinks: [recording] });
  const result = defined(simulation.advance(Infinity), 'the result');
  const { faults, queue } = simulation.cluster;
  const facts = { ...result, injections: faults.injections, endedAt: queue.now, stepOf: () => undefined };
  return faultsIn(new RunHistory(recording, facts)).map(({ cause }) => faultText(cause));
}

it.each([
  [
    'link: [app, zk1], loss: 35%, for: 500ms',
    'The links between app and zk1 lost 35% of their packets for 0.5 s',
  ],
  [
    'link: [leader, all], loss: 20%',
    'The links from zk5 (the leader) to zk1, zk2, zk3 and zk4 and back lost 20% of their packets',
  ],
  [
    'link: [zk1, zk5], latency: 5ms, bandwidth: 1MiB/s, oneWay: true',
    'The links from zk1 to zk5 (the leader) had a latency of 5ms and were limited to 1MiB/s',
  ],
  [
    'link: [all, zk1], jitter: 5ms',
    'The links from zk2, zk3, zk4 and zk5 (the leader) to zk1 and back had a jitter of 5ms',
  ],
  [
    'partition: [zk1, zk5], oneWay: true',
    'The links from zk1 to zk5 (the leader) were cut in that direction',
  ],
  [
    'flap: [zk1, zk5], down: 100ms, up: 300ms',
    'The links between zk1 and zk5 (the leader) flapped (100ms down, 300ms up)',
  ],
  ['ring: all', 'The network of zk1, zk2, zk3 and 2 more became a ring'],
  ['hold: [zk5, zk1], oneWay: true', 'Packets from zk5 (the leader) to zk1 were held back'],
  ['disconnect: [app, zk1], told: nobody', 'The connections between app and zk1 broke silently'],
  ['slowDisk: zk2, fsync: 400ms', 'The disk of zk2 took 400ms per fsync'],
  ['clock: zk2, step: -5s', 'The wall clock of zk2 jumped back by 5s'],
  ['crash: zk2, afterWrites: 2', 'zk2 crashed after 2 more writes'],
  ['expire: app', 'Zabsim began to expire the session of app, by closing it from another connection'],
  ['expire: app, password: wrong', 'Another process tried to use the session of app with a wrong password'],
])('a chain says what the fault `%s` did', (fault, sentence) => {
  expect(factsOf(fault)).toEqual([sentence]);
});

it.each(['crash: zk1, afterWrites: 100000', 'disconnect: [app, zk2]'])(
  'a chain has no fact for the fault `%s`, which did nothing',
  (fault) => {
    expect(factsOf(fault)).toEqual([]);
  },
);
