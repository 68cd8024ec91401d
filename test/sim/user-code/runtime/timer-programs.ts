/**
 * Small programs of timers, signals and `Promise`s. Node promises no order between timers of different lengths, or
 * between a timer and an immediate: that depends on how long the callbacks take. So a program notes each callback in
 * a lane, and only the order within a lane counts. All notes of one callback, with its ticks and microtasks, are one
 * lane too.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { createRequire } from 'node:module';
import type * as TimerPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import * as fc from 'fast-check';

/** These copies are made when the module is loaded, as CommonJS code makes them. */
const kept = { setTimeout, clearTimeout, setImmediate, sleep: promisify(setTimeout) };
const promises = { ...(createRequire(import.meta.url)('node:timers/promises') as typeof TimerPromises) };

/** Each way starts one wait. It calls `done` at most once, and returns a function that cancels the wait. */
type Way = (done: (outcome?: unknown) => void, ms: number) => () => void;

function withSignal(
  done: (outcome?: unknown) => void,
  start: (signal: AbortSignal) => Promise<unknown>,
): () => void {
  const controller = new AbortController();
  start(controller.signal).then(done, (error: unknown) =>
    done(`${(error as Error).name} for ${String((error as Error).cause)}`),
  );
  return () => controller.abort('a reason');
}

function onAbort(done: (outcome?: unknown) => void, signal: AbortSignal): () => void {
  const listener = (): void => done((signal.reason as Error).name);
  signal.addEventListener('abort', listener);
  return () => signal.removeEventListener('abort', listener);
}

const cleared =
  <T>(timer: T, clear: (timer: T) => void) =>
  (): void =>
    clear(timer);

const TIMEOUTS = {
  global: (done, ms) => cleared(setTimeout(done, ms, 'an argument'), kept.clearTimeout),
  kept: (done, ms) => cleared(kept.setTimeout(done, ms), (timer) => timer.close()),
  byId: (done, ms) => cleared(Number(setTimeout(done, ms)), clearTimeout),
  interval: (done, ms) => {
    const timer = setInterval(() => {
      clearInterval(timer);
      done();
    }, ms);
    return cleared(timer, clearInterval);
  },
  promise: (done, ms) => withSignal(done, (signal) => promises.setTimeout(ms, 'a value', { signal })),
  promisified: (done, ms) => withSignal(done, (signal) => kept.sleep(ms, 'a value', { signal })),
  scheduler: (done, ms) => withSignal(done, (signal) => promises.scheduler.wait(ms, { signal })),
  iterator: (done, ms) =>
    withSignal(done, async (signal) => {
      for await (const value of promises.setInterval(ms, 'a round', { signal })) return value;
      return undefined;
    }),
  signal: (done, ms) => onAbort(done, AbortSignal.timeout(ms)),
} satisfies Record<string, Way>;

const IMMEDIATES = {
  immediate: (done) => cleared(setImmediate(done, 'an argument'), clearImmediate),
  keptImmediate: (done) => cleared(kept.setImmediate(done), clearImmediate),
  promisedImmediate: (done) => withSignal(done, (signal) => promises.setImmediate('a value', { signal })),
} satisfies Record<string, Way>;

const SOON = {
  tick: (done) => process.nextTick(done),
  microtask: (done) => queueMicrotask(done),
  then: (done) => void Promise.resolve().then(done),
} satisfies Record<string, (done: () => void) => void>;

const WAYS: Readonly<Record<string, Way>> = { ...TIMEOUTS, ...IMMEDIATES };

/** The waits of one step have the same length, so Node ends them in the order of their start. */
export interface Step {
  readonly ms: number;
  readonly waits: readonly Wait[];
}

interface Wait {
  readonly way: string;
  /** After its end, the callback cancels the wait of its step with this index. */
  readonly cancels: number | undefined;
  readonly soon: readonly (keyof typeof SOON)[];
  readonly steps: readonly Step[];
}

function stepsOf(depth: number): fc.Arbitrary<readonly Step[]> {
  if (depth === 0) return fc.constant([]);
  const stepOf = (ways: object): fc.Arbitrary<Step> => {
    const wait = fc.record({
      way: fc.constantFrom(...Object.keys(ways)),
      cancels: fc.option(fc.nat(3), { nil: undefined, freq: 2 }),
      soon: fc.array(fc.constantFrom('tick', 'microtask', 'then'), { maxLength: 3 }),
      steps: stepsOf(depth - 1),
    });
    return fc.record({ ms: fc.nat(3), waits: fc.array(wait, { minLength: 1, maxLength: 4 }) });
  };
  return fc.array(fc.oneof(stepOf(TIMEOUTS), stepOf(IMMEDIATES)), { maxLength: 2 });
}

export const programs = stepsOf(3);

export type Lanes = Record<string, string[]>;

/** Resolves when each wait of the program has ended or is cancelled. */
export async function runProgram(program: readonly Step[]): Promise<Lanes> {
  const lanes: Lanes = {};
  const storage = new AsyncLocalStorage<string>();
  const note = (lane: string, text: string): void =>
    void (lanes[lane] ??= []).push(`${text} in ${storage.getStore()}`);
  const runSteps = (steps: readonly Step[], parent: string): Promise<unknown> =>
    Promise.all(steps.map((step, index) => runStep(step, `${parent}/${index}`)));
  const runStep = ({ ms, waits }: Step, lane: string): Promise<unknown> => {
    const cancels: (() => void)[] = [];
    const start = ({ way, cancels: other, soon, steps }: Wait, index: number): Promise<unknown> =>
      new Promise((resolve) => {
        const name = `${lane}.${index}`;
        const done = (outcome: unknown): void => {
          note(lane, `${name} ends with ${String(outcome)}`);
          for (const kind of soon) SOON[kind](() => note(name, kind));
          if (other !== undefined && other > index) cancels[other]?.();
          inner.push(runSteps(steps, name));
          resolve(undefined);
        };
        const cancel = storage.run(name, () => WAYS[way]?.(done, ms));
        cancels[index] = () => {
          cancel?.();
          resolve(undefined);
        };
      });
    const inner: Promise<unknown>[] = [];
    return Promise.all(waits.map(start))
      .then(() => promises.setImmediate())
      .then(() => Promise.all(inner));
  };
  // The timer of `AbortSignal.timeout` keeps no process alive.
  const alive = setInterval(() => undefined, 1000);
  await runSteps(program, '');
  clearInterval(alive);
  storage.disable();
  return lanes;
}
