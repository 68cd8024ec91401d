/** Finds a port that one server opens twice. These are warnings, because a simulated server runs with such a file. */
import type { ServerSpec } from '../../../protocol/config.ts';
import { hasFeature } from '../../../protocol/release/features.ts';
import { compareVersions } from '../../../protocol/release/versions.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { overlap, type Socket } from './conflicts.ts';
import { prometheusPortOf, usesPrometheus } from './metrics.ts';
import { type OwnFile, placeOf, propertyOf, tlsSocketOf } from './own-file.ts';

interface OwnSocket extends Socket {
  /** The key of the zoo.cfg line that sets the port. */
  readonly key: string;
}

const ADMIN = 'the port of the AdminServer';
const IN_LINE = 'the client port in its server line';
const SECURE = 'secureClientPort';
const QUORUM = 'its quorum port';

/** If it is unknown to which server the file belongs, ports are reported only if each candidate has a collision. */
export function portsOpenedTwice(file: OwnFile): readonly Problem[] {
  const owners = file.config.servers.filter(({ sid }) => file.owners.includes(sid));
  const found = owners.map((owner) => {
    const sockets = socketsOf(file, owner).filter(({ port }) => port > 0);
    return sockets.flatMap((later, index) => {
      const first = sockets.slice(0, index).find((one) => overlap(one, later) && !takeTurns(one, later));
      return first ? [collision(file, first, later)] : [];
    });
  });
  return found.every(({ length }) => length > 0) ? (found[0] ?? []) : [];
}

/** Only a leader opens the quorum port, and only a follower the observerMasterPort. */
const takeTurns = (first: Socket, later: Socket): boolean =>
  first.name === QUORUM && later.name === 'observerMasterPort';

/** The sockets of a server, in the order in which it opens them (QuorumPeerMain.runFromConfig, QuorumPeer.start). */
function socketsOf(file: OwnFile, owner: ServerSpec): readonly OwnSocket[] {
  const valueOf = (key: string): string | undefined => file.lines.get(key)?.value;
  const setting = (key: string, host: string | undefined, usual = 0): OwnSocket => ({
    key,
    name: key,
    host,
    port: Number(valueOf(key) ?? usual),
  });
  const key = `server.${owner.sid}`;
  const host = file.config.quorumListenOnAllIPs ? undefined : owner.host;
  const metrics = prometheusPortOf(file);
  const ofVoter = [{ key, host, name: QUORUM, port: owner.quorumPort }, setting('observerMasterPort', host)];
  const ofMember = [
    { key, host, name: 'its election port', port: owner.electionPort },
    ...(owner.learnerType === 'PARTICIPANT' ? ofVoter : []),
  ];
  return [
    ...(usesPrometheus(file)
      ? [setting(metrics.key, valueOf('metricsProvider.httpHost'), Number(metrics.port ?? 0))]
      : []),
    owner.clientAddress === undefined
      ? setting('clientPort', valueOf('clientPortAddress'))
      : { key, name: IN_LINE, port: owner.clientPort, host: owner.clientAddress.replace(/:\d+$/, '') },
    {
      ...(owner.secureClientAddress === undefined
        ? { key: SECURE, name: SECURE }
        : { key, name: 'the TLS port in its server line' }),
      ...(tlsSocketOf(file, owner) ?? { host: undefined, port: 0 }),
    },
    {
      key: 'admin.serverPort',
      name: ADMIN,
      port: adminPort(file),
      host: propertyOf(file, 'admin.serverAddress'),
    },
    ...(file.isDistributed ? ofMember : []),
  ];
}

/** Whether admin.enableServer starts the AdminServer (AdminServerFactory). Since 3.10.0, it's off by default. */
export const enablesAdminServer = (version: string, value: string | undefined): boolean =>
  hasFeature(version, 'adminServerIsOptIn') ? value?.toLowerCase() === 'true' : value !== 'false';

/** Whether the AdminServer is off only because this release needs an explicit `true`. Older ones would start it. */
export const lacksAdminOptIn = (version: string, value: string | undefined): boolean =>
  !enablesAdminServer(version, value) && value?.toLowerCase() !== 'false';

/** The port of the AdminServer, or 0 if there is none (JettyAdminServer). */
export const adminPort = (file: OwnFile): number =>
  hasAdminServer(file) && enablesAdminServer(file.version, propertyOf(file, 'admin.enableServer'))
    ? Number(propertyOf(file, 'admin.serverPort') ?? 8080)
    : 0;

export const hasAdminServer = ({ version }: OwnFile): boolean => compareVersions(version, '3.5.0') >= 0;

function collision(file: OwnFile, first: OwnSocket, later: OwnSocket): Problem {
  const isSetting = file.lines.has(later.key) && !later.key.startsWith('server.');
  const at = placeOf(file, isSetting || !file.lines.has(first.key) ? later.key : first.key);
  const twice = `a server opens port ${later.port} twice, as ${first.name} and as ${later.name}`;
  // QuorumPeer.start only logs the failure of the AdminServer.
  if (later.name === ADMIN && file.isDistributed)
    return toProblem(at, `${twice}, so it runs without the AdminServer`, 'another admin.serverPort');
  const fails = `${twice}, and fails with "Address already in use"`;
  // QuorumPeerConfig.setupClientPort takes the first port in a server line as one without TLS.
  const instead = hasFeature(file.version, 'tlsPortsInLines')
    ? `\`;;${later.port}\` in the server lines, because the port after the first \`;\` has no TLS`
    : 'server lines without the part after `;`, which is always a port without TLS';
  const problem = toProblem(at, fails, first.name === IN_LINE && later.name === SECURE ? instead : '');
  return { ...problem, cause: 'sharedPort' };
}
