import type { ServerSpec } from '../../../protocol/config.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { at, type TimedFault } from './builders.ts';
import type { RunDraft } from './draft.ts';
import type { DrawnEnvironment } from './environment.ts';
import { randomFor } from './random-source.ts';

/** Some ensembles with a drawn environment have data already, so that loading, snapshots and SNAP take time. */
export function statedDataOf(
  { environment, schedule }: RunDraft,
  { network, disks }: DrawnEnvironment,
): Pick<RunPlan, 'data'> {
  if (environment === undefined || schedule.kind === 'calm') return {};
  // The limits leave no room for megabytes on a narrow link or disk.
  if (network.bandwidth !== undefined || disks.throughput !== undefined) return {};
  const random = randomFor('data', environment);
  const znodes = random.ms(2000, 60_000);
  return random.chance(0.2) ? { data: { znodes, bytes: 10 * znodes } } : {};
}

/** A server starts for the first time when the others have a history. `spare`: those that they can do without. */
export function lateStartOf(
  { lateStart, schedule, durationMs }: RunDraft,
  spare: readonly ServerSpec[],
): { readonly plan: Pick<RunPlan, 'startLater'>; readonly faults: readonly TimedFault[] } {
  const random = randomFor('late start', lateStart ?? 0);
  const sid = random.anyOf(spare.filter(({ joins }) => joins !== true))?.sid;
  if (lateStart === undefined || schedule.kind === 'calm' || sid === undefined)
    return { plan: {}, faults: [] };
  const startMs = random.int(Math.ceil(durationMs / 10), durationMs - 1);
  return {
    plan: { startLater: [sid] },
    faults: [at(startMs, { kind: 'restart', target: [{ kind: 'server', sid }] })],
  };
}
