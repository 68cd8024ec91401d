/**
 * The first stage of the leader's pipeline (server/PrepRequestProcessor). It decides what a write does before the
 * write is proposed, so it checks the write against the outstanding changes as well as the tree. A write that fails a
 * check becomes an error txn, which is proposed, logged and applied like any other txn and takes a zxid of its own.
 */
import { assert } from '../assert.ts';
import { permits } from '../auth/acl.ts';
import { needsTxn, type CreateSessionRequest, type MultiRequest } from '../client-packets.ts';
import { parentPath } from '../database/path.ts';
import { isKnownOperation } from '../release/unknown-operations.ts';
import { createModeOf } from '../create-mode.ts';
import type { CloseSessionTxn, ErrorTxn, MultiTxn, SubTxn, TxnBody } from '../database/txn.ts';
import { ErrorCode } from '../errors.ts';
import type { SessionId } from '../ids.ts';
import type { ServerContext } from '../server-context.ts';
import type { LeaderSessionTracker } from '../server/leader-session-tracker.ts';
import { lengthOf, ustring, vector } from '../wire/codec.ts';
import type { Zxid } from '../zxid.ts';
import { ephemeralsOrder } from '../database/hash-set-order.ts';
import { OutstandingChanges } from './prep/outstanding-changes.ts';
import {
  addDelete,
  errorTxn,
  prepareDeleteContainer,
  prepareOp,
  prepareSetAcl,
  type OpContext,
} from './prep/prepare-op.ts';
import { prepareReconfig, type ReconfigContext } from './prep/prepare-reconfig.ts';
import type { Request } from './request.ts';

const PATHS = vector(ustring);

type Context = Pick<ServerContext, 'database' | 'release' | 'config' | 'host' | 'version'>;
/** Undefined for a server that is not in an ensemble. */
type Ensemble = Pick<ReconfigContext, 'membership' | 'standaloneEnabled' | 'isQuorumSynced'>;

export class PrepRequestProcessor {
  readonly #context: Context;
  readonly #sessions: LeaderSessionTracker;
  readonly #ensemble: Ensemble | undefined;
  readonly #changes: OutstandingChanges;

  constructor(context: Context, sessions: LeaderSessionTracker, ensemble?: Ensemble) {
    this.#context = context;
    this.#sessions = sessions;
    this.#ensemble = ensemble;
    this.#changes = new OutstandingChanges(() => context.database.tree, context.release);
  }

  /** The number of ChangeRecords whose txn is not applied yet. */
  get outstandingChanges(): number {
    return this.#changes.size;
  }

  /**
   * pRequest, for requests that become a txn.
   * @param zxid the next zxid, which the txn takes
   * @param time the leader's clock, ms since 1970
   */
  prepare(request: Request, zxid: Zxid, time: number): void {
    const { sessionId, cxid } = request;
    const body = this.#bodyOf(request, zxid, time);
    const digest = body.type === 'error' ? undefined : this.#changes.treeDigest;
    request.txn = { zxid, sessionId, cxid, time, body, digest };
  }

  /**
   * pRequest, for all other requests: only checks the session.
   * @param zxid the zxid of the last txn that was prepared
   */
  pass(request: Request, zxid: Zxid): void {
    request.zxid = zxid;
    request.err = this.#checkSession(request);
  }

  /** The second half of ZooKeeperServer.processTxn: drops the records of this txn, because the tree includes it now. */
  onApplied(zxid: Zxid): void {
    this.#changes.discardThrough(zxid);
  }

  #bodyOf(request: Request, zxid: Zxid, time: number): TxnBody {
    const { body } = request;
    assert(needsTxn(body), 'a request that needs no txn was prepared as a txn');
    switch (body.op) {
      case 'createSession':
        return this.#prepareCreateSession(request, body);
      case 'closeSession':
        return this.#prepareCloseSession(request.sessionId, zxid);
      case 'deleteContainer':
        return prepareDeleteContainer(body, { changes: this.#changes, zxid, release: this.#context.release });
      case 'check':
        return errorTxn(ErrorCode.UNIMPLEMENTED);
      case 'multi':
        return this.#prepareMulti(body, this.#opContext(request, zxid, time));
      case 'create':
      case 'create2':
      case 'createContainer':
      case 'createTTL':
      case 'delete':
      case 'setData':
        if (body.malformed === true) return errorTxn(ErrorCode.MARSHALLINGERROR);
        return prepareOp(body, this.#opContext(request, zxid, time));
      case 'setACL':
        if (body.malformed === true) return errorTxn(ErrorCode.MARSHALLINGERROR);
        return prepareSetAcl(body, this.#opContext(request, zxid, time));
      case 'reconfig':
        if (!this.#context.config.reconfigEnabled) return errorTxn(ErrorCode.RECONFIGDISABLED);
        if (this.#ensemble === undefined) return errorTxn(ErrorCode.UNIMPLEMENTED);
        return prepareReconfig(body, {
          ...this.#opContext(request, zxid, time),
          ...this.#ensemble,
          version: this.#context.version,
        });
    }
  }

  #checkSession({ sessionId, owner, sessionHasMoved }: Request): ErrorCode {
    return sessionHasMoved ? ErrorCode.SESSIONMOVED : this.#sessions.checkSession(sessionId, owner);
  }

  /** The second half of validateCreateRequest, for an ephemeral node. */
  #checkGlobalSession(request: Request): ErrorCode {
    const { sessionId, owner, sessionHasMoved, err } = request;
    if (err !== ErrorCode.OK) return err;
    return sessionHasMoved ? ErrorCode.SESSIONMOVED : this.#sessions.checkGlobalSession(sessionId, owner);
  }

  #opContext(request: Request, zxid: Zxid, time: number): OpContext {
    const { database, release, config } = this.#context;
    const { sessionId, authInfo } = request;
    return {
      sessionId,
      zxid,
      time,
      changes: this.#changes,
      release,
      authInfo,
      permits: (acl, perm) => config.skipACL || permits(acl, perm, authInfo),
      exceedsQuota: (path, change) => config.enforceQuota && database.tree.quotas.isExceededBy(path, change),
      areTtlsEnabled: config.extendedTypesEnabled,
      checkSession: () => this.#checkSession(request),
      checkGlobalSession: () => this.#checkGlobalSession(request),
    };
  }

  /** Fails if the session has expired before its createSession is prepared. */
  #prepareCreateSession({ sessionId, owner }: Request, { timeOut }: CreateSessionRequest): TxnBody {
    this.#sessions.trackSession(sessionId, timeOut);
    if (this.#sessions.checkGlobalSession(sessionId, undefined) !== ErrorCode.OK) {
      return errorTxn(ErrorCode.SESSIONEXPIRED);
    }
    if (owner !== undefined) this.#sessions.setOwner(sessionId, owner);
    return { type: 'createSession', timeOut };
  }

  /**
   * Does not check the owner, because the leader also closes expired sessions of other servers.
   *
   * Differs: decreases the child counts of the parents, as a delete does. ZooKeeper does not, so it refuses to delete
   * such a parent (NOTEMPTY) until the closeSession is applied, although the parent's last child will be gone by
   * then (ZABSIM-34).
   */
  #prepareCloseSession(sessionId: SessionId, zxid: Zxid): CloseSessionTxn {
    const paths = ephemeralsOrder(this.#changes.ephemeralsOf(sessionId), this.#context.host.orderSeed);
    for (const path of paths) {
      const parent = this.#changes.recordFor(parentPath(path));
      if (parent !== undefined) addDelete({ changes: this.#changes, zxid }, parent, path);
      const stale =
        this.#context.release.closeSessionKeepsChildCounts && this.#changes.recordFor(parentPath(path));
      if (stale) stale.childCount++;
    }
    this.#sessions.setSessionClosing(sessionId);
    return { type: 'closeSession', paths, ...(this.#isTooLong(paths) && { tooLong: true }) };
  }

  /**
   * Buffers in packets and in the log may be twice as long as requests (zookeeper.jute.maxbuffer.extrasize), so only a
   * closeSession can be too long.
   * Differs: servers can read a txn of any length (ZOOKEEPER-4306).
   */
  #isTooLong(paths: readonly string[]): boolean {
    const { config, release } = this.#context;
    return release.longTxnsAreUnreadable && lengthOf(PATHS, paths) > 2 * config.juteMaxBuffer;
  }

  #prepareMulti(body: MultiRequest, context: OpContext): MultiTxn | ErrorTxn {
    if (!this.#canDecode(body)) return errorTxn(ErrorCode.MARSHALLINGERROR);
    const txns: SubTxn[] = [];
    this.#changes.beginMulti();
    for (const op of body.ops) {
      if ('malformed' in op) {
        this.#changes.rollbackMulti(body.ops);
        return errorTxn(ErrorCode.MARSHALLINGERROR);
      }
      const txn = prepareOp(op, context);
      txns.push(txn);
      if (txn.type !== 'error') continue;
      this.#changes.rollbackMulti(body.ops);
      const notTried = body.ops.slice(txns.length).map(() => errorTxn(ErrorCode.RUNTIMEINCONSISTENCY));
      return { type: 'multi', txns: [...txns, ...notTried] };
    }
    this.#changes.keepMulti();
    return { type: 'multi', txns };
  }

  #canDecode(body: MultiRequest): boolean {
    const { release } = this.#context;
    if (body.malformed === true || !body.ops.every(({ op }) => isKnownOperation(op, release))) return false;
    return release.unknownFlagsInMultiFailTheOperation || !hasUnknownFlags(body);
  }
}

const hasUnknownFlags = (body: MultiRequest): boolean =>
  body.ops.some((op) => 'flags' in op && createModeOf(op.flags) === undefined);
