import { differentText, sameText } from '../../text/doctor-text.ts';
import { RunComparison } from '../../../sim/run/run-comparison.ts';
import type { CommandLineDeps } from '../deps.ts';
import { ExitStatus } from '../exit-status.ts';
import { loadRun, type OneRunOptions } from '../sources.ts';
import { textStyle } from '../terminal-output.ts';
import { runToEnd, type Run } from '../run-to-end.ts';

export interface DoctorOptions extends OneRunOptions {
  /** The first run is compared with each of the others. */
  readonly runs: number;
  /** Commands of other versions of Node. By default those that are found. */
  readonly node?: readonly string[];
}

/**
 * `zabsim doctor`: checks that a run is the same every time, after other runs in the same process, and on
 * every version of Node. If it is not, it says where the runs diverge and why.
 */
export async function runDoctor(
  deps: CommandLineDeps,
  scenario: string,
  options: DoctorOptions,
): Promise<ExitStatus> {
  const run = await loadRun(deps, scenario, options);
  const style = textStyle(deps);
  let same = '';
  for (let round = 1; round < options.runs; round++) {
    const comparison = new RunComparison();
    const [first, , second] = await runToEnd(
      deps,
      { ...run, options: { slices: false, ...comparison.first } },
      // Another run in between, in case a run changes something that the next one depends on.
      { ...run, seed: `${run.seed}/other ${round}`, options: { slices: false, checkers: false } },
      { ...run, options: { slices: false, ...comparison.second } },
    );
    if (first === undefined || second === undefined) return ExitStatus.INTERRUPTED;
    const difference = comparison.difference();
    if (difference !== undefined) {
      deps.stdout.write(differentText(run, [first, second], difference, style));
      return ExitStatus.INTERNAL_ERROR;
    }
    same = sameText(run, first, options.runs, style);
  }
  deps.stdout.write(same);
  return compareNodes(deps, run, options.node);
}

/**
 * Compares the events of the run in a process of each version of Node with those in another process of the
 * running version.
 */
async function compareNodes(
  { nodeVersions, stdout, stderr }: CommandLineDeps,
  run: Run,
  commands: readonly string[] | undefined,
): Promise<ExitStatus> {
  const [own = 'node', ...found] = nodeVersions.find();
  // The running version is compared with itself first: what depends on the process differs there already.
  for (const command of [own, ...(commands ?? found)]) {
    const version = nodeVersions.versionOf(command);
    if (version === undefined) {
      stderr.write(`${command} is not a Node that can be run\n`);
      return ExitStatus.USAGE;
    }
    const different = await firstDifference(
      nodeVersions.eventsOn(own, run),
      nodeVersions.eventsOn(command, run),
    );
    if (different !== undefined) {
      const { index, first = 'no further event', second = 'no further event' } = different;
      stdout.write(
        `The run differs between two processes. This is a defect of Zabsim. Event ${index + 1} is\n  on Node ${nodeVersions.versionOf(own) ?? own}: ${first}\n  on Node ${version}: ${second}\n`,
      );
      return ExitStatus.INTERNAL_ERROR;
    }
    stdout.write(`The same in other processes, on Node ${version}.\n`);
  }
  return ExitStatus.PASSED;
}

export interface Difference {
  /** The number of the line, from 0. */
  readonly index: number;
  /** Undefined if the text had ended. */
  readonly first: string | undefined;
  readonly second: string | undefined;
}

/** Reads two texts line by line until they differ. Undefined if they are the same. */
export async function firstDifference(
  first: AsyncIterable<string>,
  second: AsyncIterable<string>,
): Promise<Difference | undefined> {
  const [one, two] = [first[Symbol.asyncIterator](), second[Symbol.asyncIterator]()];
  try {
    for (let index = 0; ; index++) {
      const [a, b] = await Promise.all([one.next(), two.next()]);
      const [lineA, lineB] = [a, b].map((next) => (next.done === true ? undefined : next.value));
      if (lineA !== lineB) return { index, first: lineA, second: lineB };
      if (lineA === undefined) return undefined;
    }
  } finally {
    await Promise.all([one.return?.(), two.return?.()]);
  }
}
