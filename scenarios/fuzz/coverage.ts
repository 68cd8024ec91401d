/**
 * What a run has tested: its pairs, its kinds of fault, and the changed statements of the protocol. A _pair_ is a kind
 * of request that waited for its answer while some server was in a phase, such as `multi during the SNAP`.
 */
import { ISSUES } from '../../protocol/release/release.ts';
import { groupBy } from '../../sim/kernel/groups.ts';
import type { Micros } from '../../sim/kernel/time.ts';
import { FAULT_KINDS } from '../../sim/model/catalogues/fault-kinds.ts';
import { matchesFields } from '../../sim/model/trace/event-fields.ts';
import type { Party } from '../../sim/model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../sim/model/trace/trace-events.ts';
import { CHANGED, executed } from '../io/changed-lines.ts';
import { changedPoint, defectsOfPoint, faultPoint, pairPoint } from './coverage-points.ts';
import { DRAWN_KINDS } from './generator/faults.ts';
import { PHASES } from './generator/phases.ts';
import { REQUEST_KINDS } from './generator/request-kinds.ts';

/** A phase that concerns only the requests for one znode or session is no moment of the protocol. */
const MOMENTS = [...PHASES].flatMap(([name, { shares, begins, ends }]) =>
  shares === undefined ? { name, begins, ends: new Set<TraceEventType>([...ends, 'crashed', 'exited']) } : [],
);
type Moment = (typeof MOMENTS)[number];

const BEGUN_BY = groupBy(MOMENTS, ({ begins }) => begins.event);
const READ = new Set<TraceEventType>([...BEGUN_BY.keys(), ...MOMENTS.flatMap(({ ends }) => [...ends])]);

const PAIRS = MOMENTS.flatMap((moment) => REQUEST_KINDS.map(({ name }) => pairPoint(name, moment.name)));

/** All that a campaign should reach. */
export const WANTED_POINTS: readonly string[] = [
  ...PAIRS,
  ...DRAWN_KINDS.map(faultPoint),
  ...CHANGED.map(changedPoint),
];

/** Runs may also have faults that the fuzzer never draws. */
const FIXED_POINTS: ReadonlySet<string> = new Set([...WANTED_POINTS, ...FAULT_KINDS.map(faultPoint)]);

export const isKnownPoint = (point: string): boolean =>
  FIXED_POINTS.has(point) || (defectsOfPoint(point)?.every((id) => ISSUES.includes(id)) ?? false);

/** Reads one run. No other run may be made in this process until `counts` is read. */
export class Coverage implements TraceSink {
  readonly #faults = new Map<string, number>();
  /** By moment: the servers that are in it. A moment without any has no entry. */
  readonly #serversIn = new Map<Moment, Set<Party>>();
  /** By client and by the number of its request: the names of the kinds that the request has. */
  readonly #waiting = new Map<Party, Map<number, readonly string[]>>();
  readonly #pairs = new Map<Moment, Set<string>>();

  constructor() {
    executed.clear();
  }

  /** The points that the run has reached. A kind of fault counts each time that it had a target, and others once. */
  get counts(): Readonly<Record<string, number>> {
    const pairs = [...this.#pairs].flatMap(([{ name }, kinds]) =>
      [...kinds].map((one) => pairPoint(one, name)),
    );
    const changed = CHANGED.filter((place) => !place.includes(':') || executed.has(place)).map(changedPoint);
    return Object.fromEntries([
      ...[...pairs, ...changed].map((point) => [point, 1] as const),
      ...this.#faults,
    ]);
  }

  reads(type: TraceEventType): boolean {
    return type === 'fault' || type === 'invoked' || type === 'answered' || READ.has(type);
  }

  onEvent(_at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'invoked') {
      const kinds = REQUEST_KINDS.filter(({ is }) => is(event.body)).map(({ name }) => name);
      this.#waiting.getOrInsertComputed(party, () => new Map()).set(event.op, kinds);
      for (const moment of this.#serversIn.keys()) this.#add(moment, kinds);
    } else if (event.type === 'answered') this.#waiting.get(party)?.delete(event.op);
    else if (event.type !== 'fault') this.#onStep(party, event);
    else if (event.struck.length > 0 || event.kind === 'heal')
      this.#faults.set(faultPoint(event.kind), (this.#faults.get(faultPoint(event.kind)) ?? 0) + 1);
  }

  #onStep(party: Party, event: TraceEvent): void {
    if (event.type === 'crashed') this.#waiting.delete(party);
    for (const [moment, servers] of this.#serversIn)
      if (moment.ends.has(event.type) && servers.delete(party) && servers.size === 0)
        this.#serversIn.delete(moment);
    for (const moment of BEGUN_BY.get(event.type) ?? [])
      if (matchesFields(event, moment.begins.fields)) this.#begin(moment, party);
  }

  #begin(moment: Moment, server: Party): void {
    if (!this.#serversIn.has(moment))
      for (const requests of this.#waiting.values())
        for (const kinds of requests.values()) this.#add(moment, kinds);
    this.#serversIn.getOrInsertComputed(moment, () => new Set()).add(server);
  }

  #add(moment: Moment, kinds: readonly string[]): void {
    for (const kind of kinds) this.#pairs.getOrInsertComputed(moment, () => new Set()).add(kind);
  }
}
