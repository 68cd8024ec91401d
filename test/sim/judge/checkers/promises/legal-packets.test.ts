import { describe, expect, it } from 'vitest';
import type { ExitCode } from '../../../../../protocol/host.ts';
import { sid } from '../../../../../protocol/ids.ts';
import { makeZxid, NO_TXNS } from '../../../../../protocol/zxid.ts';
import { TraceBuilder } from '../../../../support/sim/trace-builder.ts';

const NAME = 'legal-packets';
const LEADER = 1;
const LEARNER = 2;

/** Server 1 leads and has started to synchronize server 2. */
function synchronizing(mode: 'DIFF' | 'TRUNC' = 'DIFF'): TraceBuilder {
  return new TraceBuilder().lead(LEADER, 1).emit(LEADER, {
    type: 'syncDecision',
    learner: sid(LEARNER),
    mode,
    peerLastZxid: makeZxid(1, 1),
    minCommittedLog: makeZxid(1, 1),
    maxCommittedLog: makeZxid(1, 4),
    lastProcessedZxid: makeZxid(1, 4),
    queued: 3,
  });
}

const exited = (code: ExitCode) => ({ type: 'exited', code, reason: 'because' }) as const;

describe(NAME, () => {
  it('is kept while learners synchronize, and counts each synchronization', () => {
    const trace = synchronizing();
    const { checked } = trace.checker(NAME);
    trace.emit(LEARNER, { type: 'newLeaderAcked', epoch: 1 }).serve(LEARNER);
    expect([trace.broken, trace.checker(NAME).checked - checked]).toEqual([[], 2]);
  });

  it('is broken when a learner cannot handle a packet, and names the synchronization', () => {
    const trace = synchronizing();
    trace.emit(LEARNER, { type: 'protocolError', what: 'COMMIT of 0x100000004 without a proposal' });
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toMatch(
      /^server 2 \(server2\) could not handle a packet at \d+\.\d{3} s: COMMIT of 0x100000004 without a proposal\nbut .* server 1 \(server1\) had started to synchronize server 2 \(server2\) with DIFF at \d+\.\d{3} s/,
    );
  });

  it('is broken when a leader cannot handle a packet', () => {
    const trace = synchronizing();
    trace.emit(LEADER, { type: 'protocolError', what: 'ACK of 0x100000004 from 2, and not of NEWLEADER' });
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain('server 1 (server1) could not handle a packet');
  });

  it('is broken when a server cannot handle a packet outside of a synchronization', () => {
    const trace = new TraceBuilder().emit(3, { type: 'protocolError', what: 'first packet was PING' });
    expect(trace.broken).toEqual([NAME]);
  });

  it.each([12, 13] as const)('is broken when a server exits because of a packet, with code %d', (code) => {
    const trace = synchronizing().emit(LEARNER, exited(code));
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain('exited because of a packet');
  });

  it('is kept when a server exits for another reason', () => {
    expect(synchronizing().emit(LEARNER, exited(10)).broken).toEqual([]);
  });

  it('is kept when a learner exits because its disk cannot truncate the log', () => {
    const trace = synchronizing().emit(LEARNER, { type: 'writeFailed', write: 'truncation' });
    expect(trace.emit(LEARNER, exited(13)).broken).toEqual([]);
  });

  it('allows an exit after a failed write of the log only while a TRUNC closes that log', () => {
    const truncated = synchronizing('TRUNC').emit(LEARNER, { type: 'truncated', zxid: makeZxid(1, 1) });
    const broken = [synchronizing('TRUNC'), synchronizing('DIFF'), truncated].map(
      (trace) => trace.emit(LEARNER, { type: 'writeFailed', write: 'log' }).emit(LEARNER, exited(13)).broken,
    );
    expect(broken).toEqual([[], [NAME], [NAME]]);
  });

  it('is broken when the truncation failed on another server, or before the last successful synchronization', () => {
    const onOther = synchronizing().emit(3, { type: 'writeFailed', write: 'truncation' });
    const earlier = synchronizing()
      .emit(LEARNER, { type: 'writeFailed', write: 'truncation' })
      .emit(LEARNER, { type: 'newLeaderAcked', epoch: 1 });
    for (const trace of [onOther, earlier]) expect(trace.emit(LEARNER, exited(13)).broken).toEqual([NAME]);
  });

  it.each([
    [['flipBit log'], LEARNER, 13, 'TRUNC', []],
    [['flipBit log'], LEARNER, 13, 'DIFF', [NAME]],
    [['flipBit log'], LEARNER, 12, 'TRUNC', [NAME]],
    [['flipBit log'], LEADER, 13, 'TRUNC', [NAME]],
    [['flipBit snapshot'], LEARNER, 13, 'TRUNC', [NAME]],
    [['flipBit log', 'wipe'], LEARNER, 13, 'TRUNC', [NAME]],
  ] as const)(
    'with %j on server %i, a learner that exits with %i after a %s breaks %j',
    (faults, server, code, mode, expected) => {
      const trace = synchronizing(mode);
      const data = {
        before: NO_TXNS,
        lastZxid: NO_TXNS,
        beforeEpoch: 1,
        epoch: 1,
        refuses: true,
        hasHole: false,
      };
      for (const what of faults) trace.emit(server, { type: 'dataDamaged', what, ...data });
      expect(trace.emit(LEARNER, exited(code)).broken).toEqual(expected);
    },
  );

  it('is kept when servers ignore a packet or drop a learner', () => {
    const trace = synchronizing()
      .emit(LEARNER, { type: 'ignored', what: 'PING', reason: 'still synchronizing' })
      .emit(LEADER, { type: 'learnerDropped', learner: sid(LEARNER), reason: 'read timeout' });
    expect(trace.broken).toEqual([]);
  });
});
