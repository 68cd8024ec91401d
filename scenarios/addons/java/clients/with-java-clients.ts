import type { ClassOptions } from '../../../../sim/model/plan/java-clients.ts';
import { whyNoJdk } from '../../../../sim/addons/java/jvm/find-jdk.ts';
import { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import { MavenError, mavenJars } from '../../../../sim/addons/java/jvm/maven.ts';
import { clientClasses } from '../../../../sim/addons/java/clients/client-classes.ts';
import { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import { UsageError } from '../../../io/errors.ts';
import { inJavaFolder } from '../servers/java-folder.ts';

/**
 * Opens a JVM with these classes for `work`, and removes its files afterwards. Returns undefined if `signal` aborts the
 * work. Throws UsageError if Java or a class is missing, or if a program cannot run in virtual time.
 */
export async function withJavaClients<Result>(
  { classPath, maven }: ClassOptions,
  signal: AbortSignal,
  work: (host: ClientHost) => Promise<Result>,
): Promise<Result | undefined> {
  return withJavaFolder(signal, async (folder) => {
    const jars =
      maven &&
      (await mavenJars(maven, { cache: new Cache(folder), env: process.env, signal }).catch(blameMaven));
    const host = new ClientHost({ ...(await clientClasses(classPath, folder, signal, jars)), maven }, folder);
    try {
      return await work(host);
    } finally {
      host.close();
    }
  });
}

/** The same for work that starts its own JVMs below the folder. */
export async function withJavaFolder<Result>(
  signal: AbortSignal,
  work: (folder: string) => Promise<Result>,
): Promise<Result | undefined> {
  const noJdk = whyNoJdk(process.env);
  if (noJdk !== undefined) throw new UsageError(`Java clients need ${noJdk}`);
  return inJavaFolder('clients', signal, work);
}

function blameMaven(error: unknown): never {
  throw error instanceof MavenError ? new UsageError(`--maven: ${error.message}`) : error;
}
