import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import { fromMs, type Micros, micros } from '../../../kernel/time.ts';
import { libraryOf } from '../../../model/plan/client-plan.ts';
import { clientIndex, isClient, type Party } from '../../../model/trace/party.ts';
import { CheckerPart, type EventHandlers } from '../checker.ts';
import type { SessionsAndEphemerals } from '../promises/sessions-and-ephemerals.ts';
import { isConnected } from '../state/client-record.ts';
import type { CheckerContext } from '../state/context.ts';
import { type ProcessClocks, ROUNDING } from './process-clocks.ts';
import * as rules from './sessions.rules.ts';

interface Client {
  /** When the client last heard from a server. Nothing changes the clocks of clients. */
  heardAt: Micros;
  /** The client may believe that it is connected for this long without hearing from its server. */
  patience: Micros;
  /** The timeout that its last server has granted, in ms. Another server may have other limits. */
  granted: number;
  isConnected: boolean;
  /** When the first request for its session reached a server, since the client was last connected. */
  askedAt: Micros | undefined;
  /** Whether one of those requests came while the session was not a global one, so that it may be local. */
  askedWhileLocal: boolean;
}

/**
 * A client tells its application in time that its server is silent, and not too early that its session has expired
 * (ClientCnxn.SendThread). These rules belong to `sessions-and-ephemerals`.
 */
export class ClientTimeouts extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: ['connectRequest', 'connectResponse', 'isroAnswer', 'reply', 'watcherEvent'],
    delivered: (party, { from, packet }, at) => {
      if (packet.type === 'connectRequest') return this.#onAskedFor(from, packet.sessionId);
      if (!isClient(party)) return;
      const client = this.#client(party);
      this.#checkSilence(party, client);
      client.heardAt = at;
      if (packet.type !== 'connectResponse') return;
      client.patience = this.#patience(party, packet.timeOut);
      if (packet.timeOut > 0) client.granted = packet.timeOut;
    },
    sessionRefused: (party, { sessionId, reason }) => {
      const { zooCfgs, servers } = this.context;
      const { readOnlyModeEnabled, localSessionsEnabled } = zooCfgs.of(party);
      const isReadOnly = readOnlyModeEnabled && !servers.isServing(party);
      if (localSessionsEnabled && isReadOnly && reason === 'expired')
        this.#unknownWhileReadOnly.add(sessionId);
    },
    keeperState: (party, { state, sessionId }) => {
      const client = this.#client(party);
      this.#checkSilence(party, client);
      client.isConnected = isConnected(state);
      if (state === 'Expired') this.#checkExpiry(party, client, sessionId);
      if (state !== 'Disconnected') Object.assign(client, { askedAt: undefined, askedWhileLocal: false });
    },
    crashed: (party) => void this.#clients.delete(party),
  };
  readonly #known: SessionsAndEphemerals;
  readonly #clocks: ProcessClocks;
  readonly #clients = new Map<Party, Client>();
  /** The sessions that a read-only server did not know. */
  readonly #unknownWhileReadOnly = new Set<SessionId>();
  /** The clients that, like Curator, give up their session once they have been disconnected for its timeout. */
  readonly #impatient = this.context.clientsWith(
    (client) => libraryOf(client).givesUp === 'when it is disconnected',
  );

  constructor(context: CheckerContext, known: SessionsAndEphemerals, clocks: ProcessClocks) {
    super(context, known.expect);
    this.#known = known;
    this.#clocks = clocks;
  }

  finish(): void {
    for (const [party, client] of this.#clients) this.#checkSilence(party, client);
  }

  /**
   * How long a client may stay with a silent server. It leaves after two thirds of its timeout, so that its application
   * is told before the session can expire. kazoo may stay for ever, and the libraries of real programs are unknown.
   */
  #patience(party: Party, timeOut: number): Micros {
    const plan = this.context.plan.clients[clientIndex(party)];
    if (plan === undefined || plan.external === true || plan.library?.name === 'kazoo')
      return micros(Infinity);
    return micros(fromMs((timeOut * 2) / 3 + libraryOf(plan).cleanupDelayMs) + 2 * ROUNDING);
  }

  #checkSilence(party: Party, { isConnected, heardAt, patience }: Client): void {
    const { now } = this.context;
    if (!isConnected || now - heardAt <= patience) return;
    const silence = this.#clocks.of(party).runningSince(heardAt, now);
    this.expect(silence <= patience, () => [
      { from: heardAt, parties: [party] },
      rules.silenceNotReported.with({ client: party, silence }),
    ]);
  }

  #onAskedFor(party: Party, session: SessionId): void {
    if (session === NO_SESSION) return;
    const client = this.#client(party);
    client.askedAt ??= this.context.now;
    client.askedWhileLocal ||=
      this.context.zooCfgs.wasOn('localSessionsEnabled') && !this.#known.sessions.open.has(session);
  }

  /**
   * A client may be told that its session has expired only if a leader is closing it, or if the client itself has
   * been cut off for too long.
   */
  #checkExpiry(party: Party, { heardAt, askedAt, askedWhileLocal, granted }: Client, told: SessionId): void {
    const { now, log } = this.context;
    const sessionId = told === NO_SESSION ? this.#known.sessionOf(party) : told;
    if (sessionId === undefined || log.isForked) return;
    const timeOut = this.#known.sessions.open.get(sessionId)?.timeOut;
    const mayBeOver =
      timeOut === undefined ||
      askedWhileLocal ||
      this.#known.closing.has(sessionId) ||
      this.#unknownWhileReadOnly.has(sessionId) ||
      this.#known.hadDeposedLeader(askedAt ?? now);
    // Since 3.9.3 the Java client gives up its session after 4/3 of the timeout without a word from any server.
    const patience = fromMs(Math.min(timeOut ?? 0, granted)) * (this.#impatient.has(party) ? 1 : 4 / 3);
    this.expect(mayBeOver || now - heardAt >= patience - ROUNDING, () => [
      { from: heardAt, sessions: [sessionId], parties: [party] },
      rules.falseExpiry.with({ client: party, sessionId, timeOut: timeOut ?? 0, heardAt }),
    ]);
  }

  #client(party: Party): Client {
    return this.#clients.getOrInsertComputed(party, newClient);
  }
}

const newClient = (): Client => ({
  heardAt: micros(0),
  patience: micros(Infinity),
  granted: Infinity,
  isConnected: false,
  askedAt: undefined,
  askedWhileLocal: false,
});
