/** The libraries for the tests of Java clients. `.ci/run` installs them. */
import { readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defined } from '../../../protocol/assert.ts';
import { Cache } from '../../../sim/jvm/cache.ts';
import { mavenJars } from '../../../sim/jvm/maven.ts';

const SPARK = defined(process.env.SPARK_JARS, 'SPARK_JARS, the folder with the jars of pyspark 4.1.2');

/** The class path of those jars of Spark whose names match. */
export const sparkJars = (names: RegExp): string =>
  readdirSync(SPARK)
    .filter((name) => names.test(name))
    .sort()
    .map((name) => join(SPARK, name))
    .join(':');

/** The class path of these artifacts of Maven, with all that they need. */
export const jarsOf = async (...artifacts: readonly string[]): Promise<string> =>
  (await mavenJars(artifacts, { cache: new Cache(tmpdir()), env: process.env })).join(':');

/** Curator 5.4.0 has ZooKeeper's client 3.8.0, and 5.9.0 has 3.9.4. */
export const CURATOR = {
  '5.4.0': '/usr/share/java/curator-recipes.jar',
  '5.9.0': sparkJars(
    /^(curator|zookeeper|slf4j-api|guava|failureaccess)-|^netty-(common|handler|transport|buffer)-\d/,
  ),
};

export const JUNIT = ['junit-jupiter-api', 'junit-platform-commons', 'opentest4j']
  .map((name) => `/usr/share/java/${name}.jar`)
  .join(':');

export const SIM_SOURCE = 'sim/java-clients/Sim.java';

export const MOCKITO = 'org.mockito:mockito-core:5.24.0';
