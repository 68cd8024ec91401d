import { NO_SESSION, type Sid } from '../../../../protocol/ids.ts';
import type { LeaderView } from '../../../../protocol/leader/leader-view.ts';
import type { LearnerType } from '../../../../protocol/packets.ts';
import type { Latencies, Sizes } from '../../../world/process/external/server-stats.ts';
import { toWholeMs, micros } from '../../../kernel/time.ts';
import {
  aliveConnections,
  approximateDataSize,
  isStandalone,
  modeOf,
  nodeCount,
  type ServingServer,
  voters,
  watchCount,
} from './monitored-server.ts';
import { fullVersion, isSince } from './version.ts';

export type Values = Readonly<Record<string, string | number>>;

/**
 * The values of `mntr` and of the admin server's `monitor`, by ZooKeeper's names. Differs: the simulation has no file
 * descriptors, and no metrics of threads and queues.
 */
export const monitorValues = (server: ServingServer): Values =>
  isSince(server.version, '3.6.0') ? newValues(server) : oldValues(server);

/** MonitorCommand before 3.6. */
function oldValues(server: ServingServer): Values {
  const { stats, version } = server;
  const { leader } = server.details;
  return {
    version: fullVersion(version),
    avg_latency: Math.floor(stats.latencies.average),
    max_latency: stats.latencies.max,
    min_latency: stats.latencies.min,
    packets_received: stats.received,
    packets_sent: stats.sent,
    num_alive_connections: aliveConnections(server),
    outstanding_requests: stats.outstanding,
    server_state: modeOf(server),
    znode_count: nodeCount(server),
    watch_count: watchCount(server),
    ephemerals_count: ephemeralsCount(server),
    approximate_data_size: approximateDataSize(server),
    ...(leader !== undefined &&
      !isStandalone(server) && {
        followers: leader.learners.length,
        synced_followers: synced(server, 'PARTICIPANT').length,
        pending_syncs: 0,
        ...proposalSizes(server),
      }),
  };
}

/** These counters are always 0, because the simulation has no throttling, TLS, SASL or lazy clean-up of watches. */
const NEVER_HAPPENS: Values = Object.fromEntries(
  [
    ...['throttled_ops', 'request_throttle_wait_count', 'stale_requests', 'stale_requests_dropped'],
    ...['connection_drop_count', 'tls_handshake_exceeded', 'unsuccessful_handshake', 'insecure_admin_count'],
    ...['ensemble_auth_success', 'ensemble_auth_fail', 'ensemble_auth_skip'],
    ...['dead_watchers_queued', 'dead_watchers_cleared', 'add_dead_watcher_stall_time'],
  ].map((name) => [name, 0]),
);

/** ZooKeeperServer.dumpMonitorValues and registerMetrics, and the counters of ServerMetrics. */
function newValues(server: ServingServer): Values {
  const { stats, version, config, process, now, details } = server;
  const { leader, serverState, zabState } = details;
  const isAlone = isStandalone(server);
  const { roundStarted = 0, syncDecision = 0, digestMismatch = 0, sessionExpired = 0 } = process.counts;
  // Only a Leader counts proposals and commits.
  const { proposed = 0, committed = 0 } = isAlone ? {} : process.counts;
  const uptime = toWholeMs(micros(now - process.servingSince));
  return {
    version: fullVersion(version),
    server_state: modeOf(server),
    ...(!isAlone && { peer_state: `${serverState.toLowerCase()} - ${zabState.toLowerCase()}` }),
    ephemerals_count: ephemeralsCount(server),
    num_alive_connections: aliveConnections(server),
    avg_latency: stats.latencies.average,
    min_latency: stats.latencies.min,
    max_latency: stats.latencies.max,
    outstanding_requests: stats.outstanding,
    znode_count: nodeCount(server),
    watch_count: watchCount(server),
    global_sessions: details.sessions.length,
    ...((isAlone || !config.localSessionsEnabled) && { local_sessions: 0 }),
    approximate_data_size: approximateDataSize(server),
    packets_sent: stats.sent,
    packets_received: stats.received,
    ...sizesOf('client_response_size', stats.responses),
    auth_failed_count: stats.authFailed,
    non_mtls_local_conn_count: 0,
    non_mtls_remote_conn_count: 0,
    connection_drop_probability: 0,
    outstanding_tls_handshake: 0,
    uptime,
    ...(!isAlone && { quorum_size: voters(server).length }),
    ...(leader !== undefined &&
      !isAlone && {
        learners: leader.learners.length,
        synced_followers: synced(server, 'PARTICIPANT').length,
        synced_non_voting_followers: nonVotingFollowers(server),
        synced_observers: synced(server, 'OBSERVER').length,
        pending_syncs: 0,
        leader_uptime: uptime,
        ...proposalSizes(server),
      }),
    looking_count: isAlone ? 0 : roundStarted,
    proposal_count: proposed,
    commit_count: committed,
    diff_count: syncDecision - process.snaps,
    snap_count: process.snaps,
    digest_mismatches_count: digestMismatch,
    stale_sessions_expired: sessionExpired,
    connection_request_count: stats.connectRequests,
    bytes_received_count: stats.bytesReceived,
    ...(!isAlone && summary('election_time', process.elections)),
    ...NEVER_HAPPENS,
    ...(isSince(version, '3.10.0') && process.requests.values),
  };
}

const ephemeralsCount = ({ details }: ServingServer): number =>
  details.znodes.filter(({ ephemeralOwner }) => ephemeralOwner !== NO_SESSION).length;

/** Counts the followers that no reconfiguration has made voters yet (Leader.getNonVotingFollowers). */
function nonVotingFollowers(server: ServingServer): number {
  const voting = new Set<Sid | undefined>(voters(server).map(({ sid }) => sid));
  return synced(server, 'PARTICIPANT').filter(({ sid }) => !voting.has(sid)).length;
}

/** The learners of this type that the leader has synchronized. */
const synced = ({ details: { leader } }: ServingServer, type: LearnerType): LeaderView['learners'] =>
  (leader?.learners ?? []).filter(({ learnerType, phase }) => learnerType === type && phase === 'broadcast');

const proposalSizes = ({ process }: ServingServer): Values => sizesOf('proposal_size', process.proposals);

const summary = (name: string, { average, min, max, count, total }: Latencies): Values => ({
  [`avg_${name}`]: average,
  [`min_${name}`]: min,
  [`max_${name}`]: max,
  [`cnt_${name}`]: count,
  [`sum_${name}`]: total,
});

const sizesOf = (name: string, { last, min, max }: Sizes): Values => ({
  [`last_${name}`]: last,
  [`max_${name}`]: max,
  [`min_${name}`]: min,
});
