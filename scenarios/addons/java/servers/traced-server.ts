import { limitsRoot } from '../../../../protocol/database/quotas.ts';
import type { Txn } from '../../../../protocol/database/txn.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import type { ConfigurationFiles } from '../../../../protocol/membership.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { Micros } from '../../../../sim/kernel/time.ts';
import { type Party, serverParty } from '../../../../sim/model/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import { StrayTxns } from './stray-txns.ts';
import { TracedFiles } from './traced-files.ts';
import { TracedSync } from './traced-sync.ts';

/** What a leader has seen of a session. */
interface Session {
  /** The highest xid that it has proposed. */
  lastXid: number;
  /** The learner that has last asked for the session, and `lastXid` at that time. */
  move?: { readonly to: Party; readonly lastXid: number };
  /** By xid: who has forwarded the request, and the last move before it. */
  readonly requests: Map<number, { readonly from: Party; readonly move: Session['move'] }>;
}

/** What the trace has shown of a server before the present event. */
export class TracedServer {
  readonly files = new TracedFiles();
  readonly strays = new StrayTxns();
  readonly sync = new TracedSync();
  /** The last txn in its tree, the last one in its log, and the last one that a CommitProcessor has applied. */
  tree = NO_TXNS;
  logged = NO_TXNS;
  delivered = NO_TXNS;
  /** The last txn that it has taken from its log at the end of a role. */
  fastForwarded = NO_TXNS;
  /** How it has last loaded its tree, and the last two txns that it has ever replayed. */
  recovered: EventOf<'recovered'> | undefined;
  replayed: readonly Zxid[] = [];
  /** The txns that it has replayed for the tree that it is loading. */
  replaying: Txn[] = [];
  /** The zxid of the TRUNC, if that was why it has last loaded its tree. */
  truncatedTo: Zxid | undefined;
  /** How far its last synchronization and the role after it have come. */
  phase: 'synchronizing' | 'acked' | 'serving' | undefined;
  /** Unlike `phase`, this does not outlast a crash. */
  hasServedInRole = false;
  /** Its last txn when this process last stopped serving. Undefined once a txn has been applied twice. */
  endOfRole: Zxid | undefined;
  /** The end of its log, if a learner whose write had failed has flushed it only after the end of its role. */
  flushedAfterRole: Zxid | undefined;
  /** The last txn for which `isLate` was true. */
  appliedLate: Zxid | undefined;
  role: EventOf<'state'>['to'] | undefined;
  /** Whether it has proposed or received a quota for the root. */
  hasRootQuota = false;
  /** Whether a write of its log has failed in its present role, and in an earlier role of this process. */
  #isLogFailing = false;
  hasLogFailed = false;
  /** The same for any process, if the log has had no sync since. */
  hasFailedSinceSync = false;
  /** The ends of the holes in its log that failed writes have left, and of the one that its last SNAP has left. */
  readonly unlogged: Zxid[] = [];
  installed = NO_TXNS;
  /** The txns that it has received between a SNAP and UPTODATE. The snapshot may have parts of them. */
  afterSnap: Txn[] | undefined;
  /** The txns that have created sessions: those of its role, and those in the holes of failed writes. */
  #created: Txn[] = [];
  readonly unloggedSessions: Txn[] = [];
  /** The txns between a failed write of its log and the next sync of a later txn. Their file may have had no sync. */
  readonly #unsynced: (readonly [after: Zxid, before: Zxid])[] = [];
  #awaitsSyncAfter: Zxid | undefined;
  /** The txns that it has proposed, received or applied while it awaited that sync. */
  readonly beforeSync = new Set<Zxid>();
  /** The txns that it has proposed or received in its role. */
  #received: Zxid[] = [];
  /** Those that a failed write may have left in the buffer of its log, and that it has not got again. */
  readonly buffered = new Set<Zxid>();
  starts = 0;
  /** How many roles it has begun. */
  roles = 0;
  hasDamagedLog = false;
  hasFuzzySnapshot = false;
  /** The last txn that each snapshot may contain, by the zxid in its name. */
  readonly snapshotEnds = new Map<Zxid, Zxid>();
  /** The end of its log after a crash that has taken txns just after a roll. An empty file may have a later name. */
  cutAtRoll: Zxid | undefined;
  #hasRolled = false;
  members: ConfigurationFiles | undefined;
  /** As a leader: the txns that it has proposed and not applied. */
  outstanding: Txn[] = [];
  /** The closeSession txns that it has ever proposed. */
  readonly closes: Txn[] = [];
  /** When its last role ended, if it has begun no election since. */
  idleSince: Micros | undefined;
  /** The learners whose ACKEPOCH it has not answered. */
  readonly awaitingSync = new Set<Party>();
  /** For each learner, the zxid of its first ACK since its ACKEPOCH. That should be the ACK of NEWLEADER. */
  readonly firstAcks = new Map<Party, Zxid>();
  readonly #sessions = new Map<SessionId, Session>();
  /** As a learner: the last TRUNC that was to remove outstanding proposals of its leader. */
  cut: EventOf<'syncDecision'> | undefined;

  /** The proposals that it has got before NEWLEADER, until UPTODATE, and whether one was committed in between. */
  #beforeNewLeader: readonly Zxid[] = [];
  hasCommitAcrossNewLeader = false;
  /** As a learner: the last txn that its leader had applied when it last chose how to synchronize it. */
  endOfDiff: Zxid | undefined;
  /** The end of the DIFF for which it has last written currentEpoch, as long as it has not synced that txn. */
  claimed = NO_TXNS;
  /** As a leader: the defects by which a server of its quorum has voted without txns that this leader lacks. */
  wrongVotes: readonly string[] = [];
  /** It has served read-only since its last role. */
  isReadOnly = false;
  /** The last txn that it has applied to its tree in its present role. */
  #lastApplied: EventOf<'applied'> | undefined;

  session(id: SessionId): Session {
    return this.#sessions.getOrInsertComputed(id, () => ({ lastXid: 0, requests: new Map() }));
  }

  mayBeUnsynced(zxid: number): boolean {
    return this.#unsynced.some(([after, before]) => after < zxid && zxid < before);
  }

  /** The loaded snapshot contains txns that the server has not yet applied. */
  get isTreeFuzzy(): boolean {
    return (
      this.recovered !== undefined &&
      this.tree < (this.snapshotEnds.get(this.recovered.snapshotZxid) ?? NO_TXNS)
    );
  }

  /**
   * The CommitProcessor of an ended role applies the one txn that it had taken, although the tree has got it in another
   * way. Once the server serves again, only a txn from the log of that role is certainly such a one.
   */
  isLate({ txn: { zxid }, cause }: EventOf<'applied'>): boolean {
    if (cause !== 'commit' || zxid <= (this.endOfRole ?? Infinity) || zxid === this.delivered) return false;
    return zxid <= this.tree && (this.phase !== 'serving' || zxid <= this.fastForwarded);
  }

  /** It applies a commit twice in a row, although its leader has not sent it twice. */
  isRepeated({ txn: { zxid }, cause }: EventOf<'applied'>): boolean {
    if (cause !== 'commit' && cause !== 'syncCommit') return false;
    return (
      this.#lastApplied?.txn.zxid === zxid && this.#lastApplied.cause === cause && this.timesGot(zxid) < 2
    );
  }

  /** How often it has proposed or received this txn in its role. */
  timesGot(zxid: Zxid): number {
    return this.#received.filter((one) => one === zxid).length;
  }

  gotBeforeNewLeader(zxid: number): boolean {
    return this.#beforeNewLeader.some((one) => one === zxid);
  }

  follow(event: TraceEvent, at: Micros): void {
    if (event.type === 'state' && event.to === 'LOOKING') this.idleSince = at;
    else if (event.type === 'roundStarted') this.idleSince = undefined;
    if (event.type === 'state' || event.type === 'serving') this.hasServedInRole = event.type === 'serving';
    this.files.follow(event, (this.#received.at(-1) ?? NO_TXNS) > this.logged);
    const carrier = event.type === 'delivered' ? event.packet : event;
    if ('txn' in carrier) this.#onTxn(carrier.txn, event.type !== 'applied');
    if (event.type === 'applied' && this.isLate(event)) this.appliedLate = event.txn.zxid;
    this.#followSnap(event);
    this.sync.follow(event);
    this.#followData(event);
    this.#followRole(event);
    this.#followOthers(event);
  }

  #followSnap(event: TraceEvent): void {
    if (event.type === 'serving' || event.type === 'state') this.afterSnap = undefined;
    if (event.type !== 'delivered') return;
    if (event.packet.type === 'SNAP') this.afterSnap = [];
    else if ('txn' in event.packet) this.afterSnap?.push(event.packet.txn);
  }

  #followOthers(event: TraceEvent): void {
    if (event.type === 'delivered') this.#onPacket(event);
    else if (event.type === 'state') this.firstAcks.clear();
    else if (event.type === 'syncDecision') this.awaitingSync.delete(serverParty(event.learner));
    else if (event.type === 'dataDamaged') this.hasDamagedLog ||= event.what === 'flipBit log';
    else if (event.type === 'applied') this.#lastApplied = event;
    else if (event.type === 'epochWritten' && event.file === 'currentEpoch') this.#onCurrentEpoch();
    else if (event.type === 'servingReadOnly') this.isReadOnly = true;
    else if (event.type === 'snapshotTaken') this.snapshotEnds.set(event.zxid, this.tree);
  }

  #onCurrentEpoch(): void {
    const end = this.endOfDiff ?? NO_TXNS;
    if (this.role !== 'LEADING')
      this.claimed = end > this.logged && this.gotBeforeNewLeader(end) ? end : NO_TXNS;
  }

  #onTxn({ zxid, body }: Txn, isReceived: boolean): void {
    if (this.#awaitsSyncAfter !== undefined) this.beforeSync.add(zxid);
    this.hasRootQuota ||= limitsRoot(body);
    if (!isReceived) return;
    this.#received.push(zxid);
    this.buffered.delete(zxid);
    this.strays.onReceived(zxid);
  }

  #onPacket({ from, packet }: EventOf<'delivered'>): void {
    if (packet.type === 'NEWLEADER') this.#beforeNewLeader = [...this.#received];
    if (packet.type === 'UPTODATE') this.#beforeNewLeader = [];
    if (packet.type === 'COMMIT' && this.gotBeforeNewLeader(packet.zxid))
      this.hasCommitAcrossNewLeader = true;
    if (packet.type === 'ACKEPOCH') {
      this.awaitingSync.add(from);
      this.firstAcks.delete(from);
    }
    if (packet.type === 'ACK' && !this.firstAcks.has(from)) this.firstAcks.set(from, packet.zxid);
    if (packet.type !== 'REQUEST' && packet.type !== 'REVALIDATE') return;
    const session = this.session(packet.sessionId);
    if (packet.type === 'REQUEST') session.requests.set(packet.cxid, { from, move: session.move });
    else session.move = { to: from, lastXid: session.lastXid };
  }

  #followData(event: TraceEvent): void {
    if (event.type === 'applied') this.#onApplied(event);
    else if (event.type === 'logFlushed') this.#onFlushed(event.zxid);
    else if (event.type === 'snapshotStarted') this.hasFuzzySnapshot = this.#hasRolled = true;
    else if (event.type === 'crashed' && event.lost > 0 && this.#hasRolled)
      this.cutAtRoll = event.durableZxid;
    else if (event.type === 'writeFailed') this.#isLogFailing ||= event.write === 'log';
    else if (event.type === 'configurationWritten') this.members = event;
    else if (event.type === 'snapshotInstalled') this.tree = this.installed = this.logged = event.zxid;
    else if (event.type === 'truncated') this.truncatedTo = event.zxid;
    else if (event.type === 'recovered') {
      this.truncatedTo = undefined;
      this.recovered = event;
      this.replaying = [];
      this.tree = this.logged = event.lastZxid;
    }
  }

  #followRole(event: TraceEvent): void {
    if (event.type === 'zabState' && event.to === 'SYNCHRONIZATION') this.phase = 'synchronizing';
    else if (event.type === 'newLeaderAcked') this.phase = 'acked';
    else if (event.type === 'serving') this.phase = 'serving';
    else if (event.type === 'proposed') this.#onProposed(event.txn);
    else if (event.type === 'started') this.#onStart();
    else if (event.type === 'stoppedServing') [this.endOfRole, this.phase] = [this.tree, undefined];
    else if (event.type === 'state' && event.from === 'LOOKING') this.#onNewRole(event);
  }

  #onApplied({ txn, cause }: EventOf<'applied'>): void {
    const { zxid } = txn;
    if (txn.body.type === 'createSession') this.#created.push(txn);
    if (cause === 'commit' && zxid <= this.tree) this.endOfRole = undefined;
    if (cause === 'commit') this.delivered = zxid;
    if (cause === 'fastForward') this.fastForwarded = zxid;
    if (cause === 'replay') this.#onReplayed(txn);
    if (zxid > this.tree) this.tree = zxid;
    this.outstanding = this.outstanding.filter((txn) => txn.zxid > zxid);
  }

  #onReplayed(txn: Txn): void {
    this.replayed = [...this.replayed.slice(-1), txn.zxid];
    this.replaying.push(txn);
  }

  #onFlushed(zxid: Zxid): void {
    if (zxid > (this.#awaitsSyncAfter ?? Infinity)) {
      this.#unsynced.push([this.logged, zxid]);
      this.#awaitsSyncAfter = undefined;
    }
    this.#hasRolled = this.hasFailedSinceSync = false;
    if (this.#isLogFailing && this.role !== 'LEADING' && this.phase === undefined)
      this.flushedAfterRole = zxid;
    this.strays.onFlushed(zxid, this.logged);
    if (zxid >= this.claimed) this.claimed = NO_TXNS;
    this.logged = zxid;
  }

  #onProposed(txn: Txn): void {
    const session = this.session(txn.sessionId);
    session.lastXid = Math.max(session.lastXid, txn.cxid);
    this.outstanding.push(txn);
    if (txn.body.type === 'closeSession') this.closes.push(txn);
  }

  #onStart(): void {
    this.starts++;
    this.replaying = [];
    this.endOfRole = this.#awaitsSyncAfter = this.#lastApplied = undefined;
    this.hasLogFailed = this.#isLogFailing = false;
    this.#received = [];
  }

  #onNewRole({ to }: EventOf<'state'>): void {
    this.roles++;
    this.isReadOnly = false;
    this.#lastApplied = undefined;
    if (this.#isLogFailing) this.#afterFailedLog();
    else if (this.role !== 'LEADING' && this.phase !== 'synchronizing')
      this.strays.add(
        this.#received.filter((zxid) => zxid > this.tree),
        this.phase ?? 'serving',
      );
    this.role = to;
    this.#received = [];
    this.#beforeNewLeader = [];
    this.hasCommitAcrossNewLeader = false;
    this.#created = [];
    this.#isLogFailing = false;
    this.awaitingSync.clear();
    this.outstanding = [];
  }

  #afterFailedLog(): void {
    this.#awaitsSyncAfter = this.tree;
    this.hasLogFailed = this.hasFailedSinceSync = true;
    for (const zxid of this.#received) if (zxid > Math.max(this.tree, this.logged)) this.buffered.add(zxid);
    if (this.tree <= this.logged) return;
    this.unlogged.push(this.tree);
    this.unloggedSessions.push(...this.#created.filter(({ zxid }) => zxid > this.logged));
  }
}
