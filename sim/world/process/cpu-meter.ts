import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import { CPU_COSTS, type WorkKind } from '../../model/catalogues/cpu-costs.ts';

export const PERIOD = fromMs(100);
/** A period with less CPU time than this is forgotten, so that an idle run takes no memory. */
const IDLE = PERIOD / 100;

/** What the cores of a server have done in one period. Times are in µs. */
export interface CpuPeriod {
  readonly from: Micros;
  /** The CPU time of all cores together. */
  used: number;
  /** For how long some thread had more work than it could do. */
  waited: number;
  longestWait: number;
  /** `units` counts what the cost is per, such as the children of all lists, and `times` the lists. */
  readonly work: Map<WorkKind, { times: number; units: number }>;
}

const periodAt = (at: number): CpuPeriod => ({
  from: micros(at - (at % PERIOD)),
  used: 0,
  waited: 0,
  longestWait: 0,
  work: new Map(),
});

const none = (): { times: number; units: number } => ({ times: 0, units: 0 });

/** Counts the work of a server, for explanations and plots. It changes nothing in a run. */
export class CpuMeter {
  /** The times in which a snapshot was loaded or written, and the share of a core that it had. */
  readonly snapshots: { readonly from: Micros; readonly to: Micros; readonly cores: number }[] = [];
  readonly #past: CpuPeriod[] = [];
  #present = periodAt(0);

  /** The periods with work that touch this time, oldest first. */
  periodsIn(from = 0, to = Infinity): readonly CpuPeriod[] {
    return [...this.#past, this.#present].filter((period) => period.from + PERIOD > from && period.from < to);
  }

  at(now: Micros): CpuPeriod {
    if (now < this.#present.from + PERIOD) return this.#present;
    if (this.#present.used >= IDLE) this.#past.push(this.#present);
    return (this.#present = periodAt(now));
  }

  /** Counts one piece of work, and returns its cost. */
  count(now: Micros, kind: WorkKind, units = 1): number {
    const tally = this.at(now).work.getOrInsertComputed(kind, none);
    tally.times++;
    tally.units += units;
    return units * CPU_COSTS[kind];
  }

  onOccupied(from: Micros, length: Micros, cores: number): void {
    if (length * cores >= IDLE) this.snapshots.push({ from, to: micros(from + length), cores });
  }
}
