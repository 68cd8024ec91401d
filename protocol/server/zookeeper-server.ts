/**
 * ZooKeeperServer: the part of serving clients that leaders, followers, observers and standalone servers have in
 * common. An instance exists while the server serves clients in one of these roles.
 */
import { PING_XID, type MultiOp, type RequestBody } from '../client-packets.ts';
import type { ApplyResult } from '../database/apply-result.ts';
import { limitsRoot } from '../database/quotas.ts';
import type { Txn } from '../database/txn.ts';
import { NO_TXN_ZXID } from '../database/watch-manager.ts';
import { ErrorCode } from '../errors.ts';
import type { SessionStepName } from '../events.ts';
import type { ConnectionId, SessionId } from '../ids.ts';
import { FinalRequestProcessor } from '../processors/final-request-processor.ts';
import { packetOf } from '../processors/final/reply.ts';
import { isEphemeral } from '../create-mode.ts';
import { Request, txnOf, type SessionOwner } from '../processors/request.ts';
import type { ServerContext } from '../server-context.ts';
import { formatZxid, NO_TXNS, type Zxid } from '../zxid.ts';
import { LocalSessionTracker } from './local-session-tracker.ts';
import type { ServerCnxn } from './server-cnxn-factory.ts';

export abstract class ZooKeeperServer {
  readonly isReadOnly: boolean = false;
  protected readonly context: ServerContext;
  /** Undefined if all sessions are global, as they always are at a standalone server. */
  protected readonly localSessions: LocalSessionTracker | undefined;
  readonly #final: FinalRequestProcessor;
  readonly #outstandingLimit: number;
  /** The requests of this server's own clients that are not answered yet. */
  #requestsInProcess = 0;
  /** After an exception in CommitProcessor.run, nothing is applied or answered, but the role ends later. */
  protected hasCommitProcessorDied = false;

  constructor(context: ServerContext, hasLocalSessions = context.config.localSessionsEnabled) {
    this.context = context;
    this.#final = new FinalRequestProcessor(context);
    this.localSessions =
      hasLocalSessions && !context.isStandalone
        ? new LocalSessionTracker(context, (id, timeOut) => this.#expireLocalSession(id, timeOut))
        : undefined;
    context.sessionIds.serveAgain(context.host.elapsedMs, context.release.sessionIdsMayRepeat);
    this.#outstandingLimit = outstandingLimitOf(context);
  }

  /** Passes a request to the first processor of this role's pipeline. */
  protected abstract submitRequest(request: Request): void;
  /** Returns false if the session is not valid any more. Its request is then dropped without a reply. */
  protected abstract touchSession(id: SessionId, timeOut: number): boolean;
  /**
   * A client has reconnected with its session. Calls finishRevalidation when it is known whether the session is still
   * valid.
   */
  abstract revalidateSession(cnxn: ServerCnxn): void;
  /** This server has created a global session for one of its own clients. The createSession is not committed yet. */
  protected abstract onSessionCreated(id: SessionId, timeOut: number): void;
  /** A createSession has been applied. */
  protected abstract onSessionCommitted(id: SessionId, timeOut: number): void;
  /** A closeSession has been applied. */
  protected abstract onSessionClosed(id: SessionId): void;
  /** A critical thread has died (ZooKeeperCriticalThread), so this server cannot continue in its role. */
  protected abstract onCriticalError(reason: string): void;
  /** The owner of requests that come from this server's own clients. */
  protected abstract localOwner(): SessionOwner | undefined;

  /** Why this server refuses a client that wants to connect, perhaps with a session that it already has. */
  refusal?(id: SessionId, acceptsReadOnly: boolean): string | undefined;

  /** The condition of ZooKeeperServer.shouldThrottle. */
  get isOverloaded(): boolean {
    return this.#requestsInProcess > this.#outstandingLimit;
  }

  negotiate(timeOut: number): number {
    const { minSessionTimeout, maxSessionTimeout } = this.context.config;
    return Math.min(Math.max(timeOut, minSessionTimeout), maxSessionTimeout);
  }

  /**
   * Differs: a new session never gets the id of another one. In ZooKeeper it may, if a server begins to serve twice in
   * the same millisecond, for example because its clock is frozen (ZABSIM-23). The database knows the sessions from
   * before the process was started.
   */
  #nextSessionId(): SessionId {
    const { database, release, sessionIds } = this.context;
    const id = sessionIds.next();
    const isTaken = database.sessionsWithTimeouts.has(id) && !release.sessionIdsMayRepeat;
    return isTaken ? this.#nextSessionId() : id;
  }

  createSession(cnxn: ServerCnxn): void {
    this.context.cnxns.setSessionId(cnxn, this.#nextSessionId());
    this.noteStep(cnxn.sessionId, this.localSessions === undefined ? 'created' : 'createdLocally');
    if (this.localSessions === undefined) this.onSessionCreated(cnxn.sessionId, cnxn.timeOut);
    else this.localSessions.trackSession(cnxn.sessionId, cnxn.timeOut);
    this.submitClientRequest(cnxn, 0, { op: 'createSession', timeOut: cnxn.timeOut });
  }

  /** ZooKeeperServer.submitRequestNow. */
  submitClientRequest(cnxn: ServerCnxn, cxid: number, body: RequestBody): void {
    const { sessionId, timeOut, connection, authInfo } = cnxn;
    if (!this.touchSession(sessionId, timeOut)) return this.noteStep(sessionId, 'requestDropped');
    this.#requestsInProcess++;
    const request = new Request({ sessionId, cxid, body, connection, owner: this.localOwner(), authInfo });
    if (this.localSessions?.isLocalSession(sessionId) === true) this.#submitOfLocalSession(request, timeOut);
    else this.submitRequest(request);
  }

  /** QuorumZooKeeperServer.setLocalSessionFlag and checkUpgradeSession. */
  #submitOfLocalSession(request: Request, timeOut: number): void {
    const { sessionId, body } = request;
    request.isLocalSession = body.op === 'createSession' || body.op === 'closeSession';
    if (createsEphemeral(body) && !this.isReadOnly) {
      if (this.context.config.localSessionsUpgradingEnabled) this.#upgradeSession(sessionId, timeOut);
      else request.err = ErrorCode.EPHEMERALONLOCALSESSION;
    }
    this.submitRequest(request);
  }

  #upgradeSession(sessionId: SessionId, timeOut: number): void {
    this.noteStep(sessionId, 'upgraded');
    this.localSessions?.upgradeSession(sessionId);
    this.onSessionCreated(sessionId, timeOut);
    const body = { op: 'createSession', timeOut } as const;
    this.submitRequest(new Request({ sessionId, cxid: 0, body, connection: undefined, owner: undefined }));
  }

  #expireLocalSession(sessionId: SessionId, timeOut: number): void {
    this.context.host.emit({ type: 'sessionExpired', sessionId, timeOut });
    const body = { op: 'closeSession' } as const;
    const request = new Request({ sessionId, cxid: 0, body, connection: undefined, owner: undefined });
    request.isLocalSession = true;
    this.submitRequest(request);
  }

  #closeLocalSession(sessionId: SessionId): void {
    this.noteStep(sessionId, 'closed');
    this.onSessionClosed(sessionId);
  }

  protected noteStep(sessionId: SessionId, step: SessionStepName): void {
    this.context.host.note({ type: 'sessionStep', sessionId, step });
  }

  /** ZooKeeperServer.finishSessionInit, for a client that has reconnected with its session. */
  protected finishRevalidation(connection: ConnectionId, valid: boolean): void {
    const { host, cnxns } = this.context;
    const cnxn = cnxns.get(connection);
    if (cnxn === undefined) return cnxns.close(connection);
    const { sessionId, timeOut } = cnxn;
    if (valid) host.emit({ type: 'sessionAttached', sessionId, timeOut, isNew: false });
    else host.emit({ type: 'sessionRefused', sessionId, reason: 'expired' });
    cnxns.finishSessionInit(connection, valid);
  }

  /**
   * FinalRequestProcessor.processRequest: applies the txn, then replies if the client is connected to this server.
   * Differs: at the end of a session, closes every connection that uses it. ZooKeeper closes only the connection that
   * the closeSession came from.
   * 1. A client sends a closeSession and loses its connection.
   * 2. Another connection to the same server takes over the session.
   * 3. The session ends. In ZooKeeper the second connection stays open and its reads are still answered.
   */
  protected finalRequest(item: Request | Txn): void {
    if (this.hasCommitProcessorDied) return;
    const txn = txnOf(item);
    const result = txn === undefined ? undefined : this.applyTxn(txn);
    if (isEndOfLocalSession(item)) this.#closeLocalSession(item.sessionId);
    if (item instanceof Request && item.connection !== undefined) {
      this.#requestsInProcess--;
      this.#answer(item, item.connection, result);
    }
    if (txn?.body.type === 'closeSession' || isEndOfLocalSession(item))
      this.context.cnxns.closeSession(item.sessionId);
  }

  /**
   * ZooKeeperServer.processTxn. Watches fire while the txn is being applied, so clients see the event before the
   * reply.
   */
  applyTxn(txn: Txn): ApplyResult {
    const { database, host, release } = this.context;
    const result = database.apply(txn);
    const fail = (what: string): void => {
      host.emit({ type: 'protocolError', what });
      this.hasCommitProcessorDied = true;
      this.onCriticalError(what);
    };
    if (database.committedLog.add(txn, this.isReadOnly) === 'hole')
      fail(`${formatZxid(txn.zxid)} is not the next committed txn`);
    host.emit({ type: 'applied', txn, digest: database.tree.digest, cause: 'commit' });
    if (release.rootQuotaIsFatal && limitsRoot(txn.body)) fail('Invalid path: a quota for the root');
    if (txn.body.type === 'createSession') {
      this.localSessions?.commitSession(txn.sessionId);
      this.onSessionCommitted(txn.sessionId, txn.body.timeOut);
    } else if (txn.body.type === 'closeSession') this.onSessionClosed(txn.sessionId);
    return result;
  }

  #answer(request: Request, connection: ConnectionId, result: ApplyResult | undefined): void {
    const { sessionId, cxid, body } = request;
    const { host, cnxns, release } = this.context;
    if (body.op === 'createSession') {
      const isValid = request.isLocalSession || result?.type === 'createSession';
      const { timeOut } = body;
      const { askedTimeOut = timeOut } = cnxns.get(connection) ?? {};
      const asked = askedTimeOut === timeOut ? {} : { askedTimeOut };
      if (isValid) host.emit({ type: 'sessionAttached', sessionId, timeOut, isNew: true, ...asked });
      cnxns.finishSessionInit(connection, isValid);
      return;
    }
    // A closed connection gets no reply, and no watches (WatchManager.isDeadWatcher).
    if (cnxns.get(connection) === undefined) return cnxns.close(connection);
    const reply = this.#final.reply(request, result);
    if (reply.err === ErrorCode.SESSIONMOVED && !release.movedSessionKeepsItsConnection) {
      // A client that got the error as a reply would stay connected to this server (ZOOKEEPER-710).
      host.emit({ type: 'sessionMovedRefused', sessionId });
      cnxns.close(connection);
      return;
    }
    const xid = body.op === 'ping' ? PING_XID : cxid;
    cnxns.send(connection, packetOf(reply, xid, this.#replyZxid(request)));
    if (body.op === 'closeSession') cnxns.close(connection);
  }

  /**
   * The zxid of the state that the reply shows. In releases with ZOOKEEPER-1412 the reply to a read had the zxid of
   * the request instead: on the leader that of the last prepared txn, on a learner none.
   */
  #replyZxid({ txn, zxid }: Request): Zxid {
    if (!this.context.release.readRepliesCarryNoZxid) return this.context.database.lastProcessedZxid;
    return txn?.zxid ?? (zxid === NO_TXNS ? NO_TXN_ZXID : zxid);
  }
}

const isEndOfLocalSession = (item: Request | Txn): boolean =>
  item instanceof Request && item.isLocalSession && item.body.op === 'closeSession';

/** Only these requests upgrade a local session. */
function createsEphemeral(body: RequestBody): boolean {
  if (body.op === 'multi') return body.malformed !== true && body.ops.some(createsEphemeralNode);
  return (
    (body.op === 'create' || body.op === 'create2') && body.malformed !== true && createsEphemeralNode(body)
  );
}

const createsEphemeralNode = (op: MultiOp): boolean =>
  (op.op === 'create' || op.op === 'create2') && isEphemeral(op.flags);

/** getGlobalOutstandingLimit. Observers do not share the limit. */
function outstandingLimitOf({ config, self, verifier }: ServerContext): number {
  const voters = verifier.votingMembers.size;
  const isShared = self.learnerType === 'PARTICIPANT' && voters > 2;
  return Math.floor(config.globalOutstandingLimit / (isShared ? voters - 1 : 1));
}
