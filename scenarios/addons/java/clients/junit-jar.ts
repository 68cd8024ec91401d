/** Builds the jar `zabsim-junit` with a JDK of the user, so that Zabsim's own build needs no Java. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { junitApi } from '../../../../sim/addons/java/clients/seeded-tests/test-classes.ts';
import { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import { jdkProgram, ownProgram, whyNoJdk } from '../../../../sim/addons/java/jvm/find-jdk.ts';
import { javaFiles, JVM_ENVIRONMENT, JVM_OPTIONS } from '../../../../sim/addons/java/jvm/jdk.ts';
import { messageOf } from '../../../../sim/kernel/errors.ts';
import { VERSION } from '../../../../sim/run/version.ts';
import { builtFile, builtPage } from '../../../io/built-files.ts';
import { UsageError } from '../../../io/errors.ts';
import { findFiles } from '../../../io/find-files.ts';
import { writeWhole } from '../../../io/whole-file.ts';
import { temporaryFolder } from '../servers/java-folder.ts';

/** The content of each file, by its path. */
type Contents = ReadonlyMap<string, Buffer>;

export interface JunitJar {
  /** It has a hash of all that goes into the jar, because build tools never fetch a version twice. */
  readonly version: string;
  /** The files of this version in a Maven repository. */
  readonly files: Contents;
}

const JARS = ['.jar', '-sources.jar', '-javadoc.jar'];

const built = (path: string): Buffer => fs.readFileSync(builtFile(path));

/** Throws UsageError if there is no JDK that can build it. */
export async function junitJar(signal?: AbortSignal): Promise<JunitJar> {
  const tools = new JdkTools(signal);
  const inputs = new Map([...sourceFiles(), ...engineFiles(), ...metaFiles()]);
  const version = `${VERSION}-${hashOf(inputs)}`;
  const temporary = temporaryFolder('jar');
  try {
    const cache = new Cache(temporary);
    const folder = await cache.folder(['zabsim-junit', version, tools.folder], async (to) => {
      for (const [name, content] of [...inputs, ['jar/zabsim/version.txt', version] as const])
        writeWhole(join(temporary, name), content);
      await buildJars(tools, temporary, join(to, 'built'), await junitApi(cache));
    });
    const name = `zabsim-junit-${version}`;
    const jars = JARS.map((end) => [name + end, fs.readFileSync(join(folder, `built${end}`))] as const);
    return {
      version,
      files: withChecksums(new Map([...jars, [`${name}.pom`, Buffer.from(pomOf(version))]])),
    };
  } finally {
    fs.rmSync(temporary, { recursive: true, force: true });
  }
}

function sourceFiles(): Contents {
  const shared = ['sim/addons/java/clients/Sim.java', 'sim/addons/java/servers/hooks/Json.java'];
  const paths = [
    ...shared.map(builtFile),
    ...javaFiles(pathToFileURL(builtFile('sim/addons/java/clients/junit'))),
  ];
  return new Map(paths.map((path) => [`sources/zabsim/${basename(path)}`, fs.readFileSync(path)]));
}

/** The files of a folder that match, under the name that the folder has in the engine. */
const copyOf = (folder: string, name: string, patterns: readonly string[]): (readonly [string, Buffer])[] =>
  findFiles(folder, patterns).map((path) => [`engine/${name}/${path}`, fs.readFileSync(join(folder, path))]);

/** The engine compiles the Java sources for the sealed JVM. Those in `project` are examples for users. */
const OF_THE_BUILD = ['{bin,bundle}/*', 'sim/**/*.{java,txt}', '!**/project/*'];
const OF_A_PACKAGE = ['**/*.js', '**/package.json', 'LICENSE'];

/** The engine is the package without its documents. fast-check and pure-rand, which it needs, are not in the bundle. */
function engineFiles(): Contents {
  const fastCheck = createRequire(import.meta.url).resolve('fast-check/package.json');
  const pureRand = createRequire(fastCheck).resolve('pure-rand/package.json');
  return new Map([
    ['engine/package.json', built('../package.json')],
    ['engine/dist/page.html', Buffer.from(builtPage())],
    ...copyOf(builtFile('.'), 'dist', OF_THE_BUILD),
    ...copyOf(dirname(fastCheck), 'node_modules/fast-check', OF_A_PACKAGE),
    ...copyOf(dirname(pureRand), 'node_modules/pure-rand', OF_A_PACKAGE),
  ]);
}

const metaFiles = (): Contents =>
  new Map([
    [
      'jar/META-INF/MANIFEST.MF',
      Buffer.from('Manifest-Version: 1.0\nAutomatic-Module-Name: zabsim.junit\n\n'),
    ],
    ['jar/META-INF/services/org.junit.platform.engine.TestEngine', Buffer.from('zabsim.SeedEngine\n')],
    [
      'jar/META-INF/services/org.junit.platform.launcher.PostDiscoveryFilter',
      Buffer.from('zabsim.SeedEngine$Takeover\n'),
    ],
    ['jar/META-INF/LICENSE', built('../LICENSE')],
    ['jar/META-INF/THIRD-PARTY-LICENSES', built('bundle/licences.txt')],
  ]);

function hashOf(files: Contents): string {
  const hash = createHash('sha256');
  for (const [path, content] of files) hash.update(`${path}\n${content.length}\n`).update(content);
  return hash.digest('hex').slice(0, 8);
}

/** `work` has the folders `sources`, `engine` and `jar`. The path of each jar begins with `prefix`. */
async function buildJars(tools: JdkTools, work: string, prefix: string, junit: string): Promise<void> {
  const files = fs.readdirSync(join(work, 'sources/zabsim')).map((name) => `sources/zabsim/${name}`);
  const sources = ['--release', '11', '-encoding', 'UTF-8', '-sourcepath', junit, ...files.sort()];
  const plain = ['-quiet', '-Xdoclint:none', '-notimestamp', '-noindex', ...tools.ifNew('--no-fonts')];
  // With a fixed date, the same JDK builds the same bytes on each machine.
  const archive = ['--create', '--no-manifest', ...tools.ifNew('--date=2020-01-01T00:00:00Z')];
  const pack = (folder: string, file: string, ...options: string[]): Promise<void> =>
    tools.run(work, 'jar', [...archive, ...options, `--file=${file}`, '-C', folder, '.']);
  await tools.run(work, 'javac', ['-g', '-parameters', '-implicit:none', '-d', 'jar', ...sources]);
  await tools.run(work, 'javadoc', [...plain, '-d', 'javadoc', ...sources]);
  // The jar compresses the engine as a whole, which needs less room than file by file.
  await pack('engine', 'jar/zabsim/engine.zip', '--no-compress');
  await pack('jar', `${prefix}.jar`);
  await pack('sources', `${prefix}-sources.jar`);
  await pack('javadoc', `${prefix}-javadoc.jar`);
}

/** The programs of the JDK 25, or else those of the project's JDK. */
class JdkTools {
  readonly folder: string;
  readonly #noJdk = whyNoJdk(process.env);
  readonly #signal: AbortSignal | undefined;

  constructor(signal: AbortSignal | undefined) {
    const javac = this.#noJdk === undefined ? jdkProgram('javac') : ownProgram('javac');
    if (javac === undefined) throw new UsageError(`building the jar needs ${this.#noJdk}`);
    this.folder = dirname(javac);
    this.#signal = signal;
  }

  ifNew(option: string): readonly string[] {
    return this.#noJdk === undefined ? [option] : [];
  }

  async run(cwd: string, name: string, words: readonly string[]): Promise<void> {
    const program = join(this.folder, name);
    const options = { cwd, env: JVM_ENVIRONMENT, signal: this.#signal };
    try {
      await promisify(execFile)(program, [...JVM_OPTIONS.map((one) => `-J${one}`), ...words], options);
    } catch (error) {
      this.#signal?.throwIfAborted();
      const { stderr = '' } = error as { readonly stderr?: string };
      const remedy = this.#noJdk === undefined ? '' : `. Zabsim needs ${this.#noJdk}`;
      throw new UsageError(
        `${program} could not build the jar${remedy}\n${stderr.trim() || messageOf(error)}`,
      );
    }
  }
}

const pomOf = (version: string): string => `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>zabsim</groupId>
  <artifactId>zabsim-junit</artifactId>
  <version>${version}</version>
  <description>Tests Java code beside simulated ZooKeeper servers, with random faults.</description>
  <licenses>
    <license><name>Apache-2.0</name></license>
  </licenses>
</project>
`;

/** Maven warns of a file without a checksum. */
const withChecksums = (files: Contents): Contents =>
  new Map(
    [...files].flatMap(([name, content]): [string, Buffer][] => [
      [name, content],
      [`${name}.sha1`, Buffer.from(createHash('sha1').update(content).digest('hex'))],
    ]),
  );
