import type { Failure } from '../../scenarios/downtime/failures.ts';
import { type DowntimeOptions, type LoadedSetup, loadSetup } from '../../scenarios/downtime/setup.ts';
import { type MeasuredRow, measureRow, type Row } from '../../scenarios/downtime/table.ts';
import { writeScenario } from '../../scenarios/format/scenario.ts';
import { type Exceptions, reviewOf } from '../../scenarios/format/zoo-cfg/objections.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { withStart } from '../../scenarios/downtime/start.ts';
import { downtimeJson } from '../formats/downtime-json.ts';
import { reviewJson } from '../formats/command-json.ts';
import { reviewText } from '../text/commands/check-text.ts';
import { printable } from '../text/layout/display-width.ts';
import type { DowntimeTable } from '../text/downtime/downtime-table.ts';
import { DowntimePrinter } from '../text/downtime/downtime-text.ts';
import { describedPlan, failureTitle } from '../text/downtime/failure-titles.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import { downtimeJob, downtimeResult } from '../text/downtime/downtime-verdict.ts';
import { createFile, despiteErrors, saveScenario } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import { type ExitStatus, STATUS_AFTER } from './exit-status.ts';
import { withProgress } from './progress.ts';
import { tableStyle, writeForGithub } from './terminal-output.ts';
import { joinPath } from '../../scenarios/io/files.ts';
import type { Seeds } from '../../scenarios/io/seeds.ts';

export interface DowntimeFlags extends DowntimeOptions {
  readonly seeds: Seeds;
  readonly vary?: readonly string[];
  /** Only with `vary`. */
  readonly jobs?: number;
  readonly json?: boolean;
  readonly strict?: boolean;
  /** The folder that gets the scenarios. */
  readonly save?: string;
  /** The file for the page with the overview. */
  readonly report?: string;
  /** The path of the team's statement. The add-on `deployments` reads it, and adds `exceptions` and `stated`. */
  readonly statement?: string | undefined;
  readonly exceptions?: Exceptions | undefined;
  /** The release after a change. The add-on `deployments` rehearses it. */
  readonly toRelease?: string | undefined;
  /** This flag belongs to `--to`, and is refused without it. */
  readonly credentials?: string;
}

/** `zabsim downtime`: how long the clients of an ensemble wait after each of the usual failures. */
export async function showDowntime(
  deps: CommandLineDeps,
  file: string,
  options: DowntimeFlags,
): Promise<ExitStatus> {
  refuseCredentials(options);
  if (options.jobs !== undefined && options.vary === undefined)
    throw new UsageError('--jobs can only be used with --vary');
  checkPage(options);
  if (options.vary !== undefined)
    return (await import('./downtime-variants.ts')).compareDowntime(deps, file, options, (loaded) =>
      started(deps, loaded, '1'),
    );
  const loaded = await loadStarted(deps, file, options);
  const tableOf = (rows: readonly Row[]) => ({ file, ...loaded, seeds: options.seeds, rows });
  const printer = openPrinter(deps, options);
  const rows = await simulateRows(deps, loaded, options, (measured) => {
    const table = tableOf(measured);
    // Other settings never change the verdict, so it doesn't wait for them.
    if (measured.length === loaded.failures.length)
      printer?.answer({ ...table, ...downtimeResult(table, options, false) });
    else printer?.figures(table);
  });
  return reportTable(deps, tableOf(rows), options, printer);
}

/** Undefined with `--json`, which is one document, and so is written at the end. */
export const openPrinter = (deps: CommandLineDeps, { json }: DowntimeFlags): DowntimePrinter | undefined =>
  json === true ? undefined : new DowntimePrinter((text) => deps.stdout.write(text), tableStyle(deps));

/** The runs of `downtime` reject when the user interrupts them. This turns that rejection into undefined. */
export async function unlessStopped<Result>(
  deps: CommandLineDeps,
  work: () => Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await work();
  } catch (error) {
    if (deps.interruptSignal().aborted) return undefined;
    throw error;
  }
}

export function refuseCredentials({ credentials }: DowntimeFlags): void {
  if (credentials !== undefined) throw new UsageError('--credentials needs --to and --real');
}

/** Throws if the page of `--report` cannot be written, so that the user learns of that before the runs. */
export function checkPage({ report: path }: DowntimeFlags): void {
  if (path !== undefined) createFile({ kind: 'html', path }).discard();
}

export async function loadStarted(
  deps: CommandLineDeps,
  file: string,
  options: DowntimeFlags,
): Promise<LoadedSetup> {
  const loaded = await deps.withInputFiles((files) => loadSetup(file, options, files));
  return started(deps, loaded, options.seeds.at(0));
}

/** Adds how the first start of the pods goes. After an interrupt, returns the setup as it is. */
async function started(deps: CommandLineDeps, loaded: LoadedSetup, seed: string): Promise<LoadedSetup> {
  const setup = await unlessStopped(deps, () =>
    withStart(loaded.setup, seed, { signal: deps.interruptSignal() }),
  );
  return { ...loaded, setup: setup ?? loaded.setup };
}

/**
 * Measures all failures, and then tries other settings. `onFigures` gets the rows so far each time one is measured.
 * After an interrupt, returns the rows that have figures.
 */
export async function simulateRows(
  deps: CommandLineDeps,
  loaded: LoadedSetup,
  { seeds, exceptions }: DowntimeFlags,
  onFigures?: (rows: readonly Row[]) => void,
): Promise<readonly Row[]> {
  const { reasons } = reviewOf(loaded.warnings, exceptions);
  deps.stderr.write(problemsText(loaded.warnings, 'warning', reasons));
  // If the servers never serve, each run lasts to its limit and measures nothing.
  if (reasons?.some(({ cause }) => cause === 'defect')) return [];
  return withProgress(deps, 'downtime', async (progress) => {
    let step = '';
    const onRun = (failure: Failure): void => progress.update(() => step + positionText(loaded, failure));
    const control = { signal: deps.interruptSignal(), onRun };
    const measured: MeasuredRow[] = [];
    const rows: Row[] = [];
    await unlessStopped(deps, async () => {
      for (const failure of loaded.failures) {
        const one = await measureRow(loaded.setup, failure, seeds, control);
        measured.push(one);
        rows.push(one.row);
        progress.clear();
        onFigures?.(rows);
      }
      step = 'trying other settings, ';
      for (const [index, { trySettings }] of measured.entries()) rows[index] = await trySettings();
    });
    return rows;
  });
}

export const positionText = ({ setup, failures }: LoadedSetup, failure: Failure): string =>
  printable(`${failures.indexOf(failure) + 1} of ${failures.length}: ${failureTitle(failure, setup)}`);

/** Judges the table. Every output, including the exit status, is a view of that one result. */
export async function reportTable(
  deps: CommandLineDeps,
  table: DowntimeTable & LoadedSetup,
  options: DowntimeFlags,
  printer: DowntimePrinter | undefined,
): Promise<ExitStatus> {
  const { json = false, save, strict, report: path } = options;
  // The page needs further runs. They come first, so that an interrupt among them is part of the result.
  const pageOf =
    path === undefined ? undefined : await (await import('./downtime-page.ts')).preparePage(deps, table);
  const result = downtimeResult(table, options, deps.interruptSignal().aborted);
  const { review } = result;
  const writePage = (): void => {
    if (path === undefined || pageOf === undefined) return;
    const page = createFile({ kind: 'html', path });
    page.write(pageOf(result));
    page.close();
  };
  despiteErrors([
    () =>
      printer
        ? printer.end({ ...table, ...result })
        : deps.stdout.write(downtimeJson(result, reviewJson(review, strict))),
    () => deps.stderr.write(json ? '' : reviewText(table.file, review, options)),
    () => save !== undefined && saveScenarios(deps, table, save),
    writePage,
    () => writeForGithub(deps, downtimeJob(result)),
  ]);
  return STATUS_AFTER[result.end];
}

function saveScenarios(deps: CommandLineDeps, { setup, rows }: DowntimeTable, folder: string): void {
  for (const [index, row] of rows.entries()) {
    const path = joinPath(folder, `${index + 1}-${row.failure.id}.yaml`);
    saveScenario(path, writeScenario(describedPlan(row, setup), '', 'byHand'));
  }
  deps.stderr.write(`saved the scenario of each row in ${printable(folder)}\n`);
}
