/** Every plan that Zabsim makes can end up in a file, so each must load again and give the same run. */
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { libraryNames } from '../../../../scenarios/format/library.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { drawRunOfScenario } from '../../../../scenarios/fuzz/around-scenario/draw.ts';
import { prepareScenario, type ScenarioFlags } from '../../../../scenarios/fuzz/around-scenario/prepare.ts';
import { drawnRun } from '../../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { PROFILE, PROFILES } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { randomFor } from '../../../../scenarios/fuzz/generator/random-source.ts';
import { addedFaultPasses } from '../../../../scenarios/fuzz/shrink/added-faults.ts';
import { FINAL_PASSES, PASSES } from '../../../../scenarios/fuzz/shrink/passes.ts';
import { keyOf, shrinkPlan } from '../../../../scenarios/fuzz/shrink/shrink.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import { NO_FILES } from '../../../../scenarios/io/files.ts';
import type { ScenarioDraws } from '../../../../scenarios/stored/tested.ts';
import type { PlannedRun, RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { isNightly, seedCount } from '../../../support/nightly.ts';
import { planOf, problemsOf } from '../../../support/scenarios/scenario-text.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import { experimentPlans, shrinkSteps } from '../../../support/scenarios/produced-plans.ts';

const numbersTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

/** A run of a campaign. The number also picks its profile, strategy and release. */
function generated(index: number): PlannedRun {
  const profile = PROFILE[defined(PROFILES[index % PROFILES.length], 'a profile')];
  const strategy = index % 7 === 0 ? 'priorities' : 'random';
  const release = index % 2 === 0 ? '3.8.4' : 'repaired';
  return drawnRun({ draws: { profile, strategy, seed: '1', release }, index });
}

const withoutSource = <Part>(part: Part): Part => ({ ...part, source: undefined });

/** Leaves out what only describes the file that a plan came from. */
const comparable = (plan: RunPlan): RunPlan => ({
  ...plan,
  ownRelease: undefined,
  clients: plan.clients.map((one) => ({ ...one, activities: one.activities.map(withoutSource) })),
  timeline: plan.timeline.map(withoutSource),
  expectations: plan.expectations.map(withoutSource),
});

/** Saves the plan as a campaign does, loads it, and expects the same plan. */
function reloaded(plan: RunPlan, what = ''): RunPlan {
  const text = writeScenario(plan, '', 'brief');
  const loaded = loadText('saved.yaml', text, NO_FILES);
  if (!loaded.ok) expect.fail(`${what}: ${JSON.stringify(loaded.problems)}\n${text}`);
  expect(comparable(loaded.plan), what).toEqual(comparable(plan));
  return loaded.plan;
}

/** Equal plans should give equal runs. A run costs far more than a comparison, so only a sample is run. */
function expectSameRun({ plan, seed }: PlannedRun): void {
  const fingerprintOf = (one: RunPlan): string => runSimulation(one, seed, { slices: false }).fingerprint;
  expect(fingerprintOf(reloaded(plan))).toBe(fingerprintOf(plan));
}

/** Undefined if `fuzz` refuses the scenario, for example because its own faults leave no room for more. */
async function drawsOf(plan: RunPlan, flags: ScenarioFlags): Promise<ScenarioDraws | undefined> {
  try {
    return (await prepareScenario(plan, flags, new AbortController().signal)).draws;
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

describe('a plan is saved, loads again and gives the same fingerprint', () => {
  it.each(numbersTo(seedCount({ always: 8, nightly: 200 })))('from the generator, run %i', (index) => {
    const run = generated(index);
    if (index % 10 === 1) expectSameRun(run);
    else reloaded(run.plan);
  });

  it.each(isNightly() ? numbersTo(100) : [29, 125])('from each step of shrinking run %i', (index) => {
    const { plan, seed } = generated(index);
    const steps = shrinkSteps(plan, [...PASSES, ...FINAL_PASSES], randomFor('t', index));
    for (const [step, smaller] of steps.entries()) reloaded(smaller, `step ${step}`);
    expectSameRun({ plan: defined(steps.at(-1), 'a step'), seed });
  });

  it.each(isNightly() ? numbersTo(50) : [36])('from each experiment on run %i', (index) => {
    const { plan, seed } = generated(index);
    const random = randomFor('t', index);
    const changed = experimentPlans(plan, random).filter(([, one]) => keyOf(one) !== keyOf(plan));
    for (const [name, one] of changed) reloaded(one, name);
    expectSameRun({ plan: random.oneOf(changed)[1], seed });
  });

  it.each(isNightly() ? libraryNames() : ['paused-leader'])(
    'from each experiment on %s, and from adding faults to it and shrinking them',
    async (scenario) => {
      const own = libraryPlan(scenario);
      const random = randomFor(scenario, 1);
      for (const [name, one] of experimentPlans(own, random)) reloaded(one, name);
      for (const oneAtATime of [false, true]) {
        const draws = await drawsOf(own, { scenario, oneAtATime });
        if (draws === undefined) continue;
        const runs = numbersTo(2).map((index) => drawRunOfScenario({ around: draws, seed: '1' }, index));
        for (const { plan } of runs)
          for (const one of [plan, ...shrinkSteps(plan, addedFaultPasses(own.timeline.length), random)])
            reloaded(one);
        expectSameRun(random.oneOf(runs));
      }
    },
  );
});

it.each([
  ['zk2 is in group 1 already', 'timeline: [{ at: 1s, partition: [[zk1, zk2], zk2] }]'],
  ['9s is after the end of the fault phase', 'timeline: [{ at: 9s, crash: zk1 }]'],
  ['resume: the list is empty', 'timeline: [{ at: 1s, resume: [] }]'],
  ['minSessionTimeout is above maxSessionTimeout', '  maxSessionTimeout: 2s'],
])('"%s" is an error only in a file that a person wrote', (message, lines) => {
  const text = `duration: 5s\nensemble:\n  servers: 3\n${lines}\n`;
  expect(problemsOf(text)).toMatchObject([{ message }]);
  expect(problemsOf(`generated: true\n${text}`)).toEqual([]);
});

it('the shrinker never tries session timeout limits with which ZooKeeper refuses to start', () => {
  const plan = planOf('ensemble: { servers: 3, tickTime: 50ms, maxSessionTimeout: 2s }\nduration: 5s');
  const tried: RunPlan['ensemble'][] = [];
  shrinkPlan({ plan, fails: ({ ensemble }) => tried.push(ensemble) < 0, hasBudget: () => true });
  expect(tried.length).toBeGreaterThan(0);
  expect(tried.filter((one) => one.minSessionTimeout > one.maxSessionTimeout)).toEqual([]);
});
