import { answerOf } from '../../../scenarios/addons/deployments/change/answer.ts';
import { versionNamed } from '../../../protocol/release/versions.ts';
import { type Change, loadChange } from '../../../scenarios/addons/deployments/change/change.ts';
import { fixedPlan, worstOf } from '../../../scenarios/addons/deployments/change/procedure-run.ts';
import { newWarnings } from '../../../scenarios/addons/deployments/change/new-warnings.ts';
import { withOperatorClosing } from '../../../scenarios/addons/deployments/change/plan.ts';
import { withRealRuns, withRealProcedure } from '../../../scenarios/addons/deployments/change/real-runs.ts';
import {
  type Rehearsal,
  rehearse,
  type Tried,
} from '../../../scenarios/addons/deployments/change/rehearsal.ts';
import { isInLockstep } from '../../../scenarios/addons/java/servers/servers.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { duration } from '../../../sim/kernel/numbers.ts';
import { changeJson } from './change-json.ts';
import { namesIn, PROCEDURE_WORDS } from './change-procedures.ts';
import { realReleasesText } from './change-releases.ts';
import { type ChangeReport, changeText } from './change-text.ts';
import { printable } from '../../text/layout/display-width.ts';
import { problemsText } from '../../text/commands/problem-text.ts';
import { repeatCommand } from '../../text/run/reproduce.ts';
import { saveScenario } from '../../cli/created-files.ts';
import type { CommandLineDeps } from '../../cli/deps.ts';
import { ExitStatus } from '../../cli/exit-status.ts';
import { withProgress } from '../../cli/progress.ts';
import { type RealOptions, withServers } from '../java/cli/servers.ts';
import { tableStyle } from '../../cli/terminal-output.ts';
import { joinPath } from '../../../scenarios/io/files.ts';
import { type DowntimeFlags, refuseCredentials } from '../../cli/downtime.ts';

interface Options extends DowntimeFlags, RealOptions {
  /** Without it, only the release changes. */
  readonly to?: string;
}

/** `zabsim downtime OLD --to NEW`: what the change from one file to the other does to the clients. */
export async function showChange(deps: CommandLineDeps, file: string, options: Options): Promise<ExitStatus> {
  refuseCredentials(options);
  refusePage(options);
  const rehearsal = await simulate(deps, loadChange(file, options.to ?? file, options), options);
  return report(deps, { ...rehearsal, seeds: options.seeds }, options);
}

/** The same with `--real`. The first jars are the old release, and an upgrade needs those of the new one too. */
export function showRealChange(deps: CommandLineDeps, file: string, options: Options): Promise<ExitStatus> {
  refusePage(options);
  if (options.realTime === true && options.credentials !== undefined)
    throw new UsageError("--credentials can't be used with --real-time; use --real instead");
  const { to = file, seeds, rounds = 1 } = options;
  // A mistake in the input is reported before Java is looked for.
  const { before, after } = loadChange(file, to, options);
  const zookeeper = options.zookeeper ?? jarsOfUpgrade(before.release, options.toRelease);
  return withServers(deps, { ...options, zookeeper }, async (servers) => {
    const release = versionNamed(servers.release) ?? servers.simulatedRelease;
    const toRelease = options.toRelease ?? (before.release === after.release ? release : after.release);
    const lockstep = isInLockstep(servers) ? { credentials: options.credentials ?? '' } : undefined;
    const change = { ...loadChange(file, to, { ...options, release, toRelease }), lockstep };
    const rehearsal = await simulate(deps, change, options);
    const repeat = (tried: Tried): Promise<Tried> =>
      withProgress(deps, 'downtime', (progress) =>
        withRealRuns(rehearsal.change, tried, rounds, {
          servers,
          signal: deps.interruptSignal(),
          onProgress: (round, atMs) =>
            progress.update(
              () =>
                `${PROCEDURE_WORDS[tried.procedure.id]}  round ${round} on ${realReleasesText(change, servers.release)}  ${duration(atMs)}`,
            ),
        }),
      );
    const given = await repeat(rehearsal.given);
    const offered = rehearsal.offered && (await repeat(rehearsal.offered));
    const ended = deps.interruptSignal().aborted ? ({ isInterrupted: true } as const) : {};
    return report(
      deps,
      { ...withRealProcedure(rehearsal, given), ...ended, offered, seeds, realRelease: servers.release },
      { ...options, zookeeper },
    );
  });
}

/** The releases that Maven fetches for `--to-release` without `--zookeeper`. Undefined if one isn't a version. */
function jarsOfUpgrade(...releases: readonly (string | undefined)[]): readonly string[] | undefined {
  const versions = releases.flatMap((name) => versionNamed(name ?? '') ?? []);
  return versions.length === releases.length ? versions : undefined;
}

/** A change has no table of failures, and so no overview. */
function refusePage({ report: path }: Options): void {
  if (path !== undefined)
    throw new UsageError(
      '--report cannot be used with --to; to see the worst run of the change, add --save FOLDER, and open its file with `zabsim view`',
    );
}

async function simulate(deps: CommandLineDeps, change: Change, { seeds }: Options): Promise<Rehearsal> {
  const rehearsal = await withProgress(deps, 'downtime', (progress) => {
    let position = 'the first start';
    return rehearse(change, seeds, {
      signal: deps.interruptSignal(),
      onRun: ({ id }, leader, seed) => {
        position = printable(`${PROCEDURE_WORDS[id]}: leader ${namesIn(change)(leader)}, seed ${seed}`);
      },
      onSlice: () => progress.update(() => position),
    });
  });
  const warnings = newWarnings(change).filter(({ isOfOtherLines }) => !(isOfOtherLines && change.lockstep));
  if (rehearsal.mistakes.length === 0) deps.stderr.write(problemsText(warnings, 'warning'));
  return rehearsal;
}

function report(
  deps: CommandLineDeps,
  rehearsed: Omit<ChangeReport, 'answer'>,
  options: Options,
): ExitStatus {
  const { json = false, save, strict } = options;
  const found = { ...rehearsed, answer: answerOf(rehearsed, strict) };
  deps.stdout.write(json ? changeJson(found) : changeText(found, tableStyle(deps)));
  if (save !== undefined) {
    saveWorstRun(deps, found.given, joinPath(save, 'change.yaml'), options);
    if (found.offered) saveWorstRun(deps, found.offered, joinPath(save, 'instead.yaml'), options);
  }
  if (found.answer.interrupted) return ExitStatus.INTERRUPTED;
  return found.answer.passes ? ExitStatus.PASSED : ExitStatus.FAILED;
}

/** A problem of real servers comes first. Its scenario has their credentials, and its command their jars. */
function saveWorstRun(deps: CommandLineDeps, tried: Tried, path: string, options: RealOptions): void {
  const { procedure, runs, real = [] } = tried;
  const worst = worstOf(real.some(({ troubles }) => troubles.length > 0) ? real : runs);
  if (worst === undefined) return deps.stderr.write('nothing was run, so no scenario is saved\n');
  const description = `From \`zabsim downtime --to\`: ${PROCEDURE_WORDS[procedure.id]}. Faults before ${duration(worst.fromMs)} only choose the leader.`;
  saveScenario(path, writeScenario({ ...withOperatorClosing(fixedPlan(worst), worst.result), description }));
  const run = { scenario: path, seed: worst.seed, real: worst.plan.real && options };
  deps.stderr.write(`saved: ${repeatCommand('run', run)}\n`);
}
