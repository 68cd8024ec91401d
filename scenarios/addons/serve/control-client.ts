import { request } from 'node:http';
import { json } from 'node:stream/consumers';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { UsageError } from '../../io/errors.ts';

/** The control port of a served ensemble in another process. */
export interface ControlAddress {
  readonly host: string;
  readonly port: number;
  readonly token: string | undefined;
}

/** A request to one of the routes in `control-routes.ts`. */
export interface ControlRequest {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly path: string;
  readonly body?: string;
}

/** Returns the JSON of the response. Throws UsageError if nobody answers, or if the ensemble refuses the request. */
export async function sendControlRequest(address: ControlAddress, command: ControlRequest): Promise<unknown> {
  const response = await exchange(address, command).catch((error: unknown) => {
    throw new UsageError(
      `no ensemble answers on port ${address.port} (${reasonOf(error)}); start \`zabsim serve\`, or give the --control-port that it prints`,
    );
  });
  const { error } = (response ?? {}) as { readonly error?: string };
  if (error !== undefined) throw new UsageError(error);
  return response;
}

/** Uses `node:http`, because `fetch` refuses some ports that a user may choose, such as 6000. */
const exchange = (
  { host, port, token }: ControlAddress,
  { method, path, body }: ControlRequest,
): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    request(`http://${host}:${port}${path}`, { method, headers }, (response) => resolve(json(response)))
      .on('error', reject)
      .end(body);
  });

/** Node tries each address of a host name, and collects the errors. */
function reasonOf(error: unknown): string {
  if (error instanceof SyntaxError) return 'the response is not JSON';
  return messageOf(error instanceof AggregateError ? error.errors[0] : error);
}
