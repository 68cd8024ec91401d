import { createHash } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import {
  nodeCommand,
  reproduceCommand,
  testCommand,
  viewCommand,
  viewFileCommand,
} from '../../text/reproduce.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import { CannotWrite, writeWhole, writing } from '../../../scenarios/io/whole-file.ts';
import { originOf } from '../simulate.ts';
import { explained, isDrawn, noteTimeLimit, REPEAT, type VitestTask } from './property.ts';

const FAILURES = '.zabsim/failures';

/** The test that has failed. Failure files are named after the test. */
export interface RunningTest {
  readonly testPath?: string | undefined;
  readonly currentTestName?: string | undefined;
  readonly task?: VitestTask | undefined;
  /** The parent of the folder `.zabsim`. By default the current folder. */
  readonly folder?: string;
}

/** Asks the `expect` of Vitest or Jest, without importing either. Other runners do not say which test runs. */
export function runningTest(): RunningTest {
  const globals = globalThis as unknown as Record<
    string | symbol,
    { getState?: () => RunningTest } | undefined
  >;
  return (globals[Symbol.for('expect-global')] ?? globals.expect)?.getState?.() ?? {};
}

/**
 * Returns the lines that say how to reproduce a run, and saves a plan that does not come from a file. `promise` is the
 * broken promise, if there is one.
 */
export function reproduction(result: RunResult, test: RunningTest, promise?: string): string {
  noteTimeLimit(test.task);
  const origin = originOf(result);
  const { seed, scenario, config } = result;
  if (origin === undefined) return `  again  ${reproduceCommand(result)}`;
  if (origin.isFile && !origin.hasCode)
    return `  again  ${reproduceCommand({ scenario, config, seed, release: origin.release })}`;
  explained.add(origin.plan.timeline);
  // The file repeats what the code of the test did. Only the test itself can run the code again.
  const file = { scenario: failureFilePath(result.fingerprint, test, promise), seed };
  const command = origin.hasCode ? commandOfTest(test) : undefined;
  // Without a broken promise, the file records no seed.
  const variables = { [REPEAT]: file.scenario, ...(promise === undefined && { ZABSIM_SEED: seed }) };
  const testAgain =
    command !== undefined && isDrawn(origin.plan) ? withVariables(variables, command) : command;
  try {
    const { version, build, fingerprint } = result;
    const recorded =
      promise === undefined
        ? {}
        : { recorded: { seed, promise, version, build, fingerprint, test: testAgain } };
    save({ ...origin.plan, ...recorded }, file, test);
    const view = promise === undefined ? viewCommand(file) : viewFileCommand(file.scenario);
    return [
      `  saved  ${file.scenario}`,
      `  again  ${testAgain ?? reproduceCommand(file)}`,
      ...(origin.hasCode ? [`  view   ${view}`] : []),
    ].join('\n');
  } catch (error) {
    return notSaved(seed, error);
  }
}

/**
 * Saves a drawn run whose property has failed over something other than a promise, such as an assertion of the test.
 * Returns the line that says how to repeat the run.
 */
export function repetition(plan: RunPlan, seed: string, test: RunningTest): string {
  const file = { scenario: failureFilePath(`${seed} ${plan.name}`, test), seed };
  const command = commandOfTest(test);
  try {
    save({ ...plan, recorded: undefined }, file, test);
    if (command === undefined) return `  saved  ${file.scenario}`;
    return `  again  ${withVariables({ [REPEAT]: file.scenario, ZABSIM_SEED: seed }, command)}`;
  } catch (error) {
    return notSaved(seed, error);
  }
}

/** A folder that cannot be written must not hide the evidence. */
function notSaved(seed: string, error: unknown): string {
  if (!(error instanceof CannotWrite)) throw error;
  return `  the run with the seed ${seed} was not saved: ${error.message}`;
}

/** The command with these environment variables. The form for Windows is the same in PowerShell and in cmd.exe. */
function withVariables(variables: Readonly<Record<string, string>>, command: string): string {
  const entries = Object.entries(variables);
  if (process.platform === 'win32')
    return `cmd /c "${entries.map(([name, value]) => `set ${name}=${value}&& `).join('')}${command}"`;
  const quoted = (value: string): string =>
    /^[\w./-]+$/.test(value) ? value : `'${value.replaceAll("'", `'\\''`)}'`;
  return [...entries.map(([name, value]) => `${name}=${quoted(value)}`), command].join(' ');
}

/** The command that runs the test again, with the runner that runs it now. */
function commandOfTest({ testPath, currentTestName }: RunningTest): string | undefined {
  const {
    env,
    execArgv,
    argv: [, script, ...words],
  } = process;
  // The runner reads the name as a pattern. Windows cannot pass quotes through `cmd /c`, so the pattern must need none.
  const name =
    process.platform === 'win32'
      ? currentTestName?.replaceAll(' > ', ' ').replace(/\W/g, '.')
      : currentTestName;
  if (testPath !== undefined)
    return testCommand(relative('', testPath), name, 'JEST_WORKER_ID' in env ? 'jest' : 'vitest');
  if (script === undefined) return undefined;
  const file = relative('', script);
  if (!('NODE_TEST_CONTEXT' in env)) return nodeCommand([...execArgv, file, ...words]);
  // Only the options that load the code are kept, because Node's runner may pass dozens of others to its processes.
  const loads = /^(?:-r|--(?:experimental-)?(?:import|require|loader))(?:=|$)/;
  const options = execArgv.filter((word, index) =>
    word.startsWith('-')
      ? loads.test(word) || /^--experimental-\w+-types$/.test(word)
      : loads.test(execArgv[index - 1] ?? ''),
  );
  return nodeCommand([...options, '--test', file]);
}

/**
 * There is one file per test and promise. While fast-check shrinks a property, it fails many times, and the
 * last failure, which remains, is the smallest. Tests without a name get one file per run, so that they do not
 * replace each other's.
 */
function failureFilePath(run: string, test: RunningTest, promise = 'test'): string {
  const hash = createHash('sha256')
    .update(JSON.stringify([test.testPath ?? process.argv[1], test.currentTestName ?? run]))
    .digest('hex');
  return join(test.folder ?? '', FAILURES, `${hash.slice(0, 8)}-${fileName(promise)}.yaml`);
}

function save(
  plan: RunPlan,
  file: { readonly scenario: string; readonly seed: string },
  test: RunningTest,
): void {
  const header = `From the test: ${test.currentTestName ?? plan.name}\nThe same run: ${reproduceCommand(file)}`;
  writing(file.scenario, () => mkdirSync(dirname(file.scenario), { recursive: true }));
  writeWhole(file.scenario, writeScenario(plan, header));
}

/** The user's own checks may have any name, so characters that are unsafe in a file name are replaced. */
const fileName = (promise: string): string => promise.toLowerCase().replace(/[^a-z0-9]+/g, '-');
