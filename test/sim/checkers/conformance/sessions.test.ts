import { describe, expect, it } from 'vitest';
import type { KeeperState } from '../../../../protocol/client-events.ts';
import { NO_PASSWORD, PING_XID, type RequestBody } from '../../../../protocol/client-packets.ts';
import { DEFAULT_CONFIG } from '../../../../protocol/config.ts';
import type { SessionStepName } from '../../../../protocol/events.ts';
import { NO_SESSION, sessionId as idOf } from '../../../../protocol/ids.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { Reason } from '../../../../protocol/reasons.ts';
import { frameLength } from '../../../../protocol/wire/frame-length.ts';
import { NO_TXNS } from '../../../../protocol/zxid.ts';
import type { TraceEvent } from '../../../../sim/trace/trace-events.ts';
import { StepTrace } from '../../../support/sim/step-trace.ts';
import { ALICE, createRequest, EPHEMERAL, setDataRequest } from '../../../support/sim/trace-builder.ts';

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
    expect(resume(readOnly()).close().broken).toEqual([]);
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
