import type { AuthRequest, ServerPacket } from '../../../../../protocol/client-packets.ts';
import type { Id } from '../../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { hostOf } from '../../../../model/plan/client-plan.ts';
import { clientIndex, type Party, processOf } from '../../../../model/trace/party.ts';
import { CheckerPart, type EventHandlers } from '../../checker.ts';
import { withIdentity } from '../../state/model/acl-rules.ts';
import * as rules from '../requests-answered.rules.ts';

type Reply = Extract<ServerPacket, { type: 'reply' }>;

interface Connection {
  readonly number: number;
  /** The identities that auth requests have added, besides the client's IP address. */
  ids: readonly Id[];
  /** The auth and whoAmI requests without a reply, oldest first, each with the identities before it. */
  readonly open: {
    readonly xid: number;
    readonly auth: AuthRequest | undefined;
    readonly ids: readonly Id[];
  }[];
}

/**
 * Judges the replies to auth and whoAmI. A server keeps identities for each connection, and adds one when it reads the
 * request (ZooKeeperServer.processPacket). So the order of the packets decides, whatever library has sent them.
 */
export class Identities extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: this.context.clients.identities.areHidden ? [] : ['request', 'reply'],
    delivered: (party, { from, connection, packet }) => {
      if (packet.type === 'reply') return this.#onReply(party, connection, packet);
      if (packet.type !== 'request') return;
      const { xid, body } = packet;
      if (body.op !== 'auth' && body.op !== 'whoAmI') return;
      const known = this.#connection(from, connection);
      if (known === undefined) return;
      known.open.push({ xid, auth: body.op === 'auth' ? body : undefined, ids: known.ids });
      if (body.op === 'auth')
        known.ids = withIdentity(known.ids, body, this.context.zooCfgs.of(party).superDigest);
    },
  };
  readonly #connections = new Map<Party, Connection>();

  /** Finds or adds the record of this connection. Returns undefined if the client has a newer connection. */
  #connection(client: Party, number: number): Connection | undefined {
    if ((this.#connections.get(client)?.number ?? -1) < number)
      this.#connections.set(client, { number, ids: [], open: [] });
    const newest = this.#connections.get(client);
    return newest?.number === number ? newest : undefined;
  }

  #onReply(client: Party, number: number, { xid, err, body }: Reply): void {
    const connection = this.#connections.get(client);
    if (connection?.number !== number || connection.open.length === 0) return;
    const request = connection.open.find((one) => one.xid === xid);
    if (request === undefined) return;
    connection.open.splice(connection.open.indexOf(request), 1);
    if (request.auth !== undefined) this.#checkAuth(client, request.auth, err);
    else if (err === ErrorCode.OK) this.#checkWhoAmI(client, request.ids, body?.clientInfo ?? []);
  }

  /** ProviderRegistry has the schemes `ip` and `digest`. The latter accepts every password. */
  #checkAuth(client: Party, { scheme, auth }: AuthRequest, err: number): void {
    const isValid = scheme === 'ip' || (scheme === 'digest' && auth !== null);
    const expected = isValid ? ErrorCode.OK : ErrorCode.AUTHFAILED;
    this.expect(err === expected, () => [
      { parties: [client] },
      rules.wrongAuthReply.with({ client, scheme, err, expected }),
    ]);
  }

  /** AuthUtil.getClientInfos names users without their hashes, in the order of a set. */
  #checkWhoAmI(client: Party, added: readonly Id[], shown: readonly Id[]): void {
    const addresses = shown.filter(({ scheme }) => scheme === 'ip');
    const known = this.#addressOf(client);
    // After an auth with the scheme ip, a real server also has the address of the socket that Zabsim uses.
    const own = known === undefined && addresses.length > 0 ? addresses : [{ scheme: 'ip', id: known ?? '' }];
    const users = added.map(({ scheme, id }) => ({ scheme, id: id.replace(/:.*/, '') }));
    const seen = sortedText(shown);
    const expected = sortedText([...own, ...users]);
    this.expect(seen === expected, () => [
      { parties: [client] },
      rules.wrongIdentities.with({ client, seen, expected }),
    ]);
  }

  /** The client's IP address as servers see it. Undefined if a real socket or a JVM has chosen the address. */
  #addressOf(client: Party): string | undefined {
    if (!this.context.traits.seesPlannedAddresses) return undefined;
    const plan = this.context.plan.clients[clientIndex(processOf(client))];
    return plan === undefined || plan.external === true ? undefined : hostOf(plan);
  }
}

const sortedText = (ids: readonly Id[]): string =>
  ids
    .map(({ scheme, id }) => `${scheme}:${id}`)
    .sort((a, b) => Number(a > b) - Number(a < b))
    .join(', ');
