import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Cache } from '../jvm/cache.ts';
import { compile, runJava } from '../jvm/jdk.ts';
import { findJars, type Jars, javaSources, weave } from './installation.ts';

/** An archive of loaded classes takes seconds to make and halves the start of a JVM, so only many starts get one. */
const STARTS_BEFORE_ARCHIVE = 12;

/** A release of ZooKeeper with the hooks woven in. */
class HookedRelease {
  readonly release: string;
  readonly #jar: string;
  readonly classPath: string;
  readonly #closed = new AbortController();
  #starts = 0;
  #archive: readonly string[] = [];

  constructor(release: string, jar: string, entries: readonly string[]) {
    this.release = release;
    this.#jar = jar;
    this.classPath = [jar, ...entries].join(delimiter);
  }

  /** The options that give the next JVM its classes. */
  nextOptions(): readonly string[] {
    if (++this.#starts === STARTS_BEFORE_ARCHIVE) void this.#makeArchive();
    const sharing = this.#starts === 1 ? [`-XX:DumpLoadedClassList=${this.#jar}.list`] : this.#archive;
    return [...sharing, '-cp', this.classPath];
  }

  close(): void {
    this.#closed.abort();
  }

  /** Class data sharing only saves time, so a JDK or a class path that cannot have it is no error. */
  async #makeArchive(): Promise<void> {
    const archive = `-XX:SharedArchiveFile=${this.#jar}.jsa`;
    const words = [
      '-Xshare:dump',
      `-XX:SharedClassListFile=${this.#jar}.list`,
      archive,
      '-cp',
      this.classPath,
    ];
    this.#archive = await runJava(words, this.#closed.signal).then(
      () => [archive],
      () => [],
    );
  }
}

/** Returns the folder of the classes. Each JDK has its own, because an older one cannot load those of a newer one. */
async function compiledHooks(cache: Cache, signal?: AbortSignal): Promise<string> {
  const sources = javaSources('hooks', 'weaver');
  const texts = await Promise.all(sources.map((file) => readFile(file, 'utf8')));
  return cache.folder([await runJava(['--version'], signal), ...texts], async (to) => {
    await compile(['-d', to, ...sources], signal);
  });
}

/** The releases for rounds in real time, in which each server is a JVM of its own. */
export class Launcher {
  readonly hooked: readonly [HookedRelease, ...HookedRelease[]];
  /** The system properties that the user gives each server. */
  readonly properties: readonly string[];
  readonly #folder: string;

  private constructor(hooked: Launcher['hooked'], folder: string, properties: readonly string[]) {
    this.hooked = hooked;
    this.properties = properties;
    this.#folder = folder;
  }

  /** `findJars` says what the paths can be. */
  static async open(
    paths: readonly string[],
    signal?: AbortSignal,
    properties: readonly string[] = [],
  ): Promise<Launcher> {
    const folder = await mkdtemp(join(tmpdir(), 'zabsim-hooks-'));
    try {
      const cache = new Cache(folder);
      const [first, ...others] = await findJars(paths, cache, signal);
      const hooks = await compiledHooks(cache, signal);
      const withHooks = async (jars: Jars, index: number): Promise<HookedRelease> => {
        const woven = join(folder, `woven-${index}.jar`);
        return new HookedRelease(await weave(jars, { hooks, woven }, signal), woven, jars.entries);
      };
      const hooked: [HookedRelease, ...HookedRelease[]] = [await withHooks(first, 0)];
      for (const other of others) hooked.push(await withHooks(other, hooked.length));
      return new Launcher(hooked, folder, properties);
    } catch (error) {
      await rm(folder, { recursive: true, force: true });
      throw error;
    }
  }

  /** As the jars name them, such as `3.8.0`. */
  get releases(): readonly string[] {
    return this.hooked.map(({ release }) => release);
  }

  close(): Promise<void> {
    for (const release of this.hooked) release.close();
    return rm(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
