import { expect, it } from 'vitest';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import { awaitedBy } from '../../../../sim/explain/code/awaited.ts';
import { micros } from '../../../../sim/kernel/time.ts';
import { clientParty } from '../../../../sim/model/trace/party.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { ZnodeHistory } from '../../../../sim/explain/code/znode-history.ts';
import { historyOfPath } from '../../../../sim/explain/code/history-steps.ts';
import { HEAD, planOf } from '../../../support/scenarios/scenario-text.ts';

function historyOf(plan: RunPlan, seed = '1'): ZnodeHistory {
  const history = new ZnodeHistory(plan);
  runSimulation(plan, seed, { sinks: [history], checkers: false });
  return history;
}

const LOST_LOCK = planOf(`${HEAD}clients:
  alice: { session: 4s, does: [{ at: 5s, create: /lock, ephemeral: true }] }
  bob:
    does:
      - { at: 3s, create: /locked }
      - { at: 6s, create: /lock }
      - { at: 6.5s, create: /lock }
      - { at: 7s, exists: /lock, watch: true }
timeline: [{ when: { event: proposed, since: 4s }, crash: alice }]`);

it('a znode history has the write of a client that crashed, the watch, and the end of the session', () => {
  expect(
    historyOfPath(historyOf(LOST_LOCK), '/lock').map(({ who, text, times }) => [who, text, times]),
  ).toEqual([
    ['alice', 'created /lock (ephemeral), but never got the answer', undefined],
    ['bob', 'got NODEEXISTS from create /lock', 2],
    ['bob', 'got OK (version 0) from exists /lock, which set a data watch', undefined],
    ['alice', 'lost the ephemeral /lock when its session expired', undefined],
    ['bob', 'got the watch event NodeDeleted /lock', undefined],
  ]);
});

it.for([
  [7000.1, ['bob awaits the answer to exists /lock since 7.000 s']],
  [8000, ['bob awaits the watch of exists /lock since 7.000 s']],
  [15_000, []],
] as const)(
  'the history of a check that fails at %d ms says what a client without code awaits',
  ([atMs, awaits]) => {
    const history = historyOf(LOST_LOCK);
    const facts = history.facts.filter(({ at }) => at <= atMs * 1000);
    const past = { facts, until: micros(atMs * 1000), nameOf: history.nameOf };
    expect(awaitedBy(clientParty(1), history.calls, past)).toEqual(awaits);
  },
);

it('in random runs, each change is matched with the operation that asked for it', () => {
  const changes = ['1', '2', '3']
    .flatMap((seed) => historyOf(drawSwarm(seed).plan, seed).facts)
    .filter((fact) => fact.kind === 'change')
    .filter(({ txn }) => txn.type !== 'closeSession' && txn.type !== 'deleteContainer');
  expect(changes.length).toBeGreaterThan(20);
  expect(
    changes.filter(
      ({ call, zxid }) => call === undefined || (call.answer?.err === 0 && call.answer.zxid !== zxid),
    ),
  ).toEqual([]);
});
