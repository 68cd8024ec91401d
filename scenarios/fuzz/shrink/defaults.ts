import { CONSTANTS, type EnsembleConfig } from '../../../protocol/config.ts';
import { defaultOf, SETTING_NAMES, type SettingName, withDefaults } from '../../../protocol/settings.ts';
import { QUIET_DISKS, QUIET_NETWORK, QUIET_PROCESSES } from '../../../sim/model/plan/plan-defaults.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { settlingOf } from '../../format/phases.ts';
import { HEARTBEAT_MS, JOINING_MS } from '../generator/settings.ts';
import type { TryPlan } from './passes.ts';

const QUIET = { network: QUIET_NETWORK, disks: QUIET_DISKS, processes: QUIET_PROCESSES };

/** Tries the default network, disks, threads and clocks: first all together, then one property after the other. */
export function environment(plan: () => RunPlan, attempt: TryPlan): void {
  const before = plan();
  attempt({ ...before, ...QUIET, clocks: [] });
  for (const part of ['network', 'disks', 'processes'] as const)
    for (const key of Object.keys(before[part]))
      attempt({ ...plan(), [part]: { ...plan()[part], [key]: Reflect.get(QUIET[part], key) as unknown } });
  attempt({ ...plan(), preempt: undefined });
  attempt({ ...plan(), suspend: undefined });
  for (const { sid } of plan().clocks)
    attempt({ ...plan(), clocks: plan().clocks.filter((clock) => clock.sid !== sid) });
}

/** These settings are also reset together, because the limits that suffice depend on the length of a tick. */
const TICKS: readonly SettingName[] = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'minSessionTimeout',
  'maxSessionTimeout',
];

/** ZooKeeper's default settings: first all of them, then one after the other. */
export function settings(plan: () => RunPlan, attempt: TryPlan): void {
  for (const names of [SETTING_NAMES, TICKS, ...SETTING_NAMES.map((name) => [name])]) {
    const ensemble = withoutSettings(plan().ensemble, names);
    const canStart = ensemble.minSessionTimeout <= ensemble.maxSessionTimeout;
    // The time to settle depends on the limits.
    if (canStart && leavesTime(plan(), ensemble))
      attempt({ ...plan(), ensemble, settlingMs: settlingOf({ ...plan(), ensemble }) });
  }
}

/** The configuration as if a file did not state the `gone` settings. Defaults that depend on them change too. */
function withoutSettings(ensemble: EnsembleConfig, gone: readonly SettingName[]): EnsembleConfig {
  const left = SETTING_NAMES.filter(
    (name) => !gone.includes(name) && ensemble[name] !== defaultOf(name, ensemble),
  );
  return { ...ensemble, ...withDefaults(Object.fromEntries(left.map((name) => [name, ensemble[name]]))) };
}

/**
 * Whether `other` leaves enough time for joining and heartbeats. With too little, an ensemble fails without any defect.
 * So these times get shorter only in the default environment, and only as far as the fuzzer draws them there. A healthy
 * run keeps its session timeouts too.
 */
function leavesTime(plan: RunPlan, other: EnsembleConfig): boolean {
  const { ensemble, network, disks, processes, data, healthy } = plan;
  const isQuiet =
    JSON.stringify([network, disks, processes.stage]) ===
    JSON.stringify([QUIET_NETWORK, QUIET_DISKS, QUIET_PROCESSES.stage]);
  const mayGetShorter = isQuiet && data === undefined && healthy === undefined;
  const suffices = (limit: 'initLimit' | 'syncLimit', leastMs: number): boolean =>
    other[limit] * other.tickTime >=
    Math.min(ensemble[limit] * ensemble.tickTime, mayGetShorter ? leastMs : Infinity);
  const keepsSessions = healthy === undefined || other.maxSessionTimeout >= ensemble.maxSessionTimeout;
  return suffices('initLimit', JOINING_MS) && suffices('syncLimit', HEARTBEAT_MS) && keepsSessions;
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

/** This rate of inspections makes a run about twice as slow. */
export const MANY_INSPECTIONS = 20;

/**
 * Removes the inspections if the run fails without them. Otherwise makes them frequent, so that one still comes at the
 * right moment after other passes have changed the run.
 */
export function inspections(plan: () => RunPlan, attempt: TryPlan): void {
  const { inspections: rate, ...without } = plan();
  if (rate !== undefined && !attempt(without))
    attempt({ ...plan(), inspections: Math.max(rate, MANY_INSPECTIONS) });
}

/** Plain majorities instead of groups and weights. */
export function majority(plan: () => RunPlan, attempt: TryPlan): void {
  attempt(withoutGroups(plan()));
}

export function withoutGroups(plan: RunPlan): RunPlan {
  const { groups: _groups, weights: _weights, ...ensemble } = plan.ensemble;
  return { ...plan, ensemble };
}
