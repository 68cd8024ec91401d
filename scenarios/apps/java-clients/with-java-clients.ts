import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findJdk } from '../../../sim/jvm/find-jdk.ts';
import { clientClasses } from '../../../sim/java-clients/client-classes.ts';
import { ClientHost } from '../../../sim/java-clients/client-host.ts';
import { explained, RealServersError } from '../../../sim/real/errors.ts';
import { UsageError } from '../../io/errors.ts';
import { writing } from '../../io/whole-file.ts';

/**
 * Opens a JVM with these classes for `work`, and removes its files afterwards. Returns undefined if `signal` aborts the
 * work. Throws UsageError if Java or a class is missing, or if a program cannot run in virtual time.
 */
export async function withJavaClients<Result>(
  classPath: string,
  signal: AbortSignal,
  work: (host: ClientHost) => Promise<Result>,
): Promise<Result | undefined> {
  const jdk = jdkForClients();
  const folder = writing(tmpdir(), () => mkdtempSync(join(tmpdir(), 'zabsim-clients-')));
  const { JAVA_HOME: ofProject = '' } = process.env;
  // Real servers and the processes of workers take their JDK from this variable too.
  process.env.JAVA_HOME = jdk;
  let host: ClientHost | undefined;
  try {
    host = new ClientHost(await clientClasses(classPath, folder, signal), folder);
    return await work(host);
  } catch (thrown) {
    const error = explained(thrown);
    if (signal.aborted && (error === signal.reason || error instanceof RealServersError)) return undefined;
    throw error instanceof RealServersError ? new UsageError(error.message) : error;
  } finally {
    host?.close();
    process.env.JAVA_HOME = ofProject;
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

function jdkForClients(): string {
  if (process.platform === 'win32')
    throw new UsageError('Java clients need the named pipes of Linux or macOS; on Windows, use WSL');
  const jdk = findJdk(process.env);
  if (jdk !== undefined) return jdk;
  const { JAVA_25_HOME: named = '' } = process.env;
  throw new UsageError(
    `Java clients need a JDK 25, and ${named === '' ? 'none was found' : `${named} is none`}; install one beside the JDK of your project, and set JAVA_25_HOME to its folder`,
  );
}
