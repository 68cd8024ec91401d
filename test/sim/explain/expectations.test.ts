import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { SURPRISES } from './surprises.ts';

it.each(Object.entries(SURPRISES))(
  'the chain of %s shows the decisive facts, and only its faults',
  (_, { text, facts, faults }) => {
    const { links } = defined(runSimulation(planOf(text), '1').expectations[0]?.chain, 'a chain');
    expect(links.map((link) => link.text).join(' ')).toMatch(facts);
    expect(links.flatMap(({ fault }) => fault ?? [])).toEqual(faults);
  },
);

it.each([
  ['watch-fires-once', /NodeDataChanged \/a.*set \/a to 'z'.*--vary .clients.b.does.0=.*addWatch/],
  ['watch-on-children', /a child watch.*set \/p\/c/],
  ['stale-read', /connected to zk1.*cut off.*set \/a to 'y'.*got 'x'.*--vary clients.b.reads=synced/],
  ['write-never-arrived', /cut off.*a called setData \/a.*got 'x'/],
  ['innocent-fault', /b deleted \/task\. line 4/],
  ['lock-of-dead-client', /timeout 20s.* a crashed.*NODEEXISTS/],
  ['child-of-ephemeral', /ephemeral.*NOCHILDRENFOREPHEMERALS.*--vary clients.a.does.0.ephemeral=null/],
  ['leader-returns', /zk3.*crashed.*zk3 accepted the existing leader zk2/],
  ['four-voters', /no quorum of the 4 voters.*--vary ensemble.servers=5/],
  ['observers-do-not-vote', /no quorum of the 3 voters: zk1 and zk2 were down/],
  ['ephemeral-in-minority', /cut off.*expired b's session.*everySession=true/],
  ['capped-session', /timeout 40s, instead of the requested 2m.*paused.*maxSessionTimeout=2m/],
  ['large-request', /more than the jute.maxbuffer.*--vary ensemble.juteMaxBuffer=/],
  ['slow-disks', /800ms per fsync.*disk was busy/],
])('the report of %s shows its cause', async (name, cause) => {
  const disk = { 'a.yaml': readFileSync(`test/testdata/cases/why/${name}.yaml`, 'utf8') };
  const { stdout } = await zabsim('run a.yaml --seed 1', { disk });
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(cause);
});

it('a run without `slices` has the same result, apart from its chains', () => {
  const plan = libraryPlan('test/testdata/cases/why/stale-read.yaml');
  const withoutChains = (key: string, value: unknown): unknown => (key === 'chain' ? undefined : value);
  const explained: unknown = JSON.parse(JSON.stringify(runSimulation(plan, '1'), withoutChains));
  expect(runSimulation(plan, '1', { slices: false })).toEqual(explained);
});

it('the chain of a wiped server that is still down shows the wipe', () => {
  const plan = planOf(`
ensemble: { servers: 3 }
timeline: [{ at: 3s, wipe: zk1 }]
duration: 8s
expect: [{ server: zk1, state: FOLLOWING, at: 7s }]`);
  expect(runSimulation(plan, '1').expectations[0]?.chain?.links.map(({ text }) => text)).toEqual([
    'zk1 lost its data.',
  ]);
});
