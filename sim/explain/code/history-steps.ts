import { ErrorCode } from '../../../protocol/errors.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { groupBy } from '../../kernel/groups.ts';
import { clockTime, fromMs, type Micros, toMs } from '../../kernel/time.ts';
import type { Cause } from '../../model/catalogues/causes.ts';
import type { StoryStep } from '../../model/trace/chain.ts';
import { ENVIRONMENT, type Party, type PartyNames } from '../../model/trace/party.ts';
import { factText, faultText } from '../facts/fact-text.ts';
import { isOfFake } from './fake-calls.ts';
import type { ClientCall, HistoryFact, ZnodeHistory } from './znode-history.ts';

/** The history of a failed check has at most this many steps, unless it's verbose, so that it fits on one screen. */
export const SHOWN_STEPS = 22;

/** A step says when its request was sent and answered if that took this long. A healthy ensemble takes a few ms. */
const SLOW = fromMs(300);

type Repetitions = readonly [HistoryFact, ...HistoryFact[]];

/** The history of a znode and of the znodes below it: who created, changed, read, watched and deleted them. */
export function historyOfPath({ facts, nameOf }: ZnodeHistory, path: string): readonly StoryStep[] {
  const first = facts.findIndex((fact) => concerns(fact, path));
  if (first < 0) return [];
  const related = facts.slice(first).filter((fact) => fact.kind === 'rollback' || concerns(fact, path));
  return repetitionsIn(related, nameOf).map((same) => stepOf(same, { nameOf }));
}

/** Whether a fact is about the znode `root` or a znode below it. */
export const concerns = ({ paths }: HistoryFact, root: string): boolean =>
  paths.some((path) => path === root || path.startsWith(root === '/' ? root : `${root}/`));

export const isSlow = ({ invokedAt, endedAt = invokedAt }: ClientCall): boolean =>
  endedAt - invokedAt >= SLOW;

/**
 * Groups the facts into steps, which keeps the history of a polling client short. Calls that would be shown as the
 * same line become one step, unless their znode changes, a fault fires, or their client does something else between.
 */
export function repetitionsIn(facts: readonly HistoryFact[], nameOf: PartyNames): readonly Repetitions[] {
  const groups: Repetitions[] = [];
  const open = new Map<string, [HistoryFact, ...HistoryFact[]]>();
  /** The trace position of the last news about each client and znode. */
  const news = new Map<Party | string | undefined, number>();
  for (const fact of facts) {
    const { party, paths, index } = fact;
    if (fact.kind !== 'outcome' || isSlow(fact.call)) {
      groups.push([fact]);
      news.set(fact.kind === 'rollback' ? ENVIRONMENT : party, index);
      if (fact.kind === 'change') news.set(fact.path, index).set(parentOf(fact.path), index);
      continue;
    }
    const key = `${party} ${fact.session} ${fact.call.location} ${factText(fact, nameOf)}`;
    const same = open.get(key);
    if (same && [ENVIRONMENT, party, ...paths].every((about) => (news.get(about) ?? -1) < same[0].index))
      same.push(fact);
    else {
      const group: [HistoryFact] = [fact];
      groups.push(group);
      open.set(key, group);
    }
  }
  return groups;
}

/** The `count` steps with the best ranks, in their order. Each says how many steps are left out just before it. */
export function bestSteps(steps: readonly StoryStep[], count: number): readonly StoryStep[] {
  let skipped = 0;
  return steps.flatMap((step) => {
    const leftOut = skipped + (step.leftOut ?? 0);
    const isKept = (step.rank ?? 0) < count;
    skipped = isKept ? 0 : leftOut + 1;
    return isKept ? { ...step, ...(leftOut > 0 && { leftOut }) } : [];
  });
}

/** Numbers the sessions of each client that had several, from 1 and in the order of their first steps. */
export function sessionNumbersIn(facts: readonly HistoryFact[]): ReadonlyMap<SessionId, number> {
  const byClient = [...groupBy(facts, ({ party }) => party).values()];
  return new Map(
    byClient
      .map((own) => [...new Set(own.flatMap(({ session }) => session ?? []))])
      .filter((sessions) => sessions.length > 1)
      .flatMap((sessions) => sessions.map((session, index) => [session, index + 1] as const)),
  );
}

/** The text of a step, with its repetitions, or with the times of a slow request. */
export function stepText({ text, times, untilMs = 0, sentMs, answeredMs }: StoryStep): string {
  const timeOf = (ms: number): string => clockTime(fromMs(ms));
  if (times !== undefined) return `${text}, ${times} times until ${timeOf(untilMs)}`;
  const slow = [
    ...(sentMs === undefined ? [] : [`called at ${timeOf(sentMs)}`]),
    ...(answeredMs === undefined ? [] : [`returned at ${timeOf(answeredMs)}`]),
  ];
  return slow.length === 0 ? text : `${text} (${slow.join(', ')})`;
}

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

export function placeOf(fact: HistoryFact): string | undefined {
  if (isOfFake(fact)) return fact.event.place;
  return fact.kind === 'event' ? fact.location : fact.call?.location;
}

interface StepContext {
  readonly nameOf: PartyNames;
  /** The end of the history. */
  readonly until?: Micros;
  /** The faults that the catalogue of causes can word, by their position in the trace. */
  readonly faults?: ReadonlyMap<number, Cause>;
  readonly sessionNumbers?: ReadonlyMap<SessionId, number>;
}

export function stepOf([fact, ...again]: Repetitions, context: StepContext): StoryStep {
  const { at, party, session, index } = fact;
  const { nameOf, faults, sessionNumbers, until = Infinity } = context;
  const place = placeOf(fact);
  const fault = faults?.get(index);
  const sessionNumber = session && sessionNumbers?.get(session);
  const last = again.at(-1);
  return {
    atMs: toMs(at),
    ...(party !== ENVIRONMENT && { who: nameOf(party) }),
    text: fault === undefined ? factText(fact, nameOf) : faultText(fault),
    ...(fact.kind === 'change' && { change: fact.verb }),
    ...(session !== undefined && { session }),
    ...(typeof sessionNumber === 'number' && { sessionNumber }),
    ...(namesOwnSession(fact) && { namesSession: true }),
    ...(place !== undefined && { place }),
    ...(isOfFake(fact) && { isOfFake: true }),
    ...(last && { times: again.length + 1, untilMs: toMs(last.at) }),
    ...slowTimesOf(fact, until),
  };
}

/** The start and the end of the fact's call, as far as they're long before or after the fact. */
function slowTimesOf({ at, call }: HistoryFact, until: number): Pick<StoryStep, 'sentMs' | 'answeredMs'> {
  if (call === undefined) return {};
  const { invokedAt, endedAt = at, answer } = call;
  return {
    ...(at - invokedAt >= SLOW && { sentMs: toMs(invokedAt) }),
    ...(answer?.err === ErrorCode.OK &&
      endedAt - at >= SLOW &&
      endedAt <= until && { answeredMs: toMs(endedAt) }),
  };
}

/** Whether the sentence of this fact contains the id of its session. Most changes of a session's state do. */
function namesOwnSession(fact: HistoryFact): boolean {
  if (fact.kind !== 'event' || fact.event.type !== 'keeperState') return false;
  const { state, sessionId } = fact.event;
  return sessionId === fact.session && state !== 'Disconnected' && state !== 'AuthFailed';
}
