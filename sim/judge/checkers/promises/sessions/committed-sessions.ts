import {
  hasFailed,
  type CloseSessionTxn,
  type AnyCreateTxn,
  type Txn,
  type TxnBody,
} from '../../../../../protocol/database/txn.ts';
import type { SessionId } from '../../../../../protocol/ids.ts';
import type { Zxid } from '../../../../../protocol/zxid.ts';
import { isLaterXid } from '../../state/client-record.ts';
import { ownerByTxn, parentOf } from '../../state/model/argument-rules.ts';
import * as rules from '../sessions-and-ephemerals.rules.ts';
import type { Violation } from '../../rule.ts';

/** A session that is open after the last committed txn. */
export interface OpenSession {
  /** In ms. */
  readonly timeOut: number;
  readonly ephemerals: Set<string>;
  /** The xid of its last request that changed something; 0 if there is none. */
  lastXid: number;
}

/** At this number the counter for sequential names stops, because a Java int would overflow. */
const MAX_SEQUENCE = 2 ** 31 - 1;

/** The sessions and their ephemerals according to the committed log. Every committed txn is applied in order. */
export class CommittedSessions {
  readonly open = new Map<SessionId, OpenSession>();
  /** Closed sessions and the txn that closed each of them. */
  readonly closed = new Map<SessionId, Zxid>();
  /** Local sessions that have changed something. The log does not contain their beginning or end. */
  readonly #local = new Map<SessionId, OpenSession>();
  readonly #allowsLocal: boolean;
  /** For each ephemeral, the session that owns it. */
  readonly #owners = new Map<string, SessionId>();
  /** How many children have been created under each existing node. */
  readonly #creates = new Map<string, number>();

  /** `allowsLocal`: a session that the log does not contain may be a local one. */
  constructor(allowsLocal = false) {
    this.#allowsLocal = allowsLocal;
  }

  /** Returns how the txn contradicts an earlier one, or undefined. */
  apply(txn: Txn): Violation | undefined {
    if (hasFailed(txn.body)) return undefined;
    switch (txn.body.type) {
      case 'createSession':
        return this.#createSession(txn, txn.body.timeOut);
      case 'closeSession':
        return this.#closeSession(txn, txn.body);
      // The leader itself deletes containers. The txn belongs to no session.
      case 'deleteContainer':
        this.#delete(txn.body.path);
        return undefined;
      case 'multi':
        return this.#change(txn, txn.body.txns);
      default:
        return this.#change(txn, [txn.body]);
    }
  }

  #createSession(txn: Txn, timeOut: number): Violation | undefined {
    const id = txn.sessionId;
    if (this.open.has(id) || this.closed.has(id)) return rules.createdTwice.with({ txn });
    this.open.set(id, { timeOut, ephemerals: new Set(), lastXid: this.#local.get(id)?.lastXid ?? 0 });
    this.#local.delete(id);
    return undefined;
  }

  /**
   * In this race ZooKeeper commits a second closeSession, which must not delete anything:
   * 1. The leader finds the session expired and submits a closeSession.
   * 2. The client's own closeSession arrives from a learner. PrepRequestProcessor does not check the session for
   *    that request.
   */
  #closeSession(txn: Txn, { paths }: CloseSessionTxn): Violation | undefined {
    const session = this.open.get(txn.sessionId);
    if (session === undefined)
      return paths.length === 0
        ? undefined
        : rules.lateCloseDeletes.with({ txn, closedBy: this.closed.get(txn.sessionId), paths });
    const contradiction =
      orderContradiction(txn, session) ?? ephemeralsContradiction(txn, session, paths, this.#creates);
    for (const path of session.ephemerals) this.#owners.delete(path);
    this.open.delete(txn.sessionId);
    this.closed.set(txn.sessionId, txn.zxid);
    return contradiction;
  }

  #change(txn: Txn, txns: readonly TxnBody[]): Violation | undefined {
    // The leader does not check the session of an empty multi.
    if (txns.length === 0) return undefined;
    const session = this.open.get(txn.sessionId) ?? this.#localSession(txn.sessionId);
    if (session === undefined)
      return rules.txnWithoutSession.with({ txn, closedBy: this.closed.get(txn.sessionId) });
    let contradiction = orderContradiction(txn, session);
    for (const sub of txns) {
      if ('parentCVersion' in sub) {
        const wrongNumber = this.#create(txn, session, sub);
        contradiction ??= wrongNumber;
      } else if (sub.type === 'delete') this.#delete(sub.path);
    }
    return contradiction;
  }

  #create(txn: Txn, session: OpenSession, create: AnyCreateTxn): Violation | undefined {
    const id = txn.sessionId;
    const { path, parentCVersion } = create;
    if (ownerByTxn(create, id) === id) {
      if (!this.open.has(id)) return rules.localEphemeral.with({ txn, path });
      session.ephemerals.add(path);
      this.#owners.set(path, id);
    }
    const parent = parentOf(path);
    const creates = this.#creates.get(parent) ?? 0;
    this.#creates.set(parent, parentCVersion).set(path, 0);
    if (parentCVersion === creates + 1 || creates === MAX_SEQUENCE) return undefined;
    return rules.sequenceBroken.with({ txn, parent, number: parentCVersion, previous: creates });
  }

  #localSession(id: SessionId): OpenSession | undefined {
    if (!this.#allowsLocal || this.closed.has(id)) return undefined;
    return this.#local.getOrInsertComputed(id, () => ({ timeOut: 0, ephemerals: new Set(), lastXid: 0 }));
  }

  #delete(path: string): void {
    this.#creates.delete(path);
    const owner = this.#owners.get(path);
    if (owner === undefined) return;
    this.#owners.delete(path);
    this.open.get(owner)?.ephemerals.delete(path);
  }
}

/**
 * A session's requests take effect in the order in which the client sent them, over all its connections. A request
 * from an old connection is either earlier than all requests from the new one, or refused with SESSIONMOVED.
 */
function orderContradiction(txn: Txn, session: OpenSession): Violation | undefined {
  const { cxid } = txn;
  const { lastXid } = session;
  if (cxid === 0) return undefined;
  session.lastXid = cxid;
  if (lastXid === 0 || isLaterXid(cxid, lastXid)) return undefined;
  return rules.requestsReordered.with({ txn, lastXid });
}

/** The end of a session must delete all its ephemerals and nothing else. */
function ephemeralsContradiction(
  txn: Txn,
  { ephemerals }: OpenSession,
  paths: readonly string[],
  znodes: ReadonlyMap<string, unknown>,
): Violation | undefined {
  const others = paths.filter((path) => !ephemerals.has(path));
  const other = others.find((path) => znodes.has(path));
  const [missing] = others;
  if (other !== undefined) return rules.foreignNodeDeleted.with({ txn, path: other });
  if (missing !== undefined) return rules.missingNodeDeleted.with({ txn, path: missing });
  const deleted = new Set(paths);
  if (deleted.size === ephemerals.size) return undefined;
  return rules.ephemeralsKept.with({ txn, paths: [...ephemerals].filter((path) => !deleted.has(path)) });
}
