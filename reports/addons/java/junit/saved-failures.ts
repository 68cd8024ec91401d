/** The saved failures of one check in Java. The compiled classes show which tests exist, even if only one runs. */
import { readFileSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import {
  type Claim,
  claimInLoop,
  type Replay,
  sortSavedFailures,
} from '../../../../scenarios/explain/replay/saved-failures.ts';
import { upFrom } from '../../../../scenarios/io/files.ts';
import { CannotWrite } from '../../../../scenarios/io/whole-file.ts';
import { shortHash } from '../../../../scenarios/stored/saved-names.ts';
import {
  type SavedFile,
  type SavedOwner,
  type Store,
  storeAt,
  writeSavedRun,
} from '../../../../scenarios/stored/saved-runs.ts';
import type { Token } from '../../../../scenarios/stored/token.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import {
  damagedText,
  movedText,
  noLongerAppliesText,
  notSavedText,
  orphanTexts,
} from '../../../text/commands/saved-failure-text.ts';
import { BROKEN } from '../../../text/run/outcome-text.ts';
import { type TestResult, withWarnings } from '../text/java-test-text.ts';
import { idOf, TestClasses } from './test-classes.ts';

export interface OwnerFlags {
  /** The path of the JSON that `TestMethod.owner` writes. */
  readonly owner: string;
  readonly classPath?: string | undefined;
  readonly seed?: string | undefined;
}

/** What `TestMethod.owner` writes. `tests` are all test methods of the class `type`. */
interface Described extends Pick<SavedOwner, 'inputs' | 'turn' | 'copy'> {
  readonly type: string;
  readonly method: string;
  readonly tests: readonly string[];
}

/**
 * Opens the saved failures of a Java check, which adds faults to `plan` until `calmFromMs`. Returns undefined with
 * `ZABSIM_REGRESSIONS=0`.
 */
export function javaFailures(flags: OwnerFlags, plan: RunPlan, calmFromMs: number): JavaFailures | undefined {
  const { type, method, tests, ...turn } = JSON.parse(readFileSync(flags.owner, 'utf8')) as Described;
  const entries = readFileSync(flags.classPath?.replace(/^@/, '') ?? '', 'utf8').split(delimiter);
  const classes = new TestClasses(entries.map((entry) => resolve(entry)));
  const home = storeAt(classes.moduleOf(type));
  const clients = plan.clients.map(({ name }) => name);
  const owner = { file: type, test: method, clients, ...turn, methods: tests.map(shortHash) };
  return home && new JavaFailures({ home, owner, classes, calmFromMs, seed: flags.seed ?? '' });
}

interface Setting {
  readonly home: Store;
  readonly owner: SavedOwner & { readonly test: string; readonly methods: readonly string[] };
  readonly classes: TestClasses;
  readonly calmFromMs: number;
  readonly seed: string;
}

class JavaFailures {
  replays: readonly Replay[] = [];
  readonly warnings: string[] = [];
  readonly #setting: Setting;

  constructor(setting: Setting) {
    this.#setting = setting;
  }

  /** Finds the files to replay. Returns the failed test if one of them is damaged. */
  sort(): TestResult | undefined {
    const { home, owner, seed } = this.#setting;
    const bases = home.isCustom ? [home.base] : new Set([...upFrom(home.base), resolve()]);
    const stores = [...bases].flatMap((base) => storeAt(base) ?? []);
    const sorted = sortSavedFailures({
      home,
      stores,
      owner,
      claimOf: (file) => claimOf(file, this.#setting),
    });
    const damaged = sorted.damaged.map(damagedText);
    const [headline] = damaged.flatMap((text) => text.split('. Restore', 1));
    if (headline !== undefined)
      return withWarnings({ outcome: 'failed', mark: BROKEN, headline, details: '', seed }, damaged);
    this.replays = sorted.replays;
    this.warnings.push(
      ...sorted.replays.filter(({ claim }) => claim === 'moved').map(movedText),
      ...orphanTexts(sorted.orphans, owner),
      ...sorted.strays.map(damagedText),
    );
    return undefined;
  }

  /** `whyIdle` says why the replay shows no fix. */
  passed({ path, claim }: Replay, whyIdle: string | undefined): void {
    if (whyIdle !== undefined && ['own', 'moved'].includes(claim))
      this.warnings.push(noLongerAppliesText(path, whyIdle));
  }

  save({ added, ownRelease, recorded }: Token): void {
    const { home, owner, calmFromMs } = this.#setting;
    try {
      writeSavedRun(home, owner, { added, ownRelease, recorded, calmFromMs });
    } catch (error) {
      if (!(error instanceof CannotWrite)) throw error;
      this.warnings.push(notSavedText(error.message));
    }
  }
}

function claimOf(file: SavedFile, setting: Setting): Claim {
  const { home, owner, classes } = setting;
  const { owner: saved, store } = file;
  if (saved === undefined) return oldClaimOf(file, setting);
  if (saved.methods === undefined) return 'foreign';
  if (saved.file === owner.file && saved.test === owner.test) return claimInLoop(saved, owner);
  if (store.folder !== home.folder || classes.hasTest(saved.file, saved.test ?? '', home.base))
    return 'foreign';
  if (isSuccessor(saved, saved.methods, setting)) {
    const claim = claimInLoop(saved, owner);
    return claim === 'own' ? 'moved' : claim;
  }
  const isNewInClass = saved.file === owner.file && !saved.methods.includes(shortHash(owner.test));
  if (isNewInClass || saved.test === owner.test || saved.inputs === owner.inputs) return 'similarOrphan';
  // In a folder that modules share, the class may be in another module.
  return store.isCustom && saved.file !== owner.file ? 'foreign' : 'orphan';
}

/** The saved test is gone. This one took its place if it's the only new test of the class, or the class was renamed. */
function isSuccessor(saved: SavedOwner, before: readonly string[], { home, owner }: Setting): boolean {
  const added = owner.methods.filter((method) => !before.includes(method));
  if (saved.file === owner.file) return String(added) === shortHash(owner.test);
  return !home.isCustom && saved.test === owner.test && String(before) === String(owner.methods);
}

/** Zabsim 0.8.0 named a Java test only by `TestMethod.id`, a hash of its class and its method. */
function oldClaimOf({ subfolder, oldName, store }: SavedFile, { home, owner, classes }: Setting): Claim {
  if (subfolder === shortHash([idOf(owner.file, owner.test)])) return owner.turn === 0 ? 'own' : 'shared';
  const isOfModule = store.folder === home.folder && !store.isCustom;
  if (!isOfModule || oldName === undefined || !/^[\da-f]{8}$/.test(oldName)) return 'foreign';
  return classes.hasTestWithId(oldName, home.base) ? 'foreign' : 'similarOrphan';
}
