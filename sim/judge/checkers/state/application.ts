import { type EventType, needsTxn, type RequestBody } from '../../../../protocol/client-packets.ts';
import { isSequential } from '../../../../protocol/database/path.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import type { EventOf, WaitState } from '../../../model/trace/trace-events.ts';
import { isEphemeral, isSequential as createsSequential, parentOf } from './model/argument-rules.ts';

/** A request for a path, with its answer. */
interface AnsweredRequest {
  readonly body: RequestBody;
  readonly path: string;
  readonly err: number;
  readonly zxid: Zxid;
  readonly sessionId: SessionId;
  readonly at: Micros;
}

export interface WatchRequest extends AnsweredRequest {
  readonly kind: 'node' | 'children' | 'persistent';
}

/** A watch that has fired or has expired with its session, and that the client has not set again. */
export interface EndedWatch {
  readonly watch: WatchRequest;
  readonly by: EventType | 'Expired';
  readonly at: Micros;
  /** The client knows the changes of the znode up to this txn. */
  readonly zxid: Zxid;
}

/** The requests of an application for one path, as far as the checkers need them. */
class PathUse {
  /** The application has set a watch on this path again after an earlier watch had fired. */
  isRenewed = false;
  /** The zxid and the error code of the last read that has found the znode, or has found it missing. */
  readZxid: Zxid = NO_TXNS;
  readErr: number | undefined;
  /** The last committed txn when the application last tried to delete the znode. */
  releasedZxid: Zxid = NO_TXNS;
  /** The last acknowledged create of an ephemeral sequential child, which is an entry in the queue of a lock. */
  queuedZxid: Zxid = NO_TXNS;
  /** The last create of this ephemeral that got NODEEXISTS. A later successful write of the path clears it. */
  refused: AnsweredRequest | undefined;
  /**
   * The reads and refused creates of this path in a row, which show polling. The count starts again when the
   * application writes the znode or a child, sets a watch on it, leaves a section, or sees the znode appear or
   * disappear.
   */
  attempts: { readonly since: Micros; count: number } | undefined;
}

/**
 * The state of one client's code as the trace shows it, from the start of its process to the end of that process.
 *
 * A watch is in one of two maps. It enters `watches` when the request that sets it is answered. It moves to
 * `endedWatches` when it fires or its session expires, and moves back when it is set again. A watch that the
 * application removes, or whose session ends in any other way, is forgotten.
 */
export class Application {
  readonly party: Party;
  readonly startedAt: Micros;
  /** The process has crashed, or its code has failed. */
  isDown = false;
  /** When the client function ended. The callbacks of the code may still run after that. */
  returnedAt: Micros | undefined;
  waitState: WaitState = 'works';
  waitStateSince: Micros;
  /** The application has been in the wait state `listens`, so it has listeners or callbacks, as a service does. */
  hasListened = false;
  /** The sessions that the application believes to be connected. */
  readonly connected = new Set<SessionId>();
  readonly sections: string[] = [];
  /** When the application last left a section. */
  leftAt = micros(-1);
  /** When the application last made a report or entered a section that has the name of a deadline. */
  progressedAt = micros(-1);
  wroteAt = micros(-1);
  /** The path of the last watch that the application has requested, whether or not the watch was set. */
  lastWatchedPath: string | undefined;
  isLastWatchSet = false;
  /** The time of the application's last event of any kind. */
  activeAt = micros(-1);
  /** When the code last reported, used a token, or entered or left a section. */
  statedAt = micros(-1);
  lastAnswer: AnsweredRequest | undefined;
  /** The watches that are set, by kind and path, oldest first. */
  readonly watches = new Map<string, WatchRequest>();
  readonly endedWatches = new Map<string, EndedWatch>();
  /** The zxids of the writes whose success the application has learned. */
  readonly acknowledged = new Set<Zxid>();
  /** The paths that the code has passed to `mayWait`. */
  readonly exemptPaths = new Set<string>();
  readonly #uses = new Map<string, PathUse>();

  constructor(party: Party, startedAt: Micros) {
    this.party = party;
    this.startedAt = startedAt;
    this.waitStateSince = startedAt;
  }

  use(path: string): PathUse {
    return this.#uses.getOrInsertComputed(path, () => new PathUse());
  }

  mayWaitFor(path: string): boolean {
    return [...this.exemptPaths].some((exempt) => isWithin(path, exempt));
  }

  /**
   * The watch on the path of the last answered request, unless the application has written since it set that watch.
   * Other watches do not count, because recipes leave old watches behind that nobody awaits.
   */
  get currentWatch(): WatchRequest | undefined {
    return [...this.watches.values()].findLast(
      ({ path, at }) => path === this.lastAnswer?.path && at >= this.wroteAt,
    );
  }

  /**
   * The watch that the client function awaits, if the application has no timer, no request and no other watch. An old
   * watch on a missing sequential znode does not count, because the recipe of a lock leaves such watches behind.
   */
  get awaitedWatch(): WatchRequest | undefined {
    const watches = [...this.watches.values()];
    const isOther = ({ path, err }: WatchRequest): boolean =>
      path !== this.lastWatchedPath && (err === ErrorCode.OK || !isSequential(path));
    if (this.waitState !== 'awaits' || watches.some(isOther)) return undefined;
    return watches.findLast(({ path }) => path === this.lastWatchedPath);
  }

  onInvoked({ body }: EventOf<'invoked'>, committed: Zxid): void {
    if (body.op === 'delete') this.use(body.path).releasedZxid = committed;
    if (!('watch' in body) || !body.watch) return;
    this.lastWatchedPath = body.path;
    this.isLastWatchSet = false;
  }

  onAnswered(body: RequestBody, { err, zxid, sessionId }: EventOf<'answered'>, at: Micros): void {
    const isWritten = err === ErrorCode.OK && needsTxn(body);
    if (isWritten) {
      this.wroteAt = at;
      this.acknowledged.add(zxid);
    }
    if (!('path' in body)) return;
    const answer = { body, path: body.path, err, zxid, sessionId, at };
    this.lastAnswer = answer;
    if (isWritten && 'flags' in body && isEphemeral(body) && createsSequential(body))
      this.use(parentOf(body.path)).queuedZxid = zxid;
    if (isWritten) this.#onWritten(body.path);
    else if ('flags' in body && isEphemeral(body) && err === ErrorCode.NODEEXISTS)
      this.#attempt(answer).refused = answer;
    else if ('watch' in body) this.#onRead(answer, body.watch);
    else if (body.op === 'addWatch' && err === ErrorCode.OK) this.#watch({ ...answer, kind: 'persistent' });
    else if (body.op === 'removeWatches' && err === ErrorCode.OK)
      for (const kind of ['node', 'children', 'persistent']) this.watches.delete(`${kind} ${body.path}`);
  }

  #onWritten(path: string): void {
    this.use(path).refused = undefined;
    for (const one of [path, parentOf(path)]) this.use(one).attempts = undefined;
  }

  #attempt({ path, at }: AnsweredRequest): PathUse {
    const use = this.use(path);
    if (use.attempts === undefined || use.attempts.since < this.leftAt)
      use.attempts = { since: at, count: 0 };
    use.attempts.count++;
    return use;
  }

  #onRead(answer: AnsweredRequest, watches: boolean): void {
    const { body, err, zxid } = answer;
    if (err !== ErrorCode.OK && err !== ErrorCode.NONODE) return;
    const use = this.use(answer.path);
    if (err !== (use.readErr ?? err)) use.attempts = undefined;
    use.readErr = err;
    this.#attempt(answer);
    use.readZxid = zxid;
    if (watches) use.attempts = undefined;
    if (watches && (err === ErrorCode.OK || body.op === 'exists'))
      this.#watch({ ...answer, kind: body.op === 'exists' || body.op === 'getData' ? 'node' : 'children' });
  }

  #watch(watch: WatchRequest): void {
    const key = `${watch.kind} ${watch.path}`;
    const by = this.endedWatches.get(key)?.by;
    this.use(watch.path).isRenewed ||= by !== undefined && by !== 'Expired';
    this.isLastWatchSet ||= watch.path === this.lastWatchedPath;
    this.endedWatches.delete(key);
    this.watches.delete(key);
    this.watches.set(key, watch);
  }

  onWatchEvent({ eventType: by, path }: EventOf<'watchEvent'>, at: Micros, zxid: Zxid): void {
    if (by !== 'NodeChildrenChanged') this.#endWatch(`node ${path}`, { by, at, zxid });
    if (by === 'NodeChildrenChanged' || by === 'NodeDeleted')
      this.#endWatch(`children ${path}`, { by, at, zxid });
  }

  onSessionOver({ sessionId, state }: EventOf<'keeperState'>, at: Micros): void {
    for (const [key, watch] of this.watches) {
      if (watch.sessionId !== sessionId) continue;
      if (state === 'Expired') this.#endWatch(key, { by: state, at, zxid: watch.zxid });
      else this.watches.delete(key);
    }
  }

  #endWatch(key: string, end: Omit<EndedWatch, 'watch'>): void {
    const watch = this.watches.get(key);
    if (watch === undefined) return;
    this.watches.delete(key);
    this.endedWatches.set(key, { watch, ...end });
  }
}

/** The lock path of an existing znode: its parent if it is sequential, and otherwise its own path. */
export const lockPathOf = (path: string): string => (isSequential(path) ? parentOf(path) : path);

const isWithin = (path: string, top: string): boolean =>
  path === top || path.startsWith(top.endsWith('/') ? top : `${top}/`);
