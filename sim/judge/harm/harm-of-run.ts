/** Decides what each violated promise meant for users, from its rules and from what else the run shows. */
import type { Checker } from '../checkers/checker.ts';
import { isPromise } from '../checkers/promise-names.ts';
import { wasOnlyTried } from '../checkers/promises/crash-recovery.rules.ts';
import { userMessage } from '../checkers/user-code/messages.ts';
import { wordsFor } from '../checkers/words.ts';
import { counted } from '../../kernel/numbers.ts';
import { toMs } from '../../kernel/time.ts';
import { CAUSES } from '../../model/catalogues/causes.ts';
import { REMEDIES } from '../../model/catalogues/remedies.ts';
import { type Meaning, worstOf } from '../../model/catalogues/harm.ts';
import { MAX_STARTUP_MS, type Outage, type PromiseResult, type RunResult } from '../../model/trace/result.ts';
import { type Consequence, consequenceOf, LOST_BY_LEADER, SEPARATE_QUORUMS } from './consequences.ts';

export interface RunEvidence {
  readonly checkers: readonly Checker[];
  /** The number of acknowledged writes that a later leader did not have. */
  readonly lostWrites: number;
  /** Two histories contradict each other, so the checkers have stopped comparing answers with the history. */
  readonly isForked: boolean;
  /** No quorum can start any more, so no leader has shown which writes are left. */
  readonly cannotRecover: boolean;
  readonly outages: readonly Outage[];
  readonly splitBrains?: RunResult['splitBrains'];
}

/**
 * An outage that begins so soon after a violation may be its result: a server that gives up its role first closes its
 * connections, and the other side has to notice.
 */
const FOLLOWS_WITHIN_MS = 1000;

/** The same promises with `harm` and `meaning` for those that were violated, and the lost writes if they are known. */
export function withHarm(
  promises: readonly PromiseResult[],
  run: RunEvidence,
): Pick<RunResult, 'promises' | 'harm' | 'lostWrites'> {
  const meanings = new Map(
    run.checkers.map((checker) => [checker.name, withOrigin(meaningOf(checker, run), checker)]),
  );
  const harm = worstOf([...meanings.values()].flatMap((meaning) => meaning ?? []))?.harm;
  return {
    promises: promises.map((promise) => withSetting({ ...promise, ...meanings.get(promise.name) })),
    ...(harm !== undefined && { harm }),
    ...((run.lostWrites > 0 || showsNoLoss(run)) && { lostWrites: run.lostWrites }),
  };
}

/** Makes the first letter lower case, so that the sentence can continue another one. */
const continued = (sentence: string): string => sentence.replace(/^./, (first) => first.toLowerCase());

const withSetting = (promise: PromiseResult): PromiseResult =>
  promise.givenUpBy !== 'forceSync=no'
    ? promise
    : {
        ...promise,
        meaning: `${promise.meaning ?? ''} With forceSync=no, ${continued(CAUSES.noFsync.meaning)} ${REMEDIES.forceSync.action}.`,
      };

const BLAMES_MODEL = "This is a mistake in Zabsim's model of ZooKeeper, and says nothing about real servers.";

/** Adds what the first contradiction tells: that the model is to blame, and the message of the user's code. */
function withOrigin(meaning: Meaning | undefined, { contradictions: [first] }: Checker): Meaning | undefined {
  if (meaning === undefined || first === undefined) return meaning;
  const message = userMessage(first.violation, wordsFor(first.naming));
  return {
    ...meaning,
    ...(first.violation.isOfStep && { meaning: `${BLAMES_MODEL} ${meaning.meaning}` }),
    ...(message !== undefined && { message }),
  };
}

const consequencesOf = ({ name, violations }: Checker): readonly Consequence[] =>
  [...violations.keys()].flatMap((rule) => consequenceOf(name, rule) ?? []);

function meaningOf(checker: Checker, run: RunEvidence): Meaning | undefined {
  if (checker.violations.size === 0) return undefined;
  const [first] = consequencesOf(checker);
  if (first === undefined) return { harm: 'unknown', meaning: "A check of the clients' code failed." };
  const own = directHarm([checker], run);
  if (own !== undefined) return own;
  const { harm, meaning } = indirectHarm(checker, run);
  return { harm, meaning: `${(isOfSplitBrain(checker, run) ? SEPARATE_QUORUMS : first).text} ${meaning}` };
}

function isOfSplitBrain(checker: Checker, { splitBrains = [] }: RunEvidence): boolean {
  const [atMs = 0] = timesOf(checker);
  const isThen = splitBrains.some(({ fromMs, toMs = Infinity }) => fromMs <= atMs && atMs <= toMs);
  return isThen && checker.name === 'quorum-commits';
}

/** The worst harm that a violation of these checkers does to clients directly, such as a wrong answer. */
function directHarm(checkers: readonly Checker[], { lostWrites }: RunEvidence): Meaning | undefined {
  const textOf = (consequence: Consequence): string =>
    consequence === LOST_BY_LEADER && lostWrites > 0
      ? `The servers went on without ${counted(lostWrites, 'write')} that had been acknowledged to clients.`
      : consequence.text;
  return worstOf(
    checkers
      .flatMap(consequencesOf)
      .flatMap((one) => (one.harm === undefined ? [] : [{ harm: one.harm, meaning: textOf(one) }])),
  );
}

/** The harm of a violation between servers. It is `none` only if the run shows that clients noticed nothing. */
function indirectHarm(checker: Checker, run: RunEvidence): Meaning {
  const timesMs = timesOf(checker);
  const [firstMs = 0] = timesMs;
  const harmful = ofZooKeeper(run).filter((other) => directHarm([other], run) !== undefined);
  // A recovery that only an inspection tried has harmed nobody, but its defect may be behind the other failures.
  if (harmful.length > 0 && [...checker.violations.keys()].every(wasOnlyTried))
    return { harm: 'unknown', meaning: 'The run has other failures too.' };
  const later = harmful.filter((other) => timesOf(other).some((atMs) => atMs >= firstMs));
  const harm = directHarm(later, run);
  if (harm !== undefined) return { ...harm, meaning: `Then ${continued(harm.meaning)}` };
  if (harmful.length > 0) return { harm: 'unknown', meaning: 'Another promise had broken earlier.' };
  if (!showsNoLoss(run))
    return { harm: 'unknown', meaning: 'The run does not show whether writes were lost.' };
  const intact = 'No acknowledged write was lost, and no client got a wrong answer';
  if (!consequencesOf(checker).some(({ interrupts }) => interrupts))
    return { harm: 'none', meaning: `${intact}.` };
  const outages = run.outages
    .filter((outage) => !isUsualStart(outage))
    .filter((outage) => timesMs.some((atMs) => isNear(outage, atMs)));
  if (outages.some(({ ensemble }) => ensemble))
    return {
      harm: 'serviceDown',
      meaning: `${intact}, but Zabsim measured a write outage around that time.`,
    };
  if (outages.length > 0)
    return {
      harm: 'unknown',
      meaning: `${intact}. At least one client had an outage around that time.`,
    };
  return { harm: 'none', meaning: `${intact}. Zabsim measured no outage at that time.` };
}

/** The times of all violations, in ms. The list begins with the earliest one, but is not sorted. */
const timesOf = ({ violations }: Checker): readonly number[] => [...violations.values()].flat().map(toMs);

/** Whether the outage covers `atMs` or begins soon after. One without `toMs` ends when the clients stop. */
const isNear = ({ fromMs, ms, toMs = fromMs + ms }: Outage, atMs: number): boolean =>
  fromMs <= atMs + FOLLOWS_WITHIN_MS && atMs <= toMs;

/**
 * The first start of the ensemble is listed as an outage if the fault phase ends before it. That is no harm, because
 * the same start would be no outage in a longer fault phase.
 */
const isUsualStart = ({ fromMs, ms }: Outage): boolean => fromMs === 0 && ms <= MAX_STARTUP_MS;

const ofZooKeeper = ({ checkers }: RunEvidence): readonly Checker[] =>
  checkers.filter(({ name }) => isPromise(name));

function showsNoLoss(run: RunEvidence): boolean {
  const isInDoubt = (checker: Checker): boolean =>
    checker.undecided !== undefined ||
    consequencesOf(checker).some(({ harm, mayHideLoss }) => harm === 'dataLost' || mayHideLoss);
  return run.checkers.length > 0 && !run.isForked && !run.cannotRecover && !ofZooKeeper(run).some(isInDoubt);
}
