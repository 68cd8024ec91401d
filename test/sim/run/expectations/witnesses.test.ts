import { describe, expect, it } from 'vitest';
import type { KeeperState } from '../../../../protocol/client-events.ts';
import type { EventType, RequestBody } from '../../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { sessionId, sid } from '../../../../protocol/ids.ts';
import { makeZxid, NO_TXNS } from '../../../../protocol/zxid.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import type { ObservedServer } from '../../../../sim/model/expectations/run-observer.ts';
import { clientParty, ENVIRONMENT, type Party } from '../../../../sim/model/trace/party.ts';
import type { ExpiredSession, Outage } from '../../../../sim/model/trace/result.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import {
  ALICE,
  BOB,
  judge,
  judgeAll,
  type MadeUpEnd,
  type Recorded,
  shown,
} from '../../../support/sim/expectations.ts';

/** The expectation, the trace, the decision, and what else the end of the run knows. */
type Case = readonly [entry: string, trace: readonly Recorded[], decision: string, end?: MadeUpEnd];

function table(cases: readonly Case[]): void {
  for (const [entry, trace, decision, end] of cases)
    it(`{ ${entry} } gives ${decision}`, () => {
      const inOrder = trace.toSorted(([a], [b]) => a - b);
      expect(judgeAll(`{ ${entry} }`, inOrder, end).map(({ part }) => shown(part))).toEqual([decision]);
    });
}

/** No judge reads the other fields of these events. */
const event = (atMs: number, party: Party, type: TraceEvent['type']): Recorded => [
  atMs,
  party,
  { type } as TraceEvent,
];
const UP = event(0, 1, 'started');
const END = event(10_000, ENVIRONMENT, 'settlingBegan');
const HEALED = [END, event(10_000, ENVIRONMENT, 'faultEnded')];
const LATER = 'once after the scenario, when Zabsim had healed all faults';
const PROBE = clientParty(2);

const SET: RequestBody = { op: 'setData', path: '/a', data: null, version: -1 };
const GET: RequestBody = { op: 'getData', path: '/a', watch: false };

/** Its time is also its number. Without `toMs`, it gets no answer. */
function request(
  op: number,
  toMs?: number,
  error: keyof typeof ErrorCode = 'OK',
  body: RequestBody = SET,
  party = ALICE,
): Recorded[] {
  const invoked: Recorded = [op, party, { type: 'invoked', op, body }];
  if (toMs === undefined) return [invoked];
  const zxid = error === 'CONNECTIONLOSS' ? NO_TXNS : makeZxid(1, 1);
  const answer = {
    op,
    xid: op,
    err: ErrorCode[error],
    sent: true,
    zxid,
    sessionId: sessionId('0x1'),
    body: undefined,
  };
  return [invoked, [toMs, party, { type: 'answered', ...answer }]];
}

const state = (atMs: number, to: KeeperState, id = '0x1', party = ALICE): Recorded => [
  atMs,
  party,
  { type: 'keeperState', state: to, sessionId: sessionId(id), server: '', reason: '' },
];

const OPEN: Outage = { fromMs: 5000, ms: 5000, obstacles: [], ensemble: false, clients: ['alice'] };
const CUT_OFF: MadeUpEnd = { outages: [{ ...OPEN, toMs: 1 }, OPEN] };
const BACK: MadeUpEnd = { outages: [{ ...OPEN, toMs: 9000 }] };

describe('healing meets no expectation about the time of the scenario', () => {
  const late = event(10_900, 1, 'established');
  table([
    ['leader: any', [UP, ...HEALED, late], `✘ never; ${LATER}`],
    ['leader: any, until: 1m', [END, event(10_400, 1, 'started'), late], `✘ never; ${LATER}`],
    ['leader: zk1', [END, event(10_000, 1, 'resumed'), late], `✘ never; ${LATER}`],
    ['leader: any, times: 0', [UP, ...HEALED, late], `✔ never, in 10.0 s of the scenario; ${LATER}`],
    [
      'leader: any',
      [UP, END, late],
      '! it was met only after the end of the scenario, which needs a longer duration',
    ],
    ['leader: any, times: 2', [UP, END, late], `✘ never; ${LATER}`],
    ['leader: any, from: 10s', [...HEALED, late], '✔ once, at 10.900 s'],
    ['event: established', [...HEALED, late], `✘ never; ${LATER}`],
    ['event: exited, times: 0', [UP, ...HEALED, event(10_500, 1, 'exited')], '✘ once, at 10.500 s'],
    [
      'event: settlingReached',
      [...HEALED, event(10_500, ENVIRONMENT, 'settlingReached')],
      '✔ once, at 10.500 s',
    ],
    ['event: endChecked', [...HEALED, event(10_500, ENVIRONMENT, 'endChecked')], '✔ once, at 10.500 s'],
  ]);
});

describe('that an event is absent holds only if it could have happened', () => {
  const down = [UP, event(0, 2, 'started'), event(4000, 1, 'crashed')];
  const unnoticed: Outage = { ...OPEN, ensemble: true, obstacles: [{ why: 'detection', ms: 1 }] };
  const others: Outage[] = [
    { ...unnoticed, toMs: 6000 },
    { ...unnoticed, ensemble: false },
    { ...unnoticed, obstacles: [...unnoticed.obstacles, { why: 'noQuorum', ms: 1 }] },
  ];
  table([
    [
      'leader: any, times: 0',
      down,
      '! the scenario ended before the servers had noticed a failure; give it a longer duration',
      { outages: [...others, unnoticed] },
    ],
    ['leader: any, times: 0', down, '✔ never, in 10.0 s of the scenario', { outages: others }],
    ['leader: any, until: 9s, times: 0', down, '✔ never, in 9.0 s of the scenario', { outages: [unnoticed] }],
    ['leader: zk1, from: 1s, times: 0', down, '✔ never, in 3.0 s of the scenario'],
    ['leader: zk1, from: 4s, times: 0', down, '! the server was down in that time'],
    ['leader: any, from: 4s, until: 10s, times: 0', down, '✔ never, in 6.0 s of the scenario'],
    ['leader: any, until: 11s, times: 0', down, '! the scenario ends before its time does, at 10.0 s'],
    ['leader: any, from: 10s, times: 0', down, '! its time begins after the scenario'],
    ['leader: any, times: 0', [event(0, ALICE, 'started')], '! every server was down in that time'],
    ['event: serving, on: zk1, from: 5s, times: 0', down, '! the server was down in that time'],
    [
      'event: serving, on: zk1, from: 5s, times: 0',
      [...down, event(6000, 1, 'exited')],
      '✔ never, in 4.0 s of the scenario',
    ],
    ['event: started, on: zk1, from: 5s, times: 0', down, '✔ never, in 5.0 s of the scenario'],
    ['event: sessionExpired, times: 0', down, '! there was no session in that time'],
    ['event: watchEvent, times: 0', down, '! no watch that gives such an event was set in that time'],
  ]);
});

describe('a session', () => {
  const connected = state(1000, 'SyncConnected');
  const expired = (
    ...all: readonly (readonly [atMs: number, id?: string, client?: string])[]
  ): MadeUpEnd => ({
    expiredSessions: all.map(
      ([atMs, id = '0x1', client = 'alice']) => ({ client, sessionId: id, atMs }) as ExpiredSession,
    ),
  });
  const KEPT = 'session: Expired, client: alice, times: 0';
  const UNHEARD = '; that counts 1 expiry that the client never heard of';
  const STAYS = 'session: Disconnected, client: alice, from: 5s, times: 0';
  const NONE = '! there was no session in that time';
  const NO_CONNECTION = '! the client had no connection in that time';
  const AT_RISK =
    '! the scenario ended before the session of a silent client could expire; give it a longer duration';
  const crashed = event(8000, ALICE, 'crashed');
  const ofBob = state(1000, 'SyncConnected', '0x2', BOB);
  table([
    [KEPT, [connected, state(6000, 'Disconnected')], AT_RISK, { readOutages: [OPEN] }],
    [KEPT, [connected, event(8000, ALICE, 'paused'), ...HEALED], AT_RISK],
    ['event: sessionExpired, times: 0', [ofBob, connected, crashed], AT_RISK],
    [
      'event: sessionExpired, times: 0',
      [ofBob, connected, state(7000, 'Closed'), crashed],
      '✔ never, in 9.0 s with a session',
    ],
    [`${KEPT}, until: 9s`, [connected, crashed], '✔ never, in 8.0 s with a session'],
    [`${KEPT}, from: 9s`, [connected, crashed], NONE, expired([8500])],
    [KEPT, [connected, state(3000, 'Disconnected')], '✔ never, in 9.0 s with a session'],
    [
      KEPT,
      [state(2000, 'ConnectedReadOnly')],
      '✔ never, in 8.0 s with a session',
      expired([4000, '0x2', 'bob']),
    ],
    [KEPT, [state(1000, 'SyncConnected', '0x2', BOB)], NONE],
    [`${KEPT}, from: 5s`, [connected, state(3000, 'Closed')], NONE],
    [`${KEPT}, from: 5s`, [connected], NONE, expired([4000])],
    ['event: sessionExpired, from: 5s, times: 0', [connected], NONE, expired([4000])],
    [
      `${KEPT}, from: 5s`,
      [connected, state(8000, 'SyncConnected', '0x2')],
      '✔ never, in 2.0 s with a session',
      expired([4000]),
    ],
    [KEPT, [connected], `✘ once, at 4.000 s${UNHEARD}`, expired([4000])],
    [KEPT, [connected, state(7000, 'Expired')], '✘ once, at 4.000 s', expired([4000])],
    [`${KEPT}, from: 5s`, [connected, state(7000, 'Expired')], '✘ once, at 7.000 s', expired([4000])],
    [KEPT, [state(7000, 'Expired', '0x2')], `✘ 2 times, the last at 7.000 s${UNHEARD}`, expired([4000])],
    [KEPT, [connected, ...HEALED, state(10_500, 'Expired')], '✘ once, at 10.500 s'],
    [
      'session: Expired, client: alice',
      [connected, ...HEALED, state(10_000, 'Expired')],
      `✘ never; ${LATER}`,
    ],
    ['session: Expired, client: alice', [connected, ...HEALED], '✔ once, at 4.000 s', expired([4000])],
    [`${KEPT}, heard: true, from: 5s`, [connected], '✔ never, in 3.0 s with a session', expired([4000])],
    [`${KEPT}, heard: true`, [connected, state(7000, 'Expired')], '✘ once, at 7.000 s', expired([4000])],
    [
      'session: Closed, client: alice, from: 5s, times: 0',
      [connected, state(3000, 'Disconnected')],
      '✔ never, in 5.0 s with a session',
    ],
    ['session: SyncConnected, client: alice, times: 0', [], '✔ never, in 10.0 s of the scenario'],
    [
      'session: Expired, times: 0',
      [connected, ofBob],
      `✘ once, at 4.000 s${UNHEARD}`,
      expired([4000, '0x2', 'bob']),
    ],
    ['session: Disconnected, times: 0', [connected, ofBob, crashed], '✔ never, in 9.0 s with a connection'],
    [STAYS, [connected], '✔ never, in 5.0 s with a connection'],
    [STAYS, [connected, state(3000, 'Disconnected')], NO_CONNECTION],
    [STAYS, [connected, event(3000, ALICE, 'crashed')], NO_CONNECTION],
  ]);
});

describe('that no watch event comes holds only while a watch waits for it', () => {
  const set = (body: RequestBody, error?: 'NONODE'): Recorded[] => request(900, 1000, error, body);
  const data = set({ ...GET, watch: true });
  const missing = set({ op: 'exists', path: '/a', watch: true }, 'NONODE');
  const recursive = set({ op: 'addWatch', path: '/a', mode: 1 });
  const fired = (eventType: EventType): Recorded => [
    3000,
    ALICE,
    { type: 'watchEvent', eventType, path: '/a', zxid: NO_TXNS, watches: 1 },
  ];
  const [WAITED, NONE] = [
    '✔ never, in 5.0 s with such a watch',
    '! no watch that gives such an event was set in that time',
  ];
  const never = (what: string): string => `watch: ${what}, from: 5s, times: 0`;
  table([
    [never('NodeDataChanged, path: /a'), data, WAITED],
    [never('any'), [...data, state(2000, 'Disconnected')], WAITED],
    [
      'watch: any, atMost: 1',
      [...data, ...request(1, 2, 'OK', GET)],
      '! a watch fires only once, and too few were set to pass that limit',
    ],
    ['watch: any, from: 5s, atMost: 9', recursive, WAITED],
    [never('any'), set(GET), NONE],
    [never('any'), request(900, undefined, 'OK', { ...GET, watch: true }), NONE],
    [never('any, client: bob'), data, NONE],
    [never('any, path: /a/b'), data, NONE],
    [never('NodeChildrenChanged'), data, NONE],
    [never('NodeCreated'), data, NONE],
    [never('NodeCreated'), missing, WAITED],
    [never('NodeDeleted'), missing, NONE],
    [never('any'), [...data, fired('NodeDataChanged')], NONE],
    [never('any'), [...data, state(2000, 'Expired')], NONE],
    [never('any'), [...data, event(2000, ALICE, 'crashed')], NONE],
    [never('NodeDeleted, path: /a/b'), [...recursive, fired('NodeDataChanged')], WAITED],
    [never('NodeChildrenChanged, path: /a'), recursive, NONE],
  ]);
});

describe('each request has one result', () => {
  const [ok, lost, open] = [request(1000, 1005), request(2000, 3000, 'CONNECTIONLOSS'), request(6000)];
  const late = [...request(6000, 10_020), ...HEALED];
  const KNOWN = 'answers: unknown, times: 0';
  const [ONE, NONE] = ['✔ never, among 1 operation', '! no such operation was under way'];
  const WAITING = '✘ once, at 9.999 s';
  const paused = event(7000, ALICE, 'paused');
  table([
    [KNOWN, [...open, END], WAITING, CUT_OFF],
    [`${KNOWN}, until: 10s`, [...open, END], WAITING, CUT_OFF],
    [KNOWN, [...open, END], ONE, BACK],
    [KNOWN, [...request(6000, undefined, 'OK', GET), END], ONE, CUT_OFF],
    [KNOWN, [...request(6000, undefined, 'OK', GET), END], WAITING, { readOutages: [OPEN] }],
    [KNOWN, [...request(6000, undefined, 'OK', { op: 'closeSession' }), END], WAITING, CUT_OFF],
    [KNOWN, [...open, paused, END, event(10_000, ALICE, 'resumed')], WAITING],
    [KNOWN, [...open, paused, event(8000, ALICE, 'resumed'), END], ONE],
    [KNOWN, [...open, event(7000, ALICE, 'crashed'), END], '✘ once, at 7.000 s'],
    [KNOWN, [paused, event(8000, ALICE, 'crashed'), ...request(9999), END], ONE],
    [KNOWN, [...request(6000, 10_020, 'CONNECTIONLOSS'), ...HEALED], '✘ once, at 10.020 s', CUT_OFF],
    [KNOWN, late, '! 1 operation had no answer until Zabsim healed all faults', CUT_OFF],
    [KNOWN, late, ONE],
    ['answers: unknown, atMost: 1', [...ok, ...late], '✔ never, among 2 operations', CUT_OFF],
    ['answers: ok', late, `✘ never; ${LATER}`, CUT_OFF],
    ['answers: ok', late, '✔ once, at 10.020 s'],
    ['answers: ok', [...open, END], '✘ never', CUT_OFF],
    ['answers: ok', request(1, 2, 'OK', SET, PROBE), '✘ never'],
    ['answers: ok', ok.slice(1), '✘ never'],
    ['answers: failed, times: 0', [...ok, ...lost], '✔ never, among 2 operations, 1 with an unknown outcome'],
    ['answers: failed, times: 0', lost, '! no such operation got a reply'],
    ['answers: ok, times: 0', lost, `${ONE}, 1 with an unknown outcome`],
    ['answers: failed, atMost: 1', ok, '! the clients made only 1 such operation'],
    ['answers: failed, until: 1s, times: 0', ok, NONE],
    ['answers: failed, from: 1005ms, times: 0', ok, ONE],
    ['answers: failed, from: 1006ms, times: 0', ok, NONE],
  ]);

  const faults = (...times: number[]): Recorded[] => times.map((atMs) => event(atMs, ENVIRONMENT, 'fault'));
  table([
    [KNOWN, [...ok, ...faults(2000)], '! all such operations had ended before the first fault'],
    [`${KNOWN}, until: 2s`, [...ok, ...faults(2000)], ONE],
    [KNOWN, [...ok, ...faults(1005, 2000)], ONE],
    [
      'latency: writes, atMost: 1s',
      [...ok, ...lost, ...faults(2000)],
      '! no reply came after the first fault',
    ],
    ['latency: writes, atMost: 1s', lost, '✘ no reply came'],
  ]);

  it('also if several expectations count it', () => {
    const both = judgeAll('{ answers: ok, times: 1 }, { answers: ok, client: alice, times: 1 }', ok);
    expect(both.map(({ part }) => part.outcome)).toEqual(['held', 'held']);
  });

  const FAST = 'latency: writes, atMost: 1s';
  const SLOWEST = '✔ the slowest of 1 took 5.0 ms, at 1.0 s';
  const UNDECIDED = '! the scenario ended with 1 request waiting for a reply';
  table([
    [FAST, [...ok, ...request(2000, 2005), ...request(3000, 3001)], SLOWEST.replace('of 1', 'of 3')],
    [FAST, [...ok, ...lost], `${SLOWEST}; 1 request got no reply`],
    [FAST, [...ok, ...open, event(9000, ALICE, 'crashed')], `${SLOWEST}; 1 request got no reply`],
    [FAST, [...ok, ...open, END], UNDECIDED],
    [FAST, [...ok, ...request(9900), END], SLOWEST],
    [FAST, [...ok, ...request(9900), END], UNDECIDED, CUT_OFF],
    [FAST, [...ok, ...request(9900, 10_010), ...HEALED], UNDECIDED, CUT_OFF],
    [FAST, [...ok, ...late], '✘ 1 of 2 took longer, the slowest 4.0 s', CUT_OFF],
    [
      `${FAST}, share: 50%`,
      [...ok, ...late, ...lost],
      '✔ 1 of 2 took longer, the slowest 4.0 s; 1 request got no reply',
    ],
    [`${FAST}, share: 50%`, [...late, ...request(9900, 10_010)], UNDECIDED, CUT_OFF],
    [`${FAST}, until: 1m`, ok, '! the scenario ends before its time does, at 10.0 s'],
    [FAST, request(1000, 1005, 'NONODE'), '! no such write succeeded'],
    ['latency: reads, atMost: 1s', request(1000, 1005, 'NONODE', GET), SLOWEST],
  ]);
});

describe('the end of the run', () => {
  const server = (is: ObservedServer['state'], data?: string, id = 1): ObservedServer => ({
    sid: sid(id),
    name: `zk${id}`,
    state: is,
    znode: () => (data === undefined ? undefined : { data, children: ['b'] }),
  });
  const ONLY_HEALED = '! that came about only when Zabsim healed all faults; let them end in the timeline';
  const restarted = { serversBefore: [server('DOWN')], servers: [server('FOLLOWING', 'x')] };
  const written = { serversBefore: [server('LEADING')], servers: [server('LEADING', 'x')] };
  const spread = { ...written, serversBefore: [server('LEADING'), server('LOOKING', 'x', 2)] };
  const childless = { servers: [{ ...server('LEADING'), znode: () => ({ data: 'x', children: [] }) }] };
  const empty = { servers: [server('STANDALONE')] };
  const create = { op: 'create', path: '/a', data: null, acl: [], flags: 0 } as const;
  const tried = (body: RequestBody): Recorded[] => request(1, 2, 'NOAUTH', body);
  const [TRIED, UNTRIED] = [
    '✔ checked on 1 server, after 1 attempt to create it',
    '! no client tried to create it',
  ];
  const promise = (more: object): MadeUpEnd => ({
    promises: [{ name: 'watches', kept: true, checked: 3, ...more }],
  });
  const live = { liveness: { live: true, atMs: 10_020 } };
  table([
    ['server: zk1, state: FOLLOWING', HEALED, ONLY_HEALED, restarted],
    ['server: zk1, state: FOLLOWING', [END], '✔ it is FOLLOWING', restarted],
    [
      'server: zk1, state: DOWN',
      HEALED,
      '✘ it is FOLLOWING, since Zabsim has healed all faults after the scenario',
      restarted,
    ],
    ['server: zk1, state: LEADING', HEALED, '✔ it is STANDALONE', empty],
    ['server: zk1, state: FOLLOWING', HEALED, '✘ it is STANDALONE', empty],
    ['server: zk2, state: DOWN', HEALED, '✔ it is DOWN', empty],
    ['znode: /a', HEALED, ONLY_HEALED, { ...written, ...CUT_OFF }],
    ['znode: /a', HEALED, '✔ checked on 1 server', { ...written, ...BACK }],
    ['znode: /a', HEALED, '✔ checked on 1 server', { ...spread, ...CUT_OFF }],
    ['znode: /a', HEALED, '✔ checked on 1 server', { ...restarted, ...CUT_OFF }],
    ['znode: /a, children: 0', tried(create), '! no client tried to create a child', childless],
    [
      'znode: /a, children: 0',
      tried({ op: 'multi', ops: [create, { ...create, path: '/a/b' }] }),
      TRIED.replace(/it$/, 'a child'),
      childless,
    ],
    ['znode: /a, children: 0, data: x', [], '✔ checked on 1 server', childless],
    ['znode: /a, children: 0', [], '✘ zk1: it has 1 child', written],
    ['znode: /a, exists: false', tried(create), TRIED, empty],
    [
      'znode: /a, exists: false',
      tried({ op: 'multi', ops: [{ ...create, path: '/b' }, create] }),
      TRIED,
      empty,
    ],
    ['znode: /a0000000001, exists: false', tried({ ...create, flags: 2 }), TRIED, empty],
    ['znode: /a0000000001, exists: false', tried(create), UNTRIED, empty],
    ['znode: /0000000001a, exists: false', tried({ ...create, flags: 2 }), UNTRIED, empty],
    ['znode: /a, exists: false', tried(SET), UNTRIED, empty],
    ['promise: watches, is: kept', [], '✔ checked 3 times', promise({})],
    ['promise: watches, is: kept', [], '! nothing in this run could have broken it', promise({ checked: 0 })],
    [
      'promise: watches, is: broken',
      [],
      '✔ no event came',
      promise({ kept: false, evidence: ['no event came'] }),
    ],
    ['live: true', [], '✔ a write was answered at 10.020 s, after all faults had ended', live],
    ['live: false', [], '✘ a write was answered', live],
    ['live: false', [], '✔ no write was answered'],
  ]);
});

describe('a limit on outages', () => {
  const LIMIT = 'outage: { atMost: 5s }';
  const tape = (plan: RunPlan): RunPlan => ({ ...plan, tape: [] });
  const realTime = (plan: RunPlan): RunPlan => ({ ...plan, real: {} as RunPlan['real'] });
  const CANNOT_GO_ON = '! an outage was open at the end, and a recorded run cannot go on';
  const longestMs = { ensemble: 400, alice: 5000, bob: 6000 };
  table([
    [LIMIT, [], '✔ there was no outage'],
    [
      LIMIT,
      [],
      '✔ the longest was 0.4 s, at 1.0 s; but bob had one of 6.0 s, which only a limit with `client` counts',
      { longestMs },
    ],
    [
      `${LIMIT}, client: alice`,
      [state(1, 'SyncConnected')],
      '✔ the longest was 5.0 s, at 1.0 s',
      { longestMs },
    ],
    [`${LIMIT}, client: alice`, [], '! there was no session in that time'],
    [
      `${LIMIT}, client: alice`,
      [...HEALED, state(10_010, 'SyncConnected')],
      '! there was no session in that time',
    ],
    [`${LIMIT}, client: bob, of: reads`, [], '✘ it was without reads for 6.000 s', { longestMs }],
    [LIMIT, [], CANNOT_GO_ON, { open: 'outage', change: tape }],
    [LIMIT, [], CANNOT_GO_ON, { open: 'outage', change: realTime }],
    [LIMIT, [], '✔ there was no outage', { open: 'request', change: tape }],
  ]);
});

describe('a missed expectation about clients says that code has replaced their activities', () => {
  const withCode = (...names: string[]): MadeUpEnd => ({
    longestMs: { alice: 2000 },
    change: (plan) => ({
      ...plan,
      clients: plan.clients.map((client) => (names.includes(client.name) ? { ...client, code: [] } : client)),
    }),
  });
  const replaced = (who: string): string => `✘ never; code has replaced whatever the scenario lets ${who} do`;
  table([
    ['answers: ok', [], replaced('alice, bob'), withCode('alice', 'bob')],
    ['answers: ok, client: bob', [], replaced('bob'), withCode('alice', 'bob')],
    ['answers: ok, client: bob', [], '✘ never', withCode('alice')],
    ['answers: ok', request(1, 2), '✔ once, at 0.002 s', withCode('alice')],
    ['leader: any', [], '✘ never', withCode('alice')],
    ['outage: { atMost: 1s }, client: alice', [], '✘ it was without writes for 2.000 s', withCode('alice')],
  ]);
});

it('a witness has its figure as data, and the result keeps the fields that programs know', () => {
  const trace = [UP, ...request(1000, 1005)];
  const all = judgeAll(
    '{ answers: ok }, { answers: failed, times: 0 }, { latency: writes, atMost: 1s }, { leader: any, times: 0 }',
    trace,
  );
  expect(all.map(({ part }) => part)).toMatchObject([
    { kind: 'expectation', measured: { count: 1, atMs: 1005 } },
    { measured: { count: 1 } },
    { measured: { ms: 5, atMs: 1005 } },
    { measured: { ms: 10_000 } },
  ]);
  expect(judge('answers: ok', trace)).toStrictEqual({
    text: 'it',
    met: true,
    atMs: 1005,
    witness: 'once, at 1.005 s',
  });
  expect(judge('latency: writes, atMost: 1s', trace)).not.toHaveProperty('atMs');
  expect(judge('answers: ok, times: 0', [])).toStrictEqual({
    text: 'it',
    met: true,
    notTested: 'no such operation was under way',
  });
});
