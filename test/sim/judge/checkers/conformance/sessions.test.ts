import { describe, expect, it } from 'vitest';
import type { KeeperState } from '../../../../../protocol/client-events.ts';
import { NO_PASSWORD, PING_XID, type RequestBody } from '../../../../../protocol/client-packets.ts';
import { DEFAULT_CONFIG } from '../../../../../protocol/config.ts';
import type { SessionStepName } from '../../../../../protocol/events.ts';
import { NO_SESSION, sessionId as idOf } from '../../../../../protocol/ids.ts';
import type { Packet } from '../../../../../protocol/packets.ts';
import { Reason } from '../../../../../protocol/reasons.ts';
import { frameLength } from '../../../../../protocol/wire/frame-length.ts';
import { NO_TXNS } from '../../../../../protocol/zxid.ts';
import type { TraceEvent } from '../../../../../sim/model/trace/trace-events.ts';
import { StepTrace, TICK } from '../../../../support/sim/step-trace.ts';
import {
  ALICE,
  BOB,
  createRequest,
  EPHEMERAL,
  setDataRequest,
} from '../../../../support/sim/trace-builder.ts';

const sessionId = idOf('0x1');
const TIMEOUT = 9000;
const REQUEST = {
  type: 'connectRequest',
  lastZxidSeen: NO_TXNS,
  timeOut: TIMEOUT,
  sessionId,
  passwd: NO_PASSWORD,
} as const;
const RESPONSE = { type: 'connectResponse', timeOut: TIMEOUT, sessionId, passwd: NO_PASSWORD } as const;
const request = (body: RequestBody, xid = 1): Packet => ({ type: 'request', xid, body });
const PING = request({ op: 'ping' }, PING_XID);
const step = (name: SessionStepName): TraceEvent => ({ type: 'sessionStep', sessionId, step: name });
const accept = (steps: StepTrace): StepTrace => steps.open(ALICE, 'client').read(REQUEST).send(RESPONSE);

describe('a server', () => {
  const serving = (): StepTrace => new StepTrace().serve();
  const readOnly = (): StepTrace =>
    new StepTrace({ localSessionsEnabled: true }).emit({ type: 'servingReadOnly', lastZxid: NO_TXNS });
  const create = (steps: StepTrace): StepTrace =>
    steps
      .open(ALICE, 'client')
      .read({ ...REQUEST, sessionId: NO_SESSION, readOnly: true })
      .emit(step('createdLocally'))
      .send(RESPONSE);

  it('makes a local session a global one before it answers the create of an ephemeral znode', () => {
    const asked = (localSessionsUpgradingEnabled = true): StepTrace =>
      create(new StepTrace({ localSessionsUpgradingEnabled }).serve()).read(
        request({ op: 'multi', ops: [createRequest('/a', EPHEMERAL)] }),
      );
    const reply = { type: 'reply', xid: 1, zxid: NO_TXNS, err: 0 } as const;
    expect(asked().emit(step('upgraded')).send(reply).broken).toEqual([]);
    expect(asked(false).send(reply).broken).toEqual([]);
    expect(asked().send(reply).broken).toEqual(['session-not-upgraded']);
  });

  it('closes the old connection of a session that comes again', () => {
    const again = (): StepTrace => accept(serving()).open(ALICE, 'client').read(REQUEST);
    expect(again().close('closed', 1).send(RESPONSE).broken).toEqual([]);
    expect(again().send(RESPONSE).broken).toEqual(['connection-kept']);
  });

  it('closes all connections when its role ends', () => {
    expect(accept(serving()).endRole().evidence).toContain('but its role had ended');
  });

  it('accepts only its own local sessions in read-only mode', () => {
    const resume = (steps: StepTrace): StepTrace =>
      steps.open(ALICE, 'client').read({ ...REQUEST, readOnly: true });
    expect(resume(create(readOnly()).close('lost')).send(RESPONSE).broken).toEqual([]);
    expect(
      resume(readOnly()).emit({ type: 'sessionRefused', sessionId, reason: 'expired' }).close().broken,
    ).toEqual([]);
    expect(resume(readOnly()).send(RESPONSE).broken).toEqual(['read-only-server-took-session']);
  });

  it('stops reading above its share of globalOutstandingLimit', () => {
    const overloaded = (): StepTrace => {
      const steps = accept(new StepTrace({ globalOutstandingLimit: 2 }).serve());
      for (const xid of [1, 2, 3]) steps.read(request(setDataRequest('/a'), xid));
      return steps;
    };
    expect(overloaded().emit({ type: 'throttled', sessionId, isThrottled: true }).read(PING).broken).toEqual(
      [],
    );
    expect(overloaded().read(PING).broken).toEqual(['not-throttled']);
  });

  it('goes on reading up to that share', () => {
    const steps = accept(new StepTrace({ globalOutstandingLimit: 2 }).serve());
    for (const xid of [1, 2]) steps.read(request(setDataRequest('/a'), xid));
    expect(steps.emit({ type: 'throttled', sessionId, isThrottled: true }).broken).toEqual([
      'throttled-without-cause',
    ]);
  });

  it('refuses exactly the connections of a host above maxClientCnxns', () => {
    const full = (): StepTrace => accept(new StepTrace({ maxClientCnxns: 1 }).serve());
    expect(full().open(ALICE, 'client').close().broken).toEqual([]);
    expect(full().open(ALICE, 'client').read(REQUEST).broken).toEqual(['too-many-connections']);
    expect(full().open(BOB, 'client').close().broken).toEqual(['closed-without-cause']);
    expect(full().close('lost').open(ALICE, 'client').close().broken).toEqual(['closed-without-cause']);
  });

  it('may count an abandoned attempt for maxClientCnxns, but not after it must have expired', () => {
    const refusedAfter = (ms: number): readonly string[] => {
      const steps = new StepTrace({ maxClientCnxns: 1 }).serve();
      return steps.open(ALICE, 'client').read(REQUEST).close('lost').wait(ms).open(ALICE, 'client').close()
        .broken;
    };
    expect([refusedAfter(TIMEOUT), refusedAfter(TIMEOUT + 11_000)]).toEqual([[], ['closed-without-cause']]);
  });

  it.each<[string, readonly string[], (steps: StepTrace) => StepTrace]>([
    ['it was silent for its timeout', [], (steps) => steps.wait(TIMEOUT)],
    ['it was silent for half of that', ['closed-without-cause'], (steps) => steps.wait(TIMEOUT / 2)],
    ['its session has moved', [], (steps) => steps.emit({ type: 'sessionMovedRefused', sessionId })],
    [
      'another session has moved',
      ['closed-without-cause'],
      (steps) => steps.emit({ type: 'sessionMovedRefused', sessionId: idOf('0x2') }),
    ],
    ['it stops serving', [], (steps) => steps.emit({ type: 'stoppedServing', reason: '' })],
  ])('that closes a connection when %s breaks %j', (_, broken, before) => {
    expect(before(accept(serving())).close().broken).toEqual(broken);
  });

  it('expires a local session whose client stays away', () => {
    const away = (): StepTrace =>
      create(serving())
        .close('lost')
        .wait(TIMEOUT + TICK);
    expect(away().emit(step('expiring')).wait(TICK).broken).toEqual([]);
    expect(away().wait(TICK).broken).toEqual(['local-session-kept']);
  });

  it.each([
    [1000, ['gave-up-early']],
    [2000, []],
    [3000, ['gave-up-late']],
  ])('that begins read-only mode after %d ms breaks %j', (ms, broken) => {
    const looking = new StepTrace({ readOnlyModeEnabled: true }).look().wait(ms);
    expect(looking.emit({ type: 'servingReadOnly', lastZxid: NO_TXNS }).broken).toEqual(broken);
  });
});

describe('a Java client', () => {
  const connected = (release?: string): StepTrace =>
    new StepTrace({ party: ALICE, ...(release !== undefined && { release }) })
      .open(1, 'client')
      .send(REQUEST)
      .read(RESPONSE);
  const told = (state: KeeperState, reason = ''): TraceEvent => ({
    type: 'keeperState',
    state,
    sessionId,
    server: '',
    reason,
  });

  it.each([
    [TIMEOUT / 3, []],
    [TIMEOUT / 2, ['pinged-late']],
  ])('that pings after %d ms of a timeout of 9 s breaks %j', (ms, broken) => {
    expect(connected().wait(ms).send(PING).broken).toEqual(broken);
  });

  it('refuses only a reply that is longer than its limit', () => {
    const refused = (length: number): StepTrace => {
      const reply = (bytes: number) =>
        ({ type: 'reply', xid: 1, zxid: NO_TXNS, err: 0, body: { data: new Uint8Array(bytes) } }) as const;
      return connected()
        .read(reply(length - frameLength(reply(0))))
        .emit(told('Disconnected', Reason.REPLY_TOO_LONG));
    };
    expect(refused(DEFAULT_CONFIG.juteMaxBuffer + 1).broken).toEqual([]);
    expect(refused(DEFAULT_CONFIG.juteMaxBuffer).broken).toEqual(['reply-refused']);
  });

  it.each([
    ['NodeDeleted', []],
    ['NodeChildrenChanged', ['too-many-watches-fired']],
  ] as const)('that passes %s on to a recursive watch breaks %j', (eventType, broken) => {
    const steps = connected()
      .emit({ type: 'invoked', op: 1, body: { op: 'addWatch', path: '/a', mode: 1 } })
      .emit({
        type: 'answered',
        op: 1,
        xid: 1,
        err: 0,
        sent: true,
        zxid: NO_TXNS,
        sessionId,
        body: { err: 0 },
      })
      .emit({ type: 'watchEvent', eventType, path: '/a/b', zxid: NO_TXNS, watches: 1 });
    expect(steps.broken).toEqual(broken);
  });

  it('pings a second earlier if a late packet has woken it', () => {
    const woken = (): StepTrace =>
      connected().wait(1500).read({ type: 'reply', xid: PING_XID, zxid: NO_TXNS, err: 0 });
    expect(woken().wait(500).send(PING).broken).toEqual([]);
    expect(woken().wait(1500).send(PING).broken).toEqual(['pinged-late']);
  });

  it('does not connect again while it closes its session', () => {
    const closing = (): StepTrace =>
      connected()
        .send(request({ op: 'closeSession' }))
        .close('lost');
    expect(closing().emit(told('Closed')).open(2, 'client').broken).toEqual([]);
    expect(closing().open(2, 'client').broken).toEqual(['closing-client-reconnected']);
  });
});

describe('a Java client that looks for a server', () => {
  const refusedBy = (...servers: readonly number[]): StepTrace => {
    const steps = new StepTrace({ party: ALICE });
    for (const server of servers) steps.dial(server).close('lost');
    return steps;
  };
  const readOnly = (): StepTrace =>
    refusedBy()
      .dial(1)
      .send(REQUEST)
      .read({ ...RESPONSE, readOnly: true });
  const answered = (answer: 'ro' | 'rw'): StepTrace =>
    readOnly().wait(100).dial(2).send({ type: 'isro' }).read({ type: 'isroAnswer', answer }).close();

  it('tries its servers in turn', () => {
    expect(refusedBy(2, 1, 3, 2, 1).broken).toEqual([]);
    expect(refusedBy(2, 1, 2).broken).toEqual(['server-out-of-turn']);
  });

  it('takes its long pause only when it has tried all', () => {
    expect(refusedBy(1, 2, 3).wait(2000).dial(1).broken).toEqual([]);
    expect(refusedBy(1, 2).wait(2000).dial(3).broken).toEqual(['connected-late']);
  });

  it('keeps asking for a read-write server', () => {
    expect(answered('ro').wait(100).send(PING, 1).broken).toEqual([]);
    expect(answered('ro').wait(2000).send(PING, 1).broken).toEqual(['stayed-read-only']);
  });

  it('moves to the read-write server that it has found', () => {
    expect(answered('rw').close('closed', 1).dial(2).broken).toEqual([]);
    expect(answered('rw').close('closed', 1).dial(3).broken).toEqual(['server-out-of-turn']);
    expect(answered('rw').wait(100).send(PING, 1).broken).toEqual(['stayed-read-only']);
  });
});
