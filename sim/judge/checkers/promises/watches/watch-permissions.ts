import type { Acl, Id, TxnBody } from '../../../../../protocol/database/txn.ts';
import { NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import type { Party } from '../../../../model/trace/party.ts';
import type { CheckerContext } from '../../state/context.ts';
import { permits, Perms } from '../../state/model/acl-rules.ts';

/**
 * Decides which clients get the events of a txn. A server sends an event only to a client that may read the node at the
 * moment of the change (NIOServerCnxn.process). The ACL that it uses is one of the "possible ACLs": those that the node
 * had before, during or after the txn.
 */
export class WatchPermissions {
  readonly #context: CheckerContext;
  /** The identities that each client had at its last reply. Its server knows them at every later change. */
  readonly #proven = new Map<Party, readonly Id[]>();

  constructor(context: CheckerContext) {
    this.#context = context;
  }

  /** Records the client's identities. Not for a real library, which may send them only after its setWatches. */
  onReply(client: Party): void {
    const identities = this.#context.clients.identities.of(client);
    if (identities !== undefined && !this.#context.isExternal(client)) this.#proven.set(client, identities);
  }

  /** The client has no session any more. */
  forget(client: Party): void {
    this.#proven.delete(client);
  }

  /** Whether every possible ACL lets the client read the node at the txn `zxid`. */
  isGranted(client: Party, path: string, zxid: Zxid): boolean {
    return this.#mayRead(path, zxid, this.#proven.get(client) ?? []).every(Boolean);
  }

  /**
   * Whether `isGranted` holds for every txn from `due` to `shown`. The client may have reconnected at any of these
   * txns, and gets no event of a node that it may not read by then.
   */
  staysGranted(client: Party, path: string, due: Zxid, shown: Zxid): boolean {
    return this.#zxids(due, shown).every((zxid) => this.isGranted(client, path, zxid));
  }

  /** Whether `isDenied` holds for every txn from `due` on, so that setWatches has had to keep the event back. */
  staysDenied(client: Party, path: string, due: Zxid): boolean {
    const { horizon, log } = this.#context;
    if (due === NO_TXNS || horizon.hasForgotten(due)) return false;
    return this.#zxids(due, log.last).every((zxid) => this.isDenied(client, path, zxid));
  }

  #zxids(first: Zxid, last: Zxid): readonly Zxid[] {
    const { log } = this.#context;
    const later = log.txns.slice(log.positionOf(first) ?? Infinity, log.positionOf(last));
    return [first, ...later.map(({ zxid }) => zxid)];
  }

  /** Whether no possible ACL lets the client read the node at the txn `zxid`. */
  isDenied(client: Party, path: string, zxid: Zxid): boolean {
    const identities = this.#context.clients.identities.of(client);
    return identities !== undefined && !this.#mayRead(path, zxid, identities).some(Boolean);
  }

  #mayRead(path: string, zxid: Zxid, identities: readonly Id[]): readonly boolean[] {
    const { zooCfgs, model, log } = this.#context;
    const skipping = zooCfgs.used.filter(({ skipACL }) => skipACL);
    if (skipping.length === zooCfgs.used.length) return [true];
    const around = [model.tree.before(path, zxid), model.tree.at(path, zxid)].flatMap((node) =>
      node === undefined ? [] : [node.acl],
    );
    const during = aclsOfCreates(log.committed(zxid)?.body, path);
    const byAcls = [...around, ...during].map((acl) => permits(acl, Perms.READ, identities));
    // A watch moves with its client, so a server with or without skipACL may fire it.
    return skipping.length > 0 ? [...byAcls, true] : byAcls;
  }
}

/** The ACLs with which a multi creates `path`. It may delete the node again, so that no tree has these ACLs. */
const aclsOfCreates = (body: TxnBody | undefined, path: string): readonly (readonly Acl[])[] =>
  body?.type === 'multi'
    ? body.txns.flatMap((txn) => ('parentCVersion' in txn && txn.path === path ? [txn.acl] : []))
    : [];
