import type { CpuPlan, DiskPlan, NetworkPlan, ProcessPlan } from './environment-plan.ts';
import type { Distribution } from '../../kernel/distributions.ts';

/**
 * What a plan has where a scenario says nothing: a quiet data centre with half a millisecond between hosts. Disks and
 * processes are as fast as those of real servers: test/addons/java/README.md says how that was measured.
 */
const NOTHING: Distribution = { kind: 'constant', ms: 0 };

/** No delays and no loss. */
export const PERFECT_NETWORK: NetworkPlan = {
  latency: NOTHING,
  jitter: NOTHING,
  pairOffset: NOTHING,
  loss: 0,
  bursts: undefined,
  bandwidth: undefined,
};

export const QUIET_NETWORK: NetworkPlan = {
  ...PERFECT_NETWORK,
  latency: { kind: 'logNormal', medianMs: 0.5, sigma: 0.4 },
  pairOffset: { kind: 'uniform', minMs: 0, maxMs: 0.2 },
};

export const QUIET_DISKS: DiskPlan = {
  fsync: { kind: 'logNormal', medianMs: 2, sigma: 0.8 },
  throughput: undefined,
};

export const QUIET_PROCESSES: ProcessPlan = {
  boot: { kind: 'uniform', minMs: 420, maxMs: 600 },
  stage: { kind: 'uniform', minMs: 0, maxMs: 0.4 },
  shutdown: { kind: 'logNormal', medianMs: 7, sigma: 0.5 },
};

export const USUAL_CPU: CpuPlan = { cores: 4, speed: 1 };

/** Stands for "unlimited" in times and counts. Plans are plain data, which has no Infinity. */
export const FOR_EVER = Number.MAX_SAFE_INTEGER;

/** How long a JVM remembers the addresses of a name (InetAddressCachePolicy). */
export const JVM_DNS_CACHE_MS = 30_000;
