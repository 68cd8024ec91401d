/** Applies the `ensemble` edit, which `--config` makes, to a loaded scenario. */
import { xorBy } from 'es-toolkit/array';
import { parseDocument } from 'yaml';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import { toProblem } from '../../io/problem.ts';
import { cancelledBy, type Edit } from '../edits.ts';
import { environmentLines } from '../environment.ts';
import { candidatesOf, ledBy } from '../first-leader.ts';
import { type LoadedScenario, type LoadResult, refuse } from '../load-result.ts';
import { withShortHosts } from '../names.ts';
import { withStandIns } from '../stand-ins.ts';
import { leavesOf, type Steps } from '../yaml/tree-edits.ts';
import type { ReadFiles } from '../zoo-cfg-files.ts';
import { leftOutBy } from '../zoo-cfg/objections.ts';
import { matchServers, replaceEnsemble, stretchFactor } from './replace-ensemble.ts';

export type ReadEnsemble = Pick<
  ReadFiles,
  'config' | 'files' | 'problems' | 'conflicts' | 'warnings' | 'notes' | 'hosting' | 'assumed'
>;

/** `isOwn` says that the user wrote the scenario. Any other one is stretched to fit the zoo.cfg's timeouts. */
export function onEnsemble(
  { name, loaded, isOwn }: { name: string; loaded: LoadedScenario; isOwn: boolean },
  { edit, edits }: { edit: Edit & { readonly kind: 'ensemble' }; edits: readonly Edit[] },
  read: ReadEnsemble & { readonly config: EnsembleConfig },
): LoadResult {
  const { config, stretch } = edit;
  const { keys = [] } = loaded;
  const wholeFile = { file: config, line: 0, column: 0 };
  const lacking = (needs: string): LoadResult => refuse([toProblem(wholeFile, `${name} needs ${needs}`, '')]);
  const ensemble = keys.includes('firstLeader') ? withSameLeader(loaded.plan, read.config) : read.config;
  if (ensemble === undefined) return lacking('the same servers for its `firstLeader`, by name or by number');
  const isBorrowed = !isOwn || (stretch ?? 1) !== 1;
  const borrowed = isBorrowed ? { stretch: stretch ?? stretchFactor(loaded.plan, ensemble) } : undefined;
  const replaced = replaceEnsemble(loaded.plan, ensemble, config, loaded.addedLines, borrowed);
  if ('needs' in replaced) return lacking(replaced.needs);
  const { settlingMs } = !isBorrowed && keys.includes('settling') ? loaded.plan : replaced.plan;
  const { leftOut: _ofOwnFiles, ...plan } = hosted({ ...replaced.plan, settlingMs }, read);
  const cancelled = cancelledBy(edit, hostedKeys(replaced.plan, plan), edits);
  if (cancelled !== undefined) return refuse([cancelled]);
  const tagged = loaded.namedRelease === undefined ? read.hosting?.release : undefined;
  const dropped = loaded.plan.expectations.length - plan.expectations.length;
  const notes = dropped === 0 ? [] : [toProblem(wholeFile, droppedText(name, dropped), '')];
  const ofFiles = [...read.warnings, ...read.notes];
  return {
    ...loaded,
    plan: withStandIns({
      ...plan,
      ...(tagged && { release: tagged, ownRelease: tagged }),
      ...leftOutBy(ofFiles),
    }),
    warnings: [...ofFiles, ...loaded.warnings, ...notes],
    ...(tagged && { namedRelease: tagged }),
  };
}

/** Adds what the files say beside the ensemble: the JVM's DNS cache, and a deployment's probes and limits. */
function hosted(plan: RunPlan, { files, hosting }: ReadEnsemble): RunPlan {
  const cacheMs = files?.[0].dnsCacheMs;
  const cached = plan.dns && cacheMs !== undefined ? { ...plan, dns: { ...plan.dns, cacheMs } } : plan;
  return hosting?.inPlan(cached) ?? cached;
}

/** The keys whose values `hosted` has replaced, such as `['cpu', 'cores']`. */
function hostedKeys(before: RunPlan, after: RunPlan): readonly Steps[] {
  const valuesOf = (plan: RunPlan) =>
    leavesOf(parseDocument(environmentLines(plan, partyNamesOf(plan)).join('\n')).contents);
  const changed = xorBy(valuesOf(before), valuesOf(after), ({ steps, node }) =>
    JSON.stringify([steps, node]),
  );
  return changed.map(({ steps }) => steps).filter(({ length }) => length > 0);
}

/** Lets the substitute of the scenario's first leader win the first election. Undefined if no server id swap can. */
function withSameLeader({ ensemble: own }: RunPlan, other: EnsembleConfig): EnsembleConfig | undefined {
  const [leader] = candidatesOf(own);
  const substituteIn = ({ servers }: EnsembleConfig) =>
    leader === undefined ? undefined : matchServers(own.servers, withShortHosts(servers)).get(leader);
  const substitute = substituteIn(other);
  if (substitute === undefined || !candidatesOf(other).includes(substitute)) return undefined;
  const { ensemble } = ledBy(other, substitute);
  // Servers with different names are matched by their ids, so the swap may have changed the substitute.
  return substituteIn(ensemble) === candidatesOf(ensemble)[0] ? ensemble : undefined;
}

const droppedText = (name: string, count: number): string =>
  `${name} runs without ${counted(count, 'expectation')} about its own ensemble; a copy of the file keeps all`;
