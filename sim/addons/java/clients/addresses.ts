import { clientAddress, hostIn } from '../../../../protocol/config.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { nearestWord } from '../../../kernel/nearest-word.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import type { Security } from '../../../model/plan/client-plan.ts';
import { clientParty, type Party, serverParty } from '../../../model/trace/party.ts';
import { distinctAddresses, type UnreachableAddress } from '../../../model/trace/unreachable.ts';

/** `otherHost` is an attempt at another process of the run. The JVM has failed the other calls by itself. */
export interface ConnectAttempt {
  readonly why: 'otherHost' | 'foreign' | 'unknownHost' | 'nobodyListens' | 'unsupported';
  readonly address: string;
  readonly place?: string | undefined;
}

const USUAL_CLIENT_PORT = 2181;
/** InetAddress.isReachable connects to this port, and takes a refusal for a yes. */
const ECHO_PORT = 7;
const CONNECT_STRING =
  "take ZooKeeper's addresses from Sim.connectString(), or from {connectString} in the scenario";
const ADD_PROCESS = 'add that program under `clients`, and use its name as the host';

export const portIn = (address: string): number => Number(address.slice(address.lastIndexOf(':') + 1));

/** The hosts and ports that the Java processes of one run can reach, and those that they have tried in vain. */
export class Addresses {
  readonly #servers: ReadonlyMap<string, Sid>;
  readonly #securePort: number | undefined;
  /** The same servers at their secureClientPort. */
  readonly #secureServers: ReadonlyMap<string, Sid>;
  readonly #parties: ReadonlyMap<string, Party>;
  readonly #hosts: ReadonlyMap<Party, string>;
  /** Every port that a process has opened to others in this run. */
  readonly #ports = new Map<string, Set<number>>();
  /** `client:port` of those that were bound to localhost. */
  readonly #localPorts = new Set<string>();
  readonly #attempts = new Map<string, ConnectAttempt & { readonly client: string }>();

  constructor({ ensemble, clients }: RunPlan, securePort?: number) {
    this.#servers = new Map(ensemble.servers.map((server) => [clientAddress(server), server.sid]));
    this.#securePort = securePort;
    this.#secureServers = new Map(
      [...(securePort === undefined ? [] : this.#servers)].map(([address, sid]) => [
        address.replace(/\d+$/, String(securePort)),
        sid,
      ]),
    );
    this.#parties = new Map([
      ...[...this.#servers].map(([address, sid]) => [hostIn(address), serverParty(sid)] as const),
      ...clients.flatMap(({ name, java }, index) => (java ? [[name, clientParty(index)] as const] : [])),
    ]);
    this.#hosts = new Map([...this.#parties].map(([host, party]) => [party, host]));
  }

  get hosts(): readonly string[] {
    return [...this.#parties.keys()];
  }

  /** The server that takes clients at this address. */
  serverAt(address: string): Sid | undefined {
    return this.#servers.get(address) ?? this.#secureServers.get(address);
  }

  /** Undefined if this is not the secureClientPort of a server. */
  securePortAt(address: string): number | undefined {
    return this.#secureServers.has(address) ? this.#securePort : undefined;
  }

  /** Without a secureClientPort, TLS goes to the usual port, which client.portUnification opens to it. */
  connectString(sids: readonly Sid[], { tls }: Security): string {
    const servers = tls && this.#securePort !== undefined ? this.#secureServers : this.#servers;
    const addressOf = new Map([...servers].map(([address, sid]) => [sid, address]));
    return sids.map((sid) => addressOf.get(sid)).join();
  }

  partyAt(address: string): Party | undefined {
    return this.#parties.get(hostIn(address));
  }

  hostOf(party: Party): string | undefined {
    return this.#hosts.get(party);
  }

  onListening(client: string, port: number): void {
    this.#ports.getOrInsertComputed(client, () => new Set()).add(port);
  }

  onListeningLocally(client: string, port: number): void {
    this.#localPorts.add(`${client}:${port}`);
  }

  onAttempt(client: string, attempt: ConnectAttempt): void {
    if (attempt.why === 'otherHost' && portIn(attempt.address) === ECHO_PORT) return;
    this.#attempts.getOrInsertComputed(`${client} ${attempt.address}`, () => ({ ...attempt, client }));
  }

  /** A port that was open at some time is left out, because its process was only down or still starting. */
  get unreachable(): readonly UnreachableAddress[] {
    return distinctAddresses(
      [...this.#attempts.values()].flatMap(({ client, address, why, place }) => {
        const host = why === 'nobodyListens' ? client : hostIn(address);
        if (this.#ports.get(host)?.has(portIn(address)) === true) return [];
        if (why === 'nobodyListens' && this.#localPorts.has(`${client}:${portIn(address)}`)) return [];
        return [{ client, address, hint: this.#hintFor({ why, address }), ...(place && { place }) }];
      }),
    );
  }

  #hintFor({ why, address }: ConnectAttempt): string {
    switch (why) {
      case 'unsupported':
        return 'a run has only TCP, through sockets and selectable channels';
      case 'unknownHost': {
        if (this.#parties.has(`${address}-1`))
          return `each client of a \`count\` has a name of its own, such as ${address}-1`;
        const nearest = nearestWord(address, [...this.#parties.keys()]);
        return `no process has this name; ${nearest === undefined ? `${ADD_PROCESS}, or ${CONNECT_STRING}` : `did you mean ${nearest}?`}`;
      }
      case 'foreign':
        return `a run reaches no real network; ${this.#remedyFor(portIn(address))}`;
      case 'nobodyListens':
        return `each process is a machine of its own; ${this.#remedyFor(portIn(address))}`;
      case 'otherHost':
        return this.#portsText(hostIn(address));
    }
  }

  #remedyFor(port: number): string {
    const [host] = [...this.#ports].find(([, ports]) => ports.has(port)) ?? [];
    if (host !== undefined) return `did you mean ${host}:${port}?`;
    const ofZooKeeper = [USUAL_CLIENT_PORT, ...[...this.#servers.keys()].map(portIn)];
    return ofZooKeeper.includes(port) ? CONNECT_STRING : ADD_PROCESS;
  }

  #portsText(host: string): string {
    const server = [...this.#servers.keys()].find((address) => hostIn(address) === host);
    const secure = this.#securePort === undefined ? '' : `, and with TLS at the port ${this.#securePort}`;
    if (server !== undefined) return `this server takes clients only at ${server}${secure}`;
    const ports = [...(this.#ports.get(host) ?? [])];
    if (ports.length > 0) return `${host} has listened only on ${ports.join(', ')}`;
    return `${host} has opened no port to others; a port that is bound to localhost is not enough`;
  }
}
