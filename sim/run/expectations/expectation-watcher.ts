import { getOrAdd } from '../../kernel/get-or-add.ts';
import { timesText } from '../../plan/text/expectations.ts';
import type { OpName } from '../../../protocol/client-packets.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { clockTime, fromMs, type Micros, toMs } from '../../kernel/time.ts';
import type { ClientPlan } from '../../plan/client-plan.ts';
import type { Expectation } from '../../plan/plan.ts';
import { matchesFields } from '../../trace/event-fields.ts';
import { clientIndex, clientParty, isClient, type Party, serverParty } from '../../trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../trace/trace-events.ts';
import { ReplyTimes } from '../../metrics/load/reply-times.ts';
import type { ExpectationResult } from '../../trace/result.ts';
import { isResult } from '../../trace/answers.ts';
import { type EndOfRun, type FinalExpectation, isFinal, judgeFinal } from './final-expectations.ts';

/** An expectation that counts events. */
type CountedExpectation = Exclude<Expectation, FinalExpectation | LatencyExpectation>;
type Listener = (at: Micros, party: Party, event: TraceEvent) => void;
const NO_LISTENERS: readonly Listener[] = [];
type Condition = (party: Party, event: TraceEvent) => boolean;

/** Judges the expectations of a scenario. Each event is only offered to those that count its type and its client. */
export class ExpectationWatcher implements TraceSink {
  readonly #judges: readonly ((end: EndOfRun) => ExpectationResult)[];
  readonly #listeners = new Map<TraceEventType, Map<Party | undefined, Listener[]>>();
  readonly #clients: readonly ClientPlan[];
  readonly #parties: ReadonlyMap<string | undefined, Party>;
  /** The names of the operations that have not been answered. 'answered' events only have their number. */
  readonly #operations = new Map<Party, Map<number, OpName>>();

  constructor(plan: {
    readonly expectations: readonly Expectation[];
    readonly clients: readonly ClientPlan[];
  }) {
    this.#clients = plan.clients;
    this.#parties = new Map(plan.clients.map(({ name }, index) => [name, clientParty(index)]));
    this.#judges = plan.expectations.map((expectation) => {
      if (isFinal(expectation)) return (end) => judgeFinal(expectation, end);
      if (expectation.kind === 'latency') return this.#judgeLatency(expectation);
      const counter = new EventCounter(expectation);
      const [type, isCounted] = this.#conditionOf(expectation);
      this.#listen(type, 'client' in expectation ? expectation.client : undefined, (at, party, event) => {
        if (isCounted(party, event)) counter.add(toMs(at));
      });
      return () => this.#withCodeNamed(expectation, counter.result());
    });
    if (this.#listeners.has('answered')) this.#trackOperations();
  }

  reads(type: TraceEventType): boolean {
    return this.#listeners.has(type);
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const listeners = this.#listeners.get(event.type);
    if (listeners === undefined) return;
    for (const listener of listeners.get(party) ?? NO_LISTENERS) listener(at, party, event);
    for (const listener of listeners.get(undefined) ?? NO_LISTENERS) listener(at, party, event);
  }

  /** Returns one result for each expectation, in the order of the plan. */
  finish(end: EndOfRun): ExpectationResult[] {
    return this.#judges.map((judge) => judge(end));
  }

  #judgeLatency(expectation: LatencyExpectation): () => ExpectationResult {
    const judge = new LatencyJudge(expectation);
    const isMeant = this.#clientTest(expectation.client);
    for (const type of LatencyJudge.reads)
      this.#listen(type, expectation.client, (at, party, event) => {
        if (isMeant(party)) judge.onEvent(at, clientIndex(party), event);
      });
    return () => this.#withCodeNamed(expectation, judge.result());
  }

  /** Adds to a missed expectation that code has replaced a client's activities, because most are written for those. */
  #withCodeNamed(
    expectation: CountedExpectation | LatencyExpectation,
    result: ExpectationResult,
  ): ExpectationResult {
    if (result.met || expectation.kind === 'leader' || expectation.kind === 'event') return result;
    const names = this.#clients
      .filter(({ name, code }) => code !== undefined && name === (expectation.client ?? name))
      .map(({ name }) => name);
    if (names.length === 0) return result;
    return {
      ...result,
      seen: `${result.seen}; code has replaced whatever the scenario lets ${names.join(', ')} do`,
    };
  }

  /** A listener without a client gets the events of all parties, after the listeners of single clients. */
  #listen(type: TraceEventType, client: string | undefined, listener: Listener): void {
    const byParty = getOrAdd(this.#listeners, type, () => new Map<Party | undefined, Listener[]>());
    getOrAdd(byParty, this.#parties.get(client), () => []).push(listener);
  }

  /** Must be called after all other listeners were added, because it forgets an operation when that is answered. */
  #trackOperations(): void {
    this.#listen('invoked', undefined, (_, party, event) => {
      if (event.type === 'invoked')
        getOrAdd(this.#operations, party, () => new Map<number, OpName>()).set(event.op, event.body.op);
    });
    this.#listen('answered', undefined, (_, party, event) => {
      if (event.type === 'answered') this.#operations.get(party)?.delete(event.op);
    });
  }

  /** The type of event that an expectation counts, and the condition that the event must meet. */
  #conditionOf(expectation: CountedExpectation): [TraceEventType, Condition] {
    switch (expectation.kind) {
      case 'leader':
        return ['established', (party) => isServer(expectation.server, party)];
      case 'event': {
        const { event: type, fields, server } = expectation;
        return [type, (party, event) => isServer(server, party) && matchesFields(event, fields)];
      }
      case 'answers': {
        const isMeant = this.#clientTest(expectation.client);
        const ops = new Set<OpName | undefined>(expectation.ops);
        const isCounted: Condition = (party, event) =>
          event.type === 'answered' &&
          isMeant(party) &&
          isResult(expectation.result, event) &&
          ops.has(this.#operations.get(party)?.get(event.op));
        return ['answered', isCounted];
      }
      case 'watch': {
        const isMeant = this.#clientTest(expectation.client);
        const { eventType, path } = expectation;
        const isCounted: Condition = (party, event) =>
          event.type === 'watchEvent' &&
          isMeant(party) &&
          (eventType === undefined || event.eventType === eventType) &&
          (path === undefined || event.path === path);
        return ['watchEvent', isCounted];
      }
      case 'session': {
        const isMeant = this.#clientTest(expectation.client);
        const { state } = expectation;
        const isCounted: Condition = (party, event) =>
          event.type === 'keeperState' && isMeant(party) && event.state === state;
        return ['keeperState', isCounted];
      }
    }
  }

  /** Whether a party is the named client or, if there is no name, any client of the scenario. */
  #clientTest(name: string | undefined): (party: Party) => boolean {
    const clients = this.#clients;
    if (name === undefined) return (party) => isClient(party) && clientIndex(party) < clients.length;
    const wanted = this.#parties.get(name);
    return (party) => party === wanted;
  }
}

const isServer = (wanted: Sid | undefined, party: Party): boolean =>
  wanted === undefined || serverParty(wanted) === party;

/** Counts the events of one expectation, inside and outside its time window. */
class EventCounter {
  readonly #expectation: CountedExpectation;
  #count = 0;
  #outside = 0;
  #lastMs = 0;
  /** When the minimum was reached. */
  #metMs: number | undefined;

  constructor(expectation: CountedExpectation) {
    this.#expectation = expectation;
  }

  add(atMs: number): void {
    const { fromMs, untilMs, min } = this.#expectation;
    if (atMs < fromMs || atMs >= untilMs) {
      this.#outside++;
      return;
    }
    this.#count++;
    this.#lastMs = atMs;
    if (this.#count === min) this.#metMs = atMs;
  }

  result(): ExpectationResult {
    const { text, min, max } = this.#expectation;
    const met = this.#count >= min && this.#count <= max;
    if (!met) return { text, met, seen: this.#seen() };
    return this.#metMs === undefined ? { text, met } : { text, met, atMs: this.#metMs };
  }

  #seen(): string {
    const last = this.#count === 0 ? '' : `, the last at ${clockTime(fromMs(this.#lastMs))}`;
    const outside = this.#outside === 0 ? '' : `; ${timesText(this.#outside)} outside that time`;
    return `${this.#count === 0 ? 'never' : timesText(this.#count)}${last}${outside}`;
  }
}

export type LatencyExpectation = Extract<Expectation, { kind: 'latency' }>;

/** Counts the replies that came in time. */
class LatencyJudge {
  static readonly reads: readonly TraceEventType[] = ['invoked', 'answered', 'crashed'];

  readonly #expectation: LatencyExpectation;
  readonly #times: ReplyTimes;
  #replies = 0;
  #inTime = 0;
  #worst: Micros = 0;

  constructor(expectation: LatencyExpectation) {
    this.#expectation = expectation;
    const { requests, fromMs, untilMs, maxMs } = expectation;
    this.#times = new ReplyTimes((at, _, kind, took) => {
      if (kind !== requests || toMs(at) < fromMs || toMs(at) >= untilMs) return;
      this.#replies++;
      if (toMs(took) <= maxMs) this.#inTime++;
      this.#worst = Math.max(this.#worst, took);
    });
  }

  onEvent(at: Micros, client: number, event: TraceEvent): void {
    this.#times.onEvent(at, client, event);
  }

  result(): ExpectationResult {
    const { text, share } = this.#expectation;
    const met = this.#replies > 0 && this.#inTime / this.#replies >= share;
    return met ? { text, met } : { text, met, seen: this.#seen() };
  }

  #seen(): string {
    if (this.#replies === 0) return 'no reply came';
    const late = this.#replies - this.#inTime;
    return `${String(late)} of ${String(this.#replies)} took longer, the slowest ${clockTime(this.#worst)}`;
  }
}
