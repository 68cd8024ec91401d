/** Reads the zoo.cfg of each server of a deployment, and leads what is found there back to the user's file. */
import { uniq } from 'es-toolkit/array';
import { versionIn } from '../../../../protocol/release/release.ts';
import { hasFeature } from '../../../../protocol/release/features.ts';
import { sid } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { cutList } from '../../../../sim/kernel/numbers.ts';
import type { Problem } from '../../../io/problem.ts';
import { withoutSecrets } from '../../../format/zoo-cfg/secrets.ts';
import { type Launch, parseZooCfg, type ZooCfgResult } from '../../../format/zoo-cfg/zoo-cfg.ts';
import type { Deployment } from './deployment.ts';
import { idOf } from './findings.ts';
import { adminPortOf } from './listeners.ts';
import type { DeployedServer } from './server.ts';

export const zooCfgText = ({ lines }: DeployedServer): string =>
  lines.map(({ text }) => `${withoutSecrets(text)}\n`).join('');

const simulatedLines = ({ assumed, lines }: DeployedServer): DeployedServer['lines'] =>
  assumed?.lines ?? lines;

/** Messages call the file by the name of its container. */
export function zooCfgOf(server: DeployedServer, launch: Launch): ZooCfgResult {
  const { name, files, usesHostNetwork } = server.container;
  const openDynamicFile = (file: string) => {
    const text = files.get(file)?.text;
    return text === undefined
      ? ({ ok: false, file, reason: 'it is only in the container' } as const)
      : ({ ok: true, file, text } as const);
  };
  const lines = simulatedLines(server);
  const read = parseZooCfg(lines.map(({ text }) => text).join('\n'), openDynamicFile, name, {
    ...launch,
    hasOwnPorts: !usesHostNetwork,
    version: launch.version ?? versionIn(server.release),
    jvmFlags: `${server.flagsForRuns ?? ''} ${launch.jvmFlags ?? ''}`,
  });
  const id = Number(idOf(server));
  if (!read.ok) return read;
  const owners = read.config.servers.some((one) => one.sid === id) ? [sid(id)] : read.own.owners;
  // Some images have variables for the AdminServer, which are in no line.
  const adminPort = adminPortOf(server, read.version);
  const flags = new Map([
    ['zookeeper.admin.serverPort', adminPort ?? '0'],
    ...(adminPort !== undefined && hasFeature(read.version, 'adminServerIsOptIn')
      ? [['zookeeper.admin.enableServer', 'true'] as const]
      : []),
    ...read.own.flags,
  ]);
  return { ...read, own: { ...read.own, owners, flags } };
}

/** Moves problems of those files to the lines that they come from. Other files stay as they are. */
export const placed = (problems: readonly Problem[], { servers }: Deployment): readonly Problem[] =>
  problems.map((problem) => {
    const server = servers.find(({ container }) => container.name === problem.file);
    return {
      ...problem,
      ...(server && (simulatedLines(server)[problem.line - 1] ?? server.container.image).at),
    };
  });

/** Merges findings with the same message into the first one, and adds the numbers of their lines. */
export function mergedByMessage(problems: readonly Problem[]): readonly Problem[] {
  return [...groupBy(problems, ({ file, message }) => `${file} ${message}`).values()].map((group) => {
    const [first] = group;
    const others = uniq(group.map(({ line }) => String(line))).slice(1);
    return others.length === 0
      ? first
      : { ...first, message: `${first.message} (also in line ${cutList(others, 4)})` };
  });
}

/** Nearly every file has these findings, and none of them stops a new ensemble. */
export const isRoutine = ({ cause }: Problem): boolean =>
  cause === 'noPurge' || cause === 'noDisruptionBudget' || cause === 'mayShareNode';

/** With such a warning, the container ends before its server runs. */
export const endsContainer = ({ cause }: Problem): boolean =>
  cause === 'imageExits' || cause === 'readOnlyRoot' || cause === 'wrongId';

/** With such a finding, new containers never become an ensemble that stays ready. */
export const blocksStart = ({ cause }: Problem): boolean =>
  cause === 'orderedStart' || cause === 'unpublished' || cause === 'refusedProbe' || cause === 'failingCheck';

/** What breaks the ensemble or loses data comes first. */
export function byWeight(problems: readonly Problem[]): readonly Problem[] {
  const rank = (one: Problem): number => {
    if (blocksStart(one)) return -1;
    if (isRoutine(one)) return 2;
    return one.cause === undefined || one.cause === 'ignoredVariable' ? 1 : 0;
  };
  return problems.toSorted((a, b) => rank(a) - rank(b));
}
