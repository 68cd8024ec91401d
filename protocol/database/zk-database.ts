/**
 * The database that a server has in memory (server/ZKDatabase): the tree, the sessions with their timeouts, and the
 * newest committed txns. It can be restored from disk or from the leader.
 */
import type { SessionId } from '../ids.ts';
import type { Release } from '../release/release.ts';
import type { Snapshot } from '../storage/snapshot.ts';
import type { Zxid } from '../zxid.ts';
import type { ApplyResult } from './apply-result.ts';
import { CommittedLog } from './committed-log.ts';
import { DataTree } from './data-tree.ts';
import { FuzzySnapshot } from './fuzzy-snapshot.ts';
import type { Txn } from './txn.ts';
import type { WatchSink } from './watch-manager.ts';

/** ZKDatabase.DEFAULT_COMMIT_LOG_COUNT, which is also the minimum. */
const MIN_COMMIT_LOG_COUNT = 500;

export class ZKDatabase {
  readonly committedLog: CommittedLog;
  readonly #watches: WatchSink;
  readonly #release: Release | undefined;
  readonly #onDigestMismatch: (zxid: Zxid) => void;
  #tree: DataTree;
  #sessionsWithTimeouts = new Map<SessionId, number>();
  /** Set while the tree is fuzzy, because not all txns that the snapshot shows have been replayed. */
  #fuzzyUntil: Snapshot['end'] = undefined;

  /** `onDigestMismatch`: after the txn `zxid`, the tree is not the one that the leader expects. */
  constructor(init: {
    commitLogCount: number;
    /** Constants.committedLog. */
    capacity?: number | undefined;
    watches: WatchSink;
    onDigestMismatch?: (zxid: Zxid) => void;
    release?: Release;
  }) {
    const { release } = init;
    const acceptsHoles =
      release?.syncedTxnsSkipTheCommittedLog === true || release?.replayCrossesHoles === true;
    const capacity = init.capacity ?? Math.max(init.commitLogCount, MIN_COMMIT_LOG_COUNT);
    this.committedLog = new CommittedLog(capacity, acceptsHoles);
    this.#watches = init.watches;
    this.#release = release;
    this.#onDigestMismatch = init.onDigestMismatch ?? (() => undefined);
    this.#tree = new DataTree(init.watches, release);
  }

  /** Do not store this object: clear and load replace it. */
  get tree(): DataTree {
    return this.#tree;
  }

  /** Timeouts in ms. */
  get sessionsWithTimeouts(): ReadonlyMap<SessionId, number> {
    return this.#sessionsWithTimeouts;
  }

  get lastProcessedZxid(): Zxid {
    return this.#tree.lastProcessedZxid;
  }

  set lastProcessedZxid(zxid: Zxid) {
    this.#tree.lastProcessedZxid = zxid;
  }

  /** ZooKeeperServer.processTxn: changes the tree and the sessions. Fires watches. */
  apply(txn: Txn): ApplyResult {
    const { body } = txn;
    if (body.type === 'createSession') this.#sessionsWithTimeouts.set(txn.sessionId, body.timeOut);
    else if (body.type === 'closeSession') this.#sessionsWithTimeouts.delete(txn.sessionId);
    const result = this.#tree.applyTxn(txn);
    this.#compareDigest(txn.zxid, txn.digest);
    return result;
  }

  /** DataTree.compareDigest and compareSnapshotDigests. */
  #compareDigest(zxid: Zxid, ofLeader: number | undefined): void {
    let expected = ofLeader;
    if (this.#fuzzyUntil !== undefined) {
      if (zxid !== this.#fuzzyUntil.zxid) return;
      expected = this.#fuzzyUntil.digest;
      this.#fuzzyUntil = undefined;
    }
    if (expected !== undefined && expected !== this.#tree.digest) this.#onDigestMismatch(zxid);
  }

  /** Restores the initial state, without watches and without the configuration in /zookeeper/config. */
  clear(): void {
    this.#tree = new DataTree(this.#watches, this.#release);
    this.#sessionsWithTimeouts = new Map();
    this.#fuzzyUntil = undefined;
    this.committedLog.clear();
  }

  /** ZKDatabase.deserializeSnapshot. */
  load(snapshot: Snapshot): void {
    this.clear();
    this.#tree = DataTree.load(snapshot, this.#watches, this.#release);
    this.#sessionsWithTimeouts = new Map(snapshot.sessions);
    this.#fuzzyUntil = snapshot.end;
    this.#compareDigest(snapshot.zxid, undefined);
  }

  /** The caller reads the tree with FuzzySnapshot.step. */
  startSnapshot(): FuzzySnapshot {
    return new FuzzySnapshot(this.#tree, this.#sessionsWithTimeouts);
  }

  /** ZooKeeperServer.loadData: deletes the ephemeral nodes of unknown sessions, without a txn. */
  dropDeadSessions(): void {
    for (const session of this.#tree.sessionsWithEphemerals) {
      if (this.#sessionsWithTimeouts.has(session)) continue;
      this.#tree.killSession(session, this.#tree.lastProcessedZxid, []);
    }
  }
}
