/** Symptoms of connections that a server refuses or cannot open. */
import { effect, fatal, harmless, trouble } from '../row.ts';
import { ONE_SIDED_TLS } from './security.ts';

/** A server takes the first four bytes of a connection for a length, and logs them as a number. */
const asLengths = (beginnings: readonly string[]): string =>
  beginnings
    .map((bytes) => `~${[0, 1, 2, 3].reduce((length, at) => length * 256 + bytes.charCodeAt(at), 0)}`)
    .join(' | ');
const HTTP = asLengths(['GET ', 'POST', 'HEAD', 'PUT ', 'OPTI', 'CONN', 'PRI ']);
/** A handshake record, its version, and the first byte of its length. */
const TLS = asLengths(
  ['\x01', '\x03'].flatMap((minor) =>
    ['\x00', '\x01', '\x02', '\x06', '\x07'].map((size) => `\x16\x03${minor}${size}`),
  ),
);
/** QuorumCnxManager.handleConnection takes the first eight bytes for an id. For TLS, it begins with these digits. */
const TLS_AS_ID = '158611';
/**
 * The lines in which the releases of LearnerHandler.run read the first packet. Only 3.4.3 reads later ones in one of
 * them.
 */
export const FIRST_PACKET_LINES = [242, 243, 308, 309, 325, 334, 355, 374, 379, 466, 468, 471, 472, 473];
const FIRST_PACKET = FIRST_PACKET_LINES.map(
  (line) => `~LearnerHandler.run(LearnerHandler.java:${line})`,
).join(' | ');

export const CONNECTIONS = {
  textOnClientPort: harmless(
    'strayConnection',
    `Len error + ${HTTP}`,
    'closed a connection that spoke HTTP on its client port',
    'A browser, a metrics scraper or an HTTP health check uses the wrong port. The number is its first four letters, so do not raise jute.maxbuffer. HTTP is on the AdminServer (8080).',
  ),
  connectionsShed: effect(
    'brokenConnection',
    'Shed + out of + connections (',
    'closed client connections, because somebody sent it the admin command shed_connections',
    'The clients keep their sessions if they reconnect in time.',
  ),
  healthCheck: harmless(
    'strayConnection',
    [
      'no session established for client',
      'Processing + command from',
      '~session 0x0: null | ~session 0x0 due to java.io.EOFException + Exception causing close',
    ],
    'had a connection on its client port that opened no session',
    'Health checks and monitors do that, mostly with a four-letter word such as ruok. The line also follows each client that the server has refused.',
  ),
  tlsOnPlainPort: trouble(
    'tlsFailed',
    [`Len error | Unreasonable length + ${TLS}`, `Connection broken for id + ~for id ${TLS_AS_ID}`],
    'got a TLS handshake on a port without TLS',
    'The number is the beginning of the handshake, so do not raise jute.maxbuffer. A client must use secureClientPort{ensemble:, and all servers must agree on sslQuorum}.',
    ONE_SIDED_TLS,
  ),
  requestTooLong: trouble(
    'requestTooLong',
    [
      'Len error',
      'Unreasonable length + ~ConnectRequest.deserialize | Close of session | close of session | ZooKeeperServer.processPacket',
    ],
    'refused clients, because a request was larger than jute.maxbuffer, or not in the protocol of ZooKeeper',
    'If the length is a little above 1 MB, a client writes too much at once, or renews very many watches: make it smaller, or raise -Djute.maxbuffer on {ensemble:all servers}{standalone:the server} and clients. A length of hundreds of MB is another protocol, or with Netty the rest of a request on a connection that the server has just closed.',
  ),
  releasesDiffer: trouble(
    'releasesDiffer',
    [
      'Got unrecognized protocol version + ~-65535',
      'Invalid server id: + ~-6553',
      'Badly formed address',
      'Unknown packet type | unexpected quorum packet | Invalid packet type',
    ],
    'does not understand the messages of another server',
    'Their releases or settings do not fit. Upgrade from 3.4 by way of its last release, and switch multiAddress.enabled on only when all run 3.6 or later. "Badly formed address" may be an IPv6 address.',
  ),
  strayOnElectionPort: harmless(
    'strayConnection',
    [
      'Got unrecognized protocol version | Unreasonable buffer length',
      'Received packet with invalid packet',
      'Exception reading or writing challenge',
    ],
    'closed a connection to its election port that did not begin like that of a server',
    'A health check, a port scan or a service mesh does that. Point checks at the client port.',
  ),
  strayOnQuorumPort: harmless(
    'strayConnection',
    [
      'is not FOLLOWERINFO or OBSERVERINFO',
      `~EOFException | ~Connection reset | ~Read timed out | Unreasonable length + ${FIRST_PACKET}`,
    ],
    'lost a connection to its quorum port before the first packet of a follower',
    'A health check, a load balancer or a port scan does that, and rarely a follower that stops just then. Point checks at the client port.',
  ),
  packetTooLong: fatal(
    'txnTooLong',
    'Unreasonable length',
    'could not read a packet or record that is larger than jute.maxbuffer',
    'Set -Djute.maxbuffer above that length{ensemble:, the same on all servers}. The end of a session with very many ephemeral znodes makes such a txn. A length of hundreds of MB is another protocol, or damage.',
  ),
  notWhitelisted: trouble(
    'commandNotAllowed',
    'is not in the whitelist',
    'refused a four-letter word',
    'Add the command to 4lw.commands.whitelist in zoo.cfg. Since 3.5.3, only srvr is allowed by default, so a health check with ruok fails.',
  ),
  maxClientCnxns: trouble(
    'maxClientCnxns',
    'Too many connections from',
    'refused clients, because one address had too many connections',
    'Look for a client that does not close its connections, or raise maxClientCnxns.',
  ),
  maxCnxns: trouble(
    'flood',
    'Too many connections + max',
    'refused clients, because it had too many connections',
    'Look for clients that do not close their connections, or raise maxCnxns.',
  ),
  clientAhead: trouble(
    'clientAhead',
    'as it has seen zxid | client must try another server',
    'refused clients, because they had seen a newer zxid than it had',
    '{ensemble:A follower that is overloaded, or has just started, lags behind for a moment. If it goes on, or the leader does that too, the ensemble}{standalone:The server} has lost data or was set up anew, and the clients need a restart.',
    { isUsualIfBrief: true },
  ),
  unknownRequest: trouble(
    'unknownOperation',
    'Received packet at server of unknown type | Dropping packet at server of type',
    'got a request that its release does not know',
    'The client is newer than the server.{..3.4.14: Type 15, 19 and 21 are kinds of create, which need 3.5; Curator 5 does not work with 3.4.}',
  ),
  reconfigDisabled: trouble(
    'badConfig',
    'Reconfig operation requested but',
    'refused a reconfiguration',
    'Set reconfigEnabled=true on all servers. The client also needs the right to write /zookeeper/config.',
  ),
  quota: trouble(
    'quota',
    'Quota exceeded',
    'has a path that exceeds its quota',
    'A soft quota only warns; a hard one refuses the write. `listquota` in zkCli.sh shows both.',
  ),
  stranger: trouble(
    'membersDiffer',
    'Invalid server id',
    'was contacted by {peers}, which its configuration lacks',
    'Compare the lines server.N and the files myid of all servers. A very large id comes from a program that is no server.',
  ),
  peerName: trouble(
    'unresolved',
    '~UnknownHostException | ~UnresolvedAddressException + Cannot open | connecting to | QuorumCnxManager.connectOne | QuorumCnxManager.initiateConnection | connectToLeader',
    'cannot resolve the name of {peers}',
    'Check the names in the lines server.N against the DNS. In Kubernetes, a pod has a name only while it exists, and before it is ready only with publishNotReadyAddresses.',
  ),
  name: trouble(
    'unresolved',
    '~UnknownHostException | Failed to resolve address | Unable to canonicalize address',
    'cannot resolve a host name',
    'Check the name against the DNS and /etc/hosts. The name of its own machine must resolve too.',
  ),
};
