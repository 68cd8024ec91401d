import { isSessionOver } from '../../../../protocol/client-events.ts';
import { isSequential } from '../../../../protocol/database/path.ts';
import type { Txn } from '../../../../protocol/database/txn.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import { isClient, type Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { ContextReader } from '../checker.ts';
import { parentOf } from '../state/model/argument-rules.ts';
import type { EventHandlers } from '../trace-reader.ts';
import type { Stay } from './rivals.ts';
import { changesOf, type PathRequest, pathRequestsIn, type ZnodeChange } from './znode-changes.ts';

/** An event that may cost a client process its lock, and of which the process may learn only later. */
export interface Disruption {
  /**
   * - `loss`: its session has ended, or another process has deleted its znode.
   * - `change`: another process has changed a znode that it uses.
   * - `absence`: it was paused, had no connection or had a wrong clock. That alone takes no lock away.
   */
  readonly kind: 'loss' | 'change' | 'absence';
  /** As a noun phrase: `the end of its session`. */
  readonly what: string;
  /** When the process learned of the event, or its absence ended. Infinity until then. */
  until: Micros;
  /** The txn of the change. An answer about the znode with this zxid or a later one tells the process of it. */
  readonly zxid?: Zxid;
  /** The znode, and the process that has changed it. */
  readonly path?: string;
  readonly by?: Party | undefined;
  /**
   * Set if the other process has released a lock that it no longer held, as a retried delete does: it once had a znode
   * with this path, and deleted the new one without having seen it. The value is the zxid that created the new one.
   */
  readonly staleReleaseOf?: Zxid | undefined;
  /** Marks a lost connection. Unlike a pause, it excuses no overlap if the client reconnected before it entered. */
  readonly isDisconnect?: true;
}

/** The kinds of disruption, sorted by how well each explains why two clients were in a section at once, best first. */
export const DISRUPTION_KINDS: readonly Disruption['kind'][] = ['loss', 'change', 'absence'];

type Holder = Pick<Stay, 'party' | 'since'>;

interface Look {
  readonly at: Micros;
  readonly zxid: Zxid;
  readonly watchZxid: Zxid | undefined;
}

class Process {
  /** The last disruption of the process for each session, connection and path, and for `watch`, `pause`, `clock`. */
  readonly disruptions = new Map<string, Disruption>();
  /** For each session, whether the process believes that it is open. */
  readonly sessions = new Map<SessionId, boolean>();
  /** Its znodes, each with the zxid that created it. */
  readonly created = new Map<string, Zxid>();
  /** The paths of all znodes that it has created, except sequential ones. */
  readonly onceCreated = new Set<string>();
  readonly used = new Set<string>();
  /** For each znode whose children the process has listed, whether it has set a watch. */
  readonly listed = new Map<string, boolean>();
  /** The paths of its persistent watches. */
  readonly watched = new Set<string>();
  /** For each path: its last answer about that path, and the zxid at which it last set a watch there. */
  readonly #looks = new Map<string, Look>();
  /** The last session of each of its session slots. */
  readonly inSlot = new Map<Party, SessionId>();
  /** The slots in which it's closing the session itself. */
  readonly closing = new Set<Party>();

  isClosing(session: SessionId): boolean {
    return [...this.closing].some((slot) => this.inSlot.get(slot) === session);
  }

  begin(subject: string, disruption: Omit<Disruption, 'until'>): void {
    this.disruptions.set(subject, { ...disruption, until: micros(Infinity) });
  }

  end(subject: string, at: Micros): void {
    const disruption = this.disruptions.get(subject);
    if (disruption?.until === Infinity) disruption.until = at;
  }

  onSessionOver(session: SessionId, at: Micros): void {
    this.sessions.set(session, false);
    this.end(session, at);
    this.end(`connection ${session}`, at);
  }

  onAnswered(request: PathRequest, zxid: Zxid, at: Micros): void {
    const { op, path } = request;
    const last = this.#looks.get(path);
    const watchZxid = 'watch' in request && request.watch ? zxid : last?.watchZxid;
    this.#looks.set(path, { at, zxid: last !== undefined && last.zxid > zxid ? last.zxid : zxid, watchZxid });
    if (op === 'addWatch') this.watched.add(path);
    else if (op === 'getChildren' || op === 'getChildren2') this.listed.set(path, request.watch);
    else if (!isSequential(path)) this.used.add(path);
    if (zxid >= (this.disruptions.get(path)?.zxid ?? Infinity)) this.end(path, at);
  }

  /**
   * Records that another process has changed a znode. A new or deleted sequential child, as in the queue of a lock,
   * disrupts this process only if it watches the children of the parent.
   */
  onChange(
    { path, how }: ZnodeChange,
    origin: Pick<Disruption, 'zxid' | 'by' | 'staleReleaseOf'>,
    at: Micros,
  ): void {
    const parent = parentOf(path);
    const change = { kind: 'change', what: `a change of ${path}`, path, ...origin } as const;
    if (how === 'deleted' && this.created.delete(path))
      return this.begin(isSequential(path) ? parent : path, {
        ...change,
        kind: 'loss',
        what: `the loss of ${path}`,
      });
    if (this.used.has(path) || this.created.has(path)) this.#beginChange(path, change);
    if (this.#watches(path)) this.disruptions.set('watch', { ...change, until: at });
    if (how === 'changed' || !this.listed.has(parent)) return;
    if (this.listed.get(parent) === true || !isSequential(path)) this.#beginChange(parent, change);
  }

  /** Whether it has polled the znode after `since`, or has set a watch on it. `czxid` leaves out earlier watches. */
  looksAt(path: string, since: Micros, czxid = 0): boolean {
    return this.#hasLook(path, ({ at, watchZxid = -1 }) => at > since || watchZxid >= czxid);
  }

  /** Whether deleting the znode that `czxid` has created would be a stale release by this process. */
  releasesStale(path: string, czxid: Zxid): boolean {
    return this.onceCreated.has(path) && !this.#hasLook(path, ({ zxid }) => zxid >= czxid);
  }

  #hasLook(path: string, counts: (look: Look) => boolean): boolean {
    const looks = [path, parentOf(path)].flatMap((asked) => this.#looks.get(asked) ?? []);
    return this.#watches(path) || looks.some(counts);
  }

  #beginChange(path: string, change: Omit<Disruption, 'until'>): void {
    const known = this.disruptions.get(path);
    if (known?.kind !== 'loss' || known.until < Infinity) this.begin(path, change);
  }

  #watches(path: string): boolean {
    return this.watched.has(path) || (path !== '/' && this.#watches(parentOf(path)));
  }
}

/** The zxid that created the znode of `owner`, if this change by `writer` is a stale release of that znode. */
function staleRelease(
  { path, how }: ZnodeChange,
  owner: Process,
  writer: Process | undefined,
): Zxid | undefined {
  const czxid = how === 'deleted' ? owner.created.get(path) : undefined;
  return czxid !== undefined && writer?.releasesStale(path, czxid) ? czxid : undefined;
}

/**
 * Tracks the events that may cost a client its lock without its knowledge. After such an event, the option `overlap`
 * lets the client share its critical section for a while. The client's own actions never count as such events.
 */
export class Disruptions extends ContextReader {
  readonly handlers: EventHandlers = {
    paused: (party) => this.#onAbsent([party], 'pause', 'a pause'),
    resumed: (party, _event, at) => this.#processes.get(party)?.end('pause', at),
    fault: (_party, { kind, struck }) => {
      this.#hasFault = true;
      if (kind === 'clock') this.#onAbsent(struck, 'clock', 'a fault of its clock');
    },
    faultEnded: (_party, { kind, struck }, at) => {
      if (kind === 'clock') for (const party of struck) this.#processes.get(party)?.end('clock', at);
    },
    crashed: (party) => void this.#processes.delete(party),
    keeperState: (party, event, at, slot = party) => {
      this.#of(party).inSlot.set(slot, event.sessionId);
      this.#onState(this.#of(party), event, at);
    },
    invoked: (party, { body }, _at, slot = party) => {
      if (body.op === 'closeSession') this.#of(party).closing.add(slot);
    },
    answered: (party, { zxid }, at, slot = party) => {
      const body = this.context.clients.answered?.body;
      if (body?.op === 'closeSession') this.#of(party).closing.delete(slot);
      for (const request of pathRequestsIn(body)) this.#of(party).onAnswered(request, zxid, at);
    },
    committed: () => this.#onCommitted(),
    established: () => this.#onCommitted(),
  };
  readonly #processes = new Map<Party, Process>();
  #hasFault = false;

  /**
   * Returns the events that may have cost this client its lock, and so excuse that it shares its section now. `allowed`
   * is the time that it has to react. A program that reports over HTTP does not say which session it has, so the events
   * of all clients count for it.
   */
  excusing({ party, since }: Holder, allowed: Micros): readonly Disruption[] {
    const processes = this.context.hasCode(party) ? [this.#of(party)] : [...this.#processes.values()];
    const oldest = { loss: since - allowed, change: since, absence: this.context.now - allowed };
    // A report over HTTP arrives some time after the entry, so a disconnect may really have ended later than that.
    const isOverBeforeEntry = ({ isDisconnect, until }: Disruption): boolean =>
      isDisconnect === true && until <= since && this.context.hasCode(party);
    return processes.flatMap(({ disruptions }) =>
      [...disruptions.values()].filter((one) => one.until > oldest[one.kind] && !isOverBeforeEntry(one)),
    );
  }

  /**
   * Whether the other client in the section (`rival`) has bypassed the lock: it changed the znode itself, and the
   * holder neither watches nor polls that znode. False after any fault, because the other client may then have taken
   * over a lease that the holder could not renew. A stale release is no such takeover, whoever has made it.
   */
  isIgnored({ by, path, staleReleaseOf }: Disruption, holder: Holder, rival: Party): boolean {
    const isBypass = staleReleaseOf !== undefined || (by === rival && !this.#hasFault);
    return (
      isBypass && path !== undefined && !this.#of(holder.party).looksAt(path, holder.since, staleReleaseOf)
    );
  }

  #of(party: Party): Process {
    return this.#processes.getOrInsertComputed(party, () => new Process());
  }

  #onAbsent(parties: readonly Party[], subject: string, what: string): void {
    for (const party of parties.filter(isClient)) this.#of(party).begin(subject, { kind: 'absence', what });
  }

  #onState(process: Process, { state, sessionId }: EventOf<'keeperState'>, at: Micros): void {
    if (isSessionOver(state)) return process.onSessionOver(sessionId, at);
    if (state !== 'SyncConnected') {
      if (process.sessions.has(sessionId))
        process.begin(`connection ${sessionId}`, {
          kind: 'absence',
          what: 'the loss of its connection',
          isDisconnect: true,
        });
      return;
    }
    // A client library may drop a session without reporting its end, and open another one.
    if (!process.sessions.has(sessionId))
      for (const old of process.sessions.keys())
        if (process.disruptions.get(`connection ${old}`)?.until === Infinity) process.onSessionOver(old, at);
    process.sessions.set(sessionId, true);
    process.end(`connection ${sessionId}`, at);
  }

  #onCommitted(): void {
    for (const txn of this.context.log.added) {
      const changes = changesOf(txn.body);
      const [by, writer] = [...this.#processes].find(([, { sessions }]) => sessions.has(txn.sessionId)) ?? [];
      for (const process of this.#processes.values())
        if (process.sessions.has(txn.sessionId)) this.#onOwn(process, txn, changes);
        else
          for (const change of changes) {
            const staleReleaseOf = staleRelease(change, process, writer);
            process.onChange(change, { zxid: txn.zxid, by, staleReleaseOf }, this.context.now);
          }
    }
  }

  #onOwn(process: Process, { body, sessionId, zxid }: Txn, changes: readonly ZnodeChange[]): void {
    for (const { path, how } of changes) {
      if (how === 'created') process.created.set(path, zxid);
      if (how === 'created' && !isSequential(path)) process.onceCreated.add(path);
      if (how === 'deleted') process.created.delete(path);
    }
    if (body.type !== 'closeSession' || process.isClosing(sessionId)) return;
    process.begin(sessionId, { kind: 'loss', what: 'the end of its session' });
    if (process.sessions.get(sessionId) === false) process.end(sessionId, this.context.now);
  }
}
