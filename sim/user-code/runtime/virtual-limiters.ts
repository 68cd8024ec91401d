/**
 * Runs `util.throttle` and `util.debounce` in virtual time. Their timers are virtual like all others, but a throttle
 * also reads libuv's clock, and both have state that must not pass from one process or run to the next.
 */
import util from 'node:util';
import { orElse } from '../../kernel/errors.ts';
import { closureVariable } from './closure-variable.ts';
import { processInTurn, realOf, wrapOnce } from './forwarders.ts';
import type { Method, Replacements } from './replacements.ts';

/** Makes each throttled or debounced function that's created from now on have its own state in each process. */
export function splitLimitersByProcess(): void {
  for (const name of ['throttle', 'debounce'])
    wrapOnce(util, name, (real) => {
      const apply = (_real: Method, _self: unknown, args: unknown[]): Method =>
        perProcess(() => real(...args) as Method);
      return new Proxy(real, { apply });
    });
}

/** Real processes would each load the module that calls `create`, so each simulated one gets its own instance too. */
function perProcess(create: () => Method): Method {
  const original = create();
  const instances = new WeakMap<object, Method>();
  const current = (): Method => {
    const process = processInTurn();
    if (process === undefined) return original;
    // `create` throws once the limiter's signal has aborted. The original then rejects each call, as it should.
    return instances.getOrInsertComputed(process, () => orElse(original, create));
  };
  const limiter: Method = new Proxy(original, {
    apply: (_original, self, args: unknown[]) => current().apply(self, args),
    get: (_original, key): unknown => {
      const isGetter = Object.getOwnPropertyDescriptor(original, key)?.get !== undefined;
      return methods.get(key) ?? Reflect.get(isGetter ? current() : original, key);
    },
    set: (_original, key, value) => (methods.delete(key), Reflect.set(original, key, value)),
  });
  const methodOf =
    (name: string): Method =>
    (...args) => {
      const instance = current();
      const result = (Reflect.get(instance, name) as Method)(...args);
      return result === instance ? limiter : result;
    };
  const methods = new Map<PropertyKey, Method>(Object.keys(original).map((name) => [name, methodOf(name)]));
  return limiter;
}

interface TimersBinding {
  readonly getLibuvNow: (this: TimersBinding) => number;
}

/** Node's private object with libuv's clock. The first run looks it up; null means that this Node doesn't offer it. */
let binding: TimersBinding | null | undefined;

function findBinding(): TimersBinding | null {
  const throttle = Reflect.get(util, 'throttle') as Method | undefined;
  const found = throttle && closureVariable(realOf(throttle), 'timersBinding');
  return (found as TimersBinding | undefined) ?? null;
}

/**
 * A throttle that was created before Zabsim was loaded has one state for all runs. So each run's clock starts more than
 * the longest interval after the previous one's, and far below the real clock: both then find the last interval over.
 */
let originMs = -(2 ** 52);

/** Gives throttles the virtual time. Node's real timer lists read the same function, and keep getting the real time. */
export function throttleClock(
  elapsedMs: () => number,
  isStartingTimer: () => boolean,
): readonly Replacements[] {
  if (binding === undefined) binding = findBinding();
  if (binding === null) return [];
  const of = binding;
  const real = of.getLibuvNow;
  const origin = (originMs += 2 ** 32);
  const getLibuvNow = (): number => {
    // PERF: reading the caller for each new timer took about 2% of a `check` whose clients poll.
    if (isStartingTimer()) return real.call(of);
    const caller = util.getCallSites(2, { sourceMap: false })[1]?.scriptName;
    return caller === 'node:internal/util/throttle' ? origin + Math.floor(elapsedMs()) : real.call(of);
  };
  return [[of, { getLibuvNow }]];
}
