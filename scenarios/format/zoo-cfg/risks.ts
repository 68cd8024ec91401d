/** Finds what lets an ensemble start, and yet lose data or stop at a failure that it seems to survive. */
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { fixedIn, versionsWith } from '../../../protocol/release/release.ts';
import { listed, sum } from '../../../sim/kernel/numbers.ts';
import type { CauseId } from '../../../sim/catalogues/causes.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { isLocal, isLoopback } from './addresses.ts';
import { folderOf, FOLDERS } from './conflicts.ts';
import {
  membersOf,
  type OwnFile,
  type OwnFiles,
  type Place,
  placeOf,
  shareMachine,
  wildcardOwner,
} from './own-file.ts';
import { separateQuorums } from './separate-quorums.ts';
import { survivalOf } from './survival.ts';

export const risk = (cause: CauseId, at: Place, message: string): Problem => ({
  ...toProblem(at, message, ''),
  cause,
});

/** These matter to every command that reads the files. */
export const risksOfSettings = (files: OwnFiles, version: string | undefined): readonly Problem[] => [
  ...twoQuorums(files),
  ...(version === undefined ? [] : dialledWildcards(files, version)),
  ...noFsync(files),
  ...soleQuorum(files[0]),
];

/** These do not matter to a simulation, where each server has a machine of its own. */
export const risksOfMachines = (files: OwnFiles, config: EnsembleConfig): readonly Problem[] => [
  ...files.flatMap(temporaryFolders),
  ...files.flatMap((file) => localAddresses(file, files)),
  ...sharedMachine(files[0], config),
];

export const WILDCARD_DEFECT = 'ZOOKEEPER-2164';

/**
 * The own lines with 0.0.0.0 that matter in releases with that defect. Only servers with a higher id connect to the
 * address, so the highest one is safe. But if files are missing, they probably have such a line too.
 */
export function ownWildcards(files: OwnFiles): readonly { readonly sid: Sid; readonly at: Place }[] {
  return files.flatMap((file) => {
    const sid = wildcardOwner(file, files);
    const { servers } = file.config;
    const matters = files.length < servers.length || servers.some((other) => other.sid > (sid ?? Infinity));
    return sid !== undefined && matters ? [{ sid, at: placeOf(file, `server.${sid}`) }] : [];
  });
}

function dialledWildcards(files: OwnFiles, version: string): readonly Problem[] {
  if (!versionsWith(WILDCARD_DEFECT).includes(version)) return [];
  const [repaired] = fixedIn(WILDCARD_DEFECT, version);
  return ownWildcards(files).map(({ sid, at }) => {
    const message = `server ${sid} has 0.0.0.0 as its own address: in ${version}, such a server may never join those with a higher id after a start (${WILDCARD_DEFECT}, fixed in ${repaired})`;
    return risk('localAddress', at, message);
  });
}

function noFsync(files: OwnFiles): readonly Problem[] {
  const unsafe = files.filter(({ config }) => !config.forceSync);
  const written = unsafe.filter(({ lines }) => lines.has('forceSync'));
  const byFlag = unsafe.find((file) => !written.includes(file));
  const harm = 'a power cut can lose acknowledged writes';
  return [
    ...written.map((file) => risk('noFsync', placeOf(file, 'forceSync'), `with forceSync=no, ${harm}`)),
    ...(byFlag ? [risk('noFsync', placeOf(byFlag, ''), `with -Dzookeeper.forceSync=no, ${harm}`)] : []),
  ];
}

/** QuorumHierarchical.containsQuorum asks for more than half of the weight, however few servers have it. */
function soleQuorum(file: OwnFile): readonly Problem[] {
  const verifier = createVerifier(file.config);
  const voters = [...verifier.votingMembers];
  const sid = voters.find((one) => voters.length > 1 && verifier.containsQuorum(new Set([one])));
  if (sid === undefined) return [];
  const message = `server ${sid} has ${verifier.weightOf(sid)} of ${sum(voters.map((one) => verifier.weightOf(one)))} votes, so it is a quorum alone`;
  return [
    risk(
      'soleQuorum',
      placeOf(file, `${file.lines.has(`weight.${sid}`) ? 'weight' : 'server'}.${sid}`),
      message,
    ),
  ];
}

/** One pair of files is enough to show it. Of files with the same members, the first stands for all. */
function twoQuorums(files: OwnFiles): readonly Problem[] {
  const texts = files.map((file) => [...membersOf(file, files).values()].join());
  const kinds = files.filter((_, index) => texts.indexOf(texts[index] ?? '') === index);
  for (const [index, one] of kinds.entries())
    for (const other of kinds.slice(index + 1)) {
      const quorums = separateQuorums(one, other);
      if (quorums === undefined) continue;
      const message = `the files allow two separate quorums: ${serversText(quorums[0])} by ${one.file}, and ${serversText(quorums[1])} by ${other.file}`;
      return [risk('twoQuorums', placeOf(other, ''), message)];
    }
  return [];
}

const serversText = (sids: readonly Sid[]): string =>
  `${sids.length === 1 ? 'server' : 'servers'} ${listed(sids.map(String))}`;

/** Linux empties these at a start of the machine, or keeps them in memory. */
const TEMPORARY = /^\/(tmp|dev\/shm|run|var\/run)(\/|$)/;

const temporaryFolders = (file: OwnFile): readonly Problem[] =>
  FOLDERS.filter((key) => TEMPORARY.test(folderOf(file, key) ?? '')).map((key) =>
    risk('temporaryData', placeOf(file, key), `${key} is \`${folderOf(file, key)}\`, a temporary folder`),
  );

/** A local address reaches no other machine. A server that binds its ports to a loopback address is reached by none. */
function localAddresses(file: OwnFile, files: OwnFiles): readonly Problem[] {
  const { servers, quorumListenOnAllIPs } = file.config;
  if (servers.every(({ host }) => isLocal(host))) return [];
  return servers.flatMap(({ sid, host }) => {
    const mayBeOwn = file.owners.some((owner) => shareMachine(owner, sid, files));
    if (!isLocal(host) || (mayBeOwn && (quorumListenOnAllIPs || !isLoopback(host)))) return [];
    const message = `server ${sid} has the address \`${host}\`, but other servers are on other machines`;
    return [risk('localAddress', placeOf(file, `server.${sid}`), message)];
  });
}

function sharedMachine(file: OwnFile, config: EnsembleConfig): readonly Problem[] {
  const { servers, machines, fatalMachines } = survivalOf(config);
  const [crowded] = fatalMachines;
  if (crowded === undefined || machines >= servers) return [];
  const message = `${serversText(crowded.voters)} vote, and all run on ${crowded.name}`;
  return [risk('sharedMachine', placeOf(file, `server.${crowded.voters[1]}`), message)];
}
