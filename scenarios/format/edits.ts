/**
 * Edits are the one way to change a scenario: a plan is a document plus an ordered list of edits. `extends:`, variants,
 * `--config`, `--release`, a token's added faults and the viewer's "What if" are all edits, which the loader applies.
 */
import { cutList } from '../../sim/kernel/numbers.ts';
import { SETTING_NAMES, type SettingName } from '../../protocol/settings.ts';
import { fileKey } from '../../sim/kernel/quantities.ts';
import { isMap, isScalar, type Node, type YAMLMap } from 'yaml';
import { type Problem, toProblem } from '../io/problem.ts';
import { SHAPE_NAMES } from './distribution.ts';
import {
  childrenOf,
  isNull,
  nodeAt,
  leavesOf,
  mergeInto,
  placesOf,
  type Position,
  putAt,
  removeAt,
  scalarAt,
  type Steps,
} from './yaml/tree-edits.ts';
import type { YamlSource } from './yaml/yaml-source.ts';

/** Where an edit comes from. */
export interface Origin extends Position {
  /** `record` is a token or a link. A flag may override what it recorded, which is how people test a fix. */
  readonly by: 'file' | 'flag' | 'record';
}

export type Edit = { readonly origin: Origin } & (
  | {
      /** Sets a key such as `clients.*.session`. The value `null` removes it. */
      readonly kind: 'set';
      readonly key: string;
      readonly value: Node;
    }
  | {
      /** Merges another document into this one, as `extends:` does. */
      readonly kind: 'merge';
      readonly keys: YAMLMap;
    }
  | {
      /** Replaces the release of servers and clients. It also decides how a zoo.cfg is read. */
      readonly kind: 'release';
      readonly release: string;
    }
  | {
      /** Moves the scenario to the servers of a zoo.cfg. See `replaceEnsemble`. */
      readonly kind: 'ensemble';
      readonly config: string;
      /** The factor for the scenario's times. By default it follows from the zoo.cfg's timeouts. */
      readonly stretch?: number | undefined;
    }
  | {
      /** Appends faults that Zabsim generated, such as `{ at: 8s, crash: zk1 }`. They may have no effect. */
      readonly kind: 'faults';
      readonly entries: readonly string[];
    }
);

export const flagOrigin = (flag: string): Origin => ({ file: flag, line: 0, column: 0, by: 'flag' });

/** The name that error messages use for the contents of a token. */
export const IN_TOKEN = 'the token';
export const TOKEN_ORIGIN: Origin = { file: IN_TOKEN, line: 0, column: 0, by: 'record' };

/** The options that every command and the API take to change a scenario. */
export interface Overrides {
  /** The release for servers and clients, instead of the scenario's. A server that names its own release keeps it. */
  readonly release?: string | undefined;
  /** The path of a zoo.cfg whose ensemble replaces the scenario's. */
  readonly config?: string | undefined;
}

export function overrideEdits({ release, config }: Overrides): readonly Edit[] {
  const edits: Edit[] = [];
  if (config !== undefined)
    edits.push({ kind: 'ensemble', config, origin: flagOrigin(`--config ${config}`) });
  if (release !== undefined)
    edits.push({ kind: 'release', release, origin: flagOrigin(`--release ${release}`) });
  return edits;
}

/** The edit of a flag that stands for one key, as `--data 5GB` does for `data.size`. None if the flag isn't given. */
export function flagEdits(flag: string, key: string, given: string | number | undefined): readonly Edit[] {
  if (given === undefined) return [];
  const origin = flagOrigin(`${flag} ${given}`);
  return [{ kind: 'set', key, value: scalarAt(given, origin), origin }];
}

export const addedFaultEdits = (entries: readonly string[] | undefined): readonly Edit[] =>
  entries === undefined ? [] : [{ kind: 'faults', entries, origin: TOKEN_ORIGIN }];

/** The release that the edits ask for. */
export const releaseOfEdits = (edits: readonly Edit[]): string | undefined =>
  edits.findLast((edit) => edit.kind === 'release')?.release;

/** The lists that a merge appends to. It replaces all others. */
const APPENDED = ['timeline', 'expect'];
const RELEASE_KEYS = ['release', 'ensemble.release'];
/** These keys of `ensemble` survive `--config`, which replaces all others. */
const BESIDE_ZOO_CFG = ['release', 'initialCounter', 'credentials', 'otherLines'];

/** The server setting to which an edit such as `ensemble.syncLimit=2` gives a value. It overrides `--config` too. */
export function settingOf(edit: Edit): SettingName | undefined {
  if (edit.kind !== 'set' || isNull(edit.value)) return undefined;
  const name = SETTING_NAMES.find((one) => edit.key === `ensemble.${fileKey(one)}`);
  return name === undefined || BESIDE_ZOO_CFG.includes(name) ? undefined : name;
}

/** The keys that can't be used together with this one, and that setting it therefore removes. */
function displacedBy(steps: Steps): readonly Steps[] {
  const key = steps.join('.');
  if (key === 'ensemble.config') return ['servers', 'observers'].map((other) => ['ensemble', other]);
  if (RELEASE_KEYS.includes(key))
    return RELEASE_KEYS.filter((one) => one !== key).map((one) => one.split('.'));
  const isShape = steps.length > 2 && SHAPE_NAMES.includes(steps.at(-1) ?? '');
  const otherShapes = isShape ? SHAPE_NAMES.filter((shape) => shape !== steps.at(-1)) : [];
  return otherShapes.map((shape) => [...steps.slice(0, -1), shape]);
}

/** An edit with the places in the document that it wrote or removed. */
interface Applied {
  readonly edit: Edit;
  readonly places: readonly Steps[];
  readonly displaced: readonly Steps[];
}

/** Applies the edits that change the document itself. Refuses a flag that would cancel a variant or another flag. */
export function editDocument(source: YamlSource, edits: readonly Edit[]): YamlSource | Problem[] {
  if (!edits.some(({ kind }) => kind === 'set' || kind === 'merge')) return source;
  return source.edited((root) => {
    const all: Applied[] = [];
    for (const edit of edits) {
      const applied = apply(root, edit);
      if ('message' in applied) return [applied];
      const cancelled = all.find((earlier) => cancels(applied, earlier));
      if (cancelled !== undefined) return [cancellation(edit, cancelled.edit)];
      all.push(applied);
    }
    return [];
  });
}

function apply(root: YAMLMap, edit: Edit): Applied | Problem {
  if (edit.kind === 'set') return set(root, edit);
  if (edit.kind === 'merge') merge(root, edit.keys.clone() as YAMLMap);
  return { edit, places: [], displaced: [] };
}

function set(root: YAMLMap, edit: Edit & { readonly kind: 'set' }): Applied | Problem {
  const { key, value, origin } = edit;
  const places = placesOf(root, key);
  if ('missing' in places)
    return toProblem(origin, `the scenario has no \`${places.missing}\``, keysBeside(root, places.missing));
  const displaced = isNull(value) ? [] : places.flatMap(displacedBy);
  for (const steps of displaced) removeAt(root, steps);
  // Go backwards, so that removing a list item doesn't shift the remaining places.
  for (const steps of places.toReversed())
    if (isNull(value)) removeAt(root, steps);
    else putAt(root, steps, value.clone() as Node, (name) => scalarAt(name, origin));
  return { edit, places, displaced };
}

/** Says what the scenario has where `key` is missing. */
function keysBeside(root: YAMLMap, key: string): string {
  const above = key.split('.').slice(0, -1);
  const parent = nodeAt(root, above);
  const names = childrenOf(parent).map(([name]) => name);
  if (names.length > 0) return `one of its keys: ${cutList(names, 8)}`;
  return isScalar(parent) ? `\`${above.join('.')}\` as a whole, which is a single value` : 'one of its keys';
}

function merge(root: YAMLMap, keys: YAMLMap): void {
  for (const steps of mappingKeysIn(keys).flatMap(displacedBy)) removeAt(root, steps);
  mergeInto(root, keys, APPENDED);
}

/** The steps to every key that `map` sets, including those of nested mappings. */
function mappingKeysIn(map: YAMLMap, above: Steps = []): readonly Steps[] {
  return map.items.flatMap(({ key, value }) => {
    const steps = [...above, String(key)];
    return isNull(value) ? [] : [steps, ...(isMap(value) ? mappingKeysIn(value, steps) : [])];
  });
}

const isInside = (steps: Steps, outer: Steps): boolean => outer.every((step, index) => steps[index] === step);

/** Whether `later` undoes what a variant asked for. Variants in a file may overwrite each other, in their order. */
function cancels(later: Applied, { edit, places }: Applied): boolean {
  const origins = [edit.origin.by, later.edit.origin.by];
  if (edit.kind !== 'set' || !origins.includes('flag') || origins.includes('record')) return false;
  const written = places.flatMap((steps) => leavesOf(edit.value, steps).map((leaf) => leaf.steps));
  if (later.edit.kind === 'release') return written.some((steps) => RELEASE_KEYS.includes(steps.join('.')));
  if (later.edit.kind === 'ensemble' && settingOf(edit) === undefined)
    return written.some(([section, key = '']) => section === 'ensemble' && !BESIDE_ZOO_CFG.includes(key));
  const overwritten = [...later.places, ...later.displaced];
  return written.every((steps) => overwritten.some((outer) => isInside(steps, outer)));
}

/**
 * Refuses `edit` if a variant set one of the `overwritten` keys. `--config` needs this after the plan is compiled,
 * because only its files tell whether it changes a key such as `cpu.cores`.
 */
export function cancelledBy(
  edit: Edit,
  overwritten: readonly Steps[],
  edits: readonly Edit[],
): Problem | undefined {
  const variant = edits.find((one) => {
    if (one.kind !== 'set' || one.origin.by === 'record') return false;
    const written = leavesOf(one.value, one.key.split('.'));
    return written.some(({ steps }) =>
      overwritten.some((key) => isInside(steps, key) || isInside(key, steps)),
    );
  });
  return variant && cancellation(edit, variant);
}

const originText = ({ file, line }: Origin): string => (line === 0 ? file : `${file}:${line}`);

function cancellation(later: Edit, earlier: Edit): Problem {
  const key =
    earlier.kind === 'set' && earlier.origin.by === 'file' ? `the variant's \`${earlier.key}\` at ` : '';
  const message = `this would cancel ${key}${originText(earlier.origin)}`;
  const expected =
    later.kind === 'ensemble'
      ? "`--vary ensemble.config=FILE` instead of --config, which keeps the variants' settings; FILE is relative to the scenario"
      : 'only one of the two';
  return toProblem(later.origin, message, expected);
}
