/** What the remedies for probes, ordered starts and rollouts change in a plan. */
import type { FaultOf } from '../../../sim/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { HealthProbes } from '../../../sim/catalogues/health-probes.ts';

type Rollout = FaultOf<'rollout'>;
type Changes = (trouble: { readonly plan: RunPlan }) => readonly { readonly plan: RunPlan }[];

export const SUPERVISION_CHANGES = {
  parallelStart: ({ plan }) => [{ plan: { ...plan, supervisor: { ...plan.supervisor, start: 'parallel' } } }],
  publishNames: ({ plan }) => [{ plan: { ...plan, dns: plan.dns && { ...plan.dns, onlyReady: false } } }],
  probePortOnly: ({ plan }) => {
    const changed = withRollouts(plan, ({ probes }) => ({ probes: probes && askingThePort(probes) }));
    return [{ plan: { ...changed, supervisor: plan.supervisor && askingThePort(plan.supervisor) } }];
  },
  waitForServing: ({ plan }) => {
    const isHasty = ({ atOnce, waitFor, probes = plan.supervisor }: Rollout): boolean =>
      atOnce > 1 || (waitFor === 'ready' ? probes?.readiness?.ask : waitFor) !== 'serving';
    if (!plan.timeline.some(({ fault }) => fault.kind === 'rollout' && isHasty(fault))) return [];
    return [{ plan: withRollouts(plan, () => ({ atOnce: 1, waitFor: 'serving' })) }];
  },
} satisfies Record<string, Changes>;

const askingThePort = <Probes extends HealthProbes>(probes: Probes): Probes => ({
  ...probes,
  startup: probes.startup && { ...probes.startup, ask: 'tcp', word: undefined },
  liveness: probes.liveness && { ...probes.liveness, ask: 'tcp', word: undefined },
});

const withRollouts = (plan: RunPlan, change: (rollout: Rollout) => Partial<Rollout>): RunPlan => ({
  ...plan,
  timeline: plan.timeline.map((entry) =>
    entry.fault.kind === 'rollout' ? { ...entry, fault: { ...entry.fault, ...change(entry.fault) } } : entry,
  ),
});
