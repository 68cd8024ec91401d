/** Turns the report of a campaign into its ranked findings. */
import { isAllowed } from '../../../scenarios/fuzz/kinds/judge.ts';
import { unknownReleaseFindings } from './unknown-release.ts';
import { countedOf, unknownVersionsOfCampaign } from '../../../scenarios/fuzz/kinds/verdict.ts';
import { expectationIn } from '../../../scenarios/explain/replay/failures.ts';
import type { RunError } from '../../../scenarios/fuzz/campaign/campaign-totals.ts';
import {
  isEarlier,
  type Regression,
  type ReportedError,
  type ReportedFailure,
} from '../../../scenarios/fuzz/campaign/report.ts';
import { buildWith } from '../../../scenarios/fuzz/campaign/stored-fields.ts';
import { seedOfRun } from '../../../scenarios/fuzz/strategies.ts';
import type { Attribution } from '../../../scenarios/stored/failures.ts';
import { bySeverity } from '../../../sim/model/catalogues/harm.ts';
import { counted, grouped } from '../../../sim/kernel/numbers.ts';
import { addedFaultsTexts, type UntestedRun, untestedRuns } from '../campaign/added-faults-text.ts';
import { inputFindings } from '../campaign/input-findings.ts';
import { libraryDefectTexts } from '../explanations/evidence-text.ts';
import { suspectsText, unrepeatableText } from '../explanations/java-evidence-text.ts';
import { partText } from '../run/outcome-text.ts';
import {
  codeOf,
  fuzzCommand,
  regressionCommand,
  type Repeat,
  repeatCommand,
  repeatOfToken,
  runOfFile,
} from '../run/reproduce.ts';
import { caution, exceptionTexts, javaCautions, remarkFindings, uncontrolledCautions } from './cautions.ts';
import { type Finding, firstLines, ranked, type Reasons, withFailingDoubt } from './finding.ts';
import { blameOf } from './defect-advice.ts';
import { whatBroke } from './promise-findings.ts';
import { chainReasons, withChain } from './chain-reasons.ts';
import { isStory } from '../../../sim/model/trace/chain.ts';
import { consequencesText } from '../explanations/story-text.ts';
import type { ShownCampaign } from '../campaign/shown-campaign.ts';

/** `isError` marks a run that has no verdict, because it threw, hung or ran out of memory. */
export type CampaignFinding = Finding & { readonly isError?: true };

export type Failure = ReportedFailure | Extract<Regression, { state: 'failing' }>;

/** A run without a verdict. The campaign has either generated it, or repeated it from a failure file. */
export type RunWithError = ReportedError | Extract<Regression, { state: 'troubled' }>;

/**
 * The new failures, and those of earlier campaigns that are still there, each with the worst first. An earlier one that
 * the campaign has found again counts once. Every report counts from these lists, so that all of them agree.
 */
export function failuresByAge(report: ShownCampaign): Record<'fresh' | 'earlier', readonly Failure[]> {
  const { failures, remembered } = report;
  const notFoundAgain = remembered
    .filter((old) => old.state === 'failing')
    .filter((old) => !failures.some(({ file }) => file === old.file));
  const all = [...failures, ...notFoundAgain].toSorted(bySeverity);
  return {
    fresh: all.filter((failure) => !isEarlier(failure, report)),
    earlier: all.filter((failure) => isEarlier(failure, report)),
  };
}

/** The new failures come first, because the reader has seen the others before. */
export function failuresOf(report: ShownCampaign): readonly Failure[] {
  const { fresh, earlier } = failuresByAge(report);
  return [...fresh, ...earlier];
}

export const errorsOf = ({ remembered, troubles }: ShownCampaign): readonly RunWithError[] => [
  ...remembered.filter((old) => old.state === 'troubled'),
  ...troubles,
];

/** One finding for each failure, and then one for each error. */
export const campaignFailures = (report: ShownCampaign): readonly CampaignFinding[] => [
  ...failuresOf(countedOf(report)).map((failure) => wholeFinding(failure, report)),
  ...errorsOf(report).map((error) => findingOfError(error, report)),
];

export function findingOfError(error: RunWithError, report: ShownCampaign): CampaignFinding {
  if ('state' in error)
    return errorFinding(error.file, errorText(error), {
      repeat: { command: regressionCommand(report, error) },
    });
  const text = report.real === undefined ? errorText(error) : `ended with an error\n${error.error ?? ''}`;
  return errorFinding(`run ${error.seed}`, text, {
    commands: error.file === undefined ? [] : [errorCommand(report, error)],
    repeat: { command: fuzzCommand({ ...report, index: error.index }) },
  });
}

/** Whether the stories of two failures begin with the same kind of violation and have the same known defects. */
const isSameMistake = (one: Failure, other: Failure): boolean =>
  isStory(one.chain) &&
  one.chain?.origin?.shape === other.chain?.origin?.shape &&
  one.brokenBy?.defects.join() === other.brokenBy?.defects.join();

/** Shortens a finding whose mistake another one has explained. It keeps its runs and the command that repeats it. */
const toldBefore = ({ kind, subject, what, runs, repeat }: Finding, why: string): Finding => ({
  ...{ kind, subject, what, runs, repeat },
  why: [why],
});

/** Whether one run has broken both promises, and nothing tells their causes apart. */
const isOfSameRun = (one: Failure, other: Failure): boolean =>
  isStory(one.chain) &&
  one.seed === other.seed &&
  one.brokenBy?.defects.join() === other.brokenBy?.defects.join();

/** All findings of a campaign. Each failure is shrunk separately, so two failures of one run are two findings. */
export function campaignFindings(report: ShownCampaign, isVerbose = false): readonly Finding[] {
  const failures = failuresOf(countedOf(report)).map((failure, _index, all) => {
    const finding = isVerbose ? wholeFinding(failure, report) : shortFinding(failure, report);
    const first = all.find((other) => other === failure || isSameMistake(other, failure));
    if (first !== undefined && first !== failure)
      return toldBefore(finding, `The same mistake as for ${first.promise} with the seed ${first.seed}.`);
    const ofRun = all.find((other) => other === failure || isOfSameRun(other, failure));
    return ofRun === undefined || ofRun === failure || isVerbose || !isStory(failure.chain)
      ? finding
      : toldBefore(finding, `The same run has broken ${ofRun.promise}. A replay tells this story too.`);
  });
  const others = ranked([...nonFailures(report, isVerbose), ...inputFindings(report)]);
  const errors = campaignFailures(report).filter(({ isError }) => isError);
  return [...failures, ...errors, ...(report.failsStrict ? withFailingDoubt(others) : others)];
}

/** A finding with all its evidence. Only a missed expectation needs its chain added: other evidence includes it. */
const wholeFinding = (failure: Failure, report: ShownCampaign): Finding =>
  expectationIn(failure) === undefined
    ? failureFinding(failure, report)
    : withChain(failureFinding(failure, report), failure.chain);

/** A finding for the short report. Its evidence is the ranked excerpt, which says more than the first lines do. */
function shortFinding(failure: Failure, report: ShownCampaign): Finding {
  const finding = failureFinding(failure, report);
  const { place, chain, clues, excerpt: evidence } = failure;
  const { lines = [] } = report.addon?.evidenceOf(failure) ?? {};
  // A story already contains the checker's evidence, so only the add-on's lines are kept beside it.
  const rest = evidence ?? (isStory(chain) ? firstLines(lines, 0, true) : undefined);
  return withChain(rest === undefined ? finding : { ...finding, place, evidence: rest }, chain, clues);
}

export function failureFinding(failure: Failure, report: ShownCampaign): Finding {
  const { promise: name, brokenBy, evidence, details, suspects = [], unexplained } = failure;
  const broken = { name, unexplained, ...(brokenBy && { brokenBy }), ...meaningOf(failure) };
  const isOfExpectation = expectationIn(failure) !== undefined;
  const seed = 'runs' in failure ? failure.seed : undefined;
  const blame: Reasons = isOfExpectation ? {} : blameOf(broken, { release: report.release, seed });
  const { why = [], lines = [] } = report.addon?.evidenceOf(failure) ?? {};
  return {
    kind: 'failed',
    subject: subjectOf(failure),
    what:
      failure.headline ??
      (isOfExpectation ? `A run missed \`${expectationIn(failure)}\`.` : whatBroke(broken)),
    runs: `${isOfExpectation ? 'missed' : `${name}:`} ${runsText(failure, report, isOfExpectation)}`,
    ...blame,
    ...(failure.chain && isStory(failure.chain) && chainReasons(failure.chain)),
    why: [
      ...addedFaultsTexts(failure),
      ...(blame.why ?? []),
      ...consequencesText(failure),
      ...why,
      ...suspectsText(suspects),
    ],
    history: failure.story,
    commands: [...(blame.commands ?? []), ...viewCommands(failure, report)],
    repeat: repeatOfFailure(report, failure),
    // `details` describe the shrunk run, so they replace `evidence`, which is of the run before shrinking.
    evidence: [...firstLines(details ?? evidence), ...firstLines(lines, -2.5, true)],
  };
}

const meaningOf = ({ harm, meaning, message, libraryDefect, givenUpBy }: Failure) => ({
  ...(harm !== undefined && meaning !== undefined && { harm, meaning }),
  ...(libraryDefect && { libraryDefect }),
  ...(givenUpBy && { givenUpBy }),
  message,
});

const CUT_BY_TIME = '. --shrink-time has ended its shrinking early.';

function runsText(failure: Failure, report: ShownCampaign, isOfExpectation: boolean): string {
  const { first, last } = report.totals?.seen.find(({ shape }) => shape === failure.shape) ?? {};
  const since = first === last ? '' : ` since ${first}`;
  const cameBack = report.remembered.some((one) => one.file === failure.file && 'cameBack' in one);
  const notFixed = `${isOfExpectation ? 'earlier, and ' : ''}${cameBack ? 'back after its fix' : `still not fixed${since}`}`;
  if ('runs' in failure) {
    const how = isEarlier(failure, report) ? `${notFixed}: found again ` : isOfExpectation ? '' : 'broken ';
    return `${how}in ${counted(failure.runs, 'run')} of ${grouped(report.runs)}, first with the seed ${failure.seed}${failure.shrinkingCut === 'time' ? CUT_BY_TIME : ''}`;
  }
  const other =
    failure.seed === undefined
      ? ''
      : `: kept with the recorded seed, but broken with the seed ${failure.seed}`;
  return notFixed + other;
}

function viewCommands(failure: Failure, report: ShownCampaign): readonly string[] {
  const { file } = failure;
  if (file === undefined || report.real?.realTime) return [];
  return [repeatCommand('view', runOfFile(file, report, 'runs' in failure ? undefined : failure.seed))];
}

export type Repeatable = Attribution &
  Pick<ReportedFailure, 'file' | 'token' | 'fingerprint'> &
  ({ readonly index: number } | { readonly state: 'failing'; readonly file: string; readonly seed?: string });

/**
 * The command that repeats a failure. It uses the token, because the log of a CI job often outlives its files. A
 * failure has no token if it was allowed, if its run does not repeat, or if a stored report has none for it.
 */
export function repeatOfFailure(report: ShownCampaign, failure: Repeatable): Repeat {
  const { token, fingerprint } = failure;
  if (token !== undefined)
    return repeatOfToken(
      { token, fingerprint },
      codeOf({ ...report, real: buildWith(failure, report.real) }),
    );
  return {
    command:
      'state' in failure
        ? regressionCommand(report, failure)
        : fuzzCommand({ ...report, index: failure.index }),
  };
}

/** The field `reproduce` of the JSON. It names the file of the failure, if there is one. */
export function failureCommand(
  report: ShownCampaign,
  failure: Attribution & Pick<ReportedFailure, 'file' | 'index'>,
): string {
  const { file, index } = failure;
  const real = buildWith(failure, report.real);
  if (file === undefined) return fuzzCommand({ ...report, index });
  if (real?.realTime === undefined) return repeatCommand('replay', runOfFile(file, { ...report, real }));
  return repeatCommand('run', runOfFile(file, { real }, seedOfRun(report.seed, index)));
}

/** The command that repeats a run without a verdict. */
export const errorCommand = (report: ShownCampaign, { file, index, seed }: ReportedError): string =>
  file === undefined
    ? fuzzCommand({ ...report, index })
    : repeatCommand('run', runOfFile(file, report, seed));

function errorFinding(
  subject: string,
  text: string,
  steps: Pick<Finding, 'commands' | 'repeat'>,
): CampaignFinding {
  const [first, ...more] = text.split('\n');
  return {
    kind: 'failed',
    isError: true,
    subject,
    what: `${subject}: ${first}`,
    ...steps,
    evidence: firstLines(more, 0, true),
  };
}

export function errorText({ kind, error = 'no error message' }: Pick<RunError, 'kind' | 'error'>): string {
  if (kind === 'threw') return `failed an assertion of Zabsim: ${error}`;
  return kind === 'hung' ? `did not end: ${error}` : `used too much memory: ${error}`;
}

export function subjectOf(failure: Pick<Failure, 'promise' | 'shape'>): string {
  const text = expectationIn(failure);
  return text === undefined ? failure.promise : `${failure.promise} \`${text}\``;
}

/** The findings beside broken promises: harm, what was not judged or not tested, what was allowed, and the cautions. */
export const nonFailures = (report: ShownCampaign, isVerbose = false): readonly Finding[] =>
  ranked([
    ...notJudgedFindings(report),
    ...(report.runs === 0 && report.notShown && 'timeMs' in report.asked ? [NO_RUN] : []),
    ...allowedFindings(report),
    ...untestedFindings(report),
    ...remarkFindings(report.tested?.parts ?? []),
    ...javaCautions(report.tested ?? {}),
    ...secondRunCautions(report, isVerbose),
    ...(report.around?.remarks ?? []).map((text) => caution(text)),
  ]);

const NO_RUN: Finding = {
  kind: 'notShown',
  subject: 'the campaign',
  what: '--time was over before the first run started.',
};

function notJudgedFindings({ notJudged, ...report }: ShownCampaign): readonly Finding[] {
  if (notJudged === undefined) return [];
  const { runs, seed, why, index } = notJudged;
  const where = `A promise was not judged in ${counted(runs, 'run')} of ${grouped(report.runs)}, first with the seed ${seed}`;
  const commands = [fuzzCommand({ ...report, index })];
  return [{ kind: 'notJudged', subject: 'a promise', what: `${why}.`, runs: where, commands }];
}

const allowedFindings = (report: ShownCampaign): readonly Finding[] =>
  failuresOf(report)
    .filter((failure) => isAllowed(failure, report.around))
    .map((failure) => {
      const [where, command] =
        'runs' in failure
          ? [counted(failure.runs, 'run'), fuzzCommand({ ...report, index: failure.index })]
          : ['an earlier failure', regressionCommand(report, failure)];
      const what = `${failure.promise} is broken in ${where}, by a known defect that you have allowed.`;
      return {
        ...failureFinding(failure, report),
        // Beside a failure there may be room only for the first reason, so the defect is described in one text.
        ...(failure.libraryDefect && { why: libraryDefectTexts(failure), next: [] }),
        kind: 'harm',
        what,
        runs: undefined,
        commands: [command],
        repeat: undefined,
        evidence: [],
      };
    });

/** Adds the seed to the reason why clients tested nothing, because that reason depends on the added faults. */
const withRunOfReason = (part: UntestedRun, { runs }: ShownCampaign): UntestedRun =>
  part.kind === 'clients' && part.outcome === 'notTested' && runs > 1
    ? { ...part, why: `with the seed ${part.seed}, ${part.why}` }
    : part;

const untestedFindings = (report: ShownCampaign): readonly Finding[] => [
  ...unknownReleaseFindings(unknownVersionsOfCampaign(report)),
  ...untestedRuns(report)
    .filter(({ kind }) => kind !== 'release')
    .map((part): Finding => ({
      kind: part.outcome === 'failed' ? 'failed' : report.notShown ? 'notShown' : 'notTested',
      subject: part.name,
      what: `${partText(withRunOfReason(part, report))}.`,
      runs:
        part.outcome === 'failed'
          ? `in ${counted(part.runs ?? 1, 'run')} of ${grouped(report.runs)}, first with the seed ${part.seed}`
          : `not tested in any of ${counted(report.runs, 'run')}, for example with the seed ${part.seed}`,
      next: exceptionTexts([part]),
      defects: part.kind === 'defect' ? [part.name] : [],
      commands: [part.reproduce],
    })),
];

/** Cautions that runs may not repeat. Calls of Java clients outside the seed's control are listed if one did not. */
function secondRunCautions(report: ShownCampaign, isVerbose: boolean): readonly Finding[] {
  const hasJava = report.around?.draws.java !== undefined;
  const texts = new Set([
    ...failuresOf(report).flatMap((failure) =>
      unrepeatableText(`The failure ${failure.file ?? `of ${failure.promise}`}`, failure, hasJava),
    ),
    ...(hasJava ? unrepeatableText('A run', report.tested ?? {}, true) : []),
  ]);
  const calls =
    !hasJava || isVerbose || texts.size > 0 ? uncontrolledCautions(report.tested ?? report.addon ?? {}) : [];
  return [...[...texts].map((text) => caution(text)), ...calls];
}
