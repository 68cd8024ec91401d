/**
 * What a server of an ensemble (QuorumPeer) and a standalone server (ZooKeeperServerMain) have in common: they repair
 * their disk when they start, pass the calls of the host on to their parts, and show their state.
 */
import { clientAddress } from './config.ts';
import type { DataTree } from './database/data-tree.ts';
import type { ZKDatabase } from './database/zk-database.ts';
import type { ServerEvent } from './events.ts';
import type { Channel, DiskWrite, ServerProcess, Stage } from './host.ts';
import { type ConnectionId, NO_SESSION, type SessionId, type Sid } from './ids.ts';
import type { LeaderHistory } from './leader/sync-follower.ts';
import type { Configuration } from './membership.ts';
import type { Packet, ServerState, ZabState } from './packets.ts';
import type { QuorumVerifier } from './quorum.ts';
import type { QuorumPeerDetails, QuorumPeerView } from './quorum-peer-view.ts';
import { ServerContext, UNEXPECTED_ERROR, type ServerInit } from './server-context.ts';
import type { FlippedBit } from './storage/durable-state.ts';
import type { History } from './storage/history.ts';
import type { Epochs } from './storage/recovery.ts';
import { LOST_DATA, NO_TXNS } from './zxid.ts';

export type RoleDetails = Pick<QuorumPeerDetails, 'currentVote' | 'election' | 'leader'>;

export abstract class ServerMain implements ServerProcess {
  protected readonly context: ServerContext;
  /** Whether the server has accepted the data on its disk. */
  hasRecovered = false;
  /** A write that the server needs to start has failed. */
  #isExiting = false;

  constructor(init: ServerInit) {
    this.context = new ServerContext(init);
  }

  abstract start(): void;
  abstract onListenFailed(channel: Channel): void;
  abstract onAccept(connection: ConnectionId, channel: Channel, remoteAddress: string): void;

  abstract readonly serverState: ServerState;
  protected abstract readonly zabState: ZabState;
  protected abstract readonly roleDetails: RoleDetails;
  /** Whether it serves clients, standalone or as a member of an established ensemble. */
  abstract readonly isServing: boolean;
  /** Whether it takes part in writes: not if it will leave the ensemble soon, because its log has failed. */
  abstract readonly isLogging: boolean;
  /** Whether it leads, but commits nothing because it believes that another server should lead. */
  abstract readonly refusesToCommit: boolean;
  /** Whether it only answers reads, because it has no leader. */
  abstract readonly isReadOnly: boolean;
  /** The connection of a learner to its leader. */
  abstract readonly leaderConnection: ConnectionId | undefined;

  get isStandalone(): boolean {
    return this.context.isStandalone;
  }

  /** Whether this host already has as many connections to this server as it may have. */
  isFullFor(host: string): boolean {
    return this.context.cnxns.isFullFor(host);
  }

  /** How many client connections this server counts as alive, including those whose clients have hung up unnoticed. */
  get aliveConnections(): number {
    return this.context.cnxns.aliveCount;
  }

  /** The client's host for each connection that this server still counts as alive although the client has hung up. */
  get abandonedHosts(): readonly string[] {
    return this.context.cnxns.abandonedHosts;
  }

  /** The voters that this server asks when it looks for a leader. */
  get voters(): readonly Sid[] {
    return [...this.context.membership.voters];
  }

  /** As a leader, this server needs a quorum of each: of its members, and of those that are proposed. */
  get verifiers(): readonly QuorumVerifier[] {
    return this.context.membership.verifiers;
  }

  /** The last committed configuration (QuorumPeer.getQuorumVerifier). */
  get configuration(): Configuration {
    return this.context.membership.current;
  }

  /** For reading only. */
  get database(): Pick<ZKDatabase, 'tree' | 'sessionsWithTimeouts' | 'lastProcessedZxid'> {
    return this.context.database;
  }

  /** The history that this server would offer if it led now, without a limit for the size of a DIFF. */
  get offeredHistory(): LeaderHistory {
    const { database, storage } = this.context;
    const { lastProcessedZxid } = database;
    return {
      lastProcessedZxid,
      lastCommitted: lastProcessedZxid,
      committedLog: database.committedLog.toArray(),
      txnLogFrom: (zxid) => storage.proposalsFrom(zxid, 0),
    };
  }

  /** As much of the tree as real servers show too. */
  get znodes(): Pick<DataTree, 'lastProcessedZxid' | 'view' | 'getNode'> {
    return this.context.database.tree;
  }

  get view(): QuorumPeerView {
    const { database } = this.context;
    return {
      isStandalone: this.isStandalone,
      serverState: this.serverState,
      zabState: this.zabState,
      isServing: this.isServing,
      isReadOnly: this.isReadOnly,
      lastProcessedZxid: database.lastProcessedZxid,
      digest: database.tree.digest,
    };
  }

  get details(): QuorumPeerDetails {
    const { database, storage, cnxns } = this.context;
    return {
      ...this.view,
      ...this.roleDetails,
      storage: storage.view,
      sessions: [...database.sessionsWithTimeouts].map(([sessionId, timeOut]) => ({ sessionId, timeOut })),
      watches: database.tree.watches.view.map(({ connection, ...watch }) => ({
        ...watch,
        sessionId: cnxns.get(connection)?.sessionId ?? NO_SESSION,
      })),
      znodes: database.tree.view,
    };
  }

  /** The data, the names of the children and the owner of a znode in this server's tree, if it has that znode. */
  znode(path: string):
    | {
        readonly data: Uint8Array | null;
        readonly children: readonly string[];
        readonly ephemeralOwner: SessionId;
      }
    | undefined {
    const node = this.context.database.tree.getNode(path);
    return node && { data: node.data, children: [...node.children], ephemeralOwner: node.ephemeralOwner };
  }

  // ------------------------------------------------------------------------------------- start

  /**
   * Deletes the txns behind a hole in the log, and writes the first snapshot. The server exits if it cannot.
   * Differs: the first, empty snapshot is fsynced. ZooKeeper does not fsync it, and refuses to start if a power loss
   * deletes it but leaves log entries.
   * Differs: a server that trusts a log without a snapshot writes one now. ZooKeeper does so when it leads, or in
   * Learner.syncWithLeader, and with ZOOKEEPER-3781 not after a DIFF.
   */
  protected repairDisk({ snapshot, lastZxid, behindHole }: History): void {
    const { storage, snapshots, database, release } = this.context;
    const nothing = (): void => undefined;
    this.hasRecovered = true;
    if (behindHole > 0) storage.truncate(lastZxid, nothing, () => this.exitOverWrite('the log'));
    // A snapshot would tell the next start that the empty tree is right.
    if (database.lastProcessedZxid === LOST_DATA) return;
    if (snapshot === undefined && !release.youngServersHaveNoSnapshot)
      snapshots.take({ fsync: true, exitCode: UNEXPECTED_ERROR }, nothing);
  }

  protected exitOverWrite(file: string): void {
    this.#isExiting = true;
    this.context.host.exit(UNEXPECTED_ERROR, `cannot write ${file}`);
  }

  /** Calls `then` when the disk has all that the server needs to start. */
  protected whenRepaired(then: () => void): void {
    this.context.storage.whenIdle(() => {
      if (!this.#isExiting) then();
    });
  }

  /** A zoo.cfg without a clientPort is valid. */
  protected listenForClients(): void {
    const { self, host } = this.context;
    if (self.clientPort > 0) host.listen(clientAddress(self), 'client');
  }

  // ------------------------------------------------------------------------------------- from the host

  onStage(stage: Stage): void {
    this.context.stages.onStage(stage);
  }

  onTimer(timer: string): void {
    this.context.timers.onTimer(timer);
  }

  onConnected(connection: ConnectionId): void {
    this.context.connections.userOf(connection)?.onConnected?.();
  }

  onConnectFailed(connection: ConnectionId): void {
    this.context.connections.onConnectFailed(connection);
  }

  onPacket(connection: ConnectionId, packet: Packet): void {
    this.context.connections.userOf(connection)?.onPacket(packet);
  }

  onPartOfPacket(connection: ConnectionId): void {
    this.context.connections.userOf(connection)?.onPartOfPacket?.();
  }

  onFull(connection: ConnectionId): void {
    this.context.connections.userOf(connection)?.onFull?.();
  }

  onWritable(connection: ConnectionId): void {
    this.context.connections.userOf(connection)?.onWritable?.();
  }

  onClosed(connection: ConnectionId): void {
    this.context.connections.onClosed(connection);
  }

  onWritten(write: DiskWrite): void {
    this.context.storage.onWritten(write);
  }

  /** This is no step. The server reads from a copy of its files, which has to change with them. */
  onBitFlipped(bit: FlippedBit): void {
    this.context.storage.onBitFlipped(bit);
  }

  onLoaded(): void {
    this.context.loading.onLoaded();
  }

  onWriteFailed(write: DiskWrite): void {
    this.context.storage.onWriteFailed(write);
  }
}

export const recoveredEvent = (
  history: History,
  epochs: Epochs,
): ServerEvent & { readonly type: 'recovered' } => ({
  type: 'recovered',
  snapshotZxid: history.snapshot?.zxid ?? NO_TXNS,
  lastZxid: history.lastZxid,
  replayed: history.txns.length,
  ...epochs,
  tornRecords: history.tornRecords,
  damagedSnapshots: history.damagedSnapshots,
  behindHole: history.behindHole,
});
