import { CONSTANTS, DEFAULT_CONFIG, type EnsembleConfig } from '../../../protocol/config.ts';
import { QUIET_DISKS, QUIET_NETWORK, QUIET_PROCESSES } from '../../../sim/plan/plan-defaults.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { defaultSettlingMs } from '../../format/scenario.ts';
import type { TryPlan } from './passes.ts';

/** Tries a quiet environment: first as a whole, then one property after the other. */
export function environment(plan: () => RunPlan, attempt: TryPlan): void {
  const { network, disks, processes } = plan();
  attemptChange(plan, attempt, {
    network: QUIET_NETWORK,
    disks: QUIET_DISKS,
    processes: QUIET_PROCESSES,
    clocks: [],
  });
  for (const property of propertiesOf(network, QUIET_NETWORK))
    attemptChange(plan, attempt, { network: { ...plan().network, ...property } });
  for (const property of propertiesOf(disks, QUIET_DISKS))
    attemptChange(plan, attempt, { disks: { ...plan().disks, ...property } });
  for (const property of propertiesOf(processes, QUIET_PROCESSES))
    attemptChange(plan, attempt, { processes: { ...plan().processes, ...property } });
  if (plan().preempt !== undefined) attempt({ ...plan(), preempt: undefined });
  if (plan().suspend !== undefined) attempt({ ...plan(), suspend: undefined });
  for (const { sid } of plan().clocks)
    attemptChange(plan, attempt, { clocks: plan().clocks.filter((clock) => clock.sid !== sid) });
}

/**
 * ZooKeeper's default limits. The time for joining and heartbeats never gets shorter: an ensemble with too little
 * of it fails without any defect.
 */
export function settings(plan: () => RunPlan, attempt: TryPlan): void {
  const { initLimit, syncLimit, tickTime } = plan().ensemble;
  const leavesTime =
    initLimit * tickTime <= DEFAULT_CONFIG.initLimit * DEFAULT_CONFIG.tickTime &&
    syncLimit * tickTime <= DEFAULT_CONFIG.syncLimit * DEFAULT_CONFIG.tickTime;
  const { tickTime: tick, initLimit: init, syncLimit: sync, ...others } = DEFAULT_CONFIG;
  const { minSessionTimeout, maxSessionTimeout, ...plain } = others;
  const ticks = { tickTime: tick, initLimit: init, syncLimit: sync, minSessionTimeout, maxSessionTimeout };
  if (leavesTime) {
    attemptEnsemble(plan, attempt, { ...plain, ...ticks });
    attemptEnsemble(plan, attempt, ticks);
  }
  for (const property of propertiesOf<Partial<EnsembleConfig>>(plain, plain))
    attemptEnsemble(plan, attempt, property);
}

/** ZooKeeper's own constants: first all of them, then one after the other. */
export function constants(plan: () => RunPlan, attempt: TryPlan): void {
  for (const gone of [Object.keys(CONSTANTS), ...Object.keys(CONSTANTS).map((name) => [name])]) {
    const { constants = {}, ...ensemble } = plan().ensemble;
    const left = Object.entries(constants).filter(([name]) => !gone.includes(name));
    if (left.length < Object.keys(constants).length)
      attempt({
        ...plan(),
        ensemble: { ...ensemble, ...(left.length > 0 && { constants: Object.fromEntries(left) }) },
      });
  }
}

/** This many make a run about twice as slow. */
export const MANY_INSPECTIONS = 20;

/**
 * No inspections, if the run fails without them. Otherwise many, so that they still meet the right
 * moment when other passes have changed the run.
 */
export function inspections(plan: () => RunPlan, attempt: TryPlan): void {
  const { inspections: rate, ...without } = plan();
  if (rate !== undefined && !attempt(without))
    attemptChange(plan, attempt, { inspections: Math.max(rate, MANY_INSPECTIONS) });
}

/** Plain majorities instead of groups and weights. */
export function majority(plan: () => RunPlan, attempt: TryPlan): void {
  const { groups, weights } = plan().ensemble;
  if (groups !== undefined || weights !== undefined) attempt(withoutGroups(plan()));
}

export function withoutGroups(plan: RunPlan): RunPlan {
  const entries = Object.entries(plan.ensemble).filter(([key]) => key !== 'groups' && key !== 'weights');
  return { ...plan, ensemble: Object.fromEntries(entries) as unknown as EnsembleConfig };
}

const propertiesOf = <T extends object>(of: T, defaults: T): readonly Partial<T>[] =>
  Object.keys(of).map((key) => ({ [key]: defaults[key as keyof T] }) as Partial<T>);

/** The time to settle depends on the limits. */
function attemptEnsemble(plan: () => RunPlan, attempt: TryPlan, change: Partial<EnsembleConfig>): void {
  const ensemble = { ...plan().ensemble, ...change };
  attemptChange(plan, attempt, { ensemble, settlingMs: defaultSettlingMs(ensemble) });
}

/** Makes no run if nothing would change. */
function attemptChange(plan: () => RunPlan, attempt: TryPlan, change: Partial<RunPlan>): void {
  const smaller = { ...plan(), ...change };
  if (JSON.stringify(smaller) !== JSON.stringify(plan())) attempt(smaller);
}
