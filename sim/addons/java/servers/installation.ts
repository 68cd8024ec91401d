/** Finds Java and ZooKeeper, and fits the hooks to a release. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import type { Cache } from '../jvm/cache.ts';
import { whyNoJdk } from '../jvm/find-jdk.ts';
import { javaFiles, runJava } from '../jvm/jdk.ts';
import type { MavenOptions } from '../jvm/maven.ts';
import { RealServersError } from './errors.ts';
import { assertRecentEnough, isReleaseNumber, releasedJars } from './released-jars.ts';
import { splitClassPath } from '../jvm/class-path.ts';

const DEBIAN_JAR = '/usr/share/java/zookeeper.jar';

const RELEASE = `the number of a release, such as ${DEFAULT_VERSION}, an unpacked release, a folder with its jars, or a class path`;

// ------------------------------------------------------------------------------------------------ what is installed

function installedZooKeeper(): string | undefined {
  const { ZOOKEEPER_HOME: home = '' } = process.env;
  return home === '' ? [DEBIAN_JAR].find((jar) => existsSync(jar)) : home;
}

/**
 * Each path is the number of a release, an unpacked release, a folder with jars, or a class path of these. The first is
 * the release of the ensemble. Without a path, ZOOKEEPER_HOME and Debian's package are tried.
 */
export async function findJars(
  paths: readonly string[],
  cache: Cache,
  signal?: AbortSignal,
): Promise<readonly [Jars, ...Jars[]]> {
  const [first, ...others] = paths.length > 0 ? paths : [installedZooKeeper()].flatMap((path) => path ?? []);
  assertInstalled(first !== undefined);
  const maven = { cache, env: process.env, signal };
  const jars: [Jars, ...Jars[]] = [await jarsOf(first ?? '', maven)];
  for (const other of others) jars.push(await jarsOf(other, maven));
  return jars;
}

/** One message names everything that is missing. */
function assertInstalled(hasZooKeeper: boolean): void {
  if (process.platform === 'win32')
    throw new RealServersError('Real servers need the signals of Linux or macOS; on Windows, use WSL.');
  const noJdk = whyNoJdk(process.env);
  const missing = [
    ...(noJdk === undefined ? [] : [`Real servers need ${noJdk}.`]),
    ...(hasZooKeeper ? [] : [`To run real servers, give --zookeeper ${RELEASE}.`]),
  ];
  if (missing.length > 0) throw new RealServersError(missing.join(' '));
}

export interface Jars {
  /** As the user has written it. */
  readonly path: string;
  readonly entries: readonly string[];
}

async function jarsOf(path: string, maven: MavenOptions): Promise<Jars> {
  const parts = existsSync(path) ? [path] : splitClassPath(path);
  const entries: string[] = [];
  for (const part of parts) {
    if (isReleaseNumber(part) && !existsSync(part)) entries.push(...(await releasedJars(part, maven)));
    else entries.push(...entriesOf(resolve(part.replace(/^~(?=\/)/, homedir()).replace(/\*$/, ''))));
  }
  return { path, entries };
}

/** A release has its jars at the top and in `lib`, and Kafka in `libs`. A folder without jars may hold classes. */
function entriesOf(path: string): readonly string[] {
  if (!existsSync(path)) throw new RealServersError(`${path} does not exist. Give ${RELEASE}.`);
  if (!statSync(path).isDirectory()) return [path];
  const jars = [path, join(path, 'lib'), join(path, 'libs')]
    .filter((folder) => statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((folder) =>
      readdirSync(folder)
        .sort()
        .map((name) => join(folder, name)),
    )
    .filter((file) => file.endsWith('.jar'));
  return jars.length > 0 ? jars : [path];
}

// ------------------------------------------------------------------------------------------------ the hooks

/** The Java files in these folders of `sim/addons/java/servers`. */
export const javaSources = (...folders: readonly string[]): readonly string[] =>
  folders.flatMap((folder) => javaFiles(new URL(folder, import.meta.url)));

/** Writes the jar `woven` from the compiled `hooks`. Returns the release, as its jar names it. */
export async function weave(
  { path, entries }: Jars,
  { hooks, woven }: { readonly hooks: string; readonly woven: string },
  signal?: AbortSignal,
): Promise<string> {
  const classes = [hooks, ...entries].join(delimiter);
  const output = await runJava(['-cp', classes, 'zabsim.Weaver', hooks, woven], signal);
  const said = (word: string): string | undefined => new RegExp(`^${word} (.*)$`, 'm').exec(output)?.[1];
  const [release, missing, misfit] = [said('release'), said('missing'), said('misfit')];
  if (release === undefined)
    throw new RealServersError(
      `${path} has no jar of ZooKeeper's server. Give ${RELEASE}. The archive of a release must be the one whose name ends in -bin.`,
    );
  assertRecentEnough(release, path);
  if (missing !== undefined) throw new RealServersError(`ZooKeeper ${release} in ${path} ${missing}.`);
  if (misfit !== undefined)
    throw new RealServersError(
      `Zabsim does not fit this build: ZooKeeper ${release} in ${path} has no ${misfit}. A patch must keep its name and types. It may only append parameters of new types to a method that Zabsim does not call.`,
    );
  return release;
}
