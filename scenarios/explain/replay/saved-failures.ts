/** Sorts the saved failures for one check, in JavaScript or Java: which it replays, and which it must report. */
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { CannotWrite } from '../../io/whole-file.ts';
import { checkIdOf } from '../../stored/saved-names.ts';
import {
  type Damage,
  moveSavedRun,
  readSavedRun,
  type SavedFile,
  savedFilesIn,
  type SavedOwner,
  type SavedRun,
  type Store,
  subfolderOf,
} from '../../stored/saved-runs.ts';
import { endingBy, withRenamedClients } from './fitted-faults.ts';

/** What a saved failure is to the running check. */
export type Claim =
  /** The check replays it. */
  | 'own'
  /** The same, and it rewrites the file, because the check was renamed, moved or adopted it. */
  | 'moved'
  /** The saved failure may belong to this check or to a similar one, so the check replays it but doesn't rewrite it. */
  | 'shared'
  /** It belongs to another check of the same test. */
  | 'sibling'
  /** It belongs to another test. */
  | 'foreign'
  /** Its check no longer exists. */
  | 'orphan'
  /** The same, but this check may be its successor, and so replays it. */
  | 'similarOrphan';

export interface Claimant {
  /** Where the check saves its failures. */
  readonly home: Store;
  readonly stores: readonly Store[];
  readonly owner: SavedOwner;
  /** The owner as it's written to a file, if that takes more work to find out. */
  readonly fullOwner?: () => SavedOwner;
  readonly claimOf: (file: SavedFile) => Claim;
}

export interface Replay {
  readonly path: string;
  readonly claim: Claim;
  readonly run: SavedRun;
  readonly file: SavedFile;
  /** Why a moved file still has its old owner. */
  readonly notMoved?: string;
}

export interface Sorted {
  readonly replays: readonly Replay[];
  /** The damaged files of this check, which fail it. */
  readonly damaged: readonly (SavedFile & Damage)[];
  /** Damaged files of unknown tests. */
  readonly strays: readonly (SavedFile & Damage)[];
  readonly orphans: readonly (SavedFile & { readonly isSimilar: boolean })[];
  readonly siblings: readonly SavedFile[];
}

const REPLAYED: readonly Claim[] = ['own', 'moved', 'shared', 'similarOrphan'];

export function sortSavedFailures(claimant: Claimant): Sorted {
  const claimed = claimant.stores
    .flatMap(savedFilesIn)
    .map((file) => ({ file, claim: claimOf(file, claimant) }));
  const read = claimed
    .filter(({ claim }) => REPLAYED.includes(claim))
    .map((one) => ({ ...one, run: readSavedRun(one.file) }));
  const having = (...claims: readonly Claim[]) => claimed.filter(({ claim }) => claims.includes(claim));
  return {
    replays: read.flatMap(({ file, claim, run }) =>
      'damage' in run ? [] : replayOf(file, claim, run, claimant),
    ),
    damaged: read.flatMap(({ file, run }) => ('damage' in run ? { ...file, ...run } : [])),
    strays: having('foreign').flatMap(({ file }) => {
      const run = isNameless(file) ? readSavedRun(file) : undefined;
      return run !== undefined && 'damage' in run ? { ...file, ...run } : [];
    }),
    orphans: [...having('similarOrphan'), ...having('orphan')].map(({ file, claim }) => ({
      ...file,
      isSimilar: claim === 'similarOrphan',
    })),
    siblings: having('sibling').map(({ file }) => file),
  };
}

const isNameless = ({ owner, oldName }: SavedFile): boolean => (owner ?? oldName) === undefined;

function claimOf(file: SavedFile, { home, owner, claimOf: ofLanguage }: Claimant): Claim {
  if (file.adopter === checkIdOf(owner)) return 'moved';
  const isInOwnFolder =
    file.store.folder === home.folder && ['', subfolderOf(owner)].includes(file.subfolder);
  return isNameless(file) && isInOwnFolder ? 'own' : ofLanguage(file);
}

function replayOf(file: SavedFile, claim: Claim, saved: SavedRun, claimant: Claimant): Replay {
  const { home, owner, fullOwner = () => owner } = claimant;
  const added = saved.added && withRenamedClients(saved.added, file.owner?.clients ?? [], owner.clients);
  const replay = { path: file.path, claim, file, run: { ...saved, added } };
  if (claim !== 'moved') return replay;
  try {
    return { ...replay, path: moveSavedRun(file.path, home, fullOwner(), replay.run) };
  } catch (error) {
    if (error instanceof CannotWrite) return { ...replay, notMoved: error.message };
    throw error;
  }
}

/**
 * The claim on a failure that the same call in the same test saved. A loop runs one call several times, and its
 * iterations are told apart by their inputs, or else by their order. An iteration may have been inserted before the
 * owner, so later ones with equal inputs replay the file too.
 */
export function claimInLoop(saved: SavedOwner, now: SavedOwner): Claim {
  if (saved.inputs !== now.inputs) return saved.turn === now.turn ? 'own' : 'sibling';
  if (saved.copy !== now.copy) return saved.copy < now.copy ? 'shared' : 'sibling';
  return saved.turn === now.turn ? 'own' : 'moved';
}

/** The plan of a saved run, for a check whose faults must end by `calmFromMs`. Undefined if they can't. */
export const inTime = (
  plan: RunPlan,
  { calmFromMs: savedMs = 0, added = [] }: SavedRun,
  calmFromMs = Infinity,
): RunPlan | undefined =>
  savedMs <= calmFromMs ? plan : endingBy(plan, plan.timeline.length - added.length, calmFromMs);
