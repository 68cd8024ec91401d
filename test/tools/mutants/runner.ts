import { join } from 'node:path';
import { JobProcess, type ProcessError } from '../../../scenarios/fuzz/campaign/job-process.ts';
import type { ProfileName } from '../../../scenarios/fuzz/generator/profiles.ts';
import { DEFAULT_LIMITS } from '../../../reports/cli/option-values.ts';

/** The runs of `zabsim fuzz --profile P --seed S`. */
export interface MutantCampaign {
  readonly profile: ProfileName;
  readonly seed: string;
  /** Whether the runs have step rules. */
  readonly steps: boolean;
  /** The real time after which a run counts as hung. */
  readonly runSeconds: number;
}

export interface RunnerJob {
  /** The number of the run in the campaign, from 0. */
  readonly index: number;
  /** The position of the mutant in the catalogue, or NO_MUTANT. */
  readonly mutant: number;
  readonly wants: 'failures' | 'fingerprint';
}

export interface RunFailure {
  /** The id of a violated rule, or `threw`, `hung` or `out of memory`. */
  readonly what: string;
  readonly evidence: readonly string[];
}

export interface RunnerAnswer {
  /** Empty if the run kept every promise. */
  readonly failures: readonly RunFailure[];
  readonly fingerprint?: string;
  /** Whether the changed statement was executed. */
  readonly isReached: boolean;
  /** The first answer of a process includes its start. */
  readonly cpuSeconds: number;
}

export type MutantRunner = (job: RunnerJob) => Promise<RunnerAnswer>;

/**
 * Gives `use` a new process that makes runs with the sources in `root`. If a run ends the process, the next run gets
 * another one.
 */
export async function withRunner<Result>(
  { root, campaign, flags }: { root: string; campaign: MutantCampaign; flags: readonly string[] },
  use: (run: MutantRunner) => Promise<Result>,
): Promise<Result> {
  const entry = join(root, 'test/tools/mutants/runner-process.ts');
  const { profile, seed, steps, runSeconds } = campaign;
  let child: JobProcess<RunnerMessage> | undefined;
  // A process whose run hangs would not notice that the tool has ended.
  const kill = (): void => void child?.end();
  process.on('exit', kill);
  try {
    return await use(async (job) => {
      const startedMs = performance.now();
      child ??= new JobProcess(entry, flags, DEFAULT_LIMITS.runMemory);
      const reply = await child.reply<RunnerAnswer>({ ...job, profile, seed, steps }, runSeconds * 1000);
      if ('result' in reply) return reply.result;
      await child.end();
      child = undefined;
      // A process that has ended cannot tell its CPU time. The real time is an upper bound.
      const cpuSeconds = Math.min(runSeconds, (performance.now() - startedMs) / 1000);
      return { failures: [failureOfProcess(reply, job)], isReached: true, cpuSeconds };
    });
  } finally {
    process.off('exit', kill);
    await child?.end();
  }
}

export type RunnerMessage = RunnerJob & Pick<MutantCampaign, 'profile' | 'seed' | 'steps'>;

/** Throws if the run is not to blame for the end of the process, because that must not count as a find. */
function failureOfProcess({ kind, error }: ProcessError, { index }: RunnerJob): RunFailure {
  if (kind === 'hung') return { what: 'hung', evidence: [error] };
  if (kind === 'outOfMemory') return { what: 'out of memory', evidence: [error] };
  throw new Error(`the process of run ${index} failed: ${error}`);
}
