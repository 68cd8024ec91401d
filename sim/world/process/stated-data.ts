import { type DataAmount, NO_DATA } from '../../../protocol/storage/data-amount.ts';
import type { EventQueue } from '../../kernel/event-queue.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import { amountOfStated, snapMs, threadSpeed } from '../../model/plan/data-times.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import type { ServerTraits } from '../../model/plan/server-traits.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../model/trace/trace-events.ts';

/** The first start is over at most this long after the first server serves, even if others have not joined. */
const LONGEST_FIRST_START: Micros = fromMs(5000);

const WATCHED: readonly TraceEventType[] = ['started', 'serving', 'crashed', 'exited'];

/**
 * The amount of data that a plan declares under `data`. A scenario is about an ensemble that runs already, so the first
 * start loads nothing. The data exist only once all started servers serve, or one of them is down again.
 */
export class StatedData implements TraceSink {
  readonly planned: DataAmount;
  readonly #queue: Pick<EventQueue, 'now'>;
  /** The servers that have started, and have not served yet. */
  readonly #starting = new Set<Party>();
  /** How fast one thread of a server works. */
  readonly #speed: number;
  #thereFrom = micros(Infinity);
  /** The CPU time of the last SNAP of each server, if the servers measure it. */
  readonly #snapMs: Map<Party, number> | undefined;

  constructor({ data, cpu }: RunPlan, { measuresSnaps }: ServerTraits, queue: Pick<EventQueue, 'now'>) {
    this.planned = amountOfStated(data);
    this.#snapMs = measuresSnaps ? new Map() : undefined;
    this.#speed = threadSpeed(cpu);
    this.#queue = queue;
  }

  /** What a snapshot has at this moment, besides the znodes of the tree. */
  get amount(): DataAmount {
    return this.#queue.now >= this.#thereFrom ? this.planned : NO_DATA;
  }

  /** The CPU time for a SNAP of `amount`. A real leader reports it, and spends the time for its real znodes itself. */
  snapMs(leader: Party, amount: DataAmount): number {
    return this.#snapMs === undefined ? snapMs(amount) / this.#speed : (this.#snapMs.get(leader) ?? 0);
  }

  setSnapMs(leader: Party, ms: number): void {
    this.#snapMs?.set(leader, ms);
  }

  reads(type: TraceEventType): boolean {
    return WATCHED.includes(type);
  }

  onEvent(at: Micros, party: Party, { type }: TraceEvent): void {
    if (!this.reads(type) || !isServer(party)) return;
    if (type === 'started') return void this.#starting.add(party);
    const wasStarting = this.#starting.delete(party);
    if (type === 'serving') this.#thereFrom = micros(Math.min(this.#thereFrom, at + LONGEST_FIRST_START));
    const isOver = this.#starting.size === 0 || !wasStarting;
    if (isOver && this.#thereFrom < Infinity) this.#thereFrom = micros(Math.min(this.#thereFrom, at));
  }
}
