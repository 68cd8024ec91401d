import { fork, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import type { ProfileName } from '../../../scenarios/fuzz/generator/profiles.ts';
import { HUNG } from './watchdog.ts';

/** The runs of `zabsim fuzz --profile P --seed S`. */
export interface Campaign {
  readonly profile: ProfileName;
  readonly seed: string;
  /** The CPU time after which a run counts as hung. */
  readonly runSeconds: number;
}

export interface Job {
  /** The number of the run in the campaign, from 0. */
  readonly index: number;
  /** Its place in the catalogue, or NO_MUTANT. */
  readonly mutant: number;
  readonly wants: 'failures' | 'fingerprint';
}

export interface Failure {
  /** The name of a broken promise, or `threw`, `hung` or `out of memory`. */
  readonly what: string;
  readonly evidence: readonly string[];
}

export interface Answer {
  /** Empty if the run kept every promise. */
  readonly failures: readonly Failure[];
  readonly fingerprint?: string;
  /** Whether the changed statement was executed. */
  readonly isReached: boolean;
  /** The first answer of a process includes its start. */
  readonly cpuSeconds: number;
}

export type Run = (job: Job) => Promise<Answer>;

/** The default of `zabsim fuzz --run-memory`. */
const HEAP_FLAG = '--max-old-space-size=1024';

/**
 * Gives `use` a new process that makes runs with the build in `root`. If a run ends the process, the next run gets
 * another one.
 */
export async function withRunner<Result>(
  { root, campaign, flags }: { root: string; campaign: Campaign; flags: readonly string[] },
  use: (run: Run) => Promise<Result>,
): Promise<Result> {
  const start = (): ChildProcess =>
    fork(join(root, 'dist/test/tools/mutants/runner-process.js'), [JSON.stringify(campaign)], {
      execArgv: [...flags, HEAP_FLAG],
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
    });
  let child = start();
  try {
    return await use((job) => {
      if (!child.connected) child = start();
      return ask(child, job, campaign);
    });
  } finally {
    child.kill('SIGKILL');
  }
}

function ask(child: ChildProcess, job: Job, { runSeconds }: Campaign): Promise<Answer> {
  const startedMs = performance.now();
  let stderr = '';
  return new Promise((resolve, reject) => {
    const settle = (answer: Answer): void => {
      for (const event of ['message', 'close', 'error']) child.removeAllListeners(event);
      child.stderr?.removeAllListeners('data');
      resolve(answer);
    };
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    child.on('message', settle).on('error', reject);
    child.on('close', (code, signal) => {
      const failure = failureIn(stderr, runSeconds);
      // A process that has ended cannot tell its CPU time. The real time is an upper bound.
      const cpuSeconds = Math.min(runSeconds, (performance.now() - startedMs) / 1000);
      if (failure !== undefined) settle({ failures: [failure], isReached: true, cpuSeconds });
      else reject(new Error(`the process of run ${job.index} ended (${code ?? String(signal)})\n${stderr}`));
    });
    child.send(job);
  });
}

/** Undefined if the run is not to blame for the end of the process. That must not count as a find. */
function failureIn(stderr: string, runSeconds: number): Failure | undefined {
  if (stderr.includes(HUNG)) return { what: 'hung', evidence: [`stopped after ${runSeconds} s of CPU time`] };
  const memory = /FATAL ERROR:.*(?:heap|memory).*/.exec(stderr)?.[0];
  return memory === undefined ? undefined : { what: 'out of memory', evidence: [memory] };
}
