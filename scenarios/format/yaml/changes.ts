/** Gives keys of a parsed file other values, before the file is validated. */
import { type Document, isCollection, isMap, isScalar, isSeq, type Node, Scalar, visit, YAMLMap } from 'yaml';
import type { MistakeAt } from './bounded-document.ts';

export interface Change {
  /** Such as `timeline.0.for`. A `*` stands for every entry of a mapping or list. */
  readonly key: string;
  /** `null` removes the key. */
  readonly value: Node;
  /** Errors name this instead of a line, if the value is not written in the file itself. */
  readonly origin?: string | undefined;
}

/** An offset below zero is not in the file. It stands for the `origin` of a change. */
export const originAt = (offset: number, changes: readonly Change[]): string | undefined =>
  changes[-offset - 1]?.origin;

export function applyChanges(document: Document, changes: readonly Change[]): MistakeAt | undefined {
  // Several places may share the node of an alias, and only one of them is meant.
  if (changes.length > 0 && isMap(document.contents))
    document.contents = document.contents.clone() as YAMLMap;
  for (const [index, { key, value, origin }] of changes.entries()) {
    const offset = origin === undefined ? (value.range?.[0] ?? 0) : -index - 1;
    if (origin !== undefined)
      visit(value, { Node: (_, node) => void (node.range = [offset, offset, offset]) });
    const steps = key.split('.');
    const missing = put(document.contents, steps, 0, value);
    if (missing !== undefined)
      return [offset, `the scenario has no \`${steps.slice(0, missing + 1).join('.')}\``, 'one of its keys'];
  }
  return undefined;
}

/** Returns the index of the step that leads nowhere, if there is one. */
function put(parent: unknown, steps: readonly string[], depth: number, value: Node): number | undefined {
  const step = steps[depth] ?? '';
  const isLast = depth === steps.length - 1;
  if (!isCollection(parent)) return depth;
  const all = isMap(parent) ? parent.items.map(({ key }) => key) : [...parent.items.keys()];
  const keys = all.filter((key) => step === '*' || String(key) === step);
  if (keys.length === 0) {
    // Only a section is made on the way. Otherwise a misspelt `clients.ap.count` would add a client.
    if (step === '*' || isSeq(parent) || (depth > 0 && !isLast)) return depth;
    keys.push(Object.assign(new Scalar(step), { range: value.range }));
    parent.set(keys[0], new YAMLMap());
  }
  for (const key of keys.toReversed()) {
    const missing = isLast ? undefined : put(parent.get(key, true), steps, depth + 1, value);
    if (missing !== undefined) return missing;
    if (isLast && isScalar(value) && value.value === null) parent.delete(key);
    else if (isLast) parent.set(key, value.clone());
  }
  return undefined;
}
