import type { Txn } from './database/txn.ts';
import type { SessionId, Sid } from './ids.ts';
import type { Notification, ServerState, ZabState } from './packets.ts';
import type { Zxid } from './zxid.ts';

/**
 * The events that a server records in the trace, for checkers and reports. The host adds the time, the server and its
 * incarnation (the number of times that it has started).
 */
export type ServerEvent =
  | { readonly type: 'state'; readonly from: ServerState; readonly to: ServerState; readonly reason: string }
  | { readonly type: 'zabState'; readonly to: ZabState }
  /** The server starts an election (FastLeaderElection.lookForLeader). */
  | { readonly type: 'roundStarted'; readonly round: number }
  /** The server votes for itself, or for a better candidate. */
  | {
      readonly type: 'voteChanged';
      readonly round: number;
      readonly leader: Sid;
      readonly zxid: Zxid;
      readonly peerEpoch: number;
    }
  | {
      readonly type: 'elected';
      readonly leader: Sid;
      readonly round: number;
      readonly zxid: Zxid;
      readonly peerEpoch: number;
      readonly path: ElectedPath;
    }
  /** Leader: a quorum has connected, which determines the new epoch. */
  | { readonly type: 'epochFixed'; readonly epoch: number; readonly connecting: readonly Sid[] }
  /** Leader: a quorum has accepted the new epoch. */
  | { readonly type: 'epochAcked'; readonly epoch: number; readonly acks: readonly Sid[] }
  /** Leader: how a learner gets the leader's history (LearnerHandler.syncFollower). */
  | {
      readonly type: 'syncDecision';
      readonly learner: Sid;
      readonly mode: 'DIFF' | 'TRUNC' | 'SNAP';
      readonly peerLastZxid: Zxid;
      readonly minCommittedLog: Zxid;
      readonly maxCommittedLog: Zxid;
      readonly lastProcessedZxid: Zxid;
      /** How many txns were queued for the learner. */
      readonly queued: number;
    }
  /** Leader: NEWLEADER was sent to this learner. */
  | { readonly type: 'newLeaderSent'; readonly learner: Sid; readonly epoch: number }
  /**
   * An unexpected packet arrived. In ZooKeeper it causes an exception, which ends a connection or the server's role.
   */
  | { readonly type: 'protocolError'; readonly what: string }
  /** Learner: its history is durable, and it has acknowledged NEWLEADER. */
  | { readonly type: 'newLeaderAcked'; readonly epoch: number }
  /**
   * Leader: a quorum has acknowledged NEWLEADER. `lastZxid` and `digest` describe the end of the history before the
   * new epoch. A standalone server has loaded its history, and goes on from `lastZxid`. It has no epoch of its own:
   * `epoch` is that of `lastZxid`, here and in its other events.
   */
  | {
      readonly type: 'established';
      readonly epoch: number;
      readonly acks: readonly Sid[];
      readonly lastZxid: Zxid;
      readonly digest: number;
      readonly standalone?: true;
    }
  /** The server starts to serve clients; a learner after UPTODATE. `lastZxid` and `digest` describe its tree. */
  | {
      readonly type: 'serving';
      readonly epoch: number;
      readonly lastZxid: Zxid;
      readonly digest: number;
      readonly standalone?: true;
    }
  /** A new configuration of the ensemble applies at this server. */
  | {
      readonly type: 'reconfigured';
      readonly version: Zxid;
      readonly voters: readonly Sid[];
      readonly observers: readonly Sid[];
    }
  /** The server still looks for a leader, and answers reads (ReadOnlyZooKeeperServer). */
  | { readonly type: 'servingReadOnly'; readonly lastZxid: Zxid }
  /** The server closes its client connections. */
  | { readonly type: 'stoppedServing'; readonly reason: string }
  /** Leader: a txn was queued for all followers (Leader.propose). Standalone: it was queued for the log. */
  | { readonly type: 'proposed'; readonly epoch: number; readonly txn: Txn }
  /** Leader: a quorum has acknowledged the txn (Leader.tryToCommit). Standalone: it is flushed. */
  | { readonly type: 'committed'; readonly epoch: number; readonly zxid: Zxid; readonly acks: readonly Sid[] }
  /**
   * A txn was applied to the tree, which now has this digest. The cause `commit` is a delivery in the sense of the
   * Zab paper. Txns with other causes may be uncommitted until the server serves clients.
   */
  | { readonly type: 'applied'; readonly txn: Txn; readonly digest: number; readonly cause: ApplyCause }
  /**
   * After this txn, the server's tree is not the one that the leader expected
   * (DataTree.reportDigestMismatch).
   */
  | { readonly type: 'digestMismatch'; readonly zxid: Zxid }
  /** Learner: the tree was replaced with the leader's (SNAP). */
  | { readonly type: 'snapshotInstalled'; readonly zxid: Zxid }
  /** Learner: all txns after `zxid` were removed (TRUNC). */
  | { readonly type: 'truncated'; readonly zxid: Zxid }
  /** The log could not be written, so the tree was loaded from the disk again. It may lack txns that it had before. */
  | { readonly type: 'reloaded'; readonly lastZxid: Zxid }
  /** Autopurge has deleted the snapshots before `keptSnapshot`, and the log files before `logFrom` unless that is 0. */
  | {
      readonly type: 'purged';
      readonly snapshots: number;
      readonly keptSnapshot: Zxid;
      readonly logFrom: Zxid;
    }
  /** A fuzzy snapshot was started. Txns are applied until it is taken. */
  | { readonly type: 'snapshotStarted'; readonly zxid: Zxid }
  | { readonly type: 'snapshotTaken'; readonly zxid: Zxid; readonly nodes: number }
  /** The server has loaded its data from the disk. */
  | {
      readonly type: 'recovered';
      readonly snapshotZxid: Zxid;
      readonly lastZxid: Zxid;
      readonly replayed: number;
      readonly acceptedEpoch: number;
      readonly currentEpoch: number;
      /** How many log files ended with an incomplete record. */
      readonly tornRecords: number;
      /** How many newer snapshots were unreadable. */
      readonly damagedSnapshots: number;
      /** How many txns were dropped because txns before them are missing. */
      readonly behindHole: number;
      /** A standalone server reads no epoch files, so both epochs are 0. */
      readonly standalone?: true;
    }
  /** Leader: the session was silent for its whole timeout, so it will be closed. */
  | { readonly type: 'sessionExpired'; readonly sessionId: SessionId; readonly timeOut: number }
  /** Leader: the client of the session has connected to another server. */
  | { readonly type: 'sessionMoved'; readonly sessionId: SessionId; readonly to: Sid }
  /** A request came through a server that no longer owns the session, so the client's connection was closed. */
  | { readonly type: 'sessionMovedRefused'; readonly sessionId: SessionId }
  /** A client has connected with a new or an existing session. */
  | {
      readonly type: 'sessionAttached';
      readonly sessionId: SessionId;
      readonly timeOut: number;
      readonly isNew: boolean;
      /** The timeout that the client requested for a new session, if the server granted a different one. */
      readonly askedTimeOut?: number;
    }
  | { readonly type: 'sessionRefused'; readonly sessionId: SessionId; readonly reason: string }
  | SessionStep
  /** Because of globalOutstandingLimit, the server has stopped reading from a client, or reads again. */
  | { readonly type: 'throttled'; readonly sessionId: SessionId; readonly isThrottled: boolean }
  /** Leader: closed the connection to a learner. */
  | { readonly type: 'learnerDropped'; readonly learner: Sid; readonly reason: string }
  /** ZooKeeper ignores this packet. */
  | { readonly type: 'ignored'; readonly what: string; readonly reason: string };

/** A step in the life of a session that has no event of its own. `silentMs` is present with `expiring`. */
export interface SessionStep {
  readonly type: 'sessionStep';
  readonly sessionId: SessionId;
  readonly step: SessionStepName;
  readonly silentMs?: number;
}

/** `sim/model/trace/session-steps.ts` says what each of them means. */
export type SessionStepName =
  | 'created'
  | 'createdLocally'
  | 'upgraded'
  | 'wrongPassword'
  | 'revalidating'
  | 'notValid'
  | 'touched'
  | 'requestDropped'
  | 'expiring'
  | 'closing'
  | 'closed';

/** What a server passes to `ServerHost.note`. */
export type ServerNote =
  | SessionStep
  /** The server has stopped to lead, follow or observe. It still has to finish its writes to the disk. */
  | { readonly type: 'roleEnded'; readonly reason: string }
  /** The server has replaced its tree with the snapshot of this name from its own disk, or with an empty tree. */
  | { readonly type: 'treeLoaded'; readonly snapshotZxid: Zxid | undefined }
  /** The server has queued a notification. It is sent when there is a connection, unless a newer one replaces it. */
  | { readonly type: 'voteQueued'; readonly to: Sid; readonly notification: Notification };

/**
 * The votes that decided an election. `looking`: of a quorum of LOOKING servers. `recvset`: of members of an
 * established ensemble, in the same round. `outofelection`: of such members, in any round.
 */
export type ElectedPath = 'looking' | 'recvset' | 'outofelection' | 'reconfig';

/**
 * `commit`: committed in broadcast. `syncCommit`: committed, received in synchronization. `replay`: read from the log
 * at start. `fastForward`: read from the log after a role has ended.
 */
export type ApplyCause = 'commit' | 'syncCommit' | 'replay' | 'fastForward';
