import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DRAWN_KINDS } from '../../../../scenarios/fuzz/generator/faults.ts';
import { createVerifier } from '../../../../protocol/quorum.ts';
import { definitionOf } from '../../../../sim/model/catalogues/fault-kinds.ts';
import { PROFILE, PROFILES } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { scenarios } from '../../../../scenarios/fuzz/generator/scenarios.ts';
import type { Target } from '../../../../sim/model/catalogues/targets.ts';
import type { Fault } from '../../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { seedCount } from '../../../support/nightly.ts';
import { TUNED } from '../../../tools/seeds/tuned.ts';
import { shrunkByFastCheck } from '../../../tools/seeds/fast-check-shrinks.ts';

const plansOf = async (profile: (typeof PROFILES)[number], count: number): Promise<readonly RunPlan[]> =>
  (await fc.sample(scenarios(profile), { seed: 7, numRuns: count })).map(({ plan }) => plan);

const plansOfAll = async (profiles: readonly (typeof PROFILES)[number][]): Promise<readonly RunPlan[]> =>
  (await Promise.all(profiles.map((profile) => plansOf(profile, 150)))).flat();

const ALL_SERVERS = await plansOfAll(PROFILES);
const DEFAULT = await plansOf('default', 600);

/** Faults that may cost a server data that it had flushed. */
const COSTLY = new Set(DRAWN_KINDS.filter((kind) => definitionOf(kind).actsOn === 'data'));
const targetsOf = (fault: Fault): readonly Target[] => ('target' in fault ? fault.target : []);

describe('Drawn runs', () => {
  it('have every kind of fault in the fault model, every trigger and every ending', () => {
    const entries = DEFAULT.flatMap((plan) => plan.timeline);
    const kinds = new Set(entries.map(({ fault }) => fault.kind));
    expect(kinds).toEqual(new Set(DRAWN_KINDS));
    expect(new Set(entries.map(({ trigger }) => trigger.kind))).toEqual(
      new Set(['at', 'every', 'when', 'then']),
    );
    expect(new Set(entries.map(({ ending }) => ending?.kind))).toEqual(
      new Set(['for', 'untilEvent', 'untilNext', undefined]),
    );
  });

  it('have faults that last as long as a limit, or a millisecond less or more', () => {
    const beyond = new Set(
      DEFAULT.flatMap(({ timeline, ensemble: { syncLimit, tickTime } }) =>
        timeline.flatMap(({ ending }) => (ending?.kind === 'for' ? [ending.ms - syncLimit * tickTime] : [])),
      ),
    );
    expect([-1, 0, 1].filter((ms) => !beyond.has(ms))).toEqual([]);
  });

  it('have several faults at the same time', () => {
    const together = DEFAULT.filter(({ timeline }) =>
      timeline.some(({ trigger }) => trigger.kind === 'then' && trigger.delayMs === 0),
    );
    expect(together.length).toBeGreaterThan(DEFAULT.length / 4);
  });

  it('mostly have one server that many more faults hit than any other', () => {
    const hits = DEFAULT.map(({ timeline }) =>
      timeline.flatMap(({ fault }) =>
        targetsOf(fault).flatMap((target) => (target.kind === 'server' ? [target.sid] : [])),
      ),
    ).filter((sids) => sids.length >= 4);
    const isMostlyOne = (sids: readonly number[]): boolean =>
      sids.some((one) => sids.filter((sid) => sid === one).length > (2 / 3) * sids.length);
    expect(hits.length).toBeGreaterThan(100);
    expect(hits.filter(isMostlyOne).length / hits.length).toBeGreaterThan(0.6);
  });

  it('take the leader away until the other servers have a new one', async () => {
    const overthrown = (await plansOf('recovery', 150)).filter(({ timeline }) =>
      timeline.some(
        ({ fault, ending }) =>
          fault.kind === 'partition' &&
          fault.groups[0]?.[0]?.kind === 'leader' &&
          ending?.kind === 'untilEvent' &&
          ending.event === 'established',
      ),
    );
    expect(overthrown.length).toBeGreaterThan(15);
  });

  it('expire sessions while the disks of a quorum are stalled', async () => {
    const still = (await plansOf('sessions', 150)).filter(({ timeline }) =>
      timeline.some(
        ({ fault }, i) =>
          fault.kind === 'stallDisk' &&
          timeline[i + 1]?.trigger.kind === 'then' &&
          timeline[i + 1]?.fault.kind === 'expire',
      ),
    );
    expect(still.length).toBeGreaterThan(15);
  });

  it('hold back a follower until a client has moved to another server', async () => {
    const moved = (await plansOf('sessions', 150)).filter(({ timeline }) =>
      timeline.some(
        ({ fault, ending }, i) =>
          fault.kind === 'hold' &&
          ending?.kind === 'untilEvent' &&
          ending.event === 'keeperState' &&
          timeline.slice(i + 1, i + 3).some((next) => next.fault.kind === 'disconnect'),
      ),
    );
    expect(moved.length).toBeGreaterThan(15);
  });

  it('have no repeated fault that waits for an event to end', () => {
    const repeated = ALL_SERVERS.flatMap(({ timeline }) =>
      timeline.filter(({ trigger }) => trigger.kind === 'every'),
    );
    expect(repeated.length).toBeGreaterThan(100);
    for (const { ending } of repeated) expect(['for', undefined]).toContain(ending?.kind);
  });

  it('mostly have sessions that live long enough to be opened over the slowest network', async () => {
    const far = (await plansOf('sessions', 600)).filter(
      ({ network: { latency } }) => latency.kind === 'logNormal' && latency.medianMs === 40,
    );
    expect(far.length).toBeGreaterThan(10);
    const tight = far.filter(({ ensemble }) => ensemble.maxSessionTimeout <= 1000);
    expect(tight.length).toBeGreaterThan(0);
    expect(tight.length).toBeLessThan(far.length / 10);
  });

  it('restart all servers two seconds after all faults have ended, as often as their profile says', async () => {
    const restarted = async (profile: (typeof PROFILES)[number]): Promise<number> =>
      (await plansOf(profile, 150)).filter(({ timeline, durationMs }) => {
        const [heal, restart, crash] = timeline.slice(-3);
        const times = [heal, restart, crash].map(
          (entry) => entry?.trigger.kind === 'at' && entry.trigger.atMs,
        );
        return (
          heal?.fault.kind === 'heal' &&
          restart?.fault.kind === 'restart' &&
          crash?.fault.kind === 'crash' &&
          crash.fault.restartAfterMs !== undefined &&
          JSON.stringify(times) === JSON.stringify([durationMs - 2001, durationMs - 2001, durationMs - 1])
        );
      }).length / 150;
    expect(Math.abs((await restarted('recovery')) - PROFILE.recovery.lastRestarts / 100)).toBeLessThan(0.1);
    expect(await restarted('elections')).toBe(0);
  });

  it('cost only observers data that was flushed', () => {
    for (const { timeline, ensemble } of ALL_SERVERS) {
      const observers = ensemble.servers.filter((server) => server.learnerType === 'OBSERVER');
      const costly = timeline.filter(({ fault }) => COSTLY.has(fault.kind));
      for (const target of costly.flatMap(({ fault }) => targetsOf(fault)))
        expect(observers.some(({ sid }) => target.kind === 'server' && target.sid === sid)).toBe(true);
    }
  });

  it('leave a quorum without permanent damage, unless their profile says otherwise', async () => {
    const profiles = PROFILES.filter((profile) => PROFILE[profile].quorumLosses === 0);
    expect(profiles).toEqual(PROFILES.filter((profile) => profile !== 'swarm'));
    const plans = await plansOfAll(profiles);
    // See reconfigs.test.ts for those whose members change.
    for (const { timeline, ensemble } of plans.filter((plan) => !plan.ensemble.reconfigEnabled)) {
      const lost = timeline.flatMap(({ fault }) =>
        fault.kind === 'flipBit' || (fault.kind === 'crash' && fault.forGood) ? fault.target : [],
      );
      const left = ensemble.servers.filter(
        ({ sid, learnerType }) =>
          learnerType === 'PARTICIPANT' &&
          !lost.some((target) => target.kind === 'server' && target.sid === sid),
      );
      expect(createVerifier(ensemble).containsQuorum(new Set(left.map(({ sid }) => sid)))).toBe(true);
    }
  });

  it('can be written to a scenario file that loads as the same plan', () => {
    for (const plan of ALL_SERVERS.filter((_, i) => i % 25 === 0)) {
      const loaded = loadText('drawn.yaml', writeScenario(plan));
      if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
      const unsourced = loaded.plan.timeline.map((entry) => ({ ...entry, source: 'fuzz' }));
      expect({ ...loaded.plan, timeline: unsourced }).toEqual(plan);
    }
  });

  it.each(PROFILES)('keep every promise with the profile %s', async (profile) => {
    const runs = await fc.sample(scenarios(profile), {
      seed: 11,
      numRuns: seedCount({ always: 3, nightly: 12 }),
    });
    const red = runs.filter(({ plan, seed }) => runSimulation(plan, seed).verdict !== 'kept');
    expect(red.map(({ seed }) => seed)).toEqual([]);
  });
});

describe('A failing run', () => {
  it('shrinks to a few faults and one client', async () => {
    const plan = await shrunkByFastCheck(TUNED.shrunkByFastCheck);
    expect(plan?.timeline.length).toBeLessThanOrEqual(4);
    expect(plan?.clients).toHaveLength(1);
  });
});
