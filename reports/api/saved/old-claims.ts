/**
 * Claims on the files of Zabsim 0.8.0. Such a file names no owner. Its subfolder is a hash of the test file's path from
 * the working directory, the test's name and the id of the arbitrary. Scripts and `node:test` had no test names.
 */
import { dirname, resolve } from 'node:path';
import { once } from 'es-toolkit/function';
import type { Claim } from '../../../scenarios/explain/replay/saved-failures.ts';
import { upFrom } from '../../../scenarios/io/files.ts';
import { shortHash } from '../../../scenarios/stored/saved-names.ts';
import type { SavedFile, Store } from '../../../scenarios/stored/saved-runs.ts';
import { arbitraryId, grownName } from './arbitrary-id.ts';
import { fixedPartsOf, wordsOf } from './outline.ts';
import { pathFrom } from './project.ts';
import { callsLike, hasWords, type RunningCheck } from './running-check.ts';

/** `check` grows in whole seconds. This is far more than the longest session needs. */
const MAX_GROWN_SECONDS = 900;

export class OldClaims {
  readonly #check: RunningCheck;
  readonly #subfolders = new Map<string, ReadonlyMap<string, number | undefined>>();

  constructor(check: RunningCheck) {
    this.#check = check;
  }

  /** The ids that the check may have had, each with its duration if `check` had grown. */
  readonly #ids = once(() => {
    const { scenario, owner } = this.#check;
    const lengths = Array.from(
      { length: scenario === 'check' ? MAX_GROWN_SECONDS : 0 },
      (_, at) => at * 1000,
    );
    return [undefined, ...lengths].map(
      (ms) => [arbitraryId(ms === undefined ? scenario : grownName(ms), owner.clients), ms] as const,
    );
  });

  /** The folders from which the test may have been started. */
  #basesOf({ base, isCustom }: Store): readonly string[] {
    return isCustom ? [resolve(), ...upFrom(dirname(this.#check.project.testFile))] : [base];
  }

  /** The subfolders of the running check in a store. */
  #ownIn(store: Store): ReadonlyMap<string, number | undefined> {
    const { project, test } = this.#check;
    const name = test.runner === 'node:test' ? undefined : test.currentTestName;
    const files = new Set([project.testFile, test.testPath ?? process.argv[1] ?? '']);
    return this.#subfolders.getOrInsertComputed(store.folder, () => {
      const paths = new Set(
        this.#basesOf(store).flatMap((base) => [...files].map((one) => pathFrom(base, one))),
      );
      return new Map(
        [...paths].flatMap((path) => this.#ids().map(([id, ms]) => [shortHash([path, name, id]), ms])),
      );
    });
  }

  grownMsOf({ store, subfolder }: SavedFile): number | undefined {
    return this.#ownIn(store).get(subfolder);
  }

  claimOf(file: SavedFile): Claim {
    const { store, subfolder, oldName } = file;
    if (this.#ownIn(store).has(subfolder)) return this.#isOnlyCheck() ? 'own' : 'shared';
    // Java tests were named by a hash.
    if (oldName === undefined || /^[\da-f]{8}$/.test(oldName)) return 'foreign';
    const isPath = /^(?!.* > ).*\.[cm]?[jt]sx?$/.test(oldName) && oldName !== this.#check.owner.test;
    const claim = isPath ? this.#claimOfScript(file, oldName) : this.#claimOfTest(file, oldName);
    return claim === 'orphan' && !this.#check.project.contains(store.base) ? 'foreign' : claim;
  }

  /** Whether no other check could have saved to the same subfolder. */
  #isOnlyCheck(): boolean {
    const { call, owner, project, test } = this.#check;
    const titles = test.runner === 'node:test' ? [] : owner.place.titles;
    const calls = call && callsLike(call.callee, titles, project.outlineOf(project.testFile));
    return (calls?.length ?? 0) <= 1 && owner.turn === 0 && owner.place.row === undefined;
  }

  #hadSameClients({ subfolder }: SavedFile, path: string, name: string | undefined): boolean {
    const { scenario, owner } = this.#check;
    return subfolder === shortHash([path, name, arbitraryId(scenario, owner.clients)]);
  }

  #claimOfScript(file: SavedFile, path: string): Claim {
    const { project, test } = this.#check;
    const scripts = this.#basesOf(file.store).map((base) => resolve(base, path));
    if (scripts.includes(project.testFile)) {
      if (this.#isOnlyCheck()) return 'similarOrphan';
      return test.runner === undefined ? 'shared' : 'foreign';
    }
    // A test may have such a name too.
    if (scripts.some((script) => project.textOf(script) !== undefined) || test.testNames?.has(path))
      return 'foreign';
    return this.#hadSameClients(file, path, undefined) ? 'similarOrphan' : 'orphan';
  }

  #claimOfTest(file: SavedFile, name: string): Claim {
    const { project, test, owner } = this.#check;
    const wasIn = (source: string) =>
      this.#basesOf(file.store).some((base) => this.#hadSameClients(file, pathFrom(base, source), name));
    if (name !== owner.test && test.testNames?.has(name) === true) return 'foreign';
    if (wasIn(project.testFile)) return 'similarOrphan';
    if (!project.contains(file.store.base)) return 'foreign';
    if (project.sources.some((source) => source !== project.testFile && this.#mayDeclare(source, name)))
      return 'foreign';
    if (name !== owner.test) return 'orphan';
    return this.#isOnlyCheck() ? 'similarOrphan' : 'shared';
  }

  /** Errs towards true, so that a test with a generated name isn't taken for a deleted one. */
  #mayDeclare(file: string, name: string): boolean {
    const { project } = this.#check;
    const source = project.textOf(file) ?? '';
    const words = wordsOf(name).filter((word) => !/^\d+$/.test(word));
    if (!/\b(?:it|test)\b/.test(source) || !words.some((word) => source.includes(word))) return false;
    if (hasWords(source, words)) return true;
    const titles = project.outlineOf(file).titlesOf(name);
    const parts = titles.flatMap(fixedPartsOf);
    return parts.length > titles.length && wordsOf(parts.join(' ')).length > 0;
  }
}
