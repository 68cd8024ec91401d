/**
 * server/EphemeralType: the ephemeralOwner of a node says what kind of node it is. For ephemeral nodes it is
 * their session. Containers and TTL nodes have a value that no session can have. They belong to nobody, and
 * the leader deletes them when they are no longer used.
 */
import { NO_SESSION, sessionId, type SessionId } from '../ids.ts';
import type { StatPersisted } from './stat.ts';
import type { AnyCreateTxn } from './txn.ts';

export const CONTAINER_EPHEMERAL_OWNER = sessionId('0x8000000000000000');

/** The owner of a TTL node: 0xff, which is no sid, two bytes 0, and the TTL in ms. */
const TTL_MASK = '0xff0000';
const TTL_DIGITS = 10;
const MAX_TTL = 2 ** (4 * TTL_DIGITS) - 1;

export const isValidTtl = (ttl: number): boolean => ttl > 0 && ttl <= MAX_TTL;

const isTtlNode = (owner: SessionId): boolean => owner.startsWith(TTL_MASK) && owner.length === 18;

/** EphemeralType.NORMAL: the node belongs to a session. */
export const hasSession = (owner: SessionId): boolean =>
  owner !== NO_SESSION && owner !== CONTAINER_EPHEMERAL_OWNER && !isTtlNode(owner);

export function ephemeralOwnerOf(txn: AnyCreateTxn, session: SessionId): SessionId {
  switch (txn.type) {
    case 'createContainer':
      return CONTAINER_EPHEMERAL_OWNER;
    case 'createTTL':
      return sessionId(TTL_MASK + txn.ttl.toString(16).padStart(TTL_DIGITS, '0'));
    default:
      return txn.ephemeral ? session : NO_SESSION;
  }
}

/**
 * Whether the leader may delete a node without children: a container that has had children, or a node whose
 * TTL has passed since its data were last set.
 * @param neverUsedMs a container that has never had a child may go after this time too; 0: never
 */
export function isUnused(
  { ephemeralOwner, cversion, mtime }: StatPersisted,
  wallMs: number,
  neverUsedMs: number,
): boolean {
  if (ephemeralOwner === CONTAINER_EPHEMERAL_OWNER)
    return cversion > 0 || (neverUsedMs > 0 && wallMs - mtime > neverUsedMs);
  return isTtlNode(ephemeralOwner) && wallMs - mtime > Number.parseInt(ephemeralOwner.slice(8), 16);
}
