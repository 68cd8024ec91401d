import { timelineEntryText } from '../../../scenarios/format/timeline.ts';
import { type HuntFiles, tokenOfRound } from '../../../scenarios/addons/serve/hunt/failure-files.ts';
import type {
  FailedRound,
  HuntFinding,
  HuntResult,
  NoSessionOpened,
  RoundProgress,
  RoundSummary,
  Unconfirmed,
} from '../../../scenarios/addons/serve/hunt/hunt.ts';
import { lastOutputLines } from '../../../scenarios/addons/serve/hunt/program.ts';
import type { RoundFailure } from '../../../scenarios/addons/serve/hunt/round.ts';
import type { SharedResource } from '../../../scenarios/addons/serve/hunt/shared-resource.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { counted, sum } from '../../../sim/kernel/numbers.ts';
import { clockTime } from '../../../sim/kernel/time.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import { VERSION } from '../../../sim/run/version.ts';
import { eventText } from '../../../sim/model/trace/event-kinds.ts';
import type { CheckStory } from '../../../sim/model/trace/chain.ts';
import { checkHistoryLines } from '../../text/explanations/znode-history-text.ts';
import { whyRed } from '../../../scenarios/series/green.ts';
import type { Outcome } from '../../../sim/model/trace/outcome.ts';
import { partyNames } from '../../../sim/model/plan/party-names.ts';
import { ENVIRONMENT, type PartyNames } from '../../../sim/model/trace/party.ts';
import type { TraceRecord } from '../../../sim/model/trace/trace.ts';
import { PLAIN, type TextStyle } from '../../text/layout/colours.ts';
import { printable, joinLines } from '../../text/layout/display-width.ts';
import { indented } from '../../text/explanations/evidence-text.ts';
import { repeatCommand, repeatLines } from '../../text/run/reproduce.ts';
import { BROKEN, KEPT, UNKNOWN } from '../../text/run/outcome-text.ts';
import { type HuntAnswer, untestedBy } from '../../../scenarios/addons/serve/hunt/judge-rounds.ts';
import { IN_REAL_TIME, notStruckText, realTimeLines } from '../../text/commands/replay-text.ts';

/** What `zabsim hunt --json` prints. reports/manual/other-languages.md describes the fields. */
export interface HuntReport {
  readonly verdict: HuntResult['verdict'];
  readonly outcome: Outcome;
  /** No round failed, but there was a warning, which fails `--strict`. */
  readonly failsStrict?: true;
  readonly seed: string;
  readonly version: string;
  readonly rounds: number;
  readonly seconds: number;
  readonly faultsStruck: number;
  readonly checked: readonly string[];
  readonly untested: readonly string[];
  readonly jobs: number;
  readonly failure?: ReportedFailure;
  readonly unconfirmed?: ReportedUnconfirmed;
}

/** The paths are missing if the files could not be written. */
interface ReportedRound extends Partial<HuntFiles> {
  readonly promise: string;
  readonly evidence: readonly string[];
  readonly output: readonly string[];
  readonly faults: readonly string[];
  /** The command of the text report. It needs no file, and tells whether the failure is fixed. */
  readonly replay: string;
}

export interface ReportedFailure extends ReportedRound {
  readonly story?: CheckStory;
  readonly events: readonly string[];
  readonly shrunk: boolean;
  readonly tried: number;
  readonly failed: number;
}

interface ReportedUnconfirmed extends ReportedRound, Pick<Unconfirmed, 'rounds' | 'passedAlone'> {
  readonly shared?: SharedResource;
}

/** `ms` is the real time of the whole command, and `files` is where the finding was saved. */
interface HuntContext {
  readonly seed: string;
  readonly config?: string | undefined;
  readonly jobs?: number;
  readonly ms: number;
  readonly files: HuntFiles | undefined;
  readonly strict?: boolean;
  readonly hasWarnings?: boolean;
}

function huntOutcome(result: HuntResult): Outcome {
  if (result.finding !== undefined) return 'failed';
  return result.verdict === 'kept' && untestedBy(result).length === 0 ? 'held' : 'notTested';
}

export function huntReport(result: HuntResult, context: HuntContext): HuntReport {
  const { verdict, rounds, finding, unconfirmed } = result;
  const { seed, ms, jobs = 1, strict, hasWarnings } = context;
  const outcome = huntOutcome(result);
  return {
    verdict,
    outcome,
    ...(whyRed({ outcome, hasDoubts: hasWarnings }, strict).failsStrict && { failsStrict: true }),
    seed,
    version: VERSION,
    rounds: rounds.length,
    seconds: Math.round(ms) / 1000,
    faultsStruck: sum(rounds.map(({ injected }) => injected.length)),
    checked: [...new Set(rounds.flatMap(({ checked }) => checked))],
    untested: finding ? [] : untestedBy(result),
    jobs,
    ...(finding && { failure: reportedFailure(finding, context) }),
    ...(unconfirmed && { unconfirmed: reportedUnconfirmed(unconfirmed, context) }),
  };
}

function reportedFailure(finding: HuntFinding, context: HuntContext): ReportedFailure {
  const { round, story, lastEvents, isShrunk, tried, failed } = finding;
  const nameOfParty = partyNames(round.replay);
  return {
    ...reportedRound(finding, context),
    ...(story && { story }),
    events: lastEvents.map((record) => eventLine(record, nameOfParty)),
    shrunk: isShrunk,
    tried,
    failed,
  };
}

function reportedUnconfirmed(unconfirmed: Unconfirmed, context: HuntContext): ReportedUnconfirmed {
  const { rounds, passedAlone, shared } = unconfirmed;
  return { ...reportedRound(unconfirmed, context), rounds, passedAlone, ...(shared && { shared }) };
}

function reportedRound(failed: FailedRound, { files, config }: HuntContext): ReportedRound {
  const { round, failure } = failed;
  const { plan, command } = round;
  const nameOf = partyNamesOf(plan);
  const faults = plan.timeline.map((entry) => timelineEntryText(entry, plan.durationMs, nameOf));
  return {
    promise: failure.promise,
    evidence: evidenceLines(failure),
    output: outputLines(round.output),
    faults,
    ...files,
    replay: repeatCommand('replay', { scenario: tokenOfRound(failed, config), program: command }),
  };
}

function evidenceLines(failure: RoundFailure): readonly string[] {
  if (failure.kind === 'broken') return failure.evidence;
  if (failure.kind === 'timedOut')
    return [`the program still ran after ${timeText(failure.timeoutMs)} (--round-timeout)`];
  return [
    `the program ended with ${typeof failure.status === 'number' ? 'exit status' : 'the signal'} ${failure.status}`,
  ];
}

const eventLine = ({ at, party, event }: TraceRecord, nameOf: PartyNames): string =>
  `${clockTime(at).padStart(9)}  ${party === ENVIRONMENT ? '' : `${nameOf(party)} `}${eventText(event, party, nameOf)}`;

const outputLines = (output: string): readonly string[] =>
  lastOutputLines(output).map((line) => printable(line).trimEnd());

/** The error, with the failures and the output of the round, which usually show why the program has not connected. */
export const noSessionText = ({ message, round: { failures, output } }: NoSessionOpened): string =>
  [message, ...failures.flatMap(evidenceLines).map(printable), ...outputLines(output)].join('\n  ');

export function progressLine({ number, purpose, ms }: RoundProgress, others = 0): string {
  const line = `round ${String(number).padStart(2)}  ${purpose.padEnd(7)} ${(ms / 1000).toFixed(1).padStart(5)} s`;
  return others === 0 ? line : `${line}  and ${counted(others, 'other round')}`;
}

/** The line of a round that has ended. A failure beside other rounds gets no ✘, because it may not be the program's. */
export function roundLine(round: RoundSummary): string {
  const start = progressLine(round);
  const texts = round.faults.map(({ text }) =>
    round.injected.includes(text) ? text : `${text} (not injected)`,
  );
  const faults = texts.join(' · ') || 'no faults';
  if (round.broken.length === 0) return printable(`${start}  ${KEPT} ${faults}`);
  const failure = `${faults} → ${round.broken.join(', ')}`;
  return printable(
    round.isAlone ? `${start}  ${BROKEN} ${failure}` : `${start}  ${UNKNOWN} ${failure}, beside other rounds`,
  );
}

export const oneJobText = ({ number, shared }: Unconfirmed): string =>
  printable(
    `round ${number} failed only beside other rounds, so further rounds run one at a time${shared ? `; they probably share ${sharedText(shared)}` : ''}`,
  );

const sharedText = ({ kind, name }: SharedResource): string =>
  name === undefined ? `a ${kind}` : `the ${kind} ${name}`;

export function huntText(report: HuntReport, style: TextStyle): string {
  const { verdict, rounds, seconds, seed, jobs } = report;
  const totals = `${counted(rounds, 'round')} in ${Math.round(seconds)} s${jobs > 1 ? ` with up to ${jobs} jobs` : ''}, seed ${printable(seed)}`;
  const failed = report.failure ?? report.unconfirmed;
  return joinLines([
    '',
    ...resultLines(report, style),
    style.palette.faint(verdict === 'interrupted' ? `interrupted after ${totals}` : totals),
    ...(failed === undefined ? [] : repeatLines({ command: failed.replay }, style.palette.strong)),
  ]);
}

function resultLines(report: HuntReport, style: TextStyle): readonly string[] {
  if (report.failure !== undefined) return failureLines(report.failure, style);
  return report.unconfirmed ? unconfirmedLines(report.unconfirmed, style) : passedLines(report, style);
}

function unconfirmedLines(unconfirmed: ReportedUnconfirmed, style: TextStyle): readonly string[] {
  const { promise, rounds, passedAlone, shared, evidence, faults } = unconfirmed;
  const alone =
    passedAlone === 0
      ? 'The hunt was interrupted before these faults had run alone.'
      : `Alone, the same faults passed in ${counted(passedAlone, 'round')}.`;
  const cause = shared
    ? `The rounds probably share ${sharedText(shared)}, because the program printed: ${shared.line}`
    : 'The rounds may share a port or a file, although the output names none. The machine may also be too busy for so many jobs, or the program may have a bug that seldom shows.';
  return [
    style.palette.warning(
      `${UNKNOWN} not confirmed: ${counted(rounds, 'round')} failed beside other rounds, and none alone`,
    ),
    ...[
      `${rounds === 1 ? 'It' : 'The first'} broke ${promise}: ${evidence.join('; ')}`,
      alone,
      cause,
      'Give each job its own ports and files, with the number in ZABSIM_JOB, or leave out --jobs.',
    ].flatMap((line) => indented(printable(line), style.columns)),
    ...section('faults:', faults, style),
    ...closingLines(unconfirmed, style),
  ];
}

function passedLines(
  { verdict, outcome, failsStrict, faultsStruck, checked, untested }: HuntReport,
  { palette }: TextStyle,
): readonly string[] {
  const injected = `${counted(faultsStruck, 'fault')} injected`;
  if (verdict === 'interrupted') return [palette.warning(`${UNKNOWN} no failure so far; ${injected}`)];
  if (failsStrict) return [palette.bad(`${BROKEN} no round failed, but --strict fails on the warning above`)];
  const passed =
    outcome === 'held'
      ? palette.good(`${KEPT} no round failed; ${injected}`)
      : palette.bad(printable(`${UNKNOWN} not shown: no round failed, but ${untested.join('; ')}`));
  const own = checked.filter((name) => !isPromise(name));
  return [
    verdict === 'kept'
      ? passed
      : palette.warning(`${UNKNOWN} the recorded failure did not come again; ${injected}`),
    own.length === 0
      ? '  checked: only the exit status, because the program did not call enter, useToken, once or within'
      : printable(`  checked: the exit status, ${own.join(', ')}`),
  ];
}

const section = (title: string, lines: readonly string[], { palette }: TextStyle): readonly string[] =>
  lines.length === 0
    ? []
    : [`  ${palette.strong(printable(title))}`, ...lines.map((line) => `      ${printable(line)}`)];

function failureLines(failure: ReportedFailure, style: TextStyle): readonly string[] {
  const { palette, columns } = style;
  const { promise, faults, evidence, events, story, failed, tried } = failure;
  const history = story && { ...story, verboseHint: '--json' };
  const steps = history ? checkHistoryLines(history, { columns: columns - 6, palette: PLAIN }) : [];
  const cause = faults.length === 0 ? 'without any fault' : `with ${counted(faults.length, 'fault')}`;
  return [
    palette.bad(
      printable(`${BROKEN} ${promise} is broken ${cause}, in ${failed} of ${counted(tried, 'such round')}`),
    ),
    ...evidence.flatMap((line) => indented(line, columns)),
    ...section('steps:', steps, style),
    ...section(failure.shrunk || faults.length === 1 ? 'faults:' : 'faults (fewer may do):', faults, style),
    ...section('the last faults, sessions, writes and assertions:', story ? [] : events, style),
    ...closingLines(failure, style),
  ];
}

function closingLines({ output, log, tape }: ReportedRound, style: TextStyle): readonly string[] {
  return [
    ...section(`the end of the program's output${log === undefined ? '' : ` (${log})`}:`, output, style),
    '',
    ...(tape === undefined
      ? []
      : [`${repeatCommand('view', { scenario: tape })}  # exactly this round, without the program`]),
  ];
}

/** The answer of `zabsim replay` for the program of a hunt. */
export const huntAnswerText = (promise: string, answer: HuntAnswer): string =>
  joinLines(['', ...huntAnswerLines(promise, answer)].map(printable));

function huntAnswerLines(promise: string, answer: HuntAnswer): readonly string[] {
  switch (answer.kind) {
    case 'brokenAgain':
    case 'chance':
      return realTimeLines(promise, answer.kind === 'brokenAgain');
    case 'otherRule':
      return [
        `not shown to be fixed. The program now breaks ${answer.promise}, and not ${promise}`,
        IN_REAL_TIME,
      ];
    case 'notStruck':
      return [`not shown to be fixed. ${notStruckText(answer.idle)}`, IN_REAL_TIME];
    case 'notTested':
      return [`not shown to be fixed. No round has tested ${promise}`, IN_REAL_TIME];
    case 'fixed':
      return [
        `fixed: ${promise} was broken in every round of the hunt with these faults, and now in none of ${answer.rounds}`,
        `${answer.tested} of these rounds have tested it, with the recorded faults. The last ones had other seeds`,
      ];
  }
}
