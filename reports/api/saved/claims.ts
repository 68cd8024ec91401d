/**
 * Decides whether a saved failure belongs to the running check. It judges by the source files and not by the tests that
 * have run, so the answer is the same in a subset of the tests, in any order and in every worker.
 */
import { basename, resolve } from 'node:path';
import { type Claim, claimInLoop } from '../../../scenarios/explain/replay/saved-failures.ts';
import type { Place, SavedFile, SavedOwner } from '../../../scenarios/stored/saved-runs.ts';
import { type Call, isIn } from './outline.ts';
import { callsLike, hasWords, type RunningCheck, type Site, sitesLike } from './running-check.ts';

/** An owner in JavaScript, with the absolute path of its file. */
type Saved = SavedOwner & { readonly place: Place };

export function claimOf({ owner, store }: SavedFile, check: RunningCheck): Claim {
  if (owner?.place === undefined) return 'foreign';
  const saved = { ...owner, place: owner.place, file: resolve(store.base, owner.file) };
  const { project } = check;
  if (saved.file === project.testFile && saved.test === check.owner.test) return claimInTest(saved, check);
  const claim = claimInOtherTest(saved, check);
  if (claim === 'foreign' && mayBeMovedRow(saved, check)) return 'shared';
  // The test may have come from a folder outside of its project, but the other orphans there aren't its concern.
  return claim === 'orphan' && !project.contains(store.base) ? 'foreign' : claim;
}

/**
 * Whether the running test may be a row that was taken out of an `each`. The source can't tell if the row is gone,
 * because the `each` is still there, and the row's name may well be too, for example in an import.
 */
function mayBeMovedRow(saved: Saved, check: RunningCheck): boolean {
  const { owner, project } = check;
  const { row, titles } = saved.place;
  const isInSameEach = saved.file === project.testFile && String(titles) === String(owner.place.titles);
  if (row === undefined || isInSameEach || saved.inputs !== owner.inputs) return false;
  return hasSameCode(saved, check) || hasWords(owner.test ?? '', row.words);
}

function claimInOtherTest(saved: Saved, check: RunningCheck): Claim {
  if (!testExists(saved, check)) return claimAfterRename(saved, check);
  return lostItsCheck(saved, check) ? orphanClaim(saved, check) : 'foreign';
}

/** The test is the running one, but it may have several checks. */
function claimInTest(saved: Saved, check: RunningCheck): Claim {
  const { owner, project, call } = check;
  const before = saved.place.call;
  const now = owner.place.call;
  if (before === undefined || now === undefined || before.text === now.text) return claimInLoop(saved, owner);
  const outline = project.outlineOf(project.testFile);
  const calls = callsLike(before.callee, before.index < 0 ? [] : owner.place.titles, outline);
  if (calls.some((one) => outline.textOf(one) === before.text)) return 'sibling';
  const edited = calls.filter((one) => !before.all.includes(outline.textOf(one)));
  const alike = edited.filter((one) => outline.shapeOf(one) === before.shape);
  const candidates = alike.length > 0 ? alike : edited;
  const inPlace = calls.length === before.all.length ? calls[before.index] : undefined;
  const successors = inPlace !== undefined && candidates.includes(inPlace) ? [inPlace] : candidates;
  if (successors.length !== 1) return orphanClaim(saved, check);
  if (successors[0] !== call) return 'sibling';
  const claim = claimInLoop(saved, owner);
  return claim === 'own' && before.shape !== now.shape ? 'moved' : claim;
}

function testExists(
  { file, test, place: { titles, row } }: Saved,
  { project, test: running }: RunningCheck,
): boolean {
  const source = project.textOf(file);
  if (source === undefined || test === undefined) return source !== undefined;
  const names = file === project.testFile ? running.testNames : undefined;
  if (names?.has(test) === true) return true;
  // A test with a literal name may be missing from the runner's list because it's declared under a condition.
  if (row !== undefined && (names !== undefined || (row.isInSource && !hasWords(source, row.words))))
    return false;
  return project.outlineOf(file).hasBlock(titles);
}

/** Whether a test or script no longer has any such call, so that it can't report its own failure. */
function lostItsCheck({ file, place: { call, titles } }: Saved, { project }: RunningCheck): boolean {
  if (call === undefined) return false;
  return callsLike(call.callee, call.index < 0 ? [] : titles, project.outlineOf(file)).length === 0;
}

/** The test is gone. It was renamed or moved if exactly one new place has its call. */
function claimAfterRename(saved: Saved, check: RunningCheck): Claim {
  const { owner, project } = check;
  const [site, ...rivals] = successorsOf(saved, check);
  if (site === undefined || rivals.length > 0) return orphanClaim(saved, check);
  const { titles, row } = owner.place;
  const isSameRow = String(row?.words) === String(saved.place.row?.words);
  if (site.file !== project.testFile || site.call !== check.call)
    return isCertain(saved, site, check) ? 'foreign' : orphanClaim(saved, check);
  if (!isSameRow && hasRow(saved, check)) return 'foreign';
  const isSameCheck = site.file === saved.file || isRecognized(saved, site) || hasSameCode(saved, check);
  if (!isSameRow || !isSameCheck || !isIn(site.call, titles)) return 'similarOrphan';
  const claim = claimInLoop(saved, owner);
  return claim === 'own' ? 'moved' : claim;
}

/** Whether the check at `site` is sure to replay or report the file when it runs. */
const isCertain = (saved: Saved, site: Site, { project }: RunningCheck): boolean =>
  [saved.file, project.testFile].includes(site.file) || isRecognized(saved, site);

/** Unrelated files often have equal calls, so a move needs more evidence: the test's title, or the file's name. */
const isRecognized = ({ file, place: { titles } }: Saved, site: Site): boolean =>
  titles.length > 0 ? site.call.titles.includes(titles.at(-1) ?? '') : basename(file) === basename(site.file);

const hasSameCode = (saved: Saved, { owner }: RunningCheck): boolean => saved.place.code === owner.place.code;

/** Whether another row of the running `each` is the renamed test. Without a list of tests, the source has to tell. */
function hasRow({ place: { row } }: Saved, { owner, project, test }: RunningCheck): boolean {
  if (row === undefined || owner.place.row === undefined) return false;
  const names = test.testNames;
  const outline = project.outlineOf(project.testFile);
  if (names === undefined) return !row.isInSource || hasWords(outline.source, row.words);
  const isOfBlock = (name: string) => String(outline.titlesOf(name)) === String(owner.place.titles);
  return names.values().some((name) => hasWords(name, row.words) && isOfBlock(name));
}

/** The calls that fit the saved one best, one for each test. */
function successorsOf(saved: Saved, check: RunningCheck): readonly Site[] {
  const { call: before, titles } = saved.place;
  if (before === undefined) return [];
  const { project } = check;
  const textOf = ({ file, call }: Site) => project.outlineOf(file).textOf(call);
  const isSibling = (site: Site) => textOf(site) !== before.text && before.all.includes(textOf(site));
  const preferences: readonly ((site: Site) => boolean)[] = [
    (site) => isRecognized(saved, site),
    ({ file }) => file === saved.file,
    (site) => textOf(site) === before.text,
    ({ call }) => isIn(call, titles.slice(0, -1)),
  ];
  const best = preferences.reduce(
    (sites, prefers) => (sites.some(prefers) ? sites.filter(prefers) : sites),
    sitesLike(before, project).filter((site) => !before.twins.includes(site.key) && !isSibling(site)),
  );
  // Equal calls in one test count as iterations of a loop, so the running one stands for them all.
  const isRunning = (call: Call) => call === check.call;
  return [...Map.groupBy(best, (site) => `${site.key} ${textOf(site)}`).values()].flatMap(
    (same) => same.find(({ call }) => isRunning(call)) ?? same.slice(0, 1),
  );
}

/** A check replays an orphan that may be its own. That's safe: correct code passes under any faults that fit. */
function orphanClaim(saved: Saved, check: RunningCheck): Claim {
  const { owner, project } = check;
  const isSimilar =
    saved.file === project.testFile ||
    (saved.test !== undefined && saved.test === owner.test) ||
    hasSameCode(saved, check) ||
    saved.inputs === owner.inputs;
  return isSimilar ? 'similarOrphan' : 'orphan';
}
