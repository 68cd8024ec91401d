import { unreachable } from '../../../../protocol/assert.ts';
import { clientAddress, type EnsembleConfig, hostIn, type ServerSpec } from '../../../../protocol/config.ts';
import type { Channel, ClientProcess } from '../../../../protocol/host.ts';
import type { ConnectionId } from '../../../../protocol/ids.ts';
import type { Handshake, Packet } from '../../../../protocol/packets.ts';
import { ElectionStream } from '../../../../protocol/wire/election-stream.ts';
import { QuorumStream } from '../../../../protocol/wire/quorum-stream.ts';
import type { ConnectFailure } from '../../../world/network/machine.ts';
import type { Exchanges } from './exchanges.ts';
import type { Jvm, SocketReport } from './jvm.ts';
import type { Proposals } from './proposals.ts';
import { ClientStream, ServerStream, type StatOfCreated, type Stream } from './streams.ts';
import type { RefusalReason } from '../../../model/catalogues/refusals.ts';
import { isTls, NO_BYTES, Sealed } from './tls-records.ts';
import { hasSasl, hasTls, isOn } from '../plan/real-settings.ts';
import { pairsIn } from '../../../../protocol/other-lines.ts';
import type { EffectRecorder } from '../../../world/process/effects.ts';
import { BYTES_OF } from '../../../world/process/packet-bytes.ts';

interface SocketsInit {
  readonly jvm: Jvm;
  readonly host: EffectRecorder;
  readonly spec: ServerSpec;
  readonly config: Pick<EnsembleConfig, 'otherLines'>;
  readonly proposals: Proposals;
  readonly statOfCreated: StatOfCreated | undefined;
  /** Learns from the packets of the server what that server does. */
  readonly observer: Exchanges;
}

interface Connection {
  readonly stream: Stream;
  /** Only for the connection of a client. */
  readonly clientHost?: string;
  /** The client has sent nothing yet. */
  isNew?: boolean;
  /** The JVM learns of it with its first packet, which tells whether it is for the secure port. */
  readonly isHeldBack?: boolean;
}

/** Joins the sockets of one JVM to the simulated network. */
export class Sockets implements ClientProcess {
  readonly #init: SocketsInit;
  readonly #connections = new Map<ConnectionId, Connection>();
  readonly #sealed = new Sealed();
  #hasSecurePort = false;

  constructor(init: SocketsInit) {
    this.#init = init;
  }

  connectionsFrom(host: string): number {
    return [...this.#connections.values()].filter(({ clientHost }) => clientHost === host).length;
  }

  // -------------------------------------------------------------------------------------------- from the JVM

  onReport(report: SocketReport): void {
    const { host, spec } = this.#init;
    switch (report.type) {
      case 'listen':
        if (report.port !== undefined) host.listen(`${spec.host}:${report.port}`, report.channel);
        else if (spec.clientPort > 0) host.listen(clientAddress(spec), 'client');
        return;
      case 'unlisten':
        return host.unlisten(report.port === undefined ? clientAddress(spec) : `${spec.host}:${report.port}`);
      case 'connect':
        this.#connections.set(report.id, { stream: this.#serverStream(report.channel, true) });
        return host.connect(report.id, report.address, report.channel, report.timeoutMs);
      case 'send':
        return this.#send(report.id, Uint8Array.fromBase64(report.bytes));
      case 'plain':
        return this.#connections.get(report.id)?.stream.onPlain?.(Uint8Array.fromBase64(report.bytes));
      case 'sealed':
        return this.#sealed.add(report);
      case 'listenSecurely':
        this.#hasSecurePort = true;
        return;
      case 'flush':
        return host.flush(report.id);
      case 'close':
        if (this.#connections.delete(report.id)) this.#init.observer.onEnded(report.id, 'server');
        return host.close(report.id);
      case 'watchFired': {
        const stream = this.#connections.get(report.id)?.stream;
        if (stream instanceof ClientStream) stream.watchZxids.push(report.zxid);
        return;
      }
      default:
        unreachable(report, 'Sockets.onReport');
    }
  }

  #send(id: ConnectionId, bytes: Uint8Array): void {
    const { host, observer } = this.#init;
    for (const packet of this.#connections.get(id)?.stream.read(bytes) ?? []) {
      observer.beforeSent(id, packet);
      host.send(id, packet);
      observer.onSent(id, packet);
    }
  }

  #serverStream(channel: Channel, isOpenedHere: boolean): Stream {
    const stream = channel === 'election' ? new ElectionStream(isOpenedHere) : new QuorumStream();
    return new ServerStream(stream, this.#init.proposals);
  }

  // -------------------------------------------------------------------------------------------- from the network

  onAccept(id: ConnectionId, channel: Channel, remoteAddress: string): void {
    const clientHost = hostIn(remoteAddress);
    const connection: Connection =
      channel === 'client' ? this.#ofClient(clientHost) : { stream: this.#serverStream(channel, false) };
    this.#connections.set(id, connection);
    if (connection.isHeldBack !== true) this.#init.jvm.send('accept', id, channel, clientHost);
  }

  #ofClient(clientHost: string): Connection {
    const stream = new ClientStream({
      statOfCreated: this.#init.statOfCreated,
      sealed: this.#sealed,
      onRefusal: (reason) => this.#onRefusal(reason),
    });
    return { stream, clientHost, isNew: true, isHeldBack: this.#hasSecurePort };
  }

  onConnected(id: ConnectionId): void {
    this.#init.jvm.send('connected', id);
  }

  onConnectFailed(id: ConnectionId, failure?: ConnectFailure): void {
    this.onClosed(id, failure === 'refused' ? 'reset' : 'timedOut');
  }

  onPacket(id: ConnectionId, packet: Packet): void {
    const connection = this.#connections.get(id);
    if (connection === undefined) return;
    const { stream, clientHost, isNew } = connection;
    if (isNew === true && !this.#admits(id, connection, packet)) return;
    this.#init.observer.onReceived(id, packet);
    if (packet.type === 'handshake' && clientHost === undefined) this.#onHandshake(packet.protocol);
    const bytes = stream.write(packet);
    if (bytes.length > 0) this.#init.jvm.send('data', id, bytes);
  }

  /** Leads a client to the port that it has dialled. Returns false if that port is not open. */
  #admits(id: ConnectionId, connection: Connection, first: Packet): boolean {
    const { jvm, host } = this.#init;
    const { clientHost = '', isHeldBack = false } = connection;
    connection.isNew = false;
    const reason = first.type === 'handshake' ? this.#whyWrongPort(first) : undefined;
    if (reason !== undefined) this.#onRefusal(reason);
    const isSecure = first.type === 'handshake' && first.securePort !== undefined;
    if (isSecure && (!isHeldBack || reason === 'clientTls')) {
      host.close(id);
      this.onClosed(id);
      return false;
    }
    if (isHeldBack) jvm.send('accept', id, isSecure ? 'secure' : 'client', clientHost);
    return true;
  }

  /** Neither NIO nor Netty tells the JDK of bytes in the wrong protocol. */
  #whyWrongPort(first: Handshake): RefusalReason | undefined {
    const lines = pairsIn(this.#init.config.otherLines);
    if (first.securePort === undefined)
      return isOn(lines, 'client.portUnification') ? undefined : 'clientTls';
    if (String(first.securePort) !== lines.get('secureClientPort')) return 'clientTls';
    return isTls(BYTES_OF.get(first) ?? NO_BYTES) ? undefined : 'clientNoTls';
  }

  #onRefusal(reason: RefusalReason): void {
    this.#init.host.emit({ type: 'handshakeRefused', reason });
  }

  /**
   * A server without the protocol takes its bytes for a server's id or for a length, and logs nothing of the reason.
   */
  #onHandshake(protocol: 'tls' | 'sasl'): void {
    const has = protocol === 'tls' ? hasTls : hasSasl;
    if (!has(pairsIn(this.#init.config.otherLines))) this.#onRefusal(protocol);
  }

  onClosed(id: ConnectionId, how: 'closed' | 'reset' | 'timedOut' = 'closed'): void {
    if (this.#connections.delete(id)) this.#init.observer.onEnded(id, 'peer');
    this.#init.jvm.send(how, id);
  }

  onTimer(): void {
    this.#init.jvm.onAlarm?.();
  }
}
