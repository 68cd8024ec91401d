/** Follows the sessions of one library in one process. */
import { detached } from '../read/lines.ts';
import { withoutDumps } from '../read/secrets.ts';
import type { FailureId } from './failures.ts';
import type { Library, Said } from './messages.ts';
import { isConnected, isOver, type Loss, type Session } from './session.ts';

/** A line of a client, with its place and time. */
export type ClientLine = Said & Pick<Session, 'file' | 'origin' | 'line' | 'zoneMs'> & Pick<Loss, 'at'>;

/** The wrappers use the Java client, so their lines are about its sessions. */
export const WRAPPERS: ReadonlySet<Library> = new Set(['curator', 'kafka', 'zkClient']);
/** So many characters of a line are quoted. */
const MAX_QUOTE = 200;
export const quoteOf = (words: string): string => detached(withoutDumps(words).slice(0, MAX_QUOTE));
/** The Java client has this id until it gets a session. */
const NO_ID = '0x0';
/** An open connection cannot end with one of these. */
const OF_ATTEMPTS = new Set<FailureId | undefined>([
  'refused',
  'unresolved',
  'oldLibrary',
  'otherProtocol',
  'tls',
]);
/**
 * Since 3.9.3, ClientCnxn ends a session by itself when it has heard nothing for 4/3 of the timeout. It then throws
 * what older releases throw for each lost connection, so only these words of other lines tell the two apart.
 */
const GIVES_UP = /or SessionTimeoutException|Client connection timed out/;
/**
 * A log of warnings does not show that a client has reconnected. One that has not logs its next failure within this
 * time, or within twice its session timeout.
 */
const QUIET_MS = 120_000;

/** The result of the last attempt to connect is kept for at most this many servers. */
const MAX_SERVERS = 9;

export class Client {
  /** The release of the Java client, if it has logged one. */
  release: string | undefined;
  readonly #onSession: (session: Session) => void;
  readonly #byId = new Map<string, Session>();
  /** A line without an id is about the session that was named last. */
  #current: Session | undefined;
  /** The session whose id is not known yet. */
  #nameless: Session | undefined;
  /** A wrapper goes before the library in it. */
  #library: Library = 'other';
  #hosts: string | undefined;
  #askedMs: number | undefined;
  #server: string | undefined;
  #connectedAt: number | undefined;
  #isConnecting = false;
  #givesUp = false;
  /** What the client has logged so far, so that an echo of it can be ignored. */
  readonly #seen = new Set<string>();

  /** `onSession` gets each session when it begins. */
  constructor(onSession: (session: Session) => void) {
    this.#onSession = onSession;
  }

  get library(): Library {
    return this.#library;
  }

  take(step: ClientLine): void {
    const { event, failure } = step;
    if (WRAPPERS.has(step.library) || this.#library === 'other') this.#library = step.library;
    if (step.hosts !== undefined) this.#hosts = detached(step.hosts);
    if (step.server !== undefined) this.#server = detached(step.server);
    this.release = step.release ?? this.release;
    this.#askedMs = step.askedMs ?? this.#askedMs;
    this.#givesUp ||= GIVES_UP.test(step.words);
    this.#isConnecting ||= event === 'connects';
    if (event === 'asks' || event === 'connects' || event === 'note' || event === 'stalled') return;
    const isKnownId = this.#byId.has(step.id ?? '');
    const session = this.#isEcho(step) || this.#isAfterWait(step) ? undefined : this.#sessionOf(step);
    // Curator gives up in the same words if it has never had a session.
    if (session === undefined || (event === 'givenUp' && session.fate === 'notConnected')) return;
    this.#current = session;
    session.library = this.#library;
    session.grantedMs = step.grantedMs ?? session.grantedMs;
    if (event === 'established') this.#establish(session, step, isKnownId);
    else if (event === 'closed') session.fate = session.fate === 'connected' ? 'closed' : session.fate;
    else this.#fail(session, step);
    if (session.loss !== undefined && event !== 'established') annotate(session.loss, step);
    if (event === 'expired' || event === 'givenUp') session.fate = event;
    else if (this.#givesUp && step.words.startsWith('SessionTimeoutException')) session.fate = 'givenUp';
    if (event === 'established' || failure !== undefined || isOver(session)) this.#isConnecting = false;
  }

  /** Forgets the ids of all other sessions. */
  keep(sessions: ReadonlySet<Session>): void {
    for (const [id, session] of this.#byId) if (!sessions.has(session)) this.#byId.delete(id);
    if (this.#current && !sessions.has(this.#current)) this.#current = undefined;
    if (this.#nameless && !sessions.has(this.#nameless)) this.#nameless = undefined;
  }

  #isEcho({ event, failure, isEcho }: ClientLine): boolean {
    const isEnd = event === 'expired' || event === 'givenUp';
    const isLoss = event === 'failed' || event === 'cannotConnect' || event === 'lost';
    const kind = isEnd ? 'end' : isLoss ? ((isEcho ? failure : undefined) ?? 'loss') : event;
    const isRepeated = isEcho === true && this.#seen.has(kind) && this.#current?.fate !== 'disconnected';
    // Where only the application tells of losses, each one is news.
    if (!isEcho || event !== 'lost') this.#seen.add(kind);
    return isRepeated;
  }

  /**
   * An application may stop waiting just before its library connects, which ends no connection. And Mesos calls a wait
   * in vain an expiry, although there was no session.
   */
  #isAfterWait({ library, event, failure }: ClientLine): boolean {
    const current = this.#current;
    if (current === undefined) return false;
    if (failure === 'startTimeout') return isConnected(current);
    const hasWaited =
      current.fate === 'notConnected' && current.loss?.attempts.includes('startTimeout') === true;
    return hasWaited && library === 'other' && event === 'expired';
  }

  /** Finds or begins the session that a line is about. Returns undefined for the last lines of one that is over. */
  #sessionOf(step: ClientLine): Session | undefined {
    const { id, event, failure } = step;
    if (this.#nameless && isOver(this.#nameless)) this.#nameless = undefined;
    const known = id === undefined ? this.#current : id === NO_ID ? this.#nameless : this.#byId.get(id);
    if (known !== undefined && !isOver(known)) return known;
    const canBegin =
      id === undefined && (event === 'established' || event === 'failed' || event === 'cannotConnect');
    // A session that is being closed must be known, so that the end of its connection does not count as a loss.
    const isUnnamedClose =
      event === 'closed' && (id === undefined || id === NO_ID || this.#nameless !== undefined);
    if (isUnnamedClose || (known !== undefined && !canBegin)) return undefined;
    if (id === undefined || id === NO_ID) {
      const isAttempt =
        event === 'cannotConnect' || (event === 'failed' && (this.#isConnecting || OF_ATTEMPTS.has(failure)));
      const hadSession = id === undefined && known === undefined && !isAttempt;
      return (this.#nameless ??= this.#begin(step, hadSession || event === 'expired'));
    }
    // The Go client logs EOF also when the application closes its session. It then does not try that id again.
    const last = this.#current;
    if (
      step.library === 'go' &&
      last?.fate === 'disconnected' &&
      last.id !== undefined &&
      last.loss?.attempts.length === 0
    )
      Object.assign(last, { fate: 'closed', losses: 0, loss: undefined });
    const isNameless = event === 'established' || this.#nameless?.fate !== 'notConnected';
    const session = (isNameless ? this.#nameless : undefined) ?? this.#begin(step, true);
    if (session === this.#nameless) this.#nameless = undefined;
    session.id = id;
    this.#byId.set(id, session);
    return session;
  }

  #begin({ library, file, origin, line, zoneMs, at, event }: ClientLine, hadSession: boolean): Session {
    const session: Session = {
      library,
      file,
      origin,
      line,
      zoneMs,
      id: undefined,
      release: this.release,
      server: this.#server,
      hosts: this.#hosts,
      askedMs: this.#askedMs,
      grantedMs: undefined,
      losses: 0,
      loss: undefined,
      fate: hadSession ? 'connected' : 'notConnected',
    };
    // An excerpt may begin with the attempts of a session that has lost its connection earlier.
    if (hadSession && this.#isConnecting && event !== 'established') lose(session, at, line);
    this.#onSession(session);
    return session;
  }

  #establish(session: Session, { at, id, library }: ClientLine, isKnownId: boolean): void {
    const { loss } = session;
    this.#connectedAt = at;
    if (loss !== undefined && !isConnected(session)) {
      loss.until = at;
      loss.doubt ??= library === 'other' ? 'untold' : undefined;
    }
    // An id that no earlier line has may be that of a new session.
    if (loss !== undefined && id !== undefined) loss.doubt = isKnownId ? undefined : (loss.doubt ?? 'untold');
    session.fate = session.losses > 0 ? 'reconnected' : 'connected';
    if (session.loss === undefined) session.server = this.#server;
  }

  #fail(session: Session, { at, line, event, failure, isEcho, ms, lateMs }: ClientLine): void {
    // An application may log the error of a request only after the library has reconnected.
    if (isEcho && event === 'failed' && failure !== undefined && session.loss !== undefined)
      return void (session.loss.failure = failure);
    const canEndConnection = event === 'failed' && !OF_ATTEMPTS.has(failure);
    const quietMs = (at ?? NaN) - (session.loss?.until ?? NaN);
    const hasReconnected =
      session.losses > 0 && canEndConnection && quietMs > Math.max(QUIET_MS, 2 * (session.grantedMs ?? 0));
    const isNew = isConnected(session) || hasReconnected;
    if (isNew) lose(session, at, line, this.#connectedAt);
    if (isNew || session.losses === 0) session.server = this.#server;
    const loss = (session.loss ??= newLoss(at, line));
    loss.until = at ?? loss.until;
    // The Java client logs each silence twice.
    if (failure === undefined || (ms !== undefined && ms === loss.silentMs)) return;
    const isFirst = session.losses > 0 && loss.failure === undefined && loss.attempts.length === 0;
    if (isFirst && canEndConnection && (isNew || !this.#isConnecting))
      Object.assign(loss, { failure, silentMs: ms, lateMs });
    else {
      if (!loss.attempts.includes(failure)) loss.attempts.push(failure);
      loss.byServer ??= new Map();
      if (this.#server !== undefined && loss.byServer.size < MAX_SERVERS)
        loss.byServer.set(this.#server, failure);
    }
  }
}

function annotate(loss: Loss, { event, words, ms, limitMs }: ClientLine): void {
  loss.quote ??= quoteOf(words);
  loss.limitMs ??= limitMs;
  if (event === 'givenUp') loss.waitedMs = ms;
  if (event === 'lost' && words.includes('LOST')) loss.doubt = 'lost';
}

function lose(session: Session, at: number | undefined, line: number, connectedAt = NaN): void {
  session.fate = 'disconnected';
  session.losses++;
  session.loss = { ...newLoss(at, line), lastedMs: (at ?? NaN) - connectedAt };
}

function newLoss(at: number | undefined, line: number): Loss {
  return { at, until: at, line, failure: undefined, attempts: [] };
}
