import type { KeeperState } from '../../../../protocol/client-events.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { getOrAdd } from '../../../kernel/get-or-add.ts';
import { fromMs, type Micros } from '../../../kernel/time.ts';
import { libraryOf } from '../../../plan/client-plan.ts';
import { clientIndex, isClient, type Party } from '../../../trace/party.ts';
import { type EventHandlers, type Expect, CheckerPart } from '../../checker.ts';
import { isConnected } from '../../state/client-record.ts';
import { isSessionOver } from '../../../../protocol/client-events.ts';
import type { CheckerContext } from '../../context.ts';
import { type ProcessClocks, ROUNDING } from '../../state/process-clocks.ts';
import type { ConnectResponse, Handshakes } from './handshakes.ts';
import * as rules from '../../rules/sessions-and-ephemerals.ts';

interface Client {
  /** When the client last heard from a server. Nothing changes the clocks of clients. */
  heardAt: Micros;
  /** The client may believe that it is connected for this long without hearing from its server. */
  patience: Micros;
  /** The connect response that the client's application has not heard of yet. */
  response: ConnectResponse | undefined;
  isConnected: boolean;
  /** The session that the client has to come back with, and the zxid of its last answer. */
  session: SessionId | undefined;
  seen: Zxid;
}

/**
 * Checks what a client library tells its application about its session, and what it tells a server when it returns
 * (ClientCnxn.SendThread).
 */
export class ClientStates extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: ['connectResponse', 'isroAnswer', 'reply', 'watcherEvent'],
    delivered: (party, { from, packet }, at) => {
      if (!isClient(party)) return;
      const client = this.#client(party);
      this.#hasNoticedSilence(party, client);
      client.heardAt = at;
      if (packet.type === 'connectResponse') this.#onResponse(party, from, packet);
    },
    answered: (party, { sessionId, zxid }) => {
      const client = this.#client(party);
      if (zxid > NO_TXNS && sessionId === client.session) client.seen = zxid;
    },
    keeperState: (party, { state, sessionId }) => this.#onState(party, state, sessionId),
    crashed: (party) => void this.#clients.delete(party),
  };
  readonly #clients = new Map<Party, Client>();
  readonly #handshakes: Handshakes;
  readonly #clocks: ProcessClocks;
  /** Code and real programs may make another handle at any time, with or without the last session. */
  readonly #ownHandles = this.context.clientsWith(
    ({ code, external }) => code !== undefined || external === true,
  );

  constructor(context: CheckerContext, expect: Expect, handshakes: Handshakes, clocks: ProcessClocks) {
    super(context, expect);
    this.#handshakes = handshakes;
    this.#clocks = clocks;
  }

  heardAt(party: Party): Micros {
    return this.#client(party).heardAt;
  }

  finish(): void {
    for (const [party, client] of this.#clients) this.#hasNoticedSilence(party, client);
  }

  #onResponse(party: Party, server: Party, response: ConnectResponse): void {
    const client = this.#client(party);
    client.response = response;
    client.patience = this.#patience(party, response.timeOut);
    const { session, seen } = client;
    const request = this.#handshakes.answered;
    if (session === undefined || request === undefined || this.#ownHandles.has(party)) return;
    const isSame = request.sessionId === session;
    this.expect(isSame && request.lastZxidSeen >= seen, () => [
      { from: request.at, sessions: [session], parties: [party] },
      isSame
        ? rules.oldZxidClaimed.with({
            client: party,
            server,
            askedAt: request.at,
            claimed: request.lastZxidSeen,
            seen,
          })
        : rules.sessionReplaced.with({ client: party, server, askedAt: request.at, sessionId: session }),
    ]);
  }

  /**
   * A client leaves a silent server after two thirds of its timeout, so that its application hears of that before the
   * session can expire. kazoo may stay for ever, and the libraries of real programs are unknown.
   */
  #patience(party: Party, timeOut: number): Micros {
    const plan = this.context.plan.clients[clientIndex(party)];
    if (plan === undefined || plan.external === true || plan.library?.name === 'kazoo') return Infinity;
    return fromMs((timeOut * 2) / 3 + libraryOf(plan).cleanupDelayMs) + 2 * ROUNDING;
  }

  #hasNoticedSilence(party: Party, { isConnected, heardAt, patience }: Client): void {
    const { now } = this.context;
    if (!isConnected || now - heardAt <= patience) return;
    const silence = this.#clocks.of(party).runningSince(heardAt, now);
    this.expect(silence <= patience, () => [
      { from: heardAt, parties: [party] },
      rules.silenceNotReported.with({ client: party, silence }),
    ]);
  }

  #onState(party: Party, state: KeeperState, session: SessionId): void {
    const client = this.#client(party);
    const { response } = client;
    this.#hasNoticedSilence(party, client);
    if (response !== undefined)
      this.expect(state === stateAfter(response) && !client.isConnected, () => [
        { sessions: [session], parties: [party] },
        client.isConnected
          ? rules.disconnectionNotReported.with({ client: party, state })
          : rules.wrongState.with({ client: party, state, expected: stateAfter(response) }),
      ]);
    client.response = undefined;
    client.isConnected = isConnected(state);
    if (state === 'SyncConnected' && session !== client.session) {
      client.session = session;
      client.seen = NO_TXNS;
    } else if (isSessionOver(state)) client.session = undefined;
  }

  #client(party: Party): Client {
    return getOrAdd(this.#clients, party, newClient);
  }
}

const newClient = (): Client => ({
  heardAt: 0,
  patience: Infinity,
  response: undefined,
  isConnected: false,
  session: undefined,
  seen: NO_TXNS,
});

function stateAfter({ timeOut, readOnly }: ConnectResponse): KeeperState {
  if (timeOut <= 0) return 'Expired';
  return readOnly === true ? 'ConnectedReadOnly' : 'SyncConnected';
}
