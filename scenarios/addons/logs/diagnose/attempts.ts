/** Divides the log of one server into its elections, each with the attempt to follow the winner. */
import type { Sid } from '../../../../protocol/ids.ts';
import { epochOf } from '../../../../protocol/zxid.ts';
import { isQuorum, type Observed } from './ensemble.ts';
import type { FactOf } from './fact-index.ts';

export type AttemptVote = FactOf<'vote'> & {
  /**
   * The vote shows that its leader has no quorum yet. A leader puts its new epoch into its vote when it gets one
   * (QuorumPeer.updateElectionVote). Until then, the vote has the epoch of its last txn, or that of its election.
   */
  readonly isUnconfirmed: boolean;
};

export interface ElectionAttempt {
  readonly sid: Sid;
  /** The votes that the server got from others until the election ended. */
  readonly votes: AttemptVote[];
  /** The servers whose votes it got, until the attempt ended too. */
  readonly heard: Set<Sid>;
  /** The line with which it began to follow. Undefined if it has led, or if the election did not end. */
  role?: FactOf<'role'>;
  /** The winner's last vote for itself. It is LEADING if the server has joined a leader that others had elected. */
  winner?: AttemptVote | undefined;
  sync?: FactOf<'sync'>;
  loss?: FactOf<'leaderLost'>;
}

/** No line of a follower names its leader in all releases, so the votes must tell: the last ones of a quorum agree. */
function winnerOf({ ensemble }: Observed, { sid, votes }: ElectionAttempt): ElectionAttempt['winner'] {
  const last = [...new Map(votes.map((vote) => [vote.from, vote])).values()];
  const votersOf = (leader: Sid): Sid[] => last.flatMap((vote) => (vote.leader === leader ? vote.from : []));
  const winners = last.filter(
    ({ from, leader }) => from === leader && isQuorum(ensemble, [sid, ...votersOf(leader)]),
  );
  return winners.length === 1 ? winners[0] : undefined;
}

/** An attempt ends when the server loses its leader, looks for one again, or starts anew. */
export function attemptsOf(observed: Observed, sid: Sid): ElectionAttempt[] {
  const attempts: ElectionAttempt[] = [];
  let attempt: ElectionAttempt = { sid, votes: [], heard: new Set() };
  let isLooking = true;
  const proposals = new Set<string>();
  const end = (): void => {
    if (attempt.heard.size > 0 || !isLooking) attempts.push(attempt);
    attempt = { sid, votes: [], heard: new Set() };
    isLooking = true;
  };
  for (const fact of observed.facts.own(sid)) {
    if (fact.type === 'vote' && fact.from !== sid) {
      attempt.heard.add(fact.from);
      const { state, leader, round, peerEpoch, zxid } = fact;
      const proposal = [leader, round, peerEpoch].join();
      if (state === 'LOOKING') proposals.add(proposal);
      const isUnconfirmed =
        peerEpoch !== undefined && (proposals.has(proposal) || (zxid > 0 && epochOf(zxid) === peerEpoch));
      if (isLooking) attempt.votes.push({ ...fact, isUnconfirmed });
    } else if (fact.type === 'role' && fact.role !== 'LOOKING') {
      if (isLooking && fact.role === 'FOLLOWING') {
        attempt.role = fact;
        attempt.winner = winnerOf(observed, attempt);
      }
      isLooking = false;
    } else if (fact.type === 'sync') attempt.sync = fact;
    else if (fact.type === 'leaderLost') {
      attempt.loss = fact;
      end();
    } else if (fact.type === 'started' || (fact.type === 'role' && !isLooking)) end();
  }
  end();
  return attempts;
}
