import type { DiskWrite } from '../../../protocol/host.ts';
import { counterOf, MAX_COUNTER, type Zxid } from '../../../protocol/zxid.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import { type Party, partySid } from '../../trace/party.ts';
import * as rules from './liveness.rules.ts';
import { Discovery } from './discovery.ts';
import { LeadershipProofs } from './leadership-proofs.ts';
import { LearnerLink, type LinkOwner } from './learner-link.ts';
import { TOLERANCE } from '../limits/process-clocks.ts';
import type { End } from './process.ts';
import { type Followers, Reconfigs } from './reconfigs.ts';
import type { HistoryEnd, RoleChecker, CheckedServer } from './roles.ts';

/** Judges when a leader steps down, and when it must (Leader.lead). */
export class LeaderRole implements RoleChecker, LinkOwner {
  readonly server: CheckedServer;
  readonly discovery: Discovery;
  readonly proofs: LeadershipProofs;
  readonly reconfigs: Reconfigs;
  established: Micros | undefined;
  isOver = false;
  /** What the leader has said about the learner that it dropped last. */
  dropReason = '';
  lastProposed: Zxid | undefined;
  readonly #links = new Set<LearnerLink>();
  /** The earliest and the latest time at which its wait for a quorum has begun. It writes to its disk in between. */
  #phaseBegan: Micros;
  #written: Micros;
  /** Something other than its followers may end the role. */
  #hasReason = false;
  #errorAt: Micros | undefined;
  #logFailure: { readonly time: Micros; readonly at: Micros } | undefined;

  constructor(server: CheckedServer, history: HistoryEnd | undefined) {
    this.server = server;
    this.discovery = new Discovery(server, history);
    this.proofs = new LeadershipProofs(server);
    this.reconfigs = new Reconfigs(server, () => this.#followers);
    this.#phaseBegan = this.#written = server.now;
  }

  // ---------------------------------------------------------------------------------------- its phases

  onWritten(): void {
    this.#written = this.server.now;
  }

  onEpochFixed(epoch: number): void {
    this.#endPhase();
    this.discovery.onEpochFixed(epoch);
  }

  onEpochAcked(): void {
    this.#endPhase();
    this.discovery.onEpochAcked();
  }

  onEstablished(): void {
    this.#endPhase();
    this.established = this.server.now;
  }

  #endPhase(): void {
    this.server.checkInTime('quorum', this.#written, this.server.initLimit);
    this.#phaseBegan = this.server.now;
  }

  // ---------------------------------------------------------------------------------------- its learners

  open(learner: Party): End {
    const link = new LearnerLink(this, learner);
    this.#links.add(link);
    return link;
  }

  /** A learner has one connection, so the leader ends all others. */
  onLinkClosed(link: LearnerLink, isOwn: boolean): void {
    const { context } = this.server;
    const reason = this.dropReason || 'it has closed the connection';
    this.dropReason = '';
    this.#links.delete(link);
    if (!isOwn || this.#errorAt === context.now) return;
    if (![...this.#links].some(({ learner }) => learner === link.learner)) link.checkDrop(reason);
  }

  /**
   * For how many ticks a follower counts without a packet, and since when (LearnerHandler.tickOfNextAckDeadline). A
   * follower that synchronizes has initLimit more.
   */
  #credit(
    { spoke, opened }: LearnerLink,
    established: Micros,
  ): { readonly since: Micros; readonly ticks: number } {
    const { initLimit, syncLimit } = this.server.config;
    const ticks = syncLimit + (spoke === undefined ? initLimit : 0);
    return { since: Math.max(spoke ?? opened, established), ticks };
  }

  // ---------------------------------------------------------------------------------------- too late

  checkDeadlines(): void {
    for (const link of this.#links) link.checkDeadlines();
    this.checkLog();
  }

  /** The leader looks at the thread of its log twice in a tick. */
  checkLog(): void {
    const { server } = this;
    const { tick, party } = server;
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
      server.checkWaited('quorum', this.#phaseBegan, this.#shortestWait, reason);
      this.#endPhase();
    }
    const followers = established === undefined ? this.discovery.answered : this.#synced(established);
    server.expect('liveness', server.members?.isQuorum(followers) !== true, () =>
      rules.quorumGivenUp.with({ server: server.party, followers: followers.map(partySid), reason }),
    );
  }

  /** A voter that looks for a leader again may end the wait for the epoch early (Leader.reportLookingSid). */
  get #shortestWait(): Micros {
    const { initLimit, config } = this.server;
    if (this.discovery.epoch !== undefined) return initLimit;
    return Math.min(initLimit, fromMs(config.maxTimeToWaitForEpoch));
  }

  /** With `dns`, its own name may not resolve. */
  get #hasOtherReason(): boolean {
    const { server, lastProposed } = this;
    const { plan, now } = server.context;
    if (this.#hasReason || this.#errorAt === now || this.discovery.isOvertaken) return true;
    if (this.established === undefined) return plan.dns !== undefined;
    const counter = lastProposed === undefined ? plan.ensemble.initialCounter : counterOf(lastProposed);
    return counter >= MAX_COUNTER - 1 || server.mayLoseThread;
  }

  get #followers(): Followers {
    const { party, now } = this.server;
    const links = [...this.#links].filter(({ isFollower }) => isFollower);
    const joining = links.filter(({ spoke }) => spoke === undefined).map(({ learner }) => learner);
    return {
      connected: [party, ...links.map(({ learner }) => learner)],
      serving: this.#synced(this.established ?? now).filter((one) => !joining.includes(one)),
    };
  }

  /** The leader and the followers that certainly count. A tick is two halves of whole milliseconds. */
  #synced(established: Micros): readonly Party[] {
    const { now, party, config } = this.server;
    const tick = fromMs(2 * Math.floor(config.tickTime / 2));
    const synced = [...this.#links].filter((link) => {
      const { since, ticks } = this.#credit(link, established);
      return link.isFollower && now - since < ticks * tick - TOLERANCE;
    });
    return [party, ...synced.map(({ learner }) => learner)];
  }
}
