/** The faults of `--one-at-a-time`. */
import * as fc from 'fast-check';
import { asTimeline } from '../../../sim/model/plan/chain.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import type { TimedFault } from './builders.ts';
import { built, CLIENT_FAULTS, MAX_FAULTS, POWER_CUTS, SERVER_FAULTS, SHORT_MS } from './client-faults.ts';

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The pause between the end of an added fault and the next fault: the time that a server gets to join its leader. */
export const recoveryMs = ({ ensemble }: RunPlan): number => ensemble.initLimit * ensemble.tickTime;

/** Timelines with added faults. Each fault hits one process and lies in one of the `gaps`, given in whole ms. */
export function singleFaults(
  plan: RunPlan,
  clients: readonly string[],
  gaps: readonly Period[],
): fc.Arbitrary<readonly TimelineEntry[]> {
  const fault = fc
    .record({ injection: injectionOf(clients), period: fc.oneof(...gaps.map((gap) => periodIn(gap, plan))) })
    .map(({ injection: { kind, target }, period: { fromMs, toMs } }) => ({
      ...built(kind, target, { kind: 'at', atMs: fromMs }, toMs - fromMs),
      fromMs,
      toMs: toMs + recoveryMs(plan),
    }));
  return fc.array(fault, { minLength: 1, maxLength: MAX_FAULTS, size: 'max' }).map((faults) => {
    const added = withoutOverlaps(faults).map((timed) => ({ ...timed, source: 'fuzz' }));
    return [...plan.timeline, ...asTimeline(added, partyNamesOf(plan))];
  });
}

function injectionOf(clients: readonly string[]) {
  const ofServer = fc.record({
    target: fc.constantFrom<Target>({ kind: 'leader' }, { kind: 'anyServer' }),
    kind: fc.oneof(fc.constantFrom(...POWER_CUTS), {
      weight: 3,
      arbitrary: fc.constantFrom(...Object.values(SERVER_FAULTS)),
    }),
  });
  if (clients.length === 0) return ofServer;
  const kind = fc.constantFrom(...Object.values(CLIENT_FAULTS));
  const target = fc.constantFrom(...clients).map((name): Target => ({ kind: 'client', name }));
  return fc.oneof(ofServer, fc.record({ target, kind }));
}

/** A fault in the last gap may outlast `duration`, because an outage that is open then is still measured further. */
function periodIn(gap: Period, { durationMs }: RunPlan): fc.Arbitrary<Period> {
  const lastMs = gap.toMs === durationMs ? Infinity : gap.toMs;
  const start = fc.noBias(fc.integer({ min: gap.fromMs, max: gap.toMs - 1 }));
  const length = fc.oneof(...[Math.ceil(durationMs), SHORT_MS].map((max) => fc.integer({ min: 1, max })));
  return fc.tuple(start, length).map(([fromMs, ms]) => ({ fromMs, toMs: Math.min(fromMs + ms, lastMs) }));
}

function withoutOverlaps(faults: readonly (TimedFault & Period)[]): readonly TimedFault[] {
  const kept: (TimedFault & Period)[] = [];
  for (const fault of faults)
    if (kept.every(({ fromMs, toMs }) => toMs <= fault.fromMs || fault.toMs <= fromMs)) kept.push(fault);
  return kept.sort((a, b) => a.fromMs - b.fromMs);
}
