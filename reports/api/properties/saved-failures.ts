/** A property saves its smallest failure, and from then on replays it first. */
import { TOO_LATE } from '../../../scenarios/explain/replay/fitted-faults.ts';
import { courseOf, hasStruck } from '../../../scenarios/explain/replay/recording.ts';
import {
  inTime,
  type Replay,
  type Sorted,
  sortSavedFailures,
} from '../../../scenarios/explain/replay/saved-failures.ts';
import { CannotWrite } from '../../../scenarios/io/whole-file.ts';
import { type Store, storeAt, writeSavedRun } from '../../../scenarios/stored/saved-runs.ts';
import { readToken } from '../../../scenarios/stored/token.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import {
  damagedText,
  movedText,
  noLongerAppliesText,
  NOT_FIRED,
  NOT_REPLAYED,
  notSavedText,
  orphanTexts,
  shownPath,
} from '../../text/commands/saved-failure-text.ts';
import type { Draw } from '../matchers/property.ts';
import { REPEAT, repeatedPlan, tokenOfDraw } from '../matchers/repeat-token.ts';
import type { Owner } from '../runners/owner.ts';
import { type Frame, testFileOf } from '../saved/call-site.ts';
import { claimOf } from '../saved/claims.ts';
import { OldClaims } from '../saved/old-claims.ts';
import { Project } from '../saved/project.ts';
import { type CheckInputs, ownerWithTwins, type RunningCheck, runningCheck } from '../saved/running-check.ts';
import { STRICT_DOUBTS } from '../warnings.ts';
import { print } from './print.ts';
import type { RepeatedRun } from './repeated-first.ts';

/** Opens the saved failures of a check. Call it once per check. Returns undefined with `ZABSIM_REGRESSIONS=0`. */
export function savedFailuresOf(
  test: Owner,
  framesOf: () => readonly Frame[],
  inputs: CheckInputs,
): SavedFailures | undefined {
  if (storeAt('') === undefined) return undefined;
  const frames = framesOf();
  const project = new Project(testFileOf(test, frames));
  const { home } = project;
  return home && new SavedFailures(runningCheck(test, frames, project, home, inputs), home);
}

/**
 * The files that some check of a test should replay. Each has the reason why none has so far, or else `undefined`. The
 * remaining reasons are printed when the test ends.
 */
const expected = new WeakMap<Owner, Map<string, string | undefined>>();
/** The files that have failed a check of the test, which shows whose they are. */
const reproduced = new WeakMap<Owner, Set<string>>();

/** The saved failures of one check or property. */
export class SavedFailures {
  /** The duration of the current search, if `check` has made it longer than its default. */
  grownMs: number | undefined;
  readonly #check: RunningCheck;
  readonly #home: Store;
  readonly #old: OldClaims;
  #sorted: Sorted | undefined;
  /** Why the check's own files don't apply, by their paths. */
  readonly #stale = new Map<string, string>();

  constructor(check: RunningCheck, home: Store) {
    this.#check = check;
    this.#home = home;
    this.#old = new OldClaims(check);
  }

  /** Sorts the saved failures into those to replay and those to report. Throws if one to replay is damaged. */
  #sort(): Sorted {
    if (this.#sorted !== undefined) return this.#sorted;
    const check = this.#check;
    const sorted = (this.#sorted = sortSavedFailures({
      home: this.#home,
      stores: check.project.stores,
      owner: check.owner,
      fullOwner: () => ownerWithTwins(check),
      claimOf: (file) => (file.owner === undefined ? this.#old.claimOf(file) : claimOf(file, check)),
    }));
    if (sorted.damaged.length > 0) throw new Error(sorted.damaged.map(damagedText).join('\n'));
    for (const replay of sorted.replays) if (replay.claim === 'moved') this.#print(movedText(replay));
    // A script may choose among its checks, which is like running a subset of the tests.
    for (const { path, owner } of sorted.siblings)
      if (check.owner.test !== undefined || owner?.place?.call?.text === check.owner.place.call?.text)
        this.#expect(path, NOT_REPLAYED);
    return sorted;
  }

  /** The longest duration to which `check` had grown when it saved a failure. */
  get savedGrownMs(): number | undefined {
    const lengths = this.#sort().replays.flatMap(
      ({ run, file }) =>
        run.grownMs ?? (file.owner === undefined ? this.#old.grownMsOf(file) : undefined) ?? [],
    );
    return lengths.length === 0 ? undefined : Math.max(...lengths);
  }

  /** The runs to replay. `around` is the scenario to which the arbitrary adds faults until `calmFromMs`. */
  runs(around: RunPlan | undefined, calmFromMs: number | undefined): readonly RepeatedRun[] {
    this.#stale.clear();
    const known = reproduced.getOrInsert(this.#check.test, new Set());
    const replays = this.#sort().replays.filter(({ path, claim }) => claim !== 'shared' || !known.has(path));
    return replays.flatMap((replay) => {
      const plan = planOf(replay, around, calmFromMs);
      if (typeof plan === 'string') {
        this.#note(replay, plan);
        return [];
      }
      const { recorded, others } = replay.run;
      const onEnd = (draw: Draw, hasFailed: boolean): void => {
        const { result } = draw.attempt;
        if (hasFailed) known.add(replay.path);
        const hasFired = hasFailed || result === undefined || hasStruck(courseOf(plan, result), recorded);
        this.#note(replay, hasFired ? undefined : NOT_FIRED);
      };
      const file = shownPath(replay.path);
      return { plan, seed: recorded.seed, repeated: { recorded: { ...recorded, file }, others, onEnd } };
    });
  }

  /** Records what became of a replay. `why` says why it didn't apply. */
  #note({ path, claim, file }: Replay, why: string | undefined): void {
    const isBorrowed =
      claim === 'shared' && file.owner !== undefined && file.owner.test !== this.#check.owner.test;
    if (claim === 'similarOrphan' || isBorrowed) return;
    // Zabsim 0.8.0 gave all tests of a `node:test` file one folder, so the faults may be those of another test.
    const isOfOtherTest = file.owner === undefined && this.#check.test.runner === 'node:test';
    if (claim === 'shared') return this.#expect(path, isOfOtherTest && why === NOT_FIRED ? undefined : why);
    this.#expect(path, undefined);
    if (why !== undefined) this.#stale.set(path, why);
  }

  #expect(path: string, why: string | undefined): void {
    const { test } = this.#check;
    const reasons = expected.getOrInsert(test, new Map());
    if (why === undefined || !reasons.has(path)) reasons.set(path, why);
    if (why === undefined || Boolean(process.env[REPEAT])) return;
    test.end.defer('saved failures', () => {
      for (const [file, reason] of reasons)
        if (reason !== undefined) this.#print(noLongerAppliesText(file, reason));
    });
  }

  save(draw: Draw): void {
    const { calmFromMs, attempt } = draw;
    const run = { ...readToken(tokenOfDraw(draw, attempt.result)), calmFromMs, grownMs: this.grownMs };
    try {
      this.#expect(writeSavedRun(this.#home, ownerWithTwins(this.#check), run), undefined);
    } catch (error) {
      if (!(error instanceof CannotWrite)) throw error;
      this.#print(notSavedText(error.message));
    }
  }

  /** Prints the warnings. With `isStrict`, it throws those that concern this check instead. */
  warn(isStrict: boolean): void {
    const { orphans = [], strays = [] } = this.#sorted ?? {};
    const { owner } = this.#check;
    const own = [
      ...this.#stale.entries().map(([path, why]) => noLongerAppliesText(path, why)),
      ...orphanTexts(
        orphans.filter(({ isSimilar }) => isSimilar),
        owner,
      ),
    ];
    const others = [
      ...orphanTexts(
        orphans.filter(({ isSimilar }) => !isSimilar),
        owner,
      ),
      ...strays.map(damagedText),
    ];
    for (const warning of isStrict ? others : [...own, ...others]) this.#print(warning);
    if (isStrict && own.length > 0) throw new Error([STRICT_DOUBTS, ...own].join('\n'));
  }

  /** Commands get lines of their own, without a prefix, so that they can be pasted. */
  #print(text: string): void {
    const [first = '', ...commands] = text.split('\n');
    print(first, this.#check.test);
    for (const command of commands) process.stderr.write(`${command}\n`);
  }
}

/** The plan of a saved run, or else why it doesn't apply. */
function planOf(
  { run }: Replay,
  around: RunPlan | undefined,
  calmFromMs: number | undefined,
): RunPlan | string {
  if ((around === undefined) !== (run.added === undefined))
    return 'the test generates another kind of run now';
  const read = repeatedPlan(run, around);
  if (!read.ok) return read.problems[0]?.message ?? "its faults don't fit the scenario";
  return inTime(read.plan, run, calmFromMs) ?? TOO_LATE;
}
