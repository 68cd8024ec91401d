/** The options of `zabsim notes`, which tests the statements of introductory notes on ZooKeeper. */
import { defined } from '../../protocol/assert.ts';
import { refuseToGuessNamed } from '../../scenarios/io/release-not-tested.ts';
import { loadPlanSources } from '../../scenarios/load/sources.ts';
import {
  exceptionsTo,
  findingOf,
  NOTES_RELEASE,
  scenarioOf,
  shownBy,
  type NoteStatement,
  STATEMENTS,
  type TestedStatement,
  withExceptions,
} from '../../scenarios/notes/statements.ts';
import { type RunRequest, runToEnd } from '../../scenarios/io/run-to-end.ts';
import { notesText } from '../text/commands/notes-text.ts';
import { DEFAULT_REAL_SEED, type NamedRun, repeatCommand } from '../text/run/reproduce.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { givenSeed, type SeedOptions } from './seeds.ts';
import { textStyle } from './terminal-output.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';

export interface NotesOptions extends Pick<SeedOptions, 'seed'> {
  readonly release?: string | undefined;
  readonly json?: boolean;
}

/** With `--real`, each scenario also runs on these servers. */
interface OtherServers {
  readonly release: string;
  /** The nearest release that the simulator knows. */
  readonly simulatedRelease: string;
  /** The options that have chosen the servers, for the commands that the report prints. */
  readonly options: NamedRun['real'];
  run(run: RunRequest): Promise<RunResult>;
}

export async function showNotes(
  deps: CommandLineDeps,
  options: NotesOptions,
  servers?: OtherServers,
): Promise<ExitStatus> {
  const seed = givenSeed(options, deps) ?? DEFAULT_REAL_SEED;
  const release = servers?.simulatedRelease ?? options.release ?? NOTES_RELEASE;
  refuseToGuessNamed(release);
  /** Returns undefined after an interruption. */
  const tested = async (all: readonly NoteStatement[]): Promise<readonly TestedStatement[] | undefined> => {
    const done: TestedStatement[] = [];
    for (const statement of all) {
      const scenario = scenarioOf(statement);
      // The loader's warnings are not printed, because one of these scenarios exceeds a limit on purpose.
      const { sources } = await loadPlanSources([scenario], { release, files: await deps.inputFiles() });
      const run = { scenario, seed, plan: defined(sources[0], scenario).planOf(seed).plan };
      const result = await runToEnd(run, deps.interruptSignal());
      if (result === undefined) return undefined;
      const real = servers && shownBy(statement, await servers.run(run));
      const exceptions = await tested(exceptionsTo(statement, release));
      if (exceptions === undefined) return undefined;
      done.push({
        ...statement,
        scenario,
        simulated: shownBy(statement, result),
        real,
        ...(exceptions.length > 0 && { exceptions }),
      });
    }
    return done;
  };
  const statements = await tested(STATEMENTS);
  if (statements === undefined) return ExitStatus.INTERRUPTED;
  const report = { seed, release, realRelease: servers?.release, statements };
  const commandOf = (scenario: string): string =>
    repeatCommand('run', { scenario, seed, release: options.release, real: servers?.options });
  deps.stdout.write(
    options.json === true ? `${JSON.stringify(report)}\n` : notesText(report, commandOf, textStyle(deps)),
  );
  return withExceptions(statements).map(findingOf).includes('not shown')
    ? ExitStatus.FAILED
    : ExitStatus.PASSED;
}
