/** Turns the result of a run into its ranked findings. */
import { ignoredRulesText } from '../run/outcome-text.ts';
import { unknownReleaseFindings } from './unknown-release.ts';
import { assert } from '../../../protocol/assert.ts';
import { isHandWritten } from '../../../sim/model/plan/plan.ts';
import {
  PROMISES_ON_CLIENTS,
  PROMISES_ON_WRITES,
  isPromise,
  promiseWords,
} from '../../../sim/judge/checkers/promise-names.ts';
import { counted, duration, grouped } from '../../../sim/kernel/numbers.ts';
import { mayWrite } from '../../../sim/model/plan/steps.ts';
import { harmIn, hasFailure, unknownVersionsAmong, untestedIn } from '../../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { areCallsTelling, unrepeatableText } from '../explanations/java-evidence-text.ts';
import { storyOf } from './pass-story.ts';
import { outagesText } from '../metrics/outages-text.ts';
import { overloadText } from '../metrics/overload-text.ts';
import { sideEffectsText } from '../run/summary-text.ts';
import {
  absentFailureCautions,
  caution,
  exceptionTexts,
  gapCautions,
  javaCautions,
  remarkFindings,
  uncontrolledCautions,
  untestedFindings,
} from './cautions.ts';
import { expectationFindings, placeOfExpectation } from './expectation-findings.ts';
import { withoutExplainedSteps, withoutNamedFaults } from './explained-steps.ts';
import { type Finding, firstLines, isFailure, ranked, subjectsOf, withFailingDoubt } from './finding.ts';
import { promiseFindings } from './promise-findings.ts';
import { faultsText, reproducedIn, type Run } from './reasons.ts';
import { expectsLostPromise, type HarmFinding, harmsOf, type WholeRun } from './harms.ts';

export type Findings = readonly [Finding, ...Finding[]];

/** With `isOneOfMany`, what was not tested is left out, because another run of the series may have tested it. */
export function runFindings(run: WholeRun, isOneOfMany = false): Findings {
  const { plan, result } = run;
  const violations = violationsOf(run);
  const failures = violations.filter(isFailure);
  // Beside the failure of a generated or recorded plan, harm and untested parts are not reported: generated faults are
  // meant to hurt, and shrinking cuts a run off in the middle.
  const isBeside =
    (failures.length > 0 || absentFailureCautions(plan, result).length > 0) && !isHandWritten(plan);
  // The history of a failed check has the faults and lost sessions before it, and what came later explains nothing.
  const hasHistory = failures[0]?.history !== undefined && harmIn(result.outcomes).length === 0;
  const expectsAll = expectsLostPromise(run) && harmIn(result.outcomes).length === 0;
  const voided = violations
    .filter((finding) => !isFailure(finding))
    .map((finding) => ({
      ...finding,
      isExpected: expectsAll || expectsLostPromise(run, subjectsOf(finding)),
    }));
  // If the scenario expects a promise not to hold, the harm that follows counts as expected too. So does the harm of
  // the faults with which the scenario of a known defect provokes it.
  const following = (isBeside || hasHistory ? [] : harmsOf(run)).map((harm) =>
    expectsAll || isSpared(run) ? { ...harm, isExpected: true } : harm,
  );
  const harms = [...voided, ...following];
  // A failure may be the reason why something was not tested, so that finding then gets no advice.
  const besideFailures = (one: Finding): Finding => (failures.length > 0 ? { ...one, next: [] } : one);
  const untested = withoutNamedFaults(
    withoutExplainedSteps(untestedIn(result.outcomes), failures, plan),
    [...failures, ...harms],
    result,
  );
  const findings = ranked([
    ...unknownReleaseFindings(unknownVersionsAmong(result.outcomes)),
    ...withHarms(
      failures,
      harms.filter((harm) => !harm.isExpected),
      result,
    ),
    // User code that has failed does not reach its other checks, so they are not reported as untested.
    ...(isOneOfMany || isBeside || result.promises.some(({ message }) => message !== undefined)
      ? []
      : untestedFindings(untested, plan, result.notShown).map(besideFailures)),
    ...(isOneOfMany || isBeside ? [] : remarkFindings(result.outcomes, plan)),
    ...cautionsOf(run),
  ]);
  const [first, ...others] = result.failsStrict
    ? withFailingDoubt(findings)
    : withRecordedFirst(findings, run);
  // A harm is not listed as expected if one expectation allows it, but another one fails the run for it.
  const failedFor = failures.flatMap(subjectsOf);
  const expected = harms.filter((harm) => harm.isExpected && !failedFor.includes(harm.subject));
  if (first === undefined) return [passOf(run, expected)];
  assert(failures.length === 0 || isFailure(first), 'the report of a failed run begins with a failure');
  // A warning about what wasn't tested makes more sense beside the faults, unless a harm's chain shows them anyway.
  const needsFaults =
    ['notShown', 'notTested', 'caution'].includes(first.kind) &&
    result.faults.length > 0 &&
    !run.hasDetails &&
    findings.every(({ links = [] }) => links.length === 0);
  const also = [
    ...(first.also ?? []),
    ...overloadText(result.overloads),
    ...expectedTexts(expected),
    ...(needsFaults ? [faultsText(run), ...outagesText(plan, result).slice(0, 1)] : []),
  ];
  return [{ ...first, also, expectedHarm: expectedTexts(expected)[0] }, ...others];
}

/** Moves the recorded failure to the front, so that a replay begins like the first report of that failure. */
function withRecordedFirst(findings: readonly Finding[], run: Run): readonly Finding[] {
  const subject = reproducedIn(run);
  const isRecorded = (finding: Finding): boolean =>
    finding.kind === 'unknownRelease' ||
    (subject !== undefined && isFailure(finding) && subjectsOf(finding).includes(subject));
  return findings.toSorted((a, b) => Number(isRecorded(b)) - Number(isRecorded(a)));
}

/**
 * The promises and expectations that have not held. An expectation of a promise belongs to the finding of that promise.
 */
export function violationsOf(run: Run): Finding[] {
  const ofPromises = promiseFindings(run).map((finding): Finding => {
    const expectations = (run.plan?.expectations ?? []).filter(
      (expectation, index) =>
        run.result.expectations[index]?.met === false &&
        expectation.kind === 'promise' &&
        expectation.is === 'kept' &&
        subjectsOf(finding).includes(expectation.promise),
    );
    const [expectation] = expectations;
    if (expectation === undefined) return finding;
    const covers = [...(finding.covers ?? []), ...expectations.map(({ text }) => text)];
    const { place, note } = finding.place === undefined ? placeOfExpectation(expectation, run) : {};
    const notes = [finding.note, note].filter(Boolean).join(', ');
    return {
      ...finding,
      kind: 'failed',
      covers,
      ...(place !== undefined && { place, note: notes }),
      also: [`The run missed \`${expectation.text}\`.`],
    };
  });
  const told = ofPromises.flatMap(subjectsOf);
  return ranked([
    ...ofPromises,
    ...expectationFindings(run).filter(({ subject }) => !told.includes(subject)),
  ]);
}

/** Merges all harms into the first failure, or else the first harm. Serious harm, such as lost data, stays apart. */
function withHarms(
  failures: readonly Finding[],
  harms: readonly HarmFinding[],
  result: RunResult,
): Finding[] {
  const told = new Set(failures.flatMap(subjectsOf));
  const uncovered = ranked(
    harms.filter(({ subject }) => !told.has(subject)).map((harm): Finding => ({ kind: 'harm', ...harm })),
  );
  const serious = harmIn(result.outcomes);
  const hasSeriousHarm =
    serious.length > 0 &&
    result.promises.every(({ name, voidedBy }) => voidedBy === undefined || !told.has(name));
  const [main, ...rest] = hasSeriousHarm ? uncovered : [...failures.slice(0, 1), ...uncovered];
  if (main === undefined) return [...failures];
  const failedAtMs = result.promises.find(({ name }) => name === main.subject)?.atMs;
  const texts = rest.map((one) =>
    datedText(harms.find(({ subject }) => subject === one.subject) ?? one, failedAtMs),
  );
  const joined = {
    ...main,
    covers: [...(main.covers ?? []), ...rest.map(({ subject }) => subject)],
    also: [...(rest.length === 0 ? [] : [texts.join(' ')]), ...(main.also ?? [])],
  };
  if (!hasSeriousHarm) return [joined, ...failures.slice(1)];
  return [
    ...failures,
    { ...joined, kind: 'failed', next: [...exceptionTexts(serious), ...(main.next ?? [])] },
  ];
}

/** A harm with its time, so that nobody takes a consequence of the failure for its cause. */
function datedText({ what, began }: Pick<HarmFinding, 'what' | 'began'>, failedAtMs = Infinity): string {
  if (began === undefined) return what;
  const [words, atMs] = began;
  const isLater = atMs > failedAtMs && duration(atMs) !== duration(failedAtMs);
  return `${what.replace(/\.$/, '')} (${words} ${duration(atMs)}${isLater ? ', after the failure' : ''}).`;
}

const cautionsOf = ({ plan, result, ofOtherSeeds }: WholeRun): Finding[] => [
  ...(ofOtherSeeds && result.verdict === 'kept' ? [ofOtherSeeds] : absentFailureCautions(plan, result)),
  ...javaCautions(result),
  ...unrepeatableText('The run', result.javaClients ?? {}, true).map((text) => caution(text)),
  ...(areCallsTelling(result) ? uncontrolledCautions(result) : []),
  ...gapCautions(result),
];

const expectedTexts = (harms: readonly HarmFinding[]): string[] =>
  harms.length === 0 ? [] : [`Within the expectations: ${harms.map(({ what }) => what).join(' ')}`];

function passOf(run: WholeRun, expected: readonly HarmFinding[]): Finding {
  const { result } = run;
  assert(!hasFailure(result.outcomes), 'each failed promise, check or expectation has a finding');
  const [main] = expected;
  const { links, why, wait, also = [] } = main ?? storyOf(run);
  return {
    kind: 'held',
    subject: 'the run',
    covers: expected.map(({ subject }) => subject),
    what: [
      ...sparedTexts(run),
      ...heldTexts(result),
      ...(main ? expectedTexts(expected) : intactTexts(run)),
    ].join(' '),
    expectedHarm: expectedTexts(expected)[0],
    links,
    why,
    wait,
    waitTitle: main?.waitTitle,
    trials: main?.trials,
    also: [
      ...overloadText(result.overloads),
      ...(run.hasDetails ? [] : sideEffectsText(run)),
      ...also,
    ].filter((text) => why?.includes(text) !== true),
    evidence: [...(main?.evidence ?? []), ...firstLines(witnessTexts(run))],
  };
}

/** Whether this is the scenario of a known defect, and no promise has failed. */
const isSpared = ({ plan, result }: WholeRun): boolean =>
  plan.history !== undefined &&
  result.promises.every(({ kept }) => kept) &&
  harmIn(result.outcomes).length === 0;

function sparedTexts(run: WholeRun): readonly string[] {
  const { issue, breaks } = run.plan.history ?? {};
  if (!isSpared(run) || breaks === undefined || !isPromise(breaks)) return [];
  return [`${issue} has not struck: ${promiseWords(breaks)} was kept.`];
}

/** Says what shows that each check of user code was tested. Expectations are omitted, as the user wrote them. */
const witnessTexts = ({ result }: WholeRun): string[] =>
  result.outcomes.flatMap(({ kind, name, witness }) =>
    kind === 'check' && witness ? `${name}: ${witness}` : [],
  );

function heldTexts({ outcomes }: RunResult): string[] {
  const countOf = (wanted: string): number =>
    outcomes.filter(({ kind, witness }) => kind === wanted && witness).length;
  const met = countOf('expectation');
  const checks = countOf('check');
  const all = outcomes.filter(({ kind }) => kind === 'expectation').length;
  return [
    ...(met === 0 ? [] : [`${grouped(met)} of ${counted(all, 'expectation')} met.`]),
    ...(checks === 0 ? [] : [`The code passed ${counted(checks, 'check')}.`]),
  ];
}

export const NOTHING_WRITTEN = 'No write was acknowledged, so the loss of writes was not tested.';

/** Whether a client has written, or might have. */
export const hasWriters = ({ plan, result }: WholeRun): boolean =>
  result.nothingWritten === undefined || plan.clients.some(mayWrite);

/**
 * The promises about writes or clients, if the scenario has none. Zabsim ends each run with a write of its own, so the
 * checkers count these promises as tested even without a client. That says nothing about the scenario.
 */
function promisesWithoutSubject(run: WholeRun): readonly string[] {
  if (hasWriters(run)) return [];
  return run.plan.clients.length > 0 ? PROMISES_ON_WRITES : [...PROMISES_ON_WRITES, ...PROMISES_ON_CLIENTS];
}

/** Says that the data are intact only if the checkers have shown it, and speaks of writes only if there are writers. */
function intactTexts(run: WholeRun): string[] {
  const { lostWrites, promises, nothingWritten, operations } = run.result;
  if (!promises.every(({ kept }) => kept)) return [];
  if (lostWrites !== 0) return ['No promise was broken.'];
  const hasRightAnswers = operations.ok > 0 && promises.every(({ knownGap }) => knownGap === undefined);
  if (nothingWritten)
    return [
      hasRightAnswers ? 'No client got a wrong answer.' : 'No promise was broken.',
      ...(hasWriters(run) ? [NOTHING_WRITTEN] : []),
    ];
  return [`No lost writes${hasRightAnswers ? ' or wrong answers' : ''}.`];
}

/** The closing sentences of a report: which promises and checks have held, unless the findings already say so. */
export function balanceText(run: WholeRun, [first]: Findings): string {
  const { result } = run;
  const withoutSubject = promisesWithoutSubject(run);
  const promises = result.outcomes.filter(({ kind }) => kind === 'promise');
  const relevant = promises.filter(({ name }) => !withoutSubject.includes(name));
  const kept = relevant.filter(({ outcome }) => outcome === 'held').length;
  const missed = new Set(result.promises.flatMap((promise) => (promise.kept ? [] : promise.name)));
  const idle = relevant.filter(({ name, outcome }) => outcome === 'notTested' && !missed.has(name));
  const other = promises.some(({ name }) => missed.has(name)) ? 'other ' : '';
  const untested = idle.length === 0 || isFailure(first) ? '' : `, ${idle.length} not tested`;
  const hasPassed = first.kind !== 'held' && !isFailure(first);
  // The headline of a plain pass has said it already. That of a pass with expected harm has no room for it.
  const hasSaidIntact = first.kind === 'held' && first.expectedHarm === undefined;
  return [
    ...(hasPassed ? ['The run passed.'] : []),
    ...(hasSaidIntact ? [] : intactTexts(run)),
    ...(kept === 0 ? [] : [`${counted(kept, `${other}promise`)} kept${untested}.`]),
    ...(run.plan.ignoredRules ? [ignoredRulesText(run.plan.ignoredRules)] : []),
  ].join(' ');
}
