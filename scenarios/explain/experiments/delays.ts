import type { Distribution } from '../../../sim/kernel/distributions.ts';
import { definitionOf, FAULT_KINDS, type FaultKind } from '../../../sim/model/catalogues/fault-kinds.ts';
import { withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import { NO_FAULT } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Delay } from '../../../sim/model/trace/load.ts';

/** A tiny delay. With none at all, a client that writes back to back would never let the clock advance. */
const HARDLY_ANY: Distribution = { kind: 'constant', ms: 0.1 };
const NONE: Distribution = { kind: 'constant', ms: 0 };

const PARTS = { disks: 'disk', network: 'network', cpu: 'process' } as const;

const faultsThatCause = (delay: Delay): readonly FaultKind[] =>
  FAULT_KINDS.filter((kind) => {
    const { actsOn, effect } = definitionOf(kind);
    return actsOn === PARTS[delay] && (effect === 'slows' || effect === 'suspends');
  });

/** The same plan with disks, links or CPUs that cost hardly any time, and that no fault slows down. */
export function withoutDelay(plan: RunPlan, delay: Delay): RunPlan {
  const { timeline } = withoutFaults(plan, faultsThatCause(delay));
  if (delay === 'disks') return { ...plan, timeline, disks: { fsync: HARDLY_ANY, throughput: undefined } };
  if (delay === 'cpu')
    return { ...plan, timeline, cpu: undefined, processes: { ...plan.processes, stage: NONE } };
  const links = { latency: HARDLY_ANY, jitter: NONE, pairOffset: NONE, loss: 0 };
  const sites = plan.sites?.map((site) => ({ ...site, latencyMs: {} }));
  return { ...plan, timeline, sites, network: { ...links, bursts: undefined, bandwidth: undefined } };
}

/** Turns faults of these kinds into no-ops. Their entries stay, because later entries may be timed from them. */
export const withoutFaults = (plan: RunPlan, kinds: readonly FaultKind[]): RunPlan =>
  withTimeline(
    plan,
    plan.timeline.map((entry) =>
      kinds.includes(entry.fault.kind) ? { ...entry, fault: NO_FAULT, ending: undefined } : entry,
    ),
  );
