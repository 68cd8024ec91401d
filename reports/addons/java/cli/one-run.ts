/** `zabsim view`, `why` and `doctor` with `--real`. */
import { RunComparison } from '../../../../sim/run/run-comparison.ts';
import { type RunRequest, runToEnd } from '../../../../scenarios/io/run-to-end.ts';
import { inRoundFolder } from '../../../../scenarios/addons/java/servers/round-folder.ts';
import { makeRound } from '../../../../scenarios/addons/java/servers/rounds.ts';
import { hostOf, type RealServers } from '../../../../scenarios/addons/java/servers/servers.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import { pageWith } from '../../../formats/page-file.ts';
import { pageName, runRequest } from '../../../formats/page-request.ts';
import { differentText, sameText } from '../../../text/commands/doctor-text.ts';
import { roundProgressText } from '../text/rounds-text.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import { ExitStatus } from '../../../cli/exit-status.ts';
import type { OneRunOptions } from '../../../cli/load.ts';
import { withProgress } from '../../../cli/progress.ts';
import { textStyle } from '../../../cli/terminal-output.ts';
import { showPage } from '../../../cli/view.ts';
import { explainAndPrint, type WhyOptions } from '../../../cli/why.ts';
import { type RealOptions, realRuns, settingNotes, withServers } from './servers.ts';
import { NOTES_RELEASE } from '../../../../scenarios/notes/statements.ts';
import { type NotesOptions, showNotes } from '../../../cli/notes.ts';

type Options = OneRunOptions & RealOptions;

/** Loads the scenario for the release of the jars. */
const withRealRun = async (
  deps: CommandLineDeps,
  scenario: string,
  options: Options,
  work: (run: RunRequest, servers: RealServers) => Promise<ExitStatus>,
): Promise<ExitStatus> => {
  await realRuns(deps, [scenario], { ...options, variants: 'warn' });
  return withServers(deps, options, async (servers) => {
    const [run] = await realRuns(deps, [scenario], { ...options, variants: 'warn' }, servers);
    deps.stderr.write(settingNotes(run, servers));
    return work(run, servers);
  });
};

function roundWithProgress(
  deps: CommandLineDeps,
  run: RunRequest,
  servers: RealServers,
): ReturnType<typeof makeRound> {
  const signal = deps.interruptSignal();
  return withProgress(deps, run.scenario, (progress) => {
    const onProgress = (atMs: number): void =>
      progress.update(() => `${run.scenario}  ${roundProgressText({ atMs }, run.plan)}`);
    return inRoundFolder(run.plan.name, signal, (folder) =>
      makeRound(run, servers, { number: 1, folder, signal, onProgress }),
    );
  });
}

export function viewOnRealServers(
  deps: CommandLineDeps,
  scenario: string | undefined,
  options: Options & { readonly open: boolean; readonly watch?: boolean; readonly strict?: boolean },
): Promise<ExitStatus> {
  if (options.watch === true)
    throw new UsageError('--watch runs the simulator only; leave out --watch or --real');
  if (scenario === undefined) throw new UsageError('no scenario is given; try `zabsim view first --real`');
  return withRealRun(deps, scenario, options, async (run, servers) => {
    const { plan } = await roundWithProgress(deps, run, servers);
    const request = runRequest({ ...run, plan, real: { release: servers.release, number: 1 } });
    return showPage(
      deps,
      pageName(plan, run.scenario),
      pageWith(deps.pages.built(), [{ ...request, ...(options.strict === true && { isStrict: true }) }]),
      options.open,
    );
  });
}

export const whyOnRealServers = (
  deps: CommandLineDeps,
  scenario: string,
  options: WhyOptions & RealOptions,
): Promise<ExitStatus> =>
  withRealRun(deps, scenario, options, (run, servers) =>
    explainAndPrint(deps, { ...run, plan: hostOf(servers).attach(run.plan) }, options),
  );

/** Repeats the run in the same JVM, with other runs in between, and at last in a new one. */
export const doctorOnRealServers = (
  deps: CommandLineDeps,
  scenario: string,
  options: Options & { readonly runs: number },
): Promise<ExitStatus> =>
  withRealRun(deps, scenario, options, async (run, servers) => {
    const host = hostOf(servers);
    const first = await roundWithProgress(deps, run, servers);
    for (let number = 1; number <= options.runs; number++) {
      if (number === options.runs) for (const jvm of [host, run.plan.java]) jvm?.close();
      else await roundWithProgress(deps, { ...run, seed: `${run.seed}/other ${number}` }, servers);
      const again = await roundWithProgress(deps, run, servers);
      if (again.observed.result.fingerprint === first.observed.result.fingerprint) continue;
      const comparison = new RunComparison();
      await runToEnd({ ...run, plan: first.plan, options: comparison.first }, deps.interruptSignal());
      await runToEnd({ ...run, plan: again.plan, options: comparison.second }, deps.interruptSignal());
      const results = [first.observed.result, again.observed.result] as const;
      const difference = comparison.difference();
      if (difference !== undefined)
        deps.stdout.write(differentText(run, results, difference, textStyle(deps)));
      return ExitStatus.INTERNAL_ERROR;
    }
    deps.stdout.write(sameText(run, first.observed.result, options.runs, textStyle(deps)));
    deps.stdout.write(
      `The same in a new JVM, with ZooKeeper ${servers.release} on Java ${host.recorded.jdk}.\n`,
    );
    return ExitStatus.PASSED;
  });

export function notesOnRealServers(
  deps: CommandLineDeps,
  given: NotesOptions & RealOptions,
): Promise<ExitStatus> {
  const options = { ...given, zookeeper: given.zookeeper ?? [NOTES_RELEASE] };
  return withServers(deps, options, (servers) =>
    showNotes(deps, options, {
      release: servers.release,
      simulatedRelease: servers.simulatedRelease,
      options,
      run: async (run) => (await roundWithProgress(deps, run, servers)).observed.result,
    }),
  );
}
