/** The catalogue of what a violated rule means for the users of an ensemble. */
import {
  type CodePromiseName,
  HEALTHY_PROMISE,
  MAJORITY_PROMISE,
  type PromiseName,
} from '../checkers/promise-names.ts';
import type { Harm } from '../../model/catalogues/harm.ts';

export interface Consequence {
  /** A sentence for somebody who does not know the protocol. */
  readonly text: string;
  /** Missing if the violation happens between servers. The rest of the run then shows whether it has done harm. */
  readonly harm?: Exclude<Harm, 'none'>;
  /** Writes may be missing although every leader has their zxids, so the report must not say that none was lost. */
  readonly mayHideLoss?: true;
  /** The violation ends a connection or a role, so an outage at that time may be its result. */
  readonly interrupts?: true;
}

export const LOST_BY_LEADER: Consequence = {
  harm: 'dataLost',
  text: 'A new leader lacked committed changes.',
};

/** What `quorum-commits` means in a split brain, in which each leader has its changes on a quorum of its own. */
export const SEPARATE_QUORUMS: Consequence = {
  text: 'Two leaders committed with quorums that had no server in common.',
};

const DATA_DIFFER: Consequence = {
  harm: 'wrongAnswer',
  text: 'A server had other data than the ensemble had committed.',
  mayHideLoss: true,
};

const WRONG_WRITE: Consequence = {
  harm: 'wrongAnswer',
  text: 'A write had another effect, or got another answer, than ZooKeeper specifies.',
  mayHideLoss: true,
};

const wrongAnswer = (text: string): Consequence => ({ harm: 'wrongAnswer', text });
const serviceDown = (text: string): Consequence => ({ harm: 'serviceDown', text });

const IS_MISSING = 'It serves no clients.';

/** What the rules of each promise mean, unless `OF_RULES` has the rule. */
const OF_PROMISES: Readonly<
  Record<PromiseName | typeof HEALTHY_PROMISE | typeof MAJORITY_PROMISE | CodePromiseName, Consequence>
> = {
  'one-leader-per-epoch': { text: 'The servers broke a rule of elections that protects committed writes.' },
  'quorum-commits': { text: 'A leader broke a rule of commits that protects writes against failures.' },
  'committed-logs-agree': DATA_DIFFER,
  'nothing-committed-lost': { text: 'A server lost committed changes that it had on its disk.' },
  atomicity: WRONG_WRITE,
  'linearizable-writes': {
    ...wrongAnswer('Clients got answers that no order of their writes explains.'),
    mayHideLoss: true,
  },
  'session-reads': {
    ...wrongAnswer('A client read data that were wrong, or older than what it had seen before.'),
    mayHideLoss: true,
  },
  'synced-reads': wrongAnswer('A client read old data, although it had called sync.'),
  'requests-answered': wrongAnswer('A request got no answer, or one that it should not have got.'),
  'servers-equal': DATA_DIFFER,
  liveness: serviceDown('The ensemble did not recover when all faults had ended.'),
  'crash-recovery': serviceDown(`A server refused to start with the data on its disk. ${IS_MISSING}`),
  'legal-packets': {
    text: 'A server could not handle a packet of another server.',
    interrupts: true,
  },
  'sessions-and-ephemerals': wrongAnswer(
    'A session or an ephemeral znode did not behave as its client may expect.',
  ),
  watches: wrongAnswer('A client missed a watch event, or got one that it should not have got.'),
  [MAJORITY_PROMISE]: serviceDown('Healthy servers did not keep serving, although they were a quorum.'),
  [HEALTHY_PROMISE]: serviceDown(
    'A server or a client was interrupted or delayed although nothing had failed.',
  ),
  'mutual-exclusion': wrongAnswer("The clients' code let two clients into one critical section."),
  'rising-tokens': wrongAnswer(
    "The clients' code used a fencing token that was not higher than the last one.",
  ),
  'deadlines-met': serviceDown("The clients' code missed a deadline."),
  'only-once': wrongAnswer("The clients' code did something twice that may happen only once."),
  'code-progresses': serviceDown("The clients' code waits for something that will not happen."),
  'code-survives': serviceDown("The clients' code ended with an error."),
};

const CUT_OFF = serviceDown(
  'A server kept serving for too long after it had lost touch with its leader or its quorum.',
);

const WOULD_NOT_START: Consequence = {
  text: 'After a crash at the wrong moment, a server would refuse to start. That crash did not happen in this run.',
};

const WOULD_RECOVER_WRONGLY: Consequence = {
  text: 'After a crash at the wrong moment, a server would recover other data than it had. That crash did not happen in this run.',
};

const GAVE_UP: Consequence = {
  text: 'A server gave up a leader or learner that had kept its limits.',
  interrupts: true,
};

const WAITED: Consequence = {
  text: 'A server waited for longer than its limits allow.',
  interrupts: true,
};

const LOST_VOTES: Consequence = {
  text: 'Votes may have been lost.',
  interrupts: true,
};

const NEEDLESS_LOSS: Consequence = {
  text: 'A client lost a connection that it could have kept.',
  interrupts: true,
};

const CLIENT_TIMING: Consequence = { text: 'A client did not keep the times or the steps of its library.' };

const OF_STEP_RULES: Readonly<Record<string, Consequence>> = {
  'gave-up-early': GAVE_UP,
  'quorum-given-up': GAVE_UP,
  'gave-up-late': WAITED,
  'role-outlives-log': WAITED,
  'vote-not-repeated': LOST_VOTES,
  'sync-without-proof': {
    text: 'A leader answered a sync without knowing that it still led.',
  },
  'wrong-synchronization': {
    text: 'A leader chose the wrong way to synchronize a learner.',
  },
  'connection-kept': { text: 'A server kept a connection that it must not serve any more.' },
  'read-only-server-took-session': {
    text: 'A client had a session that the leader may expire without telling it.',
  },
  'not-throttled': {
    text: 'A server took more requests than its limit allows.',
  },
  'reply-refused': NEEDLESS_LOSS,
  'session-not-upgraded': {
    text: 'A client could not create an ephemeral znode, although the settings allow it.',
  },
  'too-many-watches-fired': { text: 'A watcher got an event that was not meant for it.' },
  'wrong-relative-zxid': {
    text: 'A client set its watches again with a wrong zxid.',
  },
  'closed-without-cause': NEEDLESS_LOSS,
  'throttled-without-cause': { text: 'A server let requests wait although it had room for them.' },
  'too-many-connections': { text: 'A server let one host have more connections than its limit allows.' },
  'local-session-kept': { text: 'A local session outlived its timeout.' },
  'members-not-saved': {
    text: 'A server did not save proposed members.',
  },
  'reconfig-refused': { text: 'A leader refused a change of the members that it could have made.' },
  'reconfig-without-quorum': {
    text: 'A leader proposed members of which too few were connected.',
    interrupts: true,
  },
  'server-out-of-turn': CLIENT_TIMING,
  'connected-late': CLIENT_TIMING,
  'stayed-read-only': CLIENT_TIMING,
  'pinged-late': CLIENT_TIMING,
  'closing-client-reconnected': CLIENT_TIMING,
};

/** The rules that mean something else than the others of their promise, by their ids. */
export const OF_RULES: Readonly<Record<string, Consequence>> = {
  ...OF_STEP_RULES,
  'absent-watch-found': { text: 'A server confirmed a watch that it did not have.' },
  'leader-lacks-txn': LOST_BY_LEADER,
  'leader-has-unproposed': DATA_DIFFER,
  'txn-has-wrong-digest': {
    text: 'The servers report a digest mismatch, although they have applied the committed txns correctly.',
  },
  'log-not-durable': {
    text: 'Committed changes were not on the disks of a quorum.',
    mayHideLoss: true,
  },
  'too-few-disks': {
    text: 'A leader committed a change before a quorum had it on disk, so a power failure could have lost it.',
  },
  'would-refuse-to-start': WOULD_NOT_START,
  'trial-snapshot-refused': WOULD_NOT_START,
  'would-lose-txns': WOULD_RECOVER_WRONGLY,
  'would-sync-wrongly': {
    text: 'As a leader, a server would give a lagging learner a wrong history. No such learner came in this run.',
  },
  'commit-left-out': {
    text: 'A leader did not commit a txn that had its quorum.',
    interrupts: true,
  },
  'would-have-other-vote': WOULD_RECOVER_WRONGLY,
  'would-have-other-epoch': WOULD_RECOVER_WRONGLY,
  'would-have-old-members': WOULD_RECOVER_WRONGLY,
  'would-restore-other-state': WOULD_RECOVER_WRONGLY,
  'trial-snapshot-differs': WOULD_RECOVER_WRONGLY,
  'not-serving': serviceDown(`A server did not serve again when all faults had ended. ${IS_MISSING}`),
  deadlock: serviceDown('Threads of a server ran into a deadlock.'),
  'serves-without-leader': CUT_OFF,
  'serves-without-quorum': CUT_OFF,
  'exit-after-packet': serviceDown(`A server exited because of a packet from its leader. ${IS_MISSING}`),
  'uncommitted-read': {
    ...wrongAnswer('A client got an answer with the zxid of a state that was not committed.'),
    mayHideLoss: true,
  },
  'requests-reordered': wrongAnswer('An older write of a client took effect after a newer one.'),
  'ephemerals-kept': wrongAnswer('An ephemeral znode outlived its session.'),
  'expired-session-kept': wrongAnswer('An expired session was not closed.'),
  'expired-early': serviceDown('A session expired before its timeout.'),
  'sequence-broken': wrongAnswer('The counter that numbers sequential znodes did not rise by one.'),
  'missing-node-deleted': { text: 'The end of a session named a znode that was already gone.' },
  'foreign-node-deleted': {
    harm: 'dataLost',
    text: 'The end of a session deleted a znode that did not belong to it.',
  },
  'new-container-deleted': {
    harm: 'dataLost',
    text: 'The leader deleted a container that was still needed.',
  },
  'deletes-no-container': {
    harm: 'dataLost',
    text: 'The leader deleted a persistent znode in place of a container.',
  },
  'deleted-before-ttl': { harm: 'dataLost', text: 'The leader deleted a znode before its TTL was over.' },
};

/** What a violation of this rule means for users. Undefined for a check that a user has written. */
export const consequenceOf = (promise: string, rule: string): Consequence | undefined =>
  rule === 'own-check-failed' ? undefined : (OF_RULES[rule] ?? OF_PROMISES[promise as PromiseName]);
