import { pick } from 'es-toolkit/object';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { versionIn } from '../../protocol/release/release.ts';
import { isHandWritten, type RunPlan } from '../../sim/model/plan/plan.ts';
import type { Mistake } from '../io/text-file.ts';
import { launchOf } from './ensemble.ts';
import { fourLetterWordsOf, statedSettingsOf } from './keys-of-files.ts';
import { warnOfUncountedLosses } from './uncounted-losses.ts';
import { SourceLocation } from './source-location.ts';
import { releaseNamedIn } from './release.ts';
import { readScenario, scenarioSchema, type WrittenScenario } from './scenario.ts';
import { type NamedFiles, readZooCfgs, reviewZooCfgs } from './zoo-cfg-files.ts';
import { besideFile, DISK, displayPath, type FileReader, type FileText, joinPath } from '../io/files.ts';
import { libraryNames, defectNames, namedPath } from './library.ts';
import { onEnsemble, type ReadEnsemble } from './other-ensemble/on-ensemble.ts';
import { rechecked } from './other-ensemble/recheck.ts';
import { type Problem, sortProblems, toProblem } from '../io/problem.ts';
import { whyJavaCannotRead } from './zoo-cfg/java-text.ts';
import type { Launch } from './zoo-cfg/zoo-cfg.ts';
import { withStandIns } from './stand-ins.ts';
import { allMistakes } from './hints/all-mistakes.ts';
import { loadTape } from './tape/tape-file.ts';
import { isTape } from './tape/tape-lines.ts';
import { FEW_KEYS, validate } from './yaml/validate.ts';
import { leftOutBy } from './zoo-cfg/objections.ts';
import { readDocument } from './bases.ts';
import { editPlan } from './edit-plan.ts';
import { type Edit, editDocument, releaseOfEdits, settingOf } from './edits.ts';
import { type LoadResult, orRefusal, refuse } from './load-result.ts';
import type { YamlSource } from './yaml/yaml-source.ts';
import { deploymentKind, type InputFiles } from './ensemble-reader.ts';

export type { LoadResult } from './load-result.ts';

/**
 * Turns a built-in scenario, a known defect or a file into a plan. It parses the YAML, merges the bases, applies the
 * edits, validates the result, and compiles it (names, times, combinations, zoo.cfg and myid files). It never throws
 * because of a file's content.
 */
export function loadScenario(nameOrPath: string, files: InputFiles, edits: readonly Edit[] = []): LoadResult {
  return withPlanEdits(nameOrPath, compileFile(nameOrPath, files, edits), files, edits);
}

/**
 * Like `loadScenario`, for the text of a scenario. Messages call it `path`, and the files that it names are relative to
 * that. Only a text that may name a deployment needs `files`.
 */
export function loadText(
  path: string,
  text: string,
  files: InputFiles = DISK,
  edits: readonly Edit[] = [],
): LoadResult {
  return withPlanEdits(path, compileText(path, text, files, edits), files, edits);
}

/** Whether the scenario is the user's own file, and not one that Zabsim ships or has generated. */
export const isOwnScenario = (nameOrPath: string, plan: RunPlan, files: InputFiles): boolean =>
  isHandWritten(plan) && namedPath(nameOrPath, files) === undefined;

function compileFile(nameOrPath: string, files: InputFiles, edits: readonly Edit[]): LoadResult {
  const path = namedPath(nameOrPath, files) ?? nameOrPath;
  const file = files.read(path, isTape);
  if (!file.ok) return refuse([unreadable(nameOrPath, file, files)]);
  const refuseFile = (...mistake: Mistake): LoadResult =>
    refuse([toProblem({ file: path, line: 1, column: 1 }, ...mistake)]);
  const kind = deploymentKind(file.text, files);
  if (kind !== undefined)
    return refuseFile(`this is ${kind}`, 'a scenario; give this file to `check`, `downtime` or `--config`');
  const unsuitable = isZooCfg(path, file.text) ? whyJavaCannotRead(file) : undefined;
  return unsuitable === undefined ? compileText(path, file.text, files, edits) : refuseFile(...unsuitable);
}

function compileText(path: string, text: string, files: InputFiles, edits: readonly Edit[]): LoadResult {
  if (isTape(text)) return loadTape(path, text, (scenario) => compileText(path, scenario, files, edits));
  return orRefusal(() => {
    const { source, bases } = readDocument(path, text, files);
    const edited = editDocument(source, edits);
    if (Array.isArray(edited)) return refuse(edited);
    const loaded = compile(edited, namedFiles(files, path), releaseOfEdits(edits));
    return loaded.ok && bases.length > 0 ? { ...loaded, bases } : loaded;
  });
}

/** Validates and compiles a document. If that finds a problem, `allMistakes` looks for the others. */
function compile(source: YamlSource, named: NamedFiles, release: string | undefined): LoadResult {
  const written = validate(source, scenarioSchema, FEW_KEYS);
  const read = (scenario: WrittenScenario, location: SourceLocation): RunPlan | undefined =>
    readScenario(scenario, location, named, release);
  if (Array.isArray(written)) return refuse(allMistakes(source, written, scenarioSchema, read));
  const whole = new SourceLocation(source, written.generated === true);
  const plan = read(written, whole);
  if (plan === undefined || whole.problems.length > 0)
    return refuse(allMistakes(source, whole.problems, scenarioSchema, read), whole.warnings);
  warnOfUncountedLosses(written, plan, whole);
  warnOfThreadDelays(written, whole);
  // Warnings advise on how to write a file, so a file that Zabsim has generated gets none.
  const warnings = whole.isGenerated ? [] : sortProblems(whole.warnings);
  const namedRelease = releaseNamedIn(written);
  const launch = { ...launchOf(written.ensemble), version: versionIn(release ?? namedRelease) };
  const addedLines = launch.settings?.otherLines;
  const fourLetterWords = fourLetterWordsOf(written.ensemble, named, launch);
  const statedSettings = statedSettingsOf(written.ensemble, named, launch);
  return {
    ok: true,
    plan: withStandIns({ ...plan, ...leftOutBy(warnings) }),
    warnings,
    ...(addedLines && { addedLines }),
    ...(namedRelease && { namedRelease }),
    ...(fourLetterWords && { fourLetterWords }),
    ...(statedSettings.length > 0 && { statedSettings }),
    keys: Object.keys(written),
    ...(written.firstLeader !== undefined && {
      unswapped: read({ ...written, firstLeader: undefined }, whole.muted())?.ensemble.servers,
    }),
  };
}

/** A known defect's scenario is written for both kinds of server, so it gets no warning. */
function warnOfThreadDelays(written: WrittenScenario, file: SourceLocation): void {
  for (const key of ['preempt', 'suspend'] as const)
    if (written[key] !== undefined && written.history === undefined)
      file.at(key).onlyForRealServers(`\`${key}\` has no effect on simulated servers`);
}

/** Applies the edits that need the compiled plan, because they match servers or refer to them by name. */
export function withPlanEdits(
  name: string,
  compiled: LoadResult,
  files: InputFiles,
  edits: readonly Edit[],
): LoadResult {
  const loaded = withOtherEnsemble(name, compiled, files, edits);
  return loaded.ok ? { ...loaded, ...editPlan(loaded.plan, edits) } : loaded;
}

function withOtherEnsemble(
  name: string,
  loaded: LoadResult,
  files: InputFiles,
  edits: readonly Edit[],
): LoadResult {
  const edit = edits.findLast((one) => one.kind === 'ensemble');
  if (edit === undefined) return loaded;
  const release = releaseOfEdits(edits) ?? (loaded.ok ? loaded.namedRelease : undefined);
  const dataBytes = loaded.ok ? loaded.plan.data?.bytes : undefined;
  const varied = loaded.ok ? edits.flatMap((one) => settingOf(one) ?? []) : [];
  const settings = loaded.ok ? pick(loaded.plan.ensemble, varied) : {};
  const launch = { version: versionIn(release), dataBytes, settings };
  const { config, ...read } = loadEnsemble(edit.config, launch, files);
  if (!loaded.ok || config === undefined)
    return refuse([...read.problems, ...(loaded.ok ? [] : loaded.problems)], read.warnings);
  const isOwn = isOwnScenario(name, loaded.plan, files);
  const moved = onEnsemble({ name, loaded, isOwn }, { edit, edits }, { ...read, config });
  return moved.ok
    ? rechecked(loaded.plan, moved, { name, config: edit.config }, (text) => loadText(name, text, files))
    : moved;
}

export const deploymentsAmong = (
  paths: readonly string[],
  files: InputFiles,
): NonNullable<Launch['together']> =>
  paths.flatMap((path) => {
    const read = files.read(path, isTape);
    return read.ok && deploymentKind(read.text, files) !== undefined
      ? [{ file: displayPath(path), text: read.text }]
      : [];
  });

/** Reads the zoo.cfg of a run, or one per server. */
export function loadEnsemble(config: string, launch: Launch, files: InputFiles): ReadEnsemble {
  const inFolder = deploymentsAmong(
    files
      .list(config)
      .filter((name) => /\.ya?ml$/i.test(name))
      .map((name) => joinPath(config, name)),
    files,
  );
  const read = readZooCfgs(
    inFolder.length > 0 ? inFolder.map(({ file }) => file) : config,
    namedFiles(files),
    launch,
  );
  if (!('reason' in read)) return read;
  const at = { file: config.includes(',') ? read.file : config, line: 0, column: 0 };
  const problems = [toProblem(at, `can't read the zoo.cfg: ${read.reason}`, 'the path of a zoo.cfg')];
  return { config: undefined, problems, conflicts: [], warnings: [], notes: [] };
}

/** Reads a zoo.cfg, one per server, or a deployment. Undefined for any other file, such as a scenario. */
export function loadZooCfg(path: string, launch: Launch, files: InputFiles): LoadedZooCfg | undefined {
  const paths = !path.includes(',') || files.read(path).ok ? [path] : path.split(',');
  const areZooCfgs = paths.every((one) => {
    const file = files.read(one, isTape);
    return file.ok && (isZooCfg(one, file.text) || deploymentKind(file.text, files) !== undefined);
  });
  if (!areZooCfgs) return undefined;
  const read = reviewZooCfgs(path, namedFiles(files), launch);
  return 'reason' in read ? undefined : read;
}
export type LoadedZooCfg = Exclude<ReturnType<typeof reviewZooCfgs>, { readonly reason: string }>;

const ZOO_CFG_NAME = /\.(cfg|conf|properties|dynamic)$/i;

/** Tells a zoo.cfg from a scenario by its top-level keys. The file's extension decides only if no key does. */
function isZooCfg(path: string, text: string): boolean {
  if (isTape(text)) return false;
  if (/^(name|description|extends|ensemble|network|clients|timeline|duration|expect):/m.test(text))
    return false;
  const hasSettings =
    /^[^\S\r\n]*(tickTime|initLimit|syncLimit|dataDir|clientPort|server\.\d+)\s*[=:]/im.test(text);
  return hasSettings || ZOO_CFG_NAME.test(path);
}

function unreadable(nameOrPath: string, file: FileText & { ok: false }, files: FileReader): Problem {
  const location = { file: nameOrPath, line: 1, column: 1 };
  const { reason } = file;
  if (file.expected !== undefined) return toProblem(location, reason, file.expected);
  if (ZOO_CFG_NAME.test(nameOrPath))
    return toProblem(location, `can't read the zoo.cfg: ${reason}`, 'the path of a zoo.cfg');
  const isPath = /[/\\.]/.test(nameOrPath) || files.list(nameOrPath).length > 0;
  const message = isPath
    ? `can't read the scenario: ${reason}`
    : `no scenario \`${nameOrPath}\` in the library`;
  const expected = 'a scenario file, or a name that `zabsim list` shows';
  const known = isPath
    ? files.list(besideFile(nameOrPath, '.')).map((name) => besideFile(nameOrPath, name))
    : [...libraryNames(files), ...defectNames(files)];
  return toProblem(
    location,
    message,
    expected,
    nearestWord(
      nameOrPath,
      known.filter((name) => name !== nameOrPath),
    ),
  );
}

/** Opens paths relative to the scenario file `from`. Without `from`, it opens them as the command line gives them. */
const namedFiles = (files: InputFiles, from?: string): NamedFiles => ({
  open(path) {
    const file = displayPath(from === undefined ? path : besideFile(from, path));
    return { file, ...files.read(file) };
  },
  readers: files.readers ?? [],
});
