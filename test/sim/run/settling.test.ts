import { describe, expect, it } from 'vitest';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Fault, TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { at, crash, isolate, LEADER, pause, serverTarget, slowDisk } from '../../support/sim/faults.ts';
import { clientPlan, constant, ensembleOf, runPlan, serverSpecs } from '../../support/sim/plans.ts';
import { TraceRecorder } from '../../support/sim/trace-records.ts';

const SERVERS = serverSpecs(3);

/** Creates a znode every 50 ms. */
const writer: ClientPlan = clientPlan('alice', SERVERS, {
  startMs: 1000,
  activities: [
    {
      startMs: 1000,
      repeat: { kind: 'every', interval: constant(50), untilMs: 9000, times: Infinity },
      operation: {
        op: 'create',
        path: '/n{n}',
        data: { kind: 'none' },
        ephemeral: false,
        sequential: false,
      },
    },
  ],
});

const planOf = (timeline: readonly TimelineEntry[], more: Partial<RunPlan> = {}): RunPlan =>
  runPlan(ensembleOf(SERVERS), { clients: [writer], timeline, ...more });

const run = (timeline: readonly TimelineEntry[], more: Partial<RunPlan> = {}): RunResult =>
  runSimulation(planOf(timeline, more), '1');

const broken = ({ promises }: RunResult): readonly string[] =>
  promises.filter(({ kept }) => !kept).map(({ name }) => name);

const forGood = (...servers: readonly number[]): TimelineEntry =>
  at(5000, crash(servers.map(serverTarget), { forGood: true }), `crash: ${servers.join()}, forGood: true`);

describe('settling after the fault phase', () => {
  it('ends when a write has completed and all servers have the same tree', () => {
    const result = run([at(4000, crash([LEADER]), 'crash: leader')]);
    expect(result.verdict).toBe('kept');
    expect(result.liveness.live).toBe(true);
    expect(result.liveness.atMs).toBeGreaterThan(10_000);
    expect(result.virtualMs).toBeLessThan(20_000);
    expect(new Set(result.servers.map(({ digest }) => digest)).size).toBe(1);
  });

  it("does not add the probe's requests to those of the clients", () => {
    const { operations } = run([], { clients: [] });
    expect(operations).toEqual({ ok: 0, failed: 0, unknown: 0 });
  });

  it('succeeds if a fault lasts until the end of the fault phase', () => {
    const { verdict, liveness } = run([at(9900, isolate([LEADER]), 'isolate: leader')]);
    expect(verdict).toBe('kept');
    expect(liveness.live).toBe(true);
  });

  it('starts its probe only after the fault phase', () => {
    const trace = new TraceRecorder();
    runSimulation(planOf([]), '1', { sinks: [trace] });
    const probe = trace.records.filter(({ party }) => party === -3);
    expect(probe.length).toBeGreaterThan(0);
    expect(probe.every((record) => record.at >= 10_000_000)).toBe(true);
  });

  it('tests no server without a client port', () => {
    const servers = SERVERS.map((spec) => (spec.sid === 3 ? spec : { ...spec, clientPort: 0 }));
    const trace = new TraceRecorder();
    runSimulation(runPlan(ensembleOf(servers)), '1', { sinks: [trace] });
    const connected = trace.records.flatMap(({ party, event }) =>
      party < -1 && event.type === 'connected' ? [event.to] : [],
    );
    expect(connected).toEqual([3]);
  });

  it('starts a server again that resumes, learns of a write that failed during a fault, and exits', () => {
    const target = [serverTarget(1)];
    const trace = new TraceRecorder();
    const plan = planOf([
      at(0, { fault: { kind: 'stallDisk', target }, forMs: 9000 }),
      at(0, { kind: 'fullDisk', target }),
      at(5000, pause(target)),
    ]);
    const { verdict } = runSimulation(plan, '1', { sinks: [trace] });
    const ends = trace.records.flatMap(({ at, event }) =>
      event.type === 'exited' ? [at, event.reason] : [],
    );
    expect(ends).toEqual([expect.toSatisfy((at) => at >= 10_000_000), 'cannot write snapshot 0x0']);
    expect(verdict).toBe('kept');
  });

  it.each([
    ['a server that would be restarted much later', crash([serverTarget(1)], { restartAfterMs: 600_000 })],
    ['writes to the disk that take minutes', slowDisk([1, 2, 3].map(serverTarget), 300_000)],
  ])('does not blame ZooKeeper for %s', (_, fault) => {
    const { verdict, liveness } = run([at(9000, fault)], { settlingMs: 30_000 });
    expect({ verdict, live: liveness.live }).toEqual({ verdict: 'kept', live: true });
  });

  it('breaks the promise of liveness if there is no time for it', () => {
    const result = run([at(9999, crash([LEADER]), 'crash: leader')], { settlingMs: 0 });
    expect(result.verdict).toBe('broken');
    expect(result.liveness).toEqual({ live: false });
    const evidence = result.promises.find(({ name }) => name === 'liveness')?.evidence?.join('\n');
    expect(evidence).toMatch(/test write had not succeeded .*\n.*\nthe servers at the end: .*DOWN/);
  });
});

describe('servers that are lost for good', () => {
  it('do not matter while the others are a quorum', () => {
    const result = run([forGood(1)]);
    expect(result.verdict).toBe('kept');
    expect(result.liveness.live).toBe(true);
    expect(result.servers[0]?.state).toBe('DOWN');
  });

  it('excuse the run if the others are not a quorum', () => {
    const result = run([forGood(1, 2)]);
    expect(broken(result)).toEqual([]);
    expect(result.verdict).toBe('kept');
    expect(result.liveness).toEqual({
      live: false,
      excuse: 'no quorum can start: server1 is lost for good, server2 is lost for good',
    });
    expect(result.virtualMs).toBeLessThan(30_000);
  });
});

describe('unreadable data', () => {
  const flip = (...servers: readonly number[]): TimelineEntry[] => [
    at(5000, { kind: 'flipBit', target: servers.map(serverTarget), in: 'log' }, `flipBit: ${servers.join()}`),
    at(5001, crash(servers.map(serverTarget)), `crash: ${servers.join()}`),
  ];

  it('keeps its server down while the others work', () => {
    const result = run(flip(1));
    expect(result.verdict).toBe('kept');
    expect(result.liveness.live).toBe(true);
    expect(result.servers[0]?.state).toBe('DOWN');
  });

  it('on a majority excuses the run and breaks no promise', () => {
    const result = run(flip(1, 2));
    expect(result.verdict).toBe('kept');
    expect(broken(result)).toEqual([]);
    expect(result.outsideModel).toEqual([]);
    expect(result.liveness.excuse).toMatch(
      /^no quorum can start: server1 refuses to start \(.*\), server2 refuses/,
    );
  });
});

describe('faults that ZooKeeper does not promise to survive', () => {
  const wipe = (ms: number, server: number): TimelineEntry => {
    const fault: Fault = { kind: 'wipe', target: [serverTarget(server)], restartAfterMs: 100 };
    return at(ms, fault, `wipe: server${server}`);
  };

  it('are listed even if no promise was broken', () => {
    const result = run([wipe(5000, 1)]);
    expect(broken(result)).toEqual([]);
    expect(result.outsideModel.map(({ fault, atMs }) => [fault, atMs])).toEqual([['wipe: server1', 5000]]);
    expect(result.outsideModel[0]?.promises).toContain('nothing-committed-lost');
  });

  it('void the promises that are broken after them', () => {
    // The server that still has the data is down while the other two start without it.
    const result = run([
      at(5000, crash([serverTarget(3)]), 'crash: server3'),
      at(5500, crash([serverTarget(1), serverTarget(2)]), 'crash: [server1, server2]'),
      wipe(5600, 1),
      wipe(5600, 2),
    ]);
    expect(broken(result)).toContain('nothing-committed-lost');
    expect(result.promises.filter(({ kept }) => !kept).map(({ voidedBy }) => voidedBy)).toEqual(
      broken(result).map(() => 'wipe: server1 at 5.600 s'),
    );
    expect(result.verdict).toBe('kept');
  });
});

describe('the faults in a result', () => {
  it('have a cause, targets and an end', () => {
    const { faults } = run([
      at(3000, isolate([serverTarget(2)], 500), 'isolate: server2'),
      at(4000, crash([serverTarget(1)]), 'crash: server1'),
      at(5000, crash([serverTarget(1)]), 'crash: server1'),
    ]);
    expect(faults).toMatchObject([
      { text: 'isolate: server2', kind: 'isolate', atMs: 3000, endedAtMs: 3500, struck: ['server2'] },
      { text: 'crash: server1', kind: 'crash', cause: 'at 4000 ms', struck: ['server1'] },
      { text: 'crash: server1', struck: [] },
    ]);
    expect(faults[1]).not.toHaveProperty('endedAtMs');
  });
});
