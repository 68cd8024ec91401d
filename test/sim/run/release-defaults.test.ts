import { describe, expect, it } from 'vitest';
import { scenarioHash } from '../../../scenarios/explain/replay/token-plan.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { TraceRecorder } from '../../support/sim/trace-records.ts';

const planWith = (ensemble: string, rest = '') =>
  planOf(`name: test
description: A test.
ensemble: { containerCheckInterval: 10s, ${ensemble} }
clients:
  app: { session: 30s, does: [{ at: 20s, create: /locks, container: true }] }
duration: 345s
${rest}`);

/** The minutes after which the leader deleted a container, in a run that keeps all promises. */
function deletionsIn(ensemble: string, rest?: string): readonly number[] {
  const recorder = new TraceRecorder();
  expect(runSimulation(planWith(ensemble, rest), '1', { sinks: [recorder] }).verdict).toBe('kept');
  const minutesOf = (type: string): number[] =>
    recorder.records
      .filter(({ event }) => event.type === 'proposed' && event.txn.body.type === type)
      .map(({ at }) => Math.floor(at / 60e6));
  expect(minutesOf('createContainer')).toEqual([0]);
  return minutesOf('deleteContainer');
}

/** Isolates zk1 during the first election, so that zk3 wins it. */
const ZK3_LEADS = 'timeline: [{ at: 0s, isolate: zk1, for: 2s }]';

describe('a container that never had a child', () => {
  it.each([
    ['goes after 5 minutes on 3.10.0', 'servers: 1, release: 3.10.0', '', [5]],
    ['stays on 3.9.7', 'servers: 1', '', []],
    ['stays on `repaired`', 'servers: 1, release: repaired', '', []],
    ['stays on 3.10.0 with 0s', 'servers: 1, release: 3.10.0, containerMaxNeverUsedInterval: 0s', '', []],
    [
      'goes if only the leader runs 3.10.0',
      'servers: [zk1, zk2, { name: zk3, release: 3.10.0 }]',
      ZK3_LEADS,
      [5],
    ],
    [
      'stays if only the followers run 3.10.0',
      'release: 3.10.0, servers: [zk1, zk2, { name: zk3, release: 3.9.7 }]',
      ZK3_LEADS,
      [],
    ],
    [
      'goes after an upgrade to 3.10.0',
      'servers: 1',
      'timeline: [{ at: 9s, restart: zk1, release: 3.10.0 }]',
      [5],
    ],
    [
      'stays after a downgrade to 3.9.7',
      'servers: 1, release: 3.10.0',
      'timeline: [{ at: 9s, restart: zk1, release: 3.9.7 }]',
      [],
    ],
    [
      'goes on 3.10.0 once a restart has unset the interval',
      'servers: 1, release: 3.10.0, containerMaxNeverUsedInterval: 0s',
      'timeline: [{ at: 9s, restart: zk1, settings: { containerMaxNeverUsedInterval: default } }]',
      [5],
    ],
  ])('%s', (_, ensemble, rest, minutes) => {
    expect(deletionsIn(ensemble, rest)).toEqual(minutes);
  });
});

it('writes a setting whose default depends on the release exactly when the scenario set it', () => {
  const unset = 'timeline: [{ at: 9s, restart: zk1, settings: { containerMaxNeverUsedInterval: default } }]';
  const written = writeScenario(planWith('servers: 1, containerMaxNeverUsedInterval: 0s', unset));
  expect(written.match(/(?<=containerMaxNeverUsedInterval: )\w+/g)).toEqual(['0s', 'default']);
  expect(writeScenario(planWith('servers: 1'))).not.toContain('containerMaxNeverUsedInterval');
});

it.each([
  ['3.9.7', 1],
  ['3.10.0', 2],
])(
  'on %s, scenarios with and without containerMaxNeverUsedInterval: 0s have %i token hashes',
  (release, count) => {
    const plans = ['', 'containerMaxNeverUsedInterval: 0s'].map((set) =>
      planWith(`servers: 1, release: ${release}, ${set}`),
    );
    expect(new Set(plans.map(scenarioHash)).size).toBe(count);
  },
);
