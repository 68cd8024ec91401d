import { isRead, needsTxn, type RequestBody } from '../../../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import type { Release } from '../../../../../protocol/release/release.ts';
import { isKnownOperation } from '../../../../../protocol/release/unknown-operations.ts';
import { OLDEST } from '../../../../../protocol/release/versions.ts';
import { NO_TXNS } from '../../../../../protocol/zxid.ts';
import { knownRelease, releasesOfServers } from '../../../../model/plan/plan-release.ts';
import type { Party } from '../../../../model/trace/party.ts';
import type { EventOf } from '../../../../model/trace/trace-events.ts';
import { CheckerPart, type EventHandlers } from '../../checker.ts';
import { isConnected, type Operation } from '../../state/client-record.ts';
import * as rules from '../requests-answered.rules.ts';

type Answer = EventOf<'answered'>;

const KNOWN_CODES: readonly number[] = Object.values(ErrorCode);

/**
 * Checks the error codes that do not depend on the tree: those that a client library gives without a reply, and those
 * with which a server refuses a request whatever the tree holds. atomicity and session-reads check the others.
 */
export class ErrorCodes extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: ['reply'],
    delivered: (client, { packet }) => {
      if (packet.type === 'reply' && packet.zxid === NO_TXNS) this.#withoutZxid.set(client, packet);
    },
    keeperState: (client, { state }) => {
      if (state === 'AuthFailed') this.#refused.add(client);
      else if (isConnected(state)) this.#refused.delete(client);
      this.#withoutZxid.delete(client);
    },
    crashed: (client) => void this.#refused.delete(client),
    answered: (client, answer) => {
      const operation = this.context.clients.answered;
      if (operation === undefined || this.#isPossible(operation, answer)) return;
      this.expect(false, () => [
        { operations: [operation], parties: [client] },
        rules.impossibleCode.with({ operation, err: answer.err, hasReply: this.#hasReply(client, answer) }),
      ]);
    },
  };
  /** The last reply with the zxid 0 on each client's connection. An answer without a reply has that zxid too. */
  readonly #withoutZxid = new Map<Party, { readonly xid: number; readonly err: number }>();
  /** The clients whose handle has ended with AuthFailed. */
  readonly #refused = new Set<Party>();
  readonly #syncing = this.context.clientsWith(({ reads }) => reads === 'synced');

  #isPossible(operation: Operation, answer: Answer): boolean {
    if (answer.zxid === NO_TXNS && this.#isOfLibrary(operation, answer)) return true;
    return this.#hasReply(operation.client, answer) && this.#isOfServer(operation, answer);
  }

  #hasReply(client: Party, { xid, zxid }: Answer): boolean {
    return zxid !== NO_TXNS || this.#withoutZxid.get(client)?.xid === xid;
  }

  /** Whether the library itself can give this answer (ClientCnxn.conLossPacket, ZKWatchManager.removeWatcher). */
  #isOfLibrary(operation: Operation, { err, sent }: Answer): boolean {
    const { client, body } = operation;
    const removes = body.op === 'checkWatches' || body.op === 'removeWatches';
    if (removes && (err === ErrorCode.NOWATCHER || (err === ErrorCode.OK && body.local === true)))
      return true;
    if (sent && this.#isSyncedRead(operation) && this.#mayRefuseSync(err)) return true;
    if (err === ErrorCode.AUTHFAILED) return this.#refused.has(client);
    const isLost = err === ErrorCode.CONNECTIONLOSS || err === ErrorCode.SESSIONEXPIRED;
    // After AuthFailed, user code may have opened a handle that has not connected yet.
    return isLost && (!this.#refused.has(client) || this.context.hasCode(client));
  }

  /** Whether the client's library sends a sync before this read. The read then fails with any error of that sync. */
  #isSyncedRead({ client, body }: Operation): boolean {
    return isRead(body) && this.#syncing.has(client);
  }

  #mayRefuseSync(err: number): boolean {
    if (err === ErrorCode.NOTREADONLY) return this.context.zooCfgs.wasOn('readOnlyModeEnabled');
    return err === ErrorCode.SESSIONEXPIRED || (err === ErrorCode.SESSIONMOVED && this.#tellsOfMoves);
  }

  /** Whether some server may answer SESSIONMOVED. The others close the connection instead (ZOOKEEPER-710). */
  get #tellsOfMoves(): boolean {
    return this.#releases.some((release) => release.movedSessionKeepsItsConnection);
  }

  #isOfServer(operation: Operation, { err, zxid }: Answer): boolean {
    const { client, body } = operation;
    if (body.op === 'auth') return zxid === NO_TXNS && err === this.#withoutZxid.get(client)?.err;
    if (err === ErrorCode.NOTREADONLY)
      return this.context.clients.isReadOnly(client) && this.#needsLeader(operation);
    if (zxid > NO_TXNS && body.op !== 'closeSession' && (needsTxn(body) || isRead(body))) return true;
    switch (err) {
      case ErrorCode.UNIMPLEMENTED:
        return this.#mayBeUnknown(operation);
      // sessions-and-ephemerals judges whether the session has ended.
      case ErrorCode.SESSIONEXPIRED:
        return true;
      case ErrorCode.SESSIONMOVED:
        return this.#tellsOfMoves;
      default:
        return this.#isOfOperation(operation, err) || this.#isUnsimulated(err);
    }
  }

  /** ReadOnlyRequestProcessor refuses these operations. */
  #needsLeader(operation: Operation): boolean {
    return needsTxn(operation.body) || operation.body.op === 'sync' || this.#isSyncedRead(operation);
  }

  /** Whether Request.isValid may refuse the op. Only real libraries send create2 to 3.4, or a check outside a multi. */
  #mayBeUnknown({ body: { op } }: Operation): boolean {
    const { traits } = this.context;
    if (op === 'check' || op === 'deleteContainer' || (op === 'create2' && traits.behavesLike34)) return true;
    return this.#releases.some((release) => !isKnownOperation(op, release));
  }

  #isUnsimulated(err: number): boolean {
    return this.context.traits.hasUnsimulatedErrors && !KNOWN_CODES.includes(err);
  }

  /** Whether FinalRequestProcessor.processRequest can answer so. A write without a txn can only have been refused. */
  #isOfOperation({ client, body }: Operation, err: number): boolean {
    if (isRead(body)) return true;
    const usual = isUndecodable(body) ? ErrorCode.MARSHALLINGERROR : ErrorCode.OK;
    switch (body.op) {
      case 'checkWatches':
      case 'removeWatches':
        if (err === usual || err === ErrorCode.NOWATCHER) return true;
        if (err === ErrorCode.OK) return body.local === true;
        return err === ErrorCode.MARSHALLINGERROR && body.type > ANY_TYPE && this.#lacksPersistentTypes;
      case 'sync':
        return err === usual && !this.context.clients.isReadOnly(client);
      default:
        return err === usual && (body.op === 'closeSession' || !needsTxn(body));
    }
  }

  get #lacksPersistentTypes(): boolean {
    return this.#releases.some((release) => release.persistentTypesAreUnknown || release.addWatchIsUnknown);
  }

  /** The releases that may run. An external program may restart a server with any release, so the oldest is added. */
  get #releases(): readonly Release[] {
    const { plan } = this.context;
    const isServed = plan.clients.some(({ external, code }) => external === true && code === undefined);
    return [...releasesOfServers(plan), ...(isServed ? [knownRelease(OLDEST)] : [])];
  }
}

/** Watcher.WatcherType begins with 1. The types after Any are those of persistent watches. */
const ANY_TYPE = 3;
const LAST_TYPE = 5;

function isUndecodable(body: RequestBody): boolean {
  if ('malformed' in body) return true;
  if (body.op === 'addWatch') return body.mode !== 0 && body.mode !== 1;
  return 'type' in body && (body.type < 1 || body.type > LAST_TYPE);
}
