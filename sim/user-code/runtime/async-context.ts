import { AsyncResource } from 'node:async_hooks';

/** The type of Zabsim's own async resources. */
export const CONTEXT_RESOURCE = 'ZABSIM';

/**
 * Returns a function that calls `run` with the stores that each `AsyncLocalStorage` has now. A store that `run` enters
 * does not outlive the call. `AsyncResource.bind` does the same, but takes about five times as long.
 */
export function inThisContext<Args extends unknown[]>(run: (...args: Args) => void): (...args: Args) => void {
  const resource = new AsyncResource(CONTEXT_RESOURCE, { requireManualDestroy: true });
  return (...args) => resource.runInAsyncScope(run, undefined, ...args);
}
