import type { DiskWrite } from '../../../protocol/host.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { counterOf, MAX_COUNTER, type Zxid } from '../../../protocol/zxid.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import { type Party, partySid } from '../../trace/party.ts';
import * as rules from './liveness.rules.ts';
import { Discovery } from './discovery.ts';
import { LeadershipProofs } from './leadership-proofs.ts';
import { LearnerLink, type LinkOwner } from './learner-link.ts';
import { TOLERANCE } from '../limits/process-clocks.ts';
import type { End } from './process.ts';
import type { History, Role, Server } from './roles.ts';
import { SessionOwners } from './session-owners.ts';

/** Judges when a leader steps down, and when it must (Leader.lead). */
export class LeaderRole implements Role, LinkOwner {
  readonly server: Server;
  readonly discovery: Discovery;
  readonly proofs: LeadershipProofs;
  readonly owners: SessionOwners;
  established: Micros | undefined;
  isOver = false;
  /** What the leader has said about the learner that it dropped last. */
  dropReason = '';
  lastProposed: Zxid | undefined;
  readonly #links = new Set<LearnerLink>();
  /** By follower: when a connection to it last ended. */
  readonly #left = new Map<Party, Micros>();
  /** The earliest and the latest time at which its wait for a quorum has begun. It writes to its disk in between. */
  #phaseBegan: Micros;
  #written: Micros;
  #membersChanged: Micros = -Infinity;
  /** Something other than its followers may end the role. */
  #hasReason = false;
  #errorAt: Micros | undefined;
  #logFailure: { readonly time: Micros; readonly at: Micros } | undefined;

  constructor(server: Server, history: History | undefined) {
    this.server = server;
    this.discovery = new Discovery(server, history);
    this.proofs = new LeadershipProofs(server);
    this.owners = new SessionOwners(server);
    this.#phaseBegan = this.#written = server.now;
  }

  // ---------------------------------------------------------------------------------------- its phases

  onWritten(): void {
    this.#written = this.server.now;
  }

  onEpochFixed(epoch: number, connecting: readonly Sid[]): void {
    this.#endPhase();
    this.discovery.onEpochFixed(epoch, connecting);
  }

  onEpochAcked(acks: readonly Sid[]): void {
    this.#endPhase();
    this.discovery.onQuorum(acks, 'ACK of NEWLEADER');
  }

  onEstablished(acks: readonly Sid[]): void {
    this.#endPhase();
    this.discovery.onQuorum(acks);
    this.established = this.server.now;
  }

  #endPhase(): void {
    this.server.isInTime('quorum', this.#written, this.server.initLimit);
    this.#phaseBegan = this.server.now;
  }

  /** Must be called before the members of the server change. */
  onNewMembers(): void {
    this.checkQuorum();
    this.#membersChanged = this.server.now;
  }

  // ---------------------------------------------------------------------------------------- its learners

  open(learner: Party): End {
    const link = new LearnerLink(this, learner);
    this.#links.add(link);
    return link;
  }

  /** A learner has one connection, so the leader ends all others. */
  onLinkClosed(link: LearnerLink, isOwn: boolean): void {
    const { now, context } = this.server;
    const reason = this.dropReason || 'it has closed the connection';
    this.dropReason = '';
    this.#links.delete(link);
    if (link.isFollower) this.#left.set(link.learner, now);
    if (!isOwn || this.#errorAt === context.now) return;
    if (![...this.#links].some(({ learner }) => learner === link.learner)) link.mayBeDropped(reason);
  }

  /**
   * For how many ticks a follower counts without a packet, and since when (LearnerHandler.tickOfNextAckDeadline). A
   * follower that synchronizes has initLimit more.
   */
  #credit(
    { spoke, opened }: LearnerLink,
    established: Micros,
  ): { readonly since: Micros; readonly ticks: number } {
    const { initLimit, syncLimit } = this.server.context.plan.ensemble;
    const ticks = syncLimit + (spoke === undefined ? initLimit : 0);
    return { since: Math.max(spoke ?? opened, established), ticks };
  }

  // ---------------------------------------------------------------------------------------- too late

  checkDeadlines(): void {
    for (const link of this.#links) link.checkDeadlines();
    this.checkQuorum();
  }

  /** The leader looks at its quorum once in a tick, and at the thread of its log twice. */
  checkQuorum(): void {
    const { server, established } = this;
    const { members, tick, party } = server;
    const failure = this.#logFailure;
    if (
      failure !== undefined &&
      server.isOverdue(failure.time, tick / 2) &&
      !server.mayHave('logOutlivesItsRole')
    )
      server.fail(
        'liveness',
        rules.roleOutlivesLog.with({ server: party, role: 'leader', failedAt: failure.at }),
      );
    if (established === undefined || members === undefined) return;
    if (!server.isOverdue(Math.max(established, this.#membersChanged), tick)) return;
    const inTouch = new Set([party]);
    for (const [follower, left] of this.#left) if (!server.isOverdue(left, tick)) inTouch.add(follower);
    for (const link of this.#links) {
      const { since, ticks } = this.#credit(link, established);
      if (link.isFollower && !server.isOverdue(since, (ticks + 2) * tick)) inTouch.add(link.learner);
    }
    const followers = [...inTouch].map(partySid);
    const hasQuorum =
      members.isQuorum(followers) ||
      server.mayHave('observersCountAsFollowers') ||
      server.mayHave('futureVotersCountAsFollowers');
    server.expect('liveness', hasQuorum, () =>
      rules.leadsWithoutQuorum.with({ server: party, followers, voters: members.voters }),
    );
  }

  // ---------------------------------------------------------------------------------------- too early

  onWriteFailed(write: DiskWrite): void {
    const { now, context } = this.server;
    this.#hasReason = true;
    if (write === 'log' && this.established !== undefined)
      this.#logFailure ??= { time: now, at: context.now };
  }

  onProtocolError(): void {
    this.#errorAt = this.server.context.now;
  }

  onEnded(reason: string): void {
    const { server, established } = this;
    this.checkDeadlines();
    this.isOver = true;
    if (this.#hasOtherReason) return;
    if (established === undefined) {
      server.hasWaited('quorum', this.#phaseBegan, this.#shortestWait, reason);
      this.#endPhase();
    }
    const followers = established === undefined ? this.discovery.answered : this.#synced(established);
    server.expect('liveness', server.members?.isQuorum(followers) !== true, () =>
      rules.quorumGivenUp.with({ server: server.party, followers: followers.map(partySid), reason }),
    );
  }

  /** A voter that looks for a leader again may end the wait for the epoch early (Leader.reportLookingSid). */
  get #shortestWait(): Micros {
    const { initLimit, context } = this.server;
    if (this.discovery.epoch !== undefined) return initLimit;
    return Math.min(initLimit, fromMs(context.plan.ensemble.maxTimeToWaitForEpoch));
  }

  /** With `dns`, its own name may not resolve. */
  get #hasOtherReason(): boolean {
    const { server, lastProposed } = this;
    const { plan, now } = server.context;
    if (this.#hasReason || this.#errorAt === now || this.discovery.isOvertaken) return true;
    if (this.established === undefined) return plan.dns !== undefined;
    const counter = lastProposed === undefined ? plan.ensemble.initialCounter : counterOf(lastProposed);
    return counter >= MAX_COUNTER - 1 || server.mayHave('rootQuotaIsFatal');
  }

  /** The leader and the followers that certainly count. A tick is two halves of whole milliseconds. */
  #synced(established: Micros): readonly Party[] {
    const { now, party, context } = this.server;
    const tick = fromMs(2 * Math.floor(context.plan.ensemble.tickTime / 2));
    const synced = [...this.#links].filter((link) => {
      const { since, ticks } = this.#credit(link, established);
      return link.isFollower && now - since < ticks * tick - TOLERANCE;
    });
    return [party, ...synced.map(({ learner }) => learner)];
  }
}
