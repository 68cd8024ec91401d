import {
  isRead,
  needsTxn,
  type MultiOp,
  type MultiRequest,
  type ReconfigRequest,
  type RequestBody,
  type SetAclRequest,
  type TxnRequest,
  type WatchableRead,
} from '../../../../../protocol/client-packets.ts';
import { hasFailed, type Txn } from '../../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../../../protocol/ids.ts';
import { isEpochStart, NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import type { Micros } from '../../../../kernel/time.ts';
import type { Party } from '../../../../model/trace/party.ts';
import type { EventOf } from '../../../../model/trace/trace-events.ts';
import type { ClientRecord, Operation, UnansweredOperation } from '../../state/client-record.ts';
import type { CommittedLog } from '../../state/committed-log.ts';
import { isEphemeral } from '../../state/model/argument-rules.ts';
import { isPerServer } from '../../state/model/config-node.ts';
import { isCreate } from '../../state/model/expected-outcome.ts';
import { isQuotaStats } from '../../state/model/quota-rules.ts';

/** A request that changes the replicated tree. The servers themselves close sessions and delete containers. */
export type TreeWrite = Exclude<TxnRequest, SetAclRequest | ReconfigRequest>;
export type TreeRequest = TreeWrite | WatchableRead;

/** The answer that a client got. */
export type ClientAnswer = Pick<EventOf<'answered'>, 'err' | 'body'>;

/** A write, a synced read, or the end of a session, which deletes its ephemerals. */
export interface TreeOperation {
  readonly request: TreeRequest;
  readonly session: SessionId;
  /** Undefined if no answer came. */
  readonly answer: ClientAnswer | undefined;
  /** The times of the operation on a logical clock. If the times of two operations are equal, they overlap. */
  readonly invoked: number;
  /** Infinity: no answer came, so the operation took effect at any time after its invocation, or never. */
  readonly answered: number;
  /** The zxid in its answer or, without an answer, in the committed log; NO_TXNS if it is in neither. */
  readonly zxid: Zxid;
}

export interface ClientOperation extends TreeOperation {
  /** Undefined for what no client has asked for: the end of a session, or the deletion of a container. */
  readonly invocation: Operation | undefined;
  /** 0 if the client never heard of the request again. */
  readonly xid: number;
  /** Undefined if no answer came. */
  readonly answeredAt: Micros | undefined;
}

/** The operations of a multi, or the request itself. */
export const operationsOf = (
  request: TreeRequest,
): readonly (Exclude<TreeRequest, MultiRequest> | MultiOp)[] =>
  request.op === 'multi' ? request.ops : [request];

/**
 * Collects what to check: the writes of all clients and the reads of clients that sync before each read.
 * Writes that were sent and got no answer are part of it, also if the client crashed or the run ended while it
 * waited. Requests that were never sent are not. A session that created ephemerals may end at any time, so its end
 * is one more unanswered operation.
 */
export class ClientOperations {
  readonly #clients: Readonly<ClientRecord>;
  readonly #log: Readonly<CommittedLog>;
  readonly #syncing: Pick<ReadonlySet<Party>, 'has'>;
  #answered: Recorded[] = [];
  #unanswered: Recorded[] = [];
  /** The committed txns that `settleUpTo` has not dropped yet. They are copied, as the log may forget them earlier. */
  #txns: Txn[] = [];
  /** How many of the operations of crashed clients (ClientRecord.abandoned) `#addUnanswered` has already seen. */
  #abandoned = 0;

  /** `syncing`: clients that sync before each read. */
  constructor(
    clients: Readonly<ClientRecord>,
    log: Readonly<CommittedLog>,
    syncing: Pick<ReadonlySet<Party>, 'has'>,
  ) {
    this.#clients = clients;
    this.#log = log;
    this.#syncing = syncing;
  }

  onCommitted(): void {
    for (const txn of this.#log.added) this.#txns.push(txn);
  }

  onAnswered(at: Micros, client: Party, event: EventOf<'answered'>): void {
    const invocation = this.#clients.answered;
    if (invocation === undefined || !event.sent || event.err === ErrorCode.NOTREADONLY) return;
    const { zxid, sessionId: session, xid, err, body } = event;
    const { body: request, turn: invoked } = invocation;
    if (!needsTxn(request) && !(isOnTree(request) && this.#isSyncedRead(client, event))) return;
    if (zxid > NO_TXNS) {
      // The end of a local session has no txn.
      if (request.op === 'closeSession' && !this.#log.hasTxnOf(event)) return;
      // PERF: without spread, because this happens for every write.
      const { turn: answered } = this.#clients;
      const answer = { err, body };
      const answeredAt = at;
      this.#answered.push({ request, session, invocation, xid, invoked, zxid, answered, answer, answeredAt });
    } else this.#unanswered.push({ request, session, invocation, xid, invoked, zxid, ...UNANSWERED });
  }

  /** The operations that `settleUpTo` has left, answered ones first. `owners`: the sessions with older ephemerals. */
  finish(owners: Iterable<SessionId>): readonly ClientOperation[] {
    this.#addUnanswered(this.#clients.unanswered());
    const sessions = [...this.#answered, ...this.#unanswered]
      .filter(isTreeOperation)
      .filter(asksForEphemeral);
    return this.#withLog(new Set([...owners, ...sessions.map(({ session }) => session)])).operations;
  }

  /**
   * Passes the operations so far to `settle`. If it returns true, the operations up to `zxid` are forgotten. No
   * operation that still waits for its answer may have a txn up to `zxid`.
   */
  settleUpTo(zxid: Zxid, settle: (operations: readonly ClientOperation[]) => boolean): boolean {
    this.#addUnanswered(this.#clients.abandoned);
    const ends = this.#txns.filter((txn) => txn.zxid <= zxid && txn.body.type === 'closeSession');
    const closed = new Set(ends.map(({ sessionId }) => sessionId));
    const { operations, txnOf } = this.#withLog(closed);
    if (!settle(operations)) return false;
    this.#answered = this.#answered.filter((operation) => this.#positionOf(operation) > zxid);
    this.#unanswered = this.#unanswered.filter(
      (operation) => !closed.has(operation.session) && (txnOf.get(operation)?.zxid ?? Infinity) > zxid,
    );
    this.#txns = this.#txns.filter((txn) => txn.zxid > zxid);
    return true;
  }

  /** Records the writes in `all`. That list begins with ClientRecord.abandoned, of which the known part is skipped. */
  #addUnanswered(all: readonly UnansweredOperation[]): void {
    for (const { operation: invocation, session } of all.slice(this.#abandoned)) {
      const { turn: invoked, body: request } = invocation;
      if (session !== undefined && needsTxn(request))
        this.#unanswered.push({
          request,
          session,
          invocation,
          xid: 0,
          invoked,
          zxid: NO_TXNS,
          ...UNANSWERED,
        });
    }
    this.#abandoned = all.length;
  }

  /** Adds the ends of these sessions, the deletions of containers, and the zxids of unanswered operations. */
  #withLog(sessions: ReadonlySet<SessionId>): {
    readonly operations: readonly ClientOperation[];
    readonly txnOf: ReadonlyMap<Recorded, Txn>;
  } {
    const unanswered = [...this.#unanswered, ...Array.from(sessions, endOf)];
    const txnOf = txnsOf(unanswered, this.#answered, this.#txns);
    const operations = [
      ...this.#answered.map((operation) => withZxid(operation, this.#positionOf(operation))),
      ...unanswered.map((operation) => {
        const txn = txnOf.get(operation);
        return txn === undefined || hasFailed(txn.body) ? operation : withZxid(operation, txn.zxid);
      }),
      ...deletedContainers(this.#txns),
    ];
    return { operations: operations.filter(isTreeOperation), txnOf };
  }

  /**
   * The zxid by which an operation is ordered. A leader at (epoch, 0) has the same tree as a follower at the last txn
   * before that epoch, so reads from both get the zxid of that txn.
   */
  #positionOf({ zxid }: Recorded): Zxid {
    if (!isEpochStart(zxid)) return zxid;
    const last = this.#log.lastCommittedIn(zxid);
    return last > NO_TXNS ? last : zxid;
  }

  /** A read that failed with another error than NONODE, or got no answer, has not seen the tree. */
  #isSyncedRead(client: Party, { zxid, err }: EventOf<'answered'>): boolean {
    const hasSeenTree = zxid > NO_TXNS && (err === ErrorCode.OK || err === ErrorCode.NONODE);
    return hasSeenTree && this.#syncing.has(client);
  }
}

/** Any recorded operation, even a write such as setACL. Otherwise its txn could be taken for another operation's. */
type Recorded = Omit<ClientOperation, 'request'> & { readonly request: RequestBody };

const isTreeOperation = (operation: Recorded): operation is ClientOperation => isOnTree(operation.request);

const withZxid = (operation: Recorded, zxid: Zxid): Recorded =>
  zxid === operation.zxid ? operation : { ...operation, zxid };

/**
 * Looks up the unanswered operations among the committed txns. The result need not be exact, because it only suggests
 * an order that is checked afterwards.
 */
function txnsOf(
  unanswered: readonly Recorded[],
  answered: readonly Recorded[],
  committed: readonly Txn[],
): ReadonlyMap<Recorded, Txn> {
  const found = new Map<Recorded, Txn>();
  if (unanswered.length === 0) return found;
  const explained = new Set(answered.flatMap(({ request, zxid }) => (isRead(request) ? [] : [zxid])));
  const others = new Map<SessionId, Txn[]>();
  for (const txn of committed)
    if (!explained.has(txn.zxid)) others.getOrInsertComputed(txn.sessionId, () => []).push(txn);
  for (const operation of unanswered) {
    const txns = others.get(operation.session) ?? [];
    const index = txns.findIndex((txn) => mayBelongTo(txn, operation));
    const [txn] = index < 0 ? [] : txns.splice(index, 1);
    if (txn !== undefined) found.set(operation, txn);
  }
  return found;
}

/** Whether the txn may be the operation's. With an unknown xid (0) any client txn fits, so they are paired in order. */
const mayBelongTo = ({ cxid, body }: Txn, { invocation, xid }: Recorded): boolean =>
  invocation === undefined ? body.type === 'closeSession' : xid === 0 ? cxid > 0 : cxid === xid;

const UNANSWERED = { answered: Infinity, answer: undefined, answeredAt: undefined };

/**
 * Whether the request reads or writes the replicated tree. The configuration is not part of it: each server has its
 * own, and servers count for quotas without txns. ACLs are not part of it either: they only decide whether a
 * request is refused.
 */
function isOnTree(body: RequestBody): body is TreeRequest {
  if (needsTxn(body)) return body.op !== 'setACL' && body.op !== 'reconfig';
  return 'watch' in body && !isPerServer(body.path) && !isQuotaStats(body.path);
}

/**
 * The leader's deletions of containers and nodes with a TTL. No client knows when they happen, so they are taken from
 * the log. They count as unanswered operations, which the search may leave out.
 */
function deletedContainers(txns: readonly Txn[]): readonly ClientOperation[] {
  return txns.flatMap(({ body, zxid }) =>
    body.type === 'deleteContainer' ? unrequested({ op: body.type, path: body.path }, NO_SESSION, zxid) : [],
  );
}

export const asksForEphemeral = ({ request }: TreeOperation): boolean =>
  operationsOf(request).some((op) => isCreate(op) && isEphemeral(op));

/** The end of a session as an operation. It is invoked at time 0, as it may come long before the client notices. */
const endOf = (session: SessionId): ClientOperation => unrequested({ op: 'closeSession' }, session, NO_TXNS);

function unrequested(request: TreeRequest, session: SessionId, zxid: Zxid): ClientOperation {
  return { request, session, invocation: undefined, xid: 0, invoked: 0, zxid, ...UNANSWERED };
}
