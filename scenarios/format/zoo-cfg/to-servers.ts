import { delimitedHost, type ServerSpec } from '../../../protocol/config.ts';
import { sid } from '../../../protocol/ids.ts';
import { addressOf } from './addresses.ts';
import { type ProblemList, FILE_START } from './problem.ts';
import type { ClientAddress, ServerLine } from './server-line.ts';
import type { Settings } from './settings.ts';

const SINGLE = { sid: sid(1), host: 'localhost', quorumPort: 2888, electionPort: 3888 } as const;

/** The servers of the ensemble, or one standalone server if the file has no server lines. */
export function toServers(
  lines: readonly ServerLine[],
  settings: Settings,
  problemList: ProblemList,
  { hasOtherFiles, hasOwnPorts }: { readonly hasOtherFiles: boolean; readonly hasOwnPorts: boolean },
): ServerSpec[] {
  const clientPort = clientPortOf(settings);
  // Java takes an empty name for the machine itself.
  const named = lines.map((line) => ({ ...line, host: line.host === '' ? 'localhost' : line.host }));
  if (lines.length === 0) {
    if (problemList.refusals.length > 0) return [];
    if (clientPort === 0)
      problemList.risk('noClientPort', FILE_START, 'the server has no client port', '`clientPort=2181`');
    return [{ ...SINGLE, clientPort, learnerType: 'PARTICIPANT' }];
  }
  const taken = new Map<string, ServerLine>();
  for (const line of named)
    checkPorts(hasOwnPorts ? { ...line, clientPort: 0, secure: undefined } : line, taken, problemList);
  return named.map((line) => {
    const { host, quorumPort, electionPort, learnerType } = line;
    // The simulation has no TLS, so a TLS port stands in for a missing plain one.
    const tlsOnly = settings.has('clientPort') ? undefined : line.secure?.port;
    const usual = tlsOnly ?? clientPort;
    const isFixed = !hasOwnPorts || line.clientPort === 0;
    const own =
      (isFixed ? (line.clientPort ?? tlsOnly) : undefined) ??
      freePort(line, line.clientPort ?? usual, taken, problemList);
    if (line.clientPort === undefined && own !== usual && !hasOtherFiles)
      problemList.note(
        line.position,
        `server ${line.sid} has its clientPort in its own file; here it is ${own}`,
      );
    return {
      sid: line.sid,
      host,
      quorumPort,
      electionPort,
      clientPort: own,
      learnerType,
      ...(line.clientPort !== undefined && {
        clientAddress: addressText({ host: line.clientHost, port: own }),
      }),
      ...(line.secure && { secureClientAddress: addressText(line.secure) }),
    };
  });
}

/** The client address as /zookeeper/config shows it (QuorumServer.toString). */
const addressText = ({ host = '0.0.0.0', port }: ClientAddress): string => `${delimitedHost(host)}:${port}`;

/** Falls back to secureClientPort, which the simulation treats as a plain port, because it has no TLS. */
const clientPortOf = (settings: Settings): number =>
  settings.int(settings.has('clientPort') ? 'clientPort' : 'secureClientPort', 0);

/** Two servers cannot listen at the same address. */
function checkPorts(line: ServerLine, taken: Map<string, ServerLine>, problemList: ProblemList): void {
  const { host, quorumPort, electionPort, clientPort = 0 } = line;
  for (const port of [quorumPort, electionPort, clientPort, line.secure?.port ?? 0]) {
    const address = `${addressOf(host)}:${port}`;
    const other = port === 0 ? undefined : taken.get(address);
    taken.set(address, line);
    if (other === undefined) continue;
    const message = `server ${line.sid} listens at ${host}:${port}, as server ${other.sid} does`;
    problemList.problem(line.position, message, 'a different address for every port');
  }
}

/**
 * Chooses the client port of a server. The clientPort of a file belongs to one server, but servers on other machines
 * usually have the same port. Servers on the same machine cannot, so they get the next free ports.
 */
function freePort(
  line: ServerLine,
  clientPort: number,
  taken: Map<string, ServerLine>,
  problemList: ProblemList,
): number {
  if (clientPort === 0) {
    const message = `server ${line.sid} has no client port: no client can reach it`;
    // A port that was refused has its own message.
    if (problemList.refusals.length === 0)
      problemList.risk(
        'noClientPort',
        line.position,
        message,
        '`clientPort=2181`, or `;2181` at the end of its line',
      );
    return 0;
  }
  let port = clientPort;
  while (taken.has(`${addressOf(line.host)}:${port}`)) port++;
  taken.set(`${addressOf(line.host)}:${port}`, line);
  return port;
}
