/** Reads the files of `zabsim check` together, because Compose files and manifests may complete each other. */
import { versionIn, versionsWith } from '../../../protocol/release/release.ts';
import { unknownVersionsIn } from '../../../protocol/release/unknown-releases.ts';
import { deploymentsAmong, type LoadedZooCfg, loadZooCfg } from '../../format/loader.ts';
import { defectsShownBy, defectWarning } from '../../format/zoo-cfg/known-defects.ts';
import { isAccepted } from '../../format/zoo-cfg/objections.ts';
import type { OwnFiles } from '../../format/zoo-cfg/own-file.ts';
import type { Launch } from '../../format/zoo-cfg/zoo-cfg.ts';
import type { Problem } from '../../io/problem.ts';
import {
  type AcceptedFiles,
  type CheckedFile,
  type CheckedZooCfg,
  type CheckOptions,
  checkScenario,
  checkZooCfg,
  risksOfAddresses,
  survivalDespite,
} from '../../load/check-file.ts';
import { WITH_DEPLOYMENTS } from './deployment-files.ts';
import { deploymentOf, membersAtPods } from './hosting.ts';
import type { Deployment } from './read/deployment.ts';
import { blocksStart, byWeight, endsContainer, mergedByMessage, placed } from './read/zoo-cfgs.ts';

export interface CheckedInput {
  readonly name: string;
  readonly checked: CheckedFile;
  /** Undefined for a scenario and for a zoo.cfg. */
  readonly deployment?: Deployment;
  /** The file starts no server, and completes another file of the command. Its findings do not count. */
  readonly isPart?: boolean;
}

/** A Compose file or manifest without a server is no mistake if another file of the command has one. */
export function checkTogether(names: readonly string[], options: CheckOptions): readonly CheckedInput[] {
  const together = deploymentsAmong(names, WITH_DEPLOYMENTS);
  const version = versionIn(options.release);
  const { jvmFlags, stated } = options;
  const launch = { version, jvmFlags, stated, ...(together.length > 0 && { together }) };
  const all = names.map((name) => checkInput(name, options, launch));
  const servers = all.flatMap(({ deployment }) =>
    deployment && !deployment.isPart ? deployment.servers : [],
  );
  const used = new Set(
    servers.flatMap(({ container }) => [...container.files.values()].map(({ at }) => at.file)),
  );
  const isPart = (its: Deployment): boolean =>
    its.isPart === true &&
    servers.length > 0 &&
    its.servers.every(({ container }) => used.has(container.image.at.file));
  return all.map((one) => (one.deployment && isPart(one.deployment) ? { ...one, isPart: true } : one));
}

function checkInput(name: string, options: CheckOptions, launch: Launch): CheckedInput {
  const loaded = loadZooCfg(name, launch, WITH_DEPLOYMENTS);
  if (loaded === undefined) return { name, checked: checkScenario(name, options, WITH_DEPLOYMENTS) };
  const deployment = deploymentOf(loaded);
  if (deployment === undefined) return { name, checked: checkZooCfg(name, loaded, options) };
  return { name, checked: checkDeployment(deployment, loaded, options), deployment };
}

function checkDeployment(
  deployment: Deployment,
  loaded: LoadedZooCfg,
  { release, exceptions }: CheckOptions,
): CheckedZooCfg {
  const { files, config } = loaded;
  const problems = [...loaded.problems, ...loaded.conflicts];
  const notRead = mergedByMessage(deployment.notRead).filter((one) => !isAccepted(one, exceptions));
  const unknownReleases = unknownVersionsIn(deployment.servers.map((server) => release ?? server.release));
  const found = { kind: 'zooCfg', loaded, problems, unknownReleases } as const;
  if (files === undefined || config === undefined || problems.length > 0)
    return { ...found, warnings: [...notRead, ...loaded.warnings], survival: undefined };
  const warnings = deploymentWarnings(deployment, { files, config, warnings: loaded.warnings }, release);
  const isUnknown = notRead.length > 0 || warnings.some(endsContainer) || warnings.some(blocksStart);
  return {
    ...found,
    warnings: [...notRead, ...warnings],
    survival: isUnknown ? undefined : survivalDespite(warnings, config),
  };
}

/** The warnings of `check` about a deployment. `downtime --to` judges the new deployment by the same list. */
export function deploymentWarnings(
  deployment: Deployment,
  { files, config, warnings }: AcceptedFiles,
  release: string | undefined,
): readonly Problem[] {
  const risks = [
    ...defectsShownBy(files).map(({ warning }) => warning),
    ...staleAddresses(deployment, files),
    ...risksOfAddresses(files, config, versionIn(release) ?? deployment.servers[0]?.release),
  ];
  // In a container, the volumes decide whether a folder lasts, and no folder is on this machine.
  return byWeight([
    ...warnings,
    ...mergedByMessage(placed(risks, deployment)).filter(({ cause }) => cause !== 'temporaryData'),
  ]);
}

const LOOKUP_DEFECT = 'ZOOKEEPER-1506';

/** The name of a pod gets another address when the pod is replaced. */
function staleAddresses(deployment: Deployment, [file]: OwnFiles): readonly Problem[] {
  const [member] = membersAtPods(deployment, file.config);
  return member && file.isDistributed && versionsWith(LOOKUP_DEFECT).includes(file.version)
    ? [defectWarning([LOOKUP_DEFECT], 'the names of pods', file, `server.${member.sid}`)]
    : [];
}
