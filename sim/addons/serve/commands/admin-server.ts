import type { AdminAnswer, AdminRequest } from '../admin-port.ts';
import { adminAnswer, adminCommandsOf } from './admin-commands.ts';
import type { MonitoredServer } from './monitored-server.ts';
import type { Shedding } from './shed-connections.ts';

const COMMAND_URL = '/commands';

/** CommandServlet.doGet and doPost. Differs: a command that only reads answers a POST too. */
export function answerAdminRequest(
  request: AdminRequest,
  monitored: MonitoredServer,
  shedding: Shedding,
): AdminAnswer {
  const [path = ''] = request.url.split('?');
  const [, name] = /^\/commands(?:\/(.*))?$/.exec(path) ?? [];
  if (!path.startsWith(COMMAND_URL)) return { status: 404, type: 'text/html', body: '404 Not Found\n' };
  if (name === undefined || name === '') return { status: 200, type: 'text/html', body: links(monitored) };
  const { status, fields } = adminAnswer(name, request, monitored, shedding);
  return { status, type: 'application/json', body: jsonText(fields) };
}

const links = (server: MonitoredServer): string =>
  adminCommandsOf(server)
    .map((name) => `<a href="${COMMAND_URL}/${name}">${name}</a>\n<br/>\n`)
    .join('');

/**
 * Writes JSON as Jackson does, such as `"error" : null`, because some health checks compare text. Session ids are
 * written as numbers of 64 bits.
 */
const jsonText = (fields: object): string =>
  JSON.stringify(fields, (_key, value: unknown) => (typeof value === 'bigint' ? `\0${value}` : value), 2)
    .replace(/"\\u0000(-?\d+)"/g, '$1')
    .replace(/^( *"(?:[^"\\]|\\.)*"):/gm, '$1 :');
