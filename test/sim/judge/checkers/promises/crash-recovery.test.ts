import { describe, expect, it } from 'vitest';
import { makeZxid, NO_TXNS } from '../../../../../protocol/zxid.ts';
import { TraceBuilder } from '../../../../support/sim/trace-builder.ts';

const NAME = 'crash-recovery';
const LAST = makeZxid(1, 1);

const setUp = (): TraceBuilder => new TraceBuilder().lead(1, 1);

const exit = (trace: TraceBuilder, server: number, reason: string): TraceBuilder =>
  trace.emit(server, { type: 'exited', code: 1, reason });

/** The server starts and exits because of the data that it finds. */
const failToStart = (
  trace: TraceBuilder,
  server: number,
  reason = 'currentEpoch 0 is older than zxid 0x100000001',
): TraceBuilder => exit(trace.start(server), server, reason);

const damage = (trace: TraceBuilder, server: number, refuses: boolean): TraceBuilder =>
  trace.emit(server, {
    type: 'dataDamaged',
    what: 'flipBit',
    before: LAST,
    lastZxid: refuses ? NO_TXNS : LAST,
    beforeEpoch: 1,
    epoch: refuses ? 0 : 1,
    refuses,
    hasHole: false,
  });

describe(NAME, () => {
  it('counts each recovery after a crash', () => {
    const trace = setUp().crash(3, LAST).recover(3, LAST).crash(3, LAST).recover(3, LAST).crash(2, NO_TXNS);
    expect(trace.recover(2, NO_TXNS).broken).toEqual([]);
    expect(trace.checker(NAME).checked).toBe(3);
  });

  it('counts neither the first start of a server nor a crash without a recovery', () => {
    const trace = setUp().recover(3, NO_TXNS).crash(2, LAST);
    expect([trace.broken, trace.checker(NAME).checked]).toEqual([[], 0]);
  });

  it('counts a recovery after the server had exited', () => {
    const trace = exit(setUp(), 3, 'cannot write snapshot 0x0').recover(3, LAST);
    expect([trace.broken, trace.checker(NAME).checked]).toEqual([[], 1]);
  });

  it('is kept when a server recovers and later exits because it cannot write', () => {
    const trace = exit(setUp().crash(3, LAST).recover(3, LAST), 3, 'cannot write currentEpoch');
    expect(trace.broken).toEqual([]);
  });

  it('is kept when a server cannot write before it has read all of its data', () => {
    const trace = setUp().start(3).emit(3, { type: 'writeFailed', write: 'epoch' });
    expect(exit(trace, 3, 'No space left on device').broken).toEqual([]);
  });

  it('is kept when a server crashes again before it has read its data', () => {
    const trace = setUp().crash(3, LAST).start(3).crash(3, LAST).recover(3, LAST);
    expect([trace.broken, trace.checker(NAME).checked]).toEqual([[], 1]);
  });

  it.each([true, false])(
    'is kept when a server refuses data that a fault has damaged (known at once: %s)',
    (isKnown) => {
      const trace = damage(setUp().crash(3, LAST), 3, isKnown);
      failToStart(trace, 3, 'CRC check failed in the log');
      expect([trace.broken, trace.checker(NAME).checked]).toEqual([[], 0]);
    },
  );

  const struck = (trace: TraceBuilder, hangs: boolean): TraceBuilder =>
    trace.emit(3, {
      type: 'callStruck',
      call: 'open',
      hangs,
      method: 'FileSnap.deserialize',
      callers: [],
      aim: 1,
    });

  it('is kept when a server exits because a call of that start has failed', () => {
    expect(exit(struck(setUp().crash(3, LAST).start(3), false), 3, 'no file').broken).toEqual([]);
  });

  it.each([
    ['has only hung', (trace: TraceBuilder) => struck(trace.start(3), true)],
    [
      'has failed in an earlier start',
      (trace: TraceBuilder) => exit(struck(trace.start(3), false), 3, '').start(3),
    ],
  ])('is broken when a server refuses to start, and a call %s', (_, start) => {
    expect(exit(start(setUp().crash(3, LAST)), 3, 'no file').broken).toEqual([NAME]);
  });

  it('is broken when a server refuses the data that its crash left', () => {
    const trace = failToStart(setUp().crash(3, LAST), 3);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toMatch(
      /^server 3 \(.+\) refused to start at .+: currentEpoch 0 is older .+\nbut no fault had changed its files since it crashed at .+ with txns up to 0x100000001 on disk/,
    );
  });

  it('is broken when a server refuses the data that it left when it exited', () => {
    const trace = failToStart(exit(setUp(), 3, 'cannot write snapshot 0x0'), 3);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toMatch(
      /but no fault had changed its files since it exited at .+ \(cannot write snapshot 0x0\)/,
    );
  });

  it('is broken when a server refuses to start for the first time', () => {
    const trace = failToStart(setUp(), 3, 'no snapshot found, but there are log entries');
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain('but no fault had changed its files since it was installed');
  });

  it('is broken when a server refuses its data after a fault has damaged only those of another server', () => {
    expect(failToStart(damage(setUp().crash(3, LAST), 2, true), 3).broken).toEqual([NAME]);
  });

  it('shows what happened to the server from its crash to its failed start', () => {
    const trace = failToStart(setUp().wait(100).crash(3, LAST).wait(500), 3);
    const { from = 0, until = 0, parties } = trace.checker(NAME).contradictions[0]?.scope ?? {};
    expect([parties, until - from]).toEqual([[3], 502_000]);
  });
});
