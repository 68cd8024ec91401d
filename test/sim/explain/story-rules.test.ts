/** A story marks a step with ▶ if it violates a rule. So no step of correct servers and clients may violate one. */
import { expect, it } from 'vitest';
import { drawnRun } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { DEFAULT_STRATEGY } from '../../../scenarios/fuzz/strategies.ts';
import { is, type Moment, Recording } from '../../../sim/explain/recording.ts';
import { sentencesOf } from '../../../sim/explain/stories/readings.ts';
import { judgedSteps } from '../../../sim/explain/stories/violations.ts';
import type { PlannedRun } from '../../../sim/model/plan/plan.ts';
import { diskReaderOf } from '../../../sim/run/explanations.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { seedCount } from '../../support/nightly.ts';

const RUNS = seedCount({ always: 110, nightly: 1000 });

/** Each txn costs one repetition of the run, so only this many are followed. */
const TXNS_OF_RUN = 4;

/** The last proposals before a crash or a change of the leader, because these are the txns at risk. */
function txnsAtRisk(run: Recording): readonly Moment<'proposed'>[] {
  const turns = run.moments.filter((one) => is(one, 'crashed', 'established', 'purged'));
  const lasts = [...new Set(turns.flatMap((turn) => run.proposalsUpTo(turn).slice(-1)))];
  return lasts.filter((_, index) => index % Math.ceil(lasts.length / TXNS_OF_RUN) === 0);
}

/** Each judged step of the run: undefined if it keeps the rules, or else its text. */
function verdictsIn(planned: PlannedRun): readonly (string | undefined)[] {
  const run = new Recording(planned.plan, true);
  new JudgedRun(planned.plan, planned.seed, { sinks: [run], details: run, checkers: false }).runToEnd();
  return judgedSteps(run, diskReaderOf(planned), txnsAtRisk(run)).map(
    (step) =>
      step.violates &&
      `${planned.seed} at ${step.moment.at}, ${step.violates}: ${step.moment.party} ${sentencesOf(run, step).join('. ')}`,
  );
}

it('no rule of a story fires in a random run of the repaired model', { timeout: 600_000 }, () => {
  const draws = {
    profile: PROFILE.default,
    strategy: DEFAULT_STRATEGY,
    seed: 'story-rules',
  };
  const runs = Array.from({ length: RUNS }, (_, index) => drawnRun({ draws, index })).map((run) => {
    const steps = verdictsIn(run);
    // A setting such as forceSync=no gives a promise up, and the story of that loss rightly has a marked step.
    const givesUp = (): boolean => runSimulation(run.plan, run.seed).promises.some(({ kept }) => !kept);
    return steps.some(Boolean) && givesUp() ? [] : steps;
  });
  expect(runs.flatMap((steps) => steps.find(Boolean) ?? [])).toEqual([]);
  expect(runs.flat().length).toBeGreaterThan(20 * RUNS);
});
