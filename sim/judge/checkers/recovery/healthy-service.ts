import type { ServerState } from '../../../../protocol/packets.ts';
import { epochOf, type Zxid } from '../../../../protocol/zxid.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import { type Party, partySid } from '../../../model/trace/party.ts';
import { ContextReader } from '../checker.ts';
import type { CheckerContext } from '../state/context.ts';
import type { EventHandlers } from '../trace-reader.ts';

/** Knows how well servers serve: since when, under which leader, and whether they apply what is proposed. */
export class HealthyService extends ContextReader {
  readonly handlers: EventHandlers = {
    started: (party) => void this.#states.set(party, 'LOOKING'),
    state: (party, { to }) => void this.#states.set(party, to),
    established: (party, { epoch }) => void this.#leaders.set(party, epoch),
    serving: (party) => void this.#owed.delete(party),
    proposed: (_party, { txn: { zxid } }, since) => {
      for (const [server, { epoch }] of this.context.servers.serving)
        if (epoch === epochOf(zxid))
          this.#owed.getOrInsertComputed(server, () => ({ zxid, since })).zxid = zxid;
    },
    applied: (party, { txn }, at) => {
      const owed = this.#owed.get(party);
      if (owed === undefined) return;
      this.#appliedAt.set(party, at);
      if (txn.zxid >= owed.zxid) this.#owed.delete(party);
      else owed.since = at;
    },
    packets: ['PING', 'PROPOSAL', 'ACK'],
    delivered: (party, { from }, at) =>
      void this.#heardAt.getOrInsertComputed(party, () => new Map()).set(from, at),
  };
  /** syncLimit ticks. */
  readonly #patience: Micros;
  readonly #states = new Map<Party, ServerState>();
  /** By server: the last epoch that it has led. */
  readonly #leaders = new Map<Party, number>();
  /** By server: the last proposal that it has yet to apply, and since when it has made no progress towards it. */
  readonly #owed = new Map<Party, { zxid: Zxid; since: Micros }>();
  /** By server: when it last applied a txn that was proposed while it served. */
  readonly #appliedAt = new Map<Party, Micros>();
  /** By receiver and sender: when the last packet arrived. */
  readonly #heardAt = new Map<Party, Map<Party, Micros>>();

  constructor(context: CheckerContext, patience: Micros) {
    super(context);
    this.#patience = patience;
  }

  /** Since when all these servers have served in the same epoch. Undefined if they do not all serve in one epoch. */
  servedSince(servers: readonly Party[]): Micros | undefined {
    const services = servers.flatMap((server) => this.context.servers.service(server) ?? []);
    const isWhole =
      services.length === servers.length && services.every(({ epoch }) => epoch === services[0]?.epoch);
    return isWhole ? micros(Math.max(...services.map(({ since }) => since))) : undefined;
  }

  absent(servers: readonly Party[]): readonly Party[] {
    return servers.filter((server) => !this.context.servers.isServing(server));
  }

  /** Whether some of the servers do not serve, and all of those are LOOKING. */
  waitsForVotes(servers: readonly Party[]): boolean {
    const absent = this.absent(servers);
    return absent.length > 0 && absent.every((server) => this.#states.get(server) === 'LOOKING');
  }

  /** The serving servers that for syncLimit ticks have applied no pending proposal, or not heard from their leader. */
  stuck(servers: readonly Party[]): readonly Party[] {
    const { now, servers: states } = this.context;
    return servers.filter((server) => {
      const service = states.service(server);
      if (service === undefined) return false;
      const state = this.#states.get(server);
      const isLearner = state === 'FOLLOWING' || state === 'OBSERVING';
      const heardAt = isLearner
        ? Math.max(service.since, ...(this.#heardAt.get(server)?.values() ?? []))
        : now;
      return now - Math.min(heardAt, this.#owed.get(server)?.since ?? now) > this.#patience;
    });
  }

  haveApplied(servers: readonly Party[], since: Micros): boolean {
    return servers.every((server) => (this.#appliedAt.get(server) ?? -1) >= since);
  }

  /** A server that has led from `since` on, and has exchanged packets with a quorum in the last syncLimit ticks. */
  steadyLeader(since: Micros): Party | undefined {
    const { servers, quorums, now } = this.context;
    const hasHeard = (to: Party, from: Party): boolean =>
      now - (this.#heardAt.get(to)?.get(from) ?? -Infinity) <= this.#patience;
    const isSteady = ([leader, epoch]: readonly [Party, number]): boolean => {
      const service = servers.service(leader);
      if (service?.epoch !== epoch || service.since > since) return false;
      return quorums.isQuorum(
        (sid) => sid === partySid(leader) || (hasHeard(leader, sid) && hasHeard(sid, leader)),
      );
    };
    return [...this.#leaders].find(isSteady)?.[0];
  }
}
