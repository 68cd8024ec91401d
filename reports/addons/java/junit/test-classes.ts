import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { upFrom } from '../../../../scenarios/io/files.ts';
import { findFiles } from '../../../../scenarios/io/find-files.ts';

/** Java's `String.hashCode` of the test's name. */
export function idOf(type: string, method: string): string {
  const units = `${type}.${method}`.split('');
  const code = units.reduce((sum, unit) => (Math.imul(31, sum) + unit.charCodeAt(0)) >>> 0, 0);
  return code.toString(16).padStart(8, '0');
}

const BUILD_FILES = ['pom.xml', 'build.gradle', 'build.gradle.kts'];

/** The classes of the module. A class file has the names of its methods as constants: a tag, a length and the text. */
export class TestClasses {
  readonly #entries: readonly string[];
  #ids: ReadonlySet<string> | undefined;
  #sources: readonly string[] | undefined;

  constructor(entries: readonly string[]) {
    this.#entries = entries;
  }

  #fileOf(type: string): string | undefined {
    return this.#entries.map((entry) => join(entry, `${type.replaceAll('.', '/')}.class`)).find(existsSync);
  }

  /** The Maven or Gradle module of a test class. Without a build tool, that's the working directory. */
  moduleOf(type: string): string {
    const file = this.#fileOf(type) ?? '';
    const folders = upFrom(this.#entries.find((entry) => file.startsWith(join(entry, '/'))) ?? resolve());
    const module = folders.find((folder) => BUILD_FILES.some((name) => existsSync(join(folder, name))));
    // A Gradle subproject need not have a build file.
    const output = folders.find(
      (folder) => basename(folder) === 'build' && dirname(folder).startsWith(module ?? '\0'),
    );
    return output === undefined ? (module ?? resolve()) : dirname(output);
  }

  hasTest(type: string, method: string, module: string): boolean {
    const file = this.#fileOf(type);
    if (file !== undefined) return namesIn(file).includes(method);
    // The classes of another source set, such as integration tests, aren't on this class path.
    const path = `/${type.replace(/\$.*/, '').replaceAll('.', '/')}.`;
    this.#sources ??= findFiles(module, 'src/**/*.{java,kt,groovy,scala}');
    return this.#sources.some((source) => source.includes(path));
  }

  hasTestWithId(id: string, module: string): boolean {
    const otherSets = () =>
      findFiles(module, 'build/classes/*/*/**/*.class').map((path) => path.split('/', 4).join('/'));
    const folders = () => new Set([...this.#entries, ...otherSets().map((path) => join(module, path))]);
    this.#ids ??= new Set([...folders()].filter((entry) => !entry.endsWith('.jar')).flatMap(idsBelow));
    return this.#ids.has(id);
  }
}

/** The ids of all tests that the classes in a folder may have, and more. */
const idsBelow = (folder: string): readonly string[] =>
  findFiles(folder, '**/*.class').flatMap((path) => {
    const type = path.replace(/\.class$/, '').replaceAll('/', '.');
    return namesIn(join(folder, path)).map((name) => idOf(type, name));
  });

const UTF8_TAG = 1;

/** The short text constants of a class file. It may return other bytes that look like one. */
function namesIn(file: string): readonly string[] {
  const bytes = readFileSync(file);
  const start = Buffer.of(UTF8_TAG, 0);
  const names: string[] = [];
  for (let at = bytes.indexOf(start); at >= 0; at = bytes.indexOf(start, at + 1))
    names.push(bytes.toString('utf8', at + 3, at + 3 + (bytes[at + 2] ?? 0)));
  return names;
}
