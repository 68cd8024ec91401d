import {
  type AnyCreateTxn,
  type DeleteTxn,
  hasFailed,
  OPEN_ACL_UNSAFE,
  READ_ACL_UNSAFE,
  type ReconfigTxn,
  type SetAclTxn,
  type SetDataTxn,
  type Txn,
  type TxnBody,
} from '../../../../../protocol/database/txn.ts';
import { NO_SESSION, type SessionId } from '../../../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import type { CommittedLog } from '../committed-log.ts';
import { ForgottenHistory } from '../forgetting.ts';
import { type EventHandlers, TraceReader } from '../../trace-reader.ts';
import { isContainerOrTtl, ownerByTxn, parentOf } from './argument-rules.ts';
import type { RunPlan } from '../../../../model/plan/plan.ts';
import { lacksConfigNode } from '../../../../model/plan/plan-release.ts';
import { traitsOf } from '../../../../model/plan/server-traits.ts';
import { CONFIG_NODE } from './config-node.ts';
import { isQuotaLimits } from './quota-rules.ts';
import { type TreeBefore, WorkingTree } from './working-tree.ts';
import { Change, NodeHistory, type NodeState } from './node-history.ts';
import * as differences from './differences.ts';
import type { Difference } from './differences.ts';

const systemNode = (init: Partial<NodeState>): NodeState => ({
  data: new Uint8Array(),
  acl: OPEN_ACL_UNSAFE,
  czxid: NO_TXNS,
  ctime: 0,
  mzxid: NO_TXNS,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  pzxid: NO_TXNS,
  ephemeralOwner: NO_SESSION,
  numChildren: 0,
  ...init,
});

/** The znodes of an empty ensemble. Clients cannot delete them. Their data are empty, not null. */
export const SYSTEM_NODES: ReadonlyMap<string, NodeState> = new Map([
  ['/', systemNode({ numChildren: 1 })],
  ['/zookeeper', systemNode({ numChildren: 2 })],
  ['/zookeeper/quota', systemNode({})],
  [CONFIG_NODE, systemNode({ version: -1, aversion: -1, acl: READ_ACL_UNSAFE })],
]);

/** Servers of 3.4 have no /zookeeper/config. */
export function systemNodesOf(plan: RunPlan): ReadonlyMap<string, NodeState> {
  if (!traitsOf(plan).behavesLike34 && !lacksConfigNode(plan)) return SYSTEM_NODES;
  const nodes = new Map(SYSTEM_NODES).set('/zookeeper', systemNode({ numChildren: 1 }));
  nodes.delete(CONFIG_NODE);
  return nodes;
}

/**
 * The checkers' own data tree, much simpler than ZooKeeper's DataTree. It applies committed txns in order and
 * keeps their states, so it can tell what the tree looked like at any zxid from the horizon on. What servers count for
 * quotas is not part of it: see quota-rules.ts.
 */
export class ReferenceTree {
  readonly #nodes = new Map<string, NodeHistory>();
  /** The states of the tree before this txn are forgotten, except for the state just before it. */
  #horizon: Zxid = NO_TXNS;
  /** The paths that have changed since the horizon. Undefined until the horizon first moves. */
  #changed: Set<string> | undefined;

  constructor(first = SYSTEM_NODES) {
    for (const [path, node] of first) this.record(path, NO_TXNS, node, 0);
  }

  /** All paths that have existed since the horizon, and all `zookeeper_limits` nodes that ever existed. */
  get paths(): Iterable<string> {
    return this.#nodes.keys();
  }

  /** The node after the txn `zxid`. The root may also be called `''`. */
  at(path: string, zxid: Zxid): NodeState | undefined {
    this.#mustKnow(zxid);
    return this.historyOf(path)?.at(zxid);
  }

  /** The node just before the txn `zxid`. */
  before(path: string, zxid: Zxid): NodeState | undefined {
    this.#mustKnow(zxid);
    return this.historyOf(path)?.before(zxid);
  }

  /** The paths of all nodes after the txn `zxid` that meet the condition. It looks at all `paths`. */
  pathsAt(zxid: Zxid, condition: (node: NodeState) => boolean): readonly string[] {
    this.#mustKnow(zxid);
    return [...this.#nodes].flatMap(([path, history]) => {
      const node = history.at(zxid);
      return node !== undefined && condition(node) ? [path] : [];
    });
  }

  /** Undefined if the path has not existed since the horizon. */
  historyOf(path: string): NodeHistory | undefined {
    return this.#nodes.get(path === '' ? '/' : path);
  }

  record(path: string, zxid: Zxid, state: NodeState | undefined, changes: number): void {
    this.#nodes.getOrInsertComputed(path, newHistory).record(zxid, state, changes);
    this.#changed?.add(path);
  }

  forgetBefore(zxid: Zxid): void {
    this.#horizon = zxid;
    const changed = new Set<string>();
    for (const path of this.#changed ?? this.#nodes.keys()) {
      const history = this.#nodes.get(path);
      if (history === undefined) continue;
      history.forgetBefore(zxid);
      if (history.lastZxid >= zxid) changed.add(path);
      else if (history.at(zxid) === undefined && !isQuotaLimits(path)) this.#nodes.delete(path);
    }
    this.#changed = changed;
  }

  #mustKnow(zxid: Zxid): void {
    if (zxid < this.#horizon && this.#horizon > NO_TXNS) throw new ForgottenHistory(zxid);
  }

  /**
   * Applies the next committed txn (DataTree.processTxn). The leader decided it on exactly this tree; if it creates
   * a node that exists or deletes one that doesn't, the leader had a different tree. Returns that reason, or
   * undefined.
   */
  apply(txn: Txn): Difference | undefined {
    if (hasFailed(txn.body) || txn.body.type === 'createSession') return undefined;
    const working = new WorkingTree(this, txn.zxid, txn.time);
    const whyImpossible = applyBody(working, txn.body, txn.sessionId);
    for (const [path, { state, changes }] of working.changes) this.record(path, txn.zxid, state, changes);
    return whyImpossible;
  }
}

/** What a txn would do to this tree. */
export function changesOf(txn: Txn, tree: TreeBefore): WorkingTree['changes'] {
  const working = new WorkingTree(tree, txn.zxid, txn.time);
  if (!hasFailed(txn.body)) applyBody(working, txn.body, txn.sessionId);
  return working.changes;
}

const newHistory = (): NodeHistory => new NodeHistory();

function applyBody(working: WorkingTree, body: TxnBody, session: SessionId): Difference | undefined {
  if ('parentCVersion' in body) return applyCreate(working, body, session);
  switch (body.type) {
    case 'delete':
    case 'deleteContainer':
      return applyDelete(working, body);
    // The data of a reconfig are not compared, because each server writes its configuration into its own tree.
    case 'reconfig':
    case 'setData':
    case 'setACL':
      return applySet(working, body);
    case 'multi':
      return firstReason(body.txns, (sub) => applyBody(working, sub, session));
    case 'closeSession':
      return firstReason(body.paths, (path) => deleteEphemeral(working, path));
    default:
      return undefined;
  }
}

function applyCreate(working: WorkingTree, txn: AnyCreateTxn, session: SessionId): Difference | undefined {
  if (working.get(txn.path) !== undefined) return differences.createsExisting.with({ path: txn.path });
  if (working.get(parentOf(txn.path)) === undefined)
    return differences.createsOrphan.with({ path: txn.path });
  working.create(txn.path, txn.data, txn.acl, ownerByTxn(txn, session), txn.parentCVersion);
  return undefined;
}

function applyDelete(working: WorkingTree, { path, type }: DeleteTxn): Difference | undefined {
  const node = working.get(path);
  if (node === undefined) return differences.deletesMissing.with({ path });
  if (node.numChildren > 0) return differences.deletesParent.with({ path });
  if (type === 'deleteContainer' && !isContainerOrTtl(node.ephemeralOwner))
    return differences.deletesNoContainer.with({ path });
  working.remove(path, 0);
  return undefined;
}

function applySet(working: WorkingTree, txn: SetDataTxn | SetAclTxn | ReconfigTxn): Difference | undefined {
  const node = working.get(txn.path);
  if (node === undefined)
    return differences.setsMissing.with({ path: txn.path, part: 'acl' in txn ? 'ACL' : 'data' });
  if ('acl' in txn) working.setAcl(txn.path, node, txn.acl, txn.version);
  else working.setData(txn.path, node, txn.data, txn.version);
  return undefined;
}

function deleteEphemeral(working: WorkingTree, path: string): Difference | undefined {
  if (working.get(path) === undefined) return differences.closesWithMissing.with({ path });
  working.remove(path, Change.CHILD_CLOSED);
  return undefined;
}

/** Applies all items, and returns the first reason why one was impossible. */
function firstReason<T>(
  items: readonly T[],
  apply: (item: T) => Difference | undefined,
): Difference | undefined {
  return items.map(apply).find((reason) => reason !== undefined);
}

/** Applies each committed txn to the reference tree, once for all checkers. */
export class ReferenceModel extends TraceReader {
  readonly handlers: EventHandlers = {
    established: () => this.#applyAdded(),
    committed: () => this.#applyAdded(),
  };
  readonly tree: ReferenceTree;
  readonly #log: Readonly<CommittedLog>;
  /** The first txn committed by the current event that its leader cannot have decided on this tree. */
  impossibleTxn: ImpossibleTxn | undefined;

  constructor(log: Readonly<CommittedLog>, plan: RunPlan) {
    super();
    this.tree = new ReferenceTree(systemNodesOf(plan));
    this.#log = log;
  }

  #applyAdded(): void {
    this.impossibleTxn = undefined;
    for (const txn of this.#log.added) {
      const difference = this.tree.apply(txn);
      if (difference !== undefined) this.impossibleTxn ??= { zxid: txn.zxid, difference };
    }
  }
}

interface ImpossibleTxn {
  readonly zxid: Zxid;
  readonly difference: Difference;
}
