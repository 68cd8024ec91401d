/** The signs of the defects in how a server handles a call that has failed or hangs. */
import type { EventOf } from '../../../../sim/model/trace/trace-events.ts';
import { type Sign, UNSETTLED, WRONG_TREE } from './sign-scopes.ts';
import type { TracedServer } from './traced-server.ts';

const LEFT_OUT = /\/member-left-out/;
const LACKS_TXNS = /\/(lost-in-recovery|leader-lacks-txn|lost-in-truncation)/;

/** These methods write the files of a reconfiguration with the lock that Leader.lead needs to check its quorum. */
const HOLDS_LEADERS_LOCK = ['Leader.propose', 'Leader.tryToCommit'];

/** A thread that is stuck in a send to the leader holds the lock of leaderOs, which Learner.ping needs. */
export const BLOCKED_SEND: Sign = ['ZOOKEEPER-4074', /\/serves-without-leader/, 'untilNewRole'];

export function* signsOfCall(
  struck: EventOf<'callStruck'>,
  { hasServedInRole }: TracedServer,
): Iterable<Sign> {
  const { call, method, callers } = struck;
  if (struck.hangs) {
    if (method.startsWith('Learner.writePacket')) yield BLOCKED_SEND;
    if (callers.some((caller) => HOLDS_LEADERS_LOCK.includes(caller)))
      yield ['ZABSIM-62', /\/serves-without-quorum/, 'untilNewRole'];
  } else if (method.startsWith('Leader$LearnerCnxAcceptor')) {
    // From 3.5.3 on, the error ends the role, unless ZooKeeperServer.startup overwrites the state ERROR.
    const issues = hasServedInRole ? ['ZOOKEEPER-2029'] : ['ZOOKEEPER-2029', 'ZOOKEEPER-4203'];
    for (const issue of issues)
      for (const shape of [LEFT_OUT, UNSETTLED]) yield [issue, shape, 'untilRoleEnds'];
  } else if (call === 'list' && method === 'FileTxnLog$FileTxnIterator.init') {
    if (
      callers.includes('FileTxnSnapLog.restore') ||
      callers.includes('FileTxnSnapLog.fastForwardFromEdits')
    ) {
      yield ['ZABSIM-52', LACKS_TXNS, 'untilServing'];
      // The leader truncates no txn of which it was not told, and sends again what the log already has.
      yield ['ZABSIM-52', WRONG_TREE, 'untilSnap'];
    }
  } else if (call === 'list' && method === 'FileSnap.findNValidSnapshots') {
    if (callers.includes('FileSnap.deserialize')) yield ['ZOOKEEPER-2325', WRONG_TREE, 'untilSnap'];
  } else if (call === 'delete' && method === 'FileTxnLog.truncate') {
    yield ['ZABSIM-53', WRONG_TREE, 'untilSnap'];
    // From 3.9.4 on, ZKDatabase.addCommittedProposal notices a gap before the file that was kept.
    yield ['ZABSIM-53', /cached out of order/, 'untilSnap'];
  }
}
