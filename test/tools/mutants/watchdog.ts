/** A thread that ends its process if a run hangs. The thread that makes the run can't notice that. */
import { writeSync } from 'node:fs';
import { isMainThread, Worker, workerData } from 'node:worker_threads';

export const HUNG = 'the run has used up its CPU time';

const POLL_MS = 250;

/** Of all threads of this process, since its start. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Returns a function that gives the process this much more CPU time. */
export function startWatchdog(): (seconds: number) => void {
  const deadline = new Float64Array(new SharedArrayBuffer(Float64Array.BYTES_PER_ELEMENT)).fill(Infinity);
  new Worker(new URL(import.meta.url), { workerData: { deadline }, execArgv: [] }).unref();
  return (seconds) => void deadline.fill(cpuSeconds() + seconds);
}

function watch(deadline: Float64Array): void {
  setInterval(() => {
    if (cpuSeconds() < (deadline[0] ?? Infinity)) return;
    writeSync(2, `${HUNG}\n`);
    process.kill(process.pid, 'SIGKILL');
  }, POLL_MS);
}

const { deadline } = (workerData ?? {}) as { deadline?: Float64Array };
if (!isMainThread && deadline !== undefined) watch(deadline);
