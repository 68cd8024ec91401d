import { WORK_WITH_JVM } from '../../../fuzz/campaign/shrink-budget.ts';
import type { ShrinkJob } from '../../../fuzz/campaign/worker-jobs.ts';
import type { DefectExplanation } from '../../../stored/failures.ts';

/**
 * Shrinking a run and keeping its logs takes at least five further runs. So a large run is saved as it is, if it is a
 * known failure or takes more than the limit of shrinking by itself. That changes only its file: its standing is
 * already decided. A run is large by its events, or with a limit in time by its time.
 */
const LARGE_RUN = { events: 100_000, ms: 10_000 };

/** The limit for which this run of real servers is too large. Undefined if it is worth shrinking. */
export function limitBelow(
  run: typeof LARGE_RUN,
  { origin, timeMs }: Pick<ShrinkJob, 'origin' | 'timeMs'>,
): DefectExplanation['shrinkingCut'] {
  const isKnown = origin === 'known';
  if (timeMs !== undefined) return run.ms > Math.max(isKnown ? 0 : timeMs, LARGE_RUN.ms) ? 'time' : undefined;
  return run.events > (isKnown ? LARGE_RUN.events : WORK_WITH_JVM.total) ? 'work' : undefined;
}
