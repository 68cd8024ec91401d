/** Prepares what many tests with Java share. Maven 3.8 is not safe against another Maven that gets the same files. */
import { tmpdir } from 'node:os';
import { DEFAULT_VERSION } from '../../protocol/release/versions.ts';
import { junitJar } from '../../scenarios/addons/java/clients/junit-jar.ts';
import { withRealServers } from '../../scenarios/addons/java/servers/servers.ts';
import { clientClasses } from '../../sim/addons/java/clients/client-classes.ts';
import { artifactsOf } from '../../sim/addons/java/servers/released-jars.ts';
import { CURATOR, jarsOf } from '../addons/java/clients/class-paths.ts';

for (const release of ['3.4.13', '3.4.14', '3.9.4', DEFAULT_VERSION, '3.10.0'])
  await jarsOf(...artifactsOf(release));
await withRealServers({ zookeeper: [] }, new AbortController().signal, () => Promise.resolve());
await clientClasses(CURATOR['5.9.0'], tmpdir());
await junitJar();
