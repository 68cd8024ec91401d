/** Turns facts into the links of a chain, which is the form that reports and `--json` show. */
import { defined } from '../../../protocol/assert.ts';
import { groupBy } from '../../kernel/groups.ts';
import { toMs } from '../../kernel/time.ts';
import type { CauseId } from '../../model/catalogues/causes.ts';
import { definitionOf } from '../../model/catalogues/operations.ts';
import type { Activity } from '../../model/plan/client-plan.ts';
import type { ChainLink, Proof } from '../../model/trace/chain.ts';
import { ENVIRONMENT } from '../../model/trace/party.ts';
import { isSelected } from '../../model/trace/request-fields.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { ClientCall, HistoryFact } from '../code/znode-history.ts';
import type { RunHistory } from '../history.ts';
import { eventFact, type Fact, type Facts } from './fact.ts';
import { factText, faultText } from './fact-text.ts';

/** The links of the first `room` different facts, in trace order. Events that read the same share one link. */
export function linksOf(history: RunHistory, facts: Facts, room = Infinity): ChainLink[] {
  const distinct = new Map(
    facts.filter((fact) => fact !== undefined).map((fact) => [identityOf(fact), fact]),
  );
  const keyOf = (fact: Fact): string =>
    fact.kind === 'event' ? linkOf(history, fact).text : identityOf(fact);
  const groups = [...groupBy([...distinct.values()], keyOf).values()].slice(0, room);
  // The changes of one txn have the same position in the trace, so they keep the order that they have in the txn.
  const placeInTxn = ([first]: readonly Fact[]): number =>
    first?.kind === 'change' ? history.changes.indexOf(first) : 0;
  return inTraceOrder(
    groups.toSorted((a, b) => placeInTxn(a) - placeInTxn(b)).map((same) => folded(history, same)),
  );
}

const identityOf = (fact: Fact): string =>
  fact.kind === 'fault'
    ? String(fact.index)
    : [fact.index, fact.kind, fact.paths[0], fact.call?.index].join();

export const inTraceOrder = (links: readonly ChainLink[]): ChainLink[] =>
  links.toSorted((a, b) => a.proof.index - b.proof.index);

/** The link of the first of these equal facts. It counts all equal events up to the last, selected or not. */
function folded(history: RunHistory, same: readonly Fact[]): ChainLink {
  const [first, ...again] = same.toSorted((a, b) => a.index - b.index);
  const link = linkOf(history, defined(first, 'the first fact of a group'));
  const last = again.at(-1);
  if (first?.kind !== 'event' || last?.kind !== 'event') return link;
  const { length: times } = history
    .recorded(first.event.type, { of: first.party })
    .filter((one) => first.index <= one.index && one.index <= last.index)
    .filter((one) => linkOf(history, eventFact(one)).text === link.text);
  return { ...link, times, untilMs: toMs(last.at) };
}

export function linkOf(history: RunHistory, fact: Fact): ChainLink {
  if (fact.kind !== 'fault') return eventLink(history, fact);
  const { cause, entry } = fact.fault;
  const { atMs, fault, id } = cause;
  return {
    atMs,
    text: `${faultText(cause)}.`,
    // A random fault, or one that was read from a variable, has no line that the user could open.
    ...(/\.\w+:\d+:\d+$/.test(entry.source) && { place: entry.source }),
    ...(fault !== undefined && { fault }),
    cause: id,
    proof: { event: 'fault', atMs, index: fact.index },
  };
}

function eventLink(history: RunHistory, fact: HistoryFact): ChainLink {
  const { at, party, call, paths } = fact;
  const who = party === ENVIRONMENT ? '' : `${history.nameOf(party)} `;
  const place = call && placeOf(history, call);
  const cause = fact.kind === 'event' ? causeOf(fact.event) : undefined;
  return {
    atMs: toMs(at),
    text: `${who}${factText(fact, history.nameOf, history.recording.lookupsAt(fact))}`.replace(
      /(?<!\.)$/,
      '.',
    ),
    ...(place !== undefined && { place }),
    ...(paths[0] !== undefined && { path: paths[0] }),
    ...(cause && { cause }),
    proof: proofOf(history, fact),
  };
}

function proofOf(history: RunHistory, fact: HistoryFact): Proof {
  const { event, party } = fact.kind === 'change' ? fact.commit : { event: typeOf(fact), party: fact.party };
  const who = party === ENVIRONMENT ? {} : { who: history.nameOf(party) };
  return { event, ...who, atMs: toMs(fact.at), index: fact.index };
}

function typeOf(fact: Exclude<HistoryFact, { kind: 'change' }>): Proof['event'] {
  if (fact.kind === 'event') return fact.event.type;
  if (fact.kind === 'outcome') return fact.call.answer === undefined ? 'crashed' : 'answered';
  return fact.kind === 'request' ? 'invoked' : 'established';
}

/** The entry in the catalogue of causes that this event is an occurrence of, if there is one. */
function causeOf(event: TraceEvent): CauseId | undefined {
  if (event.type === 'connectFailed')
    return event.reason === 'unresolved' || event.reason === 'oldAddress' ? 'unresolved' : undefined;
  return CAUSE_OF_EVENT[event.type];
}

const CAUSE_OF_EVENT: Partial<Record<TraceEvent['type'], CauseId>> = {
  exited: 'cannotStart',
  killed: 'probeKill',
  heldBack: 'orderedStart',
};

/**
 * Finds the source line that made the request. User code records its line, and the run knows which step of the scenario
 * made a request that doesn't repeat. A repeated step is matched by operation and path, and isn't named if two fit.
 */
function placeOf(history: RunHistory, { party, body, location }: ClientCall): string | undefined {
  if (history.hasCode(party)) return location;
  const mayHaveAsked = ({ repeat, operation }: Activity): boolean => {
    if (repeat.kind === 'once' || !definitionOf(operation.op).requests.includes(body.op)) return false;
    return !('path' in operation) || isSelected(body, undefined, operation.path.replace(/\{\w+\}/g, '*'));
  };
  const single = history.run.stepOf(party, body);
  const [step, other] = single
    ? [single]
    : (history.clientPlan(party)?.activities.filter(mayHaveAsked) ?? []);
  return other === undefined ? step?.source : undefined;
}
