import { expect, it } from 'vitest';
import { reviewOfTable } from '../../../scenarios/downtime/review.ts';
import { loadSetup } from '../../../scenarios/downtime/setup.ts';
import { memoryFiles } from '../../support/scenarios/scenario-text.ts';

it.each([
  ['data in /tmp', 'dataDir=/tmp/zookeeper', 'temporaryData'],
  ['a server at localhost', 'server.1=localhost:2888:3888', 'localAddress'],
  ['a client port on loopback', 'clientPortAddress=127.0.0.1', 'clientPortAddress'],
  ['ticks of 2 ms', 'tickTime=2', 'tickTime'],
])('`downtime` objects to a zoo.cfg with %s, as `check` does', (_, line, name) => {
  const servers = ['a', 'b', 'c'].map((host, at) => `server.${at + 1}=${host}:2888:3888`);
  const usual = [
    'tickTime=2000',
    'initLimit=10',
    'syncLimit=5',
    'dataDir=/zk',
    'clientPort=2181',
    ...servers,
  ];
  const others = usual.filter((one) => one.split('=')[0] !== line.split('=')[0]);
  const loaded = loadSetup('zoo.cfg', {}, memoryFiles({ 'zoo.cfg': [...others, line].join('\n') }));
  expect(reviewOfTable({ ...loaded, rows: [] }).objections).toContainEqual({ outcome: 'failed', name });
});
