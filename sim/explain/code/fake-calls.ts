/** Chooses which calls of shared fakes, such as a fake database, the history of a failure shows. */
import type { Party } from '../../model/trace/party.ts';
import type { FakeEvent } from '../../model/trace/trace-events.ts';
import type { HistoryFact } from './znode-history.ts';

/** Limits the related calls that are shown. Four are enough for two processes that each check and then act. */
const MAX_CALLS = 4;

type Call = HistoryFact & { readonly event: FakeEvent };

export const isOfFake = (fact: HistoryFact): fact is Call =>
  fact.kind === 'event' && (fact.event.type === 'fakeCalling' || fact.event.type === 'fakeCalled');

/** What the call is about. That is usually its first argument, such as the id of a job. */
const subjectOf = ({ event }: Call): string => event.args.split(', ', 1).join();
const keyOf = (call: Call): string => `${call.event.method} ${subjectOf(call)}`;

/**
 * Returns the last call of the clients that the check has `accused`, and earlier calls with the same subject. That last
 * call need not have returned, because a call in which an assertion fails never does.
 */
export function tellingCalls(
  facts: readonly HistoryFact[],
  accused: readonly Party[],
): readonly HistoryFact[] {
  const all = facts.filter(isOfFake);
  const ended = (calls: readonly Call[]): Call[] => calls.filter(({ event }) => event.type === 'fakeCalled');
  const last = all.findLast(({ party }) => accused.includes(party)) ?? oddRepetition(ended(all));
  if (last === undefined) return ended(all).slice(-MAX_CALLS);
  const others = ended(all).filter((call) => call !== last);
  const related = others.filter((call) => isAbout(call, subjectOf(last)));
  const twins = related.filter((call) => keyOf(call) === keyOf(last)).slice(-1);
  // A lost update begins with a call such as get(), which has no argument to match. So such calls are added here.
  const reads = [...twins, last]
    .flatMap(
      (call) => ended(all.slice(0, all.indexOf(call))).findLast(({ party }) => party === call.party) ?? [],
    )
    .filter(({ event }) => event.args === '');
  return [...reads, ...twins, ...(related.length > 0 ? related : others).slice(1 - MAX_CALLS), last];
}

function isAbout(call: Call, subject: string): boolean {
  if (subject === '') return false;
  return subjectOf(call) === subject || (call.event.type === 'fakeCalled' && call.event.result === subject);
}

/**
 * Finds a call that repeats an earlier one, although most calls of its method are made only once. It is the best guess
 * if a check at the end of the run has failed, because such a check names no client.
 */
function oddRepetition(calls: readonly Call[]): Call | undefined {
  const methods = new Map<string, { readonly subjects: Set<string>; readonly repeated: Call[] }>();
  for (const call of calls) {
    const seen = methods.getOrInsertComputed(call.event.method, () => ({
      subjects: new Set<string>(),
      repeated: [],
    }));
    if (seen.subjects.has(subjectOf(call))) seen.repeated.push(call);
    seen.subjects.add(subjectOf(call));
  }
  return [...methods.values()]
    .filter(({ subjects, repeated }) => repeated.length > 0 && repeated.length < subjects.size)
    .sort((a, b) => a.repeated.length - b.repeated.length)[0]?.repeated[0];
}
