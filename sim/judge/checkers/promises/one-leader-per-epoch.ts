import type { Sid } from '../../../../protocol/ids.ts';
import type { Micros } from '../../../kernel/time.ts';
import { type Party, serverParty } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { PromiseChecker, type EventHandlers } from '../checker.ts';
import * as rules from './one-leader-per-epoch.rules.ts';

/**
 * Promise: an epoch has at most one leader, chosen by a quorum. No server ever goes back to an older epoch, or changes
 * its vote to a candidate with an older history.
 * Source: Zab paper, discovery phase; TLA+ Leadership1 and Leadership2; FastLeaderElection.totalOrderPredicate.
 * Reads: what leaders report about their epochs, the epoch files, LEADERINFO, and votes.
 * Cost: a few map operations per election, and a few entries per epoch.
 * Allowed:
 * - Two leaders choose the same epoch; only one of them can then get it acknowledged by a quorum.
 * - A leader learns that it is established after its successor was (see CommittedLog).
 * - A fault changes an epoch file.
 * - A standalone server has no epochs, whatever zxids it gives out.
 * Not looked at:
 * - Without step rules: which of two servers with the same zxid wins; the zxid that a server votes with; whether a
 *   quorum had voted for a server that tries to lead.
 * - The pauses between repeated votes, and whether a server ends its election as soon as it could.
 * - Whether a vote of an earlier election is still counted when a server joins an ensemble.
 * - The quorum of an election if the zoo.cfg files differ, or if a disk fault may have kept a server from saving its
 *   configuration.
 * Planted defects: 'epoch used again', 'epoch goes back', 'quorum of half'.
 */
export class OneLeaderPerEpoch extends PromiseChecker {
  readonly name = 'one-leader-per-epoch';
  readonly handlers: EventHandlers = {
    epochFixed: (party, { epoch, connecting }) => {
      this.#toldBy.set(party, party);
      this.#checkQuorum(party, epoch, connecting, 'connect');
      const accepted = this.#accepted.get(party) ?? 0;
      this.expect(epoch >= accepted, () => [
        { epochs: [epoch], parties: [party] },
        rules.oldEpochChosen.with({ server: party, epoch, accepted }),
      ]);
    },
    epochAcked: (party, { epoch, acks }) => {
      this.#checkQuorum(party, epoch, acks, 'ackEpoch');
      this.#checkOnlyLeader(this.#acked, party, epoch, 'acked');
      const accepting = acks.filter((sid) => this.#hasAccepted(serverParty(sid), epoch, party));
      this.#checkQuorum(party, epoch, accepting, 'acceptedEpoch');
    },
    established: (party, { epoch, acks, standalone }) => {
      if (standalone) return;
      this.#checkOnlyLeader(this.#established, party, epoch, 'established');
      this.#checkNeverFalls(this.#led, party, epoch, 'established');
      this.#checkCurrentEpochs(party, epoch, acks);
    },
    packets: ['LEADERINFO', 'notification'],
    delivered: (party, { from, packet }) => {
      if (packet.type === 'LEADERINFO') this.#toldBy.set(party, from);
      else if (packet.type === 'notification' && packet.state === 'LEADING')
        this.#heardLeading.getOrInsertComputed(party, () => new Set()).add(from);
    },
    started: (party) => {
      this.#heardLeading.delete(party);
      this.#rounds.delete(party);
    },
    roundStarted: (party, { round }) => this.#onRound(party, round),
    elected: (party, event) => this.#onElected(party, event),
    voteChanged: (party, vote) => this.#onVote(party, vote),
    epochWritten: (party, { file, epoch }) => {
      // A real server that knows that it has lost its data begins with the epoch −1 (db.autocreate=false).
      if (epoch < 0) return;
      if (file === 'acceptedEpoch' && epoch > (this.#accepted.get(party) ?? 0))
        this.#acceptances
          .getOrInsertComputed(epoch, () => [])
          .push({ server: party, from: this.#toldBy.get(party) });
      const epochs = file === 'acceptedEpoch' ? this.#accepted : this.#current;
      this.#checkNeverFalls(epochs, party, epoch, file);
      const accepted = this.#accepted.get(party);
      const current = this.#current.get(party);
      if (accepted === undefined || current === undefined || accepted >= current) return;
      this.fail(
        { parties: [party] },
        rules.currentAboveAccepted.with({ server: party, file, epoch, current, accepted }),
      );
    },
    recovered: (party, { acceptedEpoch, currentEpoch, standalone }) => {
      if (standalone || !this.context.disks.isNewProcess) return;
      if (this.#accepted.has(party))
        this.#checkNeverFalls(this.#accepted, party, acceptedEpoch, 'acceptedEpochAtStart');
      if (this.#current.has(party))
        this.#checkNeverFalls(this.#current, party, currentEpoch, 'currentEpochAtStart');
    },
    dataDamaged: (party, { refuses }) => {
      if (refuses) return;
      this.#accepted.delete(party);
      this.#current.delete(party);
    },
  };
  /** By epoch: the leader that got it acknowledged, and the one that was established. */
  readonly #acked = new Map<number, Leader>();
  readonly #established = new Map<number, Leader>();
  /** By server: the newest epoch that it led, and what its epoch files contain. */
  readonly #led = new Map<Party, number>();
  readonly #accepted = new Map<Party, number>();
  readonly #current = new Map<Party, number>();
  /** By server: the leader that last told it of an epoch, and its votes in the present election. */
  readonly #toldBy = new Map<Party, Party>();
  readonly #votes = new Map<Party, { readonly own: Vote; last: Vote }>();
  /** By running server: its election round, and the servers that have told it that they lead. */
  readonly #rounds = new Map<Party, number>();
  readonly #heardLeading = new Map<Party, Set<Party>>();
  /** By epoch: the servers that have raised their acceptedEpoch to it. */
  readonly #acceptances = new Map<number, Acceptance[]>();

  /** Checks that each election has a higher round, by which servers tell its votes from those of the last one. */
  #onRound(party: Party, round: number): void {
    this.#votes.delete(party);
    const last = this.#rounds.get(party);
    const { traits, zooCfgs } = this.context;
    // QuorumPeer.startLeaderElection: some time after a change of the members, a real server counts from 1 again.
    if (last === undefined || (round === 1 && traits.restartsRounds && zooCfgs.of(party).reconfigEnabled))
      return;
    this.expect(round > last, () => [
      { parties: [party] },
      rules.roundRepeated.with({ server: party, round, last }),
    ]);
  }

  /**
   * Checks that the elected server has a weight (FastLeaderElection.totalOrderPredicate). A server that joins an
   * existing ensemble must also have heard from the leader itself that it leads (FastLeaderElection.checkLeader).
   */
  #onElected(party: Party, { leader, round, path }: EventOf<'elected'>): void {
    if (path === 'reconfig') return void this.#rounds.delete(party);
    this.#rounds.set(party, round);
    const chosen = serverParty(leader);
    if (chosen === party) return;
    const { weights, reconfigEnabled } = this.context.zooCfgs.of(party);
    if (weights?.get(leader) === 0 && !reconfigEnabled)
      this.fail({ parties: [party, chosen] }, rules.leaderWithoutWeight.with({ server: party, chosen }));
    if (path === 'looking') return;
    this.expect(this.#heardLeading.get(party)?.has(chosen) === true, () => [
      { parties: [party, chosen] },
      rules.leaderNeverHeard.with({ server: party, chosen }),
    ]);
  }

  /** A quorum must have written currentEpoch. Skipped if a follower is in a later epoch, as nothing can commit then. */
  #checkCurrentEpochs(party: Party, epoch: number, acks: readonly Sid[]): void {
    const currentOf = (sid: Sid): number => this.#current.get(serverParty(sid)) ?? epoch;
    if (acks.some((sid) => currentOf(sid) > epoch)) return;
    const current = acks.filter((sid) => currentOf(sid) === epoch);
    if (current.length < acks.length) this.#checkQuorum(party, epoch, current, 'currentEpoch');
  }

  /** Whether the server has accepted the epoch from this leader, and not from another leader of the same epoch. */
  #hasAccepted(server: Party, epoch: number, leader: Party): boolean {
    const acceptances = this.#acceptances.get(epoch) ?? [];
    return acceptances.some((one) => one.server === server && (one.from ?? leader) === leader);
  }

  /** No vote may be for an older history than the previous vote or, in a new round, than the server's first vote. */
  #onVote(party: Party, vote: Vote): void {
    const votes = this.#votes.get(party);
    if (votes === undefined) {
      this.#votes.set(party, { own: vote, last: vote });
      return this.#checkEpochOfVote(party, vote);
    }
    const before = vote.round === votes.last.round ? votes.last : votes.own;
    votes.last = vote;
    this.expect(vote.zxid === before.zxid || !isOlder(vote, before), () => [
      { parties: [party] },
      rules.voteForOlderHistory.with({ server: party, vote, before }),
    ]);
  }

  /** Checks that a server votes for itself with its currentEpoch. An observer, which votes for nobody, is skipped. */
  #checkEpochOfVote(party: Party, { leader, peerEpoch }: Vote): void {
    const current = this.#current.get(party);
    if (current === undefined || serverParty(leader) !== party) return;
    this.expect(peerEpoch === current, () => [
      { parties: [party] },
      rules.voteWithOtherEpoch.with({ server: party, epoch: peerEpoch, current }),
    ]);
  }

  #checkQuorum(party: Party, epoch: number, sids: readonly Sid[], step: rules.QuorumStep): void {
    const { quorums } = this.context;
    this.expect(quorums.canLead(sids, party), () => [
      { epochs: [epoch] },
      rules.leaderWithoutQuorum.with({ server: party, epoch, step, sids, voters: quorums.allVoters }),
    ]);
  }

  #checkOnlyLeader(leaders: Map<number, Leader>, party: Party, epoch: number, step: rules.LeaderStep): void {
    const leader = { at: this.now, party };
    const first = leaders.getOrInsertComputed(epoch, () => leader);
    this.expect(first === leader, () => [
      { epochs: [epoch], parties: [party, first.party] },
      rules.twoLeaders.with({ server: party, epoch, step, first }),
    ]);
  }

  #checkNeverFalls(epochs: Map<Party, number>, party: Party, epoch: number, use: rules.EpochUse): void {
    const before = epochs.get(party) ?? 0;
    epochs.set(party, Math.max(before, epoch));
    this.expect(epoch >= before, () => [
      { epochs: [before], parties: [party] },
      rules.epochFell.with({ server: party, epoch, use, before }),
    ]);
  }
}

interface Leader {
  readonly at: Micros;
  readonly party: Party;
}

interface Acceptance {
  readonly server: Party;
  /** The leader that had told it of the epoch, if any had. */
  readonly from: Party | undefined;
}

type Vote = EventOf<'voteChanged'>;

const isOlder = (a: Vote, b: Vote): boolean =>
  a.peerEpoch === b.peerEpoch ? a.zxid < b.zxid : a.peerEpoch < b.peerEpoch;
