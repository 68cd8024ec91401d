/** The temporary folder of the JVMs of one command. Real servers and Java clients both use one. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeFolder } from '../../../../sim/addons/java/jvm/remove-folder.ts';
import { explained, RealServersError } from '../../../../sim/addons/java/servers/errors.ts';
import { UsageError } from '../../../io/errors.ts';
import { writing } from '../../../io/whole-file.ts';

export const temporaryFolder = (purpose: string): string =>
  writing(tmpdir(), () => mkdtempSync(join(tmpdir(), `zabsim-${purpose}-`)));

/** Returns undefined if `signal` aborts the work. Throws UsageError in place of RealServersError. */
export async function inJavaFolder<Result>(
  purpose: string,
  signal: AbortSignal,
  work: (folder: string) => Promise<Result>,
): Promise<Result | undefined> {
  const folder = temporaryFolder(purpose);
  try {
    return await work(folder);
  } catch (thrown) {
    const error = explained(thrown);
    // Ctrl-C also reaches the JVMs, whose end may be noticed first.
    if (signal.aborted && (error === signal.reason || error instanceof RealServersError)) return undefined;
    throw error instanceof RealServersError ? new UsageError(error.message) : error;
  } finally {
    await removeFolder(folder, signal);
  }
}
