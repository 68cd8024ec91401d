import type { AroundSetup } from '../../../scenarios/apps/fuzz-scenario/tasks.ts';
import { STOP_SIGNALS } from '../../../scenarios/io/signals.ts';
import { nodeDeps } from '../node-deps.ts';
import { runCommandLine } from '../program.ts';

export const main = (): Promise<number> => runCommandLine(nodeDeps(STOP_SIGNALS), process.argv.slice(2));

export async function checkForJunit(): Promise<void> {
  const [folder = '', ...words] = process.argv.slice(2);
  await (await import('../junit/check.ts')).check(folder, words);
}

/** Does the jobs of a campaign around a scenario. The worker words the evidence, because only it has the run. */
export async function serveAroundJobs(): Promise<void> {
  const { AroundTasks } = await import('../../../scenarios/apps/fuzz-scenario/tasks.ts');
  const { serveJobs } = await import('../../../scenarios/fuzz/campaign/serve-jobs.ts');
  const { describeFailure } = await import('../../text/around-evidence.ts');
  let tasks: InstanceType<typeof AroundTasks> | undefined;
  await serveJobs((job) => (tasks ??= new AroundTasks(job.setup as AroundSetup, describeFailure)));
}
