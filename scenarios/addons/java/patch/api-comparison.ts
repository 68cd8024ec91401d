/** The API comparison with which a campaign on a patch begins. */
import { join } from 'node:path';
import { explained, RealServersError } from '../../../../sim/addons/java/servers/errors.ts';
import { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { keepScenario } from '../servers/repeat.ts';
import { SCENARIO_FILE } from '../servers/round-folder.ts';
import { serversOf } from '../servers/servers.ts';
import { compareApi, COMPARISON_SEED } from '../api-comparison/compare.ts';
import type { ApiComparison } from '../servers/stored-summary.ts';
import type { PatchSetup } from './prepare.ts';

/**
 * If a build fails so that it cannot be compared, the API comparison is incomplete, and the campaign may still find out
 * why.
 */
export async function compareApiOfPatch(
  { builds, folder }: PatchSetup,
  signal: AbortSignal,
): Promise<ApiComparison> {
  const [patch, baseline] = [
    new LockstepHost(builds.patch, folder),
    new LockstepHost(builds.baseline, folder),
  ];
  const reached = new Set<number>();
  const onReached = (_sid: number, probes: readonly number[]): void => {
    for (const probe of probes) reached.add(probe);
  };
  try {
    const { example, ...tour } = await compareApi({
      own: (plan) => patch.attach(plan, { onReached }),
      other: (plan) => baseline.attach({ ...plan, release: serversOf(baseline).simulatedRelease }),
      releases: [patch, baseline].map((host) => serversOf(host).simulatedRelease),
      signal,
    });
    const kept = example.clients.length > 0 && {
      file: join(keepScenario(example, COMPARISON_SEED), SCENARIO_FILE),
    };
    return { ...tour, ...kept, reached: [...reached] };
  } catch (thrown) {
    const error = explained(thrown);
    if (signal.aborted || !(error instanceof RealServersError)) throw thrown;
    return { requests: 0, differences: [], incomplete: error.message.replace(/\.$/, '') };
  } finally {
    patch.close();
    baseline.close();
  }
}
