/** Keeps the worst run for each missed expectation and kind of harm among many seeds. Only these get reruns. */
import { lengthOf } from '../../../scenarios/compare/measures.ts';
import { longestOf } from '../findings/reasons.ts';
import type { RunRecord } from '../run/run-record.ts';
import { worstOutageOf } from './seeds-figures.ts';

/** How many missed expectations are kept. A summary has no room to explain more. */
const MAX_MISSES = 3;

interface Worst {
  readonly record: RunRecord;
  readonly size: number;
}

export class WorstRuns {
  /** The worst run for each line of expectations: the one with the longest wait, or else the first. */
  readonly #misses = new Map<string, Worst>();
  readonly #harms = new Map<'sessions' | 'ensemble' | 'client', Worst>();

  add(record: RunRecord): void {
    const { plan, result } = record;
    for (const [index, { chain, text }] of result.expectations.entries()) {
      const line = plan.expectations[index]?.source ?? text;
      if (chain !== undefined && (this.#misses.has(line) || this.#misses.size < MAX_MISSES))
        keepWorse(this.#misses, line, { record, size: chain.wait?.ms ?? 0 });
    }
    if (result.verdict !== 'kept') return;
    const lost = result.expiredSessions.filter(({ abandoned }) => !abandoned).length;
    if (lost > 0) keepWorse(this.#harms, 'sessions', { record, size: lost });
    const worst = worstOutageOf(result);
    if (worst?.ensemble === true) keepWorse(this.#harms, 'ensemble', { record, size: lengthOf(worst) });
    const ofClient = longestOf(result.outages.filter(({ ensemble }) => !ensemble));
    if (ofClient !== undefined && ofClient === longestOf(result.outages))
      keepWorse(this.#harms, 'client', { record, size: lengthOf(ofClient) });
  }

  /** The failures come first. */
  get records(): readonly RunRecord[] {
    const harms = (['sessions', 'ensemble', 'client'] as const).flatMap(
      (kind) => this.#harms.get(kind) ?? [],
    );
    return [...new Set([...this.#misses.values(), ...harms].map(({ record }) => record))];
  }
}

function keepWorse<Kind>(worst: Map<Kind, Worst>, kind: Kind, one: Worst): void {
  if (one.size > (worst.get(kind)?.size ?? -1)) worst.set(kind, one);
}
