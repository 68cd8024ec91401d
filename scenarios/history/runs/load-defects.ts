import { once } from 'es-toolkit/function';
import { defined } from '../../../protocol/assert.ts';
import { behaviourOf } from '../../../protocol/release/behaviours.ts';
import {
  behavioursOf,
  factsOf,
  ISSUES,
  settingFor,
  versionIn,
  versionsWith,
} from '../../../protocol/release/release.ts';
import { UNSIMULATED_DEFECTS } from '../../../protocol/release/unsimulated-defects.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { curatorRecords, type DefectRecord, recordOf, zooKeeperRecord } from '../catalogue/record.ts';
import { issuesOf } from '../defect-releases.ts';
import { type KnownDefect, statedDefect } from '../known-defect.ts';
import { BadInput, UsageError } from '../../io/errors.ts';
import { existingRelease } from '../../format/existing-release.ts';
import { defectNames, keyOfLibrary, realDefectNames } from '../../format/library.ts';
import { loadScenario } from '../../format/loader.ts';
import { DISK } from '../../io/files.ts';

/** Loads known defects, in the order of the table of behaviours, which groups them by the part of ZooKeeper. */
export const loadKnownDefects = (folder = 'history', names = defectNames()): readonly KnownDefect[] =>
  names
    .map((name) => {
      const { history } = keyOfLibrary(`${folder}/${name}`, 'history');
      return statedDefect(
        defined(history, `the key history of ${name}`),
        once(() => planNamed(name)),
      );
    })
    .toSorted((a, b) => ISSUES.indexOf(a.id) - ISSUES.indexOf(b.id));

function planNamed(name: string): RunPlan {
  const loaded = loadScenario(name, DISK);
  if (!loaded.ok) throw new BadInput(loaded.problems);
  return loaded.plan;
}

/** Every defect that a report can name. Those with a simulated scenario are first. */
export function loadCatalogue(): readonly DefectRecord[] {
  const shown = [...loadKnownDefects(), ...loadKnownDefects('history/real', realDefectNames())].map(recordOf);
  const issues = new Set([...ISSUES, ...UNSIMULATED_DEFECTS.map(({ issue }) => issue)]);
  for (const { id } of shown) issues.delete(id);
  return [...shown, ...[...issues].map((issue) => zooKeeperRecord(issue)), ...curatorRecords()];
}

/** Accepts `ZOOKEEPER-1419` and `curator/null-path` in upper or lower case, and also without their prefixes. */
export function recordNamed(catalogue: readonly DefectRecord[], word: string): DefectRecord | undefined {
  const isMeant = (name: string): boolean =>
    [name, name.replace(/^\w+[-/]/, '')].some((form) => form.toUpperCase() === word.toUpperCase());
  return catalogue.find(({ id, scenario }) =>
    [id, scenario?.publishedAs ?? id, factsOf(id).alsoReportedAs ?? id].some(isMeant),
  );
}

/** Throws a UsageError if `word` names no defect of ZooKeeper that has a scenario. */
export function findDefect(catalogue: readonly DefectRecord[], word: string): KnownDefect {
  const record = findRecord(catalogue, word);
  if (record.scenario !== undefined) return record.scenario;
  const why = record.of === 'Curator' ? 'is a defect of Curator, and not of servers' : 'has no scenario';
  throw new UsageError(`${record.id} ${why}; \`zabsim history ${record.id}\` describes it`);
}

/** Throws a UsageError with a suggestion if `word` names no defect. */
export function findRecord(catalogue: readonly DefectRecord[], word: string): DefectRecord {
  const record = recordNamed(catalogue, word);
  if (record !== undefined) return record;
  const nearest = nearestWord(
    word,
    catalogue.map(({ id }) => id),
  );
  const hint = nearest === undefined ? '`zabsim history` lists them all' : `did you mean ${nearest}?`;
  throw new UsageError(`${word} is not one of the known defects; ${hint}`);
}

/** Which known defects a release has. */
export interface ReleaseDefects {
  /** As the user named it: `3.4.13`. */
  readonly release: string;
  readonly present: readonly KnownDefect[];
  /** The release has these defects only with the setting in their `onlyWith`. */
  readonly conditional: readonly KnownDefect[];
  readonly absent: readonly KnownDefect[];
  /** Behaviours of the release that no scenario shows, with their issues. */
  readonly others: readonly (readonly [issue: string, does: string])[];
  /** Defects of the release that no simulated server has, and that no scenario shows. */
  readonly unsimulated: ReleaseDefects['others'];
}

/**
 * Whether a release has a defect, even one that no simulated server has or that needs a setting. Throws a UsageError if
 * there is no such release.
 */
export function releaseHas(name: string, issue: string): boolean {
  const isInVersion = versionsWith(issue).includes(versionIn(name) ?? '');
  const withSetting = settingFor(issue) !== undefined && isInVersion;
  const simulated = issuesOf(existingRelease(withSetting ? `${name},${issue}` : name));
  return ISSUES.includes(issue) ? simulated.includes(issue) : isInVersion;
}

export function defectsOfRelease(defects: readonly KnownDefect[], name: string): ReleaseDefects {
  const behaviours = behavioursOf(existingRelease(name)).map(behaviourOf);
  const isPresent = ({ id, onlyWith }: KnownDefect): boolean =>
    ISSUES.includes(id)
      ? behaviours.some((behaviour) => behaviour.issue === id && behaviour.onlyWith === onlyWith)
      : releaseHas(name, id);
  const isPossible = ({ id, onlyWith }: KnownDefect): boolean =>
    onlyWith !== undefined && releaseHas(name, id);
  const missing = defects.filter((defect) => !isPresent(defect));
  const isShown = (issue: string): boolean => defects.some(({ id }) => id === issue);
  return {
    release: name,
    present: defects.filter(isPresent),
    conditional: missing.filter(isPossible),
    absent: missing.filter((defect) => !isPossible(defect)),
    others: behaviours.flatMap(({ issue, does }) => (isShown(issue) ? [] : [[issue, does] as const])),
    unsimulated: UNSIMULATED_DEFECTS.filter(({ issue }) => !isShown(issue) && releaseHas(name, issue)).map(
      ({ issue, does }) => [issue, does],
    ),
  };
}
