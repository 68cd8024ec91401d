import { describe, expect, it } from 'vitest';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { TXN_KINDS } from '../../../../scenarios/fuzz/generator/bursts.ts';
import { drawDraft } from '../../../../scenarios/fuzz/generator/draft.ts';
import { planOf } from '../../../../scenarios/fuzz/generator/plan.ts';
import { PROFILE, type Profile } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { RUN_KINDS } from '../../../../scenarios/fuzz/generator/run-kinds.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { OPERATION_KINDS } from '../../../../sim/model/catalogues/operations.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';

const plansOf = (changes: Partial<Profile>, count: number): readonly RunPlan[] =>
  Array.from({ length: count }, (_, i) =>
    planOf(drawDraft({ ...PROFILE.default, steps: 'judged', ...changes }, `s/${i}`), `s/${i}`),
  );

/** The events of runs that keep every promise. */
function eventsOf(plans: readonly RunPlan[]): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  const sinks = [{ onEvent: (_at: number, _party: number, event: TraceEvent) => void events.push(event) }];
  expect(plans.map((plan) => runSimulation(plan, '1', { sinks }).verdict)).toEqual(plans.map(() => 'kept'));
  return events;
}

describe.each(RUN_KINDS)('A %s run', (kind) => {
  it('can be written to a scenario file that loads as the same plan', () => {
    for (const plan of plansOf({ stories: { [kind]: 1 }, explorers: 50, load: 30 }, 6)) {
      const loaded = loadText('drawn.yaml', writeScenario(plan));
      if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
      const timeline = loaded.plan.timeline.map((entry) => ({ ...entry, source: 'fuzz' }));
      expect({ ...loaded.plan, timeline }).toEqual(plan);
    }
  });

  it('calls itself healthy only if it is calm', () => {
    const healthy = plansOf({ stories: { [kind]: 1 } }, 10).filter((plan) => plan.healthy !== undefined);
    expect(healthy).toHaveLength(kind === 'calm' ? 10 : 0);
  });
});

describe('Drawn runs', () => {
  it('of a calm run are judged', () => {
    for (const plan of plansOf({ stories: { calm: 1 } }, 4)) {
      const promise = runSimulation(plan, '1').promises.find(({ name }) => name === 'nothing-given-up');
      expect([promise?.kept, (promise?.checked ?? 0) > 5]).toEqual([true, true]);
    }
  });

  it('of a calm run raise no alarm if the disks are far slower than the generator has estimated', () => {
    for (const plan of plansOf({ stories: { calm: 1 } }, 4)) {
      const disks = { ...plan.disks, fsync: { kind: 'constant', ms: 150 } } as const;
      expect(runSimulation({ ...plan, disks }, '1').verdict).toBe('kept');
    }
  });

  it('of a relay have many leaders, and lose txns that were not flushed', () => {
    const events = eventsOf(plansOf({ stories: { relay: 1 } }, 6));
    expect(events.filter(({ type }) => type === 'established').length).toBeGreaterThan(18);
    expect(events.some((event) => event.type === 'crashed' && event.lost > 0)).toBe(true);
  });

  it('of the kind fuzzy replay every kind of txn onto a snapshot, and read afterwards', () => {
    const events = eventsOf(plansOf({ ...PROFILE.restarts, stories: { fuzzy: 1 } }, 8));
    const replayed = events.flatMap((one) =>
      one.type === 'applied' && one.cause === 'replay' ? one.txn.body : [],
    );
    const kinds = new Set(
      replayed.flatMap((body) => [body, ...(body.type === 'multi' ? body.txns : [])]).map(({ type }) => type),
    );
    expect(kinds).toEqual(new Set(TXN_KINDS));
    const lastStart = events.findLastIndex(({ type }) => type === 'recovered');
    expect(events.slice(lastStart).some((one) => one.type === 'invoked' && one.body.op === 'getACL')).toBe(
      true,
    );
  });

  it('of the kind rejoin let a write fail in each kind of synchronization', () => {
    const events = eventsOf(plansOf({ ...PROFILE.restarts, stories: { rejoin: 1 } }, 8));
    const steps = events.filter(({ type }) => type === 'syncDecision' || type === 'writeFailed');
    const failed = steps.flatMap((one, at) =>
      one.type === 'syncDecision' && steps[at + 1]?.type === 'writeFailed' ? one.mode : [],
    );
    expect(new Set(failed)).toEqual(new Set(['DIFF', 'TRUNC', 'SNAP']));
  });

  it('of a drill fire watches after a reconnect, and lead a client from a read-only server to another one', () => {
    const plans = plansOf({ stories: { drill: 1 } }, 60).filter(
      ({ ensemble }) => ensemble.readOnlyModeEnabled,
    );
    const packets = eventsOf(plans).flatMap((event) => (event.type === 'delivered' ? event.packet : []));
    expect(packets.some((packet) => packet.type === 'watcherEvent' && packet.zxid < 0)).toBe(true);
    expect(packets.some((packet) => packet.type === 'isroAnswer' && packet.answer === 'rw')).toBe(true);
  });

  it('of a churn leave holes in logs', () => {
    const events = eventsOf(plansOf({ stories: { churn: 1 } }, 24));
    expect(events.some((event) => event.type === 'recovered' && event.behindHole > 0)).toBe(true);
  });

  it('of a wanderer bring a client to a server that is behind it', () => {
    const events = eventsOf(plansOf({ stories: { wanderer: 1 } }, 20));
    expect(
      events.some((event) => event.type === 'sessionRefused' && event.reason === 'behind the client'),
    ).toBe(true);
  });

  it('that are aimed let most faults and operations come when their phase begins', () => {
    const plans = plansOf({ stories: { aimed: 1 } }, 12);
    const waiting = plans.flatMap(({ timeline }) =>
      timeline.filter(({ trigger, ending }) => trigger.kind === 'when' || ending?.kind === 'untilEvent'),
    );
    const come = eventsOf(plans).filter(
      (event) => (event.type === 'fault' || event.type === 'faultEnded') && event.cause.startsWith('when'),
    );
    expect(waiting.length).toBeGreaterThan(50);
    expect(come.length / waiting.length).toBeGreaterThan(0.6);
  });

  it('with stalls pause the leader for more than a tick, and let a session end just after that', () => {
    const plans = plansOf({ stories: { mixed: 1 }, stalls: 100, actions: 0, lastRestarts: 0 }, 12);
    const expiresAtResume = (plan: RunPlan): boolean => {
      const types = eventsOf([plan]).map(({ type }) => type);
      const steps = types.filter((type) => ['resumed', 'sessionExpired', 'committed'].includes(type));
      return steps.some((type, at) => type === 'resumed' && steps[at + 1] === 'sessionExpired');
    };
    expect(plans.filter(expiresAtResume).length).toBeGreaterThan(1);
  });

  it('have server ids from 0 to 254, and observers with lower ones than voters', () => {
    const ensembles = plansOf({ serverIds: 100, observers: [[1, 1]] }, 30).map(
      ({ ensemble }) => ensemble.servers,
    );
    const sids = ensembles.flatMap((servers) => servers.map(({ sid }) => sid));
    expect(sids).toEqual(expect.arrayContaining([0, 127, 128, 254]));
    expect(
      ensembles.some((servers) =>
        servers.some((one) => one.learnerType === 'OBSERVER' && servers.every(({ sid }) => sid >= one.sid)),
      ),
    ).toBe(true);
  });

  it('with explorers have every operation, containers and znodes with a ttl', () => {
    const text = JSON.stringify(plansOf({ explorers: 100, reconfigs: 30 }, 60).map(({ clients }) => clients));
    expect(OPERATION_KINDS.filter((kind) => !text.includes(`"op":"${kind}"`))).toEqual([]);
    expect(text).toContain('"container":true');
    expect(text).toContain('"ttlMs"');
  });

  it.each([
    [undefined, 'DIFF'],
    [{ committedLog: 2 }, 'SNAP'],
  ])('with the constants %j send a follower that has missed five txns a %s', (constants, mode) => {
    const loaded = loadText(
      'away.yaml',
      `name: away
description: A follower misses five txns.
ensemble: { servers: [zk1, zk2, zk3], snapshotSizeFactor: -1, ${constants ? `constants: ${JSON.stringify(constants)}` : ''} }
clients: { alice: { servers: [zk3], does: [{ every: 100ms, from: 3s, times: 5, create: '/a-{n}' }] } }
timeline: [{ at: 2900ms, crash: zk1, restartAfter: 1s }]
duration: 6s`,
    );
    const events = eventsOf(loaded.ok ? [loaded.plan] : []);
    expect(events.findLast((event) => event.type === 'syncDecision')).toMatchObject({ mode });
  });
});
