import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { hasForeignHost } from './listen.ts';
import { ServerPort } from './server-port.ts';

interface AdminTarget {
  refuses(): boolean;
  /** Returns undefined while the server is paused. The request is then tried again later. */
  answerAdminCommand(request: AdminRequest): AdminAnswer | undefined;
}

/** An HTTP request to the admin server, with its whole body. */
export interface AdminRequest {
  readonly method: string;
  readonly url: string;
  readonly authorization: string | undefined;
  readonly remoteHost: string;
  readonly body: string;
}

export interface AdminAnswer {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

interface Exchange {
  readonly request: AdminRequest;
  readonly response: ServerResponse;
}

/** A body is held in memory, and no command needs nearly as much. */
const MAX_BODY_LENGTH = 2 ** 20;

/** The real HTTP port of a simulated server's AdminServer (JettyAdminServer). */
export class AdminPort extends ServerPort<AdminTarget> {
  #server: Server | undefined = undefined;
  readonly #waiting: Exchange[] = [];

  protected createServer(): Server {
    this.#server = createServer((request, response) => {
      if (hasForeignHost(request, this.host)) response.writeHead(403).end();
      else this.#read(request, response);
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

  #read(request: IncomingMessage, response: ServerResponse): void {
    const { method = '', url = '', headers, socket } = request;
    const head = {
      method,
      url,
      authorization: headers.authorization,
      remoteHost: socket.remoteAddress ?? '',
    };
    let body = '';
    request.setEncoding('utf8').on('data', (text: string) => {
      if (body.length <= MAX_BODY_LENGTH) body += text;
    });
    request.on('end', () => {
      if (body.length > MAX_BODY_LENGTH) response.writeHead(413).end();
      else this.#answer({ request: { ...head, body }, response });
    });
  }

  #answer(exchange: Exchange): void {
    const { request, response } = exchange;
    const answer = this.target.answerAdminCommand(request);
    if (answer === undefined) this.#waiting.push(exchange);
    else response.writeHead(answer.status, { 'content-type': answer.type }).end(answer.body);
  }
}
