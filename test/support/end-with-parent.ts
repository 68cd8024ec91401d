/**
 * Kills this worker of Vitest when Vitest has ended. Vitest exits on SIGTERM or a closed pipe without ending its
 * workers. A worker notices that only when it sends a message, and not at all if it has just been told to stop.
 */
import { Worker } from 'node:worker_threads';

/** Another thread has to watch, because a simulation does not yield to the event loop. */
const WATCH = `setInterval(() => process.ppid === ${process.ppid} || process.kill(process.pid, 'SIGKILL'), 500)`;

// A worker runs this file again before each test file.
const IS_WATCHED = Symbol.for('zabsim/is-watched');
if (!(IS_WATCHED in process)) new Worker(WATCH, { eval: true, execArgv: [] }).unref();
Reflect.set(process, IS_WATCHED, true);
