import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../../protocol/errors.ts';
import { connectionId, sessionId, type SessionId } from '../../../protocol/ids.ts';
import { DEFAULT_RELEASE, releaseWithIssue } from '../../../protocol/release/release.ts';
import { LeaderSessionTracker } from '../../../protocol/server/leader-session-tracker.ts';
import { LearnerSessionTracker } from '../../../protocol/server/learner-session-tracker.ts';
import { ServerBench } from '../../support/protocol/server-bench.ts';
import { ALICE, BOB, txnOf } from '../../support/protocol/tree.ts';

const TICK_MS = 2000;
const [HERE, THERE] = [connectionId(0), connectionId(-5)];

class Bench extends ServerBench {
  readonly tracker: LeaderSessionTracker;
  /** `[session, at]` of each expiry. */
  readonly expired: (readonly [SessionId, number])[] = [];

  constructor(
    startMs = 0,
    sessions: readonly (readonly [SessionId, number])[] = [],
    release = DEFAULT_RELEASE,
  ) {
    super({ release });
    const { host, context } = this;
    host.elapsedMs = startMs;
    for (const [at, [session, timeOut]] of sessions.entries())
      context.database.apply(txnOf(at + 1, { type: 'createSession', timeOut }, session));
    this.tracker = new LeaderSessionTracker(context, (id) => void this.expired.push([id, host.elapsedMs]));
  }
}

describe('a silent session', () => {
  it.each([
    [0, 4000, 6000],
    [1, 4000, 6000],
    [1999, 4000, 6000],
    [2000, 4000, 8000],
    [500, 3000, 4000],
    [1500, 3000, 6000],
  ])(
    'that was last heard at %d ms and has a timeout of %d ms expires at %d ms',
    (silentFrom, timeOut, expiresAt) => {
      const bench = new Bench();
      bench.advance(silentFrom);
      bench.tracker.trackSession(ALICE, timeOut);
      bench.advance(60_000);
      expect(bench.expired).toEqual([[ALICE, expiresAt]]);
    },
  );

  it('expires at most one tick after its timeout', async () => {
    const moments = {
      startMs: fc.nat(10_000),
      afterMs: fc.nat(10_000),
      timeOut: fc.integer({ min: 1, max: 40_000 }),
    };
    await fc.assert(
      fc.property(fc.record(moments), ({ startMs, afterMs, timeOut }) => {
        const bench = new Bench(startMs);
        bench.advance(afterMs);
        bench.tracker.trackSession(ALICE, timeOut);
        bench.advance(60_000);
        const silence = (bench.expired[0]?.[1] ?? 0) - startMs - afterMs;
        expect(bench.expired).toHaveLength(1);
        expect(silence).toBeGreaterThan(timeOut);
        expect(silence).toBeLessThanOrEqual(timeOut + TICK_MS);
      }),
    );
  });

  it('expires by the monotonic clock, even if the wall clock changes (ZOOKEEPER-1366)', () => {
    const bench = new Bench();
    bench.tracker.trackSession(ALICE, 4000);
    bench.host.wallMs += 1e9;
    bench.advance(5999);
    expect(bench.expired).toEqual([]);
    bench.host.wallMs -= 2e9;
    bench.advance(1);
    expect(bench.expired).toHaveLength(1);
  });

  it('expires early or late if the wall clock changes, in releases before 3.4.11', () => {
    const release = releaseWithIssue('ZOOKEEPER-1366');
    const [ahead, back] = [new Bench(0, [], release), new Bench(0, [], release)];
    for (const { tracker } of [ahead, back]) tracker.trackSession(ALICE, 4000);
    ahead.host.wallMs += 60_000;
    ahead.advance(TICK_MS);
    expect(ahead.expired).toEqual([[ALICE, TICK_MS]]);
    back.host.wallMs -= 60_000;
    back.advance(65_999);
    expect(back.expired).toEqual([]);
    back.advance(1);
    expect(back.expired).toEqual([[ALICE, 66_000]]);
  });

  it('expires once, after the sessions of its bucket that were last heard before it', () => {
    const bench = new Bench();
    bench.tracker.trackSession(ALICE, 4000);
    bench.tracker.trackSession(BOB, 4500);
    bench.tracker.touchSession(ALICE, 2000);
    bench.tracker.touchSession(ALICE, 4000);
    bench.advance(60_000);
    expect(bench.expired).toEqual([
      [BOB, 6000],
      [ALICE, 6000],
    ]);
  });

  it('expires as soon as the leader runs again after a pause', () => {
    const bench = new Bench();
    bench.tracker.trackSession(ALICE, 2000);
    bench.tracker.trackSession(BOB, 6000);
    bench.host.elapsedMs = 30_000;
    bench.context.timers.onTimer('sessions/expiry');
    bench.advance(0);
    expect(bench.expired).toEqual([
      [ALICE, 30_000],
      [BOB, 30_000],
    ]);
  });
});

describe('a session that the leader hears from', () => {
  it('expires only after the last timeout that was passed to touchSession', () => {
    const bench = new Bench();
    bench.tracker.trackSession(ALICE, 4000);
    for (let i = 0; i < 10; i++) {
      bench.advance(3000);
      expect(bench.tracker.touchSession(ALICE, 4000)).toBe(true);
    }
    bench.tracker.touchSession(ALICE, 20_000);
    bench.advance(20_000);
    expect(bench.expired).toEqual([]);
    bench.advance(2000);
    expect(bench.expired).toHaveLength(1);
  });

  it('is refused if it is not tracked, or no longer', () => {
    const bench = new Bench();
    expect(bench.tracker.touchSession(ALICE, 4000)).toBe(false);
    bench.tracker.trackSession(ALICE, 4000);
    bench.tracker.removeSession(ALICE);
    expect(bench.tracker.touchSession(ALICE, 4000)).toBe(false);
    bench.advance(60_000);
    expect(bench.expired).toEqual([]);
  });
});

describe('a closing session', () => {
  it.each([
    ['that has expired', (bench: Bench): void => bench.advance(10_000)],
    ['that its client has closed', (bench: Bench): void => bench.tracker.setSessionClosing(ALICE)],
  ])('%s is refused and does not expire again', (_, close) => {
    const bench = new Bench();
    bench.tracker.trackSession(ALICE, 4000);
    close(bench);
    const before = bench.expired.length;
    expect(bench.tracker.touchSession(ALICE, 4000)).toBe(false);
    expect(bench.tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.SESSIONEXPIRED);
    bench.tracker.trackSession(ALICE, 4000);
    expect(bench.tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.SESSIONEXPIRED);
    bench.advance(60_000);
    expect(bench.expired).toHaveLength(before);
  });

  it('is still served in releases before 3.3.4, if its client has closed it', () => {
    const bench = new Bench(0, [[ALICE, 4000]], releaseWithIssue('ZOOKEEPER-1208'));
    bench.tracker.setSessionClosing(ALICE);
    expect(bench.tracker.touchSession(ALICE, 4000)).toBe(true);
    expect(bench.tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.OK);
    bench.advance(10_000);
    expect(bench.tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.SESSIONEXPIRED);
  });

  it('comes back to life in releases before 3.4.4, if its createSession is committed after it has expired', () => {
    const bench = new Bench(0, [[ALICE, 4000]], releaseWithIssue('ZOOKEEPER-1496'));
    bench.advance(10_000);
    expect(bench.tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.SESSIONEXPIRED);
    bench.tracker.trackSession(ALICE, 4000);
    expect(bench.tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.OK);
  });
});

describe('a new leader', () => {
  it('gives every session its whole timeout, starting now', () => {
    const bench = new Bench(101_000, [
      [ALICE, 4000],
      [BOB, 10_000],
    ]);
    bench.advance(60_000);
    expect(bench.expired).toEqual([
      [ALICE, 106_000],
      [BOB, 112_000],
    ]);
  });

  it('expires no session after it has stopped', () => {
    const bench = new Bench(0, [[ALICE, 4000]]);
    bench.tracker.stop();
    bench.advance(60_000);
    expect([bench.expired, bench.host.timers.size]).toEqual([[], 0]);
  });
});

describe('the owner of a session', () => {
  const tracked = (): Bench => {
    const bench = new Bench();
    bench.tracker.trackSession(ALICE, 4000);
    return bench;
  };

  it('is the first server that sends a request of the session', () => {
    const { tracker } = tracked();
    expect(tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.OK);
    expect(tracker.checkSession(ALICE, THERE)).toBe(ErrorCode.SESSIONMOVED);
    expect(tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.OK);
  });

  it('is the server to which the session has moved', () => {
    const { tracker } = tracked();
    tracker.checkSession(ALICE, HERE);
    tracker.setOwner(ALICE, THERE);
    expect(tracker.checkSession(ALICE, THERE)).toBe(ErrorCode.OK);
    expect(tracker.checkSession(ALICE, HERE)).toBe(ErrorCode.SESSIONMOVED);
  });

  it('is not checked for an expired session', () => {
    const { tracker } = tracked();
    tracker.checkSession(ALICE, HERE);
    expect(tracker.checkSession(ALICE, undefined)).toBe(ErrorCode.OK);
  });

  it('cannot be set for an unknown session', () => {
    const { tracker } = tracked();
    tracker.setOwner(BOB, HERE);
    expect(tracker.checkSession(BOB, HERE)).toBe(ErrorCode.SESSIONEXPIRED);
  });
});

describe('LearnerSessionTracker', () => {
  it('returns the sessions that were heard since the last call, with their last timeouts', () => {
    const tracker = new LearnerSessionTracker();
    expect(tracker.touchSession(sessionId('0x77'), 1000)).toBe(true);
    tracker.touchSession(ALICE, 4000);
    tracker.touchSession(BOB, 4000);
    tracker.touchSession(ALICE, 6000);
    tracker.removeSession(BOB);
    expect(tracker.snapshot()).toEqual([
      { sessionId: '0x77', timeOut: 1000 },
      { sessionId: ALICE, timeOut: 6000 },
    ]);
    expect(tracker.snapshot()).toEqual([]);
  });
});
