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
import { whatHappened } from './sentences.ts';
import type { Step } from './steps.ts';
import { names } from './words.ts';
import { isIn } from '../../kernel/groups.ts';

export interface Row {
  readonly moment: Moment;
  readonly link: ChainLink;
  readonly violates?: Step['violates'];
}

function eventLink({ nameOf }: RunHistory, { at, party, event, index }: Moment, text: string): ChainLink {
  const who = party === ENVIRONMENT ? {} : { who: nameOf(party) };
  return { atMs: toMs(at), text, proof: { event: event.type, ...who, atMs: toMs(at), index } };
}

/** A story names at most this many faults, and says for at most this many servers what they wait for. */
const MAX = { faults: 3, waits: 3 };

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
  const shown = steps.filter((step) => !isRepeated(step));
  const ofObservers = firstStepsOfObservers(history.recording, shown);
  return [
    ...(harm === undefined ? [] : faultRows(history, steps, harm)),
    ...shown.map((step) => stepRow(history, step, ofObservers.includes(step))),
    ...findings,
  ].sort((a, b) => a.moment.index - b.moment.index);
}

// ------------------------------------------------------------------------------------------------ steps and faults

const isKill = ({ definition }: PastFault): boolean => definition.effect === 'kills';

/** Whether the step for this event, a crash or damaged data, also stands for the fault, which then needs no row. */
const tells = (moment: Moment, fault: PastFault): boolean =>
  fault.at <= moment.at &&
  isIn(fault.targets, moment.party) &&
  (is(moment, 'crashed')
    ? isKill(fault)
    : is(moment, 'dataDamaged') && fault.definition.harm === 'damagesData');

/** The first step that each observer takes alone. Its row names the role, because observers follow other rules. */
function firstStepsOfObservers(run: Recording, steps: readonly Step[]): readonly Step[] {
  const inOrder = steps.toSorted((a, b) => a.moment.index - b.moment.index);
  return run.servers.flatMap(
    (server) =>
      inOrder.find(
        ({ moment, also = [] }) =>
          moment.party === server && also.length === 0 && run.observes(server, moment),
      ) ?? [],
  );
}

function stepRow(history: RunHistory, { moment, did, also = [], violates }: Step, namesRole: boolean): Row {
  const fault = faultsIn(history).findLast((one) => tells(moment, one));
  const power = fault?.cause.id === 'powerLoss' ? 'lost power and ' : '';
  const who = names(
    history.recording,
    [...also, moment].map(({ party }) => party),
  );
  const since = clockTime((also[0] ?? moment).at);
  const period = since === clockTime(moment.at) ? '' : ` (from ${since} on)`;
  const link = eventLink(
    history,
    moment,
    `${who}${namesRole ? ', an observer,' : ''} ${power}${did}${period}.`,
  );
  const index = fault?.cause.fault;
  return { moment, link: { ...link, ...(index !== undefined && { fault: index }) }, violates };
}

/** The rows for the faults that hit the servers and clients of the story during its time. */
function faultRows(history: RunHistory, steps: readonly Step[], harm: Breach): readonly Row[] {
  const told = steps.flatMap(({ moment, also = [] }) => [moment, ...also]);
  const parties = new Set([...told.map(({ party }) => party), ...harm.servers, ...harm.clients]);
  const from = harm.isStandstill ? 0 : (steps[0]?.moment.at ?? 0);
  // A plain restart needs no row, because the step in which the server starts shows it.
  const isTold = (fault: PastFault): boolean =>
    isRestart(fault.entry.fault)
      ? restartDetail(fault.entry.fault) === ''
      : told.some((one) => tells(one, fault));
  const concerns = ({ endedAt, targets }: PastFault): boolean =>
    endedAt >= from && targets.some((one) => parties.has(one) || (harm.isStandstill && isServer(one)));
  const moments = history.recording.moments.filter((one) => is(one, 'fault'));
  const rows = faultsIn(history)
    .filter((fault) => concerns(fault) && !isTold(fault) && fault.whyIdle?.() === undefined)
    .flatMap((fault) => {
      const moment = moments[fault.cause.fault ?? -1];
      const link = linkOf(history, { kind: 'fault', index: fault.index, fault });
      const change = restartDetail(fault.entry.fault);
      if (moment === undefined || moment.index > harm.moment.index) return [];
      return [{ fault, moment, link: { ...link, text: `${link.text.slice(0, -1)}${change}.` } }];
    });
  const violation = steps.find(({ violates }) => violates !== undefined)?.moment ?? harm.moment;
  // The last faults before the violation rank first. Crashes rank last: if one mattered, a step would show it.
  const rank = ({ fault, moment }: (typeof rows)[number]): number =>
    Number(moment.index > violation.index) + 2 * Number(isKill(fault));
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
    link: { ...eventLink(history, moment, sentenceOf(lines, history)), atMs: toMs(breach.at), promise },
    violates: index === 0 || undefined,
  }));
}

/** The text lines of the violation, and then one line for each server that waits. */
function findingsOf(run: Recording, breach: Breach, isHarm: boolean): readonly (readonly string[])[] {
  const { moment, violation, notes, naming } = breach;
  // The checker would only add that the packet came from the ensemble, which the steps show.
  if (isViolationOf(violation, unhandledPacket) && is(moment, 'protocolError'))
    return [[`${run.nameOf(moment.party)} ${whatHappened(run, moment)}`]];
  const words = wordsFor(naming, 'story');
  const ofKind = (kind: string): readonly string[] =>
    notes.filter((one) => one.kind === kind).flatMap((one) => one.text(words));
  const facts = ofKind('fact');
  const waits = isHarm ? ofKind('stall').slice(0, MAX.waits) : [];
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
