/** `zabsim logs`: tells what happened to a real ensemble. The engine is in scenarios/addons/logs. */
import { counted, grouped, listed } from '../../../sim/kernel/numbers.ts';
import { type UnknownVersion, unknownVersionsIn } from '../../../protocol/release/unknown-releases.ts';
import { type AnalyzedFiles, analyzeLogs } from '../../../scenarios/addons/logs/analysis.ts';
import {
  canRepeat,
  repeatSession,
  sessionToRepeat,
} from '../../../scenarios/addons/logs/clients/repeat-session.ts';
import type { ExplainedSession } from '../../../scenarios/addons/logs/clients/explain.ts';
import type { DataReport } from '../../../scenarios/addons/logs/data/data-report.ts';
import type { Logs } from '../../../scenarios/addons/logs/facts.ts';
import { gistOf, writeAnonymizedCopies } from '../../../scenarios/addons/logs/files/anonymized-copies.ts';
import { readDataFolders } from '../../../scenarios/addons/logs/files/data-folders.ts';
import { STANDARD_INPUT } from '../../../scenarios/io/files.ts';

import type { Analysis } from '../../../scenarios/addons/logs/incident.ts';
import type { RealEnsemble } from '../../../scenarios/addons/logs/repeat/plan.ts';
import { repeatIncident, type RepetitionOptions } from '../../../scenarios/addons/logs/repeat/repeat.ts';
import type { Repetition } from '../../../scenarios/addons/logs/repeat/repetition.ts';
import { checkedWhatIf } from '../../../scenarios/addons/logs/repeat/what-if.ts';
import { traceOf } from '../../../scenarios/addons/logs/trace/trace.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { checkWritable } from '../../../scenarios/io/whole-file.ts';
import { incidentJson, jsonLine, jsonWithoutLogs, repetitionJson } from './logs-json.ts';
import { pageOf } from './logs-page.ts';
import { pageWith } from '../../formats/page-file.ts';
import type { TextStyle } from '../../text/layout/colours.ts';
import { printable, joinLines, wrap } from '../../text/layout/display-width.ts';
import { usable } from '../../text/layout/layout.ts';
import { problemsOf } from './text/answer.ts';
import { dataLines } from './text/data-text.ts';
import { repetitionLines, repetitionProgressText } from './text/repetition-text.ts';
import { repeatedSessionText } from './text/sessions-text.ts';
import { answerLines } from './text/text.ts';
import { timelineOf } from './text/timeline.ts';
import { timeIn } from './text/times.ts';
import { timelineLines } from '../../text/timeline/timeline-text.ts';
import { checkDistinct, checkReplaceable, createFile, saveScenario } from '../../cli/created-files.ts';
import type { CommandLineDeps } from '../../cli/deps.ts';
import { ExitStatus } from '../../cli/exit-status.ts';
import { showProgress, withProgress } from '../../cli/progress.ts';
import { stderrStyle, textStyle } from '../../cli/terminal-output.ts';

interface LogsOptions extends RepetitionOptions {
  /** The folder for anonymized copies. */
  readonly neutral?: string;
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly config?: string;
  readonly release?: string;
  /** The path of the page. */
  readonly report?: string;
}

export async function explainLogs(
  deps: CommandLineDeps,
  paths: readonly string[],
  options: LogsOptions,
): Promise<ExitStatus> {
  try {
    return await explain(deps, paths, options);
  } catch (error) {
    // Control characters are removed, because messages name files from other people's folders.
    throw error instanceof UsageError ? new UsageError(printable(error.message)) : error;
  }
}

async function explain(
  deps: CommandLineDeps,
  paths: readonly string[],
  options: LogsOptions,
): Promise<ExitStatus> {
  checkOptions(options);
  if (paths.length === 0 && process.stdin.isTTY)
    throw new UsageError(
      'give the logs of the servers, or their folder: zabsim logs zk1.log zk2.log zk3.log',
    );
  const given = await analyze(deps, paths.length === 0 ? [STANDARD_INPUT] : paths, options);
  const needsLogs = wantsRepetition(options) || options.report !== undefined || options.neutral !== undefined;
  if (given.analysis === undefined && (needsLogs || given.sources.dataFolders.length === 0))
    throw nothingUsable(given.logs);
  const input =
    options.neutral === undefined ? given : await anonymize(deps, given, options.neutral, options);
  if (input === undefined) return ExitStatus.INTERRUPTED;
  const { logs, analysis } = input;

  const json = analysis === undefined ? jsonWithoutLogs(logs) : incidentJson(analysis);
  let status: ExitStatus = ExitStatus.PASSED;
  let gap = '';
  for await (const part of partsOf(deps, input, options)) {
    if (part === undefined) {
      status = ExitStatus.INTERRUPTED;
      break;
    }
    Object.assign(json, part.json);
    if (part.isUntested) status = ExitStatus.FAILED;
    if (!hasText(options) || part.lines.length === 0) continue;
    (options.json === true ? deps.stderr : deps.stdout).write(gap + joinLines(part.lines));
    gap = '\n';
  }
  if (options.json === true) deps.stdout.write(jsonLine(json));
  return status;
}

const hasText = ({ json = false, verbose = false }: LogsOptions): boolean => !json || verbose;

/** A part of the text, and the fields that it adds to the JSON object. */
interface Part {
  readonly lines: readonly string[];
  readonly json?: object;
  /** The user asked for a simulation that Zabsim can't run. */
  readonly isUntested?: true;
}

/** Yields each part as soon as it is known, the slow ones last. Yields undefined if the user interrupts. */
async function* partsOf(
  deps: CommandLineDeps,
  input: AnalyzedFiles,
  options: LogsOptions,
): AsyncGenerator<Part | undefined> {
  const { sources, config, logs, analysis } = input;
  const style = usable({
    ...(options.json === true ? stderrStyle : textStyle)(deps),
    verbose: options.verbose ?? false,
  });
  if (analysis === undefined) yield { lines: problemsOf(logs).map((problem) => printable(`${problem}.`)) };
  else if (hasText(options))
    yield* [{ lines: answerLines(analysis, style) }, { lines: timelineText(analysis, style) }];
  if (analysis !== undefined && options.report !== undefined) yield writePage(deps, analysis, options.report);
  if (options.neutral !== undefined) {
    const copies = [...sources.logs, ...sources.configs];
    const text = `Wrote ${counted(copies.length, 'anonymized file')} to ${options.neutral}. This is their report.`;
    yield { lines: wrap(printable(text), style.columns), json: { neutral: copies } };
  }
  let workload: DataReport | undefined;
  if (sources.dataFolders.length > 0) {
    workload = await examineData(deps, input);
    yield workload && { lines: dataLines(workload, style), json: { data: workload } };
  }
  if (analysis === undefined) return;
  const { incident } = analysis;
  const session = sessionToRepeat(incident);
  const changes = (options.whatIf ?? []).map(checkedWhatIf);
  const unknown = unknownVersionsIn([incident.release, ...changes.map(({ release }) => release)]);
  if (unknown.length > 0) yield unknownReleasePart(unknown, options, style);
  else if (session !== undefined && options.save !== undefined)
    yield await saveSession(deps, session, options.save, style);
  else if (wantsRepetition(options)) {
    const clock = (at: number): string => timeIn(analysis, at);
    const repetition = await repeat(deps, { incident, facts: logs.facts, config, workload }, options);
    yield (
      repetition && {
        lines: repetitionLines(repetition, options.save, style, clock),
        json: { repetition: repetitionJson(repetition, options.save) },
      }
    );
  } else if (incident.outages.some(({ faults }) => faults.length > 0))
    yield {
      lines: wrap(incident.isStandalone ? `${NEXT_STEP}.` : NEXT_STEP + WHAT_IF, style.columns).map(
        style.palette.faint,
      ),
    };
  else if (session !== undefined && canRepeat(session))
    yield { lines: wrap(NEXT_STEP_OF_SESSION, style.columns).map(style.palette.faint) };
}

/** The facts from the logs hold for any release, but simulated advice about an unknown one would be a guess. */
function unknownReleasePart(
  unknownReleases: readonly UnknownVersion[],
  options: LogsOptions,
  { columns }: TextStyle,
): Part {
  const versions = listed(unknownReleases.map(({ version }) => version));
  const nearest = listed(unknownReleases.map(({ nearest }) => nearest));
  const why = `Zabsim doesn't know ZooKeeper ${versions}, so it only reports what the logs say. To simulate the outage, name ${nearest} instead.`;
  if (!wantsRepetition(options)) return { lines: wrap(printable(why), columns), json: { unknownReleases } };
  return {
    lines: wrap(printable(`? Not tested: ${why}`), columns),
    json: {
      unknownReleases,
      outcome: 'notTested',
      notShown: true,
      repetition: repetitionJson({ repeated: false, reason: why }, undefined),
    },
    isUntested: true,
  };
}

const NEXT_STEP =
  'Could data have been lost, and what would have helped? --save outage.yaml repeats the outage in the simulator';
const WHAT_IF = ', and --what-if syncLimit=2 tries another setting.';

const NEXT_STEP_OF_SESSION =
  'What does your program do then? --save session.yaml writes a scenario in which the same happens to it.';

const wantsRepetition = ({ save, whatIf, seeds }: RepetitionOptions): boolean =>
  (save ?? whatIf ?? seeds) !== undefined;

/** Options are checked before the logs are read, because reading can take a minute. */
function checkOptions({ release, report, save, whatIf = [] }: LogsOptions): void {
  if (release !== undefined && !/^3\.\d{1,2}\.\d{1,2}$/.test(release))
    throw new UsageError('--release: expected the version that the servers ran, such as 3.8.4');
  for (const change of whatIf) checkedWhatIf(change);
  if (save !== undefined) checkWritable(save);
  if (report === undefined) return;
  const page = { kind: 'html', path: report } as const;
  if (save !== undefined) checkDistinct([page, { kind: 'scenario', path: save }]);
  checkReplaceable(page);
  checkWritable(report);
}

/** The engine gets no signal here, so Ctrl-C ends the process at once, even while it waits for a pipe. */
async function analyze(
  deps: CommandLineDeps,
  paths: readonly string[],
  { config, release }: LogsOptions,
): Promise<AnalyzedFiles> {
  const progress = showProgress(deps);
  const megabytes = (bytes: number): string => grouped(Math.round(bytes / 1e6));
  const onProgress = (bytes: number, total: number | undefined): void =>
    progress.update(
      () => `reading the logs: ${megabytes(bytes)}${total === undefined ? '' : ` of ${megabytes(total)}`} MB`,
    );
  const onInvalidConfig = (path: string, reason: string): void =>
    deps.stderr.write(joinLines([printable(`warning: ${path} is not used: ${reason}`)]));
  return analyzeLogs(
    { paths, config, release, inputFiles: await deps.inputFiles() },
    { onProgress, onInvalidConfig },
  ).finally(() => progress.clear());
}

function examineData(
  deps: CommandLineDeps,
  { sources, config, analysis }: AnalyzedFiles,
): Promise<DataReport | undefined> {
  const known = { incident: analysis?.incident, config };
  return withProgress(deps, 'reading the data folders', (progress) =>
    readDataFolders(sources.dataFolders, known, {
      signal: deps.interruptSignal(),
      onProgress: (bytes) =>
        progress.update(() => `reading the data folders: ${grouped(Math.round(bytes / 2 ** 20))} MiB`),
    }),
  );
}

function repeat(
  deps: CommandLineDeps,
  real: RealEnsemble,
  options: RepetitionOptions,
): Promise<Repetition | undefined> {
  const { save } = options;
  return withProgress(deps, 'repeating the incident', (progress) =>
    repeatIncident(real, options, {
      signal: deps.interruptSignal(),
      onProgress: (state) => progress.update(() => repetitionProgressText(state)),
      ...(save !== undefined && { onScenario: (text: string) => saveScenario(save, text) }),
    }),
  );
}

async function saveSession(
  deps: CommandLineDeps,
  session: ExplainedSession,
  path: string,
  { columns }: TextStyle,
): Promise<Part | undefined> {
  const onScenario = (text: string): void => saveScenario(path, text);
  const repeated = await repeatSession(session, path, { signal: deps.interruptSignal(), onScenario });
  return (
    repeated && {
      lines: repeatedSessionText(repeated, path, columns),
      json: { repeatedSession: { ...repeated, saved: path } },
    }
  );
}

const MAX_PROBLEMS = 5;

function nothingUsable(logs: Logs): UsageError {
  const problems = problemsOf(logs);
  const more = problems.length > MAX_PROBLEMS ? `; and ${grouped(problems.length - MAX_PROBLEMS)} more` : '';
  const why = problems.length === 0 ? '' : `: ${problems.slice(0, MAX_PROBLEMS).join('; ')}${more}`;
  return new UsageError(
    `found no log of a ZooKeeper server or client${why}. Give the logs of the servers (zookeeper.log, zookeeper-*.out), their folder, or the log of an application.`,
  );
}

function timelineText(analysis: Analysis, style: TextStyle): string[] {
  const timeline = timelineOf(analysis, traceOf(analysis), style.verbose ?? false);
  return timeline.rows.length === 0 || timeline.columns.length === 0 ? [] : timelineLines(timeline, style);
}

function writePage(deps: CommandLineDeps, analysis: Analysis, path: string): Part {
  const page = pageWith(deps.pages.built(), pageOf(analysis, traceOf(analysis)));
  const file = createFile({ kind: 'html', path });
  file.write(page);
  file.close();
  return { lines: [printable(`Wrote the page ${path}.`)] };
}

/** Writes the copies and reads them, so that the report and the page can be published with them. */
async function anonymize(
  deps: CommandLineDeps,
  given: AnalyzedFiles,
  folder: string,
  options: LogsOptions,
): Promise<AnalyzedFiles | undefined> {
  const progress = showProgress(deps);
  const onProgress = (share: number): void =>
    progress.update(() => `writing anonymized logs: ${Math.floor(share * 100)} %`);
  const control = { signal: deps.interruptSignal(), onProgress };
  const copies = await writeAnonymizedCopies(given.sources, folder, control).finally(() => progress.clear());
  if (copies === undefined) return undefined;
  const copied = await analyze(deps, copies, options);
  const differs = gistOf(copied.analysis) !== gistOf(given.analysis);
  const warnings = [...problemsOf(given.logs), ...(differs ? [OTHER_DIAGNOSIS] : [])];
  for (const warning of warnings) deps.stderr.write(joinLines([printable(`warning: ${warning}`)]));
  return { ...copied, sources: { ...copied.sources, dataFolders: given.sources.dataFolders } };
}

const OTHER_DIAGNOSIS =
  'the copies give another diagnosis than the logs; leave out --neutral to see that of the logs';
