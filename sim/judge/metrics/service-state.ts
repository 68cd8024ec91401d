import { isStandalone } from '../../../protocol/config.ts';
import { sendsAsync } from '../../../protocol/learner/leader-output.ts';
import { formatZxid, type Zxid } from '../../../protocol/zxid.ts';
import type { Injection } from '../../world/faults/fault-runner.ts';
import type { Client, Processes } from '../../world/process/processes.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Endpoint } from '../../world/network/machine.ts';
import type { Network } from '../../world/network/network.ts';
import type { RequestKind, RunPlan } from '../../model/plan/plan.ts';
import type { ObservedPeer, Server } from '../../world/process/server.ts';
import type { Obstacle, Limit } from '../../model/trace/result.ts';
import { Reach } from './reach.ts';

/** The parts of a running cluster that metrics read. They change none of them. */
export interface ObservedCluster {
  readonly plan: RunPlan;
  readonly queue: { readonly now: Micros };
  readonly network: Network;
  readonly processes: Processes;
  readonly faults: { readonly injections: readonly Injection[] };
}

/** A server whose process runs. */
type Running = Server & { readonly peer: ObservedPeer };

/** A leader that can commit writes, and the servers that serve with it. Only a split brain has several sides. */
export interface Side {
  readonly leader: Running;
  readonly learners: readonly Running[];
  /** The leader and the followers that log its proposals. */
  readonly logging: readonly Running[];
}

/** Whether these servers are a quorum of the members that this leader knows. Other servers may know other members. */
export function isQuorumOf({ peer }: Running, servers: readonly Server[]): boolean {
  const sids = new Set(servers.map(({ sid }) => sid));
  return peer.verifiers.every((verifier) => verifier.containsQuorum(sids));
}

/** Why a client cannot write, and why it cannot read. Undefined means that it can. */
export interface ClientService {
  readonly writes: Obstacle | undefined;
  readonly reads: Obstacle | undefined;
  /** Present if a limit makes the client's servers refuse its connections. */
  readonly limit?: Limit | undefined;
}

/** What the earlier connections of a client have shown. See `ClientLimits`. */
interface ClientHistory {
  readonly zxidSeen: Zxid;
  readonly isLooping: boolean;
}

const SERVED: ClientService = { writes: undefined, reads: undefined };

/**
 * Tells whether a write could be committed at this moment, and whether each client could be served. That follows from
 * the state of servers, disks and connections, so it does not matter whether any request is sent. Latency is no outage:
 * a slow disk serves, a stalled one does not. Reading the state changes nothing in the run.
 */
export class ServiceState {
  readonly #processes: Processes;
  readonly #network: Network;
  readonly #reach: Reach;
  /** Whether the plan has only a standalone server. */
  readonly #isAlone: boolean;
  readonly #serverAt: ReadonlyMap<string, Server>;
  readonly #serversOf = new Map<Client['servers'], readonly Server[]>();
  sides: readonly Side[] = [];
  /** Why no write can be committed. */
  writes: Obstacle | undefined;
  /** Why no server answers reads. */
  reads: Obstacle | undefined;

  constructor({ plan, processes, network, faults }: ObservedCluster) {
    this.#reach = new Reach(
      network,
      processes.clients.map(({ party }) => party),
      faults.injections,
    );
    this.#isAlone = isStandalone(plan.ensemble);
    this.#processes = processes;
    this.#network = network;
    this.#serverAt = new Map(processes.servers.map((server) => [server.addressOf('client'), server]));
  }

  /** Samples the servers. All other fields and methods describe the moment of the last call. */
  update(): void {
    const running = this.#processes.servers.filter(isRunning);
    const leaders = running.filter(({ peer }) => isServingLeader(peer) && !peer.refusesToCommit);
    const all = leaders.map((leader) => this.#sideOf(leader, running));
    this.sides = all.filter(({ leader, logging }) => isQuorumOf(leader, logging));
    this.writes = this.sides.length === 0 ? this.#whyNoWrites(all, running) : undefined;
    this.reads = running.some(
      (server) => server.peer.isServing && !isBlocked(server) && !this.#isStuck(server),
    )
      ? undefined
      : this.writes;
  }

  /** How long an fsync typically takes for a quorum, in a split brain for the slowest. Undefined without a quorum. */
  get fsyncMs(): number | undefined {
    return this.sides.length === 0 ? undefined : Math.max(...this.sides.map(fsyncMsOf));
  }

  /** Why the client cannot write or read, or undefined if it needs no service. */
  of(client: Client, { zxidSeen, isLooping }: ClientHistory): ClientService | undefined {
    const { demand } = client;
    if (demand === 'nothing') return undefined;
    if (demand === 'gaveUp') return { writes: 'gaveUp', reads: 'gaveUp' };
    if (isLooping) return { writes: this.writes ?? 'refused', reads: this.reads ?? 'refused' };
    const { connection } = client;
    const server = connection && this.#reached('endpoint' in client ? client.endpoint : client, connection);
    if (server === undefined) {
      // PERF: while no server serves, it doesn't matter why a client has no connection.
      if (this.reads !== undefined) return { writes: this.writes, reads: this.reads };
      const why = this.#whyNotConnected(client, zxidSeen);
      const limit = why === 'refused' ? this.#refusingLimit(client, zxidSeen) : undefined;
      return { writes: this.writes ?? why, reads: why, limit };
    }
    if (isBlocked(server)) return BLOCKED;
    if (this.#isStuck(server)) return { writes: this.writes ?? 'detection', reads: 'unanswered' };
    if (server.peer.isServing) return this.#isLinkedToLeader(server) ? SERVED : this.#onlyReads('detection');
    return server.peer.isReadOnly ? this.#onlyReads('serverLooking') : NOT_NOTICED;
  }

  /**
   * Whether a learner answers no reads either, because it has filled its socket to a leader that doesn't read. A full
   * socket that keeps draining is only latency.
   */
  #isStuck(server: Running): boolean {
    const { leaderConnection } = server.peer;
    const socket = leaderConnection && this.#network.socketOf(server, leaderConnection);
    if (!socket || !socket.isBlocked || this.#leaderOf(server) !== undefined) return false;
    return !sendsAsync(server.config, server.version);
  }

  #onlyReads(why: Obstacle): ClientService {
    return { writes: this.writes ?? why, reads: undefined };
  }

  // ------------------------------------------------------------------------------------- the ensemble

  /** Tells why no client can reach the servers that serve, whatever its connect string is. Undefined if one can. */
  whyOutOfReach(kind: RequestKind): 'network' | 'refused' | undefined {
    const inReach = this.#processes.servers
      .filter(isRunning)
      .filter((server) => (kind === 'writes' ? this.#isLinkedToLeader(server) : server.peer.isServing))
      .filter(({ party }) => this.#reach.isInReach(party));
    if (inReach.length === 0) return 'network';
    return inReach.every(({ party }) => this.#network.isBlocked(party, 'client')) ? 'refused' : undefined;
  }

  #sideOf(leader: Running, running: readonly Running[]): Side {
    const learners = running.filter((server) => server.peer.isServing && this.#leaderOf(server) === leader);
    return { leader, learners, logging: votersOf({ leader, learners }).filter(canLog) };
  }

  /** The leader that a learner is connected to, if both hear each other. */
  #leaderOf(server: Running): Running | undefined {
    const { leaderConnection } = server.peer;
    const master = leaderConnection && this.#reached(server, leaderConnection);
    const isObserverMaster =
      server.peer.serverState === 'OBSERVING' && master?.peer.serverState === 'FOLLOWING';
    return isObserverMaster ? this.#leaderOf(master) : master;
  }

  #reached(from: Endpoint, connection: NonNullable<Client['connection']>): Running | undefined {
    const party = this.#network.reachedThrough(from, connection);
    const server = party === undefined ? undefined : this.#processes.serverOf(party);
    return server !== undefined && isRunning(server) ? server : undefined;
  }

  #isLinkedToLeader(server: Running): boolean {
    return this.sides.some(({ leader, learners }) => server === leader || learners.includes(server));
  }

  #whyNoWrites(sides: readonly Side[], running: readonly Running[]): Obstacle {
    if (sides.some((side) => isQuorumOf(side.leader, votersOf(side)))) return 'disk';
    const isAble = (server: Running): boolean =>
      this.#processes.isQuorum(this.#reachableFrom(server, running));
    const hasAble = (fits: (server: Running) => boolean): boolean =>
      running.some((one) => fits(one) && isAble(one));
    if (!running.some(isAble)) return this.#isAlone ? 'serversDown' : 'noQuorum';
    const loaded = running.filter(({ isLoading }) => !isLoading);
    if (!loaded.some((server) => this.#processes.isQuorum(this.#reachableFrom(server, loaded))))
      return 'loading';
    // A standalone server that has loaded its data, but does not serve yet, is still writing its snapshot.
    if (hasAble(({ peer }) => peer.view.isStandalone)) return 'disk';
    if (hasAble((server) => isLeading(server) && !server.peer.isServing)) {
      const rest = running.filter((server) => !this.#network.waitsAtOldAddress(server, 'quorum'));
      const isAstray = rest.length < running.length && !this.#processes.isQuorum(rest);
      return isAstray ? 'oldAddress' : 'synchronization';
    }
    if (hasAble(isLooking)) return 'election';
    return 'detection';
  }

  #reachableFrom(server: Running, running: readonly Running[]): readonly Running[] {
    return running.filter(
      (other) => other === server || this.#network.isOpenBetween(server.party, other.party),
    );
  }

  // ------------------------------------------------------------------------------------- a client

  #whyNotConnected(client: Client, zxidSeen: Zxid): Obstacle {
    if (client.connection !== undefined) return 'detection';
    // PERF: each search stops at the first server that fits, which is usually the first in the list.
    const known = this.#known(client);
    if (!known.some(isRunning)) return 'serversDown';
    const has = (fits: (server: Running) => boolean): boolean =>
      known.some((server) => isRunning(server) && fits(server) && this.#reaches(client, server));
    if (has((one) => one.peer.isServing && !this.#refuses(one, client) && !isBehind(one, zxidSeen)))
      return 'connection';
    if (has(({ peer }) => peer.isServing)) return 'refused';
    if (has(({ isLoading }) => !isLoading)) return 'serverLooking';
    return has(() => true) ? 'loading' : 'network';
  }

  #known(client: Client): readonly Server[] {
    return this.#serversOf.getOrInsertComputed(client.servers, this.#serversAt);
  }

  readonly #serversAt = (addresses: Client['servers']): readonly Server[] =>
    addresses.flatMap((address) => this.#serverAt.get(address) ?? []);

  #reaches({ party }: Client, server: Server): boolean {
    return this.#network.isOpenBetween(party, server.party);
  }

  #refuses({ party, peer }: Running, { host }: Client): boolean {
    return this.#network.isBlocked(party, 'client') || peer.isFullFor(host);
  }

  #refusingLimit(client: Client, zxidSeen: Zxid): Limit | undefined {
    const { host } = client;
    const servers = this.#known(client)
      .filter(isRunning)
      .filter((server) => server.peer.isServing && this.#reaches(client, server));
    const refused = { who: [client.name], others: servers.map(({ name }) => name) };
    if (servers.every((server) => isBehind(server, zxidSeen)))
      return { id: 'clientAhead', ...refused, detail: formatZxid(zxidSeen) };
    const full = servers.find(({ peer }) => peer.isFullFor(host));
    return full && { id: 'maxClientCnxns', ...refused, detail: host, limit: full.config.maxClientCnxns };
  }
}

/** The voters that get the leader's proposals, and whose acknowledgements reach it. */
const votersOf = ({ leader, learners }: Omit<Side, 'logging'>): readonly Running[] => [
  leader,
  ...learners.filter(({ peer }) => peer.serverState === 'FOLLOWING'),
];

/** How long an fsync typically takes on the fastest disks that are a quorum. */
function fsyncMsOf({ leader, logging }: Side): number {
  const { fsyncMs } = leader.disk;
  if (logging.every(({ disk }) => disk.fsyncMs === fsyncMs)) return fsyncMs;
  const byTime = logging.toSorted((a, b) => a.disk.fsyncMs - b.disk.fsyncMs);
  return byTime.find((_, index) => isQuorumOf(leader, byTime.slice(0, index + 1)))?.disk.fsyncMs ?? fsyncMs;
}

/** The client is connected to a server that has just stopped serving. */
const NOT_NOTICED: ClientService = { writes: 'detection', reads: 'detection' };

const BLOCKED: ClientService = { writes: 'disk', reads: 'disk' };

/** At a standalone server, reads wait behind a write that the disk does not complete. */
const isBlocked = ({ disk, peer }: Running): boolean => disk.isStuck && peer.view.isStandalone;
const isBehind = ({ peer }: Running, zxid: Zxid): boolean => peer.view.lastProcessedZxid < zxid;
const isRunning = (server: Server): server is Running => server.peer !== undefined && !server.isPaused;
const isLeading = ({ peer }: Running): boolean => peer.serverState === 'LEADING';
const canLog = ({ disk, peer }: Running): boolean => disk.isWorking && peer.isLogging;
const isLooking = ({ peer }: Running): boolean =>
  peer.serverState === 'LOOKING' || (peer.leaderConnection === undefined && !isServingLeader(peer));
const isServingLeader = (peer: ObservedPeer): boolean => peer.serverState === 'LEADING' && peer.isServing;
