import { definitionOf } from '../../../model/catalogues/fault-kinds.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { epochOf, nextZxid, NO_TXNS, previousZxid, type Zxid } from '../../../../protocol/zxid.ts';
import { serverParty, type Party } from '../../../model/trace/party.ts';
import { PromiseChecker, type Scope, type EventHandlers } from '../checker.ts';
import * as rules from './quorum-commits.rules.ts';
import type { Violation } from '../rule.ts';
import type { Inspection } from '../state/inspection.ts';

/**
 * Promise: a leader is established, and a txn committed, only when a quorum has the history on disk. Proposals and
 * commits come in order and without gaps, and reconfigurations do not overlap. A server acknowledges a reconfiguration
 * only when it has the new members on disk.
 * Source: Zab paper, broadcast phase and local primary order; TLA+ commitInconsistent;
 * QuorumPeer.setLastSeenQuorumVerifier.
 * Reads: what leaders report about proposals and commits, and what disks report (DurablePositions).
 * Cost: one comparison per voter and commit; a commit at the start of an epoch also walks through older epochs.
 * Allowed: a deposed leader still commits a txn when the last ACK arrives late. A quorum has the txn, so it is in
 * the new leader's history. A server with a full or failing disk acknowledges a reconfiguration although it could not
 * write the new members (ZooKeeper only logs that error). If it leads after a restart, it does not know them, and needs
 * only a quorum of the old members for a history that has the reconfiguration.
 * Not looked at:
 * - Whether the servers that a leader counts towards a quorum have sent their ACKs. The checker looks at their disks
 *   instead.
 * - What the records on a disk contain: a disk reports only its last zxid. After a start, that is the zxid that the
 *   server says it has recovered.
 * - Whether a txn that has its quorum is ever committed (liveness), except by an inspection after a reconfiguration.
 * - Whether a COMMIT reaches every learner (committed-logs-agree, servers-equal).
 * - Without step rules, or while the members change: whether a leader makes sure that it still has a quorum before it
 *   answers a sync.
 * Planted defects: 'acknowledged before the flush', 'vote counted twice', 'proposal left out',
 * 'quorum of the old members'.
 */
export class QuorumCommits extends PromiseChecker {
  readonly name = 'quorum-commits';
  readonly handlers: EventHandlers = {
    established: (party, { epoch, lastZxid, acks, standalone }) => {
      const start = standalone ? lastZxid : previousZxid(this.context.log.firstOf(epoch));
      if (standalone || !this.#terms.has(epoch))
        this.#terms.set(epoch, { leader: party, proposed: start, committed: start });
      const decision = { server: party, zxid: lastZxid, establishes: epoch };
      this.#checkAcknowledged(decision, acks, this.context.quorums.canLead(acks, party));
      const holders = this.context.quorums.votersKnownTo(party).filter(this.context.hasOnDisk(lastZxid));
      this.#checkDurable(decision, this.context.quorums.canLead(holders, party));
    },
    proposed: (party, { epoch, txn: { zxid, body } }) => {
      const term = this.#terms.get(epoch);
      const isLeader = term?.leader === party && epochOf(zxid) === epoch;
      this.expect(isLeader && zxid === nextZxid(term.proposed), () => [
        { zxids: [zxid], epochs: [epoch], parties: [party] },
        isLeader
          ? rules.proposalOutOfOrder.with({ server: party, zxid, next: nextZxid(term.proposed) })
          : rules.proposalByNonLeader.with({ server: party, zxid, epoch, leader: term?.leader }),
      ]);
      if (isLeader && zxid > term.proposed) term.proposed = zxid;
      if (isLeader && body.type === 'reconfig') this.#onReconfig(term, zxid);
    },
    committed: (party, { zxid, acks }) => {
      this.#checkNextCommit(party, zxid);
      const decision = { server: party, zxid };
      this.#checkAcknowledged(decision, acks, this.context.quorums.canCommit(zxid, acks, party));
      this.#checkDurable(decision);
      if (this.#terms.get(epochOf(zxid))?.reconfig === zxid) this.#checkNewMembers(party, zxid, acks);
    },
    configurationWritten: (party, { current, next = current }) => {
      if (next.version > (this.#newestMembers.get(party) ?? NO_TXNS))
        this.#newestMembers.set(party, next.version);
    },
    fault: (_party, { kind, struck }) => {
      if (definitionOf(kind).effect === 'failsWrites') for (const party of struck) this.#exempt.add(party);
    },
    dataDamaged: (party) => void this.#exempt.add(party),
  };
  /** By server: the version of the newest configuration that it has written. */
  readonly #newestMembers = new Map<Party, Zxid>();
  /** Servers whose configuration files a fault may have replaced, or kept from being written. */
  readonly #exempt = new Set<Party>();
  /** By epoch: its leader, and how far that leader has proposed and committed. */
  readonly #terms = new Map<number, Term>();

  /** Txns behind a reconfig may have their quorum already. No further ACK need come, so the leader commits them now. */
  override inspect(inspection: Inspection): void {
    if (inspection.kind !== 'proposal') return;
    const { server, zxid, acks } = inspection;
    this.expect(!this.context.quorums.canCommit(zxid, acks, server), () => [
      { zxids: [zxid], parties: [server] },
      rules.commitLeftOut.with({ server, zxid, acks }),
    ]);
  }

  /** The previous reconfig must be committed, as two pending ones may have disjoint quorums (ReconfigInProgress). */
  #onReconfig(term: Term, zxid: Zxid): void {
    const { leader, reconfig = term.committed } = term;
    term.reconfig = zxid;
    this.expect(reconfig <= term.committed, () => [
      { zxids: [reconfig, zxid], parties: [leader] },
      rules.reconfigsOverlap.with({ server: leader, zxid, open: reconfig }),
    ]);
  }

  /**
   * Checks that each server that acknowledged a reconfig has written the new members. Servers that restart without them
   * could elect a leader with a quorum of the old members alone.
   */
  #checkNewMembers(leader: Party, zxid: Zxid, acks: readonly Sid[]): void {
    const writesMembers = (server: Party): boolean => this.context.zooCfgs.of(server).reconfigEnabled;
    for (const server of acks.map(serverParty).filter(writesMembers))
      this.expect(this.#exempt.has(server) || (this.#newestMembers.get(server) ?? NO_TXNS) >= zxid, () => [
        { zxids: [zxid], parties: [leader, server] },
        rules.membersNotWritten.with({ server: leader, zxid, voter: server }),
      ]);
  }

  #checkNextCommit(party: Party, zxid: Zxid): void {
    const term = this.#terms.get(epochOf(zxid));
    const violation = this.#wrongCommit(party, zxid, term);
    if (violation === undefined) this.pass();
    else
      this.fail(
        { zxids: [zxid, this.context.log.last], epochs: [epochOf(zxid)], parties: [party] },
        violation,
      );
    if (term !== undefined && zxid > term.committed) term.committed = zxid;
  }

  #wrongCommit(server: Party, zxid: Zxid, term: Term | undefined): Violation | undefined {
    const { change, last } = this.context.log;
    if (term?.leader !== server)
      return rules.commitByNonLeader.with({ server, zxid, epoch: epochOf(zxid), leader: term?.leader });
    const next = nextZxid(term.committed);
    if (zxid !== next) return rules.commitOutOfOrder.with({ server, zxid, next });
    if (change === 'notProposed') return rules.commitWithoutProposal.with({ server, zxid });
    return change === 'outOfOrder' ? rules.commitForksLog.with({ server, zxid, last }) : undefined;
  }

  /** During a reconfiguration, it takes a quorum of the old members and one of the new members. */
  #checkAcknowledged(decision: rules.Decision, acks: readonly Sid[], isEnough: boolean): void {
    this.expect(isEnough, () => [
      scopeOf(decision),
      rules.tooFewAcks.with({ ...decision, acks, voters: this.context.quorums.allVoters }),
    ]);
  }

  /** A quorum of the newest members must have the history on disk. `isEnough`: so has one of the leader's members. */
  #checkDurable(decision: rules.Decision, isEnough = true): void {
    this.expect(isEnough && this.context.isDurable(decision.zxid), () => [
      scopeOf(decision),
      rules.tooFewDisks.with({
        ...decision,
        positions: this.context.durablePositions(),
        hasOwnQuorum: isEnough && this.#hasOwnQuorum(decision),
      }),
    ]);
  }

  /** Whether a quorum of the members that the leader knows has the history. They may not be the newest members. */
  #hasOwnQuorum({ server, zxid }: rules.Decision): boolean {
    const { quorums } = this.context;
    return quorums.canCommit(
      zxid,
      quorums.votersKnownTo(server).filter(this.context.hasOnDisk(zxid)),
      server,
    );
  }
}

const scopeOf = ({ zxid, establishes }: rules.Decision): Scope => ({
  zxids: [zxid],
  ...(establishes !== undefined && { epochs: [establishes] }),
});

interface Term {
  readonly leader: Party;
  proposed: Zxid;
  committed: Zxid;
  /** The last reconfiguration that the leader has proposed. */
  reconfig?: Zxid;
}
