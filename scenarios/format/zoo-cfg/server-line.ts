import { sid as toSid } from '../../../protocol/ids.ts';
import type { ServerSpec } from '../../../protocol/config.ts';
import type { LearnerType } from '../../../protocol/packets.ts';
import { FEATURES, hasFeature } from '../../../protocol/release/features.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import { javaTrim, mistakeIn, numberError, parseJavaInt, parseJavaLong, parsePort } from './java-text.ts';
import type { ProblemList, Position } from './problem.ts';
import { positionIn, type Property } from './properties.ts';
import type { Rules } from './rules.ts';

/**
 * `server.N=host:quorumPort:electionPort[:role][;[clientHost:]clientPort]` (QuorumPeer.QuorumServer). Nothing is
 * trimmed, so a blank at the end of the line makes the last number invalid. Since 3.6.0 there may be several addresses,
 * joined by `|`. Since 3.10.0 a TLS address may follow, as in `;2181;2281` or `;;2281`.
 *
 * Until 3.4 the blank does no harm, there is no client address, and a single server needs no election port
 * (QuorumPeerConfig.parseProperties).
 */
export interface ServerLine extends Addresses {
  readonly sid: ServerSpec['sid'];
  /** If undefined, the clientPort of the server's own file applies. */
  readonly clientPort: number | undefined;
  /** If undefined, the server listens on all addresses of the machine. */
  readonly clientHost: string | undefined;
  /** The TLS address at the end of the line. Without a host, it's on all addresses of the machine. */
  readonly secure: ClientAddress | undefined;
  readonly hasSeveralAddresses: boolean;
  readonly position: Position;
}

export interface ClientAddress {
  readonly host?: string | undefined;
  readonly port: number;
}

interface Addresses extends Pick<ServerSpec, 'quorumPort' | 'electionPort' | 'learnerType'> {
  /** Empty for the machine itself. */
  readonly host: string;
}

const FORM =
  'host:quorumPort:electionPort, such as `master01:2888:3888`, then `:observer` or `;clientPort` if need be';

const ROLES = new Map<string, LearnerType>([
  ['participant', 'PARTICIPANT'],
  ['observer', 'OBSERVER'],
]);

/** A part of the line and its offset. */
interface Piece {
  readonly text: string;
  readonly offset: number;
}

/** Is thrown when the line is refused. The problem is already in the `ProblemList`. */
class Refused extends Error {}

/** Reads a server line. If the line is invalid, this adds a problem to `problemList` and returns undefined. */
export function parseServerLine(
  property: Property,
  rules: Rules,
  problemList: ProblemList,
  mayHaveSeveral: boolean,
): ServerLine | undefined {
  try {
    return new ServerLineReader(property, rules, problemList).read(mayHaveSeveral);
  } catch (error) {
    if (error instanceof Refused) return undefined;
    throw error;
  }
}

class ServerLineReader {
  readonly #property: Property;
  readonly #rules: Rules;
  readonly #problemList: ProblemList;
  /** The whole value, as ZooKeeper has it in its messages. */
  readonly #value: string;

  constructor(property: Property, rules: Rules, problemList: ProblemList) {
    this.#property = property;
    this.#rules = rules;
    this.#problemList = problemList;
    this.#value = rules.dynamicFiles ? property.value : javaTrim(property.value);
  }

  read(mayHaveSeveral: boolean): ServerLine {
    const { dynamicFiles, severalAddresses } = this.#rules;
    const sid = this.#readId();
    const whole = { text: this.#value, offset: 0 };
    const [server, client, ...more] = dynamicFiles ? pieces(whole, ';') : [whole];
    // Before 3.10.0, the client address is read only if it's the last part.
    const isAbsent = client === undefined || (this.#takesTlsPort ? client.text === '' : more.length > 0);
    const { host: clientHost, port: clientPort } = isAbsent ? {} : this.#readClient(client, 'client');
    const secure = this.#takesTlsPort ? this.#readSecure(more) : undefined;
    if (server === undefined)
      this.#refuse(0, 'ArrayIndexOutOfBoundsException: Index 0 out of bounds for length 0', this.#unreadable);
    const [address = server, ...others] = severalAddresses ? pieces(server, '|') : [server];
    const [second] = others;
    if (second !== undefined) this.#skipOthers(second, sid, mayHaveSeveral);
    if (more.length > 0 && !this.#takesTlsPort) this.#refuseForm();
    const first = this.#readAddresses(address);
    for (const other of others) this.#readAddresses(other);
    return {
      sid: toSid(sid),
      ...first,
      hasSeveralAddresses: second !== undefined,
      clientPort,
      clientHost,
      secure,
      position: this.#property.keyAt,
    };
  }

  #readId(): number {
    const { key, keyAt, nth } = this.#property;
    const id = key.slice('server.'.length);
    const sid = parseJavaLong(id);
    if (sid !== undefined && sid >= 0) return sid;
    const refusal = { step: this.#step, nth, error: numberError(id) } as const;
    this.#problemList.refuse(refusal, keyAt, `\`${key}\` names no server`, 'server.N with a whole number N');
    throw new Refused();
  }

  /** The simulation uses the first address of each server. */
  #skipOthers(second: Piece, sid: number, mayHaveSeveral: boolean): void {
    const { key, keyAt } = this.#property;
    if (!mayHaveSeveral) {
      const error = `Multiple address feature is disabled, but multiple addresses were specified for sid ${sid}`;
      const message = `\`${key}\` has several addresses, but \`multiAddress.enabled\` is not set`;
      this.#refuse(second.offset - 1, error, message, 'one address');
    }
    this.#problemList.warning(
      keyAt,
      `of \`${key}\` only the first address is simulated`,
      'for ZooKeeper the flag -Dzookeeper.multiAddress.enabled=true: it ignores this key in a zoo.cfg',
    );
  }

  get #takesTlsPort(): boolean {
    return hasFeature(this.#rules.version, 'tlsPortsInLines');
  }

  /** Reads what follows the second `;`. If a third one follows, ZooKeeper silently ignores all of it. */
  #readSecure([secure, extra]: readonly Piece[]): ClientAddress | undefined {
    if (secure === undefined) return undefined;
    if (extra === undefined) return this.#readClient(secure, 'TLS');
    const message = `\`${this.#property.key}\` has more than two \`;\`, so ZooKeeper ignores all after the second`;
    this.#problemList.warning(positionIn(this.#property, secure.offset), message, '`;2181;2281` or `;;2281`');
    return undefined;
  }

  /** `[host:]port`. */
  #readClient(piece: Piece, kind: 'client' | 'TLS'): ClientAddress {
    const parts = hostAndPorts(piece);
    const port = parts.at(-1);
    if (parts.length > 2 || port === undefined)
      this.#refuseForm(piece.offset, `can't read the ${kind} address \`${piece.text}\``);
    // Before 3.10.0, ZooKeeper's message has a host name that isn't set yet.
    const named = this.#takesTlsPort ? (parts.at(-2)?.text ?? '0.0.0.0') : 'null';
    const number = this.#readPort(port, `${kind} port`, named);
    return parts.length === 2 ? { host: parts[0]?.text ?? '', port: number } : { port: number };
  }

  #readAddresses(address: Piece): Addresses {
    const { dynamicFiles, differentPorts } = this.#rules;
    const { key } = this.#property;
    if (address.text.startsWith('[') && !address.text.includes(']')) {
      const error = `${address.text} starts with '[' but has no matching ']:'`;
      this.#refuse(address.offset, error, this.#unreadable, 'an IPv6 address in brackets');
    }
    const [host, quorum, election, role, ...more] = hostAndPorts(address);
    if (host === undefined || quorum === undefined || (election === undefined && dynamicFiles))
      this.#refuseShort(host, quorum);
    if (more.length > 0 && dynamicFiles) this.#refuseForm();
    const quorumPort = this.#readPort(quorum, 'quorum port', host.text);
    const electionPort = election === undefined ? 0 : this.#readPort(election, 'election port', host.text);
    if (quorumPort === electionPort && differentPorts) {
      const error = `Client and election port must be different! Please update the configuration file on server.${this.#readId()}`;
      const message = `\`${key}\` has the same quorum and election port ${quorum.text}`;
      this.#refuse(election?.offset ?? 0, error, message, 'two different ports');
    }
    const mistake = /^[\w.-]*$/.test(host.text) ? undefined : mistakeIn(host.text);
    if (mistake !== undefined)
      this.#problemList.obstacle(
        key,
        positionIn(this.#property, host.offset),
        `\`${host.text}\` will not resolve: ${mistake}`,
        'a host name or an IP address',
      );
    const learnerType = role === undefined ? 'PARTICIPANT' : this.#readRole(role);
    return { host: host.text, quorumPort, electionPort, learnerType };
  }

  #readPort({ text, offset }: Piece, what: string, host: string): number {
    const port = parsePort(text);
    if (port !== undefined) return port;
    const trimmed = text.trim();
    const isBlank = trimmed !== text && parsePort(trimmed) !== undefined;
    const unresolved = this.#rules.dynamicFiles ? `Address unresolved: ${host}:${text}` : numberError(text);
    return this.#refuse(
      offset + (isBlank ? text.search(/\s/) : 0),
      parseJavaInt(text) === undefined ? unresolved : `port out of range:${Number(text)}`,
      isBlank
        ? `a blank next to the ${what} of \`${this.#property.key}\`, which ZooKeeper does not trim`
        : `\`${text}\` is not a valid ${what}`,
      'a port number from 0 to 65535',
      isBlank ? trimmed : undefined,
    );
  }

  #readRole({ text, offset }: Piece): LearnerType {
    const { dynamicFiles, trimmedRoles } = this.#rules;
    const name = (trimmedRoles ? javaTrim(text) : text).toLowerCase();
    const role = ROLES.get(name);
    if (role !== undefined) return role;
    return this.#refuse(
      offset,
      `Unrecognised peertype: ${dynamicFiles ? text : this.#value}`,
      `\`${text}\` is not a role`,
      '`participant` or `observer`',
      nearestWord(name, ROLES.keys()),
    );
  }

  get #step(): 'members' | 'entries' {
    return this.#rules.dynamicFiles ? 'members' : 'entries';
  }

  get #unreadable(): string {
    const { key, value } = this.#property;
    return value === '' ? `\`${key}\` is empty` : `can't read \`${key}=${value}\``;
  }

  /** Names the release that the line needs, if this one refuses a part that later ones know. */
  get #newerSyntax(): string | undefined {
    if (!this.#takesTlsPort && /^[^;]*;[^;]*;([^;]*:)?\d+$/.test(this.#value))
      return `a TLS port after a second \`;\` needs ZooKeeper ${FEATURES.tlsPortsInLines}`;
    return !this.#rules.dynamicFiles && this.#value.includes(';')
      ? 'a client address after `;` needs ZooKeeper 3.5.0'
      : undefined;
  }

  #refuse(offset: number, error: string, message: string, expected = FORM, suggestion?: string): never {
    const tooNew = this.#newerSyntax;
    const cause = tooNew ?? mistakeIn(this.#value.replaceAll(';', ''));
    const text = cause === undefined ? message : `${message}: ${cause}`;
    const position = positionIn(this.#property, offset);
    const { nth } = this.#property;
    const refusal = { step: this.#step, nth, error };
    const problem = this.#problemList.refuse(refusal, position, text, expected, suggestion);
    if (tooNew === undefined) this.#problemList.blame(this.#value, problem);
    throw new Refused();
  }

  #refuseForm(offset = 0, message = this.#unreadable, suggestion?: string): never {
    const form = this.#rules.severalAddresses
      ? 'where server_config is the pipe separated list of host:port:port or host:port:port:type'
      : 'where server_config is host:port:port or host:port:port:type';
    const clients = this.#takesTlsPort
      ? "host:clientPort;host:secureClientPort or clientPort or host:clientPort or ';secureClientPort' or ';host:secureClientPort'"
      : 'port or host:port';
    const error = `${this.#value} does not have the form server_config or server_config;client_config ${form} and client_config is ${clients}`;
    return this.#refuse(offset, error, message, FORM, suggestion);
  }

  /** Names the missing port if that is the only mistake. */
  #refuseShort(host: Piece | undefined, quorum: Piece | undefined): never {
    const { key } = this.#property;
    const end = this.#value.length;
    if (host === undefined || host.text === '') return this.#refuseForm();
    const start = `${key}=${host.text}`;
    return quorum === undefined
      ? this.#refuseForm(end, `\`${key}\` has no quorum port and no election port`, `${start}:2888:3888`)
      : this.#refuseForm(end, `\`${key}\` has no election port`, `${start}:${quorum.text}:3888`);
  }
}

/** ConfigUtils.getHostAndPort. An IPv6 address is in brackets. */
function hostAndPorts(piece: Piece): readonly Piece[] {
  const bracket = /^\[([^\]]*)\](?::|$)/.exec(piece.text);
  if (bracket === null) return pieces(piece, ':');
  const host = { text: bracket[1] ?? '', offset: piece.offset + 1 };
  const rest = { text: piece.text.slice(bracket[0].length), offset: piece.offset + bracket[0].length };
  return rest.text === '' ? [host] : [host, ...pieces(rest, ':')];
}

/** Java's String.split, which drops empty parts at the end. */
function pieces(piece: Piece, separator: string): readonly Piece[] {
  if (piece.text === '') return [piece];
  const result: Piece[] = [];
  let offset = piece.offset;
  for (const text of piece.text.split(separator)) {
    result.push({ text, offset });
    offset += text.length + separator.length;
  }
  while (result.at(-1)?.text === '') result.pop();
  return result;
}
