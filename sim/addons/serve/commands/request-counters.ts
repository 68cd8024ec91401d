import { OPERATIONS, type OpName } from '../../../../protocol/client-packets.ts';
import { hasFailed, type TxnBody } from '../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { sum } from '../../../kernel/numbers.ts';

/** The operations that each `op_count_*` counter stands for (FinalRequestProcessor.processRequest). */
const COUNTERS: Readonly<Record<string, readonly OpName[]>> = {
  add_watch: ['addWatch'],
  check: ['check'],
  check_watches: ['checkWatches'],
  close_session: ['closeSession'],
  create: ['create', 'create2', 'createTTL', 'createContainer'],
  create_session: ['createSession'],
  delete: ['delete', 'deleteContainer'],
  exists: ['exists'],
  get_acl: ['getACL'],
  get_all_children_number: ['getAllChildrenNumber'],
  get_children: ['getChildren', 'getChildren2'],
  get_data: ['getData'],
  get_ephemerals: ['getEphemerals'],
  multi: ['multi'],
  multi_read: ['multiRead'],
  ping: ['ping'],
  reconfig: ['reconfig'],
  remove_watches: ['removeWatches'],
  set_acl: ['setACL'],
  set_data: ['setData'],
  set_watches: ['setWatches', 'setWatches2'],
  sync: ['sync'],
  who_am_i: ['whoAmI'],
};

/** The errors that reject any request before FinalRequestProcessor looks at its operation. */
const REJECTIONS: readonly number[] = [
  ErrorCode.SESSIONEXPIRED,
  ErrorCode.SESSIONMOVED,
  ErrorCode.NOTREADONLY,
];

/** The counters that 3.10.0 added to ServerMetrics: requests by operation, and znodes with a TTL. */
export class RequestCounters {
  readonly #requests = new Map<OpName, number>();
  /**
   * The znodes with a TTL, because the txn of a delete doesn't say what kind of znode it removes. Differs: a znode that
   * the server got from a snapshot is missing here, so its deletion isn't counted.
   */
  readonly #ttlPaths = new Set<string>();
  #ttlCreated = 0;
  #ttlDeleted = 0;

  /** Counts an answered request. A read counts even if it fails, but a write fails before it reaches its counter. */
  onAnswer(op: OpName, err: number): void {
    const isRejected = OPERATIONS[op].kind === 'txn' ? err !== ErrorCode.OK : REJECTIONS.includes(err);
    if (!isRejected) this.#requests.set(op, (this.#requests.get(op) ?? 0) + 1);
  }

  /** DataTree.createNode and deleteNode, which every server runs, whichever one the client asked. */
  onApplied(body: TxnBody): void {
    if (hasFailed(body)) return;
    for (const txn of body.type === 'multi' ? body.txns : [body]) {
      if (txn.type === 'createTTL') {
        this.#ttlPaths.add(txn.path);
        this.#ttlCreated++;
      } else if (txn.type === 'delete' || txn.type === 'deleteContainer')
        this.#ttlDeleted += Number(this.#ttlPaths.delete(txn.path));
    }
  }

  reset(): void {
    this.#requests.clear();
    this.#ttlCreated = 0;
    this.#ttlDeleted = 0;
  }

  /** The counters under their names in `mntr`. */
  get values(): Readonly<Record<string, number>> {
    const counts = Object.entries(COUNTERS).map(
      ([name, ops]) => [`op_count_${name}`, sum(ops.map((op) => this.#requests.get(op) ?? 0))] as const,
    );
    return {
      op_count_total: sum(counts.map(([, count]) => count)),
      ...Object.fromEntries(counts),
      ttl_node_created_count: this.#ttlCreated,
      ttl_node_deleted_count: this.#ttlDeleted,
    };
  }
}
