/** The variants of a scenario, from its `vary:` and from `--vary`. Each choice of a variant is a list of edits. */
import { isScalar, isSeq, type Node, Scalar } from 'yaml';
import { z } from 'zod';
import { orElse } from '../../sim/kernel/errors.ts';
import { BadInput, UsageError } from '../io/errors.ts';
import { besideFile, type FileReader } from '../io/files.ts';
import { toProblem } from '../io/problem.ts';
import { readDocument } from './bases.ts';
import { type Edit, flagOrigin, type Origin } from './edits.ts';
import { namedPath } from './library.ts';
import { insteadOf } from './names.ts';
import { publicValue } from './public-value.ts';
import { KEY, type VariantName } from './variant-name.ts';
import { childrenOf, nodeAt, portableCopy } from './yaml/tree-edits.ts';
import { validate } from './yaml/validate.ts';
import { type Path, YamlSource } from './yaml/yaml-source.ts';
import { withoutSecrets } from './zoo-cfg/secrets.ts';

/** Nobody reads a longer table, and each further variant needs more seeds for all of them. */
const MAX_VARIANTS = 64;

const PLAIN = /^[\w.+%/-]+$/;
const key = z.string().regex(new RegExp(`^${KEY}$`), { error: 'a key such as ensemble.syncLimit' });
const name = z.string().regex(PLAIN, { error: 'a name without blanks' });
const named = z
  .record(name, z.record(key, z.unknown(), { error: 'a mapping from keys to their values' }))
  .refine((all) => Object.keys(all).length > 0, { error: 'at least one variant' });
const axis = z.union([z.array(z.unknown()).min(1, { error: 'at least one value' }), named], {
  error: 'a list of values, or a mapping from names to the keys that they change',
});

export const vary = z
  .union([z.record(key, axis), z.string()], { error: 'a mapping from keys to lists of values, or a file' })
  .optional()
  .describe('The variants that `zabsim run` compares, or the path of another scenario that has them.');

/** The choice that removes the file's `vary:`, so that the scenario runs as it's written. */
export const AS_WRITTEN = 'vary=null';

/** The values of one key, or the named variants of one aspect, with the edits of each. */
interface Axis {
  readonly edits: ReadonlyMap<string, readonly Edit[]>;
  readonly isNamed: boolean;
}
type Axes = ReadonlyMap<string, Axis>;

/** All variants that a name leaves open, or else the name itself. `given` are the values of `--vary`. */
export function variantsOf(
  { scenario, choices }: VariantName,
  given: readonly string[],
  files: FileReader,
): readonly VariantName[] {
  const all = [...choices, ...given];
  return combinations(all, axesFor(scenario, all, files)).map((chosen) => ({ scenario, choices: chosen }));
}

/** Every way to take one choice from each axis. An axis in `given` replaces the file's axis with the same key. */
export function combinations(given: readonly string[], ofFile: Axes = new Map()): readonly string[][] {
  const axes = [...new Map([...ofFile, ...givenAxes(given, ofFile)])];
  const count = axes.reduce((product, [, { edits }]) => product * edits.size, 1);
  if (count > MAX_VARIANTS)
    throw new UsageError(
      `these are ${count} variants, and ${MAX_VARIANTS} are the most; vary fewer keys at once`,
    );
  return axes.reduce<string[][]>(
    (all, [key, { edits }]) =>
      all.flatMap((some) => [...edits.keys()].map((one) => [...some, `${key}=${one}`])),
    [[]],
  );
}

/** The edits that turn a scenario into this variant. Throws BadInput if a choice can't be read. */
export function variantEdits({ scenario, choices }: VariantName, files: FileReader): readonly Edit[] {
  if (choices.length === 0) return [];
  const axes = givenAxes(choices, axesFor(scenario, choices, files));
  return [...axes.values()].flatMap(({ edits }) => [...edits.values()].flat());
}

const axesFor = (scenario: string, given: readonly string[], files: FileReader): Axes =>
  given.includes(AS_WRITTEN) ? new Map() : axesOf(namedPath(scenario, files) ?? scenario, files);

function refusal(text: string, ...words: [string, string, (string | undefined)?]): BadInput {
  return new BadInput([toProblem(flagOrigin(`--vary ${withoutSecrets(text)}`), ...words)]);
}

function givenAxes(given: readonly string[], ofFile: Axes): Axes {
  const axes = new Map<string, Axis>();
  for (const text of given) {
    const [key, axis] = givenAxis(text, ofFile);
    const choice = (...some: readonly Axis[]): string =>
      `${key}=${[...new Set(some.flatMap(({ edits }) => [...edits.keys()]))].join()}`;
    const earlier = axes.get(key);
    if (earlier !== undefined) {
      const expected = `each key once; to compare all values, pass only --vary ${choice(earlier, axis)}, without @${key}=`;
      throw refusal(choice(axis), `this would cancel ${choice(earlier)}`, expected);
    }
    axes.set(key, axis);
  }
  return axes;
}

/** Reads `KEY=A,B`. The values are YAML, or else names of variants that the file has for that key. */
function givenAxis(text: string, ofFile: Axes): readonly [string, Axis] {
  const [, key, values] = new RegExp(`^(${KEY})=(.+)$`, 's').exec(text) ?? [];
  const list = YamlSource.parse('', `[${values}]`);
  if (key === undefined || Array.isArray(list) || !isSeq<Node>(list.root) || list.root.items.length === 0)
    throw refusal(text, "this isn't a key with values", 'KEY=A,B, such as ensemble.syncLimit=2,5');
  const { edits: written, isNamed = false } = ofFile.get(key) ?? {};
  const edits = list.root.items.map((value) => {
    const name = textOf(publicValue(key, value));
    if (isNamed && written?.has(name) === false)
      throw refusal(text, `\`${key}\` has no variant \`${name}\``, ...insteadOf(name, [...written.keys()]));
    const origin = flagOrigin(`--vary ${key}=${name}`);
    const copy = portableCopy(value, () => origin);
    return [name, written?.get(name) ?? [setting(key, copy, origin)]] as const;
  });
  return [key, { edits: byName(edits), isNamed }];
}

/** Refuses two values with the same name, because one of them would never run. */
function byName(choices: readonly (readonly [string, readonly Edit[]])[]): Axis['edits'] {
  const edits = new Map<string, readonly Edit[]>();
  for (const [name, own] of choices) {
    const expected = 'different values; passwords are hidden, so they must differ in something else';
    if (own[0] !== undefined && edits.has(name))
      throw new BadInput([toProblem(own[0].origin, `the value ${name} is listed twice`, expected)]);
    edits.set(name, own);
  }
  return edits;
}

/** Throws BadInput for a wrong `vary:`. All other mistakes are left to the loader. */
function axesOf(path: string, files: FileReader, isShared = false): Axes {
  const file = files.read(path);
  const mayVary = file.ok && /vary|extends/.test(file.text);
  const source = mayVary ? orElse(undefined, () => readDocument(path, file.text, files).source) : undefined;
  if (source?.at(['vary']) === undefined) return new Map();
  const written = validate(source, z.looseObject({ vary }));
  if (Array.isArray(written)) throw new BadInput(written);
  if (typeof written.vary !== 'string') return writtenAxes(source);
  const shared = isShared ? new Map() : axesOf(besideFile(path, written.vary), files, true);
  if (shared.size > 0) return shared;
  const expected = 'a file whose own `vary:` lists them';
  throw new BadInput([source.problem(['vary'], `no variants can be read from ${written.vary}`, expected)]);
}

function writtenAxes(source: YamlSource): Axes {
  const editAt = (path: Path, key: string, value: unknown): Edit => {
    const origin = { ...source.position(['vary', ...path]), by: 'file' } as const;
    return setting(key, source.portable((value ?? new Scalar(null)) as Node), origin);
  };
  const axisOf = (key: string, node: unknown): Axis => {
    const isNamed = !isSeq(node);
    const edits = childrenOf(node).map(([step, value]): [string, readonly Edit[]] =>
      isNamed
        ? [step, childrenOf(value).map(([one, set]) => editAt([key, step, one], one, set))]
        : [textOf(publicValue(key, value as Node)), [editAt([key, Number(step)], key, value)]],
    );
    return { edits: byName(edits), isNamed };
  };
  const axes = childrenOf(nodeAt(source.root, ['vary']));
  return new Map(axes.map(([key, node]) => [key, axisOf(key, node)]));
}

/** Bases and variants are read before any variant is applied, so a variant can't change them. */
function setting(key: string, value: Node, origin: Origin): Edit {
  if (/^(extends|vary)(\.|$)/.test(key) && `${key}=${textOf(value)}` !== AS_WRITTEN)
    throw new BadInput([
      toProblem(origin, `a variant can't change \`${key}\``, 'another key of the scenario'),
    ]);
  return { kind: 'set', key, value, origin };
}

/** A value on one line, from which `givenAxis` reads the same value again. */
function textOf(value: Node): string {
  const spelling = isScalar(value) && value.type === 'PLAIN' ? (value.source ?? '') : '';
  return PLAIN.test(spelling) ? spelling : JSON.stringify(value);
}
