/** Gets a release of ZooKeeper by its number, through the user's Maven. */
import {
  compareVersions,
  OLDEST_REAL,
  nearestVersion,
  versionNamed,
  VERSIONS,
} from '../../../../protocol/release/versions.ts';
import { MavenError, mavenJars, type MavenOptions } from '../jvm/maven.ts';
import { RealServersError } from './errors.ts';

/** A release, or a build of it such as `3.10.0-SNAPSHOT` and `3.5.5.7.1.7.0-551`. */
const NUMBER = /^v?((\d+\.\d+\.\d+)(?:(?:-|\.\d)[\w.-]*)?)$/;
const LINE = /^v?\d+\.\d+(?:\.x)?$/;

/** These releases were published with a suffix. */
const SUFFIXES: Readonly<Record<string, string>> = {
  '3.5.0': '-alpha',
  '3.5.1': '-alpha',
  '3.5.2': '-alpha',
  '3.5.3': '-beta',
  '3.5.4': '-beta',
};

export const isReleaseNumber = (word: string): boolean => NUMBER.test(word) || LINE.test(word);

export function assertRecentEnough(release: string, path = release): void {
  if (compareVersions(release, OLDEST_REAL) >= 0) return;
  const what = path === release ? `ZooKeeper ${release} is too old` : `${path} is ZooKeeper ${release}`;
  throw new RealServersError(
    `${what}. Real servers need ${OLDEST_REAL} or a later release. Without --real, --release simulates older ones.`,
  );
}

/** The coordinates of all that a server needs. As with `--release`, `3.8` is the newest 3.8.x that Zabsim knows. */
export function artifactsOf(number: string): readonly string[] {
  const [, version = '', release] =
    NUMBER.exec(LINE.test(number) ? (versionNamed(number) ?? '') : number) ?? [];
  if (release === undefined)
    throw new RealServersError(
      `Zabsim knows no release ${number} of ZooKeeper. Give a whole number, such as ${nearestVersion(number)}.`,
    );
  assertRecentEnough(release);
  const zookeeper = `org.apache.zookeeper:zookeeper:${version}${SUFFIXES[version] ?? ''}`;
  return [zookeeper, ...providedFor(release), ...optionalFor(release)];
}

/**
 * ZooKeeper's POM calls these "provided", because clients do without them, so Maven leaves them out. The snappy-java
 * of recent releases serves all, because older ones lack the native code for Apple's processors.
 */
function providedFor(release: string): readonly string[] {
  if (compareVersions(release, '3.6.0') < 0) return [];
  const metrics = compareVersions(release, '3.7.0') < 0 ? '3.2.5' : '4.1.12.1';
  return [`io.dropwizard.metrics:metrics-core:${metrics}`, 'org.xerial.snappy:snappy-java:1.1.10.5'];
}

/**
 * Netty, in the version that 3.10.0 ships with. The POM marks it as optional from that release on, so Maven leaves it
 * out. NettyUtils loads the epoll classes even if it ends up using NIO.
 */
const optionalFor = (release: string): readonly string[] =>
  compareVersions(release, '3.10.0') < 0
    ? []
    : ['handler', 'transport-classes-epoll'].map((part) => `io.netty:netty-${part}:4.1.138.Final`);

export async function releasedJars(number: string, options: MavenOptions): Promise<readonly string[]> {
  try {
    return await mavenJars(artifactsOf(number), options);
  } catch (error) {
    if (!(error instanceof MavenError)) throw error;
    const isKnown = LINE.test(number) || VERSIONS.includes(NUMBER.exec(number)?.[2] ?? '');
    const hint = isKnown
      ? ''
      : `Does that release exist? The nearest one that Zabsim knows is ${nearestVersion(number)}. `;
    throw new RealServersError(
      `ZooKeeper ${number}: ${error.message}\n${hint}You can also unpack a release, and give its folder instead of the number.`,
    );
  }
}
