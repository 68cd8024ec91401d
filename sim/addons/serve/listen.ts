import type { IncomingMessage } from 'node:http';
import { createServer, type Server } from 'node:net';

const REASONS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'is in use',
  ERR_SOCKET_BAD_PORT: 'does not exist',
};

export class PortUnavailable extends Error {
  override readonly name = 'PortUnavailable';

  readonly port: number;

  constructor(port: number, cause: unknown) {
    const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
    super(`port ${port} ${REASONS[code] ?? `cannot be opened (${String(cause)})`}`, { cause });
    this.port = port;
  }
}

/**
 * The ports of the simulated servers in this process. The port of a crashed server is closed, but it is not free: if
 * another ensemble got it, the clients of that server would connect to the wrong ensemble.
 */
export const reservedPorts = new Set<number>();

/** Opens a port, and returns its number. Port 0 stands for any free port. Rejects with PortUnavailable. */
export async function listen(server: Server, host: string, port: number): Promise<number> {
  let onError: (error: unknown) => void = () => undefined;
  await new Promise<void>((resolve, reject) => {
    server.once('error', (onError = reject));
    server.listen(port, host, resolve);
  }).catch((error: unknown) => {
    throw new PortUnavailable(port, error);
  });
  const address = server.address();
  const opened = typeof address === 'object' && address !== null ? address.port : port;
  if (port !== 0 || !reservedPorts.has(opened)) return opened;
  server.off('error', onError).close();
  return listen(server, host, 0);
}

/**
 * Whether a request to a port that only this machine can reach names another host. A web page sends such a request
 * after it has pointed its own name at 127.0.0.1, and could then read the answer.
 */
export const hasForeignHost = ({ headers }: IncomingMessage, boundHost: string): boolean =>
  LOCAL_HOST.test(boundHost) && !LOCAL_HOST.test(headers.host?.replace(/:\d+$/, '') ?? boundHost);

const LOCAL_HOST = /^(localhost|127(\.\d+){3}|\[?::1\]?)$/i;

/** Returns `count` consecutive ports from `first` on. If `first` is 0, all of them are 0, which means any free port. */
export const portsFrom = (first: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => (first === 0 ? 0 : first + index));

/** Finds `count` free ports. They are not reserved, so another process may take one before it is opened. */
export async function freePorts(host: string, count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer());
  const ports = await Promise.all(servers.map((server) => listen(server, host, 0)));
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}
