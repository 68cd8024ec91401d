import { explainRun } from '../../scenarios/explain/why/explain-run.ts';
import { refuseToGuess } from '../../scenarios/io/release-not-tested.ts';
import { unknownVersionsOf } from '../../sim/model/plan/plan-release.ts';
import { maxRuns } from '../../scenarios/explain/why/explain.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import type { RunRequest } from '../../scenarios/io/run-to-end.ts';
import { counted, grouped } from '../../sim/kernel/numbers.ts';
import { whyJson } from '../formats/command-json.ts';
import { printable } from '../text/layout/display-width.ts';
import { repeatCommand } from '../text/run/reproduce.ts';
import { whyText } from '../text/commands/why-text.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { loadRun, type OneRunOptions, warnOfOtherRun } from './load.ts';
import { withProgress } from './progress.ts';
import { textStyle } from './terminal-output.ts';
import { withShortTokens } from '../../scenarios/explain/replay/token.ts';

export interface WhyOptions extends OneRunOptions {
  readonly futures: number;
  readonly json?: boolean;
}

const CANNOT_RUN_CODE =
  '`zabsim why` cannot run the code of the clients: the file has only what they did in one run';

/** `zabsim why`: finds the moment at which it became likely that a run would break its promise. */
export async function showWhy(
  deps: CommandLineDeps,
  scenario: string,
  options: WhyOptions,
): Promise<ExitStatus> {
  const run = await loadRun(deps, scenario, { ...options, variants: 'warn' });
  await warnOfOtherRun(deps, run);
  return explainAndPrint(deps, run, options);
}

export async function explainAndPrint(
  deps: CommandLineDeps,
  run: RunRequest,
  { futures, json = false }: WhyOptions,
): Promise<ExitStatus> {
  refuseToGuess(unknownVersionsOf(run.plan));
  const { scenario } = run;
  const outcome = await withProgress(deps, 'why  running the scenario', (progress) =>
    explainRun({ ...run, futures }, deps.interruptSignal(), {
      onRecordedClients: () =>
        deps.stderr.write(`${CANNOT_RUN_CODE}, and they repeat that in every future.\n`),
      onRun: (runs) =>
        progress.update(() => `why  ${counted(runs, 'run')} of at most ${grouped(maxRuns(futures))}`),
    }),
  );
  const named = { scenario, seed: run.seed, release: run.plan.release };
  switch (outcome.kind) {
    case 'interrupted':
      return ExitStatus.INTERRUPTED;
    case 'needsCode':
      throw needsCode(outcome.check, run);
    case 'nothingBroken':
      deps.stderr.write(
        `${printable(`${withShortTokens(scenario)} with seed ${run.seed}`)} breaks no promise, so there is nothing to explain\n`,
      );
      return ExitStatus.FAILED;
    case 'explained':
      deps.stdout.write(
        json ? whyJson(named, outcome.explanation) : whyText(named, outcome.explanation, textStyle(deps)),
      );
      return ExitStatus.PASSED;
  }
}

function needsCode(check: string, { scenario, seed, plan: { recorded } }: RunRequest): UsageError {
  const lines = [
    `${CANNOT_RUN_CODE}, and \`${check}\` depends on what they would do in others`,
    `  the operations that led to it: ${repeatCommand('run', { scenario, seed })}`,
    ...(recorded?.test === undefined ? [] : [`  the code itself: ${recorded.test}`]),
  ];
  return new UsageError(lines.map(printable).join('\n'));
}
