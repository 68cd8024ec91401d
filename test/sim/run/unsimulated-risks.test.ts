import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const risksIn = (text: string) =>
  runSimulation(planOf(text), '1', { slices: false }).outcomes.filter(({ kind }) => kind === 'defect');
const namesIn = (text: string): readonly string[] => risksIn(text).map(({ name }) => name);

interface Story {
  readonly ensemble?: string;
  readonly step?: string;
  readonly timeline?: string;
  readonly more?: string;
}

const textOf = (
  release: string,
  { ensemble = 'servers: 3', step = 'get: /', timeline = '', more = '' }: Story,
) => `
release: '${release}'
duration: 20s
ensemble: { tickTime: 200ms, ${ensemble} }
clients: { alice: { does: [{ every: 500ms, from: 2s, set: / }, { backToBack: 5, from: 3s, times: 5, ${step} }] } }
timeline: [${timeline}]
${more}`;

const NO_EPOCH = {
  timeline: '{ at: 4s, failWrites: zk1, for: 3s }, { at: 4100ms, crash: leader, restartAfter: 1s }',
};
const MUCH_DATA = { more: 'data: { size: 200MiB }', timeline: '{ at: 9s, wipe: zk1, restartAfter: 1s }' };
const EPHEMERAL = 'create: /e, ephemeral: true';

describe('a run on a release with a defect that is not simulated', () => {
  it.each<readonly [issue: string, has: string, lacks: string, Story]>([
    ['ZOOKEEPER-2307', '3.4.13', '3.6.3', NO_EPOCH],
    ['ZOOKEEPER-4311', '3.7.2', '3.8.0', NO_EPOCH],
    ['ZOOKEEPER-2247', '3.4.8', '3.4.9', { timeline: '{ at: 4s, failWrites: leader, for: 2s }' }],
    ['ZOOKEEPER-87', '3.4.5', '3.4.6', { timeline: '{ at: 4s, stallDisk: zk1, for: 5s }' }],
    ['ZOOKEEPER-1697', '3.4.5', '3.4.6', MUCH_DATA],
    [
      'ZOOKEEPER-3793',
      '3.6.0',
      '3.6.1',
      { ensemble: 'servers: 3, globalOutstandingLimit: 2', step: 'set: /' },
    ],
    [
      'ZOOKEEPER-1877',
      '3.4.13',
      '3.5.5',
      { ensemble: 'servers: 3, skipACL: true', step: "create: /a, acl: ['auth::r']" },
    ],
    [
      'ZOOKEEPER-2725',
      '3.5.3',
      '3.5.4',
      { ensemble: 'servers: 3, localSessionsEnabled: true', step: `multi: [{ ${EPHEMERAL} }]` },
    ],
    [
      'ZOOKEEPER-2901',
      '3.5.3',
      '3.5.4',
      { ensemble: 'servers: [zk1, zk2, { name: zk3, id: 200 }]', step: EPHEMERAL },
    ],
    [
      'ZOOKEEPER-2847',
      '3.5.10',
      '3.6.0',
      {
        ensemble: 'servers: 3, reconfigEnabled: true, skipACL: true',
        step: "reconfig: { add: 'server.1=zk1:2888:3888;2181' }",
      },
    ],
    ['ZOOKEEPER-4843', '3.9.2', '3.9.3', { ensemble: 'servers: 3, juteMaxBuffer: 1024MiB' }],
    [
      'ZOOKEEPER-3127',
      '3.5.4',
      '3.5.5',
      { ensemble: 'servers: 3, constants: { snapshotInsideTxn: 2 }', step: 'multi: [{ set: / }]' },
    ],
    ['ZABSIM-12', '3.9.6', '3.9.7', { step: 'create: /zookeeper/quota/a/zookeeper_limits, data: many' }],
    ['CVE-2026-115448', '3.9.6', '3.9.7', { step: `create: ${'/a'.repeat(2001)}` }],
  ])('is not shown if it meets the condition of %s, as on %s but not on %s', (issue, has, lacks, story) => {
    expect(namesIn(textOf(has, story))).toContain(issue);
    expect(namesIn(textOf(lacks, story))).not.toContain(issue);
    expect(namesIn(textOf(has, {}))).toEqual([]);
  });

  it.each(['ZABSIM-37', 'ZABSIM-42', 'ZABSIM-43'])('is not shown with the scenario of %s', (issue) => {
    const text = readFileSync(`scenarios/history/real/${issue}.yaml`, 'utf8').replace(
      /^history:\n( .*\n)*/m,
      '',
    );
    expect(namesIn(`${text}release: 3.9.7`)).toEqual([issue]);
  });

  it.each([
    ["['digest:user:aGFzaA==:r']", 'crash: all, restartAfter: 1s', ['ZOOKEEPER-4689']],
    ["['world:anyone:cdrwa']", 'crash: all, restartAfter: 1s', []],
    ["['digest:user:aGFzaA==:r']", 'isolate: zk1, for: 1s', []],
  ])('needs an own ACL during a snapshot, and a restart, for ZOOKEEPER-4689: %s, %s', (acl, fault, names) => {
    const text = `
release: 3.9.7
ensemble: { servers: 3, snapCount: 100, constants: { snapshotNodes: 1 } }
clients: { alice: { does: [{ every: 2ms, from: 2s, times: 200, create: '/n{n}', acl: ${acl} }] } }
timeline: [{ at: 4s, ${fault} }]
duration: 8s`;
    expect(namesIn(text)).toEqual(names);
  });

  it.each([
    ['2GB', '2s', ['ZOOKEEPER-3713']],
    ['200MB', '300ms', []],
  ])(
    'needs a load that outlasts the wait for the read-only mode for ZOOKEEPER-3713: %s',
    (size, after, names) => {
      const text = `
release: 3.9.7
ensemble:
  { servers: 3, initLimit: 100, readOnlyModeEnabled: true, localSessionsEnabled: true, snapshotSizeFactor: -1, constants: { committedLog: 5 } }
data: { size: ${size} }
clients: { alice: { servers: [zk3], does: [{ every: 20ms, from: 4s, times: 50, create: '/n{n}' }] } }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 5s }
  - { when: { event: syncDecision, with: { mode: SNAP }, since: 8s }, after: ${after}, isolate: zk1 }
  - { then: 0s, disconnect: [zk1, zk3] }
duration: 60s`;
      expect(namesIn(text)).toEqual(names);
    },
  );

  it.each([
    [true, ['wildcard']],
    [false, []],
  ])('is not shown with 0.0.0.0 in an own line only if reconfig is on: %s', (isOn, names) => {
    const ensemble = `servers: [zk1, zk2, { name: zk3, wildcard: true }], reconfigEnabled: ${isOn}`;
    const { outcomes } = runSimulation(planOf(textOf('3.9.7', { ensemble })), '1', { slices: false });
    expect(outcomes.filter(({ kind }) => kind === 'setting').map(({ name }) => name)).toEqual(names);
  });

  it.each([
    ['3.4.10', 200, 'reconnect', ['ZOOKEEPER-1669']],
    ['3.4.10', 200, 'expire', ['ZOOKEEPER-1669']],
    ['3.4.10', 200, 'close', []],
    ['3.4.10', 100, 'reconnect', []],
    ['3.4.11', 200, 'reconnect', []],
  ] as const)(
    'of %s, where %i sessions of a slow server %s at once, is not tested for: %j',
    (release, count, end, names) => {
      const timeline = {
        reconnect: '{ at: 6s, disconnect: [app, all] }',
        expire: '{ at: 6s, crash: app }',
        close: '',
      }[end];
      const does = end === 'close' ? '{ at: 6s, close: session }' : '';
      const text = `release: ${release}
ensemble: { servers: 1 }
cpu: { speed: 0.01 }
clients: { app: { count: ${count}, start: 2s, session: 6s, does: [${does}] } }
timeline: [${timeline}]
duration: 15s`;
      expect(namesIn(text)).toEqual(names);
    },
  );

  it("doesn't advise `--real` if the release is too old for real servers", () => {
    expect(risksIn(textOf('3.4.5', MUCH_DATA))).toContainEqual(
      expect.objectContaining({ why: expect.stringContaining("`--real` can't check that") as string }),
    );
  });

  it('names the command that decides it', () => {
    expect(risksIn(textOf('3.4.13', NO_EPOCH))).toMatchObject([
      { outcome: 'notTested', why: expect.stringContaining('`--real --zookeeper 3.4.13`') as string },
    ]);
  });

  it('may leave that defect out', () => {
    expect(namesIn(textOf('3.4.13', { ...NO_EPOCH, more: 'mayLeaveOut: [ZOOKEEPER-2307]' }))).toEqual([]);
  });

  it.each([
    '{ at: 4s, fullDisk: leader, for: 3s }, { at: 12s, restart: all }',
    '{ at: 4s, flipBit: leader }, { at: 5s, restart: zk1 }',
    '{ at: 4s, isolate: leader, for: 3s }, { at: 12s, restart: all }',
  ])('is shown by default after ordinary faults: %s', (timeline) => {
    expect(namesIn(textOf('3.9.7', { timeline }))).toEqual([]);
  });
});
