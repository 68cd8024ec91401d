/** Tells what a znode looked like at some moment, from the committed changes. */
import { childName, isSpecialPath, PROC_NODE, ROOT } from '../../../protocol/database/path.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import type { Micros } from '../../kernel/time.ts';
import { type Children, differenceOfChildren, textOfData } from '../../model/expectations/contents.ts';
import type { ZnodeChange } from '../code/znode-history.ts';
import type { RunHistory } from '../history.ts';

/** A moment in the history of the tree. A server that lags has only the changes up to `zxid`. */
interface TreeMoment {
  readonly at: Micros;
  readonly zxid?: Zxid | undefined;
}

/** The state in which a znode was expected to be. A field that is undefined may have any value. */
interface WantedZnode {
  readonly exists: boolean;
  readonly data?: string | undefined;
  readonly children?: Children | undefined;
  /** The name of the client that should own the ephemeral znode. */
  readonly owner?: string | undefined;
}

const isEphemeral = ({ txn }: ZnodeChange): boolean => 'ephemeral' in txn && txn.ephemeral;
const dataOf = (change: ZnodeChange | undefined): string =>
  textOfData(change !== undefined && 'data' in change.txn ? change.txn.data : undefined);

/** Whether the change had been committed by `at`, and has at most the moment's `zxid`. */
const isBy = (change: ZnodeChange, { at, zxid = change.zxid }: TreeMoment): boolean =>
  change.at <= at && change.zxid <= zxid;

interface ZnodeState {
  readonly exists: boolean;
  /** The last create, even if the znode was deleted since. Undefined for a znode that the run began with. */
  readonly created: ZnodeChange | undefined;
  /** The create of the present znode and each later set, oldest first. Empty if the znode does not exist. */
  readonly writes: readonly ZnodeChange[];
}

function stateOf(history: RunHistory, path: string, moment: TreeMoment): ZnodeState {
  const changes = history.changesOf(path).filter((change) => isBy(change, moment));
  const deletion = changes.findLastIndex(({ verb }) => verb === 'deleted');
  const present = changes.slice(deletion + 1);
  return {
    exists: present.length > 0 || isSpecialPath(path),
    created: changes.findLast(({ verb }) => verb === 'created'),
    writes: present.filter(({ txn }) => 'data' in txn),
  };
}

export const isChildOf = (path: string, parent: string): boolean =>
  path !== ROOT && parentOf(path) === parent;

/** The creates of the children that exist, oldest first. */
function childrenOf(history: RunHistory, path: string, moment: TreeMoment): readonly ZnodeChange[] {
  const alive = new Map<string, ZnodeChange>();
  for (const change of history.changes) {
    if (!isChildOf(change.path, path) || !isBy(change, moment)) continue;
    if (change.verb === 'created') alive.set(change.path, change);
    if (change.verb === 'deleted') alive.delete(change.path);
  }
  return [...alive.values()];
}

/** The names that getChildren would return. The root has the child `zookeeper`, which no change has created. */
const childNamesOf = (history: RunHistory, path: string, moment: TreeMoment): readonly string[] =>
  [...(path === ROOT ? [PROC_NODE] : []), ...childrenOf(history, path, moment).map((one) => one.path)].map(
    childName,
  );

/** The first field in which the znode is not as wanted, in the order exists, data, children, owner. */
export function differenceOf(
  history: RunHistory,
  path: string,
  wanted: WantedZnode,
  moment: TreeMoment,
): keyof WantedZnode | undefined {
  const { exists, created, writes } = stateOf(history, path, moment);
  if (exists !== wanted.exists) return 'exists';
  if (!exists) return undefined;
  if (wanted.data !== undefined && wanted.data !== dataOf(writes.at(-1))) return 'data';
  if (
    wanted.children !== undefined &&
    differenceOfChildren(wanted.children, childNamesOf(history, path, moment))
  )
    return 'children';
  const owner = created && isEphemeral(created) ? history.nameOf(created.party) : undefined;
  return wanted.owner === undefined || wanted.owner === owner ? undefined : 'owner';
}

/**
 * The last change of the znode or its children that a lagging server lacks, if the lag is to blame: the znode isn't as
 * wanted with the txns up to `zxid`, but is with all committed ones.
 */
export function missedChange(
  history: RunHistory,
  path: string,
  wanted: WantedZnode,
  { at, zxid }: { readonly at: Micros; readonly zxid: Zxid },
): ZnodeChange | undefined {
  const difference = differenceOf(history, path, wanted, { at, zxid });
  if (difference === undefined || differenceOf(history, path, wanted, { at }) !== undefined) return undefined;
  return history.changes.findLast(
    (change) =>
      change.at <= at &&
      change.zxid > zxid &&
      (difference === 'children' ? isChildOf(change.path, path) : change.path === path),
  );
}
