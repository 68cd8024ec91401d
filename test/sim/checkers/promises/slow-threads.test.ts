import { expect, it } from 'vitest';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';

const SCENARIO = `
name: slow-threads
description: A client asks a server with slow threads for a short session.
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

it('a local session that expires before a slow server has opened it does not expire late', () => {
  const loaded = loadText('slow.yaml', SCENARIO);
  if (!loaded.ok) throw new Error('the scenario does not load');
  const types: string[] = [];
  const { promises } = runSimulation(loaded.plan, '1', {
    sinks: [{ onEvent: (_at, _party, { type }) => void types.push(type) }],
  });
  expect(types).toContain('sessionExpired');
  expect(promises.filter(({ kept }) => !kept)).toEqual([]);
});
