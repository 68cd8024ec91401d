/** The parts of a server that outlive its role: connections, disk, database and client port. */
import { defined } from './assert.ts';
import { configText, isStandalone, type EnsembleConfig, type ServerSpec } from './config.ts';
import { Connections } from './connections.ts';
import type { Txn } from './database/txn.ts';
import { ZKDatabase } from './database/zk-database.ts';
import type { ExitCode, RandomSource, ServerHost } from './host.ts';
import { sid as toSid, type Sid } from './ids.ts';
import type { QuorumVerifier } from './quorum.ts';
import {
  configurationIn,
  hasSameMembers,
  initialConfiguration,
  isStandaloneEnabled,
  Membership,
  serverIn,
  type Configuration,
} from './membership.ts';
import type { LearnerType } from './packets.ts';
import { DEFAULT_RELEASE, type Release } from './release/release.ts';
import { ServerCnxnFactory } from './server/server-cnxn-factory.ts';
import { SessionIds } from './server/session-id.ts';
import { Stages } from './stages.ts';
import { type DataAmount, NO_DATA } from './storage/data-amount.ts';
import type { DurableState } from './storage/durable-state.ts';
import { hasLostData, type History } from './storage/history.ts';
import { Loading } from './storage/loading.ts';
import { loadDataBase } from './storage/recovery.ts';
import { SnapshotThread } from './storage/snapshot-thread.ts';
import { DEFAULT_VERSION } from './release/versions.ts';
import { Storage } from './storage/storage.ts';
import { Timers } from './timers.ts';
import { LOST_DATA } from './zxid.ts';

export interface ServerInit {
  readonly sid: Sid;
  readonly config: EnsembleConfig;
  /** The contents of the disk when the process starts. */
  readonly durable: DurableState;
  readonly host: ServerHost;
  readonly random: RandomSource;
  readonly release?: Release;
  /** The ZooKeeper version, for differences between releases that aren't defects, such as defaults. */
  readonly version?: string;
  /** Data that count as a part of the tree, but are not in it. They only cost time. */
  readonly statedData?: DataAmount;
}

/** ExitCode.UNEXPECTED_ERROR: an exception that QuorumPeer.start does not catch. */
export const UNEXPECTED_ERROR: ExitCode = 1;

/** ZooKeeperServer.createSessionTracker: a standalone server has no myid, and its session ids begin with this one. */
const STANDALONE_ID = toSid(1);

export function startsStandalone({ sid, config, durable }: ServerInit): boolean {
  const { servers } = config.reconfigEnabled
    ? (durable.configuration?.current ?? config)
    : initialConfiguration(config, sid);
  return isStandalone({ standaloneEnabled: isStandaloneEnabled(config, sid), servers });
}

export class ServerContext {
  readonly host: ServerHost;
  readonly config: EnsembleConfig;
  /** This server, with the role and the ports that it has in the current configuration. */
  self: ServerSpec;
  readonly random: RandomSource;
  readonly release: Release;
  readonly version: string;
  readonly membership: Membership;
  /** Whether the server runs without a QuorumPeer. */
  readonly isStandalone: boolean;
  readonly connections: Connections;
  readonly timers: Timers;
  readonly stages: Stages;
  readonly storage: Storage;
  readonly cnxns: ServerCnxnFactory;
  readonly sessionIds: SessionIds;
  readonly database: ZKDatabase;
  readonly snapshots: SnapshotThread;
  readonly statedData: DataAmount;
  readonly loading = new Loading(this);
  /** Set when a TRUNC could not be done. Then the next leader has to send its whole history. */
  needsWholeHistory = false;
  /** Whether an empty disk means that data are lost. A standalone server serves all the same. */
  readonly #lacksMarker: boolean;

  constructor(init: ServerInit) {
    const { sid, config, durable, host, random, release = DEFAULT_RELEASE } = init;
    const { commitLogCount } = config;
    this.host = host;
    this.config = config;
    // Without reconfigEnabled, the members are those of zoo.cfg.
    const files = config.reconfigEnabled ? durable.configuration : undefined;
    this.membership = new Membership(
      { current: files?.current ?? initialConfiguration(config, sid), next: files?.next },
      (files) => host.write('writeConfiguration', files),
    );
    this.isStandalone = startsStandalone(init);
    const spec = defined(
      config.servers.find((server) => server.sid === sid),
      `server.${sid}`,
    );
    this.self = serverIn(this.membership.current, spec);
    this.#lacksMarker = !config.dbAutocreate && durable.lacksMarker === true && !this.isStandalone;
    this.random = random;
    this.release = release;
    this.version = init.version ?? DEFAULT_VERSION;
    this.statedData = init.statedData ?? NO_DATA;
    this.connections = new Connections(host);
    this.timers = new Timers(host);
    this.stages = new Stages(host);
    this.storage = new Storage(host, durable, config, release);
    this.cnxns = new ServerCnxnFactory(this);
    this.sessionIds = new SessionIds(this.isStandalone ? STANDALONE_ID : sid, host.elapsedMs);
    this.database = new ZKDatabase({
      commitLogCount,
      capacity: config.constants?.committedLog,
      watches: this.cnxns,
      onDigestMismatch: (zxid) => host.emit({ type: 'digestMismatch', zxid }),
      release,
    });
    this.snapshots = new SnapshotThread(this);
  }

  /** Of the last committed configuration. */
  get verifier(): QuorumVerifier {
    return this.membership.verifier;
  }

  specOf(sid: Sid): ServerSpec | undefined {
    return this.membership.specOf(sid) ?? this.config.servers.find((server) => server.sid === sid);
  }

  /** How long a learner may take to connect, and to synchronize. */
  get initLimitMs(): number {
    return this.config.tickTime * this.config.initLimit;
  }

  /** How long leader and learner may be silent in broadcast. */
  get syncLimitMs(): number {
    return this.config.tickTime * this.config.syncLimit;
  }

  /**
   * ZKDatabase.loadDataBase: builds the tree from snapshot and log. Undefined: they are unusable, and the process has
   * exited.
   */
  loadDatabase(): History | undefined {
    const history = loadDataBase(this.host, this.storage, this.database);
    if ('refusal' in history) {
      this.host.exit(UNEXPECTED_ERROR, history.refusal);
      return undefined;
    }
    if (hasLostData(this.#lacksMarker, history)) this.database.lastProcessedZxid = LOST_DATA;
    this.initConfig();
    return history;
  }

  /** A learner has received a PROPOSAL. Of a reconfiguration it remembers the new members before it logs it. */
  onProposed({ body }: Txn): void {
    if (body.type === 'reconfig') this.setLastSeen(configurationIn(body));
  }

  /** Without reconfigEnabled, a server keeps to its zoo.cfg, whatever configurations others send. */
  get spreadsMembers(): boolean {
    return this.config.reconfigEnabled || this.release.membersSpreadAnyway;
  }

  setLastSeen(config: Configuration): void {
    if (this.spreadsMembers) this.membership.setLastSeen(config);
  }

  /** Returns whether the configuration is newer and has other members. */
  setConfiguration(config: Configuration): boolean {
    const before = this.membership.current;
    if (!this.config.reconfigEnabled || config.version <= before.version) return false;
    this.membership.setCurrent(config);
    this.initConfig();
    const withRole = (role: LearnerType): Sid[] =>
      config.servers.filter(({ learnerType }) => learnerType === role).map(({ sid }) => sid);
    const voters = withRole('PARTICIPANT');
    const observers = withRole('OBSERVER');
    this.host.emit({ type: 'reconfigured', version: config.version, voters, observers });
    return !hasSameMembers(before, config);
  }

  /**
   * ZKDatabase.initConfigInZKDatabase: each server writes the configuration into its own tree. A standalone
   * server has none (QuorumPeerConfig.isDistributed).
   * Differs: a server that starts does so after it has loaded its data, and ZooKeeper before. So a real leader keeps
   * the Stat and the data that a client has given this node, while its learners reset them.
   */
  initConfig(): void {
    if (this.verifier.votingMembers.size < 2 && this.config.standaloneEnabled) return;
    const { current } = this.membership;
    this.database.tree.setConfig(configText(current), this.host.wallMs, current.version);
  }
}
