import { isPromise } from '../judge/checkers/promise-names.ts';
import type { Checker } from '../judge/checkers/checker.ts';
import { configurationIn, initialConfiguration, type Configuration } from '../../protocol/membership.ts';
import { createVerifier } from '../../protocol/quorum.ts';
import { NO_TXNS, type Zxid } from '../../protocol/zxid.ts';
import { serverParty, type Party, type PartyNames } from '../model/trace/party.ts';
import { partyNames } from '../model/plan/party-names.ts';
import { definitionOf } from '../model/catalogues/fault-kinds.ts';
import type { Fault } from '../model/plan/fault-plan.ts';
import { allFaults, type RunPlan } from '../model/plan/plan.ts';
import type { OutsideFault } from '../model/trace/result.ts';
import { clockTime, fromMs, toMs, type Micros, micros } from '../kernel/time.ts';
import type { EventOf } from '../model/trace/trace-events.ts';
import { type EventHandlers, SelectiveReader } from '../judge/checkers/trace-reader.ts';

type Damage = EventOf<'dataDamaged'>;

/** The data that a voter's disk has held. The disk must still hold them when the voter starts again. */
interface Owed {
  readonly zxid: number;
  readonly epoch: number;
  /** The fault that made the data unreadable. */
  readonly fault: string;
}

/**
 * Tells which faults ZooKeeper promises to survive. After a fault outside of this model, every promise that was not
 * broken yet is void: it is reported as "not promised" instead of failed. A check of user code is void only once
 * ZooKeeper has really broken a promise, because until then the code had all that it may rely on.
 *
 * Outside: a voter would start with a shorter history than it had flushed, or with an older acceptedEpoch than it had
 * promised. Its flushed data counts towards quorums, so a real ensemble too could lose a committed txn or elect two
 * leaders in one epoch.
 *
 * Also outside: a restart with members whose quorum does not overlap with another one. `MemberChanges` judges that.
 *
 * Inside: everything else.
 * - A crash loses only what no fsync covered.
 * - A failing disk reports its errors.
 * - A server with unreadable data refuses to start. It then acknowledges nothing, which costs liveness, not safety.
 * - An observer acknowledges nothing, and is synchronized before it serves.
 * - Safety does not depend on clocks.
 * - A server that was never a member acknowledges nothing that counts. A removed voter is still treated as a voter:
 *   servers that have missed the reconfiguration may still need it to learn of the new members.
 *
 * Two cases are outside even for observers, because the server shows a tree that never existed:
 * - The log is lost, and the snapshot was taken while txns were being applied: it is complete only with the log.
 * - A snapshot that came from the leader is lost: an older snapshot and the log after the lost one lack the txns in
 *   between.
 *
 * Two kinds of damage show only later, and are judged by what the server recovers at its next start:
 * - Unreadable data may become readable, because a snapshot that was only in the page cache hides the damaged file.
 * - A running server without a vote goes on logging behind the gap that the damage has left. It must not get a vote.
 */
export class FaultModel extends SelectiveReader {
  readonly handlers: EventHandlers = {
    fault: (_party, { text }, at) => void (this.#fault = { text, at }),
    dataDamaged: (party, damage, at) => this.#onDamage(at, party, damage),
    snapshotWritten: (party, { durable, zxid }) => {
      if (durable) this.#onInstalled(party, zxid);
    },
    logTruncated: (party, { zxid }) => this.#onTruncated(party, zxid),
    started: (party, { zooCfg }, at) => {
      if (zooCfg !== undefined) this.#addVoters(at, initialConfiguration(zooCfg));
      this.#running.add(party);
      this.#unbrokenAtStart.set(party, this.unbroken);
    },
    crashed: (party) => void this.#running.delete(party),
    exited: (party) => void this.#running.delete(party),
    recovered: (party, event, at) => this.#onRecovered(at, party, event),
    proposed: (_party, { txn: { body } }, at) => {
      if (body.type === 'reconfig') this.#addVoters(at, configurationIn(body));
    },
  };

  readonly outside: OutsideFault[] = [];
  readonly #checkers: () => readonly Checker[];
  /** Servers that have or had a vote in a proposed reconfiguration, or in the zoo.cfg of any server. */
  readonly #voters = new Set<Party>();
  readonly #nameOf: PartyNames;
  readonly #faults: ReturnType<typeof allFaults>;
  /** By server whose data is unreadable: the data that it had. Data that replaces it is compared with this. */
  readonly #owed = new Map<Party, Owed>();
  /** By server: the newest snapshot that was written with an fsync, as one from a leader is. */
  readonly #installed = new Map<Party, Zxid>();
  /** By server: the promises that were unbroken when it started, before it replayed its log. */
  readonly #unbrokenAtStart = new Map<Party, readonly string[]>();
  /** By server without a vote: the fault that has shortened the history on its disk while it was running. */
  readonly #gaps = new Map<Party, string>();
  readonly #running = new Set<Party>();
  #fault: { readonly text: string; readonly at: Micros } | undefined;

  /** Whether this plan has faults that the model must judge. */
  static concerns(plan: RunPlan): boolean {
    return allFaults(plan).some(({ fault }) => definitionOf(fault.kind).harm === 'damagesData');
  }

  constructor(plan: RunPlan, checkers: () => readonly Checker[]) {
    super();
    this.#checkers = checkers;
    this.#nameOf = partyNames(plan);
    this.#faults = allFaults(plan);
    this.#addVoters(micros(0), initialConfiguration(plan.ensemble));
  }

  /** Describes the first fault outside the model after which this promise need not hold. Undefined if there is none. */
  voiderOf(promise: string): string | undefined {
    const fault = this.outside.find(({ promises }) => promises.includes(promise));
    if (fault === undefined || !(isPromise(promise) || this.#hasZooKeeperFailedBefore(promise)))
      return undefined;
    return `${fault.fault} at ${clockTime(fromMs(fault.atMs))}`;
  }

  /** Whether ZooKeeper broke a promise before this check failed. Also true if the check has not failed at all. */
  #hasZooKeeperFailedBefore(check: string): boolean {
    const failedAt = this.#checkers().find(({ name }) => name === check)?.contradictions[0]?.scope.until;
    if (failedAt === undefined) return true;
    return this.#checkers().some(
      ({ name, contradictions }) =>
        isPromise(name) && contradictions.some(({ scope }) => scope.until <= failedAt),
    );
  }

  #addVoters(at: Micros, configuration: Configuration): void {
    for (const sid of createVerifier(configuration).votingMembers) {
      const party = serverParty(sid);
      const fault = this.#gaps.get(party);
      if (fault !== undefined && !this.#voters.has(party)) this.#leave(at, fault);
      this.#voters.add(party);
    }
  }

  #onInstalled(party: Party, zxid: Zxid): void {
    this.#installed.set(party, zxid);
    this.#gaps.delete(party);
  }

  #onDamage(at: Micros, party: Party, damage: Damage): void {
    const owed = owedAfter(damage, this.#owed.get(party), this.#nameFault(at, party, damage));
    if (damage.refuses) {
      this.#owed.set(party, owed);
      return;
    }
    this.#owed.delete(party);
    const isShort = damage.lastZxid < owed.zxid || damage.epoch < owed.epoch;
    const isCounted = this.#voters.has(party) || damage.what === 'loseLog';
    if ((isShort && isCounted) || damage.hasHole) this.#leave(at, owed.fault);
    else if (isShort && this.#running.has(party)) this.#gaps.set(party, owed.fault);
  }

  /** A server need not keep the txns that its leader has told it to truncate. */
  #onTruncated(party: Party, zxid: Zxid): void {
    const owed = this.#owed.get(party);
    if (owed !== undefined && zxid < owed.zxid) this.#owed.set(party, { ...owed, zxid });
  }

  #onRecovered(at: Micros, party: Party, { lastZxid, snapshotZxid }: EventOf<'recovered'>): void {
    const owed = this.#owed.get(party);
    const fault = owed?.fault ?? this.#gaps.get(party);
    this.#owed.delete(party);
    this.#gaps.delete(party);
    const installed = this.#installed.get(party) ?? NO_TXNS;
    const hasHole = snapshotZxid < installed && installed < lastZxid;
    if (fault !== undefined && (hasHole || lastZxid < (owed?.zxid ?? NO_TXNS)))
      this.#leave(at, fault, this.#unbrokenAtStart.get(party));
  }

  #leave(at: Micros, fault: string, promises = this.unbroken): void {
    const last = this.outside.at(-1);
    if (last?.fault !== fault || last.atMs !== toMs(at))
      this.outside.push({ fault, atMs: toMs(at), promises });
  }

  /** The promises and checks that are not broken so far. After a fault outside the model, they need not hold. */
  get unbroken(): readonly string[] {
    return this.#checkers()
      .filter(({ contradictions }) => contradictions.length === 0)
      .map(({ name }) => name);
  }

  /** The fault as the timeline has it. The server is added if the fault was aimed at a role. */
  #nameFault(at: Micros, party: Party, damage: Damage): string {
    const text = this.#fault?.at === at ? this.#fault.text : damage.what;
    const isNamed = this.#faults.some((one) => one.text === text && names(one.fault, party));
    return isNamed ? text : `${text} → ${this.#nameOf(party)}`;
  }
}

/** Whether the fault has this server as a target by its name or as one of `all`, and not by a role. */
const names = (fault: Fault, server: Party): boolean =>
  'target' in fault &&
  fault.target.some(
    (target) =>
      target.kind === 'allServers' || (target.kind === 'server' && serverParty(target.sid) === server),
  );

const owedAfter = (damage: Damage, owed: Owed | undefined, fault: string): Owed => ({
  fault,
  zxid: Math.max(damage.before, owed?.zxid ?? 0),
  epoch: Math.max(damage.beforeEpoch, owed?.epoch ?? 0),
});
