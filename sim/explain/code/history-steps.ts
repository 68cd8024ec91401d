import { clockTime, fromMs, toMs } from '../../kernel/time.ts';
import type { StoryStep } from '../../model/trace/chain.ts';
import { ENVIRONMENT, type PartyNames } from '../../model/trace/party.ts';
import { factText } from '../facts/fact-text.ts';
import { isOfFake } from './fake-calls.ts';
import type { HistoryFact, ZnodeHistory } from './znode-history.ts';

/** The history of a znode and of the znodes below it: who created, changed, read, watched and deleted them. */
export function historyOfPath({ facts, nameOf }: ZnodeHistory, path: string): readonly StoryStep[] {
  const first = facts.findIndex((fact) => concerns(fact, path));
  if (first < 0) return [];
  const related = facts.slice(first).filter((fact) => fact.kind === 'rollback' || concerns(fact, path));
  return stepsOf(related, nameOf);
}

/** Whether a fact is about the znode `root` or a znode below it. */
export const concerns = ({ paths }: HistoryFact, root: string): boolean =>
  paths.some((path) => path === root || path.startsWith(root === '/' ? root : `${root}/`));

/** Puts the facts into words, one step for each group of repetitions. */
export const stepsOf = (facts: readonly HistoryFact[], nameOf: PartyNames): readonly StoryStep[] =>
  repetitionsIn(facts, nameOf).map(([first, ...again]) => {
    const last = again.at(-1);
    return { ...stepOf(first, nameOf), ...(last && { times: again.length + 1, untilMs: toMs(last.at) }) };
  });

/**
 * Groups the facts into steps. Calls that would be shown as the same line become one step, as long as no znode changes
 * and no event happens between them. This keeps the history of a polling client short.
 */
export function repetitionsIn(
  facts: readonly HistoryFact[],
  nameOf: PartyNames,
): readonly [HistoryFact, ...HistoryFact[]][] {
  const groups: [HistoryFact, ...HistoryFact[]][] = [];
  const repeatable = new Map<string, HistoryFact[]>();
  for (const fact of facts) {
    if (fact.kind !== 'outcome') repeatable.clear();
    const key = `${fact.party} ${fact.session} ${fact.call?.location} ${factText(fact, nameOf)}`;
    const same = repeatable.get(key);
    if (same === undefined) {
      const group: [HistoryFact] = [fact];
      groups.push(group);
      repeatable.set(key, group);
    } else same.push(fact);
  }
  return groups;
}

/** The text of a step, with its repetitions. */
export const stepText = ({ text, times, untilMs = 0 }: StoryStep): string =>
  times === undefined ? text : `${text}, ${times} times until ${clockTime(fromMs(untilMs))}`;

/**
 * The source location and the session of each step. A session is named only at a client's first step in that session.
 */
export function stepOrigins(steps: readonly StoryStep[]): readonly (readonly string[])[] {
  const sessions = new Map<string | undefined, string | undefined>();
  return steps.map(({ who, session, namesSession, place }) => {
    const isNew = session !== undefined && session !== sessions.get(who) && namesSession !== true;
    sessions.set(who, session);
    return [...(place === undefined ? [] : [place]), ...(isNew ? [`session ${session}`] : [])];
  });
}

function stepOf(fact: HistoryFact, nameOf: PartyNames): StoryStep {
  const { at, party, session, call } = fact;
  const place = isOfFake(fact) ? fact.event.place : call?.location;
  return {
    atMs: toMs(at),
    ...(party !== ENVIRONMENT && { who: nameOf(party) }),
    text: factText(fact, nameOf),
    ...(fact.kind === 'change' && { change: fact.verb }),
    ...(session !== undefined && { session }),
    ...(namesOwnSession(fact) && { namesSession: true }),
    ...(place !== undefined && { place }),
    ...(isOfFake(fact) && { isOfFake: true }),
  };
}

/** Whether the sentence of this fact contains the id of its session. Most changes of a session's state do. */
function namesOwnSession(fact: HistoryFact): boolean {
  if (fact.kind !== 'event' || fact.event.type !== 'keeperState') return false;
  const { state, sessionId } = fact.event;
  return sessionId === fact.session && state !== 'Disconnected' && state !== 'AuthFailed';
}
