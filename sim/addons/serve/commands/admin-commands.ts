import { delimitedHost } from '../../../../protocol/config.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { counterOf, epochOf, formatZxid, NO_TXNS } from '../../../../protocol/zxid.ts';
import type { ConnectionStats } from '../../../world/process/external/connection-stats.ts';
import type { Sizes } from '../../../world/process/external/server-stats.ts';
import { sum } from '../../../kernel/numbers.ts';
import { toWholeMs, micros } from '../../../kernel/time.ts';
import type { AdminRequest } from '../admin-port.ts';
import {
  aliveConnections,
  dataDirSize,
  ephemerals,
  isStandalone,
  modeOf,
  type MonitoredServer,
  nodeCount,
  resetStatistics,
  serving,
  type ServingServer,
  voters,
  watchedPaths,
  watchingSessions,
} from './monitored-server.ts';
import { monitorValues } from './monitor-values.ts';
import { type CommandResponse, refusalOf, shedConnections, type Shedding } from './shed-connections.ts';
import { fullVersion, isSince } from './version.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Command {
  /** The response uses the first of these names. */
  readonly names: readonly string[];
  run(server: ServingServer, parameters: URLSearchParams): Fields;
}

const SHED_CONNECTIONS = ['shed_connections', 'shed'];
const canShed = ({ version }: MonitoredServer): boolean => isSince(version, '3.10.0');

/** The response of JettyAdminServer to a path below `/commands` (Commands.runCommand). */
export function adminAnswer(
  name: string,
  request: AdminRequest,
  monitored: MonitoredServer,
  shedding: Shedding,
): CommandResponse {
  const answer = (command: string | undefined, fields: Fields, status = 200): CommandResponse => ({
    status,
    fields: { command, error: null, ...fields },
  });
  const command = COMMANDS.find(({ names }) => names.includes(name));
  if (command === undefined && !(canShed(monitored) && SHED_CONNECTIONS.includes(name)))
    return answer(name, { error: `Unknown command: ${name}` });
  const server = serving(monitored);
  if (server === undefined)
    return answer(name, { error: 'This ZooKeeper instance is not currently serving requests' });
  if (command !== undefined)
    return answer(command.names[0], command.run(server, new URLSearchParams(request.url.split('?')[1])));
  const refusal = refusalOf(request, server, shedding);
  const { fields, status } = refusal ?? shedConnections(request, shedding);
  return answer(refusal === undefined ? SHED_CONNECTIONS[0] : name, fields, status);
}

/** The commands of Commands.java. Differs: those that only describe a JVM or its files are left out. */
const COMMANDS: readonly Command[] = [
  { names: ['ruok'], run: () => ({}) },
  { names: ['server_stats', 'srvr'], run: serverStats },
  {
    names: ['stats', 'stat'],
    run: (server) => ({ ...serverStats(server), ...connections(server, counters) }),
  },
  {
    names: ['connections', 'cons'],
    run: (server) => connections(server, (one) => ({ ...counters(one), ...session(one, server) })),
  },
  { names: ['monitor', 'mntr'], run: monitorValues },
  { names: ['configuration', 'conf', 'config'], run: (server) => settings(server) },
  { names: ['is_read_only', 'isro'], run: ({ details }) => ({ read_only: details.isReadOnly }) },
  { names: ['leader', 'lead'], run: leader },
  { names: ['zabstate'], run: zabState },
  { names: ['voting_view'], run: (server) => ({ current_config: votingView(server) }) },
  {
    names: ['dirs'],
    run: (server) => ({ datadir_size: dataDirSize(server), logdir_size: dataDirSize(server) }),
  },
  {
    names: ['dump'],
    run: (server) => ({
      expiry_time_to_session_ids: sessionExpiries(server),
      session_id_to_ephemeral_paths: bySession(ephemerals(server)),
    }),
  },
  {
    names: ['watches', 'wchc'],
    run: (server) => ({ session_id_to_watched_paths: bySession(watchedPaths(server)) }),
  },
  {
    names: ['watches_by_path', 'wchp'],
    run: (server) => ({
      path_to_session_ids: Object.fromEntries(
        [...watchingSessions(server)].map(([path, ids]) => [path, [...ids].map(BigInt)]),
      ),
    }),
  },
  {
    names: ['watch_summary', 'wchs'],
    run: (server) => ({
      num_connections: watchedPaths(server).size,
      num_paths: watchingSessions(server).size,
      num_total_watches: sum([...watchedPaths(server).values()].map(({ size }) => size)),
    }),
  },
  {
    names: ['stat_reset', 'srst'],
    run(server) {
      resetStatistics(server);
      return {};
    },
  },
  {
    names: ['connection_stat_reset', 'crst'],
    run({ stats }) {
      for (const connection of stats.connections) connection.reset();
      return {};
    },
  },
  { names: ['get_trace_mask', 'gtmk'], run: ({ process }) => ({ tracemask: process.traceMask }) },
  { names: ['set_trace_mask', 'stmk'], run: setTraceMask },
];

/** The names of the commands that the server's release has (Commands.getPrimaryNames). */
export const adminCommandsOf = (server: MonitoredServer): readonly string[] =>
  [...COMMANDS.map(({ names }) => names), ...(canShed(server) ? [SHED_CONNECTIONS] : [])]
    .map(([name = '']) => name)
    .toSorted();

function serverStats(server: ServingServer): Fields {
  const { stats, version, details, now, process } = server;
  const size = dataDirSize(server);
  return {
    version: fullVersion(version),
    read_only: details.isReadOnly,
    server_stats: {
      packets_sent: stats.sent,
      packets_received: stats.received,
      fsync_threshold_exceed_count: 0,
      client_response_stats: buffers(stats.responses),
      server_state: modeOf(server),
      data_dir_size: size,
      log_dir_size: size,
      provider_null: false,
      last_processed_zxid: details.lastProcessedZxid,
      outstanding_requests: stats.outstanding,
      avg_latency: stats.latencies.average,
      max_latency: stats.latencies.max,
      min_latency: stats.latencies.min,
      num_alive_client_connections: aliveConnections(server),
      uptime: toWholeMs(micros(now - process.servingSince)),
      auth_failed_count: stats.authFailed,
      non_mtlsremote_conn_count: 0,
      non_mtlslocal_conn_count: 0,
    },
    client_response: buffers(stats.responses),
    ...(modeOf(server) === 'leader' && { proposal_stats: buffers(process.proposals) }),
    node_count: nodeCount(server),
  };
}

const buffers = ({ last, min, max }: Sizes): Fields => ({
  last_buffer_size: last,
  min_buffer_size: min,
  max_buffer_size: max,
});

const connections = ({ stats }: ServingServer, describe: (one: ConnectionStats) => Fields): Fields => ({
  connections: [...stats.connections].map(describe),
  secure_connections: [],
});

/** ServerCnxn.getConnectionInfo. */
const counters = ({ address, isReading, outstanding, received, sent }: ConnectionStats): Fields => ({
  remote_socket_address: address,
  interest_ops: isReading ? 1 : 0,
  outstanding_requests: outstanding,
  packets_received: received,
  packets_sent: sent,
});

const session = (connection: ConnectionStats, { server, realMs }: ServingServer): Fields => ({
  session_id: BigInt(connection.sessionId),
  last_operation: connection.lastOperation,
  established: Math.round(server.wallMs - (realMs - connection.establishedAt)),
  session_timeout: connection.timeOut,
  last_cxid: connection.lastCxid,
  last_zxid: connection.lastZxid ?? -1,
  last_response_time: Math.round(connection.lastResponseAt),
  last_latency: connection.lastLatency,
  min_latency: connection.latencies.min,
  avg_latency: Math.floor(connection.latencies.average),
  max_latency: connection.latencies.max,
});

/** ZooKeeperServerConf, without paths. */
const settings = (server: ServingServer): Fields => ({
  client_port: server.port,
  tick_time: server.config.tickTime,
  max_client_cnxns: server.config.maxClientCnxns,
  min_session_timeout: server.config.minSessionTimeout,
  max_session_timeout: server.config.maxSessionTimeout,
  server_id: isStandalone(server) ? 0 : server.spec.sid,
  client_port_listen_backlog: -1,
});

function leader(server: ServingServer): Fields {
  const { details, config } = server;
  if (isStandalone(server)) return { error: 'server is not initialized' };
  const { leader: id } = details.currentVote;
  return {
    is_leader: details.serverState === 'LEADING',
    leader_id: id,
    leader_ip: config.servers.find(({ sid }) => sid === id)?.host ?? '',
  };
}

function zabState(server: ServingServer): Fields {
  const { details, spec, port } = server;
  if (isStandalone(server)) return { voting: false, zabstate: '' };
  const { lastProcessedZxid: zxid, serverState, zabState: state } = details;
  return {
    myid: spec.sid,
    is_leader: serverState === 'LEADING',
    client_address: `${spec.host}:${port}`,
    voting: voters(server).some(({ sid }) => sid === spec.sid),
    last_zxid: zxid === NO_TXNS ? '0x0' : formatZxid(zxid),
    zab_epoch: epochOf(zxid),
    zab_counter: counterOf(zxid),
    zabstate: state.toLowerCase(),
  };
}

/** The voters of the current configuration, which a reconfiguration changes (VotingViewCommand). */
function votingView(server: ServingServer): Fields {
  return Object.fromEntries(
    voters(server).map(({ sid, host, quorumPort, electionPort, clientAddress = '' }) => [
      sid,
      {
        server_addresses: [`${delimitedHost(host)}:${quorumPort}`],
        election_addresses: [`${delimitedHost(host)}:${electionPort}`],
        client_address: clientAddress,
        learner_type: 'participant',
      },
    ]),
  );
}

/** Only the leader knows when sessions expire. The keys are times of its monotonic clock, here the time of the run. */
function sessionExpiries({ details, now }: ServingServer): Fields {
  const times: Record<string, bigint[]> = {};
  for (const { sessionId, expiresInMs } of details.leader?.sessions ?? [])
    (times[toWholeMs(now) + expiresInMs] ??= []).push(BigInt(sessionId));
  return times;
}

const bySession = (values: ReadonlyMap<SessionId, ReadonlySet<string>>): Fields =>
  Object.fromEntries([...values].map(([id, each]) => [String(BigInt(id)), [...each]]));

function setTraceMask({ process }: ServingServer, parameters: URLSearchParams): Fields {
  const text = parameters.get('traceMask');
  const wrong = 'setTraceMask requires long traceMask argument';
  if (text === null) return { error: wrong };
  if (!/^-?\d{1,18}$/.test(text)) return { error: `${wrong}, got ${text}` };
  process.traceMask = BigInt(text);
  return { tracemask: process.traceMask };
}
