import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

/** The facts about a server that isn't in the state, at the end of a run with a writing client. */
function whyNot(state: string, server: string, timeline: string): string {
  const plan = planOf(`
ensemble: { servers: 3 }
clients: { app: { does: [{ every: 300ms, from: 2s, create: /n-, sequential: true }] } }
timeline: [${timeline}]
duration: 25s
expect: [{ server: ${server}, state: ${state}, at: 22s }]`);
  const { links } = defined(runSimulation(plan, '1').expectations[0]?.chain, 'a chain');
  return links.map(({ text }) => text).join(' ');
}

const LATE_VOTER = '{ at: 4s, crash: zk3 }, { at: 10s, crash: zk2 }, { at: 12s, restart: zk3 }';

it.each([
  [
    'lost with an older epoch',
    'LEADING',
    'zk3',
    LATE_VOTER,
    /zk3 voted for itself \(epoch 1.*zk3 elected zk1 \(epoch 2/,
  ],
  ['won with a newer epoch', 'FOLLOWING', 'zk1', LATE_VOTER, /zk1 won the election \(epoch 2/],
  [
    'restarted under a leader',
    'LEADING',
    'zk1',
    '{ at: 5s, crash: zk1, restartAfter: 2s }',
    /zk1 crashed.*zk1 accepted the existing leader zk3/,
  ],
  [
    'was down during the election',
    'LEADING',
    'zk3',
    '{ at: 4s, crash: zk3, restartAfter: 5s }',
    /zk3.*crashed.*zk2 became the leader.*zk3 accepted the existing leader zk2/,
  ],
  [
    'won while a better candidate was cut off',
    'FOLLOWING',
    'zk2',
    '{ at: 0s, isolate: zk3 }',
    /zk3 was cut off.*zk2 won the election/,
  ],
])('the chain of a server that %s shows the votes and faults', (_, state, server, timeline, facts) => {
  expect(whyNot(state, server, timeline)).toMatch(facts);
});
