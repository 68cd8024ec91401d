import { describe, expect, it } from 'vitest';
import { planAt } from '../../../reports/api/plans.ts';
import { PLAIN } from '../../../reports/text/layout/colours.ts';
import { runText } from '../../../reports/text/run/terminal.ts';
import { TimelineRecorder } from '../../../reports/text/timeline/timeline-recorder.ts';
import { withChainsOfHarm } from '../../../sim/run/explanations.ts';
import { expectToFitScreen } from '../../support/reports/screen.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { libraryNames } from '../../../scenarios/format/library.ts';
import { EXPECTABLE_PROMISES, PROMISES } from '../../../sim/judge/checkers/promise-names.ts';
import { ClusterHealth } from '../../../sim/run/cluster-health.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation, Simulation } from '../../../sim/run/simulation.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { TraceRecorder, recordsOf } from '../../support/sim/trace-records.ts';

const NAMES = libraryNames();

const seeds = (last: number): readonly string[] => Array.from({ length: last }, (_, i) => String(i + 1));

describe('each scenario of the library', () => {
  const runs = new Map<string, readonly RunResult[]>();
  const runsOf = (name: string): readonly RunResult[] => {
    const known = runs.get(name) ?? seeds(2).map((seed) => runSimulation(libraryPlan(name), seed));
    runs.set(name, known);
    return known;
  };

  it.each(NAMES)('keeps every promise that is not void and meets every expectation: %s', (name) => {
    for (const { seed, verdict, promises, expectations } of runsOf(name)) {
      const broken = promises.filter(({ kept, voidedBy }) => !kept && voidedBy === undefined);
      const red = [...broken, ...expectations.filter(({ met }) => !met)];
      expect({ seed, verdict, red }).toEqual({ seed, verdict: 'kept', red: [] });
      const all = ClusterHealth.concerns(libraryPlan(name)) ? EXPECTABLE_PROMISES : PROMISES;
      expect(promises.map((promise) => promise.name)).toEqual(all);
    }
  });

  it.each(NAMES)(
    'ends with all available servers in the same state, unless no quorum can start: %s',
    (name) => {
      for (const { seed, servers, liveness } of runsOf(name)) {
        expect(liveness.live, `seed ${seed}`).toBe(liveness.excuse === undefined);
        if (!liveness.live) continue;
        const there = servers.filter(({ state }) => state !== 'DOWN');
        expect(new Set(there.map(({ digest }) => digest)).size, `seed ${seed}`).toBe(1);
        expect(there.map(({ zabState }) => zabState)).toEqual(there.map(() => 'BROADCAST'));
      }
    },
  );

  it.each(NAMES)('passes on the release that users get, with a report that fits the screen: %s', (name) => {
    const plan = planAt(name);
    const recorder = new TimelineRecorder(plan);
    const result = withChainsOfHarm(plan, runSimulation(plan, '1', { slices: false, sinks: [recorder] }));
    expect(result.verdict).toBe('kept');
    expectToFitScreen(
      runText({ plan, result, timeline: recorder.timeline() }, { columns: 100, palette: PLAIN }),
    );
  });

  it.each(NAMES)('is another run with another seed: %s', (name) => {
    const runs = runsOf(name);
    expect(new Set(runs.map(({ fingerprint }) => fingerprint)).size).toBe(runs.length);
  });

  it('has the same fingerprints without checkers, and whatever ran in the process before it', () => {
    const forwards = NAMES.map((name) => [name, runsOf(name)[0]?.fingerprint]);
    const backwards = NAMES.toReversed().map((name) => [
      name,
      runSimulation(libraryPlan(name), '1', { checkers: false }).fingerprint,
    ]);
    expect(backwards.toReversed()).toEqual(forwards);
  });

  const namesWhere = (isSo: (run: RunResult) => boolean): readonly string[] =>
    NAMES.filter((name) => runsOf(name).some(isSo));

  it('stays inside the fault model and ends with all servers up, except for those that are about the opposite', () => {
    expect(namesWhere(({ outsideModel }) => outsideModel.length > 0)).toEqual([
      'lost-log',
      'observer-move-at-once',
      'restored-backup',
      'three-to-five-at-once',
      'wiped-voter',
    ]);
    expect(namesWhere(({ promises }) => promises.some(({ kept }) => !kept))).toEqual([
      'observer-move-at-once',
      'three-to-five-at-once',
      'wiped-voter',
    ]);
    expect(namesWhere(({ liveness }) => !liveness.live)).toEqual(['rotten-majority']);
    const isIncomplete = ({ servers }: RunResult): boolean => servers.some(({ state }) => state === 'DOWN');
    expect(namesWhere(isIncomplete)).toEqual([
      'flipped-bit',
      'lost-for-good',
      'observer-move-in-steps',
      'reconfig',
      'rotten-majority',
    ]);
  });

  it('contributes to a library that checks every promise', () => {
    const counts = new Map<string, number>();
    for (const { promises } of NAMES.flatMap(runsOf)) {
      for (const { name, checked } of promises) counts.set(name, (counts.get(name) ?? 0) + checked);
    }
    expect([...counts.keys()]).toEqual(EXPECTABLE_PROMISES);
    for (const [name, count] of counts) expect(count, name).toBeGreaterThan(0);
  });
});

describe('twenty seeds', () => {
  it('give twenty different runs of the first scenario', () => {
    const plan = { ...libraryPlan('first'), durationMs: 2000 };
    const fingerprints = seeds(20).map((seed) => runSimulation(plan, seed, { checkers: false }).fingerprint);
    expect(new Set(fingerprints).size).toBe(20);
  });
});

/** The paths of all creates that were acknowledged. */
const acknowledgedCreates = (recorder: TraceRecorder): readonly string[] =>
  recordsOf(recorder.records, 'answered').flatMap(({ event }) =>
    event.err === ErrorCode.OK && event.zxid > 0 && event.body?.path !== undefined ? [event.body.path] : [],
  );

describe('after a power failure of the whole ensemble', () => {
  it('every acknowledged write is on every server, with any of ten seeds', () => {
    const plan = libraryPlan('power-cut');
    for (const seed of seeds(10)) {
      const recorder = new TraceRecorder();
      const simulation = new Simulation(plan, seed, { sinks: [recorder] });
      const result = simulation.advance(Infinity);
      expect({ seed, verdict: result?.verdict }).toEqual({ seed, verdict: 'kept' });
      const acknowledged = acknowledgedCreates(recorder);
      expect(acknowledged.length).toBeGreaterThan(70);
      expect(new Set(acknowledged).size).toBe(acknowledged.length);
      for (const server of simulation.cluster.processes.servers) {
        const missing = acknowledged.filter((path) => server.peer?.znode(path) === undefined);
        expect({ seed, server: server.sid, missing }).toEqual({ seed, server: server.sid, missing: [] });
      }
    }
  });
});
