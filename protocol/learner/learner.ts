/**
 * quorum/Learner with Follower.followLeader and Observer.observeLeader: connects to the leader, accepts its epoch,
 * synchronizes, then serves clients. In Java one thread does all of this; while it waits for the disk, or for
 * room to answer a ping, packets stay in the socket's buffer.
 */
import { defined } from '../assert.ts';
import { quorumAddress, type ServerSpec } from '../config.ts';
import { isTooLong } from '../database/txn.ts';
import type { ConnectionId, Sid } from '../ids.ts';
import type { Configuration } from '../membership.ts';
import type { LearnerType, Packet, QuorumPacket } from '../packets.ts';
import type { Request } from '../processors/request.ts';
import { Queue } from '../queue.ts';
import type { ServerContext } from '../server-context.ts';
import { ReadTimeout } from '../timers.ts';
import { epochOf, formatZxid, makeZxid, NO_TXNS } from '../zxid.ts';
import { FollowerZooKeeperServer } from './follower-zookeeper-server.ts';
import { LeaderOutput, sendsAsync, type Writer } from './leader-output.ts';
import { LearnerSync, type PendingTxns } from './learner-sync.ts';
import type { LearnerOwner, LearnerZooKeeperServer } from './learner-zookeeper-server.ts';
import { ObserverZooKeeperServer } from './observer-zookeeper-server.ts';
import { Reason } from '../reasons.ts';

const MAX_ATTEMPTS = 5;
const UNREACHABLE = 'the leader cannot be reached';
const CLOSED = 'the leader closed the connection';
const CONNECT_TIMER = 'learner/dial';
const READ_TIMER = 'learner/read';

export class Learner {
  readonly readTimeout: ReadTimeout;
  /** What the server was when this role began. */
  readonly learnerType: LearnerType;
  readonly #context: ServerContext;
  readonly #owner: LearnerOwner;
  readonly #leader: ServerSpec;
  #connection: ConnectionId | undefined = undefined;
  /** Undefined until the connection is open. */
  #output: LeaderOutput | undefined = undefined;
  readonly #sendsAsync: boolean;
  #isEnded = false;
  /** The thread is waiting for the disk. */
  #isBlocked = false;
  /** The thread is stuck in the answer to a ping, because the socket is full. */
  #isInPing = false;
  readonly #pingWriter: Writer = {
    block: (isBlocked) => {
      this.#isInPing = isBlocked;
      if (!isBlocked) this.#readOn();
    },
  };
  /** Packets that arrived while the thread was blocked. */
  readonly #unread = new Queue<Packet>();
  /** The connection was lost while the thread was blocked. */
  #hasLostConnection = false;
  /** Set if a thread of the request pipeline has died. The learner's thread notices that after the next packet. */
  #stopping: string | undefined = undefined;
  #sync: LearnerSync | undefined = undefined;
  #zk: LearnerZooKeeperServer | undefined = undefined;
  #isSyncBegun = false;
  #servesSinceMs: number | undefined = undefined;

  constructor(context: ServerContext, owner: LearnerOwner, leader: Sid) {
    const { host, timers } = context;
    this.#context = context;
    this.#owner = owner;
    this.learnerType = context.self.learnerType;
    this.#sendsAsync = sendsAsync(context.config, context.version);
    this.#leader = defined(context.specOf(leader), `server ${leader}`);
    this.readTimeout = new ReadTimeout(host, timers, READ_TIMER, () => this.#onSilence());
  }

  get connection(): ConnectionId | undefined {
    return this.#connection;
  }

  /** A synchronization may fail for reasons of the learner, so it shows nothing about the leader. */
  get leaderHas(): 'failed' | 'lasted' | undefined {
    const { host, initLimitMs, syncLimitMs } = this.#context;
    if (this.#servesSinceMs === undefined) return this.#isSyncBegun ? undefined : 'failed';
    const servedMs = host.elapsedMs - this.#servesSinceMs;
    return servedMs < initLimitMs + syncLimitMs ? 'failed' : 'lasted';
  }

  followLeader(): void {
    this.#owner.setZabState('DISCOVERY');
    const { host, config, release } = this.#context;
    const ticks = config.connectToLearnerMasterLimit || config.initLimit;
    // All attempts go to the address that Learner.findLeader has found.
    host.resolvePeer(quorumAddress(this.#leader), 'findLeader');
    const limitMs = release.connectingOutlastsInitLimit ? Infinity : ticks * config.tickTime;
    this.#connectToLeader(1, host.elapsedMs + limitMs);
  }

  /**
   * Learner.shutdown. Closing the socket ends all blocked writes, and the requests behind them are never forwarded.
   * Differs: that takes no time. With sslQuorum and without closeSocketAsync, a learner or a leader waits in the close
   * for a blocked write, and keeps its role meanwhile. So a failover with TLS can take much longer than it does here.
   */
  shutdown(reason: string): void {
    if (this.#isEnded) return;
    const { host, timers, stages, connections, cnxns } = this.#context;
    this.#isEnded = true;
    this.readTimeout.stop();
    timers.cancel(CONNECT_TIMER);
    stages.unregister('Learner');
    if (this.#connection !== undefined) connections.close(this.#connection);
    if (this.#zk !== undefined) host.emit({ type: 'stoppedServing', reason });
    cnxns.closeAll();
    this.#zk?.shutdown(this.#owner);
    this.#owner.onRoleEnded(reason, {
      isTreeUnsaved: this.#sync?.dropsItsTree,
      isTreeCleared: this.#sync?.isReceivingSnapshot,
    });
  }

  // ------------------------------------------------------------------------------------- discovery

  /** Several attempts, because the leader may not have opened its port yet. */
  #connectToLeader(attempt: number, deadlineMs: number): void {
    const { connections, host, release, syncLimitMs } = this.#context;
    const leftMs = deadlineMs - host.elapsedMs;
    if (leftMs <= 0) {
      this.shutdown(UNREACHABLE);
      return;
    }
    const isCapped = release.attemptsToConnectEndAtSyncLimit || leftMs === Infinity;
    const timeoutMs = isCapped ? Math.min(syncLimitMs, leftMs) : leftMs;
    this.#connection = connections.connect(quorumAddress(this.#leader), 'quorum', timeoutMs, {
      onConnected: () => this.#registerWithLeader(),
      onConnectFailed: () => this.#onConnectFailed(attempt, deadlineMs),
      onPacket: (packet) => this.#onPacket(packet),
      onPartOfPacket: () => {
        this.readTimeout.heard();
        this.#sync?.onPartOfPacket();
      },
      onFull: () => this.#output?.onFull(),
      onWritable: () => this.#output?.onWritable(),
      onClosed: () => this.#onClosed(),
    });
  }

  #onConnectFailed(attempt: number, deadlineMs: number): void {
    const { host, timers, config, release } = this.#context;
    const delayMs = release.learnersRetryAfterASecond ? 1000 : config.leaderConnectDelayDuringRetryMs;
    this.#connection = undefined;
    if (attempt === MAX_ATTEMPTS || deadlineMs - host.elapsedMs <= delayMs) this.shutdown(UNREACHABLE);
    else timers.set(CONNECT_TIMER, delayMs, () => this.#connectToLeader(attempt + 1, deadlineMs));
  }

  #registerWithLeader(): void {
    const { host, self, storage, initLimitMs, config, membership } = this.#context;
    this.#output = new LeaderOutput(host, defined(this.#connection, 'the connection to the leader'));
    this.readTimeout.start(initLimitMs);
    this.writePacket({
      type: self.learnerType === 'PARTICIPANT' ? 'FOLLOWERINFO' : 'OBSERVERINFO',
      zxid: makeZxid(storage.acceptedEpoch ?? 0, 0),
      sid: self.sid,
      ...(config.reconfigEnabled && { configVersion: membership.current.version }),
    });
  }

  /** The second half of registerWithLeader: the new epoch must be on disk before the learner acknowledges it. */
  #onLeaderInfo(packet: Packet): void {
    if (packet.type !== 'LEADERINFO') {
      this.#refuse(`${packet.type} instead of LEADERINFO`);
      return;
    }
    const { storage } = this.#context;
    const newEpoch = epochOf(packet.zxid);
    const acceptedEpoch = storage.acceptedEpoch ?? 0;
    if (newEpoch < acceptedEpoch) {
      this.shutdown(`the leader's epoch ${newEpoch} is less than the accepted ${acceptedEpoch}`);
    } else if (newEpoch === acceptedEpoch) {
      // −1: the learner has accepted this epoch before, and must not be counted twice.
      this.#ackEpoch(newEpoch, -1);
    } else {
      const currentEpoch = storage.currentEpoch ?? 0;
      this.block(true);
      storage.writeEpoch(
        'acceptedEpoch',
        newEpoch,
        () => this.#ackEpoch(newEpoch, currentEpoch),
        () => this.shutdown('acceptedEpoch cannot be written'),
      );
    }
  }

  #ackEpoch(newEpoch: number, currentEpoch: number): void {
    if (this.#isEnded) return;
    const { database, needsWholeHistory } = this.#context;
    const zxid = needsWholeHistory ? NO_TXNS : database.lastProcessedZxid;
    this.writePacket({ type: 'ACKEPOCH', zxid, currentEpoch });
    this.#owner.setZabState('SYNCHRONIZATION');
    this.#sync = new LearnerSync(this.#context, this, newEpoch);
    this.block(false);
  }

  // ------------------------------------------------------------------------------------- broadcast

  /**
   * Called at UPTODATE.
   * Differs: a follower starts no ObserverMaster, as observers connect to the leader. With observerMasterPort, their
   * requests share the follower's thread and socket, so a blocked follower also stalls the clients of its observers.
   */
  startServing(epoch: number, pending: PendingTxns): void {
    const { host, database, self, cnxns } = this.#context;
    const Server = self.learnerType === 'PARTICIPANT' ? FollowerZooKeeperServer : ObserverZooKeeperServer;
    this.#zk = new Server(this.#context, this);
    this.#servesSinceMs = host.elapsedMs;
    this.#owner.updateElectionVote(epoch);
    this.#owner.setZabState('BROADCAST');
    host.emit({ type: 'serving', epoch, lastZxid: database.lastProcessedZxid, digest: database.tree.digest });
    cnxns.setZooKeeperServer(this.#zk);
    this.#zk.resume(pending);
  }

  /**
   * Applies a new configuration. If this server has another role or leader in it, the learner ends after this packet,
   * and the result is true.
   * @param designatedLeader undefined if the configuration came with NEWLEADER
   */
  processReconfig(config: Configuration, designatedLeader: Sid | undefined): boolean {
    const isOver = this.#owner.processReconfig(config, designatedLeader);
    if (isOver) this.notifyStopping(Reason.RECONFIG);
    return isOver;
  }

  notifyStopping(reason: string): void {
    this.#stopping = reason;
  }

  /** It will end with the next packet of the leader. Until then it acknowledges nothing. */
  get isStopping(): boolean {
    return this.#stopping !== undefined;
  }

  // ------------------------------------------------------------------------------------- the thread

  #onPacket(packet: Packet): void {
    this.readTimeout.heard();
    if (this.#isBlocked || this.#isInPing) this.#unread.push(packet);
    else this.#processPacket(packet);
  }

  #processPacket(packet: Packet): void {
    if ('txn' in packet && isTooLong(packet.txn)) {
      this.#refuse(`unreasonable length of ${formatZxid(packet.txn.zxid)}`);
      return;
    }
    this.#isSyncBegun = this.#sync !== undefined;
    if (this.#zk !== undefined) this.#zk.processPacket(packet);
    else if (this.#sync !== undefined) this.#sync.processPacket(packet);
    else this.#onLeaderInfo(packet);
    if (this.#stopping !== undefined) this.shutdown(this.#stopping);
  }

  /** An exception in the thread, because of a packet. */
  #refuse(what: string): void {
    this.#context.host.emit({ type: 'protocolError', what });
    this.shutdown(what);
  }

  /**
   * The read timeout doesn't apply while the thread waits for the disk.
   * Differs: it does apply while the thread is stuck in Learner.ping. A real learner keeps its role and its clients for
   * as long as that write hangs, even after the leader has dropped it (ZOOKEEPER-4074). Such a run is "not tested".
   */
  #onSilence(): void {
    if (this.#isBlocked) this.readTimeout.start();
    else this.shutdown(this.#isInPing ? Reason.PING_STUCK : Reason.LEADER_SILENT);
  }

  /** A thread that waits for the disk first reads the packets that arrived before. A blocked write fails at once. */
  #onClosed(): void {
    if (this.#isBlocked) this.#hasLostConnection = true;
    else this.shutdown(CLOSED);
  }

  /** Blocks the thread until the disk has finished, or lets it continue. */
  block(isBlocked: boolean): void {
    this.#isBlocked = isBlocked;
    if (isBlocked) return;
    this.readTimeout.heard();
    this.#readOn();
  }

  #readOn(): void {
    while (!this.#isBlocked && !this.#isInPing && !this.#isEnded) {
      const packet = this.#unread.shift();
      if (packet === undefined) break;
      this.#processPacket(packet);
    }
    if (!this.#isBlocked && this.#hasLostConnection) this.shutdown(CLOSED);
  }

  // ------------------------------------------------------------------------------------- sending

  /** Learner.request. `writer` is the thread that forwards requests. */
  request({ sessionId, cxid, body, authInfo }: Request, writer?: Writer): void {
    this.writePacket({ type: 'REQUEST', sessionId, cxid, body, authInfo }, this.#unlessAsync(writer));
  }

  /** Learner.ping. While the answer is stuck, the thread takes no proposals and no commits. */
  ping(answer: QuorumPacket): void {
    this.writePacket(answer, this.#unlessAsync(this.#pingWriter));
  }

  /** Learner.writePacket. A full socket blocks `writer`, if there is one. */
  writePacket(packet: QuorumPacket, writer?: Writer): void {
    if (!this.#isEnded) this.#output?.write(packet, writer);
  }

  /** Blocks `writer` until the socket is known to have room. */
  awaitRoom(writer: Writer): void {
    this.#output?.awaitRoom(writer);
  }

  #unlessAsync(writer: Writer | undefined): Writer | undefined {
    return this.#sendsAsync ? undefined : writer;
  }
}
