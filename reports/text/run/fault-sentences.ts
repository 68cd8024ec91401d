/** The faults of a plan as sentences, for counterexamples and for the page. They are worded like causes of outages. */
import { listed } from '../../../sim/kernel/numbers.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import {
  isOfCall,
  restartDetail,
  sidesOf,
  type TimelineEntry,
  type Trigger,
  type When,
} from '../../../sim/model/plan/fault-plan.ts';
import { type NameOf, targetWord } from '../../../sim/model/plan/text/names.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import { causeIdOf, faultClause, whoAndOthers } from '../../../sim/model/plan/text/fault-clause.ts';

/** One sentence for each fault. A `hold` and a `disconnect` that together lose a packet share one sentence. */
export const faultSentences = (timeline: readonly TimelineEntry[], nameOf: NameOf): readonly string[] =>
  timeline.flatMap((entry, index) => {
    const { trigger } = entry;
    if (lostBy(timeline[index - 1], entry) !== undefined) return [];
    const lost = lostBy(entry, timeline[index + 1]);
    if (trigger.kind === 'when' && lost !== undefined) {
      const request = eventWords(trigger, nameOf, trigger.on ? '' : 'first ');
      return `${lost === 'answer' ? 'the answer to ' : ''}${request} is lost`;
    }
    return `${triggerWords(trigger, nameOf)}, ${faultWords(entry, nameOf)}`;
  });

/** What these two entries lose, if the first holds packets from a request on and the second disconnects. */
function lostBy(
  hold: TimelineEntry | undefined,
  next: TimelineEntry | undefined,
): 'answer' | 'request' | undefined {
  if (hold?.trigger.kind !== 'when' || hold.trigger.event !== 'invoked') return undefined;
  if (hold.fault.kind !== 'hold' || hold.ending?.kind !== 'untilNext') return undefined;
  if (next?.fault.kind !== 'disconnect') return undefined;
  const sender = hold.fault.between[0][0]?.kind;
  if (sender === 'allServers') return 'answer';
  return sender === 'thatProcess' ? 'request' : undefined;
}

/** The noun of each of these roles takes a verb in the plural: "the followers were paused". */
const PLURAL_ROLES: readonly Target['kind'][] = ['allServers', 'followers', 'observers', 'clients'];

/** A fault as a clause. `struck` has the names of the targets on each side, if a run has resolved the roles. */
export function faultWords({ fault, ending }: TimelineEntry, nameOf: NameOf, struck?: string[][]): string {
  const parties = whoAndOthers(
    struck ?? sidesOf(fault).map((side) => side.map((one) => nounOf(one, nameOf))),
  );
  // If the run has replaced a role by names, the number of those names decides between singular and plural.
  const [targets = []] = sidesOf(fault);
  const isPlural = targets.some(
    (one) => PLURAL_ROLES.includes(one.kind) && parties.who.includes(nounOf(one, nameOf)),
  );
  // A run has a fault for each step of a rollout, but a plan has one entry for all steps.
  if (fault.kind === 'rollout' && struck === undefined)
    return `a rollout began to restart ${listed(parties.who)}${restartDetail(fault)}`;
  const clause = faultClause(fault, parties, isPlural);
  const restartMs = 'restartAfterMs' in fault ? fault.restartAfterMs : undefined;
  const restart = causeIdOf(fault) === 'damagedData' ? 'with a restart' : 'and restarted';
  if (restartMs !== undefined) return `${clause}, ${restart} ${timeText(restartMs)} later`;
  if (ending?.kind !== 'for') return clause;
  // A send that hangs also ends when its socket is closed, which the trace does not show.
  const mayEndSooner = isOfCall(fault) && fault.call === 'send';
  return `${clause} for ${mayEndSooner ? 'up to ' : ''}${timeText(ending.ms)}`;
}

export function nounOf(target: Target, nameOf: NameOf): string {
  const word = targetWord(target, nameOf);
  if (target.kind === 'allServers') return 'all servers';
  if ('name' in target || 'sid' in target || target.kind === 'thatProcess') return word;
  return word.startsWith('any ') ? word.replace('any', 'one') : `the ${word}`;
}

const MOMENTS: Readonly<Record<string, string>> = { fakeCalling: 'just before', fakeCalled: 'just after' };

function triggerWords(trigger: Trigger, nameOf: NameOf): string {
  switch (trigger.kind) {
    case 'at':
      return `at ${timeText(trigger.atMs)}`;
    case 'then':
      return trigger.delayMs === 0 ? 'at the same time' : `${timeText(trigger.delayMs)} later`;
    case 'every':
      return `repeatedly after ${timeText(trigger.fromMs)}`;
    case 'when':
      return `${trigger.delayMs === 0 ? (MOMENTS[trigger.event] ?? 'at') : `${timeText(trigger.delayMs)} after`} ${eventWords(trigger, nameOf, 'first ')}`;
  }
}

/** Nouns for the client events at which `faultsAround` injects faults, and for its groups of requests. */
const NOUNS: Readonly<Record<string, string>> = {
  invoked: 'request',
  answered: 'answer',
  watchEvent: 'watch event',
  keeperState: 'change of state',
  entered: 'entry into a section',
  left: 'exit from a section',
  stretched: 'stretched wait',
  bytesSent: 'message to another process',
  all: 'request',
  writes: 'write',
  reads: 'read',
};

const SUFFIXES: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd' };

/** `ben's 2nd create after 3s`. `first` stands in place of the number 1. */
function eventWords(
  {
    event,
    fields: { operation, method = 'a fake', path, section, eventType, state },
    on,
    count,
    afterMs,
  }: When,
  nameOf: NameOf,
  first: string,
): string {
  const ofEvent = event in MOMENTS ? `call of ${String(method)}` : NOUNS[event];
  const noun =
    operation === undefined ? (ofEvent ?? `\`${event}\``) : (NOUNS[String(operation)] ?? operation);
  const suffix = SUFFIXES[new Intl.PluralRules('en', { type: 'ordinal' }).select(count)] ?? 'th';
  const value = section ?? eventType ?? state;
  const detail = path === undefined ? (value === undefined ? '' : ` (${value})`) : ` ${path}`;
  const owner = on === undefined ? 'the' : `${nounOf(on, nameOf)}'s`;
  const words = `${owner} ${count === 1 ? first : `${count}${suffix} `}${noun}${detail}`;
  return afterMs === 0 ? words : `${words} after ${timeText(afterMs)}`;
}
