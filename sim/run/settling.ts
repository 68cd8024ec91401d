import { isEpochStart, NO_TXNS } from '../../protocol/zxid.ts';
import { Deadline, fastWork } from '../judge/checkers/recovery/deadline.ts';
import {
  serversInTouch,
  type Absence,
  type FinalServer,
  type FinalState,
  type NotJudged,
} from '../judge/checkers/state/final-state.ts';
import type { Processes } from '../world/process/processes.ts';
import { fromMs, toMs, type Micros, micros } from '../kernel/time.ts';
import { PROBE_TIMEOUT_MS } from '../model/plan/probe-plan.ts';
import type { Server } from '../world/process/server.ts';
import { ENVIRONMENT, type Party } from '../model/trace/party.ts';
import type { EventOf, TraceEvent, TraceSink } from '../model/trace/trace-events.ts';
import type { Cluster } from './cluster.ts';
import type { Liveness, WaitedFor } from '../model/trace/liveness.ts';
import type { SettlingProbe } from './settling-probe.ts';

/** The state is polled at this interval, so the run ends at most this long after the ensemble has settled. */
const CHECK_INTERVAL_MS = 50;
/** The most events of settling. A run that reaches it is "not judged", unless its servers are still electing. */
const MAX_EVENTS = 500_000;
/** After disks, links and threads are made fast, the run gets at least this many more events. */
const FAST_EVENTS = 100_000;

/**
 * The phase after the fault phase. Clients send no more requests, all faults end, and servers that are down are started
 * again. Before the deadline a write must complete, and all servers that can be up and find each other must serve the
 * same tree.
 *
 * Slow work may make ZooKeeper's timeouts expire again and again, as when an fsync takes longer than initLimit. So
 * disks, links and threads are made fast if the deadline passes after slow work, or if the servers still elect at
 * MAX_EVENTS. An ensemble that settles only then is overloaded. If it still does not settle, ZooKeeper is at fault.
 *
 * Settling ends in one of these ways:
 * - reached: the write has completed, and the servers agree.
 * - time up: the deadline has passed, or MAX_EVENTS are used up.
 * - hopeless: no quorum can start, and no server serves any more.
 */
export class Settling implements TraceSink {
  readonly #cluster: Cluster;
  /** Servers whose process ZooKeeper has ended in this phase. */
  readonly #exited = new Set<Party>();
  /** The votes that each server has had since it began to look for a leader. */
  readonly #votes = new Map<Party, Set<string>>();
  #probe: SettlingProbe | undefined;
  #deadline: Deadline | undefined;
  #lastEvent = Infinity;
  /** How many events had been processed when a server last changed its vote. */
  #lastVote = -Infinity;
  #eventsBefore = 0;
  #beganAt = micros(0);
  /** What the probe's write has waited for. */
  #waitedFor: WaitedFor | undefined;
  /** Set when disks, links and threads are made fast. */
  #spedUp: NotJudged | undefined;
  #notJudged: NotJudged | undefined;
  isOver = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  get hasBegun(): boolean {
    return this.#deadline !== undefined;
  }

  /** Begins settling. Does nothing if it has begun already, because the fault phase was ended early. */
  begin(): void {
    if (this.hasBegun) return;
    const { queue, trace, plan } = this.#cluster;
    this.#cluster.stopSupervision();
    trace.addSink(this);
    this.#record('settlingBegan');
    this.#beganAt = queue.now;
    this.#eventsBefore = queue.processed;
    this.#lastEvent = queue.processed + MAX_EVENTS;
    this.#deadline = new Deadline(plan, queue);
    queue.watch(this.#deadline);
    this.#probe = this.#cluster.settle();
    this.#check(this.#deadline);
  }

  onEvent(_at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'voteChanged') this.#onVote(party, event);
    else if (event.type === 'exited') this.#exited.add(party);
    else if (event.type === 'started') this.#exited.delete(party);
    if (event.type !== 'roundStarted') return;
    this.#votes.delete(party);
    this.#deadline?.onAttempt(party);
  }

  /** A server's votes should only get better, so a repeated vote counts as a new attempt to elect (ZOOKEEPER-1419). */
  #onVote(party: Party, { round, leader, peerEpoch, zxid }: EventOf<'voteChanged'>): void {
    this.#lastVote = this.#cluster.queue.processed;
    const votes = this.#votes.getOrInsertComputed(party, () => new Set<string>());
    const vote = [round, leader, peerEpoch, zxid].join();
    if (votes.has(vote)) this.#deadline?.onAttempt(party);
    votes.add(vote);
  }

  /** Why a server cannot be up; undefined if it is up or could be. */
  #absenceOf(server: Server): Absence | undefined {
    if (server.isUp) return undefined;
    if (server.isLost) return { kind: 'lost' };
    if (!this.#exited.has(server.party) || server.refusal === undefined) return undefined;
    return { kind: 'refuses', reason: server.refusal };
  }

  /** Why the run need not settle: the servers that can be up are no quorum. Undefined if it must settle. */
  get #exemption(): string | undefined {
    const { processes } = this.#cluster;
    if (processes.isQuorum(this.#available)) return undefined;
    const texts = processes.servers.flatMap((server) => {
      const absence = this.#absenceOf(server);
      return absence === undefined ? [] : [`${server.name} ${absenceText(absence)}`];
    });
    return texts.length === 0
      ? 'no quorum is possible with these groups and weights'
      : `no quorum can start: ${texts.join(', ')}`;
  }

  /** The state of the ensemble at the end of the run, for the checkers. */
  get finalState(): FinalState {
    const { queue, processes } = this.#cluster;
    const servers = processes.servers.map((server) => finalServer(server, this.#absenceOf(server)));
    return { at: queue.now, servers, excuse: this.#exemption, notJudged: this.#notJudged };
  }

  get liveness(): Liveness {
    const exemption = this.#exemption;
    const writtenAt = this.#probe?.writtenAt ?? micros(Infinity);
    if (
      writtenAt > (this.#notJudged?.at ?? this.#cluster.queue.now) ||
      this.#cluster.processes.leader() === undefined
    )
      return { live: false, ...(exemption !== undefined && { excuse: exemption }) };
    const late = this.#waitedFor && {
      late: { ms: toMs(micros(writtenAt - this.#beganAt)), waitedFor: this.#waitedFor },
    };
    return { live: true, atMs: toMs(writtenAt), ...late };
  }

  /** The servers that are up or could be. */
  get #available(): readonly Server[] {
    return this.#cluster.processes.servers.filter((server) => this.#absenceOf(server) === undefined);
  }

  #check(deadline: Deadline): void {
    const { queue, processes } = this.#cluster;
    // A server that exits over an earlier fault is started again. A server that was paused may only now learn of a
    // failed write, and a listener exits a second after its last attempt to bind.
    for (const server of processes.servers) if (server.exitedOverDisk || server.exitedOverName) server.boot();
    this.#explainLateWrite(deadline);
    if (this.#isReached()) {
      this.#record('settlingReached');
      this.#notJudged = this.#spedUp;
      this.isOver = true;
    } else if (this.#isHopeless() || !this.#goOn(deadline)) {
      this.isOver = true;
    } else {
      queue.schedule(micros(queue.now + fromMs(CHECK_INTERVAL_MS)), () => this.#check(deadline));
    }
  }

  /**
   * Whether to keep waiting. When the time is up, it may make all work fast and restart the deadline, but only once.
   */
  #goOn(deadline: Deadline): boolean {
    const { queue, plan, processes } = this.#cluster;
    const isStorm =
      queue.processed - Math.max(this.#eventsBefore, this.#lastVote) >= processes.traits.maxEventsOfStorm;
    const isUsedUp = isStorm || queue.processed >= this.#lastEvent;
    if (!isUsedUp && !deadline.hasPassed) return true;
    const waitsForTcp = isUsedUp && deadline.owes('retransmission');
    const waitedFor = waitsForTcp ? 'retransmission' : deadline.waitedFor(micros(queue.now - this.#beganAt));
    const isElecting = queue.processed - this.#lastVote < FAST_EVENTS / 2;
    if (isUsedUp && (waitsForTcp || !isElecting)) {
      this.#notJudged = { at: this.#spedUp?.at ?? queue.now, waitedFor, end: 'limit' };
      return false;
    }
    if (this.#spedUp !== undefined || !(isUsedUp || deadline.wasSlow)) return false;
    this.#spedUp = { at: queue.now, waitedFor, end: 'settled' };
    this.#lastEvent = Math.max(this.#lastEvent, queue.processed + FAST_EVENTS);
    queue.hurry(fastWork(plan));
    deadline.restart();
    return true;
  }

  /** Notes what delayed the probe's write, if that took longer than the probe needs to try all servers. */
  #explainLateWrite(deadline: Deadline): void {
    const took = micros((this.#probe?.writtenAt ?? 0) - this.#beganAt);
    if (took > fromMs(PROBE_TIMEOUT_MS)) this.#waitedFor ??= deadline.waitedFor(took);
  }

  #isReached(): boolean {
    return this.#probe?.writtenAt !== undefined && isSettled(this.#cluster.processes, this.#awaited);
  }

  /** The servers that are up or could be, without those that cannot find the others. */
  get #awaited(): readonly Server[] {
    const running = this.#available.flatMap((server) => {
      const view = server.peer?.view;
      return view
        ? [{ server, sid: server.sid, serving: view.isServing, isStandalone: view.isStandalone }]
        : [];
    });
    const { processes } = this.#cluster;
    const inTouch = serversInTouch(running, ({ server }, ...sids) => processes.findsLeader(server, ...sids));
    return this.#available.filter(({ isUp, sid }) => !isUp || inTouch.has(sid));
  }

  /** No quorum can start, and no server still believes that it is in one. */
  #isHopeless(): boolean {
    const { processes } = this.#cluster;
    return (
      !processes.isQuorum(this.#available) &&
      processes.servers.every((server) => server.peer?.view.isServing !== true)
    );
  }

  #record(type: 'settlingBegan' | 'settlingReached'): void {
    this.#cluster.trace.record(this.#cluster.queue.now, ENVIRONMENT, { type });
  }
}

function finalServer(server: Server, absence: Absence | undefined): FinalServer {
  const view = server.peer?.view;
  return {
    sid: server.sid,
    up: server.isUp,
    serving: view?.isServing ?? false,
    isStandalone: view?.isStandalone,
    state: view?.serverState ?? 'DOWN',
    zabState: view?.zabState ?? 'DOWN',
    lastZxid: view?.lastProcessedZxid ?? NO_TXNS,
    digest: view?.digest ?? 0,
    absence,
  };
}

const absenceText = (absence: Absence): string =>
  absence.kind === 'lost' ? 'is lost for good' : `refuses to start (${absence.reason})`;

/** Whether all these servers are up, serve clients under one leader, and have the same tree. */
export function isSettled(processes: Processes, servers: readonly Server[] = processes.servers): boolean {
  const leader = processes.leader();
  if (leader === undefined) return false;
  return servers.every((server) => isServing(server, leader) && hasTreeOf(server, leader));
}

/** A leading server other than `leader` does not count, because it has been replaced and does not know it yet. */
function isServing(server: Server, leader: Server): boolean {
  const view = server.peer?.view;
  return view?.isServing === true && (server === leader || view.serverState !== 'LEADING');
}

/** The zxids may differ before the leader's first proposal, because its last zxid is (epoch, 0) until then. */
function hasTreeOf(server: Server, leader: Server): boolean {
  const mine = server.peer?.view;
  const theirs = leader.peer?.view;
  if (theirs === undefined || mine?.digest !== theirs.digest) return false;
  return mine.lastProcessedZxid === theirs.lastProcessedZxid || isEpochStart(theirs.lastProcessedZxid);
}
