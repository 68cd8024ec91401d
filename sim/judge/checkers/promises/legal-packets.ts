import type { ExitCode } from '../../../../protocol/host.ts';
import { serverParty, type Party } from '../../../model/trace/party.ts';
import { PromiseChecker, type EventHandlers } from '../checker.ts';
import type { Rule } from '../rule.ts';
import {
  exitAfterPacket,
  type PacketError,
  type Synchronization,
  unhandledPacket,
} from './legal-packets.rules.ts';

const UNMATCHED_TXN_COMMIT: ExitCode = 12;
const QUORUM_PACKET_ERROR: ExitCode = 13;
/** The process exits because of a packet from its leader. */
const PACKET_EXIT_CODES: readonly ExitCode[] = [UNMATCHED_TXN_COMMIT, QUORUM_PACKET_ERROR];

/**
 * Promise: a server can handle every packet that the other servers send; it never gives up its role or exits
 * because of one.
 * Source: TLA+ specification of ZooKeeper 3.7, violatedInvariants: ackInconsistent, proposalInconsistent,
 * commitInconsistent, messageIllegal; Remix (multi-grained TLA+ specifications), I-12 and I-14. Nothing in the
 * simulation forges packets, so either the receiver or the sender is wrong.
 * Reads: protocol errors and exits. Synchronizations serve as evidence, and each successful one is counted.
 * Cost: a few map operations per synchronization.
 * Allowed: refusals (an old epoch, a learner that is ahead of its leader), silence, broken connections, and an exit
 * because the disk failed to truncate the log, or because a fault has damaged the log that a TRUNC has to read.
 * Not looked at:
 * - Without step rules: packets that their receiver ignores or wrongly accepts; whether the leader has chosen rightly
 *   between DIFF, TRUNC and SNAP.
 * - Whether a learner that is behind the leader's committed log gets the log on disk or a SNAP.
 * - The bytes on the wire.
 * Planted defects: 'no DIFF', 'COMMIT without its PROPOSAL'.
 */
export class LegalPackets extends PromiseChecker {
  readonly name = 'legal-packets';
  readonly handlers: EventHandlers = {
    protocolError: (party, { what }) => this.#onError(unhandledPacket, party, what),
    exited: (party, { code, reason }) => {
      const isOfDisk = this.#truncationFailed.has(party) || this.#isOfDamagedLog(party, code);
      if (PACKET_EXIT_CODES.includes(code) && !isOfDisk) this.#onError(exitAfterPacket, party, reason);
    },
    dataDamaged: (party, { what }) => {
      if (what === 'flipBit log') this.#damagedLogs.add(party);
      else if (what === 'wipe') this.#damagedLogs.delete(party);
    },
    writeFailed: (party, { write }) => {
      // FileTxnSnapLog.truncateLog first closes the log, which writes what is still buffered.
      if (write === 'truncation' || (write === 'log' && this.#truncating.has(party)))
        this.#truncationFailed.add(party);
    },
    callStruck: (party, { hangs }) => {
      if (!hangs && this.#truncating.has(party)) this.#truncationFailed.add(party);
    },
    truncated: (party) => void this.#truncating.delete(party),
    syncDecision: (leader, event) => {
      const learner = serverParty(event.learner);
      const sync = { at: this.now, leader, learner, mode: event.mode };
      this.#syncs.set(leader, sync);
      this.#syncs.set(learner, sync);
      if (event.mode === 'TRUNC') this.#truncating.add(learner);
      else this.#truncating.delete(learner);
    },
    newLeaderAcked: (party) => this.#onSuccess(party),
    serving: (party) => this.#onSuccess(party),
  };
  /** The newest synchronization in which each server takes part. */
  readonly #syncs = new Map<Party, Synchronization>();
  /** Learners that have not yet carried out their TRUNC. */
  readonly #truncating = new Set<Party>();
  /** Servers whose disk failed to truncate the log. */
  readonly #truncationFailed = new Set<Party>();
  readonly #damagedLogs = new Set<Party>();

  /** After a TRUNC, Learner.syncWithLeader exits with QUORUM_PACKET_ERROR only if it can't truncate its log. */
  #isOfDamagedLog(party: Party, code: ExitCode): boolean {
    const sync = this.#syncs.get(party);
    const isTruncation = sync?.learner === party && sync.mode === 'TRUNC';
    return code === QUORUM_PACKET_ERROR && isTruncation && this.#damagedLogs.has(party);
  }

  #onSuccess(party: Party): void {
    this.#truncationFailed.delete(party);
    this.pass();
  }

  #onError(rule: Rule<PacketError>, party: Party, reason: string): void {
    const sync = this.#syncs.get(party);
    this.fail(
      sync === undefined ? { parties: [party] } : { from: sync.at, parties: [sync.leader, sync.learner] },
      rule.with({ server: party, reason, sync }),
    );
  }
}
