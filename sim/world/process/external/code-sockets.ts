import { defined } from '../../../../protocol/assert.ts';
import type { ServerPacket } from '../../../../protocol/client-packets.ts';
import type { ClientHost } from '../../../../protocol/host.ts';
import { connectionId, NO_SESSION, type SessionId, type Sid } from '../../../../protocol/ids.ts';
import type { Handshake } from '../../../../protocol/packets.ts';
import { connectRequest } from '../../../../protocol/wire/client-codec.ts';
import type { SocketAction } from '../../../model/plan/client-plan.ts';
import type { SocketNews } from '../../../model/plan/client-code.ts';
import { handshakeOf, withBytes } from '../packet-bytes.ts';
import { decoded, requestIn } from './client-frames.ts';
import { ClientProxy } from './client-proxy.ts';

/**
 * A connection attempt lasts as long as on Linux, which repeats a SYN 6 times (tcp_syn_retries). Client libraries give
 * up earlier by themselves.
 */
export const CONNECT_TIMEOUT_MS = 127_000;

interface CodeSocketsInit {
  readonly host: ClientHost;
  readonly addressOf: ReadonlyMap<Sid, string>;
  readonly onNews: (news: SocketNews) => void;
  readonly onOperation: (op: number, frame: Uint8Array) => void;
  /** Puts a new proxy into an extra session slot. Returns undefined if no slot is left. */
  readonly takeSlot: () => SessionSlot | undefined;
  readonly runOnSlot: (slot: number, step: () => void) => void;
}

/** A slot holds one session of a client process. Each concurrent session needs its own slot; see `slotParty`. */
interface SessionSlot {
  readonly number: number;
  readonly proxy: ClientProxy;
  socket?: Socket | undefined;
}

interface Socket {
  /** The number by which the user's code knows the connection. */
  readonly connection: number;
  readonly sid: Sid;
  /** Whether a new session on this connection ends the previous session. */
  readonly replacesSession: boolean;
  /** The id of the connection on the simulated network. */
  id?: number;
  isOpen?: true;
  /** The socket has been assigned to the slot of its session, and does not move again. */
  isInSessionSlot?: true;
  hasLoggedIn?: true;
}

/** The connections of user code that brings its own client library. */
export class CodeSockets {
  readonly #init: CodeSocketsInit;
  #slots: [SessionSlot, ...SessionSlot[]];
  /** The slot in which the user's code has last sent a connect request. */
  #lastUsedSlot: SessionSlot | undefined = undefined;
  /** The session timeout that the user's code has asked for last. */
  sessionTimeoutMs: number | undefined = undefined;
  /** These counters continue across all slots and restarts. */
  #lastId = 0;
  #lastXid = 0;
  #operations = 0;

  constructor(init: CodeSocketsInit) {
    this.#init = init;
    this.#slots = [{ number: 0, proxy: new ClientProxy(init.host) }];
  }

  /** The proxy of the first slot. */
  get proxy(): ClientProxy {
    return this.#slots[0].proxy;
  }

  /**
   * The first slot that's connected. An open session isn't enough, because a library may abandon a session without
   * closing it.
   */
  get connectedSlot(): number | undefined {
    return this.#slots.find(({ proxy }) => proxy.connection !== undefined)?.number;
  }

  get lastUsedSlot(): number {
    return this.#lastUsedSlot?.number ?? 0;
  }

  /** Forgets all sessions, because a restarted process knows none of them. */
  restart(): void {
    this.#lastUsedSlot = undefined;
    this.#slots = [{ number: 0, proxy: new ClientProxy(this.#init.host) }];
  }

  disconnectAll(): void {
    for (const slot of this.#slots) this.#disconnect(slot);
  }

  /** An action on a connection that has ended in the meantime has no effect. */
  perform(action: SocketAction): void {
    const { connection } = action;
    if (action.do === 'connect') {
      const slot = action.isFurther === true ? (this.#vacant() ?? this.#newSlot()) : undefined;
      return this.#connect(slot ?? this.#lastUsedSlot ?? this.#slots[0], {
        connection,
        sid: action.sid,
        replacesSession: action.isFurther === undefined,
      });
    }
    const slot = this.#slots.find(({ socket }) => socket?.connection === connection);
    if (slot?.socket === undefined) return;
    if (action.do === 'disconnect') return this.#disconnect(slot);
    if (action.do === 'handshake') return this.#shakeHands(slot, slot.socket, action);
    const records = action.records === undefined ? undefined : Uint8Array.fromBase64(action.records);
    if (slot.socket.hasLoggedIn === true) this.#send(slot, action.frame, records);
    else this.#login(slot, slot.socket, action.frame, records);
  }

  /** Moves the socket to its session's slot before it sends a handshake, because TLS would not survive a later move. */
  #shakeHands(slot: SessionSlot, socket: Socket, action: SocketAction & { readonly do: 'handshake' }): void {
    const { protocol, bytes, securePort, sessionId = NO_SESSION } = action;
    const { number, proxy } = this.#moveToSessionSlot(slot, socket, sessionId);
    this.#init.runOnSlot(number, () =>
      proxy.sendHandshake(handshakeOf(protocol, Uint8Array.fromBase64(bytes), securePort)),
    );
  }

  #vacant(): SessionSlot | undefined {
    return this.#slots.find(({ socket }) => socket === undefined);
  }

  #newSlot(): SessionSlot | undefined {
    const slot = this.#init.takeSlot();
    if (slot !== undefined) this.#slots.push(slot);
    return slot;
  }

  #connect(slot: SessionSlot, socket: Socket): void {
    const { addressOf, onNews, runOnSlot } = this.#init;
    const { connection, sid } = socket;
    const id = ++this.#lastId;
    socket.id = id;
    this.#disconnect(slot);
    slot.socket = socket;
    const address = defined(addressOf.get(sid), `server ${sid}`);
    const peer = {
      onConnected: () => {
        if (socket.isOpen !== true) onNews({ type: 'connected', connection });
        socket.isOpen = true;
      },
      onPacket: (packet: ServerPacket) => onNews({ type: 'received', connection, packet }),
      onHandshake: (packet: Handshake) => onNews({ type: 'handshake', connection, packet }),
      onClosed: () => {
        if (socket.id !== id) return; // The socket has moved to another slot.
        if (slot.socket === socket) slot.socket = undefined;
        onNews({ type: 'disconnected', connection });
      },
    };
    runOnSlot(slot.number, () => slot.proxy.connect(connectionId(id), address, peer, CONNECT_TIMEOUT_MS));
  }

  #disconnect(slot: SessionSlot): void {
    slot.socket = undefined;
    this.#init.runOnSlot(slot.number, () => slot.proxy.disconnect());
  }

  #send({ number, proxy }: SessionSlot, frame: Uint8Array, records: Uint8Array | undefined): void {
    this.#init.runOnSlot(number, () => {
      proxy.operations = this.#operations;
      requestIn(frame, () => ++this.#lastXid, records)(proxy);
      if (proxy.operations > this.#operations) this.#init.onOperation(proxy.operations, frame);
      this.#operations = proxy.operations;
    });
  }

  #login(slot: SessionSlot, socket: Socket, frame: Uint8Array, records: Uint8Array | undefined): void {
    const request = decoded(connectRequest, frame);
    if (request === undefined) return this.#disconnect(slot);
    const home = this.#moveToSessionSlot(slot, socket, request.sessionId);
    socket.hasLoggedIn = true;
    this.sessionTimeoutMs = request.timeOut;
    this.#init.runOnSlot(home.number, () => home.proxy.login(withBytes(request, records)));
  }

  /**
   * Returns the slot of the session that the connect request names. If the connection was opened on another slot, it is
   * opened again from the right one, and the user's code notices only the delay. The right slot cannot be known
   * earlier, because only the connect request names the session.
   */
  #moveToSessionSlot(slot: SessionSlot, socket: Socket, sessionId: SessionId): SessionSlot {
    if (socket.isInSessionSlot === true) return slot;
    const home = socket.replacesSession ? slot : this.#slotFor(sessionId, slot);
    this.#lastUsedSlot = home;
    if (home !== slot) {
      const displaced = home.socket;
      delete socket.id;
      if (displaced === undefined) this.#disconnect(slot);
      else this.#connect(slot, displaced);
      this.#connect(home, socket);
    }
    socket.isInSessionSlot = true;
    return home;
  }

  #slotFor(sessionId: SessionId, current: SessionSlot): SessionSlot {
    const idle = [current, ...this.#slots].filter(({ socket }) => socket?.isInSessionSlot !== true);
    return (
      idle.find(({ proxy }) => proxy.session?.sessionId === sessionId) ??
      idle.find(({ proxy }) => proxy.session === undefined) ??
      this.#newSlot() ??
      current
    );
  }
}
