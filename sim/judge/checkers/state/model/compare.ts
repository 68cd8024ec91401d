import type { MultiResult, ReplyBody } from '../../../../../protocol/client-packets.ts';
import type { Acl, AnyCreateTxn, Data, TxnBody } from '../../../../../protocol/database/txn.ts';
import type { Stat } from '../../../../../protocol/database/stat.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { sessionId } from '../../../../../protocol/ids.ts';
import { isSession, ownerByTxn, ownerForClients } from './argument-rules.ts';
import { CONFIG_NODE, isPerServer, withOwnFields } from './config-node.ts';
import type { MultiOutcome, OperationOutcome, ExpectedOutcome } from './expected-outcome.ts';
import { NO_LOG, type NodeState, sameData } from './node-history.ts';
import * as differences from './differences.ts';
import type { Difference } from './differences.ts';
import { isSameEntry } from './acl-rules.ts';

/**
 * Comparisons of txns and answers with what the reference model expects. Each returns the first difference, or
 * undefined.
 */

export function txnDiffers(txn: TxnBody, outcome: ExpectedOutcome): Difference | undefined {
  switch (outcome.kind) {
    case 'unknown':
      return undefined;
    case 'closed':
      return txn.type === 'closeSession' ? undefined : otherKind(txn, 'closeSession');
    case 'reconfigured':
      return txn.type === 'reconfig'
        ? undefined
        : differences.otherTxn.with({ txn, expected: { type: 'reconfig', path: CONFIG_NODE } });
    case 'multi':
      return multiTxnDiffers(txn, outcome);
    default:
      return txn.type === 'multi' || txn.type === 'createSession' || txn.type === 'closeSession'
        ? otherKind(txn, 'single')
        : subTxnDiffers(txn, outcome);
  }
}

const otherKind = ({ type }: TxnBody, expected: 'closeSession' | 'multi' | 'single'): Difference =>
  differences.txnOfOtherKind.with({ type, expected });

function multiTxnDiffers(txn: TxnBody, outcome: MultiOutcome): Difference | undefined {
  if (txn.type !== 'multi') return otherKind(txn, 'multi');
  if (txn.txns.length !== outcome.prepared.length)
    return differences.multiLength.with({ seen: txn.txns.length, expected: outcome.prepared.length });
  return firstDifference(txn.txns, outcome.prepared, subTxnDiffers);
}

/** The type of txns and results, for each outcome of a single operation that succeeds on an existing node. */
const TYPES = { deleted: 'delete', checked: 'check', dataSet: 'setData', aclSet: 'setACL' } as const;

function subTxnDiffers(txn: TxnBody, outcome: OperationOutcome): Difference | undefined {
  if (outcome.kind === 'failed')
    return txn.type === 'error' && txn.err === outcome.err
      ? undefined
      : differences.otherTxn.with({ txn, expected: { err: outcome.err } });
  const { path } = outcome;
  if (outcome.kind === 'created')
    return isCreateTxn(txn) && txn.path === path
      ? createDiffers(txn, outcome)
      : differences.otherTxn.with({ txn, expected: { type: 'create', path } });
  const type = TYPES[outcome.kind];
  if (txn.type !== type || txn.path !== path)
    return differences.otherTxn.with({ txn, expected: { type, path } });
  if (!('state' in outcome)) return undefined;
  const { state } = outcome;
  if (txn.type === 'setData' && isPerServer(path)) return dataDiffer(txn, state);
  if (txn.type === 'setData')
    return versionDiffers('version', txn.version, state.version) ?? dataDiffer(txn, state);
  if (txn.type === 'setACL')
    return versionDiffers('aversion', txn.version, state.aversion) ?? aclDiffers(txn, state);
  return undefined;
}

const versionDiffers = (
  field: 'version' | 'aversion',
  seen: number,
  expected: number,
): Difference | undefined =>
  seen === expected ? undefined : differences.txnVersion.with({ field, seen, expected });

function createDiffers(
  txn: AnyCreateTxn,
  { state, parentCVersion }: OperationOutcome & { readonly kind: 'created' },
): Difference | undefined {
  const { ephemeralOwner } = state;
  const owner = ownerByTxn(txn, isSession(ephemeralOwner) ? ephemeralOwner : SOME_SESSION);
  if (owner !== ephemeralOwner) return differences.txnOwner.with({ seen: owner, expected: ephemeralOwner });
  if (txn.parentCVersion !== parentCVersion)
    return differences.txnCreateCount.with({ seen: txn.parentCVersion, expected: parentCVersion });
  return aclDiffers(txn, state) ?? dataDiffer(txn, state);
}

const dataDiffer = (txn: { readonly data: Data }, { data }: NodeState): Difference | undefined =>
  sameData(txn.data, data) ? undefined : differences.txnData.with({});

const aclDiffers = (txn: { readonly acl: readonly Acl[] }, { acl }: NodeState): Difference | undefined =>
  sameAcl(txn.acl, acl) ? undefined : differences.txnAcl.with({});

/**
 * `err` and `body` are the answer that the client got. A failed multi is also answered with err 0; its results have
 * the errors.
 */
export function replyDiffers(
  err: number,
  body: ReplyBody | undefined,
  outcome: ExpectedOutcome,
): Difference | undefined {
  switch (outcome.kind) {
    case 'unknown':
      return undefined;
    case 'failed':
      return err === outcome.err || isRefusedLocalSession(err, outcome.err)
        ? undefined
        : wrongError(err, outcome.err);
    case 'multi':
      return err === 0 ? multiReplyDiffers(body?.results, outcome) : wrongError(err, ErrorCode.OK);
    default:
      return err === 0 ? okReplyDiffers(body, outcome) : wrongError(err, ErrorCode.OK);
  }
}

/** Even if the outcome of a request is unknown, its reply must have the error of its txn. */
export function errorDiffers(err: number, txn: TxnBody): Difference | undefined {
  const expected = txn.type === 'error' ? txn.err : ErrorCode.OK;
  return err === expected || isRefusedLocalSession(err, expected) ? undefined : wrongError(err, expected);
}

/** Whether a learner has corrected the leader's error: the leader mistakes a local session for an expired one. */
const isRefusedLocalSession = (err: number, ofTxn: number): boolean =>
  err === ErrorCode.EPHEMERALONLOCALSESSION && ofTxn === ErrorCode.SESSIONEXPIRED;

function okReplyDiffers(body: ReplyBody | undefined, outcome: ExpectedOutcome): Difference | undefined {
  if (outcome.kind === 'reconfigured') return statDiffers(body?.stat, outcome.state);
  if (outcome.kind === 'dataSet' || outcome.kind === 'aclSet')
    return statDiffers(
      body?.stat,
      isPerServer(outcome.path) ? withOwnFields(outcome.state, body) : outcome.state,
    );
  if (outcome.kind !== 'created') return undefined;
  if (body?.path !== outcome.path)
    return differences.otherPath.with({ seen: body?.path, expected: outcome.path });
  return outcome.op === 'create' ? undefined : statDiffers(body.stat, outcome.state);
}

function multiReplyDiffers(
  results: readonly MultiResult[] | undefined,
  outcome: MultiOutcome,
): Difference | undefined {
  if (results?.length !== outcome.results.length)
    return differences.resultCount.with({ seen: results?.length ?? 0, expected: outcome.results.length });
  return firstDifference(results, outcome.results, resultDiffers);
}

/** Releases before 3.8.2 answer a create2 within a multi like a create, without a Stat. */
function resultDiffers(result: MultiResult, outcome: OperationOutcome): Difference | undefined {
  if (outcome.kind === 'failed')
    return result.type === 'error' && result.err === outcome.err
      ? undefined
      : differences.otherResult.with({ type: result.type, expected: { err: outcome.err } });
  if (outcome.kind === 'created')
    return result.type === 'create' || result.type === 'create2'
      ? okReplyDiffers(result, { ...outcome, op: result.type })
      : differences.otherResult.with({ type: result.type, expected: { type: 'create', path: outcome.path } });
  const type = TYPES[outcome.kind];
  if (result.type !== type)
    return differences.otherResult.with({ type: result.type, expected: { type, path: outcome.path } });
  return 'stat' in result ? okReplyDiffers(result, outcome) : undefined;
}

/** In the Stat that clients get, cversion counts the creates and the deletes of children. */
export function statDiffers(stat: Stat | undefined, state: NodeState): Difference | undefined {
  if (stat === undefined) return differences.noStat.with({});
  return (
    (state.czxid === NO_LOG ? undefined : loggedFieldsDiffer(stat, state)) ??
    fieldDiffers('version', stat.version, state.version) ??
    fieldDiffers('cversion', stat.cversion, 2 * state.cversion - state.numChildren) ??
    fieldDiffers('numChildren', stat.numChildren, state.numChildren) ??
    fieldDiffers('dataLength', stat.dataLength, state.data?.length ?? 0) ??
    fieldDiffers('ephemeralOwner', stat.ephemeralOwner, ownerForClients(state.ephemeralOwner))
  );
}

/** Compares the fields that the model knows only from the committed log. */
const loggedFieldsDiffer = (stat: Stat, state: NodeState): Difference | undefined =>
  fieldDiffers('czxid', stat.czxid, state.czxid) ??
  fieldDiffers('mzxid', stat.mzxid, state.mzxid) ??
  fieldDiffers('pzxid', stat.pzxid, state.pzxid) ??
  fieldDiffers('ctime', stat.ctime, state.ctime) ??
  fieldDiffers('mtime', stat.mtime, state.mtime) ??
  fieldDiffers('aversion', stat.aversion, state.aversion);

const fieldDiffers = (
  field: string,
  seen: number | string,
  expected: number | string,
): Difference | undefined =>
  seen === expected ? undefined : differences.statField.with({ field, seen, expected });

/**
 * The order of the entries means nothing, and real servers put those for the scheme `auth` in an order of their own.
 */
export const sameAcl = (a: readonly Acl[] | undefined, b: readonly Acl[]): boolean =>
  a === b || (a?.length === b.length && hasEntries(a, b) && hasEntries(b, a));

const hasEntries = (acl: readonly Acl[], entries: readonly Acl[]): boolean =>
  entries.every((entry) => acl.some((other) => isSameEntry(entry, other)));

/** Deep equality of txns. Simulated servers share txn objects, so `a === b` is nearly always enough. */
export function sameTxn(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a instanceof Uint8Array) return b instanceof Uint8Array && sameData(a, b);
  if (!isRecord(a) || !isRecord(b)) return false;
  return [...Object.keys(a), ...Object.keys(b)].every((key) => sameTxn(a[key], b[key]));
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

function firstDifference<A, B>(
  seen: readonly A[],
  expected: readonly B[],
  differs: (a: A, b: B) => Difference | undefined,
): Difference | undefined {
  for (let i = 0; i < seen.length; i++) {
    const a = seen[i];
    const b = expected[i];
    const difference = a === undefined || b === undefined ? undefined : differs(a, b);
    if (difference !== undefined) return differences.inMulti.with({ index: i, difference });
  }
  return undefined;
}

const isCreateTxn = (txn: TxnBody): txn is AnyCreateTxn => 'parentCVersion' in txn;

/** Stands for the session of a txn, which its body does not contain. */
const SOME_SESSION = sessionId('a session');

const wrongError = (err: number, expected: number): Difference =>
  differences.otherError.with({ err, expected });
