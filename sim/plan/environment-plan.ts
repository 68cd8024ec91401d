import type { Sid } from '../../protocol/ids.ts';
import type { Distribution } from '../kernel/distributions.ts';
import type { HealthProbes } from '../catalogues/health-probes.ts';
import type { LossBursts } from '../catalogues/parameters.ts';

/** The quality of one direction of a link. */
export interface LinkQuality {
  readonly latency: Distribution;
  /** Drawn for each segment and added to its latency. Segments still arrive in order, as with TCP. */
  readonly jitter: Distribution;
  /** Probability that a transmission of a segment is lost. TCP sends it again, so loss is delay. */
  readonly loss: number;
  /** Bursts of loss, in addition to `loss`. */
  readonly bursts: LossBursts | undefined;
  /** Bytes per second; segments queue behind one another. Undefined: unlimited. */
  readonly bandwidth: number | undefined;
}

export interface NetworkPlan extends LinkQuality {
  /** No packet is lost by chance from this time on. A run with it shows what a lost packet has caused. */
  readonly lossUntilMs?: number;
  /** Drawn once for each pair of hosts and added to every latency between them. */
  readonly pairOffset: Distribution;
}

/** A data centre, zone or rack. A process is in one site at most. */
export interface SitePlan {
  readonly name: string;
  readonly servers: readonly Sid[];
  /** Their names. */
  readonly clients: readonly string[];
  /** By the name of another site: what is added to each latency between the two. It holds in both directions. */
  readonly latencyMs: Readonly<Record<string, number>>;
}

export interface DiskPlan {
  readonly fsync: Distribution;
  /** Bytes per second, of what is loaded, and of what is written before an fsync. Undefined: unlimited. */
  readonly throughput: number | undefined;
  /** A crash or a failed write may leave a part of a file. Otherwise only log files can be incomplete. */
  readonly halfWrittenFiles?: boolean | undefined;
  /** With `lose: some`, a real server keeps the log files after the one that is cut. A simulated one always may. */
  readonly holesInLogs?: boolean | undefined;
}

/** Data that the ensemble has besides what its clients write. No client sees them, and they only cost time. */
export interface StatedDataPlan {
  /** The length of all paths and data, as zk_approximate_data_size counts it. */
  readonly bytes: number;
  readonly znodes: number;
}

/** How a server's clocks are wrong: the wall clock is ahead by `offsetMs`, and both run too fast by `driftPpm`. */
export interface ClockPlan {
  readonly sid: Sid;
  readonly offsetMs: number;
  readonly driftPpm: number;
}

/** The name of a server resolves only while its machine runs, as that of a pod. */
export interface DnsPlan {
  /** From the first start of a server on a new machine until its name resolves. */
  readonly publishAfterMs: number;
  /** networkaddress.cache.ttl */
  readonly cacheMs: number;
  /** networkaddress.cache.negative.ttl */
  readonly negativeCacheMs: number;
  readonly ownNameInHostsFile: boolean;
  /** The service lacks publishNotReadyAddresses, so `publishAfterMs` counts from when a server becomes ready. */
  readonly onlyReady?: boolean | undefined;
}

export interface ProcessPlan {
  /** From the start of a server to its first step. */
  readonly boot: Distribution;
  /** From waking a thread until it runs. */
  readonly stage: Distribution;
  /** From the end of a server's role until it looks for a leader. Reading its newest log file is added. */
  readonly shutdown: Distribution;
}

/** What starts the processes of servers, as systemd and Kubernetes do. */
export interface SupervisorPlan extends HealthProbes {
  /** How long after a process has ended it is started again. Undefined: after the kubelet's back-off. */
  readonly restartAfterMs?: number | undefined;
  /** It starts a server again only if a probe has killed it. */
  readonly onlyKilled?: boolean | undefined;
  /** podManagementPolicy. Undefined is `parallel`. */
  readonly start?: 'ordered' | 'parallel' | undefined;
  /** minReadySeconds, for an ordered start. */
  readonly minReadyMs?: number | undefined;
  /** 4lw.commands.whitelist. Undefined allows all words, as `*` does. */
  readonly whitelist?: readonly string[] | undefined;
}
