/** A changed field of a Compose file or a manifest, and what its judges share. */
import { differenceBy } from 'es-toolkit/array';
import { type Keys, unknownKeys } from '../../read/known.ts';
import type { Value } from '../../read/value.ts';
import type { Change } from '../change.ts';
import type { Judgement } from './judgement.ts';

export interface ChangedField {
  /**
   * What `path` begins at. A `workload`, a `container` and a `service` are those of a server. A `neighbour` is any
   * other service of Compose.
   */
  readonly of: 'object' | 'budget' | 'workload' | 'container' | 'project' | 'service' | 'neighbour';
  readonly path: string;
  readonly old: Value | undefined;
  readonly next: Value | undefined;
  /** What `path` begins at in each file. `key` is the name of a service. */
  readonly owner: {
    readonly old?: Value | undefined;
    readonly next?: Value | undefined;
    readonly key?: string;
  };
  /** The field in words. */
  readonly name: string;
}

export interface Context extends Change {
  /** The objects of the new manifest, or the services of the new Compose file. */
  readonly siblings: readonly Value[];
  /** The whole new Compose file. */
  readonly project: Value | undefined;
  /** The text of all label selectors of the new file. */
  readonly selectors: string;
}

export type FieldJudge = (field: ChangedField, context: Context) => Judgement;

export const isAt = ({ of, path }: ChangedField, wanted: ChangedField['of'], paths: RegExp): boolean =>
  of === wanted && paths.test(path);

/** Whether the value has no other keys, and only texts that match. */
export const fits = (value: Value, keys: Keys): boolean =>
  value.items.every((item) => item.canonical.startsWith('{')) && unknownKeys(value, keys).length === 0;

/** The items of the first list that the second one lacks. */
export const itemsOnlyIn = (one: Value | undefined, other: Value | undefined): readonly Value[] =>
  differenceBy(one?.items ?? [], other?.items ?? [], ({ canonical }) => canonical);

/** Whether the list at this path keeps all its items, and gets only harmless ones. */
export function onlyGets(
  { owner }: ChangedField,
  path: string,
  isHarmless: (item: Value) => boolean,
): boolean {
  const [old, next] = [owner.old, owner.next].map((one) => one?.get(path));
  return (
    next?.isList === true && itemsOnlyIn(old, next).length === 0 && itemsOnlyIn(next, old).every(isHarmless)
  );
}

export const areDistinct = (texts: readonly string[]): boolean => new Set(texts).size === texts.length;

/** No server keeps data or settings in these folders of logs and temporary files. */
export const SCRATCH_FOLDER = /^\/(tmp|logs|var\/log\/(kafka|zookeeper)|opt\/bitnami\/zookeeper\/logs)$/;

/** A server also starts if such a file has a mistake. */
export const LOG_SETTINGS = /\/(logback\.xml|log4j\.properties)$/;

/** A key without a prefix is private to the user, and no controller changes a pod for one of these prefixes. */
export const PLAIN_KEY =
  /^((checksum|prometheus\.io|(app|kubectl)\.kubernetes\.io|(meta\.)?helm\.sh)\/.*|kubernetes\.io\/change-cause|[^/]*)$/;
