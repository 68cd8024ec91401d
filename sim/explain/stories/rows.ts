/** Makes the lines of a story: its steps, the faults that hit its servers and clients, and the checkers' findings. */
import { unhandledPacket } from '../../judge/checkers/promises/legal-packets.rules.ts';
import { violates as isViolationOf, violationLines } from '../../judge/checkers/rule.ts';
import { wordsFor } from '../../judge/checkers/words.ts';
import { clockTime, toMs } from '../../kernel/time.ts';
import { isRestart, restartDetail } from '../../model/plan/fault-plan.ts';
import type { ChainLink } from '../../model/trace/chain.ts';
import { ENVIRONMENT, isServer } from '../../model/trace/party.ts';
import { linkOf } from '../facts/links.ts';
import { faultsIn, type PastFault } from '../chains/faults.ts';
import type { RunHistory } from '../history.ts';
import type { Breach } from './breach.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { type Observed, sentencesOf } from './readings.ts';
import { byIndex, type Step } from './steps.ts';
import { listed } from '../../kernel/numbers.ts';
import { groupBy, isIn } from '../../kernel/groups.ts';

export interface Row {
  readonly moment: Moment;
  readonly link: ChainLink;
  readonly violates?: Step['violates'];
}

/** Where a row's event is in the trace. */
function placeOf({ nameOf }: Recording, { at, party, event, index }: Moment): Omit<ChainLink, 'text'> {
  const who = party === ENVIRONMENT ? {} : { who: nameOf(party) };
  return { atMs: toMs(at), proof: { event: event.type, ...who, atMs: toMs(at), index } };
}

/** The link of a step. `namesRole` adds that the server is an observer. */
export function stepLink(run: Recording, step: Observed, namesRole = false): ChainLink {
  const { moment, also = [] } = step;
  const [event, ...readings] = sentencesOf(run, step);
  const parties = [...also, moment].map(({ party }) => party).toSorted((a, b) => a - b);
  const who =
    listed(parties.map(run.nameOf)) + (namesRole ? ', an observer,' : also.length > 0 ? ' each' : '');
  const since = clockTime((also[0] ?? moment).at);
  const period = since === clockTime(moment.at) ? '' : ` (the first at ${since})`;
  return { ...placeOf(run, moment), text: `${[`${who} ${event}${period}`, ...readings].join('. ')}.` };
}

/** A story names at most this many faults, and says for at most this many servers what they wait for. */
const MAX = { faults: 3, waits: 2 };

/** The rows, in the order of the trace. The last of the `breaches` is the harm: the violation that is explained. */
export function rowsOf(
  history: RunHistory,
  steps: readonly Step[],
  breaches: readonly Breach[],
): readonly Row[] {
  const harm = breaches.at(-1);
  const findings = breaches.flatMap((breach) =>
    isSaid(breach, steps, breach === harm) ? [] : findingRows(history, breach, breach === harm),
  );
  // Such a step is left out if a checker's finding is at the same event, because the finding already describes it.
  const isRepeated = ({ moment }: Step): boolean =>
    is(moment, 'protocolError', 'exited', 'watchEvent') && findings.some((row) => row.moment === moment);
  const faults = harm === undefined ? [] : faultRows(history, steps, harm);
  // A crash needs no row beside that of its power loss, unless it has more to tell.
  const isPlainCrash = ({ moment, readings = [] }: Step): boolean =>
    is(moment, 'crashed') &&
    readings.length + moment.event.lost === 0 &&
    faults.some(({ fault }) => tells(moment, fault));
  const shown = steps.filter((step) => !isRepeated(step) && !isPlainCrash(step));
  const ofObservers = firstStepsOfObservers(history.recording, shown);
  return [
    ...faults,
    ...shown.map((step) => stepRow(history, step, ofObservers.includes(step))),
    ...findings,
  ].sort(byIndex);
}

// ------------------------------------------------------------------------------------------------ steps and faults

const isKill = ({ definition }: PastFault): boolean => definition.effect === 'kills';

/** Whether this event, a crash or damaged data, is the direct effect of the fault. */
const tells = (moment: Moment, fault: PastFault): boolean =>
  fault.at <= moment.at &&
  isIn(fault.targets, moment.party) &&
  (is(moment, 'crashed')
    ? isKill(fault)
    : is(moment, 'dataDamaged') && fault.definition.harm === 'damagesData');

/**
 * For each observer, the step whose row names that role, because observers follow other rules. It's the first violation
 * or else the first step that the observer takes alone.
 */
const firstStepsOfObservers = (run: Recording, steps: readonly Step[]): readonly Step[] =>
  run.servers.flatMap((server) => {
    const own = steps.filter(
      ({ moment, also = [] }) => moment.party === server && also.length === 0 && run.observes(server, moment),
    );
    return own.find(({ violates }) => violates !== undefined) ?? own[0] ?? [];
  });

function stepRow(history: RunHistory, step: Step, namesRole: boolean): Row {
  const { moment, violates } = step;
  const fault = faultsIn(history).findLast((one) => tells(moment, one))?.cause.fault;
  const link = stepLink(history.recording, step, namesRole);
  return { moment, link: { ...link, ...(fault !== undefined && { fault }) }, violates };
}

/** The rows for the faults that hit the servers and clients of the story during its time. */
function faultRows(
  history: RunHistory,
  steps: readonly Step[],
  harm: Breach,
): readonly (Row & { fault: PastFault })[] {
  const told = steps.flatMap(({ moment, also = [] }) => [moment, ...also]);
  const parties = new Set([...told.map(({ party }) => party), ...harm.servers, ...harm.clients]);
  const from = harm.isStandstill ? 0 : (steps[0]?.moment.at ?? 0);
  const isOfStep = (fault: PastFault): boolean =>
    told.some((one) => faultsIn(history).findLast((other) => tells(one, other)) === fault);
  // A plain restart, crash or damage needs no row if a step shows it. A crash doesn't show that the power was lost.
  const isTold = (fault: PastFault): boolean =>
    isRestart(fault.entry.fault)
      ? restartDetail(fault.entry.fault) === ''
      : isOfStep(fault) && fault.cause.id !== 'powerLoss';
  const concerns = ({ endedAt, targets }: PastFault): boolean =>
    endedAt >= from && targets.some((one) => parties.has(one) || (harm.isStandstill && isServer(one)));
  const rows = faultsIn(history)
    .filter(
      (fault) => (concerns(fault) || isOfStep(fault)) && !isTold(fault) && fault.whyIdle?.() === undefined,
    )
    .flatMap((fault) => {
      const moment = history.recording.last(ENVIRONMENT, fault, ['fault']);
      const link = linkOf(history, { kind: 'fault', index: fault.index, fault });
      const change = restartDetail(fault.entry.fault);
      if (moment === undefined || moment.index > harm.moment.index) return [];
      return [{ fault, moment, link: { ...link, text: `${link.text.slice(0, -1)}${change}.` } }];
    });
  const violation = steps.find(({ violates }) => violates !== undefined)?.moment ?? harm.moment;
  // The last faults before the violation rank first. Crashes rank last. But a fault ranks before all others
  // if a step shows its effect, or if it lasts through a standstill.
  const rank = ({ fault, moment }: (typeof rows)[number]): number =>
    isOfStep(fault) || (harm.isStandstill && fault.endedAt >= harm.at)
      ? -1
      : Number(moment.index > violation.index) + 2 * Number(isKill(fault));
  const distinct = new Map(rows.map((row) => [`${row.moment.at} ${row.link.text}`, row]));
  return [...distinct.values()]
    .toSorted((a, b) => rank(a) - rank(b) || b.moment.index - a.moment.index)
    .slice(0, MAX.faults);
}

// ------------------------------------------------------------------------------------------------ findings

/**
 * Whether a checker's finding needs no row, because a step at the same time and server already names a violated rule of
 * Zab. For a finding that only led to the harm, any earlier such step is enough. The finding of a step rule, which
 * checks a single decision of a server, always gets a row, because it knows more than the trace shows.
 */
function isSaid({ moment, violation }: Breach, steps: readonly Step[], isHarm: boolean): boolean {
  const violations = steps.filter(({ violates }) => typeof violates === 'string').map((step) => step.moment);
  const saysIt = ({ at, party, index }: Moment): boolean =>
    (at === moment.at && party === moment.party) || (!isHarm && index < moment.index);
  return !violation.isOfStep && violations.some(saysIt);
}

function findingRows(history: RunHistory, breach: Breach, isHarm: boolean): readonly Row[] {
  const { promise, moment } = breach;
  return findingsOf(history.recording, breach, isHarm).map((lines, index) => ({
    moment,
    link: {
      ...placeOf(history.recording, moment),
      text: sentenceOf(lines, history),
      atMs: toMs(breach.at),
      promise,
    },
    violates: index === 0 || undefined,
  }));
}

/** The text lines of the violation, and then one line for each server that waits. */
function findingsOf(run: Recording, breach: Breach, isHarm: boolean): readonly (readonly string[])[] {
  const { moment, violation, notes, naming } = breach;
  // The checker would only add that the packet came from the ensemble, which the steps show.
  if (isViolationOf(violation, unhandledPacket) && is(moment, 'protocolError'))
    return [[`${run.nameOf(moment.party)} ${sentencesOf(run, { moment }).join()}`]];
  const words = wordsFor(naming, 'story');
  const ofKind = (kind: string): readonly string[] =>
    notes.filter((one) => one.kind === kind).flatMap((one) => one.text(words));
  const facts = ofKind('fact');
  // Servers often wait for the same thing, in words that differ only in their numbers.
  const kinds = groupBy(isHarm ? ofKind('stall') : [], (wait) => wait.replace(/\d+/g, ''));
  const waits = [...kinds.values()].slice(0, MAX.waits).map(([first]) => first);
  // The waits replace the list of states at the end of a rule's text, and a wrong znode replaces two digests.
  const ofRule = violationLines(violation, words).slice(0, waits.length > 0 ? 2 : Infinity);
  const lines =
    breach.isOfState && breach.paths.length > 0 && facts.length > 0
      ? [facts.join('; ')]
      : [...ofRule, ...(waits.length > 0 ? [] : facts)];
  return [lines, ...waits.map((wait) => [wait])];
}

/** Joins the lines of a finding into one sentence. It is capitalized unless it begins with a name such as zk1. */
function sentenceOf([first = '', second, ...more]: readonly string[], { plan, nameOf }: RunHistory): string {
  const start = second === undefined ? first : `${first}${first.includes(': ') ? ';' : ','} ${second}`;
  // In a story, the words for the current time are empty. The stray spaces and commas that this leaves are removed.
  const text = [start, ...more.map((line) => (line.startsWith('when ') ? `, ${line}` : `; ${line}`))]
    .join('')
    .replace(/ +(?=[ ,:;]|$)/g, '')
    .replace(/,+(?=[,;]|$)/g, '');
  const parties = [
    ...plan.ensemble.servers.map(({ sid }) => nameOf(sid)),
    ...plan.clients.map(({ name }) => name),
  ];
  return `${parties.some((name) => text.startsWith(name)) ? text : text.charAt(0).toUpperCase() + text.slice(1)}.`;
}
