import { isSuperUser } from '../../../../protocol/auth/digest-authentication-provider.ts';
import { isSessionOver, type KeeperState } from '../../../../protocol/client-events.ts';
import { type AuthRequest, needsTxn, type RequestBody } from '../../../../protocol/client-packets.ts';
import type { Id } from '../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { isEpochStart, NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { Micros } from '../../../kernel/time.ts';
import { hostOf } from '../../../model/plan/client-plan.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import { clientIndex, isClient, type Party } from '../../../model/trace/party.ts';
import { valuesOf } from '../../../model/plan/plan-settings.ts';
import { traitsOf } from '../../../model/plan/server-traits.ts';
import { withIdentity } from './model/acl-rules.ts';
import { type EventHandlers, TraceReader } from '../trace-reader.ts';

/** An operation as its application sees it. */
export interface Operation {
  readonly client: Party;
  /** The number of the operation at that client, from 1. */
  readonly op: number;
  readonly body: RequestBody;
  readonly invokedAt: Micros;
  /** `ClientRecord.turn` at its invocation. */
  readonly turn: number;
  /** The newest write that had been answered to any client when this operation was invoked. */
  readonly ackedBefore: Zxid;
  /** The client's ACL identities. Undefined if an auth request may have changed them before this operation. */
  authInfo: readonly Id[] | undefined;
}

/** Matches answers with operations, and remembers which writes had been answered when an operation was invoked. */
export class ClientRecord extends TraceReader {
  readonly handlers: EventHandlers = {
    invoked: (client, { op, body }, at) => {
      this.turn++;
      const open = this.#open.getOrInsertComputed(client, () => new Map<number, Operation>());
      if (body.op === 'auth') this.#onAuth(client, open);
      const authInfo = this.identities.of(client);
      open.set(op, { client, op, body, invokedAt: at, turn: this.turn, ackedBefore: this.acked, authInfo });
    },
    answered: (client, { op, zxid, err }) => {
      this.turn++;
      const open = this.#open.get(client);
      this.answered = open?.get(op);
      open?.delete(op);
      const body = this.answered?.body;
      if (
        body !== undefined &&
        needsTxn(body) &&
        err !== ErrorCode.NOTREADONLY &&
        isNewerTxn(zxid, this.acked)
      )
        this.acked = zxid;
      if (body?.op === 'auth') this.identities.onAnswered(client, body, err);
    },
    keeperState: (client, { sessionId, state }) => {
      this.#owners.set(sessionId, client);
      if (isConnected(state)) this.#sessions.set(client, sessionId);
      if (state === 'ConnectedReadOnly') this.#readOnly.add(client);
      else this.#readOnly.delete(client);
      if (isSessionOver(state)) this.identities.forget(client);
    },
    crashed: (party) => {
      if (!isClient(party)) return;
      this.identities.forget(party);
      this.#abandoned.push(...this.#waiting(party));
      this.#open.delete(party);
      this.#sessions.delete(party);
    },
  };
  readonly identities: ClientIdentities;
  readonly #open = new Map<Party, Map<number, Operation>>();
  /** Operations of clients that crashed while they waited for the answers. */
  readonly #abandoned: UnansweredOperation[] = [];
  /** The session that each client had when it was last connected. */
  readonly #sessions = new Map<Party, SessionId>();
  /** The client of each session. */
  readonly #owners = new Map<SessionId, Party>();
  /** The clients that are connected to a read-only server. */
  readonly #readOnly = new Set<Party>();
  /** The newest write that has been answered to any client. */
  acked: Zxid = NO_TXNS;
  /** During an `answered` event: the operation that it answers. */
  answered: Operation | undefined;
  /**
   * A logical clock: the number of invocations and answers so far. Unlike virtual time, it differs between any two
   * of them.
   */
  turn = 0;

  constructor(plan: RunPlan) {
    super();
    this.identities = new ClientIdentities(plan);
  }

  /** Marks the identities of open operations as unknown, because the auth request may be sent before them. */
  #onAuth(client: Party, open: ReadonlyMap<number, Operation>): void {
    this.identities.onInvoked(client);
    for (const operation of open.values()) operation.authInfo = undefined;
  }

  /** Whether the client is connected to a read-only server, whose tree may contain txns that are never committed. */
  isReadOnly(client: Party): boolean {
    return this.#readOnly.has(client);
  }

  /** The client of each session. */
  get owners(): ReadonlyMap<SessionId, Party> {
    return this.#owners;
  }

  ownerOf(session: SessionId): Party | undefined {
    return this.#owners.get(session);
  }

  /** The operations of clients that crashed while they waited. `unanswered` begins with them. */
  get abandoned(): readonly UnansweredOperation[] {
    return this.#abandoned;
  }

  /** The turn of the oldest operation that may still be answered. Infinity if there is none. */
  get oldestOpenTurn(): number {
    let oldest = Infinity;
    for (const [first] of this.#open.values()) oldest = Math.min(oldest, first?.[1].turn ?? Infinity);
    return oldest;
  }

  /** The `ackedBefore` of the oldest operation that may still be answered. No open operation has an older one. */
  get oldestAckedBefore(): Zxid {
    let oldest = this.acked;
    for (const [first] of this.#open.values())
      if (first !== undefined && first[1].ackedBefore < oldest) oldest = first[1].ackedBefore;
    return oldest;
  }

  /** The oldest operation that a client waits for. Auth requests are skipped, because they outlive connections. */
  oldestOpen(client: Party): Operation | undefined {
    for (const operation of this.#open.get(client)?.values() ?? [])
      if (operation.body.op !== 'auth') return operation;
    return undefined;
  }

  /** All operations without an answer, each client's in order, also those of clients that have crashed. */
  unanswered(): readonly UnansweredOperation[] {
    return [...this.#abandoned, ...[...this.#open.keys()].flatMap((client) => this.#waiting(client))];
  }

  #waiting(client: Party): readonly UnansweredOperation[] {
    const session = this.#sessions.get(client);
    return [...(this.#open.get(client)?.values() ?? [])].map((operation) => ({ operation, session }));
  }
}

export interface UnansweredOperation {
  readonly operation: Operation;
  /** The last session of its client. Without one, the operation was never sent. */
  readonly session: SessionId | undefined;
}

export const isConnected = (state: KeeperState): boolean =>
  state === 'SyncConnected' || state === 'ConnectedReadOnly';

const HALF_OF_XIDS = 2 ** 30;

/**
 * Whether a client sent the request `xid` after the request `than`. After the highest xid, clients start again at
 * 1.
 */
export function isLaterXid(xid: number, than: number): boolean {
  const distance = xid - than;
  return (distance > 0 && distance < HALF_OF_XIDS) || distance < -HALF_OF_XIDS;
}

/**
 * The identities of each client. Its library sends them again on every connection, so they last until the session ends
 * or the client crashes.
 */
export class ClientIdentities {
  readonly #plan: RunPlan;
  readonly #clients = new Map<Party, Identities>();
  readonly #superDigests: ReadonlySet<string>;
  /** With TLS and SASL, identities come from handshakes, which the checkers do not read. */
  readonly areHidden: boolean;

  constructor(plan: RunPlan) {
    this.#plan = plan;
    this.#superDigests = valuesOf(plan, 'superDigest');
    this.areHidden = traitsOf(plan).securesClients;
  }

  /**
   * Undefined while an identity is being added: the server may process a request before or after it. Also undefined for
   * a user who is the super user only on some servers, because a request may wait for the next connection.
   */
  of(client: Party): readonly Id[] | undefined {
    const { ids, pending } = this.#identities(client);
    const isSuper = ({ id }: Id): boolean => [...this.#superDigests].some((one) => isSuperUser(id, one));
    const isDisputed = this.#superDigests.size > 1 && ids.some(isSuper);
    return pending === 0 && !isDisputed && !this.areHidden ? ids : undefined;
  }

  onInvoked(client: Party): void {
    this.#identities(client).pending++;
  }

  onAnswered(client: Party, request: AuthRequest, err: number): void {
    const identities = this.#identities(client);
    // `pending` may be 0 already: the requests of a session are answered after its end, which has reset the count.
    identities.pending = Math.max(0, identities.pending - 1);
    if (err === ErrorCode.OK)
      identities.ids = withIdentity(identities.ids, request, this.#plan.ensemble.superDigest);
  }

  /** The client has no session any more. */
  forget(client: Party): void {
    this.#clients.delete(client);
  }

  #identities(client: Party): Identities {
    return this.#clients.getOrInsertComputed(client, () => ({
      ids: [{ scheme: 'ip', id: this.#hostOf(client) }],
      pending: 0,
    }));
  }

  #hostOf(client: Party): string {
    const plan = this.#plan.clients[clientIndex(client)];
    return plan === undefined ? '' : hostOf(plan);
  }
}

interface Identities {
  ids: readonly Id[];
  /** How many auth requests have no answer yet. */
  pending: number;
}

/** False for (epoch, 0), a new leader's answer to closing a local session: it is no txn, and no follower has it. */
const isNewerTxn = (zxid: Zxid, than: Zxid): boolean => zxid > than && !isEpochStart(zxid);
