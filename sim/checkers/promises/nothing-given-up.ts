import { ErrorCode } from '../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import type { HealthyPlan } from '../../plan/plan.ts';
import { clientIndex, clientParty, serverParty, type Party } from '../../trace/party.ts';
import type { EventOf } from '../../trace/trace-events.ts';
import { PromiseChecker, type EventHandlers } from '../checker.ts';
import type { CheckerContext } from '../context.ts';
import { Health } from './health/health.ts';
import { HEALTHY_PROMISE } from '../promise-names.ts';
import { Recoveries } from './health/recoveries.ts';
import { UnusedContainers } from './health/unused-containers.ts';
import * as rules from '../rules/nothing-given-up.ts';
import type { Violation } from '../rule.ts';

/** ClientCnxn sleeps up to a second before each attempt to connect, and 100 ms after it. */
const ATTEMPT: Micros = fromMs(1100);
/** ClientCnxnSocketNIO.cleanup sleeps this long, so an application hears only then that its client has given up. */
const CLEANUP: Micros = fromMs(100);

interface Client {
  /** The server to which the client has a TCP connection. */
  reached: Party | undefined;
  /** Undefined while the client has no connection, or one that it may lose. */
  connection: Connection | undefined;
  sessionId: SessionId;
  /**
   * The client's next connection may end: its session has expired, or a server that it has left may still claim the
   * session.
   */
  isDoomed: boolean;
  /** Operations without an answer. */
  open: number;
  /** The time of the client's last answer, or of its first request after it had none open. */
  waitsSince: Micros;
  /** The client has tried only servers that were down since this time. */
  searchesSince: Micros | undefined;
}

interface Connection {
  readonly server: Party;
  /** When the server got the connect request. */
  readonly since: Micros;
  isAnswered: boolean;
}

/**
 * Promise: while nothing fails, no leader steps down, no learner is dropped, no client is refused or disconnected, and
 * answers come in time. After a single crash or start, servers and clients are back in time. The leader deletes
 * unused containers in time.
 * Source: the meaning of syncLimit and of the session timeout in ZooKeeper's guides. Only a run that calls itself
 * `healthy` has this promise, because a slow network or too much load is a reason to give up.
 * Reads: the roles of servers, the connections and answers of clients, and faults.
 * Cost: one map operation per packet, answer and applied txn.
 * Allowed: the consequences of a crash, of a dropped client and of the last zxid of an epoch; a server refuses a client
 * that has seen a later zxid, or an operation that its release does not have. A delay that is shorter than all timeouts
 * permits only late answers.
 * Not looked at: anything after a longer delay, a fault of another kind or a reconfiguration; the first election, and
 * how long one takes that splits; servers that have served for less than `answersWithin`; clients with code of their
 * own; znodes with a TTL; the containers of a server that has no learners.
 * Planted defects: 'idle leader steps down', 'busy follower dropped', 'moved session refused', 'ping not answered',
 * 'commit waits for the next one'. They are in the test of this file.
 */
export class NothingGivenUp extends PromiseChecker {
  readonly name = HEALTHY_PROMISE;
  readonly handlers: EventHandlers = {
    fault: (_party, event) => {
      this.#health.onFault(event);
      if (event.kind === 'disconnect') for (const party of event.struck) this.#exempt(party);
    },
    faultEnded: (_party, event) => this.#health.onFaultEnded(event),
    established: (party, { epoch }) => this.#health.onEstablished(party, epoch),
    epochWritten: (_party, { epoch }) => this.#health.onEpochWritten(epoch),
    proposed: (_party, event) => this.#health.onProposed(event),
    serving: (party, { lastZxid }) => {
      this.#trees.set(party, lastZxid);
      this.#onServing(party);
    },
    voteChanged: (party, { leader, round }) => this.#recoveries.onVote(party, serverParty(leader), round),
    elected: (party, { leader, path }) => {
      if (path !== 'looking') return;
      this.#hasToldInTime(party, serverParty(leader));
      this.#recoveries.onElected(party, serverParty(leader));
    },
    recovered: (party) => this.#recoveries.onRecovered(party),
    applied: (party, { txn }) => void this.#trees.set(party, txn.zxid),
    stoppedServing: (party, { reason }) =>
      this.#onStopped(party, rules.stoppedServing.with({ server: party, reason })),
    exited: (party, { reason }) => {
      this.#onStopped(party, rules.exited.with({ server: party, reason }));
      this.#recoveries.onExited(party);
    },
    crashed: (party) => {
      this.#onGone(party);
      this.#recoveries.onCrashed(party);
      this.#exempt(party);
      const client = this.#clients.get(party);
      if (client !== undefined) Object.assign(client, { open: 0, searchesSince: undefined });
    },
    learnerDropped: (party, { learner, reason }) => {
      const server = serverParty(learner);
      this.#judge(server, this.now, [party], rules.learnerDropped.with({ leader: party, server, reason }));
    },
    delivered: (party, event) => this.#onDelivered(party, event),
    connected: (party, { to }) => {
      this.#setReached(party, to);
      this.#recoveries.onConnected(party, to);
    },
    disconnected: (party, { from }) => {
      this.#setReached(party, undefined);
      const connection = this.#clients.get(party)?.connection;
      if (connection?.server !== from) return;
      const rule = connection.isAnswered ? rules.connectionClosed : rules.clientRefused;
      this.#onLost(party, rule.with({ server: from, client: party }));
    },
    connectFailed: (party) => this.#onConnectFailed(party),
    keeperState: (party, event) => this.#onKeeperState(party, event),
    sessionExpired: (_party, event) => this.#onExpired(event),
    invoked: (party, { body }) => {
      const client = this.#clients.get(party);
      if (client === undefined) return;
      if (client.open++ === 0) client.waitsSince = this.now;
      if (body.op !== 'closeSession') return;
      client.isDoomed = true;
      client.connection = undefined;
    },
    answered: (party) => this.#onAnswered(party),
  };
  readonly #health: Health;
  readonly #recoveries: Recoveries;
  readonly #containers: UnusedContainers;
  readonly #answersWithin: Micros;
  /** The last txn in the tree of each server. */
  readonly #trees = new Map<Party, Zxid>();
  readonly #clients = new Map<Party, Client>();

  constructor(context: CheckerContext, healthy: HealthyPlan) {
    super(context);
    this.#health = new Health(context, healthy);
    this.#answersWithin = fromMs(healthy.answersWithinMs);
    this.#recoveries = new Recoveries(context, this.#answersWithin);
    this.#containers = new UnusedContainers(context, this.#answersWithin);
    for (const [index, { code, external }] of context.plan.clients.entries())
      if (code === undefined && external === undefined)
        this.#clients.set(clientParty(index), {
          reached: undefined,
          connection: undefined,
          sessionId: NO_SESSION,
          isDoomed: false,
          open: 0,
          waitsSince: 0,
          searchesSince: undefined,
        });
  }

  #onStopped(server: Party, violation: Violation): void {
    this.#judge(server, this.now, [], violation);
    this.#onGone(server);
    this.#recoveries.onStopped();
  }

  /** The clients of this server may lose their connections. A paused one may notice only when it serves again. */
  #onGone(server: Party): void {
    for (const [party, { connection }] of this.#clients)
      if (connection?.server === server) this.#exempt(party);
  }

  /** A server must send its new vote at once. Otherwise the candidate waits until somebody repeats a vote. */
  #hasToldInTime(voter: Party, candidate: Party): void {
    const votedAt = this.#recoveries.untoldVoteAt(voter, candidate);
    if (votedAt === undefined || !this.#health.isUndisturbedSince(votedAt)) return;
    this.fail(
      { from: votedAt, parties: [voter, candidate] },
      rules.lateVote.with({ voter, candidate, votedAt }),
    );
  }

  #deletesContainers(leader: Party): void {
    const overdue = this.#containers.overdue();
    if (overdue === undefined || !this.#health.isUndisturbedSince(overdue.since)) return;
    this.#judge(leader, overdue.since, [], rules.containerKept.with({ server: leader, ...overdue }));
  }

  #onServing(server: Party): void {
    const late = this.#recoveries.onServing(server);
    if (late !== undefined && this.#health.isUndisturbedSince(late.cause.at))
      this.fail(
        { from: late.cause.at, parties: this.context.quorums.voters.map(serverParty) },
        rules.lateRecovery.with(late),
      );
  }

  /** A contradiction if the server has been healthy since before `from`. */
  #judge(server: Party, from: Micros, others: readonly Party[], violation: Violation): void {
    if (this.#health.hasServedSince(server, from - this.#answersWithin))
      this.fail(
        {
          from: Math.max(0, this.now - fromMs(this.context.plan.ensemble.tickTime)),
          parties: [server, ...others],
        },
        violation,
      );
  }

  #setReached(party: Party, server: Party | undefined): void {
    const client = this.#clients.get(party);
    if (client !== undefined) client.reached = server;
  }

  #exempt(party: Party): void {
    const client = this.#clients.get(party);
    if (client === undefined) return;
    client.reached = undefined;
    if (client.connection?.isAnswered === false) client.isDoomed = true;
    client.connection = undefined;
  }

  #onDelivered(party: Party, { from, packet }: EventOf<'delivered'>): void {
    if (packet.type === 'connectRequest') {
      const client = this.#clients.get(from);
      if (client === undefined) return;
      client.searchesSince = undefined;
      const isBehind = packet.lastZxidSeen > (this.#trees.get(party) ?? 0);
      // A server that was paused reads the requests of connections that have ended.
      const isLeft = client.reached !== party;
      client.isDoomed ||= isLeft;
      client.connection =
        isBehind || isLeft ? undefined : { server: party, since: this.now, isAnswered: false };
    } else if (packet.type === 'notification') {
      if (serverParty(packet.leader) === party) this.#hasToldInTime(from, party);
      this.#recoveries.onNotification(party, from, serverParty(packet.leader));
    } else if (packet.type === 'PING') {
      if (this.#health.isLeader(party)) this.#deletesContainers(party);
    } else if (packet.type === 'reply' && packet.err === ErrorCode.UNIMPLEMENTED) {
      this.#exempt(party);
    }
  }

  /** The Java client tries its servers in turn. */
  #onConnectFailed(party: Party): void {
    const [client, plan] = [this.#clients.get(party), this.context.plan.clients[clientIndex(party)]];
    if (client === undefined || plan === undefined || plan.library !== undefined) return;
    client.searchesSince ??= this.now;
    const from = this.now - (plan.servers.length + 1) * (ATTEMPT + this.#answersWithin);
    if (client.searchesSince > from || !this.#health.isUndisturbedSince(from)) return;
    for (const server of plan.servers.map(serverParty))
      this.#judge(
        server,
        from,
        [party],
        rules.serverNotTried.with({ server, client: party, searched: this.now - client.searchesSince }),
      );
  }

  #onKeeperState(party: Party, { state, sessionId, reason }: EventOf<'keeperState'>): void {
    const client = this.#clients.get(party);
    const connection = client?.connection;
    // A client whose session has expired begins again, with its servers in another order.
    if (client !== undefined && state === 'Expired') client.searchesSince = undefined;
    if (state !== 'SyncConnected') this.#setReached(party, undefined);
    if (client === undefined || connection === undefined) return;
    if (state === 'SyncConnected') return this.#onConnected(client, connection, sessionId);
    // Whether a server was right to say that a session has expired is a matter of `sessions-and-ephemerals`.
    if (
      state === 'Disconnected' &&
      (connection.isAnswered || this.#isLate(connection.since, this.now - CLEANUP))
    )
      this.#onLost(party, rules.serverGivenUp.with({ server: connection.server, client: party, reason }));
    this.#exempt(party);
  }

  #onConnected(client: Client, connection: Connection, sessionId: SessionId): void {
    this.pass();
    connection.isAnswered = true;
    if (client.isDoomed) client.connection = undefined;
    client.isDoomed = false;
    client.sessionId = sessionId;
    client.waitsSince = this.now;
  }

  #onLost(party: Party, violation: Violation): void {
    const client = this.#clients.get(party);
    if (client?.connection === undefined) return;
    const { server, since, isAnswered } = client.connection;
    if (!client.isDoomed) this.#judge(server, isAnswered ? this.now : since, [party], violation);
    this.#exempt(party);
  }

  /** A session may expire while its client is away, and the client may be back before the servers have closed it. */
  #onExpired({ sessionId, timeOut }: EventOf<'sessionExpired'>): void {
    for (const client of this.#clients.values()) {
      const { connection } = client;
      if (client.sessionId !== sessionId || this.now - (connection?.since ?? this.now) > fromMs(timeOut))
        continue;
      client.isDoomed = connection?.isAnswered !== true;
      client.connection = undefined;
    }
  }

  #onAnswered(party: Party): void {
    const client = this.#clients.get(party);
    if (client === undefined) return;
    const { connection, waitsSince } = client;
    client.open--;
    client.waitsSince = this.now;
    if (connection?.isAnswered !== true) return;
    if (!this.#isLate(waitsSince)) return this.pass();
    const { server } = connection;
    const facts = { server, client: party, waited: this.now - waitsSince, allowed: this.#answersWithin };
    this.#judge(server, waitsSince, [party], rules.lateAnswer.with(facts));
  }

  #isLate(since: Micros, until = this.now): boolean {
    return until - Math.max(since, this.#health.delayedUntil) > this.#answersWithin;
  }
}
