import { describe, expect, it } from 'vitest';
import { loadText, loadZooCfg } from '../../../scenarios/format/loader.ts';
import type { FileReader } from '../../../scenarios/io/files.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const WITHOUT_PORT = `tickTime=500
initLimit=10
syncLimit=5
dataDir=/data
server.1=a:2888:3888
server.2=b:2888:3888
server.3=c:2888:3888
`;
const SCENARIO = 'ensemble: { config: zoo.cfg }\nduration: 2s';
const filesWith = (text: string): FileReader => ({ read: () => ({ ok: true, text }), list: () => [] });

describe.each([
  'peerType=voter',
  'version=x',
  'cnxTimeout=5s',
  'clientPortAddress=${HOST}',
  'secureClientPort=-1',
  'secureClientPortAddress=a',
  'quorum.auth.serverRequireSasl=true',
])('a zoo.cfg with %s', (line) => {
  const files = filesWith(`${WITHOUT_PORT}clientPort=2181\n${line}`);

  it('is refused in a scenario, because no real server would start', () => {
    expect(loadText('old.yaml', SCENARIO, files)).toMatchObject({
      ok: false,
      problems: [{ file: 'zoo.cfg' }],
    });
  });

  it('has a problem when it is checked by itself', () => {
    expect(loadZooCfg('zoo.cfg', {}, files)?.problems).toHaveLength(1);
  });
});

it('a scenario without clients runs without a client port', () => {
  const loaded = loadText('old.yaml', SCENARIO, filesWith(WITHOUT_PORT));
  expect(loaded.ok && runSimulation(loaded.plan, '1').verdict).toBe('kept');
});

it('a bridge among two servers runs, and is idle', () => {
  const plan = planOf('ensemble: { servers: 2 }\nduration: 2s\ntimeline: [{ at: 1s, bridge: zk1 }]');
  expect(runSimulation(plan, '1').idleFaults).toMatchObject([{ why: 'noLink' }]);
});
