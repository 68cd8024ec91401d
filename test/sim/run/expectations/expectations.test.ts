import { describe, expect, it } from 'vitest';
import type { ClientEvent } from '../../../../protocol/client-events.ts';
import type { RequestBody } from '../../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { sessionId, sid } from '../../../../protocol/ids.ts';
import { makeZxid, NO_TXNS } from '../../../../protocol/zxid.ts';
import { type Party, ENVIRONMENT } from '../../../../sim/model/trace/party.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import {
  ALICE,
  BOB,
  judge,
  judgeAll,
  type MadeUpEnd,
  type Recorded,
} from '../../../support/sim/expectations.ts';

const established = (epoch: number): TraceEvent => ({
  type: 'established',
  epoch,
  acks: [sid(1), sid(2)],
  lastZxid: NO_TXNS,
  digest: 0,
});

describe('an expectation about leaders', () => {
  const leaders: Recorded[] = [
    [500, 3, established(1)],
    [5000, 2, established(2)],
  ];

  it.each([
    ['leader: any', { met: true, atMs: 500 }],
    ['leader: any, atLeast: 2', { met: true, atMs: 5000 }],
    ['leader: zk2', { met: true, atMs: 5000 }],
    [
      'leader: any, from: 1s, until: 5s',
      { met: false, seen: 'never (not counting 2 occurrences outside the expected period)' },
    ],
    ['leader: any, from: 5s', { met: true, atMs: 5000 }],
    ['leader: any, atLeast: 3', { met: false, seen: '2 times, the last at 5.000 s' }],
    ['leader: zk1', { met: false, seen: 'never' }],
    ['leader: zk1, times: 0', { met: true }],
    ['leader: zk2, times: 0', { met: false, seen: 'once, at 5.000 s' }],
    ['leader: any, atMost: 1', { met: false }],
  ])('%s', (entry, result) => {
    expect(judge(entry, leaders)).toMatchObject({ text: 'it', ...result });
  });
});

describe('an expectation about events', () => {
  const committed = (counter: number): TraceEvent => ({
    type: 'committed',
    epoch: 1,
    zxid: makeZxid(1, counter),
    acks: [sid(1), sid(3)],
  });
  const events: Recorded[] = [
    [1, 3, { type: 'delivered', from: 1, connection: 1, packet: { type: 'ACK', zxid: makeZxid(1, 1) } }],
    [2, 3, committed(1)],
    [3, 3, committed(2)],
    [4, 1, { type: 'crashed', lost: 0, durableZxid: NO_TXNS }],
    [5, ENVIRONMENT, { type: 'settlingBegan' }],
  ];

  it.each([
    ['event: committed, times: 2', true],
    ['event: committed, on: zk1, times: 0', true],
    ['event: committed, on: zk3, with: { zxid: 0x100000002 }, times: 1', true],
    ['event: committed, with: { zxid: 0x100000003 }', false],
    ['event: delivered, with: { packet: ACK, from: zk1 }', true],
    ['event: delivered, with: { packet: ACK, from: alice }', false],
    ['event: crashed, times: 1', true],
    ['event: paused', false],
    ['event: settlingBegan', true],
    ['event: calmBegan', true],
  ])('%s: %s', (entry, met) => {
    expect(judge(entry, events).met).toBe(met);
  });
});

describe('an expectation about answers', () => {
  const invoked = (op: number, body: RequestBody): ClientEvent => ({ type: 'invoked', op, body });
  const answered = (
    op: number,
    err: number,
    body?: Extract<ClientEvent, { type: 'answered' }>['body'],
  ): ClientEvent => ({
    type: 'answered',
    op,
    xid: op,
    err,
    sent: true,
    zxid: NO_TXNS,
    sessionId: sessionId('0x1'),
    body,
  });
  const create: RequestBody = { op: 'create2', path: '/a', data: null, acl: [], flags: 0 };
  const get: RequestBody = { op: 'getData', path: '/a', watch: false };
  const multi: RequestBody = { op: 'multi', ops: [create] };
  const history: Recorded[] = [
    [1, ALICE, invoked(1, create)],
    [1, BOB, invoked(1, get)],
    [2, ALICE, answered(1, ErrorCode.OK)],
    [3, BOB, answered(1, ErrorCode.NONODE)],
    [4, ALICE, invoked(2, create)],
    [5, ALICE, answered(2, ErrorCode.CONNECTIONLOSS)],
    [6, ALICE, invoked(3, multi)],
    [
      7,
      ALICE,
      answered(3, ErrorCode.OK, {
        results: [
          { type: 'error', err: ErrorCode.OK },
          { type: 'error', err: ErrorCode.BADVERSION },
          { type: 'error', err: ErrorCode.RUNTIMEINCONSISTENCY },
        ],
      }),
    ],
  ];

  it.each([
    ['answers: ok', 1],
    ['answers: ok, to: create, client: alice', 1],
    ['answers: ok, client: bob', 0],
    ['answers: ok, to: reads', 0],
    ['answers: failed', 2],
    ['answers: NONODE, to: get', 1],
    ['answers: NONODE, to: writes', 0],
    ['answers: unknown, to: create', 1],
    ['answers: CONNECTIONLOSS', 1],
    ['answers: BADVERSION, to: multi', 1],
    ['answers: ok, to: multi', 0],
  ])('%s: %d times', (entry, times) => {
    expect(judge(`${entry}, times: ${String(times)}`, history)).toMatchObject({ met: true });
    expect(judge(`${entry}, times: ${String(times + 1)}`, history)).toMatchObject({ met: false });
  });
});

describe('an expectation about latency', () => {
  const set: RequestBody = { op: 'setData', path: '/a', data: null, version: -1 };
  const answered = (op: number, err: number, zxid = makeZxid(1, op)): ClientEvent => ({
    type: 'answered',
    op,
    xid: op,
    err,
    sent: true,
    zxid,
    sessionId: sessionId('0x1'),
    body: undefined,
  });
  const request = (
    party: Party,
    op: number,
    atMs: number,
    tookMs: number,
    body: RequestBody = set,
  ): Recorded[] => [
    [atMs, party, { type: 'invoked', op, body }],
    [atMs + tookMs, party, answered(op, ErrorCode.OK)],
  ];
  const history: Recorded[] = [
    ...request(ALICE, 1, 1000, 5),
    ...request(ALICE, 2, 2000, 5),
    ...request(ALICE, 3, 3000, 5),
    ...request(BOB, 1, 3500, 400),
    ...request(BOB, 2, 4000, 1, { op: 'getData', path: '/a', watch: false }),
    [5000, BOB, { type: 'invoked', op: 3, body: set }],
    [9000, BOB, answered(3, ErrorCode.CONNECTIONLOSS, NO_TXNS)],
  ];

  it.each([
    ['latency: writes, atMost: 400ms', undefined],
    ['latency: writes, atMost: 5ms', '1 of 4 took longer, the slowest 400 ms'],
    ['latency: writes, share: 75%, atMost: 5ms', undefined],
    ['latency: writes, share: 76%, atMost: 5ms', '1 of 4 took longer, the slowest 400 ms'],
    ['latency: writes, atMost: 5ms, client: alice', undefined],
    ['latency: writes, atMost: 5ms, until: 3s', undefined],
    ['latency: writes, atMost: 5ms, from: 3s, until: 4s', '1 of 2 took longer, the slowest 400 ms'],
    ['latency: reads, atMost: 1ms', undefined],
    ['latency: reads, atMost: 1ms, client: alice', 'no such request ended in that time'],
  ])('%s: %s', (entry, seen) => {
    const expected = seen === undefined ? { text: 'it', met: true } : { text: 'it', met: false, seen };
    expect({ ...judge(entry, history), witness: undefined }).toEqual(expected);
  });
});

describe('an expectation about watches and sessions', () => {
  const fired = (path: string): TraceEvent => ({
    type: 'watchEvent',
    eventType: 'NodeDeleted',
    path,
    zxid: NO_TXNS,
    watches: 1,
  });
  const expired: TraceEvent = {
    type: 'keeperState',
    state: 'Expired',
    sessionId: sessionId('0x1'),
    server: '',
    reason: '',
  };
  const events: Recorded[] = [
    [10, BOB, fired('/a')],
    [11, BOB, fired('/b')],
    [11, ALICE, { ...fired('/a'), watches: 0 } as TraceEvent],
    [12, ALICE, expired],
  ];

  it.each([
    ['watch: any, times: 2', true],
    ['watch: NodeDeleted, path: /a, client: bob, times: 1', true],
    ['watch: NodeDeleted, client: alice', false],
    ['watch: NodeCreated', false],
    ['session: Expired, client: alice, times: 1', true],
    ['session: Expired, client: bob', false],
    ['session: Closed, client: alice', false],
  ])('%s: %s', (entry, met) => {
    expect(judge(entry, events).met).toBe(met);
  });
});

describe('an expectation about the end of the run', () => {
  const final: MadeUpEnd = {
    longestMs: { ensemble: 3000, alice: 3000, bob: 7000 },
    servers: [
      {
        sid: sid(1),
        name: 'zk1',
        state: 'FOLLOWING',
        znode: (path) => (path === '/a' ? { data: 'x', children: ['b', 'c'] } : undefined),
      },
      {
        sid: sid(2),
        name: 'zk2',
        state: 'LEADING',
        znode: (path) =>
          path === '/a' || path === '/b' ? { data: 'x', children: ['b', 'c', 'd'] } : undefined,
      },
      { sid: sid(3), name: 'zk3', state: 'DOWN', znode: () => undefined },
    ],
    promises: [
      { name: 'atomicity', kept: true, checked: 3 },
      { name: 'watches', kept: false, checked: 3 },
      { name: 'session-reads', kept: false, checked: 3, voidedBy: 'wipe: zk3 at 12.000 s' },
    ],
    liveness: { live: false, excuse: 'no quorum can start: zk2 is lost for good' },
  };

  it.each([
    ['znode: /a', undefined],
    ['znode: /a, data: x', undefined],
    ['znode: /a, data: y', 'it holds "x"'],
    ['znode: /a, children: 2', 'zk2: it has 3 children'],
    ['znode: /b', 'zk1: it does not exist'],
    ['znode: /b, exists: false', 'zk2: it exists'],
    ['znode: /c, exists: false', undefined],
    ['server: zk2, state: LEADING', undefined],
    ['server: zk1, state: LEADING', 'it is FOLLOWING'],
    ['server: zk3, state: DOWN', undefined],
    ['promise: atomicity, is: kept', undefined],
    ['promise: atomicity, is: void', 'it is kept'],
    ['promise: watches, is: broken', undefined],
    ['promise: watches, is: kept', 'it is broken'],
    ['promise: session-reads, is: void', undefined],
    ['promise: session-reads, is: broken', 'it is not promised: wipe: zk3 at 12.000 s'],
    ['promise: quorum-commits, is: kept', 'it was not checked'],
    ['live: false', undefined],
    ['live: true', 'no quorum can start: zk2 is lost for good'],
    ['outage: { atMost: 3s }', undefined],
    ['outage: { atMost: 2s }', 'it was without writes for 3.000 s'],
    ['outage: { atMost: 3s }, client: alice', undefined],
    ['outage: { atMost: 3s }, client: bob', 'it was without writes for 7.000 s'],
  ])('%s: %s', (entry, seen) => {
    const expected = seen === undefined ? { text: 'it', met: true } : { text: 'it', met: false, seen };
    expect({ ...judge(entry, [], final), notTested: undefined, witness: undefined }).toEqual(expected);
  });

  it('about a znode is not met if no server is running', () => {
    expect(judge('znode: /c, exists: false', [])).toEqual({
      text: 'it',
      met: false,
      seen: 'no server is running',
    });
  });
});

describe('several expectations', () => {
  it('are judged in the order of the file', () => {
    const results = judgeAll('{ leader: any }, { znode: /a }, { event: crashed, times: 0 }', []);
    expect(results.map(({ result }) => result.met)).toEqual([false, false, true]);
  });
});
