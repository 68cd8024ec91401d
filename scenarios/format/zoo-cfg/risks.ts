/** Finds risks: settings with which an ensemble starts, but may lose data or stop at a failure it should survive. */
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { fixedIn, versionsWith } from '../../../protocol/release/release.ts';
import { listed, sum } from '../../../sim/kernel/numbers.ts';
import type { CauseId } from '../../../sim/model/catalogues/causes.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { isLocal, isLoopback } from './addresses.ts';
import { folderOf, FOLDERS } from './conflicts.ts';
import { failing } from './objections.ts';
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

/** The risks that matter to every command that reads the files. */
export const risksOfSettings = (files: OwnFiles, version: string | undefined): readonly Problem[] => [
  ...twoQuorums(files),
  ...(version === undefined ? [] : dialledWildcards(files, version)),
  ...noFsync(files),
  ...soleQuorum(files[0]),
];

/** The risks that matter only on real machines. In a simulation, each server has a machine of its own. */
export const risksOfMachines = (files: OwnFiles, config: EnsembleConfig): readonly Problem[] => [
  ...files.flatMap(temporaryFolders),
  ...files.flatMap((file) => localAddresses(file, files)),
  ...sharedMachine(files[0], config),
];

export const WILDCARD_DEFECT = 'ZOOKEEPER-2164';

/**
 * The servers that have 0.0.0.0 in their own line, and that WILDCARD_DEFECT can affect. Only servers with a higher id
 * connect to that address, so the highest server is safe. It is still listed if the files of some servers are missing,
 * because those files probably have such a line too.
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
    return failing(WILDCARD_DEFECT, risk('localAddress', at, message));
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

/** Finds a server that is a quorum alone: QuorumHierarchical.containsQuorum needs only more than half the weight. */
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

/** Reports the first pair of files that allows two disjoint quorums. Files with equal members are tried once. */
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

/** Linux empties these folders when the machine boots, or keeps them in memory. */
const TEMPORARY = /^\/(tmp|dev\/shm|run|var\/run)(\/|$)/;

const temporaryFolders = (file: OwnFile): readonly Problem[] =>
  FOLDERS.filter((key) => TEMPORARY.test(folderOf(file, key) ?? '')).map((key) =>
    risk('temporaryData', placeOf(file, key), `${key} is \`${folderOf(file, key)}\`, a temporary folder`),
  );

/**
 * Finds local addresses in an ensemble that spans several machines. Such an address reaches no other machine, and no
 * other machine reaches a server that binds its ports to a loopback address.
 */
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

/** In an ensemble of several machines, a client cannot fail over to a server that listens only on loopback. */
export function localClientsOnly(file: OwnFile, files: OwnFiles): readonly Problem[] {
  const { value, at } = file.lines.get('clientPortAddress') ?? {};
  const { servers } = file.config;
  const isOneMachine = servers.every(({ sid }) =>
    servers.every((other) => shareMachine(sid, other.sid, files)),
  );
  if (!file.isDistributed || isOneMachine || file.lines.has('secureClientPort')) return [];
  if (!value || !at || !isLoopback(value)) return [];
  const message = `the client port is bound to \`${value}\`, so no client on another machine reaches it`;
  return [failing('clientPortAddress', toProblem(at, message, '0.0.0.0, or the address of the machine'))];
}

function sharedMachine(file: OwnFile, config: EnsembleConfig): readonly Problem[] {
  const { servers, machines, fatalMachines } = survivalOf(config);
  const [crowded] = fatalMachines;
  if (crowded === undefined || machines >= servers) return [];
  const message = `${serversText(crowded.voters)} vote, and all run on ${crowded.name}`;
  return [risk('sharedMachine', placeOf(file, `server.${crowded.voters[1]}`), message)];
}
