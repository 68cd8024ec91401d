/** The lines in which two programs differ, and the probes with which a process reports that it has reached them. */
import { readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { ChangedLine } from './changed-lines.ts';
import type { Cache } from './cache.ts';
import { runJava } from './jdk.ts';
import type { Program } from './prepare.ts';

/** `options` are those of a SealedJdk. A program that gets the returned folder has probes, which change no run. */
export async function changesBetween(
  [now, before]: readonly [Program, Program],
  { cache, options }: { readonly cache: Cache; readonly options: readonly string[] },
  signal?: AbortSignal,
): Promise<{ readonly folder: string; readonly lines: readonly ChangedLine[] }> {
  const classPaths = [now, before].map(({ classPath }) => classPath.join(delimiter));
  const folder = await cache.folder(['changes', now.folder, before.folder], async (to) => {
    await runJava([...options, 'zabsim.host.Changes', to, ...classPaths], signal);
  });
  const rows = readFileSync(join(folder, 'changes'), 'utf8').split('\n').slice(0, -1);
  const lines = rows.map((row) => {
    const [file = '', method = '', line, branches] = row.split('\t');
    return { file, line: Number(line), branches: Number(branches), method };
  });
  return { folder, lines };
}
