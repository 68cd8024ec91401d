import { defined } from '../../../../protocol/assert.ts';
import type { Txn } from '../../../../protocol/database/txn.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { Party } from '../../../model/trace/party.ts';
import { PromiseChecker, type EventHandlers } from '../checker.ts';
import { Checksums } from '../state/checksums.ts';
import type { CheckerContext } from '../state/context.ts';
import type { Note } from '../rule.ts';
import { Tail } from '../state/forgetting.ts';
import type { Inspection, TestSync } from '../state/inspection.ts';
import { sameTxn } from '../state/model/compare.ts';
import * as rules from './committed-logs-agree.rules.ts';

/**
 * Promise: all servers deliver the same txns in the same order, each txn once, and have the same tree after each
 * txn.
 * Source: Zab paper: integrity, total order, agreement, local and global primary order; TLA+ PrefixConsistency.
 * Instead of comparing servers with each other, every server is compared with the committed log: the n-th txn that
 * it delivers must be the n-th committed txn.
 * Reads: what servers apply, and the zxid and digest of their trees when they start to serve.
 * Cost: three comparisons per server and txn. Behind the horizon, eight bytes per txn stay for ever: checksums of the
 * txn and of the digest, because a server may come back with any old tree and replay any old txn.
 * Allowed:
 * - While a server does not serve (it replays its log or synchronizes), it may apply uncommitted txns. Its tree is
 *   checked when it serves next.
 * - A new process, or one that has read its disk again, may start behind what it had delivered before, because a
 *   COMMIT does not wait for the server's own log, and an observer's log does not count towards a quorum.
 * Not looked at:
 * - Whether a digest is right. The servers compute it, so a mistake that all of them make in the same way, in the tree
 *   or in the digest, shows only in answers (atomicity, session-reads).
 * - What a digest leaves out: the entries of ACLs, the session table, the counts of quotas, /zookeeper/config.
 *   servers-equal compares these in runs with `inspections`.
 * - Snapshots and log files that no server loads, except that crash-recovery loads them in runs with `inspections`.
 * - The txns in a leader's memory that it sends to no learner, except their zxids in runs with `inspections`.
 * - Whether a learner is synchronized in the cheapest way (DIFF, TRUNC or SNAP), and when snapshots are taken.
 * Planted defects: 'commit out of order', 'txn applied twice', 'applied when proposed', 'TRUNC not done'.
 */
export class CommittedLogsAgree extends PromiseChecker {
  readonly name = 'committed-logs-agree';
  readonly handlers: EventHandlers = {
    applied: (party, { txn, digest, cause }) => {
      const server = this.#server(party);
      if (server.isServing && cause === 'commit') this.#deliver(party, server, txn, digest);
      else {
        server.isServing = false;
        this.#checkProposed(party, txn);
      }
    },
    serving: (party, { lastZxid, digest }) => this.#onServing(party, lastZxid, digest),
    established: (party, { lastZxid, digest }) => {
      const position = this.context.log.positionOf(lastZxid);
      if (position !== undefined) this.#checkDigest(party, position, lastZxid, digest);
    },
    stoppedServing: (party) => this.#stop(party),
    crashed: (party) => this.#stop(party),
    exited: (party) => this.#stop(party),
    started: (party) => void this.#servers.delete(party),
    reloaded: (party) => void this.#servers.delete(party),
  };
  readonly #servers = new Map<Party, Server>();
  /** The tree's digest after n committed txns, where known, and the server that reported it first. */
  readonly #digests = new Tail<{ readonly digest: number; readonly reporter: Party }>();
  readonly #oldTxns = new Checksums();
  readonly #oldDigests = new Checksums();
  #hasWrongTree = false;
  /** Reports the first txn with a wrong digest for a right tree. Called at the end, if nothing else has failed. */
  #reportWrongDigest: (() => void) | undefined;

  constructor(context: CheckerContext) {
    super(context);
    context.horizon.add(this);
  }

  override inspect(inspection: Inspection): void {
    if (inspection.kind !== 'syncs' || this.context.log.isForked) return;
    const { server, lastZxid, syncs } = inspection;
    for (const sync of syncs) {
      const mistake = this.#mistakeOf(sync, lastZxid);
      this.expect(mistake === undefined, () => [
        { zxids: [sync.learner, lastZxid], parties: [server] },
        rules.wouldSyncWrongly.with({ server, learner: sync.learner, ...defined(mistake, 'a mistake') }),
      ]);
    }
  }

  /** The learner must keep only committed txns of its own, and get all that follow them up to `lastZxid`. */
  #mistakeOf({ learner, kept, sent }: TestSync, lastZxid: Zxid): rules.SyncMistake | undefined {
    const { log } = this.context;
    const [start, end] = [kept, lastZxid].map((zxid) => log.positionOf(zxid));
    if (end === undefined) return undefined;
    if (start === undefined || !log.isPrefix(kept, learner)) return { after: kept, sent: sent[0] };
    const wrong = sent.findIndex((zxid, at) => log.positionOf(zxid) !== start + at + 1);
    if (wrong >= 0) return { after: sent[wrong - 1] ?? kept, sent: sent[wrong] };
    return start + sent.length === end ? undefined : { after: sent.at(-1) ?? kept, sent: undefined };
  }

  override finish(): void {
    if (this.contradictions.length === 0) this.#reportWrongDigest?.();
  }

  forgetBefore(zxid: Zxid): void {
    const { log } = this.context;
    const until = (log.positionOf(zxid) ?? 0) - 1;
    for (let index = log.txns.first; index < until; index++) {
      this.#oldTxns.set(index, log.txns.get(index));
      const known = this.#digests.get(index);
      if (known !== undefined) this.#oldDigests.set(index, known.digest);
    }
    this.#digests.forgetBefore(until);
  }

  /** The server must deliver the next committed txn. */
  #deliver(party: Party, server: Server, txn: Txn, digest: number): void {
    if (!this.#isCommittedAt(server.position, txn)) {
      server.isServing = false;
      this.#failDelivery(party, txn, server.position);
      return;
    }
    server.position++;
    server.delivered = txn.zxid;
    this.pass();
    this.#checkDigest(party, server.position, txn.zxid, digest);
    this.#checkExpectedDigest(party, txn, digest);
  }

  #isCommittedAt(index: number, txn: Txn): boolean {
    const { txns } = this.context.log;
    return index < txns.first ? this.#oldTxns.matches(index, txn) : sameTxn(txns.get(index), txn);
  }

  #failDelivery(server: Party, txn: Txn, index: number): void {
    const { txns, last } = this.context.log;
    const scope = { zxids: [txn.zxid], parties: [server] };
    if (index < txns.first)
      return this.fail(scope, rules.deliveredOutOfOrder.with({ server, txn, next: undefined }));
    const next = txns.get(index);
    if (next === undefined) return this.fail(scope, rules.deliveredUncommitted.with({ server, txn, last }));
    this.fail(
      { ...scope, zxids: [txn.zxid, next.zxid] },
      next.zxid === txn.zxid
        ? rules.deliveredOtherTxn.with({ server, txn, proposed: next })
        : rules.deliveredOutOfOrder.with({ server, txn, next }),
    );
  }

  /** Even an uncommitted txn must be the one that a leader proposed with its zxid. */
  #checkProposed(party: Party, txn: Txn): void {
    const { log } = this.context;
    if (log.abandoned(txn.zxid).some((abandoned) => sameTxn(abandoned, txn))) return this.pass();
    if (log.isForgotten(txn.zxid))
      return this.expect(this.#isCommittedAt((log.positionOf(txn.zxid) ?? 0) - 1, txn), () => [
        { zxids: [txn.zxid], parties: [party] },
        rules.appliedOtherTxn.with({ server: party, txn, proposed: undefined }),
      ]);
    const proposed = log.proposed(txn.zxid);
    this.expect(proposed !== undefined && sameTxn(proposed, txn), () => [
      { zxids: [txn.zxid], parties: [party] },
      proposed === undefined
        ? rules.appliedUnproposed.with({ server: party, txn })
        : rules.appliedOtherTxn.with({ server: party, txn, proposed }),
    ]);
  }

  #onServing(party: Party, lastZxid: Zxid, digest: number): void {
    const { log } = this.context;
    const server = this.#server(party);
    const position = log.positionOf(lastZxid);
    server.isServing = position !== undefined;
    if (position === undefined)
      return this.fail(
        { zxids: [lastZxid, log.last], parties: [party] },
        rules.servesUncommitted.with({ server: party, zxid: lastZxid, last: log.last }),
      );
    this.expect(position >= server.position, () => [
      { zxids: [lastZxid], parties: [party] },
      rules.servesOlderTree.with({ server: party, zxid: lastZxid, delivered: server.delivered }),
    ]);
    server.position = position;
    server.delivered = log.lastCommittedIn(lastZxid);
    this.#checkDigest(party, position, lastZxid, digest);
  }

  #checkDigest(party: Party, position: number, zxid: Zxid, digest: number): void {
    if (position < this.#digests.first) return this.#checkOldDigest(party, position, zxid, digest);
    const first = this.#digests.get(position);
    if (first === undefined) return this.#digests.set(position, { digest, reporter: party });
    if (first.digest === digest) return this.pass();
    this.fail(
      { zxids: [zxid], parties: [party, first.reporter] },
      rules.digestsDiffer.with({ server: party, zxid, digest, first }),
      ...this.#explain(party, first.reporter),
    );
  }

  /** The digest must also be the one that the leader worked out when it prepared the txn. */
  #checkExpectedDigest(party: Party, txn: Txn, digest: number): void {
    const expected = txn.digest ?? digest;
    if (expected === digest) return this.pass();
    const scope = { zxids: [txn.zxid], parties: [party] };
    const facts = { server: party, txn, digest, expected };
    // Comparing the znodes is expensive, so it stops at the first wrong tree, which fails with every later txn.
    this.#hasWrongTree ||= !this.context.states.hasRightZnodes(party);
    if (this.#hasWrongTree) this.fail(scope, rules.digestUnlikeTxn.with(facts), ...this.#explain(party));
    else if (this.#reportWrongDigest !== undefined) this.checked++;
    else this.#reportWrongDigest = this.failLater(scope, rules.txnHasWrongDigest.with(facts));
  }

  #checkOldDigest(party: Party, position: number, zxid: Zxid, digest: number): void {
    if (!this.#oldDigests.has(position)) return this.#oldDigests.set(position, digest);
    this.expect(this.#oldDigests.matches(position, digest), () => [
      { zxids: [zxid], parties: [party] },
      rules.digestsDiffer.with({ server: party, zxid, digest, first: undefined }),
      ...this.#explain(party),
    ]);
  }

  /** Explains only the first failure, as no other is shown and a wrong digest fails with every later txn. */
  #explain(...servers: readonly Party[]): readonly Note[] {
    return this.contradictions.length === 0 ? this.context.states.explainDigests(...servers) : [];
  }

  #stop(party: Party): void {
    this.#server(party).isServing = false;
  }

  #server(party: Party): Server {
    return this.#servers.getOrInsertComputed(party, () => ({
      isServing: false,
      position: 0,
      delivered: NO_TXNS,
    }));
  }
}

interface Server {
  /** The server serves, and has applied only committed txns since it began to. Its tree is then at `position`. */
  isServing: boolean;
  /** How many committed txns its tree contains, or contained when this process last served. */
  position: number;
  /** The last of these txns. */
  delivered: Zxid;
}
