import { bindsToOwnName, electionAddress, type EnsembleConfig, hostIn } from '../../protocol/config.ts';
import type { Channel } from '../../protocol/host.ts';
import type { Release } from '../../protocol/release/release.ts';
import type { Ip } from '../network/dns.ts';

/** The InetSocketAddresses in the QuorumServers of one process. QuorumPeerConfig looks all of them up at the start. */
export class ServerAddresses {
  readonly #config: EnsembleConfig;
  readonly #release: Release;
  readonly #lookUp: (address: string) => Ip | undefined;
  readonly #known = new Map<string, Ip | undefined>();

  constructor(config: EnsembleConfig, release: Release, lookUp: (address: string) => Ip | undefined) {
    this.#config = config;
    this.#release = release;
    this.#lookUp = lookUp;
    for (const address of config.servers.map(electionAddress))
      this.#known.set(hostIn(address), lookUp(address));
  }

  /**
   * QuorumServer.recreateSocketAddresses, which QuorumCnxManager.connectOne and Learner.findLeader call. If a name no
   * longer resolves, the old address stays. Here every attempt to connect calls it first; your-ensemble.md says
   * where ZooKeeper does not.
   */
  recreate(address: string): Ip | undefined {
    const host = hostIn(address);
    const known = this.#known.get(host);
    if (known !== undefined && this.#release.namesAreResolvedOnce) return known;
    const ip = this.#lookUp(address);
    if (ip !== 'unresolved' || known === undefined) this.#known.set(host, ip);
    return this.#known.get(host);
  }

  /** ServerSocket.bind refuses an unresolved address. */
  canBind(address: string, channel: Channel): boolean {
    if (!bindsToOwnName(this.#config, channel)) return true;
    const release = this.#release;
    const keepsName =
      channel === 'election' ? release.listenerKeepsUnresolvedName : release.leaderKeepsUnresolvedName;
    const ip =
      keepsName || release.namesAreResolvedOnce ? this.#known.get(hostIn(address)) : this.#lookUp(address);
    return ip !== 'unresolved';
  }
}
