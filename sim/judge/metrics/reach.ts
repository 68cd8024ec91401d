import type { Party } from '../../model/trace/party.ts';
import type { Injection } from '../../world/faults/fault-runner.ts';
import type { Network } from '../../world/network/network.ts';

/**
 * Tells whether any client can reach a server. A client that is cut off from everyone is ignored, as if it had
 * crashed, because it says nothing about the ensemble.
 *
 * An answer may take a look at every client, and it's needed after every event of a client. So answers are kept until a
 * link or an `isolate` fault changes.
 */
export class Reach {
  readonly #network: Network;
  readonly #clients: readonly Party[];
  readonly #injections: readonly Injection[];
  /** The `isolate` faults that were active at the last update. */
  #isolations: readonly Injection[] = [];
  #seenInjections = 0;
  #isolated: ReadonlySet<Party> = new Set();
  /** The clients that aren't isolated. */
  #askers: readonly Party[];
  #seenLinkChanges = 0;
  readonly #answers = new Map<Party, boolean>();

  /** `injections` is the run's list of faults, which grows. */
  constructor(network: Network, clients: readonly Party[], injections: readonly Injection[]) {
    this.#network = network;
    this.#clients = this.#askers = clients;
    this.#injections = injections;
  }

  /** Without any clients that count, every server is in reach unless it's isolated itself. */
  isInReach(server: Party): boolean {
    this.#update();
    return this.#answers.getOrInsertComputed(server, this.#find);
  }

  readonly #find = (server: Party): boolean =>
    !this.#isolated.has(server) &&
    (this.#askers.length === 0 || this.#askers.some((client) => this.#network.isOpenBetween(client, server)));

  #update(): void {
    const { linkChanges } = this.#network;
    if (linkChanges !== this.#seenLinkChanges) this.#answers.clear();
    this.#seenLinkChanges = linkChanges;
    const added = this.#injections.slice(this.#seenInjections).filter(isLastingIsolation);
    this.#seenInjections = this.#injections.length;
    if (added.length === 0 && this.#isolations.every(isLastingIsolation)) return;
    this.#isolations = [...this.#isolations.filter(isLastingIsolation), ...added];
    this.#isolated = new Set(this.#isolations.flatMap(({ targets }) => targets));
    this.#askers = this.#clients.filter((client) => !this.#isolated.has(client));
    this.#answers.clear();
  }
}

const isLastingIsolation = ({ entry, endedAt }: Injection): boolean =>
  entry.fault.kind === 'isolate' && endedAt === Infinity;
