import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';

const CHANGE = z.strictObject({
  file: z.string().regex(/^protocol(\/[\w-]+)+\.ts$/, 'expected a file such as protocol/leader/leader.ts'),
  from: z.string().trim().min(1),
  to: z.string().trim(),
});

const MUTANT = z.strictObject({
  name: z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'expected words in lower case, joined by hyphens'),
  /** The mistake, in one sentence. */
  mistake: z.string().min(1),
  /** For a past bug of ZooKeeper: its issue, and the commit of its fix. */
  issue: z
    .string()
    .regex(/^ZOOKEEPER-\d+$/, 'expected an issue such as ZOOKEEPER-87')
    .optional(),
  fix: z
    .string()
    .regex(/^[0-9a-f]{9,40}$/, 'expected the hash of a commit')
    .optional(),
  ...CHANGE.shape,
  /** Changes of further functions that belong to the same mistake. */
  also: z.array(CHANGE).optional(),
  /** An explanation for a mutant that survives. */
  note: z.string().min(1).optional(),
  /** Why the mutant changes nothing that users can get. */
  equivalent: z.string().min(1).optional(),
});

/** A small mistake in protocol/. */
export type Mutant = Readonly<z.infer<typeof MUTANT>>;

/** A text in one function, and what takes its place. */
export type Change = Readonly<z.infer<typeof CHANGE>>;

/** The first change is the one that counts as reached. */
export const changesOf = (mutant: Mutant): readonly Change[] => [mutant, ...(mutant.also ?? [])];

/** The catalogues in this folder, and the share of their mutants that the fuzzer is to find, in percent. */
const GOALS = new Map([
  ['catalogue', 90],
  ['further', 90],
  ['history/odd', 85],
  ['history/even', 65],
  ['studied', 75],
  ['subtle', 75],
  ['deep', 90],
  ['held-out', 80],
]);
const OTHER_GOAL = 90;

export const CATALOGUES = [...GOALS.keys()];

const MUTANTS_FOLDER = 'test/tools/mutants';

/** `name`: one of the catalogues in this folder, or the path of any folder. */
export function catalogueNamed(name: string): { readonly folder: string; readonly goal: number } {
  const own = GOALS.has(name) ? name : relative(MUTANTS_FOLDER, name).replaceAll(sep, '/');
  const goal = GOALS.get(own);
  return goal === undefined
    ? { folder: name, goal: OTHER_GOAL }
    : { folder: join(MUTANTS_FOLDER, own), goal };
}

/** The mutants of all .yaml files in a folder. */
export function readCatalogue(folder: string): readonly Mutant[] {
  const mutants = inFile(folder, () => readdirSync(folder))
    .filter((name) => name.endsWith('.yaml'))
    .sort((a, b) => (a < b ? -1 : 1))
    .map((name) => join(folder, name))
    .flatMap((file) => inFile(file, () => parseMutants(readFileSync(file, 'utf8'))));
  if (mutants.length === 0) throw new UsageError(`${folder}: no .yaml file with mutants`);
  const second = mutants.find(({ name }, at) => mutants.findIndex((other) => other.name === name) < at);
  if (second !== undefined) throw new UsageError(`${folder}: two mutants have the name ${second.name}`);
  return mutants;
}

function inFile<Result>(file: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw new UsageError(`${file}: ${messageOf(error)}`);
  }
}

function parseMutants(text: string): readonly Mutant[] {
  const parsed = z.array(MUTANT).safeParse(parse(text));
  if (!parsed.success) throw new Error(z.prettifyError(parsed.error));
  return parsed.data;
}

/** `leader` for protocol/leader/…, and `root` for the files directly in protocol/. */
export function folderOf({ file }: Mutant): string {
  const [, folder = '', ...below] = file.split('/');
  return below.length === 0 ? 'root' : folder;
}

/** The mutants with these names, of these issues or in these folders; all if there are no words. */
export function select(catalogue: readonly Mutant[], words: readonly string[]): readonly Mutant[] {
  const wordsOf = (mutant: Mutant): string[] => [
    mutant.name,
    folderOf(mutant),
    ...(mutant.issue === undefined ? [] : [mutant.issue]),
  ];
  const known = catalogue.flatMap(wordsOf);
  const unknown = words.find((word) => !known.includes(word));
  if (unknown !== undefined) {
    const nearest = nearestWord(unknown, known);
    const hint = nearest === undefined ? '--list prints all of them' : `did you mean ${nearest}?`;
    throw new UsageError(`no mutant and no folder has the name ${unknown} (${hint})`);
  }
  return catalogue.filter(
    (mutant) => words.length === 0 || wordsOf(mutant).some((one) => words.includes(one)),
  );
}

export interface Range {
  readonly start: number;
  readonly end: number;
}

/** Where the text of a change is in its file. The indentation of its lines does not matter. */
export function locate(name: string, { file, from }: Change, source: string): Range {
  const lines = from.split('\n').map((line) => RegExp.escape(line.trim()));
  const matches = [...source.matchAll(new RegExp(lines.join('\\r?\\n *'), 'g'))];
  const [match] = matches;
  if (match === undefined || matches.length > 1)
    throw new UsageError(`${name}: its text occurs ${matches.length} times in ${file}, and must occur once`);
  return { start: match.index, end: match.index + match[0].length };
}
