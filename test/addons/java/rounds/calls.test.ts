/** The faults of single calls, on the released jars of ZooKeeper 3.9.6. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { RealFuzzJson } from '../../../../reports/addons/java/campaign-parts.ts';
import { defined } from '../../../../protocol/assert.ts';
import { Sweeps } from '../../../../scenarios/addons/java/calls/sweeps.ts';
import { Signs } from '../../../../scenarios/addons/java/servers/signs.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { zabsimIn } from './command.ts';
import { JAVA_25 } from './java-25.ts';
import { shareHost } from './shared-host.ts';

const RELEASE = '3.9.6';
let host: LockstepHost;
shareHost([RELEASE], (opened) => (host = opened));

function run(given: RunPlan, seed = '1') {
  const plan = { ...given, release: RELEASE };
  const [signs, events] = [new Signs(plan), [] as TraceEvent[]];
  const sinks = [
    signs,
    { onEvent: (_at: unknown, _party: unknown, event: TraceEvent) => events.push(event) },
  ];
  const result = runSimulation(host.attach(plan), seed, { slices: false, sinks });
  const [first] = result.promises.filter(isBroken).toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
  return { result, events, defects: first && signs.defectsOf(first) };
}

const textWith = (timeline: string): string => `name: calls
ensemble: { servers: [zk1, zk2, zk3], tickTime: 200ms }
processes: { boot: 100ms }
clients: { alice: { does: [{ every: 200ms, from: 1s, set: /, data: x }] } }
timeline: ${timeline}
duration: 4s
`;
const withTimeline = (timeline: string): RunPlan => planOf(textWith(timeline));

it.each(['ZOOKEEPER-4074', 'ZOOKEEPER-4203', 'ZABSIM-52', 'ZABSIM-53', 'ZABSIM-62'])(
  'the scenario of %s has its sign, and keeps every promise without its struck call',
  (issue) => {
    const plan = libraryPlan(issue);
    const timeline = plan.timeline.filter(({ fault }) => !('call' in fault));
    expect([run(plan).defects, run({ ...plan, timeline }).result.verdict]).toEqual([[issue], 'kept']);
  },
);

it('a server that cannot read its epoch exits, and breaks no promise', () => {
  const { result, events } = run(
    withTimeline(
      '[{ at: 2s, failCall: zk1, call: read, in: QuorumPeer.readLongFromFile }, { at: 2s, restart: zk1 }]',
    ),
  );
  const types = events.map(({ type }) => type).filter((type) => type === 'callStruck' || type === 'exited');
  expect([types, result.verdict]).toEqual([['callStruck', 'exited'], 'kept']);
});

// These published defects break no promise, so only their events show them.
it.each([
  ['ZOOKEEPER-4424', 'established', 'zk3, call: option, in: LearnerCnxAcceptor.run'],
  ['ZOOKEEPER-4419', 'roundStarted', 'zk1, call: socket, in: Learner.connectToLeader'],
  ['ZOOKEEPER-3157', 'exited', 'zk1, call: read, in: FileTxnIterator.init, calledBy: QuorumPeer.start'],
])('%s: a restart has more events `%s` if one call fails', (_, type, call) => {
  const countWith = (faults: string): number =>
    run(withTimeline(`[${faults}{ at: 2s, restart: zk1 }]`)).events.filter((event) => event.type === type)
      .length;
  expect(countWith(`{ at: 2s, failCall: ${call} }, `)).toBeGreaterThan(countWith(''));
});

it('a fault whose call never comes is reported as idle', () => {
  const { result } = run(withTimeline('[{ at: 2s, failCall: zk1, call: delete, in: FileTxnLog.truncate }]'));
  expect(result.idleFaults?.map(({ why }) => why)).toEqual(['noCall']);
});

it.each([
  ['call: sync, in: FileTxnLog.comit', /Name a method .* FileTxnLog\.commit/],
  ['call: sync, in: FileTxnLog.commit, count: 900', /zk1 made \d+ such calls, the last at/],
  ['call: sync, in: FileTxnLog.commit, calledBy: Leader.lead', /name a caller .* SyncRequestProcessor\.run/],
  ['call: truncate, in: FileTxnLog.truncate', /No server made a call of the kind `truncate`/],
])('the report on the idle fault `%s` says which calls there were', async (call, advice) => {
  const where = { folder: newFolder(), javaHome: JAVA_25 };
  writeFileSync(join(where.folder, 'idle.yaml'), textWith(`[{ at: 2s, failCall: zk1, ${call} }]`));
  const { stdout } = await zabsimIn(where, `run idle.yaml --real --zookeeper ${RELEASE}`);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(advice);
});

it('faults that wait for the same call each count all calls', () => {
  const timesOf = (...counts: readonly number[]): readonly number[] => {
    const entry = (count: number): string =>
      `{ at: 1s, hangCall: zk1, call: sync, in: FileTxnLog.commit, count: ${count}, for: 1ms }`;
    return run(withTimeline(`[${counts.map(entry).join()}]`)).result.faults.map(({ atMs }) =>
      Math.round(atMs / 100),
    );
  };
  expect(timesOf(3, 4)).toEqual([...timesOf(3), ...timesOf(4)]);
});

it('the report on a missed expectation names the struck call', async () => {
  const where = { folder: newFolder(), javaHome: JAVA_25 };
  const text = textWith('[{ at: 2s, failCall: zk1, call: sync, in: FileTxnLog.commit }]');
  writeFileSync(join(where.folder, 'missed.yaml'), `${text}expect: [{ event: callStruck, atLeast: 2 }]\n`);
  const { stdout } = await zabsimIn(where, `run missed.yaml --real --zookeeper ${RELEASE}`);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(
    'In this run, zk1 failed to sync a file in FileTxnLog.commit',
  );
});

it('a call hangs for the length of its fault, counted from the call', () => {
  const { result } = run(
    withTimeline('[{ at: 0s, hangCall: zk1, call: sync, in: FileTxnLog.commit, count: 5, for: 300ms }]'),
  );
  const { atMs, endedAtMs = 0 } = defined(result.faults[0], 'the fault');
  expect(atMs).toBeGreaterThan(1000);
  expect(endedAtMs - atMs).toBeCloseTo(300);
});

describe('a sweep', () => {
  let made: Sweeps | undefined;
  const sweeps = (): Sweeps => (made ??= new Sweeps(host, '1', [RELEASE]));

  it.each([
    ['a start', 'QuorumPeer.loadDataBase'],
    ['a DIFF from the log', 'ZKDatabase.getProposalsFromTxnLog'],
    ['a TRUNC', 'FileTxnLog.truncate'],
    ['a SNAP', 'ZooKeeperServer.takeSnapshot Learner.syncWithLeader'],
    ['an observer', 'Observer.observeLeader'],
    ['a reconfiguration', 'QuorumPeer.processReconfig'],
    ['a purge', 'PurgeTxnLog.purge'],
  ])('has places in %s', (_, method) => {
    expect(
      sweeps()
        .places.map(({ methods }) => methods.join(' '))
        .join(),
    ).toContain(method);
  });

  it('begins with the places in and below a changed method', () => {
    const { places, turns } = new Sweeps(host, '1', [RELEASE], ['PurgeTxnLog.purge']);
    const isBelow = turns.map(({ place }) => places[place]?.methods.includes('PurgeTxnLog.purge'));
    expect(isBelow.lastIndexOf(true)).toBe(isBelow.indexOf(false) - 1);
    expect(isBelow[0]).toBe(true);
  });

  it('strikes the place of each turn, so listing the calls has not changed the survey', () => {
    for (const [number, { place }] of sweeps().turns.slice(0, 8).entries()) {
      const { plan, seed } = sweeps().strike(number);
      expect(sweeps().totalsOf(run(plan, seed).events).struck).toEqual([place]);
    }
  });
});

it('two shards of the profile calls strike as many places as they have runs, and compare nothing', async () => {
  const where = { folder: newFolder(), javaHome: JAVA_25 };
  const campaign = `fuzz --real --zookeeper ${RELEASE} --profile calls --seed 1 --runs 4 --jobs 1 --json`;
  for (const shard of [1, 2]) {
    const { stdout } = await zabsimIn(where, `${campaign} --shard ${shard}/2`);
    writeFileSync(join(where.folder, `${shard}.json`), stdout);
  }
  const merged = JSON.parse((await zabsimIn(where, 'merge 1.json 2.json --json')).stdout) as RealFuzzJson;
  expect([merged.real?.calls?.runs, merged.real?.calls?.struck.length]).toEqual([4, 4]);
  expect(merged.real).not.toHaveProperty('agrees');
});

it.each(['run ZABSIM-52', 'fuzz --profile calls'])('%s says that it needs --real', async (words) => {
  const { status, stderr } = await zabsimIn({ folder: newFolder() }, words);
  expect([status, stderr]).toEqual([2, expect.stringContaining('needs --real')]);
});
