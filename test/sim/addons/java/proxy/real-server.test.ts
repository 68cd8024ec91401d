/** The reports of a JVM are written by hand here. test/addons/java/rounds has the same with real JVMs. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { TxnBody } from '../../../../../protocol/database/txn.ts';
import { sid } from '../../../../../protocol/ids.ts';
import type { QuorumPacket } from '../../../../../protocol/packets.ts';
import { writeReply } from '../../../../../protocol/wire/client-codec.ts';
import { JuteWriter } from '../../../../../protocol/wire/jute-writer.ts';
import { QuorumStream } from '../../../../../protocol/wire/quorum-stream.ts';
import { txn as txnCodec } from '../../../../../protocol/wire/txn-codec.ts';
import { fromMs } from '../../../../../sim/kernel/time.ts';
import { NO_JVM, type Report } from '../../../../../sim/addons/java/proxy/jvm.ts';
import { Proposals } from '../../../../../sim/addons/java/proxy/proposals.ts';
import { ClientStream, ServerStream } from '../../../../../sim/addons/java/proxy/streams.ts';
import { Sealed } from '../../../../../sim/addons/java/proxy/tls-records.ts';
import { realServersOn } from '../../../../../sim/addons/java/proxy/real-server-kind.ts';
import { JudgedRun } from '../../../../../sim/run/judged-run.ts';
import type { TraceEvent } from '../../../../../sim/model/trace/trace-events.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';
import { commit, txn, zxid } from '../../../../support/sim/worlds.ts';
import { writeQuorumPacket } from '../../../../support/protocol/packet-writers.ts';

const clientStream = (): ClientStream =>
  new ClientStream({ statOfCreated: undefined, sealed: new Sealed(), onRefusal: () => undefined });

function bytesOf(write: (to: JuteWriter) => void): Buffer {
  const to = new JuteWriter();
  write(to);
  return Buffer.from(to.take());
}

/** Runs the first 3 s, in which the JVM of zk1 reports these things at these ms. Returns what zk1 and its JVM got. */
function run(timeline: string, reports: readonly (readonly [number, Report])[]) {
  const plan = planOf(`name: test
description: A test.
ensemble: { servers: [zk1, zk2] }
disks: { fsync: 100ms }
processes: { boot: 100ms }
timeline: [${timeline}]
duration: 10s
`);
  const real = {
    lagMs: 0,
    reports: reports.map(([ms, report]) => [fromMs(ms), sid(1), JSON.stringify(report)] as const),
  };
  const calls: unknown[] = [];
  const events: TraceEvent[] = [];
  const note = (...call: readonly unknown[]): void => void calls.push(call.length === 1 ? call[0] : call);
  const jvm = { ...NO_JVM, send: note, signal: note, changeFiles: note };
  const sinks = [
    { onEvent: (_: number, party: number, event: TraceEvent) => party === 1 && events.push(event) },
  ];
  const kind = realServersOn((of) => (of === 1 ? jvm : NO_JVM));
  const round = new JudgedRun({ ...plan, real: { ...real, kind } }, '1', { checkers: false, sinks });
  round.runWhile(() => (round.cluster.queue.nextAt ?? Infinity) < fromMs(3000));
  return { calls, events };
}

const appended = (n: number): Report => ({
  type: 'appended',
  txn: bytesOf((to) => txnCodec.write(to, txn(n))).toString('base64'),
  file: 'log.1',
  end: 16 + 100 * n,
});

/** Txn 1 is flushed at 1.1 s. The fsync of txn 2 begins at 1.95 s, and txn 3 is only in the JVM's buffer. */
const WRITES: readonly (readonly [number, Report])[] = [
  [900, { type: 'createFile', file: 'log.1', replaces: false, question: 1 }],
  [950, appended(1)],
  [999, { type: 'written', file: 'log.1', end: 116 }],
  [1000, { type: 'sync', file: 'log.1', bytes: 116, question: 2 }],
  [1900, appended(2)],
  [1949, { type: 'written', file: 'log.1', end: 216 }],
  [1950, { type: 'sync', file: 'log.1', bytes: 216, question: 3 }],
  [1960, appended(3)],
];

describe('a real server', () => {
  it.each([
    ['power: kept', 316, { lost: 1, durableZxid: 2 }],
    ['power: lost, lose: all', 116, { lost: 2, durableZxid: 1 }],
    ['power: lost, lose: torn', 166, { lost: 2, durableZxid: 1 }],
  ])('that crashes with %s keeps %d bytes of its log', (how, end, crashed) => {
    const { calls, events } = run(`{ at: 2s, crash: zk1, ${how} }`, WRITES);
    expect(calls.slice(-2)).toEqual(['SIGKILL', { kind: 'cut', files: [{ file: 'log.1', end }] }]);
    expect(events.at(-1)).toEqual({ type: 'crashed', ...crashed });
  });

  it('loses at a loss of power what it has written but not synced', () => {
    const { calls } = run('{ at: 2s, crash: zk1, power: lost, lose: all }', WRITES.slice(0, 3));
    expect(calls.at(-1)).toEqual({ kind: 'cut', files: [{ file: 'log.1' }] });
  });

  describe('that creates a log file again, before it has synced the first one,', () => {
    const AGAIN: typeof WRITES = [
      ...WRITES.slice(0, 3),
      [1100, { type: 'createFile', file: 'log.1', replaces: true, question: 2 }],
      [1150, appended(1)],
    ];
    const SYNC: typeof WRITES = [
      [1199, { type: 'written', file: 'log.1', end: 116 }],
      [1200, { type: 'sync', file: 'log.1', bytes: 116, question: 3 }],
    ];
    const CRASH = '{ at: 2s, crash: zk1, power: lost, lose: all }';

    it('keeps what it has synced in the second one, although the first one was longer', () => {
      const longer = AGAIN.toSpliced(3, 0, [1050, appended(2)]);
      const { calls, events } = run(CRASH, [...longer, ...SYNC]);
      expect(events.at(-1)).toEqual({ type: 'crashed', lost: 0, durableZxid: 1 });
      expect(calls.at(-1)).toEqual({ kind: 'cut', files: [{ file: 'log.1', end: 116 }] });
    });

    it('loses what it has not synced in the second one', () => {
      const { calls, events } = run(CRASH, AGAIN);
      expect(events.at(-1)).toEqual({ type: 'crashed', lost: 1, durableZxid: 0 });
      expect(calls.at(-1)).toEqual({ kind: 'cut', files: [{ file: 'log.1' }] });
    });
  });

  it('loses a log file of which no record was flushed', () => {
    const { calls } = run('{ at: 1050ms, crash: zk1, power: lost, lose: all }', WRITES);
    expect(calls.at(-1)).toEqual({ kind: 'cut', files: [{ file: 'log.1' }] });
  });

  it.each([
    ['', [['answer', 2, true]]],
    ['{ at: 990ms, stallDisk: zk1 }', []],
    [
      '{ at: 990ms, fullDisk: zk1 }',
      [
        ['diskFails', true],
        ['answer', 2, false],
      ],
    ],
  ])('with the timeline [%s] hears of its fsync: %j', (timeline, heard) => {
    const { calls } = run(timeline, WRITES.slice(0, 4));
    expect(calls).toEqual([['slowCpu', false], 'start', ['answer', 1, true], ...heard]);
  });

  it('never learns of an fsync that has triggered its crash', () => {
    const { calls } = run('{ when: { event: logFlushed }, crash: zk1 }', WRITES);
    expect(calls).toContain('SIGKILL');
    expect(calls).not.toContainEqual(['answer', 2, true]);
  });

  it('has done nothing after the event that has triggered its crash, whatever its JVM still reports', () => {
    const { events } = run('{ when: { event: roundStarted }, crash: zk1 }', [
      [1000, { type: 'roundStarted', round: 1 }],
      [1001, { type: 'epochWritten', file: 'acceptedEpoch', epoch: 1 }],
    ]);
    expect(events.map(({ type }) => type)).toEqual(['started', 'roundStarted', 'crashed']);
  });

  it('exits with the last error of its log as the reason', () => {
    const { events } = run('', [
      [1000, { type: 'error', message: 'CRC check failed' }],
      [1001, { type: 'exited', code: 1 }],
    ]);
    expect(events.at(-1)).toEqual({ type: 'exited', code: 1, reason: 'CRC check failed in the log' });
  });
});

describe('a txn that a server applies', () => {
  const error = (err: number) => ({ type: 'error', err }) as const;
  const remove = (path: string) => ({ type: 'delete', path }) as const;
  const encoded = (body: TxnBody): string =>
    bytesOf((to) => txnCodec.write(to, { ...txn(1), body })).toString('base64');

  it.each<[string, TxnBody, TxnBody, boolean]>([
    [
      'a failed multi with errors only',
      { type: 'multi', txns: [remove('/a'), error(-101)] },
      { type: 'multi', txns: [error(2), error(-101)] },
      true,
    ],
    [
      'a failed multi instead of a good one',
      { type: 'multi', txns: [remove('/a')] },
      { type: 'multi', txns: [error(2)] },
      false,
    ],
    ['another delete', remove('/a'), remove('/b'), false],
  ])('counts as its proposal only if nothing else differs: %s', (_, proposed, applied, isSame) => {
    const proposals = new Proposals();
    proposals.propose(encoded(proposed), undefined);
    expect(proposals.read(encoded(applied)).body).toEqual(isSame ? proposed : applied);
  });
});

describe('the bytes of a JVM', () => {
  const connectResponse = bytesOf((to) => to.withLength(() => to.bytes(new Uint8Array(20))));
  const frameOf = (packet: Parameters<typeof writeReply>[1]): Uint8Array =>
    bytesOf((to) => to.withLength(() => writeReply(to, packet)));
  const cuts = fc.array(fc.nat(200)).map((ends) => ends.toSorted((a, b) => a - b));
  const chunksOf = (bytes: Buffer, ends: readonly number[]): readonly Buffer[] =>
    [0, ...ends].map((start, index) => bytes.subarray(start, ends[index]));

  it('give the same packets however they are divided, and reach the other server unchanged', async () => {
    const packets = [{ type: 'PROPOSAL', txn: txn(1) }, commit(1), { type: 'UPTODATE' }] as QuorumPacket[];
    const bytes = bytesOf((to) => packets.forEach((packet) => writeQuorumPacket(to, packet, '')));
    await fc.assert(
      fc.property(cuts, (ends) => {
        const stream = new ServerStream(new QuorumStream(), new Proposals());
        const read = chunksOf(bytes, ends).flatMap((chunk) => stream.read(chunk));
        expect(read).toEqual(packets);
        expect(Buffer.concat(read.map((packet) => stream.write(packet)))).toEqual(bytes);
      }),
    );
  });

  it('are the reply to a request with the xid of watch events, if no watch has fired', () => {
    const reply = { type: 'reply', xid: -1, zxid: zxid(7), err: 0 } as const;
    const stream = clientStream();
    stream.write({ type: 'request', xid: -1, body: { op: 'delete', path: '/a', version: -1 } });
    stream.read(connectResponse);
    expect(stream.read(bytesOf((to) => to.withLength(() => writeReply(to, reply))))).toMatchObject([reply]);
  });

  it.each([
    [-2, { op: 'ping' }],
    [-4, { op: 'auth', scheme: 'digest', auth: null }],
  ] as const)('are the replies to two requests with the xid %i, in any order', async (xid, reserved) => {
    const bare = { type: 'reply', xid, zxid: zxid(7), err: 0 } as const;
    const bodies = fc.shuffledSubarray([reserved, { op: 'sync', path: '/a' } as const], { minLength: 2 });
    const answers = fc
      .constantFrom({ ...bare, body: { path: '/a' } }, { ...bare, err: -6 })
      .chain((reply) => fc.shuffledSubarray([bare, reply], { minLength: 2 }));
    await fc.assert(
      fc.property(bodies, answers, (asked, replies) => {
        const stream = clientStream();
        for (const body of asked) stream.write({ type: 'request', xid, body });
        stream.read(connectResponse);
        expect(replies.flatMap((reply) => stream.read(frameOf(reply)))).toEqual(replies);
      }),
    );
  });

  it('are a reply with the xid of watch events, and then the event whose report has overtaken it', () => {
    const reply = { type: 'reply', xid: -1, zxid: zxid(6), err: 0, body: { path: '/a/long/path' } } as const;
    const event = { type: 'watcherEvent', eventType: 'NodeDeleted', path: '/a', zxid: zxid(7) } as const;
    const stream = clientStream();
    stream.write({ type: 'request', xid: -1, body: { op: 'sync', ...reply.body } });
    stream.read(connectResponse);
    stream.watchZxids.push(event.zxid);
    expect([reply, event].flatMap((packet) => stream.read(frameOf(packet)))).toEqual([reply, event]);
  });

  it('cannot be read if an ordinary reply lacks its body', () => {
    const stream = clientStream();
    stream.write({ type: 'request', xid: 1, body: { op: 'sync', path: '/a' } });
    stream.read(connectResponse);
    expect(() => stream.read(frameOf({ type: 'reply', xid: 1, zxid: zxid(7), err: 0 }))).toThrow('too early');
  });

  it('give a watch event the zxid that the hook has reported, however they are divided', async () => {
    const event = { type: 'watcherEvent', eventType: 'NodeDeleted', path: '/a' } as const;
    const bytes = bytesOf((to) => to.withLength(() => writeReply(to, { ...event, zxid: zxid(-1) })));
    await fc.assert(
      fc.property(cuts, (ends) => {
        const stream = clientStream();
        stream.watchZxids.push(zxid(7));
        const read = chunksOf(Buffer.concat([connectResponse, bytes]), ends).flatMap((chunk) =>
          stream.read(chunk),
        );
        expect(read.slice(1)).toEqual([{ ...event, zxid: 7 }]);
      }),
    );
  });
});
