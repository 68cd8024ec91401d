/** `zabsim run --watch`: runs the scenarios, and then again those whose files change, until the user interrupts. */
import { once } from 'es-toolkit/function';
import { existingRelease } from '../../../scenarios/format/existing-release.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { STANDARD_INPUT } from '../../../scenarios/io/files.ts';
import { changesText, waitingText } from '../../text/run/watch-text.ts';
import type { WatchCode } from '../addon.ts';
import type { CommandLineDeps, Output } from '../deps.ts';
import { ExitStatus } from '../exit-status.ts';
import { CLEAR_LINE } from '../progress.ts';
import { checkOptions, type RunOptions } from '../run-options.ts';
import { stderrStyle } from '../terminal-output.ts';
import { Rounds } from './rounds.ts';
import { type Edit, Suite } from './suite.ts';
import { warmUp } from './warm-up.ts';
import { WatchedReports } from './watched-reports.ts';

/** Returns the status of the latest results, or `INTERRUPTED` if valid scenarios were still running. */
export const watchScenarios: WatchCode = async (given, { patterns, inputs, ...command }) => {
  const options: RunOptions = command.options;
  refuseMistakes(patterns, options);
  const reports = new WatchedReports(options);
  // With one seed for all rounds, an edit is the only thing that changes a result.
  const deps = { ...given, drawSeed: once(() => given.drawSeed()) };
  const quit = deps.interruptSignal();
  const { palette } = stderrStyle(deps);
  const suite = new Suite(deps, patterns, reports.paths, inputs);
  const rounds = new Rounds(suite, reports, command);
  let edit: Edit | undefined;
  for (;;) {
    const outdated = new AbortController();
    const next = suite.nextEdit(quit).finally(() => quit.aborted || outdated.abort());
    const round = untilOutdated(deps, outdated.signal);
    const end = await rounds.run(round, outdated.signal, edit?.affected);
    const isCancelled = outdated.signal.aborted;
    const isStopped = round.interruptSignal().aborted;
    if (!isStopped) deps.stderr.write(waitingText(end.text, end.status === ExitStatus.PASSED, palette));
    if (edit === undefined && rounds.sample !== undefined) await warmUp(round, rounds.sample);
    edit = await next;
    if (edit === undefined)
      return isStopped && end.status !== ExitStatus.USAGE ? ExitStatus.INTERRUPTED : end.status;
    deps.stderr.write(changesText(edit, isCancelled, palette));
  }
};

/** No edit can repair these mistakes, so they end the command. */
function refuseMistakes(patterns: readonly string[], options: RunOptions): void {
  checkOptions(patterns, options);
  if (options.release !== undefined) existingRelease(options.release);
  if ([...patterns, options.config].includes(STANDARD_INPUT))
    throw new UsageError("--watch can't follow standard input; save it in a file, and name that file");
}

/** A newer edit stops a round as Ctrl-C would, but the round prints nothing more: its results are out of date. */
function untilOutdated(deps: CommandLineDeps, outdated: AbortSignal): CommandLineDeps {
  const signal = AbortSignal.any([deps.interruptSignal(), outdated]);
  const muted = (output: Output): Output => ({
    ...output,
    write(text) {
      if (!outdated.aborted || text === CLEAR_LINE) output.write(text);
    },
  });
  return { ...deps, stdout: muted(deps.stdout), stderr: muted(deps.stderr), interruptSignal: () => signal };
}
