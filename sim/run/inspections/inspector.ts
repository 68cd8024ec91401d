import { defined } from '../../../protocol/assert.ts';
import { isRepaired } from '../../../protocol/release/release.ts';
import type { DurableState } from '../../../protocol/storage/durable-state.ts';
import { filesFrom } from '../../../protocol/storage/history.ts';
import { validSnapshots } from '../../../protocol/storage/snapshot.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { CheckerSuite } from '../../judge/checkers/index.ts';
import { CommittedLog } from '../../judge/checkers/state/committed-log.ts';
import type { DiskInspection, Inspection, TriedCrash } from '../../judge/checkers/state/inspection.ts';
import { Random, type RandomStream } from '../../kernel/random.ts';
import type { Micros } from '../../kernel/time.ts';
import { simulated, type SimulatedServer } from '../../world/process/simulated-server.ts';
import type { Loss } from '../../model/plan/fault-plan.ts';
import { releasesIn } from '../../model/plan/plan-release.ts';
import type { Party } from '../../model/trace/party.ts';
import type { TraceEvent, TraceEventType } from '../../model/trace/trace-events.ts';
import type { Cluster } from '../cluster.ts';
import type { InspectorInit, ServerInspector } from '../server-kind.ts';
import { startAside } from './recover-aside.ts';
import { concernsInspections, type Costs, Schedule } from './schedule.ts';
import { TestSnapshots } from './test-snapshots.ts';
import { TestSyncs } from './test-syncs.ts';

/** What inspections may cost, in znodes or txns that they read. */
const COSTS: Costs = { disk: { perEvent: 0.03, fixed: 40 }, memory: { perEvent: 0.008, fixed: 8 } };

const ROLE_CHANGES = ['roundStarted', 'serving', 'reconfigured'] as const;
type RoleChange = (typeof ROLE_CHANGES)[number];

const isRoleChange = (type: TraceEventType): type is RoleChange => ROLE_CHANGES.some((one) => one === type);

/**
 * Looks for damage before a client or a restart meets it, and shows the checkers what it finds: the memory of a serving
 * server, what a server would recover after a crash, and test snapshots. It changes nothing, and has its own draws.
 *
 * Most inspections come at random moments. A server of the repaired model is also inspected at each change of its role
 * or its members, because what it keeps then may do harm only several faults later. Known defects would fail that
 * often.
 */
export class Inspector implements ServerInspector {
  readonly #cluster: Cluster;
  readonly #checkers: CheckerSuite;
  readonly #servers: readonly SimulatedServer[];
  readonly #random: RandomStream;
  readonly #tests: TestSnapshots;
  readonly #syncs: TestSyncs;
  readonly #isRepaired: boolean;
  readonly #schedule: Schedule;
  /**
   * The changes in the current step. A step reports its events when it has made all of them, so these wait for its end.
   */
  readonly #changes: (readonly [server: SimulatedServer, change: RoleChange])[] = [];
  /** The inspector's own copy of the committed txns, because the checkers' copy may be one batch of events behind. */
  readonly #log: CommittedLog;

  constructor({ cluster, checkers, effort, seed }: InspectorInit) {
    this.#cluster = cluster;
    this.#checkers = checkers;
    this.#log = new CommittedLog(cluster.plan.ensemble.initialCounter);
    this.#servers = cluster.processes.servers.map(simulated);
    this.#random = new Random(seed).stream('inspections');
    this.#schedule = new Schedule(cluster.queue, this.#random, effort, COSTS);
    this.#isRepaired = releasesIn({ ...cluster.plan, clients: [] }).every(isRepaired);
    this.#syncs = new TestSyncs(new Random(seed).stream('test syncs'));
    this.#tests = new TestSnapshots(
      this.#random,
      effort,
      () => this.#oneOf(this.#servers).release,
      (test) => this.#show(test),
    );
  }

  reads(type: TraceEventType): boolean {
    return concernsInspections(type) || isRoleChange(type) || type in this.#log.handlers;
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const { type } = event;
    const log = this.#log;
    if (type === 'proposed') this.#syncs.onProposed(event.txn.zxid);
    else if (this.#isRepaired && isRoleChange(type)) this.#changes.push([this.#server(party), type]);
    if (type in log.handlers) {
      log.onEvent(at, party, event);
      if (type !== 'committed' && type !== 'established') return;
      for (const txn of log.added) this.#tests.apply(txn);
      return log.forgetBefore(log.last);
    }
    // A disk reports a flush between two steps of its server, so the checkers know all that the server has done.
    if (this.#schedule.wantsMemory(party, type)) this.#inspectMemory(this.#server(party));
    if (this.#schedule.wantsDisk(type)) this.#inspectDisk(this.#server(party));
  }

  inspectWhatIsDue(): void {
    if (this.#changes.length === 0) return;
    for (const [server, change] of this.#changes.splice(0)) this.#inspectAfter(change, server);
  }

  /** What would the server load, vote, serve and send from now on? sim/judge/checkers/README.md lists the questions. */
  #inspectAfter(change: RoleChange, server: SimulatedServer): void {
    if (change === 'roundStarted')
      return this.#startTwin(server, 'none', server.peer?.database.lastProcessedZxid);
    if (change === 'reconfigured') return this.#inspectProposals(server);
    this.#showMemory(server);
    this.#inspectSyncs(server);
    this.#startTwin(server, server.config.forceSync ? 'all' : 'none');
  }

  #inspectSyncs({ party, peer, release }: SimulatedServer): void {
    if (peer?.isServing !== true || peer.isStandalone) return;
    const history = peer.offeredHistory;
    const syncs = this.#syncs.of(history, release);
    this.#show({ kind: 'syncs', server: party, lastZxid: history.lastCommitted, syncs });
  }

  #inspectProposals({ party, peer }: SimulatedServer): void {
    if (peer?.isServing !== true || peer.serverState !== 'LEADING' || peer.refusesToCommit) return;
    const [oldest] = peer.details.leader?.outstandingProposals ?? [];
    if (oldest) this.#show({ kind: 'proposal', server: party, zxid: oldest.txn.zxid, acks: oldest.acks });
  }

  #show(inspection: Inspection): void {
    this.#checkers.inspect(this.#cluster.queue.now, inspection);
  }

  /** Makes the last inspections when the run is over. */
  finish(): void {
    this.#tests.finish();
    for (const server of this.#servers) this.#inspectMemory(server);
    if (this.#schedule.isDue('disk', 1)) this.#inspectDisk(this.#oneOf(this.#servers));
  }

  #inspectMemory(server: SimulatedServer): void {
    if (server.peer?.isServing !== true) return;
    const { tree, sessionsWithTimeouts } = server.peer.database;
    this.#schedule.charge('memory', tree.nodeCount + sessionsWithTimeouts.size);
    this.#showMemory(server);
  }

  #showMemory({ party, peer }: SimulatedServer): void {
    if (peer?.isServing !== true) return;
    this.#show({ kind: 'memory', server: party, database: peer.database, configuration: peer.configuration });
  }

  #inspectDisk(server: SimulatedServer): void {
    const { config, disk, peer } = server;
    if (peer?.hasRecovered !== true) return;
    const lose = this.#schedule.drawLoss(config);
    const left = disk.stateAfterCrash(lose, () => this.#random.unit());
    const damaged = lose === 'none' && this.#random.chance(0.5) ? withDamagedSnapshot(left) : undefined;
    const durable = damaged ?? left;
    const inspection = this.#startWith(server, durable, damaged === undefined ? lose : 'damaged');
    const { outcome } = inspection;
    const read = 'refusal' in outcome ? 0 : outcome.database.tree.nodeCount + outcome.replayed.length;
    this.#schedule.charge('disk', read + durable.logs.length + durable.snapshots.length);
    this.#show(inspection);
  }

  /** Starts a second process with what a crash would leave. It draws nothing, and costs nothing of the budget. */
  #startTwin(server: SimulatedServer, lose: Extract<Loss, 'none' | 'all'>, votedZxid?: Zxid): void {
    if (server.peer?.hasRecovered !== true) return;
    const left = server.disk.stateAfterCrash(lose, () => 0);
    this.#show({ ...this.#startWith(server, left, lose), votedZxid });
  }

  #startWith(server: SimulatedServer, durable: DurableState, crash: TriedCrash): DiskInspection {
    const { sid, config, release, disk } = server;
    const { current, next = current } = durable.configuration ?? {};
    // The version of the members on disk is not checked if a zoo.cfg was replaced or a dynamic file was lost.
    const isWritten =
      !server.hasOtherMembers && !this.#servers.some((other) => other.disk.hasLostConfiguration);
    return {
      kind: 'disk',
      server: server.party,
      crash,
      isRemovingTxns: disk.isRemovingTxns,
      membersVersion: config.reconfigEnabled && isWritten ? (next?.version ?? NO_TXNS) : undefined,
      newestEpochOnDisk: Math.max(durable.currentEpoch ?? 0, durable.unrenamedEpoch ?? 0),
      outcome: startAside({ sid, config, durable, release }),
    };
  }

  #server(party: Party): SimulatedServer {
    return simulated(defined(this.#cluster.processes.serverOf(party), 'the server of an event'));
  }

  #oneOf<Item>(items: readonly Item[]): Item {
    return defined(items[this.#random.int(items.length)], 'an item');
  }
}

/**
 * The same files with a flipped bit in the newest snapshot. Undefined if the server cannot do without that snapshot:
 * it has no other, or the log lacks its last txn, because it has come from a leader.
 */
function withDamagedSnapshot(files: DurableState): DurableState | undefined {
  const valid = validSnapshots(files.snapshots);
  const newest = valid.at(-1);
  if (newest === undefined || valid.length < 2) return undefined;
  const isLogged = filesFrom(files.logs, newest.zxid).some(({ records }) =>
    records.some(({ zxid }) => zxid === newest.zxid),
  );
  const snapshots = files.snapshots.map((one) => (one === newest ? { ...one, isDamaged: true } : one));
  return isLogged ? { ...files, snapshots } : undefined;
}
