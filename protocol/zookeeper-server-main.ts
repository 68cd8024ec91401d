/**
 * ZooKeeperServerMain: a standalone server. It loads its data, takes a snapshot, and serves clients until its process
 * ends. It has no election, no epoch files, and only the client port. Left out: the admin server.
 */
import { lookingVote } from './election/vote.ts';
import type { Channel, ExitCode } from './host.ts';
import type { ConnectionId } from './ids.ts';
import { recoveredEvent, ServerMain, type RoleDetails } from './server-main.ts';
import { StandaloneZooKeeperServer } from './server/standalone-zookeeper-server.ts';
import { startPurging } from './storage/purge-task.ts';
import { epochOf, NO_TXNS } from './zxid.ts';

/** ExitCode.EXECUTION_FINISHED. */
const EXECUTION_FINISHED: ExitCode = 0;

const NO_ELECTION = { isLooking: false, round: 0, proposal: undefined, recvset: [], outofelection: [] };

export class ZooKeeperServerMain extends ServerMain {
  readonly serverState = 'LEADING';
  protected readonly zabState = 'BROADCAST';
  readonly isReadOnly = false;
  readonly refusesToCommit = false;
  readonly leaderConnection = undefined;
  /** Undefined until the server serves clients. */
  #zk: StandaloneZooKeeperServer | undefined = undefined;

  get isServing(): boolean {
    return this.#zk !== undefined;
  }

  get isLogging(): boolean {
    return this.isServing;
  }

  /** It tracks the sessions, as a leader does. */
  protected get roleDetails(): RoleDetails {
    const { sid } = this.context.self;
    const sessions = (this.#zk?.sessions ?? []).map((session) => ({ ...session, owner: sid }));
    const phase = this.isServing ? 'broadcast' : 'loadData';
    return {
      currentVote: lookingVote({ leader: sid, zxid: NO_TXNS, peerEpoch: 0 }, 0),
      election: NO_ELECTION,
      leader: { phase, learners: [], outstandingProposals: [], sessions },
    };
  }

  /** NIOServerCnxnFactory.startup: the client port is open, but closes all connections until the data are loaded. */
  start(): void {
    this.context.loading.wait(() => this.#recover());
  }

  #recover(): void {
    const history = this.context.loadDatabase();
    if (history === undefined) return;
    const recovered = recoveredEvent(history, { acceptedEpoch: 0, currentEpoch: 0 });
    this.context.host.emit({ ...recovered, standalone: true });
    this.repairDisk(history);
    startPurging(this.context);
    this.listenForClients();
    this.whenRepaired(() => this.#loadData());
  }

  /** The second half of ZooKeeperServer.loadData. */
  #loadData(): void {
    const { database, snapshots, release } = this.context;
    database.dropDeadSessions();
    if (release.youngServersHaveNoSnapshot) this.#startup();
    else snapshots.take({ fsync: false }, () => this.#startup());
  }

  /** ZooKeeperServer.startup. */
  #startup(): void {
    const { host, database, cnxns, self } = this.context;
    const { lastProcessedZxid: lastZxid, tree } = database;
    const state = { epoch: epochOf(lastZxid), lastZxid, digest: tree.digest, standalone: true } as const;
    host.emit({ type: 'established', acks: [self.sid], ...state });
    this.#zk = new StandaloneZooKeeperServer(this.context, (reason) => this.#shutdown(reason));
    host.emit({ type: 'serving', ...state });
    cnxns.setZooKeeperServer(this.#zk);
  }

  /**
   * ZooKeeperServerShutdownHandler: when a critical thread has died, the main thread shuts the server down, and returns
   * as if nothing were wrong. A server of an ensemble would look for a leader instead.
   */
  #shutdown(reason: string): void {
    const { host } = this.context;
    host.emit({ type: 'stoppedServing', reason });
    host.exit(EXECUTION_FINISHED, reason);
  }

  onAccept(connection: ConnectionId, _channel: Channel, remoteAddress: string): void {
    this.context.cnxns.onAccept(connection, remoteAddress);
  }

  onListenFailed(): void {
    // The client port is not bound to the name of the server, so it always opens.
  }
}
