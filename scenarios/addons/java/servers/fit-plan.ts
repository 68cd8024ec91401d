/** Takes from a drawn plan what real servers cannot carry out. */
import { DEFAULT_CONFIG, type EnsembleConfig } from '../../../../protocol/config.ts';
import { withDefaults } from '../../../../protocol/settings.ts';
import { withTimeline } from '../../../../sim/model/plan/edit-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import {
  HOUR_MS,
  realRefusals,
  takesPurgeInterval,
  unknownSettings,
} from '../../../../sim/addons/java/plan/real-refusals.ts';

export const MAX_DRAWS = 500;

/** Undefined if the run makes no sense without what would be refused. */
export function fitPlan(
  drawn: RunPlan,
  releases: readonly string[],
  isInLockstep: boolean,
): RunPlan | undefined {
  const ensemble = {
    ...withKnownSettings({ ...drawn.ensemble, snapSizeLimit: snapSizeLimitOf(drawn) }, releases[0]),
    purgeInterval: purgeIntervalOf(drawn, releases),
    constants: undefined,
  };
  const whole = {
    ...drawn,
    ensemble,
    release: releases[0],
    healthy: undefined,
    inspections: isInLockstep ? drawn.inspections : undefined,
    disks: { ...drawn.disks, halfWrittenFiles: undefined },
    steps: undefined,
    clocks: isInLockstep ? drawn.clocks : [],
  };
  const refusals = realRefusals(whole, releases, isInLockstep);
  const timeline = whole.timeline.filter(
    (_, index) => !refusals.some(({ path }) => path[0] === 'timeline' && path[1] === index),
  );
  const hasLostAllFaults = timeline.length === 0 && whole.timeline.length > 0;
  const hasLostReconfig = drawn.ensemble.reconfigEnabled && !ensemble.reconfigEnabled;
  const isRefused = refusals.some(({ path }) => path[0] !== 'timeline');
  return hasLostAllFaults || hasLostReconfig || isRefused ? undefined : withTimeline(whole, timeline);
}

/**
 * With a limit of 0, real servers elect for a minute of CPU time and do nothing else (ZABSIM-28). So only one in eight
 * such runs keeps it, which is enough to find the defect.
 */
const snapSizeLimitOf = ({ ensemble: { snapSizeLimit }, durationMs }: RunPlan): number =>
  snapSizeLimit === 0 && durationMs % 8 !== 0 ? DEFAULT_CONFIG.snapSizeLimit : snapSizeLimit;

/**
 * The drawn interval, rounded up to whole hours if a release needs that. Such servers still purge at each start
 * (DatadirCleanupManager.start).
 */
const purgeIntervalOf = (
  { ensemble: { purgeInterval: ms } }: RunPlan,
  releases: readonly string[],
): number =>
  releases.every((release) => takesPurgeInterval(release, ms)) ? ms : Math.ceil(ms / HOUR_MS) * HOUR_MS;

export function withKnownSettings(ensemble: EnsembleConfig, release = ''): EnsembleConfig {
  const defaults = withDefaults({ tickTime: ensemble.tickTime });
  const unknown = unknownSettings(ensemble, release);
  const known = { ...ensemble, ...Object.fromEntries(unknown.map((name) => [name, defaults[name]])) };
  // A read-only server needs local sessions.
  return { ...known, readOnlyModeEnabled: known.readOnlyModeEnabled && known.localSessionsEnabled };
}
