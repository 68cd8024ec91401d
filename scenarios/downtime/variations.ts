/** The settings that may decide how long clients wait, and the other value with which each of them is tested. */
import { versionIn } from '../../protocol/release/release.ts';
import { compareVersions, DEFAULT_VERSION } from '../../protocol/release/versions.ts';
import { definitionOf } from '../../protocol/settings.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { OTHER_SETTINGS } from '../explain/experiments/other-settings.ts';

export type Setting = keyof typeof OTHER_SETTINGS;

/** Another value for one setting. The failure, and the moment at which it begins and ends, stay the same. */
export interface SettingVariation {
  readonly setting: Setting;
  /** The ensemble's own value of the setting is multiplied by this factor. */
  readonly factor: number;
}

/** The variations to try, in groups. A group is first tried as a whole, because most settings change nothing. */
export function variationsFor(plan: RunPlan, hasReturned: boolean): readonly (readonly SettingVariation[])[] {
  const half = (setting: Setting): SettingVariation => ({ setting, factor: 0.5 });
  const { since } = definitionOf('maxNotificationInterval').inZooKeeper;
  const hasInterval = compareVersions(versionIn(plan.release) ?? DEFAULT_VERSION, since) >= 0;
  const ofData: readonly SettingVariation[] =
    plan.data === undefined && hasReturned ? [] : [{ setting: 'initLimit', factor: 8 }];
  return [
    plan.dns?.cacheMs ? [{ setting: 'dnsCache', factor: 1 / 30 } as const] : [],
    [half('syncLimit')],
    [half('sessionTimeout')],
    [
      half('initLimit'),
      half('cnxTimeout'),
      ...(hasInterval ? [{ setting: 'maxNotificationInterval', factor: 1 / 30 } as const] : []),
    ],
    ofData,
    plan.data === undefined ? [] : [half('dataSize')],
  ].filter(({ length }) => length > 0);
}

/**
 * The variations to try for a failed disk. They omit the timeouts that detect a silent peer, because a server with a
 * failed disk either closes its connections or keeps answering on them.
 */
export const variationsForDisk = (plan: RunPlan): readonly (readonly SettingVariation[])[] =>
  variationsFor(plan, true)
    .map((variations) =>
      variations.filter(({ setting }) => ['initLimit', 'dnsCache', 'dataSize'].includes(setting)),
    )
    .filter(({ length }) => length > 0);

/** A longer session timeout that may save the sessions that expire. It outlasts a fault of `faultMs`. */
export const longerSessions = (plan: RunPlan, faultMs: number): SettingVariation => {
  const shortestMs = Math.min(...valuesOf(plan, 'sessionTimeout'));
  return { setting: 'sessionTimeout', factor: Math.max(2, Math.ceil(faultMs / shortestMs)) };
};

export const tried = (plan: RunPlan, { setting, factor }: SettingVariation): RunPlan =>
  OTHER_SETTINGS[setting].changed(plan, (value) => value * factor);

export const valuesOf = (plan: RunPlan, setting: Setting): readonly number[] =>
  OTHER_SETTINGS[setting].valuesIn(plan);
