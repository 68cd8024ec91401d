/** Describes the running check as a saved failure records its owner. */
import { shortHash } from '../../../scenarios/stored/saved-names.ts';
import type { Place, SavedOwner, Store } from '../../../scenarios/stored/saved-runs.ts';
import type { ClientFunction } from '../../../sim/user-code/client-function.ts';
import type { Owner } from '../runners/owner.ts';
import { callOfCheck, type Frame } from './call-site.ts';
import { type Call, fixedPartsOf, isIn, type Outline, wordsOf } from './outline.ts';
import { pathFrom, type Project } from './project.ts';

/** The arguments of a `check`, or of a property's arbitrary. */
export interface CheckInputs {
  readonly scenario: string;
  readonly clients: Readonly<Record<string, ClientFunction>>;
  /** The options that make it another check. A different length or number of runs doesn't. */
  readonly options?: unknown;
}

export interface RunningCheck {
  readonly test: Owner;
  readonly project: Project;
  readonly scenario: string;
  readonly owner: SavedOwner & { readonly place: Place };
  /** Undefined if the stack doesn't lead to the test file, as in a test that another module declares. */
  readonly call: Call | undefined;
}

/** How often each call has run in an attempt at a test. */
const turns = new WeakMap<Owner, Map<string, number>>();

function nextTurn(test: Owner, key: readonly unknown[]): number {
  const counts = turns.getOrInsert(test, new Map());
  const turn = counts.get(shortHash(key)) ?? 0;
  counts.set(shortHash(key), turn + 1);
  return turn;
}

/**
 * Identifies the running check by its test file, test name and call site. Call it once per check: it numbers repeated
 * calls, which is how it tells the iterations of a loop apart.
 */
export function runningCheck(
  test: Owner,
  frames: readonly Frame[],
  project: Project,
  { base }: Store,
  { scenario, clients, options }: CheckInputs,
): RunningCheck {
  const { testFile } = project;
  const outline = project.outlineOf(testFile);
  const call = callOfCheck(frames, testFile, outline);
  const name = test.currentTestName;
  const titles = name === undefined ? [] : outline.titlesOf(name);
  const functions = Object.values(clients);
  const inputs = shortHash([scenario, Object.keys(clients), functions.map((one) => one.name), options]);
  const site = [testFile, call && outline.textOf(call)];
  const place = {
    titles,
    row: rowOf(name ?? '', titles, outline),
    call: call && recordedCall(call, titles, outline),
    code: shortHash(functions.map(String)),
  };
  const owner = {
    file: pathFrom(base, testFile),
    test: name,
    clients: Object.keys(clients),
    inputs,
    turn: nextTurn(test, site),
    copy: nextTurn(test, [...site, inputs]),
    place,
  };
  return { test, project, scenario, owner, call };
}

function rowOf(name: string, titles: readonly string[], { source }: Outline): Place['row'] {
  const fixed = titles.flatMap(fixedPartsOf);
  const words = wordsOf(fixed.reduce((rest, part) => rest.replace(part, ' '), name));
  if (words.length === 0 && fixed.length === titles.length) return undefined;
  return { words, isInSource: hasWords(source, words) };
}

export function hasWords(source: string, words: readonly string[]): boolean {
  if (!words.every((word) => source.includes(word))) return false;
  return new Set(words).isSubsetOf(new Set(wordsOf(source)));
}

function recordedCall(call: Call, titles: readonly string[], outline: Outline): Place['call'] {
  const all = callsLike(call.callee, titles, outline);
  return {
    callee: call.callee,
    text: outline.textOf(call),
    shape: outline.shapeOf(call),
    all: all.map((one) => outline.textOf(one)),
    index: all.indexOf(call),
    twins: [],
  };
}

/** The calls to a function inside one test. */
export const callsLike = (callee: string, titles: readonly string[], { calls }: Outline): readonly Call[] =>
  calls.filter((call) => call.callee === callee && isIn(call, titles));

/** A call anywhere in the project. `key` names its file and its test. */
export interface Site {
  readonly file: string;
  readonly call: Call;
  readonly key: string;
}

const shapes = new WeakMap<Project, Map<string, ReadonlyMap<string, readonly Site[]>>>();

/** All calls of this shape. It reads the whole project, so it's only for saving a failure and for following one. */
export function sitesLike({ callee, shape }: NonNullable<Place['call']>, project: Project): readonly Site[] {
  const byShape = shapes.getOrInsert(project, new Map()).getOrInsertComputed(callee, () => {
    const pattern = new RegExp(`${RegExp.escape(callee)}\\s*\\(`);
    const sites = project.sources
      .filter((file) => pattern.test(project.textOf(file) ?? ''))
      .flatMap((file) =>
        callsLike(callee, [], project.outlineOf(file)).map((call) => ({
          file,
          call,
          key: shortHash([pathFrom(project.root, file), call.titles]),
        })),
      );
    return Map.groupBy(sites, ({ file, call }) => project.outlineOf(file).shapeOf(call));
  });
  return byShape.get(shape) ?? [];
}

/** Keeps a file small if hundreds of tests make the same call. Further twins only make a rename ambiguous. */
const MAX_TWINS = 50;

/** The owner as a file records it. */
export function ownerWithTwins({ owner, project }: RunningCheck): SavedOwner {
  const { call, titles } = owner.place;
  if (call === undefined) return owner;
  const others = sitesLike(call, project).filter(
    (site) => site.file !== project.testFile || !isIn(site.call, titles),
  );
  const twins = [...new Set(others.map(({ key }) => key))].slice(0, MAX_TWINS);
  return { ...owner, place: { ...owner.place, call: { ...call, twins } } };
}
