/** What `zabsim check` prints for a Compose file or a manifest. */
import { DEFAULT_VERSION } from '../../../protocol/release/versions.ts';
import type { Deployment } from '../../../scenarios/addons/deployments/read/deployment.ts';
import { FORMS } from '../../../scenarios/addons/deployments/read/forms.ts';
import { knownId, mebibytes } from '../../../scenarios/addons/deployments/read/findings.ts';
import {
  blocksStart,
  endsContainer,
  isRoutine,
  zooCfgText,
} from '../../../scenarios/addons/deployments/read/zoo-cfgs.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import { type CheckedZooCfg, stopsServer } from '../../../scenarios/load/check-file.ts';
import { grouped } from '../../../sim/kernel/numbers.ts';
import { checkedFileText, obstacleText } from '../../text/commands/check-text.ts';
import { printable, shortened } from '../../text/layout/display-width.ts';
import { tableLines } from '../../text/layout/table.ts';
import { operationLines } from './operation-text.ts';

export const partText = (name: string): string =>
  `${printable(name)}: starts no ZooKeeper server that Zabsim knows; see the other files.\n`;

/** The text is empty if the problems of the file say everything. */
export function deploymentText(name: string, checked: CheckedZooCfg, deployment: Deployment): string {
  const { version, zookeeper, config, files, conflicts } = checked.loaded;
  const start = `${printable(name)}: this is ${FORMS[deployment.form]}`;
  const remarks = developmentLines(deployment, checked.warnings);
  if (deployment.declined.length > 0) return '';
  const isBroken = conflicts.some(({ cause }) => cause) || checked.warnings.some(stopsServer);
  if (checked.warnings.some(({ unread }) => unread) && !isBroken) {
    const unknown = `${start} of which a part was not read, so it is unknown how its servers run. That part may change the other findings.`;
    return `${[unknown, ...remarks].join('\n')}\n`;
  }
  const isAccepted = !('error' in zookeeper) && files !== undefined && config !== undefined;
  if (isAccepted && conflicts.length > 0) return `${start} whose members cannot all run: see the errors.\n`;
  const isReleaseUnknown = deployment.servers[0]?.release === undefined && version === DEFAULT_VERSION;
  return checkedFileText(name, checked, {
    isReleaseUnknown,
    expectedLoss: deployment.isForDevelopment ? 'noLastingVolume' : undefined,
    obstacleText: obstacleInContainers,
    remarks,
    blocks: [containerLines(deployment, isReleaseUnknown), operationLines(deployment.operation)],
  });
}

/** Names the obstacle that a server meets first: the start of its image, its ports, its checks, and then the others. */
function obstacleInContainers(who: string, warnings: readonly Problem[]): string | undefined {
  const causes = new Set(warnings.map(({ cause }) => cause));
  const ofServer = obstacleText(who, warnings);
  if (warnings.some(endsContainer)) return `the image may exit before ${who} starts`;
  if (causes.has('sharedPort')) return ofServer;
  if (causes.has('refusedProbe')) return `${who} never passes a probe of its pod`;
  if (causes.has('failingCheck')) return `${who} never passes a health check of this file`;
  if (ofServer === undefined && warnings.some(blocksStart))
    return 'the ensemble never starts, because its pods wait for each other';
  return ofServer;
}

/** For a stack without any volume, one line replaces the findings that matter only in production. */
export const shownWarnings = (
  { isForDevelopment }: Deployment,
  warnings: readonly Problem[],
): readonly Problem[] =>
  isForDevelopment ? warnings.filter((one) => one.cause !== 'noLastingVolume' && !isRoutine(one)) : warnings;

function developmentLines({ isForDevelopment }: Deployment, warnings: readonly Problem[]): readonly string[] {
  if (!isForDevelopment) return [];
  const purge = warnings.some(({ cause }) => cause === 'noPurge') ? ', and old files are never purged' : '';
  return [`This stack suits development only: its data are on no volume that lasts${purge}.`];
}

function containerLines(deployment: Deployment, isReleaseUnknown: boolean): readonly string[] {
  const size = (memory?: { readonly bytes: number }): string | undefined =>
    memory && `${grouped(mebibytes(memory.bytes))} MiB`;
  const hasCpuLimit = deployment.servers.some(({ container }) => container.cpuLimit);
  const rows = deployment.servers.map((server) => {
    const {
      container: { name, image, memoryLimit, cpuLimit },
      release,
      heap,
    } = server;
    const cells = [
      name,
      knownId(server),
      image.text || undefined,
      release,
      size(heap),
      size(memoryLimit) ?? '-',
      ...(hasCpuLimit ? [String(cpuLimit?.cores ?? '-')] : []),
    ];
    return cells.map((cell) => printable(shortened(cell ?? 'unknown')));
  });
  return [
    ...tableLines([
      ['Container', 'id', 'image', 'release', 'heap', 'memory limit', ...(hasCpuLimit ? ['CPU limit'] : [])],
      ...rows,
    ]),
    ...(isReleaseUnknown
      ? [
          `The file does not tell the release, so it was read as ${DEFAULT_VERSION} does. --release names another.`,
        ]
      : []),
  ];
}

/** The output of `--print`: the zoo.cfg of each server, below a comment with the rest of its settings. */
export const derivedFilesText = ({ servers, declined }: Deployment): string =>
  (declined.length > 0 ? [] : servers)
    .map(
      (one) =>
        `# ${one.container.name}: myid ${knownId(one) ?? 'unknown'}; options of the JVM: ${one.jvmFlags || 'none'}\n${zooCfgText(one)}`,
    )
    .flatMap((text) => text.split('\n').map((line) => printable(line)))
    .join('\n');
