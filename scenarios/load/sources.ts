/** Loads the plans that a command names. */
import { uniqBy } from 'es-toolkit/array';
import { REPAIRED } from '../../protocol/release/release.ts';
import { refusalOfCalls } from '../../sim/model/plan/fault-plan.ts';
import type { JavaClients } from '../../sim/model/plan/java-clients.ts';
import type { RecordedPlan, RunPlan } from '../../sim/model/plan/plan.ts';
import { generatedInputs, scenarioHash, withAddedEntries } from '../explain/replay/token-plan.ts';
import { repeatsCode } from '../explain/replay/other-seeds.ts';
import { existingRelease } from '../format/existing-release.ts';
import { isOwnScenario, loadScenario, loadScenarioOn, type LoadResult } from '../format/loader.ts';
import { drawSwarm } from '../fuzz/swarm.ts';
import { BadInput, UsageError } from '../io/errors.ts';
import { withSlashes } from '../io/files.ts';
import { type Problem, toProblem } from '../io/problem.ts';
import { splitVariant } from '../format/variants.ts';
import type { RunInputs, Token } from '../stored/token.ts';
import { loadOfToken, stretchOf, tokenIn } from './tokens.ts';
import { stretchFactor } from '../format/other-ensemble/replace-ensemble.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';

/** A scenario or the token of a failed run, each of which has one plan, or `--swarm`, which draws a plan per seed. */
export interface PlanSource {
  /** As the user named it. A token that only names a scenario has the name of that scenario. */
  readonly scenario: string;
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
  /** The scenario or its zoo.cfg has a warning, for which a strict run fails. */
  readonly hasWarnings?: boolean;
}

interface DrawnPlan {
  readonly plan: RunPlan;
  /** The choices that the seed has made for the plan. Missing if the plan comes from a scenario. */
  readonly drawn?: readonly (readonly [name: string, text: string])[];
}

export interface SourceOptions {
  /** The release for servers and clients, instead of the scenario's. A server that names its own release keeps it. */
  readonly release?: string | undefined;
  /** The path of a zoo.cfg whose ensemble replaces those of the scenarios. */
  readonly config?: string | undefined;
  readonly swarm?: boolean;
  /** The classes of `--class-path`. */
  readonly java?: JavaClients | undefined;
  readonly areServersReal?: boolean;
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
  readonly token: Token | undefined;
}

/** Throws BadInput with the problems of all files, so that nothing runs unless all of them can be read. */
export function loadPlanSources(words: readonly string[], options: LoadOptions): LoadedSources {
  const all = (options.swarm === true ? [SWARM] : words).map((word) => named(word, options));
  const loaded = all.map((one) => ({ ...one, result: one.swarm === true ? undefined : load(one) }));
  const warnings = eachOnce(loaded.flatMap(({ result }) => result?.warnings ?? []));
  const problems = eachOnce(loaded.flatMap(({ result }) => (result?.ok === false ? result.problems : [])));
  const wrong = loaded.filter(({ result }) => result?.ok === false).map(({ word }) => word);
  if (problems.length > 0)
    throw new BadInput([...problems, ...variantsAmong(wrong, words, options)], warnings);
  const sources = loaded.map(({ result, ...one }) => {
    const source = result?.ok ? scenarioSource(one, result.plan, result.warnings) : swarmSource(one);
    return one.release === undefined ? source : withRelease(source, one.release);
  });
  return { sources, warnings };
}

/** A value may be wrong only in some combinations, so the place of the mistake does not tell which. */
function variantsAmong(wrong: readonly string[], all: readonly string[], { files }: LoadOptions): Problem[] {
  const variants = wrong.filter((word) => splitVariant(word, files).choices.length > 1);
  return (wrong.length < all.length ? variants.slice(0, 1) : []).map((file) =>
    toProblem(
      { file, line: 0, column: 0 },
      'this is the first variant with a mistake',
      'values that fit each other, or named variants',
    ),
  );
}

function named(word: string, options: LoadOptions): Named {
  const token = tokenIn(word);
  const { release = token?.release, config = token?.config } = options;
  if (release !== undefined) existingRelease(release);
  return { ...options, word, token, release, config, swarm: options.swarm === true || token?.swarm === true };
}

const load = ({ word, token, config, release, files }: Named): LoadResult =>
  token === undefined
    ? loadScenarioOn(config, word, files, release)
    : loadOfToken(token, { config, release }, files);

/** The flag stands in for the name of a scenario in the command that reproduces a run. */
const SWARM = '--swarm';

const swarmSource = ({ token, release }: Named): PlanSource => ({
  scenario: SWARM,
  planOf(seed) {
    const { plan, options } = drawSwarm(seed);
    return { plan, drawn: options };
  },
  inputs: () => ({ swarm: true, release }),
  token,
  recorded: token?.recorded,
  recordedRelease: token?.release ?? REPAIRED,
});

function scenarioSource(given: Named, loaded: RunPlan, warnings: readonly Problem[]): PlanSource {
  const { word, token, java, areServersReal } = given;
  const refusal = areServersReal === true ? undefined : refusalOfCalls(loaded);
  if (refusal !== undefined) throw new UsageError(refusal);
  // If faults were added or the ensemble is replaced, the file alone gives other runs. So the token stays the name.
  const scenario = ((token?.added ?? given.config) === undefined ? token?.scenario : undefined) ?? word;
  const plan = withClasses(token?.scenario ?? word, withAddedFaults(loaded, token), java);
  let inputs: RunInputs | undefined;
  return {
    scenario,
    planOf: () => ({ plan }),
    inputs: () => (inputs ??= inputsOf(given, loaded)),
    token,
    recorded: token?.recorded ?? plan.recorded,
    recordedRelease: token?.release ?? token?.ownRelease ?? loaded.release,
    hasWarnings: warnings.length > 0,
    hasUnequalServers: warnings.some(({ isOfUnequalServers }) => isOfUnequalServers),
  };
}

/** Adds the token's faults. As in a failure file, the plan then does not tell them from the scenario's own faults. */
function withAddedFaults(plan: RunPlan, token: Token | undefined): RunPlan {
  if (token?.added === undefined) return plan;
  const read = withAddedEntries({ ...plan, idleFaults: undefined, recorded: token.recorded }, token.added);
  if (!read.ok) throw new BadInput(read.problems);
  return read.plan;
}

function inputsOf(
  { word, token, files, config, release, areServersReal }: Named,
  loaded: RunPlan,
): RunInputs {
  const scenario = withSlashes(token?.scenario ?? word);
  // The token carries the text of a file in .zabsim/, because that is not in the user's checkout. It does not if the
  // file has a recording, which would make the token too long.
  const isSaved =
    /(?:^|\/)\.zabsim\//.test(scenario) && (config ?? loaded.tape) === undefined && !repeatsCode(loaded);
  const { text } = token?.text === undefined && isSaved ? generatedInputs(loaded) : (token ?? {});
  const alone = config === undefined || text !== undefined ? undefined : loadScenario(scenario, files);
  // The run of an old token has another release than its scenario has today.
  const migrated = loaded.release === loaded.ownRelease ? undefined : loaded.release;
  return {
    ...(text === undefined ? { scenario, hash: scenarioHash(loaded) } : { text }),
    ownRelease: loaded.release,
    ...(alone?.ok === true && {
      ownHash: scenarioHash(alone.plan),
      stretch:
        (token && stretchOf(token)) ??
        (isOwnScenario(scenario, alone.plan, files) ? 1 : stretchFactor(alone.plan, loaded.ensemble)),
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

const withRelease = (source: PlanSource, release: string): PlanSource => ({
  ...source,
  planOf(seed) {
    const drawn = source.planOf(seed);
    return { ...drawn, plan: { ...drawn.plan, release } };
  },
});
