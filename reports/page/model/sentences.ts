import { eventText, isNarrated } from '../../../sim/trace/event-kinds.ts';
import { type Party, ENVIRONMENT, type PartyNames } from '../../../sim/trace/party.ts';
import type { TraceEventType, EventOf } from '../../../sim/trace/trace-events.ts';
import { namesOf, type RecordedRun, reworded } from './recorded-run.ts';
import type { TraceRecord } from '../../../sim/trace/trace.ts';
import { formatZxid } from '../../../protocol/zxid.ts';

/** An event of the narration in one sentence: `slave01 votes for slave02`. */
export interface Sentence {
  readonly at: number;
  readonly type: TraceEventType | 'remark';
  /** Undefined for what happens to the whole ensemble. */
  readonly who: string | undefined;
  readonly party: Party;
  readonly text: string;
  /** Why this server has won its election. */
  readonly reason?: string;
  /** The line of a log file that tells it. */
  readonly source?: string;
}

export function sentencesOf(run: RecordedRun): readonly Sentence[] {
  const nameOf = namesOf(run);
  return run.events.flatMap(({ at, party, event }, index) => {
    if (!isNarrated(event)) return [];
    const text = reworded(run, eventText(event, party, nameOf));
    const { type } = event;
    const who = party === ENVIRONMENT ? undefined : nameOf(party);
    if (event.type !== 'elected' || event.leader !== party) return [{ at, type, party, who, text }];
    const reason = reasonOfElection(run.events.slice(0, index), event, nameOf);
    return [{ at, type, party, who, text: `${text}, because ${reason}`, reason }];
  });
}

type Vote = EventOf<'voteChanged'>;

/**
 * Why the winner of an election won, as FastLeaderElection.totalOrderPredicate compares candidates: by epoch,
 * then by the end of the log, then by number. Each server votes for itself at first, so these votes are the
 * candidates.
 */
export function reasonOfElection(
  earlier: readonly TraceRecord[],
  { leader, round }: EventOf<'elected'>,
  nameOf: PartyNames,
): string {
  const candidates = new Map<number, Vote>();
  for (const { party, event } of earlier)
    if (event.type === 'voteChanged' && event.round === round && event.leader === party)
      candidates.set(party, event);
  const winner = candidates.get(leader);
  candidates.delete(leader);
  const rival = [...candidates.values()].sort((a, b) => -compareVotes(a, b))[0];
  if (winner === undefined || rival === undefined) return 'no other server was a candidate';
  if (winner.peerEpoch !== rival.peerEpoch)
    return `it knows epoch ${winner.peerEpoch}, and ${nameOf(rival.leader)} only ${rival.peerEpoch}`;
  if (winner.zxid !== rival.zxid)
    return `its log ends at ${formatZxid(winner.zxid)}, and that of ${nameOf(rival.leader)} at ${formatZxid(rival.zxid)}`;
  return winner.zxid === 0
    ? 'all logs are empty, and it has the highest server number'
    : `no log is longer, and its server number is higher than that of ${nameOf(rival.leader)}`;
}

export const compareVotes = (a: Vote, b: Vote): number =>
  a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader;
