/**
 * The one recording of a repeated run, from which all explanations are made. A run does not keep its events, because
 * that would slow down every run that passes.
 *
 * The events are kept in their order, and indexed by type for `RunHistory`, which asks by time, and by party for the
 * story of a broken promise, which asks by position. `ZnodeHistory` joins requests with their txns and answers.
 */
import { defined } from '../../protocol/assert.ts';
import { PING_XID } from '../../protocol/client-packets.ts';
import type { Txn } from '../../protocol/database/txn.ts';
import { NO_SESSION, type SessionId } from '../../protocol/ids.ts';
import { isEpochStart, type Zxid } from '../../protocol/zxid.ts';
import type { EventQueue, Scheduled } from '../kernel/event-queue.ts';
import type { Micros } from '../kernel/time.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import type { DetailEvent, DetailSink } from '../model/trace/detail-events.ts';
import type { Lookups } from '../model/trace/event-words.ts';
import { isServer, type Party, type PartyNames, processOf } from '../model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../model/trace/trace-events.ts';
import { eventOfProcess } from '../model/trace/trace.ts';
import { ZnodeHistory } from './code/znode-history.ts';
import { keyOf, type Tree, Trees, txnsIn } from './trees-of-servers.ts';

/** An event of the trace. Its party is the process, even if the process has a further party for each session. */
export interface Recorded<Type extends TraceEventType = TraceEventType> {
  readonly at: Micros;
  /** The number of events before it. It orders the events that have the same time. */
  readonly index: number;
  readonly party: Party;
  readonly event: TraceEvent & { readonly type: Type };
  /** The entry of the event queue during which the event happened. Set only if the repeated run measures waits. */
  readonly entry?: Scheduled | undefined;
}

/** These events are most of a trace, and only stories read them. */
const FREQUENT: ReadonlySet<TraceEventType> = new Set(['sessionStep', 'logFlushed', 'bytesSent', 'rested']);

export const isKept = (type: TraceEventType): boolean => type !== 'delivered' && !FREQUENT.has(type);

/** An event with the state of its server, as stories need it. */
export interface Moment<Type extends TraceEventType = TraceEventType> extends Recorded<Type> {
  /** The party as the trace names it. Unlike `party`, it tells the sessions of one process apart. */
  readonly slot: Party;
  /** Only for a server: its tree after the event. */
  readonly tree: Tree | undefined;
  /** Present if the server has loaded a tree from its disk since its last event: the name of that snapshot. */
  readonly loaded?: { readonly snapshotZxid: Zxid | undefined };
  /** Only for `snapshotWritten`: what the file holds. */
  readonly snapshot?: Tree | undefined;
}

export const is = <Type extends TraceEventType>(
  moment: Moment,
  ...types: readonly Type[]
): moment is Moment<Type> => types.some((type) => type === moment.event.type);

/** Whether the event is routine, such as an empty ping. No story shows these, and they are most of a quiet run. */
function isNoise(event: TraceEvent): boolean {
  if (event.type !== 'delivered') return event.type === 'bytesSent' || event.type === 'rested';
  const { packet } = event;
  return packet.type === 'PING'
    ? packet.touched.length === 0
    : packet.type === 'reply' && packet.xid === PING_XID;
}

export class Recording implements TraceSink, DetailSink {
  readonly knowsSeats = true;
  readonly nameOf: PartyNames;
  readonly znodes: ZnodeHistory;
  readonly byType = new Map<TraceEventType, Recorded[]>();
  /** The event queue of the run. It is set later, because the run can only be created after its sinks. */
  queue: EventQueue | undefined;
  /** Only a recording for stories has these, and `commits`. */
  readonly moments: Moment[] = [];
  /** The committed txns by `keyOf`, in commit order. A new leader commits its history when it is established. */
  readonly commits = new Map<string, { readonly txn: Txn; readonly moment: Moment }>();
  readonly #byParty = new Map<Party, Moment[]>();
  readonly #proposals = new Map<Zxid, Moment<'proposed'>[]>();
  readonly #owners = new Map<SessionId, Party>();
  /** The client that asked for each session. It may have given up before it learned the session's id. */
  readonly #requesters = new Map<SessionId, Party>();
  /** For each client, the first event of each session that it opened. */
  readonly #openings = new Map<Party, Recorded<'keeperState'>[]>();
  readonly #trees = new Trees();
  readonly #loaded = new Map<Party, NonNullable<Moment['loaded']>>();
  readonly #isForStories: boolean;
  #count = 0;

  /** Stories also need the packets and each server's tree, which take several times the memory. */
  constructor(plan: RunPlan, isForStories = false) {
    this.znodes = new ZnodeHistory(plan);
    this.nameOf = this.znodes.nameOf;
    this.#isForStories = isForStories;
  }

  onDetail(_at: Micros, party: Party, detail: DetailEvent): void {
    if (detail.type !== 'treeLoaded') return;
    this.#trees.onLoaded(party, detail.snapshotZxid);
    this.#loaded.set(party, detail);
  }

  onEvent(at: Micros, slot: Party, given: TraceEvent): void {
    const index = this.#count++;
    this.znodes.onEvent(at, slot, given);
    const isOfHistory =
      isKept(given.type) || (given.type === 'delivered' && given.packet.type === 'connectRequest');
    const event =
      isOfHistory || (this.#isForStories && !isNoise(given)) ? eventOfProcess(slot, given) : undefined;
    if (event === undefined) return;
    const recorded = { at, index, party: processOf(slot), event, entry: this.queue?.current };
    if (isOfHistory) this.byType.getOrInsertComputed(event.type, () => []).push(recorded);
    if (event.type === 'keeperState') this.#noteOwner({ ...recorded, event });
    if (this.#isForStories) this.#addMoment(recorded, slot);
  }

  #noteOwner(state: Recorded<'keeperState'>): void {
    const { sessionId } = state.event;
    if (sessionId === NO_SESSION || this.#owners.has(sessionId)) return;
    this.#owners.set(sessionId, state.party);
    this.#openings.getOrInsertComputed(state.party, () => []).push(state);
  }

  #addMoment({ at, index, party, event }: Recorded, slot: Party): void {
    if (isServer(party)) this.#trees.onEvent(party, event);
    const loaded = this.#loaded.get(party);
    this.#loaded.delete(party);
    const moment: Moment = {
      ...{ at, party, event, index, slot, tree: this.#trees.of(party) },
      ...(loaded && { loaded }),
      ...(event.type === 'snapshotWritten' && { snapshot: this.#trees.snapshot(party, event.zxid) }),
    };
    this.moments.push(moment);
    this.#byParty.getOrInsertComputed(party, () => []).push(moment);
    this.#note(moment);
  }

  #note(moment: Moment): void {
    if (is(moment, 'proposed'))
      this.#proposals.getOrInsertComputed(moment.event.txn.zxid, () => []).push(moment);
    else if (is(moment, 'committed', 'established'))
      for (const txn of this.#committedBy(moment)) this.commits.set(keyOf(txn), { txn, moment });
    else if (is(moment, 'sessionStep') && moment.event.step === 'created') this.#noteRequester(moment);
  }

  #noteRequester({ at, party, event }: Moment<'sessionStep'>): void {
    const before = this.#of(party).at(-2);
    if (before?.at === at && is(before, 'delivered') && before.event.packet.type === 'connectRequest')
      this.#requesters.set(event.sessionId, processOf(before.event.from));
  }

  #committedBy(moment: Moment<'committed' | 'established'>): readonly Txn[] {
    const { event, tree } = moment;
    const newestFirst =
      event.type === 'committed' ? [this.proposalOf(event.zxid, moment)?.event.txn] : txnsIn(tree);
    const added: Txn[] = [];
    for (const txn of newestFirst) {
      if (txn === undefined || this.commits.has(keyOf(txn))) break;
      added.push(txn);
    }
    return added.toReversed();
  }

  get servers(): readonly Party[] {
    return [...this.#byParty.keys()].filter(isServer);
  }

  /** The events of one party. */
  #of(party: Party): readonly Moment[] {
    return this.#byParty.get(party) ?? [];
  }

  /** The last event of the party up to `until` that fits. */
  last<Type extends TraceEventType>(
    party: Party,
    until: Pick<Moment, 'index'>,
    types: readonly Type[],
    fits: (moment: Moment<Type>) => boolean = () => true,
  ): Moment<Type> | undefined {
    const own = this.#of(party);
    for (let position = countUpTo(own, until.index) - 1; position >= 0; position--) {
      const moment = own[position];
      if (moment !== undefined && is(moment, ...types) && fits(moment)) return moment;
    }
    return undefined;
  }

  /** The first event of the party after `from` that has one of these types. */
  next<Type extends TraceEventType>(
    party: Party,
    from: Moment,
    types: readonly Type[],
  ): Moment<Type> | undefined {
    return this.after(party, from).find((moment) => is(moment, ...types));
  }

  /** The events of the party after `from`, in their order. */
  *after(party: Party, from: Pick<Moment, 'index'>): Generator<Moment> {
    const own = this.#of(party);
    for (let position = countUpTo(own, from.index); position < own.length; position++)
      yield defined(own[position], 'an event');
  }

  /** The events of the party after `from`, and up to `until`. */
  between(party: Party, from: Moment | undefined, until: Moment): readonly Moment[] {
    const own = this.#of(party);
    return own.slice(countUpTo(own, from?.index ?? -1), countUpTo(own, until.index));
  }

  upTo({ index }: Moment): readonly Moment[] {
    return this.moments.slice(0, countUpTo(this.moments, index));
  }

  treeOf(server: Party, { index }: Pick<Moment, 'index'>): Tree | undefined {
    const own = this.#of(server);
    return own[countUpTo(own, index) - 1]?.tree;
  }

  isServing(server: Party, until: Moment): boolean {
    return (
      this.last(server, until, ['serving', 'stoppedServing', 'crashed', 'exited'])?.event.type === 'serving'
    );
  }

  /** Whether the server is an observer in its present role, or else was one in its last role. */
  observes(server: Party, until: Moment): boolean {
    return (
      this.last(server, until, ['state'], ({ event }) => event.to !== 'LOOKING')?.event.to === 'OBSERVING'
    );
  }

  /** The server that this one has last chosen as its leader. */
  leaderOf(server: Party, until: Moment): Party | undefined {
    return this.last(server, until, ['elected'])?.event.leader;
  }

  /** The last proposal with this zxid up to `until`. A proposal by the server of `until` is preferred. */
  proposalOf(zxid: Zxid, until: Pick<Moment, 'index' | 'party'>): Moment<'proposed'> | undefined {
    const earlier = this.#proposals.get(zxid)?.filter(({ index }) => index <= until.index) ?? [];
    return earlier.findLast(({ party }) => party === until.party) ?? earlier.at(-1);
  }

  proposalsUpTo(until: Moment): readonly Moment<'proposed'>[] {
    return this.upTo(until).filter((one) => is(one, 'proposed'));
  }

  isCommitted(txn: Txn, { index }: Pick<Moment, 'index'>): boolean {
    return (this.commits.get(keyOf(txn))?.moment.index ?? Infinity) <= index;
  }

  /** The first client that has had the session. */
  ownerOf(session: SessionId): Party | undefined {
    return this.#owners.get(session);
  }

  /** The name lookups for the sentence of an event. Only a `Moment` can name its request or the packet it acks. */
  lookupsAt(now: Pick<Recorded, 'index' | 'party'> | Moment): Lookups {
    const { index, party } = now;
    const latest = <Type extends TraceEventType>(type: Type, fits: (one: Recorded<Type>) => boolean) =>
      (this.byType.get(type) as Recorded<Type>[] | undefined)?.findLast(
        (one) => one.index <= index && fits(one),
      );
    return {
      session: (id) => this.#sessionAt(id, index),
      leader: () => latest('elected', (one) => one.party === party)?.event.leader,
      txn: (zxid) =>
        (this.#isForStories
          ? this.proposalOf(zxid, now)
          : latest('proposed', ({ event }) => event.txn.zxid === zxid)
        )?.event.txn,
      ...('slot' in now && {
        request: (op) =>
          this.last(party, now, ['invoked'], ({ slot, event }) => slot === now.slot && event.op === op)?.event
            .body,
        ackedPacket: () => (is(now, 'delivered') && this.#hasAckedNewLeader(now) ? 'UPTODATE' : 'NEWLEADER'),
      }),
    };
  }

  #sessionAt(id: SessionId, index: number): ReturnType<NonNullable<Lookups['session']>> {
    const owner = this.#owners.get(id) ?? this.#requesters.get(id);
    if (owner === undefined) return undefined;
    const openings = this.#openings.get(owner) ?? [];
    const ordinal = openings.findIndex(({ event }) => event.sessionId === id) + 1;
    const hasSeveral = ordinal > 1 || (ordinal === 1 && (openings[1]?.index ?? Infinity) <= index);
    return hasSeveral ? { owner, ordinal } : { owner };
  }

  /** Whether the connection of this packet has already carried the ACK of a new epoch. */
  #hasAckedNewLeader({ party, index, event: { connection } }: Moment<'delivered'>): boolean {
    const isAck = ({ event }: Moment<'delivered'>): boolean =>
      event.connection === connection && event.packet.type === 'ACK' && isEpochStart(event.packet.zxid);
    return this.last(party, { index: index - 1 }, ['delivered'], isAck) !== undefined;
  }
}

/** How many of these moments have at most this index. */
function countUpTo(moments: readonly Moment[], index: number): number {
  let low = 0;
  let high = moments.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((moments[middle]?.index ?? Infinity) <= index) low = middle + 1;
    else high = middle;
  }
  return low;
}
