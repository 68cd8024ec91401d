import { reasonOfElection } from '../../../sim/explain/chains/election.ts';
import type { Micros } from '../../../sim/kernel/time.ts';
import { eventText, isNarrated } from '../../../sim/model/trace/event-kinds.ts';
import { type Party, ENVIRONMENT } from '../../../sim/model/trace/party.ts';
import type { TraceEventType } from '../../../sim/model/trace/trace-events.ts';
import { namesOf, type RecordedRun, reworded } from './recorded-run.ts';

/** An event of the narration in one sentence: `slave01 voted for slave02`. */
export interface Sentence {
  readonly at: Micros;
  readonly type: TraceEventType | 'logNote';
  /** Undefined for what happens to the whole ensemble. */
  readonly who: string | undefined;
  readonly party: Party;
  readonly text: string;
  /** Why this server has won its election. */
  readonly reason?: string;
  /** The line of a real server's log from which the sentence comes. */
  readonly source?: string;
}

export function sentencesOf(run: RecordedRun): readonly Sentence[] {
  const nameOf = namesOf(run);
  return run.events.flatMap(({ at, party, event }, index) => {
    if (!isNarrated(event)) return [];
    const text = reworded(run, eventText(event, party, nameOf));
    const { type } = event;
    const who = party === ENVIRONMENT ? undefined : nameOf(party);
    if (event.type !== 'elected' || event.leader !== party || event.path === 'reconfig')
      return [{ at, type, party, who, text }];
    const reason = reasonOfElection(run.events.slice(0, index), event, nameOf);
    return [{ at, type, party, who, text: `${text}, because ${reason}`, reason }];
  });
}
