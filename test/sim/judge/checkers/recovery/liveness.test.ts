import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { sid } from '../../../../../protocol/ids.ts';
import { makeZxid, NO_TXNS } from '../../../../../protocol/zxid.ts';
import { clientParty, ENVIRONMENT } from '../../../../../sim/model/trace/party.ts';
import { at, crash, serverTarget } from '../../../../support/sim/faults.ts';
import {
  ALICE,
  createRequest,
  finalServer as server,
  TraceBuilder,
} from '../../../../support/sim/trace-builder.ts';

const NAME = 'liveness';
/** It comes after the two clients of the plan. */
const PROBE = clientParty(2);
const CRASH_FOR_GOOD = at(1000, crash([serverTarget(3)], { forGood: true }), 'crash: server3, forGood: true');
const REASON = 'CRC check failed';

const LOOKING = { serving: false, state: 'LOOKING', zabState: 'ELECTION' } as const;
const DOWN = { up: false, serving: false, state: 'DOWN', zabState: 'DOWN', lastZxid: NO_TXNS } as const;
const LOST = { ...DOWN, absence: { kind: 'lost' } } as const;
const REFUSES = { ...DOWN, absence: { kind: 'refuses', reason: REASON } } as const;

const EXEMPTION = 'no quorum can start: …';

const leading = (): TraceBuilder => new TraceBuilder({ plan: { timeline: [CRASH_FOR_GOOD] } }).lead(1, 1);

/** Server 1 leads, and the settling phase has begun. */
const settling = (): TraceBuilder => leading().emit(ENVIRONMENT, { type: 'settlingBegan' });

/** The probe's write is answered. */
function write(trace: TraceBuilder, err = 0): TraceBuilder {
  const session = trace.session(PROBE, 9);
  return trace.ask(PROBE, session, createRequest('/zabsim-settling'), makeZxid(1, 2), { err });
}

const loseServer3 = (trace: TraceBuilder): TraceBuilder =>
  trace
    .emit(ENVIRONMENT, {
      type: 'fault',
      kind: 'crash',
      text: CRASH_FOR_GOOD.text,
      cause: 'at 1000 ms',
      struck: [3],
    })
    .crash(3, makeZxid(1, 1));

/** The server starts and exits because of the data that it finds. */
const failToStart = (trace: TraceBuilder, n: number, reason = REASON): TraceBuilder =>
  trace.start(n).emit(n, { type: 'exited', code: 1, reason });

const isBroken = (trace: TraceBuilder): boolean => trace.broken.includes(NAME);

describe(NAME, () => {
  it('is kept when there is a leader and a write was answered', () => {
    const trace = write(settling()).end({ servers: [server(1), server(2), server(3)] });
    expect(isBroken(trace)).toBe(false);
    expect(trace.checker(NAME).checked).toBe(1);
  });

  it('is kept when the write was answered NODEEXISTS', () => {
    const trace = write(settling(), ErrorCode.NODEEXISTS);
    expect(isBroken(trace.end({ servers: [server(1), server(2), server(3)] }))).toBe(false);
  });

  it('is broken when a quorum is up and no write was answered, and lists the states of the servers', () => {
    const vote = { leader: sid(3), zxid: makeZxid(1, 1), peerEpoch: 1 };
    const trace = settling().emit(2, { type: 'voteChanged', round: 3, ...vote });
    trace.end({ servers: [server(1), server(2, LOOKING), server(3, { lastZxid: makeZxid(1, 7) })] });
    expect(isBroken(trace)).toBe(true);
    // The check that breaks a promise counts, so that no report says that it was never checked.
    expect(trace.checker(NAME).checked).toBe(1);
    expect(trace.evidence(NAME)).toContain('test write had not succeeded');
    expect(trace.evidence(NAME)).toContain(
      'the servers at the end: server1 LEADING in BROADCAST at 0x100000001, server2 LOOKING for server3 with epoch 1 at 0x100000001, server3 FOLLOWING in BROADCAST at 0x100000007',
    );
  });

  it("is broken when only another client's write was answered and the probe got CONNECTIONLOSS", () => {
    const trace = settling();
    trace.ask(ALICE, trace.session(ALICE, 1), createRequest('/a'), makeZxid(1, 2));
    write(trace, ErrorCode.CONNECTIONLOSS).end({ servers: [server(1), server(2), server(3)] });
    expect(isBroken(trace)).toBe(true);
  });

  it('is broken when there is no leader at the end', () => {
    const trace = write(settling());
    trace.end({ servers: [server(1, LOOKING), server(2, LOOKING), server(3, LOOKING)] });
    expect(isBroken(trace)).toBe(true);
    expect(trace.evidence(NAME)).toContain('there was no leader at the end of the run');
  });

  it('checks nothing when there was no settling phase', () => {
    const trace = leading().end({ servers: [server(1, LOOKING), server(2, LOOKING), server(3, LOOKING)] });
    expect(isBroken(trace)).toBe(false);
    expect(trace.checker(NAME).checked).toBe(0);
  });
});

describe(`${NAME} with exemptions`, () => {
  const withoutQuorum = [server(1, LOOKING), server(2, REFUSES), server(3, LOST)];

  it('is kept when so many servers are lost or refuse to start that the others are not a quorum', () => {
    const trace = failToStart(loseServer3(settling()), 2);
    trace.end({ servers: withoutQuorum, excuse: EXEMPTION });
    expect(isBroken(trace)).toBe(false);
    expect(trace.checker(NAME).checked).toBe(3);
  });

  it('is broken when the run gives an exemption although a quorum is up', () => {
    const trace = write(loseServer3(settling()));
    trace.end({ servers: [server(1), server(2), server(3, LOST)], excuse: EXEMPTION });
    expect(isBroken(trace)).toBe(true);
    expect(trace.evidence(NAME)).toContain('but {1, 2} can be up, which is a quorum');
  });

  it('is kept with one lost server only if the other two work', () => {
    const working = write(loseServer3(settling())).end({ servers: [server(1), server(2), server(3, LOST)] });
    expect(isBroken(working)).toBe(false);
    const servers = [server(1, LOOKING), server(2, LOOKING), server(3, LOST)];
    expect(isBroken(loseServer3(settling()).end({ servers }))).toBe(true);
  });

  it('is broken when a server is exempt as lost after an ordinary crash', () => {
    const trace = loseServer3(settling()).crash(2, makeZxid(1, 1));
    const servers = [server(1, LOOKING), server(2, LOST), server(3, LOST)];
    trace.end({ servers, excuse: EXEMPTION });
    expect(trace.evidence(NAME)).toBe(
      'server 2 (server2) is exempt because it is lost for good\nbut no crash for good took it',
    );
  });

  it('is broken when a server is exempt as lost and has been started again', () => {
    const trace = failToStart(loseServer3(settling()).start(3), 2);
    trace.end({ servers: withoutQuorum, excuse: EXEMPTION });
    expect(trace.evidence(NAME)).toContain('server 3 (server3) is exempt because it is lost for good');
  });

  it('is broken when a server is exempt as refusing to start and was last started before the settling phase', () => {
    const trace = loseServer3(failToStart(leading(), 2).emit(ENVIRONMENT, { type: 'settlingBegan' }));
    trace.end({ servers: withoutQuorum, excuse: EXEMPTION });
    expect(trace.evidence(NAME)).toContain('but it was not started after the faults had ended');
  });

  it('is broken when a server is exempt with another reason than that of its exit', () => {
    const trace = failToStart(loseServer3(settling()), 2, 'out of space');
    trace.end({ servers: withoutQuorum, excuse: EXEMPTION });
    expect(trace.evidence(NAME)).toContain('but the reason for its exit was: out of space');
  });

  it('is broken when a server is exempt and up', () => {
    const trace = failToStart(loseServer3(settling()), 2);
    const servers = [server(1, LOOKING), server(2, { ...REFUSES, up: true }), server(3, LOST)];
    trace.end({ servers, excuse: EXEMPTION });
    expect(trace.evidence(NAME)).toContain('but it is up');
  });

  it('is broken when the run gives no exemption although no quorum can be up', () => {
    const trace = failToStart(loseServer3(settling()), 2).end({ servers: withoutQuorum });
    expect(trace.evidence(NAME)).toContain('the run gives no exemption');
  });
});
