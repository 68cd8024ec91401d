/** Edits the nodes of a parsed YAML file. Nodes keep their positions, so errors point to a value's origin. */
import { isMap, isNode, isScalar, isSeq, type Node, Pair, Scalar, YAMLMap, type YAMLSeq } from 'yaml';

/** The keys and list indices that lead to a node, such as `['timeline', '0', 'for']`. */
export type Steps = readonly string[];

export const isNull = (node: unknown): boolean => node === null || (isScalar(node) && node.value === null);

const isMergeKey = ({ key }: Pair): boolean => isScalar(key) && typeof key.value === 'symbol';

/** The pairs of a mapping, after replacing each `<<: *base` with the pairs that it inserts. */
function pairsOf(map: YAMLMap): Pair[] {
  if (!map.items.some(isMergeKey)) return map.items;
  const inserted = map.items
    .filter(isMergeKey)
    .flatMap(({ value }) => (isSeq(value) ? value.items : [value]))
    .filter((one) => isMap(one))
    .flatMap(pairsOf);
  const byKey = new Map<string, Pair>();
  // YAML prefers a mapping's own keys, and then the first inserted mapping that has a key.
  for (const pair of [...map.items.filter((one) => !isMergeKey(one)), ...inserted])
    if (!byKey.has(String(pair.key))) byKey.set(String(pair.key), pair);
  map.items = [...byKey.values()];
  return map.items;
}

/** The entries of a mapping or list. Any other node has none. */
export function childrenOf(node: unknown): readonly (readonly [step: string, child: unknown])[] {
  if (isMap(node)) return pairsOf(node).map(({ key, value }) => [String(key), value]);
  return isSeq(node) ? node.items.map((item, index) => [String(index), item]) : [];
}

/** Every value below `node` that has no entries of its own, with the steps from `node` to it. */
export function leavesOf(node: unknown, steps: Steps = []): readonly { steps: Steps; node: unknown }[] {
  const children = childrenOf(node);
  if (children.length === 0) return [{ steps, node }];
  return children.flatMap(([step, child]) => leavesOf(child, [...steps, step]));
}

const pairIn = (map: YAMLMap, step: string | undefined): Pair | undefined =>
  pairsOf(map).find(({ key }) => String(key) === step);

export const nodeAt = (root: unknown, steps: Steps): unknown =>
  steps.reduce((node, step) => {
    if (isMap(node)) return pairIn(node, step)?.value;
    return isSeq(node) ? node.items[Number(step)] : undefined;
  }, root);

/**
 * The places that a key such as `clients.broker-*.session` stands for, or else the part of it that the file lacks. The
 * last step may be new, and so may a whole section such as `network`. Nothing in between may, or a misspelled
 * `clients.ap.count` would add a client.
 */
export function placesOf(root: YAMLMap, key: string): readonly Steps[] | { readonly missing: string } {
  const steps = key.split('.');
  let places: readonly { steps: Steps; node: unknown }[] = [{ steps: [], node: root }];
  for (const [depth, step] of steps.entries()) {
    const pattern = new RegExp(`^${step.replaceAll(/\*+/g, '.*')}$`, 's');
    const mayBeNew = !step.includes('*') && (depth === 0 || depth === steps.length - 1);
    const found = places.map(({ steps: above, node }) => {
      const matches = childrenOf(node).filter(([name]) => pattern.test(name));
      const isNew = matches.length === 0 && mayBeNew && isMap(node);
      const children = isNew ? [[step, new YAMLMap()] as const] : matches;
      return children.map(([name, child]) => ({ steps: [...above, name], node: child }));
    });
    if (found.some(({ length }) => length === 0)) return { missing: steps.slice(0, depth + 1).join('.') };
    places = found.flat();
  }
  return places.map((place) => place.steps);
}

export function removeAt(root: YAMLMap, steps: Steps): void {
  const parent = nodeAt(root, steps.slice(0, -1));
  if (isSeq(parent)) parent.items.splice(Number(steps.at(-1)), 1);
  if (isMap(parent)) parent.items = pairsOf(parent).filter(({ key }) => String(key) !== steps.at(-1));
}

/** Puts `value` at a place that `placesOf` returned. `newKey` creates the node of a key that the file lacks. */
export function putAt(
  parent: YAMLMap | YAMLSeq,
  [step = '', ...rest]: Steps,
  value: Node,
  newKey: (name: string) => Scalar,
): void {
  if (isMap(parent) && pairIn(parent, step) === undefined)
    parent.items.push(new Pair(newKey(step), new YAMLMap()));
  const child = nodeAt(parent, [step]);
  if (rest.length > 0 && (isMap(child) || isSeq(child))) putAt(child, rest, value, newKey);
  else if (isSeq(parent)) parent.items[Number(step)] = value;
  else Object.assign(pairIn(parent, step) ?? {}, { value });
}

/**
 * Merges `over` into `base`, key by key. `null` removes a key of `base`, the lists under `appended` are joined,
 * and any other value replaces that of `base`.
 */
export function mergeInto(base: YAMLMap, over: YAMLMap, appended: readonly string[] = []): void {
  const pairs = new Map(pairsOf(base).map((pair) => [String(pair.key), pair]));
  for (const pair of pairsOf(over)) {
    const key = String(pair.key);
    const old = pairs.get(key)?.value;
    if (isMap(old) && isMap(pair.value)) mergeInto(old, pair.value);
    else if (isSeq(old) && isSeq(pair.value) && appended.includes(key))
      old.items = [...old.items, ...pair.value.items];
    else if (pairs.has(key) && isNull(pair.value)) pairs.delete(key);
    else pairs.set(key, pair);
  }
  base.items = [...pairs.values()];
  // An error about the whole mapping, such as a missing key, points to the file that changed it last.
  copyPosition(over, base);
}

/** A line and column in a file. Line 0 means that `file` names something else, such as a flag. */
export interface Position {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A node that moved to another document has this property. It turns the node's offset into a position. */
const LOCATE = Symbol('locate');
type Located = Node & { [LOCATE]?: ((offset: number) => Position) | undefined };

/** Where a node was written, if it came from another file or from a flag. */
export const foreignPosition = (node: Located): Position | undefined => node[LOCATE]?.(node.range?.[0] ?? 0);

function copyPosition(from: Located, to: Located): void {
  to.range = from.range ?? null;
  to[LOCATE] = from[LOCATE];
}

/** A deep copy that shares no nodes, and that keeps its positions in any document. */
export function portableCopy<Kind extends Node>(node: Kind, locate: (offset: number) => Position): Kind {
  const mark = (one: unknown): void => {
    if (isNode(one)) (one as Located)[LOCATE] ??= locate;
    if (isSeq(one)) one.items.forEach(mark);
    if (isMap(one)) for (const { key, value } of one.items) [key, value].forEach(mark);
  };
  const copy = node.clone() as Kind;
  mark(copy);
  return copy;
}

/** A node for a text that comes from `position`. */
export const scalarAt = (value: string | number | null, position: Position): Scalar =>
  portableCopy(new Scalar(value), () => position);
