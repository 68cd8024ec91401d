/** The program of a worker in a campaign around a scenario. It words the evidence, because only it has the run. */
import { type AroundSetup, AroundTasks } from '../../../scenarios/apps/around/tasks.ts';
import { serveJobs } from '../../../scenarios/fuzz/campaign/serve-jobs.ts';
import { describeFailure } from '../../text/around-evidence.ts';

let tasks: AroundTasks | undefined;

await serveJobs((job) => (tasks ??= new AroundTasks(job.setup as AroundSetup, describeFailure)));
