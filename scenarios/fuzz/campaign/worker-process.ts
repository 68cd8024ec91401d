/** The program of a worker that simulates. */
import { serveJobs } from './serve-jobs.ts';
import { explainRun, makeRun, shrinkRun } from './worker-tasks.ts';

void serveJobs(() => ({ makeRun, explainRun, shrinkRun }));
