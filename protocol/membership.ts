/**
 * The configurations of the ensemble that a server knows (QuorumPeer.quorumVerifier and lastSeenQuorumVerifier).
 * Without reconfigEnabled there is only the one of zoo.cfg.
 */
import { configText, isStandalone, quorumAddress, type EnsembleConfig, type ServerSpec } from './config.ts';
import type { ReconfigTxn } from './database/txn.ts';
import { parseDynamicConfig } from './dynamic-configuration.ts';
import type { Sid } from './ids.ts';
import { createVerifier, type QuorumVerifier } from './quorum.ts';
import { epochOf, NO_TXNS, type Zxid } from './zxid.ts';

/** A dynamic configuration file. */
export interface Configuration extends Pick<EnsembleConfig, 'servers' | 'groups' | 'weights'> {
  /** The zxid of the txn that has created it. 0: it comes from zoo.cfg, and no leader has been established with it. */
  readonly version: Zxid;
}

/** The files zoo.cfg.dynamic and zoo.cfg.dynamic.next. */
export interface ConfigurationFiles {
  readonly current: Configuration;
  readonly next?: Configuration | undefined;
}

type WriteFiles = (files: ConfigurationFiles) => void;

export class Membership {
  readonly #write: WriteFiles;
  /** The last one that was committed. */
  #current: Configuration;
  /** The last one that was proposed. */
  #lastSeen: Configuration;
  #verifiers: readonly [QuorumVerifier, ...QuorumVerifier[]];

  constructor(
    { current, next }: { current: Configuration; next?: Configuration | undefined },
    write: WriteFiles,
  ) {
    this.#write = write;
    this.#current = current;
    this.#lastSeen = next ?? current;
    this.#verifiers = this.#createVerifiers();
  }

  get current(): Configuration {
    return this.#current;
  }

  get lastSeen(): Configuration {
    return this.#lastSeen;
  }

  /** Of the last committed configuration. */
  get verifier(): QuorumVerifier {
    return this.#verifiers[0];
  }

  /** While a reconfiguration is in progress, every decision needs a quorum of both configurations. */
  get verifiers(): readonly QuorumVerifier[] {
    return this.#verifiers;
  }

  /** getCurrentAndNextConfigVoters. */
  isVoter(sid: Sid): boolean {
    return this.#verifiers.some(({ votingMembers }) => votingMembers.has(sid));
  }

  /** Whether the server has a vote only in the proposed configuration. */
  isJoining(sid: Sid): boolean {
    return this.isVoter(sid) && !this.verifier.votingMembers.has(sid);
  }

  get voters(): Iterable<Sid> {
    return this.#verifiers.length === 1
      ? this.verifier.votingMembers
      : new Set(this.#verifiers.flatMap(({ votingMembers }) => [...votingMembers]));
  }

  /** A server listens at its new ports when the reconfiguration is committed. */
  specOf(sid: Sid): ServerSpec | undefined {
    const isWanted = (server: ServerSpec): boolean => server.sid === sid;
    return this.#current.servers.find(isWanted) ?? this.#lastSeen.servers.find(isWanted);
  }

  /** setLastSeenQuorumVerifier. */
  setLastSeen(configuration: Configuration): void {
    if (configuration.version <= this.#lastSeen.version) return;
    this.#lastSeen = configuration;
    this.#save();
  }

  /**
   * Differs: before an election, a server drops proposed members whose txn it has not logged. ZooKeeper keeps them, and
   * may then never have a leader again (ZABSIM-26):
   * 1. The voters write the proposed members, and lose the txn in a power loss. A joining server has logged it.
   * 2. The voters need that server for a quorum of the proposed members.
   * 3. It may not lead, and does not vote for or follow a server with a shorter history.
   * Dropping is safe: the server has acknowledged neither the txn, nor the NEWLEADER of a later epoch.
   */
  dropUnlogged(lastZxid: Zxid, currentEpoch: number): void {
    const { version } = this.#lastSeen;
    const isUnlogged = lastZxid < version && currentEpoch <= epochOf(version);
    if (!isUnlogged || hasSameMembers(this.#lastSeen, this.#current)) return;
    this.#lastSeen = this.#current;
    this.#save();
  }

  /** setQuorumVerifier. */
  setCurrent(configuration: Configuration): void {
    if (configuration.version <= this.#current.version) return;
    this.#current = configuration;
    if (configuration.version > this.#lastSeen.version) this.#lastSeen = configuration;
    this.#save();
  }

  /**
   * Writes the dynamic configuration files.
   * Differs: nobody waits for the disk. ZooKeeper fsyncs them on a learner's main thread, and on the leader under the
   * lock that every proposal and commit needs. So if the leader's zoo.cfg is on a stalled disk, a reconfig stops all
   * writes of a real ensemble, while here the followers' disks are enough to go on.
   */
  #save(): void {
    this.#verifiers = this.#createVerifiers();
    const isPending = this.#lastSeen.version > this.#current.version;
    this.#write({ current: this.#current, next: isPending ? this.#lastSeen : undefined });
  }

  #createVerifiers(): readonly [QuorumVerifier, ...QuorumVerifier[]] {
    const isPending = this.#lastSeen.version > this.#current.version;
    return [createVerifier(this.#current), ...(isPending ? [createVerifier(this.#lastSeen)] : [])];
  }
}

/**
 * The configuration with which a server starts for the first time. One that joins later also lists itself.
 * @param self undefined: what the others have
 */
export function initialConfiguration(
  { servers, groups, weights }: EnsembleConfig,
  self?: Sid,
): Configuration {
  const absent = servers.filter(({ sid, joins }) => joins === true && sid !== self).map(({ sid }) => sid);
  const isMember = (sid: Sid): boolean => !absent.includes(sid);
  const groupsNow = [...(groups ?? [])].map(([group, sids]) => [group, sids.filter(isMember)] as const);
  return {
    version: NO_TXNS,
    servers: servers.filter(({ sid }) => isMember(sid)),
    ...(groups !== undefined && { groups: new Map(groupsNow.filter(([, sids]) => sids.length > 0)) }),
    ...(weights !== undefined && { weights: new Map([...weights].filter(([sid]) => isMember(sid))) }),
  };
}

/** Real servers run as such an ensemble only with standaloneEnabled=false, which releases before 3.5 do not have. */
export function isEnsembleOfOneVoter(config: EnsembleConfig, self?: Sid): boolean {
  const { servers } = initialConfiguration(config, self);
  const isAlone = isStandalone(
    config.reconfigEnabled ? config : { standaloneEnabled: config.standaloneEnabled, servers },
  );
  return !isAlone && servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT').length === 1;
}

/** QuorumPeerConfig.isStandaloneEnabled. An ensemble that begins with one voter implies standaloneEnabled=false. */
export const isStandaloneEnabled = (config: EnsembleConfig, self: Sid): boolean =>
  config.standaloneEnabled && !isEnsembleOfOneVoter(config, self);

/** Whether both have the same members, with the same roles and addresses. */
export const hasSameMembers = (a: Configuration, b: Configuration): boolean =>
  configText({ ...a, version: NO_TXNS }) === configText({ ...b, version: NO_TXNS });

/**
 * The address at which a voter would lead, or undefined if the server has no vote.
 * Differs: a reconfiguration compares these by name, which is what 3.10.0 gets by resolving both sides again
 * (Leader.getDesignatedLeader, QuorumPeer.processReconfig). Older releases may change the leader over an outdated IP.
 */
export function quorumAddressIn({ servers }: Configuration, voter: Sid): string | undefined {
  const spec = servers.find(({ sid, learnerType }) => sid === voter && learnerType === 'PARTICIPANT');
  return spec && quorumAddress(spec);
}

/**
 * A server with its role and ports in a configuration (QuorumPeer.updateLearnerType and setAddrs). One that is no
 * member keeps its ports, and follows the leader without a vote. Hosts of the simulation cannot get another name.
 * Differs: a server keeps its client port if its new line has none. 3.10.0 closes it, so such a run is "not tested".
 */
export function serverIn({ servers }: Configuration, server: ServerSpec): ServerSpec {
  const spec = servers.find(({ sid }) => sid === server.sid);
  if (spec === undefined) return { ...server, learnerType: 'PARTICIPANT' };
  if (spec === server) return server;
  const { learnerType, quorumPort, electionPort, clientAddress } = spec;
  const clientPort = clientAddress === undefined ? server.clientPort : spec.clientPort;
  return { ...server, learnerType, quorumPort, electionPort, clientPort };
}

/** The new configuration in the data of a reconfig txn. */
export const configurationIn = ({ data }: ReconfigTxn): Configuration =>
  parseDynamicConfig(new TextDecoder().decode(data ?? undefined));
