import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { valuesOf } from '../../../model/plan/plan-settings.ts';
import { type Party, serverParty } from '../../../model/trace/party.ts';
import type { CheckerContext } from './context.ts';
import { type EventHandlers, TraceReader } from '../trace-reader.ts';

/** A reader that keeps or looks up a part of the history. Both methods are called between two events, and rarely. */
export interface HistoryUser {
  /**
   * The oldest txn that the reader may still look up in the committed log or in the reference tree; undefined if there
   * is none. That txn is kept, with the tree before it. The txns that servers and open operations may still refer to
   * are kept anyway.
   */
  oldestNeeded?(): Zxid | undefined;
  /** Older txns than this committed one are about to be forgotten. During this call they are still known. */
  forgetBefore?(zxid: Zxid): void;
}

/** The horizon first moves after this many commits and answers. So the evidence of shorter runs is complete. */
const FIRST_MOVE = 10_000;
/** The commits and answers between two moves. They are few, so most entries die in V8's young generation. */
const BETWEEN_MOVES = 500;

type Sources = Pick<CheckerContext, 'plan' | 'log' | 'disks' | 'servers' | 'clients'>;

/**
 * Decides how much of the history the checkers keep. The horizon is the oldest txn that somebody can still show:
 * - a server that serves or synchronizes, however long it is paused
 * - with readOnlyModeEnabled also a server that is down or cut off, because it may serve what is on its disk
 * - the answer to an open operation, which shows at least what the slowest server had at the invocation
 * - whatever a checker names in `oldestNeeded`
 *
 * A server that is down holds nothing back otherwise: checksums are enough to judge what it replays when it returns.
 * An observer serves its old tree until it has applied its DIFF, and that tree is not compared if it is forgotten.
 * Nothing is forgotten if clients have code, whose promises look back from the end of the run, or once the log has
 * forked.
 */
export class Horizon extends TraceReader {
  readonly handlers: EventHandlers = {
    committed: () => this.#count(),
    answered: () => this.#count(),
    state: (party, { to }) => {
      if (to === 'LOOKING') this.#joining.delete(party);
      else this.#joining.set(party, this.#oldestOf(this.#servedTrees()));
    },
    serving: (party) => void this.#joining.delete(party),
    crashed: (party) => void this.#joining.delete(party),
    exited: (party) => void this.#joining.delete(party),
  };
  readonly #sources: Sources;
  readonly #users: HistoryUser[] = [];
  /** For servers that have a role and do not serve yet: the oldest tree that their leader can have. */
  readonly #joining = new Map<Party, Zxid>();
  /** The zxid of the oldest tree of any server, sampled at earlier values of `ClientRecord.turn`. Oldest first. */
  #marks: { readonly turn: number; readonly zxid: Zxid }[] = [];
  #steps = 0;
  /** A move looks at every client, so with many clients there are fewer moves. */
  readonly #betweenMoves: number;
  readonly #hasCode: boolean;
  /** The horizon: this txn and all later ones are still kept. */
  zxid: Zxid = NO_TXNS;

  constructor(sources: Sources) {
    super();
    this.#sources = sources;
    this.#betweenMoves = Math.max(BETWEEN_MOVES, sources.plan.clients.length);
    this.#hasCode = sources.plan.clients.some(({ code }) => code !== undefined);
  }

  /** `forgetBefore` is called in the reverse order of `add`, so each user can still read those added before it. */
  add(user: HistoryUser): void {
    this.#users.unshift(user);
  }

  /** Whether the tree at this zxid is not known any more. */
  hasForgotten(zxid: Zxid): boolean {
    return zxid < this.zxid && this.zxid > NO_TXNS;
  }

  /** Whether the horizon moves after this number of commits and answers. */
  isDue(steps: number): boolean {
    return steps >= FIRST_MOVE && steps % this.#betweenMoves === 0;
  }

  #count(): void {
    if (this.isDue(++this.#steps) && !this.#hasCode && !this.#sources.log.isForked) this.#move();
  }

  #move(): void {
    const needed = this.#users.flatMap((user) => user.oldestNeeded?.() ?? []);
    const zxid = this.#oldestOf([this.#oldestInAnswers(), ...needed]);
    if (zxid < this.zxid) return;
    this.zxid = zxid;
    for (const user of this.#users) user.forgetBefore?.(zxid);
  }

  /** The oldest tree that a server has now, or had when the oldest open operation was invoked. */
  #oldestInAnswers(): Zxid {
    const { clients } = this.#sources;
    const now = this.#oldestOf([...this.#servedTrees(), ...this.#joining.values(), ...this.#readOnly()]);
    this.#marks.push({ turn: clients.turn, zxid: now });
    const { oldestOpenTurn } = clients;
    const first = this.#marks.findLastIndex(({ turn }) => turn < oldestOpenTurn);
    if (first < 0) return NO_TXNS;
    this.#marks = this.#marks.slice(first);
    return this.#marks.reduce((oldest, { zxid }) => (zxid < oldest ? zxid : oldest), now);
  }

  #readOnly(): readonly Zxid[] {
    const { plan, disks } = this.#sources;
    if (!valuesOf(plan, 'readOnlyModeEnabled').has(true)) return [];
    return plan.ensemble.servers.map(({ sid }) => disks.of(serverParty(sid)));
  }

  /** The last committed txn that all these histories contain. */
  #oldestOf(histories: Iterable<Zxid>): Zxid {
    const { log } = this.#sources;
    let oldest: number = log.last;
    for (const zxid of histories) oldest = Math.min(oldest, log.lastCommittedIn(zxid));
    return oldest as Zxid;
  }

  #servedTrees(): readonly Zxid[] {
    return [...this.#sources.servers.serving.values()].map(({ lastZxid }) => lastZxid);
  }
}
