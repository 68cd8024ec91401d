/** Reads a scenario or a zoo.cfg for `zabsim check`, and runs nothing. */
import { defined } from '../../protocol/assert.ts';
import { releasesIn } from '../../sim/model/plan/plan-release.ts';
import { type UnknownVersion, unknownVersionsIn } from '../../protocol/release/unknown-releases.ts';
import { type Edit, overrideEdits } from '../format/edits.ts';
import { refuse } from '../format/load-result.ts';
import { parseVariantName, type VariantName } from '../format/variant-name.ts';
import { BadInput } from '../io/errors.ts';
import { loadVariant } from './load-variant.ts';
import { variantsOf } from '../format/variants.ts';
import { eachOnce } from './sources.ts';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { versionIn, versionsWith } from '../../protocol/release/release.ts';
import { duration } from '../../sim/kernel/numbers.ts';
import { type CauseId, CAUSES } from '../../sim/model/catalogues/causes.ts';
import { type LoadedZooCfg, type LoadResult, loadZooCfg } from '../format/loader.ts';
import { versionsText } from '../history/defect-releases.ts';
import { DISK } from '../io/files.ts';
import { type Problem, toProblem } from '../io/problem.ts';
import { defectsShownBy } from '../format/zoo-cfg/known-defects.ts';
import { unusableTimeouts } from '../format/zoo-cfg/timeouts.ts';
import { localClientsOnly, risksOfMachines, ownWildcards, WILDCARD_DEFECT } from '../format/zoo-cfg/risks.ts';
import {
  type Exceptions,
  isAccepted,
  type Review,
  reviewOf,
  withUnknownReleases,
} from '../format/zoo-cfg/objections.ts';
import type { OwnFiles } from '../format/zoo-cfg/own-file.ts';
import { type Survival, survivalOf } from '../format/zoo-cfg/survival.ts';
import type { StatedServers } from '../format/zoo-cfg/zoo-cfg.ts';
import type { SourceOptions } from './sources.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';
import type { EnsembleConfig } from '../../protocol/config.ts';

export interface CheckOptions extends Pick<SourceOptions, 'config' | 'release'> {
  /** Options of the JVM of a server: `-Djute.maxbuffer=4194304`. */
  readonly jvmFlags?: string;
  /** These two are from the team's statement. */
  readonly stated?: StatedServers | undefined;
  readonly exceptions?: Exceptions | undefined;
}

interface Findings {
  /** The versions that the flag or the file names, and that Zabsim doesn't know. */
  readonly unknownReleases: readonly UnknownVersion[];
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
}

export interface CheckedZooCfg extends Findings {
  readonly kind: 'zooCfg';
  readonly loaded: LoadedZooCfg;
  readonly survival: Survival | undefined;
}

export type CheckedFile =
  CheckedZooCfg | (Findings & { readonly kind: 'scenario'; readonly loaded: LoadResult });

/** With these mistakes, it is unknown which servers find each other, and so how many failures they survive. */
const HIDES_SURVIVAL: ReadonlySet<CauseId> = new Set([
  'defect',
  'twoQuorums',
  'membersDiffer',
  'localAddress',
  'sharedDataDir',
  'sharedLogDir',
  'sharedPort',
]);

/** A warning without a cause fails a file only if it keeps a server from running. */
export const stopsServer = ({ cause, objection }: Problem): boolean =>
  cause === undefined && objection?.outcome === 'failed';

/** Undefined if a warning leaves open which servers run. Weights that allow no quorum leave nothing open. */
export function survivalDespite(warnings: readonly Problem[], config: EnsembleConfig): Survival | undefined {
  const survival = survivalOf(config);
  const isOpen = warnings.some((one) => stopsServer(one) || (one.cause && HIDES_SURVIVAL.has(one.cause)));
  return isOpen && survival.servers >= 0 ? undefined : survival;
}

export const reviewOfFile = (checked: CheckedFile, exceptions?: Exceptions): Review =>
  withUnknownReleases(reviewOfFindings(checked, exceptions), checked.unknownReleases);

function reviewOfFindings(checked: CheckedFile, exceptions?: Exceptions): Review {
  const { kind, loaded, problems, warnings } = checked;
  if (problems.length > 0) return { outcome: 'failed', hasDoubts: false, toState: [] };
  // A scenario may be about the loss of data, and then its expectations say so.
  const counts = ({ cause }: Problem): boolean => cause === undefined || CAUSES[cause].harm !== 'dataLost';
  if (kind === 'scenario') {
    const mayLeaveOut = loaded.ok ? loaded.plan.mayLeaveOut : [];
    const stated = { accepts: mayLeaveOut, harmless: mayLeaveOut };
    return reviewOf(
      warnings.filter((one) => counts(one) && !isAccepted(one, stated)),
      exceptions,
    );
  }
  const unseenFlag = { outcome: 'notTested', name: 'multiAddress.enabled' } as const;
  return reviewOf(warnings, exceptions, loaded.missingFlag === undefined ? [] : [unseenFlag]);
}

export function checkFile(name: string, options: CheckOptions, files: InputFiles): CheckedFile {
  const zooCfg = loadZooCfg(name, { version: versionIn(options.release), jvmFlags: options.jvmFlags }, files);
  return zooCfg === undefined ? checkScenario(name, options, files) : checkZooCfg(name, zooCfg, options);
}

export function checkScenario(name: string, options: CheckOptions, files: InputFiles): CheckedFile {
  const all = loadAllVariants(parseVariantName(name, files), overrideEdits(options), files);
  const ofAll = (of: (one: LoadResult) => readonly Problem[]): readonly Problem[] =>
    eachOnce(all.flatMap(of));
  // A mistake in a scenario is one in every release, so it stays an error.
  const plans = all.every(({ ok }) => ok) ? all.flatMap((one) => (one.ok ? [one.plan] : [])) : [];
  return {
    kind: 'scenario',
    unknownReleases: unknownVersionsIn(plans.flatMap(releasesIn)),
    loaded: all.find(({ ok }) => !ok) ?? defined(all[0], 'a variant'),
    problems: ofAll((one) => (one.ok ? [] : one.problems)),
    warnings: ofAll(({ warnings = [] }) => warnings),
  };
}

function loadAllVariants(
  name: VariantName,
  edits: readonly Edit[],
  files: InputFiles,
): readonly LoadResult[] {
  try {
    return variantsOf(name, [], files).map((variant) => loadVariant(variant, files, edits));
  } catch (error) {
    if (error instanceof BadInput) return [refuse(error.problems)];
    throw error;
  }
}

export function checkZooCfg(name: string, loaded: LoadedZooCfg, { release }: CheckOptions): CheckedZooCfg {
  const { files, config } = loaded;
  const problems = [...loaded.problems, ...loaded.conflicts];
  const found = { kind: 'zooCfg', loaded, problems, unknownReleases: unknownVersionsIn([release]) } as const;
  if (files === undefined || config === undefined || problems.length > 0)
    return { ...found, warnings: loaded.warnings, survival: undefined };
  const warnings = [
    ...zooCfgWarnings({ files, config, warnings: loaded.warnings }, release),
    ...snapshotWarnings(name, loaded),
  ];
  return { ...found, warnings, survival: survivalDespite(warnings, config) };
}

/** The files of an ensemble that ZooKeeper accepts, with the warnings from reading them. */
export interface AcceptedFiles {
  readonly files: OwnFiles;
  readonly config: EnsembleConfig;
  readonly warnings: readonly Problem[];
}

/** The warnings of `check` about plain zoo.cfg files. `downtime --to` judges the new files by the same list. */
export const zooCfgWarnings = (
  { files, config, warnings }: AcceptedFiles,
  release: string | undefined,
): readonly Problem[] => [
  ...warnings,
  ...defectsShownBy(files).map(({ warning }) => warning),
  ...risksOfAddresses(files, config, versionIn(release)),
  ...files.flatMap((file) => localClientsOnly(file, files)),
];

export const risksOfAddresses = (
  files: OwnFiles,
  config: EnsembleConfig,
  version: string | undefined,
): readonly Problem[] => [
  ...files.flatMap(unusableTimeouts),
  ...risksOfMachines(files, config),
  ...(version === undefined ? wildcardWarnings(files) : []),
];

/** Without `--release`, files are checked for the default release. This warns once that 0.0.0.0 breaks some others. */
function wildcardWarnings(files: OwnFiles): readonly Problem[] {
  const [first] = ownWildcards(files);
  if (first === undefined) return [];
  const message = `server ${first.sid} has 0.0.0.0 as its own address: in ${versionsText(versionsWith(WILDCARD_DEFECT))}, such a server may never join those with a higher id after a start (${WILDCARD_DEFECT})`;
  return [
    toProblem(
      first.at,
      message,
      'its name and `quorumListenOnAllIPs=true`, or `--release` with another release',
    ),
  ];
}

/** How fast a learner gets a snapshot over a network of 1 Gbit/s. */
export const MEGABYTES_PER_SECOND = 100;

export const gigabytes = (bytes: number): string => `${Number((bytes / 1e9).toPrecision(2))} GB`;

/** Warns if sending the newest snapshot takes longer than `initLimit`. Works only on the server's own machine. */
function snapshotWarnings(file: string, { dataDir, zookeeper, config }: LoadedZooCfg): readonly Problem[] {
  if ('error' in zookeeper || config === undefined || dataDir === undefined) return [];
  const bytes = newestSnapshotBytes(dataDir);
  const neededMs = bytes / 1000 / MEGABYTES_PER_SECOND;
  const limitMs = zookeeper.initLimit * zookeeper.tickTime;
  if (zookeeper.mode === 'standalone' || neededMs <= limitMs) return [];
  const message = `the newest snapshot has ${gigabytes(bytes)}: at ${MEGABYTES_PER_SECOND} MB/s a learner needs ${duration(neededMs)} to get it, and initLimit is ${duration(limitMs)}`;
  return [{ ...toProblem({ file, line: 0, column: 0 }, message, ''), cause: 'initLimit' }];
}

const SNAPSHOT = 'snapshot.';

/** Returns 0 if there is no snapshot. */
function newestSnapshotBytes(dataDir: string): number {
  const folder = join(dataDir, 'version-2');
  const zxidIn = (name: string): number => Number.parseInt(name.slice(SNAPSHOT.length), 16);
  const newest = DISK.list(folder)
    .filter((name) => name.startsWith(SNAPSHOT))
    .toSorted((a, b) => zxidIn(a) - zxidIn(b))
    .at(-1);
  return newest === undefined ? 0 : (statSync(join(folder, newest), { throwIfNoEntry: false })?.size ?? 0);
}
