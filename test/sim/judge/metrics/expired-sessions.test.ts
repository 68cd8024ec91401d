import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Reason } from '../../../../protocol/reasons.ts';
import type { Txn } from '../../../../protocol/database/txn.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { makeZxid } from '../../../../protocol/zxid.ts';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import { toMs, micros } from '../../../../sim/kernel/time.ts';
import { ExpiredSessions } from '../../../../sim/judge/metrics/expired-sessions.ts';
import type { ExpiredSession, RunResult } from '../../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { clientIndex, isClient, ENVIRONMENT } from '../../../../sim/model/trace/party.ts';
import type { TraceRecord } from '../../../../sim/model/trace/trace.ts';
import { HEAD, planOf } from '../../../support/scenarios/scenario-text.ts';
import { ALICE, TraceBuilder } from '../../../support/sim/trace-builder.ts';
import { type RecordOf, recordsOf, replay, TraceRecorder } from '../../../support/sim/trace-records.ts';

const CLOSE = { type: 'closeSession', paths: ['/lock'] } as const;

/** Alice has a session, and server 3 leads. */
class SessionTrace extends TraceBuilder {
  readonly id: SessionId;

  constructor() {
    super();
    this.lead(3, 1);
    this.id = this.session(ALICE, 7);
    this.emit(3, { type: 'sessionAttached', sessionId: this.id, timeOut: 4000, isNew: true });
  }

  /** The leader finds the session silent. */
  expire(leader = 3): this {
    return this.emit(leader, { type: 'sessionExpired', sessionId: this.id, timeOut: 4000 });
  }

  hear(reason: string): this {
    const { id } = this;
    return this.emit(ALICE, { type: 'keeperState', state: 'Expired', sessionId: id, server: '', reason });
  }

  get expired(): readonly ExpiredSession[] {
    const sessions = new ExpiredSessions(this.plan);
    replay(this.records, sessions);
    return sessions.result;
  }
}

describe('a session expires', () => {
  it('when its closeSession is committed, whether or not its client hears of it', () => {
    const trace = new SessionTrace().expire();
    const { zxid } = trace.propose(CLOSE, { sessionId: trace.id });
    expect(trace.expired).toEqual([]);
    trace.commit(zxid);
    const atMs = toMs(trace.records.at(-1)?.at ?? micros(0));
    const session = { client: 'alice', sessionId: trace.id, atMs, timeoutMs: 4000, why: 'silent' };
    expect(trace.expired).toEqual([{ ...session, ephemerals: ['/lock'], closedAtMs: atMs, sections: [] }]);
    expect(trace.hear('told by a server').expired).toHaveLength(1);
  });

  it('once if its client gives it up before the leader expires it', () => {
    const trace = new SessionTrace().hear(Reason.NOT_HEARD);
    const atMs = toMs(trace.records.at(-1)?.at ?? micros(0));
    expect(trace.expired).toMatchObject([{ why: 'gaveUp', atMs, ephemerals: [] }]);
    trace.expire().broadcast(CLOSE, { sessionId: trace.id });
    expect(trace.expired).toMatchObject([{ why: 'gaveUp', atMs, ephemerals: ['/lock'] }]);
    expect(trace.expired[0]?.closedAtMs).toBeGreaterThan(atMs);
  });

  it.each([
    ['not if the next leader does not have its closeSession', makeZxid(1, 1), 0],
    ['if the next leader has its closeSession', makeZxid(1, 2), 1],
  ])('%s', (_what, history, count) => {
    const trace = new SessionTrace().expire();
    trace.propose(CLOSE, { sessionId: trace.id });
    trace.crash(3).lead(2, 2, { acks: [1, 2], history });
    expect(trace.expired).toHaveLength(count);
  });

  it('not if its client closes it, even if the leader finds it silent at the same time', () => {
    const trace = new SessionTrace();
    trace.broadcast(CLOSE, { sessionId: trace.id, cxid: 5 });
    trace.expire().broadcast({ ...CLOSE, paths: [] }, { sessionId: trace.id });
    expect(trace.expired).toEqual([]);
  });

  it('if another process takes it over and closes it', () => {
    const trace = new SessionTrace();
    trace.broadcast(CLOSE, { sessionId: trace.id });
    expect(trace.expired).toMatchObject([{ why: 'takenOver' }]);
  });

  it('not after the fault phase, when clients have stopped', () => {
    const trace = new SessionTrace().emit(ENVIRONMENT, { type: 'settlingBegan' }).expire();
    trace.broadcast(CLOSE, { sessionId: trace.id });
    expect(trace.expired).toEqual([]);
  });
});

describe('the sections of an expired session', () => {
  const enter = (trace: SessionTrace, section: string): SessionTrace =>
    trace.emit(ALICE, { type: 'entered', section, overlapMs: 0 });
  const sectionsAfter = (trace: SessionTrace): readonly string[] | undefined => {
    trace.expire().broadcast(CLOSE, { sessionId: trace.id });
    return trace.expired[0]?.sections;
  };

  it('are those that its client has entered and not left', () => {
    const trace = enter(enter(new SessionTrace(), 'lock'), 'leader').emit(ALICE, {
      type: 'left',
      section: 'lock',
    });
    expect(sectionsAfter(trace)).toEqual(['leader']);
  });

  it('are those that its client was in when it crashed, and not those of its next process', () => {
    const trace = enter(new SessionTrace(), 'lock').crash(ALICE).start(ALICE);
    expect(sectionsAfter(enter(trace, 'leader'))).toEqual(['lock']);
  });
});

describe('the expired sessions of a run', () => {
  const run = (text: string): RunResult => runSimulation(planOf(`${HEAD}${text}`), '1');
  const clients = `clients:
  alice: { session: 4s, does: [{ at: 2s, create: /alice, ephemeral: true }] }
`;

  it.each([
    ['a client that has crashed for good', '{ at: 5s, crash: alice }', 'silent'],
    ['a client that is paused', '{ at: 5s, pause: alice, for: 12s }', 'silent'],
    ['a client that is cut off', '{ at: 5s, isolate: alice, for: 12s }', 'gaveUp'],
    ['a client whose session another one takes over', '{ at: 5s, expire: alice }', 'takenOver'],
    ['a client without a server', '{ at: 5s, crash: all, restartAfter: 8s }', 'gaveUp'],
  ])('count once for %s', (_what, fault, why) => {
    const { expiredSessions, sessionsExpired } = run(`${clients}timeline: [${fault}]\n`);
    expect(expiredSessions).toMatchObject([
      { client: 'alice', why, ephemerals: ['/alice'], timeoutMs: 4000 },
    ]);
    expect(sessionsExpired).toBe(1);
  });

  it('agree with the txns in the trace of random runs', async () => {
    const seeds = fc.integer({ min: 1, max: 1_000_000 }).map(String);
    const agrees = fc.property(seeds, (seed) => {
      const trace = new TraceRecorder();
      const { plan } = drawSwarm(seed);
      const { expiredSessions } = runSimulation(plan, seed, { checkers: false, sinks: [trace] });
      const faultPhase = faultPhaseOf(trace.records);
      const isOfClient = ({ sessionId }: Closed): boolean => ofClients.has(sessionId);
      const ofClients = sessionsOf(faultPhase, plan.clients.length);
      const listed = expiredSessions.flatMap(({ sessionId, ephemerals, closedAtMs }) =>
        closedAtMs === undefined ? [] : [{ sessionId, ephemerals }],
      );
      // A server may apply a txn after the fault phase, or from its disk if a new leader has found it in its log.
      const applied = recordsOf(trace.records, 'applied');
      const committed = recordsOf(faultPhase, 'applied').filter(({ event }) => event.cause === 'commit');
      expect(listed).toEqual(expect.arrayContaining(closedByServers(committed).filter(isOfClient)));
      expect(closedByServers(applied)).toEqual(expect.arrayContaining(listed));
      expect(new Set(expiredSessions.map(({ sessionId }) => sessionId)).size).toBe(expiredSessions.length);
    });
    await fc.assert(agrees, { numRuns: 15 });
  });
});

const faultPhaseOf = (records: readonly TraceRecord[]): readonly TraceRecord[] =>
  records.slice(
    0,
    records.findIndex(({ event }) => event.type === 'settlingBegan'),
  );

/** The sessions that the clients of the scenario have had. */
const sessionsOf = (records: readonly TraceRecord[], clients: number): ReadonlySet<string> =>
  new Set(
    recordsOf(records, 'keeperState')
      .filter(({ party, event }) => isClient(party) && clientIndex(party) < clients && event.server !== '')
      .map(({ event }) => event.sessionId),
  );

type Closed = Pick<ExpiredSession, 'sessionId' | 'ephemerals'>;

/** The sessions that were not closed by their clients, which number their requests. */
function closedByServers(applied: readonly RecordOf<'applied'>[]): readonly Closed[] {
  const first = new Map<SessionId, Txn>();
  for (const { txn } of applied.map(({ event }) => event)) {
    const { zxid = Infinity } = first.get(txn.sessionId) ?? {};
    if (txn.body.type === 'closeSession' && txn.zxid < zxid) first.set(txn.sessionId, txn);
  }
  return [...first.values()].flatMap(({ sessionId, cxid, body }) =>
    cxid === 0 && body.type === 'closeSession' ? [{ sessionId, ephemerals: body.paths }] : [],
  );
}
