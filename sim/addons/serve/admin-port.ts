import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { hasForeignHost } from './listen.ts';
import { ServerPort } from './server-port.ts';

interface AdminTarget {
  refuses(): boolean;
  /** Returns undefined while the server is paused. The request is then tried again later. */
  answerAdminCommand(path: string): AdminAnswer | undefined;
}

export interface AdminAnswer {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

/** The real HTTP port of a simulated server's AdminServer (JettyAdminServer). */
export class AdminPort extends ServerPort<AdminTarget> {
  #server: Server | undefined = undefined;
  readonly #waiting: Exchange[] = [];

  protected createServer(): Server {
    this.#server = createServer((request, response) => {
      if (hasForeignHost(request, this.host)) response.writeHead(403).end();
      else this.#answer({ request, response });
    });
    return this.#server;
  }

  /** Opens or closes the port as the simulated server does, and answers the requests that had to wait. */
  override follow(): void {
    for (const exchange of this.#waiting.splice(0)) this.#answer(exchange);
    if (this.target.refuses()) this.#server?.closeAllConnections();
    super.follow();
  }

  /** Closes the port and all connections. */
  override close(): void {
    super.close();
    this.#server?.closeAllConnections();
  }

  #answer(exchange: Exchange): void {
    const { request, response } = exchange;
    const answer = this.target.answerAdminCommand(request.url ?? '');
    if (answer === undefined) this.#waiting.push(exchange);
    else response.writeHead(answer.status, { 'content-type': answer.type }).end(answer.body);
  }
}
