import type { Server } from 'node:net';
import { listen, PortUnavailable, reservedPorts } from './listen.ts';

interface RefusingTarget {
  /** Whether the simulated server refuses connections, for example because it has crashed. */
  refuses(): boolean;
}

/** A real TCP port in front of a simulated server. Both refuse connections at the same times. */
export abstract class ServerPort<Target extends RefusingTarget = RefusingTarget> {
  protected readonly target: Target;
  protected readonly host: string;
  #number = 0;
  /** Undefined while connections are refused. */
  #server: Server | undefined = undefined;
  /** Whether another process has taken the port. The user is warned only once. */
  #isTaken = false;
  #isClosed = false;

  constructor(host: string, target: Target) {
    this.host = host;
    this.target = target;
  }

  /** Is called each time that the port is opened. */
  protected abstract createServer(): Server;

  /** Returns the number of the port. 0 stands for any free one. Rejects with PortUnavailable. */
  async open(port: number): Promise<number> {
    const server = this.createServer();
    this.#server = server;
    this.#number = await listen(server, this.host, port);
    if (!this.#isClosed) reservedPorts.add(this.#number);
    this.#isTaken = false;
    // The simulated server may have crashed in the meantime.
    if (this.#server !== server) server.close();
    return this.#number;
  }

  /**
   * Opens or closes the port when the simulated server does. If another process has taken the port in the meantime, the
   * next call tries again.
   */
  follow(): void {
    const isRefused = this.target.refuses();
    if (isRefused === (this.#server === undefined)) return;
    if (isRefused) this.#stopListening();
    else
      void this.open(this.#number).catch((error: unknown) => {
        if (!(error instanceof PortUnavailable)) throw error;
        this.#server = undefined;
        if (!this.#isTaken) process.emitWarning(`${error.message}, so the server there cannot come back yet`);
        this.#isTaken = true;
      });
  }

  close(): void {
    if (!this.#isClosed) reservedPorts.delete(this.#number);
    this.#isClosed = true;
    this.#stopListening();
  }

  /** Connections that are open stay open. */
  #stopListening(): void {
    this.#server?.close();
    this.#server = undefined;
  }
}
