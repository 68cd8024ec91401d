import { type Failure, isOfDisk } from '../../scenarios/downtime/failures.ts';
import { type DowntimeOptions, type LoadedSetup, loadSetup } from '../../scenarios/downtime/setup.ts';
import { type Row, simulateRow } from '../../scenarios/downtime/table.ts';
import { writeScenario } from '../../scenarios/format/scenario.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { isGreen } from '../../scenarios/series/green.ts';
import { neverEnds, withStart } from '../../scenarios/downtime/start.ts';
import { downtimeJson } from '../formats/downtime-json.ts';
import { printable } from '../text/display-width.ts';
import { describedPlan, type DowntimeTable, downtimeText, failureTitle } from '../text/downtime-text.ts';
import { problemsText } from '../text/problem-text.ts';
import { createFile, filesOf, saveScenario } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { withProgress } from './progress.ts';
import { tableStyle } from './terminal-output.ts';
import { joinPath } from '../../scenarios/io/files.ts';
import type { Seeds } from '../../scenarios/io/seeds.ts';

export interface DowntimeFlags extends DowntimeOptions {
  readonly seeds: Seeds;
  readonly json?: boolean;
  readonly strict?: boolean;
  /** The folder that gets the scenarios. */
  readonly save?: string;
  /** The file for the page with the overview. */
  readonly report?: string;
  /** This flag and the next two belong to `--to`, and are refused without it. */
  readonly toRelease?: string | undefined;
  readonly statement?: string | undefined;
  readonly credentials?: string;
}

/** `zabsim downtime`: how long the clients of an ensemble wait after each of the usual failures. */
export async function showDowntime(
  deps: CommandLineDeps,
  file: string,
  options: DowntimeFlags,
): Promise<ExitStatus> {
  refuseCredentials(options);
  checkPage(deps, options);
  return unlessInterrupted(deps, async () => {
    const loaded = await loadStarted(deps, file, options);
    const rows = await simulateRows(deps, loaded, options);
    return reportTable(deps, { file, setup: loaded.setup, seeds: options.seeds, rows }, options);
  });
}

/** The runs of `downtime` reject when the user interrupts them. This turns that rejection into the exit status. */
export async function unlessInterrupted(
  deps: CommandLineDeps,
  command: () => Promise<ExitStatus>,
): Promise<ExitStatus> {
  try {
    return await command();
  } catch (error) {
    if (deps.interruptSignal().aborted) return ExitStatus.INTERRUPTED;
    throw error;
  }
}

export function refuseCredentials({ credentials }: DowntimeFlags): void {
  if (credentials !== undefined) throw new UsageError('--credentials needs --to and --real');
}

/** Throws if the page of `--report` cannot be written, so that the user learns of that before the runs. */
export function checkPage(deps: CommandLineDeps, { report: path }: DowntimeFlags): void {
  if (path !== undefined) createFile(filesOf(deps), { kind: 'html', path }).discard();
}

export async function loadStarted(
  deps: CommandLineDeps,
  file: string,
  options: DowntimeFlags,
): Promise<LoadedSetup> {
  if (options.toRelease !== undefined)
    throw new UsageError('--to-release needs --to, which may name the same file');
  if (options.statement !== undefined) throw new UsageError('--statement needs --to');
  const loaded = loadSetup(file, options, await deps.inputFiles());
  return {
    ...loaded,
    setup: await withStart(loaded.setup, options.seeds.at(0), { signal: deps.interruptSignal() }),
  };
}

export function simulateRows(
  deps: CommandLineDeps,
  loaded: LoadedSetup,
  { seeds }: DowntimeFlags,
): Promise<readonly Row[]> {
  deps.stderr.write(problemsText(loaded.warnings, 'warning'));
  return withProgress(deps, 'downtime', async (progress) => {
    const onRun = (failure: Failure): void => progress.update(() => positionText(loaded, failure));
    const control = { signal: deps.interruptSignal(), onRun };
    const rows: Row[] = [];
    for (const failure of loaded.failures)
      rows.push(await simulateRow(loaded.setup, failure, seeds, control));
    return rows;
  });
}

export const positionText = ({ setup, failures }: LoadedSetup, failure: Failure): string =>
  printable(`${failures.indexOf(failure) + 1} of ${failures.length}: ${failureTitle(failure, setup)}`);

export async function reportTable(
  deps: CommandLineDeps,
  table: DowntimeTable,
  options: DowntimeFlags,
): Promise<ExitStatus> {
  const { json = false, save, strict, report: path } = options;
  deps.stdout.write(json ? downtimeJson(table) : downtimeText(table, tableStyle(deps)));
  if (save !== undefined) saveScenarios(deps, table, save);
  const status = statusOf(deps, table, strict);
  if (path === undefined) return status;
  const { downtimePage } = await import('./downtime-page.ts');
  const html = await downtimePage(deps, table, status === ExitStatus.FAILED);
  const page = createFile(filesOf(deps), { kind: 'html', path });
  page.write(html);
  page.close();
  return status;
}

function statusOf(deps: CommandLineDeps, table: DowntimeTable, strict: boolean | undefined): ExitStatus {
  // Writes lost in disk failures do not fail the command, so that a file that passed in older versions still passes.
  const losesWrites = table.rows.some(
    ({ failure, figures, real }) =>
      !isOfDisk(failure) && figures.runsWithLostWrites + (real?.runsWithLostWrites ?? 0) > 0,
  );
  const { failedStart, assumed = [] } = table.setup;
  if (losesWrites || neverEnds(failedStart)) return ExitStatus.FAILED;
  if (isGreen({ outcome: failedStart || assumed.length > 0 ? 'notTested' : 'held' }, strict))
    return ExitStatus.PASSED;
  deps.stderr.write('With --strict, this fails, because a part of the file was not read or not run.\n');
  return ExitStatus.FAILED;
}

function saveScenarios(deps: CommandLineDeps, { setup, rows }: DowntimeTable, folder: string): void {
  for (const [index, row] of rows.entries()) {
    const path = joinPath(folder, `${index + 1}-${row.failure.id}.yaml`);
    saveScenario(filesOf(deps), path, writeScenario(describedPlan(row, setup)));
  }
  deps.stderr.write(`saved the scenario of each row in ${printable(folder)}\n`);
}
