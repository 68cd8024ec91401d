import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, renameSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A folder that all test files of one run of Vitest share, so no test may change it. `fill` writes its files. */
export function builtOnce(key: readonly string[], fill: (folder: string) => unknown): string {
  const folder = join(tmpdir(), createHash('sha256').update(key.join('\0')).digest('hex').slice(0, 14));
  if (existsSync(folder)) return folder;
  const draft = mkdtempSync(`${folder}-`);
  fill(draft);
  try {
    renameSync(draft, folder);
  } catch (error) {
    // Another worker may have been faster.
    if (!existsSync(folder)) throw error;
  }
  return folder;
}
