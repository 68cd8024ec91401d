import { connectionId, type ConnectionId } from './ids.ts';
import type { Channel, Host } from './host.ts';
import type { Packet } from './packets.ts';

/** The part of a process that uses a connection. */
export interface ConnectionUser {
  onConnected?(): void;
  onConnectFailed?(): void;
  onPacket(packet: Packet): void;
  onPartOfPacket?(): void;
  onFull?(): void;
  onWritable?(): void;
  onClosed(): void;
}

/** Maps each open connection of a process to the part of the process that uses it. */
export class Connections {
  readonly #host: Host;
  readonly #users = new Map<ConnectionId, ConnectionUser>();
  #lastConnected = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  /** Opens a connection. */
  connect(address: string, channel: Channel, timeoutMs: number, user: ConnectionUser): ConnectionId {
    const connection = connectionId(++this.#lastConnected);
    this.#users.set(connection, user);
    this.#host.connect(connection, address, channel, timeoutMs);
    return connection;
  }

  /** Sets or replaces the user of a connection. */
  adopt(connection: ConnectionId, user: ConnectionUser): void {
    this.#users.set(connection, user);
  }

  userOf(connection: ConnectionId): ConnectionUser | undefined {
    return this.#users.get(connection);
  }

  /** The user is not notified of anything that happens to the connection after this. */
  close(connection: ConnectionId): void {
    if (this.#users.delete(connection)) this.#host.close(connection);
  }

  onConnectFailed(connection: ConnectionId): void {
    const user = this.#users.get(connection);
    this.#users.delete(connection);
    user?.onConnectFailed?.();
  }

  onClosed(connection: ConnectionId): void {
    const user = this.#users.get(connection);
    this.#users.delete(connection);
    user?.onClosed();
  }
}
