/**
 * Verifies that a test which has passed is able to fail. A sabotage is an extra run in which Zabsim breaks one thing
 * that the user's code was seen to rely on, such as its watches. A good test notices at least one sabotage, by failing
 * in it. README.md has the rules.
 */
import { isBuiltIn } from '../../sim/judge/checkers/promise-names.ts';
import { type Control, isIsolation } from '../../sim/model/plan/plan.ts';
import type { PartOutcome } from '../../sim/model/trace/outcome.ts';
import { type Parts, testsExclusion } from './control-rules.ts';
import type { ControlledSum } from './controls.ts';
import type { Reliance } from './work.ts';

/** The result of one sabotage: a run in which Zabsim broke something on purpose. Campaigns store it as JSON. */
export interface Trial {
  readonly sabotage: Control;
  /** The checks and expectations that have failed. Missing if the run could not be made. */
  readonly noticedBy?: readonly string[];
}

export interface SabotageBasis extends ControlledSum {
  readonly reliance: readonly Reliance[];
}

/**
 * Each thing that Zabsim can break on purpose, with the features of ZooKeeper of which the user's code must use one for
 * that to be tried. The sabotages that most tests notice come first.
 */
const SABOTAGES: readonly (readonly [Control, readonly Reliance[]])[] = [
  ['droppedEvents', ['watches']],
  ['lostUpdates', ['updates']],
  ['lostEphemerals', ['ephemerals']],
  ['lostCreates', ['creates']],
  ['doubledWrites', ['sequences', 'updates']],
  ['trees', ['rivals', 'reads']],
  ['staleReads', ['reads']],
  // The user's code may set its deadline only after its first watch event.
  ['droppedLaterEvents', ['watches']],
  ['doubledEvents', ['watches']],
  ['phantomZnodes', ['lookups']],
  ['droppedAnswers', ['deadlines']],
  ['unfenced', ['rivals']],
  ['repeatedNumbers', ['sequences', 'updates', 'uniqueness']],
  ['lostParents', ['creates']],
  ['refusedWrites', ['updates', 'creates', 'ephemerals']],
  // Code that polls survives dropped events and stale reads, and only `emptyReads` hides the test's initial data.
  ['emptyReads', ['reads']],
  ['lastingEphemerals', ['ephemerals']],
];

/**
 * The deliberate defects (sabotages) that ordinary faults can cause too: an expiry deletes ephemerals, and a sequential
 * create that is repeated after a lost answer takes effect twice. A test that passes with one of these defects also
 * misses real bugs of that kind.
 */
const LIFELIKE: readonly (readonly [Control, Reliance])[] = [
  ['lostEphemerals', 'ephemerals'],
  ['doubledWrites', 'sequences'],
];

const lifelikeFor = (reliance: readonly Reliance[]): readonly Control[] =>
  LIFELIKE.flatMap(([sabotage, need]) => (reliance.includes(need) ? sabotage : []));

export const missedLifelike = (trials: readonly Trial[], reliance: readonly Reliance[]): readonly Trial[] =>
  trials.filter((one) => one.noticedBy?.length === 0 && lifelikeFor(reliance).includes(one.sabotage));

/** Zabsim applies these checks to all user code, whether or not the test asks for them. */
const UNASKED: readonly string[] = ['code-survives', 'code-progresses'];

/** The names of the checks that the test has asked for. */
const statedChecks = (parts: Parts): readonly string[] =>
  parts.flatMap(({ kind, name, remark }) =>
    kind === 'check' && !remark && !UNASKED.includes(name) ? name : [],
  );

/** Matches an error of ZooKeeper as the client libraries word it, such as `-101 no node` or `NO_NODE[-101]`. */
const ERROR_OF_ZOOKEEPER = /(?<![\w-])-1[012]\d\b|KeeperException/;
/** Matches the errors with which JavaScript and Java stumble over a value that isn't there. */
const MISSING_VALUE =
  /Cannot read properties of|Cannot destructure|is not iterable|(?:NullPointer|IndexOutOfBounds|NoSuchElement|NumberFormat)Exception/;

/**
 * These sabotages keep znodes from being created, so any check that reads one crashes. Such a crash counts as noticing
 * the sabotage only if the user's code updates no znodes.
 */
const LEAVE_NO_ZNODE: readonly Control[] = ['lostParents', 'refusedWrites'];

/** No code is expected to keep working under these sabotages, so a crash or a hang shows nothing. */
const STOP_ANY_CODE: readonly Control[] = ['refusedWrites', 'emptyReads', 'lastingEphemerals'];

/**
 * Whether this failed check or expectation means that the test has noticed what Zabsim broke on purpose (`sabotage`).
 * The user's code then often hangs, or crashes on a missing znode. That does not show that the test checks anything, so
 * it does not count. An error that the code throws on purpose is an assertion, and counts.
 */
function notices(
  { kind, name, isCrash, why = '' }: PartOutcome,
  sabotage: Control,
  basis: SabotageBasis,
): boolean {
  if (kind !== 'check') return kind === 'expectation';
  if (!UNASKED.includes(name))
    return (
      !LEAVE_NO_ZNODE.includes(sabotage) || !MISSING_VALUE.test(why) || !basis.reliance.includes('updates')
    );
  if (STOP_ANY_CODE.includes(sabotage)) return false;
  // Code exits when a request fails. Useless locks fail no request, so an exit there is an assertion.
  if (isCrash && !isIsolation(sabotage)) return false;
  return name === 'code-survives' && !ERROR_OF_ZOOKEEPER.test(why) && !MISSING_VALUE.test(why);
}

function trialOf(sabotage: Control, outcomes: Parts, basis: SabotageBasis): Trial {
  if (outcomes.length === 0) return { sabotage };
  const failed = outcomes.filter((part) => part.outcome === 'failed' && notices(part, sabotage, basis));
  return { sabotage, noticedBy: failed.map(({ name }) => name) };
}

const noticersIn = (trials: readonly Trial[]): readonly string[] =>
  trials.flatMap(({ noticedBy = [] }) => noticedBy);

/** The checks that the test has asked for, and that have failed in none of the runs with a deliberate defect. */
export const unmovedChecks = (parts: Parts, trials: readonly Trial[]): readonly string[] =>
  statedChecks(parts).filter((name) => !noticersIn(trials).includes(name));

/** Whether the test, and each check that it has asked for, has failed in some run with a deliberate defect. */
const isProven = (parts: Parts, trials: readonly Trial[]): boolean =>
  noticersIn(trials).length > 0 && unmovedChecks(parts, trials).length === 0;

/**
 * Turns each run with locks disabled in which the test has failed into a `Trial`, as if it had been a sabotage. Those
 * runs lack the user's own checks, so only the failure of a built-in check counts.
 */
export const trialsOfControls = (basis: SabotageBasis): readonly Trial[] =>
  [...basis.controls]
    .map(([control, outcomes]) =>
      trialOf(
        control,
        outcomes.filter(({ name }) => isBuiltIn(name)),
        basis,
      ),
    )
    .filter((trial) => noticersIn([trial]).length > 0);

/**
 * Makes one run for each deliberate defect (sabotage) that fits the user's code, until `isProven` holds. It
 * then still tries the `LIFELIKE` ones. `make` returns no parts for a run that does not end.
 */
export async function trySabotages(
  basis: SabotageBasis,
  make: (sabotage: Control) => Promise<Parts>,
): Promise<readonly Trial[]> {
  const trials = [...trialsOfControls(basis)];
  for (const [sabotage, needs] of SABOTAGES) {
    const isOwed = lifelikeFor(basis.reliance).includes(sabotage);
    if (!isOwed && isProven(basis.parts, trials)) continue;
    const fits = needs.some((need) => basis.reliance.includes(need));
    if (fits && trials.every((trial) => trial.sabotage !== sabotage))
      trials.push(trialOf(sabotage, await make(sabotage), basis));
  }
  return trials;
}

export const mayNoticeNothing = (reliance: readonly Reliance[]): boolean =>
  reliance.includes('timeouts') || reliance.includes('progress');

/**
 * Whether the test has passed in every run with a deliberate defect, and so cannot fail. A test of a timeout is exempt,
 * because its code has to be on time whatever ZooKeeper does, and so is one that says `testsProgress`. Nor does a test
 * need a sabotage if its clients were seen to compete for a section: each sabotage may stop them before they get there.
 */
export const noticesNothing = (trials: readonly Trial[], { parts, reliance }: SabotageBasis): boolean =>
  !mayNoticeNothing(reliance) &&
  !testsExclusion(parts) &&
  trials.every(({ noticedBy }) => noticedBy?.length === 0);
