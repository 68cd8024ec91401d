import type { BehaviourName } from '../../protocol/release/behaviours.ts';
import type { PromiseResult } from '../model/trace/result.ts';
import { JudgedRun } from './judged-run.ts';
import { type Service, ServiceRun, type WhatIf } from './service-run.ts';
import { Simulation } from './simulation.ts';

const NO_OUTAGES = { outages: [], readOutages: [] };

/** Starts a run that differs from another one. `advance` returns its result when it is over, and undefined before. */
export function startWhatIf(whatIf: WhatIf, usualSeed: string): Pick<ServiceRun, 'advance'> {
  const { plan, seed = usualSeed, judges, maxEvents = Infinity } = whatIf;
  if (judges === undefined) return new ServiceRun(whatIf, usualSeed);
  const simulation = new Simulation(plan, seed, { checkers: false, slices: false });
  const { queue } = simulation.cluster;
  const cutShort = {
    ...NO_OUTAGES,
    sessionsExpired: 0,
    expiredSessions: [],
    latency: {},
    faults: [],
    events: maxEvents,
  };
  const advance = (events: number): Service | undefined => {
    const result = simulation.advance(Math.min(events, maxEvents - queue.processed));
    if (result === undefined && queue.processed < maxEvents) return undefined;
    return {
      ...(result ?? cutShort),
      starts: NO_OUTAGES,
      untilMs: plan.durationMs,
      isCutShort: result === undefined,
    };
  };
  return { advance };
}

/** What a further run says about promises. */
export interface Rerun {
  readonly promises: readonly PromiseResult[];
  readonly events?: number;
  /** The behaviours of the release that the run has looked up. No other behaviour can change it. */
  readonly asked?: ReadonlySet<BehaviourName>;
}

/** Like `startWhatIf`, for a run that has only its checkers. */
export function startPromiseRun({ plan, seed = '', untilBroken = [] }: WhatIf): {
  advance: (events: number) => Rerun | undefined;
} {
  const asked = new Set<BehaviourName>();
  const run = new JudgedRun(plan, seed, { asked });
  const advance = (events: number): Rerun | undefined => {
    const promises = run.runUntilBroken(untilBroken, events);
    return promises && { promises, asked, events: run.cluster.queue.processed };
  };
  return { advance };
}
