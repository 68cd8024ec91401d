import { isSequential } from '../../../../protocol/database/path.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { CheckerContext } from '../state/context.ts';
import type { Violation } from '../rule.ts';
import { isSession } from '../state/model/argument-rules.ts';
import { CHILD_WATCH_CHANGES, DATA_WATCH_CHANGES } from '../state/model/node-history.ts';
import { type Application, type EndedWatch, lockPathOf } from '../state/application.ts';
import {
  deletedBeforeWatch,
  forgottenZnode,
  missedChange,
  nothingCanWake,
  waitCycle,
  waitsForOwnZnode,
  type WhyForgotten,
} from './rules.ts';

/** The signs that a client hangs. They prove no hang, except in the cases that `CodeProgresses` reports as failures. */
export interface Hang {
  /** The znode that the client waits for. `mayWait` can exempt this path. */
  readonly path: string;
  /** When the cause of the hang arose. */
  readonly since: Micros;
  readonly violation: Violation;
}

interface Ephemeral {
  readonly path: string;
  readonly czxid: Zxid;
  /** Undefined if the owner has no code, or is not connected with the session of the znode. */
  readonly owner: Application | undefined;
}

/**
 * Finds the clients that look as if they hang, at the current moment. Correct code can make the same requests as each
 * of these patterns, so a match alone never decides a verdict. It only describes a waiting client.
 */
export class Suspicions {
  readonly #context: CheckerContext;
  /** The ephemerals of each lock path, oldest first. */
  readonly #queues = new Map<string, Ephemeral[]>();

  constructor(context: CheckerContext) {
    this.#context = context;
    const { applications, model, log } = context;
    const owners = new Map(
      applications.running.flatMap((client) => [...client.connected].map((session) => [session, client])),
    );
    for (const path of model.tree.paths) {
      const node = model.tree.at(path, log.last);
      if (node === undefined || !isSession(node.ephemeralOwner)) continue;
      const ephemeral = { path, czxid: node.czxid, owner: owners.get(node.ephemeralOwner) };
      this.#queues.getOrInsertComputed(lockPathOf(path), () => []).push(ephemeral);
    }
    for (const queue of this.#queues.values()) queue.sort((a, b) => a.czxid - b.czxid);
  }

  /** Returns the most specific sign that the client hangs. Signs on a path that `mayWait` names are skipped. */
  of(client: Application): Hang | undefined {
    return [
      ...[...this.#queues].map(([lockPath, [first]]) => this.#forgotten(client, lockPath, first)),
      this.#cycle(client),
      this.pastDeletion(client),
      ...[...client.endedWatches.values()].map((ended) => this.#missedChange(client, ended)),
      client.waitState === 'awaits' && client.watches.size === 0 ? withoutWatch(client) : undefined,
    ].find((hang) => hang !== undefined && !client.mayWaitFor(hang.path));
  }

  /** The client's own znodes under this lock path. */
  ownedBy(client: Application, lockPath: string): readonly Ephemeral[] {
    return this.#queues.get(lockPath)?.filter(({ owner }) => owner === client) ?? [];
  }

  /**
   * Reports a possible hang if the client awaits a watch on a lock's znode which was already gone when it set the
   * watch. Correct code that waits for the next holder looks the same.
   */
  pastDeletion(client: Application): Hang | undefined {
    const watch = client.awaitedWatch;
    if (watch?.err !== ErrorCode.NONODE || client.sections.length > 0) return undefined;
    const { path, at: since } = watch;
    const isLock = isSequential(path) || client.use(path).refused !== undefined;
    if (!isLock || this.#context.model.tree.historyOf(path) === undefined) return undefined;
    return { path, since, violation: deletedBeforeWatch.with({ party: client.party, path, since }) };
  }

  /**
   * Reports a possible hang if the client owns the first znode of a lock, is in no section, and has asked for the lock
   * again. A service that renews its registration looks the same, and so does a member that joins a group twice.
   */
  #forgotten(client: Application, lockPath: string, first: Ephemeral | undefined): Hang | undefined {
    if (first?.owner !== client || client.sections.length > 0) return undefined;
    const { path, czxid } = first;
    const why = whyForgotten(client, first);
    const { queuedZxid, refused } = client.use(lockPath);
    const isRefused = refused !== undefined && refused.zxid >= czxid && why !== 'neverDeleted';
    if (!isRefused && queuedZxid <= czxid) return undefined;
    const since = this.#context.applications.timeOf(czxid);
    return {
      path,
      since,
      violation: forgottenZnode.with({ party: client.party, path, createdAt: since, why }),
    };
  }

  /**
   * Reports a possible deadlock: a cycle in which each client awaits a watch on an ephemeral of the next one. Peers
   * that stand by for each other look the same, and so does a registration that watches its own znode.
   */
  #cycle(client: Application): Hang | undefined {
    const chain = new Set<Ephemeral>();
    let next = this.#awaitedBy(client);
    for (; next?.owner !== undefined && !chain.has(next); next = this.#awaitedBy(next.owner)) {
      chain.add(next);
      if (next.owner === client) return this.#cycleHang(client, [...chain], next);
    }
    return undefined;
  }

  /** `chain` starts with the znode that the client waits for, and ends with `own`, the client's own znode. */
  #cycleHang({ party }: Application, chain: readonly Ephemeral[], { path, czxid }: Ephemeral): Hang {
    const since = this.#context.applications.timeOf(czxid);
    const [first, ...others] = chain.map((node) => ({ path: node.path, owner: node.owner?.party ?? party }));
    return first === undefined || others.length === 0
      ? { path, since, violation: waitsForOwnZnode.with({ party, path, createdAt: since }) }
      : { path: first.path, since, violation: waitCycle.with({ party, first, others }) };
  }

  /**
   * Returns the ephemeral that the client waits for. That is the znode that it watches. If it watches the children of a
   * lock and owns a later one of them, it is the first child.
   */
  #awaitedBy(client: Application): Ephemeral | undefined {
    const watch = client.awaitedWatch;
    if (watch === undefined) return undefined;
    if (watch.kind !== 'children')
      return this.#queues.get(lockPathOf(watch.path))?.find(({ path }) => path === watch.path);
    const [first, ...behind] = this.#queues.get(watch.path) ?? [];
    return behind.some(({ owner }) => owner === client) ? first : undefined;
  }

  /**
   * Reports a possible hang if the client has no watch, request or timer, and another client has changed a znode after
   * this client's watch on it ended. Correct code that needs no further changes looks the same.
   */
  #missedChange(client: Application, ended: EndedWatch): Hang | undefined {
    const { party, waitState, connected, watches } = client;
    if (waitState === 'works' || connected.size === 0 || watches.size > 0) return undefined;
    const { applications, codeView, model, log } = this.#context;
    const { path, kind, at: since, body } = ended.watch;
    const { readZxid, isRenewed } = client.use(path);
    // A callback that did not renew its fired watch may be finished, so it is reported only if its session expired.
    const isAwaited = waitState === 'awaits' && client.lastWatchedPath === path;
    if (!isAwaited && !(isRenewed && ended.by === 'Expired')) return undefined;
    const changes = kind === 'children' ? CHILD_WATCH_CHANGES : DATA_WATCH_CHANGES;
    const known = readZxid > ended.zxid ? readZxid : ended.zxid;
    const missed = model.tree.historyOf(path)?.firstChange(changes, known, log.last) ?? NO_TXNS;
    if (missed === NO_TXNS || client.acknowledged.has(missed)) return undefined;
    const facts = { party, ended, location: codeView?.placeOf(body), changedAt: applications.timeOf(missed) };
    return { path, since, violation: missedChange.with(facts) };
  }
}

/**
 * Reports a possible hang if the last watch that the client asked for cannot wake it: the watch has already fired, has
 * ended with its session, or was never set. Returns undefined if the client has removed the watch itself.
 */
export function withoutWatch(client: Application): Hang | undefined {
  const { party, lastWatchedPath: path, endedWatches, activeAt } = client;
  const ended = [...endedWatches.values()].findLast(({ watch }) => watch.path === path);
  if (path === undefined || (ended === undefined && client.isLastWatchSet)) return undefined;
  return { path, since: ended?.watch.at ?? activeAt, violation: nothingCanWake.with({ party, path, ended }) };
}

function whyForgotten(owner: Application, { path, czxid }: Ephemeral): WhyForgotten {
  if (owner.use(path).releasedZxid >= czxid) return 'deleteFailed';
  return owner.acknowledged.has(czxid) ? 'neverDeleted' : 'answerLost';
}
