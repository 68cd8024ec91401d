import { isAbsolute } from 'node:path';
import {
  nodeCommand,
  testCommand,
  repeatCommand,
  repeatLines,
  type Shell,
} from '../../text/run/reproduce.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { chosenZone } from '../../../sim/user-code/runtime/virtual-locale.ts';
import { originOf } from '../origin.ts';
import type { RunningTest } from '../runners/running-test.ts';
import { failureFilePath, fromHere, NEEDS_FILE, savedLines } from './failure-file.ts';
import { localeHint } from './locale-hint.ts';
import { type Draw, drawOf } from './property.ts';
import { givenToken, REPEAT, tokenOfDraw, tokenOfTest, WITHOUT_PROPERTY } from './repeat-token.ts';
import { failuresOfRun, recordingOf } from '../../../scenarios/explain/replay/recording.ts';
import { scenarioHash } from '../../../scenarios/explain/replay/token-plan.ts';
import { failedAgainText, type Recording } from '../../text/commands/repeated-test-text.ts';
import { repeatOfRun } from '../../text/run/run-token.ts';

/**
 * Returns the lines that say how to repeat a run, and saves a run that no scenario file describes. `promise` is the
 * broken promise, if there is one.
 */
export function reproduction(result: RunResult, test: RunningTest, promise?: string): string {
  const origin = originOf(result);
  const { seed, scenario, config, fingerprint } = result;
  if (origin === undefined)
    return repeatLines({ command: repeatCommand('run', result), fingerprint }).join('\n');
  const { plan } = origin;
  if (origin.isFile && !origin.hasCode) {
    const files = { scenario: inProject(scenario), config: config && inProject(config) };
    const inputs = () => ({
      ...files,
      hash: scenarioHash({ ...plan, release: origin.ownRelease }),
      release: origin.release,
    });
    return repeatLines(repeatOfRun({ plan, result, inputs })).join('\n');
  }
  // The failure file replays the recorded actions of the user's clients. Only the test can run their code again.
  const file = { scenario: failureFilePath(fingerprint, test, promise), seed, fingerprint };
  const draw = drawOf(plan);
  const token = draw === undefined ? tokenOfTest(plan, result) : shownToken(draw, result);
  const command = commandWithToken(test, token);
  const failure = failuresOfRun(result).find((one) => one.promise === promise);
  const recorded = failure && {
    ...recordingOf(plan, result, failure),
    test: origin.hasCode ? command : undefined,
  };
  return [
    ...localeHint(result),
    savedLines({ ...plan, ...(recorded && { recorded }) }, file, test),
    ...answerLines(draw, result),
    ...(command === undefined
      ? [`  again  ${repeatCommand('run', file)}  ${NEEDS_FILE}`]
      : commandLines(test, token, result, draw)),
  ].join('\n');
}

/** The lines that say how to repeat a generated run whose property failed otherwise, as by its own assertion. */
export function repetition(draw: Draw, test: RunningTest): readonly string[] {
  const { result } = draw.attempt;
  const lines = commandLines(test, shownToken(draw, result), result, draw);
  return lines.length === 0 ? [] : [...localeHint(result), ...answerLines(draw, result), ...lines];
}

function shownToken(draw: Draw, result: RunResult | undefined): string {
  draw.attempt.shownToken = tokenOfDraw(draw, result);
  return draw.attempt.shownToken;
}

/** If this run repeats the one in ZABSIM_REPEAT, returns a line that says whether it has failed in the same way. */
function answerLines(draw: Draw | undefined, result: RunResult | undefined): readonly string[] {
  const recorded = draw === undefined ? recordingOfTest(result?.seed) : draw.recorded;
  return recorded === undefined || result === undefined ? [] : [failedAgainText(recorded, result)];
}

function recordingOfTest(seed: string | undefined): Recording | undefined {
  const token = givenToken();
  return token?.test === WITHOUT_PROPERTY && token.recorded.seed === seed ? token.recorded : undefined;
}

const ownShell = (): Shell => (process.platform === 'win32' ? 'windows' : 'sh');

/** The command that reproduces the failure, for the shell of this machine. */
function commandLines(
  test: RunningTest,
  token: string,
  result: RunResult | undefined,
  draw: Draw | undefined,
): readonly string[] {
  const command = commandWithToken(test, token);
  if (command === undefined) return [];
  const lacksArguments = Object.values(draw?.attempt.others ?? {}).includes(null);
  return [
    ...repeatLines({ command, fingerprint: result?.fingerprint }),
    ...(lacksArguments
      ? [
          "JSON cannot hold some arguments of the property: to repeat those, use fast-check's `seed` and `path`",
        ]
      : []),
  ];
}

/** Makes a path inside the current folder relative, so that a printed command also works in another checkout. */
function inProject(path: string): string {
  const inside = isAbsolute(path) ? fromHere(path) : path;
  return inside.startsWith('..') ? path : inside;
}

/** The command that runs the test again, with the variables that make it the same run. */
function commandWithToken(test: RunningTest, token: string): string | undefined {
  const command = commandOfTest(test);
  const { ZABSIM_SEED = '' } = process.env;
  const TZ = chosenZone();
  const variables = {
    [REPEAT]: token,
    ...(ZABSIM_SEED !== '' && { ZABSIM_SEED }),
    ...(TZ !== undefined && { TZ }),
  };
  return command && withVariables(variables, command);
}

/** The command with these environment variables. The form for Windows is the same in PowerShell and in cmd.exe. */
function withVariables(variables: Readonly<Record<string, string>>, command: string): string {
  const entries = Object.entries(variables);
  if (ownShell() === 'windows')
    return `cmd /c "${entries.map(([name, value]) => `set ${name}=${value}&& `).join('')}${command}"`;
  const quoted = (value: string): string =>
    /^[\w./:+-]+$/.test(value) ? value : `'${value.replaceAll("'", `'\\''`)}'`;
  return [...entries.map(([name, value]) => `${name}=${quoted(value)}`), command].join(' ');
}

/** Whether Node has the flag `--experimental-vm-modules`, which Jest needs for ES modules. */
const hasVmModules = (): boolean => 'SourceTextModule' in process.getBuiltinModule('node:vm');

/** The command that runs the test again, with the runner that runs it now. */
function commandOfTest({ runner, testPath, currentTestName }: RunningTest): string | undefined {
  const {
    env,
    execArgv,
    argv: [, script, ...words],
  } = process;
  if (testPath !== undefined && (runner === 'vitest' || runner === 'jest'))
    return testCommand(
      fromHere(testPath),
      currentTestName,
      runner === 'jest' && hasVmModules() ? 'jestForModules' : runner,
      ownShell(),
    );
  if (script === undefined) return undefined;
  const file = fromHere(script);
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
