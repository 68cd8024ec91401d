/** quorum/FollowerZooKeeperServer, and Follower.processPacket for the packets that only a follower gets. */
import type { Txn } from '../database/txn.ts';
import { configurationIn } from '../membership.ts';
import type { Packet } from '../packets.ts';
import { Queue } from '../queue.ts';
import { formatZxid, isEpochStart, type Zxid } from '../zxid.ts';
import type { PendingTxns } from './learner-sync.ts';
import { LearnerZooKeeperServer } from './learner-zookeeper-server.ts';

export class FollowerZooKeeperServer extends LearnerZooKeeperServer {
  /** Txns that wait for their COMMIT, oldest first. */
  readonly #pendingTxns = new Queue<Txn>();

  override resume({ logged, notLogged, committed }: PendingTxns): void {
    for (const txn of logged) this.#pendingTxns.push(txn);
    for (const txn of notLogged) this.logRequest(txn);
    for (const zxid of committed) this.commit(zxid);
  }

  override processPacket(packet: Packet): void {
    switch (packet.type) {
      case 'PROPOSAL':
        this.logRequest(packet.txn);
        return;
      case 'COMMIT':
        this.commit(packet.zxid);
        return;
      case 'COMMITANDACTIVATE': {
        const body = this.#pendingTxns.first?.body;
        if (body?.type === 'reconfig')
          this.learner.processReconfig(configurationIn(body), packet.designatedLeader);
        this.commit(packet.zxid);
        return;
      }
      case 'INFORM':
        this.ignore(packet, 'a follower waits for COMMIT');
        return;
      default:
        super.processPacket(packet);
    }
  }

  logRequest(txn: Txn): void {
    this.context.onProposed(txn);
    if (!isEpochStart(txn.zxid)) this.#pendingTxns.push(txn);
    this.sync.processRequest(txn);
  }

  /** SendAckRequestProcessor. It blocks even with asyncSending, as LearnerSender.queuePacket flushes on this thread. */
  protected override onLogged({ zxid }: Txn): void {
    this.learner.writePacket({ type: 'ACK', zxid }, this.sync);
  }

  /** The txn is applied even if this server's own log is not flushed yet: a quorum has logged it. */
  commit(zxid: Zxid): void {
    const txn = this.#pendingTxns.first;
    if (txn === undefined) {
      this.ignore({ type: 'COMMIT' }, `${formatZxid(zxid)} without seeing its txn`);
      return;
    }
    if (txn.zxid !== zxid) {
      this.context.host.exit(
        12,
        `committing ${formatZxid(zxid)} but the next pending txn is ${formatZxid(txn.zxid)}`,
      );
      return;
    }
    this.#pendingTxns.shift();
    this.commitProcessor.commit(txn);
  }
}
