import { describe, expect, it } from 'vitest';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';

const SLOW_THREADS = `
ensemble:
  servers: [{ name: zk2, id: 2 }, { name: zk3, id: 3 }]
  tickTime: 200ms
  syncLimit: 19
  localSessionsEnabled: true
clients:
  alice: { servers: [zk3], session: 400ms, afterExpiry: stop, start: 3s }
timeline:
  - { at: 2900ms, slowCpu: zk3, stage: 900ms }
duration: 5s
`;

const CHECK_OF_CONFIG = `
ensemble: { servers: [zk1] }
clients:
  alice: { does: [{ at: 1s, multi: [{ check: /zookeeper/config, version: 0 }] }] }
duration: 2s
`;

const LEFT_OUT = `
ensemble: { servers: [zk1, zk2, zk3, zk4], tickTime: 500ms }
timeline: [{ at: 3s, crash: [zk2, zk3], restartAfter: 5s }, { at: 4s, restart: [zk1, zk4], members: [zk1, zk4] }]
duration: 10s
`;

describe('every promise is kept', () => {
  it.each([
    ['when a local session expires before a slow server has opened it', SLOW_THREADS, 'sessionExpired'],
    ['when a standalone server has the version 0 in /zookeeper/config', CHECK_OF_CONFIG, 'answered'],
    ['when an operator has left servers out of the members', LEFT_OUT, 'settlingReached'],
  ])('%s', (name, scenario, event) => {
    const loaded = loadText('right.yaml', `name: right\ndescription: A run ${name}.${scenario}`);
    if (!loaded.ok) throw new Error('the scenario does not load');
    const types: string[] = [];
    const { promises } = runSimulation(loaded.plan, '1', {
      sinks: [{ onEvent: (_at, _party, { type }) => void types.push(type) }],
    });
    expect(types).toContain(event);
    expect(promises.filter(({ kept }) => !kept)).toEqual([]);
  });
});
