import type { Release } from '../release/release.ts';
import type { ServerContext } from '../server-context.ts';
import { FixedRate } from '../timers.ts';

/** The longest interval that fits the int in which QuorumPeerConfig keeps it since 3.10.0: 596.5 hours. */
export const MAX_PURGE_INTERVAL_MS = 2 ** 31 - 1;

/** The interval at which a server really purges, or 0 if it never does. With ZABSIM-60, a long one wraps around. */
export const purgeIntervalOn = (release: Release, intervalMs: number): number =>
  intervalMs > MAX_PURGE_INTERVAL_MS && release.purgeIntervalOverflows
    ? Math.max(0, intervalMs | 0)
    : intervalMs;

/**
 * DatadirCleanupManager (autopurge): deletes old snapshots and log files when the server starts, and then at regular
 * intervals.
 * Differs: a purge doesn't wait for the disk. A real one holds no lock that requests need, but frees no space while the
 * disk is stalled, and deleting large files can slow the log's fsyncs down. Here a purge never causes latency.
 */
export function startPurging(
  context: Pick<ServerContext, 'config' | 'host' | 'release' | 'storage' | 'timers'>,
): void {
  const { snapRetainCount } = context.config;
  const purgeInterval = purgeIntervalOn(context.release, context.config.purgeInterval);
  if (purgeInterval === 0) return;
  const purges = new FixedRate(context, 'purge', purgeInterval);
  const purge = (): void => {
    context.storage.purge(snapRetainCount);
    purges.next(purge);
  };
  purge();
}
