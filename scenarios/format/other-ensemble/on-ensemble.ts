/** Applies the `ensemble` edit, which `--config` makes, to a loaded scenario. */
import { union, xorBy, zip } from 'es-toolkit/array';
import { parseDocument } from 'yaml';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { pairsIn } from '../../../protocol/other-lines.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import { toProblem } from '../../io/problem.ts';
import { cancelledBy, type Edit, settingOf } from '../edits.ts';
import { environmentLines } from '../environment.ts';
import { candidatesOf, ledBy } from '../first-leader.ts';
import { type LoadedScenario, type LoadResult, refuse } from '../load-result.ts';
import { withShortHosts } from '../names.ts';
import { withStandIns } from '../stand-ins.ts';
import { leavesOf, type Steps } from '../yaml/tree-edits.ts';
import type { ReadFiles } from '../zoo-cfg-files.ts';
import { leftOutBy } from '../zoo-cfg/objections.ts';
import { matchServers, replaceEnsemble, stretchFactor, type Substitutes } from './replace-ensemble.ts';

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
  const { ensemble, substitutes } = matched(loaded, read.config);
  const [leader] = candidatesOf(loaded.plan.ensemble);
  if (loaded.unswapped && leader !== undefined && substitutes.get(leader) !== candidatesOf(ensemble)[0])
    return lacking('a voter in the place of its `firstLeader`');
  const isBorrowed = !isOwn || (stretch ?? 1) !== 1;
  const borrowed = isBorrowed ? { stretch: stretch ?? stretchFactor(loaded.plan, ensemble) } : undefined;
  const replaced = replaceEnsemble(
    loaded.plan,
    { zooCfg: ensemble, config, substitutes },
    loaded.addedLines,
    borrowed,
  );
  if ('needs' in replaced) return lacking(replaced.needs);
  const { settlingMs } = !isBorrowed && keys.includes('settling') ? loaded.plan : replaced.plan;
  const { leftOut: _ofOwnFiles, ...plan } = hosted({ ...replaced.plan, settlingMs }, read);
  const overwritten = [...hostedKeys(replaced.plan, plan), ...overwrittenLines(loaded.addedLines, ensemble)];
  const cancelled = cancelledBy(edit, overwritten, edits);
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
    statedSettings:
      read.files &&
      union(
        read.files[0].statedSettings,
        edits.flatMap((one) => settingOf(one) ?? []),
      ),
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

/** Returns the key `ensemble.otherLines` if --config would overwrite one of its settings, and otherwise nothing. */
function overwrittenLines(addedLines: string | undefined, { otherLines }: EnsembleConfig): readonly Steps[] {
  const ofFile = pairsIn(otherLines);
  const differs = [...pairsIn(addedLines ?? '')].some(([key, value]) => (ofFile.get(key) ?? value) !== value);
  return differs ? [['ensemble', 'otherLines']] : [];
}

/**
 * Gives each server of the scenario its substitute in `other`. With `firstLeader`, the servers are matched as the user
 * numbered them, and the first leader's substitute then gets the highest id.
 */
function matched(
  { plan: { ensemble: own }, unswapped }: LoadedScenario,
  other: EnsembleConfig,
): { ensemble: EnsembleConfig; substitutes: Substitutes } {
  const byWrittenId = matchServers(unswapped ?? own.servers, withShortHosts(other.servers));
  if (unswapped === undefined) return { ensemble: other, substitutes: byWrittenId };
  const pairs = zip(own.servers, unswapped).flatMap(([{ sid }, written]) => {
    const substitute = byWrittenId.get(written.sid);
    return substitute === undefined ? [] : [[sid, substitute] as const];
  });
  const leader = pairs.find(([sid]) => sid === candidatesOf(own)[0])?.[1];
  if (leader === undefined || !candidatesOf(other).includes(leader))
    return { ensemble: other, substitutes: new Map(pairs) };
  const { ensemble, renamed } = ledBy(other, leader);
  return { ensemble, substitutes: new Map(pairs.map(([sid, substitute]) => [sid, renamed(substitute)])) };
}

const droppedText = (name: string, count: number): string =>
  `${name} runs without ${counted(count, 'expectation')} about its own ensemble; a copy of the file keeps all`;
