/** Finds the calls in the user's code that a failed check judged, such as the two `enter` calls that overlap. */
import { type Violation, violates } from '../../judge/checkers/rule.ts';
import {
  codeFailed,
  deadlineMissed,
  deletedBeforeWatch,
  nothingCanWake,
  ownCheckFailed,
  sectionOverlap,
  tokenDoesNotRise,
  valueRepeated,
} from '../../judge/checkers/user-code/rules.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { HistoryFact } from './znode-history.ts';

/** The judged calls, oldest first. The last one failed the check. An end check judges no call. */
export function judgedCalls(violation: Violation, facts: readonly HistoryFact[]): readonly HistoryFact[] {
  const found: HistoryFact[] = [];
  for (const { party, at, fits } of statementsIn(violation)) {
    const isCall = (fact: HistoryFact): boolean =>
      fact.kind === 'event' && fact.party === party && (at ?? fact.at) === fact.at && fits(fact.event);
    const call = facts.find((fact) => isCall(fact) && !found.includes(fact));
    if (call === undefined) return [];
    found.push(call);
  }
  if (violates(violation, ownCheckFailed)) return found.flatMap((verdict) => reportBefore(verdict, facts));
  if (!violates(violation, deletedBeforeWatch) && !violates(violation, nothingCanWake)) return found;
  const { party, path } = violation.facts;
  return facts
    .filter((fact) => fact.party === party && fact.paths[0] === path && asksForWatch(fact))
    .slice(-1);
}

interface Statement {
  readonly party: Party;
  readonly at?: Micros;
  readonly fits: (event: TraceEvent) => boolean;
}

function statementsIn(violation: Violation): readonly Statement[] {
  if (violates(violation, sectionOverlap)) {
    const { first, second, section } = violation.facts;
    const fits = (event: TraceEvent): boolean => event.type === 'entered' && event.section === section;
    return [first, second].map(({ party, since }) => ({ party, at: since, fits }));
  }
  if (violates(violation, tokenDoesNotRise)) {
    const { last, use, resource } = violation.facts;
    return [last, use].map(({ party, at, token }) => ({
      party,
      at,
      fits: (event) => event.type === 'tokenUsed' && event.resource === resource && event.token === token,
    }));
  }
  if (violates(violation, valueRepeated)) {
    const { first, second, name, value } = violation.facts;
    const fits = (event: TraceEvent): boolean =>
      event.type === 'reported' &&
      event.isOnce === true &&
      event.name === name &&
      [value, `"${value}"`].includes(event.value);
    return [first, second].map(({ party, at }) => ({ party, at, fits }));
  }
  if (violates(violation, deadlineMissed)) {
    const { party, since, name } = violation.facts;
    return [{ party, at: since, fits: (event) => event.type === 'expected' && event.name === name }];
  }
  if (violates(violation, codeFailed)) {
    const { party, error } = violation.facts;
    return [{ party, fits: (event) => event.type === 'codeEnded' && event.error === error }];
  }
  if (!violates(violation, ownCheckFailed)) return [];
  const { party, because } = violation.facts;
  return [{ party, fits: (event) => event.type === 'contradicted' && event.because === because }];
}

/** The user's own checks run after each report, so their verdict follows the report that they judged. */
const reportBefore = ({ party, index }: HistoryFact, facts: readonly HistoryFact[]): HistoryFact | [] =>
  facts.findLast(
    (fact) =>
      fact.index < index && fact.party === party && fact.kind === 'event' && fact.event.type === 'reported',
  ) ?? [];

const asksForWatch = ({ call }: HistoryFact): boolean =>
  call !== undefined && 'watch' in call.body && call.body.watch;
