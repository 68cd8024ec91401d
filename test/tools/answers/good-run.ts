import { defined } from '../../../protocol/assert.ts';
import { CheckerSuite } from '../../../sim/judge/checkers/index.ts';
import type { FinalState } from '../../../sim/judge/checkers/state/final-state.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import type { TraceSink } from '../../../sim/model/trace/trace-events.ts';
import type { TraceRecord } from '../../../sim/model/trace/trace.ts';

/** A run that has kept every promise. */
export interface GoodRun {
  readonly plan: RunPlan;
  readonly records: readonly TraceRecord[];
  readonly final: FinalState;
}

/**
 * Undefined unless the run keeps every promise. Step rules, inspections and the rules of healthy runs are off, because
 * an answer must have a judge in every run.
 */
export function recordGoodRun(whole: RunPlan, seed: string): GoodRun | undefined {
  const { steps: _steps, inspections: _inspections, healthy: _healthy, ...plan } = whole;
  const records: TraceRecord[] = [];
  const sink: TraceSink = { onEvent: (at, party, event) => void records.push({ at, party, event }) };
  const run = new JudgedRun(plan, seed, { sinks: [sink] });
  const { promises } = defined(run.runToEnd(), 'the end of a run');
  return promises.every(({ kept }) => kept) ? { plan, records, final: run.settling.finalState } : undefined;
}

/** Replays a trace into new checkers. Returns the id of a rule that it violates. */
export function objectionTo({ plan, records, final }: GoodRun): string | undefined {
  const suite = new CheckerSuite(plan);
  const [ofEvents, ofPackets] = [new Map<string, TraceSink>(), new Map<string, TraceSink>()];
  const objection = (): string | undefined =>
    suite.checkers
      .find(({ violations }) => violations.size > 0)
      ?.violations.keys()
      .next().value;
  for (const { at, party, event } of records) {
    const packet = event.type === 'delivered' ? event.packet.type : undefined;
    const route = (packet ? ofPackets : ofEvents).getOrInsertComputed(packet ?? event.type, () =>
      suite.only(event.type, packet),
    );
    route.onEvent(at, party, event);
    if (event.type === 'answered' && objection() !== undefined) return objection();
  }
  suite.finish(final);
  return objection();
}
