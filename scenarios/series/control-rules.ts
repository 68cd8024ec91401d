/**
 * Verifies that the user's test can fail. A control run, or "control", is an extra run in which Zabsim makes all locks
 * useless, so a good test breaks `mutual-exclusion` or `only-once` there. A subject is one critical section or name
 * that such a check judges. sim/judge/checkers/user-code/README.md has the design.
 */
import { range } from 'es-toolkit/math';
import { assert } from '../../protocol/assert.ts';
import { JUDGED_BY } from '../../sim/judge/checkers/promise-names.ts';
import type { Control, PlannedRun } from '../../sim/model/plan/plan.ts';
import {
  held,
  notTested,
  type PartOutcome,
  rankOf,
  type SubjectOutcome,
  worstOutcome,
} from '../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { needsNoRival, withSubjects } from '../../sim/model/trace/subjects.ts';

export type Parts = readonly PartOutcome[];

export interface ControlBasis<OneRun> {
  /** The summed outcomes of the ordinary runs. */
  readonly parts: Parts;
  /** The scenario without drawn faults. */
  readonly plain: OneRun;
  /** Returns the ordinary run with this number, which is the `index` of an outcome in `parts`. */
  readonly runAt?: (index: number) => OneRun | undefined;
}

/**
 * `trees` gives each client its own tree, which defeats every kind of lock. `ephemerals` only hides the ephemerals of
 * other clients, for code that needs their persistent znodes before it locks.
 */
export const CONTROLS: readonly Control[] = ['trees', 'ephemerals'];

/** The checks that are verified with locks disabled, each with its text for a run in which no clients competed. */
const WITHOUT_RIVAL: ReadonlyMap<string, string> = new Map([
  [JUDGED_BY.enter, 'one client entered, and another was kept out'],
  [JUDGED_BY.once, 'each name got one value'],
]);

/** The name of the only subject of a check that lists none. */
const ALL_NAMES = '*';

const checkIn = (parts: Parts, check: string): PartOutcome | undefined =>
  parts.find(({ kind, name }) => kind === 'check' && name === check);

/** The sections or names that a check has judged one by one. A check that lists none is returned as a single one. */
const subjectsOf = (part: PartOutcome | undefined): readonly SubjectOutcome[] =>
  part === undefined ? [] : (part.subjects ?? [{ ...part, name: ALL_NAMES }]);

/** Returns the outcomes that one section or name (`subject`) of the check had in the runs with locks disabled. */
const inControls = (check: string, subject: string, controls: readonly Parts[]): readonly SubjectOutcome[] =>
  controls
    .flatMap((parts) => subjectsOf(checkIn(parts, check)))
    .filter(({ name }) => name === subject || [name, subject].includes(ALL_NAMES));

const hasFailed = ({ outcome }: SubjectOutcome): boolean => outcome === 'failed';
const hasHeld = ({ outcome }: SubjectOutcome): boolean => outcome === 'held';

/** Whether two clients entered the same section without waiting, and still were never inside it at the same time. */
const isBlind = ({ lacks }: SubjectOutcome): boolean => lacks === 'meeting';

const showsCoordination = (subject: SubjectOutcome): boolean => hasHeld(subject) || subject.lacks === 'rival';

export const testsExclusion = (parts: Parts): boolean => checkIn(parts, JUDGED_BY.enter)?.outcome === 'held';

/**
 * Returns the sections or names of a check that are worth a run with locks disabled. A section at which no client
 * waited is included only if a client waited at another section, because the lock of that other section may have kept
 * the clients apart in both.
 */
function openSubjects(part: PartOutcome): readonly SubjectOutcome[] {
  if (part.kind !== 'check' || !WITHOUT_RIVAL.has(part.name) || hasFailed(part)) return [];
  const subjects = subjectsOf(part).filter((subject) => !needsNoRival(subject));
  if (!subjects.some(showsCoordination)) return [];
  return subjects.filter((subject) => showsCoordination(subject) || isBlind(subject));
}

/** If a search keeps clients busy in their sections at all, it does so in one of this many first runs. */
export const EARLY_RUNS = 10;

/** Whether a run keeps the clients busy in their sections, because their work is too short for them to meet there. */
export const isBusy = ({ plan }: PlannedRun): boolean =>
  plan.timeline.some(({ fault }) => fault.kind === 'stretch' && fault.busyMs !== undefined);

export const busyRunIn = <OneRun extends PlannedRun>(
  runAt: ControlBasis<OneRun>['runAt'],
): OneRun | undefined =>
  range(EARLY_RUNS)
    .values()
    .map((index) => runAt?.(index))
    .find((run) => run !== undefined && isBusy(run));

/**
 * Returns the next run with locks disabled, given the outcomes of the earlier such runs, or undefined if none is
 * needed. If the clients missed each other by chance, the next run gets the faults and the seed of an ordinary run in
 * which they competed. Very short work gets those of the ordinary run that has stretched it.
 */
export function nextControl<OneRun extends PlannedRun>(
  { parts, plain, runAt }: ControlBasis<OneRun>,
  controls: readonly Parts[],
): OneRun | undefined {
  const control = CONTROLS[controls.length];
  if (control === undefined) return undefined;
  const unproven = parts
    .flatMap((part) =>
      openSubjects(part).map(({ name, index }) => ({ index, seen: inControls(part.name, name, controls) })),
    )
    .filter(({ seen }) => !seen.some(hasFailed));
  if (unproven.length === 0) return undefined;
  const missed = unproven.find(({ seen }) => seen.some(isBlind));
  const run = busyRunIn(runAt) ?? (missed && runAt?.(missed.index ?? 0)) ?? plain;
  return { ...run, plan: { ...run.plan, control, expectations: [] } };
}

const FAILED_AS_IT_SHOULD = 'it failed, as it should, in a control run in which no lock could work';
const NEEDS_NO_LOCK = 'it also held in a control run in which no lock could work, so it is no test of a lock';
const CANNOT_FAIL =
  'did not fail even in a control run in which no lock could work; let the clients want the section at the same time, and stay in it longer';

/**
 * Returns the sum of the ordinary runs, updated with what the runs with locks disabled (`controls`) have shown. Such a
 * run shows nothing if the user's code never reached its critical section, because correct code may need a znode that
 * the run has hidden.
 */
export const withControls = (parts: Parts, controls: readonly Parts[]): Parts =>
  parts.map((part) => {
    const controlled = controlledPart(part, controls);
    assert(hasFailed(controlled) === hasFailed(part), 'a control run neither adds nor excuses a failure');
    return controlled;
  });

function controlledPart(part: PartOutcome, controls: readonly Parts[]): PartOutcome {
  const { kind, name, subjects } = part;
  const open = openSubjects(part);
  if (open[0] === undefined || controls.length === 0) return part;
  const judged = (subject: SubjectOutcome): SubjectOutcome => ({
    ...controlledSubject(name, subject, controls),
    ...(subject.stated && { stated: subject.stated }),
    ...numbersOf(subject, controls),
  });
  if (subjects === undefined) return { kind, ...judged(open[0]), name };
  const all = subjects.map((subject) => (open.includes(subject) ? judged(subject) : subject));
  return withSubjects(part, all);
}

/**
 * Returns the fields that the merge of shards needs: the number of the run that the summed `subject` shows, its count
 * of runs, and the rank that its outcome had before the runs with locks disabled.
 */
function numbersOf(
  subject: SubjectOutcome,
  controls: readonly Parts[],
): Pick<SubjectOutcome, 'index' | 'runs' | 'controls'> {
  const { index, runs = 1 } = subject;
  return index === undefined
    ? {}
    : { index, runs, controls: { runs: controls.length, rankBefore: rankOf(subject) } };
}

function controlledSubject(
  check: string,
  subject: SubjectOutcome,
  controls: readonly Parts[],
): SubjectOutcome {
  const { name } = subject;
  const seen = inControls(check, name, controls);
  if (seen.some(hasFailed)) {
    const shown =
      subject.witness ?? (isBlind(subject) ? 'the clients entered in turn' : WITHOUT_RIVAL.get(check));
    return { name, ...held(`${shown}; ${FAILED_AS_IT_SHOULD}`, { count: 1 }) };
  }
  if (check === JUDGED_BY.once) return withoutLocks(subject, seen);
  if (!isBlind(subject) && seen.some(isBlind))
    return { name, ...notTested(`${name === ALL_NAMES ? 'it' : `\`${name}\``} ${CANNOT_FAIL}`) };
  return subject;
}

/**
 * Adds a warning if `only-once` also held with locks disabled. The check still counts as tested, because a database may
 * keep the values apart.
 */
function withoutLocks(subject: SubjectOutcome, seen: readonly SubjectOutcome[]): SubjectOutcome {
  if (subject.outcome !== 'held' || !seen.some(hasHeld)) return subject;
  return { ...subject, witness: `${subject.witness}; ${NEEDS_NO_LOCK}`, needsNoLock: true };
}

/** Whether runs with locks disabled could test a section or name that is still "not tested" in these parts. */
export const awaitsControls = (parts: Parts): boolean =>
  parts.flatMap(openSubjects).some((subject) => !hasHeld(subject));

export const needsControls = ({ verdict, outcomes }: RunResult): boolean =>
  verdict !== 'broken' && awaitsControls(outcomes);

export function resultWithControls(result: RunResult, controls: readonly Parts[]): RunResult {
  const outcomes = withControls(result.outcomes, controls);
  const promises = result.promises.map((promise) => {
    const { name, kept, checked } = promise;
    const { witness, subjects } = (WITHOUT_RIVAL.has(name) ? checkIn(outcomes, name) : undefined) ?? {};
    return witness === undefined ? promise : { name, kept, checked, witness, ...(subjects && { subjects }) };
  });
  return { ...result, promises, outcomes, outcome: worstOutcome(outcomes) };
}
