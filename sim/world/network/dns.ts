import type { ResolvedAddress } from '../../../protocol/host.ts';
import type { EventQueue } from '../../kernel/event-queue.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { DnsPlan } from '../../model/plan/environment-plan.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Machine } from './machine.ts';
import type { Ports } from './ports.ts';

/**
 * The result of a lookup. A machine gets a new IP address after each deletion or loss of power, so the counter
 * `Machine.boots` serves as its address. `unresolved` is an UnknownHostException.
 */
export type Ip = number | 'unresolved';

type Cache = Map<Machine, { readonly ip: Ip; readonly until: Micros }>;

const needsNoLookup = (host: string): boolean => /^(?:[\d.]+|localhost)$|:/.test(host);

/** The names of servers, as a headless service of Kubernetes publishes them. A machine is a pod. */
export class Dns {
  readonly #plan: DnsPlan;
  readonly #queue: EventQueue;
  readonly #ports: Ports;
  readonly #records = new Map<Machine, { readonly ip: number; readonly from: Micros }>();
  /** For each process: what InetAddress remembers. */
  readonly #caches = new Map<Machine, Cache>();
  /** For each process: the addresses that InetAddress remembers for the name of the service itself. */
  readonly #lists = new Map<
    Machine,
    { readonly found: readonly ResolvedAddress[]; readonly until: Micros }
  >();
  #isHealed = false;
  /** The machines that have lost their address before the end of the fault phase. */
  readonly replaced = new Set<Party>();
  /** The supervisor knows since when a server has been ready. */
  supervisor: { readySince(server: Party): Micros | undefined } | undefined = undefined;
  /** By host name: the IP address that a server sends in its InitialMessage. Undefined if it sends its name. */
  readonly introductions = new Map<string, number | undefined>();

  constructor(plan: DnsPlan, queue: EventQueue, ports: Ports) {
    this.#plan = plan;
    this.#queue = queue;
    this.#ports = ports;
  }

  /** A process that is started again in the same pod changes no record. */
  onUp(machine: Machine): void {
    if (this.#records.has(machine)) return;
    this.#records.set(machine, {
      ip: machine.boots,
      from: micros(this.#queue.now + fromMs(this.#plan.publishAfterMs)),
    });
  }

  onDown(machine: Machine, powerLost: boolean): void {
    this.#caches.delete(machine);
    this.#lists.delete(machine);
    if (powerLost) this.#records.delete(machine);
    if (powerLost && !this.#isHealed) this.replaced.add(machine.party);
  }

  /** From now on every lookup gives the right address. */
  heal(): void {
    this.#isHealed = true;
  }

  /** InetAddress.getByName, or getaddrinfo outside of a JVM. Undefined if `address` has no name to look up. */
  lookUp(asker: Machine, address: string, isJvm: boolean): Ip | undefined {
    const target = this.#ports.ownerOf(address);
    if (needsNoLookup(target.endpoint.host)) return undefined;
    if (this.#isHealed || (target === asker && this.#plan.ownNameInHostsFile)) return target.boots;
    const { now } = this.#queue;
    const cache = this.#caches.getOrInsertComputed(asker, (): Cache => new Map());
    const cached = cache.get(target);
    if (cached !== undefined && now < cached.until) return cached.ip;
    const record = this.#records.get(target);
    const ip =
      record !== undefined && record.from <= now && this.#isListed(target) ? record.ip : 'unresolved';
    const keptMs = ip === 'unresolved' ? this.#plan.negativeCacheMs : this.#plan.cacheMs;
    if (isJvm) cache.set(target, { ip, until: micros(now + fromMs(keptMs)) });
    return ip;
  }

  /** InetAddress.getAllByName for the name of the service, which has the address of each server that is published. */
  lookUpAll(asker: Machine, servers: readonly string[], isJvm: boolean): readonly ResolvedAddress[] {
    const { now } = this.#queue;
    const cached = this.#lists.get(asker);
    if (cached !== undefined && now < cached.until && !this.#isHealed) return cached.found;
    const found = servers
      .map((address) => ({ address, ip: this.lookUp(asker, address, false) }))
      .filter(({ ip }) => ip !== 'unresolved');
    const keptMs = found.length === 0 ? this.#plan.negativeCacheMs : this.#plan.cacheMs;
    if (isJvm) this.#lists.set(asker, { found, until: micros(now + fromMs(keptMs)) });
    return found;
  }

  /** Without publishNotReadyAddresses, a service lists only the pods that are ready. */
  #isListed({ party }: Machine): boolean {
    const { onlyReady = false, publishAfterMs } = this.#plan;
    return (
      !onlyReady ||
      (this.supervisor?.readySince(party) ?? Infinity) + fromMs(publishAfterMs) <= this.#queue.now
    );
  }
}
