import type { ServerPacket } from '../../../../protocol/client-packets.ts';
import type { ConnectionId, SessionId, Sid } from '../../../../protocol/ids.ts';
import type { Handshake } from '../../../../protocol/packets.ts';
import { JuteReader } from '../../../../protocol/wire/jute-reader.ts';
import { OpCode } from '../../../../protocol/wire/op-codes.ts';
import type { SocketAction, Security } from '../../../model/plan/client-plan.ts';
import {
  type ClientSocket,
  ExternalConnection,
} from '../../../world/process/external/external-connection.ts';
import { ServerStats } from '../../../world/process/external/server-stats.ts';
import { BYTES_OF } from '../../../world/process/packet-bytes.ts';
import { framed, isTls, type Sealed, TlsRecords } from '../proxy/tls-records.ts';

/** The xid and the operation. */
const HEADER_BYTES = 8;

interface ServerConnectionInit {
  readonly connection: ConnectionId;
  readonly sid: Sid;
  /** Undefined unless the process has dialled the secureClientPort. */
  readonly securePort: number | undefined;
  readonly security: Security;
  readonly sealed: Sealed;
  readonly socket: ClientSocket;
  readonly act: (action: SocketAction) => void;
  readonly onFourLetterWord: (word: string) => never;
}

/** A connection of a Java process to ZooKeeper. Its bytes become frames, also if they are encrypted. */
export class ServerConnection {
  /** The session for which the library has opened a connection with TLS. */
  sessionId: SessionId | undefined = undefined;
  readonly #init: ServerConnectionInit;
  readonly #packets: ExternalConnection;
  /** The first bytes decide whether the connection has TLS. */
  #records: TlsRecords<Uint8Array> | 'plain' | undefined = undefined;
  /** With TLS, the frames of the record that is being read. */
  readonly #frames: Uint8Array[] = [];
  #hasLoggedIn = false;

  constructor(init: ServerConnectionInit) {
    this.#init = init;
    this.#packets = new ExternalConnection(init.connection, init.socket, {
      sid: init.sid,
      stats: new ServerStats(),
      clock: () => 0,
      perform: (input) => {
        if (!('frame' in input)) return;
        const frame = Uint8Array.from(input.frame);
        if (this.#records === 'plain') this.#send(frame);
        else this.#frames.push(frame);
      },
      answerFourLetterWord: init.onFourLetterWord,
    });
  }

  /** Whether the server has got nothing yet. */
  get isNew(): boolean {
    return this.#packets.isNew && typeof this.#records !== 'object';
  }

  onBytes(bytes: Uint8Array): void {
    const { securePort, security, sealed } = this.#init;
    this.#records ??=
      securePort !== undefined || (security.tls && isTls(bytes))
        ? new TlsRecords(sealed, (plain) => this.#framesIn(plain))
        : 'plain';
    if (this.#records === 'plain') return this.#packets.onBytes(bytes);
    for (const { content, bytes: records } of this.#records.read(bytes))
      if (content === undefined) this.#shakeHands('tls', records);
      else this.#send(content, records);
  }

  /** With TLS, only the server can write to the process. */
  onPacket(packet: ServerPacket | Handshake): void {
    const bytes = BYTES_OF.get(packet);
    if (bytes !== undefined && bytes.length > 0) this.#init.socket.write(bytes);
    if (packet.type !== 'handshake' && typeof this.#records !== 'object') this.#packets.onPacket(packet);
  }

  #framesIn(plain: Uint8Array): readonly Uint8Array[] {
    this.#packets.onBytes(plain);
    return this.#frames.splice(0);
  }

  #send(frame: Uint8Array, records?: Uint8Array): void {
    const { connection, act } = this.#init;
    if (this.#isOfSasl(frame)) return this.#shakeHands('sasl', records ?? framed(frame));
    this.#hasLoggedIn = true;
    act({ do: 'send', connection, frame, ...(records && { records: records.toBase64() }) });
  }

  /** Without `sasl`, the servers know no user, and the request is refused as an unknown one. */
  #isOfSasl(frame: Uint8Array): boolean {
    if (this.#init.security.sasl === undefined || !this.#hasLoggedIn || frame.length < HEADER_BYTES)
      return false;
    return new JuteReader(frame.subarray(HEADER_BYTES / 2)).int() === OpCode.sasl;
  }

  #shakeHands(protocol: Handshake['protocol'], bytes: Uint8Array): void {
    const { connection, securePort, act } = this.#init;
    act({
      do: 'handshake',
      connection,
      protocol,
      bytes: bytes.toBase64(),
      securePort,
      sessionId: this.sessionId,
    });
  }
}
