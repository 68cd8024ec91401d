import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { versionIn } from '../../protocol/release/release.ts';
import { counted } from '../../sim/kernel/numbers.ts';
import { isHandWritten, type RunPlan } from '../../sim/model/plan/plan.ts';
import type { Mistake } from '../io/text-file.ts';
import { migrateScenario } from '../stored/scenario.ts';
import { launchOf } from './ensemble.ts';
import { warnOfUncountedLosses } from './uncounted-losses.ts';
import { SourceLocation } from './source-location.ts';
import { releaseNamedIn } from './release.ts';
import { readScenario, scenarioSchema, type WrittenScenario } from './scenario.ts';
import { type NamedFiles, readZooCfgs, reviewZooCfgs } from './zoo-cfg-files.ts';
import { besideFile, DISK, displayPath, type FileReader, type FileText, joinPath } from '../io/files.ts';
import { libraryNames, defectNames, namedPath } from './library.ts';
import { replaceEnsemble, stretchFactor } from './other-ensemble/replace-ensemble.ts';
import { type Problem, sortProblems, toProblem } from '../io/problem.ts';
import { whyJavaCannotRead } from './zoo-cfg/java-text.ts';
import type { Launch } from './zoo-cfg/zoo-cfg.ts';
import { withStandIns } from './stand-ins.ts';
import { allMistakes } from './hints/all-mistakes.ts';
import { loadTape } from './tape/tape-file.ts';
import { isTape } from './tape/tape-lines.ts';
import { FEW_KEYS, validate } from './yaml/validate.ts';
import { leftOutBy } from './zoo-cfg/objections.ts';
import { changesOf, splitVariant } from './variants.ts';
import type { Change } from './yaml/changes.ts';
import { BadInput } from '../io/errors.ts';
import { YamlSource } from './yaml/yaml-source.ts';
import { deploymentKind, type InputFiles } from './ensemble-reader.ts';

/**
 * Turns a scenario file into a plan in four steps: read the file, parse the YAML, validate it against the schema,
 * compile it (names, times, combinations, zoo.cfg and myid files). If one of the last two steps finds a problem,
 * `allMistakes` looks for the others.
 */
export type LoadResult =
  | {
      readonly ok: true;
      readonly plan: RunPlan;
      readonly warnings: readonly Problem[];
      /** The `otherLines` that the scenario itself adds to its ensemble, without those of a zoo.cfg that it names. */
      readonly addedLines?: string;
      /** The release that the scenario itself names. Without one, its plan has the default release. */
      readonly namedRelease?: string;
    }
  | {
      readonly ok: false;
      readonly problems: readonly Problem[];
      /** The warnings may say what has caused the problems. */
      readonly warnings?: readonly Problem[];
    };

/** Loads a scenario of the library, a known defect, a file, or a variant of one. Never throws for their content. */
export function loadScenario(word: string, files: InputFiles): LoadResult {
  const { scenario: nameOrPath, choices } = splitVariant(word, files);
  const path = namedPath(nameOrPath, files) ?? nameOrPath;
  const file = files.read(path, isTape);
  if (!file.ok) return refuse([unreadable(nameOrPath, file, files)]);
  const refuseFile = (...mistake: Mistake): LoadResult =>
    refuse([toProblem({ file: path, line: 1, column: 1 }, ...mistake)]);
  const kind = deploymentKind(file.text, files);
  if (kind !== undefined)
    return refuseFile(`this is ${kind}`, 'a scenario; give this file to `check`, `downtime` or `--config`');
  const unsuitable = isZooCfg(path, file.text) ? whyJavaCannotRead(file) : undefined;
  if (unsuitable !== undefined) return refuseFile(...unsuitable);
  try {
    return loadText(path, file.text, files, changesOf(choices, path, files));
  } catch (error) {
    if (error instanceof BadInput) return refuse(error.problems);
    throw error;
  }
}

/**
 * Loads a scenario, with the ensemble of the zoo.cfg `config` if that is given: see `replaceEnsemble` for what this
 * changes. `release` only decides how the zoo.cfg is read.
 */
export function loadScenarioOn(
  config: string | undefined,
  nameOrPath: string,
  files: InputFiles,
  release?: string,
): LoadResult {
  const loaded = loadScenario(nameOrPath, files);
  return config === undefined ? loaded : onEnsembleOf(config, { nameOrPath, loaded }, files, release);
}

/** Whether the scenario is the user's own file, and not one that Zabsim ships or has generated. */
export const isOwnScenario = (nameOrPath: string, plan: RunPlan, files: InputFiles): boolean =>
  isHandWritten(plan) && namedPath(splitVariant(nameOrPath, files).scenario, files) === undefined;

interface LoadedScenario {
  readonly nameOrPath: string;
  readonly loaded: LoadResult;
  /** The factor by which the scenario's times are multiplied. By default it follows from the zoo.cfg's timeouts. */
  readonly stretch?: number | undefined;
}

/** Like `loadScenarioOn`, for a scenario that is loaded already. */
export function onEnsembleOf(
  config: string,
  { nameOrPath, loaded, stretch }: LoadedScenario,
  files: InputFiles,
  release?: string,
): LoadResult {
  const named = release ?? (loaded.ok ? loaded.namedRelease : undefined);
  const dataBytes = loaded.ok ? loaded.plan.data?.bytes : undefined;
  const read = loadEnsemble(config, { version: versionIn(named), dataBytes }, files);
  const wholeFile = { file: config, line: 0, column: 0 };
  if (!loaded.ok || read.config === undefined)
    return refuse([...read.problems, ...(loaded.ok ? [] : loaded.problems)], read.warnings);
  const isOwn = isOwnScenario(nameOrPath, loaded.plan, files) && (stretch ?? 1) === 1;
  const borrowed = isOwn ? undefined : { stretch: stretch ?? stretchFactor(loaded.plan, read.config) };
  const replaced = replaceEnsemble(loaded.plan, read.config, config, loaded.addedLines, borrowed);
  if ('needs' in replaced) return refuse([toProblem(wholeFile, `${nameOrPath} needs ${replaced.needs}`, '')]);
  const tagged = loaded.namedRelease === undefined ? read.hosting?.release : undefined;
  const { dns } = replaced.plan;
  const cacheMs = read.files?.[0].dnsCacheMs;
  const cached =
    dns && cacheMs !== undefined ? { ...replaced.plan, dns: { ...dns, cacheMs } } : replaced.plan;
  const probed = read.hosting?.inPlan(cached) ?? cached;
  const plan = tagged === undefined ? probed : { ...probed, release: tagged, ownRelease: tagged };
  const dropped = loaded.plan.expectations.length - plan.expectations.length;
  const notes = dropped === 0 ? [] : [toProblem(wholeFile, droppedText(nameOrPath, dropped), '')];
  const ofFiles = [...read.warnings, ...read.notes];
  const { leftOut: _ofOwnFiles, ...rest } = plan;
  return {
    ok: true,
    plan: withStandIns({ ...rest, ...leftOutBy(ofFiles) }),
    warnings: [...ofFiles, ...loaded.warnings, ...notes],
  };
}

const droppedText = (name: string, count: number): string =>
  `${name} runs without ${counted(count, 'expectation')} about its own ensemble; a copy of the file keeps all`;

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
export function loadEnsemble(
  config: string,
  launch: Launch,
  files: InputFiles,
): Pick<
  LoadedZooCfg,
  'config' | 'files' | 'problems' | 'conflicts' | 'warnings' | 'notes' | 'hosting' | 'assumed'
> {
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
  if (/^(name|description|ensemble|network|clients|timeline|duration|expect):/m.test(text)) return false;
  const hasSettings =
    /^[^\S\r\n]*(tickTime|initLimit|syncLimit|dataDir|clientPort|server\.\d+)\s*[=:]/im.test(text);
  return hasSettings || ZOO_CFG_NAME.test(path);
}

/**
 * Loads the text of a scenario. Messages call it `path`, and the files that it names are relative to that. Only a text
 * that may name a deployment needs `files`.
 */
export function loadText(
  path: string,
  text: string,
  files: InputFiles = DISK,
  changes?: readonly Change[],
): LoadResult {
  if (isTape(text)) return loadTape(path, text, (scenario) => loadText(path, scenario, files, changes));
  const source = YamlSource.parse(path, text, { changes, migrate: migrateScenario });
  if (!(source instanceof YamlSource)) return refuse(source);
  const written = validate(source, scenarioSchema, FEW_KEYS);
  const compile = (scenario: WrittenScenario, location: SourceLocation): RunPlan | undefined =>
    readScenario(scenario, location, namedFiles(files, path));
  if (Array.isArray(written)) return refuse(allMistakes(source, written, scenarioSchema, compile));
  const whole = new SourceLocation(source, written.generated === true);
  const plan = compile(written, whole);
  if (plan === undefined || whole.problems.length > 0)
    return refuse(allMistakes(source, whole.problems, scenarioSchema, compile), whole.warnings);
  warnOfUncountedLosses(written, plan, whole);
  // Warnings advise on how to write a file, so a file that Zabsim has generated gets none.
  const addedLines = launchOf(written.ensemble).settings?.otherLines;
  const warnings = whole.isGenerated ? [] : sortProblems(whole.warnings);
  const namedRelease = releaseNamedIn(written);
  return {
    ok: true,
    plan: withStandIns({ ...plan, ...leftOutBy(warnings) }),
    warnings,
    ...(addedLines && { addedLines }),
    ...(namedRelease && { namedRelease }),
  };
}

const refuse = (problems: readonly Problem[], warnings: readonly Problem[] = []): LoadResult => ({
  ok: false,
  problems: sortProblems(problems),
  warnings: sortProblems(warnings),
});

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
