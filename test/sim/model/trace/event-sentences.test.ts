import { describe, expect, it } from 'vitest';
import { Reason } from '../../../../protocol/reasons.ts';
import { makeZxid } from '../../../../protocol/zxid.ts';
import type { ClientFunction } from '../../../../reports/api/index.ts';
import { originOf } from '../../../../reports/api/origin.ts';
import { factText } from '../../../../sim/explain/facts/fact-text.ts';
import { Recording } from '../../../../sim/explain/recording.ts';
import { eventText } from '../../../../sim/model/trace/event-kinds.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { sampleEvents } from '../../../support/protocol/samples.ts';
import { simulateOnce } from '../../../support/reports/simulate-once.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';

/** The sentences of a run's events, and of its calls and changes, as a report words them. */
function sentencesOf(scenario: string): readonly string[] {
  const plan = planOf(scenario);
  const run = new Recording(plan, true);
  runSimulation(plan, '1', { sinks: [run] });
  const { nameOf, moments, znodes } = run;
  return [
    ...moments.map(
      (one) => `${nameOf(one.party)} ${eventText(one.event, one.party, nameOf, run.lookupsAt(one))}`,
    ),
    ...znodes.facts.map((one) => `${nameOf(one.party)} ${factText(one, nameOf, run.lookupsAt(one))}`),
  ];
}

describe('the sentence of an event', () => {
  const session = { ...sampleEvents.keeperState, sessionId: '0x1' } as TraceEvent & { type: 'keeperState' };
  const zxid = makeZxid(1, 1);

  it.each<[string, TraceEvent]>([
    ['wrote snapshot 0x100000001 without an fsync', { type: 'snapshotWritten', zxid, durable: false }],
    ['wrote snapshot 0x100000001', { type: 'snapshotWritten', zxid, durable: true }],
    [
      'lost session 0x1 without having reconnected',
      { ...session, state: 'Expired', reason: Reason.NOT_BACK },
    ],
    ['abandoned session 0x1 without closing it', { ...session, state: 'Closed', reason: Reason.ABANDONED }],
    [
      'closed its client, but no server confirmed the end of session 0x1',
      { ...session, state: 'Closed', reason: Reason.CLOSED_OFFLINE },
    ],
    [
      "failed its liveness probe: it had a role, but wasn't serving clients",
      { type: 'probeFailed', probe: 'liveness', why: 'synchronizing' },
    ],
    [
      'stopped serving clients: it had used up the 32-bit zxid counter of its epoch (zxid rollover)',
      { type: 'stoppedServing', reason: Reason.ZXID_ROLLOVER },
    ],
    [
      'failed with a deadlock of the threads a, b',
      { type: 'codeEnded', error: 'a deadlock of the threads a, b' },
    ],
  ])('can be "%s"', (text, event) => {
    expect(eventText(event, 1, String)).toBe(text);
  });

  it('says that a paused client gave its session up, and tells its sessions apart', () => {
    const sentences = sentencesOf(`
ensemble: { servers: 3, tickTime: 200ms }
clients: { broker: { session: 60s, servers: [zk3], does: [{ at: 2s, create: /id, ephemeral: true }] } }
timeline: [{ at: 3s, pause: broker, for: 7s }]
duration: 14s`);
    expect(sentences).toEqual(
      expect.arrayContaining([
        "zk3 opened broker's session (timeout 4s, instead of the requested 1m)",
        "zk3 expired broker's session (timeout 4s)",
        'broker lost the ephemeral /id when its session expired',
        "broker gave up its session as expired: it hadn't heard from a server in time",
        'broker connected to zk3 with its 2nd session',
      ]),
    );
  });

  it('says that a log was flushed without an fsync if forceSync is off', () => {
    const flushes = (forceSync: boolean): readonly string[] =>
      sentencesOf(
        `ensemble: { servers: 1, forceSync: ${forceSync} }\nclients: { app: {} }\nduration: 2s`,
      ).filter((text) => text.includes('flushed its log'));
    expect(flushes(false)[0]).toMatch(/ without an fsync$/);
    expect(flushes(true)[0]).toMatch(/up to 0x\w+$/);
  });

  it('shows the arguments and results that decide a call', () => {
    const sentences = sentencesOf(`
ensemble: { servers: 1 }
clients:
  app:
    does:
      - { at: 2s, get: /a, watch: true }
      - { at: 3s, exists: /a, watch: true }
      - { at: 4s, create: /a, data: x, acl: ['world:anyone:rwc'] }
      - { at: 5s, set: /a, data: y, version: 7 }
      - { at: 6s, create: /a/n-, ephemeral: true, sequential: true }
      - { at: 7s, children: /a, watch: true }
      - { at: 8s, multi: [{ set: /a, data: z }, { check: /a, version: 5 }] }
duration: 9s`);
    expect(sentences).toEqual(
      expect.arrayContaining([
        'app got NONODE from getData /a, which set no watch',
        'app got NONODE from exists /a, which set a watch for its creation',
        "app created /a with 'x' (ACL: READ+WRITE+CREATE to world:anyone)",
        'app got BADVERSION from setData /a (if version 7)',
        'app created /a/n-0000000000 (ephemeral, sequential)',
        'app got [n-0000000000] from getChildren /a, which set a child watch',
        'app got BADVERSION from check /a (if version 5), part 2 of 2 in a multi',
      ]),
    );
  });
});

describe("the end of a client's code", () => {
  async function endsOf(ann: ClientFunction): Promise<readonly string[]> {
    const texts: string[] = [];
    const onEvent = (_at: number, party: number, event: TraceEvent): void => {
      if (event.type === 'codeEnded' || event.type === 'crashed') texts.push(eventText(event, party, String));
    };
    const plan = planOf('ensemble: { servers: 1 }\nclients: { ann: {} }\nduration: 3s');
    // Reports take their facts from a replay of what the code did.
    const recorded = originOf(await simulateOnce(plan, { clients: { ann } }))?.plan ?? expect.unreachable();
    runSimulation(recorded, '1', { sinks: [{ onEvent }] });
    return texts;
  }

  it('is an exit if the code calls process.exit', async () => {
    expect(await endsOf(() => process.exit(1))).toEqual(['began to exit', 'exited with an error']);
  });

  it('claims nothing about watchers if the function returns', async () => {
    const listener: ClientFunction = async (zk) => {
      await zk.w_exists('/', () => undefined);
    };
    expect(await endsOf(listener)).toEqual(['finished its main function']);
  });
});
