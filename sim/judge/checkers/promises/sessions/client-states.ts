import { isSessionOver, type KeeperState } from '../../../../../protocol/client-events.ts';
import type { SessionId } from '../../../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import { isClient, type Party } from '../../../../model/trace/party.ts';
import { type EventHandlers, type Expect, CheckerPart } from '../../checker.ts';
import { isConnected } from '../../state/client-record.ts';
import type { CheckerContext } from '../../state/context.ts';
import type { ConnectResponse, Handshakes } from './handshakes.ts';
import * as rules from '../sessions-and-ephemerals.rules.ts';

interface Client {
  /** The connect response that the client's application has not heard of yet. */
  response: ConnectResponse | undefined;
  isConnected: boolean;
  /** The session that the client must ask for when it reconnects, and the zxid of its last answer. */
  session: SessionId | undefined;
  seen: Zxid;
}

/**
 * Checks what a client library tells its application about its session, and what it tells a server when it returns
 * (ClientCnxn.SendThread).
 */
export class ClientStates extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: ['connectResponse'],
    delivered: (party, { from, packet }) => {
      if (isClient(party) && packet.type === 'connectResponse') this.#onResponse(party, from, packet);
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
  /** Clients with user code, and real programs. They may open a handle at any time, for a new session or the last. */
  readonly #ownHandles = this.context.clientsWith(
    ({ code, external }) => code !== undefined || external === true,
  );

  constructor(context: CheckerContext, expect: Expect, handshakes: Handshakes) {
    super(context, expect);
    this.#handshakes = handshakes;
  }

  #onResponse(party: Party, server: Party, response: ConnectResponse): void {
    const client = this.#client(party);
    client.response = response;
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

  #onState(party: Party, state: KeeperState, session: SessionId): void {
    const client = this.#client(party);
    const { response } = client;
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
    return this.#clients.getOrInsertComputed(party, newClient);
  }
}

const newClient = (): Client => ({
  response: undefined,
  isConnected: false,
  session: undefined,
  seen: NO_TXNS,
});

function stateAfter({ timeOut, readOnly }: ConnectResponse): KeeperState {
  if (timeOut <= 0) return 'Expired';
  return readOnly === true ? 'ConnectedReadOnly' : 'SyncConnected';
}
