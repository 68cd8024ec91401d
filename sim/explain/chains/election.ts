/** Reconstructs an election from the votes in a trace, and tells why its winner has won. */
import { formatZxid } from '../../../protocol/zxid.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party, PartyNames } from '../../model/trace/party.ts';
import type { EventOf } from '../../model/trace/trace-events.ts';
import type { TraceRecord } from '../../model/trace/trace.ts';

type Vote = EventOf<'voteChanged'>;
type Election = Pick<EventOf<'elected'>, 'leader' | 'round'>;

/** A server that has taken part in an election. */
interface Candidate {
  /** Its vote for itself, which has its epoch and the end of its log. */
  readonly own: Vote;
  /** When it voted for the winner. Undefined if it never did. */
  readonly agreedAt: Micros | undefined;
}

/** Each of these events means that a server no longer takes part in an election. */
const ELECTION_ENDS = ['elected', 'crashed', 'exited'] as const;

/**
 * Finds the servers that have voted in an election. `earlier` has the events up to the victory, oldest first.
 *
 * The number of the round is not enough for that, because a server counts rounds from 1 again after a restart:
 * - A server may have voted for itself in a lower round. For example, zk3 restarts and votes for itself in round 1. It
 *   then hears of the better zk1 in round 3, and its only vote in round 3 is for zk1. It is still a candidate.
 * - An earlier election may have had the same number. So a server does not count if its part had ended before the
 *   winner voted for itself.
 */
function candidatesOf(
  earlier: readonly TraceRecord[],
  { leader, round }: Election,
): ReadonlyMap<Party, Candidate> {
  // For each server that is looking for a leader at this point of the trace, its vote for itself.
  const looking = new Map<Party, Vote>();
  const candidates = new Map<Party, Candidate>();
  for (const { at, party, event } of earlier) {
    if (ELECTION_ENDS.some((type) => type === event.type)) looking.delete(party);
    if (event.type !== 'voteChanged') continue;
    if (event.leader === party) looking.set(party, event);
    const own = looking.get(party);
    if (own === undefined || event.round !== round) continue;
    if (party === leader && event.leader === leader)
      for (const other of candidates.keys()) if (!looking.has(other)) candidates.delete(other);
    const known = candidates.get(party);
    const before = known?.own === own ? known.agreedAt : undefined;
    candidates.set(party, { own, agreedAt: event.leader === leader ? at : before });
  }
  return candidates;
}

/**
 * Says why the winner has won, as a clause that follows "because". It compares the winner with the best other
 * candidate. That one may even be better, for example if it was cut off, so that nobody heard its vote.
 */
export function reasonOfElection(
  earlier: readonly TraceRecord[],
  election: Election,
  nameOf: PartyNames,
): string {
  const candidates = candidatesOf(earlier, election);
  const winner = candidates.get(election.leader)?.own;
  const others = [...candidates.values()]
    .filter(({ own }) => own !== winner)
    .sort((a, b) => compareVotes(b.own, a.own));
  // A worse candidate that never agreed may be cut off. The winner has then not won against it.
  const rival =
    others.find(({ own, agreedAt }) => agreedAt !== undefined || (winner && compareVotes(own, winner) > 0)) ??
    others[0];
  if (winner === undefined || rival === undefined) return 'no other server was a candidate';
  if (compareVotes(winner, rival.own) > 0) return whyBetter(winner, rival.own, nameOf);
  const name = nameOf(rival.own.leader);
  // A better candidate votes for a worse one only if it may not lead, for example because its weight is 0.
  return rival.agreedAt === undefined
    ? `a quorum agreed on it without ${name}, the better candidate`
    : `${name}, the better candidate, voted for it too`;
}

/**
 * Names the first respect in which the winner is better. FastLeaderElection.totalOrderPredicate compares candidates by
 * epoch, then by the end of the log, and then by server number.
 */
function whyBetter(winner: Vote, rival: Vote, nameOf: PartyNames): string {
  if (winner.peerEpoch !== rival.peerEpoch)
    return `it knows epoch ${winner.peerEpoch}, and ${nameOf(rival.leader)} only ${rival.peerEpoch}`;
  if (winner.zxid !== rival.zxid)
    return `its log ends at ${formatZxid(winner.zxid)}, and that of ${nameOf(rival.leader)} at ${formatZxid(rival.zxid)}`;
  return winner.zxid === 0
    ? 'all logs are empty, and it has the highest server number'
    : `no log is longer, and its server number is higher than that of ${nameOf(rival.leader)}`;
}

/** Positive if `a` is the better candidate. */
export const compareVotes = (a: Vote, b: Vote): number =>
  a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader;
