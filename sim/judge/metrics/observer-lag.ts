import { Queue } from '../../../protocol/queue.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { type Micros, toMs, micros } from '../../kernel/time.ts';
import { changesRoles, valuesOf } from '../../model/plan/plan-settings.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import { scenarioNames } from '../../model/plan/text/names.ts';
import type { Party } from '../../model/trace/party.ts';
import type { ObserverLag } from '../../model/trace/load.ts';
import type { TraceEventType } from '../../model/trace/trace-events.ts';
import { Histogram } from './load/latency.ts';
import { type EventHandlers, SelectiveReader } from '../checkers/trace-reader.ts';

/**
 * Measures how old the answers of observers can be: the time from the commit of a txn until an observer has applied it.
 * Only txns that are committed while the observer serves are measured, because it answers no client otherwise. If it
 * stops serving before it has a txn, the lag of that txn ends then.
 */
export class ObserverLags extends SelectiveReader {
  readonly handlers: EventHandlers = {
    committed: (_party, { zxid }, at) => {
      for (const observer of this.#observers.values()) observer.onCommitted(at, zxid);
    },
    applied: (party, { txn }, at) => this.#observers.get(party)?.catchUp(at, txn.zxid),
    state: (party, { to }, at) => {
      if (to === 'OBSERVING')
        this.#observers.getOrInsertComputed(party, () => new Observer()).state = 'joins';
      else this.#observers.get(party)?.stop(at);
    },
    serving: (party) => {
      const observer = this.#observers.get(party);
      if (observer?.state === 'joins') observer.state = 'serves';
    },
    stoppedServing: (party, _event, at) => this.#observers.get(party)?.stop(at),
    crashed: (party, _event, at) => this.#observers.get(party)?.stop(at),
    exited: (party, _event, at) => this.#observers.get(party)?.stop(at),
  };

  readonly #plan: RunPlan;
  readonly #mayHaveObservers: boolean;
  readonly #observers = new Map<Party, Observer>();

  constructor(plan: RunPlan) {
    super();
    const { servers } = plan.ensemble;
    this.#plan = plan;
    this.#mayHaveObservers =
      valuesOf(plan, 'reconfigEnabled').has(true) ||
      changesRoles(plan) ||
      servers.some(({ learnerType }) => learnerType === 'OBSERVER');
  }

  override reads(type: TraceEventType): boolean {
    return this.#mayHaveObservers && super.reads(type);
  }

  /** Ends the measurement. An observer is left out if no txn was committed while it served. */
  finish(at: Micros): readonly ObserverLag[] {
    const nameOf = scenarioNames(this.#plan.ensemble.servers, []);
    return this.#plan.ensemble.servers.flatMap(({ sid }) => {
      const observer = this.#observers.get(sid);
      observer?.stop(at);
      const lag = observer?.lag;
      return lag === undefined ? [] : [{ sid, name: nameOf(sid), ...lag }];
    });
  }
}

class Observer {
  state: 'away' | 'joins' | 'serves' = 'away';
  /** The committed txns that it has not applied, oldest first. */
  readonly #missing = new Queue<{ readonly zxid: Zxid; readonly at: Micros }>();
  readonly #lags = new Histogram();
  #worst = { worstAtMs: 0, worstTxns: 0 };

  onCommitted(at: Micros, zxid: Zxid): void {
    if (this.state === 'serves') this.#missing.push({ zxid, at });
  }

  catchUp(now: Micros, zxid: number): void {
    for (
      let oldest;
      (oldest = this.#missing.first) !== undefined && oldest.zxid <= zxid;
      this.#missing.shift()
    ) {
      if (now - oldest.at > this.#lags.max)
        this.#worst = { worstAtMs: toMs(now), worstTxns: this.#missing.size };
      this.#lags.add(micros(now - oldest.at));
    }
  }

  stop(now: Micros): void {
    this.catchUp(now, Infinity);
    this.state = 'away';
  }

  get lag(): Omit<ObserverLag, 'sid' | 'name'> | undefined {
    const lags = this.#lags;
    if (lags.count === 0) return undefined;
    const medianMs = toMs(micros(lags.quantile(0.5)));
    const p99Ms = toMs(micros(lags.quantile(0.99)));
    return { txns: lags.count, medianMs, p99Ms, worstMs: toMs(lags.max), ...this.#worst };
  }
}
