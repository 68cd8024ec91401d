/** The process that makes runs, in the normal build or in the copy with the mutants. It answers one job at a time. */
import { drawnRun } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { runOne } from '../../../scenarios/fuzz/run-one.ts';
import { DEFAULT_STRATEGY } from '../../../scenarios/fuzz/strategies.ts';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { RunnerAnswer, RunnerMessage } from './runner.ts';
import { mutation } from './switch.ts';

/** The CPU time of all threads of this process, since its start. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

let answeredAt = 0;

type Outcome = Pick<RunnerAnswer, 'failures' | 'fingerprint'>;

const threw = (message: string): Outcome => ({
  failures: [{ what: 'threw', evidence: message.split('\n') }],
});

function outcomeOf({ index, wants, ...campaign }: RunnerMessage): Outcome {
  const profile = { ...PROFILE[campaign.profile], ...(!campaign.steps && { steps: 'ignored' as const }) };
  const { plan, seed } = drawnRun({
    draws: { profile, strategy: DEFAULT_STRATEGY, seed: campaign.seed },
    index,
  });
  // The outcome of a campaign's run has no fingerprint.
  if (wants === 'fingerprint')
    return { failures: [], fingerprint: runSimulation(plan, seed, { slices: false }).fingerprint };
  const { broken, error } = runOne(index, seed, plan);
  if (error !== undefined) return threw(error);
  return { failures: broken.map(({ promise, rule = promise, evidence }) => ({ what: rule, evidence })) };
}

/** The generator uses parts of protocol/ too, so a mutant may throw before the run has begun. */
function attempt(job: RunnerMessage): Outcome {
  try {
    return outcomeOf(job);
  } catch (error) {
    return threw(messageOf(error));
  }
}

function answer(job: RunnerMessage): RunnerAnswer {
  mutation.active = job.mutant;
  mutation.isReached = false;
  const outcome = attempt(job);
  const before = answeredAt;
  answeredAt = cpuSeconds();
  return { ...outcome, isReached: mutation.isReached, cpuSeconds: answeredAt - before };
}

process.on('disconnect', () => process.exit());
process.on('message', (job: RunnerMessage) => process.send?.({ result: answer(job) }));
process.send?.({ result: undefined });
