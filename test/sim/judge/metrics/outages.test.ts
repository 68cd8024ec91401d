import { describe, expect, it } from 'vitest';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import { toMs } from '../../../../sim/kernel/time.ts';
import type { Outage, RunResult } from '../../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { recordsOf, TraceRecorder } from '../../../support/sim/trace-records.ts';
import { clientParty } from '../../../../sim/model/trace/party.ts';
import { HEAD, planOf } from '../../../support/scenarios/scenario-text.ts';

const WRITERS = `clients:
  alice: { session: 4s, does: [{ at: 1s, create: /a }, { every: 20ms, from: 2s, set: /a }] }
  bob: { session: 4s, does: [{ at: 1s, create: /b }, { every: 20ms, from: 2s, set: /b }] }
`;

const run = (timeline: string, clients = WRITERS): RunResult =>
  runSimulation(planOf(`${HEAD}${clients}timeline: [${timeline}]\n`), '1');

const obstaclesOf = (outage: Outage | undefined): readonly string[] =>
  (outage?.obstacles ?? []).filter(({ ms }) => ms >= 50).map(({ why }) => why);

describe('the outages of a run', () => {
  it('are none while nothing goes wrong', () => {
    expect(run('').outages).toEqual([]);
  });

  it('end for each client of a crowd at the moment at which it is connected again', () => {
    const trace = new TraceRecorder();
    const text = `${HEAD}clients: { app: { count: 120 } }\ntimeline: [{ at: 8s, crash: leader }]\n`;
    const { outages } = runSimulation(planOf(text), '1', { sinks: [trace], checkers: false });
    const connected = recordsOf(trace.records, 'keeperState').filter(
      ({ event }) => event.state === 'SyncConnected',
    );
    const backAt = new Map(connected.map(({ party, at }) => [party, toMs(at)]));
    const returns = outages.filter(({ ensemble }) => !ensemble);
    expect(returns.length).toBeGreaterThan(100);
    for (const {
      clients: [name = ''],
      toMs: endMs,
    } of returns)
      expect(endMs).toBe(backAt.get(clientParty(Number(name.replace('app-', '')) - 1)));
  });

  it('begin with the fault for each client of a crowd that is sampled less often', () => {
    const text = `${HEAD}clients: { app: { count: 401, servers: [zk1] } }\n`;
    const plan = planOf(`${text}timeline: [{ at: 8020ms, isolate: zk1, for: 1s }]\n`);
    const { outages } = runSimulation(plan, '1', { checkers: false });
    expect(outages.map(({ fromMs }) => fromMs)).toEqual(Array.from({ length: 401 }, () => 8020));
  });

  it('last until the first client can write again, as the trace shows it', () => {
    const trace = new TraceRecorder();
    const plan = planOf(`${HEAD}${WRITERS}timeline: [{ at: 8s, crash: leader }]\n`);
    const { outages } = runSimulation(plan, '1', { sinks: [trace] });
    const writtenAt = recordsOf(trace.records, 'answered').flatMap(({ at, event }) =>
      event.err === 0 && toMs(at) > 8100 ? [toMs(at)] : [],
    );
    const [outage, ...others] = outages.filter(({ ensemble }) => ensemble);
    expect(outage).toMatchObject({ fromMs: 8000, clients: ['alice', 'bob'] });
    expect(others).toEqual([]);
    expect(Math.abs((outage?.toMs ?? 0) - (writtenAt[0] ?? 0))).toBeLessThan(50);
    expect(obstaclesOf(outage)).toContain('election');
  });

  it.each([
    ['writes all the time', 'does: [{ every: 20ms, from: 2s, set: / }]'],
    ['writes once a minute', 'does: [{ every: 60s, from: 2s, set: / }]'],
    ['only reads', 'does: [{ every: 1s, from: 2s, exists: / }]'],
    ['only holds an ephemeral znode', 'does: [{ at: 2s, create: /live, ephemeral: true }]'],
    ['does nothing', ''],
  ])('are the same for a client that %s', (_, does) => {
    const clients = `clients: { alice: { session: 4s, ${does} } }\n`;
    const [outage, ...others] = run('{ at: 8s, crash: all, restartAfter: 5s }', clients).outages;
    expect(outage).toMatchObject({ ensemble: true, clients: ['alice'], fromMs: 8000 });
    const withoutQuorumMs = outage?.obstacles.find(({ why }) => why === 'noQuorum')?.ms;
    expect(Math.abs((withoutQuorumMs ?? 0) - 5464)).toBeLessThan(5);
    expect(others.every(({ ensemble }) => !ensemble)).toBe(true);
  });

  it('are caused by the lack of a quorum if a majority is down', () => {
    const [outage] = run('{ at: 8s, crash: majority, restartAfter: 5s }').outages;
    expect(obstaclesOf(outage)[0]).toBe('noQuorum');
    expect(outage?.ms).toBeGreaterThan(5000);
  });

  it('begin with the time in which nobody notices that the leader is silent', () => {
    const [outage] = run('{ at: 8s, isolate: leader, for: 10s }').outages;
    expect(obstaclesOf(outage)).toContain('detection');
  });

  it('belong to one client if the others can write', () => {
    const outages = run('{ at: 8s, isolate: bob, for: 6s }').outages;
    expect(outages).toMatchObject([{ ensemble: false, clients: ['bob'] }]);
    expect(new Set(obstaclesOf(outages[0]))).toEqual(new Set(['detection', 'network', 'connection']));
  });

  describe('of reads, while no write is committed and a client has lost its session,', () => {
    const STALL = '{ at: 3s, pause: alice, for: 7s }, { at: 5s, stallDisk: [zk1, zk2], for: 10s }';
    const POLL = '{ every: 500ms, from: 2s, exists: /a }';
    const ofEnsemble = (...steps: string[]): readonly Outage[] =>
      run(
        STALL,
        `clients:
  alice: { session: 4s, does: [${POLL}] }
  bob: { session: 4s, does: [${steps.join()}] }
`,
      ).readOutages.filter(({ ensemble }) => ensemble);

    it('are not those of the ensemble between the replies to another client', () => {
      expect(ofEnsemble(POLL)).toEqual([]);
    });

    it('are those of the ensemble as soon as that client waits for a write of its own', () => {
      const outages = ofEnsemble(POLL, '{ at: 12200ms, create: /b }');
      expect(outages).toHaveLength(1);
      expect(outages[0]?.fromMs).toBeCloseTo(12_000, -2);
      expect(outages[0]?.toMs).toBeCloseTo(15_000, -2);
    });
  });

  it.each([
    ['disk', '{ at: 8s, stallDisk: all, for: 3s }'],
    [
      'synchronization',
      '{ at: 8s, crash: all, restartAfter: 1s }, { at: 8s, slowDisk: all, fsync: 1s, for: 9s }',
    ],
  ] as const)('are caused by %s', (why, timeline) => {
    expect(obstaclesOf(run(timeline).outages[0])).toContain(why);
  });

  it.each([
    ['serversDown', 'zk1', '{ at: 8s, crash: zk1, restartAfter: 5s }'],
    ['serverLooking', 'zk1', '{ at: 3s, partition: [zk1, [zk2, zk3]], for: 16s }'],
    [
      'refused',
      'zk1',
      '{ at: 8s, refuse: zk1, port: client, for: 5s }, { at: 9s, disconnect: [alice, zk1] }',
    ],
  ] as const)('of a client are caused by %s', (why, servers, timeline) => {
    const clients = `clients: { alice: { session: 9s, servers: [${servers}], does: [{ at: 1s, create: /a }] } }\n`;
    const { outages } = run(timeline, clients);
    expect(outages.flatMap((outage) => obstaclesOf(outage))).toContain(why);
  });

  it('have no end if no write is committed any more', () => {
    const [outage] = run('{ at: 8s, crash: majority }').outages;
    expect(outage).toMatchObject({ ensemble: true });
    expect(outage).not.toHaveProperty('toMs');
    expect((outage?.fromMs ?? 0) + (outage?.ms ?? 0)).toBeCloseTo(20_000, -2);
  });
});

describe('a client whose session has expired', () => {
  const client = (options: string): string => `clients:
  alice:
    session: 4s
    ${options}
    does:
      - { at: 1s, create: /live, ephemeral: true, everySession: true }
      - { every: 100ms, from: 2s, create: '/n{n}' }
`;
  const CUT_OFF = '{ at: 4s, isolate: alice, for: 8s }';

  it('opens a new session, goes on, and creates its ephemeral nodes again', () => {
    const trace = new TraceRecorder();
    const plan = planOf(`${HEAD}${client('')}timeline: [${CUT_OFF}]\n`);
    const { sessionsExpired, verdict } = runSimulation(plan, '1', { sinks: [trace] });
    const events = trace.records.filter(({ party }) => party === clientParty(0)).map(({ event }) => event);
    const expiredAt = events.findIndex((event) => event.type === 'keeperState' && event.state === 'Expired');
    const later = events.slice(expiredAt).flatMap((event) => (event.type === 'invoked' ? [event.body] : []));
    expect({ sessionsExpired, verdict }).toEqual({ sessionsExpired: 1, verdict: 'kept' });
    expect(later).toContainEqual(expect.objectContaining({ path: '/live' }));
    expect(later.length).toBeGreaterThan(10);
  });

  it('does nothing more if the scenario says so', () => {
    const going = run(CUT_OFF, client(''));
    const stopped = run(CUT_OFF, client('afterExpiry: stop'));
    expect(stopped.sessionsExpired).toBe(1);
    expect(stopped.operations.ok).toBeLessThan(going.operations.ok);
    expect(obstaclesOf(stopped.outages.at(-1))).toContain('gaveUp');
  });
});

describe('a slow first start', () => {
  const outagesOf = (seed: string) => runSimulation(drawSwarm(seed).plan, seed).outages;

  it('is an outage of a client that has given a silent server up before its first service', () => {
    const early = outagesOf('189').filter(({ fromMs, ensemble }) => !ensemble && fromMs < 3000);
    expect(early.flatMap(({ clients }) => clients)).toContain('grace');
  });

  it('is no outage before the first fault, if only the connection of a learner has closed', () => {
    expect(outagesOf('48')[0]?.fromMs).toBe(3611);
  });
});

describe('a client that only reads, and loses each connection to jute.maxbuffer,', () => {
  const WATCHES = `{ every: 5ms, from: 2s, times: 30, exists: '/${'x'.repeat(300)}-{n}', watch: true }`;
  const runReader = (reader: string, more: string): RunResult =>
    runSimulation(
      planOf(
        `ensemble: { servers: 3, juteMaxBuffer: 8KiB }\nduration: 9s\nclients: { app: ${reader} }\n${more}`,
      ),
      '1',
    );
  const spans = (outages: readonly Outage[]) =>
    outages.map(({ fromMs, toMs }) => [Math.round(fromMs / 100) / 10, toMs && Math.round(toMs / 1000)]);

  it.each(['c', 'java'])(
    'has one outage to the end if the setWatches of its %s library is too long',
    (library) => {
      const { outages, readOutages } = runReader(
        `{ library: ${library}, does: [${WATCHES}] }`,
        'timeline: [{ at: 4s, disconnect: [app, all] }]',
      );
      expect([spans(outages), spans(readOutages)]).toEqual([[[4, undefined]], [[4, undefined]]]);
    },
  );

  it('has service again once a restart has dropped its watches', () => {
    const { outages } = runReader(
      `{ library: c, does: [${WATCHES}] }`,
      'timeline: [{ at: 4s, disconnect: [app, all] }, { at: 6s, crash: app, restartAfter: 1s }]',
    );
    expect(spans(outages)).toEqual([[4, 6]]);
  });

  it('has one outage while all its replies are too long', () => {
    const { outages } = runReader(
      '{ juteMaxBuffer: 4KiB, does: [{ every: 1s, from: 3s, until: 8s, get: /big }] }',
      `znodes: { /big: ${'x'.repeat(5000)} }`,
    );
    expect(outages.map(({ ms }) => ms > 4000)).toEqual([true]);
  });
});
