/**
 * Notices when a run reaches maxCnxns, the limit on all client connections of a server. Simulated servers don't have
 * that limit, so they go on to accept a client that real servers would refuse.
 */
import { pairsIn } from '../../protocol/other-lines.ts';
import { type EventHandlers, SelectiveReader } from '../judge/checkers/trace-reader.ts';
import type { PartOutcome } from '../model/trace/outcome.ts';
import { clientIndex, isClient, type Party } from '../model/trace/party.ts';
import { SimulatedServer } from '../world/process/simulated-server.ts';
import type { Cluster } from './cluster.ts';
import { leftOut } from './left-out.ts';

const KEY = 'maxCnxns';

/** Reports the setting maxCnxns as not tested if it would have made a server refuse a connection. */
export class TotalConnections extends SelectiveReader {
  readonly handlers: EventHandlers = {
    connected: (party, { to }) => {
      // The client that probes the ensemble after the scenario isn't in the plan.
      if (isClient(to) && clientIndex(to) < this.#cluster.plan.clients.length) this.#onAccepting(party);
    },
  };
  readonly #cluster: Cluster;
  #refusal: string | undefined = undefined;

  constructor(cluster: Cluster) {
    super();
    this.#cluster = cluster;
  }

  get outcomes(): readonly PartOutcome[] {
    const part = { kind: 'setting', name: KEY } as const;
    return this.#refusal === undefined ? [] : leftOut(this.#cluster.plan, part, this.#refusal);
  }

  /** ServerCnxnFactory.limitTotalNumberOfCnxns. The server doesn't count the new connection yet. */
  #onAccepting(party: Party): void {
    const server = this.#cluster.processes.serverOf(party);
    if (!(server instanceof SimulatedServer) || !server.config.otherLines.includes(KEY)) return;
    const limit = Number(pairsIn(server.config.otherLines).get(KEY));
    if (limit > 0 && (server.peer?.aliveConnections ?? 0) >= limit)
      this.#refusal ??= `${server.name} accepted more than ${limit} connections, which a real server would refuse`;
  }
}
