/** One record for each known defect: of the simulated servers, of real servers only, and of Curator. */
import { behavioursWith, factsOf, settingFor, versionsWith } from '../../../protocol/release/release.ts';
import { isInRange, VERSIONS } from '../../../protocol/release/versions.ts';
import { CURATOR_DEFECTS } from '../../../sim/model/catalogues/curator-defects.ts';
import type { Meaning } from '../../../sim/model/catalogues/harm.ts';
import { curatorFolder } from '../../format/library.ts';
import { DEFECT_MESSAGES } from '../defect-messages.ts';
import type { KnownDefect } from '../known-defect.ts';
import { type Measurements, measurementsOf } from './measured.ts';
import { SIGN_TEXTS } from './sign-texts.ts';
import { isRestart } from '../../../sim/model/plan/fault-plan.ts';

/** What the scenario of a defect shows on these releases. */
interface Effect {
  readonly versions: readonly string[];
  readonly harm: Meaning['harm'];
  /** Missing if the scenario breaks no promise there. */
  readonly promise?: string | undefined;
}

export interface DefectRecord extends Pick<KnownDefect, 'id' | 'does' | 'versions' | 'onlyWith'> {
  /** `ZooKeeper` or `Curator`: whose defect it is, and so whose releases the record names. */
  readonly of: 'ZooKeeper' | 'Curator';
  /** The harm by release. Empty without a scenario. */
  readonly effects: readonly Effect[];
  /** The scenario of a defect of Curator is not loaded, because it needs classes. */
  readonly scenario?: KnownDefect | undefined;
  /** The Java files of these classes. */
  readonly sources?: readonly string[];
  /** The events by which Zabsim recognizes it in a run. */
  readonly signs: readonly string[];
  /** The messages that affected servers log. */
  readonly messages: readonly string[];
  /** What avoids it without an upgrade. */
  readonly workaround?: string | undefined;
  /** The releases whose own code has shown it. The other `versions` were read from the source. */
  readonly shownOn: readonly string[];
  /** For each release whose real jars were tried: whether they have shown it. */
  readonly measured: Measurements;
}

export const recordOf = (scenario: KnownDefect): DefectRecord => zooKeeperRecord(scenario.id, scenario);

export function zooKeeperRecord(id: string, scenario?: KnownDefect): DefectRecord {
  const measured = measurementsOf(id);
  const reproduced = scenario?.reproduced?.releases ?? [];
  return {
    id,
    of: 'ZooKeeper',
    does: behavioursWith(id).map(({ does }) => does),
    versions: versionsWith(id),
    onlyWith: settingFor(id),
    effects: scenario === undefined ? [] : effectsOf(scenario),
    scenario,
    signs: SIGN_TEXTS[id] ?? [],
    messages: DEFECT_MESSAGES.filter(({ issues }) => issues.includes(id)).map(({ text }) => text),
    workaround: factsOf(id).workaround,
    shownOn: VERSIONS.filter(
      (version) => measured[version]?.result === 'shown' || reproduced.includes(version),
    ),
    measured,
  };
}

function effectsOf({ id, versions, harm, promise }: KnownDefect): readonly Effect[] {
  const usual: Effect = { versions, harm: harm ?? 'unknown', promise };
  const { otherwise } = factsOf(id);
  if (otherwise === undefined) return [usual];
  const others = versions.filter((version) => isInRange(version, otherwise.in));
  return [
    { ...usual, versions: versions.filter((version) => !others.includes(version)) },
    { versions: others, harm: otherwise.harm, promise: otherwise.promise },
  ];
}

/** Without a release that has the defect, this is the effect that its scenario states. */
export const effectOn = ({ effects }: DefectRecord, version = ''): Effect | undefined =>
  effects.find(({ versions }) => versions.includes(version)) ?? effects[0];

/** The real servers that the scenario needs: the release, those to which it upgrades, and a property. */
export function serversFor(
  { scenario, onlyWith }: DefectRecord,
  release: string,
): Record<'zookeeper' | 'property', readonly string[]> {
  const upgrades = (scenario?.plan.timeline ?? []).flatMap(({ fault }) =>
    isRestart(fault) ? (fault.release ?? []) : [],
  );
  return {
    zookeeper: [...new Set([release, ...upgrades])],
    property: onlyWith?.startsWith('zookeeper.') ? [onlyWith] : [],
  };
}

export const curatorRecords = (): readonly DefectRecord[] =>
  Object.entries(CURATOR_DEFECTS).map(
    ([id, { title, versions, harm, promise, classes, sign, workaround }]) => ({
      id,
      of: 'Curator',
      does: [title],
      versions,
      effects: [{ versions, harm, promise }],
      sources: classes.map((name) => `${curatorFolder()}/${name}.java`),
      signs: [sign],
      messages: [],
      workaround,
      shownOn: versions.slice(0, 1),
      measured: {},
    }),
  );

/** A defect without a scenario has the first sentence of its description as its title. */
export const titleOfDefect = ({ scenario, does }: DefectRecord): string =>
  scenario?.title ?? does.join(' ').replace(/\.( .*)?$/, '');
