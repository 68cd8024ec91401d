import { type MultiOp, needsTxn, type RequestBody } from '../../../../protocol/client-packets.ts';
import { hasFailed, type Txn, type TxnBody } from '../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { initialConfiguration } from '../../../../protocol/membership.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { micros } from '../../../kernel/time.ts';
import { hasBehaviour } from '../../../model/plan/plan-release.ts';
import { allFaults } from '../../../model/plan/plan.ts';
import type { Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { type EventHandlers, PromiseChecker, type Scope } from '../checker.ts';
import { isLaterXid, type Operation } from '../state/client-record.ts';
import { ttlMsOf } from '../state/model/argument-rules.ts';
import { errorDiffers, replyDiffers, txnDiffers } from '../state/model/compare.ts';
import { isPerServer } from '../state/model/config-node.ts';
import type { Difference } from '../state/model/differences.ts';
import { reconfigDiffers } from '../state/model/reconfig-rules.ts';
import { Change } from '../state/model/node-history.ts';
import { settingsObjection } from '../state/model/settings-rules.ts';
import { WorkingTree } from '../state/model/working-tree.ts';
import { expectedOutcome, type ExpectedOutcome } from '../state/model/expected-outcome.ts';
import * as rules from './atomicity.rules.ts';
import { isStoredAsItIs } from '../state/model/acl-rules.ts';

/**
 * Promise: an answered write happened exactly as answered, and once. A write that was never sent did not happen. A
 * write whose answer was lost happened once or not at all.
 * Source: the documented guarantee "atomicity", and linearizable writes.
 * Reads: answers and committed txns.
 * Cost: one evaluation of each write on the reference tree. It keeps a record for each session, and each request that
 * was given up and never committed.
 * Allowed:
 * - The leader refuses any request of a session that it considers closing or moved.
 * - CONNECTIONLOSS, or SESSIONEXPIRED without a reply, says nothing about a request that was sent: it may be
 *   committed later, or never.
 * Not looked at:
 * - Whether the leader was right to refuse a request with SESSIONMOVED.
 * - Whether the time in a txn is that of the leader's clock. It is only compared with ctime and mtime in the answers.
 * - Whether an unused container or a node with a TTL is ever deleted (nothing-given-up), and whether it was deleted too
 *   early if an earlier znode had the same path.
 * - The hosts, client ports and groups that a reconfig results in, and its members after a zoo.cfg was replaced.
 * - Without step rules: whether a reconfig was rightly refused for its arguments, for lack of a quorum, or because
 *   another was in progress.
 * - Whether the ACL permitted a write that was in flight while its client added an identity.
 * - Whether a txn matches its request if the client crashed before the answer.
 * - The ACL checks of a user who is the super user only on some servers.
 * - Quotas whose counts depend on when the server started (see quota-rules.ts), and soft limits.
 * - The hashes of passwords and the ranges of IPv6 addresses, because the checkers compute them with the same code as
 *   the simulated servers.
 * Planted defects: 'wrong result code', 'multi applied in part', 'request done twice', 'quota not enforced'.
 */
export class Atomicity extends PromiseChecker {
  readonly name = 'atomicity';
  readonly handlers: EventHandlers = {
    answered: (party, event) => {
      const { clients, log } = this.context;
      const operation = clients.answered;
      if (operation === undefined || log.isForked) return;
      this.#requests.setClient(event.sessionId, party);
      const isAnswered = event.zxid > NO_TXNS;
      if (isAnswered) this.#requests.answer(event.sessionId, event.xid);
      if (!(isAnswered ? this.context.hasTxn(operation, event) : needsTxn(operation.body))) return;
      if (isAnswered) this.#onReply(operation, event);
      else if (event.zxid === NO_TXNS) this.#onNoReply(operation, event);
    },
    established: () => this.#onCommitted(),
    committed: () => this.#onCommitted(),
  };
  readonly #requests = new RequestIndex();

  override finish(): void {
    const operations = this.context.clients.unanswered();
    for (const [client, count] of this.#requests.unansweredCommits()) {
      const unanswered = operations.filter(({ operation }) => operation.client === client).length;
      this.expect(count <= unanswered, () => [
        { until: micros(Infinity), parties: [client] },
        rules.commitWithoutRequest.with({ client, commits: count, awaited: unanswered }),
      ]);
    }
  }

  #onCommitted(): void {
    const { log, model } = this.context;
    if (log.isForked) return;
    for (const txn of log.added)
      if (txn.cxid !== 0) this.#onClientTxn(txn);
      else if (txn.body.type === 'deleteContainer') this.#onDeletedByLeader(txn, txn.body.path);
    const { impossibleTxn } = model;
    if (impossibleTxn !== undefined)
      this.fail({ zxids: [impossibleTxn.zxid] }, rules.impossibleTxn.with(impossibleTxn));
  }

  /**
   * Checks that a deletion was due (ContainerManager.getCandidates). A client may replace the znode or set its data
   * after the leader has chosen it, and the leader deletes it all the same. So the time of the deletion is checked only
   * for the first znode at a path, and with a TTL only if its data was never set. In the other cases, the reference
   * tree has still checked that the znode is a container or has a TTL, and has no children.
   */
  #onDeletedByLeader(txn: Txn, path: string): void {
    const { model, plan, zooCfgs } = this.context;
    const node = model.tree.before(path, txn.zxid);
    if (node === undefined) return;
    if (model.tree.historyOf(path)?.firstChange(Change.DELETED, NO_TXNS, node.czxid) !== NO_TXNS)
      return this.pass();
    const ttlMs = ttlMsOf(node.ephemeralOwner);
    // A container that has never had a child may have a time to live too.
    const neverUsedMs = zooCfgs.settingOfTxn(txn.zxid, 'containerMaxNeverUsedIntervalMs');
    const limitMs = ttlMs ?? (node.cversion === 0 && neverUsedMs > 0 ? neverUsedMs : undefined);
    if (
      limitMs !== undefined &&
      (node.version > 0 || allFaults(plan).some(({ fault }) => fault.kind === 'clock'))
    )
      return this.pass();
    const ageMs = txn.time - node.mtime;
    this.expect(limitMs === undefined ? node.cversion > 0 : ageMs > limitMs, () => [
      { zxids: [node.czxid, txn.zxid], paths: [path] },
      ttlMs === undefined
        ? rules.newContainerDeleted.with({ path, zxid: txn.zxid })
        : rules.deletedBeforeTtl.with({ path, zxid: txn.zxid, ageMs, ttlMs }),
    ]);
  }

  /** Checks that the request of this committed txn was sent, and has not been committed before. */
  #onClientTxn(txn: Txn): void {
    const status = this.#requests.commit(txn);
    if (status === 'pending') return;
    if (typeof status === 'object') return this.#checkTxn(status, txn, this.#expected(status, txn));
    this.fail(
      { zxids: [txn.zxid], sessions: [txn.sessionId] },
      (status === 'notSent' ? rules.unsentRequestCommitted : rules.committedTwice).with({ txn }),
    );
  }

  #onReply(operation: Operation, event: EventOf<'answered'>): void {
    const { zxid, sessionId, xid, err, body } = event;
    if (this.context.log.isForgotten(zxid)) return this.#onForgottenTxn(operation, zxid);
    const txn = this.context.log.committed(zxid);
    if (txn?.sessionId !== sessionId || txn.cxid !== xid)
      return this.fail(
        scopeOf(operation, txn),
        txn === undefined
          ? rules.answerWithoutTxn.with({ operation, answer: event, last: this.context.log.last })
          : rules.answerOfOtherTxn.with({ operation, answer: event, txn }),
      );
    const expected = this.#expected(operation, txn);
    this.#checkTxn(operation, txn, expected);
    const isUnknown =
      expected.kind === 'unknown' ||
      ('path' in expected && isPerServer(expected.path) && this.context.traits.hasOpenConfigNode);
    const difference = isUnknown ? errorDiffers(err, txn.body) : replyDiffers(err, body, expected);
    if (difference === undefined) this.pass();
    else this.fail(scopeOf(operation, txn), rules.wrongReply.with({ operation, answer: event, difference }));
  }

  /**
   * Without a reply the write may be committed already, later, or never. If it was not sent, it must never be
   * committed.
   */
  #onNoReply(operation: Operation, { xid, sessionId, sent }: EventOf<'answered'>): void {
    if (xid <= 0) return;
    const zxid = this.#requests.lose(sessionId, xid, operation, sent);
    if (zxid !== undefined && this.context.log.isForgotten(zxid))
      return this.#onForgottenTxn(operation, zxid);
    const txn = zxid === undefined ? undefined : this.context.log.committed(zxid);
    if (txn === undefined) return;
    if (sent) this.#checkTxn(operation, txn, this.#expected(operation, txn));
    else this.fail(scopeOf(operation, txn), rules.committedWriteCalledUnsent.with({ operation, txn }));
  }

  /** Reports a txn older than its request. The checkers forget only txns that are older than all open operations. */
  #onForgottenTxn(operation: Operation, zxid: Zxid): void {
    this.fail(
      { ...scopeOf(operation, undefined), zxids: [zxid] },
      rules.txnBeforeRequest.with({ operation, zxid }),
    );
  }

  /**
   * The txn must do what the request asked for, and must be newer than every write that was answered before the
   * request was made.
   */
  #checkTxn(operation: Operation, txn: Txn, expected: ExpectedOutcome): void {
    if (txn.zxid > operation.ackedBefore) this.pass();
    else
      this.fail(
        { zxids: [txn.zxid, operation.ackedBefore], operations: [operation] },
        rules.txnBeforeAnsweredWrite.with({ operation, txn }),
      );
    const { zooCfgs } = this.context;
    const objection = settingsObjection(operation.body, txn.body, {
      leader: zooCfgs.ofTxn(txn.zxid),
      all: zooCfgs.used,
    });
    if (objection !== undefined)
      this.fail(
        scopeOf(operation, txn),
        rules.txnAgainstSettings.with({ operation, txn, difference: objection }),
      );
    const difference = txnDiffers(txn.body, expected) ?? this.#membersDiffer(operation, txn);
    if (difference === undefined) this.pass();
    else this.fail(scopeOf(operation, txn), rules.wrongTxn.with({ operation, txn, difference }));
  }

  /** Compares a reconfig with its txn. Skipped after a zoo.cfg was replaced, as the trace may lack its members. */
  #membersDiffer({ body }: Operation, txn: Txn): Difference | undefined {
    const { configurations, plan, traits, zooCfgs } = this.context;
    if (body.op !== 'reconfig' || zooCfgs.used.length > 1 || traits.hasOpenConfigNode) return undefined;
    return reconfigDiffers(
      body,
      txn.body,
      configurations.possibleBefore(txn.zxid, initialConfiguration(plan.ensemble)),
    );
  }

  #expected(operation: Operation, txn: Txn): ExpectedOutcome {
    const { tree } = this.context.model;
    const { authInfo, body } = operation;
    // If the client's identities are unknown, the ACLs in the txn are trusted, so that the rest is still checked.
    const request = authInfo === undefined ? withAclsOf(txn.body, body) : body;
    const outcome = expectedOutcome(request, txn.body, {
      tree,
      working: new WorkingTree(tree, txn.zxid, txn.time),
      sessionId: txn.sessionId,
      mayLookBeforeAcl: () => hasBehaviour(this.context.plan, 'deleteLooksBeforeItsAcl'),
      mayRefuseMasks: () => hasBehaviour(this.context.plan, 'ipMasksAreInvalid'),
      knowsConfigNode: () => !this.context.traits.hasOpenConfigNode,
      exceedsQuota: (path, change) => this.context.quotas.isExceeded(txn.zxid, path, change),
      // PERF: V8 defines each property behind a spread with a slow call.
      ...(authInfo && {
        authInfo,
        permits: (acl, perm) => this.context.permits(operation, acl, perm, txn.zxid) === true,
      }),
    });
    const isOld = this.context.traits.behavesLike34;
    const isExcused =
      isOld && txnDiffers(txn.body, outcome) !== undefined && mayDifferIn34(body, txn.body, outcome);
    return isExcused ? { kind: 'unknown' } : outcome;
  }
}

/**
 * Whether a 3.4 server may produce another txn than expected. Its PrepRequestProcessor accepts more paths, stores an
 * ACL in another order or unchecked, refuses an address with a mask (IPAuthenticationProvider.isValid), and makes its
 * checks in another order. So on real servers, these cases are checked only for later releases.
 */
function mayDifferIn34(request: RequestBody, txn: TxnBody, outcome: ExpectedOutcome): boolean {
  const ops: readonly (RequestBody | MultiOp)[] = request.op === 'multi' ? request.ops : [request];
  const outcomes = outcome.kind === 'multi' ? outcome.prepared : [outcome];
  const [err] = outcomes.flatMap((one) => (one.kind === 'failed' ? [one.err] : []));
  if (err !== undefined)
    return hasFailed(txn) || err === ErrorCode.BADARGUMENTS || err === ErrorCode.INVALIDACL;
  const entries = ops.flatMap((op) => ('acl' in op ? op.acl : []));
  return entries.some(({ scheme, id }) =>
    hasFailed(txn) ? scheme === 'ip' && id.includes('/') : scheme !== 'world',
  );
}

/** The operation, its txn, and everything else that happened to the same znode. */
const scopeOf = (operation: Operation, txn: Txn | undefined): Scope => ({
  operations: [operation],
  zxids: txn === undefined ? [] : [txn.zxid],
  paths: 'path' in operation.body ? [operation.body.path] : [],
});

/**
 * The client's view of a request when its txn was committed. The client was waiting for the answer (`pending`), had
 * reported that the request was never sent (`notSent`), or had given up the operation after sending it. Or the request
 * had already been answered or committed (`done`).
 */
type RequestStatus = 'pending' | 'notSent' | 'done' | Operation;

/**
 * Finds the client request that belongs to a txn, by session and xid. Only requests without an answer or without a
 * txn are stored: a client gets its answers in the order of its xids, so the last answered xid of each session
 * tells which requests are done.
 */
class RequestIndex {
  readonly #sessions = new Map<SessionId, SessionRequests>();

  setClient(session: SessionId, client: Party): void {
    this.#requests(session).client = client;
  }

  /** The request's txn was committed. Returns the request's status before that. */
  commit(txn: Txn): RequestStatus {
    const requests = this.#requests(txn.sessionId);
    const lost = requests.lost.get(txn.cxid);
    if (lost !== undefined) {
      requests.lost.delete(txn.cxid);
      return lost.sent ? lost.operation : 'notSent';
    }
    if (requests.isDone(txn.cxid) || requests.committed.has(txn.cxid)) return 'done';
    requests.committed.set(txn.cxid, txn);
    return 'pending';
  }

  /** The client got a reply to the request. */
  answer(session: SessionId, xid: number): void {
    const requests = this.#requests(session);
    requests.committed.delete(xid);
    requests.finish(xid);
  }

  /** The client gave the request up without a reply. Returns the zxid of its txn if it is already committed. */
  lose(session: SessionId, xid: number, operation: Operation, sent: boolean): Zxid | undefined {
    const requests = this.#requests(session);
    requests.finish(xid);
    const txn = requests.committed.get(xid);
    requests.committed.delete(xid);
    if (txn === undefined) requests.lost.set(xid, { operation, sent });
    return txn?.zxid;
  }

  /**
   * For each client, how many of its requests were committed and never answered. closeSession does not count:
   * applications never see it.
   */
  unansweredCommits(): ReadonlyMap<Party, number> {
    const counts = new Map<Party, number>();
    for (const { client, committed } of this.#sessions.values()) {
      if (client === undefined) continue;
      const count = [...committed.values()].filter(({ body }) => body.type !== 'closeSession').length;
      counts.set(client, (counts.get(client) ?? 0) + count);
    }
    return counts;
  }

  #requests(session: SessionId): SessionRequests {
    return this.#sessions.getOrInsertComputed(session, noRequests);
  }
}

const noRequests = (): SessionRequests => new SessionRequests();

/** The requests of one session, by xid. */
class SessionRequests {
  client: Party | undefined;
  /** Committed and not answered yet. */
  readonly committed = new Map<number, Txn>();
  /** Given up without a reply, and not committed (yet). */
  readonly lost = new Map<number, { readonly operation: Operation; readonly sent: boolean }>();
  /** The last request that was answered or given up; 0 if there is none. */
  #lastDone = 0;

  finish(xid: number): void {
    if (xid > 0 && !this.isDone(xid)) this.#lastDone = xid;
  }

  isDone(xid: number): boolean {
    return this.#lastDone !== 0 && !isLaterXid(xid, this.#lastDone);
  }
}

/** Returns the request with the txn's ACLs in place of those ACLs that the leader completes or shortens. */
function withAclsOf<Request extends RequestBody>(txn: TxnBody | undefined, request: Request): Request {
  if (request.op === 'multi' && txn?.type === 'multi')
    return { ...request, ops: request.ops.map((op, index) => withAclsOf(txn.txns[index], op)) };
  const isReplaced = txn !== undefined && 'acl' in txn && 'acl' in request && !isStoredAsItIs(request.acl);
  return isReplaced ? { ...request, acl: txn.acl } : request;
}
