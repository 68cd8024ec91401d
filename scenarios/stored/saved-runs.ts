/**
 * The files of the failures that a test in JavaScript or Java replays first. A file has only the seed and the faults,
 * so it fits an edited test too, and is small enough to commit.
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { orElse } from '../../sim/kernel/errors.ts';
import { decodeText } from '../io/decode-text.ts';
import { reasonOf } from '../io/files.ts';
import { codeOf, writeWhole, writing } from '../io/whole-file.ts';
import { texts, type TypeOf } from './fields.ts';
import { recordedRun } from './recorded.ts';
import { ADOPTED, checkIdOf, shortHash } from './saved-names.ts';
import { type Token, token } from './token.ts';

/** Where a check stood in its JavaScript file. Source text is stored only as hashes, since it may hold a password. */
const place = z.object({
  /** The titles of the enclosing `describe` and `it` calls, as the source has them. */
  titles: texts,
  /**
   * For a row of an `each`: the words that the row adds to the test name, such as `audit` for `'%s survives'`, and
   * whether they all appear in the test file.
   */
  row: z.object({ words: texts, isInSource: z.boolean() }).optional(),
  call: z
    .object({
      callee: z.string(),
      /** Hashes of the whole call, and of its first argument without function bodies. */
      text: z.string(),
      shape: z.string(),
      /** The `text` of each call to `callee` in the test, and this call's position among them. */
      all: texts,
      index: z.int(),
      /** Other tests that had a call of the same shape. They can't be this test under a new name. */
      twins: texts,
    })
    .optional(),
  /** A hash of the clients' functions. */
  code: z.string(),
});

const savedOwner = z.object({
  /** The test file, relative to `Store.base`. In Java, the name of the class. */
  file: z.string(),
  test: z.string().optional(),
  clients: texts,
  /** A hash of the check's arguments, which tells the iterations of a loop apart. */
  inputs: z.string(),
  /** How often the same call had run before in the test, and how often with the same `inputs`. */
  turn: z.int(),
  copy: z.int(),
  place: place.optional(),
  /** Only in Java: hashes of the names of all test methods in the class. */
  methods: texts.optional(),
});

const FORMAT = 2;

const run = token
  .omit({ test: true })
  .extend({
    /** The time at which the period without added faults began. */
    calmFromMs: z.number().optional(),
    /** The duration of the run, if `check` had made it longer than its default. */
    grownMs: z.number().optional(),
    recorded: recordedRun.partial({ promise: true, fingerprint: true }),
  })
  .refine(({ added, text }) => (added ?? text) !== undefined)
  // Format 1 has no end marker. Its last key is the fingerprint, which every run with `struck` has.
  .refine(({ recorded }) => recorded.struck === undefined || recorded.fingerprint !== undefined);

const envelope = z.union([
  z.object({ format: z.literal(1) }),
  z.object({ format: z.literal(FORMAT), owner: savedOwner, complete: z.literal(true) }),
]);

/** The check that a saved failure belongs to. */
export type SavedOwner = TypeOf<typeof savedOwner>;
export type Place = TypeOf<typeof place>;
export type SavedRun = Omit<TypeOf<typeof run>, 'recorded'> & Pick<Token, 'recorded'>;

/** A folder of saved failures. The paths of test files in it are relative to `base`. */
export interface Store {
  readonly folder: string;
  readonly base: string;
  /** The user chose the folder, so several packages may share it. */
  readonly isCustom: boolean;
}

/** Where the package in the folder `base` keeps its saved failures. Undefined with `ZABSIM_REGRESSIONS=0`. */
export function storeAt(base: string): Store | undefined {
  const { ZABSIM_REGRESSIONS: given = '' } = process.env;
  if (given === '0') return undefined;
  const isCustom = given !== '';
  return { folder: isCustom ? resolve(given) : join(base, '.zabsim', 'regressions'), base, isCustom };
}

/** The subfolder of a test. It tells whose file it is if the file is too damaged to say so. */
export const subfolderOf = ({ file, test }: Pick<SavedOwner, 'file' | 'test'>): string =>
  shortHash([file, test]);

export interface SavedFile {
  readonly path: string;
  readonly store: Store;
  readonly subfolder: string;
  readonly content: { readonly text: string } | Damage;
  readonly owner?: SavedOwner | undefined;
  /** Only for a file of Zabsim 0.8.0, which has no owner: the test name or script path in its first line. */
  readonly oldName?: string | undefined;
  /** The id of the check that the user gave the file to, by renaming it. */
  readonly adopter?: string | undefined;
}

export interface Damage {
  readonly damage: string;
}

/** Lists a store. It parses only the owners, because most files belong to other tests. */
export function savedFilesIn(store: Store): readonly SavedFile[] {
  const subfolders = namesIn(store.folder);
  if ('damage' in subfolders) return [{ path: store.folder, store, subfolder: '', content: subfolders }];
  const files = subfolders.flatMap((subfolder) => filesIn(store, subfolder));
  // A parallel worker may have moved a file to a new subfolder meanwhile.
  return shortHash(namesIn(store.folder)) === shortHash(subfolders) ? files : savedFilesIn(store);
}

function filesIn(store: Store, subfolder: string): readonly SavedFile[] {
  const folder = join(store.folder, subfolder);
  const names = namesIn(folder);
  if ('damage' in names) return [{ path: folder, store, subfolder, content: names }];
  return names
    .filter((name) => name.endsWith('.yaml'))
    .flatMap((name) => {
      const path = join(folder, name);
      const content = ifPresent(() => ({ text: decodeText(readFileSync(path)) }));
      if (content === undefined) return [];
      const adopter = ADOPTED.exec(name)?.[1];
      return { path, store, subfolder, content, adopter, ...('text' in content && ownerIn(content.text)) };
    });
}

const namesIn = (folder: string): readonly string[] | Damage =>
  ifPresent(() => readdirSync(folder).sort()) ?? [];

function ifPresent<Result>(read: () => Result): Result | Damage | undefined {
  try {
    return read();
  } catch (error) {
    const isMissing = ['ENOENT', 'ENOTDIR'].includes(codeOf(error));
    return isMissing ? undefined : { damage: `it can't be read (${reasonOf(error)})` };
  }
}

function ownerIn(text: string): Pick<SavedFile, 'owner' | 'oldName'> {
  const jsonAt = (pattern: RegExp) =>
    orElse(undefined, (): unknown => JSON.parse(pattern.exec(text)?.[1] ?? ''));
  if (/^format: 1\s*$/m.test(text))
    return { oldName: z.string().safeParse(jsonAt(/^# A failure of the test (".*"), which/m)).data };
  // Zabsim writes the owner as one line of JSON, which is much faster to read. A formatter may have rewritten it.
  return { owner: savedOwner.safeParse(jsonAt(/^owner: (\{.*\})\s*$/m) ?? fieldsOf(text).owner).data };
}

const fieldsOf = (text: string): Record<string, unknown> =>
  Object(orElse({}, (): unknown => parse(text, { logLevel: 'error' }))) as Record<string, unknown>;

export function readSavedRun({ content }: SavedFile): SavedRun | Damage {
  if ('damage' in content) return content;
  const fields = fieldsOf(content.text);
  const { data } = run.safeParse(fields);
  if (data !== undefined && envelope.safeParse(fields).success) return data;
  if (content.text.trim() === '') return { damage: "it's empty" };
  if (/^(?:<{7}|={7}|>{7})/m.test(content.text)) return { damage: 'it has merge conflict markers' };
  const isLater = Number(fields.format) > FORMAT;
  return { damage: isLater ? 'a later Zabsim wrote it' : "it's cut off or damaged" };
}

/** Saves a failure for this owner, and returns the file's path. Throws CannotWrite if the write fails. */
export function writeSavedRun(store: Store, owner: SavedOwner, saved: SavedRun): string {
  const name = shortHash([checkIdOf(owner), saved.recorded.seed, saved.added, saved.text, saved.others]);
  const path = join(store.folder, subfolderOf(owner), `${name}.yaml`);
  const lines = [
    `# A failure of the test ${JSON.stringify(owner.test ?? owner.file)}, which replays it first.`,
    `format: ${FORMAT}`,
    `owner: ${JSON.stringify(owner)}`,
    // The last key shows that the file isn't cut off.
    stringify({ ...run.parse(saved), complete: true }, { lineWidth: 0 }),
  ];
  writeWhole(path, lines.join('\n'));
  return path;
}

/** Gives a file to a new owner, and returns its new path. Throws CannotWrite, and then keeps the old file. */
export function moveSavedRun(from: string, store: Store, owner: SavedOwner, saved: SavedRun): string {
  const path = writeSavedRun(store, owner, saved);
  // The old subfolder stays, because another worker may be about to write to it.
  if (path !== from) writing(from, () => rmSync(from, { force: true }));
  return path;
}
