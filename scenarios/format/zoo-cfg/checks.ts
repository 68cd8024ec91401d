import { MAX_SERVERS } from '../../../protocol/ids.ts';
import { hasFeature } from '../../../protocol/release/features.ts';
import { PROCEDURES } from '../../../sim/model/catalogues/procedures.ts';
import { addressOf, isWildcard } from './addresses.ts';
import { mistakeInPath, numberError, parsePort } from './java-text.ts';
import { type ProblemList, FILE_START, type ConfigRefusal } from './problem.ts';
import type { ClientAddress, ServerLine } from './server-line.ts';
import type { Settings } from './settings.ts';

/** The checks of QuorumPeerConfig.parseProperties that concern several settings, or particular values. */
export function checkFile(settings: Settings, problemList: ProblemList, lines: readonly ServerLine[]): void {
  checkWords(settings);
  checkSasl(settings);
  if (!settings.has('dataDir')) {
    const refusal: ConfigRefusal = { step: 'dataDir', error: 'dataDir is not set' };
    settings.refuseMissing('dataDir', '`dataDir=` and a folder, such as `/var/lib/zookeeper`', refusal);
  }
  checkFolders(settings, problemList);
  checkPort('clientPort', settings);
  checkPort('secureClientPort', settings);
  checkSslAuthentication(settings, lines);
  checkTlsFactory(settings, problemList, lines);
  checkSessionTimeouts(settings);
}

/** ZooKeeper takes any text for the name of a folder, and then does not find its data. */
function checkFolders(settings: Settings, problemList: ProblemList): void {
  for (const key of ['dataDir', 'dataLogDir']) {
    const path = settings.text(key) ?? '';
    const mistake = mistakeInPath(path);
    if (mistake !== undefined)
      problemList.warning(
        settings.keyPosition(key),
        `${key} is \`${path}\`: ${mistake}`,
        `the path of a folder. ${PROCEDURES.moveData}`,
      );
  }
}

function checkWords(settings: Settings): void {
  const { onlyFastElection } = settings.rules;
  if (settings.int('electionAlg', 3) !== 3 && onlyFastElection) {
    const error = 'Invalid electionAlg value. Only 3 is supported.';
    settings.refuseValue('electionAlg', 'invalid electionAlg value', '3, the only valid value', {
      step: 'entries',
      error,
    });
  }
  const version = settings.text('version');
  if (version !== undefined && settings.rules.dynamicFiles && !/^[+-]?[0-9a-f]{1,15}$/i.test(version))
    settings.refuseValue('version', `\`${version}\` is not a version`, 'a hexadecimal number', {
      step: 'members',
      error: `${numberError(version)} under radix 16`,
    });
  const peerType = settings.text('peerType');
  if (peerType === undefined || /^(observer|participant)$/i.test(peerType)) return;
  const refusal: ConfigRefusal = { step: 'entries', error: `Unrecognised peertype: ${peerType}` };
  settings.refuseValue(
    'peerType',
    `\`${peerType}\` is not a role`,
    '`participant` or `observer`, or no such line: the server lines decide',
    refusal,
  );
}

const SASL = 'quorum.auth.enableSasl';
const SERVER = 'quorum.auth.serverRequireSasl';
const LEARNER = 'quorum.auth.learnerRequireSasl';

function checkSasl(settings: Settings): void {
  for (const [needed, key] of [
    [SASL, SERVER],
    [SASL, LEARNER],
    [LEARNER, SERVER],
  ] as const) {
    if (settings.flag(needed, false) || !settings.flag(key, false)) continue;
    const error = `${needed} is disabled, so cannot enable ${key}`;
    return settings.refuseKey(key, `\`${needed}=true\``, { step: 'sasl', error });
  }
}

function checkPort(key: PortKey, settings: Settings): void {
  const { anyPort, dynamicFiles } = settings.rules;
  const port = settings.int(key, 0, 'a port number');
  const isSet = settings.has(key) && (port !== 0 || anyPort);
  if (parsePort(String(port)) === undefined) {
    const error = `port out of range:${port}`;
    settings.refuseValue(key, `\`${port}\` is not a port`, 'a number from 0 to 65535', { step: key, error });
  } else if (isSet && /[^\w.:[\]%-]/.test(settings.text(`${key}Address`) ?? '')) {
    const address = settings.text(`${key}Address`) ?? '';
    const error = `UnknownHostException: ${address}`;
    settings.refuseValue(
      `${key}Address`,
      `\`${address}\` is not an address`,
      'a host name or an IP address',
      {
        step: key,
        error,
      },
    );
  } else if (!isSet && settings.has(`${key}Address`)) {
    const error = `${key}Address is set but ${key} is not set`;
    const expected = `\`${key}=${key === 'clientPort' ? 2181 : 2281}\``;
    settings.refuseKey(`${key}Address`, expected, { step: key, error });
  } else if (!isSet && !dynamicFiles && key === 'clientPort') {
    settings.refuseMissing(key, '`clientPort=2181`', { step: key, error: 'clientPort is not set' });
  }
}

/** The limits of session timeouts. A limit that is -1 or not set follows from tickTime. */
export function sessionTimeouts(settings: Settings): readonly [min: number, max: number] {
  const tickTime = settings.int('tickTime', 3000);
  const min = settings.int('minSessionTimeout', -1);
  const max = settings.int('maxSessionTimeout', -1);
  return [min === -1 ? 2 * tickTime : min, max === -1 ? 20 * tickTime : max];
}

function checkSessionTimeouts(settings: Settings): void {
  const [min, max] = sessionTimeouts(settings);
  if (min <= max) return;
  const key = settings.has('minSessionTimeout') ? 'minSessionTimeout' : 'maxSessionTimeout';
  const message = `minSessionTimeout (${min}) is above maxSessionTimeout (${max})`;
  const error = 'minSessionTimeout must not be larger than maxSessionTimeout';
  const expected = 'a minimum that is not above the maximum';
  settings.refuseKey(
    settings.has(key) ? key : 'tickTime',
    expected,
    { step: 'sessionTimeouts', error },
    message,
  );
}

const hasTlsPort = (settings: Settings, lines: readonly ServerLine[]): boolean =>
  settings.int('secureClientPort', 0) > 0 ||
  (settings.has('secureClientPort') && settings.rules.anyPort) ||
  lines.some(({ secure }) => secure !== undefined);

const NETTY = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';

/** NIOServerCnxnFactory.configure throws for a TLS port. Before 3.10.0, that factory is the default for it too. */
function checkTlsFactory(settings: Settings, problemList: ProblemList, lines: readonly ServerLine[]): void {
  const { version } = settings.rules;
  const factory = settings.property('zookeeper.serverCnxnFactory');
  const isNio = factory?.endsWith('.NIOServerCnxnFactory') ?? !hasFeature(version, 'choosesNetty');
  if (!isNio || !hasTlsPort(settings, lines)) return;
  problemList.obstacle(
    'serverCnxnFactory',
    settings.keyPosition(settings.has('serverCnxnFactory') ? 'serverCnxnFactory' : 'secureClientPort'),
    `a TLS port needs Netty as serverCnxnFactory, or ZooKeeper ${version} exits with "SSL isn't supported in NIOServerCnxn"`,
    `\`${NETTY}\` here, or -Dzookeeper.${NETTY} as an option of the JVM`,
  );
}

/** QuorumPeerConfig.configureSSLAuth. */
function checkSslAuthentication(settings: Settings, lines: readonly ServerLine[]): void {
  const scheme = settings.text('ssl.authProvider') ?? 'x509';
  if (!hasTlsPort(settings, lines) || scheme === 'x509' || settings.has(`authProvider.${scheme}`)) return;
  const error = `No auth provider configured for the SSL authentication scheme '${scheme}'.`;
  const expected = `\`authProvider.${scheme}=\` and a class`;
  settings.refuseKey('ssl.authProvider', expected, { step: 'secureClientPort', error });
}

const isParticipant = ({ learnerType }: ServerLine): boolean => learnerType === 'PARTICIPANT';
const isStandaloneEnabled = (settings: Settings): boolean =>
  settings.flag('standaloneEnabled', true) || !settings.rules.dynamicFiles;

/** QuorumPeerConfig.isDistributed: whether the server runs in an ensemble. */
export const isDistributed = (lines: readonly ServerLine[], settings: Settings): boolean =>
  !isStandaloneEnabled(settings) || lines.filter(isParticipant).length > 1;

/** QuorumPeerConfig.parseDynamicConfig and setupClientPort. */
export function checkServers(
  lines: readonly ServerLine[],
  settings: Settings,
  problemList: ProblemList,
  hasOtherFiles: boolean,
): void {
  const participants = lines.filter(isParticipant);
  const hasObservers = participants.length < lines.length;
  const standalone = isStandaloneEnabled(settings);
  const position = lines[0]?.position ?? FILE_START;
  const refuse = (error: string, message: string, expected: string): void => {
    problemList.refuse({ step: 'memberSets', error }, position, message, expected);
  };
  if (lines.length > MAX_SERVERS) {
    const message = `there are ${lines.length} servers`;
    problemList.problem(lines[MAX_SERVERS]?.position ?? position, message, `at most ${MAX_SERVERS}`);
  } else if (participants.length === 0 && !standalone && problemList.refusals.length === 0) {
    refuse(
      'standaloneEnabled = false then number of participants should be >0',
      'there is no server, and `standaloneEnabled=false`',
      'a line `server.1=master01:2888:3888` for each server',
    );
  } else if (participants.length === 0 && hasObservers) {
    refuse(
      'Observers w/o participants is an invalid configuration',
      'observers without participants',
      'at least one server that is no observer',
    );
  } else if (participants.length === 1 && hasObservers && standalone) {
    refuse(
      'Observers w/o quorum is an invalid configuration',
      'observers with one participant',
      'more participants, or `standaloneEnabled=false`',
    );
  }
  if (isDistributed(lines, settings)) checkElectionPorts(participants, problemList);
  checkClientAddresses(lines, settings, problemList, hasOtherFiles);
}

/** Warns of an even number of voters, which survive no more failures than one voter fewer. */
export function checkVoterCount(lines: readonly ServerLine[], problemList: ProblemList): void {
  if (lines.length > MAX_SERVERS) return;
  const participants = lines.filter(isParticipant);
  const position = lines[0]?.position ?? FILE_START;
  if (participants.length === 2) {
    problemList.warning(position, 'two servers tolerate no failure', 'three servers or more');
  } else if (participants.length > 2 && participants.length % 2 === 0) {
    const failures = participants.length / 2 - 1;
    problemList.warning(
      position,
      `${participants.length} participants tolerate ${failures === 1 ? 'one failure' : `${failures} failures`}, as ${participants.length - 1} do`,
      'an odd number',
    );
  }
}

/** Up to 3.4, a server line without an election port can be parsed, so a missing port is refused here. */
function checkElectionPorts(participants: readonly ServerLine[], problemList: ProblemList): void {
  for (const { sid, electionPort, position } of participants) {
    if (electionPort > 0) continue;
    const error = `Missing election port for server: ${sid}`;
    problemList.refuse({ step: 'limits', error }, position, `server ${sid} has no election port`, '`:3888`');
  }
}

/**
 * QuorumPeerConfig.setupClientPort and setupSecureClientPort: the file belongs to one server. If that server has a
 * client address in its line too, both must agree.
 */
function checkClientAddresses(
  lines: readonly ServerLine[],
  settings: Settings,
  problemList: ProblemList,
  hasOtherFiles: boolean,
): void {
  const [first] = lines;
  const owners = ownersOf(lines, settings);
  if (first === undefined) return;
  if (owners.length > 0) {
    // If the owner's line has a client port too, each server usually has its own file, so no warning is needed.
    if (owners.every(({ clientPort, secure }) => (clientPort ?? secure) !== undefined)) return;
    for (const line of lines.filter((one) => !owners.includes(one))) {
      const { sid, position } = line;
      const key = contradictedKey(line, settings);
      const message = `server ${sid} does not start with this file: its line has another client address than \`${key}\` says`;
      const expected = 'the same address in both, or another file for this server';
      if (hasOtherFiles) problemList.warning(position, message, expected);
      else problemList.obstacle(`server.${sid}`, position, message, expected);
    }
    return;
  }
  const key = contradictedKey(first, settings) ?? 'clientPort';
  const address = settings.text(`${key}Address`);
  const { host = '0.0.0.0', port = 0 } = addressIn(first, key) ?? {};
  const what = key === 'clientPort' ? 'client address' : 'secure client address';
  const here = `${address === undefined ? '0.0.0.0/0.0.0.0' : inJava(address)}:${settings.int(key, 0)}`;
  const error = `${what} for this server (id = ${first.sid}) in static config file is ${here} is different from ${what} found in dynamic file: ${inJava(host)}:${port}`;
  problemList.refuse(
    { step: 'clientAddress', error },
    first.position,
    `each server line has another client address than \`${key}\` and \`${key}Address\` say`,
    'one of the two, or the same address in both',
  );
}

/** InetAddress.toString: the name, if there is one, and the address. */
const inJava = (host: string): string => (/^[\d.]+$/.test(host) ? `/${host}` : `${host}/<unresolved>`);

const PORT_KEYS = ['clientPort', 'secureClientPort'] as const;
type PortKey = (typeof PORT_KEYS)[number];

function addressIn({ clientHost, clientPort, secure }: ServerLine, key: PortKey): ClientAddress | undefined {
  if (key === 'secureClientPort') return secure;
  return clientPort === undefined ? undefined : { host: clientHost, port: clientPort };
}

/** The key of the file whose port or address isn't the one in this server line. */
const contradictedKey = (line: ServerLine, settings: Settings): PortKey | undefined =>
  PORT_KEYS.find((key) => {
    const port = settings.int(key, 0);
    const host = settings.text(`${key}Address`);
    const inLine = addressIn(line, key);
    if (port === 0 || inLine === undefined) return false;
    const isHere =
      host === undefined || isWildcard(host) || addressOf(host) === addressOf(inLine.host ?? '0.0.0.0');
    return port !== inLine.port || !isHere;
  });

/** The servers to which this zoo.cfg may belong: those whose lines do not contradict its client ports and addresses. */
export const ownersOf = (lines: readonly ServerLine[], settings: Settings): readonly ServerLine[] =>
  lines.filter((line) => contradictedKey(line, settings) === undefined);
