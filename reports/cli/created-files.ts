import { join } from 'node:path';
import { beginningOf } from '../../scenarios/io/files.ts';
import {
  CannotWrite,
  OutputFile,
  writing,
  canonicalPath,
  checkWritable,
  writeWhole,
} from '../../scenarios/io/whole-file.ts';
import { FILES } from '../../scenarios/io/node-files.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import type { ReportFile } from './option-values.ts';

/** A file that the user names, and Zabsim writes. */
export interface CreatedFile {
  readonly path: string;
  readonly kind: ReportFile['format'] | 'journal' | 'scenario' | 'tape';
}

/**
 * How a file of each kind begins. A file that begins otherwise is not replaced, because Zabsim has not
 * written it. A scenario is never replaced, because the user may have changed it.
 */
const BEGINNINGS: Readonly<
  Record<CreatedFile['kind'], { readonly otherwise: string; readonly begins?: RegExp }>
> = {
  html: { otherwise: 'it is not a page of Zabsim', begins: /^<!doctype html>\s*<!-- Zabsim / },
  text: { otherwise: 'it is not a text report of Zabsim', begins: /^Report of Zabsim / },
  json: { otherwise: 'it is not a JSON report of Zabsim', begins: /^\{"scenario":/ },
  csv: { otherwise: 'it is not a comparison of Zabsim', begins: /^scenario,vary / },
  junit: {
    otherwise: 'it is not a JUnit report of Zabsim',
    begins: /^<\?xml [^>]*>\s*<testsuites name="zabsim">/,
  },
  shiviz: { otherwise: 'it is not a log for ShiViz', begins: /^\(\?<time>/ },
  journal: { otherwise: 'it is not the journal of a campaign', begins: /^\{"kind":"started",/ },
  scenario: { otherwise: 'you may have edited it' },
  tape: { otherwise: 'it is not a tape of `zabsim serve`', begins: /^\{"zabsimTape":/ },
};

/** Throws UsageError if the path has a file that Zabsim must not overwrite, judging by how that file begins. */
export function checkReplaceable({ path, kind }: CreatedFile): void {
  const beginning = writing(path, () => beginningOf(path));
  const { otherwise, begins } = BEGINNINGS[kind];
  if (beginning !== '' && begins?.test(beginning) !== true)
    throw new UsageError(
      `${path} is not replaced, because ${otherwise}; give the name of a new file, or delete this one first`,
    );
}

/** Throws UsageError if two of the paths lead to the same file. */
export function checkDistinct(created: readonly CreatedFile[]): void {
  const seen = new Map<string, CreatedFile>();
  for (const one of created) {
    const path = canonicalPath(one.path);
    const other = seen.get(path);
    if (other !== undefined) throw new UsageError(givenTwice(other, one));
    seen.set(path, one);
  }
}

const OPTIONS: Partial<Record<CreatedFile['kind'], string>> = { journal: '--journal', scenario: '--save' };

function givenTwice(first: CreatedFile, second: CreatedFile): string {
  const [one, other] = [first, second].map(({ kind }) => OPTIONS[kind] ?? '--report');
  const spelling = first.path === second.path ? '' : ` (${second.path} is the same file)`;
  return one === other
    ? `--report: ${first.path} is given for two reports${spelling}`
    : `${first.path} is given for ${one} and for ${other}${spelling}`;
}

/** Opens a file that replaces an older one when it is closed. The path is checked at once. */
export function createFile(created: CreatedFile): OutputFile {
  checkReplaceable(created);
  return new OutputFile(created.path);
}

/** Creates the folder of `--failures`, and throws UsageError if no file can be written in it. */
export function checkFolder(folder: string): void {
  try {
    checkWritable(join(folder, 'failure.yaml'));
  } catch (error) {
    if (!(error instanceof CannotWrite)) throw error;
    const { message } = new CannotWrite(`to ${folder}`, error.cause);
    throw new UsageError(`${message}; give another folder with --failures`);
  }
}

/** Writes a scenario file. Throws UsageError if the path already has a file with other content. */
export function saveScenario(path: string, text: string): void {
  // `beginningOf` is empty for a device, which must not be read because that may never end.
  if (writing(path, () => beginningOf(path)) !== '' && FILES.read(path) === text) return;
  checkReplaceable({ path, kind: 'scenario' });
  writeWhole(path, text);
}

/** Runs all steps even if some throw, so that one failed output does not stop the others. Rethrows the first error. */
export function despiteErrors(steps: readonly (() => void)[]): void {
  const errors: unknown[] = [];
  for (const step of steps) {
    try {
      step();
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
}
