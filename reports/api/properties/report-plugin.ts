/** A fast-check plugin that puts Zabsim's report at the top of the error of `fc.assert`. */
import * as fc from 'fast-check';
import { asError } from '../../../sim/kernel/errors.ts';
import { explain } from '../matchers/explain.ts';
import type { Draw } from '../matchers/property.ts';
import { repetition } from '../matchers/reproduction.ts';
import { runningTest } from '../runners/running-test.ts';
import { drawIn, SHRINKING_STOPPED } from './property-runs.ts';

export const reportPlugin = (): fc.PluginInstance<unknown> => ({
  onAllRunsComplete(details) {
    const draw = drawIn(details.counterexample);
    // With `noDefaultPlugins`, the test asks `assert` not to throw.
    return draw === undefined || details.runConfiguration.noDefaultPlugins
      ? undefined
      : report(details, draw);
  },
});

/** The stack frames of fast-check, which only calls the property. */
const FAST_CHECK_FRAME = /\n\s+at .*[/\\]fast-check(?:-copy\.cjs|-module\.mjs|[/\\]).*/g;

const INTERRUPTED = "Shrinking stopped at fast-check's time limit; raise it for a smaller counterexample.";

/**
 * Throws the error of a failed property, with Zabsim's report at the top. If the test's own error has that report
 * already, it is not set as `cause`, because Vitest would print it twice. Only its stack is kept, to point at the test.
 */
async function report(details: fc.RunDetails<unknown>, draw: Draw): Promise<never> {
  const cause = details.errorInstance;
  const { message, stack, hasEvidence } = partsOf(cause, draw);
  const stopped = draw.isOutOfTime ? [SHRINKING_STOPPED] : details.interrupted ? [INTERRUPTED] : [];
  const failure = failureOf(cause, draw);
  // fast-check's own report adds something if the property has other arguments, or if no report lists the faults.
  const { result, shownToken } = draw.attempt;
  const hasReport = shownToken !== undefined && result !== undefined && result.verdict !== 'kept';
  const isTokenEnough = hasReport && [details.counterexample].flat().length === 1;
  const isAsked = details.verbose !== fc.VerbosityLevel.None;
  const footer = [...stopped, ...(isTokenEnough && !isAsked ? [] : [await defaultMessage(details)])];
  const text = [failure, ...(footer.length > 0 ? ['', ...footer] : [])].join('\n');
  const error = new Error(text, hasEvidence ? {} : { cause });
  if (hasEvidence) error.stack = stack.replace(message, () => text).replace(FAST_CHECK_FRAME, '');
  throw error;
}

/** The message of what a property has thrown, followed by Zabsim's report unless the message contains that. */
export function failureOf(thrown: unknown, draw: Draw): string {
  const { message, hasEvidence } = partsOf(thrown, draw);
  return hasEvidence ? message : [message, ...evidenceOf(draw)].join('\n');
}

function partsOf(thrown: unknown, { attempt: { shownToken } }: Draw) {
  // In Jest, the errors of Node's own modules are no instances of `Error`.
  const { message: given, stack = '' } = Object(thrown) as { message?: unknown; stack?: string };
  const message = typeof given === 'string' ? given : fc.stringify(thrown);
  return { message, stack, hasEvidence: shownToken !== undefined && message.includes(shownToken) };
}

function evidenceOf(draw: Draw): readonly string[] {
  const { result } = draw.attempt;
  return result === undefined || result.verdict === 'kept'
    ? repetition(draw, runningTest())
    : [explain(result)];
}

/** fast-check's own message for a failure. It has no function for that, only a plugin that throws the message. */
async function defaultMessage(details: fc.RunDetails<unknown>): Promise<string> {
  try {
    await fc.defaultReporter()(0, new Map()).onAllRunsComplete?.(details);
    return '';
  } catch (error) {
    return asError(error).message;
  }
}
