import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import { isPromise, PROMISES, promiseWords } from '../../../sim/judge/checkers/promise-names.ts';
import { isBroken, type PromiseResult, type RunResult } from '../../../sim/model/trace/result.ts';
import { reproduction } from './reproduction.ts';
import { runningTest, type RunningTest } from '../runners/running-test.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import { untestedLines } from '../../text/run/outcome-text.ts';
import { originOf } from '../origin.ts';
import { drawOf } from './property.ts';
import { everything, isExpectation } from './unread-failures.ts';
import { expectationsText, failureText, isKept, promiseText, resultOf } from './explain.ts';

/** The test runner calls `message` only if the test fails. */
export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/** The runner's `this` in a matcher. */
export interface MatcherContext extends Pick<RunningTest, 'folder'> {
  /** The matcher is negated with `not`. */
  readonly isNot?: boolean | undefined;
}

/** The runner's `this` also names a test, but that can be the wrong one if tests run concurrently. */
const testOf = ({ folder }: MatcherContext): RunningTest => ({ ...runningTest(), folder });

export function toKeepEveryPromise(this: MatcherContext, received: unknown): MatcherResult {
  const result = resultOf(received);
  originOf(result)?.unread.lookAt(everything);
  if (isUndecided(result)) return failsBothWays(this, () => failureText(result, testOf(this)));
  const pass = result.verdict === 'kept' && result.promises.every(isKept);
  return {
    pass,
    message: () =>
      pass
        ? `expected a promise to be broken, but all ${result.promises.length} were kept\n${reproduction(result, testOf(this))}`
        : failureText(result, testOf(this)),
  };
}

export function toKeepPromise(this: MatcherContext, received: unknown, name: string): MatcherResult {
  const result = resultOf(received);
  const promise = promiseOf(result, name);
  const pass = isKept(promise);
  if (pass && isUndecided(result)) return failsBothWays(this, () => failureText(result, testOf(this)));
  const untested = askFor(result, name);
  if (untested !== undefined)
    return failsBothWays(this, () => `${untested}\n${reproduction(result, testOf(this))}`);
  return {
    pass,
    message: () =>
      pass
        ? `expected ${promiseWords(name)} not to be kept: ${keptText(promise)}\n${reproduction(result, testOf(this))}`
        : `${promiseText(promise, result)}\n${reproduction(result, testOf(this), isBroken(promise) ? name : undefined)}`,
  };
}

/** Whether the run is red although nothing has failed. */
const isUndecided = ({ notShown, failsStrict }: RunResult): boolean => (notShown ?? failsStrict) === true;

/** A run that has shown nothing fails a matcher and its negation alike. */
const failsBothWays = ({ isNot = false }: MatcherContext, message: () => string): MatcherResult => ({
  pass: isNot,
  message,
});

/**
 * A promise that a test names should be exercised by the run. If it was not, this returns the reason. In a property, it
 * leaves the decision to the totals of all runs.
 */
function askFor(result: RunResult, promise: string): string | undefined {
  const origin = originOf(result);
  const found = origin && result.outcomes.find(({ name }) => name === promise);
  if (origin === undefined || found?.remark === undefined) return undefined;
  const parts = [{ ...found, remark: undefined }];
  const [line = ''] = untestedLines(parts);
  const property = drawOf(origin.plan)?.attempt.property;
  if (property === undefined) return line;
  property.series.addParts(parts);
  return undefined;
}

export function toBreakPromise(this: MatcherContext, received: unknown, name: string): MatcherResult {
  const result = resultOf(received);
  const promise = promiseOf(result, name);
  const pass = isBroken(promise);
  return {
    pass,
    message: () =>
      pass
        ? `${promiseText(promise, result)}\n${reproduction(result, testOf(this), name)}`
        : `expected ${promiseWords(name)} to be broken: ${keptText(promise)}\n${reproduction(result, testOf(this))}`,
  };
}

/** Fails if there are no expectations, because they have probably been forgotten. */
export function toMeetEveryExpectation(this: MatcherContext, received: unknown): MatcherResult {
  const result = resultOf(received);
  const { expectations } = result;
  originOf(result)?.unread.lookAt((reason) => isExpectation(reason) && reason.outcome === 'failed');
  const pass = expectations.length > 0 && expectations.every(({ met }) => met);
  if (pass && isUndecided(result)) return failsBothWays(this, () => failureText(result, testOf(this)));
  return { pass, message: () => `${expectationsText(result)}\n${reproduction(result, testOf(this))}` };
}

/** Fails even if the run is excused from liveness, as when no quorum can start. `toKeepPromise` accepts that. */
export function toBeLive(this: MatcherContext, received: unknown): MatcherResult {
  const result = resultOf(received);
  const { live } = result.liveness;
  lookAtFailure(result, 'liveness');
  if (live && isUndecided(result)) return failsBothWays(this, () => failureText(result, testOf(this)));
  return { pass: live, message: () => `${livenessText(result)}\n${reproduction(result, testOf(this))}` };
}

const lookAtFailure = (result: RunResult, name: string): void =>
  originOf(result)?.unread.lookAt((reason) => reason.name === name && reason.outcome === 'failed');

/** Finds the promise or check that a matcher names, and notes that the test has looked at it. */
function promiseOf(result: RunResult, name: string): PromiseResult {
  const { promises } = result;
  lookAtFailure(result, name);
  const promise = promises.find((promise) => promise.name === name);
  if (promise !== undefined) return promise;
  const names = promises.length > 0 ? promises.map((promise) => promise.name) : PROMISES;
  const nearest = nearestWord(name, names);
  const hint = nearest === undefined ? '' : `; did you mean ${nearest}?`;
  throw new TypeError(
    isPromise(name)
      ? `the result does not contain ${name}`
      : `there is no promise \`${name}\`: expected one of ${names.join(', ')}${hint}`,
  );
}

/** Says why a promise does not count as broken. */
function keptText({ checked, voidedBy, unknown }: PromiseResult): string {
  if (unknown !== undefined) return `it is not judged: ${unknown}`;
  if (voidedBy !== undefined) return `it is not promised after ${voidedBy}`;
  return checked === 0 ? 'nothing in this run could have broken it' : `it was kept, in ${checked} checks`;
}

function livenessText({ liveness: { live, atMs, excuse }, servers }: RunResult): string {
  if (live)
    return `live: a write was answered after all faults had ended, at ${clockTime(fromMs(atMs ?? 0))}`;
  const states = servers.map(({ name, state }) => `${name} ${state}`).join(', ');
  return `not live: no write was answered after all faults had ended${excuse === undefined ? '' : ` (${excuse})`}\n  ${states}`;
}
