import { isRead } from '../../../../../protocol/client-packets.ts';
import type { SubTxn, TxnBody } from '../../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../../../protocol/ids.ts';
import { addTo, type Multimap } from '../../../../../protocol/multimap.ts';
import { isSession } from '../../state/model/argument-rules.ts';
import { shownDiffers } from '../../state/model/compare-reads.ts';
import { replyDiffers } from '../../state/model/compare.ts';
import { type Changed, WorkingTree, type TreeBefore } from '../../state/model/working-tree.ts';
import { expectedOutcome, type ExpectedOutcome } from '../../state/model/expected-outcome.ts';
import { NO_LOG, type NodeState } from '../../state/model/node-history.ts';
import { SYSTEM_NODES } from '../../state/model/reference-tree.ts';
import type { ClientAnswer, TreeOperation, TreeWrite } from './client-operations.ts';

/** A tree that follows only from the operations that are applied to it. It has no log, no zxids and no times. */
export interface Tree extends TreeBefore {
  before(path: string): NodeState | undefined;
  /** All ephemerals of this session, and perhaps other paths. */
  ownedBy(session: SessionId): Iterable<string>;
}

/** The ctime and mtime of every change. It is not 0, because the znodes of an empty ensemble have that time. */
const NO_TIME = -1;

type Changes = ReadonlyMap<string, Changed>;
const NO_CHANGES: Changes = new Map();

/** The changes that the operation makes to this tree. Undefined if the operation would be answered differently. */
export function changesBy(tree: Tree, { request, session, answer }: TreeOperation): Changes | undefined {
  if (isRead(request)) {
    const nodeAt = (path: string): NodeState | undefined => tree.before(path === '' ? '/' : path);
    const isRight =
      answer === undefined || shownDiffers(nodeAt, request, answer, () => undefined) === undefined;
    return isRight ? NO_CHANGES : undefined;
  }
  const working = new WorkingTree(tree, NO_LOG, NO_TIME);
  const outcome = outcomeOn(tree, working, request, session, answer);
  const isRight = answer === undefined || replyDiffers(answer.err, answer.body, outcome) === undefined;
  return isRight ? working.changes : undefined;
}

/** The outcome of a write on this tree. `answer` supplies errors that a tree cannot predict, such as SESSIONMOVED. */
export const outcomeOn = (
  tree: Tree,
  working: WorkingTree,
  request: TreeWrite,
  sessionId: SessionId,
  answer: ClientAnswer | undefined,
): ExpectedOutcome =>
  expectedOutcome(request, errorsIn(answer), {
    working,
    sessionId,
    ephemerals: request.op === 'closeSession' ? tree.ownedBy(sessionId) : NO_PATHS,
  });

const NO_PATHS: readonly string[] = [];

const OK: SubTxn = { type: 'error', err: ErrorCode.OK };

/** The errors in the answer, in the form in which a txn would record them. */
function errorsIn(answer: ClientAnswer | undefined): TxnBody {
  if (answer === undefined) return OK;
  const { err, body } = answer;
  if (body?.results === undefined) return err === ErrorCode.OK ? OK : { type: 'error', err };
  return { type: 'multi', txns: body.results.map((result) => (result.type === 'error' ? result : OK)) };
}

/** The znodes of an empty ensemble. */
export const firstNodes = (nodes = SYSTEM_NODES): Map<string, NodeState> =>
  new Map([...nodes].map(([path, node]) => [path, { ...node, czxid: NO_LOG }]));

/** The tree after the operations that are forgotten. At first it is that of an empty ensemble. */
export class SettledTree implements Tree {
  readonly #nodes: Map<string, NodeState>;
  readonly #owned = new Map<SessionId, Set<string>>();

  constructor(first = SYSTEM_NODES) {
    this.#nodes = firstNodes(first);
  }

  before(path: string): NodeState | undefined {
    return this.#nodes.get(path);
  }

  ownedBy(session: SessionId): Iterable<string> {
    return this.#owned.get(session) ?? [];
  }

  /** The sessions that have ephemerals. */
  get owners(): Iterable<SessionId> {
    return this.#owned.keys();
  }

  /** Takes over the changes of a CurrentTree that was started from this tree. */
  take({ changed }: CurrentTree): void {
    for (const [path, state] of changed) {
      this.#disown(path);
      if (state === undefined) this.#nodes.delete(path);
      else this.#nodes.set(path, state);
      if (state !== undefined && isSession(state.ephemeralOwner))
        addTo(this.#owned, state.ephemeralOwner, path);
    }
  }

  #disown(path: string): void {
    const owner = this.#nodes.get(path)?.ephemeralOwner ?? NO_SESSION;
    const owned = this.#owned.get(owner);
    owned?.delete(path);
    if (owned?.size === 0) this.#owned.delete(owner);
  }
}

/** A tree that has only its current state. It begins as another tree, and does not change that one. */
export class CurrentTree implements Tree {
  /** Undefined for a node that is deleted. */
  readonly changed = new Map<string, NodeState | undefined>();
  readonly #start: Tree;
  readonly #owned: Multimap<SessionId, string> = new Map();

  constructor(start: Tree) {
    this.#start = start;
  }

  before(path: string): NodeState | undefined {
    return this.changed.get(path) ?? (this.changed.has(path) ? undefined : this.#start.before(path));
  }

  ownedBy(session: SessionId): Iterable<string> {
    return [...this.#start.ownedBy(session), ...(this.#owned.get(session) ?? [])];
  }

  /** The outcome that a write would have on this tree. */
  outcomeOf(request: TreeWrite, session: SessionId): ExpectedOutcome {
    return outcomeOn(this, new WorkingTree(this, NO_LOG, NO_TIME), request, session, undefined);
  }

  /** Returns false, and changes nothing, if the operation would be answered differently here. */
  apply(operation: TreeOperation): boolean {
    const changes = changesBy(this, operation);
    for (const [path, { state }] of changes ?? []) {
      this.changed.set(path, state);
      if (state !== undefined && state.ephemeralOwner !== NO_SESSION)
        addTo(this.#owned, state.ephemeralOwner, path);
    }
    return changes !== undefined;
  }
}

/** An upper bound: a set of operations that is small enough to be searched has fewer paths. */
const MAX_PATHS = 2 ** 20;

/**
 * Many trees at the same time, for the search. Paths and nodes get numbers as they appear. A tree is an interned array
 * with a node's number for each path, so equal trees have the same id. A 0 means that the node is as in the start tree.
 */
export class Trees {
  readonly first = 0;
  readonly #start: Tree;
  readonly #trees = new InternedArrays(MAX_PATHS);
  readonly #paths = new Numbering<string>();
  readonly #datas = new Numbering<unknown>();
  readonly #nodes = new Numbering<string>();
  readonly #states: (NodeState | undefined)[] = [undefined];
  /** For each session, all paths that have been its ephemerals in any tree. */
  readonly #owned: Multimap<SessionId, string> = new Map();

  constructor(start: Tree) {
    this.#start = start;
  }

  /** The tree after the operation; undefined if it would be answered differently. */
  after(tree: number, operation: TreeOperation): number | undefined {
    const before = (path: string): NodeState | undefined => {
      const number = this.#trees.get(tree, this.#paths.of(path));
      return number === 0 ? this.#start.before(path) : this.#states[number];
    };
    const ownedBy = (session: SessionId): Iterable<string> => [
      ...this.#start.ownedBy(session),
      ...(this.#owned.get(session) ?? []),
    ];
    const changes = changesBy({ before, ownedBy }, operation);
    if (changes === undefined) return undefined;
    let after = tree;
    for (const [path, { state }] of changes) after = this.#with(after, path, state);
    return after;
  }

  #with(tree: number, path: string, node: NodeState | undefined): number {
    const number = this.#numberOf(node);
    if (number === this.#numberOf(this.#start.before(path)))
      return this.#trees.with(tree, this.#paths.of(path), 0);
    if (node !== undefined && node.ephemeralOwner !== NO_SESSION)
      addTo(this.#owned, node.ephemeralOwner, path);
    return this.#trees.with(tree, this.#paths.of(path), number);
  }

  #numberOf(node: NodeState | undefined): number {
    if (node === undefined) return this.#nodes.of('deleted');
    const { data, version, cversion, numChildren, ephemeralOwner } = node;
    const number = this.#nodes.of(
      [this.#datas.of(data), version, cversion, numChildren, ephemeralOwner].join(' '),
    );
    this.#states[number] ??= node;
    return number;
  }
}

/** Gives each thing a number, starting at 1. */
class Numbering<Thing> {
  readonly #numbers = new Map<Thing, number>();

  of(thing: Thing): number {
    return this.#numbers.getOrInsertComputed(thing, () => this.#numbers.size + 1);
  }
}

/** Two ids up to this limit fit into one exact number, which serves as the key of a pair. */
const MAX_ID = 2 ** 26;

/**
 * Immutable arrays of small non-negative integers, each represented by an id. Equal arrays have the same id. The
 * search keeps many arrays that differ in few elements, returns to earlier ones, and asks whether it has seen an
 * array before.
 *
 * An array is a binary tree over the bits of the index. Every pair of subtrees exists only once (hash consing), so
 * the id of the root identifies the array. The id 0 stands for an array of zeros of any size. Reading or replacing
 * an element takes as many steps as an index has bits.
 *
 * Example with four elements: [0, 0, 7, 0] is the pair (0, x), where x is the pair (7, 0). Setting the first element to
 * 5 makes the pairs y = (5, 0) and (y, x), and shares x. Setting it back to 0 finds (0, x) again, with its old id.
 */
export class InternedArrays {
  readonly #bits: number;
  readonly #lower: number[] = [0];
  readonly #upper: number[] = [0];
  readonly #pairs = new Map<number, number>();

  /** `size`: the number of elements in each array. */
  constructor(size: number) {
    let bits = 0;
    while (2 ** bits < size) bits++;
    this.#bits = bits;
  }

  get(array: number, index: number): number {
    let node = array;
    for (let bit = this.#bits - 1; bit >= 0 && node !== 0; bit--) node = this.#half(node, (index >> bit) & 1);
    return node;
  }

  /** The array with one element replaced. */
  with(array: number, index: number, value: number): number {
    return this.#with(array, index, value, this.#bits - 1);
  }

  #with(node: number, index: number, value: number, bit: number): number {
    if (bit < 0) return value;
    const lower = this.#half(node, 0);
    const upper = this.#half(node, 1);
    return ((index >> bit) & 1) === 0
      ? this.#pair(this.#with(lower, index, value, bit - 1), upper)
      : this.#pair(lower, this.#with(upper, index, value, bit - 1));
  }

  #half(node: number, which: number): number {
    return (which === 0 ? this.#lower[node] : this.#upper[node]) ?? 0;
  }

  #pair(lower: number, upper: number): number {
    if (lower === 0 && upper === 0) return 0;
    const key = lower * MAX_ID + upper;
    const known = this.#pairs.get(key);
    if (known !== undefined) return known;
    const id = this.#lower.length;
    this.#lower.push(lower);
    this.#upper.push(upper);
    this.#pairs.set(key, id);
    return id;
  }
}
