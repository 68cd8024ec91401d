/** The steps for commits, votes and synchronizations, in which it matters whether a server has the story's txn. */
import { epochOf, type Zxid } from '../../../protocol/zxid.ts';
import type { Party } from '../../model/trace/party.ts';
import { compareVotes } from '../chains/election.ts';
import { is, type Moment } from '../recording.ts';
import type { Reading } from './readings.ts';
import { Weight } from './steps.ts';
import { change, context, key, type Told, type TxnState, violation } from './txn-state.ts';

export function ofDecision(state: TxnState, moment: Moment): Told {
  if (moment === state.life.proposal) return { weight: Weight.subject };
  if (is(moment, 'delivered')) return ofPacket(state, moment);
  if (is(moment, 'committed')) return ofCommit(state, moment);
  if (is(moment, 'answered')) return key();
  if (is(moment, 'voteChanged')) return ofReport(state, moment.party, moment.event.zxid);
  if (is(moment, 'elected')) return ofElection(state, moment);
  if (is(moment, 'syncDecision')) return ofSynchronization(state, moment);
  if (is(moment, 'newLeaderAcked', 'epochWritten')) return ofJoining(state, moment);
  if (is(moment, 'established')) return ofNewLeader(state, moment);
  return is(moment, 'serving') ? ofService(state, moment) : undefined;
}

// ------------------------------------------------------------------------------------------------ broadcast

function ofPacket(state: TxnState, moment: Moment<'delivered'>): Told {
  const { from, packet } = moment.event;
  if (packet.type === 'ACKEPOCH') return ofReport(state, from, packet.zxid);
  if (packet.type === 'TRUNC') return ofTrunc(state, moment, packet.zxid);
  if (state.life.isCommitPacket(moment)) return ofCommitPacket(state, moment);
  if (packet.type !== 'ACK' || state.formerHolders.has(from) || state.copies.has(from)) return undefined;
  return violation('ackNeedsCopy', state.copy(from));
}

/** The step for a COMMIT. A new leader may send one before it is established, but only for a txn in its tree. */
function ofCommitPacket(state: TxnState, moment: Moment<'delivered'>): Told {
  const { life, zxid } = state;
  const { from } = moment.event;
  if (!life.isCommitted(moment) && life.inTree(from, moment) === 'no' && life.isOutstanding(from, moment))
    return violation('announcesCommits', state.commit(moment));
  return life.isAppliedLater(moment) ? undefined : key({ of: 'neverApplied', zxid, server: moment.party });
}

/** The step for the commit. It checks each ACK that the leader claims against the trace and the server's disk. */
function ofCommit(state: TxnState, { party, event }: Moment<'committed'>): Told {
  const doubts = event.acks
    .filter((server) => !state.copies.has(server))
    .map((server): Reading => {
      const isHeard = server === party || state.acknowledged.has(server);
      return isHeard ? state.copy(server) : { of: 'missingAck', zxid: state.zxid, server };
    });
  return doubts.length === 0 ? key() : violation('commitNeedsCopies', ...doubts);
}

// ------------------------------------------------------------------------------------------------ elections

/** A server reports the end of its history in each vote, and in ACKEPOCH. */
function ofReport(state: TxnState, server: Party, end: Zxid): Told {
  const claimsIt = end >= state.zxid && epochOf(end) === epochOf(state.zxid);
  const isWrong = state.copies.has(server) ? end < state.zxid : claimsIt;
  return isWrong ? violation('reportsItsDisk', state.copy(server)) : undefined;
}

/** The step of a server without the committed txn that has won against one with it. */
function ofElection(state: TxnState, moment: Moment<'elected'>): Told {
  const { life, run } = state;
  const { party, event } = moment;
  if (event.leader !== party || life.inTree(party, moment) !== 'no' || !life.isCommitted(moment))
    return undefined;
  const ownVoteOf = (holder: Party): Moment<'voteChanged'> | undefined => {
    const types = ['voteChanged', 'crashed', 'exited', 'serving'] as const;
    const last = run.last(
      holder,
      moment,
      types,
      (one) => !is(one, 'voteChanged') || one.event.leader === holder,
    );
    return last !== undefined && is(last, 'voteChanged') ? last : undefined;
  };
  const [rival] = [...state.copies.keys()]
    .filter((one) => one !== party)
    .flatMap((one) => ownVoteOf(one) ?? []);
  if (rival === undefined) return undefined;
  // Votes of an earlier round can elect a server too. It then fails at ACKEPOCH.
  const heard = run.last(
    party,
    moment,
    ['delivered'],
    ({ event: { from, packet } }) =>
      from === rival.party && packet.type === 'notification' && packet.leader === from,
  );
  const readings: Reading[] = [state.tree(moment), { of: 'vote', vote: rival }];
  return compareVotes({ ...event, type: 'voteChanged' }, rival.event) > 0 || (heard?.index ?? 0) < rival.index
    ? key(...readings)
    : violation('leaderHasCommits', ...readings);
}

function ofNewLeader(state: TxnState, moment: Moment<'established'>): Told {
  const { party, event, index } = moment;
  const presence = state.life.inTree(party, moment);
  const wasCommitted = state.life.isCommitted({ index: index - 1 });
  if (presence === 'yes' && !wasCommitted) {
    const lacks = event.acks.filter((one) => !state.copies.has(one)).map((one) => state.copy(one));
    return lacks.length === 0 ? key(state.tree(moment)) : violation('commitNeedsCopies', ...lacks);
  }
  if (presence !== 'no') return undefined;
  return wasCommitted ? violation('leaderHasCommits', state.tree(moment)) : key(state.tree(moment));
}

// ------------------------------------------------------------------------------------------------ synchronization

function ofSynchronization(state: TxnState, moment: Moment<'syncDecision'>): Told {
  const { life, zxid } = state;
  const { learner } = moment.event;
  const isInLog = state.copies.has(learner) && !life.isReplaced(learner, moment);
  const isInTree = life.inTree(learner, moment) === 'yes';
  const had = isInLog ? state.copy(learner) : isInTree ? state.tree(moment, learner) : undefined;
  const got = { of: 'sync', zxid, server: learner, sent: life.sentAfter(moment) } as const;
  const atLeader = life.inTree(moment.party, moment);
  if (atLeader === 'yes') return ofLeaderWithTxn(state, moment, got, had);
  return atLeader === 'no' ? ofLeaderWithoutTxn(state, moment, got, had) : undefined;
}

type Sync = Reading & { readonly of: 'sync' };

/** `had` says where the learner had the txn before, and is undefined if it lacked the txn. */
function ofLeaderWithTxn(state: TxnState, moment: Moment<'syncDecision'>, got: Sync, had?: Reading): Told {
  const { learner, mode, peerLastZxid } = moment.event;
  if (got.sent === 'without commit') return violation('syncMakesEqual', got);
  if (got.sent === 'with commit' && had && mode === 'DIFF')
    return peerLastZxid < state.zxid ? key(had, got) : violation('syncMakesEqual', had, got);
  if (got.sent === 'with commit') return key(got);
  if (had) return mode === 'TRUNC' ? context() : undefined;
  if (mode === 'SNAP' || got.sent === 'unfinished') return undefined;
  return violation('syncMakesEqual', state.tree(moment, learner), got);
}

/** The leader's tree lacks the txn. That is correct for its own open proposal, which it sends after the history. */
function ofLeaderWithoutTxn(state: TxnState, moment: Moment<'syncDecision'>, got: Sync, had?: Reading): Told {
  const isOpen = state.life.isOutstanding(moment.party, moment);
  const own = state.tree(moment);
  if (had)
    return isOpen || moment.event.mode !== 'DIFF' ? key(own, had) : violation('syncMakesEqual', own, had);
  if (got.sent === 'nothing' || got.sent === 'unfinished') return undefined;
  return isOpen ? change(got) : violation('syncMakesEqual', own, got);
}

/** A TRUNC fails to remove a txn if the leader names too late a zxid, or if the learner does not cut its log. */
function ofTrunc(state: TxnState, moment: Moment<'delivered'>, end: Zxid): Told {
  const { life, run } = state;
  const { party, event } = moment;
  if (!state.copies.has(party) || life.isReplaced(party, moment)) return undefined;
  if (end >= state.zxid) {
    const isStray = life.inTree(event.from, moment) === 'no' && !life.isOutstanding(event.from, moment);
    return isStray
      ? violation('syncMakesEqual', state.copy(party), state.tree(moment, event.from))
      : undefined;
  }
  const next = run.next(party, moment, ['logTruncated', 'newLeaderAcked', 'state', 'crashed', 'exited']);
  if (next === undefined) return undefined;
  if (is(next, 'newLeaderAcked')) return violation('syncMakesEqual', { of: 'noCut' });
  return is(next, 'logTruncated') && next.event.zxid !== end ? key() : undefined;
}

/** A learner enters the epoch, or acknowledges NEWLEADER. Its disk must then agree with the leader about the txn. */
function ofJoining(state: TxnState, moment: Moment<'newLeaderAcked' | 'epochWritten'>): Told {
  const { life, run } = state;
  const { party, event } = moment;
  const leader = run.leaderOf(party, moment) ?? party;
  const isAck = event.type === 'newLeaderAcked';
  // Nobody counts on the copy of an observer, so it may join before it has flushed its log.
  if (leader === party || run.observes(party, moment) || (!isAck && event.file !== 'currentEpoch'))
    return undefined;
  const decision = run.last(leader, moment, ['syncDecision'], (one) => one.event.learner === party);
  const atLeader = decision && life.inTree(leader, decision);
  const hasCopy = state.copies.has(party);
  if (atLeader === 'yes' && !hasCopy)
    return violation(isAck ? 'ackNeedsCopy' : 'epochNeedsHistory', state.copy(party));
  // After a SNAP, the old log stays until UPTODATE.
  const keepsIt = isAck && atLeader === 'no' && hasCopy && !life.isOutstanding(leader, moment);
  return keepsIt ? key(state.copy(party)) : undefined;
}

function ofService(state: TxnState, moment: Moment<'serving'>): Told {
  const presence = state.life.inTree(moment.party, moment);
  const isCommitted = state.life.isCommitted(moment);
  const readings = [state.tree(moment), state.commit(moment)];
  if (presence === 'yes' && !isCommitted) return violation('appliesCommits', ...readings);
  const isMissing = presence === 'no' && isCommitted && moment.event.lastZxid >= state.zxid;
  return isMissing ? violation('syncMakesEqual', ...readings) : undefined;
}
