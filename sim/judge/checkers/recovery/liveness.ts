import type { Sid } from '../../../../protocol/ids.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import { isWritten } from '../../../model/plan/probe-plan.ts';
import { isMeantFor } from '../../../model/catalogues/zoo-cfg-change.ts';
import { type Party, partySid, serverParty } from '../../../model/trace/party.ts';
import { PromiseChecker, type TraceScope, type EventHandlers } from '../checker.ts';
import type { Absence, FinalServer, FinalState } from '../state/final-state.ts';
import type { CheckerContext } from '../state/context.ts';
import type { Stalls } from './stalls/stalls.ts';
import * as rules from './liveness.rules.ts';
import type { Violation } from '../rule.ts';

/**
 * Promise: once the faults have stopped and a quorum is up and connected, the ensemble has a leader and completes a
 * write before the settling deadline.
 * Source: Zab paper, liveness; TLA+ Liveness of Zab and of fast leader election. In the settling phase, all faults have
 * ended, and a client of its own, the probe, must get an answer to a write. Its deadline counts only the time in which
 * network, disks and threads owe nothing. Threads of a real server must never be in a deadlock.
 * Reads: the start of the settling phase, the probe's answers and the final states; the starts and ends of
 * processes, to verify exemptions; the packets between servers, to say what each of them waits for.
 * Cost: one comparison per answer, two map lookups per packet between servers.
 * Allowed: only an exemption that the trace confirms. A server may be down if a crash for good or a rollout took it, or
 * if ZooKeeper refused to start with the data that it found. If the other servers are not a quorum, the ensemble need
 * not serve.
 * Not looked at:
 * - Without step rules: anything before the settling phase, and a leader that is lost again after Zabsim's test write
 *   to /zabsim-settling.
 * - How soon within the settling phase that test write completes, and how long a thread takes for its work.
 * - An ensemble that is overloaded, or that still waits for a TCP retransmission when settling reaches its limit on
 *   events. The promise is then not judged.
 * - The read timeout of a learner that may be waiting for its disk, and why a server stops leading or following after a
 *   failed write to its disk.
 * Planted defects: 'quorum of all', 'election without end', 'votes not sent'.
 */
export class Liveness extends PromiseChecker {
  readonly name = 'liveness';
  readonly handlers: EventHandlers = {
    answered: (party, event) => {
      if (party === this.context.probe && isWritten(event)) this.#writtenAt ??= this.now;
    },
    voteChanged: (party, vote) => void this.#votes.set(party, vote),
    deadlock: (server, { threads }) =>
      this.fail({ parties: [server] }, rules.deadlock.with({ server, threads, at: this.now })),
    settlingBegan: () => {
      this.#settlingBegan = this.now;
    },
    fault: (_party, { text, struck }) => {
      const fault = this.context.faults.get(text);
      for (const party of struck) {
        if (fault?.kind === 'crash' && fault.forGood) this.#targetsForGood.add(party);
        // A rollout removes each target that is not among its new members.
        if (fault?.kind === 'rollout' && !isMeantFor(partySid(party), fault)) this.#lost.add(party);
      }
    },
    crashed: (party) => {
      if (this.#targetsForGood.has(party)) this.#lost.add(party);
    },
    started: (party) => {
      this.#lost.delete(party);
      this.#exits.delete(party);
      this.#starting.add(party);
    },
    // A real server needs time to read its data, so it may have been started just before the settling phase.
    recovered: (party) => {
      if (this.#settlingBegan === undefined) this.#starting.delete(party);
    },
    exited: (party, { reason }) => {
      if (this.#settlingBegan !== undefined && this.#starting.has(party)) this.#exits.set(party, reason);
    },
  };
  #settlingBegan: Micros | undefined;
  /** When the probe, Zabsim's own client in the settling phase, first got an answer to a write. */
  #writtenAt: Micros | undefined;
  /** The last vote of each server. */
  readonly #votes = new Map<Party, rules.LastVote>();
  /** The targets of crashes after which the server is not started again. A crash may take effect later, or never. */
  readonly #targetsForGood = new Set<Party>();
  readonly #lost = new Set<Party>();
  /** The servers whose process had not read its data when the settling phase began, or was started later. */
  readonly #starting = new Set<Party>();
  /** For servers that were started in the settling phase and exited: ZooKeeper's reason. */
  readonly #exits = new Map<Party, string>();

  readonly #stalls: Stalls;

  constructor(context: CheckerContext, stalls: Stalls) {
    super(context);
    this.#stalls = stalls;
  }

  override finish({ at, servers, excuse: exemption, notJudged }: FinalState): void {
    const settlingBegan = this.#settlingBegan;
    if (settlingBegan === undefined) return;
    for (const server of servers)
      if (server.absence !== undefined) this.#verifyAbsence(server, server.absence);
    const available = servers.filter(({ absence }) => absence === undefined).map(({ sid }) => sid);
    const isQuorum = this.context.quorums.canServe(available);
    if (isQuorum === (exemption !== undefined))
      this.fail(
        atEnd(available),
        exemption === undefined
          ? rules.exemptionMissing.with({ available })
          : rules.exemptQuorum.with({ exemption, available }),
        ...(isQuorum ? this.#stalls.ofServers(servers) : []),
      );
    else if (!isQuorum) this.pass();
    if (!isQuorum) return;
    const wasLive = (this.#writtenAt ?? Infinity) <= (notJudged?.at ?? at) && hasLeader(servers);
    if (wasLive) this.pass();
    else if (notJudged !== undefined)
      this.undecided = rules.notJudgedText('no write completed', notJudged, settlingBegan);
    else this.#failWithoutService({ settlingBegan, at, available, servers, votes: this.#votes });
  }

  /** The simulation says why a server is down. The trace must confirm it. */
  #verifyAbsence(server: FinalServer, absence: Absence): void {
    const violation = this.#wrongExemption(server, absence);
    if (violation === undefined) this.pass();
    else this.fail(atEnd([server.sid]), violation);
  }

  #wrongExemption({ sid, up }: FinalServer, absence: Absence): Violation | undefined {
    const facts = { server: serverParty(sid), absence };
    if (up) return rules.exemptButUp.with(facts);
    if (absence.kind === 'lost')
      return this.#lost.has(facts.server) ? undefined : rules.exemptButNotLost.with(facts);
    const reason = this.#exits.get(facts.server);
    if (reason === undefined) return rules.exemptWithoutExit.with(facts);
    return reason === absence.reason ? undefined : rules.exemptForOtherReason.with({ ...facts, reason });
  }

  #failWithoutService(facts: rules.Unsettled): void {
    const { servers, available } = facts;
    const writtenAt = this.#writtenAt;
    this.fail(
      atEnd(available),
      writtenAt === undefined ? rules.noWrite.with(facts) : rules.noLeader.with({ ...facts, writtenAt }),
      ...this.#stalls.ofServers(servers),
      ...(hasLeader(servers) ? [this.#stalls.ofProbe()] : []),
    );
  }
}

const hasLeader = (servers: readonly FinalServer[]): boolean =>
  servers.some(({ serving, state }) => serving && state === 'LEADING');

/** The whole run, as far as it concerns these servers. */
const atEnd = (servers: readonly Sid[]): TraceScope => ({
  until: micros(Infinity),
  parties: servers.map(serverParty),
});
