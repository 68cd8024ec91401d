/**
 * Calls `crypto.subtle` and waits for the result. Its methods have no synchronous form and need an event loop, so they
 * run in a second thread.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';

/** A `DOMException` and the `code` of an error do not survive the way between threads, so they travel as fields. */
interface Failure {
  readonly name: string;
  readonly message: string;
  readonly code: string | number | undefined;
  readonly isDom: boolean;
}

/** The thread's program. It's passed as text, so the bundle needs no separate file for it. */
const PROGRAM = `
const { port, answered } = require('node:worker_threads').workerData;
const { subtle } = require('node:crypto');
async function answer(work) {
  try {
    port.postMessage({ value: await work() });
  } catch (error) {
    const { name, message, code } = error;
    port.postMessage({ failure: { name, message, code, isDom: error instanceof DOMException } });
  }
  Atomics.store(answered, 0, 1);
  Atomics.notify(answered, 0);
}
port.on('message', ({ name, args }) => answer(() => subtle[name](...args)));
port.on('messageerror', (error) => answer(() => Promise.reject(error)));
`;

interface Thread {
  readonly port: MessagePort;
  readonly answered: Int32Array;
}

/** The first call starts the thread, which then lasts as long as the process. */
let thread: Thread | undefined;

function startThread(): Thread {
  const { port1, port2 } = new MessageChannel();
  const answered = new Int32Array(new SharedArrayBuffer(4));
  const workerData = { port: port2, answered };
  new Worker(PROGRAM, { eval: true, workerData, transferList: [port2], execArgv: [], env: {} }).unref();
  return { port: port1, answered };
}

/** The thread is started in `outside`, so that the run that starts it does not differ from later runs. */
export function callSubtle(
  name: string,
  args: readonly unknown[],
  outside: <T>(work: () => T) => T,
): { readonly value: unknown } | { readonly error: Error } {
  const { port, answered } = (thread ??= outside(startThread));
  // An answer is left over if the watchdog has ended the code that waited for it.
  receiveMessageOnPort(port);
  Atomics.store(answered, 0, 0);
  port.postMessage({ name, args });
  Atomics.wait(answered, 0, 0);
  const answer = receiveMessageOnPort(port)?.message as { value: unknown } | { failure: Failure };
  return 'failure' in answer ? { error: errorOf(answer.failure) } : answer;
}

function errorOf({ name, message, code, isDom }: Failure): Error {
  if (isDom) return new DOMException(message, name);
  const Class = [TypeError, RangeError].find((one) => one.name === name) ?? Error;
  return Object.assign(new Class(message), code === undefined ? {} : { code });
}
