/** Loads the plans that a command names. */
import { uniqBy } from 'es-toolkit/array';
import { defined } from '../../protocol/assert.ts';
import { REPAIRED } from '../../protocol/release/release.ts';
import { refusalOfCalls } from '../../sim/model/plan/fault-plan.ts';
import type { JavaClients } from '../../sim/model/plan/java-clients.ts';
import type { RecordedPlan, RunPlan } from '../../sim/model/plan/plan.ts';
import { repeatsCode } from '../explain/replay/other-seeds.ts';
import { generatedInputs, scenarioHash } from '../explain/replay/token-plan.ts';
import { writeToken } from '../explain/replay/token.ts';
import { editPlan } from '../format/edit-plan.ts';
import { addedFaultEdits, type Edit, flagOrigin, type Overrides, overrideEdits } from '../format/edits.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';
import { existingRelease } from '../format/existing-release.ts';
import { type LoadedScenario, orRefusal } from '../format/load-result.ts';
import { isOwnScenario, type LoadResult } from '../format/loader.ts';
import { stretchFactor } from '../format/other-ensemble/replace-ensemble.ts';
import { parseVariantName, type VariantName, variantNameText } from '../format/variant-name.ts';
import { variantsOf } from '../format/variants.ts';
import { BadInput, UsageError } from '../io/errors.ts';
import { withSlashes } from '../io/files.ts';
import { type Problem, toProblem } from '../io/problem.ts';
import { onRecordedRelease, type RunInputs, type Token } from '../stored/token.ts';
import { loadVariant } from './load-variant.ts';
import { onlyVariant } from './one-variant.ts';
import { loadOfToken, stretchOf, tokenIn, variedToken } from './tokens.ts';

/** A scenario or the token of a failed run, each of which has one plan, or `--swarm`, which draws a plan per seed. */
export interface PlanSource {
  /** As the user named it. A token that only names a scenario has the name of that scenario. */
  readonly scenario: string;
  /** The word that names this source on a command line: a token, or the name of a scenario or variant. */
  readonly word: string;
  /** The scenario and the choices of the variant. A token that contains its scenario has none, nor has `--swarm`. */
  readonly variant?: VariantName | undefined;
  /** The files that the scenario extends. */
  readonly bases?: readonly string[] | undefined;
  planOf(seed: string): DrawnPlan;
  /** The inputs that a token needs to repeat a run of this source. They are computed only when a run fails. */
  readonly inputs: () => RunInputs;
  /** The run that a failure file or a token was written for. */
  readonly recorded?: RecordedPlan | undefined;
  readonly token?: Token | undefined;
  /** The release of the recorded run. */
  readonly recordedRelease?: string | undefined;
  /** The servers' zoo.cfg files have different settings. Runs simulate only the settings of the first file. */
  readonly hasUnequalServers?: boolean;
  /** The four-letter words that the scenario's own zoo.cfg allows, also if `--config` has replaced it. */
  readonly fourLetterWords?: readonly string[] | undefined;
  /** The scenario or its zoo.cfg has a warning, for which a strict run fails. */
  readonly hasWarnings?: boolean;
}

interface DrawnPlan {
  readonly plan: RunPlan;
  /** The choices that the seed has made for the plan. Missing if the plan comes from a scenario. */
  readonly drawn?: readonly (readonly [name: string, text: string])[];
}

export interface SourceOptions extends Overrides {
  readonly swarm?: boolean;
  /** The classes of `--class-path`. */
  readonly java?: JavaClients | undefined;
  readonly areServersReal?: boolean;
  /** The values of `--vary`. */
  readonly vary?: readonly string[];
  /**
   * What becomes of a scenario with several variants. With `all`, each one is a source. With `warn`, the file is used
   * as it's written, with a warning. The default is an error, because a pass would hide the untested variants.
   */
  readonly variants?: 'all' | 'warn';
}

interface LoadOptions extends SourceOptions {
  readonly files: InputFiles;
}

export interface LoadedSources {
  readonly sources: readonly PlanSource[];
  readonly warnings: readonly Problem[];
}

/** An argument that names a scenario or a token, with its options. The command's options override the token's. */
interface Named extends LoadOptions {
  readonly word: string;
  readonly token?: Token | undefined;
  readonly variant?: VariantName | undefined;
  /** Says that the scenario has other variants, which this command doesn't test. */
  readonly untested?: Problem | undefined;
}

/** Rejects with BadInput and the problems of all files, so that nothing runs unless all of them can be read. */
export async function loadPlanSources(
  words: readonly string[],
  options: LoadOptions,
): Promise<LoadedSources> {
  if (options.release !== undefined) existingRelease(options.release);
  const all =
    options.swarm === true ? [{ ...options, word: SWARM }] : words.flatMap((word) => named(word, options));
  const loaded = all.map((one: Named) => ({ ...one, result: one.swarm === true ? undefined : load(one) }));
  const warnings = eachOnce(
    loaded.flatMap(({ result, untested }) => [untested ?? [], result?.warnings ?? []].flat()),
  );
  const problems = eachOnce(loaded.flatMap(({ result }) => (result?.ok === false ? result.problems : [])));
  const wrong = loaded.filter(({ result }) => result?.ok === false);
  if (problems.length > 0)
    throw new BadInput(
      [...problems, ...(wrong.length < all.length ? firstWrongVariant(wrong) : [])],
      warnings,
    );
  const sources: PlanSource[] = [];
  for (const { result, ...one } of loaded)
    sources.push(result?.ok ? scenarioSource(one, result) : await swarmSource(one));
  return { sources, warnings };
}

/** Loads the scenario, variant or token that a `zabsim run` command names. Undefined unless that's exactly one plan. */
export function loadOneSource(
  word: string,
  options: Omit<LoadOptions, 'variants' | 'swarm'>,
): PlanSource | undefined {
  const [one, other] = named(word, { ...options, variants: 'all' });
  const result = one === undefined || other !== undefined || one.swarm === true ? undefined : load(one);
  return one && result?.ok === true ? scenarioSource(one, result) : undefined;
}

/** A value may be wrong only in some combinations, so the place of the mistake does not tell which. */
const firstWrongVariant = (wrong: readonly Named[]): readonly Problem[] =>
  wrong
    .filter(({ variant }) => variant !== undefined && variant.choices.length > 1)
    .slice(0, 1)
    .map(({ word }) =>
      toProblem(
        { file: word, line: 0, column: 0 },
        'this is the first variant with a mistake',
        'values that fit each other, or named variants',
      ),
    );

/** Parses a word of the command line. It may stand for several variants. */
function named(word: string, options: LoadOptions): readonly Named[] {
  const token = tokenIn(word);
  if (token !== undefined) return [namedByToken(word, token, options)];
  const { files, vary = [], variants } = options;
  const name = parseVariantName(word, files);
  const namedBy = (variant: VariantName): Named => ({ ...options, word: variantNameText(variant), variant });
  if (variants === 'all') return variantsOf(name, vary, files).map(namedBy);
  const { variant, untested } = onlyVariant(name, files);
  if (untested !== undefined && variants !== 'warn') throw new BadInput([untested]);
  return [{ ...namedBy(variant), untested }];
}

function namedByToken(word: string, token: Token, options: LoadOptions): Named {
  const { release = token.release, config = token.config, vary = [], files } = options;
  if (vary.length > 0) {
    const varied = variedToken(token, vary, files);
    return namedByToken(writeToken(varied), varied, { ...options, vary: [] });
  }
  if (release !== undefined) existingRelease(release);
  const variant = token.scenario === undefined ? undefined : parseVariantName(token.scenario, files);
  return { ...options, word, token, variant, release, config, swarm: token.swarm === true };
}

function load(given: Named): LoadResult {
  const { token, variant, files } = given;
  if (token !== undefined) return orRefusal(() => loadOfToken(token, variant, given, files));
  return loadVariant(defined(variant, 'the name of a scenario'), files, flagEdits(given));
}

/** The edits for `--config` and `--release`. With `--real` the jars decide the release, so errors name that flag. */
const flagEdits = (given: Named): readonly Edit[] =>
  overrideEdits(given).map((edit) =>
    edit.kind === 'release' && given.areServersReal === true
      ? { ...edit, origin: flagOrigin(`--real (ZooKeeper ${edit.release})`) }
      : edit,
  );

function edited(plan: RunPlan, edits: readonly Edit[]): RunPlan {
  const result = editPlan(plan, edits);
  if (!result.ok) throw new BadInput(result.problems);
  return result.plan;
}

/** The flag stands in for the name of a scenario in the command that reproduces a run. */
const SWARM = '--swarm';

async function swarmSource({ word, token, release }: Named): Promise<PlanSource> {
  // The generator and fast-check are loaded on demand, because a scenario file needs neither.
  const { drawSwarm } = await import('../fuzz/swarm.ts');
  return {
    scenario: SWARM,
    word,
    planOf(seed) {
      const { plan, options } = drawSwarm(seed);
      return { plan: edited(plan, overrideEdits({ release })), drawn: options };
    },
    inputs: () => ({ swarm: true, release }),
    token,
    recorded: token?.recorded,
    recordedRelease: token?.release ?? REPAIRED,
  };
}

function scenarioSource(given: Named, loaded: LoadedScenario): PlanSource {
  const { word, token, variant, release, java, areServersReal } = given;
  const own = ownPlan(loaded, token);
  const refusal = areServersReal === true ? undefined : refusalOfCalls(own);
  if (refusal !== undefined) throw new UsageError(refusal);
  // If faults were added or the ensemble is replaced, the file alone gives other runs. So the token stays the name.
  const scenario = ((token?.added ?? given.config) === undefined ? token?.scenario : undefined) ?? word;
  // As in a failure file, the plan doesn't tell a token's faults from the scenario's own.
  const recorded = token?.added && { idleFaults: undefined, recorded: token.recorded };
  const stated = areServersReal === true && { statedSettings: loaded.statedSettings };
  const edits = [...overrideEdits({ release }), ...addedFaultEdits(token?.added)];
  const plan = withClasses(token?.scenario ?? word, edited({ ...own, ...recorded, ...stated }, edits), java);
  let inputs: RunInputs | undefined;
  return {
    scenario,
    word,
    variant,
    bases: loaded.bases,
    fourLetterWords: loaded.fourLetterWords,
    planOf: () => ({ plan }),
    inputs: () => (inputs ??= inputsOf(given, own)),
    token,
    recorded: token?.recorded ?? plan.recorded,
    recordedRelease: token?.release ?? token?.ownRelease ?? own.release,
    hasWarnings: loaded.warnings.some(({ isOfOtherLines }) => !(isOfOtherLines && areServersReal)),
    hasUnequalServers: loaded.warnings.some(({ isOfUnequalServers }) => isOfUnequalServers),
  };
}

/** The plan on the scenario's own release. A token hashes this plan, and records `--release` separately. */
function ownPlan({ plan, namedRelease }: LoadedScenario, token: Token | undefined): RunPlan {
  const own = { ...plan, release: plan.ownRelease };
  return token?.scenario === undefined ? own : onRecordedRelease(own, token, namedRelease !== undefined);
}

function inputsOf(
  { word, token, variant, files, config, release, areServersReal }: Named,
  loaded: RunPlan,
): RunInputs {
  const scenario = withSlashes(token?.scenario ?? word);
  // The token carries the text of a file in .zabsim/, because that is not in the user's checkout. It does not if the
  // file has a recording, which would make the token too long.
  const isSaved =
    /(?:^|\/)\.zabsim\//.test(scenario) && (config ?? loaded.tape) === undefined && !repeatsCode(loaded);
  const { text } = token?.text === undefined && isSaved ? generatedInputs(loaded) : (token ?? {});
  const alone =
    config === undefined || text !== undefined ? undefined : variant && loadVariant(variant, files);
  // The run of an old token has another release than its scenario has today.
  const migrated = loaded.release === loaded.ownRelease ? undefined : loaded.release;
  return {
    ...(text === undefined ? { scenario, hash: scenarioHash(loaded) } : { text }),
    ownRelease: loaded.release,
    ...(alone?.ok === true && {
      ownHash: scenarioHash(alone.plan),
      stretch:
        (token && stretchOf(token)) ??
        (isOwnScenario(variant?.scenario ?? scenario, alone.plan, files)
          ? 1
          : stretchFactor(alone.plan, loaded.ensemble)),
    }),
    added: token?.added,
    config: config && withSlashes(config),
    // The jars decide the release of real servers.
    release: areServersReal === true ? undefined : (release ?? migrated),
  };
}

/** Attaches the Java classes. Throws UsageError if a Java client has neither classes nor a recording. */
function withClasses(scenario: string, plan: RunPlan, classes: JavaClients | undefined): RunPlan {
  if (classes !== undefined) return classes.attach(plan);
  const main = plan.clients.find(({ java }) => java !== undefined)?.java?.main;
  if (main === undefined || plan.clients.some(({ code = [] }) => code.length > 0)) return plan;
  throw new UsageError(
    `${scenario} runs the Java class ${main}; say where it and its libraries are: --class-path 'target/classes:lib/*', or --maven GROUP:ARTIFACT:VERSION`,
  );
}

/** Removes duplicates: a problem in the zoo.cfg of `--config` is found again with every scenario. */
export const eachOnce = (problems: readonly Problem[]): readonly Problem[] =>
  uniqBy(problems, (problem) => JSON.stringify(problem));
