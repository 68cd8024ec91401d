/** The admin command `shed_connections` of 3.10.0, which closes a share of a server's client connections. */
import { authenticate, permits, Perms } from '../../../../protocol/auth/acl.ts';
import type { Id } from '../../../../protocol/database/txn.ts';
import { messageOf } from '../../../kernel/errors.ts';
import type { AdminRequest } from '../admin-port.ts';
import type { ServingServer } from './monitored-server.ts';

/** The HTTP status of an admin command, and the fields of its JSON. */
export interface CommandResponse {
  readonly status: number;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** What the command needs from the ensemble, apart from the server's state. */
export interface Shedding {
  /** Closes each client connection with this probability, and returns how many it closed. */
  readonly shed: (probability: number) => number;
  /** The stand-in under which the simulated servers know a login (`HiddenLogins`). */
  readonly standInOf: (login: string) => string;
}

const failure = (status: number, error: string): CommandResponse => ({ status, fields: { error } });

/** Commands.runCommand: the caller needs every permission on the root znode. Returns the refusal, if there is one. */
export function refusalOf(
  request: AdminRequest,
  server: ServingServer,
  { standInOf }: Shedding,
): CommandResponse | undefined {
  const { authorization, remoteHost } = request;
  if (authorization === undefined) return failure(401, 'Auth info is missing for the command');
  const [scheme = '', login, ...rest] = authorization.split(' ');
  const auth = login === undefined ? null : new TextEncoder().encode(standInOf(login));
  const ids = authenticate(scheme, auth, { remoteHost, superDigest: server.config.superDigest });
  if (ids === undefined || rest.length > 0) return failure(401, 'Not authenticated');
  return ownsRoot(ids, server) ? undefined : failure(403, 'Not authorized');
}

function ownsRoot(ids: readonly Id[], { server, config }: ServingServer): boolean {
  const acl = server.peer?.database.tree.getNode('/')?.acl ?? [];
  return config.skipACL || Object.values(Perms).every((perm) => permits(acl, perm, ids));
}

/**
 * ShedConnectionsCommand.runPost. Differs: the simulated clients of a scenario keep their connections, and the reason
 * why JSON is invalid has Node's words.
 */
export function shedConnections({ method, body }: AdminRequest, { shed }: Shedding): CommandResponse {
  // Differs: a real server throws a NullPointerException, so its status is the same, but the body is Jetty's page.
  if (method !== 'POST') return failure(500, 'This command needs a POST request');
  let json: unknown;
  try {
    json = body.trim() === '' ? {} : JSON.parse(body);
  } catch (error) {
    return failure(400, `Invalid JSON or failed to read request body: ${messageOf(error)}`);
  }
  if (typeof json !== 'object' || json === null || !('percentage' in json))
    return failure(400, 'Missing required field: percentage');
  const percentage = asInt(json.percentage);
  if (percentage < 0 || percentage > 100) return failure(400, 'Percentage must be between 0 and 100');
  return {
    status: 200,
    fields: { connections_shed: shed(percentage / 100), percentage_requested: percentage },
  };
}

/** JsonNode.asInt, which turns whatever isn't a number into 0 instead of failing. */
const asInt = (value: unknown): number => (typeof value === 'object' ? 0 : Math.trunc(Number(value)) || 0);
