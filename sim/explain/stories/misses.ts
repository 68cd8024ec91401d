/** The steps in which one server has gone against what it had said or heard: a vote, a proposal or a client's ping. */
import type { SessionId } from '../../../protocol/ids.ts';
import type { Party } from '../../model/trace/party.ts';
import { compareVotes } from '../chains/election.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { isReportOf } from './client.ts';
import { fromMs } from '../../kernel/time.ts';
import { keyStep, type Step } from './steps.ts';

/** The first time that the server has changed its vote to a worse candidate. Two such votes can chase each other. */
export function worseVoteSteps(run: Recording, server: Party, until: Moment): readonly Step[] {
  const votes = run.between(server, undefined, until).filter((one) => is(one, 'voteChanged', 'roundStarted'));
  for (const [index, vote] of votes.entries()) {
    const before = votes[index - 1];
    if (before === undefined || !is(before, 'voteChanged') || !is(vote, 'voteChanged')) continue;
    if (before.event.round !== vote.event.round || compareVotes(vote.event, before.event) >= 0) continue;
    return [keyStep(vote, [{ of: 'vote', vote: before }], 'votesImprove')];
  }
  return [];
}

/** The first COMMIT in the server's present role whose proposal the leader had not sent it in that role. */
export function unproposedCommitSteps(run: Recording, server: Party, until: Moment): readonly Step[] {
  const packets = run
    .between(server, run.last(server, until, ['elected']), until)
    .filter((one) => is(one, 'delivered'));
  const proposed = new Set<number>();
  for (const moment of packets) {
    const { packet } = moment.event;
    if (packet.type === 'PROPOSAL') proposed.add(packet.txn.zxid);
    if (packet.type !== 'COMMIT' || proposed.has(packet.zxid)) continue;
    const received = { of: 'packets', zxid: packet.zxid, proposal: false, commit: true } as const;
    return [keyStep(moment, [received], 'proposalComesFirst')];
  }
  return [];
}

/**
 * A learner tells its leader in the answer to each ping of which sessions it has heard. The step is the first request
 * of the session that no answer has passed on before the leader's event `until`, although a whole tick had passed.
 */
export function unreportedSessionSteps(run: Recording, session: SessionId, until: Moment): readonly Step[] {
  const packets = run.upTo(until).filter((one) => is(one, 'delivered'));
  const report = packets.findLast((one) => isReportOf(one, [session]));
  const heard = packets.find(
    ({ index, event: { from, packet } }) =>
      index > (report?.index ?? 0) && from === run.ownerOf(session) && packet.type === 'request',
  );
  const tick = fromMs(run.znodes.plan.ensemble.tickTime);
  if (heard === undefined || heard.party === until.party || until.at - heard.at < tick) return [];
  return [keyStep(heard, [{ of: 'noTouch', server: until.party, until: until.at }])];
}
