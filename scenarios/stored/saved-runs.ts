/**
 * The failures that a test in JavaScript or Java replays first. A file has only the seed and the faults, so it fits an
 * edited test too, and is small enough to commit.
 */
import { createHash } from 'node:crypto';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { orElse } from '../../sim/kernel/errors.ts';
import { joinPath } from '../io/files.ts';
import { FILES } from '../io/node-files.ts';
import { recordedRun } from './recorded.ts';
import { type Token, token } from './token.ts';

const savedRun = token.extend({
  format: z.literal(1),
  /** The time at which the period without added faults began. */
  calmFromMs: z.number().optional(),
  recorded: recordedRun.partial({ promise: true, fingerprint: true }),
});

/** `why` a file cannot be replayed, or else its run. */
export type SavedRun = { readonly file: string } & ({ readonly token: Token } | { readonly why: string });

/** A test and what identifies it. Its faults must end before `calmFromMs`, or they would fail right code. */
export interface RememberingTest {
  readonly name: string;
  readonly id: readonly unknown[];
  readonly calmFromMs?: number | undefined;
}

const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 8);

/** Undefined if the user has switched the files off. */
function folderOf({ id }: RememberingTest): string | undefined {
  const { ZABSIM_REGRESSIONS: folder = '' } = process.env;
  return folder === '0' ? undefined : joinPath(folder === '' ? '.zabsim/regressions' : folder, hashOf(id));
}

export function savedRunsOf(test: RememberingTest): readonly SavedRun[] {
  const folder = folderOf(test);
  if (folder === undefined) return [];
  return FILES.list(folder)
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => {
      const file = joinPath(folder, name);
      const { data } = savedRun.safeParse(orElse(undefined, (): unknown => parse(FILES.read(file) ?? '')));
      if (data === undefined) return { file, why: 'it is damaged, or of a later Zabsim' };
      const isTooLate = (data.calmFromMs ?? 0) > (test.calmFromMs ?? Infinity);
      return isTooLate ? { file, why: 'the test now has less time for faults' } : { file, token: data };
    });
}

/** Returns the path of the file. A folder that cannot be written must not hide the failure, so it gives undefined. */
export function saveRun(test: RememberingTest, { test: _test, ...run }: Token): string | undefined {
  const folder = folderOf(test);
  if (folder === undefined) return undefined;
  const file = joinPath(folder, `${hashOf([run.recorded.seed, run.added, run.text, run.others])}.yaml`);
  const header = `# A failure of the test ${JSON.stringify(test.name)}, which replays it first.\n`;
  const text = header + stringify({ format: 1, calmFromMs: test.calmFromMs, ...run }, { lineWidth: 0 });
  return orElse(undefined, () => {
    FILES.write(file, text);
    return file;
  });
}

export const noLongerAppliesText = (file: string, why: string): string =>
  `The saved failure ${file} no longer applies: ${why}. Delete it if you meant that.`;
