import { isRead } from '../../../../protocol/client-packets.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import {
  checkOperations,
  findTimeContradiction,
  inZxidOrder,
  type OperationsVerdict,
  type Start,
  touchedNames,
} from './check-operations.ts';
import { asksForEphemeral, type TreeOperation } from './client-operations.ts';
import type { Limits } from './search.ts';
import { CurrentTree, SettledTree } from './trees.ts';

/** With more uncertain names than this, all names count as uncertain. */
const MAX_UNCERTAIN = 1000;

/**
 * A long run keeps of its old operations only the tree to which their zxid order has led. That order explained
 * their answers, so with an order that explains the later answers from this tree, it is a linearization.
 *
 * The opposite does not hold everywhere. An old operation without an answer might have had another position, and that
 * might explain a later answer. For the znodes that such operations touch, the verdict is then unknown.
 */
export class SettledPast<Operation extends TreeOperation> implements Start {
  readonly tree: SettledTree;
  /** How many answers the order has explained. */
  answers = 0;
  /** The operations up to this zxid are settled. */
  #zxid: Zxid = NO_TXNS;
  /** The last answered one. */
  #last: Operation | undefined;
  readonly #uncertain = new Set<string>();

  constructor(tree = new SettledTree()) {
    this.tree = tree;
  }

  isCertain(name: string): boolean {
    return this.#uncertain.size <= MAX_UNCERTAIN && !this.#uncertain.has(name);
  }

  /**
   * Settles those of the operations whose zxid is not above this one. Returns false, and changes nothing, if their zxid
   * order is no linearization.
   */
  settle(operations: readonly Operation[], zxid: Zxid): boolean {
    const order = inZxidOrder(operations);
    if (order.some((operation) => this.#isLate(operation)) || findTimeContradiction(order) !== undefined)
      return false;
    const past = order.filter((operation) => operation.zxid <= zxid);
    const tree = new CurrentTree(this.tree);
    if (!past.every((operation) => tree.apply(operation))) return false;
    this.tree.take(tree);
    const answered = past.filter(({ answer }) => answer !== undefined);
    this.answers += answered.length;
    this.#last = answered.at(-1) ?? this.#last;
    this.#zxid = zxid;
    this.#addUncertain(operations);
    return true;
  }

  /** The verdict on the settled operations together with these, which are all the others. */
  check(operations: readonly Operation[], limits: Limits): OperationsVerdict<Operation> {
    const late = operations.find((operation) => this.#isLate(operation));
    if (late === undefined) return checkOperations(operations, limits, this);
    const answered = operations.filter(({ answer }) => answer !== undefined);
    const contradiction = findTimeContradiction(inZxidOrder(answered.concat(this.#last ?? [])));
    return contradiction === undefined
      ? { kind: 'depends on the past', operation: late }
      : { kind: 'zxids contradict time', ...contradiction };
  }

  /**
   * Whether the answer to this operation belongs among the settled operations. Reads of the same tree may come in any
   * order.
   */
  #isLate({ zxid, request }: Operation): boolean {
    return zxid > NO_TXNS && (zxid < this.#zxid || (zxid === this.#zxid && !isRead(request)));
  }

  /** The end of a session is never answered, so its ephemerals count. Each create or delete may touch the root. */
  #addUncertain(operations: readonly Operation[]): void {
    if (this.#uncertain.size > MAX_UNCERTAIN) return;
    const open = operations.filter((one) => one.answer === undefined || asksForEphemeral(one));
    for (const names of touchedNames(open).values()) for (const name of names) this.#uncertain.add(name);
    if (open.length > 0) this.#uncertain.add('/');
  }
}
