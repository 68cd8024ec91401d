/**
 * The request processors of one server, without stages and disk. It handles one request at a time, like an idle
 * standalone ZooKeeper. No time passes, so sessions end only when they are
 * closed.
 */
import {
  needsTxn,
  type AuthRequest,
  type EventType,
  type RequestBody,
} from '../../../protocol/client-packets.ts';
import type { ApplyResult } from '../../../protocol/database/apply-result.ts';
import { authenticate, permits, Perms, union } from '../../../protocol/auth/acl.ts';
import type { Acl, Id, Txn } from '../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { ZKDatabase } from '../../../protocol/database/zk-database.ts';
import { connectionId, sessionId, type ConnectionId, type SessionId } from '../../../protocol/ids.ts';
import { PrepRequestProcessor } from '../../../protocol/processors/prep-request-processor.ts';
import { FinalRequestProcessor } from '../../../protocol/processors/final-request-processor.ts';
import type { Reply } from '../../../protocol/processors/final/reply.ts';
import { Request, type SessionOwner } from '../../../protocol/processors/request.ts';
import { DEFAULT_RELEASE, type Release } from '../../../protocol/release/release.ts';
import { LeaderSessionTracker } from '../../../protocol/server/leader-session-tracker.ts';
import { DEFAULT_VERSION } from '../../../protocol/release/versions.ts';
import { Timers } from '../../../protocol/timers.ts';
import { makeZxid, nextZxid, NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import { ensembleOf } from '../sim/plans.ts';
import { RecordingHost } from './recording-host.ts';
import type { WatchEvent } from '../sim/transcripts.ts';

const OWNER: SessionOwner = connectionId(0);

const AT_HOME: Id = { scheme: 'ip', id: '127.0.0.1' };

export class OneServer {
  readonly database: ZKDatabase;
  readonly sessions: LeaderSessionTracker;
  readonly prep: PrepRequestProcessor;
  readonly events = new Map<ConnectionId, (WatchEvent & { readonly zxid: Zxid })[]>();
  /** All txns that were prepared, in order. */
  readonly txns: Txn[] = [];
  readonly #final: FinalRequestProcessor;
  readonly #authInfo = new Map<ConnectionId, readonly Id[]>();
  #counter: Zxid = makeZxid(1, 0);
  #wallMs = 1_700_000_000_000;
  #nextSession = 1;

  constructor(release: Release = DEFAULT_RELEASE) {
    this.database = new ZKDatabase({ commitLogCount: 500, watches: this, release });
    const host = new RecordingHost();
    const config = ensembleOf([], { extendedTypesEnabled: true, enforceQuota: true });
    const context = {
      host,
      timers: new Timers(host),
      config,
      release,
      version: DEFAULT_VERSION,
      database: this.database,
    };
    this.sessions = new LeaderSessionTracker(context, () => undefined);
    this.prep = new PrepRequestProcessor(context, this.sessions);
    this.#final = new FinalRequestProcessor(context);
  }

  watchFired(
    connection: ConnectionId,
    eventType: EventType,
    path: string,
    zxid: Zxid,
    acl: readonly Acl[],
  ): void {
    if (!permits(acl, Perms.READ, this.#authInfoOf(connection))) return;
    const events = this.events.get(connection);
    if (events === undefined) this.events.set(connection, [{ eventType, path, zxid }]);
    else events.push({ eventType, path, zxid });
  }

  disconnect(connection: ConnectionId): void {
    this.#authInfo.delete(connection);
    this.database.tree.watches.removeConnection(connection);
  }

  #authInfoOf = (connection: ConnectionId): readonly Id[] => this.#authInfo.get(connection) ?? [AT_HOME];

  /** The connection's watch events since the last call. */
  takeEvents(connection: ConnectionId): readonly (WatchEvent & { readonly zxid: Zxid })[] {
    const events = this.events.get(connection) ?? [];
    this.events.delete(connection);
    return events;
  }

  /** An id that no session has yet. */
  reserveSession(): SessionId {
    return sessionId(`0x1000000000000${String(this.#nextSession++).padStart(3, '0')}`);
  }

  newSession(timeOut = 30_000): SessionId {
    const id = this.reserveSession();
    this.apply(this.prepare(id, { op: 'createSession', timeOut }));
    return id;
  }

  /** Prepares a request without applying it. */
  prepare(
    session: SessionId,
    body: RequestBody,
    connection = connectionId(0),
    owner: SessionOwner = OWNER,
  ): Request {
    const authInfo = this.#authInfoOf(connection);
    const request = new Request({ sessionId: session, cxid: 1, body, connection, owner, authInfo });
    if (!needsTxn(body)) {
      this.prep.pass(request, this.#counter);
      return request;
    }
    this.#counter = nextZxid(this.#counter);
    this.#wallMs += 7;
    this.prep.prepare(request, this.#counter, this.#wallMs);
    if (request.txn !== undefined) this.txns.push(request.txn);
    return request;
  }

  apply({ txn }: Request): ApplyResult | undefined {
    if (txn === undefined) return undefined;
    const result = this.database.apply(txn);
    this.prep.onApplied(txn.zxid);
    this.database.committedLog.add(txn);
    return result;
  }

  /** Prepares, applies and answers a request. `zxid` is the one in the reply header. */
  submit(
    session: SessionId,
    body: RequestBody,
    connection = connectionId(0),
    owner: SessionOwner = OWNER,
  ): Reply & { readonly zxid: Zxid } {
    if (body.op === 'auth') return this.#authenticate(body, connection);
    const request = this.prepare(session, body, connection, owner);
    const applied = this.apply(request);
    return { ...this.#final.reply(request, applied), zxid: this.database.lastProcessedZxid };
  }

  #authenticate({ scheme, auth }: AuthRequest, connection: ConnectionId): Reply & { readonly zxid: Zxid } {
    const ids = authenticate(scheme, auth, { remoteHost: AT_HOME.id, superDigest: '' }) ?? [];
    this.#authInfo.set(connection, union(this.#authInfoOf(connection), ids));
    return { err: ids.length === 0 ? ErrorCode.AUTHFAILED : ErrorCode.OK, zxid: NO_TXNS };
  }
}
