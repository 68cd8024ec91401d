import type { ReconfigRequest } from '../../client-packets.ts';
import { configText, electionAddress, quorumAddress, type ServerSpec } from '../../config.ts';
import { Perms } from '../../auth/acl.ts';
import { CONFIG_NODE } from '../../database/path.ts';
import type { ErrorTxn, ReconfigTxn } from '../../database/txn.ts';
import { ConfigException, parseDynamicConfig, parseLong, parseServer } from '../../dynamic-configuration.ts';
import { ErrorCode } from '../../errors.ts';
import { sid } from '../../ids.ts';
import type { Configuration, Membership } from '../../membership.ts';
import { createVerifier, type QuorumVerifier } from '../../quorum.ts';
import { errorTxn, type OpContext } from './prepare-op.ts';

/** What the leader knows about the ensemble. */
export interface ReconfigContext extends OpContext {
  readonly membership: Membership;
  readonly standaloneEnabled: boolean;
  /** The leader's ZooKeeper version, which decides whether a line may have a TLS port. */
  readonly version: string;
  /** Leader.isQuorumSynced: whether enough members of a new configuration already follow this leader. */
  isQuorumSynced(verifier: QuorumVerifier): boolean;
}

/** The case reconfig in PrepRequestProcessor.pRequest2Txn. */
export function prepareReconfig(op: ReconfigRequest, context: ReconfigContext): ReconfigTxn | ErrorTxn {
  const { membership, changes, zxid } = context;
  const session = context.checkSession();
  if (session !== ErrorCode.OK) return errorTxn(session);
  const { current, lastSeen } = membership;
  if (lastSeen.version !== current.version) return errorTxn(ErrorCode.RECONFIGINPROGRESS);
  if (op.curConfigId !== -1 && op.curConfigId !== lastSeen.version) return errorTxn(ErrorCode.BADVERSION);
  const config = newConfiguration(op, lastSeen, context);
  if (config instanceof ConfigException) return errorTxn(config.code);
  const verifier = createVerifier(config);
  // A single voter would come back as a standalone server after its next start.
  if (verifier.votingMembers.size < (context.standaloneEnabled ? 2 : 1))
    return errorTxn(ErrorCode.BADARGUMENTS);
  if (!context.isQuorumSynced(verifier)) return errorTxn(ErrorCode.NEWCONFIGNOQUORUM);
  const node = changes.recordFor(CONFIG_NODE);
  if (node === undefined) return errorTxn(ErrorCode.NONODE);
  if (!context.permits(node.acl, Perms.WRITE)) return errorTxn(ErrorCode.NOAUTH);
  const changed = node.duplicate(zxid);
  changed.version = -1;
  changes.add(changed);
  const data = new TextEncoder().encode(configText(config));
  return { type: 'reconfig', path: CONFIG_NODE, data, version: -1 };
}

function newConfiguration(
  { newMembers, joiningServers, leavingServers }: ReconfigRequest,
  lastSeen: Configuration,
  { zxid: version, standaloneEnabled, version: release }: ReconfigContext,
): Configuration | ConfigException {
  try {
    if (newMembers !== null)
      return { ...parseDynamicConfig(newMembers.replaceAll(',', '\n'), standaloneEnabled, release), version };
    // Groups can only be changed as a whole.
    if (lastSeen.groups !== undefined) return new ConfigException(ErrorCode.BADARGUMENTS);
    return { version, servers: nextServers(lastSeen, items(joiningServers), items(leavingServers), release) };
  } catch (error) {
    if (error instanceof ConfigException) return error;
    throw error;
  }
}

/** Joiners are lines of a configuration. Of the key, only the number after the last dot counts. */
function nextServers(
  { servers }: Configuration,
  joining: readonly string[],
  leaving: readonly string[],
  release: string,
): readonly ServerSpec[] {
  const next = new Map(servers.map((server) => [server.sid, server]));
  for (const id of leaving) next.delete(sid(parseLong(id)));
  for (const line of joining) {
    const [key = '', address, ...more] = items(line, '=');
    if (address === undefined || more.length > 0) throw new ConfigException(ErrorCode.BADARGUMENTS);
    const joiner = parseServer(sid(parseLong(key.slice(key.lastIndexOf('.') + 1))), address, release);
    next.delete(joiner.sid);
    const hasClientPort = (joiner.clientAddress ?? joiner.secureClientAddress) !== undefined;
    if (!hasClientPort || [...next.values()].some((other) => isInConflict(joiner, other)))
      throw new ConfigException(ErrorCode.BADARGUMENTS);
    next.set(joiner.sid, joiner);
  }
  return [...next.values()];
}

/** StringUtils.split. */
const items = (text: string | null, separator = ','): readonly string[] =>
  (text ?? '')
    .split(separator)
    .map((item) => item.trim())
    .filter(Boolean);

/** QuorumServer.checkAddressDuplicate. */
function isInConflict(server: ServerSpec, other: ServerSpec): boolean {
  const taken = addressesOf(other);
  return addressesOf(server).some((address) => taken.includes(address));
}

/** Every server may have these. */
const WILDCARD_OR_LOOPBACK = /^(0\.0\.0\.0|\[?::1?\]?|127\..*|localhost):\d+$/;

const addressesOf = (server: ServerSpec): readonly string[] =>
  [
    quorumAddress(server),
    electionAddress(server),
    server.clientAddress ?? '',
    server.secureClientAddress ?? '',
  ].filter((address) => address !== '' && !WILDCARD_OR_LOOPBACK.test(address));
