/**
 * The checks of single operations (PrepRequestProcessor.pRequest2Txn, pRequest2TxnCreate). Each function checks an
 * operation against the outstanding changes and turns it into its txn, or into an error txn. Clients can observe the
 * order of the checks, because the first one that fails determines the error code.
 */
import type {
  AnyCreateRequest,
  CheckVersionRequest,
  DeleteContainerRequest,
  DeleteRequest,
  MultiOp,
  SetAclRequest,
  SetDataRequest,
} from '../../client-packets.ts';
import { type CreateMode, createModeOf, hasValidMode } from '../../create-mode.ts';
import { fixupAcl, Perms } from '../../auth/acl.ts';
import { contentState, pathState } from '../../database/digest.ts';
import { ephemeralOwnerOf, hasSession } from '../../database/ephemeral-type.ts';
import {
  CONFIG_NODE,
  hasPathShape,
  isSpecialPath,
  isValidPath,
  parentPath,
  sequentialPath,
} from '../../database/path.ts';
import { isInvalidQuota } from '../../database/quotas.ts';
import { createStat } from '../../database/stat.ts';
import type {
  Acl,
  AnyCreateTxn,
  Data,
  DeleteTxn,
  ErrorTxn,
  Id,
  NewNode,
  SetAclTxn,
  SubTxn,
} from '../../database/txn.ts';
import { ErrorCode } from '../../errors.ts';
import { NO_SESSION, type SessionId } from '../../ids.ts';
import type { Release } from '../../release/release.ts';
import type { Zxid } from '../../zxid.ts';
import { ChangeRecord, type OutstandingChanges } from './outstanding-changes.ts';

export interface OpContext {
  readonly sessionId: SessionId;
  readonly zxid: Zxid;
  /** The leader's clock, ms since 1970. */
  readonly time: number;
  readonly changes: OutstandingChanges;
  readonly release: Release;
  /** The identities of the client. */
  readonly authInfo: readonly Id[];
  /** EnsembleConfig.extendedTypesEnabled. */
  readonly areTtlsEnabled: boolean;
  /** ZooKeeperServer.checkACL for this request. */
  permits(acl: readonly Acl[], perm: number): boolean;
  /** ZooKeeperServer.checkQuota: whether this many more nodes and bytes would exceed the quota of the path. */
  exceedsQuota(path: string, change: { readonly count: number; readonly bytes: number }): boolean;
  /** SessionTracker.checkSession for this request: returns OK, SESSIONEXPIRED or SESSIONMOVED. */
  checkSession(): ErrorCode;
  /** The same for the create of an ephemeral node, which a local session may not do. */
  checkGlobalSession(): ErrorCode;
}

export const errorTxn = (err: ErrorCode): ErrorTxn => ({ type: 'error', err });

export function prepareOp(op: MultiOp, context: OpContext): SubTxn {
  switch (op.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return prepareCreate(op, context);
    case 'delete':
      return prepareDelete(op, context);
    case 'setData':
      return prepareSetData(op, context);
    case 'check':
      return prepareCheck(op, context);
  }
}

/** pRequest2TxnCreate. */
function prepareCreate(op: AnyCreateRequest, context: OpContext): SubTxn {
  const mode = createModeOf(op.flags);
  if (mode === undefined) return errorTxn(ErrorCode.BADARGUMENTS);
  const ttl = checkTtl(op, mode, context);
  if (ttl !== ErrorCode.OK) return errorTxn(ttl);
  const session = mode.isEphemeral ? context.checkGlobalSession() : context.checkSession();
  if (session !== ErrorCode.OK) return errorTxn(session);
  if (!hasPathShape(op.path)) return errorTxn(ErrorCode.BADARGUMENTS);
  const acl = storedAcl(op.acl, context);
  if (acl === undefined) return errorTxn(ErrorCode.INVALIDACL);
  const parent = context.changes.recordFor(parentPath(op.path));
  if (parent === undefined) return errorTxn(ErrorCode.NONODE);
  if (!context.permits(parent.acl, Perms.CREATE)) return errorTxn(ErrorCode.NOAUTH);
  const path = mode.isSequential ? sequentialPath(op.path, parent.cversion) : op.path;
  if (!isValidPath(path)) return errorTxn(ErrorCode.BADARGUMENTS);
  if (context.changes.recordFor(path) !== undefined) return errorTxn(ErrorCode.NODEEXISTS);
  if (hasSession(parent.ephemeralOwner)) return errorTxn(ErrorCode.NOCHILDRENFOREPHEMERALS);
  if (isRefusedQuota(path, op.data, context)) return errorTxn(ErrorCode.BADARGUMENTS);
  if (context.exceedsQuota(path, { count: 1, bytes: op.data?.length ?? 0 }))
    return errorTxn(ErrorCode.QUOTAEXCEEDED);
  const node = { path, data: op.data, acl, parentCVersion: (parent.cversion + 1) | 0 };
  return addCreate(context, parent, createTxn(op, mode, node));
}

/**
 * fixupACL.
 * Differs: with skipACL, 3.4 stores an ACL as it comes (ZOOKEEPER-1877).
 */
function storedAcl(acl: readonly Acl[], { authInfo, release }: OpContext): readonly Acl[] | undefined {
  const hasMask = acl.some(({ scheme, id }) => scheme === 'ip' && id.includes('/'));
  return hasMask && release.ipMasksAreInvalid ? undefined : fixupAcl(acl, authInfo);
}

const isOfSystem = (path: string, { release }: OpContext): boolean =>
  isSpecialPath(path) && !(path === CONFIG_NODE && release.configNodeIsMissing);

/** validateQuotaData. */
const isRefusedQuota = (path: string, data: Data, { release }: OpContext): boolean =>
  isInvalidQuota(path, data) && !release.rootQuotaIsFatal;

/** validateCreateRequest. */
function checkTtl(op: AnyCreateRequest, { isTtl }: CreateMode, { areTtlsEnabled }: OpContext): ErrorCode {
  if (isTtl && !areTtlsEnabled) return ErrorCode.UNIMPLEMENTED;
  return hasValidMode(op) ? ErrorCode.OK : ErrorCode.BADARGUMENTS;
}

function createTxn(request: AnyCreateRequest, { isEphemeral }: CreateMode, node: NewNode): AnyCreateTxn {
  if (request.op === 'createContainer') return { type: request.op, ...node };
  if (request.op === 'createTTL') return { type: request.op, ...node, ttl: request.ttl };
  return { type: request.op, ...node, ephemeral: isEphemeral };
}

function addCreate(context: OpContext, parent: ChangeRecord, txn: AnyCreateTxn): AnyCreateTxn {
  const { changes, zxid, time, sessionId } = context;
  const changedParent = parent.duplicate(zxid);
  changedParent.cversion = txn.parentCVersion;
  changedParent.pzxid = zxid;
  changedParent.childCount++;
  changes.add(changedParent);
  const stat = createStat(zxid, time, ephemeralOwnerOf(txn, sessionId));
  const content = contentState(pathState(txn.path), txn.data);
  const dataLength = txn.data?.length ?? 0;
  changes.add(new ChangeRecord(zxid, txn.path, stat, { acl: txn.acl, content, dataLength }));
  return txn;
}

/** The leader deletes a container or a node whose TTL has passed. */
export function prepareDeleteContainer(
  { path }: DeleteContainerRequest,
  context: Pick<OpContext, 'changes' | 'zxid' | 'release'>,
): DeleteTxn | ErrorTxn {
  if (!hasPathShape(path) || isSpecialPath(path)) return errorTxn(ErrorCode.BADARGUMENTS);
  const node = context.changes.recordFor(path);
  if (node === undefined) return errorTxn(ErrorCode.NONODE);
  if (node.childCount > 0) return errorTxn(ErrorCode.NOTEMPTY);
  if (hasSession(node.ephemeralOwner)) return errorTxn(ErrorCode.BADVERSION);
  // Differs: ZooKeeper also deletes a persistent node that has taken the path in the meantime (ZABSIM-25).
  if (node.ephemeralOwner === NO_SESSION && !context.release.persistentNodesGoAsContainers)
    return errorTxn(ErrorCode.BADVERSION);
  const parent = context.changes.recordFor(parentPath(path));
  if (parent === undefined) return errorTxn(ErrorCode.NONODE);
  addDelete(context, parent, path);
  return { type: 'deleteContainer', path };
}

/** The parent's ACL decides who may delete a node; the node's own ACL does not matter. */
function prepareDelete(op: DeleteRequest, context: OpContext): SubTxn {
  const session = context.checkSession();
  if (session !== ErrorCode.OK) return errorTxn(session);
  if (!hasPathShape(op.path) || isOfSystem(op.path, context)) return errorTxn(ErrorCode.BADARGUMENTS);
  const parent = context.changes.recordFor(parentPath(op.path));
  if (parent === undefined) return errorTxn(ErrorCode.NONODE);
  const node = context.changes.recordFor(op.path);
  // Older releases look for the node first (ZOOKEEPER-2892).
  if (!context.permits(parent.acl, Perms.DELETE))
    return errorTxn(
      node === undefined && context.release.deleteLooksBeforeItsAcl ? ErrorCode.NONODE : ErrorCode.NOAUTH,
    );
  if (node === undefined) return errorTxn(ErrorCode.NONODE);
  if (!matches(op.version, node.version)) return errorTxn(ErrorCode.BADVERSION);
  if (node.childCount > 0) return errorTxn(ErrorCode.NOTEMPTY);
  addDelete(context, parent, op.path);
  return { type: 'delete', path: op.path };
}

export function addDelete(
  { changes, zxid }: Pick<OpContext, 'changes' | 'zxid'>,
  parent: ChangeRecord,
  path: string,
): void {
  const changedParent = parent.duplicate(zxid);
  changedParent.pzxid = zxid;
  changedParent.childCount--;
  changes.add(changedParent);
  const deleted = new ChangeRecord(zxid, path, parent, parent);
  deleted.isDeleted = true;
  changes.add(deleted);
}

function prepareSetData(op: SetDataRequest, context: OpContext): SubTxn {
  const node = checkNode(op, Perms.WRITE, context);
  if ('err' in node) return node;
  if (isRefusedQuota(op.path, op.data, context)) return errorTxn(ErrorCode.BADARGUMENTS);
  const { changes, zxid, time } = context;
  const dataLength = op.data?.length ?? 0;
  if (context.exceedsQuota(op.path, { count: 0, bytes: dataLength - node.dataLength }))
    return errorTxn(ErrorCode.QUOTAEXCEEDED);
  if (!matches(op.version, node.version)) return errorTxn(ErrorCode.BADVERSION);
  const version = nextVersion(node.version);
  const changed = node.duplicate(zxid);
  changed.version = version;
  changed.mzxid = zxid;
  changed.mtime = time;
  changed.content = contentState(pathState(op.path), op.data);
  changed.dataLength = dataLength;
  changes.add(changed);
  return { type: 'setData', path: op.path, data: op.data, version };
}

/**
 * Differs: from now on, requests are checked against the new ACL. ZooKeeper uses the old one until the setACL is
 * applied (ZABSIM-11).
 */
export function prepareSetAcl(op: SetAclRequest, context: OpContext): SetAclTxn | ErrorTxn {
  const session = context.checkSession();
  if (session !== ErrorCode.OK) return errorTxn(session);
  if (!isValidPath(op.path)) return errorTxn(ErrorCode.BADARGUMENTS);
  const acl = storedAcl(op.acl, context);
  if (acl === undefined) return errorTxn(ErrorCode.INVALIDACL);
  const node = context.changes.recordFor(op.path);
  if (node === undefined) return errorTxn(ErrorCode.NONODE);
  if (!context.permits(node.acl, Perms.ADMIN)) return errorTxn(ErrorCode.NOAUTH);
  if (!matches(op.version, node.aversion)) return errorTxn(ErrorCode.BADVERSION);
  const version = nextVersion(node.aversion);
  const changed = node.duplicate(context.zxid);
  changed.aversion = version;
  if (!context.release.outstandingAclsAreIgnored) changed.acl = acl;
  context.changes.add(changed);
  return { type: 'setACL', path: op.path, acl, version };
}

function prepareCheck(op: CheckVersionRequest, context: OpContext): SubTxn {
  const node = checkNode(op, Perms.READ, context);
  if ('err' in node) return node;
  if (!matches(op.version, node.version)) return errorTxn(ErrorCode.BADVERSION);
  return { type: 'check', path: op.path, version: nextVersion(node.version) };
}

/** The checks that setData and check have in common. */
function checkNode(
  { path }: SetDataRequest | CheckVersionRequest,
  perm: number,
  context: OpContext,
): ChangeRecord | ErrorTxn {
  const session = context.checkSession();
  if (session !== ErrorCode.OK) return errorTxn(session);
  if (!isValidPath(path)) return errorTxn(ErrorCode.BADARGUMENTS);
  const node = context.changes.recordFor(path);
  if (node === undefined) return errorTxn(ErrorCode.NONODE);
  return context.permits(node.acl, perm) ? node : errorTxn(ErrorCode.NOAUTH);
}

/** −1 matches any version. */
const matches = (expected: number, version: number): boolean => expected === -1 || expected === version;

/**
 * checkAndIncVersion: wraps around.
 * Differs: skips −1, which a client could not ask for. Only 3.10.0 and later do (ZOOKEEPER-4743).
 */
const nextVersion = (version: number): number => (version === -2 ? 0 : (version + 1) | 0);
