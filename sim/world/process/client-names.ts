import { isEnough, keepsAddresses, type NameRules } from '../../../protocol/client/libraries/name-rules.ts';
import type { RandomSource, ResolvedAddress } from '../../../protocol/host.ts';
import type { ConnectionId } from '../../../protocol/ids.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import type { Endpoint } from '../network/machine.ts';
import type { Network } from '../network/network.ts';
import type { ServiceKind } from '../../model/plan/client-plan.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { Destination } from './effects.ts';

/** One address in a connect string that stands for several servers. */
export interface Service {
  readonly kind: ServiceKind;
  readonly address: string;
  readonly servers: readonly string[];
  readonly isReady: (server: string) => boolean;
  /** Chooses among the servers. */
  readonly random: RandomSource;
  /** For a client that always dials the first address of a name: how long its JVM caches that list, in ms. */
  readonly keepsOrderMs?: number | undefined;
}

interface ClientNamesInit {
  readonly network: Network;
  /** The client process. All of its sessions share its DNS cache. */
  readonly process: Endpoint;
  readonly rules: NameRules;
  readonly service: Service | undefined;
  readonly now: () => Micros;
}

/** Where the names in the connect string of one client process lead. */
export class ClientNames {
  readonly #init: ClientNamesInit;
  /** How an older release of the library would have failed, if a lookup has resolved too few names for that release. */
  olderFailure: string | undefined = undefined;
  /** The server that comes first in the service's addresses, as long as the JVM has them in its cache. */
  #first: { readonly address: string; readonly until: number } | undefined = undefined;

  constructor(init: ClientNamesInit) {
    this.#init = init;
  }

  /** A new process has an empty DNS cache. */
  forget(): void {
    this.#first = undefined;
  }

  /** The connect string for these servers: the service's address if they are all of its servers, or else their own. */
  connectString(servers: readonly string[]): readonly string[] {
    const { service } = this.#init;
    return service?.servers.every((one) => servers.includes(one)) && servers.length === service.servers.length
      ? [service.address]
      : servers;
  }

  /** Resolves the names. Addresses that the library keeps are passed to `record`, as they explain later failures. */
  lookUp(names: readonly string[], record: (event: TraceEvent) => void): readonly ResolvedAddress[] {
    const { rules } = this.#init;
    const answer = names.flatMap((name) => this.#addressesOf(name));
    const found = answer.filter(({ ip }) => ip !== 'unresolved').map(({ address }) => address);
    if (keepsAddresses(rules) && isEnough(rules, found.length, answer.length))
      record({ type: 'lookedUp', found: found.join() });
    if (rules.older !== undefined && !isEnough(rules.older, found.length, answer.length))
      this.olderFailure = rules.older.does;
    return answer;
  }

  /** InetAddress.getAllByName, or getaddrinfo. The address of a balancing service never changes. */
  #addressesOf(name: string): readonly ResolvedAddress[] {
    const { network, process, rules, service } = this.#init;
    const { isCached } = rules;
    if (name !== service?.address) return [{ address: name, ip: network.lookUp(process, name, isCached) }];
    if (service.kind === 'balanced') return [{ address: name, ip: undefined }];
    const found = network.lookUpAll(process, service.servers, isCached);
    return found.length > 0 ? found : [{ address: name, ip: 'unresolved' }];
  }

  connect(slot: Endpoint, connection: ConnectionId, destination: Destination): void {
    const { network, service } = this.#init;
    const { channel, timeoutMs } = destination;
    const { address, ip } = destination.ip === undefined ? this.#choose(destination.address) : destination;
    if (address !== service?.address)
      return network.connect(slot, connection, address, channel, timeoutMs, ip);
    // kube-proxy rejects a connection to a service without endpoints.
    const failure = ip === 'unresolved' ? ip : 'refused';
    network.failToConnect(slot, connection, { address, near: service.servers[0] ?? address }, failure);
  }

  /** The server that a connection has reached behind a service. Undefined if the client uses no service. */
  serverAt(slot: Endpoint, connection: ConnectionId): string | undefined {
    return this.#init.service && this.#init.network.socketOf(slot, connection)?.address;
  }

  /**
   * Picks a server: StaticHostProvider.resolve takes any address of a name, and kube-proxy any ready server. Since
   * 3.10.0, HostConnectionManager.resolve takes the first address. We assume that DNS shuffles each answer, so that
   * client gets another server only when its JVM's cache has expired.
   */
  #choose(name: string): { readonly address: string; readonly ip?: ResolvedAddress['ip'] } {
    const { service, now } = this.#init;
    const choices =
      name === service?.address && service.kind === 'balanced'
        ? service.servers.filter(service.isReady).map((address) => ({ address }))
        : this.#addressesOf(name);
    const first = this.#first;
    const kept =
      name === service?.address &&
      first &&
      now() < first.until &&
      choices.find(({ address }) => address === first.address);
    if (kept) return kept;
    const chosen = choices[choices.length > 1 ? (service?.random.int(choices.length) ?? 0) : 0] ?? {
      address: name,
    };
    if (service?.keepsOrderMs !== undefined && name === service.address && chosen.address !== name)
      this.#first = { address: chosen.address, until: now() + fromMs(service.keepsOrderMs) };
    return chosen;
  }
}
