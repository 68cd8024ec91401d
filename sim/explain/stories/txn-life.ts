/** Where one txn was at each moment: in which server's memory, on which disk, and in which tree. */
import type { Txn } from '../../../protocol/database/txn.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { TraceEventType } from '../../model/trace/trace-events.ts';
import { type Copies, copiesAt, type DiskReader, isReceipt } from './copies.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import type { Sent } from './readings.ts';
import { finderOf, isSame, type Presence, type Tree } from '../trees-of-servers.ts';

/** The turning points: rare events that may create or remove a copy of the txn, or depend on who has one. */
const TURNS: ReadonlySet<TraceEventType> = new Set([
  'fault',
  'crashed',
  'exited',
  'recovered',
  'reloaded',
  'dataDamaged',
  'writeFailed',
  'state',
  'elected',
  'epochWritten',
  'syncDecision',
  'newLeaderAcked',
  'established',
  'serving',
  'logTruncated',
  'logsDeleted',
  'purged',
  'truncated',
  'snapshotInstalled',
  'snapshotWritten',
]);

export class TxnLife {
  readonly run: Recording;
  readonly txn: Txn;
  readonly proposal: Moment<'proposed'>;
  /** The moments from the proposal on at which something may happen to the txn. */
  readonly moments: readonly Moment[];
  readonly #find: (tree: Tree | undefined) => Presence;

  constructor(run: Recording, proposal: Moment<'proposed'>, until: Moment) {
    this.run = run;
    this.txn = proposal.event.txn;
    this.proposal = proposal;
    this.#find = finderOf(this.txn);
    this.moments = this.#momentsUpTo(until);
  }

  /**
   * Selects the events that may concern the txn. A server flushes and applies txns all the time, so after each turning
   * point only its first flush and its first applied txn that reach past this txn are kept.
   */
  #momentsUpTo(until: Moment): readonly Moment[] {
    const passed = new Set<string>();
    const isFirstPass = ({ party, event }: Moment): boolean =>
      passed.size < passed.add(`${party} ${event.type}`).size;
    return this.run.moments.filter((moment) => {
      if (moment.index < this.proposal.index || moment.index > until.index) return false;
      const isTurn =
        TURNS.has(moment.event.type) || moment.loaded !== undefined || isReceipt(moment, this.txn);
      if (isTurn) for (const type of ['logFlushed', 'applied']) passed.delete(`${moment.party} ${type}`);
      if (is(moment, 'logFlushed') && moment.event.zxid >= this.txn.zxid)
        return isFirstPass(moment) || isTurn;
      if (is(moment, 'applied') && moment.event.txn.zxid > this.txn.zxid)
        return isFirstPass(moment) || isTurn;
      return isTurn || this.#isAbout(moment);
    });
  }

  #isAbout(moment: Moment): boolean {
    const { party, event } = moment;
    const { zxid, cxid, sessionId } = this.txn;
    switch (event.type) {
      case 'applied':
        return isSame(event.txn, this.txn);
      case 'committed':
        return event.zxid === zxid && party === this.proposal.party && this.ownsZxid(moment);
      case 'answered':
        return event.xid === cxid && event.sessionId === sessionId && event.zxid === zxid;
      case 'delivered':
        return event.packet.type === 'ACK'
          ? event.packet.zxid === zxid
          : ['ACKEPOCH', 'TRUNC'].includes(event.packet.type) || this.isCommitPacket(moment);
      default:
        return event.type === 'voteChanged' && event.leader === party;
    }
  }

  /** Which servers have the txn on disk, at each of `moments` and at the `further` moments that a story shows. */
  copies(disks: DiskReader | undefined, further: readonly Moment[]): ReadonlyMap<Moment, Copies> {
    const later = further.filter(({ index }) => index >= this.proposal.index);
    const moments = [...new Set([...this.moments, ...later])].sort((a, b) => a.index - b.index);
    return copiesAt(this.run, this.txn, moments, disks);
  }

  inTree(server: Party, moment: Pick<Moment, 'index'>): Presence {
    return isServer(server) ? this.#find(this.run.treeOf(server, moment)) : 'unknown';
  }

  /** Whether the zxid still means this txn. A standalone server gives the zxid of a lost txn out again. */
  ownsZxid(moment: Moment): boolean {
    return this.run.proposalOf(this.txn.zxid, moment) === this.proposal;
  }

  /** Whether a SNAP has replaced the server's history. Its old log may still have the txn, but is not replayed. */
  isReplaced(server: Party, moment: Moment): boolean {
    const snap = this.run.last(server, moment, ['snapshotInstalled']);
    return snap !== undefined && snap.index > this.proposal.index && this.inTree(server, moment) === 'no';
  }

  inSnapshot(moment: Moment): Presence {
    return this.#find(moment.snapshot);
  }

  isCommitted(moment: Pick<Moment, 'index'>): boolean {
    return this.run.isCommitted(this.txn, moment);
  }

  /** Whether the leader has proposed the txn in its present role. Its learners may then have the txn before it does. */
  isOutstanding(leader: Party, moment: Moment): boolean {
    const role = this.run.last(leader, moment, ['state', 'started']);
    return leader === this.proposal.party && (role?.index ?? 0) < this.proposal.index;
  }

  /** Whether the event delivers the commit of the txn. An observer gets the txn and its commit in one INFORM. */
  isCommitPacket({ event }: Moment): boolean {
    if (event.type !== 'delivered') return false;
    const { packet } = event;
    if (packet.type === 'COMMIT' || packet.type === 'COMMITANDACTIVATE') return packet.zxid === this.txn.zxid;
    return (packet.type === 'INFORM' || packet.type === 'INFORMANDACTIVATE') && isSame(packet.txn, this.txn);
  }

  /** Whether the server has the txn in its tree by the end of its role, or else by the end of the run. */
  isAppliedLater(moment: Moment): boolean {
    const end = this.run.next(moment.party, moment, ['stoppedServing', 'state', 'crashed', 'exited']);
    return ['yes', 'unknown'].includes(this.inTree(moment.party, { index: (end?.index ?? Infinity) - 1 }));
  }

  /** Whether the server later replays the txn without getting it anew. Its log then has it, if only in the cache. */
  isReplayedAfter({ party, index }: Moment): boolean {
    const next = this.moments.find(
      (one) =>
        one.party === party &&
        one.index > index &&
        (isReceipt(one, this.txn) || (is(one, 'applied') && isSame(one.event.txn, this.txn))),
    );
    return next !== undefined && is(next, 'applied') && next.event.cause === 'replay';
  }

  sentAfter(decision: Moment<'syncDecision'>): Sent {
    const got = new Set<string>();
    for (const moment of this.run.after(decision.event.learner, decision)) {
      if (is(moment, 'state', 'crashed', 'exited') || got.has('UPTODATE')) break;
      if (isReceipt(moment, this.txn)) got.add('txn');
      if (got.has('txn') && this.isCommitPacket(moment)) return 'with commit';
      if (is(moment, 'delivered')) got.add(moment.event.packet.type);
    }
    // The commit of a txn in the leader's history comes before NEWLEADER. An open proposal may come after it.
    if (got.has('txn')) return got.has('NEWLEADER') ? 'without commit' : 'unfinished';
    return got.has('UPTODATE') ? 'nothing' : 'unfinished';
  }
}
