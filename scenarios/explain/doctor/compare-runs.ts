/** Checks that a run is the same every time: in this process, in other processes, and on other versions of Node. */
import { OLDEST_NODE } from '../../../sim/run/version.ts';
import { RunComparison, type RunDifference } from '../../../sim/run/run-comparison.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { defined } from '../../../protocol/assert.ts';
import { runSideBySide, type RunRequest } from '../../io/run-to-end.ts';
import { eventsOnNode, nodeVersion } from './node-versions.ts';

type RepeatOutcome =
  | { readonly kind: 'same'; readonly result: RunResult }
  | {
      readonly kind: 'different';
      readonly results: readonly [RunResult, RunResult];
      readonly difference: RunDifference;
    }
  | { readonly kind: 'interrupted' };

/** Makes `runs - 1` pairs of the run in this process, at least one, and compares their events and random draws. */
export async function compareRepeatedRuns(
  given: RunRequest,
  runs: number,
  signal: AbortSignal,
): Promise<RepeatOutcome> {
  // The JVM of Java clients holds one run at a time.
  const run = given.plan.java === undefined ? given : { ...given, eventsPerSlice: Infinity };
  let result: RunResult | undefined;
  for (let round = 1; round < runs; round++) {
    const comparison = new RunComparison();
    const results = await runSideBySide(
      [
        { ...run, options: { slices: false, ...comparison.first } },
        // Another run comes in between, in case a run changes something that the next one depends on.
        { ...run, seed: `${run.seed}/other ${round}`, options: { slices: false, checkers: false } },
        { ...run, options: { slices: false, ...comparison.second } },
      ],
      signal,
    );
    const [first, , second] = results ?? [];
    if (first === undefined || second === undefined) return { kind: 'interrupted' };
    const difference = comparison.difference();
    if (difference !== undefined) return { kind: 'different', results: [first, second], difference };
    result = first;
  }
  return { kind: 'same', result: defined(result, 'the result of at least two runs') };
}

type NodeOutcome =
  | { readonly kind: 'same'; readonly version: string }
  | { readonly kind: 'different'; readonly version: string; readonly difference: LineDifference }
  | { readonly kind: 'notNode' }
  | { readonly kind: 'tooOld'; readonly version: string }
  | { readonly kind: 'interrupted' };

/** Compares the events of a run in a process of `command` with those in a new process of the running Node. */
export async function compareWithNode(
  run: RunRequest,
  command: string,
  signal: AbortSignal,
): Promise<NodeOutcome> {
  const version = nodeVersion(command);
  if (version === undefined) return { kind: 'notNode' };
  if (Number.parseInt(version, 10) < OLDEST_NODE) return { kind: 'tooOld', version };
  try {
    const difference = await firstDifference(
      eventsOnNode(process.execPath, run, signal),
      eventsOnNode(command, run, signal),
    );
    if (signal.aborted) return { kind: 'interrupted' };
    return difference === undefined ? { kind: 'same', version } : { kind: 'different', version, difference };
  } catch (error) {
    if (signal.aborted) return { kind: 'interrupted' };
    throw error;
  }
}

export interface LineDifference {
  /** The number of the line, from 0. */
  readonly index: number;
  /** The line in each text. Undefined if that text had already ended. */
  readonly first: string | undefined;
  readonly second: string | undefined;
}

/** Reads two texts line by line until they differ. Returns undefined if they are the same. */
async function firstDifference(
  first: AsyncGenerator<string, undefined>,
  second: AsyncGenerator<string, undefined>,
): Promise<LineDifference | undefined> {
  try {
    for (let index = 0; ; index++) {
      const [{ value: one }, { value: other }] = await Promise.all([first.next(), second.next()]);
      if (one !== other) return { index, first: one, second: other };
      if (one === undefined) return undefined;
    }
  } finally {
    await Promise.all([first.return(undefined), second.return(undefined)]);
  }
}
