/** Gets the sources, jar and POMs of a ZooKeeper release through the user's Maven, and keeps them in Zabsim's cache. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZipBuffer } from 'node:zlib';
import { compareVersions } from '../../../protocol/release/versions.ts';
import { runJava } from '../../../sim/addons/java/jvm/jdk.ts';
import {
  DEPENDENCY_PLUGIN,
  elementsOf,
  type MavenOptions,
  runMaven,
} from '../../../sim/addons/java/jvm/maven.ts';
import { type JavaFile, parseJava } from './java-file.ts';

export interface ReleaseSource {
  readonly version: string;
  readonly files: readonly JavaFile[];
  /** The POMs of the server's modules, and then their parent. */
  readonly poms: readonly string[];
  /** The highest major version of the class files in the server's jar. */
  readonly classFileVersion: number;
}

/** The first release that was built with Maven, and so has the artifacts below. */
export const OLDEST_COMPARABLE = '3.5.5';

/** The name, type and classifier of each artifact. `zookeeper-jute` has the records of the wire and disk formats. */
const ARTIFACTS = [
  ['zookeeper', 'jar', 'sources'],
  ['zookeeper-jute', 'jar', ''],
  ['zookeeper', 'jar', ''],
  ['zookeeper', 'pom', ''],
  ['parent', 'pom', ''],
] as const;

/** The only other module on a server's class path. It exists since 3.6.0, and a zoo.cfg can make a server load it. */
const METRICS = 'zookeeper-prometheus-metrics';
const METRICS_ARTIFACTS = [
  [METRICS, 'jar', 'sources'],
  [METRICS, 'pom', ''],
] as const;

/** A project that copies the artifacts of a release into its own folder, without their dependencies. */
function copyingPom(version: string): string {
  const items = [...ARTIFACTS, ...(compareVersions(version, '3.6.0') >= 0 ? METRICS_ARTIFACTS : [])].map(
    ([name, type, classifier]) =>
      `<artifactItem>${elementsOf(`org.apache.zookeeper:${name}:${version}`)}<type>${type}</type><classifier>${classifier}</classifier></artifactItem>`,
  );
  return `<project><modelVersion>4.0.0</modelVersion>${elementsOf('zabsim:release:1')}
    <build><plugins><plugin>${elementsOf(DEPENDENCY_PLUGIN)}<configuration>
      <outputDirectory>\${basedir}</outputDirectory><stripVersion>true</stripVersion>
      <artifactItems>${items.join('')}</artifactItems>
    </configuration></plugin></plugins></build></project>`;
}

/** The contents of the files in a jar with this ending. META-INF is left out: it may have classes for newer JVMs. */
const filesIn = (jar: Buffer, ending: string): (readonly [string, Buffer])[] =>
  [...new ZipBuffer(jar)]
    .filter(([name]) => name.endsWith(ending) && !name.startsWith('META-INF/'))
    .map(([name, entry]) => [name, entry.contentSync()]);

/** The file with what `javap` prints for jute. Recent releases publish no sources of it, so only declarations count. */
const JUTE_DECLARATIONS = 'jute.txt';

async function saveJuteDeclarations(folder: string): Promise<void> {
  const jar = join(folder, 'zookeeper-jute.jar');
  const classes = filesIn(readFileSync(jar), '.class').map(([name]) => name.replace(/\.class$/, ''));
  const javap = ['-m', 'jdk.jdeps/com.sun.tools.javap.Main', '-private', '-constants', '-classpath', jar];
  // The package `compiler` only generates the records, during ZooKeeper's build.
  const declarations = await runJava([...javap, ...classes.filter((name) => !/\$|\/compiler\//.test(name))]);
  writeFileSync(join(folder, JUTE_DECLARATIONS), declarations);
}

/** Reads what `javap` prints as Java files. Members with a `$` are the compiler's, and differ between its versions. */
const declaredFiles = (declarations: string): JavaFile[] =>
  [...declarations.matchAll(/^.*?(?:class|interface) ([\w.]+)[^]*?^\}/gm)].map(([text, name = '']) =>
    parseJava(name, text.replaceAll(/^ .*\$.*\(.*$|\b(?:[a-z]\w*\.)+(?=[A-Z])/gm, '')),
  );

/** Where a class file has its major version (JVM specification, section 4.1). */
const MAJOR_VERSION_AT = 6;

/** Reads a release from a folder with its artifacts, whose names have no version. */
export function readRelease(version: string, folder: string): ReleaseSource {
  const read = (name: string): Buffer => readFileSync(join(folder, name));
  const modules = ['zookeeper', ...(existsSync(join(folder, `${METRICS}.pom`)) ? [METRICS] : [])];
  const sources = modules.flatMap((name) => filesIn(read(`${name}-sources.jar`), '.java'));
  const classes = filesIn(read('zookeeper.jar'), '.class');
  return {
    version,
    files: [
      ...sources.map(([name, bytes]) => parseJava(name, bytes.toString())),
      ...declaredFiles(read(JUTE_DECLARATIONS).toString()),
    ],
    poms: [...modules, 'parent'].map((name) => read(`${name}.pom`).toString()),
    classFileVersion: Math.max(...classes.map(([, bytes]) => bytes.readUInt16BE(MAJOR_VERSION_AT))),
  };
}

/** The folder with the artifacts of a release. Throws MavenError if the release doesn't exist. */
export function fetchRelease(version: string, options: MavenOptions): Promise<string> {
  const pom = copyingPom(version);
  return options.cache.folder([pom, JUTE_DECLARATIONS], async (folder) => {
    writeFileSync(join(folder, 'pom.xml'), pom);
    await runMaven(['--file', join(folder, 'pom.xml'), `${DEPENDENCY_PLUGIN}:copy`], options);
    await saveJuteDeclarations(folder);
  });
}
