import type { ServerContext } from '../server-context.ts';
import { FixedRate } from '../timers.ts';

/**
 * DatadirCleanupManager (autopurge): deletes old snapshots and log files when the server starts, and then at regular
 * intervals.
 * Differs: a purge doesn't wait for the disk. A real one holds no lock that requests need, but frees no space while the
 * disk is stalled, and deleting large files can slow the log's fsyncs down. Here a purge never causes latency.
 */
export function startPurging(context: Pick<ServerContext, 'config' | 'host' | 'storage' | 'timers'>): void {
  const { purgeInterval, snapRetainCount } = context.config;
  if (purgeInterval === 0) return;
  const purges = new FixedRate(context, 'purge', purgeInterval);
  const purge = (): void => {
    context.storage.purge(snapRetainCount);
    purges.next(purge);
  };
  purge();
}
