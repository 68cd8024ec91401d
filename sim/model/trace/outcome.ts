import { assert } from '../../../protocol/assert.ts';
import {
  type UnknownVersion,
  unknownVersionsIn,
  whyUntested,
} from '../../../protocol/release/unknown-releases.ts';

/** The result of a run, or of one part of it, such as a promise or an expectation. See `sim/run/outcomes.ts`. */
export type Outcome = 'held' | 'notTested' | 'failed';

/** The figure that shows that something was tested: a count of events or comparisons, or a length of time. */
export type Measured = ({ readonly count: number } | { readonly ms: number }) & { readonly atMs?: number };

/** An outcome with its reason. `held` requires a `witness`, so nothing counts as tested by default. */
export type Decision =
  | {
      readonly outcome: 'held';
      /** What the run has shown, as a clause: `the longest was 0.4 s, at 5.0 s`. */
      readonly witness: string;
      readonly measured: Measured;
      readonly why?: undefined;
    }
  | {
      readonly outcome: 'notTested' | 'failed';
      /** Why it has failed or was not tested, as a clause. */
      readonly why: string;
      readonly witness?: undefined;
    };

export function held(witness: string, measured: Measured): Decision {
  if ('count' in measured) assert(measured.count > 0, `a witness rests on nothing: ${witness}`);
  return { outcome: 'held', witness, measured };
}

export const notTested = (why: string): Decision => ({ outcome: 'notTested', why });
export const failed = (why: string): Decision => ({ outcome: 'failed', why });

export type PartOutcome = Part & Decision;

/** The outcome for one critical section, fenced resource or deadline of a check. See subjects.ts. */
export type SubjectOutcome = Subject & Decision;

/**
 * What a test can state about itself.
 * - `group`: these names of sections, resources or deadlines share one outcome.
 * - `needsNoRival`: no second client has to compete for these names.
 * - `mayBeShort`: the work in these sections is always short, so no search stretches it.
 * - `testsProgress`: the test only shows that the code keeps working, so it need not notice a sabotage.
 */
export type Intent = 'group' | 'needsNoRival' | 'mayBeShort' | 'testsProgress';

interface Subject extends Judged {
  /** What the test has stated about the subject's names, if anything. */
  readonly stated?: readonly Intent[] | undefined;
}

interface Part extends Judged {
  /**
   * - `promise`: a promise of ZooKeeper.
   * - `check`: a promise or a check of user code.
   * - `expectation`, `fault`: as the scenario has written it.
   * - `clients`: what the clients must do, so that the run tests anything.
   * - `probe`: a probe of the supervisor that is not simulated. It never holds.
   * - `setting`: stated credentials, the `tls` or `sasl` of a client, or that between real servers, which the run has
   *   not used. It never holds.
   * - `harm`: harm after a fault outside the fault model, or an unfinished rollout or start, which the scenario does
   *   not expect. It always fails.
   * - `release`: a version of ZooKeeper that Zabsim doesn't know. It's never tested, and neither is the whole run.
   */
  readonly kind:
    | 'promise'
    | 'check'
    | 'expectation'
    | 'fault'
    | 'probe'
    | 'setting'
    | 'defect'
    | 'clients'
    | 'harm'
    | 'release';
  readonly subjects?: readonly SubjectOutcome[];
  /** The entry of `expect` that would accept this harm. */
  readonly exception?: string;
  /** Only in a control run of Java code: the check failed because a process exited, and nothing was thrown. */
  readonly isCrash?: true;
  /** The name of a client, if this part says that Zabsim doesn't simulate how that client finds its servers. */
  readonly lookupsOf?: string;
  /** This part says that every expectation ends before the first fault, so nothing watches what the faults do. */
  readonly isUnwatched?: true;
}

interface Judged {
  readonly name: string;
  /** This part or subject was not tested, but the user had not asked for it. So the run's outcome does not change. */
  readonly remark?: true | undefined;
  /** Why this pass may prove little, such as a partition that no packet met. It fails only a strict run. */
  readonly doubt?: string | undefined;
  /** What to do about the `doubt`. Only a fault that fired but did little has it, such as a very short pause. */
  readonly advice?: string | undefined;
  readonly lacks?: Lack | undefined;
  /** The check has also held in a control run, in which no lock could work. */
  readonly needsNoLock?: true;
  /**
   * In a summary of many runs, `runs` of them had this outcome, and run number `index` is shown. It is the first of
   * them, or for a limit the closest to the limit.
   */
  readonly index?: number;
  readonly runs?: number;
  /** Only in a summary of runs that had control runs: their number, and `rankOf` this outcome before they were made. */
  readonly controls?: { readonly runs: number; readonly rankBefore: number };
}

/**
 * Why a run has not tested `mutual-exclusion` or `only-once`. Control runs need to know this.
 * - `rival`: only one client entered the section. A control run can show that another client wanted it too, and was
 * kept out. For `only-once`, each name got only one value.
 * - `meeting`: two clients entered, and neither had to wait for the other.
 */
export type Lack = 'rival' | 'meeting';

/** The parts that the user has asked for, and that were not tested. */
export const untestedIn = (parts: readonly PartOutcome[]): readonly PartOutcome[] =>
  parts.filter(({ outcome, remark }) => outcome === 'notTested' && remark === undefined);

/** The harm that the user has not expected. */
export const harmIn = (parts: readonly PartOutcome[]): readonly PartOutcome[] =>
  parts.filter(({ kind }) => kind === 'harm');

/** Whether the part passes with a doubt: a fault had no effect, or a real client may find other servers. */
export const isDoubt = ({ lookupsOf, remark, doubt }: PartOutcome): boolean =>
  doubt !== undefined || (lookupsOf !== undefined && remark === true);

export const hasFailure = (parts: readonly PartOutcome[]): boolean =>
  parts.some(({ outcome }) => outcome === 'failed');

/** The outcome of a version that Zabsim doesn't know. No line in a scenario can accept it. */
export const releasePart = (unknown: UnknownVersion): PartOutcome => ({
  kind: 'release',
  name: unknown.version,
  ...notTested(whyUntested(unknown)),
});

/** The unknown versions that these outcomes name. */
export const unknownVersionsAmong = (parts: readonly PartOutcome[]): readonly UnknownVersion[] =>
  unknownVersionsIn(parts.filter(({ kind }) => kind === 'release').map(({ name }) => name));

/**
 * Returns the worst outcome of the parts. An untested part counts only if the user has asked for it. With an unknown
 * release, even a failure only describes the release that ran in its place.
 */
export function worstOutcome(parts: readonly PartOutcome[]): Outcome {
  if (parts.some(({ kind }) => kind === 'release')) return 'notTested';
  if (hasFailure(parts)) return 'failed';
  return untestedIn(parts).length > 0 ? 'notTested' : 'held';
}

/** When many runs are summarized, the outcome with the highest rank wins. */
const RANKS: Readonly<Record<Outcome, number>> = { notTested: 0, held: 2, failed: 3 };

/**
 * An untested run that lacks only a rival outranks other untested runs, since a control run can show the rival. A run
 * that has held with a doubt gives way to one without.
 */
export function rankOf({ outcome, lacks, doubt }: SubjectOutcome): number {
  if (lacks === 'rival') return RANKS.notTested + 1;
  return doubt === undefined ? RANKS[outcome] : RANKS[outcome] - 0.5;
}
