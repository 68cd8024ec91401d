/** Long synchronous work that pauses now and then, so that a command can let Node's event loop deliver a signal. */
export type Sliced<Result> = Generator<void, Result, void>;

/** A slice takes at most about a tenth of a second, which is how long Ctrl-C may go unnoticed. */
export const EVENTS_PER_SLICE = 5_000;

/** Does all of the work without pausing. */
export function atOnce<Result>(work: Sliced<Result>): Result {
  let step = work.next();
  while (step.done !== true) step = work.next();
  return step.value;
}
