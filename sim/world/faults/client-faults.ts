import { NO_PASSWORD, type Password } from '../../../protocol/client-packets.ts';
import type { Channel } from '../../../protocol/host.ts';
import { type ConnectionId, connectionId, NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import { NO_TXNS } from '../../../protocol/zxid.ts';
import type { Endpoint } from '../network/machine.ts';
import type { Network } from '../network/network.ts';
import type { ClientFaultKind } from '../../model/catalogues/fault-kinds.ts';
import { FLOOD, processOf, SESSION_HIJACKER } from '../../model/trace/party.ts';
import { type FaultContext, type FaultHandlers, idleIf, once, undoAll } from './prepared-fault.ts';
import { sessionSlotsOf } from '../process/processes.ts';
import { SimulatedClient } from '../process/simulated-client.ts';
import { isIn } from '../../kernel/groups.ts';

/**
 * Faults in which extra machines flood servers or close the sessions of clients. Each such machine is created by the
 * first fault that needs it.
 */
export function clientFaults({ processes, network }: FaultContext): FaultHandlers<ClientFaultKind> {
  let flood: Flood | undefined = undefined;
  let hijacker: ReturnType<typeof createHijacker> | undefined = undefined;
  return {
    flood: ({ target, port, connections, sessions }, targets) => {
      const servers = targets.servers(target);
      return {
        targets: servers.map(({ party }) => party),
        ...idleIf('down', !servers.some(({ isUp }) => isUp)),
        inject: () => {
          const machine = (flood ??= createFlood(network));
          const opened = servers.flatMap((server) =>
            machine.open(server.addressOf(port), port, connections, sessions),
          );
          return () => machine.close(opened);
        },
      };
    },
    /** Only clients with a session are targets. The hijacker tries a client's servers from a random one on. */
    expire: ({ target, password }, { resolve, draw }) => {
      const parties = resolve(target);
      const victims = processes.clients
        .filter(({ party }) => isIn(parties, party))
        .flatMap(sessionSlotsOf)
        .flatMap(({ party, session: known, servers, sessionTimeoutMs: timeOut }) => {
          if (known === undefined) return [];
          const { sessionId, passwd } = known;
          const session = { sessionId, passwd: password === 'wrong' ? otherPassword(passwd) : passwd };
          const first = Math.floor(draw() * servers.length);
          return [
            { party, session, timeOut, servers: [...servers.slice(first), ...servers.slice(0, first)] },
          ];
        });
      return {
        targets: [...new Set(victims.map(({ party }) => processOf(party)))],
        inject: () => {
          const close = (hijacker ??= createHijacker(network));
          for (const victim of victims) close(victim);
          return undefined;
        },
      };
    },
    /** Only clients that run the user's code are targets. */
    stretch: (fault, { resolve }) => {
      const parties = resolve(fault.target);
      const clients = processes.clients
        .filter((one) => one instanceof SimulatedClient)
        .filter(({ party, codeWorkload }) => isIn(parties, party) && codeWorkload !== undefined);
      return {
        targets: clients.map(({ party }) => party),
        inject: () =>
          undoAll(clients.flatMap(({ codeWorkload }) => codeWorkload?.stretcher.begin(fault) ?? [])),
      };
    },
    /** User code and real programs have their own connect strings, so this fault skips them. */
    updateServerList: ({ target, servers }, { resolve }) => {
      const parties = resolve(target);
      const addresses = servers.flatMap((sid) => processes.server(sid)?.addressOf('client') ?? []);
      const clients = processes.clients
        .filter((one) => one instanceof SimulatedClient)
        .filter(({ party, codeWorkload }) => isIn(parties, party) && codeWorkload === undefined);
      return once(addresses.length === 0 ? [] : clients, (one) => {
        one.servers = addresses;
        if (one.isUp) one.run(() => one.client.updateServerList(addresses));
      });
    },
  };
}

const otherPassword = (passwd: Password): Password =>
  passwd.replace(/./, (digit) => (digit === '0' ? '1' : '0'));

const FLOOD_TIMEOUT_MS = 30_000;
const LONGEST_SESSION_MS = 2 ** 31 - 1;

interface Flood {
  /** With `sessions`, each connection asks for a session. Broken or refused connections are not opened again. */
  open(address: string, port: Channel, connections: number, sessions: boolean): readonly ConnectionId[];
  /** Does not close the sessions: they exist until they expire. */
  close(connections: readonly ConnectionId[]): void;
}

/** A machine that opens connections and sends nothing on them, except perhaps a request for a session. */
function createFlood(network: Network): Flood {
  /** Connections on which a session is still to be requested. */
  const asking = new Set<ConnectionId>();
  let dialled = 0;
  const machine: Endpoint = {
    party: FLOOD,
    host: 'flood',
    onConnected(connection) {
      if (!asking.delete(connection)) return;
      const request = { timeOut: LONGEST_SESSION_MS, sessionId: NO_SESSION, passwd: NO_PASSWORD };
      network.send(machine, connection, { type: 'connectRequest', lastZxidSeen: NO_TXNS, ...request });
    },
    onConnectFailed: (connection) => void asking.delete(connection),
  };
  network.attach(machine);
  return {
    open: (address, port, connections, sessions) =>
      Array.from({ length: connections }, () => {
        const connection = connectionId(++dialled);
        if (sessions) asking.add(connection);
        network.connect(machine, connection, address, port, FLOOD_TIMEOUT_MS);
        return connection;
      }),
    close(connections) {
      for (const connection of connections) {
        asking.delete(connection);
        network.close(machine, connection);
      }
    },
  };
}

const HIJACK_TIMEOUT_MS = 5000;

/** The hijacker's request cannot be mistaken for one of the client, because clients number their requests from 1. */
const XID_OF_NO_CLIENT = 0;

/** A session to close, and the servers that have not been tried yet. */
interface SessionToClose {
  readonly session: { readonly sessionId: SessionId; readonly passwd: Password };
  /** The client's own session timeout in ms. A shorter one could expire the session early if closing it fails. */
  readonly timeOut: number;
  readonly servers: readonly string[];
}

/**
 * A machine that takes over a client's session with its id and password, and closes it, as applications do to test how
 * they handle an expired session. It tries each server once, until one answers.
 */
function createHijacker(network: Network): (toClose: SessionToClose) => void {
  const closing = new Map<ConnectionId, SessionToClose>();
  let dialled = 0;
  const close = (toClose: SessionToClose): void => {
    const [server, ...servers] = toClose.servers;
    if (server === undefined) return;
    const connection = connectionId(++dialled);
    closing.set(connection, { ...toClose, servers });
    network.connect(machine, connection, server, 'client', HIJACK_TIMEOUT_MS);
  };
  const tryNext = (connection: ConnectionId): void => {
    const toClose = closing.get(connection);
    closing.delete(connection);
    if (toClose !== undefined) close(toClose);
  };
  const machine: Endpoint = {
    party: SESSION_HIJACKER,
    host: 'hijacker',
    onConnected(connection) {
      const toClose = closing.get(connection);
      if (toClose === undefined) return;
      const request = { timeOut: toClose.timeOut, ...toClose.session };
      network.send(machine, connection, { type: 'connectRequest', lastZxidSeen: NO_TXNS, ...request });
    },
    onPacket(connection, packet) {
      if (packet.type === 'connectResponse' && packet.timeOut > 0) {
        const body = { op: 'closeSession' } as const;
        network.send(machine, connection, { type: 'request', xid: XID_OF_NO_CLIENT, body });
        return;
      }
      // The session is closed now, or did not exist any more.
      closing.delete(connection);
      network.close(machine, connection);
    },
    onConnectFailed: tryNext,
    onClosed: tryNext,
  };
  network.attach(machine);
  return close;
}
