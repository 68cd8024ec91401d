import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage } from 'node:http';
import { hasForeignHost, listen } from '../../../sim/addons/serve/listen.ts';
import { LOOPBACK } from '../../../sim/addons/serve/served-ensemble.ts';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { BadInput } from '../../io/errors.ts';
import type { Problem } from '../../io/problem.ts';
import { handleRequest, HttpError } from './control-routes.ts';
import { BadRequest, type RecordedEnsemble } from './recorded-ensemble.ts';

export interface ControlOptions {
  /** By default only this machine can connect. */
  readonly host?: string | undefined;
  /** The default, 0, means any free port. */
  readonly port?: number;
  /** Turns the mistakes in the body of a request into the `error` of the response. */
  readonly formatProblems: (problems: readonly Problem[]) => string;
}

export interface ControlServer {
  readonly url: string;
  /** If other machines can reach the port, every request must carry this token, even a local one. */
  readonly token: string | undefined;
  close(): void;
}

/** Lets programs in any language control an ensemble, over HTTP and JSON. */
export async function startControl(
  recorded: RecordedEnsemble,
  { host = LOOPBACK, port = 0, formatProblems }: ControlOptions,
): Promise<ControlServer> {
  const token = host === LOOPBACK ? undefined : randomUUID();
  const server = createServer((request, response) => {
    const send = (status: number, body: unknown): void =>
      void response
        .writeHead(status, { 'content-type': 'application/json' })
        .end(`${JSON.stringify(body)}\n`);
    const textOf = (error: unknown): string =>
      error instanceof BadInput ? formatProblems(error.problems).trimEnd() : messageOf(error);
    respond(recorded, request, host, token).then(
      (body) => send(200, body),
      (error: unknown) => send(httpStatusOf(error), { error: textOf(error) }),
    );
  });
  const opened = await listen(server, host, port);
  return {
    url: `http://${host}:${opened}`,
    token,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

/** A body is held in memory, and no command needs nearly as much. */
const MAX_BODY_BYTES = 2 ** 20;

async function respond(
  recorded: RecordedEnsemble,
  request: IncomingMessage,
  host: string,
  token: string | undefined,
): Promise<unknown> {
  const { method = '', url: path = '', headers } = request;
  // A page in a browser must not control the ensemble.
  if (headers.origin !== undefined) throw new HttpError(403, 'browsers are not allowed');
  if (hasForeignHost(request, host)) throw new HttpError(403, 'the header `Host` must name this machine');
  if (token !== undefined && headers.authorization !== `Bearer ${token}`)
    throw new HttpError(401, 'the header `Authorization: Bearer TOKEN` is missing or wrong');
  return handleRequest(recorded, { method, path, body: await readBody(request) });
}

/** A body that is too long is still read to its end, because clients do not read the response before that. */
async function readBody(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length <= MAX_BODY_BYTES) chunks.push(chunk);
    else chunks.length = 0;
  }
  if (length > MAX_BODY_BYTES) throw new HttpError(413, 'the body of a command has at most 1 MiB');
  return Buffer.concat(chunks).toString('utf8');
}

function httpStatusOf(error: unknown): number {
  if (error instanceof BadInput || error instanceof BadRequest) return 400;
  return error instanceof HttpError ? error.status : 500;
}
