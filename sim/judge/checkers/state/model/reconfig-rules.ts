/** Compares the txn of a reconfig with its request (the case reconfig in PrepRequestProcessor.pRequest2Txn). */
import type { ReconfigRequest } from '../../../../../protocol/client-packets.ts';
import { electionAddress, quorumAddress, type ServerSpec } from '../../../../../protocol/config.ts';
import type { TxnBody } from '../../../../../protocol/database/txn.ts';
import { ConfigException, parseServer } from '../../../../../protocol/dynamic-configuration.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { sid as sidOf } from '../../../../../protocol/ids.ts';
import { type Configuration, configurationIn } from '../../../../../protocol/membership.ts';
import { isEpochStart, NO_TXNS } from '../../../../../protocol/zxid.ts';
import * as differences from './differences.ts';
import type { Difference } from './differences.ts';

/** `bases`: the configurations that the leader may have had when it prepared the txn. */
export function reconfigDiffers(
  request: ReconfigRequest,
  txn: TxnBody,
  bases: readonly Configuration[],
): Difference | undefined {
  const { curConfigId: version } = request;
  if (txn.type === 'error' && txn.err === ErrorCode.BADVERSION) {
    const isCurrent =
      version === -1 || bases.every((base) => base.version === version && version !== NO_TXNS);
    return isCurrent ? differences.currentVersionRefused.with({}) : undefined;
  }
  if (txn.type !== 'reconfig') return undefined;
  // The first leader gives the members of zoo.cfg the start of its epoch as their version (Leader.lead).
  const named = bases.filter(
    (base) =>
      version === -1 || base.version === version || (base.version === NO_TXNS && isEpochStart(version)),
  );
  if (named.length === 0) return differences.otherVersionAccepted.with({ version });
  const added = serversIn(request.newMembers ?? request.joiningServers);
  if (added === undefined) return undefined;
  const seen = membersText(configurationIn(txn).servers);
  const results = named.map((base) => membersText([...staying(base, request, added), ...added]));
  return results.includes(seen)
    ? undefined
    : differences.otherMembers.with({ seen, expected: results.at(-1) ?? '' });
}

/**
 * The members after a reconfig whose arguments are certainly valid. Undefined for any other one: it has groups, a line
 * that is no server with exactly three ports of its own, or fewer than two voters.
 * A TLS port is valid only if the leader runs 3.10.0 or later.
 */
export function plainResultOf(request: ReconfigRequest, base: Configuration): Configuration | undefined {
  const lines = request.newMembers ?? request.joiningServers;
  const added = serversIn(lines);
  if (added === undefined || added.length < itemsOf(lines).length || base.groups !== undefined)
    return undefined;
  // Only a whole list of members may have line breaks instead of commas.
  if (`${request.joiningServers}${request.leavingServers}`.includes('\n')) return undefined;
  const servers = [...staying(base, request, added), ...added];
  const isValid =
    itemsOf(request.leavingServers).every((id) => /^\d+$/.test(id)) &&
    !/;[^,\n]*;/.test(lines ?? '') &&
    added.every(({ clientAddress }) => clientAddress !== undefined) &&
    added.every((server) => duplicateAddress(server, [...base.servers, ...added]) === undefined) &&
    servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT').length >= 2;
  return isValid ? { version: base.version, servers } : undefined;
}

/** Any number of servers may have such an address (QuorumServer.excludedSpecialAddresses). */
const SHARED_ADDRESS = /^(0\.0\.0\.0|\[?::1?\]?|127\..*|localhost):/;

const addressesOf = (server: ServerSpec): readonly string[] =>
  [
    quorumAddress(server),
    electionAddress(server),
    server.clientAddress ?? [],
    server.secureClientAddress ?? [],
  ].flat();

/** Finds an address of this server that another server has too (QuorumServer.checkAddressDuplicate). */
export function duplicateAddress(server: ServerSpec, all: readonly ServerSpec[]): string | undefined {
  const taken = all.filter(({ sid }) => sid !== server.sid).flatMap(addressesOf);
  return addressesOf(server).find((address) => taken.includes(address) && !SHARED_ADDRESS.test(address));
}

function staying(
  { servers }: Configuration,
  { newMembers, leavingServers }: ReconfigRequest,
  added: readonly ServerSpec[],
): readonly ServerSpec[] {
  const gone = [...itemsOf(leavingServers).map(Number), ...added.map(({ sid }) => sid)];
  return newMembers === null ? servers.filter(({ sid }) => !gone.includes(sid)) : [];
}

/** Parses `server.N=` lines; the last line for an N wins. Undefined if one is unreadable or has several addresses. */
function serversIn(lines: string | null): readonly ServerSpec[] | undefined {
  const servers = new Map<number, ServerSpec>();
  for (const line of itemsOf(lines).filter((one) => !/^(?:group|weight|version)/.test(one))) {
    const [, id, address] = /^server\.(\d+)\s*=\s*(\S+)$/.exec(line) ?? [];
    if (address === undefined) return undefined;
    try {
      servers.set(Number(id), parseServer(sidOf(Number(id)), address));
    } catch (error) {
      if (error instanceof ConfigException) return undefined;
      throw error;
    }
  }
  return [...servers.values()];
}

const itemsOf = (text: string | null): readonly string[] =>
  (text ?? '')
    .split(/[,\n]/)
    .map((item) => item.trim())
    .filter((item) => item !== '');

/** The members as text, without hosts: a server may spell a host differently, or have 0.0.0.0 for its own. */
const membersText = (servers: readonly ServerSpec[]): string =>
  servers
    .toSorted((a, b) => a.sid - b.sid)
    .map(
      ({ sid, quorumPort, electionPort, learnerType }) =>
        `${sid}=${quorumPort}:${electionPort}:${learnerType.toLowerCase()}`,
    )
    .join(', ');
