/**
 * quorum/LearnerZooKeeperServer: the request pipeline of a follower or an observer. It forwards writes and syncs of
 * its clients to the leader. They wait in the CommitProcessor until the leader has answered. Only the leader decides
 * whether a session is valid.
 */
import type { Txn } from '../database/txn.ts';
import type { Stage } from '../host.ts';
import type { ConnectionId, SessionId } from '../ids.ts';
import type { Packet } from '../packets.ts';
import { CommitProcessor, needsLeader } from '../processors/commit-processor.ts';
import { Request, type SessionOwner } from '../processors/request.ts';
import { SyncRequestProcessor } from '../processors/sync-request-processor.ts';
import { Queue } from '../queue.ts';
import type { RoleOwner } from '../role-owner.ts';
import type { ServerContext } from '../server-context.ts';
import type { ServerCnxn } from '../server/server-cnxn-factory.ts';
import { LearnerSessionTracker } from '../server/learner-session-tracker.ts';
import { ZooKeeperServer } from '../server/zookeeper-server.ts';
import type { Writer } from './leader-output.ts';
import type { PendingTxns } from './learner-sync.ts';
import type { Learner } from './learner.ts';

export interface LearnerOwner extends RoleOwner {
  /** QuorumPeer.follower or QuorumPeer.observer: the server's present Learner. */
  readonly learner: Learner | undefined;
}

export abstract class LearnerZooKeeperServer extends ZooKeeperServer {
  protected readonly learner: Learner;
  protected readonly sync: SyncRequestProcessor;
  protected readonly commitProcessor: CommitProcessor;
  readonly #stage: Stage;
  readonly #sessionTracker: LearnerSessionTracker;
  /** The queue of FollowerRequestProcessor or ObserverRequestProcessor, with the revalidations that wait behind it. */
  readonly #submitted = new Queue<Request | ServerCnxn>();
  /** That thread is stuck in a send. Reads and pings of all clients pass through it, so they wait too. */
  #isBlocked = false;
  /** It has been stuck since its queue was last empty, so the backlog may fill the socket again with any request. */
  #hasBacklog = false;
  readonly #forwarder: Writer = {
    block: (isBlocked) => {
      this.#isBlocked = isBlocked;
      this.#hasBacklog = true;
      if (!isBlocked) this.context.stages.wake(this.#stage);
    },
  };
  /** Syncs that were sent to the leader, which answers them in order. */
  readonly #pendingSyncs = new Queue<Request>();
  /** The connections of clients whose sessions the leader is checking. */
  readonly #pendingRevalidations = new Map<SessionId, ConnectionId>();

  constructor(context: ServerContext, learner: Learner) {
    super(context);
    this.learner = learner;
    this.#sessionTracker = new LearnerSessionTracker(this.localSessions, (id) => this.#isGlobalSession(id));
    this.commitProcessor = new CommitProcessor(context.stages, (request) => this.finalRequest(request), {
      missesWakeUps: context.release.commitProcessorMissesWakeUps,
    });
    this.sync = new SyncRequestProcessor(
      context,
      (txn) => this.onLogged(txn),
      (reason) => learner.notifyStopping(reason),
    );
    this.#stage = context.stages.freeStage('LearnerRequestProcessor');
    context.stages.register(this.#stage, () => this.#forwardRequests());
  }

  /** Called once, with the txns that the synchronization has left unfinished. */
  abstract resume(pending: PendingTxns): void;

  /** The txn is durable. */
  protected abstract onLogged(txn: Txn): void;

  /**
   * Differs: the thread that forwards requests ends at once. FollowerRequestProcessor.shutdown does not wait for it,
   * and it still forwards the request that it has taken (ZABSIM-57). So does ObserverRequestProcessor.
   */
  shutdown(owner: LearnerOwner): void {
    const { release, stages, self } = this.context;
    for (const stage of [this.#stage, 'CommitProcessor'] as const) stages.unregister(stage);
    // A blocked thread has taken no further request, and its send fails when the socket is closed.
    const taken = this.#isBlocked ? undefined : this.#submitted.first;
    if (taken instanceof Request && needsLeader(taken) && release.forwardingOutlivesItsRole)
      stages.leaveBehind(this.#stage, () => this.#forwardLate(taken, owner.learner));
    this.localSessions?.stop();
    // An observer sends no ACK, so its SyncRequestProcessor does not fail without a connection.
    const diesAtAck = release.unloggedTxnsAreDropped && self.learnerType === 'PARTICIPANT';
    if (release.logOutlivesItsRole) this.sync.keepRunning(diesAtAck);
    else if (diesAtAck) this.sync.stopWithoutLogging();
    else this.sync.shutdown();
  }

  // ------------------------------------------------------------------------------------- packets of the leader

  /** The packets that Follower.processPacket and Observer.processPacket handle alike. */
  processPacket(packet: Packet): void {
    switch (packet.type) {
      case 'PING':
        this.learner.ping({ type: 'PING', zxid: packet.zxid, touched: this.#sessionTracker.snapshot() });
        return;
      case 'SYNC':
        this.#onSync();
        return;
      case 'REVALIDATE':
        this.#onRevalidated(packet.sessionId, packet.valid ?? false);
        return;
      default:
        this.ignore(packet, 'unexpected from a leader');
    }
  }

  protected ignore({ type }: Pick<Packet, 'type'>, reason: string): void {
    this.context.host.emit({ type: 'ignored', what: type, reason });
  }

  /** SYNC follows the COMMITs of all txns that the client must see after its sync. */
  #onSync(): void {
    const request = this.#pendingSyncs.shift();
    if (request === undefined) this.ignore({ type: 'SYNC' }, 'no sync is pending');
    else this.commitProcessor.commit(request);
  }

  /**
   * Differs: with local sessions, a valid session is known to be global, even if its createSession is not applied here
   * yet. ZooKeeper drops the requests of such a session without an answer, as if it had ended.
   */
  #onRevalidated(id: SessionId, valid: boolean): void {
    const connection = this.#pendingRevalidations.get(id);
    this.#pendingRevalidations.delete(id);
    if (valid && !this.#isGlobalSession(id)) this.localSessions?.upgradeSession(id);
    if (connection !== undefined) this.finishRevalidation(connection, valid);
  }

  // ------------------------------------------------------------------------------------- requests of clients

  protected override submitRequest(request: Request): void {
    this.#submitted.push(request);
    this.context.stages.wake(this.#stage);
  }

  /**
   * FollowerRequestProcessor.run. The CommitProcessor gets the request first, so the request is there when its COMMIT
   * arrives.
   */
  #forwardRequests(): void {
    while (!this.#isBlocked) {
      const next = this.#submitted.shift();
      if (next === undefined) {
        this.#hasBacklog = false;
        return;
      }
      if (next instanceof Request) this.#forward(next);
      else this.#validateSession(next);
    }
  }

  #forward(request: Request): void {
    this.commitProcessor.processRequest(request);
    if (!needsLeader(request)) return;
    if (request.body.op === 'sync') this.#pendingSyncs.push(request);
    this.learner.request(request, this.#forwarder);
    if (this.#hasBacklog) this.learner.awaitRoom(this.#forwarder);
  }

  /**
   * ZABSIM-57: getFollower and getObserver return the Learner of the server's present role, which may still be
   * synchronizing. If there is none of the same kind, a NullPointerException ends the thread.
   */
  #forwardLate(request: Request, learner: Learner | undefined): void {
    if (learner?.learnerType === this.learner.learnerType) learner.request(request);
  }

  // ------------------------------------------------------------------------------------- sessions

  #isGlobalSession(id: SessionId): boolean {
    return this.context.database.sessionsWithTimeouts.has(id);
  }

  protected override onCriticalError(reason: string): void {
    this.learner.notifyStopping(reason);
  }

  /** The leader checks the owner of a session. */
  protected override localOwner(): SessionOwner | undefined {
    return undefined;
  }

  protected override touchSession(id: SessionId, timeOut: number): boolean {
    return this.#sessionTracker.touchSession(id, timeOut);
  }

  protected override onSessionCreated(): void {
    // The leader tracks the session from the moment when it prepares the txn.
  }

  protected override onSessionCommitted(id: SessionId, timeOut: number): void {
    this.#sessionTracker.touchSession(id, timeOut);
  }

  protected override onSessionClosed(id: SessionId): void {
    this.#sessionTracker.removeSession(id);
  }

  /**
   * Asks the leader whether the session of a client that has reconnected is still valid.
   * Differs: first forwards the requests that wait for FollowerRequestProcessor. In ZooKeeper, REVALIDATE overtakes
   * them (ZABSIM-8).
   * 1. A client sends a request to a paused follower, gives up, and sends more requests through another server.
   * 2. It returns to the follower, which resumes and reads the old request and the connect request together.
   * 3. REVALIDATE reaches the leader before the old request, so the session belongs to the follower again, and the
   *    old request takes effect after later ones.
   */
  override revalidateSession(cnxn: ServerCnxn): void {
    const { sessionId, timeOut, connection } = cnxn;
    if (this.localSessions?.isLocalSession(sessionId) === true) {
      this.finishRevalidation(connection, this.touchSession(sessionId, timeOut));
      return;
    }
    if (this.context.release.revalidationOvertakesRequests) return this.#validateSession(cnxn);
    this.#submitted.push(cnxn);
    this.#forwardRequests();
  }

  /**
   * Learner.validateSession.
   * Differs: a full socket only delays the answer. In ZooKeeper it blocks the I/O worker that has read the connect
   * request, and once reconnecting clients have taken all workers (two for each core), the server reads from no client.
   * Even `ruok` hangs then, so a liveness probe that passes here may kill a real server.
   */
  #validateSession({ sessionId, timeOut, connection }: ServerCnxn): void {
    this.noteStep(sessionId, 'revalidating');
    this.#pendingRevalidations.set(sessionId, connection);
    this.learner.writePacket({ type: 'REVALIDATE', sessionId, timeOut });
  }
}
