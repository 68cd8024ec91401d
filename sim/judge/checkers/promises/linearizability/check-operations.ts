import { isRead } from '../../../../../protocol/client-packets.ts';
import type { SessionId } from '../../../../../protocol/ids.ts';
import { addTo, type Multimap } from '../../../../../protocol/multimap.ts';
import { NO_TXNS } from '../../../../../protocol/zxid.ts';
import { groupBy } from '../../../../kernel/groups.ts';
import { isEphemeral, isSequential, parentOf } from '../../state/model/argument-rules.ts';
import { isCreate } from '../../state/model/expected-outcome.ts';
import { operationsOf, type TreeOperation } from './client-operations.ts';
import { type Limits, Search, type UnexplainedAnswer } from './search.ts';
import { CurrentTree, SettledTree, type Tree } from './trees.ts';

/**
 * Two operations in the wrong order: `later` has the higher zxid although it had been answered before `earlier` was
 * invoked.
 */
export interface TimeContradiction<Operation> {
  readonly earlier: Operation;
  readonly later: Operation;
}

export type OperationsVerdict<Operation> =
  | { readonly kind: 'linearizable' }
  | ({ readonly kind: 'zxids contradict time' } & TimeContradiction<Operation>)
  | UnexplainedAnswer<Operation>
  | { readonly kind: 'unknown'; readonly operations: number; readonly steps: number }
  /** Whether the answer of `operation` is right depends on old operations that the checker has forgotten. */
  | { readonly kind: 'depends on the past'; readonly operation: Operation };

/** The tree before the first operation. */
export interface Start {
  readonly tree: Tree;
  /** Whether every valid order of the earlier operations gives these znodes the same state. For names: touchedNames. */
  isCertain(name: string): boolean;
}

const EMPTY: Start = { tree: new SettledTree(), isCertain: () => true };

/**
 * Decides whether operations are linearizable: by their zxid order if possible, otherwise by a search. The limits are
 * for the whole search.
 *
 * Operations are linearizable if there is one order in which every answer is right, and in which an operation that was
 * answered before another began comes first. The zxids suggest such an order. It is checked against a model of the
 * tree, and not trusted, so wrong zxids cannot make a wrong run pass. Only if it fails does a search place the
 * operations without an answer, separately for each group of znodes.
 *
 * Example: alice sets /a and loses her connection. Then bob sets /a, and is told version 2. If the log has no txn of
 * alice, the order by zxids fails, for bob would get version 1. The search puts her write before his, which explains
 * the answer.
 */
export function checkOperations<Operation extends TreeOperation>(
  operations: readonly Operation[],
  limits: Limits,
  start = EMPTY,
): OperationsVerdict<Operation> {
  const order = inZxidOrder(operations);
  if (findTimeContradiction(order) === undefined && explainsAnswers(order, start.tree))
    return { kind: 'linearizable' };
  const answered = order.filter((operation) => operation.answered !== Infinity);
  const contradiction = findTimeContradiction(answered);
  if (contradiction !== undefined) return { kind: 'zxids contradict time', ...contradiction };
  const unanswered = operations.filter((operation) => operation.answered === Infinity);
  return searchParts(withPositions(answered, unanswered), limits, start);
}

/**
 * Replaces the times of the operations by positions in the order of the answered ones, so that each independent part
 * (see `partition`) can be searched on its own.
 */
export const withPositions = <Operation extends TreeOperation>(
  answered: readonly Operation[],
  unanswered: readonly Operation[],
): readonly Operation[] => [
  ...answered.map((operation, position) => ({ ...operation, invoked: position, answered: position })),
  ...unanswered.map((operation) => {
    const after = answered.findLastIndex((other) => other.answered < operation.invoked);
    return { ...operation, invoked: after + 0.5 };
  }),
];

/** Searches each independent part. If one is not linearizable, that is the verdict, even if another is unknown. */
function searchParts<Operation extends TreeOperation>(
  operations: readonly Operation[],
  limits: Limits,
  start: Start,
): OperationsVerdict<Operation> {
  const touched = touchedNames(operations, start.tree);
  const isCertain = (operation: Operation): boolean =>
    (touched.get(operation) ?? []).every((name) => start.isCertain(name));
  let doubtful: Operation | undefined;
  let unknown: number | undefined;
  let steps = 0;
  for (const part of partition(operations, touched)) {
    const search = new Search(part, touched, { ...limits, steps: limits.steps - steps }, start.tree);
    const verdict = search.run();
    steps += search.steps;
    if (verdict.kind === 'unknown') unknown ??= part.length;
    if (verdict.kind !== 'unexplained answer') continue;
    if (part.every(isCertain)) return verdict;
    doubtful ??= verdict.operation;
  }
  if (doubtful !== undefined) return { kind: 'depends on the past', operation: doubtful };
  return unknown === undefined ? { kind: 'linearizable' } : { kind: 'unknown', operations: unknown, steps };
}

/**
 * The operations in the order of their zxids, without those that have none. Reads come after the write with the
 * same zxid.
 *
 * ZooKeeper applies writes in this order, so it is tried before any search. If every answer is right in this order
 * and the order does not contradict real time, it is a linearization. That proves the operations linearizable even if
 * zxids or log were wrong, because they only suggested the order. Otherwise nothing is decided yet: the log may
 * lack an operation that took effect, or its txns may have been assigned to the wrong operation.
 */
export function inZxidOrder<Operation extends TreeOperation>(
  operations: readonly Operation[],
): readonly Operation[] {
  const placed = operations.filter(({ zxid }) => zxid > NO_TXNS);
  return placed.sort(
    (a, b) =>
      a.zxid - b.zxid ||
      Number(isRead(a.request)) - Number(isRead(b.request)) ||
      a.answered - b.answered ||
      a.invoked - b.invoked,
  );
}

/** Where an order contradicts real time; undefined if it doesn't. */
export function findTimeContradiction<Operation extends TreeOperation>(
  order: readonly Operation[],
): TimeContradiction<Operation> | undefined {
  let earlier: Operation | undefined;
  for (const later of order) {
    if (earlier !== undefined && later.answered < earlier.invoked) return { earlier, later };
    if (earlier === undefined || later.invoked > earlier.invoked) earlier = later;
  }
  return undefined;
}

/** Whether every answer is right if the operations happen in this order. */
export function explainsAnswers(order: readonly TreeOperation[], start = EMPTY.tree): boolean {
  const tree = new CurrentTree(start);
  return order.every((operation) => tree.apply(operation));
}

type TouchedNames = ReadonlyMap<TreeOperation, readonly string[]>;

/**
 * For each operation, the names of the znodes that it reads or changes. Operations without a common name do not affect
 * each other. The sequence number in a name is unknown until the order is decided, so paths that differ only in that
 * number share a name. A create or delete of a child of the root changes the root's Stat, but lists the root only if
 * some operation depends on the root.
 */
export function touchedNames(operations: readonly TreeOperation[], start = EMPTY.tree): TouchedNames {
  const isRootShared = operations.some(dependsOnRoot);
  const withParent = (path: string): readonly string[] =>
    parentOf(path) === '/' && !isRootShared ? [nameOf(path)] : [nameOf(path), nameOf(parentOf(path))];
  /** The end of a session touches its ephemerals and their parents. */
  const owned: Multimap<SessionId, string> = new Map();
  for (const { request, session } of operations)
    for (const op of operationsOf(request))
      if (isCreate(op) && isEphemeral(op))
        for (const name of withParent(op.path)) addTo(owned, session, name);
  const namesOf = ({ request, session }: TreeOperation): readonly string[] => {
    if (request.op === 'closeSession')
      return [...(owned.get(session) ?? []), ...[...start.ownedBy(session)].flatMap(withParent)];
    return operationsOf(request).flatMap((op) => {
      if (!('path' in op)) return [];
      const changesParent = isCreate(op) || op.op === 'delete' || op.op === 'deleteContainer';
      return changesParent ? withParent(op.path) : [nameOf(op.path)];
    });
  };
  return new Map(operations.map((operation) => [operation, namesOf(operation)]));
}

/** Whether the operation names the root, or needs the number of creates below it. */
const dependsOnRoot = ({ request }: TreeOperation): boolean =>
  operationsOf(request).some(
    (op) =>
      'path' in op &&
      (nameOf(op.path) === '/' || (isCreate(op) && isSequential(op) && parentOf(op.path) === '/')),
  );

/** The root may also be called `''`. */
const nameOf = (path: string): string => (path === '' ? '/' : path.replace(SEQUENCE_NUMBER, ''));
const SEQUENCE_NUMBER = /-?\d{10,}$/;

/**
 * Splits operations into parts that do not affect each other. Linearizability is a local property (Herlihy and Wing):
 * operations are linearizable if and only if each part is. Small parts are much cheaper to search.
 */
export function partition<Operation extends TreeOperation>(
  operations: readonly Operation[],
  touched: TouchedNames,
): readonly (readonly Operation[])[] {
  /** A union-find: each name points to another name of its part, and the part's representative to nothing. */
  const next = new Map<string, string>();
  const lastOf = (name: string): string => {
    let last = name;
    for (let after = next.get(last); after !== undefined; after = next.get(last)) last = after;
    return last;
  };
  for (const [first = '', ...others] of touched.values())
    for (const other of others) if (lastOf(other) !== lastOf(first)) next.set(lastOf(other), lastOf(first));
  const parts = groupBy(operations, (operation) => lastOf(touched.get(operation)?.[0] ?? ''));
  return [...parts.values()];
}
