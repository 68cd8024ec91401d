/**
 * quorum/FastLeaderElection. In Java, `lookForLeader` is a loop that polls a queue. Here each iteration of the loop
 * is one step: a notification was received, or the poll timed out. Left out: the oracle for ensembles of two servers.
 *
 * Each server begins a round with a vote for itself. It takes over any better vote that it hears of, and tells all
 * voters. A vote is better if it has a higher epoch, then a higher zxid, then a higher server id. When a quorum has the
 * server's own vote, and no better one comes for 200 ms, the server leads or follows. A server that finds a quorum
 * which already follows a leader joins that leader, whatever its own vote is.
 *
 * Within a round, a server's vote only gets better. So the winner is at least as good as each server of its quorum, and
 * every committed txn is on one of those. The election alone does not prove that: a vote may be stale, so the leader
 * compares the histories again at ACKEPOCH.
 *
 * Example: zk1 ends at 0x100000007, zk2 at 0x100000005, and zk3 is down. zk2 hears of zk1, which is better, and votes
 * for it. zk1 drops the worse vote, and then gets the changed one. Both count two votes of three for zk1.
 */
import { defined } from '../assert.ts';
import type { ElectedPath } from '../events.ts';
import type { Sid } from '../ids.ts';
import type { Configuration } from '../membership.ts';
import type { Notification, ServerState } from '../packets.ts';
import { Queue } from '../queue.ts';
import type { ServerContext } from '../server-context.ts';
import { LOST_DATA } from '../zxid.ts';
import { Echoes } from './echoes.ts';
import { FailedLeaders, type Received } from './failed-leaders.ts';
import { Joining } from './joining.ts';
import type { QuorumCnxManager } from './quorum-cnx-manager.ts';
import type { Candidate, ElectionView, Vote, ReceivedVote } from './vote.ts';
import { beats, getVoteTracker, lookingVote, NO_CANDIDATE, voteIn } from './vote.ts';

export interface FastLeaderElectionInit {
  /** The state of this server, and the vote that it reports once it has found a leader. */
  readonly peer: {
    readonly serverState: ServerState;
    readonly currentVote: Vote;
    readonly isHungLeader: boolean;
  };
  readonly manager: Pick<QuorumCnxManager, 'toSend' | 'haveDelivered' | 'connectAll'>;
  readonly onElected: (vote: Vote, state: ServerState) => void;
  /** A voter looks for a leader, and this server does not. */
  readonly onLookingVoter?: (sid: Sid) => void;
  /** A server has a newer configuration. Returns whether the members are different. */
  readonly onNewerConfiguration: (config: Configuration) => boolean;
}

const RECV_CAPACITY = 100;
/** FastLeaderElection.finalizeWait: how long a server waits for a better vote after a quorum has agreed with it. */
const FINALIZE_WAIT_MS = 200;
const POLL_TIMER = 'election/poll';

export class FastLeaderElection {
  readonly failedLeaders: FailedLeaders;
  readonly #context: ServerContext;
  readonly #init: FastLeaderElectionInit;
  /** QuorumCnxManager.recvQueue, which WorkerReceiver empties. Keeps the newest 100. */
  readonly #managerQueue: Received[] = [];
  /** FastLeaderElection.recvqueue, from which lookForLeader polls. In a storm of votes it grows without a limit. */
  readonly #recvqueue = new Queue<Received>();
  readonly #echoes = new Echoes();
  /** The current round. */
  #logicalclock = 0;
  #proposal: Candidate = NO_CANDIDATE;
  /** The votes of this round. */
  #recvset = new Map<Sid, Vote>();
  /** The votes of servers that are FOLLOWING or LEADING, of any round. */
  #outofelection = new Map<Sid, Vote>();
  #joining: Joining;
  /** notTimeout: how long to wait for a notification before the proposal is sent again. */
  #notTimeoutMs = 0;
  #lastSentMs = 0;
  /** A quorum has agreed; a better vote may still arrive. */
  #isFinalizing = false;
  #isLooking = false;

  constructor(context: ServerContext, init: FastLeaderElectionInit) {
    this.#context = context;
    this.#init = init;
    this.#joining = new Joining(context);
    this.failedLeaders = new FailedLeaders(context, {
      takeBack: (votes) => {
        for (const vote of votes) this.#recvqueue.push(vote);
        if (votes.length > 0) context.stages.wake('QuorumPeer');
      },
      repeatVote: () => this.#sendNotifications(),
    });
    context.stages.register('WorkerReceiver', () => this.#receive());
  }

  get view(): ElectionView {
    return {
      isLooking: this.#isLooking,
      round: this.#logicalclock,
      proposal: this.#proposal.leader === NO_CANDIDATE.leader ? undefined : this.#proposal,
      recvset: votesIn(this.#recvset),
      outofelection: votesIn(this.#outofelection),
    };
  }

  /** A notification arrived from another server, or from this server itself. */
  onNotification(from: Sid, notification: Notification): void {
    if (this.#managerQueue.length === RECV_CAPACITY) this.#managerQueue.shift();
    this.#managerQueue.push({ from, notification });
    this.#context.stages.wake('WorkerReceiver');
  }

  /** FastLeaderElection.lookForLeader, up to its loop. */
  lookForLeader(): void {
    const { membership, database, storage, release } = this.#context;
    if (!release.joiningServerBlocksTheElection)
      membership.dropUnlogged(database.lastProcessedZxid, defined(storage.currentEpoch, 'currentEpoch'));
    this.#recvset = new Map();
    this.#outofelection = new Map();
    this.#joining = new Joining(this.#context);
    this.#notTimeoutMs = this.#context.config.minNotificationInterval;
    this.#isFinalizing = false;
    this.#isLooking = true;
    this.#logicalclock++;
    this.failedLeaders.onRoundBegan(this.#logicalclock);
    this.#context.host.emit({ type: 'roundStarted', round: this.#logicalclock });
    this.#updateProposal(this.#selfCandidate);
    this.#sendNotifications();
    this.#poll();
  }

  /** One iteration of the loop, after a notification was received. */
  step(): void {
    if (!this.#isLooking) return;
    const received = this.#recvqueue.shift();
    if (received !== undefined && !this.failedLeaders.putsOff(received)) {
      if (this.#isFinalizing) this.#finalizeWait(received);
      else this.#process(received);
    }
    this.#repeatOverdueVote();
    this.#poll();
  }

  /**
   * Differs: a server repeats its vote after twice maxNotificationInterval at the latest. In ZooKeeper each
   * notification restarts the wait, so servers that repeat a worse vote can keep the server with the best one silent
   * (ZABSIM-22).
   */
  #repeatOverdueVote(): void {
    const { host, config, release } = this.#context;
    if (release.bestVoteMayStaySilent) return;
    const isOverdue = host.elapsedMs - this.#lastSentMs > 2 * config.maxNotificationInterval;
    if (isOverdue && this.#isLooking) this.#sendNotifications();
  }

  /** recvqueue.poll: continues with the next notification, or after a timeout. */
  #poll(): void {
    if (!this.#isLooking) return;
    const { stages, timers } = this.#context;
    if (this.#recvqueue.size > 0) stages.wake('QuorumPeer');
    const timeoutMs = this.#isFinalizing ? FINALIZE_WAIT_MS : this.#notTimeoutMs;
    timers.set(POLL_TIMER, timeoutMs, () => this.#onPollTimeout());
  }

  #onPollTimeout(): void {
    if (!this.#isLooking) return;
    if (this.#recvqueue.size > 0) {
      this.#context.stages.wake('QuorumPeer');
      return;
    }
    if (this.#isFinalizing) {
      this.#leave(lookingVote(this.#proposal, this.#logicalclock), 'looking');
      return;
    }
    if (this.#init.manager.haveDelivered()) this.#sendNotifications();
    else this.#init.manager.connectAll();
    this.#notTimeoutMs = Math.min(this.#notTimeoutMs * 2, this.#context.config.maxNotificationInterval);
    this.#poll();
  }

  // ------------------------------------------------------------------------------------- WorkerReceiver

  #receive(): void {
    for (const received of this.#managerQueue.splice(0)) this.#workerReceive(received);
  }

  /**
   * FastLeaderElection.Messenger.WorkerReceiver.run, for one message.
   * Differs: with reconfigEnabled, a server that looks for a leader answers a server without a vote with its present
   * vote. In ZooKeeper it sends the one of the last election, as if it were new. Servers that know of a
   * reconfiguration in which the receiver votes may then elect a dead leader again and again (ZABSIM-21).
   * Differs: a server that has lost its vote does not answer its own last notification. It would answer that answer
   * too, without end. ZooKeeper has no such check, but makes a new election with new queues when the members change.
   * Differs: a leader that hangs answers nobody. In ZooKeeper this thread still says that it leads, so a follower that
   * has given up joins it again as long as another one has not (ZABSIM-49).
   */
  #workerReceive(received: Received): void {
    const { from, notification } = received;
    const { serverState, currentVote, isHungLeader } = this.#init.peer;
    const { config, release } = this.#context;
    if (isHungLeader && !release.hungLeadersAnswerVotes) return;
    if (serverState === 'LOOKING' && this.#adoptConfiguration(notification)) return;
    if (serverState === 'LOOKING') this.#adoptNext(notification);
    if (!this.#isVoter(from)) {
      if (from === this.#context.self.sid) return;
      const isNew = config.reconfigEnabled && serverState === 'LOOKING' && !release.lastVoteLooksNew;
      if (!isNew) this.#answerNonVoter(received, currentVote);
      else if (this.#isLooking) this.#answerNonVoter(received, this.#proposal);
    } else if (serverState === 'LOOKING') {
      this.#recvqueue.push(received);
      if (this.#isLooking) this.#context.stages.wake('QuorumPeer');
      if (notification.state === 'LOOKING' && notification.electionEpoch < this.#logicalclock) {
        this.#reply(from, this.#proposal, this.#logicalclock);
      }
    } else if (notification.state === 'LOOKING') {
      this.#reply(from, currentVote, currentVote.electionEpoch);
      this.#init.onLookingVoter?.(from);
    }
  }

  /**
   * A server that looks for a leader learns of a newer configuration. If the members are different, it starts the
   * election again. Differs: it does so at once. In ZooKeeper, lookForLeader first waits out its notification interval.
   */
  #adoptConfiguration({ config }: Notification): boolean {
    if (config === undefined || config.version <= this.#context.membership.current.version) return false;
    if (!this.#init.onNewerConfiguration(config) || !this.#isLooking) return false;
    this.lookForLeader();
    return true;
  }

  /** A server that has missed a reconfiguration learns of it from a vote for a joining server. See `#standIfAhead`. */
  #adoptNext({ next, peerEpoch }: Notification): void {
    if (next !== undefined && peerEpoch >= defined(this.#context.storage.currentEpoch, 'currentEpoch'))
      this.#context.setLastSeen(next);
  }

  /**
   * Differs: a server without a vote gets no answer to an echo. In ZooKeeper, WorkerReceiver.run answers each of its
   * notifications, even one that is an answer itself. The two servers then trade votes without a pause,
   * for example while an observer is a round ahead (ZABSIM-38).
   */
  #answerNonVoter({ from, notification }: Received, candidate: Candidate): void {
    const { release } = this.#context;
    const answer = this.#notification(candidate, this.#logicalclock);
    if (this.#echoes.isEcho(from, notification, answer) && !release.votesEchoWithoutEnd) return;
    this.#init.manager.toSend(from, answer);
  }

  #reply(to: Sid, candidate: Candidate, electionEpoch: number): void {
    this.#init.manager.toSend(to, this.#notification(candidate, electionEpoch));
  }

  /** Sends the proposal to every voter of the current and the next configuration, including this server itself. */
  #sendNotifications(): void {
    this.#lastSentMs = this.#context.host.elapsedMs;
    const notification = this.#notification(this.#proposal, this.#logicalclock);
    for (const sid of this.#context.membership.voters) this.#init.manager.toSend(sid, notification);
  }

  #notification({ leader, zxid, peerEpoch }: Candidate, electionEpoch: number): Notification {
    const state = this.#init.peer.serverState;
    const { config, membership, release } = this.#context;
    const type = 'notification';
    if (!config.reconfigEnabled) return { type, state, leader, zxid, peerEpoch, electionEpoch };
    const notification = {
      type,
      state,
      leader,
      zxid,
      peerEpoch,
      electionEpoch,
      config: membership.current,
    } as const;
    const next = membership.isJoining(leader) && !release.joiningServerBlocksTheElection;
    return next ? { next: membership.lastSeen, ...notification } : notification;
  }

  // ------------------------------------------------------------------------------------- lookForLeader's loop

  /**
   * Differs: a server that only votes in the next configuration cannot propose itself, so its first vote names nobody.
   * The others still join its round if that is a later one. In ZooKeeper they ignore the vote, and each side waits for
   * the other (ZABSIM-20).
   */
  #process({ from, notification: n }: Received): void {
    if (!this.#isVoter(from)) return;
    if (!this.#isVoter(n.leader)) {
      const isLater = n.state === 'LOOKING' && n.electionEpoch > this.#logicalclock;
      if (isLater && !this.#context.release.laterRoundsWithoutVoteAreIgnored)
        this.#joinRound(n.electionEpoch);
      return;
    }
    switch (n.state) {
      case 'LOOKING':
        this.#onLooking(from, n);
        return;
      case 'FOLLOWING':
      case 'LEADING':
        this.#receivedFollowingNotification(from, n);
        return;
      case 'OBSERVING':
        return;
    }
  }

  #isVoter(sid: Sid): boolean {
    return this.#context.membership.isVoter(sid);
  }

  /** A server that has lost its data neither counts nor is counted. It only joins an established leader. */
  #onLooking(from: Sid, n: Notification): void {
    if (n.zxid === LOST_DATA || this.#proposal.zxid === LOST_DATA) return;
    if (n.electionEpoch < this.#logicalclock) return;
    if (n.electionEpoch > this.#logicalclock) this.#joinRound(n.electionEpoch, n);
    else if (this.#beats(n, this.#proposal)) {
      this.#updateProposal(n);
      this.#sendNotifications();
    }
    this.#standIfAhead(n);
    this.#recvset.set(from, lookingVote(n, n.electionEpoch));
    const vote = lookingVote(this.#proposal, this.#logicalclock);
    this.#isFinalizing = getVoteTracker(this.#recvset, vote, this.#context.membership.verifiers).hasQuorum;
  }

  /**
   * Differs: a joining server proposes itself if a candidate that has logged the reconfiguration is behind it. That
   * candidate needs a quorum of the new members, and cannot lead a server with a longer history, which may be
   * committed. In ZooKeeper the joining server votes for nobody, and may block every election (ZABSIM-26).
   */
  #standIfAhead(vote: Candidate): void {
    const { membership, self, release } = this.#context;
    if (this.#proposal.leader !== NO_CANDIDATE.leader || !membership.isJoining(self.sid)) return;
    const own = { ...this.#proposal, leader: self.sid };
    const isAhead = vote.zxid >= membership.lastSeen.version && this.#beats(own, vote);
    if (!isAhead || release.joiningServerBlocksTheElection) return;
    this.#updateProposal(own);
    this.#sendNotifications();
  }

  /**
   * Differs: a joining server asks again soon in each new round, because the leader needs it to accept the epoch. A
   * voter that has missed the reconfiguration only answers it, and never tells it of a leader unasked. In ZooKeeper the
   * wait only grows, but the old members choose the epoch alone (ZABSIM-17).
   */
  #joinRound(round: number, vote?: Candidate): void {
    const { membership, self, config, release } = this.#context;
    if (membership.isJoining(self.sid) && !release.oldMembersChooseTheEpoch)
      this.#notTimeoutMs = config.minNotificationInterval;
    this.#logicalclock = round;
    this.#recvset = new Map();
    // Compares with the vote for this server itself, not with the proposal of the earlier round.
    const own = this.#selfCandidate;
    this.#updateProposal(vote !== undefined && this.#beats(vote, own) ? vote : own);
    this.#sendNotifications();
  }

  /**
   * A notification that arrives during the finalize wait. If it beats the proposal, it goes back into the queue and
   * the loop continues. All others are dropped, whatever their state or round.
   */
  #finalizeWait(received: Received): void {
    if (!this.#beats(received.notification, this.#proposal)) return;
    this.#recvqueue.push(received);
    this.#isFinalizing = false;
  }

  /** Joins a leader that a quorum already follows. */
  #receivedFollowingNotification(from: Sid, n: Notification): void {
    const vote = voteIn(n);
    if (n.electionEpoch === this.#logicalclock) {
      this.#recvset.set(from, { ...vote, version: 0 });
      if (this.#joining.isFollowed(this.#recvset, vote, this.#logicalclock)) {
        this.#leave(vote, 'recvset');
        return;
      }
    }
    this.#outofelection.set(from, vote);
    if (!this.#joining.isFollowed(this.#outofelection, vote, this.#logicalclock)) return;
    this.#logicalclock = n.electionEpoch;
    this.#leave(vote, 'outofelection');
  }

  #beats(a: Candidate, b: Candidate): boolean {
    return beats(this.#context.verifier, a, b, this.#context.release);
  }

  /**
   * getInitId, getInitLastLoggedZxid and getPeerEpoch: a participant proposes itself, an observer proposes no server.
   * An observer that is getting a vote compares histories like any joining server. See `#standIfAhead`.
   */
  get #selfCandidate(): Candidate {
    const { self, database, storage, membership, release } = this.#context;
    const mayStand = membership.isJoining(self.sid) && !release.joiningServerBlocksTheElection;
    if (self.learnerType === 'OBSERVER' && !mayStand) return NO_CANDIDATE;
    const peerEpoch = defined(storage.currentEpoch, 'currentEpoch');
    const leader = this.#context.verifier.votingMembers.has(self.sid) ? self.sid : NO_CANDIDATE.leader;
    return { leader, zxid: database.lastProcessedZxid, peerEpoch };
  }

  #updateProposal({ leader, zxid, peerEpoch }: Candidate): void {
    this.#proposal = { leader, zxid, peerEpoch };
    this.#context.host.emit({ type: 'voteChanged', round: this.#logicalclock, ...this.#proposal });
  }

  /** Ends the election (setPeerState and leaveInstance). */
  #leave(vote: Vote, path: ElectedPath): void {
    this.#isLooking = false;
    this.#recvqueue.clear();
    this.failedLeaders.onElectionEnded();
    this.#context.timers.cancel(POLL_TIMER);
    const { leader, zxid, peerEpoch } = vote;
    this.#context.host.emit({ type: 'elected', leader, round: this.#logicalclock, zxid, peerEpoch, path });
    this.#init.onElected(lookingVote(vote, this.#logicalclock), this.#learningState(leader));
  }

  #learningState(leader: Sid): ServerState {
    const { sid, learnerType } = this.#context.self;
    if (leader === sid) return 'LEADING';
    return learnerType === 'PARTICIPANT' ? 'FOLLOWING' : 'OBSERVING';
  }
}

const votesIn = (votes: ReadonlyMap<Sid, Vote>): readonly ReceivedVote[] =>
  [...votes].map(([from, vote]) => ({ from, ...vote }));
