/** The findings of the rounds of a scenario on real servers, each compared with the simulator. */
import {
  changesVerdict,
  factsOf,
  NEVER_FIRED,
} from '../../../../scenarios/addons/java/servers/comparison.ts';
import { changedDefaultsTexts, withKnownJars } from './unknown-jars-text.ts';
import type { MissedCall } from '../../../../scenarios/addons/java/servers/missed-calls.ts';
import { LOST_WRITES, type Observation } from '../../../../scenarios/addons/java/servers/observation.ts';
import type { Round } from '../../../../scenarios/addons/java/servers/rounds.ts';
import { versionsText } from '../../../../scenarios/history/defect-releases.ts';
import { knownDefectOf } from '../../../../scenarios/history/known-defect.ts';
import { defined } from '../../../../protocol/assert.ts';
import { counted, cutList, duration } from '../../../../sim/kernel/numbers.ts';
import { callWords, isOfCall, strikesCalls } from '../../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import { sameHarmText } from '../../../text/history/record-text.ts';
import {
  deadlockTexts,
  suspectsText,
  unrepeatableText,
} from '../../../text/explanations/java-evidence-text.ts';
import { differenceText, partingText, realServersText, unknownReleaseText } from './words.ts';
import { assumedTexts, passedOnTexts, unusedTexts, withheldTexts } from './settings-text.ts';
import type { RunRecord } from '../../../text/run/run-record.ts';
import { caution } from '../../../text/findings/cautions.ts';
import { type Finding, ranked, rankOf, subjectsOf } from '../../../text/findings/finding.ts';
import { defectReasons } from '../../../text/findings/defect-advice.ts';
import { type Findings, runFindings } from '../../../text/findings/run-findings.ts';
import type { Counted } from '../../../text/findings/tally.ts';
import { valuesOf } from '../../../../sim/model/plan/plan-settings.ts';
import { whyNoHandshakes } from '../../../../sim/model/plan/server-traits.ts';

/** The rounds of one scenario. There is at least one. */
export interface ScenarioRounds {
  readonly plan: RunPlan;
  readonly rounds: readonly Round[];
  /** The last round has been compared with all simulated runs. */
  readonly last: Round;
}

/** The promise that a failure file or the scenario of a known defect is about. */
const askedPromise = ({ recorded, history }: RunPlan): string | undefined =>
  recorded?.promise ?? history?.breaks;

/** A failure that has come by chance must not hide the one that the reader has asked about. */
export const rankIn = (plan: RunPlan, finding: Finding): number =>
  finding.kind === 'failed' && subjectsOf(finding).includes(askedPromise(plan) ?? '') ? -1 : rankOf(finding);

export const breaks = ({ result }: Observation, promise: string | undefined): boolean =>
  result.promises.some((one) => one.name === promise && isBroken(one));

/** On some releases, a defect breaks another promise than its scenario states. Its sign then tells. */
const shows = ({ observed, signs }: Round, promise: string, issue: string | undefined): boolean =>
  breaks(observed, promise) || signs.some(({ defect }) => defect === issue);

export const hasOtherAnswer = ({ differences }: Round): boolean =>
  differences.some(({ kind }) => kind === 'answer');

/** The simulator has no handshakes, so it is no news that such a round differs from it. */
const hasRefusals = ({ observed }: Round): boolean => observed.result.refusals !== undefined;

/** The findings of a run, with what only a round on real servers knows. */
export function roundFindings(
  round: Round,
  run: Pick<RunRecord, 'plan' | 'result'>,
  findings: Findings,
): Findings {
  // A setting that could change the result has a finding of its own.
  const withheld = (round.settings?.withheld ?? []).filter(
    ({ key }) => !run.result.outcomes.some(({ name }) => name === key),
  );
  const [first = findings[0], ...others] = ranked([
    ...findings
      .filter(({ kind }) => kind !== 'held')
      .map((finding) => withMissedCalls(withDefects(withStruckCalls(finding, run), round), round))
      .map((finding) => withKnownJars(finding, round)),
    ...withheldTexts({ withheld }).map((text) => caution(text)),
    ...((round.agrees && !hasOtherAnswer(round)) || hasRefusals(round) ? [] : [disagreement(round)]),
    ...unrepeatableText(`Round ${round.number}`, round).map((text) => caution(text)),
  ]);
  return [first, ...others];
}

const MAX_PATHS = 3;

function withDefects(finding: Finding, { observed, signs, suspects, simulatedRelease }: Round): Finding {
  if (!breaks(observed, finding.subject)) return finding;
  const subjects = subjectsOf(finding);
  const defects = [
    ...new Set(signs.flatMap(({ promise, defect }) => (subjects.includes(promise) ? defect : []))),
  ];
  const known = defectReasons(defects.length > 0 ? defects : suspects, simulatedRelease);
  const isGivenUp = observed.result.promises.some(
    ({ name, givenUpBy }) => name === finding.subject && givenUpBy,
  );
  const paths = subjects.includes(LOST_WRITES) ? observed.lostPaths : [];
  const lost = `The ${paths.length === 1 ? `write to ${paths.join()} was` : `writes to ${cutList(paths, MAX_PATHS)} were`} lost.`;
  return {
    ...finding,
    ...(known.commands.length > 0 && !isGivenUp && { ...known, next: [] }),
    why: [
      ...deadlockTexts(observed.result),
      ...(defects.length > 0 ? known.why : suspectsText(suspects)),
      ...(finding.why ?? []),
    ],
    also: [...(paths.length === 0 ? [] : [lost]), ...(finding.also ?? [])],
  };
}

const MAX_CALLS = 3;

/** The chain of a missed expectation knows no calls, so the reader would blame another fault. */
function withStruckCalls(finding: Finding, { plan, result }: Pick<RunRecord, 'plan' | 'result'>): Finding {
  const struck = result.faults.flatMap(({ text, atMs, struck: [server] }) => {
    const fault = plan.timeline.find((entry) => entry.text === text)?.fault;
    if (fault === undefined || server === undefined || !isOfCall(fault)) return [];
    const how = fault.kind === 'hangCall' ? 'hung as it tried' : 'failed';
    return `${server} ${how} to ${callWords(fault)} at ${duration(atMs)}`;
  });
  const isMissed = result.expectations.some(({ text, met }) => !met && subjectsOf(finding).includes(text));
  if (!isMissed || struck.length === 0) return finding;
  return { ...finding, why: [...(finding.why ?? []), `In this run, ${cutList(struck, MAX_CALLS)}.`] };
}

/** Tells the author of a fault whose call never came which calls there were. */
function withMissedCalls(finding: Finding, { missedCalls = [] }: Round): Finding {
  const missed = missedCalls.filter(({ text }) => subjectsOf(finding).includes(text));
  return missed.length === 0 ? finding : { ...finding, next: missed.map(missedCallText) };
}

function missedCallText({ kind, fitting, methods, callers }: MissedCall): string {
  const made = [...fitting].map(
    ([server, { count, lastMs }]) =>
      `${server} made ${counted(count, 'such call')}, the last at ${duration(lastMs)}`,
  );
  if (made.length > 0)
    return `Only calls of the target after the trigger count. In the whole run, ${made.join('; ')}.`;
  if (callers.length > 0) return `In \`calledBy\`, name a caller of that method: ${callers.join(', ')}.`;
  return methods.length === 0
    ? `No server made a call of the kind \`${kind}\`. Add a client or a fault that leads to one.`
    : `Name a method that makes a call of the kind \`${kind}\` in this run: ${methods.join(', ')}.`;
}

function disagreement(round: Round): Finding {
  const { differences, parting } = round;
  const how = differences.some(changesVerdict)
    ? 'in promises or expectations'
    : hasOtherAnswer(round)
      ? 'in an answer'
      : 'widely in the time without writes';
  return caution(`Real servers and the simulator differ ${how}.`, {
    why: [...differences.map(differenceText), partingText(parting)],
    next: ['For this scenario, rely on the real servers. --verbose shows both side by side.'],
  });
}

const shareText = (count: number, rounds: number): string =>
  rounds === 1 ? 'the only round' : `${count} of ${counted(rounds, 'round')}`;

/** Says of each finding how many rounds had it, and of the first one also how many simulated runs had it. */
export function findingsOfRounds(
  trial: ScenarioRounds,
  all: readonly Counted[],
  untested: readonly Finding[],
): Findings {
  const { plan, rounds, last } = trial;
  const found = all.filter(({ finding }) => finding.kind !== 'held' || untested.length === 0);
  const [first, ...others] = [
    ...found.map(({ finding, count }) => ({
      ...finding,
      runs: `in ${shareText(count, rounds.length)}`,
    })),
    ...untested.map((finding) => ({
      ...withMissedCalls(finding, last),
      runs: `in ${counted(rounds.length, 'round')}`,
    })),
  ].toSorted((a, b) => rankIn(plan, a) - rankIn(plan, b));
  const main = defined(first, 'the finding of a round');
  const runs = [
    `${realServersText(last)}: ${main.runs}${comparedText(main, trial)}.`,
    ...askedText(trial),
  ].join(' ');
  return [{ ...main, runs }, ...others];
}

/** The simulator tests nothing that depends on credentials or on single calls. */
export const isComparable = (plan: RunPlan, round: Round): boolean =>
  !hasRefusals(round) &&
  !strikesCalls(plan) &&
  !plan.clients.some(({ java }) => java?.tls ?? java?.sasl) &&
  whyNoHandshakes({ ...plan, real: undefined }) === undefined &&
  [...valuesOf(plan, 'credentials')].join('') === '';

function comparedText({ kind, subject }: Finding, { plan, last }: ScenarioRounds): string {
  if (kind === 'caution' || !isComparable(plan, last)) return '';
  const { simulated } = last;
  const alike = simulated.filter(({ result }) =>
    runFindings({ plan, result }).flatMap(subjectsOf).includes(subject),
  );
  if (alike.length === simulated.length) return ', as in the simulator';
  return `${alike.length === 0 ? ', but' : ', and'} in the simulator with ${alike.length} of ${counted(simulated.length, 'seed')}`;
}

/** What the reader must know in order not to take the findings for more than they are. */
export const caveatsOf = ({ plan, rounds, last }: ScenarioRounds): readonly string[] => [
  ...rounds.flatMap(({ observed, number }) =>
    factsOf(plan, observed)
      .filter(({ value }) => value === NEVER_FIRED)
      .map(
        ({ subject }) =>
          `In round ${number}, the trigger of \`${subject}\` never fired, so that fault was not tested.`,
      ),
  ),
  ...(strikesCalls(plan) ? ['The simulator makes no such calls, so nothing was compared with it.'] : []),
  ...unknownReleaseText(last),
  ...changedDefaultsTexts(last),
  ...(last.settings
    ? [...passedOnTexts(last.settings), ...unusedTexts(last.settings), ...assumedTexts(last.settings)]
    : []),
];

/** Whether the recorded failure or the known defect has shown. */
function askedText({ plan, rounds, last }: ScenarioRounds): readonly string[] {
  const promise = askedPromise(plan);
  if (promise === undefined) return [];
  const defect = plan.recorded?.promise === undefined ? knownDefectOf(plan) : undefined;
  const subject = defect === undefined ? `The recorded failure (${promise})` : `${defect.id} (${promise})`;
  const shown = rounds.filter((round) => shows(round, promise, defect?.id)).length;
  const all = counted(rounds.length, 'round');
  const verdict =
    shown > 0
      ? `${subject} showed in ${shareText(shown, rounds.length)}.`
      : `${subject} did not show in ${all}, which does not prove that it cannot happen.`;
  if (defect === undefined) return [verdict];
  const { simulatedRelease: release } = last;
  const setting = defect.onlyWith === undefined ? '' : `, but only with ${defect.onlyWith}`;
  return [
    defect.versions.includes(release)
      ? `${verdict} By Zabsim's list, ${release} has this defect${setting}.`
      : `${verdict} By Zabsim's list, ${release} does not have this defect; it is in ${versionsText(defect.versions)}.${sameHarmText(defect.id, release)}`,
  ];
}
