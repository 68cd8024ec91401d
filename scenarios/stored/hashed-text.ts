/** Tokens and journals store a hash of their scenario. An unchanged scenario must keep the hash of earlier releases. */
import { DEFAULT_CONFIG } from '../../protocol/config.ts';
import { settingOn } from '../../protocol/settings.ts';
import type { ClientPlan } from '../../sim/model/plan/client-plan.ts';
import { versionOf } from '../../sim/model/plan/plan-release.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { isLimited } from '../../sim/model/plan/steps.ts';

/** A written scenario without the line for the usual cores. It then has the hash that it had up to Zabsim 0.7.0. */
export const withoutUsualCpu = (text: string): string =>
  text.replace(/^cpu: \{ cores: 4, speed: 1 \}\n/m, '');

/**
 * Up to Zabsim 0.8.0, `containerMaxNeverUsedInterval: 0s` wasn't written, because it was the default of every release.
 * So the hash leaves it out where it still is.
 */
const withoutOldDefault = (text: string, { release }: RunPlan): string =>
  settingOn(versionOf(release), DEFAULT_CONFIG, 'containerMaxNeverUsedIntervalMs') === 0
    ? text.replace(/^ {2}containerMaxNeverUsedInterval: 0s\n/m, '')
    : text;

/** The text behind a token's hash. `written` is the output of `writeScenario` for this plan. */
export const textToHash = (written: string, plan: RunPlan): string =>
  withoutOldDefault(withoutUsualCpu(written), plan) + (plan.clients.some(statesStartTime) ? 'at' : '');

/**
 * Whether a user wrote the client's start time as a step's `at` or `from`. `writeScenario` leaves that time out, so
 * without this the file would hash like a 0.8.0 file without `at`, and `withRecordedSteps` would undo the edit that
 * removes it.
 */
const statesStartTime = ({ startMs, activities }: ClientPlan): boolean =>
  activities.some(
    ({ repeat, source, waitsForSession, startMs: atMs }) =>
      isLimited(repeat) && source !== undefined && atMs === startMs && waitsForSession === undefined,
  );
