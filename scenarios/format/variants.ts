/**
 * The variants of a scenario, from its `vary:` and from `--vary`. A variant is named by the scenario and one choice for
 * each axis, as in `site-loss.yaml@ensemble.syncLimit=2@layout=five`. So every command and every token can name one.
 */
import { isMap, isScalar, isSeq, type Node, type Pair, Scalar, type YAMLMap } from 'yaml';
import { z } from 'zod';
import { BadInput, UsageError } from '../io/errors.ts';
import { besideFile, type FileReader } from '../io/files.ts';
import { toProblem } from '../io/problem.ts';
import { namedPath } from './library.ts';
import { insteadOf } from './names.ts';
import type { Change } from './yaml/changes.ts';
import { validate } from './yaml/validate.ts';
import { YamlSource } from './yaml/yaml-source.ts';

/** Nobody reads a longer table, and each further variant needs more seeds for all of them. */
const MAX_VARIANTS = 64;

const KEY = String.raw`[\w*-]+(?:\.[\w*-]+)*`;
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

/** The choices for one key, or the named variants of one aspect, with what each changes. */
type Axes = ReadonlyMap<string, ReadonlyMap<string, readonly Change[]>>;

/** Splits the name of a variant. `choices` are such as `ensemble.syncLimit=2`, and none for a plain scenario. */
export function splitVariant(
  word: string,
  files: FileReader,
): { scenario: string; choices: readonly string[] } {
  const [scenario = word, ...choices] = word.split(new RegExp(`@(?=${KEY}=)`));
  return choices.length === 0 || files.read(word).ok
    ? { scenario: word, choices: [] }
    : { scenario, choices };
}

/** The names of all variants of a scenario, or else its own name. `given` are the values of `--vary`. */
export function variantsOf(word: string, given: readonly string[], files: FileReader): readonly string[] {
  const { scenario, choices } = splitVariant(word, files);
  const axes = axesOf(namedPath(scenario, files) ?? scenario, files);
  return combinations([...choices, ...given], axes).map((chosen) => [scenario, ...chosen].join('@'));
}

/** Every way to take one choice from each axis. An axis of `given` replaces that of the file with the same key. */
export function combinations(given: readonly string[], ofFile: Axes = new Map()): readonly string[][] {
  const axes = [...new Map([...ofFile, ...given.map((text) => givenAxis(text, ofFile))])];
  const count = axes.reduce((product, [, { size }]) => product * size, 1);
  if (count > MAX_VARIANTS)
    throw new UsageError(
      `these are ${count} variants, and ${MAX_VARIANTS} are the most; vary fewer keys at once`,
    );
  return axes.reduce<string[][]>(
    (all, [key, choices]) =>
      all.flatMap((some) => [...choices.keys()].map((one) => [...some, `${key}=${one}`])),
    [[]],
  );
}

/** What these choices change in the scenario at `path`. Throws BadInput if one cannot be read. */
export function changesOf(choices: readonly string[], path: string, files: FileReader): readonly Change[] {
  const axes = choices.length === 0 ? new Map() : axesOf(path, files);
  return choices.flatMap((text) => [...givenAxis(text, axes)[1].values()].flat());
}

/** Reads `KEY=A,B`. The values are YAML, or else names of variants that the file has for that key. */
function givenAxis(text: string, ofFile: Axes): readonly [string, ReadonlyMap<string, readonly Change[]>] {
  const refusal = (...words: [string, string, (string | undefined)?]): BadInput =>
    new BadInput([toProblem({ file: `--vary ${text}`, line: 0, column: 0 }, ...words)]);
  const [, key, values] = new RegExp(`^(${KEY})=(.+)$`, 's').exec(text) ?? [];
  const list = YamlSource.parse('', `[${values}]`);
  if (key === undefined || Array.isArray(list) || !isSeq<Node>(list.root) || list.root.items.length === 0)
    throw refusal('this is no key with values', 'KEY=A,B, such as ensemble.syncLimit=2,5');
  const written = ofFile.get(key) ?? new Map<string, readonly Change[]>();
  const isNamed = [...written.values()].some(([first]) => first?.key !== key);
  const choices = list.root.items.map((value) => {
    const name = textOf(value);
    if (isNamed && !written.has(name))
      throw refusal(`\`${key}\` has no variant \`${name}\``, ...insteadOf(name, [...written.keys()]));
    return [name, written.get(name) ?? setting(key, value, `--vary ${key}=${name}`)] as const;
  });
  return [key, new Map(choices)];
}

/** Throws BadInput for a wrong `vary:`. All other mistakes are left to the loader. */
function axesOf(path: string, files: FileReader, isShared = false): Axes {
  const file = files.read(path);
  const source = file.ok && file.text.includes('vary') ? YamlSource.parse(path, file.text) : [];
  if (Array.isArray(source) || source.at(['vary']) === undefined) return new Map();
  const written = validate(source, z.looseObject({ vary }));
  if (Array.isArray(written)) throw new BadInput(written);
  if (typeof written.vary === 'string') {
    const shared = isShared ? new Map() : axesOf(besideFile(path, written.vary), files, true);
    if (shared.size > 0) return shared;
    const expected = 'a file whose own `vary:` lists them';
    throw new BadInput([source.problem(['vary'], `no variants can be read from ${written.vary}`, expected)]);
  }
  const originOf = (...steps: string[]): string | undefined =>
    isShared ? source.source(['vary', ...steps]) : undefined;
  const choicesOf = (key: string, node: Node): (readonly [string, readonly Change[]])[] =>
    isSeq<Node>(node)
      ? node.items.map((value) => [textOf(value), setting(key, value, originOf(key))])
      : entriesOf(node).map(([name, keys]) => [
          name,
          entriesOf(keys).flatMap(([changed, value]) =>
            setting(changed, value, originOf(key, name, changed)),
          ),
        ]);
  const axes = entriesOf((source.root as YAMLMap).get('vary', true));
  return new Map(axes.map(([key, node]) => [key, new Map(choicesOf(key, node))]));
}

/** A zoo.cfg takes the place of the listed servers. */
const setting = (key: string, value: Node, origin: string | undefined): readonly Change[] => [
  { key, value, origin },
  ...(key === 'ensemble.config' ? ['servers', 'observers'] : []).map((other) => ({
    key: `ensemble.${other}`,
    value: new Scalar(null),
  })),
];

const entriesOf = (node: unknown): readonly (readonly [string, Node])[] =>
  (isMap(node) ? (node.items as Pair<Node, Node | null>[]) : []).map(({ key, value }) => [
    textOf(key).replace(/^"(.*)"$/, '$1'),
    value ?? new Scalar(null),
  ]);

/** A value on one line, from which `givenAxis` reads the same value again. */
function textOf(value: Node): string {
  const spelling = isScalar(value) && value.type === 'PLAIN' ? (value.source ?? '') : '';
  return PLAIN.test(spelling) ? spelling : JSON.stringify(value);
}
