import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { faultsAround, fc, type ScenarioRun } from '../../../reports/api/fast-check.ts';
import {
  type ClientFunction,
  constants,
  type RunPlan,
  type RunResult,
  simulate,
  writeScenario,
  ZooKeeper,
} from '../../../reports/api/index.ts';
import { joinStruck, struckIn } from '../../../scenarios/fuzz/added-faults/struck.ts';
import { CALM_PLAN } from '../../support/reports/calm-plan.ts';
import { simulateOnce } from '../../support/reports/simulate-once.ts';
import { warningsOf } from '../../support/reports/warnings.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { BASE_PLAN, type Clients } from './recipes/recipe.ts';
import { insist } from './recipes/steady.ts';
import { detailsOf } from '../../support/property-details.ts';

function workers(work: string, stepsDown: boolean): Clients {
  const worker: ClientFunction = async (zk, { sleep, enter, leave }) => {
    zk.on('close', () => process.exit());
    const lock = async (): Promise<boolean> => {
      await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(() => null);
      return (await zk.exists('/lock', false)).createdInThisSession;
    };
    while (!(await lock().catch(() => false))) await sleep('500ms');
    if (stepsDown) zk.on('connecting', () => process.exit(1));
    enter('work', { overlap: '3s' });
    await sleep(work);
    leave('work');
    zk.close();
  };
  return { alice: worker, bob: worker };
}

const keeps = (clients: Clients, base: RunPlan = BASE_PLAN): fc.Property<[ScenarioRun]> =>
  fc.property(
    faultsAround(base, clients),
    async ({ plan, seed }) => (await simulate(plan, { seed, clients, controls: false })).verdict === 'kept',
  );

async function runsOf(
  runs: fc.Arbitrary<ScenarioRun>,
  clients: Clients,
  numRuns: number,
  mayBreak: readonly string[] = [],
): Promise<readonly (ScenarioRun & { result: RunResult })[]> {
  const made: (ScenarioRun & { result: RunResult })[] = [];
  const property = fc.property(runs, async ({ plan, seed }) => {
    made.push({ plan, seed, result: await simulate(plan, { seed, clients, controls: false, mayBreak }) });
  });
  await fc.assert(property, { seed: 1, numRuns });
  return made;
}

describe('a holder that does not step down', () => {
  const property = keeps(workers('10s', false));

  it.each([1, 2, 3])('is found by the first run with faults, with the seed %i', async (seed) => {
    expect(await detailsOf(property, { seed, endOnFailure: true })).toMatchObject({
      failed: true,
      numRuns: 2,
    });
  });

  it("fails in the same way from fast-check's `seed` and `path`", async () => {
    const first = await detailsOf(property, { seed: 1 });
    const path = defined(first.counterexamplePath ?? undefined, 'a path');
    const again = await detailsOf(property, { seed: 1, path, endOnFailure: true });
    expect(fc.stringify(first.counterexample)).toContain(
      'entry into a section (work), that process was cut off',
    );
    expect(fc.stringify(again.counterexample)).toBe(fc.stringify(first.counterexample));
  });
});

describe('the runs around right code', async () => {
  const clients = workers('10s', true);
  const arbitrary = faultsAround({ ...BASE_PLAN, durationMs: 30_000 }, clients, { calm: '10s' });
  const runs = await runsOf(arbitrary, clients, 50);

  it('begin without added faults, and all pass', () => {
    expect(runs[0]?.plan.timeline).toEqual([]);
    expect(runs.filter(({ result }) => result.verdict !== 'kept')).toEqual([]);
  });

  it('wait only for what the code does, so that four of five faults strike although the holder exits at the first', () => {
    const { drawn, faults, steps } = runs
      .map(({ plan, result }) => struckIn(plan, result.faults))
      .reduce(joinStruck);
    expect(faults / drawn).toBeGreaterThanOrEqual(0.8);
    expect(steps).toEqual(
      expect.arrayContaining(['create /lock', 'entering `work`', 'the wait after exists /lock']),
    );
    expect(runs.map(({ plan }) => writeScenario(plan)).join()).not.toMatch(
      /watchEvent|operation: (set|delete)/,
    );
  });

  it('end their faults before the calm period', () => {
    const ends = runs.flatMap(({ result }) => result.faults.map(({ atMs, endedAtMs = atMs }) => endedAtMs));
    expect(Math.max(...ends)).toBeLessThanOrEqual(20_000);
  });

  it('are the same as scenario files', async () => {
    for (const { plan, seed, result } of runs.slice(0, 12))
      expect((await simulateOnce(planOf(writeScenario(plan)), { seed, clients })).faults).toEqual(
        result.faults,
      );
  });

  it('are the same when the arbitrary is used again', async () => {
    const fingerprints = (all: typeof runs): unknown =>
      all.slice(0, 8).map(({ result }) => result.fingerprint);
    expect(fingerprints(await runsOf(arbitrary, clients, 8))).toEqual(fingerprints(runs));
  });

  it('can be filtered, although the first has no fault', async () => {
    const withFaults = arbitrary.filter(({ plan }) => plan.timeline.length > 0);
    expect(await runsOf(withFaults, clients, 8)).toHaveLength(8);
  });
});

it('a short section without a lock fails within 20 runs, although the lock before it keeps the clients apart', async () => {
  const worker: ClientFunction = async (zk, { sleep, enter, leave }) => {
    zk.on('connecting', () => process.exit(1));
    while (!(await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(() => null))) await sleep('500ms');
    enter('work', { overlap: '3s' });
    await sleep('10s');
    leave('work');
    await zk.delete_('/lock', -1).catch(() => process.exit(1));
    enter('audit');
    await sleep(20);
    leave('audit');
  };
  const { counterexample } = await detailsOf(
    keeps({ alice: worker, bob: worker }, { ...BASE_PLAN, durationMs: 40_000 }),
    {
      seed: 1,
      numRuns: 20,
      endOnFailure: true,
    },
  );
  expect(fc.stringify(counterexample)).toContain('entry into a section (audit), that process was paused');
});

it('a step that only the recovery makes gets a second fault', async () => {
  const alice: ClientFunction = async (zk) => {
    zk.once('close', () => {
      const next = new ZooKeeper(zk.config).init({});
      next.once('connect', () => void next.create('/again', '', constants.ZOO_SEQUENCE));
    });
    await insist(() => zk.exists('/', false)).catch(() => null);
  };
  const runs = await runsOf(faultsAround(BASE_PLAN, { alice }), { alice }, 30, ['code-survives']);
  const lost = runs.filter(({ plan, result }) => struckIn(plan, result.faults).steps.includes('create /*'));
  expect(lost.map(({ result }) => result.verdict)).toContain('broken');
});

it('a stretch outlasts the delay with which a new leader expires the holder of short work', async () => {
  const base = planOf(`ensemble: { servers: 3, tickTime: 1s, syncLimit: 5 }
clients: { alice: { session: 10s }, bob: { session: 10s } }
timeline: [{ at: 5s, pause: leader, for: 8s }]
duration: 50s`);
  const options = { seed: 1, numRuns: 3, endOnFailure: true };
  expect((await detailsOf(keeps(workers('2s', false), base), options)).errorInstance).toEqual(
    new Error('Property failed by returning false'),
  );
});

describe('a property that cannot see the bug', () => {
  const remarksOf = (property: fc.Property<[ScenarioRun]>): Promise<string> =>
    fc.assert(property, { seed: 1, numRuns: 2 }).then(() => '', String);
  const fails = async (property: fc.Property<[ScenarioRun]>): Promise<boolean> =>
    (await detailsOf(property, { seed: 1, numRuns: 2, endOnFailure: true })).failed;

  it('because its run is too short is red, and names a duration with which it fails', async () => {
    const remarks = await remarksOf(keeps(workers('1h', false), { ...BASE_PLAN, durationMs: 4000 }));
    const seconds = defined(/A run of 4.0 s is too short.* A duration of (\d+)s/.exec(remarks)?.[1], remarks);
    const longer = { ...BASE_PLAN, durationMs: 1000 * Number(seconds) };
    expect(await fails(keeps(workers('1h', false), longer))).toBe(true);
    expect(await remarksOf(keeps(workers('1h', true), longer))).not.toContain('too short');
  });

  it('because each client gives `once` values of its own gets a warning', async () => {
    const counter: ClientFunction = async (zk, { name, once }) =>
      once('id', `${name}:${(await zk.exists('/', false)).version}`);
    const clients = { alice: counter, bob: counter };
    const property = fc.property(faultsAround(CALM_PLAN, clients), async ({ plan, seed }) => {
      await simulate({ ...plan, timeline: CALM_PLAN.timeline }, { seed, clients, testsProgress: true });
    });
    const warnings = await warningsOf(() => fc.assert(property, { seed: 1, numRuns: 2 }));
    expect(warnings.join()).toContain('only-once holds even if the clients cannot coordinate');
  });
});
