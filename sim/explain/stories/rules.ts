/** The rules that correct servers and clients keep. The story of a broken promise cites the first violated one. */
export const RULES = {
  ackNeedsCopy: 'A server may acknowledge a txn, or a history with it, only when it has the txn on its disk.',
  commitNeedsCopies: 'A commit needs a quorum of copies.',
  announcesCommits: 'A leader may send a COMMIT only for a txn that it has committed.',
  epochNeedsHistory:
    "A server may enter a leader's epoch only when it has that leader's history on its disk.",
  reportsItsDisk: 'The zxid that a server reports must be the end of the history on its disk.',
  leaderHasCommits: 'A new leader must have every committed txn.',
  syncMakesEqual: 'After a synchronization, a learner must have exactly the history of its leader.',
  copiesStay: 'A server must keep a committed txn on its disk.',
  purgeKeepsSnapshot:
    'A purge must leave a flushed snapshot, from which the rest of the log can be replayed.',
  proposalComesFirst: 'A leader must send a follower each proposal before its COMMIT.',
  votesImprove:
    'Within a round, a server may change its vote only to a better candidate: by epoch, then zxid, then id.',
  noGaps: 'A server must log and apply each txn of its history once, and in order.',
  membersNeedCommit: 'A server may go by new members only when a leader has committed them.',
  watchesComeFirst:
    'On a new connection, a client must set its watches again before it sends other requests.',
  appliesCommits: 'A server must serve only what is committed.',
};

export type RuleId = keyof typeof RULES;
