import { isSequential } from '../../../protocol/database/path.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { getOrAdd } from '../../kernel/get-or-add.ts';
import type { Micros } from '../../kernel/time.ts';
import type { CheckerContext } from '../state/context.ts';
import { isSession, parentOf } from '../state/model/argument-rules.ts';
import { type Application, isWithin, lockPathOf, type Watch } from './application.ts';
import { forgottenZnode, waitCycle, waitsForOwnZnode, type WhyForgotten } from './rules.ts';
import { type Hang, MIN_POLLS } from './waits.ts';

/** An ephemeral znode that exists at the end of the fault phase. */
interface Ephemeral {
  readonly path: string;
  /** The path of the lock that the znode may stand for. */
  readonly lockPath: string;
  readonly czxid: Zxid;
  /** Undefined if the owner has no code, was disturbed, or no longer uses the session of the znode. */
  readonly owner: Application | undefined;
}

/**
 * Finds clients that wait for themselves, directly or through others. An ephemeral stays until its owner deletes it, so
 * a client that waits for an ephemeral waits for its owner. There are two proofs of a hang:
 *
 * - A cycle: each client awaits a watch on an ephemeral of the next client, and nothing else can wake it.
 * - A forgotten znode: a client asks again for a lock that it already holds, because it has lost track of its first
 *   znode. This proof does not depend on what the code awaits, so it also covers code that polls or has its own
 *   library.
 */
export class BlockedLocks {
  readonly #context: CheckerContext;
  readonly #from: Micros;
  /** The ephemerals of each lock path, oldest first. */
  readonly #queues = new Map<string, Ephemeral[]>();
  readonly #byPath = new Map<string, Ephemeral>();
  /** For each client that can do nothing else, the ephemeral that it waits for. */
  readonly #blockers = new Map<Application, Ephemeral>();

  /** `from` is the start of the window, and `clients` are the clients that were undisturbed since then. */
  constructor(context: CheckerContext, clients: readonly Application[], from: Micros) {
    this.#context = context;
    this.#from = from;
    const owners = new Map(
      clients.flatMap((client) => [...client.sessions].map((session) => [session, client])),
    );
    const { tree } = context.model;
    for (const path of tree.paths) {
      const node = tree.at(path, context.log.last);
      if (node === undefined || !isSession(node.ephemeralOwner)) continue;
      const lockPath = lockPathOf(path);
      const ephemeral = { path, lockPath, czxid: node.czxid, owner: owners.get(node.ephemeralOwner) };
      this.#byPath.set(path, ephemeral);
      getOrAdd(this.#queues, lockPath, () => []).push(ephemeral);
    }
    for (const queue of this.#queues.values()) queue.sort((a, b) => a.czxid - b.czxid);
    for (const client of clients) {
      const blocker = this.#blockerOf(client);
      if (blocker !== undefined) this.#blockers.set(client, blocker);
    }
  }

  hangsOf(client: Application): readonly Hang[] {
    return [
      ...[...client.lockPaths].flatMap((lockPath) => this.#forgotten(client, lockPath)),
      ...this.#cycle(client),
    ];
  }

  // ------------------------------------------------------------------------------------------------ cycles

  #cycle(client: Application): readonly Hang[] {
    const chain = new Set<Ephemeral>();
    let next = this.#blockers.get(client);
    for (; next?.owner !== undefined && !chain.has(next); next = this.#blockers.get(next.owner)) {
      chain.add(next);
      if (next.owner === client) return [this.#cycleHang(client, [...chain], next)];
    }
    return [];
  }

  /** `chain` starts with the znode that the client waits for, and ends with `own`, the client's own znode. */
  #cycleHang({ party }: Application, chain: readonly Ephemeral[], own: Ephemeral): Hang {
    const since = this.#context.applications.timeOf(own.czxid);
    const [first, ...others] = chain.map(({ path, owner }) => ({ path, owner: owner?.party ?? party }));
    if (first === undefined || others.length === 0)
      return {
        path: own.path,
        since,
        violation: waitsForOwnZnode.with({ party, path: own.path, createdAt: since }),
      };
    return { path: first.path, since, violation: waitCycle.with({ party, first, others }) };
  }

  /**
   * The ephemeral that blocks the client, if there is one. The client must await a watch, must have been idle during
   * the window, and must have only one task, because another task could still release a lock.
   */
  #blockerOf(client: Application): Ephemeral | undefined {
    const watch = client.awaitedWatch;
    if (watch === undefined || client.activeAt > this.#from || client.hasTasks) return undefined;
    const node =
      watch.kind === 'children' ? this.#firstBefore(client, watch.path) : this.#byPath.get(watch.path);
    if (node === undefined || client.mayWaitFor(node.path)) return undefined;
    return this.#competesFor(client, node, watch) || this.#isBlockedWatcher(client, node, watch)
      ? node
      : undefined;
  }

  /** The first znode of the queue, if the client has a later znode in that queue. */
  #firstBefore(client: Application, lockPath: string): Ephemeral | undefined {
    const [first, ...behind] = this.#queues.get(lockPath) ?? [];
    return behind.some(({ owner }) => owner === client) ? first : undefined;
  }

  /**
   * Whether the client competes for the lock that this znode holds. It does so in two cases:
   *
   * - The client has a later znode in the same queue.
   * - A create of the client was refused because of this very znode.
   */
  #competesFor(client: Application, node: Ephemeral, watch: Watch): boolean {
    const isOwn = node.owner === client;
    // A client that watches the children and comes first among them may be a member of a group, and not a competitor.
    if (isOwn && watch.kind === 'children') return false;
    const { refused, isRenewed } = client.use(node.path);
    if (refused === undefined) {
      const [, ...behind] = this.#queues.get(node.lockPath) ?? [];
      return behind.some(({ owner, czxid }) => owner === client && czxid > node.czxid);
    }
    if (refused.zxid < node.czxid) return false;
    // Correct code may create its own znode again after a watch event, a reconnect or a lost answer, and then watch it
    // to keep it registered. So a refusal by the client's own znode counts only without any of these reasons.
    const hasReason = isRenewed || client.connectedAt >= this.#context.applications.timeOf(node.czxid);
    return !isOwn || !(hasReason || isOrphan(client, node));
  }

  /**
   * Whether a client that only watches the znode, without competing for it, is blocked. Leaders, registrations and
   * peers watch ephemerals too, so the first of these cases that applies decides:
   *
   * 1. The client is in a section, or has reported since it created its own ephemeral: not blocked, it is at work.
   * 2. Its last write failed with BADVERSION: blocked, because it believes that it has lost a contest.
   * 3. It has listeners: not blocked, because a service listens to its session.
   * 4. It watches with `getData`: not blocked, because it may expect a message in the data.
   * 5. Otherwise the client is blocked.
   */
  #isBlockedWatcher(client: Application, node: Ephemeral, watch: Watch): boolean {
    const own =
      node.owner === client ? [node] : [...this.#byPath.values()].filter(({ owner }) => owner === client);
    if (own.some(({ czxid }) => client.isAtWorkSince(czxid))) return false;
    if (client.writeErr === ErrorCode.BADVERSION) return true;
    return !client.hasListened && watch.body.op !== 'getData';
  }

  // ------------------------------------------------------------------------------------------------ forgotten znodes

  /**
   * A client hangs behind a forgotten znode if it has owned the first znode of a lock for the whole window, has been in
   * no section during that time, and still asks for the lock.
   */
  #forgotten(client: Application, lockPath: string): readonly Hang[] {
    const [first, ...behind] = this.#queues.get(lockPath) ?? [];
    if (first?.owner !== client || !client.isOutsideSince(this.#from)) return [];
    const second = behind.find(({ owner }) => owner === client);
    const asksAgain = isSequential(first.path)
      ? this.#queuesAgain(client, first, second)
      : this.#retriesOwnCreate(client, first);
    if (!asksAgain || !this.#wasFirst(first)) return [];
    const since = this.#context.applications.timeOf(first.czxid);
    const facts = {
      party: client.party,
      path: first.path,
      createdAt: since,
      why: whyForgotten(client, first),
    };
    return [{ path: first.path, since, violation: forgottenZnode.with(facts) }];
  }

  /** Whether the znode has been the first of its queue since `from`. */
  #wasFirst({ lockPath, czxid }: Ephemeral): boolean {
    const { applications, model } = this.#context;
    const then = applications.committedAt(this.#from);
    const isEarlier = (path: string): boolean => {
      const node = model.tree.at(path, then);
      return node !== undefined && isSession(node.ephemeralOwner) && node.czxid < czxid;
    };
    const paths = [...model.tree.paths].filter((path) => isSequential(path) && parentOf(path) === lockPath);
    return czxid <= then && !paths.some(isEarlier);
  }

  /**
   * Whether the client waits for a lock by trying to create the znode that it already owns. A service that renews its
   * registration gets the same refusal, so all of these must hold:
   *
   * 1. A create was refused because of this znode. That happened in the window, or the client now watches the znode.
   * 2. Another client has tried to create the same path.
   * 3. If the client has not read the znode: it polls, and either the lock is unused or the znode is an orphan.
   * 4. If the client has read the znode, it may know that it is the owner. Then the lock must be unused, and the client
   *    must have failed to delete the znode, or have missed the answer to its create and entered no section since.
   */
  #retriesOwnCreate(client: Application, node: Ephemeral): boolean {
    const { path, czxid } = node;
    const { refused, readZxid, attempts } = client.use(path);
    if (refused === undefined || refused.zxid < czxid) return false;
    const isWatching = client.waitState !== 'works' && client.currentWatch?.path === path;
    if (refused.at < this.#from && !isWatching) return false;
    const isContended = this.#context.applications.running.some(
      (other) => other !== client && other.lockPaths.has(path),
    );
    if (!isContended) return false;
    const isUnused = this.#isUnusedLock(path);
    if (readZxid < czxid) return (attempts?.count ?? 0) >= MIN_POLLS && (isUnused || isOrphan(client, node));
    return isUnused && (isReleased(client, node) || (isOrphan(client, node) && client.enteredZxid < czxid));
  }

  /**
   * Whether the client has queued again behind its own first znode. `second` is missing if the client deletes its new
   * znode after each attempt. A member of a group may also join twice, so one of two proofs is needed:
   *
   * - The path is an unused lock. The client has queued in the window, or has a second znode and its last request was
   *   for this queue.
   * - The client has lost track of its first znode, has a second one, has only one task, and has not written in the
   *   window. It watches a znode that precedes its newest one, which only a lock makes a client do: the members of a
   *   group watch or poll the children.
   */
  #queuesAgain(client: Application, first: Ephemeral, second: Ephemeral | undefined): boolean {
    const { lockPath, czxid } = first;
    const { queued } = client.use(lockPath);
    if (queued === undefined || queued.zxid <= czxid) return false;
    const isThere = isWithin(client.lastAnswer?.path ?? '', lockPath);
    if (this.#isUnusedLock(lockPath)) return queued.at > this.#from || (second !== undefined && isThere);
    if (second === undefined || !isThere || client.hasTasks || client.wroteAt > this.#from) return false;
    const hasLostTrack =
      isOrphan(client, first) || client.connectionLosses.some((zxid) => zxid >= czxid && zxid < second.czxid);
    const awaited = this.#byPath.get(client.currentWatch?.path ?? '');
    return hasLostTrack && awaited?.lockPath === lockPath && awaited.czxid < queued.zxid;
  }

  /** Whether the path is known to guard a section, but none of its users has been in a section since `from`. */
  #isUnusedLock(lockPath: string): boolean {
    const { locks, running } = this.#context.applications;
    const users = locks.get(lockPath);
    return (
      users !== undefined &&
      running.every((client) => !users.has(client.party) || client.isOutsideSince(this.#from))
    );
  }
}

/** Whether the owner has tried to delete the znode. The znode still exists, so that delete has failed. */
const isReleased = (owner: Application, { path, czxid }: Ephemeral): boolean =>
  owner.use(path).releasedZxid >= czxid;

/** An orphan is a znode that its owner has tried to delete, or whose create was never answered. */
const isOrphan = (owner: Application, node: Ephemeral): boolean =>
  isReleased(owner, node) || !owner.acknowledged.has(node.czxid);

function whyForgotten(owner: Application, node: Ephemeral): WhyForgotten {
  if (isReleased(owner, node)) return 'deleteFailed';
  return owner.acknowledged.has(node.czxid) ? 'neverDeleted' : 'answerLost';
}
