/** Gives a plan the defaults of jars that Zabsim doesn't know, so that the checkers expect what those servers do. */
import {
  defaultOf,
  type ServerSettings,
  SETTING_NAMES,
  type SettingName,
} from '../../../../protocol/settings.ts';
import { isRestart } from '../../../model/plan/fault-plan.ts';
import { zooCfgChangeOf } from '../../../model/catalogues/zoo-cfg-change.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import { jarFor } from './real-refusals.ts';

/** The releases of the given jars, and for each one the defaults in which it differs from the nearest known release. */
export interface JarDefaults {
  readonly releases: readonly string[];
  readonly defaults: readonly Partial<ServerSettings>[];
}

/**
 * Where the scenario leaves a changed setting open, the ensemble and each restart with another release get the default
 * of their own jars. From then on the setting counts as stated, so a second call changes nothing.
 */
export function withDefaultsOfJars(plan: RunPlan, { releases, defaults }: JarDefaults): RunPlan {
  const changed = SETTING_NAMES.filter((name) => defaults.some((ofJars) => name in ofJars));
  if (changed.length === 0) return plan;
  const open = changed.filter((name) => !isGiven(plan, name));
  const settingsOf = (release: string | undefined): Partial<ServerSettings> => {
    const own = defaults[jarFor(release, releases)];
    return Object.fromEntries(open.map((name) => [name, own?.[name] ?? defaultOf(name, plan.ensemble)]));
  };
  return {
    ...plan,
    ensemble: { ...plan.ensemble, ...settingsOf(undefined) },
    timeline: plan.timeline.map((entry) => {
      const { fault } = entry;
      if (!isRestart(fault) || fault.release === undefined || open.length === 0) return entry;
      return { ...entry, fault: { ...fault, settings: { ...fault.settings, ...settingsOf(fault.release) } } };
    }),
    statedSettings: [...new Set([...(plan.statedSettings ?? []), ...changed])],
  };
}

const isGiven = ({ ensemble, statedSettings = [], timeline }: RunPlan, name: SettingName): boolean =>
  statedSettings.includes(name) ||
  ensemble[name] !== defaultOf(name, ensemble) ||
  timeline.some(({ fault }) => zooCfgChangeOf(fault).settings?.[name] !== undefined);
