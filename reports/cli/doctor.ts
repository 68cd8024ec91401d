import { compareRepeatedRuns, compareWithNode } from '../../scenarios/explain/doctor/compare-runs.ts';
import { refuseToGuess } from '../../scenarios/io/release-not-tested.ts';
import { unknownVersionsOf } from '../../sim/model/plan/plan-release.ts';
import { nodesInPath } from '../../scenarios/explain/doctor/node-versions.ts';
import type { RunRequest } from '../../scenarios/io/run-to-end.ts';
import type { JavaClients } from '../../sim/model/plan/java-clients.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { OLDEST_NODE } from '../../sim/run/version.ts';
import { joinLines } from '../text/layout/display-width.ts';
import { unrepeatableText } from '../text/explanations/java-evidence-text.ts';
import { uncontrolledCautions } from '../text/findings/cautions.ts';
import { findingsLines } from '../text/findings/findings-text.ts';
import { differentOnNodeText, differentText, sameText } from '../text/commands/doctor-text.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { loadRun, type OneRunOptions } from './load.ts';
import { withProgress } from './progress.ts';
import { textStyle } from './terminal-output.ts';

interface DoctorOptions extends OneRunOptions {
  readonly runs: number;
  /** Commands of other versions of Node. By default those in PATH. */
  readonly node?: readonly string[];
}

/**
 * `zabsim doctor`: checks that a run is the same every time, after other runs in the same process, and on every version
 * of Node. If a run differs, the command says where and why.
 */
export async function runDoctor(
  deps: CommandLineDeps,
  scenario: string,
  options: DoctorOptions,
): Promise<ExitStatus> {
  const run = await loadRun(deps, scenario, { ...options, variants: 'warn' });
  refuseToGuess(unknownVersionsOf(run.plan));
  const outcome = await withProgress(deps, `doctor  repeating ${scenario}`, () =>
    compareRepeatedRuns(run, options.runs, deps.interruptSignal()),
  );
  if (outcome.kind === 'interrupted') return ExitStatus.INTERRUPTED;
  if (outcome.kind === 'different') {
    deps.stdout.write(differentText(run, outcome.results, outcome.difference, textStyle(deps)));
    return run.plan.java === undefined ? ExitStatus.INTERNAL_ERROR : ExitStatus.NOT_REPRODUCED;
  }
  deps.stdout.write(sameText(run, outcome.result, options.runs, textStyle(deps)));
  if (run.plan.java !== undefined) return checkNewJvm(deps, run.plan, run.plan.java, outcome.result);
  // Start with this version of Node: a run that differs in any new process is then not blamed on another version.
  for (const command of [process.execPath, ...(options.node ?? nodesInPath(deps.env.PATH))]) {
    const status = await checkNode(deps, run, command);
    if (status !== ExitStatus.PASSED) return status;
  }
  return ExitStatus.PASSED;
}

function checkNewJvm(deps: CommandLineDeps, plan: RunPlan, java: JavaClients, result: RunResult): ExitStatus {
  const isSame = java.isRepeatable(plan, result);
  const [verdict = `The same in a new JVM, on Java ${java.recorded.jdk}.`] = unrepeatableText(
    'The run',
    { repeatable: isSame },
    true,
  );
  deps.stdout.write(joinLines([verdict, ...findingsLines(uncontrolledCautions(result), textStyle(deps))]));
  return isSame ? ExitStatus.PASSED : ExitStatus.NOT_REPRODUCED;
}

async function checkNode(deps: CommandLineDeps, run: RunRequest, command: string): Promise<ExitStatus> {
  const outcome = await withProgress(deps, `doctor  comparing with ${command}`, () =>
    compareWithNode(run, command, deps.interruptSignal()),
  );
  switch (outcome.kind) {
    case 'interrupted':
      return ExitStatus.INTERRUPTED;
    case 'notNode':
      deps.stderr.write(`${command} is not a Node that can be run\n`);
      return ExitStatus.USAGE;
    case 'tooOld':
      deps.stderr.write(`${command} is Node ${outcome.version}, but Zabsim needs ${OLDEST_NODE} or later\n`);
      return ExitStatus.USAGE;
    case 'different':
      deps.stdout.write(differentOnNodeText([process.versions.node, outcome.version], outcome.difference));
      return ExitStatus.INTERNAL_ERROR;
    case 'same':
      deps.stdout.write(`The same in other processes, on Node ${outcome.version}.\n`);
      return ExitStatus.PASSED;
  }
}
