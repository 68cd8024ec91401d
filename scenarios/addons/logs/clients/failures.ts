/** The symptoms of clients: what single lines show, whatever the library. */
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import type { CauseId } from '../../../../sim/model/catalogues/causes.ts';
import { fitted } from '../symptoms/advice.ts';
import { ALLOW_DIGEST } from '../symptoms/rows/security.ts';
import type { Severity } from '../symptoms/symptom.ts';
import { CODES } from './codes.ts';
import type { Session } from './session.ts';

export interface ClientErrorRow {
  /** The text of an error that shows it. Without a pattern, only rows of the table of messages name it. */
  readonly error?: RegExp;
  /** The name of the error of a request that shows it, in small letters and without anything between the words. */
  readonly code?: RegExp;
  readonly cause: CauseId;
  /** A `fatal` failure goes on until somebody changes something, so it explains a session whatever else happened. */
  readonly severity: Severity;
  /** A clause that can follow "because" or a colon. */
  readonly clause: string;
  readonly advice: string;
}

const row =
  (severity: Severity) =>
  (
    cause: CauseId,
    clause: string,
    advice: string,
    sign?: Pick<ClientErrorRow, 'error' | 'code'>,
  ): ClientErrorRow => ({
    severity,
    cause,
    clause,
    advice,
    ...sign,
  });
const [fatal, trouble, effect, harmless] = [row('fatal'), row('trouble'), row('effect'), row('harmless')];

/** The first pattern that matches an error decides. */
const TABLE = {
  // A client takes the first four bytes of an answer for its length. Those of a TLS alert are 15 03 0x 00.
  tls: fatal(
    'tlsFailed',
    'the TLS handshake failed',
    'Check that both sides use TLS on this port ({java:zookeeper.client.secure, }secureClientPort), and that each trusts the certificate of the other.',
    { error: /SSL\w*Exception|SSL\/TLS record|ssl connect|\[SSL|Packet [Ll]en ?352518\d{3}\b/ },
  ),
  // Four bytes of text, such as "HTTP" or "SSH-", make a number of more than 500 million.
  otherProtocol: fatal(
    'wrongPort',
    'what answered was not the client port of a ZooKeeper server',
    'Check the port in the connect string, and any proxy in between.{java: A higher jute.maxbuffer does not help.}',
    { error: /Packet [Ll]en ?(?:-\d|\d{10}|[5-9]\d{8})/ },
  ),
  replyTooLong: fatal(
    'replyTooLong',
    'a reply was longer than its limit (jute.maxbuffer)',
    'The same request will fail again. Look for a znode with very many children or much data, or raise the limit of the client{java: with -Djute.maxbuffer}{go: with WithMaxBufferSize}.',
    { error: /Packet [Ll]en ?\d|exceeds max buffer size/ },
  ),
  // StaticHostProvider.getHostString cuts the name out of InetSocketAddress.toString, which Java 14 has changed.
  oldLibrary: fatal(
    'unresolved',
    'the client of ZooKeeper 3.4.13 and 3.4.14 misreads every address on Java 14 and later',
    'The DNS is not at fault. Use the client of 3.5 or later, or an older Java.',
    {
      error: /(?:canonicalize address |for server (?=\S+ unexpected))(?:[\d.]{7,15}|localhost)\/<unresolved>/,
    },
  ),
  unresolved: trouble(
    'unresolved',
    'it cannot resolve the name of a server',
    'Check the connect string, and look the name up where the client runs. The name of a pod or container exists only while it runs.{3.4.13..3.4.14: The Java client of 3.4.13 and 3.4.14 resolves no name on Java 14 and later.}',
    {
      error:
        /UnknownHost|UnresolvedAddress|Unresolved address|not resolvable|no such host|Name or service not known/,
    },
  ),
  noSrvRecords: fatal(
    'unresolved',
    'it found no servers in the SRV records of its dns-srv:// connect string',
    'Look the records up where the client runs, with `dig SRV NAME`. The client needs at least one when it starts.',
  ),
  noNetty: fatal(
    'wrongRuntime',
    "it can't load Netty, which it needs for TLS",
    "Add io.netty:netty-handler and netty-transport-classes-epoll to the application's dependencies. Since 3.10.0, ZooKeeper no longer brings them along.",
  ),
  refused: trouble(
    'notListening',
    'its connections were refused',
    'Nothing listened at that address: the server was down, or host or port are wrong. In a container, localhost is the container itself.',
    { error: /[Cc]onnection refused|actively refused|拒绝连接/ },
  ),
  unreachable: trouble(
    'partition',
    'it could not reach the machine of a server',
    'Check the address, routes and firewalls, and whether the machine is up.',
    {
      error:
        /No route to host|NoRouteToHost|is unreachable|no route to host|ConnectException|ConnectTimeout|dial tcp/,
    },
  ),
  // kazoo says this only after it has sent a ping and waited for the answer, so the client was running.
  noPong: effect(
    'silence',
    'its server did not answer a ping',
    'The server was paused or overloaded, or the network lost the packets. Look at its log at that time.',
    { error: /outstanding heartbeat/ },
  ),
  silent: effect(
    'readTimeout',
    'no server answered in time',
    'A firewall may drop the packets, or the servers were paused or overloaded. Try `echo srvr | nc HOST PORT` where the client runs.',
    { error: /timed out|time-out|i\/o timeout/ },
  ),
  // The C client sets errno to EHOSTDOWN when the server closes the connection (recv_buffer).
  closed: effect(
    'brokenConnection',
    'the server closed the connection',
    'A server does that when it stops or has no leader, at maxClientCnxns, for a request that it does not know or that is above jute.maxbuffer, for a client that has seen a newer zxid, and on a TLS port; so does a proxy without a server behind it. The log of the server tells which.',
    {
      error:
        /EOF|EPIPE|ECONNRESET|EndOfStream|onnection reset|[Bb]roken pipe|connection broken|Host is down|forcibly closed|connection was aborted|连接被对方重设|远程主机强迫关闭/,
    },
  ),
  digestInFipsMode: fatal(
    'saslFailed',
    'FIPS mode (zookeeper.fips-mode) forbids its login with DIGEST-MD5',
    `${ALLOW_DIGEST} The setting belongs to the JVM of the client.`,
  ),
  authFailed: fatal(
    'authFailed',
    'its authentication failed',
    'Compare its user and password{java: (the section Client of its JAAS file)} with the section Server in the JAAS file of the servers. With Kerberos, check the keytab, the principal of the server and the clocks.',
    { code: /^auth(?:entication)?failed|^clientauthenticationfailed|^sessionclosed(?:because|require)/ },
  ),
  unimplemented: fatal(
    'unknownOperation',
    'the server does not know one of its requests (Unimplemented)',
    'The server is probably too old for the library: {java:Curator 3 and later need ZooKeeper 3.5, }containers need 3.5, and persistent watches 3.6. Upgrade the server, or use an older library. TTL znodes need extendedTypesEnabled.',
    { code: /^unimplemented/ },
  ),
  noAuth: trouble(
    'accessDenied',
    'an ACL does not allow its request (NoAuth)',
    'Compare the ACL of the znode (getAcl) with the identity of the client. Without a login, a client has none.',
    { code: /^noauth|^notauthenticated|^insufficientpermission|^authenticationisnot/ },
  ),
  stoodStill: trouble(
    'pause',
    'its thread stood still for a second or more ("Exceeded deadline")',
    'A session expires if that lasts for about its timeout. Look for swapping, a CPU limit, a debugger, a suspended machine, or a program that blocks the event loop of the client.',
  ),
  ...CODES,
  slowAnswer: effect(
    'readTimeout',
    'it stopped waiting for an answer',
    'The client has set this limit, and a write may still be applied. Look for slow disks or an election in the logs of the servers. Some programs report the same if they get no connection in time.',
    { code: /^(?:operation|request|continuation)timeout/ },
  ),
  otherError: trouble(
    'unknown',
    'it met an error that Zabsim does not know',
    'The error ended a connection or an attempt to connect.',
    { error: /^(?:Caused by: )?[\w.$]{1,150}(?:Exception|Error)\b/ },
  ),
  otherWarning: effect(
    'unknown',
    'something is wrong',
    'Zabsim does not know this warning, and cannot tell what it means.',
  ),
  startTimeout: effect(
    'unknown',
    'it stopped waiting for a connection',
    'Check the connect string, and that the servers run and have a leader. If they do, the wait may be too short for a slow lookup of their names. The lines of the library before this one tell more.',
  ),
  authEvent: effect(
    'authFailed',
    'its authentication has failed',
    'If "SASL configuration failed" comes before it, the client only goes on without SASL. Otherwise check its JAAS file.',
  ),
  oldServer: effect(
    'unknownOperation',
    'the answer of its server lacks the flag for read-only mode',
    'The server is older than 3.4, or is a proxy or another program that speaks the protocol.',
  ),
  noJaas: harmless(
    'routine',
    'it found no usable section Client in its JAAS file, and goes on without SASL',
    'It then also reports "AuthFailed". That matters only if the servers, the ACLs or the application demand SASL. -Dzookeeper.sasl.client=false ends the warning.',
  ),
  noSasl: harmless('routine', 'it does not use SASL', '"unknown error" only means that no JAAS file is set.'),
  noClientAddress: harmless(
    'routine',
    'Curator found no client addresses in the configuration of the ensemble',
    'It then keeps its connect string. The lines server.N have them only if they end in ";2181".',
  ),
  lateThread: harmless(
    'pause',
    'its thread ran late ("Exceeded deadline")',
    'That matters only if the delay nears a third of the session timeout.',
  ),
} as const satisfies Record<string, ClientErrorRow>;

export type FailureId = keyof typeof TABLE;
export const FAILURES: Readonly<Record<FailureId, ClientErrorRow>> = TABLE;
export const FAILURE_IDS = Object.keys(TABLE) as readonly FailureId[];

/** An application's own words may be about any library. The releases in advice are those of the Java client. */
export const adviceOn = (
  id: FailureId,
  { library, release }: Pick<Session, 'library' | 'release'>,
): string =>
  ['kazoo', 'c', 'go'].includes(library)
    ? fitted(FAILURES[id].advice, { release: DEFAULT_VERSION, kinds: [library] })
    : fitted(FAILURES[id].advice, { release, kinds: ['java'] });

export const failureIn = (error: string): FailureId | undefined =>
  FAILURE_IDS.find((id) => FAILURES[id].error?.test(error));
