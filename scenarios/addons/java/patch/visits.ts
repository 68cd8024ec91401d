/** Notes where a run reaches changed code, in terms that also mean something on the baseline. */
import { Random, type RandomStream } from '../../../../sim/kernel/random.ts';
import { type Micros, toMs, micros } from '../../../../sim/kernel/time.ts';
import { isServer, type Party } from '../../../../sim/model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../../../sim/model/trace/trace-events.ts';

/** A thread was there `delayMs` after the `count`-th event of this kind, which was the last one of its server. */
export interface VisitMoment {
  readonly event: TraceEventType;
  readonly packet?: string;
  readonly count: number;
  readonly delayMs: number;
}

export interface Visit {
  readonly probes: readonly number[];
  /** The last of the PHASES on that server. A common line may be rare in one phase, and its bug may need that. */
  readonly phase: string;
  /** One of all moments at which that happened. Missing if they all came after the fault phase. */
  readonly moment?: VisitMoment;
}

const PHASES: ReadonlySet<TraceEventType> = new Set([
  'started',
  'crashed',
  'roundStarted',
  'elected',
  'epochAcked',
  'syncDecision',
  'truncated',
  'snapshotInstalled',
  'newLeaderAcked',
  'serving',
  'snapshotStarted',
  'snapshotTaken',
  'configurationWritten',
  'writeFailed',
] as const);

/** Of the moments of one probe and phase, that with the lowest random rank is kept. So neighbouring lines share one. */
type Ranked = Omit<Visit, 'probes'> & { readonly rank: number };

export class Visits implements TraceSink {
  readonly #random: RandomStream;
  readonly #durationMs: number;
  readonly #counts = new Map<string, number>();
  readonly #last = new Map<Party, Omit<VisitMoment, 'delayMs'> & { readonly at: Micros }>();
  readonly #phases = new Map<Party, string>();
  /** By phase and probe. */
  readonly #kept = new Map<string, Map<number, Ranked>>();

  constructor(seed: string, durationMs: number) {
    this.#random = new Random(seed).stream('visits');
    this.#durationMs = durationMs;
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const packet = event.type === 'delivered' ? event.packet.type : undefined;
    const kind = packet ?? event.type;
    const count = (this.#counts.get(kind) ?? 0) + 1;
    this.#counts.set(kind, count);
    if (!isServer(party)) return;
    this.#last.set(party, { at, event: event.type, count, ...(packet && { packet }) });
    if (PHASES.has(event.type)) this.#phases.set(party, event.type);
  }

  readonly onReached = (server: Party, probes: readonly number[], now: Micros): void => {
    const [phase, moment] = [this.#phases.get(server) ?? '', this.#momentOf(server, now)];
    const visit = moment === undefined ? { phase, rank: 1 } : { phase, moment, rank: this.#random.unit() };
    const kept = this.#kept.getOrInsertComputed(phase, () => new Map<number, Ranked>());
    for (const probe of probes) if (visit.rank < (kept.get(probe)?.rank ?? Infinity)) kept.set(probe, visit);
  };

  get all(): readonly Visit[] {
    const probesOf = new Map<Ranked, number[]>();
    for (const kept of this.#kept.values())
      for (const [probe, visit] of kept) probesOf.getOrInsertComputed(visit, () => []).push(probe);
    return [...probesOf].map(([{ phase, moment }, probes]) => ({ phase, probes, ...(moment && { moment }) }));
  }

  #momentOf(server: Party, now: Micros): VisitMoment | undefined {
    const last = this.#last.get(server);
    if (last === undefined || toMs(now) >= this.#durationMs) return undefined;
    const { at, ...event } = last;
    return { ...event, delayMs: toMs(micros(now - at)) };
  }
}
