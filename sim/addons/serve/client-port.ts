import { createServer, type Server, type Socket } from 'node:net';
import {
  type ConnectionTarget,
  ExternalConnection,
} from '../../world/process/external/external-connection.ts';
import { ServerPort } from './server-port.ts';

/**
 * ZooKeeper closes a connection that has sent no connect request for this time
 * (zookeeper.nio.sessionlessCnxnTimeout).
 */
const SESSIONLESS_TIMEOUT_MS = 10_000;

interface PortTarget extends ConnectionTarget {
  refuses(): boolean;
  /** Returns a number that no other connection of the run has. */
  nextConnection(): number;
}

/** The real TCP port on which the clients of a simulated server connect. */
export class ClientPort extends ServerPort<PortTarget> {
  readonly #connections = new Map<Socket, ExternalConnection>();

  protected createServer(): Server {
    return createServer({ noDelay: true }, (socket) => this.#accept(socket));
  }

  /** Opens or closes the port as the simulated server does, and answers the four-letter words that had to wait. */
  override follow(): void {
    const isRefused = this.target.refuses();
    for (const [socket, connection] of this.#connections) {
      connection.answerWord();
      // Only new connections are closed here, because the simulated server closes the ones that it knows.
      if (isRefused && connection.isNew) socket.destroy();
    }
    super.follow();
  }

  /** Closes the port and all connections. */
  override close(): void {
    super.close();
    for (const socket of this.#connections.keys()) socket.destroy();
  }

  /** ServerCnxnFactory.shedConnections: closes each connection with this probability, and returns their number. */
  shed(probability: number): number {
    const chosen = [...this.#connections].filter(
      ([, { isOpen, isNew }]) => (isOpen || isNew) && Math.random() < probability,
    );
    // The tape records each close, so a replay doesn't depend on this choice.
    for (const [socket, connection] of chosen) {
      connection.onSocketClosed();
      socket.end();
    }
    return chosen.length;
  }

  #accept(socket: Socket): void {
    const connection = new ExternalConnection(
      this.target.nextConnection(),
      {
        host: socket.remoteAddress ?? '',
        port: socket.remotePort,
        // A client that does not read its answers may send no more requests.
        write: (bytes) => {
          if (!socket.write(bytes)) socket.pause();
        },
        end: () => socket.end(),
      },
      this.target,
    );
    this.#connections.set(socket, connection);
    socket.on('drain', () => socket.resume());
    socket.on('data', (bytes: Buffer) => connection.onBytes(bytes));
    socket.on('close', () => {
      this.#connections.delete(socket);
      connection.onSocketClosed();
    });
    // An error needs no handling, because the event 'close' follows it.
    socket.on('error', () => undefined);
    socket.setTimeout(SESSIONLESS_TIMEOUT_MS, () => {
      if (!connection.isOpen) socket.destroy();
    });
  }
}
