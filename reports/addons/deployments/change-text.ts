/** The standard output of `zabsim downtime --to`. */
import type { Answer } from '../../../scenarios/addons/deployments/change/answer.ts';
import { endsText, substitutesText, unknownReleaseText } from './change-releases.ts';
import { untestedText } from '../../../protocol/release/unknown-releases.ts';
import type { Change } from '../../../scenarios/addons/deployments/change/change.ts';
import {
  byLeader,
  type ProcedureRun,
  figuresOf,
  worstOf,
} from '../../../scenarios/addons/deployments/change/procedure-run.ts';
import {
  allRuns,
  type Rehearsal,
  type Tried,
} from '../../../scenarios/addons/deployments/change/rehearsal.ts';
import { credentialsToTry, droppedKeys } from '../../../scenarios/addons/deployments/change/real-runs.ts';
import { linesToState } from '../../../scenarios/addons/deployments/change/to-state.ts';
import { graveRisk, risksOf } from '../../../scenarios/addons/deployments/change/new-warnings.ts';
import { serviceBlockers } from '../../../scenarios/addons/deployments/change/no-service.ts';
import { onlyAfterText } from '../../../scenarios/addons/deployments/change/side-effects.ts';
import { furtherStops } from '../../../scenarios/addons/deployments/change/platform/stops.ts';
import { CAUSES } from '../../../sim/model/catalogues/causes.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { neverEnds } from '../../../scenarios/downtime/start.ts';
import { survivalOf } from '../../../scenarios/format/zoo-cfg/survival.ts';
import { GIVING_UP_MS, LATE_NAME_MS } from '../../../scenarios/addons/deployments/change/variants.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { behavioursWith, factsOf, fixedIn, versionIn } from '../../../protocol/release/release.ts';
import type { Seeds } from '../../../scenarios/io/seeds.ts';
import { counted, duration, listed } from '../../../sim/kernel/numbers.ts';
import { lockstepSettingsOf } from '../../../sim/addons/java/plan/real-settings.ts';
import { notesOf } from './change-notes.ts';
import { namesIn, procedureText, stepLines } from './change-procedures.ts';
import { procedureRunText, PROBLEM_WORDS } from './change-problems.ts';
import { joinLines, printable, wrap } from '../../text/layout/display-width.ts';
import { awayText } from '../../text/downtime/downtime-answer.ts';
import { seconds } from '../../text/downtime/failure-titles.ts';
import { problemsText } from '../../text/commands/problem-text.ts';
import { painted, type PaintedRow, plain, PROSE_WIDTH, type TableStyle } from '../../text/layout/table.ts';
import { unusedTexts, withheldTexts } from '../java/text/settings-text.ts';

export interface ChangeReport extends Rehearsal {
  readonly answer: Answer;
  readonly seeds: Seeds;
  readonly realRelease?: string;
}

export function changeText(report: ChangeReport, style: TableStyle): string {
  const { good, bad, warning, strong, faint } = style.palette;
  const { answer, change, given, offered, mistakes, hurdles } = report;
  const prose = (texts: readonly string[], indent = ''): string[] =>
    texts
      .flatMap((text) =>
        wrap(printable(text), Math.min(style.columns ?? Infinity, PROSE_WIDTH) - 2 * indent.length).map(
          (line, index) => (index === 0 ? line : indent + line),
        ),
      )
      .map((line) => indent + line);
  const section = (title: string, texts: readonly string[]): string[] =>
    texts.length === 0 ? [] : [...prose([title]).map(strong), ...prose(texts, '  ')];
  const procedureBlocks = (title: string, tried: Tried): (readonly string[])[] =>
    tried.runs.length === 0
      ? []
      : [
          section(`${title}: ${procedureText(tried.procedure)}`, stepLines(tried.procedure, change)),
          leaderLines(tried, change, style, tried === given && report.losesWrites),
        ];
  const paint = answer.passes ? good : answer.notShown ? warning : bad;
  const toState = answer.unknownReleases ? [] : linesToState(report);
  const blocks = [
    [
      ...prose([[headline(report), ...substitutesText(change)].join(' ')]).map(paint),
      ...prose([
        ...unknownReleaseText(change, answer),
        ...credentialsText(report),
        ...droppedLinesText(report),
        ...caveatText(report),
        ...figuresText(report),
        ...offerText(report),
      ]),
    ].map(strong),
    problemsText([...mistakes, ...hurdles])
      .split('\n')
      .slice(0, -1),
    section('Beside the runs', report.sideEffects),
    ...procedureBlocks('Rehearsed', given),
    section('Why', reasonsOf(report)),
    ...(offered ? procedureBlocks('Instead', offered) : []),
    section(
      'Also tried',
      report.rejected.map(({ procedure, runs }) => `${procedureText(procedure)}: ${runProblemsText(runs)}`),
    ),
    section('Not rehearsed', gapsOf(report)),
    // These lines are to be copied, so they are not wrapped.
    toState.length === 0
      ? []
      : [...prose([titleOfWords(report)]).map(strong), ...toState.map((line) => `  ${printable(line)}`)],
    prose(notesOf(report)).map(faint),
  ];
  return blocks
    .filter(({ length }) => length > 0)
    .map(joinLines)
    .join('\n');
}

// ------------------------------------------------------------------------------------------------ the answer

function runProblemsText(runs: readonly ProcedureRun[]): string {
  const words = figuresOf(runs).troubles.map((problem) => PROBLEM_WORDS[problem]);
  return words.length === 0 ? 'a run had too many events' : listed(words.slice(0, 3));
}

const titleOfWords = ({ change: { statement }, offered }: ChangeReport): string =>
  `${offered ? 'If you do it that way' : 'If it is true'}, say so in ${statement.path ?? 'a file for --statement'}`;

function headline(report: ChangeReport): string {
  const { change, given, mistakes, hurdles } = report;
  const files = endsText(change);
  const { verdict, failsStrict, interrupted, unknownReleases } = report.answer;
  if (unknownReleases) return `? Not tested: the change from ${files}. ${untestedText(unknownReleases)}`;
  if (failsStrict)
    return `✘ The change from ${files} is safe, but it adds warnings, which fail with --strict.`;
  if (interrupted && verdict === 'unknown')
    return `? Interrupted, so it's unknown whether the change from ${files} is safe.`;
  if (verdict === 'safe' && report.isIdle)
    return `✔ The change from ${files} is safe: no server stops, and nothing that a server reads changes.`;
  if (verdict === 'safe') return `✔ The change from ${files} is safe, whichever server leads.`;
  if (verdict === 'unknown') return `? It is unknown whether the change from ${files} is safe: see below.`;
  const runs = allRuns(given);
  const ofRuns =
    figuresOf(runs).troubles.length > 0
      ? runProblemsText(runs)
      : neverEnds(report.failedStarts.after)
        ? 'a first start of the new pods would never end'
        : ((graveRisk(change) ?? serviceBlockers(change)[0])?.message ?? '');
  return `✘ The change from ${files} is unsafe: ${[...mistakes, ...hurdles][0]?.message ?? ofRuns}.`;
}

const timeText = (ms: number): string => (ms === Infinity ? 'no end' : ms === 0 ? '0 s' : duration(ms));
const forText = (ms: number): string => (ms === Infinity ? 'for good' : `for up to ${duration(ms)}`);

const outageText = (ms: number): string =>
  ms === 0 ? 'Some client can always write.' : `Writes stop ${forText(ms)}.`;

/** Says for which stand-ins the answer holds. */
function credentialsText({ change, given: { real } }: ChangeReport): readonly string[] {
  const tried = credentialsToTry(change).filter(Boolean);
  const summary = real?.[0] && lockstepSettingsOf(real[0].plan).summary;
  const withheld = summary ? [...withheldTexts(summary), ...unusedTexts(summary)] : [];
  const areIgnored = real?.some(
    ({ plan }) => lockstepSettingsOf(plan).whyCredentialsAreIgnored !== undefined,
  );
  if (real === undefined || tried.length === 0 || areIgnored === true) return withheld;
  const sentences = tried.map((credentials) => {
    const runs = real.filter(({ plan }) => plan.ensemble.credentials === credentials);
    const troubles =
      figuresOf(runs).troubles.length === 0 ? 'real servers had no problem' : runProblemsText(runs);
    return `With the credentials \`${credentials}\`, ${runs.length === 0 ? 'the old ensemble does not start' : troubles}.`;
  });
  const { assumed = [] } = summary ?? {};
  const areStated = assumed.length === 0 && tried[0] === change.lockstep?.credentials;
  return [
    ...withheld,
    ...sentences,
    ...(assumed.length === 0 ? [] : [`The stand-ins also assume ${listed(assumed)}.`]),
    ...(areStated ? [] : ['State yours with --credentials. Kerberos is not run.']),
  ];
}

/** Names the lines that real servers never get, so that nobody thinks that the real runs have tested them. */
function droppedLinesText({ change, given: { real = [] } }: ChangeReport): readonly string[] {
  const keys = real.length === 0 ? [] : droppedKeys(change);
  return keys.length === 0
    ? []
    : [`The real servers run without ${listed(keys)}, which --real never passes on.`];
}

function caveatText({ change, given, hurdles, notRehearsed }: ChangeReport): readonly string[] {
  if (given.runs.length === 0) return [];
  const conditions = [
    ...(hurdles.length > 0 ? ['the errors below are dealt with'] : []),
    ...(risksOf(change).length > 0 ? ['the new warnings do no other harm'] : []),
    ...(notRehearsed.length > 0 ? ['what is not rehearsed changes nothing'] : []),
  ];
  return conditions.length === 0 ? [] : [`The figures hold only if ${listed(conditions)}.`];
}

type Figures = ReturnType<typeof figuresOf>;

/** A new leader loads the sessions into a new tracker (LeaderZooKeeperServer.createSessionTracker). */
function sessionsText({ endedSessions, everybodyMs, troubles }: Figures): readonly string[] {
  if (endedSessions > 0) return [`Sessions end for up to ${counted(endedSessions, 'client')}.`];
  if (everybodyMs === Infinity) return [];
  return troubles.includes('longOutage')
    ? [
        'No session ends, because the servers start each timeout anew when they are back; a client may give up sooner.',
      ]
    : ['No session ends.'];
}

function writesText({ troubles }: Figures, report: ChangeReport): string | undefined {
  const { moved, change, given, hurdles, losesWrites } = report;
  if (troubles.includes('lostWrites')) return 'Writes are lost.';
  if (troubles.includes('splitBrain')) return 'Writes can be lost.';
  if (losesWrites) return 'Writes can be lost: see the errors.';
  // The runs have no slow server, so the one with the data may have won each election by chance.
  const waitsForData = given.procedure.steps.every(
    ({ does, pace }) => does !== 'apply' && (does !== 'restart' || pace.waitFor === 'serving'),
  );
  if (!waitsForData && createVerifier(change.after.ensemble).containsQuorum(new Set(moved.emptied)))
    return 'Writes can be lost, because a quorum gets empty volumes.';
  if (troubles.includes('brokenPromise')) return 'It is unknown whether writes are lost.';
  if (moved.isUnknown) return 'It is unknown whether writes are lost, because the data move.';
  if (risksOf(change).some(({ cause }) => cause && CAUSES[cause].harm === 'dataLost'))
    return 'Afterwards, writes can be lost: see the new warnings.';
  if (change.before.warnings.some(({ cause }) => cause === 'dataOnNode'))
    return 'Writes can be lost if the new pods come to other nodes.';
  // The runs lack what an error does, so they cannot speak for the real change.
  return hurdles.length > 0 ? undefined : 'No write is lost.';
}

function spareText({ exposedMs, troubles }: Figures, { after, statement }: Change): string {
  if (survivalOf(after.ensemble).servers < 1)
    return 'Even after the change, one failure can stop the ensemble.';
  if (exposedMs === 0) return 'The ensemble would survive one more failure at any time.';
  const when = exposedMs === Infinity ? 'From then on' : `For up to ${duration(exposedMs)}`;
  // If the statement accepts an outage, a lost quorum isn't among the troubles.
  return troubles.includes('noQuorum') || statement.outageMs !== undefined
    ? `${when}, the ensemble has no quorum, or no server to spare.`
    : `${when}, one more failure would stop the ensemble.`;
}

function figuresText(report: ChangeReport): readonly string[] {
  const runs = allRuns(report.given);
  if (runs.length === 0 || runs.some(({ isCutOff }) => isCutOff)) return [];
  const figures = figuresOf(runs);
  const stuck = runs.filter((one) => one.takesMs === Infinity).length;
  const sentences = [
    stuck > 0
      ? `It gets stuck in ${stuck} of ${counted(runs.length, 'run')}.`
      : `It ends within ${duration(figures.takesMs)}.`,
    outageText(figures.everybodyMs),
    // The sessions are in the lost txns too.
    ...(report.losesWrites && figures.endedSessions === 0 ? [] : sessionsText(figures)),
    writesText(figures, report),
    ...(figures.everybodyMs === Infinity ? [] : [spareText(figures, report.change)]),
  ];
  return [sentences.filter(Boolean).join(' ')];
}

function offerText({ change, offered, rejected, hurdles, hasUnrunParts }: ChangeReport): readonly string[] {
  if (offered === undefined)
    return rejected.length > 0 ? ['No other procedure that Zabsim has tried helps.'] : [];
  const runs = allRuns(offered);
  const success =
    hasUnrunParts || hurdles.length + risksOf(change).length > 0
      ? `That helped in ${counted(runs.length, 'run')}, but it is safe only on the same conditions`
      : `That had no problem in ${counted(runs.length, 'run')}`;
  const outcome = figuresOf(runs).troubles.length === 0 ? success : `Even then, ${runProblemsText(runs)}`;
  return [
    `${hurdles.length > 0 ? 'Once the errors are dealt with' : 'Instead'}: ${procedureText(offered.procedure)}. ${outcome}.`,
  ];
}

// ------------------------------------------------------------------------------------------------ the table

const TITLES = [
  'Leader',
  'takes',
  'nobody writes',
  'slowest client',
  'sessions ended',
  'no spare',
  'worst problem',
];

/** `losesWrites`: an error does so, which the runs do not show. */
function leaderLines(
  { runs, real = [] }: Tried,
  change: Change,
  style: TableStyle,
  losesWrites: boolean,
): readonly string[] {
  const linesOf = (runs: readonly ProcedureRun[], suffix: string): PaintedRow[] =>
    byLeader(runs).map(([sid, own]) => {
      const { takesMs, everybodyMs, slowestMs, endedSessions, exposedMs, troubles } = figuresOf(own);
      const [first] = troubles;
      const worst =
        losesWrites && first !== 'lostWrites' ? 'writes can be lost' : first && PROBLEM_WORDS[first];
      const cells = [
        namesIn(change)(sid) + suffix,
        ...[takesMs, everybodyMs, slowestMs].map(timeText),
        String(endedSessions || 'none'),
        timeText(exposedMs),
        worst ?? 'none',
      ];
      return [worst ? style.palette.bad : plain, cells];
    });
  return painted([[style.palette.strong, TITLES], ...linesOf(runs, ''), ...linesOf(real, ', real')], style);
}

// ------------------------------------------------------------------------------------------------ reasons and limits

function readinessText({ after }: Change): readonly string[] {
  const container = after.deployment?.servers[0]?.container.pod?.container;
  if (container === undefined || container.get('readinessProbe').exists) return [];
  return [
    'The pods have no readiness probe, so each counts as ready once it has started, even if it does not serve.',
  ];
}

function furtherStopsText(change: Change, { procedure }: Tried): readonly string[] {
  const stops = procedure.id === 'compose' ? furtherStops(change) : [];
  return [...groupBy(stops, ({ because }) => because)].map(
    ([because, all]) =>
      `Compose stops ${listed(all.map(({ sid }) => namesIn(change)(sid)))} when it creates ${because} anew.`,
  );
}

export function reasonsOf({
  change,
  given,
  defect,
  pushedOn,
  lateNames,
  failedStarts,
  failingClusters = [],
}: ChangeReport): readonly string[] {
  const worst = worstOf(allRuns(given));
  const reasons = [
    ...furtherStopsText(change, given),
    ...failingClusters.map(({ cluster, runs }) => `On ${cluster.name}, ${runProblemsText(runs)}.`),
  ];
  if (worst?.leader !== undefined && (worst.troubles.length > 0 || worst.isCutOff))
    reasons.push(
      `In the worst run, ${namesIn(change)(worst.leader)} led (seed ${worst.seed}${worst.plan.real ? ', real servers' : ''}).`,
      ...procedureRunText(worst),
      ...readinessText(change),
    );
  if (defect !== undefined) {
    const [fixed] = fixedIn(defect, versionIn(change.before.release));
    const does = behavioursWith(defect).map((one) => one.does);
    reasons.push(`The cause is ${defect}${fixed ? `, fixed in ${fixed}` : ''}. ${does.join(' ')}`);
    const { workaround } = factsOf(defect);
    if (workaround !== undefined) reasons.push(`Workaround: ${workaround}`);
  }
  if (pushedOn !== undefined) {
    const isUnreachable =
      change.after.setup.update !== undefined &&
      pushedOn.away.length >= change.after.ensemble.servers.length &&
      pushedOn.everybodyMs < Infinity;
    const effect = isUnreachable
      ? 'A Service then has no ready pod for its clients.'
      : outageText(pushedOn.everybodyMs);
    const end =
      pushedOn.takesMs < Infinity
        ? 'the change ends'
        : `${counted(pushedOn.away.length, 'server')} will be out of service`;
    reasons.push(
      `If an operator or a script gives up waiting after ${seconds(GIVING_UP_MS)} and goes on, ${end}. ${effect}`,
    );
  }
  if (neverEnds(lateNames))
    reasons.push(
      `A server opens its election port under its own name, which is not the full name that /etc/hosts has. If the DNS has a new pod ${seconds(LATE_NAME_MS)} late, the server gives up on that port, and in a run the pods never formed an ensemble. Write the full names, or set quorumListenOnAllIPs=true.`,
    );
  for (const which of ['before', 'after'] as const) {
    const start = failedStarts[which];
    if (start && neverEnds(start))
      reasons.push(
        [
          `A first start of ${change[which].path}, as after the loss of all pods, never ends.`,
          ...awayText(start).slice(0, 2),
        ].join(' '),
      );
  }
  return [...reasons, ...risksOf(change).map(({ message }) => onlyAfterText(change, message))];
}

export function gapsOf({
  change,
  notRehearsed,
  untried,
  given,
  failedStarts,
  lateNames,
  mistakes,
  isIdle,
  isInterrupted,
}: ChangeReport): readonly string[] {
  if (mistakes.length > 0) return [];
  if (isIdle) return notRehearsed;
  const unjudged = allRuns(given)
    .flatMap(({ result }) => result.promises)
    .find(({ unknown }) => unknown);
  return [
    ...(isInterrupted ? ['the remaining runs, because the command was interrupted'] : []),
    ...notRehearsed,
    ...(given.real?.length === 0 && given.runs.length > 0 && !isInterrupted
      ? ['the change on real servers, which did not start']
      : []),
    ...(given.procedure.steps.length === 0
      ? ['the new template, because `partition` keeps it from all pods']
      : []),
    ...(failedStarts.before ? ['the probes and the order of the old pods; the runs begin without them'] : []),
    ...([failedStarts.before, failedStarts.after, lateNames].some((start) => start?.isCutOff)
      ? ['the end of a first start of the pods: its run had too many events']
      : []),
    ...(untried.length > 0
      ? [
          `${listed(untried.map(namesIn(change)))} as the leader: no run got there with all servers in service`,
        ]
      : []),
    ...(unjudged ? [`${unjudged.name}: ${unjudged.unknown ?? ''}`] : []),
  ];
}
