/** The folders and source files around a test file. None of this depends on the working directory, except `stores`. */
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { DISK, upFrom, withSlashes } from '../../../scenarios/io/files.ts';
import { FILES } from '../../../scenarios/io/node-files.ts';
import { type Store, storeAt } from '../../../scenarios/stored/saved-runs.ts';
import { Outline } from './outline.ts';

const has = (folder: string, name: string): boolean => existsSync(join(folder, name));

export const pathFrom = (base: string, file: string): string => withSlashes(relative(base, file));

/** The outlines of the files that were read, by their text, so that all checks of a process share them. */
const outlines = new Map<string, Outline>();

export class Project {
  readonly testFile: string;
  /** Where the test saves its failures: in its package, or beside a script that has none. */
  readonly home: Store | undefined;
  /** The outermost package of the checkout, such as the root of a workspace. */
  readonly root: string;
  readonly #packages: readonly string[];
  readonly #texts = new Map<string, string | undefined>();
  #sources: readonly string[] | undefined;

  constructor(testFile: string) {
    const folders = upFrom(dirname(testFile));
    const top = folders.findIndex((folder) => has(folder, '.git'));
    this.testFile = testFile;
    this.#packages = folders
      .slice(0, top < 0 ? undefined : top + 1)
      .filter((folder) => has(folder, 'package.json') || has(folder, 'pnpm-workspace.yaml'));
    const [own = dirname(testFile)] = this.#packages;
    this.root = this.#packages.at(-1) ?? own;
    const home = storeAt(own);
    this.home = home?.isCustom === true ? storeAt(this.root) : home;
  }

  /**
   * The stores that may hold a failure of this test. Zabsim 0.8.0 saved in the working directory, which was usually
   * above the test, and a test may have moved here from a neighbouring package.
   */
  get stores(): readonly Store[] {
    const { home, root, testFile } = this;
    if (home === undefined || home.isCustom) return home === undefined ? [] : [home];
    const parent = dirname(home.base);
    const neighbours = home.base === root ? [] : DISK.list(parent).map((name) => join(parent, name));
    const bases = new Set([home.base, ...upFrom(dirname(testFile)), resolve(), ...neighbours]);
    return [...bases].flatMap((base) => storeAt(base) ?? []);
  }

  contains(path: string): boolean {
    return upFrom(path).includes(this.root);
  }

  /** Undefined if there's no such file. */
  textOf(file: string): string | undefined {
    return this.#texts.getOrInsertComputed(file, FILES.read);
  }

  outlineOf(file: string): Outline {
    return outlines.getOrInsertComputed(this.textOf(file) ?? '', (text) => new Outline(text));
  }

  /** All JavaScript and TypeScript files. A script without a package may be in a home folder, so that walk is short. */
  get sources(): readonly string[] {
    return (this.#sources ??= [
      ...new Set([
        this.testFile,
        ...globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx}', {
          cwd: this.root,
          ignore: ['**/{node_modules,dist,build,coverage}'],
          deep: this.#packages.length === 0 ? 3 : Infinity,
          followSymbolicLinks: false,
        }).map((path) => resolve(this.root, path)),
      ]),
    ]);
  }
}
